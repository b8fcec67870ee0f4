//! The explanation of how files are read, as values that each program shows in its own way.

pub mod summary;

use std::collections::{BTreeMap, BTreeSet};

use saylau_statement::Role;
use saylau_tally::message::Message;

use crate::ask::{Answer, Ledger, Remark};
use crate::shown::summary::ColumnSummary;

/// The explanation, for the user, of how files are read.
#[derive(Clone, Default)]
pub struct Shown {
    /// The full explanation, line by line.
    pub lines: Vec<Message>,
    /// The columns of all files.
    pub columns: Vec<ShownColumn>,
    /// The rows of each table of totals, keyed by the index of its first column.
    pub rows: BTreeMap<usize, ShownRows>,
    /// Notes on input that the election does not use, other than questions and warnings.
    pub loose_ends: Vec<Message>,
    /// The warnings and notes that name options.
    pub offers: Vec<Remark>,
    /// What `--strict` does not allow, each with the options that state it.
    pub unsettled: Vec<Answer>,
    /// The headers of the unused columns that have a line of their own.
    pub noted_columns: Vec<String>,
    /// The summary of each table that has a short form, keyed by the index of its first line.
    pub tables: BTreeMap<usize, ColumnSummary>,
    /// The indices of the lines that the short form has only if a column was guessed.
    pub evidence: BTreeSet<usize>,
    /// The indices of the lines that the short form omits.
    pub details: BTreeSet<usize>,
}

impl Shown {
    pub fn append(&mut self, other: Self) {
        let before = self.lines.len();
        self.tables.extend(other.tables.into_iter().map(|(at, table)| (before + at, table)));
        self.details.extend(other.details.into_iter().map(|at| before + at));
        self.evidence.extend(other.evidence.into_iter().map(|at| before + at));
        self.lines.extend(other.lines);
        self.rows.extend(other.rows.into_iter().map(|(at, rows)| (self.columns.len() + at, rows)));
        self.columns.extend(other.columns);
        self.loose_ends.extend(other.loose_ends);
        self.offers.extend(other.offers);
        self.unsettled.extend(other.unsettled);
        self.noted_columns.extend(other.noted_columns);
    }

    pub fn add_loose_ends(&mut self, ledger: &Ledger) {
        self.lines.extend(ledger.lines());
        self.loose_ends.extend(ledger.lines());
        self.offers.extend(ledger.offers());
        self.unsettled.extend_from_slice(ledger.unsettled());
        self.noted_columns.extend_from_slice(&ledger.noted_columns);
        for column in &mut self.columns {
            column.is_guessed |= ledger.has_guessed(column.position - 1, &column.header);
        }
    }
}

/// A column of a file with its role.
#[derive(Clone, Debug)]
pub struct ShownColumn {
    /// The first file that has the column.
    pub file: String,
    /// The column's 1-based position.
    pub position: usize,
    /// The column's header; empty if it has none.
    pub header: String,
    /// The column's role; `None` if the file has no reading.
    pub role: Option<Role>,
    /// Example values, omitted if they identify voters.
    pub examples: Vec<String>,
    /// Whether nothing states its role.
    pub is_guessed: bool,
}

impl ShownColumn {
    /// The name of the column's role, as `--column` takes it.
    pub fn role_name(&self) -> &'static str {
        self.role.map_or("none", Role::option)
    }
}

/// The first rows of a table, and its last uncounted ones.
#[derive(Clone, Debug)]
pub struct ShownRows {
    /// The sheet, if the table is in a workbook.
    pub sheet: Option<String>,
    /// Whether the rows are the columns of the file.
    pub is_turned: bool,
    /// The rows, in the order of the files.
    pub rows: Vec<ShownRow>,
    /// How many rows are not among them.
    pub more: usize,
}

/// A row with what it was taken for.
#[derive(Clone, Debug)]
pub struct ShownRow {
    /// Its file.
    pub file: String,
    /// Its line in that file.
    pub line: u64,
    /// `counted`, `total`, `note`, `unread` or `left-out`.
    pub taken_for: &'static str,
    /// The name of its station; empty if it has none.
    pub station: String,
    /// A cell for each column.
    pub cells: Vec<String>,
}
