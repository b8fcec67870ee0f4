//! Parses the rows of a text, tracking their lines and byte offsets.

use crate::cells::parse_row;
use crate::sheet::{BYTE_ORDER_MARK, RowPlace, line_ends};

/// The cells of a row, without their quotes.
#[derive(Clone, Debug, Default)]
pub struct Record {
    text: Vec<u8>,
    /// The start and end of each cell in the text.
    cells: Vec<(usize, usize)>,
    /// The number of leading cells that equal those of the previous row.
    repeated: usize,
    /// Whether the next row may be compared with this one.
    is_comparable: bool,
    is_open: bool,
}

impl Record {
    /// Returns a cell, or `None` if the row is too short.
    #[inline]
    pub fn get(&self, column: usize) -> Option<&[u8]> {
        self.cells.get(column).map(|(start, end)| &self.text[*start..*end])
    }

    /// Iterates over the cells.
    pub fn iter(&self) -> impl Iterator<Item = &[u8]> {
        self.cells.iter().map(|(start, end)| &self.text[*start..*end])
    }

    /// Returns bytes that are equal for two UTF-8 rows only if cells `first` to `last` are equal. Returns `None` if the
    /// row is too short.
    #[inline]
    pub fn span(&self, first: usize, last: usize) -> Option<&[u8]> {
        self.text.get(self.cells.get(first)?.0..self.cells.get(last)?.1)
    }

    /// Returns the number of cells.
    #[inline]
    pub fn len(&self) -> usize {
        self.cells.len()
    }

    /// Returns `true` if there are no cells.
    pub fn is_empty(&self) -> bool {
        self.cells.is_empty()
    }

    /// Adds a cell.
    #[inline]
    pub fn push(&mut self, cell: &[u8]) {
        // This byte never occurs in UTF-8, so it marks cell boundaries in a span.
        self.text.push(0xff);
        let start = self.text.len();
        self.text.extend_from_slice(cell);
        self.cells.push((start, self.text.len()));
        self.is_comparable = false;
    }

    /// Returns a lower bound on the number of leading cells that equal those of the previous row.
    #[inline]
    pub fn repeated(&self) -> usize {
        self.repeated
    }

    /// Returns whether the last cell lacks its closing quote.
    pub fn is_open(&self) -> bool {
        self.is_open
    }

    /// Returns whether stray quotes have merged several rows: a quote stays open across lines, or the first two lines
    /// of `written` each have a full set of cells. A comma followed by a space is treated as prose.
    pub fn swallows_rows(&self, written: &[u8], delimiter: u8) -> bool {
        let cells =
            |line: &[u8]| 1 + memchr::memchr_iter(delimiter, line).filter(|at| line.get(at + 1) != Some(&b' ')).count();
        let mut lines = written.split(|byte| *byte == b'\n').filter(|line| !line.trim_ascii().is_empty());
        lines
            .next()
            .zip(lines.next())
            .is_some_and(|(first, second)| self.is_open || (cells(first) >= self.len() && cells(second) >= self.len()))
    }

    /// Prevents the next row from being compared with this one.
    pub(crate) fn forget(&mut self) {
        self.is_comparable = false;
    }

    pub(crate) fn clear(&mut self) {
        self.text.clear();
        self.cells.clear();
        (self.repeated, self.is_comparable, self.is_open) = (0, false, false);
    }

    /// Parses the row at the start of `text`, and returns its length and its number of line feeds.
    fn read(&mut self, text: &[u8], delimiter: u8) -> (usize, u64) {
        if !self.is_comparable {
            self.clear();
        }
        let (mut column, mut repeated, mut lines, mut lost_quote) = (0, 0, 0, None);
        let end = parse_row(text, delimiter, |range, cell| {
            if repeated == column && self.get(column) == Some(cell) {
                repeated += 1;
            } else {
                self.truncate(column);
                self.push(cell);
            }
            column += 1;
            let raw = &text[range.clone()];
            if let Some(end) = (raw.len() > cell.len()).then(|| memchr::memchr2(b'\n', b'\r', raw)).flatten() {
                lines += line_ends(raw);
                lost_quote = lost_quote.or(has_text_after_quote(raw).then_some(range.start + end));
            }
        });
        // The cell lacks its closing quote, and would swallow the rows up to the next quote.
        if let Some(end) = lost_quote {
            self.clear();
            return self.read(&text[..end], delimiter);
        }
        self.truncate(column);
        (self.repeated, self.is_comparable, self.is_open) = (repeated, true, end.is_open);
        (end.length, lines)
    }

