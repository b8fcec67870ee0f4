//! `counts.csv`: the stations in retrieval order, with an empty cell for each figure to recount.

use std::collections::{BTreeMap, BTreeSet};

use csv::{ReaderBuilder, Writer};
use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_tally::text::{Id, visible};

use crate::audit::assess::Found;
use crate::audit::frame::{AuditRow, Frame};
use crate::record::Record;
use crate::tables::cell;
use crate::tables::option_columns::{Line, OptionColumns};

/// The columns that name a station.
const KEY_COLUMNS: [&str; 4] = ["contest", "region", "constituency", "station"];
/// The last column: ballots without a valid vote.
const INVALID: &str = "invalid";
/// The placeholder for a line that is not on a station's ballot paper.
const NO_LINE: &str = "x";

/// An error in a count sheet.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", self.to_message())]
pub enum SheetError {
    /// The file is not a table.
    Unreadable(String),
    /// A column is missing.
    NoColumn(String),
    /// A row's station is not in the audit.
    NoStation {
        /// The line.
        line: u64,
        /// The contest as written.
        contest: String,
        /// The constituency as written.
        constituency: String,
        /// The station as written.
        station: String,
    },
    /// A station appears twice.
    Twice {
        /// The line.
        line: u64,
        /// The station.
        station: String,
    },
    /// A row does not name the options in the order of its ballot paper.
    OtherOption {
        /// The line.
        line: u64,
        /// The column.
        column: String,
        /// The option on that line of the ballot paper.
        option: String,
    },
    /// A cell is not a number.
    NoNumber {
        /// The line.
        line: u64,
        /// The column.
        column: String,
        /// The cell's text.
        found: String,
    },
}

impl ToMessage for SheetError {
    fn to_message(&self) -> Message {
        match self {
            Self::Unreadable(error) => error.to_message(),
            Self::NoColumn(column) => msg!("audit-column-missing", column),
            Self::NoStation { line, contest, constituency, station } => {
                msg!("audit-station-unknown", line, station, constituency, contest)
            }
            Self::Twice { line, station } => msg!("audit-station-twice", line, station),
            Self::OtherOption { line, column, option } => msg!("audit-option-order", line, column, option),
            Self::NoNumber { line, column, found } => msg!("audit-invalid-count", line, column, found),
        }
    }
}

fn unreadable(error: impl std::error::Error) -> SheetError {
    SheetError::Unreadable(error.to_string())
}

/// Returns the option columns of the audited ballot papers, and the header of the sheet.
fn columns<'a>(frame: &Frame, record: &'a Record) -> (OptionColumns<'a>, Vec<String>) {
    let audited: BTreeSet<_> = frame.asserted.iter().map(|(one, _)| (&one.contest, &one.constituency)).collect();
    let columns = OptionColumns::of_papers(record, |contest, paper| audited.contains(&(&contest.id, &paper.id)));
    let options = columns.headers(|option| match option.as_str() {
        name if KEY_COLUMNS.contains(&name) || name == INVALID => format!("{name} (option)"),
        name => name.to_owned(),
    });
    (columns, KEY_COLUMNS.map(str::to_owned).into_iter().chain(options).chain([INVALID.to_owned()]).collect())
}

/// Writes the sheet for these rows, with the hand counts so far.
///
/// # Errors
///
/// Returns an error if the rows cannot be written as CSV.
pub fn write(frame: &Frame, record: &Record, rows: &[usize], found: &Found) -> Result<Vec<u8>, SheetError> {
    let (columns, header) = columns(frame, record);
    let mut writer = Writer::from_writer(Vec::new());

    writer.write_record(header).map_err(unreadable)?;
    for place in rows {
        let row = &frame.rows[*place];
        let figure = |class: usize| found.get(place).and_then(|found| found.get(class)).map(u64::to_string);
        let ballot = columns.paper(&row.contest, &row.constituency).unwrap_or_default();
        let mut cells = vec![NO_LINE.to_owned(); columns.width()];
        for (class, line) in ballot.iter().enumerate() {
            cells[line.column] = figure(class).unwrap_or_default();
            if columns.is_paired() {
                cells[line.column - 1] = cell::escape(line.option.as_str()).into_owned();
            }
        }
        let region = row.region.as_ref().map_or("", Id::as_str);
        let names = [row.contest.as_str(), region, row.constituency.as_str(), row.station.as_str()];
        let names = names.into_iter().map(|name| cell::escape(name).into_owned());
        let row = names.chain(cells).chain([figure(ballot.len()).unwrap_or_default()]);
        writer.write_record(row).map_err(unreadable)?;
    }
    writer.into_inner().map_err(unreadable)
}

