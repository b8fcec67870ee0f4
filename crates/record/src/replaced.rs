//! The notes in which a record refers to earlier results of the same election.

use saylau_tally::finding::{Finding, LaterCode, Severity};
use saylau_tally::law::{ChangedOutcome, ContestResult};
use saylau_tally::outcome::{Outcome, Value};
use saylau_tally::replacement::Comparison;
use saylau_tally::text::Id;

use crate::record::Record;
use crate::replaced_figures;

/// Creates notes for the digests of the earlier `results` and, if known, the `outcomes` of the replaced result and
/// the `comparison` with its figures.
pub fn notes(results: &[String], outcomes: Option<&[ChangedOutcome]>, comparison: Option<&Comparison>) -> Vec<Finding> {
    let mut list = LaterCode::EarlierResults.finding(Severity::Note).with("records", Value::Text(results.join(" ")));
    list.values.extend(outcomes.map(|outcomes| ("compared".to_owned(), Value::Number(outcomes.len() as u64))));
    list.values.extend(comparison.map(|comparison| ("corrections".to_owned(), Value::Number(comparison.corrections))));
    let note = |changed: &ChangedOutcome| {
        let outcome = serde_json::to_string(changed.outcome.as_ref()?).ok()?;
        let note = LaterCode::ReplacedOutcome.finding(Severity::Note).about(&changed.contest);
        Some(note.with("paper", Value::Text(changed.constituency.to_string())).with("outcome", Value::Text(outcome)))
    };
    let outcomes = outcomes.into_iter().flatten().filter_map(note);
    [list].into_iter().chain(outcomes).chain(comparison.into_iter().flat_map(replaced_figures::notes)).collect()
}

/// Returns the digests of the earlier results that the `findings` list, oldest first.
pub fn earlier_results<'f>(findings: impl IntoIterator<Item = &'f Finding>) -> impl Iterator<Item = &'f str> {
    let lists = findings.into_iter().filter(|note| note.code == LaterCode::EarlierResults.name());
    lists.filter_map(|note| note.text("records")).flat_map(str::split_whitespace)
}

/// Returns the digests of all results that a record supersedes, directly or through later ones.
pub fn superseded(record: &Record) -> impl Iterator<Item = &str> {
    earlier_results(record.listed(LaterCode::EarlierResults.name())).chain(record.replaces.as_deref())
}

/// Returns a record's outcomes for comparison with a later result. A part has only figures, and so no outcomes.
pub fn outcomes(record: &Record) -> Vec<ChangedOutcome> {
    let all = record
        .results
        .iter()
        .flat_map(|result| result.determinations.iter().map(move |determination| (result, determination)));
    all.filter(|(_, determination)| determination.outcome != Outcome::Figures)
        .map(|(result, determination)| ChangedOutcome {
            contest: result.contest.clone(),
            constituency: determination.constituency.clone(),
            outcome: Some(determination.outcome.clone()),
        })
        .collect()
}

/// Returns the outcomes of the replaced result that differ from the record's own, or `None` if they were not compared.
pub fn changed_outcomes(record: &Record) -> Option<Vec<ChangedOutcome>> {
    record.listed(LaterCode::EarlierResults.name()).next()?.number("compared")?;
    Some(record.listed(LaterCode::ReplacedOutcome.name()).filter_map(parse).collect())
}

/// Returns `true` if `finding` is an outcome of the replaced result that is the same in `results`. A record omits
/// these.
pub fn is_unchanged(finding: &Finding, results: &[ContestResult]) -> bool {
    parse(finding).is_some_and(|earlier| outcome_in(results, &earlier) == earlier.outcome.as_ref())
}

/// Returns the outcome that `results` have in the contest and constituency of `earlier`.
pub fn outcome_in<'r>(results: &'r [ContestResult], earlier: &ChangedOutcome) -> Option<&'r Outcome> {
    let result = results.iter().find(|result| result.contest == earlier.contest)?;
    result
        .determinations
        .iter()
        .find(|determination| determination.constituency == earlier.constituency)
        .map(|determination| &determination.outcome)
}

fn parse(note: &Finding) -> Option<ChangedOutcome> {
    if note.code != LaterCode::ReplacedOutcome.name() {
        return None;
    }
    Some(ChangedOutcome {
        contest: note.contest.clone()?,
        constituency: Id::new(note.text("paper")?).ok()?,
        outcome: serde_json::from_str(note.text("outcome")?).ok()?,
    })
}
