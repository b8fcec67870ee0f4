//! The comparisons that determine an outcome, and the number of changed or additional ballots that would break them.
//!
//! An outcome holds if and only if all of its comparisons hold. Each comparison is a weighted sum of ballots that must
//! be greater than zero. The smallest number of ballots that changes the outcome is therefore the smallest that breaks
//! any one comparison, so no search is needed and each comparison can be examined separately. All arithmetic is exact
//! in 128 bits, and overflow is an error.

use std::cmp::Reverse;

use serde::{Deserialize, Serialize};

use crate::citation::Citation;
use crate::count::Overflow;
use crate::text::Id;

/// The change to an outcome when a comparison no longer holds.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub enum Change {
    /// An option falls below a threshold that it had met.
    BelowBar {
        /// The option.
        option: Id,
    },
    /// An option meets a threshold that it had missed.
    OverBar {
        /// The option.
        option: Id,
    },
    /// An option no longer has more votes than another option, and loses its place to that option.
    Place {
        /// The option that loses the place.
        from: Id,
        /// The option that takes the place.
        to: Id,
    },
    /// A list loses a seat to another list.
    Seat {
        /// The list that loses the seat.
        from: Id,
        /// The list that takes the seat.
        to: Id,
    },
    /// A question gains or loses its majority in the required number of regions.
    Regions,
    /// The quorum is gained or lost.
    Quorum,
    /// No valid votes remain.
    Nobody,
}

/// A linear comparison, which holds if the weighted sum of the ballot counts plus a constant is greater than zero.
///
/// There is one weight for each line of the ballot paper, followed by one for ballots without a valid vote. All numbers
/// are integers, so "at least zero" is expressed by adding one to the constant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decisive {
    /// The change that results if the comparison breaks.
    pub change: Change,
    /// The provision that makes this comparison decisive.
    pub citation: Citation,
    /// The weight of each class of ballots.
    pub weights: Vec<i128>,
    /// The constant term.
    pub constant: i128,
}

/// The smallest set of ballots that would break a comparison if they were marked differently.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fewest {
    /// The number of ballots to change.
    pub ballots: u64,
    /// The number of ballots in each class after the change.
    pub counts: Vec<u64>,
}

impl Decisive {
    /// Returns the value of the weighted sum, which is positive if the comparison holds.
    ///
    /// # Errors
    ///
    /// Returns an error if the sum overflows `i128`.
    pub fn slack(&self, counts: &[u64]) -> Result<i128, Overflow> {
        let mut slack = self.constant;
        for (weight, count) in self.weights.iter().zip(counts) {
            slack = weight.checked_mul(i128::from(*count)).and_then(|sum| sum.checked_add(slack)).ok_or(Overflow)?;
        }
        Ok(slack)
    }

    /// Returns the fewest ballots that would break the comparison, or `None` if no change to the ballots can break it.
    ///
    /// Ballots are moved from the classes with the largest weights to the class with the smallest.
    ///
    /// # Errors
    ///
    /// Returns an error if a weighted sum overflows `i128` or a ballot count overflows `u64`.
    pub fn fewest(&self, counts: &[u64]) -> Result<Option<Fewest>, Overflow> {
        let mut slack = self.slack(counts)?;
        let Some((target, min_weight)) = self.weights.iter().enumerate().min_by_key(|(_, weight)| **weight) else {
            return Ok(None);
        };
        let mut classes: Vec<usize> = (0..self.weights.len().min(counts.len())).collect();
        classes.sort_by_key(|class| Reverse(self.weights[*class]));
        let (mut counts, mut ballots) = (counts.to_vec(), 0_u64);
        for class in classes {
            let gain = self.weights[class].checked_sub(*min_weight).ok_or(Overflow)?;
            if slack <= 0 || gain == 0 {
                break;
            }
            let needed = u64::try_from((slack - 1) / gain + 1).unwrap_or(u64::MAX);
            let moved = needed.min(counts[class]);
            counts[class] -= moved;
            counts[target] = counts[target].checked_add(moved).ok_or(Overflow)?;
            ballots = ballots.checked_add(moved).ok_or(Overflow)?;
            slack -= gain.checked_mul(i128::from(moved)).ok_or(Overflow)?;
        }
        Ok((slack <= 0).then_some(Fewest { ballots, counts }))
    }

    /// Returns the distance to the breaking point in ballots, as a numerator and a denominator. The fraction orders
    /// comparisons that the same whole number of ballots would break.
    ///
    /// # Errors
    ///
    /// Returns an error if there are no weights, or if the weighted sum or the range of the weights overflows `i128`.
    pub fn reach(&self, counts: &[u64]) -> Result<(i128, i128), Overflow> {
        let (max, min) = (self.weights.iter().max(), self.weights.iter().min());
        let range = max.zip(min).and_then(|(max, min)| max.checked_sub(*min)).ok_or(Overflow)?;
        Ok((self.slack(counts)?, range.max(1)))
    }

