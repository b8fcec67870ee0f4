//! Groups by their keys: a hash table whose keys stand one behind another in one text.

use std::hash::{BuildHasher, RandomState};
use std::sync::LazyLock;

use super::Group;
use crate::Error;

/// Rows that make more groups, or longer ones together, have a column that differs in nearly all of them.
const MOST_GROUPS: usize = 1 << 23;
const MOST_TEXT: usize = 1 << 29;

/// Nobody can write a file whose keys all fall into one slot, and no result depends on it.
static SEED: LazyLock<u64> = LazyLock::new(|| RandomState::new().hash_one(0));

/// What the rows of a group have in common.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Key<'k> {
    /// Twice the input, and one more where the bytes are a whole row.
    tag: u32,
    pub bytes: &'k [u8],
}

impl<'k> Key<'k> {
    #[expect(clippy::cast_possible_truncation, reason = "no machine opens two thousand million inputs")]
    pub(super) fn new(input: usize, whole: bool, bytes: &'k [u8]) -> Self {
        Self { tag: (input as u32) << 1 | u32::from(whole), bytes }
    }

    pub(super) fn input(self) -> usize {
        (self.tag >> 1) as usize
    }

    pub(super) fn is_whole(self) -> bool {
        self.tag & 1 == 1
    }

    #[inline(always)]
    #[expect(clippy::inline_always, reason = "the body of a hot loop")]
    #[expect(clippy::cast_possible_truncation, reason = "the halves of a product are folded")]
    fn hash(self, seed: u64) -> u32 {
        let mix = |hash: u64, (low, high): (u64, u64)| {
            let product = u128::from(low ^ hash) * u128::from(high ^ seed ^ 0x9e37_79b9_7f4a_7c15);
            product as u64 ^ (product >> 64) as u64
        };
        let (bytes, begun) = (self.bytes, seed.rotate_left(17) ^ (u64::from(self.tag) << 32 | self.bytes.len() as u64));
        let halves = |piece: u128| (piece as u64, (piece >> 64) as u64);
        let hash = match (bytes.len(), bytes.first_chunk().zip(bytes.last_chunk())) {
            (SHORTEST..=LONGEST, _) => {
                let [a, b, c, d] = pieces(bytes).map(halves);
                mix(mix(begun, a), b) ^ mix(mix(!begun, c), d)
            }
            (length, _) if length > LONGEST => {
                let all = bytes.as_chunks().0.iter().chain(bytes.last_chunk());
                all.map(|piece| halves(u128::from_le_bytes(*piece))).fold(begun, mix)
            }
            (_, Some((first, last))) => mix(begun, (u64::from_le_bytes(*first), u64::from_le_bytes(*last))),
            (_, None) => mix(begun, (bytes.iter().fold(0, |word, byte| word << 8 | u64::from(*byte)), 0)),
        };
        (hash ^ hash >> 32) as u32
    }
}

/// Keys of these lengths, the usual ones, are taken in four pieces. The next row's length is anybody's guess, so no branch may depend on it.
const SHORTEST: usize = 16;
const LONGEST: usize = 4 * SHORTEST;

/// Pieces that cover a usual key, and overlap where it is shorter than the longest.
#[inline(always)]
#[expect(clippy::inline_always, reason = "the body of a hot loop")]
fn pieces(bytes: &[u8]) -> [u128; 4] {
    let last = bytes.len() - SHORTEST;
    let piece = |from: usize| bytes[from..].first_chunk().map_or(0, |piece| u128::from_le_bytes(*piece));
    [piece(0), piece(last.min(SHORTEST)), piece(last.min(2 * SHORTEST)), piece(last)]
}

/// How many entries are remembered by the ends of their hashes.
const RECENT: usize = 1 << 13;

struct Entry {
    hash: u32,
    tag: u32,
    start: u32,
    end: u32,
    rows: u64,
    /// Where its first row stands: the block, and the byte in it.
    first: u64,
    lowest: u64,
}

pub(super) struct Table {
    /// For each slot one more than the place of its entry; 0 where it is free. At most half are taken.
    slots: Vec<u32>,
    /// The places of the entries met last. The groups of one station follow each other, and are found here at the first try.
    recent: Vec<u32>,
    entries: Vec<Entry>,
    text: Vec<u8>,
    seed: u64,
}

impl Default for Table {
    fn default() -> Self {
        Self { slots: vec![0; 1 << 10], recent: vec![0; RECENT], entries: Vec::new(), text: Vec::new(), seed: *SEED }
    }
}

