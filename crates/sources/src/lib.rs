//! Reads tables from text in any encoding, compressed files, archives and workbooks. Each cell keeps its line and
//! column, so that an [`error::Error`] can show where it is. Begin with [`folder::Folder`], which opens files only
//! inside an election's folder, and [`sheet::Sheet`], which reads their rows.
//!
//! This crate is internal to Saylau. Use `saylau-ingest`, `saylau-tally` and `saylau-report`, or `saylau`.
//!
//! ```
//! use saylau_sources::folder::Bytes;
//! use saylau_sources::sheet::{Shape, Sheet};
//!
//! let bytes = Bytes { path: "p.csv".to_owned(), content: b"station,votes\n17,412\n".to_vec(), ..Bytes::default() };
//! let mut sheet = Sheet::open(&bytes, Shape { delimiter: b',', header_rows: 1 })?;
//! let votes = sheet.named("votes")?.expect("there is such a column");
//! let row = sheet.next_row()?.expect("there is a row");
//! assert_eq!((row.cell(votes), row.place.line), (&b"412"[..], 2));
//! # Ok::<(), saylau_sources::error::Error>(())
//! ```

pub mod alike;
pub mod ballots;
pub mod blocks;
pub mod cells;
pub mod coded;
pub mod column_name;
pub mod early_copy;
pub mod elements;
pub mod error;
pub mod excerpt;
mod file_version;
pub mod folder;
pub mod form;
mod header_elsewhere;
pub mod input;
pub mod natural;
pub mod nearest;
pub mod opening;
pub mod reason;
pub mod records;
pub mod reshaped;
pub mod row_rules;
mod shared;
pub mod sheet;
pub mod stop;
pub mod titles;
mod toml_error;
pub mod toml_text;
pub mod values;
pub mod width;

use std::sync::{Mutex, MutexGuard, PoisonError};

/// Locks a mutex, even if a thread panicked while holding it.
fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
