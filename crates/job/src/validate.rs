//! Validation that runs before an election is decided. Options that would have no effect are rejected, because the user
//! expects them to apply.

use saylau_i18n::Words;
use saylau_i18n::message::{Message, msg};
use saylau_ingest::Loaded;
use saylau_ingest::import::{DraftChoices, Open, ReadOptions};
use saylau_manifest::manifest::MethodName;
use saylau_tally::law::Edition;
use saylau_tally::mapping::Meaning;
use saylau_tally::{Kind, Rule};

use crate::contests::all_papers;
use crate::options::contradictions::contradiction;
use crate::paths::is_election_folder;
use crate::resolve::ResolvedElection;
use crate::{Error, Plan, Question};

/// Duplicates are assumed to be accidental if they affect at most one ballot in this many.
const BALLOTS_PER_DUPLICATE: u64 = 10;

/// Returns an error if options conflict, or if an option is set without another that it requires.
pub(crate) fn check_option_combinations(resolved: &ResolvedElection) -> Result<(), Error> {
    let ResolvedElection { settings, details, decisions, .. } = resolved;
    let has_second_round = !details.second_round.is_empty() || details.second_date.is_some();
    let (annuls, repeats) = (!decisions.annulled.is_empty(), !decisions.repeat_voting.is_empty());
    let removes = !decisions.removed.is_empty();
    let has_decisions = annuls
        || removes
        || decisions.replace
        || [&decisions.lots, &decisions.rulings, &decisions.accepted].iter().any(|names| !names.is_empty());
    let is_attributed = decisions.reason.is_some() && decisions.author.is_some() && decisions.day.is_some();
    let requirements = [
        ("--annul", "--reason, --decided-by, --decided-on", annuls && !is_attributed),
        ("--annul-in", "--annul", !decisions.annulled_in.is_empty() && !annuls),
        ("--votes-again", "--annul", decisions.votes_again.is_some() && !annuls),
        ("--repeat-voting", "--repeat-date", repeats && decisions.repeat_date.is_none()),
        ("--repeat-date", "--repeat-voting", !repeats && decisions.repeat_date.is_some()),
        ("--accept", "--reason", !decisions.accepted.is_empty() && decisions.reason.is_none()),
        ("--replace", "--reason, --decided-by, --decided-on", decisions.replace && !is_attributed),
        ("--remove", "--reason", removes && decisions.reason.is_none()),
        (
            "--reason",
            "--accept, --annul, --replace, --remove",
            decisions.accepted.is_empty() && !annuls && !removes && !decisions.replace && decisions.reason.is_some(),
        ),
        (
            "--decided-on",
            "--lot, --ruling, --accept, --annul, --replace, --remove",
            decisions.day.is_some() && !has_decisions,
        ),
        (
            "--decided-by",
            "--lot, --ruling, --accept, --annul, --replace, --remove",
            decisions.author.is_some() && !has_decisions,
        ),
        ("--by-election", "--completes", resolved.hierarchy.is_by_election && resolved.hierarchy.completes.is_none()),
        ("--commission-name", "--commission", settings.commission_name.is_some() && resolved.members.is_none()),
    ];
    if let Some((option, other, _)) = requirements.into_iter().find(|(.., is_missing)| *is_missing) {
        return Err(msg!("option-requires-other", option, other).into());
    }
    let is_stated_elsewhere = || resolved.has_results() || resolved.files.iter().any(is_election_folder);
    if settings.quorum.is_some()
        && settings.choices.rule.is_none()
        && (settings.choices.kind != Kind::Custom || is_stated_elsewhere())
    {
        return Err(msg!("quorum-set-by-law").into());
    }
    if let Some(error) = &settings.threshold_error
        && (matches!(settings.choices.rule, Some(Rule::Majority | Rule::Question))
            || settings.choices.has_named_rules())
    {
        return Err(error.clone().into());
    }
    if settings.merge_small && settings.no_merge_small {
        return Err(contradiction("--merge-small", "--no-merge-small").into());
    }
    if details.is_runoff && has_second_round {
        return Err(msg!("round-option-unneeded").into());
    }
    if settings.profile.is_some() && resolved.describes_columns() {
        return Err(msg!("profile-with-file-options").into());
    }
    Ok(())
}

