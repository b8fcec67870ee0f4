//! The fastest path, which counts rows that match the pattern of an earlier row.
//!
//! A row with the same station and contest costs one comparison and one choice lookup. Rows of other stations are
//! deferred and processed in a batch, so that their memory can be prefetched. Any other line is left to a slower path,
//! without side effects.

use super::blocks::Block;
use super::choice_cache::{ChoiceCache, Entry};
use super::layout::{ABSENT, Bucket, NO_BASE};
use super::names::{Key, Names};
use super::number_check::NumberCheck;
use super::pattern::Pattern;
use super::rows::{Counter, NO_BUCKET, StationCell, cell};
use super::scanner::prefetch;
use super::view::{Bounds, Cell, View};

/// The number of consecutive rows of another ballot paper after which the choice cache switches to that paper.
const PAPER_SWITCH_THRESHOLD: u32 = 16;

/// The number of rows that pay for building one pattern, and the maximum credit that can accumulate.
const PATTERN_COST: usize = 16;
const MAX_CREDIT: usize = 16 * PATTERN_COST;

/// The maximum number of cached patterns. Each covers one row layout, regardless of station.
const MAX_PATTERNS: usize = 8;

/// The lines of a window.
#[derive(Clone, Copy)]
pub(super) struct Lines<'d> {
    pub view: View<'d>,
    /// The position just before the first line, followed by the position of each line feed.
    pub ends: &'d [u16],
}

impl Lines<'_> {
    /// Returns the bounds of the line with the zero-based index `at`.
    pub(super) fn get(&self, at: usize) -> Option<Bounds> {
        Some(Bounds { before: *self.ends.get(at)?, after: *self.ends.get(at + 1)? })
    }
}

/// A cache of row patterns.
pub(super) struct PatternCache {
    all: Vec<Pattern>,
    /// The index of the pattern that the next row is most likely to match.
    current: usize,
    /// The index of the pattern to evict when the cache is full.
    oldest: usize,
    /// The credit for building new patterns. Each row earns one unit.
    credit: usize,
    /// The number of consecutive rows counted while the choice cache was set to a different ballot paper.
    other_paper_rows: u32,
    /// The station of the last deferred row. If it occurs again, it becomes the current station.
    last_deferred: Key,
}

/// A row that is deferred while its station is prefetched.
#[derive(Clone, Copy)]
pub(super) struct DeferredRow {
    line: Bounds,
    /// The station name, which contains no quotes.
    station: Bounds,
    /// The ballot number, if the rows are numbered.
    ballot: Bounds,
    /// The station's home slot in the name table. If the table has grown since, the row may fall back to the slow path.
    slot: u32,
    contest: u32,
    choice: u32,
    bucket: Bucket,
}

impl PatternCache {
    /// Creates an empty cache.
    pub(super) fn new() -> Self {
        Self {
            all: Vec::new(),
            current: 0,
            oldest: 0,
            credit: MAX_CREDIT,
            other_paper_rows: 0,
            last_deferred: Key::default(),
        }
    }

    /// Selects a pattern that matches `line` for any station. Returns `false` if there is none.
    fn select(&mut self, view: View, line: Bounds) -> bool {
        let found = self.all.iter().position(|pattern| pattern.matches_any_station(view, line));
        self.current = found.unwrap_or(self.current);
        found.is_some()
    }

    /// Inserts the pattern for `line`, replacing an existing pattern that differs only in its station.
    fn insert(&mut self, view: View, line: Bounds, pattern: Pattern) {
        if self.select(view, line) {
            self.all[self.current] = pattern;
        } else if self.all.len() < MAX_PATTERNS {
            self.current = self.all.len();
            self.all.push(pattern);
        } else {
            self.current = self.oldest;
            self.oldest = (self.oldest + 1) % MAX_PATTERNS;
            self.all[self.current] = pattern;
        }
    }

    /// Returns `true` if any pattern matches `line`.
    fn any_matches(&self, view: View, line: Bounds) -> bool {
        self.all.iter().any(|pattern| pattern.matches(view, line))
    }
}

