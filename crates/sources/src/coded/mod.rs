//! Parses a table in parallel into a code for each cell. Cells are kept verbatim, so the layout can be inferred and the
//! votes counted without a second pass over the file.

mod block;
mod dictionary;
mod ints;
mod line_numbers;

use std::io::{self, Read};

use rayon::prelude::*;
use saylau_tally::finding::ReadAs;

use self::block::{Block, BlockColumn};
use crate::blocks::Blocks;
use crate::opening::Digest;
use crate::records::normalise_line_ends;
use crate::sheet::RowPlace;

pub use self::dictionary::Dictionary;
pub use self::ints::Ints;
pub use self::line_numbers::LineNumbers;

/// The size in bytes of a block of text.
pub const BLOCK_BYTES: usize = 256 << 10;
/// The number of blocks parsed in parallel.
const PARALLEL_BLOCKS: usize = 8;

/// The rows of a text as codes.
#[derive(Default)]
pub struct CodedRows {
    columns: Vec<(Dictionary, Ints)>,
    lines: LineNumbers,
    /// The offset, the length and the number of cells of each row.
    places: [Ints; 3],
    overlong: Vec<usize>,
    /// The text of the first block.
    beginning: Vec<u8>,
    delimiter: u8,
    /// The number of lines and bytes read so far.
    end: RowPlace,
    swallowing: Option<u64>,
    is_damaged: bool,
}

/// The coded rows of a whole file, with the file's digest.
pub struct CodedFile {
    /// How the text was extracted.
    pub read_as: Option<ReadAs>,
    /// The digest and length of the file.
    pub digest: Digest,
    /// The coded rows.
    pub rows: CodedRows,
}

impl CodedRows {
    /// Parses the first `width` columns of a text without a byte order mark.
    pub fn read(text: impl Read + Send, delimiter: u8, width: usize) -> io::Result<Self> {
        let mut blocks = Blocks::new(text, delimiter);
        let mut fill =
            |round: &mut [Block]| round.iter_mut().try_for_each(|block| blocks.read(&mut block.text, BLOCK_BYTES));
        let [mut round, mut next] = [(); 2].map(|()| <[Block; PARALLEL_BLOCKS]>::default());
        fill(&mut round)?;
        normalise_line_ends(&mut round[0].text);
        let (columns, beginning) = (vec![Default::default(); width], round[0].text.clone());
        let mut table = Self { columns, beginning, delimiter, ..Self::default() };
        while !round[1].text.is_empty() {
            let parse = || round.par_iter_mut().try_for_each(|block| block.parse(delimiter, width));
            let refill = || {
                for block in &mut next {
                    table.append(block);
                }
                fill(&mut next)
            };
            let (read, parsed) = rayon::join(refill, parse);
            read.and(parsed)?;
            std::mem::swap(&mut round, &mut next);
        }
        round[0].parse(delimiter, width)?;
        next.iter_mut().chain(&mut round[..1]).for_each(|block| table.append(block));
        Ok(table)
    }

    /// Appends a parsed block, and translates its codes to those of the table.
    fn append(&mut self, block: &mut Block) {
        let before = self.end;
        self.swallowing = self.swallowing.or(block.swallowing.map(|line| before.line + line));
        self.is_damaged |= block.is_damaged;
        (self.end.line, self.end.end) = (before.line + block.line_ends, before.end + block.text.len());
        let rows = self.len();
        self.overlong.extend(block.overlong.iter().map(|row| rows + row));
        let [lines, places @ ..] = &mut block.places;
        self.lines.append(lines, before.line);
        places[0].iter_mut().for_each(|start| *start = start.wrapping_add(before.end as u64));
        self.places.iter_mut().zip(places).for_each(|(all, own)| all.extend_from_slice(own));
        for ((cells, all), BlockColumn { dictionary, codes, in_table }) in
            self.columns.iter_mut().zip(&mut block.columns)
        {
            in_table.extend((in_table.len()..dictionary.count()).map(|code| cells.code(dictionary.cell(code))));
            for code in &mut *codes {
                *code = in_table[*code as usize];
            }
            all.extend_from_slice(codes);
        }
    }

    /// Returns the number of rows.
    pub fn len(&self) -> usize {
        self.lines().len()
    }

    /// Returns `true` if there are no rows.
    pub fn is_empty(&self) -> bool {
        self.lines().is_empty()
    }

    /// Returns the distinct cells of each column, and the code of its cell in each row.
    pub fn columns(&self) -> &[(Dictionary, Ints)] {
        &self.columns
    }

