//! The `[[contest]]` tables, with their constituencies and ballot papers.

use std::collections::BTreeSet;

use jiff::civil::Date;
use saylau_i18n::message::msg;
use saylau_sources::error::Error;
use saylau_tally::Kind;
use saylau_tally::count::Account;
use saylau_tally::election::{
    AnnouncedRegions, BallotOption, Constituency, Contest, ContestKind, DroppedOut, FilledBy, Party, Role, Round,
};
use saylau_tally::law::Edition;
use saylau_tally::rules::CustomRule;
use saylau_tally::text::{Id, Text};
use toml::Spanned;

use super::format::{
    AnnouncedRegionsFormat, ConstituencyFormat, ContestFormat, DroppedOutFormat, ElectionFormat, OptionFormat,
};
use super::values::OptionalKey;
use super::{Constituencies, ContestSettings, ElectionFile, parties, ranked, rule};

/// Validates the contests, and returns each with its settings.
pub(super) fn read(
    file: &ElectionFile,
    format: &ElectionFormat,
    parties: &[Party],
) -> Result<(Vec<Contest>, Vec<ContestSettings>), Error> {
    if format.contest.is_empty() {
        return Err(file.invalid(&format.id, msg!("no-contests")).help(msg!("hint-add-contest")));
    }
    let mut contests: Vec<Contest> = Vec::new();
    let mut settings = Vec::new();
    for contest in &format.contest {
        let (read, setting) = read_contest(file, contest, format, parties)?;
        if contests.iter().any(|other| other.id == read.id) {
            let span = contest.get_ref().id.span();
            return Err(file.error_at(span, msg!("contest-listed-twice", contest = read.id)));
        }
        ranked::check(file, &read, contest.get_ref(), format)?;
        contests.push(read);
        settings.push(setting);
    }
    for contest in &format.contest {
        check_round(file, contest.get_ref(), &contests)?;
    }
    Ok((contests, settings))
}

fn read_contest(
    file: &ElectionFile,
    spanned: &Spanned<ContestFormat>,
    election: &ElectionFormat,
    parties: &[Party],
) -> Result<(Contest, ContestSettings), Error> {
    let format = spanned.get_ref();
    let id = file.id(&format.id)?;
    let kind = read_kind(file, format, election)?;
    let constituencies = constituency_source(file, format)?;
    let options_as_found = options_as_found(file, format, &kind)?;
    let shared = read_options(file, &format.option, &kind, parties)?;
    if !options_as_found {
        check_roles(file, &format.option, &kind, &shared)?;
    }
    if let Some(entitled) = format.entitled.as_ref()
        && constituencies != Constituencies::Nation
    {
        return Err(file
            .invalid(entitled, msg!("voters-per-constituency"))
            .help(msg!("hint-entitled-per-constituency")));
    }
    let listed = match constituencies {
        Constituencies::Nation | Constituencies::AsFound if shared.is_empty() && !options_as_found => {
            return Err(file.invalid(&format.id, msg!("contest-has-no-options")).help(msg!("hint-add-options")));
        }
        Constituencies::Nation => vec![nation(format.entitled.value(), shared.clone())],
        Constituencies::AsFound => Vec::new(),
        Constituencies::Listed => read_constituencies(file, format, &kind, &shared, (election, parties))?,
    };
    let own = format.constituency.iter().flat_map(|constituency| &constituency.option);
    let has_several_seats = matches!(&kind, ContestKind::Custom(CustomRule::Plurality { seats, .. }) if *seats > 1);
    let awaited = if format.follows.is_none() { &format.awaited[..] } else { &[] };
    let settings = ContestSettings {
        constituencies,
        options_as_found,
        shared,
        option_spans: own.chain(&format.option).map(|option| (option.id.get_ref().clone(), option.id.span())).collect(),
        has_own_paper: format.constituency.iter().map(|constituency| !constituency.option.is_empty()).collect(),
        second_round: format.round.value() == Some(2),
        first_preferences: format.ranks.is_some()
            || election.source.iter().any(|source| source.sets_ranks_for(format.id.get_ref())),
        missing_votes_each: (has_several_seats && format.votes_each.is_none()).then(|| format.id.span()),
        has_votes_each: format.votes_each.is_some(),
        date: runoff_date(file, format, election)?,
        assumed: format.assumed.clone(),
        awaited: awaited.iter().map(|own| own.id.clone()).collect(),
    };
    let title = file.name_or(format.title.as_ref(), &id)?;
    let round = read_round(file, format)?;
    let votes_each = votes_each(file, format, &kind)?;
    Ok((Contest { title, round, votes_each, ..new_contest(id, kind, listed) }, settings))
}

