//! How the data of a file is arranged: in rows, transposed, or as cast vote records.

use saylau_cvr::System;
use saylau_cvr::describe::FileContest;

/// How the inspected records are arranged in the file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum Form {
    /// Each record is a row of the file.
    #[default]
    Rows,
    /// The table is transposed: each station is a column of the file.
    Columns(Turned),
    /// Each record is a cast vote record: one ballot with all its contests.
    Records {
        /// The voting system that wrote it.
        system: System,
        /// The contests, in the order of the file.
        contests: Vec<FileContest>,
    },
}

/// The layout of a transposed table, which has a column for each station.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Turned {
    /// The 1-based position of the column that holds the row labels.
    pub line: usize,
    /// The position of the first station's column, if totals come before it.
    pub first_station: Option<usize>,
    /// The position of the last station's column; absent where it is the last column of the file.
    pub last_station: Option<usize>,
    /// The positions of the rows with merged cells, where an empty cell takes the value to its left.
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
