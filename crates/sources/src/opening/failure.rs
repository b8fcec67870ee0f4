//! Carries a stream error inside [`std::io::Error`] up to the code that knows the file name.

use std::fmt;
use std::io::{self, Read};

use crate::error::{Error, ErrorKind};
use crate::folder::cannot_read;
use saylau_i18n::message::{Message, msg};

/// An error in a stream.
#[derive(Debug)]
pub(super) struct Failure {
    kind: ErrorKind,
    message: Message,
    help: Option<Message>,
}

impl Failure {
    /// Creates a failure without a location.
    pub(super) fn new(kind: ErrorKind, message: Message) -> Self {
        Self { kind, message, help: None }
    }

    /// Sets the suggested remedy.
    pub(super) fn help(mut self, help: Message) -> Self {
        self.help = Some(help);
        self
    }
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.message.fmt(f)
    }
}

impl std::error::Error for Failure {}

/// Wraps the failure in an I/O error.
pub(super) fn fail(failure: Failure) -> io::Error {
    io::Error::other(failure)
}

/// Converts a stream's I/O error into an error about the named file.
pub fn explain(name: &str, error: io::Error) -> Error {
    let error = match error.downcast::<Error>() {
        Ok(error) => return error,
        Err(error) => error,
    };
    let failure = match error.downcast::<Failure>() {
        Ok(failure) => failure,
        Err(error) => return cannot_read(name, &error),
    };
    let error = Error::new(failure.kind, name, failure.message);
    match failure.help {
        Some(help) => error.help(help),
        None => error,
    }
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
            fail(broken(self.what, &error))
        })
    }
}

/// Returns the error for corrupt compressed data.
pub(super) fn broken(what: &str, error: &io::Error) -> Failure {
    let message = match error.kind() {
        io::ErrorKind::UnexpectedEof => msg!("data-truncated", what),
        _ => msg!("data-damaged", what, error),
    };
    Failure::new(ErrorKind::Broken, message).help(msg!("hint-get-file-again"))
}