/// Creates a first round with one vote per voter, titled by its identifier.
pub(super) fn new_contest(id: Id, kind: ContestKind, constituencies: Vec<Constituency>) -> Contest {
    Contest {
        title: Text::same(id.as_str()),
        id,
        kind,
        round: Round::First,
        votes_each: 1,
        quorum: None,
        lists: saylau_tally::ListSettings::new(),
        ranked: false,
        annulments: Vec::new(),
        constituencies: constituencies.into(),
    }
}

/// Creates the single constituency of a nationwide contest.
pub(super) fn nation(entitled: Option<u64>, options: Vec<BallotOption>) -> Constituency {
    let id = Id::nation();
    Constituency { name: Text::same(id.as_str()), id, region: None, seats: None, entitled, options: options.into() }
}

/// Returns `true` if the options come from the input files, in which case listed options only add details. The answers
/// to a question must always be listed.
fn options_as_found(file: &ElectionFile, format: &ContestFormat, kind: &ContestKind) -> Result<bool, Error> {
    let Some(as_found) = &format.options else { return Ok(false) };
    if kind.is_question() {
        return Err(file.invalid(as_found, msg!("yes-answer-unknown")).help(msg!("hint-list-answers")));
    }
    match format.constituency.iter().find_map(|constituency| constituency.option.first()) {
        Some(option) => {
            Err(file.invalid(&option.id, msg!("options-listed-and-found")).help(msg!("hint-remove-as-found")))
        }
        None => Ok(true),
    }
}

fn read_kind(file: &ElectionFile, format: &ContestFormat, election: &ElectionFormat) -> Result<ContestKind, Error> {
    let maslikhat = |by| ContestKind::Maslikhat { level: format.level.value(), by };
    let kind = match format.kind.get_ref() {
        Kind::President => ContestKind::President,
        Kind::MajilisList | Kind::KurultaiList => {
            let has_kurultai = Edition::has_kurultai(file.date(&election.date)?);
            if election.law.edition.is_none() && has_kurultai != (*format.kind.get_ref() == Kind::KurultaiList) {
                let (message, kind) = if has_kurultai {
                    (msg!("kurultai-not-majilis"), "kurultai-list")
                } else {
                    (msg!("majilis-not-kurultai"), "majilis-list")
                };
                return Err(file.invalid(&format.kind, message).help(msg!("hint-set-kind", kind)));
            }
            ContestKind::MajilisList
        }
        Kind::Majilis => {
            let error = file.invalid(&format.kind, msg!("majilis-two-contests"));
            return Err(error.help(msg!("hint-expected-one-of", known = "majilis-list, majilis-constituency")));
        }
        Kind::MajilisConstituency => ContestKind::MajilisConstituency,
        Kind::Senate => ContestKind::Senate,
        Kind::Akim => ContestKind::Akim,
        Kind::Recall => ContestKind::Recall,
        Kind::Maslikhat => maslikhat(None),
        Kind::MaslikhatList => maslikhat(Some(FilledBy::Lists)),
        Kind::MaslikhatConstituency => maslikhat(Some(FilledBy::Constituencies)),
        Kind::MaslikhatByElection => maslikhat(Some(FilledBy::ByElection)),
        Kind::Referendum => ContestKind::Referendum {
            amends_constitution: format.amends_constitution.value(),
            announced_regions: announced_regions(file, format)?,
        },
        Kind::Custom => {
            let missing = || {
                let error = file.invalid(&format.kind, msg!("custom-rule-missing"));
                error.help(msg!("hint-add-rule"))
            };
            let each_has_seats =
                !format.constituency.is_empty() && format.constituency.iter().all(|one| one.seats > Some(0));
            return rule::read(file, format.rule.as_ref().ok_or_else(missing)?, each_has_seats)
                .map(ContestKind::Custom);
        }
    };
    let is_referendum = matches!(kind, ContestKind::Referendum { .. });
    let (span, message, help) = if !is_referendum && let Some(span) = format.amends_constitution.span() {
        (span, msg!("amendment-needs-referendum"), msg!("hint-remove-amends"))
    } else if !is_referendum && let Some(span) = format.announced_regions.span() {
        (span, msg!("regions-need-referendum"), msg!("hint-remove-announced-regions"))
    } else if !matches!(kind, ContestKind::Maslikhat { .. })
        && let Some(span) = format.level.span()
    {
        (span, msg!("level-needs-maslikhat"), msg!("hint-remove-level"))
    } else if let Some(span) = format.rule.span() {
        (span, msg!("rule-set-by-law"), msg!("hint-remove-rule"))
    } else {
        return Ok(kind);
    };
    Err(file.error_at(span, message).help(help))
}

