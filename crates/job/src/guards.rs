//! What is refused before anything is decided. An option that would be ignored is among it, for whoever gave it believes that it holds.

use saylau_ingest::Loaded;
use saylau_inspect::{Draft, DraftChoices, DraftKind, DraftRule, Hints, Open, Plan};
use saylau_tally::law::Edition;
use saylau_tally::mapping::Meaning;
use saylau_tally::message::{Message, say};
use saylau_words::Phrases;

use crate::planned::Given;
use crate::{Error, Question};

/// One ballot in so many may be there twice by mistake.
const MOST_REPEATED: u64 = 10;

/// Refuses options that contradict each other, and one that says nothing without another.
pub(crate) fn fit_together(given: &Given) -> Result<(), Error> {
    let Given { settings, hints, decisions, .. } = given;
    let has_second = !hints.second_round.is_empty() || hints.second_date.is_some();
    let is_decided = [&decisions.lots, &decisions.rulings, &decisions.accepted].iter().any(|names| !names.is_empty());
    let lacking = [
        ("--accept", "--reason", !decisions.accepted.is_empty() && decisions.reason.is_none()),
        ("--reason", "--accept", decisions.accepted.is_empty() && decisions.reason.is_some()),
        ("--decided-on", "--lot, --ruling, --accept", decisions.day.is_some() && !is_decided),
        ("--decided-by", "--lot, --ruling, --accept", decisions.author.is_some() && !is_decided),
        ("--commission-name", "--commission", settings.commission_name.is_some() && given.members.is_none()),
    ];
    if let Some((option, other, _)) = lacking.into_iter().find(|(.., lacks)| *lacks) {
        return Err(say!("{option} is used only together with {other}").into());
    }
    match settings.quorum.as_deref() {
        Some(_) if settings.choices.rule.is_none() => {
            return Err(
                say!("the law sets its own quorum; leave out --quorum, or name a --rule instead of a --kind").into()
            );
        }
        Some(share) if share.trim_start_matches(['>', '=', ' ', '0']).starts_with('.') && !share.ends_with('%') => {
            return Err(say!(
                "--quorum takes a percentage or a fraction: write 50 or 1/2 for half, or {share}% if that is meant"
            )
            .into());
        }
        _ => {}
    }
    if hints.is_runoff && has_second {
        return Err(say!("--round 2 is for a runoff without its first round; leave it out").into());
    }
    if settings.profile.is_some() && given.tells_columns() {
        return Err(
            say!("--profile says how the files are read; leave it out, or the other options about the files").into()
        );
    }
    Ok(())
}

/// Whether all that is said can be added to an election that has its folder. How files are read can only be said of those of a runoff.
pub(crate) fn adds_to_a_folder(given @ Given { settings, hints, files, levels, .. }: &Given) -> bool {
    let Hints { invalid, same, keep, second_date, .. } = hints;
    let reads = settings.tells_of_files()
        || !(invalid.is_empty() && same.is_empty() && keep.is_none() && second_date.is_none())
        || settings.profile.is_some();
    (files.len() == 1 || given.adds_results())
        && levels.lower_commissions.is_empty()
        && settings.choices == settings.of_files()
        && !hints.is_runoff
        && !(reads && hints.second_round.is_empty() && files.len() == 1)
}

/// What a person has to say before anybody can be elected.
pub fn has_rule_and_day(choices: &DraftChoices) -> Result<(), Error> {
    if choices.kind == DraftKind::Custom && choices.rule.is_none() {
        return Err(say!("to say who is elected, add the rule: --rule plurality if the most votes win, --rule majority if it takes more than half; \
                        others are party-list, question, instant-runoff and stv").into());
    }
    if choices.date.is_none() {
        return Err(say!("add the day of voting, such as --date 2024-06-09").into());
    }
    Ok(())
}

/// Refuses an option that the law or the rule does not use.
pub(crate) fn uses_every_option(choices: &DraftChoices, named: Option<&Edition>) -> Result<(), Error> {
    let (share, base) = (("--threshold", choices.bar.is_some()), ("--base", choices.base.is_some()));
    let (method, seats) =
        (("--method", choices.method.is_some()), ("--seats", choices.seats.is_some_and(|seats| seats != 1)));
    // The law fixes all seats but those that the lists of a maslikhat share, and a person may repeat what it says.
    let has_these_seats = |kind| match (kind, named.or_else(|| choices.date.and_then(Edition::on))) {
        (DraftKind::Maslikhat, edition) => edition.is_none_or(|edition| edition.maslikhat_lists().is_some()),
        (DraftKind::Majilis | DraftKind::MajilisList | DraftKind::KurultaiList, edition) => {
            edition.is_none_or(|edition| choices.seats == Some(edition.list_seats().value))
        }
        _ => false,
    };
    let (unused, by): (&[_], _) = match (choices.kind, choices.rule) {
        (DraftKind::Custom, Some(rule @ (DraftRule::Majority | DraftRule::Question))) => {
            (&[seats, method], format!("--rule {}", rule.name()))
        }
        (DraftKind::Custom, Some(rule @ DraftRule::Plurality)) => {
            (&[share, base, method], format!("--rule {}", rule.name()))
        }
        (DraftKind::Custom, _) => return Ok(()),
        (kind, Some(_)) => (&[("--rule", true)], format!("--kind {}", kind.name())),
        (kind, _) if has_these_seats(kind) => (&[share, base, method], format!("--kind {}", kind.name())),
        (kind, _) => (&[share, base, method, seats], format!("--kind {}", kind.name())),
    };
    match unused.iter().find(|(_, is_given)| *is_given) {
        Some((option, _)) => Err(say!("{by} does not use {option}; leave it out, or name a rule that does").into()),
        None => Ok(()),
    }
}

