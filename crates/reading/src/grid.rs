//! Parses delimited text into dictionary-encoded columns, before any row is classified as header or data.

mod delimiters;

use std::borrow::Cow;
use std::io::{self, Read};

use rayon::prelude::*;
use saylau_sheets::coded::{BLOCK_BYTES, CodedRows, Dictionary};
use saylau_sheets::records::{Record, mend_line_ends};
use saylau_sheets::sheet::one_line;
use unicode_normalization::UnicodeNormalization;

pub use self::delimiters::delimiter;
use crate::index;

/// The delimiters that are detected, in order of preference.
const DELIMITERS: [u8; 4] = *b",;\t|";

/// The classification of a line of a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Class {
    /// Column headers.
    Header,
    /// Figures that are counted.
    Data,
    /// A total of other lines, which is checked but never added.
    Total,
    /// A duplicate of another line.
    Copy,
    /// Ballots or voters that count for no choice, such as blank ballots.
    Account,
    /// Votes from another stage of the count, such as an interim report.
    OtherCount,
    /// Percentages of the figures in another line.
    Shares,
    /// A title or a remark.
    Note,
    /// The signature block below the figures.
    Signature,
    /// A row that is excluded because it does not fit the others.
    SetAside(Aside),
}

/// Why a row is set aside.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Aside {
    /// The row has the wrong number of cells.
    Cells,
    /// The row has a number beyond the last header.
    Figures,
    /// The cell in this column, counted from 0, should be a number and is not.
    NoNumber(usize),
    /// The cell in this column, counted from 0, is a number where other rows have names.
    Number(usize),
    /// The row's place already appeared with different figures.
    Again,
}

/// A dictionary-encoded column under construction: each distinct text once, and a code for each row.
#[derive(Default)]
pub(crate) struct ColumnBuilder {
    written: Dictionary,
    /// For each cell as it is written, the code of its clean text.
    codes: Vec<Option<u32>>,
    pub(crate) texts: Vec<Box<str>>,
    pub(crate) cells: Vec<u32>,
    /// The cells that [`clean`] changed, as they are written and as they are read.
    tidied: Vec<(String, String)>,
}

impl ColumnBuilder {
    /// A column of `coded` rows, whose blocks begin at the rows `firsts`.
    fn of_coded(coded: &CodedRows, column: usize, firsts: &[usize]) -> Self {
        let mut store = Self { written: coded.dictionaries()[column].clone(), ..Self::default() };
        let clean: Vec<u32> = (0..index(store.written.count())).map(|written| store.code_of(written)).collect();
        for (block, &first) in coded.blocks().iter().zip(firsts) {
            let written = block.codes(column);
            if !written.is_empty() {
                store.cells.resize(first, 0);
                store.cells.extend(written.into_iter().map(|written| clean[written as usize]));
            }
        }
        store
    }

    pub(crate) fn push(&mut self, row: usize, cell: &[u8]) {
        if !cell.is_empty() {
            let written = self.written.code(cell);
            let code = self.code_of(written);
            self.cells.resize(row, 0);
            self.cells.push(code);
        }
    }

    /// The code of a `written` cell's clean text, which is added if it is new.
    fn code_of(&mut self, written: u32) -> u32 {
        if let Some(code) = self.codes.get(written as usize).copied().flatten().or((written == 0).then_some(0)) {
            return code;
        }
        if self.texts.is_empty() {
            (self.texts, self.codes) = (vec!["".into()], vec![Some(0)]);
        }
        let cell = self.written.cell(written);
        let text = String::from_utf8_lossy(cell);
        let clean: Box<str> = clean(&text).into();
        if *clean != *text.trim_ascii() {
            self.tidied.push((one_line(text.trim_ascii()).into_owned(), clean.to_string()));
        }
        let usual = if clean.as_bytes() == cell { written } else { self.written.code(clean.as_bytes()) };
        self.codes.resize(self.written.count(), None);
        let code = *self.codes[usual as usize].get_or_insert_with(|| {
            self.texts.push(clean);
            index(self.texts.len() - 1)
        });
        self.codes[written as usize] = Some(code);
        code
    }

