//! The line of each row. It takes no memory while every row is one line below the last.

use super::Ints;

/// Ascending line numbers, each stored without its index.
#[derive(Clone, Default)]
pub struct LineNumbers {
    gaps: Ints,
    /// The number of rows that were skipped.
    skipped: usize,
}

impl LineNumbers {
    /// Returns the number of rows.
    #[inline]
    pub fn len(&self) -> usize {
        self.gaps.len()
    }

    /// Returns `true` if there are no rows.
    #[inline]
    pub fn is_empty(&self) -> bool {
        self.gaps.is_empty()
    }

    /// Returns the line of a row, which must exist.
    #[inline]
    pub fn at(&self, row: usize) -> u64 {
        self.gaps.at(row).wrapping_add(self.skipped.wrapping_add(row) as u64)
    }

    /// Returns the line of a row, if it exists.
    pub fn get(&self, row: usize) -> Option<u64> {
        (row < self.len()).then(|| self.at(row))
    }

    /// Returns the line of the last row.
    pub fn last(&self) -> Option<u64> {
        self.get(self.len().checked_sub(1)?)
    }

    /// Returns how many rows begin above the line `limit`.
    pub fn count_below(&self, limit: u64) -> usize {
        let (mut low, mut high) = (0, self.len());
        while low < high {
            let middle = low.midpoint(high);
            (low, high) = if self.at(middle) < limit { (middle + 1, high) } else { (low, middle) };
        }
        low
    }

    /// Returns the lines without the first `count`.
    #[must_use]
    pub fn skip(&self, count: usize) -> Self {
        Self { gaps: self.gaps.skip(count), skipped: self.skipped + count }
    }

    /// Appends the `lines` of a block that has this many lines `before` it. Their values are overwritten.
    pub(super) fn append(&mut self, lines: &mut [u64], before: u64) {
        // Rows may share a line, so a difference can wrap around.
        for (line, row) in lines.iter_mut().zip(self.skipped + self.len()..) {
            *line = line.wrapping_add(before).wrapping_sub(row as u64);
        }
        self.gaps.extend_from_slice(lines);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keeps_gaps_and_shared_lines() {
        let mut lines = LineNumbers::default();
        lines.append(&mut [1, 1, 1, 2], 0);
        lines.append(&mut [1, 4], 2);
        assert_eq!([0, 2, 3, 4, 5, 6].map(|row| lines.get(row)), [Some(1), Some(1), Some(2), Some(3), Some(6), None]);
        assert_eq!([0, 2, 4, u64::MAX].map(|line| lines.skip(1).count_below(line)), [0, 2, 4, 5]);
    }
}
