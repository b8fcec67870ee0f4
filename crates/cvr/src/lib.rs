//! Cast vote records: the files of any voting system become ballots, one after another.
//!
//! In goes an export as its system wrote it: a table, JSON or XML, one file, several that belong together, or an archive of them. What a file is shows in
//! it, not in its name. Out come its contests and, for whoever implements [`ballot::Take`], each ballot with where it comes from and the marks on it.
//! Whether marks are a vote is not known here.
//!
//! Begin with [`read`]. Each system has a module that says which marks stand on a ballot: `dominion_csv`, `dominion_json`, `ess`, `clear_ballot`, `hart`,
//! `nist`; `form` has the answers of a form that is described, and `blt`, `lists` and `ranks` other ballots that no voting system wrote. [`describe`](describe()) tells what an export holds.
//!
//! ```
//! use saylau_cvr::{ExportFile, describe};
//!
//! let path = "../../fixtures/inputs/ballots-of-clear-ballot/cvr.csv";
//! let export = vec![ExportFile { name: path.to_owned(), path: path.into(), opened: None }];
//! let found = describe(export, &Default::default(), 1 << 20)?.expect("these are cast vote records");
//! assert_eq!((found.system.name(), found.contests.len()), ("Clear Ballot", 2));
//! # Ok::<(), saylau_sheets::error::Error>(())
//! ```

#![forbid(unsafe_code)]

mod alike;
pub mod ballot;
mod blacked;
mod blt;
pub mod boxes;
mod clear_ballot;
mod counted;
pub mod describe;
mod dominion_csv;
mod dominion_json;
mod elements;
mod ess;
mod export;
mod form;
mod hart;
mod json;
mod lists;
mod mark_rows;
mod nist;
mod ranks;
mod rows;
#[doc(hidden)]
pub mod sums;
mod table;
mod texts;
pub mod words;
mod xml;

use std::io::Read;

use saylau_sheets::error::Error;
use saylau_sheets::folder::{Bytes, ReadFile};
use saylau_sheets::form::Form;
use saylau_sheets::opening::{self, Opened, Wanted, explain};
use saylau_sheets::sheet::RowPlace;

use self::ballot::Take;
use self::counted::Position;
pub use self::describe::{Described, describe};
pub use self::export::{ExportFile, sets};
#[doc(hidden)]
pub use self::export::{ExportInput, sets_of};
use self::export::{Parts, is_archive, lists_names};
use self::rows::Rows;
pub use saylau_tally::titles::votes_in;

/// The voting system that a file of cast vote records comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum System {
    /// The common data format of NIST, SP 1500-103, in JSON or XML.
    Nist,
    /// The tables of Dominion.
    DominionCsv,
    /// The folder of JSON files of Dominion.
    DominionJson,
    /// The tables of ES&S.
    Ess,
    /// The tables of Clear Ballot.
    ClearBallot,
    /// Hart Verity, a file a ballot.
    Hart,
    /// The tables of Qualtrics, with a column a candidate and his rank in the cell.
    Qualtrics,
    /// A list of ballots that a form gathered or somebody typed.
    List,
    /// BLT, the format of programs for the single transferable vote.
    Blt,
}

impl System {
    /// Whether a column with this header says how many ballots a row stands for.
    #[doc(hidden)]
    pub fn counts_ballots_in(self, header: &str) -> bool {
        self == Self::Ess && ess::is_count(header)
    }

    /// Its name for people.
    pub fn name(self) -> &'static str {
        match self {
            Self::Nist => "NIST SP 1500-103",
            Self::DominionCsv | Self::DominionJson => "Dominion",
            Self::Ess => "ES&S",
            Self::ClearBallot => "Clear Ballot",
            Self::Hart => "Hart Verity",
            Self::Qualtrics => "Qualtrics",
            Self::List => "CSV",
            Self::Blt => "BLT",
        }
    }

    /// Whether its files have members with names, and no columns.
    pub fn has_members(self) -> bool {
        matches!(self, Self::Nist | Self::DominionJson | Self::Hart | Self::Blt)
    }
}

/// Words at the beginning of JSON and XML that show cast vote records.
pub const BEGINNINGS: [&str; 3] = ["CastVoteRecordReport", "<Cvr", "\"Sessions\""];

/// Whether a text that begins so is an export of cast vote records in a table. `is_line` tells headers of what stands in results beside the votes. A list
/// that a person has `described` is read as he says.
pub fn is_table(beginning: &str, described: bool, is_line: impl Fn(&str) -> bool) -> bool {
    if blt::is_one(beginning) {
        return true;
    }
    table::recognise(beginning.as_bytes()).is_some_and(|(system, separator)| match system {
        System::List => !described,
        System::Qualtrics => {
            // A printed protocol names its lines in the first column.
            let first = beginning
                .lines()
                .take(10)
                .filter_map(|line| table::header(line.as_bytes(), separator).into_iter().next());
            let names = table::header(beginning.as_bytes(), separator).into_iter();
            !names.chain(first.filter(|cell| cell.trim_end().ends_with(':'))).any(|name| is_line(&name))
        }
        _ => true,
    })
}

