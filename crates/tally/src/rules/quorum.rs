//! The minimum turnout for a vote to be valid.

use crate::outcome::Comparison;
use crate::share::Threshold;

/// Compares the turnout, as a share of the `entitled` voters, with `threshold`.
///
/// ```
/// use saylau_tally::rules::quorum::quorum;
/// use saylau_tally::share::Threshold;
///
/// assert!(quorum(108, 214, Threshold::MAJORITY).met);
/// assert!(!quorum(107, 214, Threshold::MAJORITY).met, "exactly half is not more than half");
/// ```
pub fn quorum(took_part: u64, entitled: u64, threshold: Threshold) -> Comparison {
    Comparison::make(took_part, entitled, threshold)
}
