//! A cache from the raw text of a cell to its choice, so that most rows need a single table access.
//!
//! Once a cell has been resolved by a slower path, its raw text is cached, including any quotes. The table is small and
//! direct-mapped. On a collision, the cache searches for a multiplier that gives every entry its own slot. If there is
//! none, as happens with very many choices, the most recent text takes the slot and the others must be resolved again.

use super::layout::ABSENT;
use super::names::{MAX_INLINE_LEN, Names};
use super::view::Cell;

/// The number of slots. Must be a power of two.
const SLOT_COUNT: usize = 1024;

/// The maximum number of entries for which a collision-free hash is sought.
const MAX_ENTRIES: usize = 64;

/// The number of multipliers to try.
const MAX_ATTEMPTS: u64 = 64;

/// For each text length, a mask that selects the text within the eight bytes before its end.
static TAIL_MASKS: [u64; MAX_INLINE_LEN + 1] = {
    let mut masks = [u64::MAX; MAX_INLINE_LEN + 1];
    let mut length = 0;
    while length < 8 {
        masks[length] = !(u64::MAX >> (8 * length));
        length += 1;
    }
    masks
};

/// A cached text and its choice. The fields do not uniquely identify a text longer than 16 bytes.
#[derive(Clone, Copy)]
#[repr(align(32))]
pub(super) struct Entry {
    /// The last eight bytes, zero-padded at the front.
    tail: u64,
    /// The first eight bytes if the text is longer than eight. `mask` is all ones in that case, and zero otherwise.
    head: u64,
    mask: u64,
    length: u16,
    /// The bucket offset of the choice on the current ballot paper, or [`ABSENT`].
    pub offset: u16,
    /// The index of the choice.
    pub choice: u32,
}

/// An entry that matches no text.
const EMPTY_ENTRY: Entry = Entry { tail: 0, head: 0, mask: 0, length: u16::MAX, offset: ABSENT, choice: 0 };

/// A cache of the choice cells seen so far.
pub(super) struct ChoiceCache {
    slots: Box<[Entry; SLOT_COUNT]>,
    multiplier: u64,
    entries: Vec<Entry>,
    /// The index of the current ballot paper's first entry in the layout's choice offsets.
    paper: u32,
    /// Whether a text longer than 16 bytes has been inserted.
    pub long: bool,
}

impl ChoiceCache {
    /// Creates an empty cache.
    #[expect(clippy::large_stack_arrays, reason = "32 KiB, created once per thread")]
    pub(super) fn new() -> Self {
        Self {
            slots: Box::new([EMPTY_ENTRY; SLOT_COUNT]),
            multiplier: multiplier(0),
            entries: Vec::new(),
            paper: 0,
            long: false,
        }
    }

    /// Returns the index of the current ballot paper's first entry in the choice offsets.
    pub(super) fn paper(&self) -> u32 {
        self.paper
    }

    /// Looks up a cell of up to 16 bytes. Returns `None` for longer cells.
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "the lookup of the hot path")]
    pub(super) fn get(&self, cell: Cell) -> Option<&Entry> {
        let length = cell.length();
        let tail = cell.tail().1 & TAIL_MASKS.get(length)?;
        let entry = &self.slots[slot_index(self.multiplier, tail)];
        // Combine the comparisons so that they need only one branch.
        let head = (cell.head().0 ^ entry.head) & entry.mask;
        let differing = head | (tail ^ entry.tail) | (length as u64 ^ u64::from(entry.length));
        (differing == 0).then_some(entry)
    }

    /// Looks up a cell longer than 16 bytes.
    #[inline(never)]
    pub(super) fn get_long(&self, cell: Cell, choices: &Names) -> Option<&Entry> {
        let (length, tail) = (cell.length(), cell.tail().1);
        let entry = &self.slots[slot_index(self.multiplier, tail)];
        if length <= MAX_INLINE_LEN || length != usize::from(entry.length) || tail != entry.tail {
            return None;
        }
        // The cached text is the name itself, with or without quotes.
        let name = choices.name(entry.choice);
        let text = if length == name.len() { cell.text() } else { cell.unquoted().text() };
        (text == name).then_some(entry)
    }

    /// Switches to the ballot paper whose offsets start at `paper`.
    pub(super) fn set_paper(&mut self, paper: u32, choice_offsets: &[u16]) {
        if self.paper != paper {
            self.paper = paper;
            for entry in self.entries.iter_mut().chain(self.slots.iter_mut()) {
                entry.offset = choice_offset(choice_offsets, paper, entry.choice);
            }
        }
    }

    /// Caches `text` as a raw spelling of `choice`.
    #[inline(never)]
    pub(super) fn insert(&mut self, text: &[u8], choice: u32, choice_offsets: &[u16]) {
        let Ok(length) = u16::try_from(text.len()) else { return };
        self.long |= text.len() > MAX_INLINE_LEN;
        let mut tail = [0; 8];
        tail.iter_mut().rev().zip(text.iter().rev()).for_each(|(to, from)| *to = *from);
        let (head, mask) = match text.first_chunk() {
            Some(head) if text.len() > 8 => (u64::from_le_bytes(*head), u64::MAX),
            _ => (0, 0),
        };
        let tail = u64::from_le_bytes(tail);
        let entry =
            Entry { tail, head, mask, length, offset: choice_offset(choice_offsets, self.paper, choice), choice };
        if self.entries.len() < MAX_ENTRIES && !self.entries.iter().any(|cached| cached.same_key(&entry)) {
            self.entries.push(entry);
            if !self.try_store(entry) {
                let mut tries = (0..MAX_ATTEMPTS).map(multiplier);
                tries.find(|multiplier| self.rebuild(*multiplier));
            }
        }
        self.slots[slot_index(self.multiplier, tail)] = entry;
    }

    /// Rehashes all entries with `multiplier`. Returns `true` if there are no collisions.
    fn rebuild(&mut self, multiplier: u64) -> bool {
        self.multiplier = multiplier;
        self.slots.fill(EMPTY_ENTRY);
        let entries = std::mem::take(&mut self.entries);
        let all_placed = entries.iter().filter(|entry| self.try_store(**entry)).count() == entries.len();
        self.entries = entries;
        all_placed
    }

    /// Stores `entry` if its slot is free, and returns `true` on success.
    fn try_store(&mut self, entry: Entry) -> bool {
        let slot = &mut self.slots[slot_index(self.multiplier, entry.tail)];
        let free = slot.length == EMPTY_ENTRY.length;
        if free {
            *slot = entry;
        }
        free
    }
}

