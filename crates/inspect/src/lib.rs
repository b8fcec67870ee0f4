//! Says what a file nobody has described holds, counts it, and drafts an `election.toml` for it.
//!
//! In goes any file. One plan says how it is read and drafts its election, and the engine of `saylau_ingest` counts by that draft. [`tally`](fn@tally) gives
//! the count, [`settled`] the draft, and [`inspect`](fn@inspect) what each column holds and means. So a file has one meaning, whoever asks.
//!
//! Begin reading with `plan`. `describe` gives each column its role. Ballots of every kind then go to `ballots`, and totals to `tables`, where
//! `saylau_reading` says what a row is. Whatever neither uses is entered in the `ledger`. `parts` reads two votes or two rounds apart where
//! it has to, and `amend` writes into the draft what a person says beyond the votes.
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
mod ledger;
mod members;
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
mod tables;
mod taken;
mod tally;
mod texts;
mod told;
mod totals;
mod typed_lists;

use saylau_tally::finding::ReadAs;

#[doc(hidden)]
pub use self::amend::Decisions;
#[doc(hidden)]
pub use self::ballots::{Hints, Voters};
pub use self::beginning::{Beginning, NewContest, NewMember, NewOption, NewStation, Signatories};
pub use self::draft::{Assumed, Draft, DraftChoices, DraftError, DraftKind, DraftRule, Open};
#[doc(hidden)]
pub use self::first_rows::{FirstRows, first_rows};
pub use self::forms::{Form, Turned};
pub use self::inspected::inspect;
#[doc(hidden)]
pub use self::inspected::{View, view};
#[doc(hidden)]
pub use self::members::Members;
#[doc(hidden)]
pub use self::plan::{ByProfile, Plan, Purpose, Request, continued, plan};
pub use self::profiles::Profile;
pub use self::roles::{Layout, Role, Roles, Why};
#[doc(hidden)]
pub use self::shown::{Shown, ShownColumn};
pub use self::tables::sheets_with_votes;
pub use self::tally::{Proven, Settled, Tally, TallyError, draft, settled, tally};
#[doc(hidden)]
pub use self::told::{RowFilter, role_names};
pub use saylau_columns::cell::Written;
pub use saylau_columns::column::{Column, ColumnType};
pub use saylau_columns::relations::{Compared, Relation};
pub use saylau_cvr::System;
pub use saylau_cvr::describe::FileContest;

/// Up to this many bytes of text are read where nothing else is said.
pub const BYTES: u64 = 256 << 20;

/// So many of a longer table.
const OF_LONG: u64 = 16 << 20;

/// How to look.
#[derive(Clone, Copy)]
pub struct InspectOptions<'a> {
    /// The encoding of the text, such as `windows-1251`; detected where absent.
    pub encoding: Option<&'a str>,
    /// Which file of an archive is meant, `*` standing for any characters; needed where it holds several.
    pub member: Option<&'a str>,
    /// Which sheet of a workbook is meant; the first that is not empty where absent.
    pub sheet: Option<&'a str>,
    /// The byte between cells; found out from the beginning of the file where absent.
    pub delimiter: Option<u8>,
    /// Whether a person says which columns have the votes.
    pub described: bool,
    /// Up to this many bytes of text are read of files that have the same columns.
    pub bytes: u64,
    /// The most text that one file may hold; the usual bound where absent.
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

/// What files with the same columns are.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Inspected {
    /// The contest that the columns of options are of, where the files have those of several.
    pub contest: Option<String>,
    /// The files, in their order.
    pub files: Vec<FileRead>,
    /// Files that were not read any more because the bound was reached.
    pub unread: Vec<String>,
    /// How the rows lie in the files.
    pub form: Form,
    /// The byte between cells.
    pub delimiter: u8,
    /// Rows before the data that are not empty, notes among them.
    pub header_rows: usize,
    /// Of those, notes above the header.
    pub notes_above: Vec<OddRow>,
    /// Whether the header has fewer cells than the rows, as where only these end with a separator.
    pub short_header: bool,
    /// Rows of data, those of totals left out.
    pub rows: u64,
    /// Rows that say they are totals.
    pub totals: OddRows,
    /// The cells by which these and [`Inspected::sections`] are told, each with the position of its column; of very many different
    /// ones only the first.
    pub total_cells: Vec<(usize, String)>,
    /// The line of the last row.
    pub last_line: u64,
    /// The first cells of the last row, where it is the sum of all others without saying so.
    pub sum_row: Option<Vec<String>>,
    /// What rows are in which the cell of the station is empty.
    pub unnamed: Unnamed,
    /// Rows below the data that are no data.
    pub below: OddRows,
    /// Rows with another number of cells than the header.
    pub ragged: OddRows,
    /// Rows that are not text in the encoding of the file.
    pub broken: OddRows,
    /// Rows among the data that are the header again.
    pub headers_again: OddRows,
    /// Rows among the data with one filled cell: they name the place of those below them.
    pub sections: OddRows,
    /// Positions of the columns in which an empty cell seems to have the value of the one above it, as merged cells have.
    pub merged: Vec<usize>,
    /// How many columns the files have.
    pub width: usize,
    /// The columns.
    pub columns: Vec<Column>,
    /// Which column seems to mean what.
    pub roles: Roles,
    /// The relations between columns of numbers.
    pub relations: Vec<Relation>,
    /// How many rows were compared for them.
    pub compared: u64,
    /// What contradicts itself if the accounts and options are what they seem, by code: how often, and where first.
    pub contradictions: Vec<Contradiction>,
}

impl Inspected {
    /// Whether all of every file was read.
    pub fn whole(&self) -> bool {
        self.unread.is_empty() && self.files.iter().all(|file| file.whole)
    }
}

/// What rows are in which the cell of the station is empty.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Unnamed {
    /// There are none, or they are neither of the below.
    #[default]
    None,
    /// Sums of the rows of their place.
    Sums,
    /// Stations that these columns name, by their positions: those of voters abroad or at home, say.
    Stations(Vec<usize>),
}

/// A relation between the accounts of a protocol that does not hold in some rows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Contradiction {
    /// The code of the finding.
    pub code: String,
    /// In how many of the compared rows.
    pub rows: u64,
    /// The first of those: file and line.
    pub first: (String, u64),
}

/// A file as it was read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FileRead {
    /// Its path as it was given.
    pub path: String,
    /// What the text was taken out of; absent for plain UTF-8 text.
    pub read_as: Option<ReadAs>,
    /// The digest of the file, where all of it was read.
    pub sha256: Option<String>,
    /// Bytes of text read.
    pub text_bytes: u64,
    /// Rows of data in it.
    pub rows: u64,
    /// Whether all of it was read.
    pub whole: bool,
}

/// Rows of a sort that is no data.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OddRows {
    /// How many there are.
    pub count: u64,
    /// The first of them.
    pub first: Vec<OddRow>,
}

/// A row that is no data.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OddRow {
    /// The file.
    pub file: String,
    /// The line.
    pub line: u64,
    /// Its cells, shortened.
    pub text: String,
    /// Its first filled cell.
    pub cell: String,
    /// The position of that cell, 1 for the first; 0 where none is filled.
    pub column: usize,
}
