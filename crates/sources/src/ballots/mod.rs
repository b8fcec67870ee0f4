//! The ballot engine: a multi-threaded pass over CSV files with one ballot per row.
//!
//! The pass [groups](groups::group) equal rows without interpreting them, finds duplicate ballot numbers and computes
//! each file's digest. The importer's checks and the count then read one row for each group.
//!
//! # CSV syntax
//!
//! Parsing follows RFC 4180 and the `csv` crate. Quoted cells may contain delimiters, line endings and doubled quotes.
//! A row ends with LF, CRLF, CR or the end of the file. Empty lines and a byte order mark are skipped.
//!
//! # Memory
//!
//! Each thread holds a few blocks and its groups. Memory is also needed for the picked rows (up to
//! [`Settings::set_aside_limit`]) and the ballot numbers (see [`Settings::memory_limit`]). If the numbers are
//! unordered, each thread uses an additional 272 bytes per range of 65,536 numbers that it buffers, up to 17 MiB.
//!
//! # Modules
//!
//! - `source` reads the inputs and `blocks` splits them at row boundaries. `schedule` and `pipeline` distribute the
//!   work.
//! - `scanner` finds line endings and separators with SIMD instructions.
//! - `groups` counts equal rows, and `numbers` finds duplicate ballot numbers.
//! - `lines` and `seen` expose the scanner and the duplicate check to other readers.

#![warn(clippy::missing_errors_doc)]
#![expect(clippy::inline_always, reason = "the hot loops need it, also to use their callers' target features")]

mod bitmap;
mod blocks;
mod duplicates;
mod error;
pub mod groups;
mod hashed;
pub mod limit;
pub mod lines;
mod numbers;
mod page_buffers;
mod pass;
mod pipeline;
mod records;
mod scanner;
mod schedule;
pub mod seen;
mod settings;
mod source;
mod view;

use std::fs::File;

pub(crate) use self::scanner::prefetch;
pub use error::Error;
pub use settings::{Content, Input, Open, SEEN, Scanner, Settings};

/// Creates an unnamed temporary file.
fn scratch_file() -> Result<File, Error> {
    // Browsers have no temporary directory, and asking for its path would panic.
    if cfg!(all(target_family = "wasm", target_os = "unknown")) {
        return Err(Error::Scratch(std::io::ErrorKind::Unsupported.into()));
    }
    tempfile::tempfile().map_err(Error::Scratch)
}
