//! Reads transposed tables: one column per station and one row per protocol line, named in one of its cells.
//!
//! Each station's column is read like a row of the wide layout, while findings point at the cell's real location. The
//! whole table is held in memory, because no station is complete before the last row.

use std::sync::Arc;

use saylau_i18n::message::say;
use saylau_tally::mapping::{Column, Mapping, Meaning};

use crate::readers::long::resolve_columns;
use crate::readers::selection::Selection;
use crate::readers::source_rows::{CellPlace, SourceRows};
use crate::readers::stated_total;
use crate::readers::unused::UnusedTracker;
use crate::readers::wide::{WideColumns, parse_protocol};
use crate::scope::Scope;
use saylau_manifest::{Layout, SourceSettings};
use saylau_sources::cells::{quote, quote_if_needed};
use saylau_sources::error::{Error, ErrorKind};
use saylau_sources::folder::Bytes;
use saylau_sources::reason::Reason;
use saylau_sources::records::Record;
use saylau_sources::sheet::{RowPlace, Shape, Sheet, text};

/// An in-memory table with one column per station and one row per protocol line.
struct TransposedTable {
    /// The cells of each line.
    lines: Vec<Record>,
    /// Each line's location in the file.
    places: Vec<RowPlace>,
    /// The number of columns in the longest line.
    width: usize,
}

/// Reads one protocol from each station column of a transposed table.
pub(crate) fn read(
    scope: &Scope,
    source: &SourceSettings,
    bytes: &Bytes,
    sheet: &mut Sheet,
    reading: &mut SourceRows,
) -> Result<(), Error> {
    let Layout::Columns { protocol: layout, line, stations, merged } = &source.layout else {
        return Err(Error::internal("expected a source with the columns layout"));
    };
    let mut table = load_table(sheet)?;
    let header = synthesise_header(&table, *line, bytes)?;
    // Row names become a synthetic header, so that rows can be looked up like columns.
    let mut names = Sheet::open(&header, Shape { delimiter: b',', header_rows: 1 })?;
    names.read_like(sheet);
    let relocate = |error: Error| relocate_duplicate_error(error, &table, *line, sheet);
    let columns = WideColumns::new(scope, source, layout, &names).map_err(relocate)?;
    let selection = Selection::new(scope, source, &names, reading).map_err(relocate)?;
    let only = selection.conditions(&names);
    let mut mapping = Mapping { only, ..columns.mapping(scope, source, &names) };
    let boundary_columns =
        [(Meaning::Line, Some(*line)), (Meaning::FirstStation, Some(stations.0)), (Meaning::LastStation, stations.1)];
    for (meaning, column) in boundary_columns {
        let position = column.and_then(|column| u64::try_from(column).ok()).map(|column| column + 1);
        if position.is_some() {
            mapping.columns.insert(meaning, vec![Column { position, ..Column::default() }]);
        }
    }
    reading.mapping = Some(Arc::new(mapping));
    let merged = merged.iter().map(|name| names.column(name, scope.file)).collect::<Result<Vec<_>, _>>();
    let merged = merged.map_err(relocate)?;
    let not_votes = resolve_columns(scope, &names, &source.not_votes).map_err(relocate)?;
    let used: Vec<usize> =
        selection.columns().chain(columns.used()).chain(merged.iter().copied()).chain(not_votes).collect();
    let mut unused = UnusedTracker::new(&names, &used);
    let (first, last) = (stations.0, stations.1.unwrap_or(usize::MAX).min(table.width.saturating_sub(1)));
    for line in merged {
        fill_merged_cells(&mut table.lines[line], first, last);
    }
    let mut name = String::new();
    for column in first..=last {
        let cells = table.cells(column);
        if cells.iter().all(|cell| cell.trim_ascii().is_empty()) {
            continue;
        }
        let row = names.row_of(&cells, table.column_location(sheet, column, &columns));
        if !selection.select(&row, reading) {
            continue;
        }
        reading.rows += 1;
        unused.observe(&row);
        let mut contest = None;
        name.clear();
        let origin = reading.origin(row.place);
        match parse_protocol(scope, &columns, origin, &row, &mut contest, &mut name) {
            Ok(protocol) => {
                unused.assess_protocol(&row, &protocol);
                reading.protocols.push(protocol);
            }
            Err(reason) => {
                let cell = table.cell_place(sheet, &names, column, &reason);
                let about = (contest, (!name.is_empty()).then_some(name.as_str()));
                reading.reject_at(scope, cell, row.place, about, &reason, Some(to_csv_row(&cells)));
            }
        }
    }
    reading.unused = Some(unused.columns(&names));
    if reading.aside.is_empty() && reading.selected.is_none() {
        let outer_columns = (line + 1..first).chain(last + 1..table.width);
        let totals: Vec<(usize, Record)> = outer_columns.map(|column| (column, table.cells(column))).collect();
        let rows = totals.iter().map(|(column, cells)| (*column, names.row_of(cells, RowPlace::default())));
        let place = |column, line: usize| sheet.place(table.places[line], Some(column));
        stated_total::compare(scope, &columns, rows, place, reading);
    }
    Ok(())
}

