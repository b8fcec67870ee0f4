//! The effect of corrections: the outcomes before them, and the outcomes that each one changed.

use serde::{Deserialize, Serialize};

use super::decide::{ContestResult, decide_election};
use super::edition::Edition;
use super::error::Error;
use crate::correction::{Correction, Misfit};
use crate::count::ContestSums;
use crate::election::Election;
use crate::outcome::{Outcome, RecordedDecision};
use crate::text::Id;

/// The effect of an election's corrections.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Effect {
    /// The sums before the first correction.
    pub sums: Vec<ContestSums>,
    /// The results before the first correction, or `None` if those sums cannot be decided.
    pub results: Option<Vec<ContestResult>>,
    /// The outcomes changed by each correction. The changes of a [batch](Correction::is_same_batch) are attributed
    /// to its last correction.
    pub changed: Vec<Vec<ChangedOutcome>>,
}

/// An outcome that a correction changed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ChangedOutcome {
    /// The contest.
    pub contest: Id,
    /// The constituency.
    pub constituency: Id,
    /// The outcome after the correction, or `None` if the figures at that point cannot be decided.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub outcome: Option<Outcome>,
}

/// Computes the effect of `corrections` by undoing them in the corrected sums `after` and reapplying them batch by
/// batch.
///
/// The recorded decisions are replayed at every stage. A decision is skipped at any stage whose figures do not raise
/// its question.
///
/// # Errors
///
/// Returns an error if a correction is inconsistent with the sums.
pub fn effect(
    election: &Election,
    after: &[ContestSums],
    corrections: &[Correction],
    decisions: &[RecordedDecision],
    edition: &Edition,
) -> Result<Effect, Misfit> {
    replay_corrections(election, after, corrections, |sums| {
        try_decide(election, sums, &standing_decisions(election, sums, decisions, edition), edition)
    })
}

/// Computes the [`effect`] as stored in records up to release 0.4: if a stage rejects any decision, it is decided
/// without all of them.
///
/// # Errors
///
/// Returns an error if a correction is inconsistent with the sums.
pub fn former_effect(
    election: &Election,
    after: &[ContestSums],
    corrections: &[Correction],
    decisions: &[RecordedDecision],
    edition: &Edition,
) -> Result<Effect, Misfit> {
    replay_corrections(election, after, corrections, |sums| try_decide(election, sums, decisions, edition))
}

/// Returns the `decisions` that still answer an open question under `sums`, in their original order.
pub fn standing_decisions(
    election: &Election,
    sums: &[ContestSums],
    decisions: &[RecordedDecision],
    edition: &Edition,
) -> Vec<RecordedDecision> {
    let all_apply = |decisions: &[RecordedDecision]| {
        !matches!(
            decide_election(election, sums, decisions, edition),
            Err(Error::DecisionNotAsked { .. } | Error::DecisionAmong { .. } | Error::DecisionChoice { .. })
        )
    };
    if decisions.is_empty() || all_apply(decisions) {
        return decisions.to_vec();
    }
    let mut applicable = Vec::new();
    for decision in decisions {
        applicable.push(decision.clone());
        if !all_apply(&applicable) {
            applicable.pop();
        }
    }
    applicable
}

fn replay_corrections(
    election: &Election,
    after: &[ContestSums],
    corrections: &[Correction],
    decide: impl Fn(&[ContestSums]) -> Option<Vec<ContestResult>>,
) -> Result<Effect, Misfit> {
    let mut sums = after.to_vec();
    for correction in corrections.iter().rev() {
        correction.inverse().apply(election, &mut sums)?;
    }
    let before = sums.clone();
    let results = decide(&before);
    let mut previous = results.clone();
    let mut changed = Vec::with_capacity(corrections.len());
    for (index, correction) in corrections.iter().enumerate() {
        correction.apply(election, &mut sums)?;
        // The figures between two corrections of the same batch were never official.
        if corrections.get(index + 1).is_some_and(|next| next.is_same_batch(correction)) {
            changed.push(Vec::new());
            continue;
        }
        let current = decide(&sums);
        changed.push(changed_outcomes(election, previous.as_deref(), current.as_deref()));
        previous = current;
    }
    Ok(Effect { sums: before, results, changed })
}

fn try_decide(
    election: &Election,
    sums: &[ContestSums],
    decisions: &[RecordedDecision],
    edition: &Edition,
) -> Option<Vec<ContestResult>> {
    decide_election(election, sums, decisions, edition).or_else(|_| decide_election(election, sums, &[], edition)).ok()
}

/// Returns the constituencies whose outcomes differ between `before` and `after`.
fn changed_outcomes(
    election: &Election,
    before: Option<&[ContestResult]>,
    after: Option<&[ContestResult]>,
) -> Vec<ChangedOutcome> {
    let find_outcome = |results: Option<&[ContestResult]>, contest: &Id, constituency: &Id| {
        let result = results?.iter().find(|result| result.contest == *contest)?;
        let found = result.determinations.iter().find(|determination| determination.constituency == *constituency)?;
        Some(found.outcome.clone())
    };
    let all = election
        .contests
        .iter()
        .flat_map(|contest| contest.constituencies.iter().map(move |constituency| (contest, constituency)));
    all.filter_map(|(contest, constituency)| {
        let outcome = find_outcome(after, &contest.id, &constituency.id);
        (outcome != find_outcome(before, &contest.id, &constituency.id)).then(|| ChangedOutcome {
            contest: contest.id.clone(),
            constituency: constituency.id.clone(),
            outcome,
        })
    })
    .collect()
}
