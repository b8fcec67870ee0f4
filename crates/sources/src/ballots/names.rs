//! A hash set for looking up stations, contests and choices by name.
//!
//! A name of up to 16 bytes is stored as a pair of integers, so a lookup costs two loads, a multiplication and a
//! comparison. Longer names are found by a hash of all their bytes and then compared in full, so lookups are always
//! exact.

use std::hash::{BuildHasher, RandomState};
use std::sync::LazyLock;

use super::scanner::prefetch;
use super::view::Cell;

/// The lookup key of a name. For names of up to 16 bytes, equal keys imply equal names.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Key {
    /// The first eight bytes, zero-padded.
    pub low: u64,
    /// The next eight bytes, zero-padded, or a hash of the name if it is longer than 16 bytes.
    pub high: u64,
    /// The length in bytes.
    pub length: usize,
}

/// The maximum length of a name that is stored entirely in its key.
pub(super) const MAX_INLINE_LEN: usize = 16;

/// For each name length, the masks that select the name in the two halves of a key.
pub(super) static MASKS: [(u64, u64); MAX_INLINE_LEN + 1] = {
    let mut masks = [(0, 0); MAX_INLINE_LEN + 1];
    let mut length = 1;
    while length <= MAX_INLINE_LEN {
        masks[length] =
            if length <= 8 { (u64::MAX >> (64 - 8 * length), 0) } else { (u64::MAX, u64::MAX >> (128 - 8 * length)) };
        length += 1;
    }
    masks
};

/// Converts 16 bytes to two little-endian integers.
#[inline(always)]
#[expect(clippy::inline_always, reason = "two loads on the hot path")]
pub(super) fn words(bytes: &[u8; 16]) -> (u64, u64) {
    let [a0, a1, a2, a3, a4, a5, a6, a7, b0, b1, b2, b3, b4, b5, b6, b7] = *bytes;
    (u64::from_le_bytes([a0, a1, a2, a3, a4, a5, a6, a7]), u64::from_le_bytes([b0, b1, b2, b3, b4, b5, b6, b7]))
}

impl Key {
    /// Computes the key of a text of any length.
    pub(super) fn new(text: &[u8]) -> Self {
        let length = text.len();
        if length <= MAX_INLINE_LEN {
            let mut bytes = [0; MAX_INLINE_LEN];
            bytes[..length].copy_from_slice(text);
            let (low, high) = words(&bytes);
            return Self { low, high, length };
        }
        let (chunks, _) = text.as_chunks::<MAX_INLINE_LEN>();
        let chunks = chunks.iter().chain(text.last_chunk()).map(words);
        let high = chunks.fold(0, |high, (left, right)| fold(left ^ high ^ SECRET.0, right ^ SECRET.1));
        Self { low: text.first_chunk().map_or(0, |first| u64::from_le_bytes(*first)), high, length }
    }

    /// Hashes the key with the given seed.
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "a few instructions on the hot path")]
    pub(super) fn hash(self, (left, right): (u64, u64)) -> u64 {
        fold(self.low ^ left, self.high ^ (self.length as u64).rotate_left(56) ^ right)
    }
}

/// A random per-process secret, so that crafted names cannot force hash collisions. Results do not depend on it.
static SECRET: LazyLock<(u64, u64)> = LazyLock::new(|| {
    let state = RandomState::new();
    (state.hash_one(0), state.hash_one(1))
});

/// Derives a seed from the secret and `index`.
pub(super) fn seed(index: u64) -> (u64, u64) {
    (SECRET.0 ^ index.wrapping_mul(0xa076_1d64_78bd_642f), SECRET.1)
}

/// Mixes two integers with a folded multiplication.
#[inline(always)]
#[expect(clippy::inline_always, reason = "a few instructions on the hot path")]
#[expect(clippy::cast_possible_truncation, reason = "both halves are folded into one")]
fn fold(left: u64, right: u64) -> u64 {
    let product = u128::from(left) * u128::from(right);
    (product >> 64) as u64 ^ product as u64
}

/// A prefix of up to 16 bytes, prepared for fast comparison.
#[derive(Clone, Copy, Debug)]
pub(super) struct Prefix {
    bytes: (u64, u64),
    mask: (u64, u64),
}

impl Prefix {
    /// Creates a prefix from the first 16 bytes of `text`. An empty prefix matches every cell.
    pub(super) fn new(text: &[u8]) -> Self {
        let Key { low, high, length } = Key::new(&text[..text.len().min(MAX_INLINE_LEN)]);
        Self { bytes: (low, high), mask: MASKS[length] }
    }

    /// Returns `true` if `cell` starts with this prefix.
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "a few instructions on the hot path")]
    pub(super) fn matches(self, cell: Cell) -> bool {
        let (low, high) = cell.head();
        (low ^ self.bytes.0) & self.mask.0 | (high ^ self.bytes.1) & self.mask.1 == 0
    }
}

