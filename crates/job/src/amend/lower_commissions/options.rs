//! Holds the user's options against signed results, which say themselves what is elected and how they are read.

use crate::below::is_unnamed;
use crate::request::{Request, ask, refused};
use crate::side_tables::SideTable;
use saylau_i18n::message::msg;
use saylau_ingest::checks::Check;
use saylau_ingest::import::{Answer, Argument, ByProfile, ImportError};
use saylau_sources::alike::fold;
use saylau_tally::Kind;
use saylau_tally::election::{Contest, ContestKind};
use saylau_tally::text::Language;
use std::collections::BTreeSet;

use crate::amend::candidates::name;
use crate::amend::is_second;

/// The value of `--column` by which each part numbers its own stations.
const OWN_NUMBERS: &str = "station=part,station";

/// Refuses an option that would be ignored.
pub(super) fn ensure_used(Request { choices, hints, reading, .. }: &Request) -> Result<(), ImportError> {
    let given = [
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
        ("--round", hints.is_runoff),
        ("--profile", matches!(reading.profile, ByProfile::Named(_))),
        ("--strict", reading.is_strict),
    ];
    match given.into_iter().find(|(_, is_given)| *is_given) {
        Some((option, _)) => Err(refused(option, msg!("option-unused-for-parts"))),
        None => Ok(()),
    }
}

/// Whether a contest is of the `--kind` or the `--rule`, if one is given.
pub(super) fn is_meant(contest: &Contest, Request { choices, .. }: &Request) -> bool {
    match (choices.kind, choices.rule, &contest.kind) {
        (Kind::Custom, Some(meant), ContestKind::Custom(rule)) => toml::Value::try_from(rule)
            .is_ok_and(|rule| rule.get("rule").and_then(toml::Value::as_str) == Some(meant.name())),
        (Kind::Custom, None, _)
        | (Kind::President, _, ContestKind::President)
        | (Kind::Majilis | Kind::MajilisList | Kind::KurultaiList, _, ContestKind::MajilisList)
        | (Kind::Majilis | Kind::MajilisConstituency, _, ContestKind::MajilisConstituency)
        | (Kind::Senate, _, ContestKind::Senate)
        | (Kind::Akim, _, ContestKind::Akim)
        | (Kind::Maslikhat, _, ContestKind::Maslikhat { .. })
        | (Kind::Referendum, _, ContestKind::Referendum { .. }) => true,
        _ => false,
    }
}

/// Asks about a name that `--candidates` lacks, on a ballot paper of which it has others.
pub(super) fn ensure_listed(contests: &[Contest], request: &Request) -> Result<(), ImportError> {
    let Some(path) = &request.hints.candidates else { return Ok(()) };
    let listed: BTreeSet<String> =
        SideTable::read(path, request)?.rows.iter().flatten().map(|cell| fold(cell)).collect();
    for paper in contests.iter().filter(|contest| !is_second(contest)).flat_map(|contest| &contest.constituencies) {
        let (known, strange): (Vec<_>, Vec<_>) = paper
            .options
            .iter()
            .filter(|one| !is_unnamed(one))
            .partition(|one| Language::ALL.iter().any(|language| listed.contains(&fold(one.name.get(*language)))));
        if let Some(name) = strange.first().filter(|_| !known.is_empty()).map(|one| name(one)) {
            let answer = Answer::new(
                [Argument { has_placeholder: true, ..Argument::same(name, "NAME") }],
                msg!("choice-spelling-of"),
            );
            let question = msg!("ask-name-not-listed", name);
            return Err(ask(Check::ChoiceUnknown, path.display().to_string(), question, [answer]));
        }
    }
    Ok(())
}
