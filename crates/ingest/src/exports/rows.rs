//! Streams a table of any length in blocks, counting some while other threads read and scan the next. Ballots with
//! identical mark cells are interpreted only once.

use std::io::Read;
use std::ops::Range;

use rustc_hash::FxHashMap;
use saylau_sources::blocks::Blocks;
use saylau_sources::error::Error;
use saylau_sources::folder::Bytes;
use saylau_sources::opening::{OpenSettings, explain, read_whole};
use saylau_sources::sheet::{Row, Sheet};
use saylau_tally::finding::ReadAs;

use super::alike::{Block, RowCache, RowReader, RowSplitter};
use super::ballot::{Answer, BallotSink};
use super::key_ids::KeyIds;
use super::own_cells::OwnCells;

/// The block size in bytes, small enough to stay in the CPU cache between reading and counting.
const BLOCK_BYTES: usize = 128 << 10;

/// The fewest lines in a table's first chunk, which is more than any reader samples.
const FIRST_CHUNK_LINES: usize = 4000;

/// The size at which the first chunk ends even with too few lines, so that very long lines cannot exhaust memory.
const MAX_FIRST_CHUNK_BYTES: usize = 32 << 20;

/// The memory budget, in bytes, of an [`AnswerCache`].
const CACHE_BYTES: usize = 32 << 20;
/// The estimated bytes that a cache entry takes in addition to its cells and marks.
const ENTRY_OVERHEAD: usize = 128;

/// The unread rows of a table, after its first chunk.
pub(crate) struct Rows<'t> {
    path: String,
    separator: u8,
    blocks: Blocks<Box<dyn Read + Send + 't>>,
    own: OwnCells,
}

impl<'t> Rows<'t> {
    /// Reads the first chunk of `text`, which is enough to detect the layout, and returns it with the remaining rows.
    pub(crate) fn open(
        path: &str,
        text: impl Read + Send + 't,
        separator: u8,
        read_as: Option<ReadAs>,
    ) -> Result<(Bytes, Self), Error> {
        let mut rest = Self {
            path: path.to_owned(),
            separator,
            blocks: Blocks::new(Box::new(text), separator),
            own: OwnCells::default(),
        };
        let (mut content, mut block, mut lines) = (Vec::new(), Vec::new(), 0);
        loop {
            rest.fill(&mut block)?;
            content.extend_from_slice(&block);
            lines += memchr::memchr_iter(b'\n', &block).count();
            if block.is_empty()
                || (lines > FIRST_CHUNK_LINES && content.len() > BLOCK_BYTES)
                || content.len() > MAX_FIRST_CHUNK_BYTES
            {
                return Ok((Bytes { path: path.to_owned(), content, read_as, ..Bytes::default() }, rest));
            }
        }
    }

    fn fill(&mut self, block: &mut Vec<u8>) -> Result<(), Error> {
        self.blocks.read(block, BLOCK_BYTES).map_err(|error| explain(&self.path, error))
    }

    /// The same rows, each with a voter or a weight of its own.
    pub(crate) fn with_own_cells(self, own: OwnCells) -> Self {
        Self { own, ..self }
    }

    /// Joins the `first` chunk and all remaining rows in memory, for readers that need two passes.
    pub(crate) fn read_all(self, first: &Bytes, wanted: &OpenSettings) -> Result<Bytes, Error> {
        let content = read_whole(&self.path, first.content.as_slice().chain(self.blocks.rest()), wanted)?;
        Ok(Bytes { path: self.path, content, read_as: first.read_as.clone(), ..Bytes::default() })
    }

