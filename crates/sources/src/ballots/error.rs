//! Errors that abort a count. A row that cannot be counted is set aside and is not an error.

use std::io;

use saylau_i18n::message::{Message, ToMessage, msg};

/// An error that aborts a count.
#[derive(Debug, thiserror::Error)]
#[error("{}", self.to_message())]
#[non_exhaustive]
pub enum Error {
    /// An input could not be opened or read.
    Read {
        /// The name of the input.
        input: String,
        /// The underlying I/O error.
        source: io::Error,
    },
    /// A temporary file could not be created, written or read.
    Scratch(#[source] io::Error),
    /// A row exceeds the length limit, usually because of an unclosed quote.
    RowTooLong {
        /// The name of the input.
        input: String,
        /// The line the row starts on.
        line: u64,
        /// The maximum length of a row in bytes.
        limit: usize,
    },
    /// The inputs contain too many distinct rows to group.
    TooManyGroups {
        /// The maximum number of groups.
        limit: usize,
    },
    /// The rows that must be examined individually exceed the memory limit.
    TooManyPicked {
        /// The name of the first input that contains such a row.
        input: String,
    },
    /// An input changed while it was being read.
    Changed {
        /// The name of the input.
        input: String,
    },
}

impl ToMessage for Error {
    fn to_message(&self) -> Message {
        match self {
            Self::Read { input, source } => msg!("input-read-failed", input, source),
            Self::Scratch(error) => msg!("temporary-file-failed", error),
            Self::RowTooLong { input, line, limit } => msg!("input-row-too-long", input, line, limit),
            Self::TooManyGroups { limit } => msg!("too-many-distinct-rows", limit),
            Self::TooManyPicked { input } => msg!("too-many-row-errors", input),
            Self::Changed { input } => msg!("input-changed-during-count", input),
        }
    }
}
