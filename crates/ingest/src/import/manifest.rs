//! Writes contests and their rules into the model of `election.toml`.

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::Date;
use saylau_i18n::message::{Message, msg};
use saylau_manifest::manifest::{
    Assumption, AssumptionFormat, BallotPaper, Columns, ConstituencyFormat, ContestFormat, ElectionFormat, LawFormat,
    Name, OptionFormat, PartyFormat, ReadingFormat, RuleFormat, Spanned, Zero, date, unspanned,
};
use saylau_manifest::threshold::format_share;
use saylau_tally::count::Account;
use saylau_tally::election::Role as OptionRole;
use saylau_tally::text::{Language, Text, visible};
use saylau_tally::{Kind, Rule, Threshold};

use super::contests::{Contest, Part};
use super::paper::Meaning;
use super::request::Candidate;
use super::{DraftChoices, Open, Request, Role};
use crate::dictionary::names::key;
use crate::dictionary::words;
use crate::table::Shape;

/// An `election.toml` that is being drafted.
pub struct Draft {
    /// The election, with a placeholder for each open setting.
    pub format: ElectionFormat,
    /// The settings that the user must fill in before anything can be decided.
    pub open: Vec<Open>,
}

/// Returns a name as an identifier: without invisible characters, and unlike the name of an account.
pub(crate) fn id(name: &str) -> String {
    let is_invisible =
        |letter: &char| matches!(letter, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{2060}'..='\u{2065}' | '\u{feff}');
    let id = visible(name.chars().filter(|letter| !is_invisible(letter)).collect::<String>().trim()).into_owned();
    if Account::from_name(&id).is_some() { format!("{id} (option)") } else { id }
}

fn text(message: &Message) -> Text {
    let [kk, ru, en] = [Language::Kazakh, Language::Russian, Language::English]
        .map(|language| Some(visible(message.get(language)).into_owned()));
    Text { kk, ru, en }
}

/// Returns a message as a name in each language.
pub fn name(message: &Message) -> Spanned<Name> {
    unspanned(Name(text(message)))
}

/// Returns a message as a sentence, with a capital and a full stop.
pub fn sentence(message: &Message) -> Spanned<Name> {
    name(&Message::in_each_language(|language| {
        let mut letters = message.get(language).trim_end_matches('.').chars();
        letters.next().into_iter().flat_map(char::to_uppercase).chain(letters).chain(['.']).collect()
    }))
}

impl Draft {
    /// Drafts an election with these contests, and no sources yet. `file` names it, unless it has a kind and a day.
    pub(crate) fn new(request: &Request, contests: &[Contest], file: &str, is_inferred: bool) -> Result<Self, Message> {
        let choices = &request.choices;
        let default_date =
            if choices.kind == Kind::KurultaiList { Date::constant(2026, 7, 1) } else { Date::constant(2000, 1, 1) };
        let default_id = match choices.date {
            Some(day) if choices.kind != Kind::Custom => format!("{}-{day}", choices.kind.name()),
            _ => id(file.split('.').find(|part| !part.trim().is_empty()).unwrap_or("election")),
        };
        let has_motion = contests.iter().any(|contest| contest.terms.choices.rule == Some(Rule::Question));
        let default_title = || if has_motion { msg!("title-vote") } else { choices.default_title() };
        let title = choices.title.as_ref().map_or_else(default_title, Message::same);
        let format = ElectionFormat::new(
            choices.id.clone().unwrap_or(default_id),
            choices.date.unwrap_or(default_date),
            text(&title),
        );
        let mut draft = Self { format, open: Vec::from_iter(choices.date.is_none().then_some(Open::Date)) };
        draft.format.revision = Some(unspanned(saylau_manifest::ElectionFlags::LATEST));
        draft.format.law = LawFormat::new(request.edition, request.quorum);
        draft.format.reading.push(ReadingFormat {
            columns: if is_inferred { Columns::Guessed } else { Columns::Stated },
            ballot_paper: Some(if contests.iter().all(Contest::has_known_papers) {
                BallotPaper::Given
            } else {
                BallotPaper::AsFound
            }),
            ..ReadingFormat::default()
        });
        for contest in contests {
            let format = draft.contest(contest, contests, request)?;
            draft.format.contest.push(unspanned(format));
        }
        let votes: BTreeSet<bool> = contests.iter().map(|contest| contest.is_for_lists).collect();
        if votes.len() == 1 && choices.kind == Kind::Majilis && request.has_both_votes() {
            draft.assume(&if votes.contains(&true) { msg!("only-list-vote") } else { msg!("only-constituency-vote") });
        }
        Ok(draft)
    }

    /// Makes the result repeat an assumption, as a sentence.
    pub fn assume(&mut self, assumption: &Message) {
        let assumption = AssumptionFormat { text: sentence(assumption) };
        if !self.format.assumption.contains(&assumption) {
            self.format.assumption.push(assumption);
        }
    }

    fn leave_open(&mut self, setting: Open) {
        self.open.extend((!self.open.contains(&setting)).then_some(setting));
    }

    /// Returns the text to count. A result has its digest, so unless a setting is open it is the one that is stored.
    pub fn counted_toml(&self) -> String {
        if self.open.is_empty() { self.to_toml() } else { self.format.to_toml() }
    }

    /// Returns the text of `election.toml`, with the placeholders of open settings commented out.
    pub fn to_toml(&self) -> String {
        let line = |line: &str| match line {
            _ if line.starts_with("date = ") && self.open.contains(&Open::Date) => {
                "# date = YYYY-MM-DD  # OPEN: the day of voting\n".to_owned()
            }
            "seats = 1" if self.open.contains(&Open::Seats) => "# seats = 1  # OPEN: how many\n".to_owned(),
            "rule = \"count\"" => format!("{line}  # OPEN: nobody is elected by this; write the rule that decides\n"),
            "names_voters = true" => {
                format!("{line}  # NOT FOR PUBLISHING: the files beside this one say who voted how.\n")
            }
            _ if line.starts_with("assumed = ") => {
                format!("{line}  # the result says so; remove what you have confirmed\n")
            }
            _ => format!("{line}\n"),
        };
        self.format.to_toml().lines().map(line).collect()
    }

    fn contest(&mut self, contest: &Contest, all: &[Contest], request: &Request) -> Result<ContestFormat, Message> {
        let choices = &contest.terms.choices;
        let is_local_list = contest.kind == Kind::Maslikhat && contest.is_for_lists;
        let kind = contest.kind.of_contest(is_local_list);
        match choices.seats {
            Some(seats)
                if contest.papers.iter().any(|paper| paper.seats.is_some_and(|own| own != seats))
                    && contest.papers.iter().filter_map(|paper| paper.seats).fold(0, u64::saturating_add) != seats =>
            {
                return Err(msg!("seats-option-redundant", seats));
            }
            None if is_local_list => return Err(msg!("maslikhat-seats-missing")),
            Some(seats @ 2..) if kind == Kind::Maslikhat && !all.iter().any(|other| other.is_for_lists) => {
                return Err(msg!("seats-option-for-lists", seats));
            }
            _ => {}
        }
        let mut format = ContestFormat::new(contest.id.clone(), kind);
        format.title = contest.title.as_ref().map(name);
        format.round = contest.is_runoff.then(|| unspanned(2));
        format.follows = contest.follows.map(|first| unspanned(all[first].id.clone()));
        format.date =
            if contest.follows.is_some() && choices.date.is_some() { request.second_date.map(date) } else { None };
        let lacks_numbers = |part: &Part| part.contains_ballots() && !part.table.identifies_ballots();

        let assumed = [
            (Assumption::BallotPaper, !contest.has_known_papers()),
            (
                Assumption::Constituencies,
                matches!(kind, Kind::MajilisConstituency | Kind::Senate)
                    && !contest.is_runoff
                    && !request.has_local_papers(),
            ),
            (Assumption::NoRepeats, contest.parts.iter().any(lacks_numbers)),
            (Assumption::Stations, true),
        ];
        format.assumed =
            assumed.into_iter().filter_map(|(assumption, applies)| applies.then_some(assumption)).collect();
        let has_blank = |part: &Part| {
            let is_blank = |account| matches!(account, Account::Blank | Account::Overvoted);
            part.table.has_where(|role| matches!(role, Role::Account(account) if is_blank(account)))
                || part.labels.values().any(|(meaning, _)| matches!(meaning, Meaning::Account(account) if is_blank(*account) || *account == Account::Invalid))
        };
        let needs_ballots = request.needs_ballots() || request.rule.is_some();
        let is_zero = |part: &Part| !part.contains_ballots() && (needs_ballots || has_blank(part));
        format.unstated_invalid = contest.parts.iter().any(is_zero).then_some(Zero::Zero);
        let most_options = contest.papers.iter().map(|paper| paper.names.len() as u64).max().unwrap_or(0).max(1);
        let votes_each =
            choices.votes_each.map(|each| if each == DraftChoices::ANY_NUMBER { most_options } else { each });
        format.votes_each = votes_each.or(contest.votes_each).map(unspanned);
        if contest.is_ranked && !choices.is_ranked() {
            self.assume(&msg!("assumed-first-preferences"));
        }
        if contest.kind == Kind::Custom {
            let is_shared = choices.rule == request.choices.rule && contest.terms.named == DraftChoices::default();
            let stated = if is_shared { request.rule.clone() } else { None };
            format.rule = Some(unspanned(stated.unwrap_or_else(|| self.rule(contest, all, choices))));
        }
        let parties = self.parties(contest);
        let withdrawn: Vec<_> = request.paper.iter().filter(|line| line.has_withdrawn).collect();
        for paper in &contest.papers {
            let mut options = options(&paper.names, &parties, choices, request);
            let is_here = |line: &&Candidate| {
                !contest.is_runoff && line.constituency.as_ref().is_none_or(|own| key(own) == key(&paper.constituency))
            };
            for line in withdrawn.iter().copied().filter(is_here) {
                options
                    .iter_mut()
                    .filter(|option| *option.id.get_ref() == id(&line.name))
                    .for_each(|option| option.role = OptionRole::Withdrawn);
            }
            if paper.constituency.is_empty() {
                (format.option, format.entitled) = (options, paper.voters.map(unspanned));
            } else {
                let seats = paper.seats.or(if is_local_list { choices.seats } else { None });
                format.constituency.push(ConstituencyFormat {
                    option: options,
                    seats,
                    entitled: paper.voters,
                    ..ConstituencyFormat::new(id(&paper.constituency))
                });
            }
        }
        Ok(format)
    }

    /// Returns the rule of a custom contest. A setting that is not stated gets its default, and the result says so.
    fn rule(&mut self, contest: &Contest, all: &[Contest], choices: &DraftChoices) -> RuleFormat {
        let Some(rule) = choices.rule else {
            self.leave_open(Open::Rule);
            return RuleFormat::new(Rule::Count);
        };
        let mut format = choices.rule_format(rule);
        let has_own_seats = contest.papers.iter().all(|paper| paper.seats.is_some() && !paper.constituency.is_empty());
        if matches!(rule, Rule::PartyList | Rule::Plurality | Rule::Stv) && !has_own_seats {
            let is_one_of_several = all.len() > 1;
            let in_title = if (is_one_of_several && contest.terms.named.seats.is_none()) || choices.seats.is_none() {
                saylau_sources::titles::seats_in(&contest.id)
            } else {
                None
            };
            if in_title.is_some() && in_title != choices.seats {
                self.assume(&msg!("assumed-seats-from-title", title = contest.id));
            }
            let seats =
                in_title.or(choices.seats).or(contest.seats).or(contest.papers.first().and_then(|paper| paper.seats));
            if seats.is_none() {
                self.leave_open(Open::Seats);
            }
            format.seats = Some(unspanned(seats.unwrap_or(1)));
        }
        if rule.is_ranked() || rule == Rule::Plurality {
            return format;
        }
        match choices.threshold {
            Some(Threshold::NotLessThan(share)) if rule == Rule::Majority => {
                self.assume(&msg!("assumed-inclusive-threshold", bar = format_share(share)));
            }
            None if rule != Rule::PartyList => self.assume(&msg!("assumed-majority")),
            _ => {}
        }
        if choices.base.is_none() {
            self.assume(&msg!("assumed-valid-base"));
        }
        if rule == Rule::PartyList && choices.method.is_none() {
            self.assume(&msg!("assumed-largest-remainder"));
        }
        if rule == Rule::Majority {
            self.assume(&msg!("assumed-runoff"));
        }
        format
    }

    /// Lists the parties that a column gives the candidates of a contest. Returns the party of each who has exactly one.
    fn parties(&mut self, contest: &Contest) -> BTreeMap<String, String> {
        let mut all: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
        for part in contest
            .parts
            .iter()
            .filter(|part| !part.vote.is_for_parties && part.vote.is_only && part.table.shape != Some(Shape::Wide))
        {
            let Some(column) = part.table.column(Role::Party) else { continue };
            let pairs = part.table.joined(&[part.vote.columns(), vec![column]].concat());
            for (_, row) in super::places::distinct(part, &pairs) {
                for name in part.vote.entries(row).filter_map(|(label, _)| part.name(label)) {
                    all.entry(name.to_owned()).or_default().insert(id(part.table.cell(row, column)));
                }
            }
        }
        let mut party = |parties: BTreeSet<String>| {
            let own = parties.first().filter(|own| parties.len() == 1 && own.contains(char::is_alphanumeric))?;
            if let Some(known) = self.format.party.iter().find(|known| key(known.id.get_ref()) == key(own)) {
                return Some(known.id.get_ref().clone());
            }
            self.format.party.push(PartyFormat { id: unspanned(own.clone()), name: None, color: None });
            Some(own.clone())
        };
        all.into_iter().filter_map(|(name, parties)| Some((name, party(parties)?))).collect()
    }
}

/// Returns the options of a ballot paper, each in a role that this kind of vote has.
fn options(
    names: &[String],
    parties: &BTreeMap<String, String>,
    choices: &DraftChoices,
    request: &Request,
) -> Vec<OptionFormat> {
    let option = |own: &String| {
        let is_others = request.others.iter().any(|others| key(others) == key(own));
        let role = match words::option_role(own) {
            role @ (OptionRole::Yes | OptionRole::No) if choices.is_question() => role,
            OptionRole::AgainstAll if !choices.is_ranked() && !choices.is_question() => OptionRole::AgainstAll,
            OptionRole::WriteIn if choices.kind == Kind::Custom && !choices.is_question() && !is_others => {
                OptionRole::WriteIn
            }
            _ => OptionRole::Contender,
        };
        let name = Account::from_name(own).map(|_| name(&Message::same(own)));
        OptionFormat { role, name, party: parties.get(own).cloned().map(unspanned), ..OptionFormat::new(id(own)) }
    };
    names.iter().map(option).collect()
}
