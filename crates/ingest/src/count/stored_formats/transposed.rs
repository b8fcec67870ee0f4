//! Feeds a table in the layout `columns` to its reader, each station's column as one row.
//!
//! The whole table is held in memory, because no station is complete before the last line.

use saylau_i18n::message::msg;
use saylau_manifest::StationColumns;
use saylau_sources::cells::{quote, quote_if_needed};
use saylau_sources::error::{Error, ErrorKind};
use saylau_sources::folder::Bytes;
use saylau_sources::records::Record;
use saylau_sources::sheet::{RowPlace, Shape, Sheet, text};

use super::layouts::StrictRules;
use crate::count::readers::source_rows::{CellPlace, SourceRows};
use crate::count::scope::Scope;
use crate::count::totals::interner::Interner;
use crate::count::totals::rows::{Context, Extract, RejectedFigures, RowOutcome, TableReader};

/// A line of the table, with its location in the file.
type Line = (RowPlace, Record);

/// The source that a transposed file belongs to.
#[derive(Clone, Copy)]
pub(super) struct TransposedFile<'a> {
    pub scope: &'a Scope<'a>,
    pub context: &'a Context<'a>,
    pub source_file: usize,
}

/// Reads one protocol from each station column. Findings point at the cells' real locations.
pub(super) fn read(
    TransposedFile { scope, context, source_file }: TransposedFile,
    sheet: &mut Sheet,
    StationColumns { line, first, last }: StationColumns,
    texts: &mut Interner,
) -> Result<(SourceRows, Extract), Error> {
    let mut lines = load_lines(sheet)?;
    let header = synthesise_header(&column_cells(&lines, line), line, sheet.path())?;
    let mut names = Sheet::open(&header, Shape { delimiter: b',', header_rows: 1 })?;
    names.read_like(sheet);
    let relocate = |error| relocate_duplicate_error(error, &lines, line, sheet);
    let rules = StrictRules::new(scope, context, &names).map_err(relocate)?;
    let mut table = TableReader::new(context, source_file, &names, Some(&rules), texts).map_err(relocate)?;
    let width = lines[0].1.len();
    let last = last.unwrap_or(usize::MAX).min(width - 1);
    for &merged in &table.merged {
        if let Some((_, cells)) = lines.get_mut(merged) {
            *cells = with_merged_cells(cells, first, last);
        }
    }
    let place_of = |line: usize| lines.get(line).map(|(place, _)| *place);
    for column in first..=last {
        let cells = column_cells(&lines, column);
        if cells.iter().all(|cell| cell.trim_ascii().is_empty()) {
            continue;
        }
        // A station is located at the cell with its name, so that stations sort left to right.
        let location = place_of(rules.locator.station_column().unwrap_or(0));
        let location = location.map_or_default(|place| sheet.cell_bytes(place, column));
        if let RowOutcome::Rejected(rejection) = table.process_row(&mut names.row_of(&cells, location), location, None)
        {
            let place = place_of(rejection.reason.column.unwrap_or(0)).unwrap_or_default();
            let name = rejection.reason.column.map(|line| names.column_name(line));
            let cell = CellPlace { column: name, ..CellPlace::new(sheet, place, Some(column)) };
            let text = cells.iter().map(|cell| quote_if_needed(text(cell), b',')).collect::<Vec<_>>().join(",");
            table.extract.rejected.push(RejectedFigures { location, cell, rejection, text });
        }
    }
    let others: Vec<_> =
        (line + 1..first).chain(last + 1..width).map(|column| (column, column_cells(&lines, column))).collect();
    let others = others.iter().map(|(column, cells)| (*column, names.row_of(cells, RowPlace::default())));
    rules.compare_total(&mut table, others, |column, line| sheet.place(lines[line].0, Some(column)));
    Ok(table.finish(&names))
}

/// Loads all lines into memory. A malformed one is an error, because every station's protocol would lack it.
fn load_lines(sheet: &mut Sheet) -> Result<Vec<Line>, Error> {
    let mut lines = Vec::new();
    while let Some(row) = sheet.next_row()? {
        let (place, malformed) = (row.place, row.malformed);
        lines.push((place, row.cells.clone()));
        if let Some(malformed) = malformed {
            return Err(sheet.bad_row(place, malformed).help(msg!("cannot-set-row-aside")));
        }
    }
    Ok(lines)
}

fn column_cells(lines: &[Line], column: usize) -> Record {
    lines.iter().map(|(_, cells)| cells.get(column).unwrap_or_default()).collect()
}

/// Builds a CSV header from the `names` in column `line`, so that lines can be looked up like columns.
fn synthesise_header(names: &Record, line: usize, path: &str) -> Result<Bytes, Error> {
    if names.iter().all(|name| name.trim_ascii().is_empty()) {
        return Err(Error::new(ErrorKind::ColumnMissing, path, msg!("no-row-names", column = line + 1))
            .help(msg!("hint-set-line-column")));
    }
    let quoted: Vec<String> = names.iter().map(|name| quote(text(name))).collect();
    Ok(Bytes { path: path.to_owned(), content: (quoted.join(",") + "\n").into_bytes(), ..Bytes::default() })
}

/// Rewrites a duplicate-column error to point at the duplicate row rather than the synthetic header.
fn relocate_duplicate_error(error: Error, lines: &[Line], line: usize, sheet: &Sheet) -> Error {
    let name = |at: usize| text(lines[at].1.get(line).unwrap_or_default()).trim();
    let named = |at: &usize| !name(*at).is_empty() && error.message().contains(&format!("`{}`", name(*at)));
    let rows: Vec<usize> = (0..lines.len()).filter(named).collect();
    let (ErrorKind::ColumnRepeated, Some(&second)) = (error.kind(), rows.get(1)) else { return error };
    let positions: Vec<String> = rows.iter().map(|at| (at + 1).to_string()).collect();
    Error::new(ErrorKind::ColumnRepeated, sheet.path(), msg!("row-name-ambiguous", name = name(second)))
        .spot(sheet.spot(lines[second].0, Some(line)))
        .help(msg!("hint-row-position", positions = positions.join(", ")))
}

/// Fills each empty cell in columns `first..=last` from its left neighbour.
fn with_merged_cells(cells: &Record, first: usize, last: usize) -> Record {
    let mut left: &[u8] = &[];
    let filled = cells.iter().enumerate().map(|(column, cell)| {
        if !(first..=last).contains(&column) || !cell.trim_ascii().is_empty() {
            left = cell;
        }
        left
    });
    filled.collect()
}
