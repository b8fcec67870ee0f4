//! Recomputes the outcomes of a result with an observer's figures substituted.

use serde::Serialize;

use crate::view::lookup;
use saylau_record::record::Record;
use saylau_tally::count::{ContestCount, ContestSums};
use saylau_tally::election::Election;
use saylau_tally::law::{ContestResult, decide_election};
use saylau_tally::outcome::Outcome;
use saylau_tally::text::Id;

/// An outcome that the observer's figures would change.
#[derive(Debug, Serialize)]
pub(crate) struct ChangedOutcome {
    pub(crate) contest: Id,
    pub(crate) constituency: Id,
    pub(crate) result: Outcome,
    pub(crate) observed: Outcome,
}

/// Returns the outcomes that change if `counts` replace those of the record, or `None` if that cannot be determined.
pub(super) fn find_changes(record: &Record, counts: &[ContestCount]) -> Option<Vec<ChangedOutcome>> {
    if counts.is_empty() {
        return Some(Vec::new());
    }
    let (mut election, mut sums) = (record.election.clone(), record.sums.clone());
    for count in counts {
        // A ranked count needs the individual ballots, and a partial count has no outcome.
        let is_ranked = election.contest(&count.contest)?.ranked_reading().is_some();
        if is_ranked || election.part.is_some() || record.progress(&count.contest).is_some() {
            return None;
        }
        *sums.iter_mut().find(|sums| sums.contest == count.contest)? = count.sums().ok()?;
    }
    if let Some(results) = decide(record, &election, &sums) {
        return Some(diff_outcomes(record, results));
    }
    // These figures may lead to a different runoff from the one that was held.
    election.contests.retain(|contest| counts.iter().all(|count| contest.first_round() != Some(&count.contest)));
    Some(diff_outcomes(record, decide(record, &election, &sums)?)).filter(|changed| !changed.is_empty())
}

/// Decides the election, applying only the lots and rulings whose questions still arise.
fn decide(record: &Record, election: &Election, sums: &[ContestSums]) -> Option<Vec<ContestResult>> {
    let edition = record.edition.law()?;
    decide_election(election, sums, &record.decisions, edition).ok().or_else(|| {
        let mut applicable = Vec::new();
        for decision in &record.decisions {
            applicable.push(decision.clone());
            if decide_election(election, sums, &applicable, edition).is_err() {
                applicable.pop();
            }
        }
        decide_election(election, sums, &applicable, edition).ok()
    })
}

fn diff_outcomes(record: &Record, results: Vec<ContestResult>) -> Vec<ChangedOutcome> {
    let mut changed = Vec::new();
    for ContestResult { contest, determinations, .. } in results {
        for recomputed in determinations {
            if let Some(recorded) = lookup::determination(&record.results, &contest, &recomputed.constituency)
                && normalize(&recorded.outcome) != normalize(&recomputed.outcome)
            {
                let (contest, result) = (contest.clone(), recorded.outcome.clone());
                changed.push(ChangedOutcome {
                    contest,
                    constituency: recomputed.constituency,
                    result,
                    observed: recomputed.outcome,
                });
            }
        }
    }
    changed
}

/// Normalises an outcome, since the order of winners or runoff candidates does not matter.
fn normalize(outcome: &Outcome) -> Outcome {
    let mut outcome = outcome.clone();
    match &mut outcome {
        Outcome::Elected { elected } => elected.sort(),
        Outcome::Runoff { between } => between.sort(),
        Outcome::Seats { seats, .. } => {
            seats.retain(|list| list.seats > 0);
            seats.sort_by(|a, b| a.option.cmp(&b.option));
        }
        _ => {}
    }
    outcome
}