impl Table {
    #[inline]
    pub(super) fn key(&self, at: usize) -> Key<'_> {
        let Entry { tag, start, end, .. } = self.entries[at];
        Key { tag, bytes: &self.text[start as usize..end as usize] }
    }

    pub(super) fn group(&self, index: usize, start: usize) -> Group {
        Group { index, start, rows: self.entries[index].rows, lowest: self.entries[index].lowest }
    }

    pub(super) fn find(&self, key: Key) -> Option<usize> {
        self.look_up(key, key.hash(self.seed)).ok()
    }

    /// The place of the entry with this key, else the free slot where it belongs.
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "the body of a hot loop")]
    fn look_up(&self, key: Key, hash: u32) -> Result<usize, usize> {
        let mut slot = hash as usize;
        loop {
            slot &= self.slots.len() - 1;
            let at = (self.slots[slot] as usize).checked_sub(1).ok_or(slot)?;
            if self.entries[at].hash == hash && self.key(at) == key {
                return Ok(at);
            }
            slot += 1;
        }
    }

    /// Counts a row that stands at a `place` and whose number has this `rank`.
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "the body of a hot loop")]
    pub(super) fn add(&mut self, key: Key, place: u64, rank: u64) {
        let entry = self.entry(key, key.hash(self.seed));
        (entry.rows, entry.first, entry.lowest) = (entry.rows + 1, entry.first.min(place), entry.lowest.min(rank));
    }

    #[inline(always)]
    #[expect(clippy::inline_always, reason = "the body of a hot loop")]
    fn entry(&mut self, key: Key, hash: u32) -> &mut Entry {
        let mut at = self.recent[hash as usize % RECENT] as usize;
        if !self.entries.get(at).is_some_and(|entry| entry.hash == hash && self.key(at) == key) {
            at = self.recall(key, hash);
        }
        &mut self.entries[at]
    }

    #[inline(never)]
    #[expect(clippy::cast_possible_truncation, reason = "groups are bounded far below 32 bits")]
    fn recall(&mut self, key: Key, hash: u32) -> usize {
        let at = self.look_up(key, hash).unwrap_or_else(|slot| self.insert(key, hash, slot));
        self.recent[hash as usize % RECENT] = at as u32;
        at
    }

    #[expect(clippy::cast_possible_truncation, reason = "groups and their text are bounded far below 32 bits")]
    fn insert(&mut self, Key { tag, bytes }: Key, hash: u32, slot: usize) -> usize {
        let start = self.text.len() as u32;
        self.text.extend_from_slice(bytes);
        let end = self.text.len() as u32;
        self.entries.push(Entry { hash, tag, start, end, rows: 0, first: u64::MAX, lowest: u64::MAX });
        self.slots[slot] = self.entries.len() as u32;
        if 2 * self.entries.len() > self.slots.len() {
            self.slots = vec![0; 2 * self.slots.len()];
            let mask = self.slots.len() - 1;
            for (number, entry) in (1..).zip(&self.entries) {
                let mut slot = entry.hash as usize & mask;
                while self.slots[slot] != 0 {
                    slot = (slot + 1) & mask;
                }
                self.slots[slot] = number;
            }
        }
        self.entries.len() - 1
    }

    /// Whether it has grown so far that a thread should hand it over.
    pub(super) fn is_large(&self) -> bool {
        self.entries.len() > MOST_GROUPS / 32 || self.text.len() > MOST_TEXT / 32
    }

    /// Takes all groups out of another table.
    pub(super) fn take(&mut self, other: &mut Self) -> Result<(), Error> {
        let other = std::mem::take(other);
        if self.entries.is_empty() {
            *self = other;
            return Ok(());
        }
        for (at, more) in other.entries.iter().enumerate() {
            let entry = self.entry(other.key(at), more.hash);
            entry.rows += more.rows;
            (entry.first, entry.lowest) = (entry.first.min(more.first), entry.lowest.min(more.lowest));
        }
        if self.entries.len() > MOST_GROUPS || self.text.len() > MOST_TEXT {
            return Err(Error::TooManyGroups { limit: MOST_GROUPS });
        }
        Ok(())
    }

    /// The places of the entries, by input and first row: the same whichever thread met which.
    pub(super) fn order(&self) -> Vec<u32> {
        let mut order: Vec<u32> = (0..).take(self.entries.len()).collect();
        order.sort_by_cached_key(|at| (self.entries[*at as usize].tag >> 1, self.entries[*at as usize].first));
        order
    }
}
