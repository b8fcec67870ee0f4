//! A row cache that counts repeated kinds of table rows without parsing them.
//!
//! A million ballots come from a few thousand places and are marked in a few thousand ways. So each row is split into
//! two cache keys, and a row whose keys are both known is counted from the cache:
//!
//! The *paper* key is the bytes from the first mark column to the last. The *place* key is all other cells, with serial
//! numbers and timestamps reduced to the prefix before their digits. The voter and the weight of a form are in neither.

use std::ops::Range;

use saylau_sources::ballots::lines::{Line, PADDING, scan};
use saylau_sources::error::Error;
use saylau_sources::sheet::{Row, Sheet, text};

use super::ballot::{BallotSink, CachedRow, Needs};
use super::key_ids::KeyIds;
use super::own_cells::{Own, OwnCells};
use super::words::may_label_total;

/// The memory budget, in bytes, for cached place and paper keys.
const CACHE_BYTES: usize = 64 << 20;
/// The estimated bytes that a cache entry takes in addition to its key.
const ENTRY_OVERHEAD: usize = 96;

/// The column layout needed to split a table row into its place key, paper key and ballot number.
pub(crate) struct RowSplitter {
    delimiter: u8,
    width: usize,
    /// The indices of the first and last mark columns.
    marks: (usize, usize),
    /// The columns of the place key.
    runs: Vec<Run>,
    number: Option<usize>,
    own: OwnCells,
}

/// Adjacent columns of the place key.
struct Run {
    first: usize,
    last: usize,
    /// For each, whether its whole cell (not just its prefix) goes into the key.
    is_needed: Vec<bool>,
}

/// A chunk of a table that ends at a row boundary, with the cache keys of the rows that could be split.
#[derive(Default)]
pub(crate) struct Block {
    pub text: Vec<u8>,
    rows: Vec<ScannedRow>,
    /// The rows' place keys, concatenated. Consecutive rows with equal keys share one copy.
    places: Vec<u8>,
    /// The keys of the rows' voters, concatenated.
    voters: Vec<u8>,
}

/// The byte ranges of a row and of its cache keys within a [`Block`].
struct ScannedRow {
    row: Span,
    marks: Span,
    number: Span,
    /// The range of the voter's key in [`Block::voters`].
    voter: Span,
    weight: u64,
    /// The range of the place key in [`Block::places`].
    place: Span,
    /// The id of the paper key, if it was already cached when the block was scanned.
    paper: Option<u32>,
}

/// A compact byte range: start and end offsets.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
struct Span(u32, u32);

impl Span {
    #[expect(clippy::cast_possible_truncation, reason = "no block is longer than a gigabyte")]
    fn new(bytes: Range<usize>) -> Self {
        Self(bytes.start as u32, bytes.end as u32)
    }

    fn slice(self, text: &[u8]) -> &[u8] {
        &text[self.0 as usize..self.1 as usize]
    }
}

/// The bytes of a row in one [`Run`] of columns.
struct RowSide {
    bytes: Range<usize>,
    /// A bit mask over the first 64 bytes: set where a digit belongs to a serial number, and so not to the place key.
    serial: u64,
}

impl RowSide {
    /// Flags the bytes of `cell` as a serial number, whose digits may differ between rows of one place.
    fn mark_serial(&mut self, cell: Range<usize>) {
        let below = |at: usize| if at - self.bytes.start < 64 { (1 << (at - self.bytes.start)) - 1 } else { u64::MAX };
        self.serial |= below(cell.end) & !below(cell.start);
    }

    /// Whether the range `other` equals this side except for serial-number digits, as in most consecutive rows.
    /// Compares eight bytes at a time, so `text` must be padded after both ranges.
    #[inline(always)]
    fn equals_ignoring_serials(&self, text: &[u8], other: &Range<usize>) -> bool {
        const ONES: u64 = u64::from_le_bytes([1; 8]);
        const LOW: u64 = ONES * 0x7f;
        let word = |at: usize| text[at..].first_chunk().map_or(0, |word| u64::from_le_bytes(*word));
        // `no_digits` sets the high bit of each byte that is not a digit; `filled` of each byte that is not zero.
        let no_digits = |word: u64| ((word & LOW ^ (ONES * 0x30)) + ONES * 0x76) | word;
        let filled = |word: u64| (((word & LOW) + LOW) | word) & !LOW;
        let (length, mut at, mut serial) = (other.len(), 0, self.serial);
        let mut is_like = length == self.bytes.len();
        while is_like && at < length {
            let (one, two) = (word(self.bytes.start + at), word(other.start + at));
            let differ = filled(one ^ two) & u64::MAX >> (8 * 8_usize.saturating_sub(length - at));
            let bits = || (differ >> 7).wrapping_mul(0x0102_0408_1020_4080) >> 56;
            is_like = differ == 0 || (differ & (no_digits(one) | no_digits(two)) == 0 && bits() & !serial == 0);
            (at, serial) = (at + 8, serial >> 8);
        }
        is_like
    }
}

