//! The fast, multi-threaded counter of CSV files with one ballot in each row. It adds up votes by contest and station,
//! finds repeated ballot numbers, and lists each rejected row with its line and reason. Begin with [`count`] and its
//! [`Plan`], which names the columns, stations, contests and spellings of each choice.
//!
//! This crate is internal to Saylau. Use `saylau-ingest`, `saylau-tally` and `saylau-report`, or `saylau`.
//!
//! ```
//! use saylau_ballots::{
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
//! # Ok::<(), saylau_ballots::Error>(())
//! ```
//!
//! The result, [`Tallied`], also has the blank, invalid and overvoted ballots, and each input's digest and row counts.
//!
//! # CSV syntax
//!
//! Rows are read as RFC 4180 and the `csv` crate read them. Quoted cells may hold delimiters, line ends and doubled
//! quotes. A row ends in LF, CRLF, CR or the end of the file. Empty lines and a byte order mark are skipped. Names are
//! compared byte by byte, so a spelling that is not UTF-8 matches none. A row is set aside at its first fault, checked
//! in this order: quotes, number of cells, station, contest, choice, ballot number.
//!
//! # Ballot numbers
//!
//! A number counts once in each contest, over all inputs together: the first row by input and line counts. Only rows
//! that are otherwise valid use up a number. Numbers are compared exactly: in a bitmap, or in full where two hashes
//! collide.
//!
//! # Memory
//!
//! Each thread holds a few blocks, and four bytes for each station, contest and option. Beside these come the names,
//! the rows set aside up to [`Settings::set_aside_limit`], and the ballot numbers: see [`Settings::memory_limit`]. For
//! unordered numbers, each thread takes 272 bytes more for every 65,536 of them that it gathers, 17 MiB at most.
//!
//! # Modules
//!
//! - `bytes` reads the inputs and `blocks` cuts them into whole rows. `schedule` and `pipeline` share out the work.
//! - `scanner` finds line ends and separators with SIMD instructions.
//! - `pattern` and `known_rows` count rows shaped like an earlier one, `rows` the other regular ones, `plain` the rest.
//! - `reference` is the same count by the `csv` crate, against which all of this is tested.
//! - `groups` counts equal rows without a plan, for files with unknown names or several choices in a row.
//! - `lines` and `seen` lend the scanner and the duplicate check to the readers of cast vote records.

mod aside;
mod bitmap;
mod blocks;
mod bytes;
#[cfg(test)]
mod differential;
mod error;
#[doc(hidden)]
pub mod groups;
mod hashed;
mod known_rows;
mod layout;
pub mod limit;
#[doc(hidden)]
pub mod lines;
mod memo;
mod names;
mod numbering;
mod numbers;
mod pass;
mod pattern;
mod pipeline;
mod plain;
pub mod plan;
mod records;
mod reference;
mod repeated;
mod rows;
mod scanner;
mod scattered;
mod schedule;
pub mod seen;
mod sums;
mod tallied;
mod texts;
mod view;
#[doc(hidden)]
pub mod weight;

use std::fs::File;
use std::sync::{Mutex, PoisonError};

pub use error::Error;
pub use plan::{
    Again, BallotPlan, Columns, Content, ContestPlan, Input, KnownStation, Marks, Open, Plan, SEEN, Scanner, Settings,
    Stations,
};
pub use tallied::{ContestTally, ROW_TEXT_LIMIT, Reason, SetAsideRow, SourceFigures, StationTally, Tallied};

use aside::Aside;
use layout::Layout;
use numbering::{Numbers, Unnumbered};
use numbers::{Ledger, Marker};
use pass::{Pass, starts};
use repeated::Finder;
use rows::Counter;
use schedule::Done;
use sums::Sums;

