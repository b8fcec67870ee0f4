//! Converts a sheet to the text that a spreadsheet program would export, with exactly one line per row.
//!
//! Row 17 becomes line 17 and column C its third cell, so locations correspond. Empty rows become empty lines. All
//! other rows are padded to the width of the widest.

use std::collections::BTreeSet;
use std::ops::Range;

use super::unseen::HiddenContent;
use crate::cells::quote_if_needed;
use crate::error::{Error, ErrorKind};
use crate::opening::OpenSettings;
use crate::opening::bounded::too_large;
use saylau_i18n::message::msg;

/// The formats' limits on rows and columns.
const MAX_ROWS: u32 = 1 << 20;
const MAX_COLUMNS: u32 = 1 << 14;

/// The presentation of a sheet. Rows and columns are 0-based.
#[derive(Default)]
pub(super) struct Layout {
    /// The hidden rows and columns.
    pub rows: Vec<Range<u32>>,
    pub columns: Vec<Range<u32>>,
    pub merged: Vec<Area>,
    /// The cells in which something is struck out.
    pub struck: BTreeSet<(u32, u32)>,
}

/// The first and last row, and the first and last column, of merged cells.
pub(super) type Area = [u32; 4];

/// Builds the text of a sheet, row by row.
pub(super) struct SheetText {
    delimiter: char,
    most: u64,
    text: String,
    /// The end offset and cell count of each row.
    rows: Vec<(usize, u32)>,
    /// The current row and its cell count, or `None` before the first row.
    open: Option<(u32, u32)>,
    /// Whether each column has any content.
    filled: Vec<bool>,
    counts_unseen: bool,
    pub layout: Layout,
    /// The merged areas that overlap the current row. Later ones are in the layout, in reverse order.
    merged: Vec<Area>,
    pub unseen: HiddenContent,
}

impl SheetText {
    /// Creates a sheet without cells.
    pub(super) fn new(wanted: &OpenSettings, mut layout: Layout) -> Self {
        layout.merged.sort_unstable_by(|left, right| right.cmp(left));
        Self {
            delimiter: char::from(wanted.delimiter),
            most: wanted.max_text_bytes(),
            text: String::new(),
            rows: Vec::new(),
            open: None,
            filled: Vec::new(),
            counts_unseen: wanted.counts_unseen,
            layout,
            merged: Vec::new(),
            unseen: HiddenContent::default(),
        }
    }

    /// Returns `true` if a cell is in a merged area but is not its first cell. Cells must be queried in order.
    fn is_covered(&mut self, row: u32, column: u32) -> bool {
        self.merged.extend(std::iter::from_fn(|| self.layout.merged.pop_if(|[top, ..]| *top <= row)));
        self.merged.retain(|[_, bottom, ..]| *bottom >= row);
        self.merged
            .iter()
            .any(|&[top, _, left, right]| (left..=right).contains(&column) && (top, left) != (row, column))
    }

    /// Returns `true` if there are no cells.
    pub(super) fn is_empty(&self) -> bool {
        self.open.is_none()
    }

    /// Returns whether this sheet may be notes to another: it is shorter and has a single column, while the other has
    /// several.
    pub(super) fn may_be_notes_to(&self, other: &Self) -> bool {
        let is_column = |sheet: &Self| {
            let last = sheet.open.map(|(_, cells)| cells);
            sheet.rows.iter().map(|(_, cells)| *cells).chain(last).all(|cells| cells <= 1)
        };
        self.rows.len() < other.rows.len() && is_column(self) && !is_column(other)
    }

    /// Returns the first non-empty cell, and whether its row has others.
    pub(super) fn begins_with(&self) -> (&str, bool) {
        let end = self.rows.iter().map(|(end, _)| *end).find(|end| *end > 0).unwrap_or(self.text.len());
        let row = &self.text[..end];
        row.split_once(',').map_or((row, false), |(first, _)| (first, true))
    }

