//! Splits an input into blocks of complete rows.
//!
//! A block ends after its last unquoted line feed, and the remainder is carried over to the next block. Blocks are
//! split in order and quotes are tracked, so it is always known whether a line feed is quoted. Rows therefore never
//! have to be read again, and the bytes that are counted are the bytes that are hashed.

use std::ops::Range;

use crate::cells::row_endings;

use super::error::Error;
use super::pass::Pass;
use super::records::next_record;
use super::scanner::{Carry, Instructions, Span, WORD, index};
use super::source::{HEADROOM, RawBlock};
use super::view::PAD;

/// The padding before a block, for wide loads that end at the end of a cell.
pub(super) const FRONT_PADDING: usize = 64;

/// The maximum length of a row in bytes.
pub(super) const ROW_LIMIT: usize = 16 * 1024 * 1024;

/// A buffer of complete rows.
pub(super) struct Block {
    pub input: usize,
    /// The zero-based index of the block in its input.
    pub index: usize,
    /// The bytes, with [`FRONT_PADDING`] bytes of padding before them and [`PAD`] after them.
    pub data: Vec<u8>,
    /// The range of `data` that was read for this block. Any text before it was carried over from the previous block.
    pub read: Range<usize>,
    /// The offset of `read` in the input.
    pub offset: u64,
    /// The start of the block's text, which is always at the start of a line or after a lone carriage return.
    pub text: usize,
    /// The range of the data rows.
    pub rows: Range<usize>,
}

/// Splits one input into blocks.
pub(super) struct BlockReader {
    name: String,
    input: usize,
    delimiter: u8,
    instructions: Instructions,
    headers_left: u64,
    /// The bytes that the input must start with. Empty if unknown.
    expected_prefix: Vec<u8>,
    /// The number of blocks produced so far, including those without a complete row.
    pub blocks: usize,
    next_index: usize,
    carried: Vec<u8>,
    too_long: bool,
    pub bytes: u64,
}

impl BlockReader {
    /// Creates a reader for the input with this index.
    pub(super) fn new(pass: &Pass, input: usize) -> Self {
        let (delimiter, headers_left) = pass.formats[input];
        Self {
            name: pass.inputs[input].name.clone(),
            input,
            delimiter,
            instructions: pass.instructions,
            headers_left,
            expected_prefix: pass.inputs[input].prefix.clone(),
            blocks: 0,
            next_index: 0,
            carried: Vec::new(),
            too_long: false,
            bytes: 0,
        }
    }

    /// Builds the next block from the bytes just read. `last` is `true` at the end of the input. The block may contain
    /// no rows.
    pub(super) fn next_block(&mut self, raw: RawBlock, last: bool) -> Result<Block, Error> {
        if self.too_long {
            // `line` holds the input index until the preceding blocks have been counted.
            return Err(Error::RowTooLong { input: self.name.clone(), line: self.input as u64, limit: ROW_LIMIT });
        }
        let RawBlock { mut data, read, quoted } = raw;
        if self.blocks == 0 {
            let prefix_len = self.expected_prefix.len().min(read);
            if data[HEADROOM..HEADROOM + prefix_len] != self.expected_prefix[..prefix_len]
                || last && read < self.expected_prefix.len()
            {
                return Err(Error::Changed { input: self.name.clone() });
            }
        }
        let mut start = HEADROOM;
        if self.carried.len() + FRONT_PADDING > HEADROOM {
            // The remainder of a long row does not fit in the headroom.
            start = FRONT_PADDING + self.carried.len();
            if data.len() < start + read + PAD {
                data.resize(start + read + PAD, 0);
            }
            data.copy_within(HEADROOM..HEADROOM + read + WORD, start);
        }
        let (from, end) = (start - self.carried.len(), start + read);
        data[from..start].copy_from_slice(&self.carried);
        self.blocks += 1;
        self.bytes += read as u64;
        let mut text = from;
        if self.next_index == 0 && data[from..end].starts_with(b"\xef\xbb\xbf") {
            text += 3;
        }
        // If the block is shorter than a byte order mark, carry it over.
        let rows_end = if last {
            end
        } else if self.next_index == 0 && end - from < 3 {
            from
        } else if quoted || memchr::memchr(b'"', &self.carried).is_some() {
            self.find_rows_end_simd(&data, text, end)
                .unwrap_or_else(|| find_rows_end_scalar(&data, text, end, self.delimiter))
        } else {
            last_line_end(&data, text, end).unwrap_or(text)
        };
        self.carried.clear();
        self.carried.extend_from_slice(&data[rows_end..end]);
        let row_start = if rows_end > text { self.skip_headers(&data, text, rows_end) } else { rows_end };
        self.too_long = self.carried.len() > ROW_LIMIT;
        let block = Block {
            input: self.input,
            index: self.next_index,
            data,
            read: start..end,
            offset: self.bytes - read as u64,
            text: text.min(rows_end),
            rows: row_start..rows_end,
        };
        // A block without a complete row does not advance the index, so the byte order mark is checked for again.
        if rows_end > from {
            self.next_index += 1;
        }
        Ok(block)
    }

    /// Finds the end of the last complete row with the SIMD scanner. Returns `None` on a stray quote or a lone carriage
    /// return.
    fn find_rows_end_simd(&self, data: &[u8], from: usize, end: usize) -> Option<usize> {
        const WINDOW: usize = 4096;
        let mut positions = vec![0; WINDOW + WORD];
        let (mut carry, mut rows_end, mut at) = (Carry::RECORD, from, from);
        while at < end {
            let to = end.min(at + WINDOW);
            let found = index(
                self.instructions,
                data,
                Span { from: at, to, origin: at },
                self.delimiter,
                &mut carry,
                &mut positions,
            );
            if found.stray_quote || found.lone_cr {
                return None;
            }
            let mut ends = positions[..found.separators].iter().rev().map(|position| at + usize::from(*position));
            if let Some(feed) = ends.find(|position| data[*position] == b'\n') {
                rows_end = feed + 1;
            }
            at = to;
        }
        Some(rows_end)
    }

    /// Skips the header rows at the start of the input. Any that remain are skipped in the next block.
    fn skip_headers(&mut self, data: &[u8], from: usize, end: usize) -> usize {
        let mut at = from;
        let mut cells = Vec::new();
        while self.headers_left > 0 && at < end {
            match next_record(data, at, end, self.delimiter, &mut cells) {
                Some(record) => {
                    at = record.next;
                    self.headers_left -= 1;
                }
                None => at = end,
            }
        }
        at
    }
}

/// Returns the offset after the last line ending. A carriage return counts only if there is no line feed, and never as
/// the last byte, because a line feed may follow it.
fn last_line_end(data: &[u8], from: usize, end: usize) -> Option<usize> {
    let text = &data[from..end];
    let found = memchr::memrchr(b'\n', text).or_else(|| memchr::memrchr(b'\r', &text[..text.len().saturating_sub(1)]));
    found.map(|at| from + at + 1)
}

/// Finds the end of the last complete row with `csv-core`. A carriage return is never the last byte, because a line feed
/// may follow it.
fn find_rows_end_scalar(data: &[u8], from: usize, end: usize, delimiter: u8) -> usize {
    let endings = row_endings(&data[from..end], delimiter).map(|at| from + at);
    endings.filter(|at| data[*at] == b'\n' || at + 1 < end).last().map_or(from, |at| at + 1)
}
