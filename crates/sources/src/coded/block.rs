//! The codes and places of a block of rows, at a byte or two each.

use std::io;

use super::Dictionary;
use crate::records::{Record, Records};
use crate::sheet::RowPlace;

/// The most columns accepted; a wider file is not a table of results.
const MAX_COLUMNS: usize = 20_000;

/// Numbers, each in as many bytes as the largest needs.
enum Narrow {
    Bytes(Vec<u8>),
    Pairs(Vec<u16>),
    Words(Vec<u32>),
}

impl Narrow {
    #[expect(clippy::cast_possible_truncation, reason = "the largest number fits")]
    fn new(numbers: Vec<u32>) -> Self {
        match numbers.iter().fold(0, |bits, number| bits | number) {
            ..0x100 => Self::Bytes(numbers.iter().map(|number| *number as u8).collect()),
            0x100..0x1_0000 => Self::Pairs(numbers.iter().map(|number| *number as u16).collect()),
            _ => Self::Words(numbers),
        }
    }

    fn to_vec(&self) -> Vec<u32> {
        match self {
            Self::Bytes(numbers) => numbers.iter().copied().map(u32::from).collect(),
            Self::Pairs(numbers) => numbers.iter().copied().map(u32::from).collect(),
            Self::Words(numbers) => numbers.clone(),
        }
    }
}

/// A block of rows whose codes are those of its whole table.
pub struct Block {
    /// The line ends and the bytes before it.
    pub(super) before: RowPlace,
    /// For each row the lines and the bytes since the row before, its length, and the number of its cells.
    steps: [Narrow; 4],
    columns: Vec<Narrow>,
}

impl Block {
    /// Where each row stands in its file, and how many cells it has.
    pub fn rows(&self) -> impl Iterator<Item = (RowPlace, usize)> {
        let ([lines, gaps, lengths, widths], mut last) = (self.steps.each_ref().map(Narrow::to_vec), self.before);
        (0..lines.len()).map(move |row| {
            let start = last.end + gaps[row] as usize;
            last = RowPlace { line: last.line + u64::from(lines[row]), start, end: start + lengths[row] as usize };
            (last, widths[row] as usize)
        })
    }

    /// The codes of a column, down to its last filled cell.
    pub fn codes(&self, column: usize) -> Vec<u32> {
        self.columns.get(column).map_or_default(Narrow::to_vec)
    }
}

/// A block with dictionaries of its own, so that any thread can make it.
#[derive(Default)]
pub(super) struct Parsed {
    steps: [Vec<u32>; 4],
    columns: Vec<(Dictionary, Vec<u32>)>,
    pub bytes: usize,
    pub line_ends: u64,
    /// The first line in which a stray quote swallows the rows below.
    pub swallowing: Option<u64>,
    /// Whether a quote is not closed, or some bytes are no UTF-8.
    pub is_damaged: bool,
}

impl Parsed {
    pub(super) fn new(text: &[u8], delimiter: u8) -> io::Result<Self> {
        let mut block = Self { bytes: text.len(), is_damaged: std::str::from_utf8(text).is_err(), ..Self::default() };
        let (mut records, mut record) = (Records::new(text, delimiter, 1), Record::default());
        let mut last = RowPlace::default();
        while let Some(place) = records.next(&mut record) {
            if record.len() > MAX_COLUMNS {
                return Err(io::ErrorKind::FileTooLarge.into());
            }
            if records.line() > place.line
                && (record.len() > 1 || record.is_open())
                && record.swallows_rows(&text[place.start..place.end], delimiter)
            {
                block.swallowing.get_or_insert(place.line);
            }
            block.is_damaged |= record.is_open();
            block.push_cells(&record);
            let [gap, length, width] =
                [place.start - last.end, place.end - place.start, record.len()].map(|size| size as u64);
            for (steps, step) in block.steps.iter_mut().zip([place.line - last.line, gap, length, width]) {
                steps.push(u32::try_from(step).map_err(|_| io::ErrorKind::FileTooLarge)?);
            }
            last = place;
        }
        Ok(Self { line_ends: records.line() - 1, ..block })
    }

    fn push_cells(&mut self, record: &Record) {
        let row = self.steps[0].len();
        if self.columns.len() < record.len() {
            self.columns.resize_with(record.len(), Default::default);
        }
        for (at, ((dictionary, codes), cell)) in self.columns.iter_mut().zip(record.iter()).enumerate() {
            if cell.is_empty() {
                continue;
            }
            if codes.len() < row {
                codes.resize(row, 0);
            }
            codes.push(if at < record.repeated() { codes[row - 1] } else { dictionary.code(cell) });
        }
    }

    /// Translates the codes to those of the table's `dictionaries`. The table has come to `before`.
    pub(super) fn into_block(self, dictionaries: &mut Vec<Dictionary>, before: RowPlace) -> Block {
        dictionaries.resize_with(dictionaries.len().max(self.columns.len()), Dictionary::default);
        let columns = self.columns.into_iter().zip(dictionaries).map(|((own, codes), all)| {
            let in_table: Vec<u32> = (0..).take(own.count()).map(|code| all.code(own.cell(code))).collect();
            Narrow::new(codes.into_iter().map(|code| in_table[code as usize]).collect())
        });
        Block { before, columns: columns.collect(), steps: self.steps.map(Narrow::new) }
    }
}
