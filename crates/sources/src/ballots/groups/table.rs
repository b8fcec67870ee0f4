//! A hash table of groups. Each entry is one cache line, which holds its sums and usually its whole key.

#![expect(clippy::cast_possible_truncation, reason = "hashes are folded, and indices and offsets fit in 32 bits")]

use std::hash::{BuildHasher, RandomState};
use std::sync::LazyLock;

use foldhash::fast::FixedState;

use super::Group;
use crate::ballots::Error;
use crate::ballots::scanner::prefetch;
use crate::ballots::view::Cell;

/// Limits on the number of groups and the total size of their keys. Exceeding them means that some column differs in
/// nearly every row.
const MAX_GROUPS: usize = 1 << 23;
const MAX_KEY_BYTES: usize = 1 << 29;

/// The limits above which a thread merges its table into the shared one.
const MAX_LOCAL_GROUPS: usize = MAX_GROUPS / 32;
const MAX_LOCAL_KEY_BYTES: usize = MAX_KEY_BYTES / 32;

/// Random seeds, so that a crafted file cannot force hash collisions. Results do not depend on them.
static SEEDS: LazyLock<Words> = LazyLock::new(|| std::array::from_fn(|index| RandomState::new().hash_one(index)));

/// The number of key bytes that an entry holds itself.
const HEAD_BYTES: usize = 32;

type Words = [u64; HEAD_BYTES / 8];

#[inline(always)]
fn words(bytes: &[u8; HEAD_BYTES]) -> Words {
    std::array::from_fn(|index| u64::from_le_bytes(bytes.as_chunks().0[index]))
}

/// [`HEAD_BYTES`] set bytes and as many clear ones, so that a window of them masks a head of any length.
static MASKS: [[u8; HEAD_BYTES]; 2] = [[0xff; HEAD_BYTES], [0; HEAD_BYTES]];

/// The fixed-size part of a key.
#[derive(Clone, Copy)]
struct Head {
    /// The first bytes, padded with zeros.
    words: Words,
    /// The length in the high 32 bits. Below them is the input index, and the low bit is set if the key is a whole row.
    shape: u64,
}

impl Head {
    fn len(self) -> usize {
        (self.shape >> 32) as usize
    }
}

/// The bytes shared by all rows of a group.
#[derive(Clone, Copy)]
pub(super) struct Key<'k> {
    head: Head,
    /// The bytes after the head.
    tail: &'k [u8],
}

impl<'k> Key<'k> {
    pub(super) fn new(input: usize, is_whole_row: bool, bytes: &'k [u8]) -> Self {
        let (start, tail) = bytes.split_at(bytes.len().min(HEAD_BYTES));
        let mut padded = [0; HEAD_BYTES];
        padded[..start.len()].copy_from_slice(start);
        let shape = (bytes.len() as u64) << 32 | (input as u64) << 1 | u64::from(is_whole_row);
        Self { head: Head { words: words(&padded), shape }, tail }
    }

    /// Like [`Key::new`], for adjacent cells of a row.
    #[inline(always)]
    pub(super) fn from_cell(input: usize, cell: Cell<'k>) -> Self {
        let length = cell.length();
        let mask = MASKS.as_flattened()[HEAD_BYTES - length.min(HEAD_BYTES)..].first_chunk().unwrap_or(&MASKS[0]);
        let (bytes, mask) = (words(cell.load()), words(mask));
        let (words, shape) =
            (std::array::from_fn(|at| bytes[at] & mask[at]), (length as u64) << 32 | (input as u64) << 1);
        let tail = if length > HEAD_BYTES { cell.text().get(HEAD_BYTES..).unwrap_or_default() } else { &[] };
        Self { head: Head { words, shape }, tail }
    }

    pub(super) fn input(self) -> usize {
        (self.head.shape as u32 >> 1) as usize
    }

    pub(super) fn is_whole(self) -> bool {
        self.head.shape & 1 == 1
    }

    /// Appends the bytes of the key to `text`.
    pub(super) fn write(self, text: &mut Vec<u8>) {
        let head = self.head.words.map(u64::to_le_bytes);
        text.extend_from_slice(&head.as_flattened()[..self.head.len() - self.tail.len()]);
        text.extend_from_slice(self.tail);
    }

    #[inline(always)]
    fn hash(self, seeds: &Words) -> u32 {
        let mix = |left: u64, right: u64| {
            let product = u128::from(left) * u128::from(right);
            product as u64 ^ (product >> 64) as u64
        };
        let [a, b, c, d] = self.head.words;
        let mut hash = mix(a ^ seeds[0], b ^ seeds[1]) ^ mix(c ^ seeds[2], d ^ seeds[3] ^ self.head.shape);
        if !self.tail.is_empty() {
            hash ^= FixedState::with_seed(seeds[0]).hash_one(self.tail);
        }
        (hash ^ hash >> 32) as u32
    }
}

