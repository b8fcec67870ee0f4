//! Validates options against signed results, which already define what is elected and how they are read.

use std::collections::BTreeSet;

use saylau_i18n::message::msg;
use saylau_ingest::Check;
use saylau_ingest::import::{ByProfile, ImportError};
use saylau_sources::alike::fold;
use saylau_tally::Kind;
use saylau_tally::election::{Contest, ContestKind};
use saylau_tally::text::Language;

use crate::contests::{is_second_round, option_name};
use crate::lower_results::is_unnamed;
use crate::options::request::{Request, ask, option_error, other_spelling_answer};
use crate::side_tables::SideTable;

/// The `--column` value which states that each part numbers its stations separately.
const OWN_NUMBERS: &str = "station=part,station";

/// Returns an error for an option that would be ignored.
pub(super) fn reject_ignored(Request { choices, details, reading, .. }: &Request) -> Result<(), ImportError> {
    let given = [
        ("--rule NAME=…", !choices.questions.is_empty()),
        ("--seats", choices.seats.is_some()),
        ("--threshold", choices.threshold.is_some()),
        ("--base", choices.base.is_some()),
        ("--method", choices.method.is_some()),
        ("--votes-each", choices.votes_each.is_some()),
        ("--contest", reading.contest.is_some()),
        ("--column", reading.columns.iter().any(|column| column != OWN_NUMBERS)),
        ("--member", reading.member.is_some()),
        ("--sheet", reading.sheet.is_some()),
        ("--header", reading.header.is_some()),
        ("--missing", reading.is_missing_zero),
        ("--only, --skip", !reading.filters.is_empty()),
        ("--invalid", !reading.invalid.is_empty()),
        ("--keep", reading.keep.is_some()),
        ("--round", details.is_runoff),
        ("--profile", matches!(reading.profile, ByProfile::Named(_))),
        ("--strict", reading.is_strict),
    ];
    match given.into_iter().find(|(_, is_given)| *is_given) {
        Some((option, _)) => Err(option_error(option, msg!("option-unused-for-parts"))),
        None => Ok(()),
    }
}

/// Returns `true` if `contest` matches `--kind` or `--rule`, or if neither is set.
pub(super) fn matches_request(contest: &Contest, Request { choices, .. }: &Request) -> bool {
    match (choices.kind, choices.rule, &contest.kind) {
        (Kind::Custom, Some(requested), ContestKind::Custom(rule)) => toml::Value::try_from(rule)
            .is_ok_and(|rule| rule.get("rule").and_then(toml::Value::as_str) == Some(requested.name())),
        (Kind::Custom, None, _)
        | (Kind::President, _, ContestKind::President)
        | (Kind::Majilis | Kind::MajilisList | Kind::KurultaiList, _, ContestKind::MajilisList)
        | (Kind::Majilis | Kind::MajilisConstituency, _, ContestKind::MajilisConstituency)
        | (Kind::Senate, _, ContestKind::Senate)
        | (Kind::Akim, _, ContestKind::Akim)
        | (Kind::Recall, _, ContestKind::Recall)
        | (Kind::Maslikhat, _, ContestKind::Maslikhat { .. })
        | (Kind::Referendum, _, ContestKind::Referendum { .. }) => true,
        _ => false,
    }
}

/// Asks about a name that is missing from `--candidates`, if that table has other names from the same ballot paper.
pub(super) fn check_listed(contests: &[Contest], request: &Request) -> Result<(), ImportError> {
    let Some(path) = &request.details.candidates else { return Ok(()) };
    let listed: BTreeSet<String> =
        SideTable::read(path, request)?.rows.iter().flatten().map(|cell| fold(cell)).collect();
    for paper in contests.iter().filter(|contest| !is_second_round(contest)).flat_map(|contest| &contest.constituencies)
    {
        let (known, unknown): (Vec<_>, Vec<_>) =
            paper.options.iter().filter(|option| !is_unnamed(option)).partition(|option| {
                Language::ALL.iter().any(|language| listed.contains(&fold(option.name.get(*language))))
            });
        if !known.is_empty()
            && let Some(name) = unknown.first().map(|option| option_name(option))
        {
            let answer = other_spelling_answer(name);
            let question = msg!("ask-name-not-listed", name);
            return Err(ask(Check::ChoiceUnknown, path.display().to_string(), question, [answer]));
        }
    }
    Ok(())
}
