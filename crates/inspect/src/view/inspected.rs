//! What `view` finds in a group of files.

use saylau_columns::column::Column;
use saylau_columns::relations::Relation;
use saylau_draft::source::export::FileRead;
use saylau_draft::source::roles::Roles;

use super::forms::Form;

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
