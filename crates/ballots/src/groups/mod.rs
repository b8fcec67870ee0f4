//! Counts rows by what they say, without knowing what that means.
//!
//! Apart from its number and perhaps a time, a ballot says the same as thousands of others. So twelve million rows become some hundred thousand
//! groups, each one row with the number of rows like it. Whoever reads the groups needs no list of names beforehand, and may take any number of
//! columns for choices. The few rows that have to be seen one by one, with their lines, are [picked](Groups::pick) in a further reading.

mod days;
mod table;
#[cfg(test)]
mod tests;
mod usual;
mod walk;

use std::ops::Range;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Mutex, PoisonError};

use self::table::{Sums, Table};
use self::usual::{Own, Rows};
use self::walk::{Cutter, Number, Row, Visit, Walker};
use crate::blocks::{Block, count_lines};
use crate::numbering::{Numbers, Place};
use crate::numbers::{Ledger, Marker};
use crate::pass::{Pass, starts};
use crate::repeated::Repeated;
use crate::schedule::Done;
use crate::weight::PlainWeight;
use crate::{Error, Input, Settings};

/// Rows of several series may alternate, and a marker is quick only as long as it stays with one.
const MARKERS: usize = 4;

/// How the rows of an input lie, and which of their cells do not tell groups apart. Columns count from 0.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Grouping {
    /// The byte between cells.
    pub delimiter: u8,
    /// How many rows stand above the data.
    pub header_rows: u64,
    /// How many cells a row has. A row with another number is grouped only with rows that are the same to the byte.
    pub width: usize,
    /// With it, a row that has so many cells and only empty ones beyond the width is made as wide as the others.
    pub min_cells: Option<usize>,
    /// The column of the ballot's number. In the row of a group it holds `0`, unless it was empty.
    pub number: Option<usize>,
    /// Whether a number without a digit stays as it is too, so that the `Total` of a row can be seen.
    pub keeps_words: bool,
    /// The columns that are empty in the row of a group.
    pub left_out: Vec<usize>,
    /// The column of weights that are added up. In the row of a group it holds `0`, unless it was not plain.
    pub weight: Option<PlainWeight>,
}

/// Rows that say the same.
pub struct Group {
    /// Its place among the groups of all inputs.
    pub index: usize,
    /// The byte at which its row starts in the text that [`Groups::of`] gives.
    pub start: usize,
    /// How many rows it has.
    pub rows: u64,
    /// The sum of their plain weights.
    pub weight: u64,
    /// Stands for the lowest ballot number among them: only the order of these values has a meaning.
    pub lowest: u64,
}

/// A row as it stands in its input.
#[derive(Debug, PartialEq, Eq)]
pub struct Picked {
    /// The input.
    pub input: usize,
    /// The line it starts in, 1 for the first.
    pub line: u64,
    /// The [index](Group::index) of its group.
    pub group: usize,
    /// Its bytes, without the line end.
    pub row: Vec<u8>,
}

/// The rows of some inputs, grouped.
pub struct Groups {
    pass: Pass,
    done: Vec<Done>,
    cutters: Vec<Cutter>,
    table: Table,
    /// The groups by input and first row.
    order: Vec<u32>,
    has_repeats: bool,
    initials: Initials,
    days: days::Counts,
    has_long_rows: bool,
    endings: Endings,
}

/// Whether some ballot number ends otherwise than in `.0`, and whether some ends so.
type Endings = [bool; 2];

/// For each byte, whether a ballot number begins with it.
type Initials = [bool; 256];

/// Groups the rows of each input, and compares the ballot numbers of all. `progress` is told how many bytes have been read so far.
/// `copy` gets every block as it was read, with its input and its offset there.
pub fn group(
    inputs: Vec<(Input, Grouping)>,
    settings: &Settings,
    progress: &(dyn Fn(u64) + Sync),
    copy: &(dyn Fn(usize, u64, &[u8]) + Sync),
) -> Result<Groups, Error> {
    let (inputs, groupings): (Vec<Input>, Vec<Grouping>) = inputs.into_iter().unzip();
    let shapes = groupings.iter().map(|grouping| (grouping.delimiter, grouping.header_rows)).collect();
    let pass = Pass::new(inputs, shapes, settings, true);

    let cutters: Vec<Cutter> = groupings.into_iter().map(Cutter::new).collect();
    let (ledger, all) = (Ledger::new(settings), Mutex::new(Table::default()));
    let hand_over = |own: &mut Table| all.lock().unwrap_or_else(PoisonError::into_inner).take(own);
    let begin = |_| (Walker::new(pass.instructions), Table::default(), Marker::new(&ledger), [false; 256], [false; 2]);
    let (done, threads) = pass.run(false, progress, begin, |(walker, own, marker, initials, endings), block| {
        copy(block.input, block.offset, &block.data[block.read.clone()]);

        let grouper =
            Grouper { input: block.input, block: block.index, own: Vec::new(), table: own, marker, initials, endings };
        let figures = walker.walk(block, &cutters[block.input], grouper);
        own.settle();
        marker.end_block()?;
        // Where stations stand in no order, every thread would come to hold all groups.
        if own.is_large() {
            hand_over(own)?;
        }
        Ok(figures)
    })?;
    let mut initials = [false; 256];
    let (mut days, mut has_long_rows, mut endings) = (days::Counts::new(), false, [false; 2]);
    for (walker, mut own, mut marker, seen, own_endings) in threads {
        for (day, rows) in walker.days {
            *days.entry(day).or_default() += rows;
        }
        has_long_rows |= walker.has_long_rows;
        endings = [0, 1].map(|at| endings[at] || own_endings[at]);
        initials.iter_mut().zip(seen).for_each(|(initial, seen)| *initial |= seen);
        marker.finish()?;
        hand_over(&mut own)?;
    }
    let table = all.into_inner().unwrap_or_else(PoisonError::into_inner);
    let (order, has_repeats) = (table.order(), !ledger.repeated()?.is_empty());
    Ok(Groups { pass, done, cutters, table, order, has_repeats, initials, days, has_long_rows, endings })
}