/// Returns the number of votes per voter. Only a custom rule allows several, because no supported law does.
fn votes_each(file: &ElectionFile, format: &ContestFormat, kind: &ContestKind) -> Result<u64, Error> {
    let Some(votes) = &format.votes_each else { return Ok(1) };
    match (votes.get_ref(), kind) {
        (0, _) => Err(file.invalid(votes, msg!("votes-each-zero"))),
        (1, _) => Ok(1),
        (_, ContestKind::Custom(rule)) if !matches!(rule, CustomRule::Question { .. }) => Ok(*votes.get_ref()),
        _ => Err(file.invalid(votes, msg!("votes-each-fixed")).help(msg!("hint-remove-votes-each"))),
    }
}

/// Validates the announced regional outcome of a referendum.
fn announced_regions(file: &ElectionFile, format: &ContestFormat) -> Result<Option<AnnouncedRegions>, Error> {
    let Some(announced) = &format.announced_regions else { return Ok(None) };
    let AnnouncedRegionsFormat { with_majority, of, source } = announced.get_ref();
    if with_majority.get_ref() > of {
        return Err(file.invalid(with_majority, msg!("announced-regions-too-many", of)));
    }
    let source = file.statement(&msg!("noun-source"), source)?;
    Ok(Some(AnnouncedRegions { with_majority: *with_majority.get_ref(), of: *of, source }))
}

fn constituency_source(file: &ElectionFile, format: &ContestFormat) -> Result<Constituencies, Error> {
    let listed = format.constituency.first().map(|constituency| constituency.id.span());
    let as_found = format.constituencies.span();
    let is_nationwide =
        matches!(format.kind.get_ref(), Kind::President | Kind::MajilisList | Kind::KurultaiList | Kind::Referendum);
    match (listed, as_found) {
        (Some(span), None) | (None, Some(span)) if is_nationwide => {
            Err(file.error_at(span, msg!("kind-is-nationwide")))
        }
        (Some(_), Some(span)) => Err(file.error_at(span, msg!("constituencies-listed-and-found"))),
        (Some(_), None) => Ok(Constituencies::Listed),
        (None, Some(_)) => Ok(Constituencies::AsFound),
        (None, None) if is_nationwide || matches!(format.kind.get_ref(), Kind::Custom | Kind::Akim | Kind::Recall) => {
            Ok(Constituencies::Nation)
        }
        (None, None) => {
            Err(file.invalid(&format.kind, msg!("constituencies-missing")).help(msg!("hint-add-constituencies")))
        }
    }
}

