//! Steps and flags for the votes of unnamed lists or candidates.

use super::constituency_count::ConstituencyCount;
use crate::outcome::{Determination, Outcome, Step, StepKey};

/// Adds a step for each "others" option, after the quorum and base steps. Also adds a flag if the option has as many
/// votes as a candidate who is elected or advances, because a single unnamed candidate might have received them all.
pub(super) fn record_steps(tally: &ConstituencyCount, determination: &mut Determination) {
    let is_preamble = |step: &Step| step.key.is_base() || step.key.is_quorum();
    let Some(position) = determination.steps.iter().position(|step| !is_preamble(step)) else { return };
    let citation = determination.steps[position].citation.clone();
    let step = |key, option| citation.step(key).with("option", tally.id(option)).with("votes", tally.votes_for(option));
    determination.steps.splice(position..position, tally.others().map(|option| step(StepKey::OthersCounted, option)));

    let (Outcome::Elected { elected: ahead } | Outcome::Runoff { between: ahead }) = &determination.outcome else {
        return;
    };
    let fewest = ahead.iter().filter_map(|id| tally.index_of(id)).map(|index| tally.votes_for(index)).min();
    let rivals = tally.others().filter(|option| fewest.is_some_and(|fewest| tally.votes_for(*option) >= fewest));
    determination.flags.extend(rivals.map(|option| step(StepKey::OthersLead, option)));
}