    /// Extracts these rows (in ascending order) as codes, with a dictionary of only the texts they use.
    pub(crate) fn of_rows(self, rows: &[usize]) -> (Vec<u32>, Vec<Box<str>>) {
        let Self { texts: mut all, mut cells, .. } = self;
        if all.is_empty() {
            return (vec![0; rows.len()], vec!["".into()]);
        }
        cells.resize(cells.len().max(rows.last().map_or(0, |last| last + 1)), 0);
        let mut number = vec![u32::MAX; all.len()];
        number[0] = 0;
        let mut texts: Vec<Box<str>> = vec!["".into()];
        for (new, &row) in rows.iter().enumerate() {
            let code = cells[row] as usize;
            if number[code] == u32::MAX {
                number[code] = index(texts.len());
                texts.push(std::mem::take(&mut all[code]));
            }
            cells[new] = number[code];
        }
        cells.truncate(rows.len());
        (cells, texts)
    }

    pub(crate) fn code(&self, row: usize) -> u32 {
        self.cells.get(row).copied().unwrap_or(0)
    }

    pub(crate) fn text(&self, row: usize) -> &str {
        self.texts.get(self.code(row) as usize).map_or("", |text| text)
    }
}

/// Cleans a cell: trims and collapses white space, strips surrounding quotes and zero-width characters, and composes
/// accents (NFC).
fn clean(cell: &str) -> Cow<'_, str> {
    let quote = |letter: char| matches!(letter, '\'' | '"' | '“' | '”');
    // Exports write `="017"` so that a spreadsheet program keeps the zeros.
    let cell = cell.strip_prefix("=\"").and_then(|text| text.strip_suffix('"')).unwrap_or(cell);
    let plain = cell.is_ascii()
        && !cell.contains("  ")
        && !cell.bytes().any(|byte| byte.is_ascii_control())
        && !cell.starts_with([' ', '\'', '"'])
        && !cell.ends_with([' ', '\'', '"']);
    if plain {
        return Cow::Borrowed(cell);
    }
    let seen: String = cell.chars().filter(|letter| !matches!(letter, '\u{feff}' | '\u{200b}')).nfc().collect();
    let words = seen.split_whitespace().collect::<Vec<_>>().join(" ");
    // A quote at the end of `Party "Hope"` closes one inside the name.
    let bare = words.trim_matches(quote).trim();
    Cow::Owned(if bare.contains(['"', '“', '”', '„']) || bare.contains(" '") || bare.contains("' ") {
        words
    } else {
        bare.to_owned()
    })
}

/// The raw cells of a file, stored column by column, with the line number of each row.
#[derive(Default)]
pub struct Grid {
    pub(crate) stores: Vec<ColumnBuilder>,
    /// The (row, line) of each row that is not on the line right after the previous row.
    jumps: Vec<(usize, u64)>,
    /// The number of cells in each row.
    pub(crate) widths: Vec<u16>,
    swallowing: Option<u64>,
    lacks_line_end: bool,
    is_unwrapped: bool,
}

impl Grid {
    /// Parses delimited text, detecting the delimiter. The grid is empty if the text has too many columns.
    pub fn of_text(text: &[u8]) -> Self {
        Self::read(text, None).unwrap_or_default()
    }

    /// Parses a stream of delimited text, detecting the `delimiter` unless it is given.
    pub fn read(text: impl Read + Send, delimiter: Option<u8>) -> io::Result<Self> {
        Self::read_coded(text, delimiter).map(|(grid, _)| grid)
    }

