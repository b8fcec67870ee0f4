//! Counts rows by day in timestamp columns, which are not part of the group key.

use std::collections::BTreeMap;

/// The maximum length of a date prefix: an opening quote, a date such as `1999-01-10`, and the separator after it.
const DAY_BYTES: usize = 12;

/// The number of rows by input, column and day.
pub(super) type Counts = BTreeMap<(usize, usize, String), u64>;

/// A date prefix and its row count. The prefix is stored as an integer so that the next row can be matched with one
/// comparison.
#[derive(Clone, Copy, Default)]
struct Day {
    bytes: u128,
    mask: u128,
    rows: u64,
}

/// The days in one column of one block, with the most recently seen first.
#[derive(Clone, Default)]
pub(super) struct Days(Vec<Day>);

impl Days {
    #[inline]
    pub(super) fn add(&mut self, cell: &[u8]) {
        match (self.0.first_mut(), cell.first_chunk()) {
            (Some(day), Some(start)) if u128::from_le_bytes(*start) & day.mask == day.bytes => day.rows += 1,
            _ if cell.len() > DAY_BYTES => self.add_slow(cell),
            _ => {}
        }
    }

    fn add_slow(&mut self, cell: &[u8]) {
        let end = cell[..DAY_BYTES].iter().position(|byte| !matches!(byte, b'-'..=b'9' | b'"'));
        let Some(end) = end.filter(|end| matches!(cell[*end], b' ' | b'T') && cell.contains(&b':')) else { return };
        let bytes = cell[..=end].iter().rfold(0, |bytes, byte| bytes << 8 | u128::from(*byte));
        let at = self.0.iter().position(|day| day.bytes == bytes).unwrap_or_else(|| {
            self.0.push(Day { bytes, mask: (1 << (8 * (end + 1))) - 1, rows: 0 });
            self.0.len() - 1
        });
        self.0[at].rows += 1;
        self.0.swap(0, at);
    }

    pub(super) fn merge_into(self, input: usize, column: usize, all: &mut Counts) {
        for Day { bytes, rows, .. } in self.0 {
            let day =
                bytes.to_le_bytes().into_iter().filter(|byte| matches!(byte, b'-'..=b'9')).map(char::from).collect();
            *all.entry((input, column, day)).or_default() += rows;
        }
    }
}
