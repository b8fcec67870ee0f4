//! The ballot numbers that a pass found more than once.

use std::sync::Arc;

use super::bitmap::{ParsedNumber, Series};
use super::hashed::hash;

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
        let is_in_series = |parsed: ParsedNumber| {
            self.series.iter().any(|series| series.matches(contest, &parsed) && series.is_duplicate(parsed.number))
        };
        ParsedNumber::parse(text).is_some_and(is_in_series)
            || (!self.hashes.is_empty() && self.hashes.binary_search(&hash(contest, text)).is_ok())
    }
}