    /// The same, with the cells as they are written.
    #[doc(hidden)]
    pub fn read_coded(mut text: impl Read + Send, delimiter: Option<u8>) -> io::Result<(Self, CodedRows)> {
        let mut head = Vec::new();
        let cut = (&mut text).take(BLOCK_BYTES as u64).read_to_end(&mut head)? == BLOCK_BYTES;
        let head = head.strip_prefix("\u{feff}".as_bytes()).unwrap_or(&head);
        let mut block = head[..head.iter().rposition(|byte| cut && *byte == b'\n').unwrap_or(head.len())].to_vec();
        mend_line_ends(&mut block);
        let quoted = delimiter.is_none() && is_quoted(&block);
        if quoted {
            block = without_quotes(&block);
        }
        let delimiter = delimiter.unwrap_or_else(|| self::delimiter(&block));
        let coded = CodedRows::read(head.chain(text), delimiter, |block| {
            if quoted { without_quotes(block).into() } else { block.into() }
        })?;
        let mut grid = Self { is_unwrapped: quoted, swallowing: coded.swallowing_line(), ..Self::default() };
        let mut firsts = Vec::new();
        for block in coded.blocks() {
            firsts.push(grid.rows());
            block.rows().for_each(|(place, width)| grid.add_row(place.line, width));
        }
        let columns = (0..coded.dictionaries().len()).into_par_iter();
        grid.stores = columns.map(|column| ColumnBuilder::of_coded(&coded, column, &firsts)).collect();
        grid.lacks_line_end = grid.last_line() > coded.line_ends();
        grid.drop_spare_cells();
        Ok((grid, coded))
    }

    /// Drops the empty columns at the end that only some rows have, as a typist's stray delimiters make them.
    fn drop_spare_cells(&mut self) {
        let used = self.stores.iter().rposition(|store| store.texts.len() > 1).map_or(0, |last| last + 1);
        if used > 1 && used < self.stores.len() && self.often_ends_early(used) {
            self.stores.truncate(used);
            let used = u16::try_from(used).unwrap_or(u16::MAX);
            self.widths.iter_mut().for_each(|width| *width = used.min(*width));
        }
    }

    /// Whether rows with `least` cells or more lack the last ones by habit: half do, or some between the widest rows. A
    /// title, a signature or a last row that is cut off shows none.
    pub(crate) fn often_ends_early(&self, least: usize) -> bool {
        let widths = self.widths.iter().map(|width| usize::from(*width)).filter(|width| *width >= least);
        let is_short: Vec<bool> = widths.map(|width| width < self.stores.len()).collect();
        2 * is_short.iter().filter(|is_short| **is_short).count() >= is_short.len()
            || is_short.chunk_by(bool::eq).filter(|run| !run[0]).count() > 1
    }

    /// Whether the last row has no line end, as in a file that is cut short.
    #[doc(hidden)]
    pub fn lacks_line_end(&self) -> bool {
        self.lacks_line_end
    }

    /// The first line in which a stray quote swallows the rows below.
    #[doc(hidden)]
    pub fn swallowing_line(&self) -> Option<u64> {
        self.swallowing
    }

    /// The cells that are read without their odd spaces, quotes or hidden characters: as written, and as read.
    #[doc(hidden)]
    pub fn tidied(&self) -> impl Iterator<Item = &(String, String)> {
        self.stores.iter().flat_map(|store| &store.tidied).filter(|(written, read)| written != read)
    }

    /// Whether each row of the file is wrapped in quotes as a whole.
    #[doc(hidden)]
    pub fn is_unwrapped(&self) -> bool {
        self.is_unwrapped
    }

    /// The line and the cells of each row.
    #[doc(hidden)]
    pub fn lines(&self) -> impl ExactSizeIterator<Item = (u64, Vec<&str>)> {
        (0..self.rows()).map(|row| self.line_and_cells(row))
    }

    /// Those of one row.
    #[doc(hidden)]
    pub fn line_and_cells(&self, row: usize) -> (u64, Vec<&str>) {
        (self.line(row), self.row(row, self.stores.len()))
    }

    /// Empties the row at this line.
    #[doc(hidden)]
    pub fn clear(&mut self, line: u64) {
        let row = self.row_in(line);
        self.stores.iter_mut().filter_map(|store| store.cells.get_mut(row)).for_each(|cell| *cell = 0);
    }

    /// The number of empty lines, computed as the lines that start no row.
    pub(crate) fn blank(&self) -> u64 {
        self.last_line().max(1).saturating_sub(self.rows() as u64)
    }

    /// The line number of the last row; 0 if there are no rows.
    pub(crate) fn last_line(&self) -> u64 {
        self.rows().checked_sub(1).map_or(0, |row| self.line(row))
    }

