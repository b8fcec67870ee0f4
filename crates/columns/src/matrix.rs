//! An even sample of a table's rows, stored as numbers column by column, for comparing columns.

use std::collections::HashSet;

/// The sentinel for a blank cell.
pub const MISSING: u64 = u64::MAX;

/// The most cells to keep in a matrix. Of a larger table, every second, fourth, … row is sampled.
pub const CELLS_HELD: usize = 12_000_000;

/// The location of a row: file and line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct At {
    /// The index of the file.
    pub file: usize,
    /// The line number in that file.
    pub line: u64,
}

/// An even sample of a table's rows, with every cell reduced to a number.
pub struct Matrix {
    /// For each column, one number per sampled row: [`MISSING`] for a blank cell, a hash for a text.
    pub columns: Vec<Vec<u64>>,
    /// The file and line of each sampled row.
    pub places: Vec<At>,
    /// The sampling interval: one row in `step` is kept.
    pub step: u64,
    seen: u64,
    cells: usize,
}

impl Matrix {
    /// An empty matrix with this many `columns` that keeps at most about `cells` cells.
    pub fn new(columns: usize, cells: usize) -> Self {
        Self { columns: vec![Vec::new(); columns], places: Vec::new(), step: 1, seen: 0, cells }
    }

    /// Offers a row to the sample. When the matrix is full, every second row is dropped and the interval doubles.
    pub fn add(&mut self, row: &[u64], at: At) {
        let kept = self.seen.is_multiple_of(self.step);
        self.seen += 1;
        if !kept {
            return;
        }
        if (self.places.len() + 1) * self.columns.len().max(1) > self.cells && self.places.len() > 1 {
            self.thin();
            if !(self.seen - 1).is_multiple_of(self.step) {
                return;
            }
        }
        for (column, number) in self.columns.iter_mut().zip(row) {
            column.push(*number);
        }
        self.places.push(at);
    }

    fn thin(&mut self) {
        fn every_second<T>(items: &mut Vec<T>) {
            let mut at = 0;
            items.retain(|_| {
                at += 1;
                at % 2 == 1
            });
        }
        self.columns.iter_mut().for_each(every_second);
        every_second(&mut self.places);
        self.step *= 2;
    }

    /// The number of sampled rows.
    pub fn rows(&self) -> usize {
        self.places.len()
    }

    /// The number of distinct combinations of values in these columns.
    pub fn different(&self, columns: &[usize]) -> usize {
        (0..self.rows()).map(|row| self.name(columns, row)).collect::<HashSet<u64>>().len()
    }

    /// A hash of a row's values in these columns, for use as a composite key.
    pub fn name(&self, columns: &[usize], row: usize) -> u64 {
        joined(columns.iter().map(|&column| self.columns[column][row]))
    }
}

/// Combines the numbers of several cells into one hash.
pub fn joined(cells: impl Iterator<Item = u64>) -> u64 {
    cells.fold(0, |name, cell| (name.rotate_left(17) ^ cell).wrapping_mul(0x9e37_79b9_7f4a_7c15))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rows_beyond_the_bound_are_kept_evenly() {
        let mut matrix = Matrix::new(1, 10);
        for number in 0..100 {
            matrix.add(&[number], At { file: 0, line: number });
        }
        assert_eq!(matrix.step, 16);
        assert_eq!(matrix.columns[0], [0, 16, 32, 48, 64, 80, 96]);
        assert_eq!(matrix.places[1].line, 16);
    }
}
