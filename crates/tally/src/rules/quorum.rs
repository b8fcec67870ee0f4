//! The minimum turnout for a vote to be valid.

use crate::outcome::Comparison;
use crate::share::Bar;

/// Compares the turnout, as a share of the `entitled` voters, with `threshold`.
///
/// ```
/// use saylau_tally::rules::quorum::quorum;
/// use saylau_tally::share::Bar;
///
/// assert!(quorum(108, 214, Bar::MAJORITY).met);
/// assert!(!quorum(107, 214, Bar::MAJORITY).met, "exactly half is not more than half");
/// ```
pub fn quorum(took_part: u64, entitled: u64, threshold: Bar) -> Comparison {
    Comparison::make(took_part, entitled, threshold)
}
