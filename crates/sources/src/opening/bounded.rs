//! Limits the decompressed size of a file, so that a small file cannot exhaust memory or time.

use std::io::{self, Read};

use super::failure::stream_error;
use crate::error::{Error, ErrorKind};
use saylau_i18n::message::{Message, msg};

/// The remedy for a file that exceeds the size limit.
const HELP: Message = msg!("hint-max-bytes");

/// A reader that fails once it exceeds a size limit.
pub(super) struct Bounded<R> {
    inner: R,
    most: u64,
    left: u64,
}

impl<R> Bounded<R> {
    /// Creates a reader that yields at most `most` bytes.
    pub(super) fn new(inner: R, most: u64) -> Self {
        Self { inner, most, left: most }
    }
}

impl<R: Read> Read for Bounded<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let read = self.inner.read(buffer)?;
        self.left = self.left.checked_sub(read as u64).ok_or_else(|| limit_exceeded(self.most))?;
        Ok(read)
    }
}

/// Returns the error for a stream that exceeds its limit.
pub(super) fn limit_exceeded(most: u64) -> io::Error {
    stream_error(ErrorKind::TooLarge, message(most), HELP)
}

/// Returns the error for a stream with an endless row.
pub(crate) fn row_too_long() -> io::Error {
    let message = msg!("row-too-long", limit = super::MAX_TEXT_BYTES);
    stream_error(ErrorKind::TooLarge, message, msg!("hint-close-quote"))
}

fn message(most: u64) -> Message {
    msg!("file-too-large", most)
}

/// Returns the error for a file that exceeds its limit.
pub(crate) fn too_large(name: &str, most: u64) -> Error {
    Error::new(ErrorKind::TooLarge, name, message(most)).help(HELP)
}

#[cfg(test)]
mod tests {

    use saylau_testing::Like;

    use super::*;

    #[test]
    fn limit_is_exact() {
        let read = |most| Bounded::new(&b"12345"[..], most).read_to_end(&mut Vec::new());
        assert_eq!(read(5).unwrap(), 5);
        assert!(read(4).unwrap_err().to_string().contains_like("@file-too-large(most=4)"));
    }
}
