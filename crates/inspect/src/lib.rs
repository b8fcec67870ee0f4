//! Works out what undescribed election files contain, drafts an `election.toml` for them, and has the engine of
//! `saylau_ingest` count by that draft.
//!
//! [`tally`](fn@tally) returns the count, [`settled`] the draft, and [`inspect`](fn@inspect) the contents and role of
//! each column; all three use one plan, so they always agree. Begin reading at `plan.rs`, which calls the rest:
//!
//! - `describe` gives each column its role.
//! - `ballots` handles ballots of every kind, and `tables` handles totals, which `stated` reads by their statement
//!   and `saylau_reading` by guessing.
//! - `ledger` collects the input that neither of them uses.
//! - `parts` reads two votes or two rounds separately where necessary.
//! - `amend` writes into the draft what the user supplies besides the votes.
//!
//! ```
//! use saylau_inspect::{DraftChoices, InspectOptions, tally};
//! use saylau_ingest::Options;
//!
//! let files = ["../../fixtures/history/majilis-2004-lists/protocols.csv".into()];
//! let counted = tally(&files, &InspectOptions::default(), &DraftChoices::default(), &Options::default())?;
//! assert_eq!(counted.loaded.counts.len(), 1);
//! # Ok::<(), saylau_inspect::TallyError>(())
//! ```

mod accounts;
mod amend;
#[doc(hidden)]
pub mod ask;
mod attempt;
mod ballots;
mod beginning;
mod copy;
mod describe;
mod draft;
mod export;
mod files;
mod first_rows;
mod forms;
mod given;
mod grade;
mod in_short;
mod inspected;
mod law;
mod ledger;
mod members;
mod near;
mod open;
mod originals;
mod parts;
mod places;
mod plan;
mod profiles;
mod questions;
mod register;
mod roles;
mod shown;
mod source;
mod stated;
mod tables;
mod taken;
mod tally;
mod texts;
mod told;
mod totals;
mod typed_lists;

use saylau_tally::finding::ReadAs;

#[doc(hidden)]
pub use self::amend::{Controls, Decisions, lapse_warning};
#[doc(hidden)]
pub use self::ballots::{Hints, Voters};
pub use self::beginning::{Beginning, NewContest, NewMember, NewOption, NewStation, Signatories};
pub use self::draft::{Assumed, Draft, DraftChoices, DraftError, DraftKind, DraftRule, Open};
#[doc(hidden)]
pub use self::files::is_clutter;
#[doc(hidden)]
pub use self::first_rows::{FirstRows, first_rows};
pub use self::forms::{Form, Turned};
pub use self::inspected::inspect;
#[doc(hidden)]
pub use self::inspected::{View, view};
#[doc(hidden)]
pub use self::law::law_toml;
#[doc(hidden)]
pub use self::members::Members;
#[doc(hidden)]
pub use self::plan::{ByProfile, Plan, Purpose, Request, continued, plan};
pub use self::profiles::Profile;
pub use self::roles::{Layout, Roles, Why};
#[doc(hidden)]
pub use self::shown::{Shown, ShownColumn};
pub use self::tables::sheets_with_votes;
pub use self::tally::{Proven, Settled, Tally, TallyError, draft, settled, tally};
#[doc(hidden)]
pub use self::told::RowFilter;
pub use saylau_columns::cell::Written;
pub use saylau_columns::column::{Column, ColumnType};
pub use saylau_columns::relations::{Compared, Relation};
pub use saylau_cvr::System;
pub use saylau_cvr::describe::FileContest;
pub use saylau_statement::Role;
#[doc(hidden)]
pub use saylau_statement::role_names;

/// The default limit on how many bytes of text are read.
pub const BYTES: u64 = 256 << 20;

/// How many bytes are read as a sample of a table that exceeds [`BYTES`].
const LONG_TABLE_SAMPLE_BYTES: u64 = 16 << 20;

/// Options for opening and parsing input files.
#[derive(Clone, Copy)]
pub struct InspectOptions<'a> {
    /// The encoding of the text, such as `windows-1251`; detected where absent.
    pub encoding: Option<&'a str>,
    /// The file to read from an archive, with `*` as a wildcard. Required if the archive holds several.
    pub member: Option<&'a str>,
    /// The workbook sheet to read; by default the first that is not empty.
    pub sheet: Option<&'a str>,
    /// The CSV delimiter; by default detected from the start of the file.
    pub delimiter: Option<u8>,
    /// Whether the user has said which columns hold the votes.
    pub described: bool,
    /// The limit on how many bytes of text are read from files with the same columns.
    pub bytes: u64,
    /// The largest allowed size of one file's text, in bytes; `None` for the default limit.
    pub max_bytes: Option<u64>,
    /// Called with the number of bytes read since the last call.
    pub progress: Option<&'a (dyn Fn(u64) + Sync)>,
}