/// Counts the rows of all inputs.
///
/// `progress` is told how many bytes have been read so far, from any thread. The result depends on the bytes of the inputs,
/// their order and the plan alone.
///
/// # Errors
/// Where an input or a temporary file cannot be read or written, the plan contradicts itself, a row is longer than 16 MiB,
/// or a figure does not fit. Rows that cannot be counted are no error.
pub fn count(inputs: Vec<Input>, plan: &Plan, progress: &(dyn Fn(u64) + Sync)) -> Result<Tallied, Error> {
    if plan.settings.scanner == Scanner::Csv {
        return reference::count(inputs, plan, progress);
    }
    let layout = Layout::new(plan)?;
    let shapes = vec![(plan.delimiter, plan.header_rows); inputs.len()];
    let pass = Pass::new(inputs, shapes, &plan.settings, plan.columns.ballot.is_some());
    if plan.columns.ballot.is_none() {
        let (done, counters) = pass.run(false, progress, |_| Counter::new(&layout, Unnumbered), Counter::block)?;
        let mut total = Total::default();
        total.add(&layout, counters)?;
        return Ok(total.tallied(&layout, &pass.names, done));
    }
    let ledger = Ledger::new(&plan.settings);
    let (done, mut counters) =
        pass.run(false, progress, |_| Counter::new(&layout, Marker::new(&ledger)), Counter::block)?;
    counters.iter_mut().try_for_each(|counter| counter.numbers.finish())?;
    let mut total = Total::default();
    total.add(&layout, counters)?;
    let repeated = ledger.repeated()?;
    if repeated.is_empty() {
        return Ok(total.tallied(&layout, &pass.names, done));
    }
    let lines = done.iter().map(|done| starts(&done.lines)).collect::<Vec<_>>();
    let again = pass.again(&done)?;
    let found = Mutex::new(Some(repeated));
    let take = || found.lock().unwrap_or_else(PoisonError::into_inner).take();
    let finder = |worker| Counter::new(&layout, Finder::new(if worker == 0 { take() } else { None }, &lines));
    let (second, counters) = again.run(true, &|_| {}, finder, Counter::block)?;
    total.take_away(&layout, counters, &done, &second, &pass.names)?;
    Ok(total.tallied(&layout, &pass.names, done))
}

/// A temporary file without a name.
fn scratch_file(settings: &Settings) -> Result<File, Error> {
    let file = match &settings.scratch {
        Some(directory) => tempfile::tempfile_in(directory),
        // A browser has no folder for them, and asking for its name would panic.
        None if cfg!(all(target_family = "wasm", target_os = "unknown")) => Err(std::io::ErrorKind::Unsupported.into()),
        None => tempfile::tempfile(),
    };
    file.map_err(Error::Scratch)
}

/// What all threads counted together.
#[derive(Default)]
struct Total {
    sums: Sums,
    aside: Vec<Aside>,
    /// Rows counted in the first pass that turned out to be repeated, by input.
    repeated: Vec<u64>,
}

impl Total {
    fn add<N: Numbers>(&mut self, layout: &Layout, counters: Vec<Counter<N>>) -> Result<(), Error> {
        for counter in counters {
            self.sums.add(layout, &counter)?;
            self.aside.push(counter.aside);
        }
        Ok(())
    }

    /// Takes away the repeated ballots that a second reading found, after making sure that it read the same bytes.
    fn take_away(
        &mut self,
        layout: &Layout,
        counters: Vec<Counter<Finder>>,
        first: &[Done],
        second: &[Done],
        names: &[String],
    ) -> Result<(), Error> {
        for ((first, second), name) in first.iter().zip(second).zip(names) {
            let differs = first.sha256.is_some() && first.sha256 != second.sha256;
            if differs || first.bytes != second.bytes {
                return Err(Error::Changed { input: name.clone() });
            }
        }
        self.repeated = vec![0; first.len()];
        for counter in counters {
            self.sums.subtract(layout, &counter)?;
            for (sum, rows) in self.repeated.iter_mut().zip(&counter.numbers.repeated_rows) {
                *sum += rows;
            }
            self.aside.push(counter.aside);
        }
        Ok(())
    }

    fn tallied(self, layout: &Layout, names: &[String], done: Vec<Done>) -> Tallied {
        let mut all = Aside::new(layout.plan.settings.set_aside_limit);
        self.aside.into_iter().for_each(|aside| all.append(aside));
        let starts: Vec<Vec<u64>> = done.iter().map(|done| starts(&done.lines)).collect();
        let line = |input: usize, block: usize| starts.get(input).and_then(|lines| lines.get(block)).unwrap_or(&0);
        let place = |row: aside::AsideRow| SetAsideRow {
            input: row.input,
            line: line(row.input, row.block) + row.lines + 1,
            column: row.column,
            reason: row.reason,
            row: row.row,
        };
        let (stations, contests) = self.sums.tallies(layout);
        let source = |(number, (done, name)): (usize, (Done, &String))| {
            let repeated = self.repeated.get(number).copied().unwrap_or(0);
            let rows_counted = done.rows_counted - repeated;
            SourceFigures {
                name: name.clone(),
                sha256: done.sha256,
                bytes: done.bytes,
                rows_read: done.rows_read,
                rows_counted,
                rows_set_aside: done.rows_read - rows_counted,
            }
        };
        Tallied {
            stations,
            contests,
            sources: done.into_iter().zip(names).enumerate().map(source).collect(),
            set_aside: all.rows.into_iter().map(place).collect(),
            set_aside_by_code: all.by_code,
        }
    }
}
