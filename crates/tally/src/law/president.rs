//! The election of the President of the Republic.

use super::ballot::Ballot;
use super::replay::Replay;
use super::rounds::{Before, FirstRound, SecondRound, Then, first_round_by_majority, second_round};
use super::{Citation, Edition, Error};
use crate::outcome::Determination;
use crate::share::Bar;

/// Art. 63: repeat voting needs more than two candidates on the ballot; the next by votes takes the place of one who drops out.
const REPEAT_VOTING: Citation = Citation::elections("63");
/// Art. 64(1): where repeat voting does not determine the President, the election is repeated.
const REPEAT_ELECTION: Citation = Citation::elections("64(1)");
/// Art. 61: where fewer than two candidates are left, the election is put off by up to two months, with new nominations.
const PUT_OFF: Citation = Citation::elections("61");

/// The first round, Art. 41(4): elected by more than half of the votes of those who took part; otherwise the two with the most votes meet
/// in a second round.
pub(super) fn first(ballot: &Ballot, edition: &Edition, replay: &mut Replay) -> Result<Determination, Error> {
    let known = edition.knows_law_on_elections();
    // Art. 63 leaves two candidates with equal votes without a second round, and Art. 64 does not name them; the Constitution
    // calls one and prevails.
    let rule = FirstRound {
        bar: Bar::MAJORITY,
        elects: edition.president_majority().at.clone(),
        then: if known { Then::RunoffDisputed(REPEAT_VOTING) } else { Then::Runoff },
        put_off: known.then_some(PUT_OFF),
    };
    first_round_by_majority(ballot, edition, &rule, replay)
}

/// The second round, in which the larger number elects.
pub(super) fn second(
    ballot: &Ballot,
    before: Option<&Before>,
    edition: &Edition,
    replay: &mut Replay,
) -> Result<Determination, Error> {
    let elects = edition.president_majority().at.clone();
    second_round(ballot, before, &SecondRound::of(edition, elects, REPEAT_VOTING, REPEAT_ELECTION), replay)
}