/// Loads all rows into memory. A malformed row is an error, because every station's protocol would lack it.
fn load_table(sheet: &mut Sheet) -> Result<TransposedTable, Error> {
    let mut table = TransposedTable { lines: Vec::new(), places: Vec::new(), width: 0 };
    while let Some(row) = sheet.next_row()? {
        let (place, malformed) = (row.place, row.malformed);
        table.width = table.width.max(row.cells.len());
        table.lines.push(row.cells.clone());
        table.places.push(place);
        if let Some(malformed) = malformed {
            return Err(sheet
                .bad_row(place, malformed)
                .help(say!("every row contains figures for all stations, so an invalid row cannot be set aside")));
        }
    }
    Ok(table)
}

/// Builds a synthetic CSV header from the row names in column `line`.
fn synthesise_header(table: &TransposedTable, line: usize, bytes: &Bytes) -> Result<Bytes, Error> {
    let names: Vec<&[u8]> = table.lines.iter().map(|cells| cells.get(line).unwrap_or_default()).collect();
    if names.iter().all(|name| name.trim_ascii().is_empty()) {
        let message = say!("column {} contains no row names", line + 1);
        return Err(Error::new(ErrorKind::ColumnMissing, bytes.path.as_str(), message)
            .help(say!("set `line` in `[source.columns]` to the position of the column with the row names")));
    }
    let quoted: Vec<String> = names.into_iter().map(|name| quote(text(name))).collect();
    let content = (quoted.join(",") + "\n").into_bytes();
    Ok(Bytes { path: bytes.path.clone(), content, sha256: String::new(), length: 0, read_as: None })
}

/// Rewrites a duplicate-column error to point at the duplicate row rather than the synthetic header. Other errors pass
/// through.
fn relocate_duplicate_error(error: Error, table: &TransposedTable, line: usize, sheet: &Sheet) -> Error {
    if error.kind() != ErrorKind::ColumnRepeated {
        return error;
    }
    let name = |at: usize| text(table.lines[at].get(line).unwrap_or_default()).trim();
    let named = |at: &usize| !name(*at).is_empty() && error.message().contains(&format!("`{}`", name(*at)));
    let rows: Vec<usize> = (0..table.lines.len()).filter(named).collect();
    let Some(second) = rows.get(1) else { return error };
    let positions: Vec<String> = rows.iter().map(|at| (at + 1).to_string()).collect();
    Error::new(ErrorKind::ColumnRepeated, sheet.path(), say!("more than one row is named `{}`", name(*second)))
        .spot(sheet.spot(table.places[*second], Some(line)))
        .help(say!("refer to the row by its position; the name appears at positions {}", positions.join(", ")))
}

/// Fills each empty cell in columns `first..=last` from its left neighbour, as for merged cells.
fn fill_merged_cells(line: &mut Record, first: usize, last: usize) {
    let mut previous: Vec<u8> = Vec::new();
    let mut filled = Record::default();
    for (column, cell) in line.iter().enumerate() {
        if (first..=last).contains(&column) && cell.trim_ascii().is_empty() {
            filled.push(&previous);
        } else {
            previous = cell.to_vec();
            filled.push(cell);
        }
    }
    *line = filled;
}

impl TransposedTable {
    /// Returns the cells of a column.
    fn cells(&self, column: usize) -> Record {
        self.lines.iter().map(|line| line.get(column).unwrap_or_default()).collect()
    }

    /// Returns the location of a station's column: the cell with its name, so that columns sort left to right.
    fn column_location(&self, sheet: &Sheet, column: usize, columns: &WideColumns) -> RowPlace {
        let line = columns.station_column().unwrap_or(0);
        self.places.get(line).map_or_default(|place| sheet.cell_bytes(*place, column))
    }

    fn cell_place(&self, sheet: &Sheet, names: &Sheet, column: usize, reason: &Reason) -> CellPlace {
        let line = reason.column.unwrap_or(0);
        let place = self.places.get(line).copied().unwrap_or_default();
        CellPlace {
            place: sheet.place(place, Some(column)),
            column: reason.column.map(|line| names.column_name(line)),
            sheet_cell: sheet.cell_name(place, Some(column)),
        }
    }
}

/// Formats a column's cells as one CSV row.
fn to_csv_row(cells: &Record) -> String {
    cells.iter().map(|cell| quote_if_needed(text(cell), b',')).collect::<Vec<_>>().join(",")
}
