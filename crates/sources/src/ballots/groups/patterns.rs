//! Collects how the ballot numbers of each input are written.

use std::collections::BTreeSet;

/// With this many patterns, the numbers of an input are taken to be random, and no more are collected.
pub const MAX_PATTERNS: usize = 32;

/// Returns the bytes of a cell with a single `0` for each run of digits.
pub fn pattern(cell: &[u8]) -> impl Iterator<Item = u8> {
    cell.chunk_by(|left, right| left.is_ascii_digit() && right.is_ascii_digit())
        .map(|run| if run[0].is_ascii_digit() { b'0' } else { run[0] })
}

/// The patterns of the numbers of one input.
#[derive(Clone, Default)]
pub(super) struct Patterns {
    pub all: BTreeSet<Vec<u8>>,
    last: Vec<u8>,
}

impl Patterns {
    #[inline]
    pub(super) fn add(&mut self, number: &[u8]) {
        let is_plain = || self.last == b"0" && number.iter().all(u8::is_ascii_digit);
        if self.all.len() < MAX_PATTERNS && !is_plain() && !pattern(number).eq(self.last.iter().copied()) {
            self.last = pattern(number).collect();
            self.all.insert(self.last.clone());
        }
    }
}
