//! Direct elections of akims.
//!
//! The rules are selected by the first day of the edition.

use jiff::civil::{Date, date};

use super::base::determine;
use super::constituency_count::ConstituencyCount;
use super::plurality::{elect_by_plurality, tied_leaders};
use super::replay::Replay;
use super::rounds::{PreviousRound, Replacement, SecondRoundRule, second_round};
use super::{Citation, Edition, Error};
use crate::outcome::{Determination, Outcome, StepKey};

/// Art. 113-7: if fewer than two candidates remain, the election is postponed by up to 15 days.
const POSTPONEMENT: Citation = Citation::elections("113-7");
/// Art. 113-9: a tie leads to a repeat election or, since July 2026, to repeat voting.
const TIE: Citation = Citation::elections("113-9");
/// Art. 113-10: the candidate with the most votes is elected.
const PLURALITY: Citation = Citation::elections("113-10");

/// The day on which the amendment was adopted. No edition begins between it and 5 June, when it took effect.
const ELECTED_FROM: Date = date(2021, 5, 24);
const REPEAT_VOTING_FROM: Date = date(2026, 7, 1);

/// Returns `true` if the voters elect akims under `edition`.
pub(super) fn is_elected(edition: &Edition) -> bool {
    edition.in_force_from() >= ELECTED_FROM
}

/// Returns `true` if a tie leads to repeat voting rather than to a repeat election.
pub(super) fn has_repeat_voting(edition: &Edition) -> bool {
    edition.in_force_from() >= REPEAT_VOTING_FROM
}

/// Elects the candidate with the most votes. Votes against all defeat nobody.
pub(super) fn decide_first_round(
    tally: &ConstituencyCount,
    edition: &Edition,
    replay: &mut Replay,
) -> Result<Determination, Error> {
    let mut determination = determine(tally, |trace| match tied_leaders(tally, &PLURALITY, trace)? {
        None => elect_by_plurality(tally, 1, &PLURALITY, trace, replay),
        Some(leaders) if has_repeat_voting(edition) => {
            trace.add_step(TIE.step(StepKey::RunoffOfTied).with("options", leaders.clone()));
            Ok(Outcome::Runoff { between: leaders })
        }
        Some(_) => {
            trace.add_step(TIE.step(StepKey::RepeatElection));
            Ok(Outcome::RepeatElection)
        }
    })?;
    if tally.contenders().len() == 1 {
        determination.flags.push(POSTPONEMENT.step(StepKey::AkimElectionPostponed));
    }
    Ok(determination)
}

/// Decides the repeat voting after a tie. The law covers neither a withdrawal nor another tie, so both are questions.
pub(super) fn decide_second_round(
    tally: &ConstituencyCount,
    previous: Option<&PreviousRound>,
    edition: &Edition,
    replay: &mut Replay,
) -> Result<Determination, Error> {
    let mut rule = SecondRoundRule::from_edition(edition, TIE, TIE, TIE);
    if edition.release().is_none() {
        (rule.replacement, rule.repeat_election) = (Replacement::Open(TIE), None);
    }
    second_round(tally, previous, &rule, replay)
}
