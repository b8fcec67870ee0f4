//! Seat allocation for party lists: a threshold, followed by largest remainders or highest averages.

mod highest_averages;
mod largest_remainders;

pub use highest_averages::{Averages, Divisors, HighestAverages, highest_averages};
pub use largest_remainders::{LargestRemainders, Remainder, RemainderTie, largest_remainders};

use crate::outcome::Comparison;
use crate::share::Threshold;

/// An error that prevents seats from being distributed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum Error {
    /// The lists have no votes, so proportions are undefined.
    #[error("the lists that take part in the distribution have no votes")]
    NoVotes,
    /// The number of votes or seats is too large.
    #[error("the numbers are too large to be distributed exactly")]
    Overflow,
}

/// A tie between more lists than there are seats left.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SeatTie {
    /// The tied lists, in ballot order.
    pub among: Vec<usize>,
    /// The number of seats left: at least one, and fewer than the tied lists.
    pub choose: usize,
}

/// Compares the share of `base` of each of `lists` (indices into `votes`) with `threshold`. Lists that meet it are
/// admitted.
///
/// ```
/// use saylau_tally::rules::party_list::apply_threshold;
/// use saylau_tally::share::{Threshold, Ratio};
///
/// let seven_percent = Threshold::NotLessThan(Ratio::new(7, 100)?);
/// let comparisons = apply_threshold(&[93, 7], &[0, 1], 100, seven_percent);
/// let admitted: Vec<bool> = comparisons.iter().map(|(_, comparison)| comparison.met).collect();
/// assert_eq!(admitted, [true, true], "a list exactly at the threshold is admitted");
/// # Ok::<(), saylau_tally::share::RatioError>(())
/// ```
pub fn apply_threshold(votes: &[u64], lists: &[usize], base: u64, threshold: Threshold) -> Vec<(usize, Comparison)> {
    lists.iter().filter_map(|&list| Some((list, Comparison::make(*votes.get(list)?, base, threshold)))).collect()
}

/// Returns the total votes of `lists`, or an error if the total is zero or overflows.
fn total(votes: &[u64], lists: &[usize]) -> Result<u64, Error> {
    let mut sum = 0_u64;
    for votes in lists.iter().filter_map(|&list| votes.get(list)) {
        sum = sum.checked_add(*votes).ok_or(Error::Overflow)?;
    }
    if sum == 0 { Err(Error::NoVotes) } else { Ok(sum) }
}