impl Default for InspectOptions<'_> {
    fn default() -> Self {
        Self {
            encoding: None,
            member: None,
            sheet: None,
            delimiter: None,
            described: false,
            bytes: BYTES,
            max_bytes: None,
            progress: None,
        }
    }
}

/// The result of inspecting a group of files that have the same columns.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Inspected {
    /// The contest that the option columns belong to, if the files have columns for several contests.
    pub contest: Option<String>,
    /// The files, in their order.
    pub files: Vec<FileRead>,
    /// The files that were skipped because the byte limit was reached.
    pub unread: Vec<String>,
    /// How the data is arranged: in rows, transposed, or as cast vote records.
    pub form: Form,
    /// The CSV delimiter.
    pub delimiter: u8,
    /// The number of non-empty rows above the data, including notes.
    pub header_rows: usize,
    /// The notes above the header.
    pub notes_above: Vec<OddRow>,
    /// Whether the header has fewer cells than the data rows, as when only those end with a delimiter.
    pub short_header: bool,
    /// The number of data rows, not counting totals.
    pub rows: u64,
    /// The rows labelled as totals.
    pub totals: OddRows,
    /// The cell values that identify totals and [`Inspected::sections`], each with its column position. If there are
    /// very many, only the first are kept.
    pub total_cells: Vec<(usize, String)>,
    /// The line number of the last row.
    pub last_line: u64,
    /// The first cells of the last row, if that row is an unlabelled sum of all the others.
    pub sum_row: Option<Vec<String>>,
    /// What the rows with an empty station cell stand for.
    pub unnamed: Unnamed,
    /// The notes and signatures below the data.
    pub below: OddRows,
    /// The rows whose number of cells differs from the header's.
    pub ragged: OddRows,
    /// The rows that are not valid text in the file's encoding.
    pub broken: OddRows,
    /// The rows among the data that repeat the header.
    pub headers_again: OddRows,
    /// Section headings: rows among the data with one filled cell, which names the place of the rows below.
    pub sections: OddRows,
    /// The positions of the columns that seem to have merged cells: an empty cell takes the value above it.
    pub merged: Vec<usize>,
    /// How many columns the files have.
    pub width: usize,
    /// The header and statistics of each column.
    pub columns: Vec<Column>,
    /// Which column seems to mean what.
    pub roles: Roles,
    /// The sums and inequalities found between numeric columns.
    pub relations: Vec<Relation>,
    /// The number of rows that were compared to find the relations.
    pub compared: u64,
    /// The consistency checks that fail if the columns have their assumed roles, one entry per finding code.
    pub contradictions: Vec<Contradiction>,
}

impl Inspected {
    /// Whether every file was read completely.
    pub fn whole(&self) -> bool {
        self.unread.is_empty() && self.files.iter().all(|file| file.whole)
    }
}

/// What the rows with an empty station cell stand for.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Unnamed {
    /// There are no such rows, or they are neither subtotals nor stations.
    #[default]
    None,
    /// They are subtotals of their place.
    Sums,
    /// They are stations named by the columns at these positions, for example those of voters abroad or at home.
    Stations(Vec<usize>),
}

/// A consistency check between the figures of a station's protocol that fails in some rows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Contradiction {
    /// The code of the finding.
    pub code: String,
    /// The number of compared rows that fail the check.
    pub rows: u64,
    /// The file and line of the first failing row.
    pub first: (String, u64),
}

/// What was read from one input file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FileRead {
    /// Its path as it was given.
    pub path: String,
    /// The archive, workbook or encoding that the text was extracted from; `None` for plain UTF-8 text.
    pub read_as: Option<ReadAs>,
    /// The SHA-256 digest of the file, if it was read completely.
    pub sha256: Option<String>,
    /// Bytes of text read.
    pub text_bytes: u64,
    /// The number of data rows in the file.
    pub rows: u64,
    /// Whether the file was read completely.
    pub whole: bool,
}

/// The non-data rows of one kind, such as totals or notes: their number and the first few.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OddRows {
    /// The number of such rows.
    pub count: u64,
    /// The first few rows, as examples.
    pub first: Vec<OddRow>,
}

/// A row that holds no data, such as a total or a note.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OddRow {
    /// The path of the file that has the row.
    pub file: String,
    /// The row's line number.
    pub line: u64,
    /// The row's cells, joined and truncated for display.
    pub text: String,
    /// Its first filled cell.
    pub cell: String,
    /// The position of that cell, 1 for the first; 0 where none is filled.
    pub column: usize,
}