    /// Records the line number of a new row, and how many cells it has.
    fn add_row(&mut self, line: u64, width: usize) {
        let row = self.rows();
        if self.jumps.last().is_none_or(|(first, at)| at + (row - first) as u64 != line) {
            self.jumps.push((row, line));
        }
        self.widths.push(u16::try_from(width).unwrap_or(u16::MAX));
    }

    /// Appends a row with its line number.
    pub fn push(&mut self, line: u64, cells: &Record) {
        let row = self.rows();
        if self.stores.len() < cells.len() {
            self.stores.resize_with(cells.len(), ColumnBuilder::default);
        }
        self.stores.iter_mut().zip(cells.iter()).for_each(|(store, cell)| store.push(row, cell));
        self.add_row(line, cells.len());
    }

    pub(crate) fn rows(&self) -> usize {
        self.widths.len()
    }

    /// The index of the row at a line number, or of the next row if none starts there.
    pub(crate) fn row_in(&self, line: u64) -> usize {
        let next = self.jumps.partition_point(|(_, other)| *other < line);
        let end = self.jumps.get(next).map_or(self.rows(), |(row, _)| *row);
        let behind = |(row, at): &(usize, u64)| usize::try_from(line - at).ok()?.checked_add(*row);
        self.jumps[..next].last().and_then(behind).map_or(end, |row| row.min(end))
    }

    /// The line number at which a row starts.
    pub(crate) fn line(&self, row: usize) -> u64 {
        let (first, line) = self.jumps[self.jumps.partition_point(|(first, _)| *first <= row) - 1];
        line + (row - first) as u64
    }

    pub(crate) fn row(&self, row: usize, width: usize) -> Vec<&str> {
        self.stores.iter().take(width).map(|store| store.text(row)).collect()
    }
}

/// Unwraps a line that is one quoted cell containing delimiters. Spreadsheets that expect another delimiter save whole
/// rows this way.
fn within_quotes(line: &[u8]) -> Option<Vec<u8>> {
    let mut bytes = line.trim_ascii_end().strip_prefix(b"\"")?.strip_suffix(b"\"")?.iter().copied().peekable();
    let mut cell = Vec::new();
    while let Some(byte) = bytes.next() {
        if byte == b'"' {
            // A quote that is not doubled ends the cell, so the line has several cells.
            bytes.next_if_eq(&b'"')?;
        }
        cell.push(byte);
    }
    (cell.iter().filter(|byte| DELIMITERS.contains(byte)).count() > 1).then_some(cell)
}

/// The number of lines sampled to detect rows wrapped in quotes.
const LINES_TRIED: usize = 1000;

/// Whether every sampled line is a whole row wrapped in quotes, and some of them contain numbers.
fn is_quoted(text: &[u8]) -> bool {
    let lines = text.split(|byte| *byte == b'\n').filter(|line| !line.trim_ascii().is_empty());
    let rows: Vec<_> = lines.take(LINES_TRIED).map(within_quotes).collect::<Option<_>>().unwrap_or_default();
    let mut cells = rows.iter().skip(1).flat_map(|row| row.split(|byte| DELIMITERS.contains(byte)));
    cells.any(|cell| !cell.is_empty() && cell.iter().all(u8::is_ascii_digit))
}

fn without_quotes(text: &[u8]) -> Vec<u8> {
    let rows = text.split(|byte| *byte == b'\n').map(|line| within_quotes(line).unwrap_or_else(|| line.to_vec()));
    rows.collect::<Vec<_>>().join(&b'\n')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rows_keep_their_lines_through_blocks_and_gaps() {
        let (mut text, mut lines, mut line) = (String::new(), Vec::new(), 1);
        for row in 0..BLOCK_BYTES / 100 {
            lines.push(line);
            let (cell, more) = [("a", 1), ("\"b\nb\"", 2), ("c\n\n", 3), ("d", 1), ("e", 1)][row % 5];
            text.extend(["x".repeat(250).as_str(), ",", cell, "\n"]);
            line += more;
        }
        let grid = Grid::of_text(text.as_bytes());
        assert_eq!((0..grid.rows()).map(|row| grid.line(row)).collect::<Vec<_>>(), lines);
        for line in 0..line + 2 {
            assert_eq!(grid.row_in(line), lines.partition_point(|other| *other < line));
        }
    }
}
