//! Elections decided by plurality.

use super::constituency_count::{ConstituencyCount, Trace};
use super::replay::Replay;
use super::rounds::flag_against_all;
use super::{Citation, Error};
use crate::outcome::{Outcome, QuestionKind, Step};
use crate::rules::plurality::plurality;
use crate::text::Id;

/// Reports the options with the most votes in a contest that has no rule.
pub(super) fn report_leaders(tally: &ConstituencyCount, citation: &Citation, trace: &mut Trace) -> Outcome {
    let contenders = tally.contenders();
    let max_votes = contenders.iter().map(|&option| tally.votes_for(option)).max().unwrap_or(0);
    let leading: Vec<usize> =
        contenders.into_iter().filter(|&option| max_votes > 0 && tally.votes_for(option) == max_votes).collect();
    for &option in &leading {
        trace.add_step(
            Step::new(citation.clone(), "most-votes").with("option", tally.id(option)).with("votes", max_votes),
        );
    }
    trace.add_step(Step::new(citation.clone(), "no-rule"));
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
    let Some(tie) = plurality(tally.votes(), &tally.contenders(), 1).tie.filter(|_| has_votes) else { return Ok(None) };
    let leaders = tally.ids(&tie.among);
    flag_against_all(tally, tie.among[0], citation, trace);
    trace.add_step(
        Step::new(citation.clone(), "equal-votes-for-seats")
            .with("options", leaders.clone())
            .with("votes", tie.votes)
            .with("choose", 1),
    );
    Ok(Some(leaders))
}

/// Elects the `seats` contenders with the most votes. A tie for the last seat needs a recorded decision.
pub(super) fn elect_by_plurality(
    tally: &ConstituencyCount,
    seats: u64,
    citation: &Citation,
    trace: &mut Trace,
    replay: &mut Replay,
) -> Result<Outcome, Error> {
    if tally.votes_cast()? == 0 {
        trace.add_step(Step::new(citation.clone(), "nobody-took-part"));
        return Ok(Outcome::NotElected);
    }
    let contenders = tally.contenders();
    if let [only] = contenders[..] {
        trace.add_flag(Step::new(citation.clone(), "one-candidate").with("option", tally.id(only)));
    }
    let result = plurality(tally.votes(), &contenders, seats);
    for (place, &option) in (1_u64..).zip(&result.elected) {
        let step = Step::new(citation.clone(), "most-votes-elected").with("option", tally.id(option));
        trace.add_step(step.with("votes", tally.votes_for(option)).with("place", place));
    }
    let leader = result.elected.first().or_else(|| result.tie.as_ref()?.among.first());
    if let Some(&leader) = leader {
        flag_against_all(tally, leader, citation, trace);
    }
    let mut elected = result.elected;
    if let Some(tie) = result.tie {
        let choose = u64::try_from(tie.choose).map_err(|_| tally.overflow_error())?;
        trace.add_step(
            Step::new(citation.clone(), "equal-votes-for-seats")
                .with("options", tally.ids(&tie.among))
                .with("votes", tie.votes)
                .with("choose", choose),
        );
        match replay.choose(tally, trace, citation, QuestionKind::Winner, (&tie.among, tie.choose))? {
            Ok(chosen) => elected.extend(chosen),
            Err(unresolved) => return Ok(unresolved),
        }
    }
    let elected_count = u64::try_from(elected.len()).map_err(|_| tally.overflow_error())?;
    if elected_count < seats {
        trace.add_flag(
            Step::new(citation.clone(), "seats-left-empty").with("seats", seats).with("elected", elected_count),
        );
    }
    Ok(Outcome::Elected { elected: tally.ids(&elected) })
}
