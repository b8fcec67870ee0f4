//! The comparisons that hold an outcome up: how many ballots it hangs on, and how many more it bears.
//!
//! An outcome is the outcome exactly where all of its comparisons hold, and each is a sum of ballots, weighted, that must be greater than
//! zero. So the fewest ballots that change the outcome are the fewest that break one comparison; no search is needed, and no interplay
//! counts. Everything is exact in 128 bits, or refused.

use std::cmp::Reverse;

use serde::{Deserialize, Serialize};

use crate::count::Overflow;
use crate::law::Citation;
use crate::text::Id;

/// What changes where a comparison no longer holds: who loses what, and to whom.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub enum Change {
    /// An option no longer clears the bar that it clears.
    BelowBar {
        /// The option.
        option: Id,
    },
    /// An option clears the bar that it does not clear.
    OverBar {
        /// The option.
        option: Id,
    },
    /// An option no longer has more votes than another, and loses its place to it.
    Place {
        /// Who loses it.
        from: Id,
        /// Who takes it.
        to: Id,
    },
    /// A list loses a seat to another.
    Seat {
        /// Who loses it.
        from: Id,
        /// Who takes it.
        to: Id,
    },
    /// A question has, or no longer has, a majority in enough regions.
    Regions,
    /// Enough took part, or no longer enough.
    Quorum,
    /// Nobody has a valid vote any more.
    Nobody,
}

/// One comparison: it holds where the sum of weight times ballots, plus the constant, is greater than zero.
///
/// There is a weight for each line of the ballot paper and a last one for ballots without a valid vote. All numbers are whole, so "not
/// less than zero" is the same with the constant greater by one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decisive {
    /// What changes where it breaks.
    pub change: Change,
    /// Where it stands that this decides.
    pub citation: Citation,
    /// The weights.
    pub weights: Vec<i128>,
    /// The constant.
    pub constant: i128,
}

/// The fewest ballots that break a comparison once they are marked differently.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fewest {
    /// How many.
    pub ballots: u64,
    /// The ballots of each class then.
    pub counts: Vec<u64>,
}

impl Decisive {
    /// By how much the comparison holds.
    pub fn slack(&self, counts: &[u64]) -> Result<i128, Overflow> {
        let mut slack = self.constant;
        for (weight, count) in self.weights.iter().zip(counts) {
            slack = weight.checked_mul(i128::from(*count)).and_then(|sum| sum.checked_add(slack)).ok_or(Overflow)?;
        }
        Ok(slack)
    }

    /// The fewest ballots that break it: taken from the classes of the largest weights, and marked for the class of the smallest. Nothing
    /// where no marking breaks it.
    pub fn fewest(&self, counts: &[u64]) -> Result<Option<Fewest>, Overflow> {
        let mut slack = self.slack(counts)?;
        let Some((target, low)) = self.weights.iter().enumerate().min_by_key(|(_, weight)| **weight) else {
            return Ok(None);
        };
        let mut classes: Vec<usize> = (0..self.weights.len().min(counts.len())).collect();
        classes.sort_by_key(|class| Reverse(self.weights[*class]));
        let (mut counts, mut ballots) = (counts.to_vec(), 0_u64);
        for class in classes {
            let gain = self.weights[class].checked_sub(*low).ok_or(Overflow)?;
            if slack <= 0 || gain == 0 {
                break;
            }
            let needed = u64::try_from((slack - 1) / gain + 1).unwrap_or(u64::MAX);
            let here = needed.min(counts[class]);
            counts[class] -= here;
            counts[target] = counts[target].checked_add(here).ok_or(Overflow)?;
            ballots = ballots.checked_add(here).ok_or(Overflow)?;
            slack -= gain.checked_mul(i128::from(here)).ok_or(Overflow)?;
        }
        Ok((slack <= 0).then_some(Fewest { ballots, counts }))
    }

    /// How far it is to the point where it breaks, as a fraction of ballots: it tells apart what the same whole number turns.
    pub fn reach(&self, counts: &[u64]) -> Result<(i128, i128), Overflow> {
        let (high, low) = (self.weights.iter().max(), self.weights.iter().min());
        let range = high.zip(low).and_then(|(high, low)| high.checked_sub(*low)).ok_or(Overflow)?;
        Ok((self.slack(counts)?, range.max(1)))
    }