/// Reads the hand counts from a sheet. Rows without figures are stations that have not been counted yet.
///
/// # Errors
///
/// Returns an error if a column is missing, or a row has an invalid station or figure.
pub fn read(bytes: &[u8], frame: &Frame, record: &Record) -> Result<Found, SheetError> {
    let (columns, names) = columns(frame, record);
    // Spreadsheets in many locales use semicolons as the delimiter.
    let first = bytes.split(|byte| *byte == b'\n').next().unwrap_or_default();
    let delimiter = if first.contains(&b',') { b',' } else { b';' };
    let mut reader = ReaderBuilder::new().delimiter(delimiter).flexible(true).from_reader(bytes);
    let header = reader.headers().map_err(unreadable)?.clone();
    let mut positions = BTreeMap::new();
    for (position, name) in header.iter().enumerate() {
        positions.entry(name.trim()).or_insert(position);
    }
    let position =
        |name: &String| positions.get(name.as_str()).copied().ok_or_else(|| SheetError::NoColumn(name.clone()));
    let places = names.iter().map(position).collect::<Result<Vec<_>, _>>()?;
    let key = |row: &AuditRow| [&row.contest, &row.constituency, &row.station].map(|id| id.as_str().to_owned());
    let rows: BTreeMap<_, _> = frame.rows.iter().enumerate().map(|(place, row)| (key(row), place)).collect();
    let mut found = Found::new();
    for row in reader.records() {
        let row = row.map_err(unreadable)?;
        let line = row.position().map_or(0, csv::Position::line);
        let cell = |column: usize| row.get(places[column]).unwrap_or_default().trim();
        if row.iter().all(|cell| cell.trim().is_empty()) {
            continue;
        }
        let name = [0, 2, 3].map(|column| cell::undo(cell(column)).to_owned());
        let place = rows.get(&name).ok_or_else(|| {
            let [contest, constituency, station] = name.each_ref().map(|text| visible(text).into_owned());
            SheetError::NoStation { line, contest, constituency, station }
        })?;
        let AuditRow { contest, constituency, .. } = &frame.rows[*place];
        let paper = columns.paper(contest, constituency).unwrap_or_default();
        let figures: Vec<usize> =
            paper.iter().map(|line| KEY_COLUMNS.len() + line.column).chain([names.len() - 1]).collect();
        if figures.iter().all(|column| cell(*column).is_empty()) {
            continue;
        }
        if columns.is_paired() {
            for (Line { option, .. }, votes) in paper.iter().zip(&figures) {
                if cell::undo(cell(votes - 1)) != option.as_str().trim() {
                    return Err(SheetError::OtherOption {
                        line,
                        column: names[votes - 1].clone(),
                        option: option.to_string(),
                    });
                }
            }
        }
        let number = |column: &usize| {
            let text = cell(*column);
            text.parse::<u64>().map_err(|_| SheetError::NoNumber {
                line,
                column: names[*column].clone(),
                found: visible(text).into_owned(),
            })
        };
        let classes = figures.iter().map(number).collect::<Result<_, _>>()?;
        if found.insert(*place, classes).is_some() {
            return Err(SheetError::Twice { line, station: visible(&name[2]).into_owned() });
        }
    }
    Ok(found)
}