impl RowSplitter {
    /// Creates a splitter for rows of `width` cells. Returns `None` if a needed column lies among the mark columns, or
    /// if any column is out of range.
    pub(crate) fn new(
        delimiter: u8,
        width: usize,
        marks: (usize, usize),
        needs: &Needs,
        own: OwnCells,
    ) -> Option<Self> {
        let is_metadata_header = |column: &usize| !(marks.0..=marks.1).contains(column);
        let is_in_place = |column: &usize| needs.reads(*column) || own.columns().all(|own| own != *column);
        let columns: Vec<usize> = (0..width).filter(is_metadata_header).filter(is_in_place).collect();
        let run = |run: &[usize]| Run {
            first: run[0],
            last: run[run.len() - 1],
            is_needed: run.iter().map(|column| needs.columns.contains(column)).collect(),
        };
        let runs = columns.chunk_by(|one, next| one + 1 == *next).map(run).collect();
        let fits = marks.0 <= marks.1
            && marks.1 < width
            && own.columns().chain(needs.number).all(|column| column < width)
            && needs.columns.iter().chain(&needs.number).all(is_metadata_header);
        fits.then_some(Self { delimiter, width, marks, runs, number: needs.number, own })
    }

    /// Splits each row of a block into its cache keys and looks up the paper key in `papers`. Runs on any thread.
    pub(crate) fn scan_block(&self, Block { text, rows, places, voters }: &mut Block, papers: &KeyIds) {
        let (length, mut place, mut was_named, mut last) = (text.len(), Span::default(), None, Vec::<RowSide>::new());
        text.resize(length + PADDING, 0);
        let padded = text.as_slice();
        scan(padded, self.delimiter, self.width, |line| {
            let before = voters.len();
            let Some(Own { is_named, weight }) = self.own.read(padded, line, voters) else { return };
            let (row, marks) = (line.span(0, self.width - 1), line.span(self.marks.0, self.marks.1));
            let is_like =
                |(side, run): (&RowSide, &Run)| side.equals_ignoring_serials(padded, &line.span(run.first, run.last));
            if was_named.replace(is_named) != Some(is_named) || !last.iter().zip(&self.runs).all(is_like) {
                let start = places.len();
                places.push(u8::from(is_named));
                self.write_place_key(padded, line, &mut last, places);
                if place.slice(places) == &places[start..] {
                    places.truncate(start);
                } else {
                    place = Span::new(start..places.len());
                }
            }
            let number =
                Span::new(self.number.map_or(0..0, |column| unquoted_range(padded, line.span(column, column))));
            let paper = papers.get(&padded[marks.clone()]).and_then(|paper| u32::try_from(paper).ok());
            let voter = Span::new(before..voters.len());
            rows.push(ScannedRow { row: Span::new(row), marks: Span::new(marks), number, voter, place, paper, weight });
        });
        text.truncate(length);
    }

    /// Appends a row's place key to `place`. Leaves its runs in `sides` with their serial numbers flagged, for
    /// comparison with the next row.
    #[inline(never)]
    fn write_place_key(&self, text: &[u8], line: &Line, sides: &mut Vec<RowSide>, place: &mut Vec<u8>) {
        sides.clear();
        for run in &self.runs {
            let mut side = RowSide { bytes: line.span(run.first, run.last), serial: 0 };
            for (column, is_needed) in (run.first..).zip(&run.is_needed) {
                let bytes = line.span(column, column);
                let cell = &text[bytes.clone()];
                if let Some((stem, is_quoted)) = if *is_needed { None } else { serial_prefix(cell) } {
                    place.extend_from_slice(stem);
                    place.extend([b'0', if is_quoted { b'"' } else { b'0' }, b'\n']);
                    side.mark_serial(bytes);
                } else {
                    place.extend_from_slice(cell);
                    place.push(b'\n');
                }
            }
            sides.push(side);
        }
    }

