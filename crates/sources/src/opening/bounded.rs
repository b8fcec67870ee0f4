//! Limits the decompressed size of a file, so that a small file cannot exhaust memory or time.

use std::io::{self, Read};

use super::failure::{Failure, fail};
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
        let taken = u64::try_from(read).unwrap_or(u64::MAX);
        match self.left.checked_sub(taken) {
            Some(left) => {
                self.left = left;
                Ok(read)
            }
            None => Err(fail(failure(self.most))),
        }
    }
}

/// Returns the failure for a stream that exceeds its limit.
pub(super) fn failure(most: u64) -> Failure {
    Failure::new(ErrorKind::TooLarge, message(most)).help(HELP)
}

/// Returns the failure for a stream with an endless row.
pub(crate) fn row_too_long() -> io::Error {
    let message = msg!("row-too-long", limit = super::MOST_TEXT);
    fail(Failure::new(ErrorKind::TooLarge, message).help(msg!("hint-close-quote")))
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
