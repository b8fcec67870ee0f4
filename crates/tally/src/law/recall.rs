//! The recall of a deputy for a constituency.

use super::annulment::{Quorum, decide_quorum};
use super::base::decide_with_edition_base;
use super::constituency_count::ConstituencyCount;
use super::electorate::eligible_voters;
use super::referendum::check_adoption;
use super::replay::Replay;
use super::{Citation, Edition, Error};
use crate::outcome::{Determination, Outcome};
use crate::share::{Ratio, Threshold};

/// Art. 113-16: the vote follows the rules of an election, but has a quorum and needs a majority.
pub(super) const RECALL: Citation = Citation::elections("113-16");

/// Decides a recall. At least a third of the voters must take part, and more than half of those vote for it.
pub(super) fn decide(
    tally: &ConstituencyCount,
    edition: &Edition,
    replay: &mut Replay,
) -> Result<Determination, Error> {
    decide_with_edition_base(tally, edition, &RECALL, replay, |took_part, trace, replay| {
        let entitled = eligible_voters(tally, None, &RECALL, trace)?;
        decide_quorum(
            tally,
            Quorum { took_part, entitled, threshold: Threshold::NotLessThan(Ratio::ONE_THIRD), citation: &RECALL },
            trace,
            replay,
        )?;
        let is_recalled = check_adoption(tally, took_part, Threshold::MAJORITY, &RECALL, trace);
        Ok(if is_recalled { Outcome::Adopted } else { Outcome::NotAdopted })
    })
}
