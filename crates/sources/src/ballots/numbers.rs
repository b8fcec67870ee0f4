//! Detects duplicate ballot numbers.
//!
//! During the count, all threads mark the numbers in any order. Only if a duplicate is detected are the inputs read
//! again, to find which row came first. The result therefore does not depend on thread scheduling, and the
//! common case of no duplicates needs no second pass.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError};

use super::bitmap::{Budget, PAGE_LEN, ParsedNumber, Series, parse_trailing_digits, parse_two_digits};
use super::duplicates::Duplicates;
use super::error::Error;
use super::hashed::{Hashes, SHARD_COUNT, hash, shard_index};
use super::page_buffers::{Batch, PageBuffers};
use super::settings::Settings;
use super::view::{Cell, Prefix};
use crate::lock;

/// The maximum number of series stored as bitmaps. Numbers in additional series are hashed.
const MAX_SERIES: usize = 256;

/// The series seen so far, indexed by contest and digit count and then by prefix.
#[derive(Default)]
struct SeriesRegistry {
    all: Vec<Arc<Series>>,
    indices: HashMap<(usize, usize), HashMap<Vec<u8>, usize>>,
}

/// The set of all ballot numbers, shared between threads.
pub(super) struct NumberSet {
    series: Mutex<SeriesRegistry>,
    budget: Budget,
    hashes: Hashes,
}

impl NumberSet {
    pub(super) fn new(settings: &Settings) -> Self {
        let half = settings.memory_limit / 2;
        Self { series: Mutex::default(), budget: Budget::new(half), hashes: Hashes::new(half) }
    }

    /// Returns the series of a number, creating it if necessary. Returns `None` if there are too many series.
    fn series(&self, contest: usize, parsed: &ParsedNumber) -> Option<Arc<Series>> {
        let SeriesRegistry { all, indices } = &mut *lock(&self.series);
        let indices = indices.entry((contest, parsed.digits)).or_default();
        if let Some(index) = indices.get(parsed.prefix) {
            return all.get(*index).cloned();
        }
        if all.len() >= MAX_SERIES {
            return None;
        }
        let series = Arc::new(Series::new(contest, parsed));
        indices.insert(parsed.prefix.to_vec(), all.len());
        all.push(Arc::clone(&series));
        Some(series)
    }

    /// Returns the series of all numbers, or `None` if some were hashed.
    pub(super) fn all_series(&self) -> Option<Vec<Arc<Series>>> {
        self.hashes.is_empty().then(|| lock(&self.series).all.clone())
    }

    /// Returns the numbers that were marked more than once.
    pub(super) fn into_duplicates(self) -> Result<Duplicates, Error> {
        let mut series = self.series.into_inner().unwrap_or_else(PoisonError::into_inner).all;
        series.retain(|series| series.has_duplicates());
        Ok(Duplicates { series, hashes: self.hashes.into_duplicates()? })
    }
}

/// The cached format of a series, which lets most numbers be parsed in a few instructions.
struct SeriesCursor {
    series: Option<Arc<Series>>,
    contest: usize,
    /// The length of each number, without quotes.
    length: usize,
    /// The text before the digits.
    prefix: Prefix,
    digits: usize,
    stem: Stem,
    /// The last fully parsed number, rounded down to a multiple of 100.
    base: u64,
    /// The number of consecutive fully parsed numbers that were far from the previous one.
    jumps: u8,
}

/// The text of the previous number without its last two digits.
struct Stem {
    prefix: Prefix,
    /// The number rounded down to a multiple of 100.
    base: u64,
    /// The length of a matching cell, or `usize::MAX` if the stem is empty.
    length: usize,
}

impl Stem {
    fn empty() -> Self {
        Self { prefix: Prefix::new(&[]), base: 0, length: usize::MAX }
    }
}

impl SeriesCursor {
    /// Creates a cursor that matches no number.
    fn empty() -> Self {
        let prefix = Prefix::new(&[]);
        Self {
            series: None,
            contest: 0,
            length: usize::MAX,
            prefix,
            digits: 0,
            stem: Stem::empty(),
            base: u64::MAX,
            jumps: 0,
        }
    }

    /// Parses a cell that differs from the previous number only in its last two digits.
    #[inline(always)]
    fn parse_near(&self, contest: usize, cell: Cell) -> Option<u64> {
        if self.stem.length != cell.length() || self.contest != contest || !self.stem.prefix.matches(cell) {
            return None;
        }
        Some(self.stem.base + parse_two_digits(cell)?)
    }

    /// Returns `true` if the contest, length and prefix match this series. The digits are not checked.
    fn may_match(&self, contest: usize, cell: Cell) -> bool {
        self.length == cell.length() && self.contest == contest && self.prefix.matches(cell)
    }