/// Counts the leading lines that match `pattern` and returns how many were counted.
///
/// Unless `LONG` is set for long rows or choices, the loop makes no function calls. The state is passed as separate
/// arguments so that the compiler knows it does not alias `counts` and can keep it in registers.
#[inline(never)]
fn count_matching_lines<N: NumberCheck, const LONG: bool>(
    Lines { view, ends }: Lines,
    pattern: &Pattern,
    choice_cache: &ChoiceCache,
    choices: &Names,
    counts: &mut [u32],
    numbers: &mut N,
) -> usize {
    let mut counted = 0;
    for ends in ends.windows(2) {
        let [before, after] = *ends else { break };
        let line = Bounds { before, after };
        if !pattern.matches_start(view, line) || LONG && !pattern.matches_rest(view, line, false) {
            break;
        }
        let cell = pattern.choice(view, line);
        let choice = if LONG { lookup_choice(choice_cache, choices, cell) } else { choice_cache.get(cell) };
        let Some(choice) = choice else { break };
        let Some(count) = counts.get_mut(usize::from(choice.offset)) else { break };
        if N::NUMBERED
            && let Some(cell) = pattern.ballot(line)
            && !numbers.try_mark_near(pattern.contest as usize, view.cell(cell))
        {
            break;
        }
        *count = count.wrapping_add(1);
        counted += 1;
    }
    counted
}

/// Looks up a cell in the choice cache.
#[inline(always)]
#[expect(clippy::inline_always, reason = "the body of a hot loop")]
fn lookup_choice<'m>(choice_cache: &'m ChoiceCache, choices: &Names, cell: Cell) -> Option<&'m Entry> {
    match choice_cache.get(cell) {
        None if choice_cache.long => choice_cache.get_long(cell, choices),
        entry => entry,
    }
}