/// Adds the rows of a block to their groups.
struct Grouper<'g, 'l> {
    input: usize,
    block: usize,
    own: Vec<Own>,
    table: &'g mut Table,
    marker: &'g mut Marker<'l>,
    initials: &'g mut Initials,
    endings: &'g mut Endings,
}

impl Visit for Grouper<'_, '_> {
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "the body of a hot loop")]
    fn visit(&mut self, row: &Row) {
        let rank = row.number.as_ref().map_or(u64::MAX, Number::rank);
        let first = (self.block as u64) << 32 | row.bytes.start as u64;
        self.table.add(row.key, Sums { rows: 1, weight: row.weight, first, lowest: rank });
        mark(self.marker, 0, row);
        match &row.number {
            Some(number) => self.note_spelling(number.text(), rank),
            None => self.endings[0] = true,
        }
    }

    fn visit_usual(&mut self, rows: Rows, grouping: &Grouping, key: Range<usize>) -> usize {
        self.take_usual(rows, grouping, key)
    }
}

impl Grouper<'_, '_> {
    /// Notes how a number begins and ends.
    #[inline]
    fn note_spelling(&mut self, number: &[u8], rank: u64) {
        self.initials[usize::from(number.first().copied().unwrap_or(b' '))] = true;
        self.endings[usize::from(rank & 0xffff == u64::from(u16::from_be_bytes(*b".0")))] = true;
    }
}

#[inline(always)]
#[expect(clippy::inline_always, reason = "the body of a hot loop")]
fn mark(marker: &mut Marker, series: usize, row: &Row) {
    match &row.number {
        Some(Number::Cell(cell)) => marker.note(series, *cell),
        Some(Number::Text(text)) => drop(marker.settle(series, text, Place { input: 0, block: 0, lines: 0 })),
        None => {}
    }
}

impl Groups {
    /// How many groups there are in all inputs.
    pub fn len(&self) -> usize {
        self.order.len()
    }

    /// Whether no input has a row.
    pub fn is_empty(&self) -> bool {
        self.order.is_empty()
    }

    /// Whether any ballot number stands twice in all inputs together, or two have the same hash.
    pub fn has_repeats(&self) -> bool {
        self.has_repeats
    }

    /// Whether some row has a line end inside quotes.
    #[doc(hidden)]
    pub fn has_long_rows(&self) -> bool {
        self.has_long_rows
    }

    /// Whether some ballot numbers end in `.0`, and others do not.
    #[doc(hidden)]
    pub fn has_mixed_numbers(&self) -> bool {
        self.endings == [true; 2]
    }

    /// The days of the timestamps in a column that is left out, each with its number of rows.
    #[doc(hidden)]
    pub fn days(&self, input: usize, column: usize) -> impl Iterator<Item = (&str, u64)> {
        let days = self.days.range((input, column, String::new())..(input, column + 1, String::new()));
        days.map(|((.., day), rows)| (day.as_str(), *rows))
    }

    /// How many line ends an input has.
    pub fn line_ends(&self, input: usize) -> u64 {
        self.done[input].lines.iter().sum()
    }

    /// The bytes that ballot numbers begin with.
    pub fn initials(&self) -> impl Iterator<Item = u8> {
        (0..=u8::MAX).filter(|byte| self.initials[usize::from(*byte)])
    }

    /// The SHA-256 digest of an input, where one was taken, and its length.
    pub fn digest(&self, input: usize) -> (Option<&str>, u64) {
        (self.done[input].sha256.as_deref(), self.done[input].bytes)
    }