    /// Whether a row's place and paper can be cached independently of each other. They cannot for totals, empty rows
    /// and repeated headers, which are recognised from the whole row, nor for malformed rows.
    fn is_cacheable(&self, row: &Row, headers: &[String]) -> bool {
        let is_odd = |(column, header): (usize, &String)| {
            let cell = row.cell(column);
            let Some(first) = cell.first() else { return false };
            cell == header.as_bytes() || (!first.is_ascii_digit() && may_label_total(text(cell)))
        };
        let mut beside = (0..self.marks.0).chain(self.marks.1 + 1..self.width);
        row.malformed.is_none()
            && (self.marks == (0, self.width - 1) || beside.any(|column| !text(row.cell(column)).trim().is_empty()))
            && !headers.iter().enumerate().any(is_odd)
    }
}

/// For a cell that looks like a serial number or timestamp, returns the prefix before its first digit and whether the
/// cell ends with a quote.
///
/// Only the prefix can mark a row as a total or as redacted. The exception is `10 ballots`, so a cell with an `s` after
/// a digit gives `None`. A prefix of hex letters, as in a UUID, is not a word and is dropped.
#[inline]
fn serial_prefix(cell: &[u8]) -> Option<(&[u8], bool)> {
    let inner = cell.strip_suffix(b"\"");
    let (stem, digits) = inner.unwrap_or(cell).split_at(cell.iter().position(u8::is_ascii_digit)?);
    let is_serial = |byte: &u8| (b' '..=b'~').contains(byte) && !matches!(byte, b'"' | b's' | b'S');
    let quotes = stem.iter().take_while(|byte| matches!(byte, b'=' | b'"')).count();
    let stem = if stem[quotes..].iter().all(u8::is_ascii_hexdigit) { &stem[..quotes] } else { stem };
    digits.iter().all(is_serial).then_some((stem, inner.is_some()))
}

/// Narrows the byte range of a cell to exclude surrounding quotes (`"…"` or `="…"`) and spaces.
#[inline]
fn unquoted_range(text: &[u8], cell: Range<usize>) -> Range<usize> {
    let (before, after) = match &text[cell.clone()] {
        [b'=', b'"', .., b'"'] => return cell.start + 2..cell.end - 1,
        [b'"', .., b'"'] => (1, 1),
        _ => (0, 0),
    };
    let inner = &text[cell.start + before..cell.end - after];
    let start = cell.end - after - inner.trim_ascii_start().len();
    start..start + inner.trim_ascii().len()
}

impl Block {
    pub(crate) fn clear(&mut self) {
        self.text.clear();
        self.rows.clear();
        self.places.clear();
        self.voters.clear();
    }
}

/// The place and paper keys that the counting thread has cached, and the remaining memory budget.
pub(crate) struct RowCache {
    places: KeyIds,
    /// The paper keys not yet shared with the scanning threads.
    pub fresh: KeyIds,
    bytes_left: usize,
}

impl Default for RowCache {
    fn default() -> Self {
        Self { places: KeyIds::default(), fresh: KeyIds::default(), bytes_left: CACHE_BYTES }
    }
}

/// A callback that parses a row, passes its ballot to the consumer, and returns whether the row may be cached.
pub(crate) trait RowReader: FnMut(&Row, &mut dyn BallotSink) -> Result<bool, Error> {}
impl<F: FnMut(&Row, &mut dyn BallotSink) -> Result<bool, Error>> RowReader for F {}