/// Returns `true` if all the inputs and options can be applied to an existing election folder. Options about reading
/// files are only allowed if files are being added, such as those of a runoff.
pub(crate) fn can_amend_folder(
    ResolvedElection { settings, details, files, hierarchy, decisions, .. }: &ResolvedElection,
) -> bool {
    let reading = ReadOptions { is_strict: false, confirmed: Vec::new(), ..settings.reading.clone() };
    let has_read_options =
        reading != ReadOptions::default() || details.second_date.is_some() || settings.profile.is_some();
    files.iter().filter(|path| is_election_folder(path)).count() == 1
        && hierarchy.lower_commissions.is_empty()
        && settings.choices == DraftChoices::default()
        && !details.is_runoff
        && !(has_read_options
            && details.second_round.is_empty()
            && decisions.repeat_voting.is_empty()
            && files.len() == 1)
}

/// Checks that the options needed to decide an election are set.
///
/// # Errors
///
/// Returns an error if neither a kind nor a rule is set, or if the date is missing.
pub fn require_rule_and_date(choices: &DraftChoices) -> Result<(), Error> {
    if !choices.decides() {
        return Err(msg!("rule-missing").into());
    }
    if choices.date.is_none() {
        return Err(msg!("voting-date-missing").into());
    }
    Ok(())
}

/// Returns an error if an option is set that the chosen law or rule does not use.
pub(crate) fn reject_unused_options(
    choices: &DraftChoices,
    named_edition: Option<&'static Edition>,
) -> Result<(), Error> {
    let (threshold, base) = (("--threshold", choices.threshold.is_some()), ("--base", choices.base.is_some()));
    let (method, seats) =
        (("--method", choices.method.is_some()), ("--seats", choices.seats.is_some_and(|seats| seats != 1)));
    // The law fixes the number of seats, except for maslikhat lists. `--seats` may still repeat the statutory number.
    let accepts_seats = |kind| match (kind, Edition::select(named_edition, choices.date)) {
        (Kind::Maslikhat, edition) => edition.is_none_or(|edition| edition.maslikhat_lists().is_some()),
        (Kind::Majilis | Kind::MajilisList | Kind::KurultaiList, edition) => {
            edition.is_none_or(|edition| choices.seats == Some(edition.list_seats().value))
        }
        _ => false,
    };
    let unused: &[_] = match (choices.kind, choices.rule) {
        // Only the importer knows which questions the options apply to.
        (Kind::Custom, Some(rule)) if !choices.has_named_rules() => {
            let by = format!("--rule {}", rule.name());
            return choices
                .unused_by(rule)
                .map_or(Ok(()), |option| reject_if_set(&[(&format!("--{option}"), true)], &by));
        }
        (Kind::Custom, _) => &[],
        (_, rule) if rule.is_some() || choices.has_named_rules() => &[("--rule", true)],
        (kind, _) if accepts_seats(kind) => &[threshold, base, method],
        _ => &[threshold, base, method, seats],
    };
    reject_if_set(unused, &format!("--kind {}", choices.kind.name()))
}

/// Returns an error for the first of the `unused` options that is set. `by` is the option that does not use them.
fn reject_if_set(unused: &[(&str, bool)], by: &str) -> Result<(), Error> {
    match unused.iter().find(|(_, is_set)| *is_set) {
        Some((option, _)) => Err(msg!("option-unused-by-rule", by, option).into()),
        None => Ok(()),
    }
}

