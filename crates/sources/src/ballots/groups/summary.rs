//! Summarises the cells that are left out of the groups: ballot numbers, weights and voters.

use std::collections::BTreeSet;

use rustc_hash::FxHashMap;

/// With this many patterns, the numbers of an input are taken to be random, and no more are collected.
pub const MAX_PATTERNS: usize = 32;

/// Returns the bytes of a cell with a single `0` for each run of digits.
pub fn pattern(cell: &[u8]) -> impl Iterator<Item = u8> {
    cell.chunk_by(|left, right| left.is_ascii_digit() && right.is_ascii_digit())
        .map(|run| if run[0].is_ascii_digit() { b'0' } else { run[0] })
}

/// What one input has in the cells that its groups lack.
#[derive(Clone, Default)]
pub struct Summary {
    /// The [patterns](pattern) of the ballot numbers.
    pub patterns: BTreeSet<Vec<u8>>,
    last_pattern: Vec<u8>,
    /// The number of rows with each weight that was added up.
    pub weights: FxHashMap<u32, u64>,
    /// The number of rows whose voter was checked for duplicates.
    pub voters: u64,
}

impl Summary {
    #[inline]
    pub(super) fn add_number(&mut self, number: &[u8]) {
        let is_plain = || self.last_pattern == b"0" && number.iter().all(u8::is_ascii_digit);
        if self.patterns.len() < MAX_PATTERNS && !is_plain() && !pattern(number).eq(self.last_pattern.iter().copied()) {
            self.last_pattern = pattern(number).collect();
            self.patterns.insert(self.last_pattern.clone());
        }
    }

    #[inline]
    pub(super) fn add_weight(&mut self, weight: u32) {
        *self.weights.entry(weight).or_default() += 1;
    }

    pub(super) fn merge(&mut self, other: Self) {
        self.patterns.extend(other.patterns);
        other.weights.into_iter().for_each(|(weight, rows)| *self.weights.entry(weight).or_default() += rows);
        self.voters += other.voters;
    }
}
