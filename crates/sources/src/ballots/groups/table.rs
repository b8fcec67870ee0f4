//! A hash table of groups whose keys are stored contiguously in one buffer.

use std::hash::{BuildHasher, RandomState};
use std::sync::LazyLock;

use super::Group;
use crate::ballots::Error;
use crate::ballots::scanner::prefetch;

/// Limits on the number of groups and the total size of their keys. Exceeding them means that some column differs in
/// nearly every row.
const MAX_GROUPS: usize = 1 << 23;
const MAX_KEY_BYTES: usize = 1 << 29;

/// A random seed, so that a crafted file cannot force hash collisions. Results do not depend on it.
static SEED: LazyLock<u64> = LazyLock::new(|| RandomState::new().hash_one(0));

/// The bytes shared by all rows of a group.
#[derive(Clone, Copy)]
pub(super) struct Key<'k> {
    /// The input index shifted left by one, with the low bit set if `bytes` is a whole row.
    tag: u32,
    pub bytes: &'k [u8],
}

impl<'k> Key<'k> {
    #[expect(clippy::cast_possible_truncation, reason = "there are far fewer than 2^31 inputs")]
    pub(super) fn new(input: usize, is_whole_row: bool, bytes: &'k [u8]) -> Self {
        Self { tag: (input as u32) << 1 | u32::from(is_whole_row), bytes }
    }

    pub(super) fn input(self) -> usize {
        (self.tag >> 1) as usize
    }

    pub(super) fn is_whole(self) -> bool {
        self.tag & 1 == 1
    }

    #[inline(always)]
    #[expect(clippy::inline_always, reason = "the body of a hot loop")]
    fn equals(self, other: Self) -> bool {
        let differ = |diff: u128, (left, right): (u128, u128)| diff | left ^ right;
        (self.tag, self.bytes.len()) == (other.tag, other.bytes.len())
            && match self.bytes.len() {
                MIN_FAST_LEN..=MAX_FAST_LEN => {
                    pieces(self.bytes).into_iter().zip(pieces(other.bytes)).fold(0, differ) == 0
                }
                8..MIN_FAST_LEN => {
                    (self.bytes.first_chunk::<8>() == other.bytes.first_chunk())
                        & (self.bytes.last_chunk::<8>() == other.bytes.last_chunk())
                }
                _ => self.bytes == other.bytes,
            }
    }

    #[inline(always)]
    #[expect(clippy::inline_always, reason = "the body of a hot loop")]
    #[expect(clippy::cast_possible_truncation, reason = "the halves of a product are folded")]
    fn hash(self, seed: u64) -> u32 {
        let mix = |hash: u64, (low, high): (u64, u64)| {
            let product = u128::from(low ^ hash) * u128::from(high ^ seed ^ 0x9e37_79b9_7f4a_7c15);
            product as u64 ^ (product >> 64) as u64
        };
        let (bytes, initial) =
            (self.bytes, seed.rotate_left(17) ^ (u64::from(self.tag) << 32 | self.bytes.len() as u64));
        let halves = |piece: u128| (piece as u64, (piece >> 64) as u64);
        let hash = match (bytes.len(), bytes.first_chunk().zip(bytes.last_chunk())) {
            (MIN_FAST_LEN..=MAX_FAST_LEN, _) => {
                let [a, b, c, d] = pieces(bytes).map(halves);
                mix(mix(initial, a), b) ^ mix(mix(!initial, c), d)
            }
            (length, _) if length > MAX_FAST_LEN => {
                let all = bytes.as_chunks().0.iter().chain(bytes.last_chunk());
                all.map(|piece| halves(u128::from_le_bytes(*piece))).fold(initial, mix)
            }
            (_, Some((first, last))) => mix(initial, (u64::from_le_bytes(*first), u64::from_le_bytes(*last))),
            (_, None) => mix(initial, (bytes.iter().fold(0, |word, byte| word << 8 | u64::from(*byte)), 0)),
        };
        (hash ^ hash >> 32) as u32
    }
}

/// Keys of these common lengths are processed as four 16-byte pieces. The length of the next row is unpredictable, so
/// no branch may depend on it.
const MIN_FAST_LEN: usize = 16;
const MAX_FAST_LEN: usize = 4 * MIN_FAST_LEN;

/// Splits a key of common length into four pieces, which overlap if the key is shorter than the maximum.
#[inline(always)]
#[expect(clippy::inline_always, reason = "the body of a hot loop")]
fn pieces(bytes: &[u8]) -> [u128; 4] {
    let last = bytes.len() - MIN_FAST_LEN;
    let piece = |from: usize| bytes[from..].first_chunk().map_or(0, |piece| u128::from_le_bytes(*piece));
    [piece(0), piece(last.min(MIN_FAST_LEN)), piece(last.min(2 * MIN_FAST_LEN)), piece(last)]
}

