//! Highest averages: each seat goes to the list with the largest quotient of its votes and its next divisor.
//!
//! Seats are not all assigned one at a time. Because the divisors grow evenly, each list is guaranteed its exact share
//! minus the number of lists. Only the remaining seats are assigned through a heap, so the running time does not depend
//! on the number of seats.

use std::cmp::Ordering;
use std::collections::BinaryHeap;

use super::{Error, SeatTie, total};

/// A sequence of divisors.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Divisors {
    /// 1, 2, 3, ... (D'Hondt, Jefferson).
    Natural,
    /// 1, 3, 5, ... (Sainte-Laguë, Webster).
    Odd,
}

impl Divisors {
    /// Returns the divisor for a list that already has `seats` seats. Does not overflow if `seats` is at most
    /// `u64::MAX / 2`.
    fn next_divisor(self, seats: u64) -> u64 {
        match self {
            Self::Natural => seats + 1,
            Self::Odd => 2 * seats + 1,
        }
    }
}

/// A highest-averages allocation, with the averages needed to verify it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HighestAverages {
    /// One entry for each list, in input order. No list's `last` average is smaller than any list's `next` average,
    /// which proves the allocation.
    pub lists: Vec<Averages>,
    /// The tie between equal averages for the last seats, if any.
    pub tie: Option<SeatTie>,
}

/// The seats of one list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Averages {
    /// The index of the list.
    pub list: usize,
    /// The votes for the list.
    pub votes: u64,
    /// The number of seats won, excluding tied seats.
    pub seats: u64,
    /// The divisor of the last seat won, or `None` if the list has no seats.
    pub last: Option<u64>,
    /// The divisor of the first seat that the list did not win outright.
    pub next: u64,
}

/// A list's claim to its next seat, ordered by the quotient of votes and divisor.
#[derive(PartialEq, Eq)]
struct Claim {
    votes: u64,
    divisor: u64,
    entry: usize,
}

impl Claim {
    fn cmp_quotient(&self, other: &Self) -> Ordering {
        (u128::from(self.votes) * u128::from(other.divisor)).cmp(&(u128::from(other.votes) * u128::from(self.divisor)))
    }
}

impl Ord for Claim {
    fn cmp(&self, other: &Self) -> Ordering {
        self.cmp_quotient(other).then(other.entry.cmp(&self.entry))
    }
}