/// Refuses options that the rule would ignore, and a single transferable vote without its method.
pub fn ranked_options_fit(choices: &DraftChoices) -> Result<(), Error> {
    let of_stv = matches!(choices.method.as_deref(), Some("scotland" | "portland"));
    let Some(rule) = choices.rule.filter(|rule| rule.is_ranked()) else {
        return match choices.ranked.first() {
            _ if of_stv => Err(say!("this method belongs to --rule stv").into()),
            Some((key, _)) => Err(say!("--{} needs --rule instant-runoff or --rule stv", key.replace('_', "-")).into()),
            None => Ok(()),
        };
    };
    let is_stv = rule == DraftRule::Stv;
    if is_stv && !of_stv {
        return Err(say!("add --method scotland or --method portland: they move surpluses differently, and can elect different people").into());
    }
    if !is_stv && choices.seats.is_some_and(|seats| seats != 1) {
        return Err(say!("instant runoff fills one seat; for several, use --rule stv").into());
    }
    let has = |wanted: &str| choices.ranked.iter().any(|(key, _)| *key == wanted);
    let strange = [
        ("kind", choices.kind != DraftKind::Custom),
        ("threshold", choices.bar.is_some()),
        ("base", choices.base.is_some()),
        ("votes-each", choices.votes_each.is_some()),
        ("method", !is_stv && choices.method.is_some()),
        ("batch", is_stv && has("batch")),
        ("until-two", is_stv && has("until_two")),
    ];
    match strange.into_iter().find(|(_, given)| *given) {
        Some((option, _)) => {
            let (by, option) = (format!("--rule {}", rule.name()), format!("--{option}"));
            Err(say!("{by} does not use {option}; leave it out, or name a rule that does").into())
        }
        None => Ok(()),
    }
}

/// A result that is kept has to say on which day each round was held.
pub fn has_every_day(plan: &Plan) -> Result<(), Error> {
    if plan.lacks_second_date {
        let error = Error::from(say!("add the day of the second round, such as --second-date 1999-01-24"));
        let question = Question::stated(say!("Say on which day the second round was held"), "second-date", "DAY");
        // The message is the advice.
        return Err(error.asking(Question { advice: None, ..question }));
    }
    Ok(())
}

/// Refuses a draft in which a person has to fill something in.
pub fn is_complete(draft: &Draft) -> Result<(), Error> {
    if draft.open == [Open::Seats] {
        return Err(say!("say how many seats there are, such as --seats 1").into());
    }
    if !draft.open.is_empty() {
        let open = Message::in_each_language(|language| {
            let phrases = Phrases::of(language);
            let open = draft.open.iter().map(|open| phrases.plain(&format!("init-open-{}", open.name())));
            open.collect::<Vec<_>>().join("; ")
        });
        return Err(say!(
            "the outcome cannot be decided without knowing {open}; `saylau init` writes a file where you can fill this in"
        )
        .into());
    }
    Ok(())
}

/// Files that number their ballots anew, or hold the same ones, would lose all but the first: whoever knows which it is has to say it.
pub fn ask_about_numbers(loaded: &Loaded) -> Result<(), Error> {
    let repeated = loaded.findings.iter().filter(|finding| finding.code == "ballot-repeated").count();
    let rows: u64 = loaded.sources.iter().map(|source| source.rows_read).sum();
    let mut ballots = loaded.mappings.iter().filter_map(|mapping| mapping.columns.get(&Meaning::Ballot)?.first());
    let column = ballots.find_map(|column| column.header.clone().or_else(|| Some(column.position?.to_string())));
    match column {
        Some(column) if repeated > 1 && u64::try_from(repeated).unwrap_or(u64::MAX).saturating_mul(MOST_REPEATED) > rows => Err(say!(
            "{repeated} of {rows} ballots have the number of another one and would not count; if each file numbers its own ballots, add --column \"none={column}\"; if files hold the same ballots, leave one out"
        )
        .into()),
        _ => Ok(()),
    }
}

/// Ballots cannot show a quorum.
pub(crate) fn has_voters_for_its_quorum(given: &Given, plan: &Plan) -> Result<(), Error> {
    let has_quorum = given.settings.quorum.is_some() || given.settings.choices.kind.has_quorum();
    let mut constituencies =
        plan.count.iter().flat_map(|loaded| &loaded.election.contests).flat_map(|contest| &contest.constituencies);
    let has_voters = given.hints.voters.is_some() || constituencies.any(|one| one.entitled.is_some());
    if has_quorum && given.levels.part.is_none() && plan.are_ballots() && !has_voters && !given.settings.is_provisional
    {
        return Err(say!("the quorum depends on how many may vote; add --voters with their number, or with a table of regions and their voters").into());
    }
    Ok(())
}