    /// Appends a cell, which must come after the previous one in row-major order. Indices are 0-based. A cell with only
    /// whitespace is ignored.
    pub(super) fn put(&mut self, name: &str, row: u32, column: u32, cell: &str) -> Result<(), Error> {
        if cell.trim().is_empty() {
            return Ok(());
        }
        if self.is_covered(row, column) {
            if !self.counts_unseen {
                return Ok(());
            }
            self.unseen.counted.push((row, column));
        }
        self.unseen.struck.extend(self.layout.struck.get(&(row, column)));
        if row >= MAX_ROWS || column >= MAX_COLUMNS {
            let message = msg!("cell-out-of-range", most_rows = MAX_ROWS, most_columns = MAX_COLUMNS);
            return Err(Error::new(ErrorKind::Broken, name, message));
        }
        let cells = match self.open {
            Some((open, cells)) if open == row => cells,
            Some((open, _)) if open > row => return Err(out_of_order(name, row, column)),
            _ => self.begin(row),
        };
        if column < cells {
            return Err(out_of_order(name, row, column));
        }
        // Write a separator before this cell, and one for each skipped cell.
        let separators = if cells == 0 { column } else { column - cells + 1 };
        self.text.extend((0..separators).map(|_| self.delimiter));
        self.cell(cell);
        self.open = Some((row, column + 1));
        self.filled.resize(self.filled.len().max(column as usize + 1), false);
        self.filled[column as usize] = true;
        self.check(name, self.text.len())
    }

    /// Ends the current row and starts `row`. Returns its cell count, which is 0.
    fn begin(&mut self, row: u32) -> u32 {
        if let Some((_, cells)) = self.open {
            self.rows.push((self.text.len(), cells));
        }
        self.rows.resize(row as usize, (self.text.len(), 0));
        0
    }

    /// Writes a cell, quoted if necessary. Line breaks become spaces, so that each row is one line.
    fn cell(&mut self, cell: &str) {
        let has_line_end = memchr::memchr2(b'\r', b'\n', cell.as_bytes()).is_some();
        let in_one_line = has_line_end.then(|| cell.replace("\r\n", " ").replace(['\r', '\n'], " "));
        let delimiter = u8::try_from(self.delimiter).unwrap_or(b',');
        self.text.push_str(&quote_if_needed(in_one_line.as_deref().unwrap_or(cell), delimiter));
    }

    fn check(&self, name: &str, length: usize) -> Result<(), Error> {
        if length as u64 > self.most { Err(too_large(name, self.most)) } else { Ok(()) }
    }

    /// Returns what the text does not show. Hidden rows and columns are included only if they have content.
    pub(super) fn take_hidden(&mut self) -> HiddenContent {
        let last = self.open.map_or(0, |(row, _)| row + 1);
        let has_cells = |row: &u32| self.rows.get(*row as usize).is_none_or(|(_, cells)| *cells > 0);
        let rows: BTreeSet<u32> =
            self.layout.rows.iter().flat_map(|rows| rows.start..rows.end.min(last)).filter(has_cells).collect();
        let is_hidden = |column: &u32| {
            self.filled[*column as usize] && self.layout.columns.iter().any(|hidden| hidden.contains(column))
        };
        let columns = (0..).take(self.filled.len()).filter(is_hidden).collect();
        HiddenContent { rows: rows.into_iter().collect(), columns, ..std::mem::take(&mut self.unseen) }
    }

    /// Returns the text, with each row padded to the width of the widest.
    pub(super) fn finish(mut self, name: &str) -> Result<String, Error> {
        if let Some((_, cells)) = self.open {
            self.rows.push((self.text.len(), cells));
        }
        let width = self.rows.iter().map(|(_, cells)| *cells).max().unwrap_or(0);
        let missing = |cells: u32| if cells == 0 { 0 } else { (width - cells) as usize };
        let filling: usize = self.rows.iter().map(|(_, cells)| missing(*cells) + 1).sum();
        self.check(name, self.text.len() + filling)?;
        let mut filled = String::with_capacity(self.text.len() + filling);
        let mut start = 0;
        for (end, cells) in self.rows {
            filled.push_str(&self.text[start..end]);
            filled.extend((0..missing(cells)).map(|_| self.delimiter));
            filled.push('\n');
            start = end;
        }
        Ok(filled)
    }
}

