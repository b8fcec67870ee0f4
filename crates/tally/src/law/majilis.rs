//! Elections to the Majilis and, since 2026, the Kurultai: party-list seats and single-mandate constituencies.

use super::base::{base_citation, build_determination, decide_with_base};
use super::constituency_count::{ConstituencyCount, Trace};
use super::lists::ListRule;
use super::plurality::elect_by_plurality;
use super::replay::Replay;
use super::rounds::{Fallback, FirstRoundRule, PreviousRound, SecondRoundRule, decide_majority_round, second_round};
use super::{Citation, Edition, Error};
use crate::outcome::Determination;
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
        by_registration: true,
        citation: DISTRIBUTION,
    };
    let base_provision = base_citation(edition, edition.list_bar().at.clone());
    decide_with_base(tally, edition.base().value, &base_provision, replay, |base, trace, replay| {
        rule.distribute(tally, base, trace, replay)
    })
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
        postponement: has_law_text.then_some(POSTPONEMENT),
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
    let citation = edition.constituency_rule().at.clone();
    second_round(
        tally,
        previous,
        &SecondRoundRule::from_edition(edition, citation, REPEAT_VOTING, REPEAT_ELECTION),
        replay,
    )
}

/// Decides a constituency by plurality.
pub(super) fn decide_plurality(
    tally: &ConstituencyCount,
    edition: &Edition,
    replay: &mut Replay,
) -> Result<Determination, Error> {
    let mut trace = Trace::default();
    let outcome = elect_by_plurality(tally, 1, &edition.constituency_rule().at, &mut trace, replay)?;
    Ok(build_determination(tally, outcome, trace))
}
