//! Says whether a part of the votes has the figures of a runoff, however that part was found.

use std::cmp::Reverse;

/// By chance alone, candidates who would expect so many votes in a part get none less than once in a hundred times.
const UNLIKELY_LACK: u128 = 5;

/// The votes of the candidates who have any, in a first round and in what may follow it.
pub(crate) struct Runoff {
    /// From the most to the fewest.
    first: Vec<u128>,
    second: Vec<u128>,
    /// All ballots of the first round.
    ballots: u128,
}

impl Runoff {
    pub(crate) fn new(first: &[u64], second: &[u64], ballots: u64) -> Self {
        let [mut first, second]: [Vec<u128>; 2] =
            [first, second].map(|all| all.iter().filter(|votes| **votes > 0).map(|votes| u128::from(*votes)).collect());
        first.sort_unstable_by_key(|votes| Reverse(*votes));
        Self { first, second, ballots: ballots.into() }
    }

    /// Whether two of several candidates stood again, after nobody had a majority.
    pub(crate) fn fits(&self) -> bool {
        self.second.len() == 2 && self.first.len() > 2 && 2 * self.first[0] <= self.ballots
    }

    /// Whether it also does not lack the others by chance. A part under half as large may be a small station, so it
    /// needs twice the evidence.
    pub(crate) fn is_evident(&self) -> bool {
        let [before, after] = [&self.first, &self.second].map(|votes| votes.iter().sum::<u128>());
        let needed = if 2 * after >= before { UNLIKELY_LACK } else { 2 * UNLIKELY_LACK };
        self.fits() && self.first[2..].iter().sum::<u128>().saturating_mul(after) >= needed * before
    }
}