impl PartialOrd for Claim {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

/// Distributes `seats` among `lists` (indices into `votes`). A list without votes gets no seat.
///
/// # Errors
///
/// Returns [`Error::NoVotes`] if the lists have no votes, and [`Error::Overflow`] if their total overflows or `seats`
/// exceeds `u64::MAX / 2`.
///
/// # Examples
///
/// ```
/// use saylau_tally::rules::party_list::{Divisors, highest_averages};
///
/// let result = highest_averages(&[100, 80, 30, 20], &[0, 1, 2, 3], 8, Divisors::Natural)?;
/// let seats: Vec<u64> = result.lists.iter().map(|list| list.seats).collect();
/// assert_eq!(seats, [4, 3, 1, 0]);
/// # Ok::<(), saylau_tally::rules::party_list::Error>(())
/// ```
pub fn highest_averages(
    votes: &[u64],
    lists: &[usize],
    seats: u64,
    divisors: Divisors,
) -> Result<HighestAverages, Error> {
    let sum = total(votes, lists)?;
    if seats > u64::MAX / 2 {
        return Err(Error::Overflow);
    }
    let lists: Vec<(usize, u64)> = lists.iter().filter_map(|&list| Some((list, *votes.get(list)?))).collect();
    let mut won = guaranteed_seats(&lists, sum, seats)?;
    let remaining = seats - won.iter().sum::<u64>();
    let tie = assign_remaining_seats(&lists, &mut won, remaining, divisors);
    let lists = lists
        .iter()
        .zip(won)
        .map(|(&(list, votes), seats)| Averages {
            list,
            votes,
            seats,
            last: seats.checked_sub(1).map(|before| divisors.next_divisor(before)),
            next: divisors.next_divisor(seats),
        })
        .collect();
    Ok(HighestAverages { lists, tie })
}

/// Returns a lower bound on each list's seats: the integer part of its exact share, minus the number of lists.
fn guaranteed_seats(lists: &[(usize, u64)], sum: u64, seats: u64) -> Result<Vec<u64>, Error> {
    let slack = u64::try_from(lists.len()).map_err(|_| Error::Overflow)?;
    lists
        .iter()
        .map(|&(_, votes)| {
            let share = u128::from(votes) * u128::from(seats) / u128::from(sum);
            Ok(u64::try_from(share).map_err(|_| Error::Overflow)?.saturating_sub(slack))
        })
        .collect()
}

/// Assigns `remaining` seats, each to the highest average. Returns the tie if more lists have equal averages than there
/// are seats left.
fn assign_remaining_seats(
    lists: &[(usize, u64)],
    won: &mut [u64],
    remaining: u64,
    divisors: Divisors,
) -> Option<SeatTie> {
    let mut remaining = usize::try_from(remaining).unwrap_or(usize::MAX);
    let claim =
        |won: &[u64], entry: usize| Claim { votes: lists[entry].1, divisor: divisors.next_divisor(won[entry]), entry };
    // A list without votes never comes first, because lists with votes always have a larger claim.
    let mut claims: BinaryHeap<Claim> = (0..lists.len()).map(|entry| claim(won, entry)).collect();
    while remaining > 0 {
        let first = claims.pop()?;
        let mut equal = vec![first.entry];
        while claims.peek().is_some_and(|next| next.cmp_quotient(&first).is_eq()) {
            equal.extend(claims.pop().map(|next| next.entry));
        }
        if equal.len() > remaining {
            equal.sort_unstable();
            return Some(SeatTie { among: equal.into_iter().map(|entry| lists[entry].0).collect(), choose: remaining });
        }
        remaining -= equal.len();
        for entry in equal {
            won[entry] += 1;
            claims.push(claim(won, entry));
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    fn seats(votes: &[u64], number: u64, divisors: Divisors) -> Vec<u64> {
        let lists: Vec<usize> = (0..votes.len()).collect();
        highest_averages(votes, &lists, number, divisors).unwrap().lists.iter().map(|list| list.seats).collect()
    }

    #[test]
    fn odd_divisors_favour_smaller_lists() {
        assert_eq!(seats(&[53_000, 24_000, 23_000], 7, Divisors::Natural), [4, 2, 1]);
        assert_eq!(seats(&[53_000, 24_000, 23_000], 7, Divisors::Odd), [3, 2, 2]);
    }

    #[test]
    fn list_without_votes_gets_no_seat() {
        for divisors in [Divisors::Natural, Divisors::Odd] {
            assert_eq!(seats(&[0, 2, 0, 1], 99, divisors), [0, 66, 0, 33]);
        }
    }

    #[test]
    fn reports_tie_for_last_seat() {
        let result = highest_averages(&[10, 10, 4], &[0, 1, 2], 3, Divisors::Natural).unwrap();
        assert_eq!(result.tie, Some(SeatTie { among: vec![0, 1], choose: 1 }));
        assert_eq!(result.lists.iter().map(|list| list.seats).collect::<Vec<_>>(), [1, 1, 0]);
    }

    #[test]
    fn handles_many_lists_and_seats() {
        let votes: Vec<u64> = (1..=1_000).map(|list| list * 7_919 % 104_729 + 1).collect();
        for divisors in [Divisors::Natural, Divisors::Odd] {
            assert_eq!(seats(&votes, 100_000, divisors).iter().sum::<u64>(), 100_000);
        }
    }

    #[test]
    fn rejects_overflow_and_zero_votes() {
        assert_eq!(highest_averages(&[1], &[0], u64::MAX, Divisors::Odd), Err(Error::Overflow));
        assert_eq!(highest_averages(&[0], &[0], 1, Divisors::Odd), Err(Error::NoVotes));
        assert_eq!(seats(&[u64::MAX - 1, 1], u64::MAX / 2, Divisors::Odd).iter().sum::<u64>(), u64::MAX / 2);
    }
}
