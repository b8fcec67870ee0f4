//! Shared thresholds for how far real tables may deviate from a rule. They are heuristics: each was chosen on published
//! tables, and none decides an election.

use std::cmp::Ordering;

/// A fraction (part, whole) that is compared exactly with a threshold.
#[derive(Clone, Copy)]
pub(crate) struct Ratio(u128, u128);

/// 1 %: a difference this small hardly ever changes the leader.
pub(crate) const TRACE: Ratio = Ratio(1, 100);
/// 2 %: how much published figures for the same ballots may differ.
pub(crate) const NEGLIGIBLE: Ratio = Ratio(1, 50);
/// 5 %: a share small enough to be errors, or too small to be a real choice.
pub(crate) const RARE: Ratio = Ratio(1, 20);
/// 10 %: the share of rows or votes that may be irregular before it matters.
pub(crate) const FEW: Ratio = Ratio(1, 10);
/// 20 %: the complement of [`BULK`].
pub(crate) const FIFTH: Ratio = Ratio(1, 5);
/// One third: more than an exception, though not necessarily the rule.
pub(crate) const THIRD: Ratio = Ratio(1, 3);
/// 50 %: a simple majority, which decides the type of a column or row.
pub(crate) const HALF: Ratio = Ratio(1, 2);
/// Two thirds: a clear majority, where a bare one could be chance.
pub(crate) const TWO_THIRDS: Ratio = Ratio(2, 3);
/// 75 %: a share that settles a matter, whatever the rest is.
pub(crate) const THREE_QUARTERS: Ratio = Ratio(3, 4);
/// 80 %: the rule in a table, allowing postal votes or small places to differ.
pub(crate) const BULK: Ratio = Ratio(4, 5);
/// 90 %: everything but the totals, notes and irregular rows of a published table.
pub(crate) const NEARLY_ALL: Ratio = Ratio(9, 10);
/// 95 %: everything but typing errors.
pub(crate) const ALL_BUT_SLIPS: Ratio = Ratio(19, 20);
/// 98 %: the complement of [`NEGLIGIBLE`].
pub(crate) const ALL_BUT_NEGLIGIBLE: Ratio = Ratio(49, 50);
/// 110 %: how far a total may exceed its parts because of invalid ballots.
pub(crate) const A_LITTLE_MORE: Ratio = Ratio(11, 10);

/// How strictly a group of rows must determine the value of a column. Each variant's number is the most distinct
/// (group, value) pairs allowed per hundred groups.
#[derive(Clone, Copy)]
pub enum Tolerance {
    /// Every group has exactly one value.
    Exactly = 100,
    /// One cell in a hundred may be mistyped.
    ButForSlips = 101,
    /// A few names are spelt in two ways.
    Nearly = 110,
    /// A candidate number may mean somebody else in another district.
    Mostly = 120,
    /// Namesakes may stand for different parties.
    Roughly = 130,
    /// Only a hint: half of the groups may have a second value, as a surname has several first names.
    Loosely = 150,
}

/// An integer count of rows or votes that can be widened to `u128`.
pub(crate) trait Amount {
    fn wide(self) -> u128;
}

macro_rules! amounts {
    ($($kind:ty)*) => { $(impl Amount for $kind { fn wide(self) -> u128 { u128::try_from(self).unwrap_or(u128::MAX) } })* };
}

amounts!(u16 i32 u32 u64 u128 usize);

impl<A: Amount + Copy> Amount for &A {
    fn wide(self) -> u128 {
        (*self).wide()
    }
}

/// A threshold given in percent.
pub(crate) const fn percent(hundredths: u128) -> Ratio {
    Ratio(hundredths, 100)
}

/// The fraction `part / whole`, for comparison with a threshold.
pub(crate) fn ratio(part: impl Amount, whole: impl Amount) -> Ratio {
    Ratio(part.wide(), whole.wide())
}

impl PartialEq for Ratio {
    fn eq(&self, other: &Self) -> bool {
        self.partial_cmp(other) == Some(Ordering::Equal)
    }
}

impl PartialOrd for Ratio {
    /// Compares by cross-multiplying, which avoids rounding and division by zero.
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.0.saturating_mul(other.1).cmp(&other.0.saturating_mul(self.1)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_bound_is_met_exactly() {
        assert!(ratio(9_u64, 10) >= NEARLY_ALL && ratio(9_u64, 10) <= NEARLY_ALL && ratio(901_u64, 1000) > NEARLY_ALL);
        assert!(ratio(0_usize, 0) <= HALF && ratio(1_usize, 0) > HALF);
    }
}
