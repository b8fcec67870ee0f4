//! Ballot numbers that come again.
//!
//! While the rows are counted the numbers are only marked, in any order and by all threads. Only if one came twice are the
//! inputs read once more, in order, to find which row was first: so the answer does not depend on threads, and files without
//! a repeated number, which is nearly all of them, pay nothing for it.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError};

use super::bitmap::{Budget, PAGE, Series, Spelled, number_before, two_digits};
use super::error::Error;
use super::hashed::{Hashes, SHARES, hash, share_of};
use super::names::{Start, WHOLE};
use super::numbering::{Numbers, Place, QuickCheck, Settled};
use super::plan::Settings;
use super::repeated::Repeated;
use super::scattered::{Gathered, Scattered};
use super::view::Cell;

/// How many series are kept as bits; numbers of further ones are hashed.
const MOST_SERIES: usize = 256;

/// The series met so far, and where each is found: by contest and number of digits, then by the text before them.
#[derive(Default)]
struct Met {
    all: Vec<Arc<Series>>,
    places: HashMap<(usize, usize), HashMap<Vec<u8>, usize>>,
}

/// The numbers of all ballots, marked by all threads.
pub(super) struct Ledger {
    series: Mutex<Met>,
    budget: Budget,
    hashes: Hashes,
}

impl Ledger {
    pub(super) fn new(settings: &Settings) -> Self {
        let half = settings.memory_limit / 2;
        Self { series: Mutex::default(), budget: Budget::new(half), hashes: Hashes::new(half, settings) }
    }

    /// The series a number belongs to; a new one where there is room.
    fn series(&self, contest: usize, spelled: &Spelled) -> Option<Arc<Series>> {
        let Met { all, places } = &mut *self.series.lock().unwrap_or_else(PoisonError::into_inner);
        let places = places.entry((contest, spelled.digits)).or_default();
        if let Some(known) = places.get(spelled.prefix) {
            return all.get(*known).cloned();
        }
        if all.len() >= MOST_SERIES {
            return None;
        }
        let series = Arc::new(Series::new(contest, spelled));
        places.insert(spelled.prefix.to_vec(), all.len());
        all.push(Arc::clone(&series));
        Some(series)
    }

    /// The numbers that came more than once.
    pub(super) fn repeated(self) -> Result<Repeated, Error> {
        let mut series = self.series.into_inner().unwrap_or_else(PoisonError::into_inner).all;
        series.retain(|series| series.has_repeated());
        Ok(Repeated { series, hashes: self.hashes.repeated()? })
    }
}

/// How the numbers around are spelled, so that most are read by a few instructions.
struct Around {
    series: Option<Arc<Series>>,
    contest: usize,
    /// The length of the texts, without quotes.
    length: usize,
    /// The text before the digits.
    prefix: Start,
    digits: usize,
    stem: Stem,
    /// The last number read in full, with zeros as its last digits.
    hundred: u64,
    /// How many numbers read in full did not follow the one before.
    apart: u8,
}

/// The last number but for its last two digits, as its cell stands.
struct Stem {
    start: Start,
    /// The number with zeros as its last digits.
    hundred: u64,
    /// The length of the cells; no cell has it as long as there is no stem.
    length: usize,
    /// Where the last two digits stand among the last eight bytes, in bits.
    shift: u32,
}

impl Stem {
    fn nothing() -> Self {
        Self { start: Start::of(&[]), hundred: 0, length: usize::MAX, shift: 0 }
    }

    /// The stem of a cell of this number, of which `bare` is the text; none where it is too long.
    fn of(cell: Cell, bare: Cell, number: u64) -> Self {
        let text = cell.text();
        // What follows the digits is nothing, or the quote that must follow where one stands before them.
        let shift = match (cell.length() - bare.length(), text.first()) {
            (0, _) => 48,
            (2, Some(b'"')) => 40,
            _ => return Self::nothing(),
        };
        let after = usize::from(shift == 40);
        match text.get(..text.len().saturating_sub(2 + after)) {
            Some(stem) if stem.len() <= WHOLE => {
                Self { start: Start::of(stem), hundred: number - number % 100, length: text.len(), shift }
            }
            _ => Self::nothing(),
        }
    }
}

impl Around {
    /// Around which there is nothing.
    fn nothing() -> Self {
        let prefix = Start::of(&[]);
        Self {
            series: None,
            contest: 0,
            length: usize::MAX,
            prefix,
            digits: 0,
            stem: Stem::nothing(),
            hundred: u64::MAX,
            apart: 0,
        }
    }

