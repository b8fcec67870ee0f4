//! A fast, multi-threaded counter for CSV files with one ballot per row. It adds up votes by contest and station, finds
//! duplicate ballot numbers, and lists each rejected ("set aside") row with its line and reason. Start with [`count`]
//! and its [`Plan`], which specifies the columns, stations, contests and spellings of each choice.
//!
//! ```
//! use saylau_sources::ballots::{
//!     BallotPlan, Columns, Content, ContestPlan, Input, Marks, Plan, Settings, Stations, count,
//! };
//!
//! let spellings = vec![("YES".to_owned(), 0), ("NO".to_owned(), 1)];
//! let paper = BallotPlan { constituency: "nation".to_owned(), options: 2, spellings };
//! let plan = Plan {
//!     delimiter: b',',
//!     header_rows: 1,
//!     columns: Columns { ballot: None, station: vec![0], contest: None, choice: 1 },
//!     expected_cells: Some(2),
//!     stations: Stations::AsFound,
//!     contests: vec![ContestPlan { id: "question".to_owned(), ballots: vec![paper] }],
//!     marks: Marks::default(),
//!     default_contest: 0,
//!     settings: Settings::default(),
//! };
//! let file = "station,choice\n017,YES\n018,NO\n017,\n017,MAYBE\n";
//! let input = Input { name: "ballots.csv".to_owned(), content: Content::Stream(Box::new(file.as_bytes())) };
//! let tallied = count(vec![input], &plan, &|_bytes| {})?;
//! let first = tallied.contests[0].stations[0].as_ref().expect("station 017 has ballots");
//! assert_eq!((first.votes.as_slice(), first.blank), ([1, 0].as_slice(), 1));
//! assert_eq!((tallied.set_aside[0].line, tallied.set_aside[0].reason.code()), (5, "choice-unknown"));
//! # Ok::<(), saylau_sources::ballots::Error>(())
//! ```
//!
//! The result, [`Tallied`], also contains the blank, invalid and overvoted ballots, and each input's digest and row
//! counts.
//!
//! # CSV syntax
//!
//! Parsing follows RFC 4180 and the `csv` crate. Quoted cells may contain delimiters, line endings and doubled quotes.
//! A row ends with LF, CRLF, CR or the end of the file. Empty lines and a byte order mark are skipped. Names are
//! compared byte by byte, so a name that is not UTF-8 never matches. A row is rejected at its first error, checked in
//! this order: quotes, number of cells, station, contest, choice, ballot number.
//!
//! # Ballot numbers
//!
//! Each ballot number is counted once per contest across all inputs: the first row, by input and line, wins. Only rows
//! that are otherwise valid use up a number. Duplicate detection is exact: numbers are recorded in a bitmap or hashed,
//! and compared in full if their hashes are equal.
//!
//! # Memory
//!
//! Each thread holds a few blocks, and four bytes for each station, contest and option. Memory is also needed for the
//! names, the rejected rows (up to [`Settings::set_aside_limit`]) and the ballot numbers (see
//! [`Settings::memory_limit`]). If the numbers are unordered, each thread uses an additional 272 bytes per range of
//! 65,536 numbers that it buffers, up to 17 MiB.
//!
//! # Modules
//!
//! - `source` reads the inputs and `blocks` splits them at row boundaries. `schedule` and `pipeline` distribute the
//!   work.
//! - `scanner` finds line endings and separators with SIMD instructions.
//! - `pattern` and `pattern_cache` count rows with the same layout as an earlier row, `rows` counts other well-formed
//!   rows, and `slow_path` handles the rest.
//! - `reference` implements the same count with the `csv` crate. The fast engine is tested against it.
//! - `groups` counts identical rows without a plan, for files with unknown names or several choices per row.
//! - `lines` and `seen` expose the scanner and the duplicate check to the readers of cast vote records.

#![warn(clippy::missing_errors_doc)]

mod bitmap;
mod blocks;
mod choice_cache;
#[cfg(test)]
mod differential;
mod duplicates;
mod error;
pub mod groups;
mod hashed;
mod layout;
pub mod limit;
pub mod lines;
mod names;
mod number_check;
mod numbers;
mod output;
mod page_buffers;
mod pass;
mod pattern;
mod pattern_cache;
mod pipeline;
pub mod plan;
mod records;
mod reference;
mod rejected;
mod rows;
mod scanner;
mod schedule;
pub mod seen;
mod slow_path;
mod source;
mod sums;
mod view;

use std::fs::File;
use std::sync::{Mutex, PoisonError};

pub use error::Error;
pub use output::{ContestTally, ROW_TEXT_LIMIT, Reason, SetAsideRow, SourceFigures, StationTally, Tallied};
pub use plan::{
    Again, BallotPlan, Columns, Content, ContestPlan, Input, KnownStation, Marks, Open, Plan, SEEN, Scanner, Settings,
    Stations,
};

use duplicates::DuplicateFinder;
use layout::Layout;
use number_check::{NumberCheck, Unnumbered};
use numbers::{Marker, NumberSet};
use pass::{Pass, first_line_numbers};
use rejected::RejectedRows;
use rows::Counter;
use schedule::InputStats;
use sums::Sums;

