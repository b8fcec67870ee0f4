//! Says whether a part of the votes has the figures of a runoff, however that part was found.

use std::cmp::Reverse;
use std::collections::BTreeMap;

/// By chance alone, candidates who would expect so many votes in a part get none less than once in a hundred times.
const UNLIKELY_LACK: u128 = 5;

/// Fewer ballots may well be for two names by chance.
const MIN_BALLOTS: u64 = 20;

/// The votes of the candidates who have any, in a first round and in what may follow it.
pub struct Runoff {
    /// From the most to the fewest.
    first: Vec<u128>,
    second: Vec<u128>,
    /// All ballots of the first round.
    ballots: u128,
}

impl Runoff {
    pub fn new(first: &[u64], second: &[u64], ballots: u64) -> Self {
        let [mut first, second]: [Vec<u128>; 2] =
            [first, second].map(|all| all.iter().filter(|votes| **votes > 0).map(|votes| u128::from(*votes)).collect());
        first.sort_unstable_by_key(|votes| Reverse(*votes));
        Self { first, second, ballots: ballots.into() }
    }

    /// Whether two of several candidates stood again, after nobody had a majority.
    pub fn fits(&self) -> bool {
        self.second.len() == 2 && self.first.len() > 2 && 2 * self.first[0] <= self.ballots
    }

    /// Whether it also does not lack the others by chance. A part under half as large may be a small station, so it
    /// needs twice the evidence.
    pub fn is_evident(&self) -> bool {
        let [before, after] = [&self.first, &self.second].map(|votes| votes.iter().sum::<u128>());
        let needed = if 2 * after >= before { UNLIKELY_LACK } else { 2 * UNLIKELY_LACK };
        self.fits() && self.first[2..].iter().sum::<u128>().saturating_mul(after) >= needed * before
    }
}

/// The votes of each name in each place: in a first round, and in what may follow it.
pub struct ByPlace<P>([BTreeMap<P, BTreeMap<usize, u64>>; 2]);

impl<P: Ord> FromIterator<(bool, P, usize, u64)> for ByPlace<P> {
    /// Each item says whether it is of the second round, and has a place, a name and its votes.
    fn from_iter<I: IntoIterator<Item = (bool, P, usize, u64)>>(all: I) -> Self {
        let mut rounds = [BTreeMap::<P, BTreeMap<usize, u64>>::new(), BTreeMap::new()];
        for (is_second, place, name, votes) in all {
            let sum = rounds[usize::from(is_second)].entry(place).or_default().entry(name).or_default();
            *sum = sum.saturating_add(votes);
        }
        Self(rounds)
    }
}

impl<P: Ord> ByPlace<P> {
    /// Whether no place has over two names the second time, and some had more before.
    fn is_narrowed(&self) -> bool {
        let [before, after] = self.0.each_ref().map(|places| places.values().map(BTreeMap::len).max());
        after == Some(2) && before > Some(2)
    }

    /// The votes before and after, of each place where only names of the first round stand again.
    fn repeated(&self) -> impl Iterator<Item = [u128; 2]> {
        self.0[1].iter().filter_map(|(place, again)| {
            let first = self.0[0].get(place).filter(|first| again.keys().all(|name| first.contains_key(name)))?;
            Some([first, again].map(|votes| votes.values().copied().map(u128::from).sum()))
        })
    }

    /// Whether two of several names stand again in some place. Totals list even those who have no votes.
    pub fn is_listed(&self) -> bool {
        self.is_narrowed() && self.repeated().next().is_some()
    }

    /// Whether ballots may be those of a runoff: there are enough, for two names, and from places of the first round.
    pub fn fits(&self) -> bool {
        let [first, again] = &self.0;
        again.values().flat_map(BTreeMap::values).sum::<u64>() >= MIN_BALLOTS
            && self.is_narrowed()
            && again.keys().all(|place| first.contains_key(place))
    }

    /// Whether most places also have at least half as many ballots as before, for names that stood then.
    pub fn is_evident(&self) -> bool {
        self.fits() && 2 * self.repeated().filter(|[before, after]| 2 * after >= *before).count() > self.0[1].len()
    }
}