impl RowCache {
    /// Counts a block's rows in order: from the cache if both keys are known, else by parsing the row from `sheet` and
    /// calling `read`.
    pub(crate) fn count_block(
        &mut self,
        (splitter, papers): (&RowSplitter, &KeyIds),
        Block { text, rows, places, voters }: &Block,
        sheet: &mut Sheet,
        sink: &mut dyn BallotSink,
        read: &mut impl RowReader,
    ) -> Result<(), Error> {
        let (mut done, mut last, headers) = (0, None, sheet.headers().to_vec());
        let is_weighted = splitter.own.weight_column().is_some();
        for row in rows {
            let start = row.row.0 as usize;
            while text.get(done..start).is_some_and(|between| between.iter().any(|byte| !matches!(byte, b'\r' | b'\n')))
            {
                sheet.skip_to(done);
                sheet.next_row()?.map(|row| read(&row, sink)).transpose()?;
                done = text.len() - sheet.unread();
            }
            // This line was part of a multi-line quoted cell that has already been read.
            if done > start {
                continue;
            }
            let (cells, marks, number) = (row.place.slice(places), row.marks.slice(text), row.number.slice(text));
            let place =
                last.filter(|(span, _)| *span == row.place).map(|(_, place)| place).or_else(|| self.places.get(cells));
            last = place.map(|place| (row.place, place));
            let paper =
                row.paper.map(|paper| paper as usize).or_else(|| papers.get(marks).or_else(|| self.fresh.get(marks)));
            let (voter, weight) = (row.voter.slice(voters), is_weighted.then_some(row.weight));
            if let Some((place, paper)) = place.zip(paper)
                && sink.count_cached(&CachedRow { place, paper, number, voter, weight })?
            {
                done = row.row.1 as usize;
                continue;
            }
            sheet.skip_to(start);
            let Some(whole) = sheet.next_row()? else { break };
            let is_like = read(&whole, sink)?
                && self.bytes_left > 0
                && Span::new(whole.place.start..whole.place.end) == row.row
                && splitter.number.is_none_or(|column| whole.cell(column) == number)
                && splitter.is_cacheable(&whole, &headers);
            done = text.len() - sheet.unread();
            let numbers = (place.unwrap_or(self.places.len()), paper.unwrap_or(papers.len() + self.fresh.len()));
            let Some(held) = is_like.then(|| sink.remember(numbers.0, numbers.1)).flatten() else { continue };
            if place.is_none() {
                self.places.insert(cells, numbers.0);
                self.bytes_left = self.bytes_left.saturating_sub(cells.len() + ENTRY_OVERHEAD);
            }
            if paper.is_none() {
                self.fresh.insert(marks, numbers.1);
                self.bytes_left = self.bytes_left.saturating_sub(marks.len() + ENTRY_OVERHEAD + held);
            }
        }
        sheet.skip_to(done);
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use std::fmt::Write;
    use std::io::Cursor;

    use saylau_sources::opening::{self, OpenSettings};

    use super::*;
    use crate::exports::ExportInput;
    use crate::exports::ballot::{Ballot, Contest};

    #[derive(Default)]
    struct Counted {
        read: usize,
        numbers: Vec<u8>,
    }

    impl BallotSink for Counted {
        fn begin(&mut self, _: &Sheet, _: &[usize]) -> Result<(), Error> {
            Ok(())
        }

        fn ballot(&mut self, _: &[Contest], ballot: &Ballot) -> Result<(), Error> {
            self.read += 1;
            self.numbers.extend_from_slice(ballot.row.cell(0));
            Ok(())
        }

        fn needs(&self) -> Option<Needs> {
            Some(Needs { columns: vec![1], number: Some(0), voter_prefix: None })
        }

        fn remember(&mut self, _: usize, _: usize) -> Option<usize> {
            Some(0)
        }

        fn count_cached(&mut self, row: &CachedRow) -> Result<bool, Error> {
            self.numbers.extend_from_slice(row.number);
            Ok(true)
        }

        fn end(&mut self, _: &Sheet, _: &[Contest]) -> Result<(), Error> {
            Ok(())
        }
    }

    #[test]
    fn repeated_ballots_are_batched_in_order() {
        let read = |ballots: usize| {
            let (mut text, mut numbers) = ("Cast Vote Record,Precinct,Mayor\n".to_owned(), String::new());
            for ballot in 0..ballots {
                writeln!(
                    text,
                    "\"KZ-{ballot:05x}0\",Hall {},{}",
                    ballot % 7,
                    ["Ann", "Bo", "Cy"][ballot % 3].repeat(40)
                )
                .unwrap();
                write!(numbers, "KZ-{ballot:05x}0").unwrap();
            }
            let opened = opening::from_stream("a.csv", Box::new(Cursor::new(text)), &OpenSettings::default()).unwrap();
            let (file, mut counted) = (
                ExportInput {
                    name: "a.csv".to_owned(),
                    path: saylau_sources::input::InputPath::on_disk("a.csv".as_ref()),
                    opened: Some(opened),
                },
                Counted::default(),
            );
            crate::exports::read_by(None, vec![file], &OpenSettings::default(), None, &mut counted).unwrap().unwrap();
            assert!(counted.numbers == numbers.as_bytes());
            counted.read
        };
        assert_eq!(read(10_000), read(100_000));
    }
}
