//! Groups the regular rows of a window column by column: first all weights, then all numbers, then all keys.
//!
//! Unlike a single loop over whole rows, each of these loops keeps its state in registers. The loops stop at the first
//! irregular row, and [`super::walk`] continues from there.

use std::ops::Range;

use super::table::{Key, Sums};
use super::walk::{MAX_WEIGHT_DIGITS, Number};
use super::{Grouper, Grouping};
use crate::ballots::bitmap::{parse_trailing_digits, parse_two_digits};
use crate::ballots::view::{Bounds, Cell, View, WIDTH};

/// A run of rows that all have `width` cells, where `width` is at least two.
#[derive(Clone, Copy)]
pub(super) struct Rows<'w> {
    pub view: View<'w>,
    /// The separator positions, starting with the one before the first row. A row of any positions follows the last.
    pub separators: &'w [u16],
    pub width: usize,
    /// Whether any row ends with a carriage return.
    pub has_returns: bool,
}

impl<'w> Rows<'w> {
    pub(super) fn len(self) -> usize {
        self.separators.len() / self.width - 1
    }

    pub(super) fn first(self, rows: usize) -> Self {
        Self { separators: &self.separators[..(rows + 1) * self.width], ..self }
    }

    fn skip(self, rows: usize) -> Self {
        Self { separators: &self.separators[rows * self.width..], ..self }
    }

    /// Returns, for each row, a single cell that spans the given adjacent columns.
    #[inline(always)]
    pub(super) fn cells(self, Range { start, end }: Range<usize>) -> impl Iterator<Item = Cell<'w>> {
        let Self { view, separators, width, has_returns } = self;
        let may_end_in_cr = has_returns && end == width;
        let positions = |column: usize| separators[column..][..separators.len() - width].chunks_exact(width);
        positions(start).zip(positions(end)).map(move |(before, after)| {
            let (before, mut after) = (before[0], after[0]);
            if may_end_in_cr {
                after = after.wrapping_sub(u16::from(view.byte(after.wrapping_sub(1)) == b'\r'));
            }
            view.cell(Bounds { before, after })
        })
    }

    #[inline(always)]
    pub(super) fn column(self, column: usize) -> impl Iterator<Item = Cell<'w>> {
        self.cells(column..column + 1)
    }
}

impl Grouper<'_, '_> {
    /// Adds rows up to the first irregular one and returns how many were added. `key` is the range of key columns.
    pub(super) fn add_regular_rows(&mut self, mut rows: Rows, grouping: &Grouping, key: Range<usize>) -> usize {
        let (mut ranks, mut weights) = (std::mem::take(&mut self.ranks), std::mem::take(&mut self.weights));
        if let Some(weight) = grouping.weight {
            weights.clear();
            weights.extend(rows.column(weight).map(weight_in));
            weights.truncate(weights.iter().position(|weight| *weight == u32::MAX).unwrap_or(usize::MAX));
            rows = rows.first(weights.len());
        }
        ranks.resize(rows.len(), u64::MAX);
        weights.resize(rows.len(), 1);
        if let Some(number) = grouping.number {
            rows = rows.first(self.mark_numbers(rows, number, &mut ranks));
        }
        self.add_keys(rows, key, &ranks, &weights);
        if grouping.weight.is_some() {
            weights[..rows.len()].iter().for_each(|weight| self.summary.add_weight(*weight));
        }
        if let Some(voter) = grouping.voter {
            rows.column(voter.column).for_each(|cell| self.add_voter(cell.text()));
        }
        (self.ranks, self.weights) = (ranks, weights);
        rows.len()
    }

    #[inline(never)]
    fn mark_numbers(&mut self, rows: Rows, column: usize, ranks: &mut [u64]) -> usize {
        // A number in the series of a regular number is also regular, and has the same pattern.
        let mut is_series_regular = false;
        let (mut cells, mut at) = (rows.column(column), 0);
        while let Some(cell) = cells.next() {
            let number = cell.unquoted();
            ranks[at] = Number::Cell(number).rank();
            if !(is_series_regular && self.marker.try_mark(0, number)) {
                if !number.is_simple_id() {
                    return at;
                }
                self.summary.add_number(number.text());
                is_series_regular = self.marker.mark_cell(0, number);
            } else if self.marker.is_consecutive() {
                let following = count_following(cell, rows.skip(at + 1), column, &mut ranks[at..]);
                self.marker.mark_following(following as u64);
                at += following;
                cells = rows.skip(at + 1).column(column);
            }
            at += 1;
        }
        rows.len()
    }

    #[inline(never)]
    fn add_keys(&mut self, rows: Rows, key: Range<usize>, ranks: &[u64], weights: &[u32]) {
        let (block, input, table) = ((self.block as u64) << 32, self.input, &mut *self.table);
        for (cell, (&lowest, &weight)) in rows.cells(key).zip(ranks.iter().zip(weights)) {
            let sums = Sums { rows: 1, units: weight.into(), lowest };
            table.add(Key::from_cell(input, cell), block | cell.start() as u64, sums);
        }
    }
}

/// The two digits of each number below 100, as a file has them.
static PAIRS: [[u8; 2]; 100] = {
    let (mut pairs, mut number) = ([[0; 2]; 100], 0_u8);
    while number < 100 {
        pairs[number as usize] = [b'0' + number / 10, b'0' + number % 10];
        number += 1;
    }
    pairs
};

/// Returns how many rows count on from `previous` in its last two digits. Sets their `ranks`, which begin with its own.
#[inline(never)]
fn count_following(previous: Cell, rows: Rows, column: usize, ranks: &mut [u64]) -> usize {
    let (length, (high, low)) = (previous.length(), previous.tail());
    let (Some(last), [rank, ranks @ ..], 1..=WIDTH) = (parse_two_digits(previous.unquoted()), ranks, length) else {
        return 0;
    };
    // The digits are the last bytes of the cell, or those before its quote.
    let shift = if previous.unquoted().length() < length { 40 } else { 48 };
    let mask = u128::MAX << (8 * (WIDTH - length));
    #[expect(clippy::cast_possible_truncation, reason = "takes the halves of a number")]
    let (high_mask, low_mask, pairs) = (mask as u64, (mask >> 64) as u64, &PAIRS[last as usize + 1..]);
    let (stem, stem_rank, mut count) = (low & !(0xffff << shift), *rank & !0xffff, 0);
    for ((cell, pair), rank) in rows.column(column).zip(pairs).zip(ranks) {
        let (own_high, own_low) = cell.tail();
        let expected = stem | u64::from(u16::from_le_bytes(*pair)) << shift;
        if (own_high ^ high) & high_mask | (own_low ^ expected) & low_mask != 0 || cell.length() != length {
            break;
        }
        *rank = stem_rank | u64::from(u16::from_be_bytes(*pair));
        count = usize::wrapping_add(count, 1);
    }
    count
}

/// Like [`plain_weight`](super::plain_weight), without a branch for each digit. Any other cell gives `u32::MAX`.
#[inline(always)]
fn weight_in(cell: Cell) -> u32 {
    let weight = if (1..=MAX_WEIGHT_DIGITS).contains(&cell.length()) {
        parse_trailing_digits(cell, cell.length())
    } else {
        None
    };
    weight.and_then(|weight| weight.try_into().ok()).unwrap_or(u32::MAX)
}
