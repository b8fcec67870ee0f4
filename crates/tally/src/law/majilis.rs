//! The election of the Majilis, and since 2026 of the Kurultai: seats of party lists, and seats of single-mandate constituencies.

use super::ballot::{Ballot, Course};
use super::base::{decide_on, determined, took_part};
use super::lists::Lists;
use super::most_votes::most_votes;
use super::replay::Replay;
use super::rounds::{Before, FirstRound, SecondRound, Then, first_round_by_majority, second_round};
use super::{Citation, Edition, Error};
use crate::outcome::Determination;
use crate::rules::Method;
use crate::share::Bar;

/// Art. 97-1: the quota, the integer parts, the largest remainders, the list registered earlier.
const DISTRIBUTION: Citation = Citation::elections("97-1");
/// Art. 93: where fewer than two candidates are left in a constituency, its election is put off by up to two months.
const PUT_OFF: Citation = Citation::elections("93");
/// Art. 95: repeat voting needs more than two candidates; the next by votes takes the place of one who drops out.
const REPEAT_VOTING: Citation = Citation::elections("95");
/// Art. 96: where two candidates were on the ballot and neither is elected, the election is repeated.
const REPEAT_ELECTION: Citation = Citation::elections("96");

/// The seats of party lists, Art. 50(3), 51(5): as many as the edition has, among the lists that clear its bar.
pub(super) fn lists(ballot: &Ballot, edition: &Edition, replay: &mut Replay) -> Result<Determination, Error> {
    let rule = Lists {
        seats: edition.list_seats().clone(),
        bar: Some(edition.list_bar().clone()),
        method: Method::LargestRemainders,
        single: edition.single_list().clone(),
        by_registration: true,
        distributes: DISTRIBUTION,
    };
    let base_at = took_part(edition, edition.list_bar().at.clone());
    decide_on(ballot, edition.base().value, &base_at, replay, |base, course, replay| {
        rule.distribute(ballot, base, course, replay)
    })
}

/// The first round in a constituency, by majority, Art. 51(5).
pub(super) fn first(ballot: &Ballot, edition: &Edition, replay: &mut Replay) -> Result<Determination, Error> {
    let known = edition.knows_law_on_elections();
    // Art. 96 repeats the election where two candidates were on the ballot; Art. 51(5) of the Constitution calls a second round
    // and prevails.
    let rule = FirstRound {
        bar: Bar::MAJORITY,
        elects: edition.constituency_rule().at.clone(),
        then: if known { Then::RunoffDisputed(REPEAT_ELECTION) } else { Then::Runoff },
        put_off: known.then_some(PUT_OFF),
    };
    first_round_by_majority(ballot, edition, &rule, replay)
}

/// The second round in a constituency.
pub(super) fn second(
    ballot: &Ballot,
    before: Option<&Before>,
    edition: &Edition,
    replay: &mut Replay,
) -> Result<Determination, Error> {
    let elects = edition.constituency_rule().at.clone();
    second_round(ballot, before, &SecondRound::of(edition, elects, REPEAT_VOTING, REPEAT_ELECTION), replay)
}

/// A constituency by plurality.
pub(super) fn plurality(ballot: &Ballot, edition: &Edition, replay: &mut Replay) -> Result<Determination, Error> {
    let mut course = Course::default();
    let outcome = most_votes(ballot, 1, &edition.constituency_rule().at, &mut course, replay)?;
    Ok(determined(ballot, outcome, course))
}