    /// The groups of an input in the order of their first rows, and a text with one row for each.
    pub fn of(&self, input: usize) -> (Vec<Group>, Vec<u8>) {
        let before = |input| self.order.partition_point(|at| self.table.key(*at as usize).input() < input);
        let mut text = Vec::new();
        let group = |at: &u32| {
            let start = text.len();
            self.cutters[input].write(self.table.key(*at as usize), &mut text);
            text.push(b'\n');
            self.table.group(*at as usize, start)
        };
        (self.order[before(input)..before(input + 1)].iter().map(group).collect(), text)
    }

    /// The rows of the `wanted` groups, and all rows whose number stands twice in one series, by input and line. `series` has the series of each
    /// group, counted from 0; the numbers of a group without one are not compared. Past [`Settings::set_aside_limit`] the answer is an error.
    pub fn pick(&self, wanted: &[bool], series: &[Option<u32>]) -> Result<Vec<Picked>, Error> {
        let repeated = if self.has_repeats { self.repeated(series)? } else { Repeated::default() };
        if repeated.is_empty() && !wanted.contains(&true) {
            return Ok(Vec::new());
        }
        let (held, limit) = (AtomicUsize::new(0), self.pass.settings.set_aside_limit);
        let threads = self.read_again(Vec::new, |picked, block, group, row| {
            let twice = |(series, number): (u32, &Number)| repeated.has(series as usize, number.text());
            if !(wanted[group] || series[group].zip(row.number.as_ref()).is_some_and(twice))
                || held.fetch_add(row.bytes.len() + size_of::<Picked>(), Ordering::Relaxed) > limit
            {
                return;
            }
            let place = (block.input, block.index, row.bytes.start);
            let (from, before) = match picked.last() {
                Some(((input, index, start), Picked { line, .. })) if (*input, *index) == (place.0, place.1) => {
                    (*start, *line)
                }
                _ => (block.text, 0),
            };
            let line = before + count_lines(&block.data[from..row.bytes.start]);
            picked.push((place, Picked { input: block.input, line, group, row: block.data[row.bytes.clone()].into() }));
        });
        let mut picked: Vec<_> = threads?.into_iter().flatten().collect();
        picked.sort_unstable_by_key(|(place, _)| *place);
        if let Some(((input, ..), _)) = picked.first().filter(|_| held.into_inner() > limit) {
            return Err(Error::TooManyPicked { input: self.pass.names[*input].clone() });
        }
        let starts: Vec<Vec<u64>> = self.done.iter().map(|done| starts(&done.lines)).collect();
        let placed = |((input, block, _), one): ((usize, usize, usize), Picked)| Picked {
            line: starts[input].get(block).unwrap_or(&0) + one.line + 1,
            ..one
        };
        Ok(picked.into_iter().map(placed).collect())
    }

    /// The numbers that stand twice in one series.
    fn repeated(&self, series: &[Option<u32>]) -> Result<Repeated, Error> {
        let ledger = Ledger::new(&self.pass.settings);
        let begin = || (std::array::from_fn::<_, MARKERS, _>(|_| Marker::new(&ledger)), None, Ok(()));
        let threads = self.read_again(begin, |(markers, last, failure), block, group, row| {
            if last.replace((block.input, block.index)) != Some((block.input, block.index)) && failure.is_ok() {
                *failure = markers.iter_mut().try_for_each(Marker::end_block);
            }
            if let Some(series) = series[group] {
                mark(&mut markers[series as usize % MARKERS], series as usize, row);
            }
        })?;
        for (mut markers, _, failure) in threads {
            failure?;
            markers.iter_mut().try_for_each(Marker::finish)?;
        }
        ledger.repeated()
    }

    /// Gives every row with its group to `each`, and makes sure that the inputs are what they were.
    fn read_again<T: Send>(
        &self,
        begin: impl Fn() -> T + Sync,
        each: impl Fn(&mut T, &Block, usize, &Row) + Sync,
    ) -> Result<Vec<T>, Error> {
        let changed = |input: usize| Error::Changed { input: self.pass.names[input].clone() };
        let begin = |_| (Walker::new(self.pass.instructions), begin());
        let (done, threads) = self.pass.again(&self.done)?.run(false, &|_| {}, begin, |(walker, own), block| {
            let mut all_known = true;
            let figures = walker.walk(block, &self.cutters[block.input], |row: &Row| match self.table.find(row.key) {
                Some(group) => each(own, block, group, row),
                None => all_known = false,
            });
            if all_known { Ok(figures) } else { Err(changed(block.input)) }
        })?;
        let differs = |(first, now): (&Done, &Done)| (&first.sha256, first.bytes) != (&now.sha256, now.bytes);
        match self.done.iter().zip(&done).position(differs) {
            Some(input) => Err(changed(input)),
            None => Ok(threads.into_iter().map(|(_, own)| own).collect()),
        }
    }
}