    /// Returns the line on which each row starts.
    pub fn lines(&self) -> &LineNumbers {
        &self.lines
    }

    /// Returns the offset of each row.
    pub fn starts(&self) -> &Ints {
        &self.places[0]
    }

    /// Returns the number of cells in each row.
    #[inline]
    pub fn widths(&self) -> &Ints {
        &self.places[2]
    }

    /// Returns the rows that have a filled cell after the last column, in order.
    pub fn overlong(&self) -> &[usize] {
        &self.overlong
    }

    /// Returns where a row is in the text.
    #[inline]
    pub fn place(&self, row: usize) -> RowPlace {
        let [starts, lengths, _] = &self.places;
        let start = starts.index_at(row);
        RowPlace { line: self.lines.at(row), start, end: start + lengths.index_at(row) }
    }

    /// Starts to load a row into the processor's cache.
    #[inline]
    pub fn prefetch(&self, row: usize) {
        self.columns.iter().map(|(_, codes)| codes).chain(&self.places).for_each(|ints| ints.prefetch(row));
    }

    /// Returns the cells of a row. Those after the last column are empty.
    pub fn cells(&self, row: usize) -> impl Iterator<Item = &[u8]> {
        let cells = self.columns.iter().map(move |(dictionary, codes)| dictionary.cell(codes.index_at(row)));
        cells.chain(std::iter::repeat(&[][..])).take(self.widths().index_at(row))
    }

    /// Returns the first line on which a stray quote swallows the following rows.
    pub fn swallowing_line(&self) -> Option<u64> {
        self.swallowing
    }

    /// Returns `true` if a quote is not closed, or some bytes are not UTF-8.
    pub fn is_damaged(&self) -> bool {
        self.is_damaged
    }

    /// Returns whether these rows can replace a text with this `beginning` and `delimiter`. A damaged text must be read
    /// directly.
    pub fn can_replace(&self, beginning: &[u8], delimiter: u8) -> bool {
        let length = self.beginning.len().min(beginning.len());
        !self.is_damaged && self.delimiter == delimiter && self.beginning[..length] == beginning[..length]
    }
}

#[cfg(test)]
mod tests {
    use std::fmt::Write;

    use proptest::collection::vec;
    use proptest::prelude::*;
    use proptest::sample::select;
    use proptest::test_runner::RngSeed;

    use super::*;
    use crate::records::{Record, Records};

    /// Asserts that the coded rows of `text` are those that the row reader finds.
    fn assert_same_rows(text: &[u8], width: usize) {
        let coded = CodedRows::read(text, b',', width).unwrap();
        let (mut records, mut record) = (Records::new(text, b',', 1), Record::default());
        for row in 0..coded.len() {
            let context = || format!("row {row} of {}", text[..text.len().min(200)].escape_ascii());
            assert_eq!(records.next(&mut record), Some(coded.place(row)), "{}", context());
            assert_eq!(record.len(), coded.cells(row).count(), "{}", context());
            assert!(record.iter().take(width).eq(coded.cells(row).take(width)), "{}", context());
            let is_overlong = record.iter().skip(width).any(|cell| !cell.is_empty());
            assert_eq!(coded.overlong().binary_search(&row).is_ok(), is_overlong, "{}", context());
        }
        assert_eq!(records.next(&mut record), None);
    }

    #[test]
    fn rows_keep_cells_and_places_across_blocks() {
        let mut text = String::new();
        for row in 0..90_000 {
            let odd = [" a ,,\n", "\"b\nb\",\"\"\"\"\r\n", "\n\n\n", ",,,late\n"];
            let rest = odd.get(row % 3000).unwrap_or(&["Әбенова Мөлдір,7\n", "\"Ash\",\"\"\r\n"][row / 9000 % 2]);
            write!(text, "Hall {},{row},{rest}", row / 100).unwrap();
        }
        assert!(text.len() > PARALLEL_BLOCKS * BLOCK_BYTES);
        assert_same_rows(text.as_bytes(), 4);
    }

    proptest! {
        #![proptest_config(ProptestConfig { cases: 2000, rng_seed: RngSeed::Fixed(7), failure_persistence: None, ..ProptestConfig::default() })]

        #[test]
        fn malformed_rows_match_row_reader(
            pieces in vec(select(&["a,b\n", "1,\"c\"\n", "a", "a\0", "a cell of many bytes", ",", "\n", "\r\n", "\r", "\"", "\"\"", " "][..]), 0..24),
        ) {
            assert_same_rows(format!("x,y\n{}", pieces.concat()).as_bytes(), 2);
        }
    }
}
