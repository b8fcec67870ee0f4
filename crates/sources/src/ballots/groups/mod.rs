//! Groups and counts identical rows without interpreting them.
//!
//! Apart from its number and perhaps a timestamp, a ballot is identical to thousands of others. Twelve million rows
//! therefore reduce to a few hundred thousand groups, each a representative row with a count. The caller needs no list
//! of names in advance, and may treat any number of columns as choices. The few rows that must be examined individually
//! are [picked](Groups::pick), with their line numbers, in an additional pass.

mod columnar;
mod days;
mod summary;
mod table;
#[cfg(test)]
mod tests;
mod walk;

use std::ops::Range;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, PoisonError};

use self::columnar::Rows;
use self::table::{GroupTable, Sums};
use self::walk::{BlockRow, KeyBuilder, Number, Visitor, Walker};
use super::bitmap::Series;
use crate::ballots::blocks::Block;
use crate::ballots::duplicates::Duplicates;
use crate::ballots::numbers::{Marker, NumberSet};
use crate::ballots::pass::{Pass, first_line_numbers};
use crate::ballots::schedule::InputStats;
use crate::ballots::{Error, Input, Settings, pipeline};
use crate::lock;
use crate::sheet::line_ends;

pub use self::summary::{MAX_PATTERNS, Summary, pattern};
pub use self::walk::plain_weight;

/// The number of markers per thread. Rows may alternate between series, and a marker is fast only while it stays on one
/// series.
const MARKERS_PER_THREAD: usize = 4;

/// The series in which voters are compared. Ballot numbers are in series 0.
const VOTERS: usize = 1;

/// The layout of an input's rows, and the columns to ignore when grouping them. Column indices are zero-based.
#[derive(Clone, Debug, Default)]
pub struct Grouping {
    /// The cell delimiter.
    pub delimiter: u8,
    /// The number of header rows.
    pub header_rows: u64,
    /// The expected number of cells per row. A row with a different number is grouped only with byte-identical rows.
    pub width: usize,
    /// If set, a row with at least this many cells is padded or truncated to `width`, provided that any extra cells are
    /// empty.
    pub min_cells: Option<usize>,
    /// The ballot number column. In a group's representative row, a non-empty number is replaced by `0`.
    pub number: Option<usize>,
    /// Whether a ballot number without digits is also preserved, so that a `Total` row can be recognised.
    pub keeps_words: bool,
    /// The columns to ignore. They are empty in a group's representative row.
    pub left_out: Vec<usize>,
    /// Whether the ignored columns may have bytes that are not UTF-8. If not, such a row is a group of its own.
    pub ignores_encoding: bool,
    /// The weight column. In a group's representative row, a [plain weight](plain_weight) is replaced by `1`.
    pub weight: Option<usize>,
    /// The ignored column that names the voter.
    pub voter: Option<VoterColumn>,
}

/// A column whose cells are checked for duplicates, without regard to ASCII case.
#[derive(Clone, Copy, Debug)]
pub struct VoterColumn {
    /// The index of the column.
    pub column: usize,
    /// Returns the voter in a raw cell, or `None` if the cell cannot be checked this way.
    pub parse: fn(&[u8]) -> Option<&[u8]>,
}

/// A set of equivalent rows.
pub struct Group {
    /// The index of the group among the groups of all inputs.
    pub index: usize,
    /// The offset of the representative row in the text returned by [`Groups::of`].
    pub start: usize,
    /// The number of rows.
    pub rows: u64,
    /// The number of representative rows that weigh as much as the group: the sum of its plain weights, or else `rows`.
    pub units: u64,
    /// A sort key for the lowest ballot number in the group. Only the order of these values is meaningful.
    pub lowest: u64,
}

/// A raw row selected by [`Groups::pick`].
#[derive(Debug, PartialEq, Eq)]
pub struct Picked {
    /// The index of the input.
    pub input: usize,
    /// The 1-based line on which the row starts.
    pub line: u64,
    /// The [index](Group::index) of the row's group.
    pub group: usize,
    /// The bytes of the row, without the line ending.
    pub row: Vec<u8>,
}