/// The size of the cache of recent entries, which is indexed by the low bits of the hash.
const RECENT_SLOTS: usize = 1 << 11;

/// The number of pending rows whose groups are looked up in one batch.
const BATCH_SIZE: usize = 32;

/// A key and the aggregates of its rows.
struct Entry {
    hash: u32,
    tag: u32,
    /// The range of the key in the key buffer.
    start: u32,
    end: u32,
    sums: Sums,
}

/// The aggregates of a set of rows.
#[derive(Clone, Copy)]
pub(super) struct Sums {
    pub rows: u64,
    /// The position of the first row: the block index in the high 32 bits, and an offset within the row's block in the
    /// low 32 bits.
    pub first: u64,
    /// The lowest rank of the rows' ballot numbers.
    pub lowest: u64,
}

impl Entry {
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "the body of a hot loop")]
    fn key<'t>(&self, text: &'t [u8]) -> Key<'t> {
        Key { tag: self.tag, bytes: &text[self.start as usize..self.end as usize] }
    }

    #[inline(always)]
    #[expect(clippy::inline_always, reason = "the body of a hot loop")]
    fn add(&mut self, other: Sums) {
        let Sums { rows, first, lowest } = &mut self.sums;
        *rows += other.rows;
        (*first, *lowest) = (other.first.min(*first), other.lowest.min(*lowest));
    }
}

/// The hash and index of an entry.
#[derive(Clone, Copy)]
struct Slot {
    hash: u32,
    at: u32,
}

const EMPTY_SLOT: Slot = Slot { hash: 0, at: u32::MAX };

pub(super) struct Table {
    /// The slots, of which at most half are occupied.
    slots: Vec<Slot>,
    /// A cache of recently used entries. The rows of a station are usually adjacent, so their groups are found here on
    /// the first try.
    recent: Box<[Slot; RECENT_SLOTS]>,
    entries: Vec<Entry>,
    text: Vec<u8>,
    /// The rows that missed `recent`, and the bytes of their keys. If stations are unordered, their groups are not in
    /// the CPU cache, and batching lets the memory accesses overlap.
    pending: (Vec<Entry>, Vec<u8>),
    seed: u64,
}

impl Default for Table {
    fn default() -> Self {
        let (entries, text, pending) = Default::default();
        Self {
            slots: vec![EMPTY_SLOT; 1 << 10],
            recent: Box::new([EMPTY_SLOT; RECENT_SLOTS]),
            entries,
            text,
            pending,
            seed: *SEED,
        }
    }
}

