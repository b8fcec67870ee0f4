//! Explains the votes for lists or candidates that are not named.

use super::ballot::Ballot;
use crate::outcome::{Determination, Outcome, Step};

/// Adds a step for each such option after the quorum and the base. Adds a flag if it has as many votes as a candidate
/// who is elected or goes on, because one unnamed candidate might then have them all.
pub(super) fn explain(ballot: &Ballot, determination: &mut Determination) {
    let is_preamble = |step: &Step| step.key.starts_with("base-") || step.key.starts_with("quorum-");
    let Some(at) = determination.steps.iter().position(|step| !is_preamble(step)) else { return };
    let citation = determination.steps[at].citation.clone();
    let step = |key, option| {
        Step::new(citation.clone(), key).with("option", ballot.id(option)).with("votes", ballot.votes_of(option))
    };
    determination.steps.splice(at..at, ballot.others().map(|option| step("others-counted", option)));

    let (Outcome::Elected { elected: ahead } | Outcome::Runoff { between: ahead }) = &determination.outcome else {
        return;
    };
    let fewest = ahead.iter().filter_map(|id| ballot.place(id)).map(|place| ballot.votes_of(place)).min();
    let rivals = ballot.others().filter(|option| fewest.is_some_and(|fewest| ballot.votes_of(*option) >= fewest));
    determination.flags.extend(rivals.map(|option| step("others-lead", option)));
}