/// The grouped rows of a set of inputs.
pub struct Groups {
    pass: Pass,
    stats: Vec<InputStats>,
    key_builders: Vec<KeyBuilder>,
    table: GroupTable,
    /// The group indices, sorted by input and first row.
    order: Vec<u32>,
    has_repeats: bool,
    /// The ballot numbers, unless some of them or of the voters were hashed.
    series: Option<Vec<Arc<Series>>>,
    days: days::Counts,
    summaries: Vec<Summary>,
}

/// Groups the rows of each input, and checks for duplicate ballot numbers across all inputs.
///
/// `progress` is called with the number of bytes read so far. `copy` is called for every block with the input index,
/// the offset in that input and the raw bytes.
///
/// # Errors
///
/// Returns an error if an input or a temporary file cannot be read or written, an input no longer starts with its
/// expected prefix, a row is longer than 16 MiB, or there are too many groups.
pub fn group(
    inputs: Vec<(Input, Grouping)>,
    settings: &Settings,
    progress: &(dyn Fn(u64) + Sync),
    copy: &(dyn Fn(usize, u64, &[u8]) + Sync),
) -> Result<Groups, Error> {
    let (inputs, groupings): (Vec<Input>, Vec<Grouping>) = inputs.into_iter().unzip();
    let formats = groupings.iter().map(|grouping| (grouping.delimiter, grouping.header_rows)).collect();
    let pass = Pass::new(inputs, formats, settings);

    let key_builders: Vec<KeyBuilder> = groupings.into_iter().map(KeyBuilder::new).collect();
    let (number_set, shared) = (NumberSet::new(settings), Mutex::new(GroupTable::default()));
    let merge = |local: &mut GroupTable| lock(&shared).append(local);
    let mut summaries = vec![Summary::default(); key_builders.len()];
    let init = || (Walker::new(pass.instructions), GroupTable::default(), Marker::new(&number_set), summaries.clone());
    let (stats, threads) = pipeline::run(&pass, progress, init, |(walker, local, marker, summaries), block| {
        copy(block.input, block.offset, &block.data[block.read.clone()]);
        local.begin_block(block.input, block.index);
        let grouper = Grouper {
            input: block.input,
            block: block.index,
            voter: key_builders[block.input].grouping.voter,
            ranks: Vec::new(),
            weights: Vec::new(),
            buffer: Vec::new(),
            table: local,
            marker,
            summary: &mut summaries[block.input],
        };
        let lines = walker.walk(block, &key_builders[block.input], grouper);
        local.flush();
        marker.end_block()?;
        // If the stations are unordered, every thread would otherwise end up with a copy of every group.
        if local.is_large() {
            merge(local)?;
        }
        Ok(lines)
    })?;
    let mut days = days::Counts::new();
    for (walker, mut local, mut marker, local_summaries) in threads {
        for (day, rows) in walker.days {
            *days.entry(day).or_default() += rows;
        }
        summaries.iter_mut().zip(local_summaries).for_each(|(summary, local)| summary.merge(local));
        marker.finish()?;
        merge(&mut local)?;
    }
    let table = shared.into_inner().unwrap_or_else(PoisonError::into_inner);
    let series = number_set.all_series();
    let (order, has_repeats) = (table.sorted_indices(), !number_set.into_duplicates()?.is_empty());
    Ok(Groups { pass, stats, key_builders, table, order, has_repeats, series, days, summaries })
}

/// A visitor that adds the rows of a block to their groups.
struct Grouper<'g, 'l> {
    input: usize,
    block: usize,
    voter: Option<VoterColumn>,
    /// The rank of the ballot number, and the weight, in each row of a window.
    ranks: Vec<u64>,
    weights: Vec<u32>,
    buffer: Vec<u8>,
    table: &'g mut GroupTable,
    marker: &'g mut Marker<'l>,
    summary: &'g mut Summary,
}

impl Grouper<'_, '_> {
    fn add_voter(&mut self, cell: &[u8]) {
        let Some(voter) = self.voter.and_then(|column| (column.parse)(cell)) else { return };
        self.buffer.clear();
        self.buffer.extend(voter.iter().map(u8::to_ascii_lowercase));
        self.marker.record_hash(VOTERS, &self.buffer);
        self.summary.voters += 1;
    }
}

