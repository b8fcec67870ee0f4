//! Reads cast vote records (CVRs), the ballot-by-ballot exports of voting systems, from CSV, JSON, XML or an archive,
//! and detects the format from the content, not the file name. It streams each ballot, with its origin and its marks,
//! to a [`ballot::BallotSink`], and leaves it to that consumer to decide whether the marks are a valid vote. Begin with
//! [`read_by`], which dispatches to one module per format, or with [`describe::survey`], which lists the contests of an
//! export.

mod alike;
pub(crate) mod ballot;
mod blt;
pub(crate) mod boxes;
mod clear_ballot;
pub(crate) mod describe;
mod dominion_csv;
mod dominion_json;
mod elements;
mod ess;
mod export;
pub(crate) mod form;
mod hart;
mod json;
pub(crate) mod key_ids;
mod lists;
mod mark_rows;
pub(crate) mod nist;
pub(crate) mod own_cells;
mod position;
mod ranks;
mod redaction;
mod rows;
pub(crate) mod sums;
mod table;
pub(crate) mod total_rows;
pub(crate) mod words;
mod xml;

use std::io::Read;

use saylau_sources::error::Error;
use saylau_sources::folder::{Bytes, ReadFile};
use saylau_sources::form::Form;
use saylau_sources::opening::{self, OpenSettings, Opened, explain};
use saylau_sources::sheet::{RowPlace, Shape, Sheet};

use self::ballot::BallotSink;
use self::export::{Parts, finish_file, is_archive, is_lookup_table};
use self::position::Position;
use self::rows::Rows;
use self::table::ExportFile;

pub(crate) use self::export::{ExportInput, sets_of};

/// The voting system that a file of cast vote records comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum System {
    /// The NIST SP 1500-103 common data format, in JSON or XML.
    Nist,
    /// Dominion's CSV export.
    DominionCsv,
    /// Dominion's export as a folder of JSON files.
    DominionJson,
    /// ES&S's table export.
    Ess,
    /// Clear Ballot's CSV export.
    ClearBallot,
    /// Hart Verity's export, with one XML file per ballot sheet.
    Hart,
    /// A Qualtrics survey table, with one column per candidate and the rank in the cell.
    Qualtrics,
    /// A table of ballots collected by an online form or typed by hand.
    List,
    /// BLT, the file format of single transferable vote (STV) programs.
    Blt,
}

impl System {
    /// The system's display name.
    pub(crate) fn name(self) -> &'static str {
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

    /// Whether the format has records with named fields rather than table columns.
    pub(crate) fn has_members(self) -> bool {
        matches!(self, Self::Nist | Self::DominionJson | Self::Hart | Self::Blt)
    }
}

/// Returns `true` if `head`, the start of the file `name`, is BLT or in the format of a vendor of voting systems.
pub(crate) fn is_export(name: &str, head: &[u8]) -> bool {
    let text = String::from_utf8_lossy(head);
    export::detect_system(name, &text).is_some() || blt::is_blt(&text) || table::has_vendor_header(head)
}

/// How many leading bytes are searched for the `{` or `<` that distinguishes JSON and XML from a table.
const NOTATION_BYTES: usize = 64;

/// How many bytes at the start of a file are sampled to detect its format.
const SAMPLE_BYTES: usize = 256 << 10;

/// Streams the ballots of an export, or of a `form`, to `sink`. Returns the detected system and the digests of the
/// files read, or `None` if the files are not cast vote records.
///
/// `blank_without` applies to NIST files, when a record omits a contest: `true` means that the voter left the contest
/// blank, `false` that it was not on the ballot.
pub(crate) fn read_by(
    form: Option<&Form>,
    mut files: Vec<ExportInput>,
    wanted: &OpenSettings,
    blank_without: Option<bool>,
    sink: &mut dyn BallotSink,
) -> Result<Option<(System, Vec<ReadFile>)>, Error> {
    if let (Some(form), [file]) = (form, files.as_mut_slice()) {
        return Ok(Some((System::List, vec![form::read(file, wanted, form, sink)?])));
    }
    if files.len() > 1 && is_lookup_table(&files[1]) {
        let beside = files.split_off(1);
        let Some((system, mut ballots)) = read_by(None, files, wanted, blank_without, sink)? else { return Ok(None) };
        ballots.extend(Parts::open(&beside, wanted)?.finish()?);
        return Ok(Some((system, ballots)));
    }
    if let [file] = files.as_mut_slice()
        && !is_archive(file, wanted)?
    {
        let Opened { mut text, read_as, stamp } = file.open(wanted, sink)?;
        let mut head = Vec::new();
        (&mut text).take(SAMPLE_BYTES as u64).read_to_end(&mut head).map_err(|error| explain(&file.name, error))?;
        let start = String::from_utf8_lossy(&head[..head.len().min(NOTATION_BYTES)]);
        if !start.trim_start_matches('\u{feff}').trim().starts_with(['{', '<']) {
            let system = if blt::is_blt(&String::from_utf8_lossy(&head)) {
                blt::read(&file.name, &opening::read_whole(&file.name, head.chain(text), wanted)?, sink)?;
                System::Blt
            } else {
                let Some((system, separator)) = table::recognise(&head) else { return Ok(None) };
                let (first, rest) = Rows::open(&file.name, head.chain(text), separator, read_as.clone())?;
                table::read(system, separator, ExportFile { bytes: &first, rest, wanted }, sink)?;
                system
            };
            return Ok(Some((system, vec![finish_file(&stamp, read_as)?])));
        }
    }
    let mut parts = Parts::open(&files, wanted)?;
    let system = match parts.system()? {
        Some(system) => system,
        None if parts.is_archive() => {
            let Some((system, separator, content)) = table::concatenate(&mut parts, wanted)? else { return Ok(None) };
            let (first, rest) = Rows::open(&files[0].name, content.as_slice(), separator, None)?;
            table::read(system, separator, ExportFile { bytes: &first, rest, wanted }, sink)?;
            return Ok(Some((system, parts.finish()?)));
        }
        None => System::Nist,
    };
    match system {
        System::Hart => hart::read(&mut parts, sink)?,
        System::DominionJson => dominion_json::read(&mut parts, sink)?,
        _ => nist::read(&mut parts, blank_without, sink)?,
    }
    Ok(Some((system, parts.finish()?)))
}

/// Builds an in-memory CSV file with only a header row of `members`, so that record fields can be treated as columns.
fn header_only_file(path: &str, members: &[&str]) -> Bytes {
    let content = format!("{}\n", members.join(",")).into_bytes();
    Bytes { path: path.to_owned(), content, ..Bytes::default() }
}

/// Opens a [`header_only_file`] and announces all its columns to `sink` as origin columns.
fn begin_records<'h>(header: &'h Bytes, sink: &mut dyn BallotSink) -> Result<Sheet<'h>, Error> {
    let sheet = Sheet::open(header, Shape { delimiter: b',', header_rows: 1 })?;
    sink.begin(&sheet, &(0..sheet.headers().len()).collect::<Vec<_>>())?;
    Ok(sheet)
}

/// Converts a record's position in a JSON or XML file to an empty row range at that line and offset.
fn row_place(at: Position) -> RowPlace {
    let start = usize::try_from(at.offset).unwrap_or(usize::MAX);
    RowPlace { line: at.line, start, end: start }
}
