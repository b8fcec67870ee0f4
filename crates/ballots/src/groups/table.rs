//! Groups by their keys: a hash table whose keys stand one behind another in one text.

use std::hash::{BuildHasher, RandomState};
use std::sync::LazyLock;

use super::Group;
use crate::Error;
use crate::scanner::prefetch;

/// Rows that make more groups, or longer ones together, have a column that differs in nearly all of them.
const MOST_GROUPS: usize = 1 << 23;
const MOST_TEXT: usize = 1 << 29;

/// Nobody can write a file whose keys all fall into one slot, and no result depends on it.
static SEED: LazyLock<u64> = LazyLock::new(|| RandomState::new().hash_one(0));

/// What the rows of a group have in common.
#[derive(Clone, Copy)]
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
    fn is(self, other: Self) -> bool {
        let differ = |all: u128, (one, other): (u128, u128)| all | one ^ other;
        (self.tag, self.bytes.len()) == (other.tag, other.bytes.len())
            && match self.bytes.len() {
                SHORTEST..=LONGEST => pieces(self.bytes).into_iter().zip(pieces(other.bytes)).fold(0, differ) == 0,
                8..SHORTEST => {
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
const RECENT: usize = 1 << 11;

/// So many rows wait until their groups are looked up together.
const WAITING: usize = 32;

/// Some rows with one key.
struct Entry {
    hash: u32,
    tag: u32,
    /// Where the bytes of the key stand.
    start: u32,
    end: u32,
    sums: Sums,
}

/// What is kept of some rows.
#[derive(Clone, Copy)]
pub(super) struct Sums {
    pub rows: u64,
    pub weight: u64,
    /// Where the first of them stands: the block, and one of its bytes there.
    pub first: u64,
    /// The lowest rank of their numbers.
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
    fn add(&mut self, more: Sums) {
        let Sums { rows, weight, first, lowest } = &mut self.sums;
        (*rows, *weight) = (*rows + more.rows, weight.saturating_add(more.weight));
        (*first, *lowest) = (more.first.min(*first), more.lowest.min(*lowest));
    }
}

/// The hash of an entry, and its place.
#[derive(Clone, Copy)]
struct Slot {
    hash: u32,
    at: u32,
}

const FREE: Slot = Slot { hash: 0, at: u32::MAX };

pub(super) struct Table {
    /// At most half are taken.
    slots: Vec<Slot>,
    /// The entries met last. The groups of one station follow each other, and are found here at the first try.
    recent: Box<[Slot; RECENT]>,
    entries: Vec<Entry>,
    text: Vec<u8>,
    /// Rows that were not, with the text of their keys. Where stations stand in no order, their groups are in no cache, and memory answers many
    /// questions as soon as one.
    waiting: (Vec<Entry>, Vec<u8>),
    seed: u64,
}

impl Default for Table {
    fn default() -> Self {
        let (entries, text, waiting) = Default::default();
        Self { slots: vec![FREE; 1 << 10], recent: Box::new([FREE; RECENT]), entries, text, waiting, seed: *SEED }
    }
}

impl Table {
    #[inline]
    pub(super) fn key(&self, at: usize) -> Key<'_> {
        self.entries[at].key(&self.text)
    }

    pub(super) fn group(&self, index: usize, start: usize) -> Group {
        let Sums { rows, weight, lowest, .. } = self.entries[index].sums;
        Group { index, start, rows, weight, lowest }
    }

    pub(super) fn find(&self, key: Key) -> Option<usize> {
        self.look_up(key, key.hash(self.seed)).ok()
    }

    /// The place of the entry with this key, else the free slot where it belongs.
    #[inline]
    fn look_up(&self, key: Key, hash: u32) -> Result<usize, usize> {
        self.probe(hash, |at| self.key(at).is(key))
    }

    /// The same of the first entry with this hash that `fits`.
    #[inline]
    fn probe(&self, hash: u32, fits: impl Fn(usize) -> bool) -> Result<usize, usize> {
        let mut slot = hash as usize;
        loop {
            slot &= self.slots.len() - 1;
            match self.slots[slot] {
                Slot { at, .. } if at == FREE.at => return Err(slot),
                Slot { hash: own, at } if own == hash && fits(at as usize) => return Ok(at as usize),
                Slot { .. } => slot += 1,
            }
        }
    }

    /// Counts a row. It may wait until the table is [settled](Self::settle).
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "the body of a hot loop")]
    pub(super) fn add(&mut self, key: Key, row: Sums) {
        let hash = key.hash(self.seed);
        let recent = self.recent[hash as usize % RECENT];
        match self.entries.get_mut(recent.at as usize) {
            Some(entry) if recent.hash == hash && entry.key(&self.text).is(key) => entry.add(row),
            _ => self.wait(key, hash, row),
        }
    }

    #[inline(never)]
    #[expect(clippy::cast_possible_truncation, reason = "a few rows are far shorter than 32 bits can count")]
    fn wait(&mut self, Key { tag, bytes }: Key, hash: u32, sums: Sums) {
        prefetch(&self.slots, hash as usize & (self.slots.len() - 1));
        let (rows, text) = &mut self.waiting;
        let start = text.len() as u32;
        text.extend_from_slice(bytes);
        rows.push(Entry { hash, tag, start, end: text.len() as u32, sums });
        if rows.len() == WAITING {
            self.settle();
        }
    }

    /// Counts the rows that wait.
    pub(super) fn settle(&mut self) {
        let (mut rows, mut text) = std::mem::take(&mut self.waiting);
        self.merge(&rows, &text);
        rows.clear();
        text.clear();
        self.waiting = (rows, text);
    }

    /// Adds up to [`WAITING`] entries whose keys stand in another text.
    #[expect(clippy::cast_possible_truncation, reason = "groups are bounded far below 32 bits")]
    fn merge(&mut self, others: &[Entry], text: &[u8]) {
        let mut likely = [usize::MAX; WAITING];
        for (likely, other) in likely.iter_mut().zip(others) {
            *likely = self.probe(other.hash, |_| true).unwrap_or(usize::MAX);
            prefetch(&self.entries, *likely);
            prefetch(&self.entries, likely.wrapping_add(1));
        }
        for entry in likely.iter().filter_map(|at| self.entries.get(*at)) {
            prefetch(&self.text, entry.start as usize);
            prefetch(&self.text, (entry.end as usize).wrapping_sub(1));
        }
        for (other, likely) in others.iter().zip(likely) {
            let (key, hash) = (other.key(text), other.hash);
            let at = if likely < self.entries.len() && self.key(likely).is(key) {
                likely
            } else {
                self.look_up(key, hash).unwrap_or_else(|slot| self.insert(key, hash, slot))
            };
            self.recent[hash as usize % RECENT] = Slot { hash, at: at as u32 };
            self.entries[at].add(other.sums);
        }
    }

    #[expect(clippy::cast_possible_truncation, reason = "groups and their text are bounded far below 32 bits")]
    fn insert(&mut self, Key { tag, bytes }: Key, hash: u32, slot: usize) -> usize {
        let (start, at) = (self.text.len() as u32, self.entries.len());
        self.text.extend_from_slice(bytes);
        let end = self.text.len() as u32;
        let sums = Sums { rows: 0, weight: 0, first: u64::MAX, lowest: u64::MAX };
        self.entries.push(Entry { hash, tag, start, end, sums });
        self.slots[slot] = Slot { hash, at: at as u32 };
        if 2 * self.entries.len() > self.slots.len() {
            let more = vec![FREE; 2 * self.slots.len()];
            for taken in std::mem::replace(&mut self.slots, more).into_iter().filter(|slot| slot.at != FREE.at) {
                let (Ok(free) | Err(free)) = self.probe(taken.hash, |_| false);
                self.slots[free] = taken;
            }
        }
        at
    }

    /// Whether it has grown so far that a thread should hand it over.
    pub(super) fn is_large(&self) -> bool {
        self.entries.len() > MOST_GROUPS / 32 || self.text.len() > MOST_TEXT / 32
    }

    /// Takes all groups out of another table, which is settled.
    pub(super) fn take(&mut self, other: &mut Self) -> Result<(), Error> {
        let other = std::mem::take(other);
        if self.entries.is_empty() {
            *self = other;
            return Ok(());
        }
        for entries in other.entries.chunks(WAITING) {
            self.merge(entries, &other.text);
        }
        if self.entries.len() > MOST_GROUPS || self.text.len() > MOST_TEXT {
            return Err(Error::TooManyGroups { limit: MOST_GROUPS });
        }
        Ok(())
    }

    /// The places of the entries, by input and first row: the same whichever thread met which.
    pub(super) fn order(&self) -> Vec<u32> {
        let mut order: Vec<u32> = (0..).take(self.entries.len()).collect();
        order.sort_by_cached_key(|at| (self.entries[*at as usize].tag >> 1, self.entries[*at as usize].sums.first));
        order
    }
}