/// A hash table slot that holds the key and index of a name.
#[derive(Clone, Copy)]
struct Slot {
    low: u64,
    high: u64,
    length: u32,
    index: u32,
}

const EMPTY: Slot = Slot { low: 0, high: 0, length: u32::MAX, index: u32::MAX };

/// A set of names, indexed from 0 in insertion order.
#[derive(Clone)]
pub(super) struct Names {
    slots: Vec<Slot>,
    mask: usize,
    seed: (u64, u64),
    /// The concatenated names, and the end offset of each.
    texts: Vec<u8>,
    ends: Vec<usize>,
    /// The minimum number of slots per two names. Large sets use fewer so that they stay in cache.
    slots_per_pair: usize,
}

impl Names {
    /// Creates an empty set.
    pub(super) fn new() -> Self {
        Self { slots: vec![EMPTY; 16], mask: 15, seed: seed(0), texts: Vec::new(), ends: Vec::new(), slots_per_pair: 4 }
    }

    /// Builds a set from `names`. A duplicate name keeps its first index. For small sets, several seeds are tried and
    /// the one with the fewest collisions is used.
    pub(super) fn from_names<'n>(names: impl IntoIterator<Item = &'n [u8]>) -> Self {
        let mut set = Self::new();
        for name in names {
            if set.find(name).is_none() {
                set.add(name);
            }
        }
        if set.len() > 1024 {
            return set;
        }
        set.slots_per_pair = 8;
        let (mut best, mut fewest) = (seed(0), usize::MAX);
        for seed in (0..64).map(seed) {
            set.seed = seed;
            set.rebuild();
            let displaced = set.count_displaced();
            if displaced < fewest {
                (best, fewest) = (seed, displaced);
            }
            if displaced == 0 {
                break;
            }
        }
        set.seed = best;
        set.rebuild();
        set
    }

    /// Returns the number of names.
    pub(super) fn len(&self) -> usize {
        self.ends.len()
    }

    /// Returns the name with the given index.
    pub(super) fn name(&self, index: u32) -> &[u8] {
        let at = index as usize;
        let start = at.checked_sub(1).and_then(|before| self.ends.get(before)).copied().unwrap_or(0);
        self.ends.get(at).and_then(|end| self.texts.get(start..*end)).unwrap_or_default()
    }

    /// Returns the index of the name in `cell`, whose key is `key`.
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "the lookup of the hot path")]
    pub(super) fn get(&self, cell: Cell, key: Key) -> Option<u32> {
        self.get_from(self.home_slot(key), cell, key)
    }

    /// Prefetches the home slot of `key` and returns its index for [`Names::get_from`].
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "the lookup of the hot path")]
    #[expect(clippy::cast_possible_truncation, reason = "the number of slots fits in 32 bits")]
    pub(super) fn prefetch_slot(&self, key: Key) -> u32 {
        let home = self.home_slot(key) & self.mask;
        prefetch(&self.slots, home);
        home as u32
    }

    /// Like [`Names::get`], but starts probing at the precomputed slot `home`.
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "the lookup of the hot path")]
    pub(super) fn get_from(&self, home: usize, cell: Cell, key: Key) -> Option<u32> {
        if let Some(slot) = self.slots.get(home & self.mask)
            && slot.diff(key) == 0
            && key.length <= MAX_INLINE_LEN
        {
            return Some(slot.index);
        }
        self.search(home, cell.text(), key)
    }

    /// Probes for `text` starting at the slot `home`, and returns its index.
    #[inline(never)]
    fn search(&self, home: usize, text: &[u8], key: Key) -> Option<u32> {
        let mut at = home;
        loop {
            let slot = self.slots.get(at & self.mask)?;
            if slot.diff(key) == 0 && (key.length <= MAX_INLINE_LEN || self.name(slot.index) == text) {
                return Some(slot.index);
            }
            if slot.index == u32::MAX {
                return None;
            }
            at = at.wrapping_add(1);
        }
    }

    /// Returns the index of `name`, if present.
    pub(super) fn find(&self, name: &[u8]) -> Option<u32> {
        self.lookup(Key::new(name), name)
    }

    /// Returns the index of `text`, whose key is `key`.
    pub(super) fn lookup(&self, key: Key, text: &[u8]) -> Option<u32> {
        self.search(self.home_slot(key), text, key)
    }

    /// Adds a name that is not yet in the set and returns its index.
    pub(super) fn add(&mut self, name: &[u8]) -> u32 {
        let index = u32::try_from(self.len()).unwrap_or(u32::MAX);
        self.texts.extend_from_slice(name);
        self.ends.push(self.texts.len());
        if self.len() * self.slots_per_pair > self.slots.len() * 2 {
            self.rebuild();
        } else {
            self.insert(Key::new(name), index);
        }
        index
    }

    #[inline(always)]
    #[expect(clippy::inline_always, reason = "the lookup of the hot path")]
    #[expect(clippy::cast_possible_truncation, reason = "the mask takes the low bits anyway")]
    fn home_slot(&self, key: Key) -> usize {
        key.hash(self.seed) as usize
    }

    fn insert(&mut self, key: Key, index: u32) {
        let mut at = self.home_slot(key) & self.mask;
        while self.slots[at].index != u32::MAX {
            at = (at + 1) & self.mask;
        }
        // A name whose length overflows 32 bits cannot cause a false match, because long names are also compared in
        // full.
        let length = u32::try_from(key.length).unwrap_or(u32::MAX);
        self.slots[at] = Slot { low: key.low, high: key.high, length, index };
    }

    fn rebuild(&mut self) {
        let size = (self.len() * self.slots_per_pair / 2 + 1).next_power_of_two().max(16);
        self.mask = size - 1;
        self.slots.clear();
        self.slots.resize(size, EMPTY);
        for (index, _) in (0..).zip(0..self.len()) {
            self.insert(Key::new(self.name(index)), index);
        }
    }

    fn count_displaced(&self) -> usize {
        let is_displaced =
            |name: &[u8], index: u32| self.slots[self.home_slot(Key::new(name)) & self.mask].index != index;
        (0..).zip(0..self.len()).filter(|(index, _)| is_displaced(self.name(*index), *index)).count()
    }
}