    /// Counts every row: first those of `sheet`, the first chunk, then the rest, using the row cache if possible.
    ///
    /// `read` parses one row. The cache must know what it depends on: `marks` is the first and last mark column, and
    /// `needed` lists any other columns.
    pub(crate) fn read(
        mut self,
        sheet: &mut Sheet,
        (marks, needed): ((usize, usize), &[usize]),
        sink: &mut dyn BallotSink,
        mut read: impl RowReader,
    ) -> Result<(), Error> {
        read_remaining(sheet, sink, &mut read)?;
        let splitter = sink.needs().zip(sheet.width()).and_then(|(mut needs, width)| {
            needs.columns.extend_from_slice(needed);
            RowSplitter::new(self.separator, width, marks, &needs, self.own.adapted(&needs))
        });
        let blocks = || std::iter::repeat_with(Block::default).take(2 * rayon::current_num_threads()).collect();
        let (mut now, mut next): (Vec<Block>, Vec<Block>) = (blocks(), blocks());
        let (mut papers, mut row_cache, mut filled) = (KeyIds::default(), RowCache::default(), Ok(true));
        loop {
            let continues = matches!(filled, Ok(true));
            let (rows, filling, into, splitter, known) =
                (&mut self, &mut filled, &mut next, splitter.as_ref(), &papers);
            rayon::in_place_scope(|scope| {
                if continues {
                    scope.spawn(move |scope| *filling = rows.fill_all(into, splitter, known, scope));
                }
                now.iter().filter(|block| !block.text.is_empty()).try_for_each(|block| {
                    sheet.read_block(&block.text, |sheet| {
                        splitter.iter().try_for_each(|splitter| {
                            row_cache.count_block((splitter, known), block, sheet, sink, &mut read)
                        })?;
                        read_remaining(sheet, sink, &mut read)
                    })
                })
            })?;
            if !continues {
                return filled.map(drop);
            }
            papers.append(&mut row_cache.fresh);
            std::mem::swap(&mut now, &mut next);
        }
    }

    /// Reads the next `blocks` and spawns a scan of each. Returns `false` at the end of the table.
    fn fill_all<'s>(
        &mut self,
        blocks: &'s mut [Block],
        splitter: Option<&'s RowSplitter>,
        papers: &'s KeyIds,
        scope: &rayon::Scope<'s>,
    ) -> Result<bool, Error> {
        blocks.iter_mut().for_each(Block::clear);
        for block in blocks {
            self.fill(&mut block.text).inspect_err(|_| block.clear())?;
            if block.text.is_empty() {
                return Ok(false);
            }
            if let Some(splitter) = splitter {
                scope.spawn(|_| splitter.scan_block(block, papers));
            }
        }
        Ok(true)
    }
}

/// Calls `read` on each remaining row of `sheet`, then tells `sink` that the sheet's text is about to be discarded.
fn read_remaining(sheet: &mut Sheet, sink: &mut dyn BallotSink, read: &mut impl RowReader) -> Result<(), Error> {
    while let Some(row) = sheet.next_row()? {
        read(&row, sink)?;
    }
    sink.end_block(sheet);
    Ok(())
}

/// A cache of parsed answers, keyed by the raw bytes of a row's contest columns.
pub(crate) struct AnswerCache {
    columns: (usize, usize),
    /// Maps a row's contest cells to the range of its answers in `kept`.
    known: FxHashMap<Box<[u8]>, Range<usize>>,
    kept: Vec<Answer>,
    /// The remaining memory budget in bytes. With dozens of contests, hardly any two ballots are identical.
    bytes_left: usize,
    fresh: Vec<Answer>,
}

impl AnswerCache {
    /// Creates an empty cache keyed on the span from the lowest to the highest of `columns`.
    pub(crate) fn new(columns: impl Iterator<Item = usize>) -> Self {
        let columns = columns.fold((usize::MAX, 0), |(first, last), column| (column.min(first), column.max(last)));
        Self { columns, known: FxHashMap::default(), kept: Vec::new(), bytes_left: CACHE_BYTES, fresh: Vec::new() }
    }

    /// The indices of the first and last contest columns.
    pub(crate) fn columns(&self) -> (usize, usize) {
        self.columns
    }

    /// Returns the answers for `row`: cached if the same contest cells occurred before, else computed by `read`.
    #[inline]
    pub(crate) fn answers(&mut self, row: &Row, read: impl FnOnce(&mut Vec<Answer>)) -> &[Answer] {
        let cells = if row.malformed.is_none() { row.cells.span(self.columns.0, self.columns.1) } else { None };
        if let Some(answers) = cells.and_then(|cells| self.known.get(cells)) {
            return &self.kept[answers.clone()];
        }
        self.fresh.clear();
        read(&mut self.fresh);
        let votes = |answer: &Answer| size_of_val(answer.votes());
        let held = size_of_val(&self.fresh[..]) + self.fresh.iter().map(votes).sum::<usize>() + ENTRY_OVERHEAD;
        if let Some(cells) = cells
            && let Some(bytes_left) = self.bytes_left.checked_sub(held + cells.len())
        {
            self.bytes_left = bytes_left;
            self.known.insert(cells.into(), self.kept.len()..self.kept.len() + self.fresh.len());
            self.kept.extend_from_slice(&self.fresh);
        }
        &self.fresh
    }
}
