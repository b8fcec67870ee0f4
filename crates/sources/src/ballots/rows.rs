//! Counts the rows of a block.
//!
//! The fast path accepts a line only if it is certainly valid: it has the right number of cells, a known station and
//! contest, a choice that is on the ballot paper, and an ordinary ballot number. Every other line goes to the slow
//! path, which parses it again and determines the reason for any rejection. A miss on the fast path therefore costs
//! time but cannot change the result.

use super::blocks::{Block, count_lines};
use super::choice_cache::ChoiceCache;
use super::error::Error;
use super::layout::{ABSENT, Bucket, Layout, NO_BASE};
use super::names::{Key, Names};
use super::number_check::{NumberCheck, QuickCheck};
use super::pattern::ByteClasses;
use super::pattern_cache::{DeferredRow, Lines, PatternCache};
use super::records::CellRange;
use super::rejected::RejectedRows;
use super::scanner::{Carry, Span, WORD, index, index_lines};
use super::view::{Bounds, Cell, View};

/// The number of bytes indexed at a time, chosen so that the bytes and their positions fit in the L1 cache.
const WINDOW: usize = 16 * 1024;

/// The line and row counts of a block.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct BlockStats {
    pub lines: u64,
    pub rows_read: u64,
    pub rows_counted: u64,
}

/// The columns from which a row's station is read.
#[derive(Clone, Copy)]
pub(super) enum StationCell {
    One(usize),
    Joined,
    Absent,
}

/// The bucket of a station that does not take part in a contest.
pub(super) const NO_BUCKET: Bucket = Bucket { base: NO_BASE, table: 0 };

/// The counts and scratch state of one thread.
pub(super) struct Counter<'l, N> {
    pub layout: &'l Layout<'l>,
    pub numbers: N,
    pub rejected: RejectedRows,
    /// The stations discovered so far, if there is no register.
    pub found_stations: Names,
    pub found_buckets: Vec<Bucket>,
    pub counts_len: usize,
    /// The counts since the last carry into `totals`, which is empty until the first carry.
    pub counts: Vec<u32>,
    totals: Vec<u64>,
    rows_since_carry: u64,
    /// Scratch buffers for the line feeds of a window and the separators of a line.
    positions: (Vec<u16>, Vec<u16>),
    pub station_cell: StationCell,
    pub classes: ByteClasses,
    pub patterns: PatternCache,
    pub choice_cache: ChoiceCache,
    pub deferred: Vec<DeferredRow>,
    pub cells: Vec<CellRange>,
    joined: Vec<u8>,
    pub block_stats: BlockStats,
    /// A cached offset in the block, and the number of line feeds before it.
    lines_before: (usize, u64),
    pub failure: Option<Error>,
}

impl<'l, N: NumberCheck> Counter<'l, N> {
    pub(super) fn new(layout: &'l Layout<'l>, numbers: N) -> Self {
        let station_cell = match layout.plan.columns.station.as_slice() {
            [] => StationCell::Absent,
            [column] => StationCell::One(*column),
            _ => StationCell::Joined,
        };
        let classes = ByteClasses::new(layout.plan.delimiter);
        Self {
            layout,
            numbers,
            rejected: RejectedRows::new(layout.plan.settings.set_aside_limit),
            found_stations: Names::new(),
            found_buckets: Vec::new(),
            counts_len: layout.counts_len,
            counts: vec![0; layout.counts_len],
            totals: Vec::new(),
            rows_since_carry: 0,
            positions: (vec![0; WINDOW + 2 * WORD], vec![0; WINDOW + 2 * WORD]),
            station_cell,
            choice_cache: preloaded_cache(layout, &classes),
            classes,
            patterns: PatternCache::new(),
            deferred: Vec::new(),
            cells: Vec::new(),
            joined: Vec::new(),
            block_stats: BlockStats::default(),
            lines_before: (0, 0),
            failure: None,
        }
    }

    /// Returns the total of the count at `index` over all rows so far.
    pub(super) fn total(&self, index: usize) -> Option<u64> {
        let carried = self.totals.get(index).copied().unwrap_or(0);
        carried.checked_add(u64::from(*self.counts.get(index)?))
    }

    /// Counts the rows of a block.
    pub(super) fn count_block(&mut self, block: &Block) -> Result<BlockStats, Error> {
        // Each row takes at least one byte, so carrying before 2^32 bytes prevents the 32-bit counts from overflowing.
        let max_rows = block.rows.len() as u64 + 1;
        if self.rows_since_carry + max_rows > u64::from(u32::MAX) {
            self.carry_over()?;
        }
        self.rows_since_carry += max_rows;
        self.block_stats = BlockStats::default();
        let (mut ends, mut bounds) = std::mem::take(&mut self.positions);
        self.scan(block, &mut ends, &mut bounds);
        self.positions = (ends, bounds);
        self.numbers.end_block()?;
        self.failure.take().map_or(Ok(self.block_stats), Err)
    }