impl Slot {
    /// Returns zero if this slot holds `key`, and a non-zero value otherwise.
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "the lookup of the hot path")]
    fn diff(&self, key: Key) -> u64 {
        (self.low ^ key.low) | (self.high ^ key.high) | (u64::from(self.length) ^ key.length as u64)
    }
}

#[cfg(test)]
mod tests {
    use super::super::view::with_cell;
    use super::*;

    fn get(names: &Names, text: &[u8]) -> Option<u32> {
        with_cell(text, |cell| names.get(cell, cell.key()))
    }

    #[test]
    fn finds_exact_names_of_every_length() {
        let names: Vec<Vec<u8>> = (0..400_usize)
            .map(|n| (0..n % 40).map(|at| b'a' + u8::try_from((n + at * n) % 26).unwrap()).collect())
            .collect();
        let set = Names::from_names(names.iter().map(Vec::as_slice));
        for name in &names {
            let index = set.find(name).unwrap();
            assert_eq!(set.name(index), name.as_slice());
            assert_eq!(get(&set, name), Some(index));
            let longer = [name.as_slice(), b"\0"].concat();
            assert_eq!(set.find(&longer).is_some(), names.contains(&longer));
            assert_eq!(get(&set, &longer).is_some(), names.contains(&longer));
        }
    }

    #[test]
    fn cell_key_equals_text_key() {
        let text: Vec<u8> = (1..=80).collect();
        for length in 0..=text.len() {
            let found = with_cell(&text[..length], |cell| (cell.length(), cell.key()));
            assert_eq!(found, (length, Key::new(&text[..length])));
        }
    }

    #[test]
    fn distinguishes_short_names_by_length() {
        let names = Names::from_names([b"".as_slice(), b"A", b"A\0", b"INVALID", b"123456789ABCDEFG"]);
        for index in 0..5 {
            assert_eq!(get(&names, names.name(index)), Some(index));
        }
        let others = [b"A\0\0".as_slice(), b"123456789ABCDEFGH", b"B"];
        assert!(others.iter().all(|other| get(&names, other).is_none()));
    }

    #[test]
    fn distinguishes_long_names_by_middle_bytes() {
        let set = Names::from_names([b"aaaaaaaaaaaaxbbbbbbbbbbbb".as_slice(), b"aaaaaaaaaaaaybbbbbbbbbbbb"]);
        assert_eq!(set.find(b"aaaaaaaaaaaaybbbbbbbbbbbb"), Some(1));
        assert_eq!(set.find(b"aaaaaaaaaaaazbbbbbbbbbbbb"), None);
    }

    #[test]
    fn distinguishes_long_names_with_equal_keys() {
        // No two names with equal keys are known, so look up one name with the key of the other.
        let (first, second) = ([b'a'; 40], [b'b'; 40]);
        let set = Names::from_names([first.as_slice(), second.as_slice()]);
        assert_eq!((set.find(&first), set.find(&second)), (Some(0), Some(1)));
        assert_eq!((get(&set, &first), get(&set, &second)), (Some(0), Some(1)));
        assert_eq!(set.lookup(Key::new(&first), &second), None);
    }

    #[test]
    fn prefix_compares_at_most_sixteen_bytes() {
        let starts = |cell: &[u8], text: &[u8]| with_cell(cell, |cell| Prefix::new(text).matches(cell));
        assert!(starts(b"abc", b"") && starts(b"abc", b"ab") && starts(b"abc", b"abc"));
        assert!(!starts(b"abc", b"b"));
        assert!(
            starts(b"0123456789abcdef1", b"0123456789abcdef2") && !starts(b"0123456789abcdeX", b"0123456789abcdef")
        );
    }
}
