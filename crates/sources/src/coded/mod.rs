//! A table parsed on all threads into a code for each cell. The cells stay exactly as they are written, so its reading
//! can be found and its votes counted without a second pass over the file.

mod block;
mod dictionary;

use std::borrow::Cow;
use std::io::{self, Read};
use std::path::PathBuf;

use rayon::prelude::*;
use saylau_tally::finding::ReadAs;

pub use self::block::Block;
use self::block::Parsed;
pub use self::dictionary::Dictionary;
use crate::blocks::Blocks;
use crate::opening::Digest;
use crate::records::mend_line_ends;
use crate::sheet::RowPlace;

/// The size in bytes of a block of text.
pub const BLOCK_BYTES: usize = 1 << 20;
/// The number of blocks parsed in parallel.
const PARALLEL_BLOCKS: usize = 4;

/// The rows of a text as codes.
#[derive(Default)]
pub struct CodedRows {
    dictionaries: Vec<Dictionary>,
    blocks: Vec<Block>,
    /// The texts of the first and the last block.
    beginning: Vec<u8>,
    ending: Vec<u8>,
    delimiter: u8,
    /// The line ends and the bytes so far.
    end: RowPlace,
    swallowing: Option<u64>,
    is_damaged: bool,
}

/// The coded rows of a whole file, with the digest of the bytes that they were made from.
pub struct CodedFile {
    /// Where the file lies.
    pub path: PathBuf,
    /// What its text had to be taken out of.
    pub read_as: Option<ReadAs>,
    /// Its digest and length.
    pub digest: Digest,
    /// Its rows.
    pub rows: CodedRows,
}

impl CodedRows {
    /// Parses a text without a byte order mark, each block as it is `prepared`.
    pub fn read(
        text: impl Read + Send,
        delimiter: u8,
        prepared: impl Fn(&[u8]) -> Cow<[u8]> + Sync,
    ) -> io::Result<Self> {
        let mut blocks = Blocks::new(text, delimiter);
        let mut fill = |round: &mut [Vec<u8>]| round.iter_mut().try_for_each(|block| blocks.read(block, BLOCK_BYTES));
        let (mut round, mut next) = (vec![Vec::new(); PARALLEL_BLOCKS], vec![Vec::new(); PARALLEL_BLOCKS]);
        fill(&mut round)?;
        mend_line_ends(&mut round[0]);
        let mut table = Self { beginning: prepared(&round[0]).into_owned(), delimiter, ..Self::default() };
        let mut parsed = Vec::new();
        while !(round[0].is_empty() && parsed.is_empty()) {
            let append = || parsed.into_iter().for_each(|block| table.append(block));
            let texts = round.par_iter().filter(|text| !text.is_empty());
            let parse = || texts.map(|text| Parsed::new(&prepared(text), delimiter)).collect::<io::Result<_>>();
            let (read, (more, ())) = rayon::join(|| fill(&mut next), || rayon::join(parse, append));
            parsed = read.and(more)?;
            if let Some(last) = round.iter_mut().rfind(|text| !text.is_empty()) {
                std::mem::swap(&mut table.ending, last);
            }
            std::mem::swap(&mut round, &mut next);
        }
        Ok(table)
    }

    fn append(&mut self, block: Parsed) {
        let before = self.end;
        self.swallowing = self.swallowing.or(block.swallowing.map(|line| before.line + line));
        self.is_damaged |= block.is_damaged;
        (self.end.line, self.end.end) = (before.line + block.line_ends, before.end + block.bytes);
        self.blocks.push(block.into_block(&mut self.dictionaries, before));
    }

    /// The distinct cells of each column.
    pub fn dictionaries(&self) -> &[Dictionary] {
        &self.dictionaries
    }

    /// The rows, in the order of the text.
    pub fn blocks(&self) -> &[Block] {
        &self.blocks
    }

    /// The last rows as they are written, where totals and signatures stand, and the line at which they begin.
    pub fn ending(&self) -> (&[u8], u64) {
        (&self.ending, 1 + self.blocks.last().map_or(0, |last| last.before.line))
    }

    /// The number of line ends in the text.
    pub fn line_ends(&self) -> u64 {
        self.end.line
    }

    /// The first line in which a stray quote swallows the rows below.
    pub fn swallowing_line(&self) -> Option<u64> {
        self.swallowing
    }

    /// Whether these rows can stand in for a text with this `beginning` and `delimiter`. A damaged one has to be seen.
    pub fn stand_for(&self, beginning: &[u8], delimiter: u8) -> bool {
        !self.is_damaged && self.delimiter == delimiter && self.beginning.starts_with(beginning)
    }
}

#[cfg(test)]
mod tests {
    use std::fmt::Write;

    use super::*;
    use crate::records::{Record, Records};

    #[test]
    fn rows_come_back_with_their_cells_and_places_through_all_blocks() {
        let mut text = String::new();
        for row in 0..70_000 {
            let rest = [" a ,,\n", "\"b\nb\",\"\"\"\"\r\n", "\n\n\n", ",,,late\n", "Әбенова Мөлдір,7\n"][row % 5];
            write!(text, "Hall {},{row},{rest}", row / 100).unwrap();
        }
        let coded = CodedRows::read(text.as_bytes(), b',', |block| block.into()).unwrap();
        let (mut records, mut record) = (Records::new(text.as_bytes(), b',', 1), Record::default());
        for block in coded.blocks() {
            let columns: Vec<_> = (0..coded.dictionaries().len()).map(|column| block.codes(column)).collect();
            for (row, (place, width)) in block.rows().enumerate() {
                assert_eq!(records.next(&mut record), Some(place));
                let cell = |at: usize| coded.dictionaries()[at].cell(columns[at].get(row).copied().unwrap_or(0));
                assert!(record.iter().eq((0..width).map(cell)), "{place:?}");
            }
        }
        let (ending, line) = coded.ending();
        assert_eq!(
            text.split_inclusive('\n')
                .zip(1..)
                .filter(|(_, at)| *at >= line)
                .map(|(row, _)| row)
                .collect::<String>()
                .as_bytes(),
            ending
        );
        assert!(coded.blocks().len() > 1 && records.next(&mut record).is_none());
    }
}
