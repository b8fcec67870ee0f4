//! Assigns ids to the keys of the row cache, in order of first appearance.
//!
//! The keys share one buffer. One is looked up for every ballot, and separate allocations would not fit in the
//! processor's cache.

use std::hash::BuildHasher;
use std::ops::Range;

use hashbrown::HashTable;
use rustc_hash::FxBuildHasher;

/// Maps place or paper keys to ids.
#[derive(Default)]
pub(crate) struct KeyIds {
    /// The range of each key in `text`, and its id.
    table: HashTable<(Range<usize>, usize)>,
    text: Vec<u8>,
}

impl KeyIds {
    pub(crate) fn len(&self) -> usize {
        self.table.len()
    }

    #[inline]
    pub(crate) fn get(&self, key: &[u8]) -> Option<usize> {
        self.table.find(FxBuildHasher.hash_one(key), |(bytes, _)| self.text[bytes.clone()] == *key).map(|(_, id)| *id)
    }

    /// Adds a new key.
    pub(crate) fn insert(&mut self, key: &[u8], id: usize) {
        let bytes = self.text.len()..self.text.len() + key.len();
        self.text.extend_from_slice(key);
        let hash_of = |(bytes, _): &(Range<usize>, usize)| FxBuildHasher.hash_one(&self.text[bytes.clone()]);
        self.table.insert_unique(FxBuildHasher.hash_one(key), (bytes, id), hash_of);
    }

    /// Moves all keys from `other`. They must all be new.
    pub(crate) fn append(&mut self, other: &mut Self) {
        for (bytes, id) in other.table.drain() {
            self.insert(&other.text[bytes], id);
        }
        other.text.clear();
    }
}
