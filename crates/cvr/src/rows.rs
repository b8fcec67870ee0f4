//! The rows of a table of any length: some blocks are counted while the next are read and skimmed, and what a ballot says is worked out once for all like it.

use std::io::Read;
use std::ops::Range;

use rustc_hash::FxHashMap;
use saylau_sheets::blocks::Blocks;
use saylau_sheets::error::Error;
use saylau_sheets::folder::Bytes;
use saylau_sheets::opening::{Wanted, explain, read_whole};
use saylau_sheets::sheet::{Row, Sheet};
use saylau_tally::finding::ReadAs;

use super::alike::{Block, Cut, Met, Numbered, Reader};
use super::ballot::{Answer, Take};

/// So many bytes stay in the cache between being read and being counted.
const BLOCK: usize = 512 << 10;

/// The beginning has at least so many lines, which is more than any reader looks at beforehand.
const LINES: usize = 4000;

/// So many bytes are spent on remembering ballots, and each takes about so many beside its cells and marks.
const ROOM: usize = 32 << 20;
const ENTRY: usize = 128;

/// The rows behind the beginning of a table.
pub(crate) struct Rows<'t> {
    path: String,
    separator: u8,
    blocks: Blocks<Box<dyn Read + Send + 't>>,
}

impl<'t> Rows<'t> {
    /// The beginning of a text, and the rest.
    pub(crate) fn open(
        path: &str,
        text: impl Read + Send + 't,
        separator: u8,
        read_as: Option<ReadAs>,
    ) -> Result<(Bytes, Self), Error> {
        let mut rest = Self { path: path.to_owned(), separator, blocks: Blocks::new(Box::new(text), separator) };
        let (mut content, mut block, mut lines) = (Vec::new(), Vec::new(), 0);
        loop {
            rest.fill(&mut block)?;
            content.extend_from_slice(&block);
            lines += memchr::memchr_iter(b'\n', &block).count();
            if block.is_empty() || (lines > LINES && content.len() > BLOCK) || content.len() > 64 * BLOCK {
                return Ok((Bytes { path: path.to_owned(), content, read_as, ..Bytes::default() }, rest));
            }
        }
    }

    fn fill(&mut self, block: &mut Vec<u8>) -> Result<(), Error> {
        self.blocks.read(block, BLOCK).map_err(|error| explain(&self.path, error))
    }

    /// The whole text, for a reader that goes through it twice.
    pub(crate) fn whole(self, first: &Bytes, wanted: &Wanted) -> Result<Bytes, Error> {
        let content = read_whole(&self.path, first.content.as_slice().chain(self.blocks.rest()), wanted)?;
        Ok(Bytes { path: self.path, content, read_as: first.read_as.clone(), ..Bytes::default() })
    }

    /// Counts every row, from those of the `sheet` that the beginning was opened as. `read` looks at the marks between two columns, and at those
    /// that are `needed` beside them.
    pub(crate) fn read(
        mut self,
        sheet: &mut Sheet,
        (marks, needed): ((usize, usize), &[usize]),
        take: &mut dyn Take,
        mut read: impl Reader,
    ) -> Result<(), Error> {
        rest(sheet, take, &mut read)?;
        let cut = take.needs().zip(sheet.width()).and_then(|(mut needs, width)| {
            needs.columns.extend_from_slice(needed);
            Cut::new(self.separator, width, marks, &needs)
        });
        let blocks = || std::iter::repeat_with(Block::default).take(2 * rayon::current_num_threads()).collect();
        let (mut now, mut next): (Vec<Block>, Vec<Block>) = (blocks(), blocks());
        let (mut papers, mut met, mut filled) = (Numbered::default(), Met::default(), Ok(true));
        loop {
            let goes_on = matches!(filled, Ok(true));
            let (rows, filling, into, cut, known) = (&mut self, &mut filled, &mut next, cut.as_ref(), &papers);
            rayon::in_place_scope(|scope| {
                if goes_on {
                    scope.spawn(move |scope| *filling = rows.fill_all(into, cut, known, scope));
                }
                now.iter().filter(|block| !block.text.is_empty()).try_for_each(|block| {
                    sheet.go_on(&block.text, |sheet| {
                        cut.iter().try_for_each(|cut| met.count((cut, known), block, sheet, take, &mut read))?;
                        rest(sheet, take, &mut read)
                    })
                })
            })?;
            if !goes_on {
                return filled.map(drop);
            }
            papers.extend(std::mem::take(&mut met.fresh));
            std::mem::swap(&mut now, &mut next);
        }
    }

    /// Reads the next blocks and has them skimmed. Says whether others may follow.
    fn fill_all<'s>(
        &mut self,
        blocks: &'s mut [Block],
        cut: Option<&'s Cut>,
        papers: &'s Numbered,
        scope: &rayon::Scope<'s>,
    ) -> Result<bool, Error> {
        blocks.iter_mut().for_each(Block::clear);
        for block in blocks {
            self.fill(&mut block.text).inspect_err(|_| block.clear())?;
            if block.text.is_empty() {
                return Ok(false);
            }
            if let Some(cut) = cut {
                scope.spawn(|_| cut.skim(block, papers));
            }
        }
        Ok(true)
    }
}

/// Reads the rows that are left of a sheet.
fn rest(sheet: &mut Sheet, take: &mut dyn Take, read: &mut impl Reader) -> Result<(), Error> {
    while let Some(row) = sheet.next_row()? {
        read(&row, take)?;
    }
    take.leave(sheet);
    Ok(())
}

/// What ballots say, by the cells of their contests.
pub(crate) struct Papers {
    columns: (usize, usize),
    /// Where the answers of each stand among those `kept`.
    known: FxHashMap<Box<[u8]>, Range<usize>>,
    kept: Vec<Answer>,
    /// So many more bytes may be kept. Where ballots have dozens of contests, hardly two are the same.
    room: usize,
    fresh: Vec<Answer>,
}

impl Papers {
    /// For contests in these columns.
    pub(crate) fn new(columns: impl Iterator<Item = usize>) -> Self {
        let columns = columns.fold((usize::MAX, 0), |(first, last), column| (column.min(first), column.max(last)));
        Self { columns, known: FxHashMap::default(), kept: Vec::new(), room: ROOM, fresh: Vec::new() }
    }

    /// The first and the last of the columns.
    pub(crate) fn columns(&self) -> (usize, usize) {
        self.columns
    }

    /// The answers of a row. Unless the same cells came before, they are what `read` makes of them.
    #[inline]
    pub(crate) fn answers(&mut self, row: &Row, read: impl FnOnce(&mut Vec<Answer>)) -> &[Answer] {
        let cells = row.cells.span(self.columns.0, self.columns.1).filter(|_| row.malformed.is_none());
        if let Some(answers) = cells.and_then(|cells| self.known.get(cells)) {
            return &self.kept[answers.clone()];
        }
        self.fresh.clear();
        read(&mut self.fresh);
        let votes = |answer: &Answer| answer.marks.as_ref().map_or(0, |marks| size_of_val(&marks.votes[..]));
        let held = size_of_val(&self.fresh[..]) + self.fresh.iter().map(votes).sum::<usize>() + ENTRY;
        if let Some((cells, room)) = cells.and_then(|cells| Some((cells, self.room.checked_sub(held + cells.len())?))) {
            self.room = room;
            self.known.insert(cells.into(), self.kept.len()..self.kept.len() + self.fresh.len());
            self.kept.extend_from_slice(&self.fresh);
        }
        &self.fresh
    }
}