impl Visitor for Grouper<'_, '_> {
    #[inline(always)]
    fn visit(&mut self, row: &BlockRow) {
        let rank = row.number.as_ref().map_or(u64::MAX, Number::rank);
        let first = (self.block as u64) << 32 | row.bytes.start as u64;
        self.table.add(row.key, first, Sums { rows: 1, units: row.weight.unwrap_or(1).into(), lowest: rank });
        mark(self.marker, 0, row);
        if let Some(number) = &row.number {
            self.summary.add_number(number.text());
        }
        if let Some(weight) = row.weight {
            self.summary.add_weight(weight);
        }
        if let Some(cell) = row.voter {
            self.add_voter(cell);
        }
    }

    fn visit_regular(&mut self, rows: Rows, grouping: &Grouping, key: Range<usize>) -> usize {
        self.add_regular_rows(rows, grouping, key)
    }
}

#[inline(always)]
fn mark(marker: &mut Marker, series: usize, row: &BlockRow) {
    match &row.number {
        Some(Number::Cell(cell)) => marker.mark_cell(series, *cell),
        Some(Number::Text(text)) => marker.mark_text(series, text),
        None => false,
    };
}

impl Groups {
    /// Returns the number of groups across all inputs.
    pub fn len(&self) -> usize {
        self.order.len()
    }

    /// Returns the number of rows across all inputs.
    pub fn rows(&self) -> u64 {
        (0..self.len()).map(|index| self.table.group(index, 0).rows).sum()
    }

    /// Returns `true` if no input has any rows.
    pub fn is_empty(&self) -> bool {
        self.order.is_empty()
    }

    /// Returns `true` if a ballot number or a voter occurs twice across all inputs, or two have the same hash.
    pub fn has_repeats(&self) -> bool {
        self.has_repeats
    }

    /// Returns `false` if no ballot number or voter of these inputs occurs in those of another pass.
    pub fn may_share_numbers(&self, other: &Self) -> bool {
        match (&self.series, &other.series) {
            (Some(own), Some(others)) => own.iter().any(|own| others.iter().any(|other| own.overlaps(other))),
            (Some(series), None) | (None, Some(series)) => !series.is_empty(),
            (None, None) => true,
        }
    }

    /// Returns what an input has in the cells that its groups lack.
    pub fn summary(&self, input: usize) -> &Summary {
        &self.summaries[input]
    }

    /// Returns the days of the timestamps in an ignored column, each with its number of rows.
    pub fn days(&self, input: usize, column: usize) -> impl Iterator<Item = (&str, u64)> {
        let days = self.days.range((input, column, String::new())..(input, column + 1, String::new()));
        days.map(|((.., day), rows)| (day.as_str(), *rows))
    }

    /// Returns the SHA-256 digest of an input, if computed, and the input's length in bytes.
    pub fn digest(&self, input: usize) -> (Option<&str>, u64) {
        (self.stats[input].sha256.as_deref(), self.stats[input].bytes)
    }

    /// Returns the groups of an input in order of first occurrence, and a text with one representative row per group.
    pub fn of(&self, input: usize) -> (Vec<Group>, Vec<u8>) {
        let before = |input| self.order.partition_point(|at| self.table.key(*at as usize).input() < input);
        let mut text = Vec::new();
        let group = |at: &u32| {
            let start = text.len();
            self.key_builders[input].write(self.table.key(*at as usize), &mut text);
            text.push(b'\n');
            self.table.group(*at as usize, start)
        };
        (self.order[before(input)..before(input + 1)].iter().map(group).collect(), text)
    }

