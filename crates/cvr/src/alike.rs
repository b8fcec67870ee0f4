//! Rows that are like earlier ones. A million ballots come from some thousand places and are marked in some thousand ways, so a row is cut into its
//! place and its paper, and where both are known it is counted without being read.
//!
//! The paper is the bytes from the first mark to the last. The place is all other cells, of numbers and times only what stands before their digits.

use std::ops::Range;

use rustc_hash::FxHashMap;
use saylau_ballots::lines::{Line, PADDING, scan};
use saylau_sheets::error::Error;
use saylau_sheets::sheet::{Row, Sheet, text};

use super::ballot::{Needs, Take};
use super::words::begins_as_a_sum;

/// So many bytes are spent on places and papers, and each takes about so many beside its cells.
const ROOM: usize = 64 << 20;
const ENTRY: usize = 96;

/// Places or papers, numbered in the order in which they came.
pub(crate) type Numbered = FxHashMap<Box<[u8]>, usize>;

/// How the rows of a table are cut.
pub(crate) struct Cut {
    delimiter: u8,
    width: usize,
    /// The first and the last column of the marks.
    marks: (usize, usize),
    /// The other columns, and whether all of a cell is needed.
    beside: Vec<(usize, bool)>,
    number: Option<usize>,
}

/// A block of whole rows, and those of them that may be like others.
#[derive(Default)]
pub(crate) struct Block {
    pub text: Vec<u8>,
    rows: Vec<Skimmed>,
    /// The places of the rows, each once for all that follow one another.
    places: Vec<u8>,
}

/// Where the parts of a row stand.
struct Skimmed {
    row: Span,
    marks: Span,
    number: Span,
    /// In [`Block::places`].
    place: Span,
    /// Unless it is new, or was when the block was skimmed.
    paper: Option<u32>,
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
struct Span(u32, u32);

impl Span {
    #[expect(clippy::cast_possible_truncation, reason = "no block is longer than a gigabyte")]
    fn new(bytes: Range<usize>) -> Self {
        Self(bytes.start as u32, bytes.end as u32)
    }

    fn of(self, text: &[u8]) -> &[u8] {
        &text[self.0 as usize..self.1 as usize]
    }
}

/// The cells of a row before its marks, or behind them.
struct Side {
    bytes: Range<usize>,
    /// A bit for each of the first bytes whose digits are no part of the place.
    serial: u64,
}

impl Side {
    fn leave_out(&mut self, cell: Range<usize>) {
        let below = |at: usize| if at - self.bytes.start < 64 { (1 << (at - self.bytes.start)) - 1 } else { u64::MAX };
        self.serial |= below(cell.end) & !below(cell.start);
    }

