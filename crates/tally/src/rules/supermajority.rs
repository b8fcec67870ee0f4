//! Decisions that need a share of a body's total membership, rather than of the members present.

use crate::outcome::Comparison;
use crate::share::Threshold;

/// The comparison of the votes for a motion with its threshold.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Supermajority {
    /// The votes in favour, the total membership and the threshold.
    pub comparison: Comparison,
    /// The fewest votes that meet the threshold, or `None` if no number does.
    pub needed: Option<u64>,
}

impl Supermajority {
    /// Returns the number of additional votes needed: zero if the threshold is met, and `None` if it cannot be met.
    pub fn missing(&self) -> Option<u64> {
        Some(self.needed?.saturating_sub(self.comparison.part))
    }
}

/// Compares `votes_for`, as a share of `total`, with `threshold`.
///
/// ```
/// use saylau_tally::rules::supermajority::supermajority;
/// use saylau_tally::share::{Threshold, Ratio};
///
/// let three_quarters = Threshold::NotLessThan(Ratio::new(3, 4)?);
/// let vote = supermajority(56, 77, three_quarters);
/// assert!(!vote.comparison.met);
/// assert_eq!((vote.needed, vote.missing()), (Some(58), Some(2)));
/// # Ok::<(), saylau_tally::share::RatioError>(())
/// ```
pub fn supermajority(votes_for: u64, total: u64, threshold: Threshold) -> Supermajority {
    Supermajority { comparison: Comparison::make(votes_for, total, threshold), needed: threshold.least(total) }
}