fn read_constituencies(
    file: &ElectionFile,
    contest: &ContestFormat,
    kind: &ContestKind,
    shared: &[BallotOption],
    (election, parties): (&ElectionFormat, &[Party]),
) -> Result<Vec<Constituency>, Error> {
    let (mut constituencies, mut ids) = (Vec::new(), BTreeSet::new());
    for format in &contest.constituency {
        let id = file.id(&format.id)?;
        let region = format.region.as_ref().map(|region| read_region(file, region, election)).transpose()?;
        let options =
            if format.option.is_empty() { shared.to_vec() } else { read_options(file, &format.option, kind, parties)? };
        check_roles(file, &format.option, kind, &options)?;
        let name = file.name_or(format.name.as_ref(), &id)?;
        if !ids.insert(id.clone()) {
            return Err(file.invalid(&format.id, msg!("constituency-listed-twice", constituency = id)));
        }
        if options.is_empty() && contest.options.is_none() {
            let error = file.invalid(&format.id, msg!("constituency-has-no-options", constituency = id));
            return Err(error.help(msg!("hint-add-constituency-options")));
        }
        let ConstituencyFormat { seats, entitled, .. } = *format;
        constituencies.push(Constituency { id, name, region, seats, entitled, options: options.into() });
    }
    Ok(constituencies)
}

fn read_region(file: &ElectionFile, region: &Spanned<String>, election: &ElectionFormat) -> Result<Id, Error> {
    let id = file.id(region)?;
    if !election.region.is_empty() && election.region.iter().all(|known| known.id.get_ref() != region.get_ref()) {
        let known: Vec<Id> = election.region.iter().map(|known| file.id(&known.id)).collect::<Result<_, _>>()?;
        return Err(file.unknown(&msg!("noun-region"), region, &known));
    }
    Ok(id)
}

fn read_options(
    file: &ElectionFile,
    formats: &[OptionFormat],
    kind: &ContestKind,
    parties: &[Party],
) -> Result<Vec<BallotOption>, Error> {
    let (mut options, mut ids) = (Vec::new(), BTreeSet::new());
    for format in formats {
        let id = file.id(&format.id)?;
        if !ids.insert(id.clone()) {
            return Err(file.invalid(&format.id, msg!("option-listed-twice", id)));
        }
        if Account::from_name(id.as_str()).is_some() {
            return Err(file.invalid(&format.id, msg!("option-id-reserved", id)).help(msg!("hint-rename-option")));
        }
        check_option(file, format, kind, &options)?;
        let name = file.name_or(format.name.as_ref(), &id)?;
        let OptionFormat { role, registered, candidates, .. } = *format;
        let party = parties::option_party(file, format, &id, parties)?;
        options.push(BallotOption { id, name, role, registered, candidates, party });
    }

    Ok(options)
}

fn check_option(
    file: &ElectionFile,
    format: &OptionFormat,
    kind: &ContestKind,
    before: &[BallotOption],
) -> Result<(), Error> {
    let id = format.id.get_ref();
    let is_answer = matches!(format.role, Role::Yes | Role::No);
    let may_repeat = matches!(format.role, Role::Contender | Role::Withdrawn | Role::WriteIn)
        || (format.role == Role::No && !kind.is_question());
    let message = match (kind.is_question(), is_answer) {
        (false, true) if format.role == Role::Yes => msg!("answer-without-question", id),
        (true, false) => msg!("answer-role-missing", id),
        _ if !may_repeat && before.iter().any(|other| other.role == format.role) => msg!("option-role-duplicate", id),
        _ if format.registered == Some(0) => msg!("registration-zero", id),
        _ => return Ok(()),
    };
    Err(file.invalid(&format.id, message))
}

