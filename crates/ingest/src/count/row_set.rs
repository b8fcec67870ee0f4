//! A set of row indices, stored as ranges because neighbouring rows usually belong together.

use std::ops::Range;

use saylau_sources::coded::Ints;

/// An ordered set of row indices.
#[derive(Clone, Default)]
pub(crate) struct RowSet {
    /// The ranges, which are sorted, not empty and not adjacent.
    ranges: Vec<Range<usize>>,
    len: usize,
}

impl RowSet {
    /// Returns the rows that are in any of `sets`.
    pub(crate) fn union<'s>(sets: impl IntoIterator<Item = &'s Self>) -> Self {
        let mut ranges: Vec<Range<usize>> = sets.into_iter().flat_map(|set| set.ranges.iter().cloned()).collect();
        ranges.sort_by_key(|range| range.start);
        let mut union = Self::default();
        for Range { start, end } in ranges {
            union.push_range(start.max(union.ranges.last().map_or(0, |last| last.end))..end);
        }
        union
    }

    /// Adds rows after all others.
    #[inline]
    pub(crate) fn push_range(&mut self, rows: Range<usize>) {
        self.len += rows.len();
        match self.ranges.last_mut() {
            _ if rows.is_empty() => {}
            Some(last) if last.end == rows.start => last.end = rows.end,
            _ => self.ranges.push(rows),
        }
    }

    pub(crate) fn len(&self) -> usize {
        self.len
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.len == 0
    }

    pub(crate) fn ranges(&self) -> &[Range<usize>] {
        &self.ranges
    }

    /// Returns the row that has `index` rows before it.
    ///
    /// # Panics
    ///
    /// Panics if the set has no such row.
    pub(crate) fn nth(&self, index: usize) -> usize {
        self.ranges.iter().flat_map(Range::clone).nth(index).expect("the index is less than the length")
    }

    pub(crate) fn iter(&self) -> Iter<'_> {
        Iter { current: 0..0, rest: self.ranges.iter() }
    }
}

/// An iterator over the rows of a set, in order.
#[derive(Clone)]
pub(crate) struct Iter<'s> {
    current: Range<usize>,
    rest: std::slice::Iter<'s, Range<usize>>,
}

impl Iterator for Iter<'_> {
    type Item = usize;

    #[inline]
    fn next(&mut self) -> Option<usize> {
        if self.current.is_empty() {
            self.current = self.rest.next()?.clone();
        }
        self.current.next()
    }
}

impl<'s> IntoIterator for &'s RowSet {
    type Item = usize;
    type IntoIter = Iter<'s>;

    fn into_iter(self) -> Iter<'s> {
        self.iter()
    }
}

impl FromIterator<Range<usize>> for RowSet {
    /// Collects ranges in ascending order.
    fn from_iter<I: IntoIterator<Item = Range<usize>>>(ranges: I) -> Self {
        let mut set = Self::default();
        ranges.into_iter().for_each(|rows| set.push_range(rows));
        set
    }
}

/// Splits `rows` into runs with one code each.
#[inline]
pub(crate) fn runs(codes: &Ints, mut rows: Range<usize>) -> impl Iterator<Item = (Range<usize>, usize)> {
    std::iter::from_fn(move || {
        let start = rows.clone().next()?;
        rows.start = codes.run_end(rows.clone());
        Some((start..rows.start, codes.index_at(start)))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn union_has_each_row_once() {
        let sets = [&[1, 2, 3, 9][..], &[], &[2], &[0, 3, 4, 7]]
            .map(|rows| RowSet::from_iter(rows.iter().map(|row| *row..row + 1)));
        let union = RowSet::union(&sets);
        assert_eq!(union.ranges(), [0..5, 7..8, 9..10]);
        assert_eq!((union.len(), union.nth(5), Vec::from_iter(&union)), (7, 7, vec![0, 1, 2, 3, 4, 7, 9]));
    }
}
