//! `rejected.csv`: a verbatim copy of every row that was read but not counted.

use std::collections::BTreeMap;

use csv::Writer;
use saylau_tally::finding::SetAside;

use super::cell;
use crate::error::Error;

/// The header row.
pub const HEADER: [&str; 4] = ["file", "line", "code", "row"];

/// Renders `rejected.csv`, sorted by file and line.
///
/// # Errors
///
/// Returns [`Error::Document`] if the CSV writer fails.
pub fn write(set_aside: &[SetAside]) -> Result<Vec<u8>, Error> {
    let csv_error = |error: &dyn std::fmt::Display| Error::Document { file: "rejected.csv", reason: error.to_string() };
    let mut rows: Vec<_> = set_aside.iter().collect();
    rows.sort();
    let mut writer = Writer::from_writer(Vec::new());
    writer.write_record(HEADER).map_err(|error| csv_error(&error))?;
    for row in rows {
        let line = row.place.line.to_string();
        let cells = [cell::escape(&row.place.file), line.into(), cell::escape(&row.code), cell::escape(&row.row)];
        writer.write_record(cells.iter().map(|cell| cell.as_bytes())).map_err(|error| csv_error(&error))?;
    }
    writer.into_inner().map_err(|error| csv_error(&error))
}

/// Counts the rows in `rejected.csv` for each input file.
///
/// # Errors
///
/// Returns an error if `bytes` is not valid CSV in UTF-8.
pub fn rows(bytes: &[u8]) -> Result<BTreeMap<String, u64>, csv::Error> {
    let mut rows = BTreeMap::new();
    for row in csv::Reader::from_reader(bytes).records() {
        *rows.entry(cell::undo(row?.get(0).unwrap_or_default()).to_owned()).or_insert(0) += 1;
    }
    Ok(rows)
}