    /// Parses a cell as a number of this series.
    #[inline(always)]
    fn parse(&mut self, contest: usize, cell: Cell) -> Option<u64> {
        if !self.may_match(contest, cell) {
            return None;
        }
        let number = parse_trailing_digits(cell, self.digits)?;
        // A stem pays off only if the numbers are sequential.
        let base = number - number % 100;
        let is_sequential = base.wrapping_sub(self.base) <= 100;
        if is_sequential && self.digits > 1 {
            let prefix = Prefix::of(cell, cell.length() - 2);
            self.stem = prefix.map_or_else(Stem::empty, |prefix| Stem { prefix, base, length: cell.length() });
        }
        self.base = base;
        self.jumps = if is_sequential { 0 } else { self.jumps.saturating_add(1) };
        Some(number)
    }
}

/// The number of 64-bit words buffered at once, so that slightly out-of-order rows still hit a buffered word.
const BUFFERED_WORDS: usize = 8;

/// A word with fewer numbers than this indicates that the file is unordered.
const MIN_DENSE_BITS: u32 = 4;

/// Masks of the numbers seen, and seen more than once, in a range of 64.
#[derive(Clone, Copy, Default)]
struct Word {
    number: u64,
    seen: u64,
    duplicates: u64,
}

/// The number of series cached in addition to the current one, for files that alternate between series.
const MAX_RECENT_SERIES: usize = 3;

/// A per-thread buffer that marks ballot numbers in the shared set.
pub(super) struct Marker<'l> {
    number_set: &'l NumberSet,
    cursor: SeriesCursor,
    words: [Word; BUFFERED_WORDS],
    /// Recently used series and their buffered words, most recent first.
    recent: Vec<(SeriesCursor, [Word; BUFFERED_WORDS])>,
    /// The unordered numbers of the current series.
    page_buffers: PageBuffers,
    /// The last number that [`Self::try_mark`] marked, and whether it was one more than the number before.
    latest: (u64, bool),
    rows: u64,
    shards: Vec<Vec<u64>>,
}

impl<'l> Marker<'l> {
    pub(super) fn new(number_set: &'l NumberSet) -> Self {
        Self {
            number_set,
            cursor: SeriesCursor::empty(),
            words: [Word::default(); BUFFERED_WORDS],
            recent: Vec::new(),
            page_buffers: PageBuffers::default(),
            latest: (0, false),
            rows: 0,
            shards: vec![Vec::new(); SHARD_COUNT],
        }
    }

    #[inline(always)]
    fn mark(&mut self, number: u64) {
        self.mark_bits(number / 64, 1 << (number % 64));
    }

    #[inline(always)]
    fn mark_bits(&mut self, number: u64, bits: u64) {
        let at = usize::try_from(number % BUFFERED_WORDS as u64).unwrap_or_default();
        if self.words[at].number != number {
            self.flush(at);
            self.words[at].number = number;
        }
        let word = &mut self.words[at];
        word.duplicates |= word.seen & bits;
        word.seen |= bits;
    }

    /// Returns `true` if the last two numbers of [`Self::try_mark`] were consecutive and in one hundred.
    #[inline(always)]
    pub(super) fn is_consecutive(&self) -> bool {
        self.latest.1
    }

    /// Marks the `count` numbers after the last one of [`Self::try_mark`].
    pub(super) fn mark_following(&mut self, count: u64) {
        let last = self.latest.0 + count;
        while self.latest.0 < last {
            let next = self.latest.0 + 1;
            let bits = (last - self.latest.0).min(64 - next % 64);
            self.mark_bits(next / 64, u64::MAX >> (64 - bits) << (next % 64));
            self.latest.0 += bits;
        }
    }

    /// Moves the numbers of a buffered word to the shared bitmap, the page buffers or the hashes.
    #[inline(never)]
    fn flush(&mut self, at: usize) {
        let Word { number, seen, duplicates } = std::mem::take(&mut self.words[at]);
        let Some(series) = &self.cursor.series else { return };
        self.rows += u64::from(seen.count_ones());
        let is_sparse = seen.count_ones() < MIN_DENSE_BITS;
        if !is_sparse && series.mark(number, seen, duplicates, &self.number_set.budget) {
            return;
        }
        let record = if is_sparse { Self::buffer_number } else { Self::hash_number };
        for mut bits in [seen, duplicates] {
            while bits != 0 {
                record(self, number * 64 + u64::from(bits.trailing_zeros()));
                bits &= bits - 1;
            }
        }
    }

    /// Buffers a number with others of the same page.
    fn buffer_number(&mut self, number: u64) {
        if let Some(batch) = self.page_buffers.push(number) {
            self.flush_batch(&batch);
        }
    }

    /// Marks a batch of numbers in the current series, or hashes them if their page is rejected.
    #[inline(never)]
    fn flush_batch(&mut self, batch: &Batch) {
        let Some(series) = &self.cursor.series else { return };
        if !series.mark_batch(batch.page, batch.offsets(), &self.number_set.budget) {
            batch.offsets().iter().for_each(|offset| self.hash_number(batch.page * PAGE_LEN + u64::from(*offset)));
        }
    }

