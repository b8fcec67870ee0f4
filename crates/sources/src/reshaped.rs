//! Tables derived from other shapes: transposed or stacked tables, and XML elements.

use std::collections::HashMap;

use csv::WriterBuilder;

use crate::column_name::numbered;
use crate::error::Error;
use crate::folder::Bytes;
use crate::records::Record;
use crate::sheet::{RowPlace, Shape, Sheet, one_line, text};
use crate::titles::titled;

/// A table with one row per line, and the source location of each row.
pub struct Reshaped {
    /// The rows, with commas between their cells.
    pub bytes: Bytes,
    /// The location of each line in the original file.
    pub places: Vec<RowPlace>,
}

impl Reshaped {
    /// Builds a table from rows. Line breaks in cells become spaces, so that each row is one line.
    pub(crate) fn from_rows<'c, R: IntoIterator<Item = &'c str>>(
        path: &str,
        rows: impl IntoIterator<Item = R>,
        places: Vec<RowPlace>,
    ) -> Result<Self, Error> {
        let broken = |error: &dyn std::fmt::Display| Error::internal(format!("{path}: {error}"));
        let mut writer = WriterBuilder::new().flexible(true).from_writer(Vec::new());
        for row in rows {
            let cells: Vec<_> = row.into_iter().map(one_line).collect();
            writer.write_record(cells.iter().map(|cell| cell.as_bytes())).map_err(|error| broken(&error))?;
        }
        let content = writer.into_inner().map_err(|error| broken(&error))?;
        Ok(Self { bytes: Bytes { path: path.to_owned(), content, ..Bytes::default() }, places })
    }
}

/// Merges vertically stacked tables into one with the union of their columns.
///
/// Each header is recognised by this text in its first non-empty cell. Single-cell rows above a header are the table's
/// title, which becomes the first column. An unnamed column is named by its position.
pub fn stacked(bytes: &Bytes, delimiter: u8, begins: &str) -> Result<Reshaped, Error> {
    let mut sheet = Sheet::open(bytes, Shape { delimiter, header_rows: 0 })?;
    let mut names = vec![String::from("title")];
    let mut numbers: HashMap<String, usize> = HashMap::new();
    let (mut title, mut columns): (String, Vec<Option<usize>>) = Default::default();
    let mut rows: Vec<(RowPlace, Vec<(usize, String)>)> = Vec::new();
    // Single-cell rows are a title if a header follows, and data otherwise.
    let mut single = Vec::new();
    while let Some(row) = sheet.next_row()? {
        let cells: Vec<&str> = row.cells.iter().map(|cell| text(cell).trim()).collect();
        let mut filled = cells.iter().filter(|cell| !cell.is_empty());
        let (first, second) = (filled.next().copied().unwrap_or_default(), filled.next());
        if first == begins {
            let last = cells.iter().rposition(|cell| !cell.is_empty()).unwrap_or(0);
            let name = |(at, cell): (usize, &&str)| match one_line(cell) {
                name if name.is_empty() && at < last => format!("column {}", at + 1),
                name => name.into_owned(),
            };
            let written: Vec<String> = cells.iter().enumerate().map(name).collect();
            let column = |name: String| {
                (!name.is_empty()).then(|| {
                    *numbers.entry(name.clone()).or_insert_with(|| {
                        names.push(name);
                        names.len() - 1
                    })
                })
            };
            columns = numbered(&written).into_iter().map(column).collect();
            if !single.is_empty() {
                let lines = single.drain(..).map(|(_, cells): (_, Vec<String>)| cells.concat());
                title = lines.filter(|line| !line.is_empty()).fold(String::new(), |above, line| titled(&above, &line));
            }
            continue;
        }
        single.push((row.place, cells.iter().map(|cell| (*cell).to_owned()).collect()));
        if second.is_some() && !columns.is_empty() {
            for (place, cells) in single.drain(..) {
                let figures = columns.iter().zip(cells).filter_map(|(column, cell)| Some(((*column)?, cell)));
                rows.push((place, std::iter::once((0, title.clone())).chain(figures).collect()));
            }
        }
    }
    let places = std::iter::once(RowPlace::default()).chain(rows.iter().map(|(place, _)| *place)).collect();
    let width = names.len();
    let table = rows.into_iter().map(|(_, filled)| {
        let mut cells = vec![String::new(); width];
        for (column, cell) in filled {
            cells[column] = cell;
        }
        cells
    });
    let lines: Vec<Vec<String>> = std::iter::once(names).chain(table).collect();
    Reshaped::from_rows(&bytes.path, lines.iter().map(|cells| cells.iter().map(String::as_str)), places)
}

/// Transposes a table. The location of a new row is the first non-empty cell of its column.
pub fn turned(bytes: &Bytes, delimiter: u8) -> Result<Reshaped, Error> {
    let mut sheet = Sheet::open(bytes, Shape { delimiter, header_rows: 0 })?;
    let mut rows: Vec<(RowPlace, Record)> = Vec::new();
    while let Some(row) = sheet.next_row()? {
        rows.push((row.place, row.cells.clone()));
    }
    let width = rows.iter().map(|(_, cells)| cells.len()).max().unwrap_or_default();
    let filled = |column: usize| {
        let cell = |cells: &Record| cells.get(column).is_some_and(|cell| !cell.trim_ascii().is_empty());
        rows.iter().find(|(_, cells)| cell(cells)).map(|(place, _)| sheet.cell_bytes(*place, column))
    };
    let places = (0..width).map(|column| filled(column).unwrap_or_default()).collect();
    let columns =
        (0..width).map(|column| rows.iter().map(move |(_, cells)| text(cells.get(column).unwrap_or_default()).trim()));
    Reshaped::from_rows(&bytes.path, columns, places)
}
