//! Errors that abort a count. A row that cannot be counted is set aside and is not an error.

use std::io;

use saylau_i18n::message::ToMessage;

/// An error that aborts a count.
#[derive(Debug, ToMessage, thiserror::Error)]
#[non_exhaustive]
pub enum Error {
    /// An input could not be opened or read.
    #[error("cannot read `{input}`: {source}")]
    Read {
        /// The name of the input.
        input: String,
        /// The underlying I/O error.
        source: io::Error,
    },
    /// A temporary file could not be created, written or read.
    #[error("cannot use a temporary file: {0}")]
    Scratch(#[source] io::Error),
    /// A row exceeds the length limit, usually because of an unclosed quote.
    #[error("`{input}` line {line}: a row is longer than {limit} bytes; check for an unclosed quote")]
    RowTooLong {
        /// The name of the input.
        input: String,
        /// The line the row starts on.
        line: u64,
        /// The maximum length of a row in bytes.
        limit: usize,
    },
    /// The inputs contain too many distinct rows to group.
    #[error("there are more than {limit} distinct rows; one of the columns being read differs in nearly every row")]
    TooManyGroups {
        /// The maximum number of groups.
        limit: usize,
    },
    /// The rows that must be examined individually exceed the memory limit.
    #[error("too many rows with duplicate numbers or errors to list them all; the first are in `{input}`")]
    TooManyPicked {
        /// The name of the first input that contains such a row.
        input: String,
    },
    /// An input changed while it was being read.
    #[error("`{input}` changed while it was being counted; try again when it is no longer being written to")]
    Changed {
        /// The name of the input.
        input: String,
    },
}
