//! Carries a stream error inside [`std::io::Error`] up to the code that knows the file name.

use std::io::{self, Read};

use crate::error::{Error, ErrorKind};
use crate::folder::cannot_read;
use saylau_i18n::message::{Message, msg};

/// An error in a stream.
#[derive(Debug, thiserror::Error)]
#[error("{message}")]
struct Failure {
    kind: ErrorKind,
    message: Message,
    help: Message,
}

/// Creates an I/O error that [`explain`] converts to an [`Error`] with this kind, message and remedy.
pub(super) fn stream_error(kind: ErrorKind, message: Message, help: Message) -> io::Error {
    io::Error::other(Failure { kind, message, help })
}

/// Converts a stream's I/O error into an error about the named file.
pub fn explain(name: &str, error: io::Error) -> Error {
    error.downcast::<Error>().unwrap_or_else(|error| match error.downcast() {
        Ok(Failure { kind, message, help }) => Error::new(kind, name, message).help(help),
        Err(error) => cannot_read(name, &error),
    })
}

/// A decompressor whose errors name the compression format.
pub(super) struct Unpacking<R> {
    inner: R,
    what: &'static str,
}

impl<R> Unpacking<R> {
    /// Wraps `inner`, which decompresses the format `what`.
    pub(super) fn new(inner: R, what: &'static str) -> Self {
        Self { inner, what }
    }
}

impl<R: Read> Read for Unpacking<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        self.inner.read(buffer).map_err(|error| {
            let is_ours = error.get_ref().is_some_and(<dyn std::error::Error + Send + Sync>::is::<Failure>);
            // An OS error concerns the file, not the compressed data.
            if is_ours || error.raw_os_error().is_some() || error.kind() == io::ErrorKind::Interrupted {
                return error;
            }
            let message = match error.kind() {
                io::ErrorKind::UnexpectedEof => msg!("data-truncated", what = self.what),
                _ => msg!("data-damaged", what = self.what, error),
            };
            stream_error(ErrorKind::Broken, message, msg!("hint-get-file-again"))
        })
    }
}
