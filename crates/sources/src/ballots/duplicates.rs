//! Locates the rows with duplicate ballot numbers in a second, ordered pass.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use super::bitmap::{MarkedNumbers, ParsedNumber, Series};
use super::error::Error;
use super::hashed::hash;
use super::number_check::{Location, NumberCheck, QuickCheck, Verdict};
use super::view::Cell;

/// The maximum number of duplicated ballot numbers whose first location is remembered.
const MAX_FIRST_LOCATIONS: usize = 1_000_000;

/// The numbers that occurred more than once, plus rare false positives from hash collisions.
#[derive(Default)]
pub(super) struct Duplicates {
    pub series: Vec<Arc<Series>>,
    /// The sorted hashes of duplicates that are not in a bitmap.
    pub hashes: Vec<u64>,
}

impl Duplicates {
    pub(super) fn is_empty(&self) -> bool {
        self.series.is_empty() && self.hashes.is_empty()
    }

    /// Returns `true` if the number may be a duplicate.
    pub(super) fn contains(&self, contest: usize, text: &[u8]) -> bool {
        self.find_in_series(contest, text).is_some() || self.contains_hash(contest, text)
    }

    fn contains_hash(&self, contest: usize, text: &[u8]) -> bool {
        !self.hashes.is_empty() && self.hashes.binary_search(&hash(contest, text)).is_ok()
    }

    /// Returns the series index and value of a number if its bitmap marks it as a duplicate.
    fn find_in_series(&self, contest: usize, text: &[u8]) -> Option<(usize, u64)> {
        let parsed = ParsedNumber::parse(text)?;
        let at = self.series.iter().position(|series| series.matches(contest, &parsed))?;
        self.series[at].is_duplicate(parsed.number).then_some((at, parsed.number))
    }
}

/// The check used in the second pass, which finds the rows with duplicate numbers in order.
pub(super) struct DuplicateFinder<'l> {
    duplicates: Duplicates,
    seen_in_series: MarkedNumbers,
    /// The contest and full text of each hashed number seen so far.
    seen_hashed: HashSet<(usize, Vec<u8>)>,
    first_locations: HashMap<(usize, Vec<u8>), (usize, u64)>,
    /// The first line number of each block of each input.
    first_lines: &'l [Vec<u64>],
    /// The number of duplicate rows in each input.
    pub duplicate_rows: Vec<u64>,
}

impl<'l> DuplicateFinder<'l> {
    /// Creates a finder. Only the thread that receives `duplicates` does any work.
    pub(super) fn new(duplicates: Option<Duplicates>, first_lines: &'l [Vec<u64>]) -> Self {
        Self {
            duplicates: duplicates.unwrap_or_default(),
            seen_in_series: MarkedNumbers::default(),
            seen_hashed: HashSet::new(),
            first_locations: HashMap::new(),
            first_lines,
            duplicate_rows: vec![0; first_lines.len()],
        }
    }
}

impl NumberCheck for DuplicateFinder<'_> {
    const FIRST_PASS: bool = false;

    fn try_mark_near(&mut self, _: usize, _: Cell) -> bool {
        false
    }

    fn quick_check(&mut self, contest: usize, cell: Cell) -> QuickCheck {
        let text = cell.unquoted().text();
        if text.contains(&b'"') || self.duplicates.contains(contest, text) {
            QuickCheck::SlowPath
        } else {
            QuickCheck::Skip
        }
    }

    fn check(&mut self, contest: usize, number: &[u8], location: Location) -> Verdict {
        let key = (contest, number.to_vec());
        let is_duplicate = if let Some((series, number)) = self.duplicates.find_in_series(contest, number) {
            self.seen_in_series.mark(series, number)
        } else if self.duplicates.contains_hash(contest, number) {
            !self.seen_hashed.insert(key.clone())
        } else {
            return Verdict::Skip;
        };
        if is_duplicate {
            if let Some(rows) = self.duplicate_rows.get_mut(location.input) {
                *rows += 1;
            }
            return Verdict::Duplicate(self.first_locations.get(&key).copied());
        }
        if self.first_locations.len() < MAX_FIRST_LOCATIONS {
            let start = self
                .first_lines
                .get(location.input)
                .and_then(|first_lines| first_lines.get(location.block))
                .unwrap_or(&0);
            self.first_locations.insert(key, (location.input, start + location.lines + 1));
        }
        Verdict::Skip
    }

    fn end_block(&mut self) -> Result<(), Error> {
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hash_match_alone_is_not_a_duplicate() {
        let duplicates = Duplicates { series: Vec::new(), hashes: vec![hash(0, b"ab-cd")] };
        let first_lines = [vec![0]];
        let mut finder = DuplicateFinder::new(Some(duplicates), &first_lines);
        let mut check = |lines| finder.check(0, b"ab-cd", Location { input: 0, block: 0, lines });
        assert_eq!([check(4), check(9)], [Verdict::Skip, Verdict::Duplicate(Some((0, 5)))]);
    }
}