    #[inline]
    fn truncate(&mut self, cells: usize) {
        self.cells.truncate(cells);
        self.text.truncate(self.cells.last().map_or(0, |(_, end)| *end));
    }
}

/// Returns `true` if something other than a space follows the closing quote of a cell.
fn has_text_after_quote(raw: &[u8]) -> bool {
    // Quotes within the cell come in pairs.
    let mut runs = raw[1..].chunk_by(|left, right| (*left == b'"') == (*right == b'"'));
    runs.any(|run| run[0] == b'"' && run.len() % 2 == 1) && runs.next().is_some_and(|run| !run[0].is_ascii_whitespace())
}

impl<C: AsRef<[u8]>> FromIterator<C> for Record {
    fn from_iter<I: IntoIterator<Item = C>>(cells: I) -> Self {
        let mut record = Self::default();
        cells.into_iter().for_each(|cell| record.push(cell.as_ref()));
        record
    }
}

/// A reader of rows. Empty lines are skipped.
#[derive(Clone)]
pub struct Records<'a> {
    content: &'a [u8],
    delimiter: u8,
    /// The offset after the last row.
    at: usize,
    /// The 1-based line at that offset.
    line: u64,
}

impl<'a> Records<'a> {
    /// Creates a reader for a text that starts at this line number.
    pub fn new(content: &'a [u8], delimiter: u8, line: u64) -> Self {
        Self { content, delimiter, at: 0, line }
    }

    /// Skips any line endings, and returns the offset of the next row or of the end.
    #[inline]
    pub(crate) fn skip_empty_lines(&mut self) -> usize {
        while let Some(byte @ (b'\r' | b'\n')) = self.content.get(self.at) {
            self.line += u64::from(*byte == b'\n');
            self.at += 1;
        }
        self.at
    }

    /// Reads the next row into `record`, unquoted, and returns its location. Returns `None` at the end.
    pub fn next(&mut self, record: &mut Record) -> Option<RowPlace> {
        let (start, line) = (self.skip_empty_lines(), self.line);
        if start == self.content.len() {
            record.clear();
            return None;
        }
        let rest = &self.content[start..];
        let mark = if start == 0 && rest.starts_with(BYTE_ORDER_MARK) { BYTE_ORDER_MARK.len() } else { 0 };
        let (length, lines) = record.read(&rest[mark..], self.delimiter);
        self.line += lines;
        self.at = start + mark + length;
        let raw = &self.content[start..self.at];
        let end = start + raw.iter().rposition(|byte| !matches!(byte, b'\r' | b'\n')).map_or(0, |last| last + 1);
        Some(RowPlace { line, start, end })
    }

    /// Skips a single-line row that the caller has parsed itself.
    pub(crate) fn skip_past(&mut self, row: RowPlace) {
        (self.at, self.line) = (row.end, row.line);
    }

    /// Returns the number of bytes after the last row.
    pub(crate) fn unread(&self) -> usize {
        self.content.len() - self.at
    }

    /// Returns the current line number.
    pub fn line(&self) -> u64 {
        self.line
    }
}

/// Converts classic Mac line endings, so that lines can be counted.
pub fn normalise_line_ends(text: &mut [u8]) {
    if memchr::memchr(b'\n', text).is_none() {
        text.iter_mut().filter(|byte| **byte == b'\r').for_each(|byte| *byte = b'\n');
    }
}

#[cfg(test)]
mod tests {
    use csv::ReaderBuilder;

    use super::*;

    /// Returns the rows according to the `csv` crate, with their starting lines.
    fn by_csv(text: &[u8]) -> Vec<(u64, Vec<Vec<u8>>)> {
        let mut reader = ReaderBuilder::new().has_headers(false).flexible(true).delimiter(b';').from_reader(text);
        let rows = reader.byte_records().map(Result::unwrap).map(|row| {
            let mut start = usize::try_from(row.position().unwrap().byte()).unwrap();
            start += text[start..].iter().take_while(|byte| matches!(byte, b'\r' | b'\n')).count();
            (line_ends(&text[..start]) + 1, row.iter().map(<[u8]>::to_vec).collect())
        });
        rows.collect()
    }

