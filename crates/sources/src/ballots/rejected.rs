//! Collects rejected rows within a memory limit.

use std::collections::BTreeMap;

use super::output::{ROW_TEXT_LIMIT, Reason};

/// The bytes charged against the limit for each row, in addition to its text.
const ROW_OVERHEAD: usize = 200;

/// A rejected row. Its position is relative to its block, because line numbers are unknown until all blocks have been
/// read.
#[derive(Clone, Debug)]
pub(super) struct RejectedRow {
    pub input: usize,
    /// The index of the block in its input.
    pub block: usize,
    /// The offset of the row in the block.
    pub offset: usize,
    /// The number of line feeds in the block before the offending cell, or before the row if no cell is at fault.
    pub lines: u64,
    pub column: Option<u64>,
    pub reason: Reason,
    pub row: String,
}

impl RejectedRow {
    fn position(&self) -> (usize, usize, usize) {
        (self.input, self.block, self.offset)
    }
}

/// The rejected rows, and their number for each reason.
#[derive(Debug, Default)]
pub(super) struct RejectedRows {
    pub rows: Vec<RejectedRow>,
    pub by_code: BTreeMap<&'static str, u64>,
    limit: usize,
    used_bytes: usize,
    /// The position of the first row that exceeded the limit. All later rows are dropped too, even if they would fit.
    first_dropped: Option<(usize, usize, usize)>,
}

impl RejectedRows {
    /// Creates an empty collection that keeps the earliest rows, up to `limit` bytes.
    pub(super) fn new(limit: usize) -> Self {
        Self { limit, ..Self::default() }
    }

    pub(super) fn push(&mut self, row: RejectedRow) {
        *self.by_code.entry(row.reason.code()).or_default() += 1;
        if self.first_dropped.is_some_and(|first_dropped| row.position() > first_dropped) {
            return;
        }
        self.used_bytes += row.row.len() + ROW_OVERHEAD;
        self.rows.push(row);
        if self.used_bytes / 2 > self.limit {
            self.trim();
        }
    }

    /// Merges another collection into this one.
    pub(super) fn append(&mut self, other: Self) {
        for (code, rows) in other.by_code {
            *self.by_code.entry(code).or_default() += rows;
        }
        self.rows.extend(other.rows);
        self.first_dropped = [self.first_dropped, other.first_dropped].into_iter().flatten().min();
        self.trim();
    }

    /// Sorts the rows by position and drops those beyond the limit. The earliest rows are always kept, so the result
    /// does not depend on how the work was distributed.
    fn trim(&mut self) {
        self.rows.sort_by_key(RejectedRow::position);
        self.used_bytes = 0;
        let fitting = self.rows.iter().take_while(|row| {
            let size = self.used_bytes + row.row.len() + ROW_OVERHEAD;
            let kept =
                size <= self.limit && self.first_dropped.is_none_or(|first_dropped| row.position() < first_dropped);
            self.used_bytes = if kept { size } else { self.used_bytes };
            kept
        });
        let keep = fitting.count();
        self.first_dropped =
            [self.first_dropped, self.rows.get(keep).map(RejectedRow::position)].into_iter().flatten().min();
        self.rows.truncate(keep);
    }
}

/// Converts a row to text for display, truncated to [`ROW_TEXT_LIMIT`].
pub(super) fn row_text(row: &[u8]) -> String {
    if row.len() <= ROW_TEXT_LIMIT {
        return String::from_utf8_lossy(row).into_owned();
    }
    let mut end = ROW_TEXT_LIMIT;
    while end > 0 && row[end] & 0xc0 == 0x80 && ROW_TEXT_LIMIT - end < 4 {
        end -= 1;
    }
    String::from_utf8_lossy(&row[..end]).into_owned()
}

/// Returns the 1-based column, in characters, of the byte at `at`. `text` must begin at the start of a line.
pub(super) fn column(text: &[u8], at: usize) -> u64 {
    let before = &text[..at];
    let line = before.iter().rposition(|byte| matches!(byte, b'\n' | b'\r')).map_or(0, |end| end + 1);
    1 + before[line..].iter().filter(|byte| **byte & 0xc0 != 0x80).count() as u64
}

#[cfg(test)]
mod tests {
    use super::*;

    fn row(offset: usize) -> RejectedRow {
        let reason = Reason::QuoteUnclosed;
        RejectedRow { input: 0, block: 0, offset, lines: 0, column: None, reason, row: "x".repeat(100) }
    }

    #[test]
    fn keeps_earliest_rows_in_any_order() {
        let offsets = |order: Vec<usize>| {
            let mut rejected = RejectedRows::new(1000);
            for offset in order {
                rejected.push(row(offset));
            }
            rejected.append(RejectedRows::new(1000));
            assert_eq!(rejected.by_code["quote-unclosed"], 50);
            rejected.rows.iter().map(|row| row.offset).collect::<Vec<_>>()
        };
        assert_eq!(offsets((0..50).collect()), [0, 1, 2]);
        assert_eq!(offsets((0..50).rev().collect()), [0, 1, 2]);
    }

    #[test]
    fn drops_short_row_after_dropped_long_row() {
        let kept = |trim_between: bool| {
            let mut rejected = RejectedRows::new(1000);
            for (offset, length) in [(0, 100), (1, 100), (2, 900), (3, 10)] {
                rejected.push(RejectedRow { row: "x".repeat(length), ..row(offset) });
                if trim_between {
                    rejected.append(RejectedRows::new(1000));
                }
            }
            rejected.append(RejectedRows::new(1000));
            rejected.rows.iter().map(|row| row.offset).collect::<Vec<_>>()
        };
        assert_eq!((kept(false), kept(true)), (vec![0, 1], vec![0, 1]));
    }

    #[test]
    fn columns_are_counted_in_characters() {
        assert_eq!(column("а,б\nҚазақ,x".as_bytes(), "а,б\nҚазақ,".len()), 7);
        assert_eq!(column(b"x", 0), 1);
    }
}