    /// Whether the side of another row differs in nothing but such digits, as in most rows that follow each other. The text goes on behind both.
    #[inline(always)]
    fn is_like(&self, text: &[u8], other: &Range<usize>) -> bool {
        const ONES: u64 = u64::from_le_bytes([1; 8]);
        const LOW: u64 = ONES * 0x7f;
        let word = |at: usize| text[at..].first_chunk().map_or(0, |word| u64::from_le_bytes(*word));
        // These have the highest bit of each byte set that is no digit, or not zero.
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

impl Cut {
    /// Nothing where a column that is needed stands among the marks.
    pub(crate) fn new(delimiter: u8, width: usize, marks: (usize, usize), needs: &Needs) -> Option<Self> {
        let is_beside = |column: &usize| !(marks.0..=marks.1).contains(column);
        let beside = (0..width).filter(is_beside).map(|column| (column, needs.columns.contains(&column))).collect();
        let number = needs.number;
        (marks.0 <= marks.1 && marks.1 < width && number.is_none_or(|number| number < width))
            .then_some(Self { delimiter, width, marks, beside, number })
            .filter(|_| needs.columns.iter().chain(&number).all(is_beside))
    }

    /// Finds the parts of the rows of a block, and their `papers`. Any thread may do this.
    pub(crate) fn skim(&self, Block { text, rows, places }: &mut Block, papers: &Numbered) {
        let (length, mut place, mut last) = (text.len(), Span::default(), None::<[Side; 2]>);
        text.resize(length + PADDING, 0);
        scan(text, self.delimiter, self.width, |line| {
            let (row, marks) = (line.span(0, self.width - 1), line.span(self.marks.0, self.marks.1));
            let sides = [row.start..marks.start, marks.end..row.end];
            if !last
                .as_ref()
                .is_some_and(|[before, behind]| before.is_like(text, &sides[0]) && behind.is_like(text, &sides[1]))
            {
                let start = places.len();
                last = Some(self.write_place(text, line, sides, places));
                if place.of(places) == &places[start..] {
                    places.truncate(start);
                } else {
                    place = Span::new(start..places.len());
                }
            }
            let number = Span::new(self.number.map_or(0..0, |column| bare(text, line.span(column, column))));
            let paper = papers.get(&text[marks.clone()]).and_then(|paper| u32::try_from(*paper).ok());
            rows.push(Skimmed { row: Span::new(row), marks: Span::new(marks), number, place, paper });
        });
        text.truncate(length);
    }

    /// Writes the place of a row whose cells stand at these `sides` of its marks.
    #[inline(never)]
    fn write_place(&self, text: &[u8], line: &Line, sides: [Range<usize>; 2], place: &mut Vec<u8>) -> [Side; 2] {
        let mut sides = sides.map(|bytes| Side { bytes, serial: 0 });
        for &(column, is_needed) in &self.beside {
            let bytes = line.span(column, column);
            let cell = &text[bytes.clone()];
            if let Some((stem, is_quoted)) = if is_needed { None } else { stem(cell) } {
                place.extend_from_slice(stem);
                place.extend([b'0', if is_quoted { b'"' } else { b'0' }, b'\n']);
                sides[usize::from(column > self.marks.1)].leave_out(bytes);
            } else {
                place.extend_from_slice(cell);
                place.push(b'\n');
            }
        }
        sides
    }

    /// Whether the place of a row says the same beside any paper, and its paper beside any place. Sums, empty rows and the header are told by both.
    fn is_ordinary(&self, row: &Row, headers: &[String]) -> bool {
        let is_odd = |(column, header): (usize, &String)| {
            let cell = text(row.cell(column));
            begins_as_a_sum(cell) || (!cell.is_empty() && cell == header)
        };
        row.malformed.is_none()
            && (self.beside.is_empty()
                || self.beside.iter().any(|(column, _)| !text(row.cell(*column)).trim().is_empty()))
            && !headers.iter().enumerate().any(is_odd)
    }
}

/// What stands before the digits of a number or a time, and whether a quote ends it. Only its beginning can make a sum of a row or hide it, unless it
/// says `10 ballots`; and the letters that a UUID begins with are no word.
#[inline]
fn stem(cell: &[u8]) -> Option<(&[u8], bool)> {
    let inner = cell.strip_suffix(b"\"");
    let (stem, digits) = inner.unwrap_or(cell).split_at(cell.iter().position(u8::is_ascii_digit)?);
    let is_serial = |byte: &u8| (b' '..=b'~').contains(byte) && !matches!(byte, b'"' | b's' | b'S');
    let quotes = stem.iter().take_while(|byte| matches!(byte, b'=' | b'"')).count();
    let stem = if stem[quotes..].iter().all(u8::is_ascii_hexdigit) { &stem[..quotes] } else { stem };
    digits.iter().all(is_serial).then_some((stem, inner.is_some()))
}

/// A cell without the quotes and spaces around it.
#[inline]
fn bare(text: &[u8], cell: Range<usize>) -> Range<usize> {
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
    }
}

/// What the thread that counts has met.
pub(crate) struct Met {
    places: Numbered,
    /// The papers that the other threads do not know yet.
    pub fresh: Numbered,
    room: usize,
}

impl Default for Met {
    fn default() -> Self {
        Self { places: Numbered::default(), fresh: Numbered::default(), room: ROOM }
    }
}

/// Gives a row to whoever takes ballots, and says whether others may be counted by its likeness.
pub(crate) trait Reader: FnMut(&Row, &mut dyn Take) -> Result<bool, Error> {}
impl<F: FnMut(&Row, &mut dyn Take) -> Result<bool, Error>> Reader for F {}

impl Met {
    /// Counts the rows of a block in their order: by their likeness where they have one, and else as `read` makes them out of the `sheet`.
    pub(crate) fn count(
        &mut self,
        (cut, papers): (&Cut, &Numbered),
        Block { text, rows, places }: &Block,
        sheet: &mut Sheet,
        take: &mut dyn Take,
        read: &mut impl Reader,
    ) -> Result<(), Error> {
        let (mut done, mut last, headers) = (0, None, sheet.headers().to_vec());
        for row in rows {
            let start = row.row.0 as usize;
            while text.get(done..start).is_some_and(|between| between.iter().any(|byte| !matches!(byte, b'\r' | b'\n')))
            {
                sheet.skip_to(done);
                sheet.next_row()?.map(|row| read(&row, take)).transpose()?;
                done = text.len() - sheet.unread();
            }
            // A quoted cell of several lines has taken it in.
            if done > start {
                continue;
            }
            let (cells, marks, number) = (row.place.of(places), row.marks.of(text), row.number.of(text));
            let place = last
                .filter(|(span, _)| *span == row.place)
                .map(|(_, place)| place)
                .or_else(|| self.places.get(cells).copied());
            last = place.map(|place| (row.place, place));
            let paper = row
                .paper
                .map(|paper| paper as usize)
                .or_else(|| papers.get(marks).or_else(|| self.fresh.get(marks)).copied());
            if let Some((place, paper)) = place.zip(paper)
                && take.again(place, paper, number)?
            {
                done = row.row.1 as usize;
                continue;
            }
            sheet.skip_to(start);
            let Some(whole) = sheet.next_row()? else { break };
            let is_like = read(&whole, take)?
                && self.room > 0
                && Span::new(whole.place.start..whole.place.end) == row.row
                && cut.number.is_none_or(|column| whole.cell(column) == number)
                && cut.is_ordinary(&whole, &headers);
            done = text.len() - sheet.unread();
            let numbers = (place.unwrap_or(self.places.len()), paper.unwrap_or(papers.len() + self.fresh.len()));
            let Some(held) = is_like.then(|| take.remember(numbers.0, numbers.1)).flatten() else { continue };
            if place.is_none() {
                self.places.insert(cells.into(), numbers.0);
                self.room = self.room.saturating_sub(cells.len() + ENTRY);
            }
            if paper.is_none() {
                self.fresh.insert(marks.into(), numbers.1);
                self.room = self.room.saturating_sub(marks.len() + ENTRY + held);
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

    use saylau_sheets::opening::{self, Wanted};

    use super::*;
    use crate::ExportFile;
    use crate::ballot::{Ballot, Contest};

    #[derive(Default)]
    struct Counted {
        read: usize,
        numbers: Vec<u8>,
    }

    impl Take for Counted {
        fn begin(&mut self, _: &Sheet, _: &[usize]) -> Result<(), Error> {
            Ok(())
        }

        fn ballot(&mut self, _: &[Contest], ballot: &Ballot) -> Result<(), Error> {
            self.read += 1;
            self.again(0, 0, ballot.row.cell(0)).map(drop)
        }

        fn needs(&self) -> Option<Needs> {
            Some(Needs { columns: vec![1], number: Some(0) })
        }

        fn remember(&mut self, _: usize, _: usize) -> Option<usize> {
            Some(0)
        }

        fn again(&mut self, _: usize, _: usize, number: &[u8]) -> Result<bool, Error> {
            self.numbers.extend_from_slice(number);
            Ok(true)
        }

        fn end(&mut self, _: &Sheet, _: &[Contest]) -> Result<(), Error> {
            Ok(())
        }
    }

    #[test]
    fn ten_times_the_ballots_are_no_more_rows_to_read_and_come_in_their_order() {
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
            let opened = opening::of_stream("a.csv", Box::new(Cursor::new(text)), &Wanted::default()).unwrap();
            let (file, mut counted) = (
                ExportFile { name: "a.csv".to_owned(), path: "a.csv".into(), opened: Some(opened) },
                Counted::default(),
            );
            crate::read(vec![file], &Wanted::default(), None, &mut counted).unwrap().unwrap();
            assert!(counted.numbers == numbers.as_bytes());
            counted.read
        };
        assert_eq!(read(10_000), read(100_000));
    }
}
