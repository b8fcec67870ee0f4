//! What a record says about the earlier results of its election. It holds this as notes.

use saylau_tally::finding::{Finding, LaterCode, Severity};
use saylau_tally::law::{ChangedOutcome, ContestResult};
use saylau_tally::outcome::{Outcome, Value};
use saylau_tally::text::Id;

use crate::record::Record;

/// Returns the notes for the digests of the earlier `results` and, if they are known, the `outcomes` of the replaced one.
pub fn notes(results: &[String], outcomes: Option<&[ChangedOutcome]>) -> Vec<Finding> {
    let mut list = LaterCode::EarlierResults.finding(Severity::Note).with("records", Value::Text(results.join(" ")));
    list.values.extend(outcomes.map(|outcomes| ("compared".to_owned(), Value::Number(outcomes.len() as u64))));
    let note = |one: &ChangedOutcome| {
        let outcome = serde_json::to_string(one.outcome.as_ref()?).ok()?;
        let note = LaterCode::ReplacedOutcome.finding(Severity::Note).about(&one.contest);
        Some(note.with("paper", Value::Text(one.constituency.to_string())).with("outcome", Value::Text(outcome)))
    };
    [list].into_iter().chain(outcomes.into_iter().flatten().filter_map(note)).collect()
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

/// Returns the outcomes of a record for a later result to be compared with. A part has figures and no outcomes.
pub fn outcomes(record: &Record) -> Vec<ChangedOutcome> {
    let all = record.results.iter().flat_map(|result| result.determinations.iter().map(move |one| (result, one)));
    all.filter(|(_, one)| one.outcome != Outcome::Figures)
        .map(|(result, one)| ChangedOutcome {
            contest: result.contest.clone(),
            constituency: one.constituency.clone(),
            outcome: Some(one.outcome.clone()),
        })
        .collect()
}

/// Returns the outcomes of the replaced result that differ from the record's own, or `None` if they were not compared.
pub fn changed_outcomes(record: &Record) -> Option<Vec<ChangedOutcome>> {
    record.listed(LaterCode::EarlierResults.name()).next()?.number("compared")?;
    Some(record.listed(LaterCode::ReplacedOutcome.name()).filter_map(parse).collect())
}

/// Whether a finding is an outcome of the replaced result that `results` have too. A record omits these.
pub fn is_unchanged(finding: &Finding, results: &[ContestResult]) -> bool {
    parse(finding).is_some_and(|earlier| outcome_in(results, &earlier) == earlier.outcome.as_ref())
}

/// Returns the outcome that `results` have in the contest and constituency of `earlier`.
pub fn outcome_in<'r>(results: &'r [ContestResult], earlier: &ChangedOutcome) -> Option<&'r Outcome> {
    let result = results.iter().find(|result| result.contest == earlier.contest)?;
    result.determinations.iter().find(|one| one.constituency == earlier.constituency).map(|one| &one.outcome)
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