    /// Returns the number of additional ballots that the comparison tolerates however they are marked, or `None` if
    /// there is no limit.
    ///
    /// # Errors
    ///
    /// Returns an error if the arithmetic overflows `i128`.
    pub fn bears(&self, counts: &[u64]) -> Result<Option<u64>, Overflow> {
        let (slack, min_weight) = (self.slack(counts)?, self.weights.iter().copied().min().unwrap_or(0));
        let tolerated = if min_weight >= 0 {
            return Ok(None);
        } else {
            (slack.max(1) - 1) / min_weight.checked_neg().ok_or(Overflow)?
        };
        Ok(Some(u64::try_from(tolerated).unwrap_or(u64::MAX)))
    }

    /// Returns `true` if the comparison still holds after `additional` more ballots, however they are marked.
    ///
    /// # Errors
    ///
    /// Returns an error if the arithmetic overflows `i128`.
    pub fn holds_with(&self, counts: &[u64], additional: u64) -> Result<bool, Overflow> {
        Ok(self.slack(counts)? > 0 && self.bears(counts)?.is_none_or(|tolerated| tolerated >= additional))
    }
}

/// The votes on a question in one group of voters, such as a region or a chamber.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Group {
    /// The number of votes in favour.
    pub yes: u64,
    /// The number of voters who took part.
    pub whole: u64,
    /// The fewest votes in favour that meet the group's threshold, or `None` if nobody took part.
    pub least: Option<u64>,
}

impl Group {
    fn meets_threshold(&self) -> bool {
        self.least.is_some_and(|least| self.yes >= least)
    }

    /// Returns the number of votes in favour that the group must lose to fall below the threshold.
    fn votes_to_fail(&self) -> u64 {
        self.least.map_or(0, |least| (self.yes + 1).saturating_sub(least))
    }

    /// Returns the number of votes in favour that the group needs to meet the threshold.
    fn votes_to_pass(&self) -> u64 {
        self.least.map_or(0, |least| least.saturating_sub(self.yes))
    }
}

/// Returns the fewest ballots that would reverse the outcome of a question, and the resulting votes in favour in each
/// group.
///
/// The question needs a majority in `needed` groups and, if `overall` is given, a majority of all ballots. Ballots
/// never move between groups. Returns `None` if no change to the ballots reverses the outcome.
pub fn fewest_in_groups(groups: &[Group], needed: usize, overall: Option<Group>) -> Option<(u64, Vec<u64>)> {
    let passing: Vec<usize> = (0..groups.len()).filter(|group| groups[*group].meets_threshold()).collect();
    let yes: Vec<u64> = groups.iter().map(|group| group.yes).collect();
    if passing.len() >= needed && overall.is_none_or(|all| all.meets_threshold()) {
        let mut order = passing.clone();
        order.sort_by_key(|group| groups[*group].votes_to_fail());
        order.truncate(passing.len() + 1 - needed);
        let group_margin: u64 = order.iter().map(|group| groups[*group].votes_to_fail()).sum();
        let overall_margin =
            overall.map(|all| all.votes_to_fail()).filter(|spare| needed == 0 || *spare < group_margin);
        if needed == 0 && overall_margin.is_none() {
            return None;
        }
        if let Some(spare) = overall_margin {
            return Some((spare, shift_votes(groups, yes, spare, |yes, _| yes, |yes, by| yes - by)));
        }
        let after = |group: usize| yes[group] - if order.contains(&group) { groups[group].votes_to_fail() } else { 0 };
        return Some((group_margin, (0..groups.len()).map(after).collect()));
    }
    let mut order: Vec<usize> = (0..groups.len()).filter(|group| groups[*group].least.is_some()).collect();
    if order.len() < needed {
        return None;
    }
    order.sort_by_key(|group| groups[*group].votes_to_pass());
    order.truncate(needed);
    let group_margin: u64 = order.iter().map(|group| groups[*group].votes_to_pass()).sum();
    let after: Vec<u64> = (0..groups.len())
        .map(|group| yes[group] + if order.contains(&group) { groups[group].votes_to_pass() } else { 0 })
        .collect();
    // Votes that win a group also count towards the overall majority.
    let extra = overall.map_or(0, |all| all.votes_to_pass()).saturating_sub(group_margin);
    Some((group_margin + extra, shift_votes(groups, after, extra, |yes, whole| whole - yes, |yes, by| yes + by)))
}

/// Changes `remaining` votes with `apply`, one group at a time, and at most `capacity` votes in each group.
fn shift_votes(
    groups: &[Group],
    mut yes: Vec<u64>,
    mut remaining: u64,
    capacity: impl Fn(u64, u64) -> u64,
    apply: impl Fn(u64, u64) -> u64,
) -> Vec<u64> {
    for (yes, group) in yes.iter_mut().zip(groups) {
        let amount = capacity(*yes, group.whole).min(remaining);
        *yes = apply(*yes, amount);
        remaining -= amount;
    }
    yes
}