impl<N: NumberCheck> Counter<'_, N> {
    /// Processes lines starting at `first`. Returns the index of the first line that matches no pattern or needs a
    /// slower path.
    pub(super) fn count_known_lines(&mut self, lines: Lines, first: usize) -> usize {
        let view = lines.view;
        let mut at = first;
        while let Some(line) = lines.get(at) {
            let Some(pattern) = self.patterns.all.get(self.patterns.current) else { break };
            let consumed = if pattern.matches(view, line) {
                self.count_matching(lines, at)
            } else if pattern.matches_any_station(view, line) {
                self.defer_rows(lines, at)
            } else if self.patterns.select(view, line) {
                continue;
            } else {
                0
            };
            if consumed == 0 {
                break;
            }
            at += consumed;
            self.patterns.credit = MAX_CREDIT.min(self.patterns.credit + consumed);
        }
        at
    }

    /// Counts as many lines as possible that match the current pattern, starting at `at`, and returns how many were
    /// counted.
    #[inline(never)]
    fn count_matching(&mut self, lines: Lines, at: usize) -> usize {
        let patterns = &mut self.patterns;
        let Some(pattern) = patterns.all.get(patterns.current) else { return 0 };
        let (contest, bucket) = (pattern.contest, pattern.bucket);
        if self.choice_cache.paper() != bucket.table && patterns.other_paper_rows >= PAPER_SWITCH_THRESHOLD {
            self.choice_cache.set_paper(bucket.table, &self.layout.choice_offsets);
        }
        if self.choice_cache.paper() == bucket.table {
            patterns.other_paper_rows = 0;
            let counts = self.counts.get_mut(bucket.base as usize..).unwrap_or_default();
            // Truncate the slice so that a choice that is not on the ballot paper is out of bounds.
            let len = counts.len().min(usize::from(ABSENT));
            let rest = Lines { ends: &lines.ends[at..], ..lines };
            let is_long = pattern.is_long() || self.choice_cache.long;
            let count = if is_long { count_matching_lines::<N, true> } else { count_matching_lines::<N, false> };
            let (choice_cache, choices) = (&self.choice_cache, &self.layout.choices);
            let counted = count(rest, pattern, choice_cache, choices, &mut counts[..len], &mut self.numbers);
            if counted > 0 {
                self.block_stats.rows_read += counted as u64;
                self.block_stats.rows_counted += counted as u64;
                return counted;
            }
        } else {
            patterns.other_paper_rows += 1;
        }
        let Some(line) = lines.get(at) else { return 0 };
        let (choice, ballot) = (pattern.choice(lines.view, line), pattern.ballot(line));
        let ballot = ballot.map(|cell| lines.view.cell(cell));
        let choice = lookup_choice(&self.choice_cache, &self.layout.choices, choice).map(|entry| entry.choice);
        usize::from(choice.is_some_and(|choice| self.count_choice((contest, bucket), choice, ballot)))
    }

    /// Defers rows whose station differs from the current one, starting at `first`, and returns how many were deferred.
    #[inline(never)]
    fn defer_rows(&mut self, lines: Lines, first: usize) -> usize {
        let PatternCache { all, current, last_deferred, .. } = &mut self.patterns;
        let Some(pattern) = all.get(*current).filter(|_| N::FIRST_PASS) else { return 0 };
        let names = if self.layout.discovers_stations { &self.found_stations } else { &self.layout.stations };
        let mut at = first;
        while let Some(line) = lines.get(at) {
            let Some(station) = pattern.station(line) else { break };
            let key = lines.view.cell(station).key();
            // Two consecutive rows of another station make it the current station.
            if at > first && (pattern.has_station(key) || !pattern.matches_any_station(lines.view, line))
                || key == *last_deferred
            {
                break;
            }
            let choice = pattern.choice(lines.view, line);
            let Some(Entry { choice, .. }) = lookup_choice(&self.choice_cache, &self.layout.choices, choice).copied()
            else {
                break;
            };
            *last_deferred = key;
            let (contest, ballot) = (pattern.contest, pattern.ballot(line).unwrap_or_default());
            let slot = names.prefetch_slot(key);
            self.deferred.push(DeferredRow { line, station, ballot, slot, contest, choice, bucket: NO_BUCKET });
            at += 1;
        }
        at - first
    }

    /// Tries to defer a row that matches no pattern, and returns `true` on success.
    fn defer_unmatched(&mut self, view: View, line: Bounds, separators: &[u16]) -> bool {
        let columns = &self.layout.plan.columns;
        let StationCell::One(column) = self.station_cell else { return false };
        let Some(station) = cell(separators, column).and_then(|station| view.unquoted_bounds(station)) else {
            return false;
        };
        let Some(contest) = self.contest(view, separators) else { return false };
        let choice = cell(separators, columns.choice)
            .and_then(|cell| lookup_choice(&self.choice_cache, &self.layout.choices, view.cell(cell)));
        let Some(Entry { choice, .. }) = choice.copied() else { return false };
        let ballot = columns.ballot.and_then(|column| cell(separators, column)).unwrap_or_default();
        let slot = self.station_names().prefetch_slot(view.cell(station).key());
        self.deferred.push(DeferredRow { line, station, ballot, slot, contest, choice, bucket: NO_BUCKET });
        true
    }

    /// Counts the deferred rows. Each stage prefetches the memory for the next, so that the cache misses of different
    /// rows overlap.
    #[inline(never)]
    pub(super) fn count_deferred(&mut self, block: &Block, view: View) {
        let mut deferred = std::mem::take(&mut self.deferred);
        for row in &mut deferred {
            let cell = view.cell(row.station);
            let station = self.station_names().get_from(row.slot as usize, cell, cell.key());
            if let Some(station) = station.or_else(|| self.new_station(cell)) {
                row.bucket = self.bucket(station, row.contest);
                prefetch(&self.counts, row.bucket.base as usize);
            }
        }
        let numbered = self.layout.plan.columns.ballot.is_some();
        for DeferredRow { line, ballot, contest, choice, bucket, .. } in deferred.drain(..) {
            let ballot = numbered.then(|| view.cell(ballot));
            if bucket.base == NO_BASE || !self.count_choice((contest, bucket), choice, ballot) {
                self.count_record(block, view.at(line.before) + 1);
            }
        }
        self.deferred = deferred;
    }

    /// Counts or defers a single-line row that matches no pattern. Returns `false`, without recording the row, if it
    /// needs the slow path.
    pub(super) fn count_unmatched(&mut self, view: View, line: Bounds, separators: &[u16]) -> bool {
        // If rows rarely match, building patterns costs more time than it saves.
        self.patterns.credit += 1;
        let credit = self.patterns.credit.checked_sub(PATTERN_COST);
        if credit.is_none() && N::FIRST_PASS && self.defer_unmatched(view, line, separators) {
            return true;
        }
        let Some(target) = self.count_indexed_row(view, separators) else { return false };
        let Some(credit) = credit.filter(|_| !self.patterns.any_matches(view, line)) else { return true };
        self.patterns.credit = credit;
        if let StationCell::One(column) = self.station_cell
            && let Some(cell) = cell(separators, column)
            && self.patterns.select(view, line)
            && self.patterns.all[self.patterns.current].set_station(view, line, cell, target.1)
        {
            return true;
        }
        if let Some(pattern) = Pattern::new((view, line, separators), (self.layout, &self.classes), target) {
            self.patterns.insert(view, line, pattern);
        }
        true
    }
}
