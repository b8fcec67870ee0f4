//! Says what a file nobody has described holds, counts it, and drafts an `election.toml` for it.
//!
//! In goes any file. [`tally`](fn@tally) counts it: a table of results by what its figures prove, and ballots by the groups of their rows. [`inspect`](fn@inspect) gives what its columns
//! hold and mean, each with the reason, and [`draft`](fn@draft) makes an `election.toml` of that, with a comment wherever something was only recognised. So a file has one
//! meaning, whoever asks.
//!
//! Begin reading with `planned`, which leads ballots to `ballots` and all else to `tally` and `proven`; these hold a file against its figures, and `settle` drafts what they found.
//! `look` and `roles` say what each column holds. Memory and time are bounded: of a very long table only the beginning is looked at, and the answer says so.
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
mod another_table;
mod ballots;
mod beginning;
mod draft;
mod files;
mod forms;
mod headings;
mod look;
mod members;
mod planned;
mod profiles;
mod proven;
mod roles;
mod settle;
mod shape;
mod sheets;
mod stations;
mod table;
mod tally;
mod texts;
mod totals;
mod turned;
mod votes_each;
mod whole;

use std::path::PathBuf;

use saylau_sheets::error::Error;
use saylau_sheets::opening::refuse_long;
use saylau_tally::finding::ReadAs;

#[doc(hidden)]
pub use self::ballots::{Hints, Plan};
pub use self::beginning::{Beginning, NewContest, NewMember, NewOption, NewStation};
pub use self::draft::{Assumed, Draft, DraftChoices, DraftError, DraftKind, DraftRule, Open, draft};
pub use self::forms::{Form, Turned};
use self::look::By;
#[doc(hidden)]
pub use self::members::Members;
#[doc(hidden)]
pub use self::planned::{Planned, planned_draft, planned_tally};
pub use self::profiles::Profile;
pub use self::roles::{Layout, Role, Roles, Why};

pub use self::settle::{Proven, Settled, settled};
pub use self::sheets::sheets_with_votes;
pub use self::tally::{Tally, TallyError, tally};
pub use saylau_columns::cell::Written;
pub use saylau_columns::column::{Column, ColumnType};
pub use saylau_columns::relations::{Compared, Relation};
pub use saylau_cvr::System;
pub use saylau_cvr::describe::FileContest;

/// Looks at files, folders of files, and standard input (`-`). Files with the same columns come together. Where their figures say which columns are voted
/// for, those have that role, whatever their headers seem to say.
pub fn inspect(paths: &[PathBuf], options: &InspectOptions) -> Result<Vec<Inspected>, Error> {
    let beginning = InspectOptions { bytes: HEAD, ..*options };
    let too_long =
        || look::inspect(paths, &beginning, By::Headers).and_then(|groups| refuse_long_tables(&groups, options));
    let is_file = matches!(paths, [path] if path.is_file());
    let bytes = if options.bytes == BYTES && is_file && too_long().is_err() { OF_LONG } else { options.bytes };
    look::inspect(paths, &InspectOptions { bytes, ..*options }, By::Figures)
}

/// Refuses tables that are too long to be held in memory, of which the beginning was looked at. Ballots may be longer, for they are read as a stream.
fn refuse_long_tables(groups: &[Inspected], options: &InspectOptions) -> Result<(), Error> {
    let is_table = |group: &&Inspected| group.form == Form::Rows && !group.roles.layout.is_ballots();
    let files = groups.iter().filter(is_table).flat_map(|group| &group.files).filter(|file| !file.whole);
    files.map(|file| &file.path).try_for_each(|path| refuse_long(path, path.as_ref(), &table::wanted(path, options)?))
}

/// Up to this many bytes of text are read where nothing else is said.
pub const BYTES: u64 = 256 << 20;

/// So many of a table that is too long to be counted.
const OF_LONG: u64 = 16 << 20;

/// So much is looked at to know what a file is.
const HEAD: u64 = 1 << 16;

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
