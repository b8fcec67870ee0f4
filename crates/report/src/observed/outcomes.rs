//! What the law makes of a result with an observer's figures in the place of its own.

use serde::Serialize;

use saylau_record::record::Record;
use saylau_tally::count::{ContestCount, ContestSums};
use saylau_tally::election::Election;
use saylau_tally::law::{ContestResult, decide_election};
use saylau_tally::outcome::Outcome;
use saylau_tally::text::Id;

/// An outcome that the observer's figures would change.
#[derive(Debug, Serialize)]
pub(crate) struct OtherOutcome {
    pub(crate) contest: Id,
    pub(crate) constituency: Id,
    pub(crate) result: Outcome,
    pub(crate) observed: Outcome,
}

/// The outcomes that are others with these counts of some contests; nothing where that cannot be told.
pub(super) fn changed(record: &Record, counts: &[ContestCount]) -> Option<Vec<OtherOutcome>> {
    if counts.is_empty() {
        return Some(Vec::new());
    }
    let (mut election, mut sums) = (record.election.clone(), record.sums.clone());
    for count in counts {
        // A ranked count needs the ballots, and a part of the stations decides nothing.
        let is_ranked = election.contest(&count.contest)?.ranked_reading().is_some();
        if is_ranked || election.part.is_some() || record.progress(&count.contest).is_some() {
            return None;
        }
        *sums.iter_mut().find(|sums| sums.contest == count.contest)? = count.sums().ok()?;
    }
    if let Some(results) = decided(record, &election, &sums) {
        return Some(others(record, results));
    }
    // The runoff that was held may not be the one that these figures call.
    election.contests.retain(|contest| counts.iter().all(|count| contest.first_round() != Some(&count.contest)));
    Some(others(record, decided(record, &election, &sums)?)).filter(|changed| !changed.is_empty())
}

/// The results with those lots and rulings whose questions still arise.
fn decided(record: &Record, election: &Election, sums: &[ContestSums]) -> Option<Vec<ContestResult>> {
    let edition = &record.edition.law()?;
    decide_election(election, sums, &record.decisions, edition).ok().or_else(|| {
        let mut standing = Vec::new();
        for decision in &record.decisions {
            standing.push(decision.clone());
            if decide_election(election, sums, &standing, edition).is_err() {
                standing.pop();
            }
        }
        decide_election(election, sums, &standing, edition).ok()
    })
}

fn others(record: &Record, results: Vec<ContestResult>) -> Vec<OtherOutcome> {
    let mut changed = Vec::new();
    for ContestResult { contest, determinations, .. } in results {
        let held = record.results.iter().filter(|held| held.contest == contest).flat_map(|held| &held.determinations);
        for anew in determinations {
            let held = held.clone().find(|held| held.constituency == anew.constituency);
            if let Some(held) = held.filter(|held| unordered(&held.outcome) != unordered(&anew.outcome)) {
                let (contest, result) = (contest.clone(), held.outcome.clone());
                changed.push(OtherOutcome { contest, constituency: anew.constituency, result, observed: anew.outcome });
            }
        }
    }
    changed
}

/// Two who only change places in a runoff or among those elected make no other outcome.
fn unordered(outcome: &Outcome) -> Outcome {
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
