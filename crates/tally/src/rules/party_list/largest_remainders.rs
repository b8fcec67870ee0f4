//! Largest remainders with the Hare quota (votes divided by seats): integer parts are assigned first, then the largest
//! remainders.

use std::cmp::Reverse;

use super::{Error, SeatTie, total};

/// A largest-remainders allocation, with all intermediate figures.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LargestRemainders {
    /// The total votes of the participating lists. The quota is `votes / seats`.
    pub votes: u64,
    /// The seats to distribute.
    pub seats: u64,
    /// One entry for each list, in input order.
    pub lists: Vec<Remainder>,
    /// The tie between equal remainders for the last seats, if any, and how the order of registration resolved it.
    pub tie: Option<RemainderTie>,
}

/// The seats of one list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Remainder {
    /// The index of the list.
    pub list: usize,
    /// The votes for the list.
    pub votes: u64,
    /// The integer part of the list's votes divided by the quota.
    pub integer: u64,
    /// The numerator of the fractional part. The denominator is the total votes of all lists.
    pub remainder: u64,
    /// Whether the remainder won an additional seat, excluding unresolved ties.
    pub extra: bool,
}

impl Remainder {
    /// Returns the number of seats won, excluding unresolved ties.
    pub fn seats(&self) -> u64 {
        self.integer + u64::from(self.extra)
    }
}

/// A tie between equal remainders for the last seats.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RemainderTie {
    /// The lists with equal remainders, in input order.
    pub among: Vec<usize>,
    /// The tied lists that won a seat because they were registered earlier. Their seat counts already include it.
    pub earlier: Vec<usize>,
    /// The part of the tie that the order of registration does not resolve, if any.
    pub open: Option<SeatTie>,
}

/// Distributes `seats` among `lists` (indices into `votes`).
///
/// Ties between equal remainders go to the list with the smaller value in `registered`, if every tied list has one.
/// Pass an empty slice if the rule has no such order. An unresolved tie is returned in [`RemainderTie::open`].
///
/// # Errors
///
/// Returns [`Error::NoVotes`] if the lists have no votes, and [`Error::Overflow`] if their total overflows.
///
/// # Examples
///
/// ```
/// use saylau_tally::rules::party_list::largest_remainders;
///
/// let result = largest_remainders(&[47, 16, 15, 12, 6, 4], &[0, 1, 2, 3, 4, 5], 10, &[])?;
/// let seats: Vec<u64> = result.lists.iter().map(|list| list.seats()).collect();
/// assert_eq!(seats, [5, 2, 1, 1, 1, 0], "the quota is 10; the remainders .7, .6 and .6 take the last three seats");
/// # Ok::<(), saylau_tally::rules::party_list::Error>(())
/// ```
pub fn largest_remainders(
    votes: &[u64],
    lists: &[usize],
    seats: u64,
    registered: &[Option<u64>],
) -> Result<LargestRemainders, Error> {
    let sum = total(votes, lists)?;
    let mut entries = Vec::with_capacity(lists.len());
    let mut assigned = 0_u64;
    for (list, votes) in lists.iter().filter_map(|&list| Some((list, *votes.get(list)?))) {
        let product = u128::from(votes) * u128::from(seats);
        let integer = u64::try_from(product / u128::from(sum)).map_err(|_| Error::Overflow)?;
        let remainder = u64::try_from(product % u128::from(sum)).map_err(|_| Error::Overflow)?;
        assigned += integer;
        entries.push(Remainder { list, votes, integer, remainder, extra: false });
    }
    let tie = assign_remainders(&mut entries, seats - assigned, registered);
    Ok(LargestRemainders { votes: sum, seats, lists: entries, tie })
}

/// Assigns the `remaining` seats to the largest remainders. There are fewer such seats than lists with a remainder,
/// because each remainder is less than one seat and the remainders sum to `remaining`.
fn assign_remainders(entries: &mut [Remainder], remaining: u64, registered: &[Option<u64>]) -> Option<RemainderTie> {
    let remaining = usize::try_from(remaining).unwrap_or(usize::MAX);
    let mut ranked: Vec<usize> = (0..entries.len()).collect();
    ranked.sort_by_key(|&entry| Reverse(entries[entry].remainder));
    let cutoff = entries[*ranked.get(remaining)?].remainder;
    let above = ranked.iter().filter(|&&entry| entries[entry].remainder > cutoff).count();
    for &entry in ranked.iter().take(above.min(remaining)) {
        entries[entry].extra = true;
    }
    (above < remaining).then(|| {
        let equal: Vec<usize> = (0..entries.len()).filter(|&entry| entries[entry].remainder == cutoff).collect();
        assign_by_registration(entries, &equal, remaining - above, registered)
    })
}

