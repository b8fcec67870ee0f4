//! Groups the usual rows of a window column by column: first all weights, then all numbers, then all keys.
//!
//! Each of these loops keeps what it needs in registers, which one loop over whole rows cannot. They stop at the first
//! row that needs a longer look, and [`super::walk`] goes on from there.

#![expect(clippy::inline_always, reason = "the bodies of hot loops")]

use std::ops::Range;

use super::table::{Key, Sums};
use super::walk::Number;
use super::{Grouper, Grouping};
use crate::numbering::Numbers;
use crate::view::{Bounds, Cell, View};
use crate::weight::PlainWeight;

/// Rows that all have `width` cells, at least two.
#[derive(Clone, Copy)]
pub(super) struct Rows<'w> {
    pub view: View<'w>,
    /// The first stands before the first row.
    pub separators: &'w [u16],
    pub width: usize,
    /// Whether some end in a carriage return.
    pub has_returns: bool,
}

impl<'w> Rows<'w> {
    pub(super) fn len(self) -> usize {
        self.separators.len() / self.width
    }

    pub(super) fn first(self, rows: usize) -> Self {
        Self { separators: &self.separators[..=rows * self.width], ..self }
    }

    /// The cells of some adjacent columns as one, row by row.
    #[inline(always)]
    pub(super) fn cells(self, Range { start, end }: Range<usize>) -> impl Iterator<Item = Cell<'w>> {
        let Self { view, mut separators, width, has_returns } = self;
        assert!(start < end && end <= width);
        let may_return = has_returns && end == width;
        std::iter::from_fn(move || {
            let row = separators.get(..=width)?;
            separators = &separators[width..];
            let (before, mut after) = (row[start], row[end]);
            if may_return {
                after -= u16::from(view.from(after - 1)[0] == b'\r');
            }
            Some(view.cell(Bounds { before, after }))
        })
    }

    #[inline(always)]
    pub(super) fn column(self, column: usize) -> impl Iterator<Item = Cell<'w>> {
        self.cells(column..column + 1)
    }
}

/// The weight of a row, and the rank of its number.
#[derive(Clone, Copy)]
pub(super) struct Own {
    weight: u64,
    rank: u64,
}

impl Grouper<'_, '_> {
    /// Takes rows as long as they are usual ones, and says how many. Their `key` is a run of columns.
    pub(super) fn take_usual(&mut self, mut rows: Rows, grouping: &Grouping, key: Range<usize>) -> usize {
        let mut own = std::mem::take(&mut self.own);
        own.resize(rows.len(), Own { weight: 0, rank: u64::MAX });
        if let Some(weight) = grouping.weight {
            rows = rows.first(read_weights(rows, weight, &mut own));
        }
        if let Some(number) = grouping.number {
            rows = rows.first(self.mark_numbers(rows, number, &mut own));
        }
        self.add_keys(rows, key, &own);
        self.own = own;
        rows.len()
    }

    #[inline(never)]
    fn mark_numbers(&mut self, rows: Rows, column: usize, own: &mut [Own]) -> usize {
        for (at, (cell, own)) in rows.column(column).zip(own).enumerate() {
            let number = cell.bare();
            own.rank = Number::Cell(number).rank();
            // One that differs from a usual number only in its last two digits is usual too.
            if !(number.length() > 2 && self.marker.note_near(0, number)) {
                if !number.is_code() {
                    return at;
                }
                self.marker.note(0, number);
                self.note_spelling(number.text(), own.rank);
            }
        }
        rows.len()
    }

    #[inline(never)]
    fn add_keys(&mut self, rows: Rows, key: Range<usize>, own: &[Own]) {
        let (block, input, table) = ((self.block as u64) << 32, self.input, &mut *self.table);
        for (cell, &Own { weight, rank }) in rows.cells(key).zip(own) {
            let sums = Sums { rows: 1, weight, first: block | cell.start() as u64, lowest: rank };
            table.add(Key::new(input, false, cell.text()), sums);
        }
    }
}

#[inline(never)]
fn read_weights(rows: Rows, weight: PlainWeight, own: &mut [Own]) -> usize {
    for (at, (cell, own)) in rows.column(weight.column).zip(own).enumerate() {
        let is_short = weight.decimals == 0 && (1..=8).contains(&cell.length());
        let whole = if is_short { crate::bitmap::number_before(cell, cell.length()) } else { None };
        let Some(read) = whole.or_else(|| weight.of(cell.text())) else { return at };
        own.weight = read;
    }
    rows.len()
}