impl Table {
    #[inline]
    pub(super) fn key(&self, at: usize) -> Key<'_> {
        self.entries[at].key(&self.text)
    }

    pub(super) fn group(&self, index: usize, start: usize) -> Group {
        let Sums { rows, lowest, .. } = self.entries[index].sums;
        Group { index, start, rows, lowest }
    }

    pub(super) fn find(&self, key: Key) -> Option<usize> {
        self.lookup(key, key.hash(self.seed)).ok()
    }

    /// Returns the index of the entry with this key, or `Err` with the free slot where it belongs.
    #[inline]
    fn lookup(&self, key: Key, hash: u32) -> Result<usize, usize> {
        self.probe(hash, |at| self.key(at).equals(key))
    }

    /// Returns the index of the first entry with this hash that satisfies `is_match`, or `Err` with a free slot.
    #[inline]
    fn probe(&self, hash: u32, is_match: impl Fn(usize) -> bool) -> Result<usize, usize> {
        let mut slot = hash as usize;
        loop {
            slot &= self.slots.len() - 1;
            match self.slots[slot] {
                Slot { at, .. } if at == EMPTY_SLOT.at => return Err(slot),
                Slot { hash: slot_hash, at } if slot_hash == hash && is_match(at as usize) => return Ok(at as usize),
                Slot { .. } => slot += 1,
            }
        }
    }

    /// Adds a row. The update may be deferred until [`Self::flush`].
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "the body of a hot loop")]
    pub(super) fn add(&mut self, key: Key, row: Sums) {
        let hash = key.hash(self.seed);
        let recent = self.recent[hash as usize % RECENT_SLOTS];
        match self.entries.get_mut(recent.at as usize) {
            Some(entry) if recent.hash == hash && entry.key(&self.text).equals(key) => entry.add(row),
            _ => self.defer(key, hash, row),
        }
    }

    #[inline(never)]
    #[expect(clippy::cast_possible_truncation, reason = "a batch of rows is far smaller than 4 GiB")]
    fn defer(&mut self, Key { tag, bytes }: Key, hash: u32, sums: Sums) {
        prefetch(&self.slots, hash as usize & (self.slots.len() - 1));
        let (rows, text) = &mut self.pending;
        let start = text.len() as u32;
        text.extend_from_slice(bytes);
        rows.push(Entry { hash, tag, start, end: text.len() as u32, sums });
        if rows.len() == BATCH_SIZE {
            self.flush();
        }
    }

    /// Adds the pending rows to their groups.
    pub(super) fn flush(&mut self) {
        let (mut rows, mut text) = std::mem::take(&mut self.pending);
        self.merge(&rows, &text);
        rows.clear();
        text.clear();
        self.pending = (rows, text);
    }

    /// Merges up to [`BATCH_SIZE`] entries whose keys are stored in `text`.
    #[expect(clippy::cast_possible_truncation, reason = "the number of groups fits in 32 bits")]
    fn merge(&mut self, others: &[Entry], text: &[u8]) {
        let mut candidates = [usize::MAX; BATCH_SIZE];
        for (candidate, other) in candidates.iter_mut().zip(others) {
            *candidate = self.probe(other.hash, |_| true).unwrap_or(usize::MAX);
            prefetch(&self.entries, *candidate);
            prefetch(&self.entries, candidate.wrapping_add(1));
        }
        for entry in candidates.iter().filter_map(|at| self.entries.get(*at)) {
            prefetch(&self.text, entry.start as usize);
            prefetch(&self.text, (entry.end as usize).wrapping_sub(1));
        }
        for (other, candidate) in others.iter().zip(candidates) {
            let (key, hash) = (other.key(text), other.hash);
            let at = if candidate < self.entries.len() && self.key(candidate).equals(key) {
                candidate
            } else {
                self.lookup(key, hash).unwrap_or_else(|slot| self.insert(key, hash, slot))
            };
            self.recent[hash as usize % RECENT_SLOTS] = Slot { hash, at: at as u32 };
            self.entries[at].add(other.sums);
        }
    }

    #[expect(
        clippy::cast_possible_truncation,
        reason = "the number of groups and the size of their keys fit in 32 bits"
    )]
    fn insert(&mut self, Key { tag, bytes }: Key, hash: u32, slot: usize) -> usize {
        let (start, at) = (self.text.len() as u32, self.entries.len());
        self.text.extend_from_slice(bytes);
        let end = self.text.len() as u32;
        let sums = Sums { rows: 0, first: u64::MAX, lowest: u64::MAX };
        self.entries.push(Entry { hash, tag, start, end, sums });
        self.slots[slot] = Slot { hash, at: at as u32 };
        if 2 * self.entries.len() > self.slots.len() {
            let grown = vec![EMPTY_SLOT; 2 * self.slots.len()];
            for occupied in
                std::mem::replace(&mut self.slots, grown).into_iter().filter(|slot| slot.at != EMPTY_SLOT.at)
            {
                let (Ok(free) | Err(free)) = self.probe(occupied.hash, |_| false);
                self.slots[free] = occupied;
            }
        }
        at
    }

    /// Returns `true` if a thread should merge this table into the shared table.
    pub(super) fn is_large(&self) -> bool {
        self.entries.len() > MAX_GROUPS / 32 || self.text.len() > MAX_KEY_BYTES / 32
    }

    /// Moves all groups from `other`, which must have been flushed, into this table.
    pub(super) fn append(&mut self, other: &mut Self) -> Result<(), Error> {
        let other = std::mem::take(other);
        if self.entries.is_empty() {
            *self = other;
            return Ok(());
        }
        for entries in other.entries.chunks(BATCH_SIZE) {
            self.merge(entries, &other.text);
        }
        if self.entries.len() > MAX_GROUPS || self.text.len() > MAX_KEY_BYTES {
            return Err(Error::TooManyGroups { limit: MAX_GROUPS });
        }
        Ok(())
    }

    /// Returns the entry indices sorted by input and first row. The order does not depend on thread scheduling.
    pub(super) fn sorted_indices(&self) -> Vec<u32> {
        let mut order: Vec<u32> = (0..).take(self.entries.len()).collect();
        order.sort_by_cached_key(|at| (self.entries[*at as usize].tag >> 1, self.entries[*at as usize].sums.first));
        order
    }
}