    /// The number of a cell that is spelled as the last but for its last two digits.
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "the hot path of numbered ballots")]
    fn near(&self, contest: usize, cell: Cell) -> Option<u64> {
        if self.stem.length != cell.length() || self.contest != contest || !self.stem.start.begins(cell) {
            return None;
        }
        Some(self.stem.hundred + two_digits(cell, self.stem.shift)?)
    }

    /// Whether a number is spelled as those of the series, but for its digits.
    fn may_be(&self, contest: usize, bare: Cell) -> bool {
        self.length == bare.length() && self.contest == contest && self.prefix.begins(bare)
    }

    /// The number of a cell of the series.
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "the hot path of shuffled files")]
    fn read(&mut self, contest: usize, cell: Cell, bare: Cell) -> Option<u64> {
        if !self.may_be(contest, bare) {
            return None;
        }
        let number = number_before(bare, self.digits)?;
        // A stem is worth while where numbers follow each other, not where they stand in no order.
        let hundred = number - number % 100;
        let follows = hundred == self.hundred;
        if self.digits > 1 && follows {
            self.stem = Stem::of(cell, bare, number);
        }
        self.hundred = hundred;
        self.apart = if follows { 0 } else { self.apart.saturating_add(1) };
        Some(number)
    }
}

/// How many words of 64 numbers are filled at the same time, so that rows slightly out of order find theirs.
const WORDS: usize = 8;

/// A word with fewer numbers is one of a file whose numbers stand in no order.
const FEW: u32 = 4;

/// What was met of 64 numbers, and what twice.
#[derive(Clone, Copy, Default)]
struct Word {
    number: u64,
    met: u64,
    twice: u64,
}

/// How many series are at hand beside the one around, for files that go from one to another and back.
const ASIDE: usize = 3;

/// One thread's marks of the numbers it meets.
pub(super) struct Marker<'l> {
    ledger: &'l Ledger,
    around: Around,
    words: [Word; WORDS],
    /// Series met before with their words, the last one first.
    others: Vec<(Around, [Word; WORDS])>,
    /// Numbers of the series around that stand in no order.
    scattered: Scattered,
    rows: u64,
    shares: Vec<Vec<u64>>,
}

impl<'l> Marker<'l> {
    pub(super) fn new(ledger: &'l Ledger) -> Self {
        Self {
            ledger,
            around: Around::nothing(),
            words: [Word::default(); WORDS],
            others: Vec::new(),
            scattered: Scattered::default(),
            rows: 0,
            shares: vec![Vec::new(); SHARES],
        }
    }

