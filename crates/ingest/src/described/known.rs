//! A fast path that skips CSV parsing in long tables. Most rows start like the row above and continue like a row of an
//! earlier station; only the vote count is new.

use rustc_hash::FxHashMap;
use saylau_sheets::cells::cell_span;
use saylau_sheets::sheet::{RowPlace, Sheet};

use super::columns::DescribedColumns;
use super::found::Figure;
use crate::readers::unused::{CellKind, UnusedTracker};

/// After this many rows in a row without a cache hit, the table is assumed to be in another order and the fast path is
/// given up.
const MAX_MISSES: usize = 20_000;

/// The longest vote count that the fast path parses; this many digits cannot overflow a `u64`.
const MAX_DIGITS: usize = 18;

/// A template for the part of a row that follows its place columns, with a gap for the vote count.
#[derive(Default)]
struct RowSuffix {
    /// The bytes before and after the vote count.
    before: Vec<u8>,
    behind: Vec<u8>,
    choice: u32,
    part: u32,
    unused: Vec<CellKind>,
    /// The index of the suffix that most recently followed this one.
    next: usize,
}

impl RowSuffix {
    /// Matches this suffix at the start of `text`, up to a line end; returns the vote count and the matched length.
    fn match_start(&self, text: &[u8]) -> Option<(u64, usize)> {
        let mut rest = text.strip_prefix(&self.before[..])?;
        let (mut votes, mut digits) = (0, 0);
        while let [digit @ b'0'..=b'9', later @ ..] = rest
            && digits < MAX_DIGITS
        {
            (votes, digits, rest) = (10 * votes + u64::from(digit - b'0'), digits + 1, later);
        }
        if !self.behind.is_empty() {
            rest = rest.strip_prefix(&self.behind[..])?;
        }
        (digits > 0 && matches!(rest, [b'\n' | b'\r', ..])).then_some((votes, text.len() - rest.len()))
    }
}

/// A cache of the suffixes of counted rows, used to recognise later rows without parsing them.
pub(super) struct RowCache {
    delimiter: u8,
    /// The indices of the last place column and of the votes column.
    place: usize,
    votes: usize,
    tails: Vec<RowSuffix>,
    numbers: FxHashMap<(u32, u32), usize>,
    last: usize,
    misses_left: usize,
}

impl RowCache {
    /// Creates an empty cache; `None` if rows have several figures, do not start with their place columns, or use the
    /// votes cell for more than its number.
    pub fn new(columns: &DescribedColumns, delimiter: u8) -> Option<Self> {
        let ([group], []) = (&columns.groups[..], &columns.sums[..]) else { return None };
        let ([(votes, _)], place) = (&group.votes[..], columns.place.last()) else { return None };
        let fits = group.choice.iter().chain(&columns.parts).chain([votes]).all(|column| *column > place)
            && columns.used(&[]).iter().filter(|column| *column == votes).count() == 1
            && !columns.empty.iter().any(|empty| empty.parse::<u64>().is_ok());
        fits.then(|| Self {
            delimiter,
            place,
            votes: *votes,
            tails: Vec::new(),
            numbers: FxHashMap::default(),
            last: 0,
            misses_left: MAX_MISSES,
        })
    }

    /// Caches the row just counted, then passes to `take` the following rows of the same place that match the cache,
    /// and advances `sheet` past them.
    pub fn follow(
        &mut self,
        sheet: &mut Sheet,
        mut at: RowPlace,
        figure: &mut Figure,
        unused: &mut UnusedTracker,
        mut take: impl FnMut(RowPlace, Figure),
    ) {
        let text = sheet.content();
        let Some(place) = self.learn(text, at, figure, unused) else { return };
        let first = at.line;
        loop {
            let start = match text[at.end..] {
                [b'\n', ..] => at.end + 1,
                [b'\r', b'\n', ..] => at.end + 2,
                _ => break,
            };
            let next = self.tails[self.last].next;
            let tail = &self.tails[next];
            let Some((number, length)) = text[start..].strip_prefix(place).and_then(|rest| tail.match_start(rest))
            else {
                break;
            };
            at = RowPlace { line: at.line + 1, start, end: start + place.len() + length };
            *figure = Figure { choice: tail.choice, part: tail.part, number, repeats: false };
            unused.observe_similar(&tail.unused);
            take(at, *figure);
            (self.last, self.misses_left) = (next, MAX_MISSES);
        }
        if at.line > first {
            sheet.skip_past(at);
        }
    }

    /// Caches a row's suffix and returns its prefix, the bytes up to the end of the place columns.
    fn learn<'t>(&mut self, text: &'t [u8], at: RowPlace, figure: &Figure, unused: &UnusedTracker) -> Option<&'t [u8]> {
        self.misses_left = self.misses_left.checked_sub(1)?;
        let row = Some(&text[at.start..at.end]).filter(|row| at.start > 0 && memchr::memchr(b'\n', row).is_none())?;
        let place = cell_span(row, self.delimiter, self.place)?.end;
        let Figure { choice, part, .. } = *figure;
        let mut number = self.numbers.get(&(choice, part)).copied();
        if number.is_none_or(|known| self.tails[known].match_start(&text[at.start + place..]).is_none()) {
            let votes = cell_span(row, self.delimiter, self.votes)?;
            let (before, behind) = (row[place..votes.start].to_vec(), row[votes.end..].to_vec());
            let new = *number.get_or_insert(self.tails.len());
            self.numbers.insert((choice, part), new);
            self.tails.resize_with(self.numbers.len(), RowSuffix::default);
            self.tails[new] = RowSuffix {
                before,
                behind,
                choice,
                part,
                unused: unused.kinds_after(self.place),
                next: self.tails[new].next,
            };
        }
        self.tails[self.last].next = number?;
        self.last = number?;
        Some(&row[..place])
    }
}
