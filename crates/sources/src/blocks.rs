//! Reads a long text in blocks of whole rows, to bound memory use.

use std::io::{self, Read};

use crate::cells::row_endings;
use crate::opening::{MAX_TEXT_BYTES, row_too_long};
use crate::sheet::BYTE_ORDER_MARK;

/// A reader of blocks of whole rows.
pub struct Blocks<R> {
    text: R,
    delimiter: u8,
    /// The start of the next block.
    rest: Vec<u8>,
}

impl<R: Read> Blocks<R> {
    /// Creates a reader for text with this delimiter.
    pub fn new(text: R, delimiter: u8) -> Self {
        Self { text, delimiter, rest: Vec::new() }
    }

    /// Returns the buffered text after the last block.
    pub fn rest(self) -> impl Read {
        io::Cursor::new(self.rest).chain(self.text)
    }

    /// Fills `block` with about `bytes` of rows, and at least one row. `block` is empty at the end of the text.
    pub fn read(&mut self, block: &mut Vec<u8>, bytes: usize) -> io::Result<()> {
        block.clear();
        block.append(&mut self.rest);
        loop {
            // Double the read size each time, because a row may be arbitrarily long.
            let wanted = bytes.max(block.len());
            block.reserve(wanted);
            if (&mut self.text).take(wanted as u64).read_to_end(block)? < wanted {
                return Ok(());
            }
            if let Some(end) = end_of_rows(block, self.delimiter) {
                self.rest.extend(block.drain(end..));
                return Ok(());
            }
            if block.len() as u64 >= MAX_TEXT_BYTES {
                return Err(row_too_long());
            }
        }
    }
}

/// Returns the offset after the last line ending that is outside quotes.
fn end_of_rows(text: &[u8], delimiter: u8) -> Option<usize> {
    let first = if text.starts_with(BYTE_ORDER_MARK) { BYTE_ORDER_MARK.len() } else { 0 };
    let last = match memchr::memchr(b'"', text) {
        None => memchr::memrchr(b'\n', text),
        Some(_) => row_endings(&text[first..], delimiter).map(|at| first + at).filter(|at| text[*at] == b'\n').last(),
    };
    last.map(|at| at + 1)
}
