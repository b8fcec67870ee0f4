//! The rows of a file as columns of texts, each text once.

use std::borrow::Cow;
use std::io::{self, Read};

use rayon::prelude::*;
use rustc_hash::FxHashMap;
use saylau_sheets::blocks::Blocks;
use saylau_sheets::records::{Record, Records, mend_line_ends};
use unicode_normalization::UnicodeNormalization;

use crate::index;

/// What may stand between the cells of a text.
const DELIMITERS: [u8; 4] = *b",;\t|";

/// So many bytes are read at a time.
const BLOCK: usize = 1 << 20;
/// So many blocks are taken apart side by side.
const ROUND: usize = 4;
/// A wider table is no table of results.
const COLUMNS: usize = 20_000;
/// So many rows are looked at to find out what stands between the cells.
const ROWS_TRIED: u128 = 1000;

/// What a line of a file is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Class {
    /// Names of columns.
    Header,
    /// Figures that are counted.
    Data,
    /// The sum of other lines: checked, never added.
    Total,
    /// Figures that stand in another line already.
    Copy,
    /// Ballots that stand for nobody.
    Account,
    /// The same votes at another stage of their count.
    OtherCount,
    /// Shares of the figures in another line.
    Shares,
    /// A title or a remark.
    Note,
    /// Who signs below the figures.
    Signature,
    /// A row that doesn't fit the others.
    SetAside(Aside),
}

/// Why a row is set aside.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Aside {
    /// It has another number of cells.
    Cells,
    /// It has more figures than the header has names.
    Figures,
    /// This column, 0 for the first, holds something that is no number.
    NoNumber(usize),
    /// This column, 0 for the first, holds a number where the others hold names.
    Number(usize),
    /// Its place stands in an earlier row with other figures.
    Again,
}

/// The numbers of texts.
#[derive(Default)]
struct Codes {
    long: FxHashMap<Box<[u8]>, u32>,
    /// Those of short texts, as figures are, by their bytes as one number.
    short: FxHashMap<u64, u32>,
}

/// Fewer bytes fit into one number.
const SHORT: usize = 8;

impl Codes {
    /// Its bytes and their number. Both ends are taken at once, however far they overlap.
    fn number(text: &[u8]) -> u64 {
        let length = text.len();
        let bytes = match (text.first_chunk().zip(text.last_chunk()), text) {
            (Some((first, last)), _) => {
                u64::from(u32::from_le_bytes(*first)) | u64::from(u32::from_le_bytes(*last)) << (8 * (length - 4))
            }
            (None, []) => 0,
            (None, _) => u32::from_le_bytes([text[0], text[length / 2], text[length - 1], 0]).into(),
        };
        bytes << 8 | length as u64
    }

    #[inline]
    fn get(&self, text: &[u8]) -> Option<u32> {
        if text.len() < SHORT { self.short.get(&Self::number(text)) } else { self.long.get(text) }.copied()
    }

    fn insert(&mut self, text: &[u8], code: u32) {
        if text.len() < SHORT {
            self.short.insert(Self::number(text), code)
        } else {
            self.long.insert(text.into(), code)
        };
    }
}

/// The cells of a column, each text once.
#[derive(Default)]
pub(crate) struct Store {
    codes: Codes,
    pub(crate) texts: Vec<Box<str>>,
    pub(crate) cells: Vec<u32>,
    /// The last text, and for each text the one that came after it last.
    last: u32,
    next: Vec<u32>,
}

impl Store {
    #[inline]
    pub(crate) fn push(&mut self, row: usize, cell: &[u8]) {
        if cell.is_empty() {
            return;
        }
        if self.cells.len() != row {
            self.cells.resize(row, 0);
        }
        if cell.len() < SHORT {
            let code = self.code_of(cell);
            return self.cells.push(code);
        }
        let is = |code: &u32| self.texts.get(*code as usize).is_some_and(|text| text.as_bytes() == cell);
        let next = self.next.get(self.last as usize).copied().unwrap_or(0);
        if is(&next) {
            self.last = next;
        } else if !is(&self.last) {
            let code = self.code_of(cell);
            self.next.resize(self.texts.len(), 0);
            self.next[self.last as usize] = code;
            self.last = code;
        }
        self.cells.push(self.last);
    }

    /// Adds the cells of another one, from this row on.
    fn append(&mut self, row: usize, other: &Self) {
        let codes: Vec<u32> = other.texts.iter().map(|text| self.code_of(text.as_bytes())).collect();
        self.cells.resize(row, 0);
        self.cells.extend(other.cells.iter().map(|cell| codes.get(*cell as usize).copied().unwrap_or(0)));
    }

    #[inline]
    fn code_of(&mut self, cell: &[u8]) -> u32 {
        self.codes.get(cell).unwrap_or_else(|| self.add(cell))
    }

    /// Gives a row the cell of the row above.
    fn repeat(&mut self, row: usize) {
        if let Some(above) = self.cells.last().copied().filter(|_| self.cells.len() == row) {
            self.cells.push(above);
        }
    }

