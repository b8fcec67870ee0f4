//! The rows of a table of any length: one block is counted while the next is read, and what a ballot says is worked out once for all like it.

use std::io::Read;
use std::ops::Range;

use rustc_hash::FxHashMap;
use saylau_sheets::blocks::Blocks;
use saylau_sheets::error::Error;
use saylau_sheets::folder::Bytes;
use saylau_sheets::opening::{Wanted, explain, read_whole};
use saylau_sheets::sheet::{Row, Sheet};
use saylau_tally::finding::ReadAs;

use super::ballot::{Answer, Take};

/// So many bytes stay in the cache between being read and being counted.
const BLOCK: usize = 512 << 10;

/// The beginning has at least so many lines, which is more than any reader looks at beforehand.
const LINES: usize = 4000;

/// So many bytes are spent on remembering ballots, and each takes about so many beside its cells and marks.
const ROOM: usize = 48 << 20;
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

    /// Gives every row to `each`, from those of the `sheet` that the beginning was opened as. The marks stand in the columns from `marks` on.
    pub(crate) fn read(
        mut self,
        sheet: &mut Sheet,
        marks: usize,
        take: &mut dyn Take,
        mut each: impl FnMut(&Row, &mut dyn Take) -> Result<(), Error>,
    ) -> Result<(), Error> {
        let mut count = |rows: &mut Sheet, take: &mut dyn Take| {
            while let Some(row) = rows.next_row()? {
                each(&row, take)?;
            }
            take.leave(rows);
            Ok::<_, Error>(())
        };
        count(sheet, take)?;
        let mut sieve = Sieve { separator: self.separator, marks, met: FxHashMap::default(), room: ROOM };
        let (mut block, mut next) = (Vec::new(), Vec::new());
        self.fill(&mut block)?;
        while !block.is_empty() {
            let mut filled = Ok(());
            rayon::in_place_scope(|scope| {
                scope.spawn(|_| filled = self.fill(&mut next));
                if let Some(spared) = take.spared() {
                    *spared += sieve.thin(&mut block);
                }
                sheet.go_on(&block, |rows| count(rows, take))
            })?;
            filled?;
            std::mem::swap(&mut block, &mut next);
        }
        Ok(())
    }
}

/// Takes the rows out of blocks whose marks came before, without taking them apart.
struct Sieve {
    separator: u8,
    /// How many cells stand before the marks.
    marks: usize,
    /// The ends of rows, each with the cells before it that were empty.
    met: FxHashMap<Box<[u8]>, u64>,
    room: usize,
}

impl Sieve {
    /// Says how many rows it took out. Where there are quotes, a line may be no row.
    fn thin(&mut self, block: &mut Vec<u8>) -> u64 {
        if memchr::memchr(b'"', block).is_some() {
            return 0;
        }
        let (mut kept, mut start, mut taken) = (Vec::new(), 0, 0);
        for end in memchr::memchr_iter(b'\n', block) {
            let line = &block[start..=end];
            if self.came_before(line) {
                taken += 1;
            } else {
                kept.extend_from_slice(line);
            }
            start = end + 1;
        }
        block.splice(..start, kept);
        taken
    }

    fn came_before(&mut self, line: &[u8]) -> bool {
        let (mut marks, mut empty) = (line, 0_u64);
        for _ in 0..self.marks {
            let Some(length) = marks.iter().position(|byte| *byte == self.separator) else { return false };
            (marks, empty) = (&marks[length + 1..], empty << 1 | u64::from(length == 0));
        }
        if let Some(known) = self.met.get_mut(marks) {
            return std::mem::replace(known, empty) == empty && line.len() > 2;
        }
        if let Some(room) = self.room.checked_sub(marks.len() + ENTRY) {
            self.room = room;
            self.met.insert(marks.into(), empty);
        }
        false
    }
}

/// What ballots say, by the cells of their contests.
pub(crate) struct Papers {
    /// The first and the last of those columns.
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

    /// The first of the columns.
    pub(crate) fn first(&self) -> usize {
        self.columns.0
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
