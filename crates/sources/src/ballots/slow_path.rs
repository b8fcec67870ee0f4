//! The slow path, which fully parses and validates a row. The checks run in a fixed order, and the first failure is the
//! reason for rejecting the row. The fast path defers to this module unless it is certain that a row counts.

use saylau_tally::text::is_control;

use super::blocks::Block;
use super::error::Error;
use super::layout::{ABSENT, Bucket, Layout, MAX_STATIONS, NO_BASE, OVERVOTED};
use super::number_check::{Location, NumberCheck, Verdict};
use super::output::Reason;
use super::records::{CellRange, Record, next_record, unquote};
use super::rejected::{RejectedRow, column, row_text};
use super::rows::{Counter, StationCell};

/// The reason why a row cannot be counted, and the offending cell.
struct Rejection {
    reason: Reason,
    cell: Option<usize>,
}

impl Rejection {
    fn at(cell: usize, reason: Reason) -> Self {
        Self { reason, cell: Some(cell) }
    }
}

impl<N: NumberCheck> Counter<'_, N> {
    /// Processes the records that start before `to` and returns the offset after the last.
    pub(super) fn count_records_until(&mut self, block: &Block, from: usize, to: usize) -> usize {
        let mut at = from;
        while at < to {
            at = self.count_record(block, at);
        }
        at
    }

    /// Processes one record and returns the offset after it, or the end of the block if there is no record.
    pub(super) fn count_record(&mut self, block: &Block, from: usize) -> usize {
        let mut cells = std::mem::take(&mut self.cells);
        let delimiter = self.layout.plan.delimiter;
        let record = next_record(&block.data, from, block.rows.end, delimiter, &mut cells);
        let next = record.map_or(block.rows.end, |record| record.next);
        if let Some(record) = record {
            self.block_stats.rows_read += 1;
            match self.check_record(block, &record, &cells) {
                Ok(None) => self.block_stats.rows_counted += 1,
                Ok(Some(index)) => {
                    self.block_stats.rows_counted += 1;
                    self.increment(index);
                }
                Err((index, rejection)) => {
                    if let Some(index) = index {
                        self.increment(index);
                    }
                    if N::FIRST_PASS || index.is_some() {
                        self.reject_row(block, &record, &cells, rejection);
                    }
                }
            }
        }
        self.cells = cells;
        next
    }

    fn increment(&mut self, index: usize) {
        if let Some(count) = self.counts.get_mut(index) {
            *count = count.wrapping_add(1);
        }
    }

    /// Returns the index of the count to increment, or `None` if this pass skips the row. For a duplicate ballot, the
    /// error includes the index at which it would have been counted.
    fn check_record(
        &mut self,
        block: &Block,
        record: &Record,
        cells: &[CellRange],
    ) -> Result<Option<usize>, (Option<usize>, Rejection)> {
        let columns = &self.layout.plan.columns;
        let (contest, index) = self.resolve_row(block, record, cells).map_err(|rejection| (None, rejection))?;
        let Some(column) = columns.ballot else { return Ok(Some(index)) };
        let number = required_text(block, cells, column).map_err(|rejection| (None, rejection))?;
        // Line numbers are needed only in the second pass.
        let lines = if N::FIRST_PASS { 0 } else { self.lines_before(block, cells[column].start) };
        let location = Location { input: block.input, block: block.index, lines };
        match self.numbers.check(contest as usize, number.as_bytes(), location) {
            Verdict::Count => Ok(Some(index)),
            Verdict::Skip => Ok(None),
            Verdict::Duplicate(first) => {
                Err((Some(index), Rejection::at(column, Reason::BallotRepeated { ballot: number, first })))
            }
        }
    }

    /// Returns the contest of a row and the index of the count for its choice.
    fn resolve_row(&mut self, block: &Block, record: &Record, cells: &[CellRange]) -> Result<(u32, usize), Rejection> {
        let Layout { plan, min_cells, .. } = self.layout;
        let columns = &plan.columns;
        if record.unclosed {
            return Err(Rejection { reason: Reason::QuoteUnclosed, cell: Some(cells.len() - 1) });
        }
        let expected = plan.expected_cells.unwrap_or(*min_cells);
        if cells.len() < expected || plan.expected_cells.is_some() && cells.len() > expected {
            return Err(Rejection { reason: Reason::RowLength { cells: cells.len(), expected }, cell: None });
        }
        let mut station = String::new();
        for column in &columns.station {
            station.push_str(if station.is_empty() { "" } else { "/" });
            station.push_str(&required_text(block, cells, *column)?);
        }
        let station_cell = columns.station.first().copied();
        let Some(number) = self.resolve_station(&station) else {
            return Err(Rejection { reason: Reason::StationUnknown { station }, cell: station_cell });
        };
        let mut contest = u32::try_from(plan.default_contest).unwrap_or(0);
        if let Some(column) = columns.contest {
            let name = required_text(block, cells, column)?;
            let known = self.layout.contests.find(name.as_bytes());
            contest = known.ok_or_else(|| Rejection::at(column, Reason::ContestUnknown { contest: name }))?;
        }
        let bucket = self.bucket(number, contest);
        if bucket.base == NO_BASE {
            let contest = plan.contests[contest as usize].id.clone();
            return Err(Rejection {
                reason: Reason::ContestUnknown { contest },
                cell: columns.contest.or(station_cell),
            });
        }
        let offset = self.resolve_choice(block, cells, bucket)?;
        Ok((contest, bucket.base as usize + offset))
    }

    /// Returns the index of a station, adding it first if stations are discovered from the input.
    pub(super) fn resolve_station(&mut self, name: &str) -> Option<u32> {
        if matches!(self.station_cell, StationCell::Absent) {
            return Some(0);
        }
        if !self.layout.discovers_stations {
            return self.layout.stations.find(name.as_bytes());
        }
        if let Some(known) = self.found_stations.find(name.as_bytes()) {
            return Some(known);
        }
        if name.chars().any(is_control) {
            return None;
        }
        if self.found_stations.len() >= MAX_STATIONS {
            self.failure = Some(Error::TooManyStations { limit: MAX_STATIONS });
            return None;
        }
        match self.layout.allocate_buckets(self.counts_len) {
            Ok((buckets, counts_len)) => {
                self.found_buckets.extend(buckets);
                self.counts_len = counts_len;
                self.counts.resize(counts_len, 0);
                Some(self.found_stations.add(name.as_bytes()))
            }
            Err(error) => {
                self.failure = Some(error);
                None
            }
        }
    }

    /// Returns the offset of a row's choice within its bucket.
    fn resolve_choice(&self, block: &Block, cells: &[CellRange], bucket: Bucket) -> Result<usize, Rejection> {
        let plan = self.layout.plan;
        let column = plan.columns.choice;
        let reject = |reason| Err(Rejection::at(column, reason));
        let raw = unquote(&block.data[cells[column].clone()]);
        let Ok(choice) = std::str::from_utf8(&raw) else { return reject(Reason::NotUtf8 { column }) };
        let paper = self.layout.paper(bucket.table);
        if let Some(offset) = self.choice_offset(choice.as_bytes(), bucket.table) {
            return Ok(offset);
        }
        if let Some(separator) = plan.marks.separator {
            let on_paper =
                |part: &[u8]| self.choice_offset(part, bucket.table).is_some_and(|offset| offset < paper.options);
            if choice.as_bytes().contains(&separator)
                && choice.as_bytes().split(|byte| *byte == separator).all(on_paper)
            {
                return Ok(paper.options + OVERVOTED);
            }
        }
        if choice.is_empty() {
            return reject(Reason::CellEmpty { column });
        }
        let ballots = &plan.contests[paper.contest].ballots;
        let choice = choice.to_owned();
        if ballots.iter().any(|other| other.spellings.iter().any(|(spelling, _)| *spelling == choice)) {
            let constituency = ballots[paper.ballot].constituency.clone();
            return reject(Reason::OptionNotOnBallot { option: choice, constituency });
        }
        reject(Reason::ChoiceUnknown { choice })
    }

    fn choice_offset(&self, choice: &[u8], table: u32) -> Option<usize> {
        let choice = self.layout.choices.find(choice)?;
        let offset = self.layout.choice_offsets.get(table as usize + choice as usize).copied()?;
        (offset != ABSENT).then_some(usize::from(offset))
    }

    fn reject_row(&mut self, block: &Block, record: &Record, cells: &[CellRange], rejection: Rejection) {
        let data = &block.data;
        let at = rejection.cell.map_or(record.start, |cell| cells[cell].start);
        let lines = self.lines_before(block, at);
        self.rejected.push(RejectedRow {
            input: block.input,
            block: block.index,
            offset: record.start,
            lines,
            column: rejection.cell.map(|_| column(&data[block.text..], at - block.text)),
            reason: rejection.reason,
            row: row_text(&data[record.start..record.end]),
        });
    }
}

/// Returns the text of a cell, which must be non-empty UTF-8.
fn required_text(block: &Block, cells: &[CellRange], column: usize) -> Result<String, Rejection> {
    let raw = unquote(&block.data[cells[column].clone()]);
    match std::str::from_utf8(&raw) {
        Ok("") => Err(Rejection::at(column, Reason::CellEmpty { column })),
        Ok(text) => Ok(text.to_owned()),
        Err(_) => Err(Rejection::at(column, Reason::NotUtf8 { column })),
    }
}
