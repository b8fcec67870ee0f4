use saylau_sheets::error::Error;
use saylau_sheets::input::InputPath;

use super::{ImportError, ReadOptions};

/// A small table beside the votes, such as a list of candidates or voters.
pub struct SideTable {
    /// The filled rows from the header on, each with its line. All have the same width, and cells are trimmed.
    pub rows: Vec<(u64, Vec<String>)>,
    /// Whether the first row is a header.
    pub has_header: bool,
    /// The first cell above the header, if any.
    pub title: Option<String>,
    /// How many filled rows stand above the header.
    pub skip_rows: u64,
    /// How the file is opened: its separator, encoding and sheet.
    pub opening: saylau_sheets::opening::Wanted,
}

/// Reads a whole table, finding its separator and header as for files of votes.
///
/// # Errors
///
/// Returns an error if the file cannot be read, is no table, or has a row of another width.
pub fn side_table(path: &InputPath, encoding: Option<&str>) -> Result<SideTable, ImportError> {
    todo!()
}