    /// How many further ballots it bears, whatever is on them; nothing where it bears any number.
    pub fn bears(&self, counts: &[u64]) -> Result<Option<u64>, Overflow> {
        let (slack, low) = (self.slack(counts)?, self.weights.iter().copied().min().unwrap_or(0));
        let borne = if low >= 0 { return Ok(None) } else { (slack.max(1) - 1) / low.checked_neg().ok_or(Overflow)? };
        Ok(Some(u64::try_from(borne).unwrap_or(u64::MAX)))
    }

    /// Whether it holds whatever so many further ballots say.
    pub fn holds_with(&self, counts: &[u64], further: u64) -> Result<bool, Overflow> {
        Ok(self.slack(counts)? > 0 && self.bears(counts)?.is_none_or(|borne| borne >= further))
    }
}

/// The votes for a question in one of the groups it is put to, of those who took part there.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Group {
    /// The votes for.
    pub yes: u64,
    /// Those who took part.
    pub whole: u64,
    /// The fewest votes for that clear the group's bar; nothing where nobody took part.
    pub least: Option<u64>,
}

impl Group {
    fn clears(&self) -> bool {
        self.least.is_some_and(|least| self.yes >= least)
    }

    /// How many votes for it can lose until it does not clear the threshold.
    fn spare(&self) -> u64 {
        self.least.map_or(0, |least| (self.yes + 1).saturating_sub(least))
    }

    /// How many votes for it lacks.
    fn short(&self) -> u64 {
        self.least.map_or(0, |least| least.saturating_sub(self.yes))
    }
}

/// The fewest ballots that turn a question which needs a majority in `needed` groups, and where `together` is given one of all ballots too.
/// Nothing where no marking turns it. No ballot moves between groups.
///
/// The votes for in each group afterwards stand beside the number.
pub fn fewest_in_groups(groups: &[Group], needed: usize, together: Option<Group>) -> Option<(u64, Vec<u64>)> {
    let cleared: Vec<usize> = (0..groups.len()).filter(|group| groups[*group].clears()).collect();
    let yes: Vec<u64> = groups.iter().map(|group| group.yes).collect();
    if cleared.len() >= needed && together.is_none_or(|all| all.clears()) {
        let mut order = cleared.clone();
        order.sort_by_key(|group| groups[*group].spare());
        order.truncate(cleared.len() + 1 - needed);
        let in_groups: u64 = order.iter().map(|group| groups[*group].spare()).sum();
        let in_all = together.map(|all| all.spare()).filter(|spare| needed == 0 || *spare < in_groups);
        if needed == 0 && in_all.is_none() {
            return None;
        }
        if let Some(spare) = in_all {
            return Some((spare, moved(groups, yes, spare, |yes, _| yes, |yes, by| yes - by)));
        }
        let after = |group: usize| yes[group] - if order.contains(&group) { groups[group].spare() } else { 0 };
        return Some((in_groups, (0..groups.len()).map(after).collect()));
    }
    let mut order: Vec<usize> = (0..groups.len()).filter(|group| groups[*group].least.is_some()).collect();
    if order.len() < needed {
        return None;
    }
    order.sort_by_key(|group| groups[*group].short());
    order.truncate(needed);
    let in_groups: u64 = order.iter().map(|group| groups[*group].short()).sum();
    let after: Vec<u64> = (0..groups.len())
        .map(|group| yes[group] + if order.contains(&group) { groups[group].short() } else { 0 })
        .collect();
    // Votes that win a group count for all together as well.
    let more = together.map_or(0, |all| all.short()).saturating_sub(in_groups);
    Some((in_groups + more, moved(groups, after, more, |yes, whole| whole - yes, |yes, by| yes + by)))
}

/// Moves `left` votes in the groups one after the other, as many in each as there is `room`.
fn moved(
    groups: &[Group],
    mut yes: Vec<u64>,
    mut left: u64,
    room: impl Fn(u64, u64) -> u64,
    put: impl Fn(u64, u64) -> u64,
) -> Vec<u64> {
    for (yes, group) in yes.iter_mut().zip(groups) {
        let here = room(*yes, group.whole).min(left);
        *yes = put(*yes, here);
        left -= here;
    }
    yes
}
