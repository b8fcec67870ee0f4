//! Combines the codes that a row has in several columns into one number.

use saylau_sources::coded::{CodedRows, Ints};

/// Several columns of a table, each with its number of codes.
pub(crate) struct Combination(Vec<(Ints, usize)>);

impl Combination {
    /// Returns `None` if there are more combinations than a `usize` can number.
    pub(crate) fn new(columns: impl IntoIterator<Item = usize>, table: &CodedRows) -> Option<Self> {
        // A column derived from the file name has no codes and is the same in every row.
        let columns = columns.into_iter().filter_map(|index| table.columns().get(index));
        let columns: Vec<_> = columns.map(|(cells, codes)| (codes.clone(), cells.count())).collect();
        columns.iter().try_fold(1_usize, |keys, (_, codes)| keys.checked_mul(*codes))?;
        Some(Self(columns))
    }

    /// Returns the number of possible keys.
    pub(crate) fn count(&self) -> usize {
        self.0.iter().map(|(_, codes)| codes).product()
    }

    /// Returns a number that is equal for two rows exactly if their cells are.
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "a few instructions for each of millions of rows")]
    pub(crate) fn key(&self, row: usize) -> usize {
        self.0.iter().fold(0, |key, (codes, count)| key.wrapping_mul(*count).wrapping_add(codes.index_at(row)))
    }

    /// Returns the first of `rows` whose key differs from the one before, or else their end.
    #[inline]
    pub(crate) fn run_end(&self, rows: std::ops::Range<usize>) -> usize {
        self.0.iter().rfold(rows.end, |end, (codes, _)| codes.run_end(rows.start..end))
    }
}