impl Entry {
    /// Returns `true` if both entries have the same head, tail and length.
    fn same_key(&self, other: &Self) -> bool {
        (self.tail, self.head, self.length) == (other.tail, other.head, other.length)
    }
}

/// Returns the bucket offset of a choice on a ballot paper, or [`ABSENT`].
fn choice_offset(choice_offsets: &[u16], paper: u32, choice: u32) -> u16 {
    choice_offsets.get(paper as usize + choice as usize).copied().unwrap_or(ABSENT)
}

fn multiplier(attempt: u64) -> u64 {
    (attempt + 1).wrapping_mul(0x9e37_79b9_7f4a_7c15) | 1
}

/// Returns the slot index for a text that ends in `tail`.
#[inline(always)]
#[expect(clippy::inline_always, reason = "the lookup of the hot path")]
#[expect(clippy::cast_possible_truncation, reason = "only the high bits remain")]
fn slot_index(multiplier: u64, tail: u64) -> usize {
    (tail.wrapping_mul(multiplier) >> (64 - SLOT_COUNT.trailing_zeros())) as usize
}

#[cfg(test)]
mod tests {
    use super::super::view::with_cell;
    use super::*;

    fn get(choice_cache: &ChoiceCache, text: &[u8]) -> Option<u32> {
        with_cell(text, |cell| choice_cache.get(cell).map(|cached| cached.choice))
    }

    #[test]
    fn caches_raw_text() {
        let mut choice_cache = ChoiceCache::new();
        let mut insert = |text: &[u8], choice| choice_cache.insert(text, choice, &[]);
        let texts = [b"".as_slice(), b"A", b"A\0", b"\"A\"", b"A\r", b"12345678", b"123456789abcdefg"];
        for (choice, text) in (0..).zip(texts) {
            insert(text, choice);
            insert(text, choice);
        }
        insert(b"123456789abcdefgh", 9);
        for (choice, text) in (0..).zip(texts) {
            assert_eq!(get(&choice_cache, text), Some(choice), "{text:?}");
        }
        assert_eq!((get(&choice_cache, b"123456789abcdefgh"), get(&choice_cache, b"B")), (None, None));
    }

    #[test]
    fn latest_entry_wins_on_collision() {
        let mut choice_cache = ChoiceCache::new();
        for (choice, [latest, other]) in [(1, [b"x12345678", b"y12345678"]), (2, [b"y12345678", b"x12345678"])] {
            choice_cache.insert(latest, choice, &[]);
            assert_eq!((get(&choice_cache, latest), get(&choice_cache, other)), (Some(choice), None));
        }
    }

    #[test]
    fn offset_depends_on_ballot_paper() {
        let mut choice_cache = ChoiceCache::new();
        let choice_offsets = [0, ABSENT, 1, 0];
        choice_cache.insert(b"A", 0, &choice_offsets);
        choice_cache.insert(b"B", 1, &choice_offsets);
        let offset = |choice_cache: &ChoiceCache, text: &[u8]| {
            with_cell(text, |cell| choice_cache.get(cell).map(|cached| cached.offset))
        };
        assert_eq!((offset(&choice_cache, b"A"), offset(&choice_cache, b"B")), (Some(0), Some(ABSENT)));
        choice_cache.set_paper(2, &choice_offsets);
        assert_eq!((offset(&choice_cache, b"A"), offset(&choice_cache, b"B")), (Some(1), Some(0)));
        choice_cache.set_paper(4, &choice_offsets);
        assert_eq!((offset(&choice_cache, b"A"), offset(&choice_cache, b"B")), (Some(ABSENT), Some(ABSENT)));
    }

    #[test]
    fn overfull_cache_returns_no_wrong_entry() {
        let mut choice_cache = ChoiceCache::new();
        let text = |number: u32| format!("candidate {number}").into_bytes();
        for number in 0..2000 {
            choice_cache.insert(&text(number), number, &[]);
            assert_eq!(get(&choice_cache, &text(number)), Some(number));
        }
        let hits = (0..2000)
            .filter(|number| get(&choice_cache, &text(*number)).inspect(|found| assert_eq!(found, number)).is_some());
        assert!(hits.count() > SLOT_COUNT / 2);
    }
}