    fn carry_over(&mut self) -> Result<(), Error> {
        self.totals.resize(self.counts.len(), 0);
        for (total, count) in self.totals.iter_mut().zip(&mut self.counts) {
            *total = total.checked_add(u64::from(*count)).ok_or(Error::Overflow)?;
            *count = 0;
        }
        self.rows_since_carry = 0;
        Ok(())
    }

    /// Processes the rows of a block one window at a time.
    fn scan(&mut self, block: &Block, ends: &mut [u16], bounds: &mut [u16]) {
        let (data, rows) = (block.data.as_slice(), block.rows.clone());
        self.block_stats.lines = count_lines(&data[block.text..rows.start]);
        self.lines_before = (block.text, 0);
        let mut at = rows.start;
        while at < rows.end {
            let span = Span { from: at, to: rows.end.min(at + WINDOW), origin: at - 1 };
            let found = index_lines(self.layout.instructions, data, span, &mut ends[1..]);
            let view = View::new(data, span.origin).filter(|_| found > 0);
            let (counted, next) = match view {
                Some(view) => {
                    let lines = Lines { view, ends: &ends[..=found] };
                    let last = view.at(ends[found]) + 1;
                    self.block_stats.lines += found as u64;
                    (last, self.count_window(block, lines, bounds).max(last))
                }
                None => (at, self.count_records_until(block, at, span.to)),
            };
            self.block_stats.lines += count_lines(&data[counted..next]);
            at = next;
        }
    }

    /// Returns the number of line feeds in the block's text before `at`. Offsets are usually requested in order, so
    /// only the bytes since the previous request are scanned.
    pub(super) fn lines_before(&mut self, block: &Block, at: usize) -> u64 {
        let (last, lines) = self.lines_before;
        let between = count_lines(&block.data[last.min(at)..last.max(at)]);
        self.lines_before = (at, if at < last { lines - between } else { lines + between });
        self.lines_before.1
    }

    /// Processes the rows that start in a window. Returns the end of the last row that took the slow path, or 0.
    fn count_window(&mut self, block: &Block, lines: Lines, bounds: &mut [u16]) -> usize {
        let start = |at: usize| lines.ends.get(at).map(|end| lines.view.at(*end) + 1);
        let (mut at, mut next) = (0, 0);
        loop {
            at = self.count_known_lines(lines, at);
            let Some(line) = lines.get(at) else { break };
            if self.try_count_line(block, lines.view, line, bounds) {
                at += 1;
                continue;
            }
            // On the slow path, a record may span several lines and may end in the middle of a line.
            next = self.count_records_until(block, lines.view.at(line.before) + 1, lines.view.at(line.after) + 1);
            at += 1;
            while let Some(start) = start(at).filter(|start| *start != next) {
                if start > next {
                    next = self.count_records_until(block, next, start);
                } else {
                    at += 1;
                }
            }
        }
        self.count_deferred(block, lines.view);
        next
    }

    /// Tries to count a line as one row. Returns `false`, without recording the row, if it needs the slow path.
    #[inline(never)]
    fn try_count_line(&mut self, block: &Block, view: View, line: Bounds, bounds: &mut [u16]) -> bool {
        let Layout { plan, min_cells, .. } = self.layout;
        let span = Span { from: view.at(line.before) + 1, to: view.at(line.after) + 1, origin: view.at(0) };
        let mut carry = Carry::RECORD;
        let found = index(self.layout.instructions, &block.data, span, plan.delimiter, &mut carry, &mut bounds[1..]);
        let cells = found.separators;
        let has_expected_cells = plan.expected_cells.map_or(cells >= *min_cells, |expected| cells == expected);
        if found.stray_quote || found.lone_cr || found.rows != 1 || !has_expected_cells {
            return false;
        }
        bounds[0] = line.before;
        // Any carriage return must be directly before the line feed.
        bounds[cells] = line.after - u16::from(found.returns);
        let empty = cells == 1 && bounds[0] + 1 == bounds[1];
        !empty && self.count_unmatched(view, line, &bounds[..=cells])
    }