fn out_of_order(name: &str, row: u32, column: u32) -> Error {
    let message = msg!("cell-out-of-order", cell = reference(u64::from(row), u64::from(column)));
    Error::new(ErrorKind::Broken, name, message).help(msg!("hint-resave-workbook"))
}

/// Returns a cell reference such as `C17` for a 0-based row and column.
pub(crate) fn reference(row: u64, column: u64) -> String {
    format!("{}{}", column_letters(column), row + 1)
}

/// Returns the letters of a 0-based column.
pub(super) fn column_letters(column: u64) -> String {
    let last = char::from(b'A' + u8::try_from(column % 26).unwrap_or(0));
    if column < 26 { last.into() } else { format!("{}{last}", column_letters(column / 26 - 1)) }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn empty(delimiter: u8, most: u64) -> SheetText {
        SheetText::new(&OpenSettings { delimiter, max_bytes: Some(most), ..OpenSettings::default() }, Layout::default())
    }

    #[test]
    fn sheet_row_becomes_text_line() {
        let mut sheet = empty(b';', 1000);
        let cells =
            [(1, 1, "Итого\nпо району"), (1, 2, "a;b"), (3, 0, "say \"x\""), (3, 4, "7"), (4, 0, "  "), (5, 0, "1")];
        for (row, column, cell) in cells {
            sheet.put("a.xlsx", row, column, cell).unwrap();
        }
        let text = sheet.finish("a.xlsx").unwrap();
        assert_eq!(text, "\n;Итого по району;\"a;b\";;\n\n\"say \"\"x\"\"\";;;;7\n\n1;;;;\n");
    }

    #[test]
    fn cells_must_be_ordered_and_in_bounds() {
        let mut sheet = empty(b',', 1000);
        sheet.put("a.xlsx", 2, 2, "x").unwrap();
        for (row, column) in [(2, 2), (2, 0), (1, 7), (1 << 20, 0), (3, 1 << 14), (u32::MAX, u32::MAX)] {
            assert_eq!(sheet.put("a.xlsx", row, column, "y").unwrap_err().kind(), ErrorKind::Broken, "{row} {column}");
        }
        let mut wide = empty(b',', 50_000);
        for row in 0..3 {
            wide.put("a.xlsx", row, 0, "x").unwrap();
        }
        wide.put("a.xlsx", 3, (1 << 14) - 1, "y").unwrap();
        assert_eq!(wide.finish("a.xlsx").unwrap_err().kind(), ErrorKind::TooLarge, "each row would be as wide");
    }

    #[test]
    fn formats_cell_reference() {
        let names = [(16, 2), (0, 0), (0, 25), (0, 26), (8, 51), (1, 701), (0, 702), (0, 16383)];
        let names = names.map(|(row, column)| reference(row, column));
        assert_eq!(names, ["C17", "A1", "Z1", "AA1", "AZ9", "ZZ2", "AAA1", "XFD1"]);
    }

    #[test]
    fn short_single_column_is_notes() {
        let sheet = |rows: u32, columns: u32| {
            let mut text = empty(b',', 1000);
            for (row, column) in (0..rows).flat_map(|row| (0..columns).map(move |column| (row, column))) {
                text.put("book", row, column, "x").unwrap();
            }
            text
        };
        let table = sheet(4, 3);
        assert!(sheet(1, 1).may_be_notes_to(&table) && sheet(3, 1).may_be_notes_to(&table));
        for other in [sheet(4, 1), sheet(9, 1), sheet(2, 2)] {
            assert!(!other.may_be_notes_to(&table));
        }
        assert!(!sheet(1, 1).may_be_notes_to(&sheet(4, 1)));
    }
}
