//! A reader that tracks its line and column, and keeps the current line for error messages.
//!
//! The JSON and XML parsers stream their input and report no position that a user could look up, so the bytes are
//! tracked as they are consumed.

use std::io::{self, BufRead, BufReader, Read};

use saylau_sources::error::Location;
use saylau_sources::sheet::BYTE_ORDER_MARK;

/// The most bytes of the current line that are kept for error messages.
const MAX_LINE_BYTES: usize = 64 << 10;

/// A position in a text file.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Position {
    /// The zero-based byte offset.
    pub offset: u64,
    /// The one-based line number.
    pub line: u64,
    /// The one-based column, in characters.
    pub column: u64,
}

/// The position state that a [`TrackingReader`] updates as bytes are consumed.
#[derive(Default)]
struct TrackedState {
    /// The offset just after the last byte read, with the line and column of the last character.
    at: Position,
    /// The position of the last `<`.
    tag: Position,
    /// The current line so far, up to [`MAX_LINE_BYTES`].
    line: Vec<u8>,
}

impl TrackedState {
    /// Advances the position over `bytes` and records the last `<` among them.
    fn track(&mut self, bytes: &[u8]) {
        if let Some(at) = memchr::memrchr(b'<', bytes) {
            self.advance(&bytes[..=at]);
            self.tag = Position { offset: self.at.offset - 1, ..self.at };
            self.advance(&bytes[at + 1..]);
        } else {
            self.advance(bytes);
        }
    }

    /// Advances the offset, line and column over `bytes`, and updates the text of the current line.
    fn advance(&mut self, bytes: &[u8]) {
        self.at.offset += bytes.len() as u64;
        let mut rest = bytes;
        if let Some(end) = memchr::memrchr(b'\n', bytes) {
            self.at.line += memchr::memchr_iter(b'\n', bytes).count() as u64;
            self.at.column = 0;
            self.line.clear();
            rest = &bytes[end + 1..];
        }
        // UTF-8 continuation bytes do not start a new column.
        self.at.column += rest.iter().filter(|byte| **byte & 0xc0 != 0x80).count() as u64;
        let room = MAX_LINE_BYTES.saturating_sub(self.line.len());
        self.line.extend_from_slice(&rest[..rest.len().min(room)]);
    }
}

/// A buffered reader that tracks the position of the bytes consumed.
pub(crate) struct TrackingReader<R> {
    inner: BufReader<R>,
    state: TrackedState,
}

impl<R: Read> TrackingReader<R> {
    /// Wraps `inner`, skipping a UTF-8 byte order mark.
    pub(crate) fn new(inner: R) -> io::Result<Self> {
        let mut reader = Self { inner: BufReader::with_capacity(1 << 16, inner), state: TrackedState::default() };
        reader.state.at.line = 1;
        if reader.inner.fill_buf()?.starts_with(BYTE_ORDER_MARK) {
            reader.inner.consume(BYTE_ORDER_MARK.len());
        }
        Ok(reader)
    }

    /// The position of the last character read.
    pub(crate) fn last(&self) -> Position {
        let at = self.state.at;
        Position { offset: at.offset.saturating_sub(1), ..at }
    }

    /// The position of the last `<` read, which is the start of the latest XML tag.
    pub(crate) fn tag(&self) -> Position {
        self.state.tag
    }

    /// An error location that points at the last character read, with the text of its line.
    pub(crate) fn spot(&self) -> Location {
        let text = String::from_utf8_lossy(&self.state.line).into_owned();
        let end = text.len();
        let start = text.char_indices().next_back().map_or(0, |(at, _)| at);
        let mut spot = Location::in_text(&text, start..end);
        spot.line = usize::try_from(self.state.at.line.max(1)).unwrap_or(usize::MAX);
        spot
    }

    /// Skips whitespace and peeks at the next byte; `None` at the end of the input.
    pub(crate) fn first_byte(&mut self) -> io::Result<Option<u8>> {
        loop {
            let bytes = self.fill_buf()?;
            if bytes.is_empty() {
                return Ok(None);
            }
            let spaces = bytes.iter().take_while(|byte| byte.is_ascii_whitespace()).count();
            let first = bytes.get(spaces).copied();
            self.consume(spaces);
            if first.is_some() {
                return Ok(first);
            }
        }
    }
}

impl<R: Read> BufRead for TrackingReader<R> {
    fn fill_buf(&mut self) -> io::Result<&[u8]> {
        self.inner.fill_buf()
    }

    fn consume(&mut self, amount: usize) {
        let bytes = self.inner.buffer();
        self.state.track(&bytes[..amount.min(bytes.len())]);
        self.inner.consume(amount);
    }
}

impl<R: Read> Read for TrackingReader<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let amount = self.fill_buf()?.read(buffer)?;
        self.consume(amount);
        Ok(amount)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn places_are_counted_in_lines_and_characters() {
        let mut reader = TrackingReader::new("\u{feff}бір\n<екі".as_bytes()).unwrap();
        let mut byte = [0];
        while reader.last().line < 2 || reader.last().column < 2 {
            reader.read_exact(&mut byte).unwrap();
        }
        assert_eq!(reader.tag(), Position { offset: 7, line: 2, column: 1 });
        assert_eq!((reader.spot().line, reader.spot().column()), (2, 2));
        reader.read_to_end(&mut Vec::new()).unwrap();
        assert_eq!(reader.last().column, 4);
    }
}
