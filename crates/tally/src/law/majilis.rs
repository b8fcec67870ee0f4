//! Elections to the Majilis and, since 2026, the Kurultai: party-list seats and single-mandate constituencies.

use super::base::determine;
use super::constituency_count::ConstituencyCount;
use super::lists::ListRule;
use super::plurality::{elect_by_plurality, tied_leaders};
use super::replay::Replay;
use super::rounds::{
    Fallback, FirstRoundRule, PreviousRound, Replacement, SecondRoundRule, decide_majority_round, second_round,
};
use super::{Citation, Edition, Error};
use crate::outcome::{Determination, Outcome, StepKey};
use crate::rules::Method;
use crate::share::Threshold;

/// Art. 97-1: seats are allocated by quota, integer parts and largest remainders. Ties go to the list registered
/// earlier.
const DISTRIBUTION: Citation = Citation::elections("97-1");
/// Art. 93: if fewer than two candidates remain in a constituency, its election is postponed by up to two months.
const POSTPONEMENT: Citation = Citation::elections("93");
/// Art. 95: repeat voting requires more than two candidates. The candidate with the next most votes replaces one who
/// drops out.
const REPEAT_VOTING: Citation = Citation::elections("95");
/// Art. 96: if two candidates were on the ballot and neither is elected, the election is repeated.
const REPEAT_ELECTION: Citation = Citation::elections("96");
/// Art. 96(1), since 2023: if the only two candidates on the ballot are tied, the election is repeated.
const REPEAT_ELECTION_AFTER_TIE: Citation = Citation::elections("96(1)");

/// Distributes the edition's party-list seats among the lists that meet its threshold (Art. 50(3), 51(5)).
pub(super) fn decide_lists(
    tally: &ConstituencyCount,
    edition: &Edition,
    replay: &mut Replay,
) -> Result<Determination, Error> {
    let rule = ListRule {
        seats: edition.list_seats().clone(),
        threshold: Some(edition.list_bar().clone()),
        method: Method::LargestRemainders,
        single: edition.single_list().clone(),
        has_runner_up_in_quota: edition.release().is_none(),
        by_registration: true,
        citation: DISTRIBUTION,
    };
    rule.decide(tally, edition, replay)
}

/// Decides the first round in a constituency by majority (Art. 51(5)).
pub(super) fn decide_first_round(
    tally: &ConstituencyCount,
    edition: &Edition,
    replay: &mut Replay,
) -> Result<Determination, Error> {
    let has_law_text = edition.knows_law_on_elections();
    // Art. 96 repeats the election if two candidates were on the ballot, but Art. 51(5) of the Constitution requires a
    // second round and prevails.
    let rule = FirstRoundRule {
        threshold: Threshold::MAJORITY,
        citation: edition.constituency_rule().at.clone(),
        fallback: if has_law_text { Fallback::RunoffWithConflict(REPEAT_ELECTION) } else { Fallback::Runoff },
        postponement: edition.postpones_sole_candidate(&tally.contest.kind).then_some(POSTPONEMENT),
    };
    decide_majority_round(tally, edition, &rule, replay)
}

/// Decides the second round in a constituency.
pub(super) fn decide_second_round(
    tally: &ConstituencyCount,
    previous: Option<&PreviousRound>,
    edition: &Edition,
    replay: &mut Replay,
) -> Result<Determination, Error> {
    let rule = match edition.constituency_repeat_voting() {
        Some(at) => SecondRoundRule {
            conditions: None,
            citation: at.clone(),
            replacement: Replacement::NotReplaced(at.clone()),
            repeat_election: Some(REPEAT_ELECTION_AFTER_TIE),
        },
        None => SecondRoundRule::from_edition(
            edition,
            edition.constituency_rule().at.clone(),
            REPEAT_VOTING,
            REPEAT_ELECTION,
        )
        .with_conditions(tally, edition, (Some(Citation::elections("95(3)")), Citation::elections("97(2)"))),
    };
    second_round(tally, previous, &rule, replay)
}

/// Decides a constituency by plurality. Since 2023, a tie leads to repeat voting among all tied leaders (Art. 95(3)),
/// or to a repeat election if there are only two candidates (Art. 96(1)).
pub(super) fn decide_plurality(
    tally: &ConstituencyCount,
    edition: &Edition,
    replay: &mut Replay,
) -> Result<Determination, Error> {
    let citation = &edition.constituency_rule().at;
    determine(tally, |trace| {
        if let Some(repeat_voting) = edition.constituency_repeat_voting()
            && let Some(leaders) = tied_leaders(tally, citation, trace)?
        {
            if tally.contenders().len() == 2 {
                trace.add_step(REPEAT_ELECTION_AFTER_TIE.step(StepKey::RepeatElection));
                return Ok(Outcome::RepeatElection);
            }
            trace.add_step(repeat_voting.step(StepKey::RunoffOfTied).with("options", leaders.clone()));
            return Ok(Outcome::Runoff { between: leaders });
        }
        elect_by_plurality(tally, 1, citation, trace, replay)
    })
}