/// How much of a text is looked at to see which system wrote it.
const HEAD: u64 = 256 << 10;

/// Reads the ballots of an export. Nothing where its files are no cast vote records; else the system, and the files as they were read.
///
/// `blank_without` says of files in the format of NIST whether a ballot that lacks a contest was left blank in it, or came on a paper without it.
pub fn read(
    files: Vec<ExportFile>,
    wanted: &Wanted,
    blank_without: Option<bool>,
    take: &mut dyn Take,
) -> Result<Option<(System, Vec<ReadFile>)>, Error> {
    read_export(export::on_disk(files), wanted, blank_without, take)
}

fn read_export(
    mut files: Vec<ExportInput>,
    wanted: &Wanted,
    blank_without: Option<bool>,
    take: &mut dyn Take,
) -> Result<Option<(System, Vec<ReadFile>)>, Error> {
    if files.len() > 1 && lists_names(&files[1]) {
        let beside = files.split_off(1);
        let Some((system, mut ballots)) = read_export(files, wanted, blank_without, take)? else { return Ok(None) };
        ballots.extend(Parts::open(&beside, wanted)?.finish()?);
        return Ok(Some((system, ballots)));
    }
    if let [file] = files.as_mut_slice()
        && !is_archive(file, wanted)?
    {
        let opened = file.opened.take().map_or_else(|| file.path.stream(&file.name, wanted), Ok)?;
        let Opened { mut text, read_as, stamp } = opened;
        if !take.needs_digest() {
            stamp.forgo();
        }
        let mut head = Vec::new();
        (&mut text).take(HEAD).read_to_end(&mut head).map_err(|error| explain(&file.name, error))?;
        let first =
            String::from_utf8_lossy(&head[..head.len().min(64)]).trim_start_matches('\u{feff}').trim().to_owned();
        if !first.starts_with(['{', '<']) {
            let system = if blt::is_one(&String::from_utf8_lossy(&head)) {
                blt::read(&file.name, &opening::read_whole(&file.name, head.chain(text), wanted)?, take)?;
                System::Blt
            } else {
                let Some((system, separator)) = table::recognise(&head) else { return Ok(None) };
                let (first, rest) = Rows::open(&file.name, head.chain(text), separator, read_as.clone())?;
                table::read(system, separator, &first, rest, wanted, take)?;
                system
            };
            let digest = stamp.take().ok_or_else(|| Error::internal("a file was read without its digest"))?;
            let read = ReadFile { sha256: digest.sha256, length: digest.length, read_as, bytes: None };
            return Ok(Some((system, vec![read])));
        }
    }
    let mut parts = Parts::open(&files, wanted)?;
    let system = match parts.system()? {
        Some(system) => system,
        None if parts.is_archive() => {
            let Some((system, separator, content)) = table::joined(&mut parts, wanted)? else { return Ok(None) };
            let (first, rest) = Rows::open(parts.file_name(), content.as_slice(), separator, None)?;
            table::read(system, separator, &first, rest, wanted, take)?;
            return Ok(Some((system, parts.finish()?)));
        }
        None => System::Nist,
    };
    match system {
        System::Hart => hart::read(&mut parts, take)?,
        System::DominionJson => dominion_json::read(&mut parts, take)?,
        _ => nist::read(&mut parts, blank_without, take)?,
    }
    Ok(Some((system, parts.finish()?)))
}

/// Reads the answers of a form, which is one file; or, where there is no description of one, does what [`read`] does.
#[doc(hidden)]
pub fn read_by(
    form: Option<&Form>,
    files: Vec<ExportInput>,
    wanted: &Wanted,
    blank_without: Option<bool>,
    take: &mut dyn Take,
) -> Result<Option<(System, Vec<ReadFile>)>, Error> {
    match (form, &files[..]) {
        (Some(form), [file]) => Ok(Some((System::List, vec![form::read(file, wanted, form, take)?]))),
        _ => read_export(files, wanted, blank_without, take),
    }
}

/// The names of members as the header of a file.
fn header(path: &str, members: &[&str]) -> Bytes {
    let content = format!("{}\n", members.join(",")).into_bytes();
    Bytes { path: path.to_owned(), content, ..Bytes::default() }
}

/// The place of a record as that of a row.
fn place(at: Position) -> RowPlace {
    let start = usize::try_from(at.offset).unwrap_or(usize::MAX);
    RowPlace { line: at.line, start, end: start }
}