    /// The word that a number is in, and its bit.
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "the hot path of numbered ballots")]
    fn place(number: u64) -> (usize, u64) {
        ((number / 64) as usize % WORDS, 1 << (number % 64))
    }

    #[inline(always)]
    #[expect(clippy::inline_always, reason = "the hot path of numbered ballots")]
    fn mark(&mut self, number: u64) {
        let (at, bit) = Self::place(number);
        if self.words[at].number != number / 64 {
            self.flush(at);
            self.words[at].number = number / 64;
        }
        let word = &mut self.words[at];
        word.twice |= word.met & bit;
        word.met |= bit;
    }

    /// Takes the numbers out of a word that is being filled.
    #[inline(never)]
    fn flush(&mut self, at: usize) {
        let Word { number, met, twice } = std::mem::take(&mut self.words[at]);
        let Some(series) = &self.around.series else { return };
        self.rows += u64::from(met.count_ones());
        let few = met.count_ones() < FEW;
        if !few && series.note(number, met, twice, &self.ledger.budget) {
            return;
        }
        let take = if few { Self::gather } else { Self::keep_number };
        for mut bits in [met, twice] {
            while bits != 0 {
                take(self, number * 64 + u64::from(bits.trailing_zeros()));
                bits &= bits - 1;
            }
        }
    }

    /// Leaves a number to wait for others of its page.
    fn gather(&mut self, number: u64) {
        if let Some(gathered) = self.scattered.gather(number) {
            self.hand_over(&gathered);
        }
    }

    /// Hands numbers of a page to the series.
    #[inline(never)]
    fn hand_over(&mut self, gathered: &Gathered) {
        let Some(series) = &self.around.series else { return };
        if !series.note_scattered(gathered.page, gathered.places(), &self.ledger.budget) {
            gathered.places().iter().for_each(|place| self.keep_number(gathered.page * PAGE + u64::from(*place)));
        }
    }

    /// Hands over the words of the series around.
    fn flush_words(&mut self) {
        (0..WORDS).for_each(|at| self.flush(at));
    }

    /// Hands over the numbers of the series around that stand in no order.
    fn flush_scattered(&mut self) {
        while let Some(gathered) = self.scattered.next() {
            self.hand_over(&gathered);
        }
    }

    /// Makes a series met before the one around, and the one around one met before.
    fn exchange(&mut self, at: usize) {
        self.flush_scattered();
        if let Some((around, words)) = self.others.get_mut(at) {
            std::mem::swap(&mut self.around, around);
            std::mem::swap(&mut self.words, words);
        }
    }

    /// Goes back to a series met before if a number may be of it; whether there is one.
    fn turn(&mut self, contest: usize, bare: Cell) -> bool {
        let found = self.others.iter().position(|(around, _)| around.may_be(contest, bare));
        if let Some(at) = found {
            self.exchange(at);
            self.others[..=at].rotate_right(1);
        }
        found.is_some()
    }

    /// Makes a new series the one around.
    fn turn_to_new(&mut self, around: Around) {
        self.others.insert(0, (around, [Word::default(); WORDS]));
        self.exchange(0);
        if self.others.len() > ASIDE {
            self.flush_other(ASIDE);
            self.others.truncate(ASIDE);
        }
    }

    /// Hands over the words of a series met before.
    fn flush_other(&mut self, at: usize) {
        self.exchange(at);
        self.flush_words();
        self.exchange(at);
    }

    /// Keeps the hash of a number of the series.
    fn keep_number(&mut self, number: u64) {
        let Some(series) = &self.around.series else { return };
        let number = format!("{number:0width$}", width = series.digits);
        let (contest, text) = (series.contest, [series.prefix.as_slice(), number.as_bytes()].concat());
        self.keep(contest, &text);
    }

    /// Keeps the hash of a number.
    fn keep(&mut self, contest: usize, number: &[u8]) {
        let hash = hash(contest, number);
        self.shares[share_of(hash)].push(hash);
    }

    /// Marks a number that is known to be text, without quotes around it.
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "the hot path of numbered ballots")]
    pub(super) fn note(&mut self, contest: usize, number: Cell) {
        if number.length() > Spelled::LONGEST {
            self.keep(contest, number.text());
        } else if self.quick_check(contest, number) != QuickCheck::Count {
            self.mark_other(contest, number.text());
        }
    }

    /// Looks at a number that is not spelled as the last.
    #[inline(never)]
    fn quick_check_longer(&mut self, contest: usize, cell: Cell) -> QuickCheck {
        let bare = cell.bare();
        let mut read = self.around.read(contest, cell, bare);
        if read.is_none() && self.turn(contest, bare) {
            read = self.around.read(contest, cell, bare);
        }
        if let Some(number) = read {
            if self.around.apart > 1 {
                self.rows += 1;
                self.gather(number);
            } else {
                self.mark(number);
            }
            return QuickCheck::Count;
        }
        let text = bare.text();
        if text.is_empty() || text.contains(&b'"') || std::str::from_utf8(text).is_err() {
            return QuickCheck::Plain;
        }
        self.mark_other(contest, text);
        QuickCheck::Count
    }

    /// Marks a number that is not spelled as those around.
    #[inline(never)]
    fn mark_other(&mut self, contest: usize, text: &[u8]) {
        let Some(spelled) = Spelled::read(text) else { return self.keep(contest, text) };
        let Some(series) = self.ledger.series(contest, &spelled) else { return self.keep(contest, text) };
        let Spelled { prefix, digits, number } = spelled;
        // A cell in quotes is looked at with its inner quotes doubled, so a text with quotes is never taken for the one around.
        let length = if prefix.contains(&b'"') { usize::MAX } else { text.len() };
        let (prefix, stem) = (Start::of(prefix), Stem::nothing());
        self.turn_to_new(Around {
            series: Some(series),
            contest,
            length,
            prefix,
            digits,
            stem,
            hundred: u64::MAX,
            apart: 0,
        });
        self.mark(number);
    }
}

impl Numbers for Marker<'_> {
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "the hot path of numbered ballots")]
    fn note_near(&mut self, contest: usize, cell: Cell) -> bool {
        let Some(number) = self.around.near(contest, cell) else { return false };
        let (at, bit) = Self::place(number);
        let word = &mut self.words[at];
        if word.number != number / 64 {
            return false;
        }
        word.twice |= word.met & bit;
        word.met |= bit;
        true
    }

    #[inline(always)]
    #[expect(clippy::inline_always, reason = "the hot path of numbered ballots")]
    fn quick_check(&mut self, contest: usize, cell: Cell) -> QuickCheck {
        match self.around.near(contest, cell) {
            Some(number) => {
                self.mark(number);
                QuickCheck::Count
            }
            None => self.quick_check_longer(contest, cell),
        }
    }

    fn settle(&mut self, contest: usize, number: &[u8], _: Place) -> Settled {
        self.mark_other(contest, number);
        Settled::Count
    }

    fn end_block(&mut self) -> Result<(), Error> {
        self.flush_words();
        (0..self.others.len()).for_each(|at| self.flush_other(at));
        self.ledger.budget.rows(std::mem::take(&mut self.rows));
        let mut shares = self.shares.iter_mut().enumerate().filter(|(_, hashes)| !hashes.is_empty());
        shares.try_for_each(|(share, hashes)| self.ledger.hashes.add(share, hashes))
    }

    fn finish(&mut self) -> Result<(), Error> {
        self.flush_words();
        self.flush_scattered();
        self.end_block()
    }
}
