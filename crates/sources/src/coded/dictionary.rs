//! Assigns a code to each distinct cell of a column, in order of first appearance.

use std::hash::BuildHasher;
use std::ops::Range;

use foldhash::fast::FixedState;
use hashbrown::HashTable;
use rustc_hash::FxBuildHasher;

/// Cells shorter than this are their own key. Most cells are.
const PACKED_BYTES: usize = size_of::<u128>();

/// The distinct cells of a column. The empty cell has code 0.
///
/// The cells share one buffer, because in unsorted data nearly every row adds a new cell.
#[derive(Clone, Default)]
pub struct Dictionary {
    codes: HashTable<(Key, u32)>,

    text: Vec<u8>,
    /// The start and end of each non-empty cell.
    spans: Vec<(usize, usize)>,
}

/// A short cell's bytes and length, or a long cell's hash and a sentinel length.
type Key = [u64; 2];

impl Dictionary {
    pub(super) fn clear(&mut self) {
        self.codes.clear();
        self.text.clear();
        self.spans.clear();
    }

    /// Returns the number of codes.
    pub fn count(&self) -> usize {
        self.spans.len() + 1
    }

    /// Returns the cell with this code.
    #[inline]
    pub fn cell(&self, code: usize) -> &[u8] {
        let (start, end) = code.checked_sub(1).map_or((0, 0), |at| self.spans[at]);
        &self.text[start..end]
    }

    /// Returns the cells in the order of their codes.
    pub fn cells(&self) -> impl Iterator<Item = &[u8]> {
        (0..self.count()).map(|code| self.cell(code))
    }

    /// Returns the code of a cell, which is the next free one if the cell is new.
    pub fn code(&mut self, cell: &[u8]) -> u32 {
        if cell.len() < PACKED_BYTES {
            let mut padded = [0; PACKED_BYTES];
            padded[..cell.len()].copy_from_slice(cell);
            return self.short_code(short_key(&padded, cell.len()), cell);
        }
        let key = [FxBuildHasher.hash_one(cell), u64::MAX];
        let found = self.codes.find(hash(key), |&(other, code)| other == key && self.cell(code as usize) == cell);
        if let Some(&(_, code)) = found { code } else { self.add(key, cell) }
    }

    /// Appends the code of each cell to `codes`. It is fastest if further bytes follow the cells in `text`.
    pub(super) fn add_codes(&mut self, text: &[u8], cells: impl Iterator<Item = Range<usize>>, codes: &mut Vec<u32>) {
        // A cell that equals the one above it is not looked up.
        let mut above = (Key::default(), 0);
        codes.extend(cells.map(move |Range { start, end }| {
            let length = end.wrapping_sub(start);
            let padded = text.get(start..start.wrapping_add(PACKED_BYTES)).and_then(<[u8]>::first_chunk);
            let (Some(padded), ..PACKED_BYTES) = (padded, length) else { return self.code(&text[start..end]) };
            let key = short_key(padded, length);
            if !are_equal(key, above.0) {
                above = (key, self.short_code(key, &padded[..length]));
            }
            above.1
        }));
    }

    #[inline(always)]
    #[expect(clippy::inline_always, reason = "called for most cells of a table")]
    fn short_code(&mut self, key: Key, cell: &[u8]) -> u32 {
        let found = self.codes.find(hash(key), |(other, _)| are_equal(*other, key));
        if let Some(&(_, code)) = found { code } else { self.add(key, cell) }
    }

    #[cold]
    fn add(&mut self, key: Key, cell: &[u8]) -> u32 {
        let mut code = 0;
        if !cell.is_empty() {
            code = u32::try_from(self.count()).unwrap_or(u32::MAX);
            self.spans.push((self.text.len(), self.text.len() + cell.len()));
            self.text.extend_from_slice(cell);
        }
        self.codes.insert_unique(hash(key), (key, code), |(key, _)| hash(*key));
        code
    }
}

/// For each length of a short cell, the mask that selects its bytes.
static MASKS: [u128; PACKED_BYTES] = {
    let (mut masks, mut length) = ([0; PACKED_BYTES], 0);
    while length < PACKED_BYTES {
        masks[length] = (1 << (8 * length)) - 1;
        length += 1;
    }
    masks
};

#[inline]
fn hash([low, high]: Key) -> u64 {
    FixedState::default().hash_one((low, high))
}

#[inline]
#[expect(clippy::cast_possible_truncation, reason = "takes the halves of a number")]
fn short_key(padded: &[u8; PACKED_BYTES], length: usize) -> Key {
    let bytes = u128::from_le_bytes(*padded) & MASKS[length];
    [bytes as u64, (bytes >> 64) as u64 | (length as u64) << 56]
}

/// Compares in registers. `==` would store both keys, and wait to load them as vectors.
#[inline]
fn are_equal(one: Key, other: Key) -> bool {
    (one[0] ^ other[0]) | (one[1] ^ other[1]) == 0
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn short_and_long_cells_get_distinct_codes() {
        let cells = (0..PACKED_BYTES + 2)
            .flat_map(|length| (0..=length).map(move |one| (0..length).map(|at| u8::from(at == one) * 0xff).collect()));
        let (cells, mut dictionary): (Vec<Vec<u8>>, _) = (cells.collect(), Dictionary::default());
        for (code, cell) in (0..).zip(&cells).chain((0..).zip(&cells)) {
            assert_eq!((dictionary.code(cell), dictionary.cell(code as usize)), (code, &cell[..]));
        }
    }
}
