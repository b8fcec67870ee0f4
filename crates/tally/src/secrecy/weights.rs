//! Finds the sums of weights that give every vote away.
//!
//! The weights of a meeting, such as the areas of flats, are known to its members. If only one way of dividing them
//! among the options gives the published sums, anybody can work out how each member voted.

use std::collections::{BTreeMap, BTreeSet};

use crate::count::{Account, ContestCount, Count};
use crate::election::Election;
use crate::text::Id;

/// The most ballots whose weights are kept and examined.
const MAX_EXAMINED: u64 = 32;

/// The steps after which the search of a station or group gives up. That is enough for any 15 weights and two options.
const STEPS_FOR_ROW: u32 = 1 << 16;

/// The same for the total of a constituency, of which there are fewer. That is enough for any 21 weights.
const STEPS_FOR_TOTAL: u32 = 1 << 22;

/// The ballots behind figures that are sums of weights.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Weights {
    ballots: u64,
    /// The weight of each ballot, the largest first. Empty if they are too many or not known.
    each: Vec<u64>,
}

impl Weights {
    /// Returns the number of ballots. It is 0 if the figures are not weighted.
    pub fn ballots(&self) -> u64 {
        self.ballots
    }

    /// Returns `true` if the ballots are few enough to be examined, but their weights are not known.
    pub fn are_missing(&self) -> bool {
        self.ballots <= MAX_EXAMINED && !self.are_known()
    }

    fn are_known(&self) -> bool {
        self.each.len() as u64 == self.ballots
    }

    /// Adds a ballot, unless it has no weight.
    #[inline]
    pub fn push(&mut self, weight: u64) {
        if weight == 0 {
            return;
        }
        if self.ballots < MAX_EXAMINED && self.are_known() {
            self.each.insert(self.each.partition_point(|other| *other > weight), weight);
            self.ballots += 1;
        } else {
            self.push_unknown(1);
        }
    }

    /// Adds ballots whose single weights are not known.
    #[inline]
    pub fn push_unknown(&mut self, ballots: u64) {
        if ballots > 0 {
            self.ballots = self.ballots.saturating_add(ballots);
            self.each = Vec::new();
        }
    }

    /// Removes a ballot that was added.
    pub fn remove(&mut self, weight: u64) {
        self.ballots = self.ballots.saturating_sub(u64::from(weight > 0));
        if let Some(index) = self.each.iter().position(|other| *other == weight) {
            self.each.remove(index);
        }
    }

    /// Adds the ballots of `other`.
    pub fn add(&mut self, other: &Self) {
        if other.are_known() {
            other.each.iter().for_each(|weight| self.push(*weight));
        } else {
            self.push_unknown(other.ballots);
        }
    }

    /// Returns `true` if `count`, which these ballots add up to, shows how each of them voted.
    pub(super) fn give_votes_away(&self, count: &Count, votes_each: u64) -> bool {
        self.search(count, votes_each, STEPS_FOR_ROW)
    }

    fn search(&self, count: &Count, votes_each: u64, steps: u32) -> bool {
        let Some(all) = self.each.iter().try_fold(0_u64, |sum, weight| sum.checked_add(*weight)) else { return false };
        // Whatever the sums leave of the weights is one more sum.
        let has_one_division = |mut sums: Vec<u64>| {
            let Some(rest) = sums.iter().try_fold(all, |rest, sum| rest.checked_sub(*sum)) else { return false };
            sums.push(rest);
            sums.retain(|sum| *sum > 0);
            Search { weights: &self.each, sums, steps, divisions: 0 }.finds_one_division()
        };
        // Where all voted alike, it is not the weights that show it.
        let is_divided = count.votes.iter().any(|votes| (1..all).contains(votes));
        if !is_divided {
            false
        } else if votes_each > 1 {
            count.votes.iter().all(|votes| has_one_division(vec![*votes]))
        } else {
            has_one_division(count.votes.iter().copied().chain(count.account(Account::Blank)).collect())
        }
    }
}

/// A depth-first search for the ways of dividing weights into sums.
struct Search<'a> {
    /// The weights, the largest first.
    weights: &'a [u64],
    /// What each sum still lacks.
    sums: Vec<u64>,
    /// The steps that are left.
    steps: u32,
    divisions: u32,
}

impl Search<'_> {
    fn finds_one_division(mut self) -> bool {
        self.place(0, 0, false) && self.divisions == 1
    }

    /// Places the weights from `index` on. The one before went to the sum `last`, and `is_split` says that equal weights
    /// went to different sums. Returns `false` as soon as there is a second division, or no step is left.
    fn place(&mut self, index: usize, last: usize, is_split: bool) -> bool {
        let Some(&weight) = self.weights.get(index) else {
            // Equal weights in different sums can change places.
            self.divisions += if is_split { 2 } else { 1 };
            return self.divisions < 2;
        };
        if self.steps == 0 {
            return false;
        }
        self.steps -= 1;
        let is_repeated = index > 0 && self.weights[index - 1] == weight;
        let first = if is_repeated { last } else { 0 };
        (first..self.sums.len()).all(|sum| {
            let Some(rest) = self.sums[sum].checked_sub(weight) else { return true };
            self.sums[sum] = rest;
            let goes_on = self.place(index + 1, sum, is_split || (is_repeated && sum != last));
            self.sums[sum] += weight;
            goes_on
        })
    }
}

