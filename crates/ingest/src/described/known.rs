//! Rows that need not be taken apart. In a long table most begin as the row above does, go on as one of an earlier station did, and only their number
//! of votes is new.

use rustc_hash::FxHashMap;
use saylau_sheets::cells::cell_span;
use saylau_sheets::sheet::{RowPlace, Sheet};

use super::columns::Columns;
use super::found::Figure;
use crate::readers::unused::{Seen, Unused};

/// So many rows are learnt in vain before a table is taken to be in another order.
const PATIENCE: usize = 20_000;

/// No number of so many digits overflows.
const DIGITS: usize = 18;

/// What stands in a row behind its place.
#[derive(Default)]
struct Tail {
    /// The bytes before the votes, and those behind them.
    before: Vec<u8>,
    behind: Vec<u8>,
    choice: u32,
    part: u32,
    unused: Vec<Seen>,
    /// The one that followed it last.
    next: usize,
}

impl Tail {
    /// The votes and the length of such a tail at the beginning of a text, if the line ends with it.
    fn in_text(&self, text: &[u8]) -> Option<(u64, usize)> {
        let mut rest = text.strip_prefix(&self.before[..])?;
        let (mut votes, mut digits) = (0, 0);
        while let [digit @ b'0'..=b'9', later @ ..] = rest
            && digits < DIGITS
        {
            (votes, digits, rest) = (10 * votes + u64::from(digit - b'0'), digits + 1, later);
        }
        if !self.behind.is_empty() {
            rest = rest.strip_prefix(&self.behind[..])?;
        }
        (digits > 0 && matches!(rest, [b'\n' | b'\r', ..])).then_some((votes, text.len() - rest.len()))
    }
}

/// The tails of the rows that were counted.
pub(super) struct Known {
    delimiter: u8,
    /// The last column of the place, and that of the votes.
    place: usize,
    votes: usize,
    tails: Vec<Tail>,
    numbers: FxHashMap<(u32, u32), usize>,
    last: usize,
    patience: usize,
}

impl Known {
    /// Nothing where a row has several figures, does not begin with its place, or has votes that say more than their number.
    pub fn of(columns: &Columns, delimiter: u8) -> Option<Self> {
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
            patience: PATIENCE,
        })
    }

    /// Learns from the row that was just counted with this figure, and hands the known rows of the same place behind it to `take`.
    pub fn follow(
        &mut self,
        sheet: &mut Sheet,
        mut at: RowPlace,
        figure: &mut Figure,
        unused: &mut Unused,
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
            let Some((number, length)) = text[start..].strip_prefix(place).and_then(|rest| tail.in_text(rest)) else {
                break;
            };
            at = RowPlace { line: at.line + 1, start, end: start + place.len() + length };
            *figure = Figure { choice: tail.choice, part: tail.part, number, repeats: false };
            unused.look_again(&tail.unused);
            take(at, *figure);
            (self.last, self.patience) = (next, PATIENCE);
        }
        if at.line > first {
            sheet.skip_past(at);
        }
    }

    /// Keeps the tail of a row, and gives what stands before it.
    fn learn<'t>(&mut self, text: &'t [u8], at: RowPlace, figure: &Figure, unused: &Unused) -> Option<&'t [u8]> {
        self.patience = self.patience.checked_sub(1)?;
        let row = Some(&text[at.start..at.end]).filter(|row| at.start > 0 && memchr::memchr(b'\n', row).is_none())?;
        let place = cell_span(row, self.delimiter, self.place)?.end;
        let Figure { choice, part, .. } = *figure;
        let mut number = self.numbers.get(&(choice, part)).copied();
        if number.is_none_or(|known| self.tails[known].in_text(&text[at.start + place..]).is_none()) {
            let votes = cell_span(row, self.delimiter, self.votes)?;
            let (before, behind) = (row[place..votes.start].to_vec(), row[votes.end..].to_vec());
            let new = *number.get_or_insert(self.tails.len());
            self.numbers.insert((choice, part), new);
            self.tails.resize_with(self.numbers.len(), Tail::default);
            self.tails[new] = Tail {
                before,
                behind,
                choice,
                part,
                unused: unused.seen_behind(self.place),
                next: self.tails[new].next,
            };
        }
        self.tails[self.last].next = number?;
        self.last = number?;
        Some(&row[..place])
    }
}
