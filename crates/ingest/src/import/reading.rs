//! How the files were read, for the user to review.

use saylau_tally::message::Message;

use super::Role;

/// How the files were read.
#[derive(Clone, Debug, Default)]
pub struct Reading {
    /// One entry for each set of files with the same columns.
    pub tables: Vec<TableReading>,
    /// Further facts, such as which rows were left out or which profile was used.
    pub notes: Vec<Message>,
}

/// What a row of a table holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shape {
    /// One ballot, or one mark of a ballot.
    Ballots,
    /// The votes of one choice.
    Long,
    /// The votes of all choices in one place.
    Wide,
}

/// How files with the same columns were read.
#[derive(Clone, Debug)]
pub struct TableReading {
    /// The files or sheets, as messages name them.
    pub files: Vec<String>,
    /// The sheet of the first file, if it is a workbook.
    pub sheet: Option<String>,
    /// All visible sheets of that workbook.
    pub sheets: Vec<String>,
    /// The separator of cells.
    pub delimiter: u8,
    /// The encoding, unless it is UTF-8.
    pub encoding: Option<String>,
    /// The first and last line of the header, if there is one.
    pub header: Option<(u64, u64)>,
    /// What a row holds; `None` if that is a question.
    pub shape: Option<Shape>,
    /// Whether the rows shown are the columns of the file.
    pub is_turned: bool,
    /// The columns.
    pub columns: Vec<ColumnReading>,
    /// The first rows of the first file, and its last uncounted ones.
    pub rows: Vec<RowReading>,
}

/// A column with its role.
#[derive(Clone, Debug)]
pub struct ColumnReading {
    /// The position, from 1.
    pub position: usize,
    /// The header; empty if there is none.
    pub header: String,
    /// The role; `None` if the column is not used and nobody said so.
    pub role: Option<Role>,
    /// Whether the role comes from the dictionary or the figures, rather than from an option, a documented header or
    /// the ballot paper.
    pub is_inferred: bool,
    /// The first distinct values. Empty if they may identify a voter.
    pub samples: Vec<String>,
}

/// A row with what it was taken for.
#[derive(Clone, Debug)]
pub struct RowReading {
    /// The line in its file.
    pub line: u64,
    /// `counted`, `total`, `note` or `left-out`.
    pub taken_for: &'static str,
    /// A cell for each column.
    pub cells: Vec<String>,
}

impl Reading {
    /// Returns the whole reading: each column with its role and samples, the options that state it, and the notes.
    pub fn lines(&self) -> Vec<Message> {
        todo!()
    }

    /// Returns the short form: the inferred columns, the unused ones, and the notes.
    pub fn summary(&self) -> Vec<Message> {
        todo!()
    }
}
