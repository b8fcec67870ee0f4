//! Decides from the figures of all stations whether one line of a protocol includes another.
//!
//! Each station is a witness, and most of them decide, so that a slip in one does not change how the others are read.

use std::cmp::Ordering;

/// The figures of a station that show whether a `part` is counted in a figure, or comes on top of it.
#[derive(Clone, Copy, Default)]
pub(crate) struct Witness {
    /// The figure that may lack the part.
    pub figure: u128,
    pub part: u128,
    /// What the figure has to cover.
    pub total: u128,
}

/// Returns `true` if most stations need the part on top of the figure to reach their total. If as many do not, the
/// reading that comes nearer to the totals is taken.
pub(crate) fn is_part_on_top(stations: impl Iterator<Item = Witness>) -> bool {
    let (mut needing, mut others, mut gap_with, mut gap_without) = (0_usize, 0_usize, 0, 0);
    for Witness { figure, part, total } in stations.filter(|station| station.part > 0) {
        needing += usize::from(total > figure);
        others += usize::from(total <= figure);
        gap_with += total.abs_diff(figure + part);
        gap_without += total.abs_diff(figure);
    }
    needing.cmp(&others).then(gap_without.cmp(&gap_with)) == Ordering::Greater
}
