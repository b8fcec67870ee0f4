//! The input files as the `[[source]]` tables of `election.toml` will describe them.

use crate::draft::reported::Remarks;
use crate::draft::{TotalsLayout, headers, number_format};
use crate::open::OpenTable;
use crate::register::Register;
use saylau_sheets::input::InputPath;
use saylau_statement::compile::{BallotSource, TableFormat};

/// A group of files with the same columns, and what they contain.
#[derive(Clone)]
pub(crate) struct Source {
    pub files: Vec<SourceFile>,
    pub remarks: Remarks,
    pub holds: Contents,
}

/// A file, and how it is opened.
#[derive(Clone)]
pub(crate) struct SourceFile {
    pub path: InputPath,
    pub opening: Opening,
}

/// The encoding, delimiter and sheet of a file. Files that agree in these can share one `[[source]]`.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Opening {
    pub encoding: Option<String>,
    pub delimiter: u8,
    pub sheet: Option<String>,
}

/// What the files of a source contain: results, ballots or a register.
#[derive(Clone)]
pub(crate) enum Contents {
    Results(Box<TotalsLayout>),
    /// Ballots from a form or an export.
    Ballots(Box<BallotSource>),
    Register(Register, TableFormat),
}

impl Source {
    pub(crate) fn of_table(open: &OpenTable, remarks: Remarks, holds: Contents) -> Self {
        let file = |file: &crate::open::File| {
            let (encoding, sheet) = (file.encoding().map(str::to_owned), file.wanted.sheet.clone());
            SourceFile { path: file.path.clone(), opening: Opening { encoding, delimiter: file.delimiter, sheet } }
        };
        Self { files: open.files.iter().map(file).collect(), remarks, holds }
    }

    pub(crate) fn of_register(open: &OpenTable, register: Register) -> Self {
        let written = TableFormat {
            headers: headers(open),
            numbers: number_format(&open.table, register.on_list),
            header_rows: open.header_rows(),
        };
        Self::of_table(open, Remarks::default(), Contents::Register(register, written))
    }

    pub(crate) fn described(&self) -> Option<&TotalsLayout> {
        if let Contents::Results(described) = &self.holds { Some(described) } else { None }
    }
}
