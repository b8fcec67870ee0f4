//! A long text in blocks of whole rows, so that it need not be in memory all at once.

use std::io::{self, Read};

use crate::cells::row_endings;
use crate::opening::{MOST_TEXT, outgrown};
use crate::sheet::BYTE_ORDER_MARK;

/// A text that is read block by block.
pub struct Blocks<R> {
    text: R,
    delimiter: u8,
    /// The beginning of the next block.
    rest: Vec<u8>,
}

impl<R: Read> Blocks<R> {
    /// The blocks of a text with this separator between its cells.
    pub fn new(text: R, delimiter: u8) -> Self {
        Self { text, delimiter, rest: Vec::new() }
    }

    /// The text behind the last block.
    pub fn rest(self) -> impl Read {
        io::Cursor::new(self.rest).chain(self.text)
    }

    /// Fills `block` with the next rows, about `bytes` of them and at least one. It is empty at the end of the text.
    pub fn read(&mut self, block: &mut Vec<u8>, bytes: usize) -> io::Result<()> {
        block.clear();
        block.append(&mut self.rest);
        loop {
            // Twice as much each time, for a row may never end.
            let wanted = bytes.max(block.len());
            block.reserve(wanted);
            if (&mut self.text).take(wanted as u64).read_to_end(block)? < wanted {
                return Ok(());
            }
            if let Some(end) = end_of_rows(block, self.delimiter) {
                self.rest.extend(block.drain(end..));
                return Ok(());
            }
            if block.len() as u64 >= MOST_TEXT {
                return Err(outgrown());
            }
        }
    }
}

/// The byte behind the last line end that stands in no quoted cell.
fn end_of_rows(text: &[u8], delimiter: u8) -> Option<usize> {
    let first = if text.starts_with(BYTE_ORDER_MARK) { BYTE_ORDER_MARK.len() } else { 0 };
    let last = match memchr::memchr(b'"', text) {
        None => memchr::memrchr(b'\n', text),
        Some(_) => row_endings(&text[first..], delimiter).map(|at| first + at).filter(|at| text[*at] == b'\n').last(),
    };
    last.map(|at| at + 1)
}
