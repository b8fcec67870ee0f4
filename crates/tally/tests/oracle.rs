//! A slow, naive reference implementation of the rules. It follows the text of the law, assigns one seat at a time, and
//! shares no data structures or arithmetic with the crate.

use std::cmp::Ordering;
use std::collections::BTreeSet;

/// An unreduced fraction, compared by cross-multiplication.
#[derive(Clone, Copy, Debug)]
pub(super) struct Fraction(pub i128, pub i128);

impl Fraction {
    pub(super) fn compare(self, other: Self) -> Ordering {
        (self.0 * other.1).cmp(&(other.0 * self.1))
    }

    fn minus(self, other: Self) -> Self {
        Self(self.0 * other.1 - other.0 * self.1, self.1 * other.1)
    }
}

/// The seats of each list, and any lists that are tied for the remaining seats.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Distribution {
    pub seats: Vec<u64>,
    pub tied: BTreeSet<usize>,
    pub left: usize,
}

/// Allocates seats by Art. 97-1, or returns `None` if there are no votes.
///
/// The quota is the total votes divided by the seats. A list gets one seat for each full quota, and the remaining seats
/// go to the largest remainders one at a time.
pub(super) fn largest_remainders(votes: &[u64], seats: u64) -> Option<Distribution> {
    let sum: i128 = votes.iter().map(|votes| i128::from(*votes)).sum();
    if sum == 0 || seats == 0 {
        return (sum > 0).then(|| empty_distribution(votes.len()));
    }
    let quota = Fraction(sum, i128::from(seats));
    let mut distribution = empty_distribution(votes.len());
    let mut remainders = Vec::new();
    for (list, votes) in votes.iter().enumerate() {
        let mut rest = Fraction(i128::from(*votes) * quota.1, quota.1);
        while rest.compare(quota).is_ge() {
            rest = Fraction(rest.0 - quota.0, rest.1);
            distribution.seats[list] += 1;
        }
        remainders.push(rest);
    }
    let mut left = seats - distribution.seats.iter().sum::<u64>();
    let mut waiting: BTreeSet<usize> = (0..votes.len()).collect();
    while left > 0 {
        let largest = |list: &usize| waiting.iter().all(|other| remainders[*list].compare(remainders[*other]).is_ge());
        let first: BTreeSet<usize> = waiting.iter().copied().filter(|list| largest(list)).collect();
        if u64::try_from(first.len()).unwrap() > left {
            distribution.left = usize::try_from(left).unwrap();
            distribution.tied = first;
            return Some(distribution);
        }
        for list in first {
            distribution.seats[list] += 1;
            waiting.remove(&list);
            left -= 1;
        }
    }
    Some(distribution)
}

/// Allocates seats from a table of all averages, using `divisor(1)` for the first seat, `divisor(2)` for the second,
/// and so on.
pub(super) fn highest_averages(votes: &[u64], seats: u64, divisor: impl Fn(u64) -> u64) -> Option<Distribution> {
    if votes.iter().all(|votes| *votes == 0) {
        return None;
    }
    let mut table: Vec<(Fraction, usize)> = Vec::new();
    for (list, votes) in votes.iter().enumerate().filter(|(_, votes)| **votes > 0) {
        for seat in 1..=seats {
            table.push((Fraction(i128::from(*votes), i128::from(divisor(seat))), list));
        }
    }
    table.sort_by(|(a, _), (b, _)| b.compare(*a));
    let mut distribution = empty_distribution(votes.len());
    let seats = usize::try_from(seats).unwrap();
    let Some((cut, _)) = seats.checked_sub(1).and_then(|last| table.get(last)) else { return Some(distribution) };
    let above = table.iter().filter(|(average, _)| average.compare(*cut).is_gt());
    above.for_each(|(_, list)| distribution.seats[*list] += 1);
    let equal: Vec<usize> =
        table.iter().filter(|(average, _)| average.compare(*cut).is_eq()).map(|(_, list)| *list).collect();
    let left = seats - usize::try_from(distribution.seats.iter().sum::<u64>()).unwrap();
    if equal.len() == left {
        for list in equal {
            distribution.seats[list] += 1;
        }
    } else {
        distribution.tied = equal.into_iter().collect();
        distribution.left = left;
    }
    Some(distribution)
}

fn empty_distribution(lists: usize) -> Distribution {
    Distribution { seats: vec![0; lists], tied: BTreeSet::new(), left: 0 }
}

/// The outcome of a first round.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Round {
    NobodyTookPart,
    Elected(usize),
    Pair(BTreeSet<usize>),
    /// The candidates who are certain to be in the runoff, and those tied for the remaining places.
    PairOpen(BTreeSet<usize>, BTreeSet<usize>),
    SoleCandidate,
}

/// Decides a first round by Art. 41(5): more than fifty per cent of those who took part wins, and otherwise the top two
/// advance.
pub(super) fn first_round(votes: &[u64], took_part: u64) -> Round {
    if took_part == 0 {
        return Round::NobodyTookPart;
    }
    for (candidate, votes) in votes.iter().enumerate() {
        let share = Fraction(100 * i128::from(*votes), i128::from(took_part));
        if share.minus(Fraction(50, 1)).0 > 0 {
            return Round::Elected(candidate);
        }
    }
    if votes.len() < 2 {
        return Round::SoleCandidate;
    }
    // A candidate is in the runoff if at most one other has as many votes or more, and is out if two others have more.
    let ahead = |candidate: usize| votes.iter().filter(|other| **other > votes[candidate]).count();
    let level = |candidate: usize| votes.iter().filter(|other| **other >= votes[candidate]).count();
    let certain: BTreeSet<usize> = (0..votes.len()).filter(|candidate| level(*candidate) <= 2).collect();
    if certain.len() == 2 {
        return Round::Pair(certain);
    }
    let open = (0..votes.len()).filter(|candidate| !certain.contains(candidate) && ahead(*candidate) < 2).collect();
    Round::PairOpen(certain, open)
}
