//! How the rows that are looked at lie in a file: as they stand, on their side, or as cast vote records.

use saylau_cvr::System;
use saylau_cvr::describe::FileContest;

/// How the rows that were looked at lie in the file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum Form {
    /// As they stand.
    #[default]
    Rows,
    /// Each is a column of the file, a station's.
    Columns(Turned),
    /// Each is a cast vote record, a ballot with all contests on it.
    Records {
        /// The voting system that wrote it.
        system: System,
        /// The contests, in the order of the file.
        contests: Vec<FileContest>,
    },
}

/// Where the stations of a table on its side stand.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Turned {
    /// The position of the column that names the lines, 1 for the first.
    pub line: usize,
    /// The position of the first station's column, where totals stand before it.
    pub first_station: Option<usize>,
    /// The position of the last station's column; absent where it is the last column of the file.
    pub last_station: Option<usize>,
    /// The positions of the lines in which an empty cell has the value of the one to its left.
    pub merged: Vec<usize>,
}

impl Form {
    /// The contests of cast vote records; empty for anything else.
    pub fn contests(&self) -> &[FileContest] {
        match self {
            Self::Records { contests, .. } => contests,
            Self::Rows | Self::Columns(_) => &[],
        }
    }
}