    /// Flushes the buffered words of the current series.
    fn flush_words(&mut self) {
        (0..BUFFERED_WORDS).for_each(|at| self.flush(at));
    }

    /// Flushes the unordered numbers of the current series.
    fn flush_page_buffers(&mut self) {
        while let Some(batch) = self.page_buffers.pop() {
            self.flush_batch(&batch);
        }
    }

    /// Swaps the current series with the recent series at index `at`.
    fn swap_series(&mut self, at: usize) {
        self.flush_page_buffers();
        if let Some((cursor, words)) = self.recent.get_mut(at) {
            std::mem::swap(&mut self.cursor, cursor);
            std::mem::swap(&mut self.words, words);
        }
    }

    /// Switches to a recent series that may match the number. Returns `false` if there is none.
    fn select_recent(&mut self, contest: usize, cell: Cell) -> bool {
        let found = self.recent.iter().position(|(cursor, _)| cursor.may_match(contest, cell));
        if let Some(at) = found {
            self.swap_series(at);
            self.recent[..=at].rotate_right(1);
        }
        found.is_some()
    }

    /// Makes `cursor` the current series, evicting the least recently used series if necessary.
    fn push_series(&mut self, cursor: SeriesCursor) {
        self.recent.insert(0, (cursor, [Word::default(); BUFFERED_WORDS]));
        self.swap_series(0);
        if self.recent.len() > MAX_RECENT_SERIES {
            self.flush_recent(MAX_RECENT_SERIES);
            self.recent.truncate(MAX_RECENT_SERIES);
        }
    }

    /// Flushes the buffered words of the recent series at index `at`.
    fn flush_recent(&mut self, at: usize) {
        self.swap_series(at);
        self.flush_words();
        self.swap_series(at);
    }

    /// Formats a number of the current series and records its hash.
    fn hash_number(&mut self, number: u64) {
        let Some(series) = &self.cursor.series else { return };
        let number = format!("{number:0width$}", width = series.digits);
        let (contest, text) = (series.contest, [series.prefix.as_slice(), number.as_bytes()].concat());
        self.record_hash(contest, &text);
    }

    /// Records the hash of a number.
    pub(super) fn record_hash(&mut self, contest: usize, number: &[u8]) {
        let hash = hash(contest, number);
        self.shards[shard_index(hash)].push(hash);
    }

    /// Marks a number of the current series, and returns `false` if it is none.
    #[inline(always)]
    pub(super) fn try_mark(&mut self, contest: usize, cell: Cell) -> bool {
        if let Some(number) = self.cursor.parse_near(contest, cell) {
            self.latest = (number, number.wrapping_sub(self.latest.0) == 1);
            self.mark(number);
            return true;
        }
        let Some(number) = self.cursor.parse(contest, cell) else { return false };
        self.latest = (number, false);
        if self.cursor.jumps > 1 {
            self.rows += 1;
            self.buffer_number(number);
        } else {
            self.mark(number);
        }
        true
    }

    /// Marks any number. Returns `true` if it belongs to a series, which is then the current one.
    #[inline(never)]
    pub(super) fn mark_cell(&mut self, contest: usize, cell: Cell) -> bool {
        if cell.length() > ParsedNumber::MAX_LEN {
            self.record_hash(contest, cell.text());
            return false;
        }
        self.try_mark(contest, cell)
            || (self.select_recent(contest, cell) && self.try_mark(contest, cell))
            || self.mark_text(contest, cell.text())
    }

    /// Like [`Self::mark_cell`], without looking among the cached series.
    #[inline(never)]
    pub(super) fn mark_text(&mut self, contest: usize, text: &[u8]) -> bool {
        let found =
            ParsedNumber::parse(text).and_then(|parsed| Some((parsed, self.number_set.series(contest, &parsed)?)));
        let Some((parsed, series)) = found else {
            self.record_hash(contest, text);
            return false;
        };
        let ParsedNumber { prefix, digits, number } = parsed;
        self.push_series(SeriesCursor {
            series: Some(series),
            contest,
            length: text.len(),
            prefix: Prefix::new(prefix),
            digits,
            ..SeriesCursor::empty()
        });
        self.mark(number);
        true
    }

    /// Moves the numbers of a block to the shared set, except for unordered ones.
    pub(super) fn end_block(&mut self) -> Result<(), Error> {
        self.flush_words();
        (0..self.recent.len()).for_each(|at| self.flush_recent(at));
        self.number_set.budget.add_rows(std::mem::take(&mut self.rows));
        let mut shards = self.shards.iter_mut().enumerate().filter(|(_, hashes)| !hashes.is_empty());
        shards.try_for_each(|(shard, hashes)| self.number_set.hashes.add(shard, hashes))
    }

    /// Moves all remaining numbers to the shared set.
    pub(super) fn finish(&mut self) -> Result<(), Error> {
        self.flush_words();
        self.flush_page_buffers();
        self.end_block()
    }
}