/// Validates the options for ranked ballots.
///
/// # Errors
///
/// Returns an error if an option does not apply to the chosen rule, or if `--rule stv` has no method.
pub fn check_ranked_options(choices: &DraftChoices) -> Result<(), Error> {
    if choices.has_named_rules() {
        return Ok(());
    }
    let has_stv_method = matches!(choices.method, Some(MethodName::Scotland | MethodName::Portland));
    let Some(rule) = choices.rule.filter(|rule| rule.is_ranked()) else {
        return match choices.ranked.first_option() {
            _ if has_stv_method => Err(msg!("method-requires-stv").into()),
            Some(option) => Err(msg!("option-requires-ranked", option).into()),
            None => Ok(()),
        };
    };
    let is_stv = rule == Rule::Stv;
    if is_stv && !has_stv_method {
        return Err(msg!("stv-method-missing").into());
    }
    if !is_stv && choices.seats.is_some_and(|seats| seats != 1) {
        return Err(msg!("instant-runoff-one-seat").into());
    }
    let unused = [
        ("--kind", choices.kind != Kind::Custom),
        ("--batch", is_stv && choices.ranked.batch),
        ("--until-two", is_stv && choices.ranked.until_two),
    ];
    reject_if_set(&unused, &format!("--rule {}", rule.name()))
}

/// Checks that every round has a date, as a stored result requires.
///
/// # Errors
///
/// Returns an error if there is a second round without a date.
pub fn require_second_date(plan: &Plan) -> Result<(), Error> {
    if plan.lacks_second_date {
        let error = Error::from(msg!("runoff-date-missing"));
        let question = Question::for_option(msg!("need-runoff-date"), "second-date", "DAY");
        // Omit the advice, which would repeat the error message.
        return Err(error.with_question(Question { advice: None, ..question }));
    }
    Ok(())
}

/// Checks that a draft has no values left for the user to fill in.
///
/// # Errors
///
/// Returns an error that lists the missing values.
pub fn require_complete(plan: &Plan) -> Result<(), Error> {
    if plan.draft.open == [Open::Seats] {
        return Err(msg!("seats-missing").into());
    }
    if !plan.draft.open.is_empty() {
        let open = Message::in_each_language(|language| {
            let words = Words::new(language);
            let open = plan.draft.open.iter().map(|open| words.message(&format!("init-open-{}", open.name())));
            open.collect::<Vec<_>>().join("; ")
        });
        return Err(msg!("outcome-needs-facts", open).into());
    }
    Ok(())
}

/// Checks for widespread duplicate ballot numbers.
///
/// These occur if each file restarts its numbering, or if several files contain the same ballots. Only one ballot per
/// number would be counted, so the user must state which case applies.
///
/// # Errors
///
/// Returns an error if there is more than one duplicate and duplicates exceed a tenth of the rows.
pub fn check_duplicate_ballots(loaded: &Loaded) -> Result<(), Error> {
    let repeated = loaded.findings.iter().filter(|finding| finding.code == "ballot-repeated").count();
    let rows: u64 = loaded.sources.iter().map(|source| source.rows_read).sum();
    let mut ballots = loaded.mappings.iter().filter_map(|mapping| mapping.columns.get(&Meaning::Ballot)?.first());
    let column = ballots.find_map(|column| column.header.clone().or_else(|| Some(column.position?.to_string())));
    match column {
        Some(column) if repeated > 1 && (repeated as u64).saturating_mul(BALLOTS_PER_DUPLICATE) > rows => {
            Err(msg!("duplicate-ballot-numbers", repeated, rows, column).into())
        }
        _ => Ok(()),
    }
}

/// Returns an error if there is a quorum but the number of eligible voters is unknown. Ballots alone do not provide it.
pub(crate) fn require_voters_for_quorum(resolved: &ResolvedElection, plan: &Plan) -> Result<(), Error> {
    let has_quorum = resolved.settings.quorum.is_some() || resolved.settings.choices.kind.has_quorum();
    let mut constituencies = plan.count.iter().flat_map(|loaded| all_papers(&loaded.election.contests));
    let has_voters =
        resolved.details.voters.is_some() || constituencies.any(|constituency| constituency.entitled.is_some());
    if has_quorum
        && resolved.hierarchy.part.is_none()
        && plan.has_ballots()
        && !has_voters
        && !resolved.settings.is_provisional
    {
        return Err(msg!("quorum-needs-voters").into());
    }
    Ok(())
}