/// The size of the cache of recent entries, which is indexed by the low bits of the hash.
const RECENT_SLOTS: usize = 1 << 11;

/// The number of pending rows whose groups are looked up in one batch.
const BATCH_SIZE: usize = 64;

/// The aggregates of a set of rows.
#[derive(Clone, Copy)]
pub(super) struct Sums {
    pub rows: u64,
    /// See [`Group::units`].
    pub units: u64,
    /// The lowest rank of the rows' ballot numbers.
    pub lowest: u64,
}

/// What is needed to add a row to a group.
#[derive(Clone, Copy)]
#[repr(align(64))]
struct Entry {
    head: Head,
    sums: Sums,
}

impl Entry {
    #[inline(always)]
    fn add(&mut self, other: Sums) {
        let Sums { rows, units, lowest } = &mut self.sums;
        // No file is long enough to overflow a sum of weights with six digits.
        (*rows, *units) = (rows.wrapping_add(other.rows), units.wrapping_add(other.units));
        if other.lowest < *lowest {
            *lowest = other.lowest;
        }
    }
}

/// The rest of a group.
#[derive(Clone, Copy)]
struct Details {
    hash: u32,
    /// The offset of the key's tail.
    tail: u32,
    /// The position of the first row: the block index in the high 32 bits, and an offset within the row's block in the
    /// low 32 bits.
    first: u64,
}

/// A list of groups.
#[derive(Default)]
struct GroupList {
    entries: Vec<Entry>,
    details: Vec<Details>,
    tails: Vec<u8>,
}

impl GroupList {
    #[inline(always)]
    fn key(&self, at: usize) -> Key<'_> {
        let head = self.entries[at].head;
        let tail = match head.len().saturating_sub(HEAD_BYTES) {
            0 => &[],
            length => &self.tails[self.details[at].tail as usize..][..length],
        };
        Key { head, tail }
    }

    /// Returns `true` if there is a group at this index, and it has this key.
    #[inline(always)]
    fn has_key(&self, at: usize, key: Key) -> bool {
        let Some(Entry { head, .. }) = self.entries.get(at) else { return false };
        let words = head.words.iter().zip(key.head.words);
        words.fold(head.shape ^ key.head.shape, |differing, (own, other)| differing | own ^ other) == 0
            && (key.tail.is_empty() || self.key(at).tail == key.tail)
    }

    #[inline(always)]
    fn push(&mut self, key: Key, hash: u32, first: u64, sums: Sums) {
        self.entries.push(Entry { head: key.head, sums });
        self.details.push(Details { hash, tail: self.tails.len() as u32, first });
        if !key.tail.is_empty() {
            self.tails.extend_from_slice(key.tail);
        }
    }
}

/// The hash and index of an entry.
#[derive(Clone, Copy)]
struct Slot {
    hash: u32,
    at: u32,
}

const EMPTY_SLOT: Slot = Slot { hash: 0, at: u32::MAX };

pub(super) struct GroupTable {
    /// The slots, of which at most half are occupied.
    slots: Vec<Slot>,
    /// A cache of recently used entries. The rows of a station are usually adjacent, so their groups are found here on
    /// the first try.
    recent: Box<[Slot; RECENT_SLOTS]>,
    groups: GroupList,
    /// The rows that missed `recent`. If stations are unordered, their groups are not in the CPU cache, and batching
    /// lets the memory accesses overlap.
    pending: GroupList,
    /// The input and index of the latest block so far, and whether that is the current one. If it is, no row can come
    /// before the first of its group.
    latest_block: (usize, usize),
    is_in_order: bool,
    seeds: Words,
}

impl Default for GroupTable {
    fn default() -> Self {
        Self {
            slots: vec![EMPTY_SLOT; 1 << 10],
            recent: Box::new([EMPTY_SLOT; RECENT_SLOTS]),
            groups: GroupList::default(),
            pending: GroupList::default(),
            latest_block: (0, 0),
            is_in_order: true,
            seeds: *SEEDS,
        }
    }
}