    /// Counts a row given its separators, and returns its contest and bucket. Returns `None`, without recording the
    /// row, if it needs the slow path.
    pub(super) fn count_indexed_row(&mut self, view: View, separators: &[u16]) -> Option<(u32, Bucket)> {
        let layout = self.layout;
        let Layout { plan, choices, choice_offsets, .. } = layout;
        let columns = &plan.columns;
        let contest = self.contest(view, separators)?;
        let station = match self.station_cell {
            StationCell::One(column) => {
                let name = cell_text(view, separators, column)?;
                self.station_names().get(name, name.key()).or_else(|| self.new_station(name))?
            }
            StationCell::Absent => 0,
            StationCell::Joined => self.joined_station(view, separators)?,
        };
        let (choice, name) =
            (view.cell(cell(separators, columns.choice)?), cell_text(view, separators, columns.choice)?);
        let ballot = match columns.ballot {
            Some(column) => Some(view.cell(cell(separators, column)?)),
            None => None,
        };
        let number = choices.get(name, name.key())?;
        // If a row may have a single cell, an empty choice could be an empty line.
        if self.choice_cache.get(choice).is_none() && (choice.length() > 0 || layout.min_cells > 1) {
            self.choice_cache.insert(choice.text(), number, choice_offsets);
        }
        let target = (contest, self.bucket(station, contest));
        self.count_choice(target, number, ballot).then_some(target)
    }

    /// Adds an unknown station and returns its index, if stations are discovered from the input.
    #[inline(never)]
    pub(super) fn new_station(&mut self, name: Cell) -> Option<u32> {
        let name =
            std::str::from_utf8(name.text()).ok().filter(|name| self.layout.discovers_stations && !name.is_empty())?;
        self.resolve_station(name)
    }

    /// Returns the index of a row's contest.
    pub(super) fn contest(&self, view: View, separators: &[u16]) -> Option<u32> {
        let Some(column) = self.layout.plan.columns.contest else {
            return u32::try_from(self.layout.plan.default_contest).ok();
        };
        let name = cell_text(view, separators, column)?;
        self.layout.contests.get(name, name.key())
    }

    /// Counts a choice in a known bucket. Returns `false`, without recording the row, if it needs the slow path.
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "the body of a hot loop")]
    pub(super) fn count_choice(&mut self, (contest, bucket): (u32, Bucket), choice: u32, ballot: Option<Cell>) -> bool {
        let offset = self.layout.choice_offsets.get(bucket.table as usize + choice as usize).copied().unwrap_or(ABSENT);
        if offset == ABSENT || bucket.base == NO_BASE {
            return false;
        }
        let index = bucket.base as usize + usize::from(offset);
        let Some(count) = self.counts.get_mut(index) else { return false };
        let verdict = match ballot {
            Some(cell) => self.numbers.quick_check(contest as usize, cell),
            None => QuickCheck::Count,
        };
        match verdict {
            QuickCheck::Count => *count = count.wrapping_add(1),
            QuickCheck::Skip => {}
            QuickCheck::SlowPath => return false,
        }
        self.block_stats.rows_read += 1;
        self.block_stats.rows_counted += 1;
        true
    }

    /// Returns the registered stations, or those discovered so far.
    pub(super) fn station_names(&self) -> &Names {
        if self.layout.discovers_stations { &self.found_stations } else { &self.layout.stations }
    }

    /// Looks up a station whose name spans several cells.
    fn joined_station(&mut self, view: View, separators: &[u16]) -> Option<u32> {
        let mut joined = std::mem::take(&mut self.joined);
        joined.clear();
        for column in &self.layout.plan.columns.station {
            let text = cell_text(view, separators, *column).map(Cell::text).filter(|text| !text.is_empty())?;
            joined.extend_from_slice(text);
            joined.push(b'/');
        }
        joined.pop();
        let station = self.station_names().lookup(Key::new(&joined), &joined);
        self.joined = joined;
        station
    }

    pub(super) fn bucket(&self, station: u32, contest: u32) -> Bucket {
        let buckets = if self.layout.discovers_stations { &self.found_buckets } else { &self.layout.buckets };
        let at = station as usize * self.layout.plan.contests.len() + contest as usize;
        buckets.get(at).copied().unwrap_or(NO_BUCKET)
    }
}

/// Returns the bounds of the cell in `column`.
pub(super) fn cell(separators: &[u16], column: usize) -> Option<Bounds> {
    Some(Bounds { before: *separators.get(column)?, after: *separators.get(column + 1)? })
}

/// Returns the unquoted cell in `column`, or `None` if it is missing or needs unescaping.
fn cell_text<'d>(view: View<'d>, separators: &[u16], column: usize) -> Option<Cell<'d>> {
    Some(view.cell(view.unquoted_bounds(cell(separators, column)?)?))
}

/// Creates a cache preloaded with the unquoted names of the choices. Names with special bytes never appear unquoted,
/// and an empty name could be an empty line, so both are omitted.
fn preloaded_cache(layout: &Layout, classes: &ByteClasses) -> ChoiceCache {
    let mut choice_cache = ChoiceCache::new();
    let all = (0..u32::try_from(layout.choices.len()).unwrap_or(0)).map(|choice| (choice, layout.choices.name(choice)));
    let plain = all.filter(|(_, name)| !name.is_empty() && !name.iter().any(|byte| classes.is_special(*byte)));
    plain.take(64).for_each(|(choice, name)| choice_cache.insert(name, choice, &layout.choice_offsets));
    choice_cache
}
