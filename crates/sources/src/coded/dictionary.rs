//! Gives each distinct cell of a column a code, in the order in which they first come.

use std::hash::BuildHasher;

use hashbrown::HashTable;
use rustc_hash::FxBuildHasher;

/// Cells shorter than this many bytes, such as most numbers, are their own key.
const PACKED_BYTES: usize = 8;

/// The distinct cells of a column. The empty one has the code 0.
///
/// They stand one behind another in one text, for a block of unsorted rows brings a new cell with nearly every row.
#[derive(Clone, Default)]
pub struct Dictionary {
    codes: HashTable<(u64, u32)>,
    text: Vec<u8>,
    /// Where each cell but the empty one begins and ends.
    spans: Vec<(usize, usize)>,
}

impl Dictionary {
    /// How many codes there are.
    pub fn count(&self) -> usize {
        self.spans.len() + 1
    }

    /// The cell with this code.
    #[inline]
    pub fn cell(&self, code: u32) -> &[u8] {
        let (start, end) = code.checked_sub(1).map_or((0, 0), |at| self.spans[at as usize]);
        &self.text[start..end]
    }

    /// The code of a cell, which is the next free one if the cell is new.
    #[inline]
    pub fn code(&mut self, cell: &[u8]) -> u32 {
        if cell.is_empty() {
            return 0;
        }
        let key = key(cell);
        let is_it =
            |&(other, code): &(u64, u32)| other == key && (cell.len() < PACKED_BYTES || self.cell(code) == cell);
        match self.codes.find(FxBuildHasher.hash_one(key), is_it) {
            Some(&(_, code)) => code,
            None => self.add(key, cell),
        }
    }

    fn add(&mut self, key: u64, cell: &[u8]) -> u32 {
        let code = u32::try_from(self.count()).unwrap_or(u32::MAX);
        self.spans.push((self.text.len(), self.text.len() + cell.len()));
        self.text.extend_from_slice(cell);
        self.codes.insert_unique(FxBuildHasher.hash_one(key), (key, code), |(key, _)| FxBuildHasher.hash_one(key));
        code
    }
}

/// A short cell packed with its length, or the hash of a long one with a length that no short one has.
#[inline]
fn key(cell: &[u8]) -> u64 {
    let length = cell.len();
    if length >= PACKED_BYTES {
        return FxBuildHasher.hash_one(cell) << 8 | 0xff;
    }
    let bytes = match cell.first_chunk().zip(cell.last_chunk()) {
        Some((first, last)) => {
            u64::from(u32::from_le_bytes(*first)) | u64::from(u32::from_le_bytes(*last)) << (8 * (length - 4))
        }
        None => u32::from_le_bytes([cell[0], cell[length / 2], cell[length - 1], 0]).into(),
    };
    bytes << 8 | length as u64
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn short_and_long_cells_have_codes_of_their_own() {
        let cells = (0..PACKED_BYTES + 2).flat_map(|length| {
            (0..1_u16 << length).map(move |ones| (0..length).map(|at| u8::from(ones >> at & 1 == 1) * 0xff).collect())
        });
        let (cells, mut dictionary): (Vec<Vec<u8>>, _) = (cells.collect(), Dictionary::default());
        for (code, cell) in (0..).zip(&cells).chain((0..).zip(&cells)) {
            assert_eq!((dictionary.code(cell), dictionary.cell(code)), (code, &cell[..]));
        }
    }
}