    /// Returns the rows of the `wanted` groups and all rows whose number is duplicated within a series, sorted by input
    /// and line.
    ///
    /// `series` contains the zero-based series of each group. The numbers in a group without a series are not compared.
    ///
    /// # Errors
    ///
    /// Returns an error if the selected rows exceed [`Settings::set_aside_limit`], an input has changed or cannot be
    /// read again, or a temporary file cannot be used.
    pub fn pick(&self, wanted: &[bool], series: &[Option<u32>]) -> Result<Vec<Picked>, Error> {
        let duplicates = if self.has_repeats { self.find_duplicates(series)? } else { Duplicates::default() };
        if duplicates.is_empty() && !wanted.contains(&true) {
            return Ok(Vec::new());
        }
        let (used_bytes, limit) = (AtomicUsize::new(0), self.pass.settings.set_aside_limit);
        let threads = self.rescan(Vec::new, |picked, block, group, row| {
            let is_duplicate = |(series, number): (u32, &Number)| duplicates.contains(series as usize, number.text());
            if !(wanted[group] || series[group].zip(row.number.as_ref()).is_some_and(is_duplicate))
                || used_bytes.fetch_add(row.bytes.len() + size_of::<Picked>(), Ordering::Relaxed) > limit
            {
                return;
            }
            let position = (block.input, block.index, row.bytes.start);
            let (from, before) = match picked.last() {
                Some(((input, index, start), Picked { line, .. })) if (*input, *index) == (position.0, position.1) => {
                    (*start, *line)
                }
                _ => (block.text, 0),
            };
            let line = before + line_ends(&block.data[from..row.bytes.start]);
            picked.push((
                position,
                Picked { input: block.input, line, group, row: block.data[row.bytes.clone()].into() },
            ));
        });
        let mut picked: Vec<_> = threads?.into_iter().flatten().collect();
        picked.sort_unstable_by_key(|(position, _)| *position);
        if let Some(((input, ..), _)) = picked.first()
            && used_bytes.into_inner() > limit
        {
            return Err(Error::TooManyPicked { input: self.pass.inputs[*input].name.clone() });
        }
        let first_lines: Vec<Vec<u64>> = self.stats.iter().map(|stats| first_line_numbers(&stats.lines)).collect();
        let locate = |((input, block, _), row): ((usize, usize, usize), Picked)| Picked {
            line: first_lines[input].get(block).unwrap_or(&0) + row.line + 1,
            ..row
        };
        Ok(picked.into_iter().map(locate).collect())
    }

    /// Finds the numbers that occur more than once within a series.
    fn find_duplicates(&self, series: &[Option<u32>]) -> Result<Duplicates, Error> {
        let number_set = NumberSet::new(&self.pass.settings);
        let init = || (std::array::from_fn::<_, MARKERS_PER_THREAD, _>(|_| Marker::new(&number_set)), None, Ok(()));
        let threads = self.rescan(init, |(markers, last, failure), block, group, row| {
            if last.replace((block.input, block.index)) != Some((block.input, block.index)) && failure.is_ok() {
                *failure = markers.iter_mut().try_for_each(Marker::end_block);
            }
            if let Some(series) = series[group] {
                mark(&mut markers[series as usize % MARKERS_PER_THREAD], series as usize, row);
            }
        })?;
        for (mut markers, _, failure) in threads {
            failure?;
            markers.iter_mut().try_for_each(Marker::finish)?;
        }
        number_set.into_duplicates()
    }

    /// Reads the inputs again and passes every row and its group to `visit`. Fails if an input has changed.
    fn rescan<T: Send>(
        &self,
        init: impl Fn() -> T + Sync,
        visit: impl Fn(&mut T, &Block, usize, &BlockRow) + Sync,
    ) -> Result<Vec<T>, Error> {
        let changed = |input: usize| Error::Changed { input: self.pass.inputs[input].name.clone() };
        let init = || (Walker::new(self.pass.instructions), init());
        let (stats, threads) = pipeline::run(&self.pass, &|_| {}, init, |(walker, state), block| {
            let mut all_known = true;
            let lines =
                walker.walk(block, &self.key_builders[block.input], |row: &BlockRow| match self.table.find(row.key) {
                    Some(group) => visit(state, block, group, row),
                    None => all_known = false,
                });
            if all_known { Ok(lines) } else { Err(changed(block.input)) }
        })?;
        let differs = |(first, second): (&InputStats, &InputStats)| {
            (&first.sha256, first.bytes) != (&second.sha256, second.bytes)
        };
        match self.stats.iter().zip(&stats).position(differs) {
            Some(input) => Err(changed(input)),
            None => Ok(threads.into_iter().map(|(_, state)| state).collect()),
        }
    }
}
