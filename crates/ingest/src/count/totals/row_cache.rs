//! A fast path that skips CSV parsing in long tables. Most rows share a prefix with the previous row and a suffix with
//! a row of an earlier station, so only the vote count needs to be parsed.

use rustc_hash::FxHashMap;
use saylau_sources::cells::cell_span;
use saylau_sources::sheet::{RowPlace, Sheet};

use super::columns::TotalsColumns;
use super::packed::Figure;
use crate::count::readers::unused::{CellKind, UnusedTracker};

/// The number of consecutive cache misses after which the fast path is disabled, on the assumption that the table is
/// ordered differently.
const MAX_MISSES: usize = 20_000;

/// The maximum number of digits that the fast path parses. This many digits cannot overflow a `u64`.
const MAX_DIGITS: usize = 18;

/// A template for the part of a row that follows its place columns, with a gap for the vote count.
#[derive(Default)]
struct RowSuffix {
    /// The bytes before and after the vote count.
    before: Vec<u8>,
    after: Vec<u8>,
    choice: u32,
    part: u32,
    unused: Vec<CellKind>,
    /// The index of the suffix that most recently followed this one.
    next: usize,
}

impl RowSuffix {
    /// Matches this suffix at the start of `text`, up to a line end. Returns the vote count and the matched length.
    fn match_start(&self, text: &[u8]) -> Option<(u64, usize)> {
        let mut rest = text.strip_prefix(&self.before[..])?;
        let (mut votes, mut digits) = (0, 0);
        while let [digit @ b'0'..=b'9', later @ ..] = rest
            && digits < MAX_DIGITS
        {
            (votes, digits, rest) = (10 * votes + u64::from(digit - b'0'), digits + 1, later);
        }
        if !self.after.is_empty() {
            rest = rest.strip_prefix(&self.after[..])?;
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
    suffixes: Vec<RowSuffix>,
    indices: FxHashMap<(u32, u32), usize>,
    last: usize,
    misses_left: usize,
}

impl RowCache {
    /// Creates an empty cache. Returns `None` if rows have several figures, do not start with their place columns, or
    /// use the votes cell for anything other than a number.
    pub(super) fn new(columns: &TotalsColumns, delimiter: u8) -> Option<Self> {
        let ([group], []) = (&columns.groups[..], &columns.sums[..]) else { return None };
        let ([votes], place) = (&group.votes[..], columns.place.last()) else { return None };
        let is_supported = group.choice.iter().chain(&columns.parts).chain([votes]).all(|column| *column > place)
            && columns.used().iter().filter(|column| *column == votes).count() == 1
            && !columns.empty.iter().any(|empty| empty.parse::<u64>().is_ok());
        is_supported.then(|| Self {
            delimiter,
            place,
            votes: *votes,
            suffixes: Vec::new(),
            indices: FxHashMap::default(),
            last: 0,
            misses_left: MAX_MISSES,
        })
    }

    /// Caches the row just counted. Then calls `visit` for each following row that has the same place and matches the
    /// cache, and advances `sheet` past those rows.
    pub(super) fn read_cached_rows(
        &mut self,
        sheet: &mut Sheet,
        mut location: RowPlace,
        figure: &mut Figure,
        unused: &mut UnusedTracker,
        mut visit: impl FnMut(RowPlace, Figure),
    ) {
        let text = sheet.content();
        let Some(place) = self.insert(text, location, figure, unused) else { return };
        let first = location.line;
        loop {
            let start = match text[location.end..] {
                [b'\n', ..] => location.end + 1,
                [b'\r', b'\n', ..] => location.end + 2,
                _ => break,
            };
            let next = self.suffixes[self.last].next;
            let suffix = &self.suffixes[next];
            let Some((number, length)) = text[start..].strip_prefix(place).and_then(|rest| suffix.match_start(rest))
            else {
                break;
            };
            location = RowPlace { line: location.line + 1, start, end: start + place.len() + length };
            *figure = Figure { choice: suffix.choice, part: suffix.part, number, ..Figure::default() };
            unused.observe_similar(&suffix.unused);
            visit(location, *figure);
            (self.last, self.misses_left) = (next, MAX_MISSES);
        }
        if location.line > first {
            sheet.skip_past(location);
        }
    }

    /// Caches a row's suffix and returns its prefix, the bytes up to the end of the place columns.
    fn insert<'t>(
        &mut self,
        text: &'t [u8],
        location: RowPlace,
        figure: &Figure,
        unused: &UnusedTracker,
    ) -> Option<&'t [u8]> {
        self.misses_left = self.misses_left.checked_sub(1)?;
        let row = Some(&text[location.start..location.end])
            .filter(|row| location.start > 0 && memchr::memchr(b'\n', row).is_none())?;
        let place = cell_span(row, self.delimiter, self.place)?.end;
        let Figure { choice, part, .. } = *figure;
        let mut index = self.indices.get(&(choice, part)).copied();
        if index.is_none_or(|known| self.suffixes[known].match_start(&text[location.start + place..]).is_none()) {
            let votes = cell_span(row, self.delimiter, self.votes)?;
            let (before, after) = (row[place..votes.start].to_vec(), row[votes.end..].to_vec());
            let new = *index.get_or_insert(self.suffixes.len());
            self.indices.insert((choice, part), new);
            self.suffixes.resize_with(self.indices.len(), RowSuffix::default);
            self.suffixes[new] = RowSuffix {
                before,
                after,
                choice,
                part,
                unused: unused.kinds_after(self.place),
                next: self.suffixes[new].next,
            };
        }
        self.suffixes[self.last].next = index?;
        self.last = index?;
        Some(&row[..place])
    }
}