    /// A text that has not come before, or not written so.
    #[cold]
    fn add(&mut self, cell: &[u8]) -> u32 {
        if self.texts.is_empty() {
            self.texts.push("".into());
        }
        let text = String::from_utf8_lossy(cell);
        let clean = clean(&text);
        let known = match &clean {
            _ if clean.is_empty() => Some(0),
            Cow::Owned(clean) if clean.as_bytes() != cell => self.codes.get(clean.as_bytes()),
            _ => None,
        };
        let code = known.unwrap_or_else(|| {
            self.texts.push(clean.as_ref().into());
            let code = index(self.texts.len() - 1);
            if clean.as_bytes() != cell {
                self.codes.insert(clean.as_bytes(), code);
            }
            code
        });
        self.codes.insert(cell, code);
        code
    }

    /// The cells of these rows, which are in their order, and the texts that they have.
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

/// A cell without what doesn't show: blanks around it, line breaks, quotation marks, accents stored apart from their letters.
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
    Cow::Owned(words.trim_matches(quote).trim().to_owned())
}

/// The rows of a file.
#[derive(Default)]
pub struct Grid {
    pub(crate) stores: Vec<Store>,
    /// The rows that don't stand right below the one before, each with its line.
    jumps: Vec<(usize, u64)>,
    /// How many cells each row has.
    pub(crate) widths: Vec<u16>,
}

impl Grid {
    /// The rows of a text with the delimiter that makes most of them equally wide; none if it is too wide for a table.
    pub fn of_text(text: &[u8]) -> Self {
        Self::read(text, None).unwrap_or_default()
    }

    /// The same of a stream, whose `delimiter` may be known. Some blocks are taken apart while the next are read and the last are added.
    pub fn read(mut text: impl Read + Send, delimiter: Option<u8>) -> io::Result<Self> {
        let mut head = Vec::new();
        let cut = (&mut text).take(BLOCK as u64).read_to_end(&mut head)? == BLOCK;
        let head = head.strip_prefix("\u{feff}".as_bytes()).unwrap_or(&head);
        let mut block = head[..head.iter().rposition(|byte| cut && *byte == b'\n').unwrap_or(head.len())].to_vec();
        mend_line_ends(&mut block);
        let quoted = delimiter.is_none() && is_quoted(&block);
        if quoted {
            block = without_quotes(&block);
        }
        let delimiter = delimiter.unwrap_or_else(|| self::delimiter(&block));
        let mut blocks = Blocks::new(head.chain(text), delimiter);
        let mut fill = |round: &mut [Vec<u8>]| round.iter_mut().try_for_each(|block| blocks.read(block, BLOCK));
        let (mut round, mut next) = (vec![Vec::new(); ROUND], vec![Vec::new(); ROUND]);
        fill(&mut round)?;
        mend_line_ends(&mut round[0]);
        let part = |block: &Vec<u8>| {
            if quoted { Self::of_block(&without_quotes(block), delimiter) } else { Self::of_block(block, delimiter) }
        };
        let (mut grid, mut lines, mut parts) = (Self::default(), 0, Vec::new());
        while !(round[0].is_empty() && parts.is_empty()) {
            let add = || {
                for (part, more) in parts {
                    grid.append(part, lines);
                    lines += more;
                }
            };
            let take_apart = || round.par_iter().filter(|block| !block.is_empty()).map(part).collect::<io::Result<_>>();
            let (read, (taken, ())) = rayon::join(|| fill(&mut next), || rayon::join(take_apart, add));
            parts = read.and(taken)?;
            std::mem::swap(&mut round, &mut next);
        }
        Ok(grid)
    }

    /// The rows of a block, and how many lines end in it.
    fn of_block(block: &[u8], delimiter: u8) -> io::Result<(Self, u64)> {
        let (mut grid, mut records, mut record) =
            (Self::default(), Records::new(block, delimiter, 1), Record::default());
        while let Some(place) = records.next(&mut record) {
            if record.len() > COLUMNS {
                return Err(io::ErrorKind::FileTooLarge.into());
            }
            grid.push(place.line, &record);
        }
        Ok((grid, records.line() - 1))
    }

    /// Adds the rows of a block that stands below so many lines.
    fn append(&mut self, other: Self, lines: u64) {
        if lines == 0 && self.rows() == 0 {
            *self = other;
            return;
        }
        let rows = self.rows();
        self.widths.extend(other.widths);
        self.stores.resize_with(self.stores.len().max(other.stores.len()), Store::default);
        self.stores.iter_mut().zip(other.stores).for_each(|(store, other)| store.append(rows, &other));
        other.jumps.into_iter().for_each(|(row, line)| self.stands(rows + row, line + lines));
    }

    /// How many lines hold nothing.
    pub(crate) fn blank(&self) -> u64 {
        self.last_line().max(1).saturating_sub(self.rows() as u64)
    }

    /// The line of the last row; 0 where there is none.
    pub(crate) fn last_line(&self) -> u64 {
        self.rows().checked_sub(1).map_or(0, |row| self.line(row))
    }