    fn by_records(text: &[u8]) -> Vec<(u64, Vec<Vec<u8>>)> {
        let (mut records, mut record, mut rows) = (Records::new(text, b';', 1), Record::default(), Vec::new());
        let mut above: Vec<Vec<u8>> = Vec::new();
        while let Some(place) = records.next(&mut record) {
            let cells: Vec<Vec<u8>> = record.iter().map(<[u8]>::to_vec).collect();
            assert_eq!(cells[..record.repeated()], above[..record.repeated()]);
            above.clone_from(&cells);
            rows.push((place.line, cells));
        }
        rows
    }

    fn by_blocks(text: &[u8], bytes: usize) -> Vec<(u64, Vec<Vec<u8>>)> {
        let mut blocks = crate::blocks::Blocks::new(text, b';');
        let (mut block, mut rows, mut lines) = (Vec::new(), Vec::new(), 0);
        loop {
            blocks.read(&mut block, bytes).unwrap();
            if block.is_empty() {
                return rows;
            }
            rows.extend(by_records(&block).into_iter().map(|(line, cells)| (lines + line, cells)));
            lines += line_ends(&block);
        }
    }

    #[test]
    fn rows_match_csv_crate() {
        let mut seed = 7_u64;
        let mut below = |most: usize| {
            seed = seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
            usize::try_from(seed >> 33).unwrap() % most
        };
        for round in 0..40_000 {
            // Half of the texts have no quote.
            let letters: &[u8] = if round % 2 == 0 { b"ab;;\r\n\n \x80" } else { b"a;;\r\n\n\"\"\" " };
            let length = below(40);
            let text: Vec<u8> = (0..length).map(|_| letters[below(letters.len())]).collect();
            // The `csv` crate lets an unclosed quote swallow the rows up to the next quote.
            let (mut records, mut record) = (Records::new(&text, b';', 1), Record::default());
            if std::iter::from_fn(|| records.next(&mut record).map(|_| record.is_open() && records.unread() > 0))
                .any(|is| is)
            {
                continue;
            }
            assert_eq!(by_records(&text), by_csv(&text), "{:?}", String::from_utf8_lossy(&text));
            assert_eq!(by_blocks(&text, 1 + below(12)), by_csv(&text), "{:?}", String::from_utf8_lossy(&text));
        }
    }

    #[test]
    fn detects_repeated_cells_in_sorted_rows() {
        let text = b"north;17;a;5\nnorth;17;b;51\nnorth;18;b;51\n\"north\";18;b\nnorth;18;c";
        let (mut records, mut record) = (Records::new(text, b';', 1), Record::default());
        let repeated: Vec<usize> =
            std::iter::from_fn(|| records.next(&mut record).map(|_| record.repeated())).collect();
        assert_eq!(repeated, [0, 2, 1, 3, 2]);
    }

    #[test]
    fn row_excludes_line_ending() {
        let (mut records, mut record) = (Records::new(b"\n a;b\r\n\"x\ny\"\n\n", b';', 7), Record::default());
        assert_eq!(records.next(&mut record), Some(RowPlace { line: 8, start: 1, end: 5 }));
        assert_eq!(records.next(&mut record), Some(RowPlace { line: 9, start: 7, end: 12 }));
        assert_eq!((records.next(&mut record), record.len()), (None, 0));
    }

    #[test]
    fn unclosed_quote_affects_only_its_row() {
        let rows = |text: &[u8]| {
            let (mut records, mut record) = (Records::new(text, b',', 1), Record::default());
            std::iter::from_fn(|| Some((records.next(&mut record)?.line, record.len(), record.is_open())))
                .collect::<Vec<_>>()
        };
        assert_eq!(rows(b"\"Harbour,40\nMill,55\n\"Chapel\",131\n"), [(1, 1, true), (2, 2, false), (3, 2, false)]);
        assert_eq!(
            rows(b"\"Town\nhall\" ,40\n5\" pipe,x\n\"a\"b\",x\n"),
            [(1, 2, false), (3, 2, false), (4, 2, false)]
        );
        assert_eq!(rows(b"x,\"never\nclosed"), [(1, 2, true)]);
    }
}
