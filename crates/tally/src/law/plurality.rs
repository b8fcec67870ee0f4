//! Elections decided by plurality.

use super::constituency_count::{ConstituencyCount, Trace};
use super::replay::{Answer, Replay};
use super::rounds::flag_against_all;
use super::{Citation, Error};
use crate::outcome::{Outcome, QuestionKind, Step, StepKey};
use crate::rules::plurality::{Tie, plurality};
use crate::text::Id;

/// Reports the options with the most votes in a contest that has no rule.
pub(super) fn report_leaders(tally: &ConstituencyCount, citation: &Citation, trace: &mut Trace) -> Outcome {
    let contenders = tally.contenders();
    let max_votes = contenders.iter().map(|&option| tally.votes_for(option)).max().unwrap_or(0);
    let leading: Vec<usize> =
        contenders.into_iter().filter(|&option| max_votes > 0 && tally.votes_for(option) == max_votes).collect();
    for &option in &leading {
        trace.add_step(citation.step(StepKey::MostVotes).with("option", tally.id(option)).with("votes", max_votes));
    }
    trace.add_step(citation.step(StepKey::NoRule));
    Outcome::Leads { leading: tally.ids(&leading) }
}

/// Returns the candidates who are tied for the only seat, and records the tie. Returns `None` if there is no tie or
/// nobody voted.
pub(super) fn tied_leaders(
    tally: &ConstituencyCount,
    citation: &Citation,
    trace: &mut Trace,
) -> Result<Option<Vec<Id>>, Error> {
    let has_votes = tally.votes_cast()? > 0;
    if !has_votes {
        return Ok(None);
    }
    let Some(tie) = plurality(tally.votes(), &tally.contenders(), 1).tie else { return Ok(None) };
    flag_against_all(tally, tie.among[0], citation, trace);
    trace.add_step(tie_step(tally, &tie, citation, StepKey::EqualVotesForSeats));
    Ok(Some(tally.ids(&tie.among)))
}

/// Creates the step that records a tie between candidates.
pub(super) fn tie_step(tally: &ConstituencyCount, tie: &Tie, citation: &Citation, key: StepKey) -> Step {
    citation.step(key).with("options", tally.ids(&tie.among)).with("votes", tie.votes).with("choose", tie.choose as u64)
}

/// Elects the `seats` contenders with the most votes. A tie for the last seat needs a recorded decision.
pub(super) fn elect_by_plurality(
    tally: &ConstituencyCount,
    seats: u64,
    citation: &Citation,
    trace: &mut Trace,
    replay: &mut Replay,
) -> Answer<Outcome> {
    if tally.votes_cast()? == 0 {
        trace.add_step(citation.step(StepKey::NobodyTookPart));
        return Ok(Outcome::NotElected);
    }
    let contenders = tally.contenders();
    if let [only] = contenders[..] {
        trace.add_flag(citation.step(StepKey::OneCandidate).with("option", tally.id(only)));
    }
    let result = plurality(tally.votes(), &contenders, seats);
    for (place, &option) in (1_u64..).zip(&result.elected) {
        let step = citation.step(StepKey::MostVotesElected).with("option", tally.id(option));
        trace.add_step(step.with("votes", tally.votes_for(option)).with("place", place));
    }
    let leader = result.elected.first().or_else(|| result.tie.as_ref()?.among.first());
    if let Some(&leader) = leader {
        flag_against_all(tally, leader, citation, trace);
    }
    let mut elected = result.elected;
    if let Some(tie) = result.tie {
        trace.add_step(tie_step(tally, &tie, citation, StepKey::EqualVotesForSeats));
        elected.extend(replay.choose(tally, trace, citation, QuestionKind::Winner, (&tie.among, tie.choose))?);
    }
    let elected_count = elected.len() as u64;
    if elected_count < seats {
        trace.add_flag(citation.step(StepKey::SeatsLeftEmpty).with("seats", seats).with("elected", elected_count));
    }
    Ok(Outcome::Elected { elected: tally.ids(&elected) })
}