/// Assigns `choose` seats to the earliest registered of the tied entries in `equal`, as far as the order distinguishes
/// them.
fn assign_by_registration(
    entries: &mut [Remainder],
    equal: &[usize],
    choose: usize,
    registered: &[Option<u64>],
) -> RemainderTie {
    let among: Vec<usize> = equal.iter().map(|&entry| entries[entry].list).collect();
    let rank = |entry: usize| registered.get(entries[entry].list).copied().flatten();
    let Some(ranks) = equal.iter().map(|&entry| rank(entry)).collect::<Option<Vec<u64>>>() else {
        return RemainderTie { open: Some(SeatTie { among: among.clone(), choose }), among, earlier: Vec::new() };
    };
    let mut order = ranks.clone();
    order.sort_unstable();
    // The first registration rank that gets no seat. Earlier ranks get one, and lists that share this rank may remain
    // tied.
    let cutoff_rank = order[choose];
    let before = order.iter().filter(|rank| **rank < cutoff_rank).count();
    let mut earlier = Vec::new();
    let mut open = Vec::new();
    for (&entry, rank) in equal.iter().zip(ranks) {
        if rank < cutoff_rank {
            entries[entry].extra = true;
            earlier.push(entries[entry].list);
        } else if rank == cutoff_rank {
            open.push(entries[entry].list);
        }
    }
    let open = (before < choose).then_some(SeatTie { among: open, choose: choose - before });
    RemainderTie { among, earlier, open }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn seats(result: &LargestRemainders) -> Vec<u64> {
        result.lists.iter().map(Remainder::seats).collect()
    }

    #[test]
    fn earlier_registration_breaks_tie() {
        let result = largest_remainders(&[50, 50], &[0, 1], 3, &[Some(2), Some(1)]).unwrap();
        assert_eq!(seats(&result), [1, 2]);
        assert_eq!(result.tie, Some(RemainderTie { among: vec![0, 1], earlier: vec![1], open: None }));
    }

    #[test]
    fn incomplete_order_leaves_tie_open() {
        for registered in [&[][..], &[Some(1), None][..], &[Some(1), Some(1)][..]] {
            let result = largest_remainders(&[50, 50], &[0, 1], 3, registered).unwrap();
            assert_eq!(seats(&result), [1, 1]);
            assert_eq!(result.tie.unwrap().open, Some(SeatTie { among: vec![0, 1], choose: 1 }));
        }
    }

    #[test]
    fn equal_ranks_leave_partial_tie() {
        // Three lists with one third each share two seats. The first registered gets one, and the other two have the
        // same rank.
        let result = largest_remainders(&[1, 1, 1], &[0, 1, 2], 2, &[Some(5), Some(1), Some(5)]).unwrap();
        assert_eq!(seats(&result), [0, 1, 0]);
        let tie = result.tie.unwrap();
        assert_eq!((tie.earlier, tie.open), (vec![1], Some(SeatTie { among: vec![0, 2], choose: 1 })));
    }

    #[test]
    fn handles_extreme_values() {
        let half = u64::MAX / 2;
        let result = largest_remainders(&[half, half, 1], &[0, 1, 2], u64::MAX, &[]).unwrap();
        assert_eq!(seats(&result), [half, half, 1]);
        assert_eq!(largest_remainders(&[u64::MAX, 1], &[0, 1], 10, &[]), Err(Error::Overflow));
        assert_eq!(largest_remainders(&[0, 0], &[0, 1], 10, &[]), Err(Error::NoVotes));
    }

    #[test]
    fn zero_seats_have_no_tie() {
        let result = largest_remainders(&[3, 3], &[0, 1], 0, &[]).unwrap();
        assert_eq!((seats(&result), result.tie), (vec![0, 0], None));
    }
}
