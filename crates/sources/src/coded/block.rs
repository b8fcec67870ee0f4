//! Parses a block of rows into codes.

use std::io;

use super::Dictionary;
use crate::ballots::lines::{Line, PADDING, scan};
use crate::records::{Record, Records};
use crate::sheet::RowPlace;

/// The most columns accepted; a wider file is not a table of results.
const MAX_COLUMNS: usize = 20_000;

/// A block with dictionaries of its own, so that any thread can parse it. Its buffers are reused for the next block.
#[derive(Default)]
pub(super) struct Block {
    pub text: Vec<u8>,
    /// The line, the offset, the length and the number of cells of each row.
    pub places: [Vec<u64>; 4],
    pub columns: Vec<(Dictionary, Vec<u64>)>,
    /// The rows that have a filled cell after the last column.
    pub overlong: Vec<usize>,
    pub line_ends: u64,
    /// The first line in which a stray quote swallows the rows below.
    pub swallowing: Option<u64>,
    /// Whether a quote is not closed, or some bytes are not UTF-8.
    pub is_damaged: bool,
}

impl Block {
    /// Parses the first `width` columns of the text.
    pub(super) fn parse(&mut self, delimiter: u8, width: usize) -> io::Result<()> {
        self.places.iter_mut().for_each(Vec::clear);
        self.columns.resize_with(width, Default::default);
        for (dictionary, codes) in &mut self.columns {
            dictionary.clear();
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
        scan(&padded, delimiter, width, |line| {
            let row = line.span(0, width - 1);
            while result.is_ok() && records.skip_empty_lines() < row.start {
                result = self.add_record(&mut records, &mut record, (text, delimiter));
            }
            if records.skip_empty_lines() == row.start && row.start > 0 && self.add_line(&padded, line) {
                let place = RowPlace { line: records.line(), start: row.start, end: row.end };
                self.add_place(place, width);
                records.skip_past(place);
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

    /// Adds the cells of a line. Returns `false` if one needs unescaping.
    #[inline]
    fn add_line(&mut self, padded: &[u8], line: &Line) -> bool {
        if !line.may_have_quotes {
            for ((dictionary, codes), cell) in self.columns.iter_mut().zip(line.cells()) {
                codes.push(dictionary.code_in(padded, cell).into());
            }
            return true;
        }
        let unquoted = |cell: std::ops::Range<usize>| {
            let quotes = usize::from(matches!(padded[cell.clone()], [b'"', .., b'"']));
            cell.start + quotes..cell.end - quotes
        };
        let is_simple = line.cells().all(|cell| !padded[unquoted(cell)].contains(&b'"'));
        if is_simple {
            for ((dictionary, codes), cell) in self.columns.iter_mut().zip(line.cells()) {
                codes.push(dictionary.code_in(padded, unquoted(cell)).into());
            }
        }
        is_simple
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
        for (column, (dictionary, codes)) in self.columns.iter_mut().enumerate() {
            codes.push(dictionary.code(record.get(column).unwrap_or_default()).into());
        }
        if record.iter().skip(self.columns.len()).any(|cell| !cell.is_empty()) {
            self.overlong.push(self.places[0].len());
        }
        self.add_place(place, record.len());
        Ok(())
    }

    #[inline]
    fn add_place(&mut self, RowPlace { line, start, end }: RowPlace, cells: usize) {
        let place = [line, start as u64, (end - start) as u64, cells as u64];
        self.places.iter_mut().zip(place).for_each(|(all, value)| all.push(value));
    }
}