/// The ballots of each station whose figures are sums of weights.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct WeightedBallots {
    stations: BTreeMap<(Id, Id, Id), Weights>,
    /// The contests and constituencies whose totals give every vote away.
    exposed: BTreeSet<(Id, Id)>,
}

impl WeightedBallots {
    /// Records the ballots of a station. A station that voted twice keeps the fewer ballots.
    pub fn insert(&mut self, contest: &Id, constituency: &Id, station: &Id, weights: Weights) {
        let key = (contest.clone(), constituency.clone(), station.clone());
        if self.stations.get(&key).is_none_or(|known| weights.ballots < known.ballots) {
            self.stations.insert(key, weights);
        }
    }

    /// Returns the ballots of a station, if its figures are weights.
    pub fn get(&self, contest: &Id, constituency: &Id, station: &Id) -> Option<&Weights> {
        if self.stations.is_empty() {
            return None;
        }
        self.stations.get(&(contest.clone(), constituency.clone(), station.clone()))
    }

    /// Finds the constituencies whose totals give every vote away. No merging of stations can hide those.
    pub fn examine_totals(&mut self, election: &Election, counts: &[ContestCount]) {
        for (contest, count) in election.contests.iter().zip(counts).filter(|_| !self.stations.is_empty()) {
            for rows in count.stations.chunk_by(|left, right| left.constituency == right.constituency) {
                let place = (&contest.id, &rows[0].constituency);
                let Some(weights) = self.sum(place, rows.iter().map(|row| &row.station), 0) else { continue };
                let empty = Count::empty(rows[0].count.votes.len());
                let total = rows.iter().try_fold(empty, |mut sum, row| sum.add(&row.count).map(|()| sum));
                if total.is_ok_and(|total| weights.search(&total, contest.votes_each, STEPS_FOR_TOTAL)) {
                    self.exposed.insert((place.0.clone(), place.1.clone()));
                }
            }
        }
    }

    /// Returns each contest and constituency whose total gives every vote away.
    pub fn exposed(&self) -> &BTreeSet<(Id, Id)> {
        &self.exposed
    }

    /// Keeps only the number of each station's ballots.
    pub fn forget_weights(&mut self) {
        self.stations.values_mut().for_each(|weights| weights.each.clear());
    }

    /// Returns the ballots of `stations` together. Returns `None` if one is not weighted, or if they are too many to be
    /// examined and at least `min_ballots`.
    pub(super) fn sum<'s>(
        &self,
        (contest, constituency): (&Id, &Id),
        stations: impl IntoIterator<Item = &'s Id>,
        min_ballots: u64,
    ) -> Option<Weights> {
        stations.into_iter().try_fold(Weights::default(), |mut sum, station| {
            sum.add(self.get(contest, constituency, station)?);
            (sum.ballots <= MAX_EXAMINED || sum.ballots < min_ballots).then_some(sum)
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn weights(each: &[u64]) -> Weights {
        let mut weights = Weights::default();
        for weight in each {
            weights.push(*weight);
        }
        weights
    }

    fn gives_away(each: &[u64], votes: &[u64], votes_each: u64) -> bool {
        weights(each).give_votes_away(&Count::of_station(votes.to_vec(), []), votes_each)
    }

    /// Returns the sums of two options if each ballot votes by a digit of `number` in base 3. A 2 spoils it.
    fn sums(each: &[u64], mut number: u32) -> [u64; 2] {
        let mut sums = [0; 3];
        for weight in each {
            sums[(number % 3) as usize] += weight;
            number /= 3;
        }
        [sums[0], sums[1]]
    }

    #[test]
    fn agrees_with_trying_every_way_to_vote() {
        for each in [[1, 2, 4, 8, 16], [3, 3, 5, 5, 11], [1, 2, 3, 4, 5], [7; 5], [31, 50, 44, 50, 75]] {
            let all: Vec<_> = (0..3_u32.pow(5)).map(|number| sums(&each, number)).collect();
            for votes in &all {
                let is_unanimous = votes.iter().all(|votes| [0, each.iter().sum()].contains(votes));
                let is_unique = all.iter().filter(|other| *other == votes).count() == 1;
                assert_eq!(gives_away(&each, votes, 1), is_unique && !is_unanimous, "{each:?} {votes:?}");
            }
        }
    }

    #[test]
    fn several_votes_each_are_examined_option_by_option() {
        assert!(gives_away(&[1, 2, 4, 8], &[15, 5, 10], 2));
        // 3 is also 1 + 2.
        assert!(!gives_away(&[1, 2, 3, 8], &[14, 3, 11], 2));
    }

    #[test]
    fn replaced_ballot_is_not_examined() {
        let (mut kept, count) = (weights(&[4, 1, 2, 1]), Count::of_station(vec![5, 2], []));
        kept.remove(1);
        assert!(kept.give_votes_away(&count, 1));
    }
}