fn check_roles(
    file: &ElectionFile,
    formats: &[OptionFormat],
    kind: &ContestKind,
    options: &[BallotOption],
) -> Result<(), Error> {
    let Some(last) = formats.last() else { return Ok(()) };
    let lacks = |role| options.iter().all(|option| option.role != role);
    let message = match kind.is_question() {
        true if lacks(Role::Yes) => msg!("yes-option-missing"),
        true if lacks(Role::No) => msg!("no-option-missing"),
        false if lacks(Role::Contender) && lacks(Role::WriteIn) => msg!("nobody-electable"),
        _ => return Ok(()),
    };
    Err(file.invalid(&last.id, message))
}

fn read_round(file: &ElectionFile, format: &ContestFormat) -> Result<Round, Error> {
    let number = format.round.value().unwrap_or(1);
    match (number, &format.follows) {
        (1, None) => Ok(Round::First),
        (2, Some(follows)) => Ok(Round::Second {
            follows: file.id(follows)?,
            dropped_out: format.dropped_out.iter().map(|out| read_dropped_out(file, out)).collect::<Result<_, _>>()?,
        }),
        (1, Some(follows)) => {
            Err(file.invalid(follows, msg!("follows-needs-second-round")).help(msg!("hint-set-round")))
        }
        (2, None) => match format.dropped_out.first() {
            Some(first) => Err(needs_first_round(file, first.option.span())),
            None => Ok(Round::Second { follows: file.id(&format.id)?, dropped_out: Vec::new() }),
        },
        _ => {
            let span = format.round.span().unwrap_or(format.id.span());
            Err(file.error_at(span, msg!("round-out-of-range")))
        }
    }
}

fn needs_first_round(file: &ElectionFile, span: std::ops::Range<usize>) -> Error {
    file.error_at(span, msg!("lone-second-round")).help(msg!("hint-add-follows"))
}

/// Validates the date of a second round.
fn runoff_date(file: &ElectionFile, format: &ContestFormat, election: &ElectionFormat) -> Result<Option<Date>, Error> {
    let Some(raw) = &format.date else { return Ok(None) };
    if format.follows.is_none() && format.round.value() == Some(2) {
        return Err(needs_first_round(file, raw.span()));
    }
    if format.follows.is_none() {
        return Err(file.invalid(raw, msg!("date-needs-second-round")));
    }
    let (first, second) = (file.date(&election.date)?, file.date(raw)?);
    if second < first {
        return Err(file.invalid(raw, msg!("second-round-too-early", first)));
    }
    Ok(Some(second))
}

pub(super) fn read_dropped_out(file: &ElectionFile, format: &DroppedOutFormat) -> Result<DroppedOut, Error> {
    Ok(DroppedOut { constituency: file.id(&format.constituency)?, option: file.id(&format.option)? })
}

/// Validates a second round's references to the first. Requires all contests to have been read.
fn check_round(file: &ElectionFile, format: &ContestFormat, contests: &[Contest]) -> Result<(), Error> {
    let Some(follows) = &format.follows else { return Ok(()) };
    let first = &contests[file.contest_in(follows, contests)?];
    let same_kind = contests
        .iter()
        .find(|contest| contest.id.as_str() == format.id.get_ref())
        .is_some_and(|second| std::mem::discriminant(&second.kind) == std::mem::discriminant(&first.kind));
    if first.round != Round::First || !same_kind {
        return Err(file.invalid(follows, msg!("not-first-round", contest = first.id)));
    }
    for out in &format.dropped_out {
        let Some(constituency) = first.constituencies.iter().find(|one| one.id.as_str() == out.constituency.get_ref())
        else {
            if first.constituencies.is_empty() {
                continue;
            }
            let known = first.constituencies.iter().map(|constituency| &constituency.id);
            return Err(file.unknown(&msg!("noun-constituency"), &out.constituency, known));
        };
        if constituency.options.iter().all(|option| option.id.as_str() != out.option.get_ref()) {
            return Err(file.unknown(
                &msg!("noun-option"),
                &out.option,
                constituency.options.iter().map(|option| &option.id),
            ));
        }
    }
    Ok(())
}