    /// Keeps the line of a new row.
    fn stands(&mut self, row: usize, line: u64) {
        if self.jumps.last().is_none_or(|(first, at)| at + (row - first) as u64 != line) {
            self.jumps.push((row, line));
        }
    }

    /// Adds a row, which stands in this line.
    pub fn push(&mut self, line: u64, cells: &Record) {
        let row = self.rows();
        if self.stores.len() < cells.len() {
            self.stores.resize_with(cells.len(), Store::default);
        }
        for (at, (store, cell)) in self.stores.iter_mut().zip(cells.iter()).enumerate() {
            if at < cells.repeated() { store.repeat(row) } else { store.push(row, cell) }
        }
        self.stands(row, line);
        self.widths.push(u16::try_from(cells.len()).unwrap_or(u16::MAX));
    }

    pub(crate) fn rows(&self) -> usize {
        self.widths.len()
    }

    /// The row that stands in a line, or else the next one.
    pub(crate) fn row_in(&self, line: u64) -> usize {
        let next = self.jumps.partition_point(|(_, other)| *other < line);
        let end = self.jumps.get(next).map_or(self.rows(), |(row, _)| *row);
        let behind = |(row, at): &(usize, u64)| usize::try_from(line - at).ok()?.checked_add(*row);
        self.jumps[..next].last().and_then(behind).map_or(end, |row| row.min(end))
    }

    /// The line of a row.
    pub(crate) fn line(&self, row: usize) -> u64 {
        let (first, line) = self.jumps[self.jumps.partition_point(|(first, _)| *first <= row) - 1];
        line + (row - first) as u64
    }

    pub(crate) fn row(&self, row: usize, width: usize) -> Vec<&str> {
        self.stores.iter().take(width).map(|store| store.text(row)).collect()
    }
}

/// The row within a line that is a single cell in quotation marks: spreadsheets that expect another separator save tables so.
fn within_quotes(line: &[u8]) -> Option<Vec<u8>> {
    let mut bytes = line.trim_ascii_end().strip_prefix(b"\"")?.strip_suffix(b"\"")?.iter().copied().peekable();
    let mut cell = Vec::new();
    while let Some(byte) = bytes.next() {
        if byte == b'"' {
            // A single mark ends the cell, and others follow.
            bytes.next_if_eq(&b'"')?;
        }
        cell.push(byte);
    }
    (cell.iter().filter(|byte| DELIMITERS.contains(byte)).count() > 1).then_some(cell)
}

/// Whether all lines are such, and hold figures.
fn is_quoted(text: &[u8]) -> bool {
    let lines = text.split(|byte| *byte == b'\n').filter(|line| !line.trim_ascii().is_empty());
    let rows: Vec<_> = lines.take(1000).map(within_quotes).collect::<Option<_>>().unwrap_or_default();
    let mut cells = rows.iter().skip(1).flat_map(|row| row.split(|byte| DELIMITERS.contains(byte)));
    cells.any(|cell| !cell.is_empty() && cell.iter().all(u8::is_ascii_digit))
}

fn without_quotes(text: &[u8]) -> Vec<u8> {
    let rows = text.split(|byte| *byte == b'\n').map(|line| within_quotes(line).unwrap_or_else(|| line.to_vec()));
    rows.collect::<Vec<_>>().join(&b'\n')
}

/// What stands between the cells of a text. Of equals the first wins.
pub fn delimiter(text: &[u8]) -> u8 {
    DELIMITERS.into_iter().rev().max_by_key(|&delimiter| regularity(text, delimiter)).unwrap_or(b',')
}

/// How much a delimiter makes a table of a text: how many rows are equally wide, of how many, and how wide.
fn regularity(text: &[u8], delimiter: u8) -> u128 {
    if !text.contains(&delimiter) {
        return 0;
    }
    let mut widths: FxHashMap<usize, u128> = FxHashMap::default();
    let mut rows = 0;
    let (mut records, mut record) = (Records::new(text, delimiter, 1), Record::default());
    while rows < ROWS_TRIED && records.next(&mut record).is_some() {
        if record.iter().any(|cell| !cell.trim_ascii().is_empty()) {
            *widths.entry(record.len()).or_default() += 1;
            rows += 1;
        }
    }

    let Some((width, count)) = widths.iter().max_by_key(|(width, count)| (*count * (**width as u128 - 1), **width))
    else {
        return 0;
    };
    count * count * u128::from(crate::sums::bits(*width as u64 - 1)) / rows.max(1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rows_keep_their_lines_through_blocks_and_gaps() {
        let (mut text, mut lines, mut line) = (String::new(), Vec::new(), 1);
        for row in 0..BLOCK / 100 {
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

    #[test]
    fn short_texts_have_numbers_of_their_own() {
        let texts = (0..SHORT).flat_map(|length| {
            (0..1_u8 << length).map(move |ones| (0..length).map(|at| (ones >> at & 1) * 0xff).collect::<Vec<u8>>())
        });
        let numbers: std::collections::BTreeSet<u64> = texts.map(|text| Codes::number(&text)).collect();
        assert_eq!(numbers.len(), (1 << SHORT) - 1);
    }
}
