//! The error type of the generator.

use std::io;
use std::path::PathBuf;

use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_tally::count::Overflow;
use saylau_tally::text::{Id, IdError};

/// An error generating a rehearsal.
#[derive(Debug, thiserror::Error)]
#[error("{}", self.to_message())]
pub(crate) enum GenerateError {
    /// A file or folder could not be written.
    Write { path: PathBuf, error: io::Error },
    /// The contest has valid but uncounted ballots, which a ballot file cannot represent.
    NotCounted { contest: Id, ballots: u64 },
    /// The settings do not fit each other or the election.
    Invalid(#[from] Message),
    /// A figure does not fit in a `u64`.
    #[error(transparent)]
    Overflow(#[from] Overflow),
    /// A generated identifier is invalid.
    #[error(transparent)]
    Id(#[from] IdError),
}

impl ToMessage for GenerateError {
    fn to_message(&self) -> Message {
        match self {
            Self::Write { path, error } => msg!("generate-write-failed", path = path.display(), error),
            Self::NotCounted { contest, ballots } => msg!("generate-uncounted-ballots", contest, ballots),
            Self::Invalid(message) => message.clone(),
            Self::Overflow(error) => error.to_message(),
            Self::Id(error) => error.to_message(),
        }
    }
}
