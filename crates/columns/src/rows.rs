//! Profiles all columns of a table in one pass over its rows.

use csv::ByteRecord;

use crate::column::{Column, Profile};
use crate::matrix::{At, MISSING, Matrix};

/// Accumulates a profile of each column, and a sample of the rows, while a table is read.
pub struct Rows {
    profiles: Vec<Profile>,
    matrix: Matrix,
    numbers: Vec<u64>,
}

impl Rows {
    /// Starts a table with this many `columns`; at most about `cells` cells are sampled for comparisons.
    pub fn new(columns: usize, cells: usize) -> Self {
        Self {
            profiles: (0..columns).map(|_| Profile::default()).collect(),
            matrix: Matrix::new(columns, cells),
            numbers: Vec::new(),
        }
    }

    /// Records a row. Invalid UTF-8 is read as replacement characters.
    pub fn add(&mut self, row: &ByteRecord, at: At) {
        self.numbers.clear();
        for (profile, cell) in self.profiles.iter_mut().zip(row) {
            let number = profile.look(&String::from_utf8_lossy(cell), at.line);
            self.numbers.push(number.unwrap_or(MISSING));
        }
        self.matrix.add(&self.numbers, at);
    }

    /// Returns the column profiles and the sampled rows. `headers` gives each column's full header and last header
    /// cell.
    pub fn finish(self, headers: impl Iterator<Item = (String, String)>) -> (Vec<Column>, Matrix) {
        let headers = headers.chain(std::iter::repeat_with(Default::default));
        let columns = self.profiles.into_iter().zip(headers).enumerate();
        let finish = |(at, (profile, (header, name))): (usize, (Profile, _))| profile.finish(at + 1, header, name);
        (columns.map(finish).collect(), self.matrix)
    }
}
