//! How far real tables may stray from a rule. These are heuristics: each bound was chosen on published tables, and none decides an election.

use std::cmp::Ordering;

/// One amount as a part of another, to be compared with a bound.
#[derive(Clone, Copy)]
pub(crate) struct Ratio(u128, u128);

/// So little hardly ever changes who leads.
pub(crate) const TRACE: Ratio = Ratio(1, 100);
/// Published figures of the same ballots differ by so much.
pub(crate) const NEGLIGIBLE: Ratio = Ratio(1, 50);
/// So few are slips, or too small to stand for anybody.
pub(crate) const RARE: Ratio = Ratio(1, 20);
/// So many rows or votes may be odd before anything is made of them.
pub(crate) const FEW: Ratio = Ratio(1, 10);
/// What the bulk leaves.
pub(crate) const FIFTH: Ratio = Ratio(1, 5);
/// More than this is no exception any more, though it need not be the rule.
pub(crate) const THIRD: Ratio = Ratio(1, 3);
/// A column or a row is what most of its cells are.
pub(crate) const HALF: Ratio = Ratio(1, 2);
/// A clear majority, where a bare one could be chance.
pub(crate) const TWO_THIRDS: Ratio = Ratio(2, 3);
/// So many votes decide a contest, whatever the others are.
pub(crate) const THREE_QUARTERS: Ratio = Ratio(3, 4);
/// What holds for so many is the rule of a table, in which postal votes or small places go their own way.
pub(crate) const BULK: Ratio = Ratio(4, 5);
/// All but the totals, notes and odd rows that published tables have.
pub(crate) const NEARLY_ALL: Ratio = Ratio(9, 10);
/// All but the slips of whoever typed it.
pub(crate) const ALL_BUT_SLIPS: Ratio = Ratio(19, 20);
/// A sum may exceed its parts by the invalid ballots, and by no more than this.
pub(crate) const A_LITTLE_MORE: Ratio = Ratio(11, 10);

/// How strictly the name in a column has to follow from a group of rows. Each says how many different pairs a hundred groups may have.
#[derive(Clone, Copy)]
pub enum Tolerance {
    /// The column is the group under another name.
    Exactly = 100,
    /// One cell in a hundred may be mistyped.
    ButForSlips = 101,
    /// A few names are spelt in two ways.
    Nearly = 110,
    /// The same number may be that of somebody else in another district.
    Mostly = 120,
    /// Namesakes stand for different parties.
    Roughly = 130,
    /// Only a first sign: half of the groups may have a second name, as surnames have first names.
    Loosely = 150,
}

/// A number of rows or of votes.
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

pub(crate) fn ratio(part: impl Amount, whole: impl Amount) -> Ratio {
    Ratio(part.wide(), whole.wide())
}

impl PartialEq for Ratio {
    fn eq(&self, other: &Self) -> bool {
        self.partial_cmp(other) == Some(Ordering::Equal)
    }
}

impl PartialOrd for Ratio {
    /// By multiplying out, so that nothing is rounded and no whole of zero divides.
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