impl GroupTable {
    pub(super) fn key(&self, at: usize) -> Key<'_> {
        self.groups.key(at)
    }

    pub(super) fn group(&self, index: usize, start: usize) -> Group {
        let Sums { rows, units, lowest } = self.groups.entries[index].sums;
        Group { index, start, rows, units, lowest }
    }

    pub(super) fn find(&self, key: Key) -> Option<usize> {
        self.probe(key.hash(&self.seeds), |at| self.groups.has_key(at, key)).ok()
    }

    /// Returns the index of the first entry with this hash that satisfies `is_match`, or `Err` with a free slot.
    #[inline(always)]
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

    /// Prepares for the rows of a block, which must then be added in order.
    pub(super) fn begin_block(&mut self, input: usize, block: usize) {
        self.is_in_order = (input, block) >= self.latest_block;
        self.latest_block = self.latest_block.max((input, block));
        if !self.is_in_order {
            self.recent.fill(EMPTY_SLOT);
        }
        // An aligned vector is copied whenever it grows, and memory that is never used costs nothing.
        if block > 0 && self.groups.entries.capacity() < MAX_LOCAL_GROUPS {
            self.groups.entries.reserve(MAX_LOCAL_GROUPS);
        }
    }

    /// Adds the row at `position`. The update may be deferred until [`Self::flush`].
    #[inline(always)]
    pub(super) fn add(&mut self, key: Key, position: u64, row: Sums) {
        let hash = key.hash(&self.seeds);
        let recent = self.recent[hash as usize % RECENT_SLOTS];
        if recent.hash == hash && self.groups.has_key(recent.at as usize, key) {
            self.groups.entries[recent.at as usize].add(row);
            return;
        }
        prefetch(&self.slots, hash as usize & (self.slots.len() - 1));
        self.pending.push(key, hash, position, row);
        if self.pending.entries.len() == BATCH_SIZE {
            self.flush();
        }
    }

    /// Adds the pending rows to their groups.
    #[inline(never)]
    pub(super) fn flush(&mut self) {
        let mut pending = std::mem::take(&mut self.pending);
        self.merge(&pending, 0);
        pending.entries.clear();
        pending.details.clear();
        pending.tails.clear();
        self.pending = pending;
    }

    /// Merges up to [`BATCH_SIZE`] of `others`, starting at the index `from`.
    fn merge(&mut self, others: &GroupList, from: usize) {
        let mut candidates = [usize::MAX; BATCH_SIZE];
        for (candidate, other) in candidates.iter_mut().zip(&others.details[from..]) {
            *candidate = self.probe(other.hash, |_| true).unwrap_or(usize::MAX);
            prefetch(&self.groups.entries, *candidate);
        }
        for (index, candidate) in (from..others.entries.len()).zip(candidates) {
            let (key, sums, Details { hash, first, .. }) =
                (others.key(index), others.entries[index].sums, others.details[index]);
            let found = if self.groups.has_key(candidate, key) {
                Ok(candidate)
            } else {
                self.probe(hash, |at| self.groups.has_key(at, key))
            };
            let slot = Slot { hash, at: found.unwrap_or(self.groups.entries.len()) as u32 };
            self.recent[hash as usize % RECENT_SLOTS] = slot;
            match found {
                Ok(at) => {
                    self.groups.entries[at].add(sums);
                    if !self.is_in_order {
                        self.groups.details[at].first = first.min(self.groups.details[at].first);
                    }
                }
                Err(free) => {
                    self.groups.push(key, hash, first, sums);
                    self.slots[free] = slot;
                    if 2 * self.groups.entries.len() > self.slots.len() {
                        self.grow();
                    }
                }
            }
        }
    }

    #[cold]
    fn grow(&mut self) {
        let grown = vec![EMPTY_SLOT; 4 * self.slots.len()];
        for occupied in std::mem::replace(&mut self.slots, grown).into_iter().filter(|slot| slot.at != EMPTY_SLOT.at) {
            let (Ok(free) | Err(free)) = self.probe(occupied.hash, |_| false);
            self.slots[free] = occupied;
        }
    }

    /// Returns `true` if a thread should merge this table into the shared table.
    pub(super) fn is_large(&self) -> bool {
        self.groups.entries.len() > MAX_LOCAL_GROUPS || self.groups.tails.len() > MAX_LOCAL_KEY_BYTES
    }

    /// Moves all groups from `other`, which must have been flushed, into this table.
    pub(super) fn append(&mut self, other: &mut Self) -> Result<(), Error> {
        let other = std::mem::take(other);
        if self.groups.entries.is_empty() {
            *self = other;
            return Ok(());
        }
        self.is_in_order = false;
        for from in (0..other.groups.entries.len()).step_by(BATCH_SIZE) {
            self.merge(&other.groups, from);
        }
        if self.groups.entries.len() > MAX_GROUPS || self.groups.tails.len() > MAX_KEY_BYTES {
            return Err(Error::TooManyGroups { limit: MAX_GROUPS });
        }
        Ok(())
    }

    /// Returns the entry indices sorted by input and first row. The order does not depend on thread scheduling.
    pub(super) fn sorted_indices(&self) -> Vec<u32> {
        let position = |(at, details): (usize, &Details)| (self.key(at).input() as u32, details.first, at as u32);
        let mut order: Vec<_> = self.groups.details.iter().enumerate().map(position).collect();
        order.sort_unstable_by_key(|(input, first, _)| u128::from(*input) << 64 | u128::from(*first));
        order.into_iter().map(|(.., at)| at).collect()
    }
}
