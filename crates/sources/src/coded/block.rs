//! Parses a block of rows into codes.

use std::io;
use std::ops::Range;

use super::Dictionary;
use crate::ballots::lines::{Line, Lines, PADDING, scan_adjacent};
use crate::records::{Record, Records};
use crate::sheet::RowPlace;

/// The most columns accepted; a wider file is not a table of results.
const MAX_COLUMNS: usize = 20_000;
/// A dictionary with up to this many cells is kept for the next block, which probably has the same.
const MAX_KEPT_CELLS: usize = 4096;

/// A block with dictionaries of its own, so that any thread can parse it. Its buffers are reused for the next block.
#[derive(Default)]
pub(super) struct Block {
    pub text: Vec<u8>,
    /// The line, the offset, the length and the number of cells of each row.
    pub places: [Vec<u64>; 4],
    pub columns: Vec<BlockColumn>,
    /// The rows that have a filled cell after the last column.
    pub overlong: Vec<usize>,
    pub line_ends: u64,
    /// The first line in which a stray quote swallows the rows below.
    pub swallowing: Option<u64>,
    /// Whether a quote is not closed, or some bytes are not UTF-8.
    pub is_damaged: bool,
}

/// The cells of one column in a block.
#[derive(Default)]
pub(super) struct BlockColumn {
    pub dictionary: Dictionary,
    pub codes: Vec<u32>,
    /// The code in the table of each cell that earlier blocks have added to the dictionary.
    pub in_table: Vec<u32>,
}

impl Block {
    /// Parses the first `width` columns of the text.
    pub(super) fn parse(&mut self, delimiter: u8, width: usize) -> io::Result<()> {
        self.places.iter_mut().for_each(Vec::clear);
        self.columns.resize_with(width, Default::default);
        for BlockColumn { dictionary, codes, in_table } in &mut self.columns {
            if dictionary.count() > MAX_KEPT_CELLS {
                dictionary.clear();
                in_table.clear();
            }
            codes.clear();
        }
        self.overlong.clear();
        (self.swallowing, self.is_damaged) = (None, std::str::from_utf8(&self.text).is_err());

        let mut padded = std::mem::take(&mut self.text);
        let length = padded.len();
        padded.resize(length + PADDING, 0);
        let text = &padded[..length];
        let (mut records, mut record, mut result) = (Records::new(text, delimiter, 1), Record::default(), Ok(()));
        // The scanner finds the regular rows, and the others are parsed one by one.
        scan_adjacent(&padded, delimiter, width, |mut lines| {
            while let Some(row) = lines.spans(0..width).next() {
                while result.is_ok() && records.skip_empty_lines() < row.start {
                    result = self.add_record(&mut records, &mut record, (text, delimiter));
                }
                let is_next = records.skip_empty_lines() == row.start && row.start > 0;
                let simple = lines.first(if is_next { count_simple(text, lines) } else { 0 });
                if let Some(last) = self.add_lines(&padded, simple, records.line()) {
                    records.skip_past(last);
                }
                lines = lines.skip(simple.len().max(1));
            }
        });
        while result.is_ok() && records.skip_empty_lines() < length {
            result = self.add_record(&mut records, &mut record, (text, delimiter));
        }
        self.line_ends = records.line() - 1;
        padded.truncate(length);
        self.text = padded;
        result
    }

    /// Adds lines whose cells need no unescaping, column by column. Returns the place of the last.
    fn add_lines(&mut self, padded: &[u8], lines: Lines, first_line: u64) -> Option<RowPlace> {
        let (width, count) = (self.columns.len(), lines.len());
        let Range { start, end } = lines.skip(count.checked_sub(1)?).spans(0..width).next()?;
        for (column, BlockColumn { dictionary, codes, .. }) in self.columns.iter_mut().enumerate() {
            let cells = lines.spans(column..column + 1);
            if lines.may_have_quotes {
                dictionary.add_codes(padded, cells.map(|cell| unquoted(padded, cell)), codes);
            } else {
                dictionary.add_codes(padded, cells, codes);
            }
        }
        let [numbers, starts, lengths, widths] = &mut self.places;
        numbers.extend(first_line..first_line + count as u64);
        starts.extend(lines.spans(0..width).map(|row| row.start as u64));
        lengths.extend(lines.spans(0..width).map(|row| row.end.wrapping_sub(row.start) as u64));
        widths.resize(numbers.len(), width as u64);
        Some(RowPlace { line: first_line + count as u64 - 1, start, end })
    }

    fn add_record(
        &mut self,
        records: &mut Records,
        record: &mut Record,
        (text, delimiter): (&[u8], u8),
    ) -> io::Result<()> {
        let Some(place) = records.next(record) else { return Ok(()) };
        if record.len() > MAX_COLUMNS {
            return Err(io::ErrorKind::FileTooLarge.into());
        }
        if records.line() > place.line
            && (record.len() > 1 || record.is_open())
            && record.swallows_rows(&text[place.start..place.end], delimiter)
        {
            self.swallowing.get_or_insert(place.line);
        }
        self.is_damaged |= record.is_open();
        for (column, BlockColumn { dictionary, codes, .. }) in self.columns.iter_mut().enumerate() {
            codes.push(dictionary.code(record.get(column).unwrap_or_default()));
        }
        if record.iter().skip(self.columns.len()).any(|cell| !cell.is_empty()) {
            self.overlong.push(self.places[0].len());
        }
        let place = [place.line, place.start as u64, (place.end - place.start) as u64, record.len() as u64];
        self.places.iter_mut().zip(place).for_each(|(all, value)| all.push(value));
        Ok(())
    }
}

#[inline]
fn unquoted(text: &[u8], cell: Range<usize>) -> Range<usize> {
    let quotes = usize::from(matches!(text[cell.clone()], [b'"', .., b'"']));
    cell.start + quotes..cell.end - quotes
}

/// Returns how many lines come before the first with a cell that needs unescaping.
fn count_simple(text: &[u8], lines: Lines) -> usize {
    let is_simple = |line: &Line| line.cells().all(|cell| !text[unquoted(text, cell)].contains(&b'"'));
    if lines.may_have_quotes { lines.iter().take_while(is_simple).count() } else { lines.len() }
}
