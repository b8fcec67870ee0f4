//! The election of the President of the Republic.

use super::constituency_count::ConstituencyCount;
use super::replay::Replay;
use super::rounds::{Fallback, FirstRoundRule, PreviousRound, SecondRoundRule, decide_majority_round, second_round};
use super::{Citation, Edition, Error};
use crate::outcome::Determination;
use crate::share::Threshold;

/// Art. 63: repeat voting requires more than two candidates on the ballot. The candidate with the next most votes
/// replaces one who drops out.
const REPEAT_VOTING: Citation = Citation::elections("63");
/// Art. 64(1): if repeat voting does not determine the President, the election is repeated.
const REPEAT_ELECTION: Citation = Citation::elections("64(1)");
/// Art. 61: if fewer than two candidates remain, the election is postponed by up to two months, with new nominations.
const POSTPONEMENT: Citation = Citation::elections("61");

/// Decides the first round (Art. 41(5)). A candidate needs more than half of the votes of those who took part.
/// Otherwise the top two go to a second round.
pub(super) fn decide_first_round(
    tally: &ConstituencyCount,
    edition: &Edition,
    replay: &mut Replay,
) -> Result<Determination, Error> {
    let has_law_text = edition.knows_law_on_elections();
    // Art. 63 provides no second round for two tied candidates, and Art. 64 does not mention them. The Constitution
    // requires one and prevails.
    let rule = FirstRoundRule {
        threshold: Threshold::MAJORITY,
        citation: edition.president_majority().at.clone(),
        fallback: if has_law_text { Fallback::RunoffWithConflict(REPEAT_VOTING) } else { Fallback::Runoff },
        postponement: edition.postpones_sole_candidate(&tally.contest.kind).then_some(POSTPONEMENT),
    };
    decide_majority_round(tally, edition, &rule, replay)
}

/// Decides the second round, in which the candidate with more votes wins.
pub(super) fn decide_second_round(
    tally: &ConstituencyCount,
    previous: Option<&PreviousRound>,
    edition: &Edition,
    replay: &mut Replay,
) -> Result<Determination, Error> {
    let citation = edition.president_majority().at.clone();
    second_round(
        tally,
        previous,
        &SecondRoundRule::from_edition(edition, citation, REPEAT_VOTING, REPEAT_ELECTION),
        replay,
    )
}
