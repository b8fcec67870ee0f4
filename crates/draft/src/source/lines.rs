//! The rows of a sheet that is cut into parts. They keep their line numbers, so that a message points into the original.

use std::ops::Range;

use saylau_columns::cell::has_only_digits;
use saylau_sheets::records::{Record, Records};

/// The rows of a text, with one for each run of empty lines; `None` if a quotation mark is never closed.
pub fn read(text: &[u8], delimiter: u8) -> Option<Vec<Line>> {
    let (mut records, mut record) = (Records::new(text, delimiter, 1), Record::default());
    let (mut lines, mut next) = (Vec::new(), 1);
    while let Some(place) = records.next(&mut record) {
        if record.is_open() {
            return None;
        }
        lines.extend((place.line > next).then(|| Line::new(next, Vec::new())));
        let cells = record.iter().map(|cell| String::from_utf8_lossy(cell).trim().to_owned());
        lines.push(Line::new(place.line, cells.collect()));
        next =
            place.line + 1 + memchr::memchr_iter(b'\n', text[place.start..place.end].trim_ascii_end()).count() as u64;
    }
    Some(lines)
}

/// A row of a sheet, with the number of its line.
#[derive(Clone)]
pub struct Line {
    pub number: u64,
    pub cells: Vec<String>,
}

impl Line {
    pub fn new(number: u64, cells: Vec<String>) -> Self {
        Self { number, cells }
    }

    /// Its cells in these `columns`, behind so many empty ones.
    #[must_use]
    pub fn within(&self, columns: &Range<usize>, margin: usize) -> Self {
        let cells = self.cells.iter().take(columns.end).skip(columns.start).cloned();
        Self::new(self.number, vec![String::new(); margin].into_iter().chain(cells).collect())
    }

    /// The number of its cells up to the last filled one.
    pub fn width(&self) -> usize {
        self.filled().last().map_or(0, |(at, _)| at + 1)
    }

    pub fn cell(&self, at: usize) -> &str {
        self.cells.get(at).map_or("", String::as_str)
    }

    pub fn filled(&self) -> impl Iterator<Item = (usize, &str)> {
        self.cells.iter().map(String::as_str).enumerate().filter(|(_, cell)| !cell.is_empty())
    }

    pub fn is_empty(&self) -> bool {
        self.filled().next().is_none()
    }

    /// Whether two filled cells touch. Titles side by side stand apart.
    pub fn has_neighbours(&self) -> bool {
        self.filled().any(|(at, _)| !self.cell(at + 1).is_empty())
    }

    /// The number of its cells before the first filled one.
    pub fn margin(&self) -> usize {
        self.filled().next().map_or(0, |(at, _)| at)
    }

    pub fn texts(&self) -> impl Iterator<Item = &str> {
        self.filled().map(|(_, cell)| cell)
    }
}

/// Whether a spreadsheet would run a cell. A signed number and a quoted text such as `="017"` are only values.
pub fn is_formula(cell: &str) -> bool {
    let Some(rest) = cell.strip_prefix(['=', '+', '-', '@']) else { return false };
    let quoted = rest.strip_prefix('"').and_then(|text| text.strip_suffix('"'));
    !has_only_digits(rest) && quoted.is_none_or(|text| text.contains('"'))
}

/// A cell of a copy, with a space in front of a formula. Readers trim the space.
pub fn defused(cell: String) -> String {
    if is_formula(&cell) { format!(" {cell}") } else { cell }
}

/// Writes so many cells of each row, on the line that it has in the sheet.
pub fn write<'l>(rows: impl Iterator<Item = (&'l Line, usize)>, delimiter: u8) -> Vec<u8> {
    let (mut text, mut next) = (Vec::new(), 1);
    for (line, cells) in rows.filter(|(line, _)| !line.is_empty()) {
        text.extend((next..line.number).map(|_| b'\n'));
        next =
            line.number + 1 + line.cells.iter().take(cells).map(|cell| cell.matches('\n').count() as u64).sum::<u64>();
        let mut writer = csv::WriterBuilder::new().delimiter(delimiter).from_writer(&mut text);
        // Writing to memory cannot fail.
        _ = writer.write_record((0..cells).map(|at| defused(line.cell(at).to_owned())));
    }
    text
}