/// Counts the rows of all inputs.
///
/// `progress` may be called from any thread with the number of bytes read so far. The result depends only on the bytes
/// of the inputs, their order and the plan.
///
/// # Errors
///
/// Returns an error if an input or a temporary file cannot be read or written, an input changes during the count, the
/// plan is inconsistent, a row is longer than 16 MiB, there are too many stations, or a count overflows. A row that
/// cannot be counted is set aside and is not an error.
pub fn count(inputs: Vec<Input>, plan: &Plan, progress: &(dyn Fn(u64) + Sync)) -> Result<Tallied, Error> {
    if plan.settings.scanner == Scanner::Csv {
        return reference::count(inputs, plan, progress);
    }
    let layout = Layout::new(plan)?;
    let formats = vec![(plan.delimiter, plan.header_rows); inputs.len()];
    let pass = Pass::new(inputs, formats, &plan.settings, plan.columns.ballot.is_some());
    if plan.columns.ballot.is_none() {
        let (stats, counters) =
            pass.run(false, progress, |_| Counter::new(&layout, Unnumbered), Counter::count_block)?;
        let mut total = Totals::default();
        total.add(&layout, counters)?;
        return Ok(total.into_tallied(&layout, &pass.names, stats));
    }
    let number_set = NumberSet::new(&plan.settings);
    let (stats, mut counters) =
        pass.run(false, progress, |_| Counter::new(&layout, Marker::new(&number_set)), Counter::count_block)?;
    counters.iter_mut().try_for_each(|counter| counter.numbers.finish())?;
    let mut total = Totals::default();
    total.add(&layout, counters)?;
    let duplicates = number_set.into_duplicates()?;
    if duplicates.is_empty() {
        return Ok(total.into_tallied(&layout, &pass.names, stats));
    }
    let first_lines = stats.iter().map(|stats| first_line_numbers(&stats.lines)).collect::<Vec<_>>();
    let second_pass = pass.reopen(&stats)?;
    let unclaimed = Mutex::new(Some(duplicates));
    let take = || unclaimed.lock().unwrap_or_else(PoisonError::into_inner).take();
    let finder =
        |worker| Counter::new(&layout, DuplicateFinder::new(if worker == 0 { take() } else { None }, &first_lines));
    let (second, counters) = second_pass.run(true, &|_| {}, finder, Counter::count_block)?;
    total.subtract_duplicates(&layout, counters, &stats, &second, &pass.names)?;
    Ok(total.into_tallied(&layout, &pass.names, stats))
}

/// Creates an unnamed temporary file.
fn scratch_file(settings: &Settings) -> Result<File, Error> {
    let file = match &settings.scratch {
        Some(directory) => tempfile::tempfile_in(directory),
        // Browsers have no temporary directory, and asking for its path would panic.
        None if cfg!(all(target_family = "wasm", target_os = "unknown")) => Err(std::io::ErrorKind::Unsupported.into()),
        None => tempfile::tempfile(),
    };
    file.map_err(Error::Scratch)
}

/// The combined results of all threads.
#[derive(Default)]
struct Totals {
    sums: Sums,
    rejected: Vec<RejectedRows>,
    /// The number of rows per input that were counted in the first pass and turned out to be duplicates.
    duplicates: Vec<u64>,
}

impl Totals {
    fn add<N: NumberCheck>(&mut self, layout: &Layout, counters: Vec<Counter<N>>) -> Result<(), Error> {
        for counter in counters {
            self.sums.add(layout, &counter)?;
            self.rejected.push(counter.rejected);
        }
        Ok(())
    }

    /// Subtracts the duplicate ballots found by the second pass, after checking that both passes read the same bytes.
    fn subtract_duplicates(
        &mut self,
        layout: &Layout,
        counters: Vec<Counter<DuplicateFinder>>,
        first: &[InputStats],
        second: &[InputStats],
        names: &[String],
    ) -> Result<(), Error> {
        for ((first, second), name) in first.iter().zip(second).zip(names) {
            let differs = first.sha256.is_some() && first.sha256 != second.sha256;
            if differs || first.bytes != second.bytes {
                return Err(Error::Changed { input: name.clone() });
            }
        }
        self.duplicates = vec![0; first.len()];
        for counter in counters {
            self.sums.subtract(layout, &counter)?;
            for (sum, rows) in self.duplicates.iter_mut().zip(&counter.numbers.duplicate_rows) {
                *sum += rows;
            }
            self.rejected.push(counter.rejected);
        }
        Ok(())
    }

    fn into_tallied(self, layout: &Layout, names: &[String], stats: Vec<InputStats>) -> Tallied {
        let mut all = RejectedRows::new(layout.plan.settings.set_aside_limit);
        self.rejected.into_iter().for_each(|rejected| all.append(rejected));
        let first_lines: Vec<Vec<u64>> = stats.iter().map(|stats| first_line_numbers(&stats.lines)).collect();
        let line = |input: usize, block: usize| first_lines.get(input).and_then(|lines| lines.get(block)).unwrap_or(&0);
        let locate = |row: rejected::RejectedRow| SetAsideRow {
            input: row.input,
            line: line(row.input, row.block) + row.lines + 1,
            column: row.column,
            reason: row.reason,
            row: row.row,
        };
        let (stations, contests) = self.sums.into_tallies(layout);
        let source = |(number, (stats, name)): (usize, (InputStats, &String))| {
            let duplicates = self.duplicates.get(number).copied().unwrap_or(0);
            let rows_counted = stats.rows_counted - duplicates;
            SourceFigures {
                name: name.clone(),
                sha256: stats.sha256,
                bytes: stats.bytes,
                rows_read: stats.rows_read,
                rows_counted,
                rows_set_aside: stats.rows_read - rows_counted,
            }
        };
        Tallied {
            stations,
            contests,
            sources: stats.into_iter().zip(names).enumerate().map(source).collect(),
            set_aside: all.rows.into_iter().map(locate).collect(),
            set_aside_by_code: all.by_code,
        }
    }
}
