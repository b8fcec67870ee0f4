//! The reference implementation: a slow, simple count based on the `csv` crate, independent of the fast engine.
//!
//! The fast engine is tested against it, and users can select it with [`Scanner::Csv`](crate::ballots::Scanner::Csv).

use std::collections::{BTreeMap, BTreeSet};
use std::fs::File;
use std::io::Read;

use crate::cells::parse_row;
use base16ct::lower::encode_string as hexadecimal;
use saylau_tally::text::is_control;
use sha2::{Digest, Sha256};

use super::blocks::count_lines;
use super::error::Error;
use super::layout::validate_plan;
use super::output::{ContestTally, Reason, SetAsideRow, SourceFigures, StationTally, Tallied};
use super::plan::{Again, BallotPlan, Content, Input, Plan, Stations};
use super::rejected::{RejectedRow, RejectedRows, column, row_text};

/// The interpretation of a choice cell.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Vote {
    Option(usize),
    Blank,
    Invalid,
    Overvoted,
}

/// A row of a file.
struct Row<'f> {
    /// The unquoted cells.
    cells: &'f csv::ByteRecord,
    /// The offset of each cell in the file.
    starts: Vec<usize>,
    /// The raw row, without its line ending.
    text: &'f [u8],
    /// The offset of the row in the file.
    start: usize,
    /// The 1-based line on which the row starts.
    line: u64,
    unclosed: bool,
}

impl Row<'_> {
    /// Returns the line of the byte at this offset in the file.
    fn line_at(&self, at: usize) -> u64 {
        self.line + count_lines(&self.text[..at - self.start])
    }
}

/// The reason why a row is rejected, and the column of the offending cell.
type Rejection = (Reason, Option<usize>);

struct Reference<'p> {
    plan: &'p Plan,
    contests: BTreeMap<&'p str, usize>,
    stations: BTreeMap<&'p str, &'p [Option<usize>]>,
    /// Counts by station and contest.
    tallies: BTreeMap<(String, usize), StationTally>,
    numbers: BTreeMap<(usize, String), (usize, u64)>,
}

/// Counts with the `csv` crate. See [`super::count`].
pub(super) fn count(inputs: Vec<Input>, plan: &Plan, progress: &(dyn Fn(u64) + Sync)) -> Result<Tallied, Error> {
    validate_plan(plan)?;
    let mut reference = Reference {
        plan,
        contests: plan.contests.iter().enumerate().map(|(index, contest)| (contest.id.as_str(), index)).collect(),
        stations: match &plan.stations {
            Stations::Known(known) => {
                known.iter().map(|station| (station.name.as_str(), station.ballots.as_slice())).collect()
            }
            _ => BTreeMap::new(),
        },
        tallies: BTreeMap::new(),
        numbers: BTreeMap::new(),
    };
    let mut rejected = RejectedRows::new(plan.settings.set_aside_limit);
    let (mut sources, mut read) = (Vec::new(), 0);
    for (number, input) in inputs.into_iter().enumerate() {
        let read_error = |source| Error::Read { input: input.name.clone(), source };
        let mut bytes = Vec::new();
        let mut expected_prefix = Vec::new();
        let mut content: Box<dyn Read> = match input.content {
            Content::File(path) => Box::new(File::open(path).map_err(read_error)?),
            Content::Reopen(open) => open().map_err(read_error)?,
            Content::Stream(stream) => stream,
            Content::Seen(text, reopener) => {
                expected_prefix = text;
                match reopener {
                    Again::File(path) => Box::new(File::open(path).map_err(read_error)?),
                    Again::Open(open) => open().map_err(read_error)?,
                }
            }
        };
        content.read_to_end(&mut bytes).map_err(read_error)?;
        if !bytes.starts_with(&expected_prefix) {
            return Err(Error::Changed { input: input.name });
        }
        read += bytes.len() as u64;
        progress(read);
        let mut source = SourceFigures {
            name: input.name.clone(),
            sha256: plan.settings.digest.then(|| hexadecimal(&Sha256::digest(&bytes))),
            bytes: bytes.len() as u64,
            rows_read: 0,
            rows_counted: 0,
            rows_set_aside: 0,
        };
        for_each_row(&bytes, plan, |row| {
            source.rows_read += 1;
            match reference.count_row(number, row) {
                Ok(()) => source.rows_counted += 1,
                Err((reason, cell)) => {
                    source.rows_set_aside += 1;
                    let at = cell.map_or(row.start, |cell| row.starts[cell]);
                    let (lines, row_text) = (row.line_at(at) - 1, row_text(row.text));
                    let column = cell.map(|_| column(strip_bom(&bytes), at - (bytes.len() - strip_bom(&bytes).len())));
                    rejected.push(RejectedRow {
                        input: number,
                        block: 0,
                        offset: row.start,
                        lines,
                        column,
                        reason,
                        row: row_text,
                    });
                }
            }
        })
        .map_err(read_error)?;
        sources.push(source);
    }
    rejected.append(RejectedRows::new(plan.settings.set_aside_limit));
    Ok(reference.into_tallied(sources, rejected))
}

fn strip_bom(bytes: &[u8]) -> &[u8] {
    bytes.strip_prefix(b"\xef\xbb\xbf").unwrap_or(bytes)
}

/// Calls `visit` for each data row of a file.
fn for_each_row(bytes: &[u8], plan: &Plan, mut visit: impl FnMut(&Row)) -> std::io::Result<()> {
    let mut reader =
        csv::ReaderBuilder::new().has_headers(false).flexible(true).delimiter(plan.delimiter).from_reader(bytes);
    let mut cells = csv::ByteRecord::new();
    let (mut number, mut line, mut counted) = (0, 1, 0);
    let bom_len = bytes.len() - strip_bom(bytes).len();
    let offset = |position: &csv::Position| usize::try_from(position.byte()).unwrap_or(usize::MAX).min(bytes.len());
    loop {
        let before = offset(reader.position()).max(bom_len);
        if !reader.read_byte_record(&mut cells)? {
            return Ok(());
        }
        number += 1;
        if number <= plan.header_rows {
            continue;
        }
        // The reader's position is before any empty lines that it will skip, and before the LF of a CRLF.
        let skipped = bytes[before..].iter().take_while(|byte| matches!(byte, b'\n' | b'\r')).count();
        let start = before + skipped;
        (line, counted) = (line + count_lines(&bytes[counted..start]), start);
        let mut starts = Vec::new();
        let end = parse_row(&bytes[start..], plan.delimiter, |cell, _| starts.push(start + cell.start));
        let text = &bytes[start..start + end.length];
        visit(&Row { cells: &cells, starts, text, start, line, unclosed: end.is_open });
    }
}

impl Reference<'_> {
    fn count_row(&mut self, input: usize, row: &Row) -> Result<(), Rejection> {
        let plan = self.plan;
        let columns = &plan.columns;
        if row.unclosed {
            return Err((Reason::QuoteUnclosed, Some(row.cells.len() - 1)));
        }
        let used = [Some(columns.choice), columns.ballot, columns.contest].into_iter().flatten();
        let min_cells = used.chain(columns.station.iter().copied()).max().unwrap_or(0) + 1;
        let length = Reason::RowLength { cells: row.cells.len(), expected: plan.expected_cells.unwrap_or(min_cells) };
        if plan.expected_cells.is_some_and(|expected| expected != row.cells.len()) || row.cells.len() < min_cells {
            return Err((length, None));
        }
        let station = self.resolve_station(row)?;
        let mut contest = plan.default_contest;
        if let Some(column) = columns.contest {
            let name = required_text(row, column)?;
            let known = self.contests.get(name.as_str()).copied();
            contest = known.ok_or((Reason::ContestUnknown { contest: name }, Some(column)))?;
        }
        let ballot = match &plan.stations {
            Stations::Known(_) => self.stations[station.as_str()][contest],
            Stations::One(_) | Stations::AsFound => Some(0),
        };
        let Some(ballot) = ballot else {
            let contest = plan.contests[contest].id.clone();
            return Err((Reason::ContestUnknown { contest }, columns.contest.or(columns.station.first().copied())));
        };
        let vote = self.resolve_choice(row, contest, ballot)?;
        if let Some(column) = columns.ballot {
            let number = required_text(row, column)?;
            if let Some(first) = self.numbers.get(&(contest, number.clone())) {
                return Err((Reason::BallotRepeated { ballot: number, first: Some(*first) }, Some(column)));
            }
            self.numbers.insert((contest, number), (input, row.line_at(row.starts[column])));
        }
        let options = plan.contests[contest].ballots[ballot].options;
        let tally = self.tallies.entry((station, contest)).or_insert_with(|| empty_tally(ballot, options));
        match vote {
            Vote::Option(option) => tally.votes[option] += 1,
            Vote::Blank => tally.blank += 1,
            Vote::Invalid => tally.invalid += 1,
            Vote::Overvoted => tally.overvoted += 1,
        }
        Ok(())
    }

    fn resolve_station(&self, row: &Row) -> Result<String, Rejection> {
        let columns = &self.plan.columns.station;
        let parts = columns.iter().map(|column| required_text(row, *column)).collect::<Result<Vec<_>, _>>()?;
        let station = parts.join("/");
        let known = match &self.plan.stations {
            Stations::One(name) => return Ok(name.clone()),
            Stations::Known(_) => self.stations.contains_key(station.as_str()),
            Stations::AsFound => !station.chars().any(is_control),
        };
        if known { Ok(station) } else { Err((Reason::StationUnknown { station }, columns.first().copied())) }
    }

    fn resolve_choice(&self, row: &Row, contest: usize, ballot: usize) -> Result<Vote, Rejection> {
        let column = self.plan.columns.choice;
        let Ok(choice) = std::str::from_utf8(&row.cells[column]) else {
            return Err((Reason::NotUtf8 { column }, Some(column)));
        };
        let (marks, ballots) = (&self.plan.marks, &self.plan.contests[contest].ballots);
        let paper = &ballots[ballot];
        if let Some(option) = find_option(paper, choice) {
            return Ok(Vote::Option(option));
        }
        let is_one_of = |spellings: &[String]| spellings.iter().any(|spelling| spelling == choice);
        if is_one_of(&marks.blank) {
            return Ok(Vote::Blank);
        }
        if is_one_of(&marks.invalid) {
            return Ok(Vote::Invalid);
        }
        let separator = marks.separator.map(char::from).filter(|separator| choice.contains(*separator));
        let has_multiple_options =
            separator.is_some_and(|separator| choice.split(separator).all(|part| find_option(paper, part).is_some()));
        if is_one_of(&marks.overvoted) || has_multiple_options {
            return Ok(Vote::Overvoted);
        }
        let text = choice.to_owned();
        let reason = if choice.is_empty() {
            Reason::CellEmpty { column }
        } else if ballots.iter().any(|other| find_option(other, choice).is_some()) {
            Reason::OptionNotOnBallot { option: text, constituency: paper.constituency.clone() }
        } else {
            Reason::ChoiceUnknown { choice: text }
        };
        Err((reason, Some(column)))
    }

    fn into_tallied(mut self, sources: Vec<SourceFigures>, rejected: RejectedRows) -> Tallied {
        let stations: Vec<String> = match &self.plan.stations {
            Stations::One(name) => vec![name.clone()],
            Stations::Known(known) => known.iter().map(|station| station.name.clone()).collect(),
            Stations::AsFound => {
                let found: BTreeSet<&String> = self.tallies.keys().map(|(station, _)| station).collect();
                found.into_iter().cloned().collect()
            }
        };
        let mut contests = Vec::new();
        for (index, contest) in self.plan.contests.iter().enumerate() {
            let mut tallies = Vec::new();
            for (number, station) in stations.iter().enumerate() {
                let ballot = match &self.plan.stations {
                    Stations::One(_) => Some(0),
                    Stations::Known(known) => known[number].ballots[index],
                    Stations::AsFound => None,
                };
                let zero = ballot.map(|ballot| empty_tally(ballot, contest.ballots[ballot].options));
                tallies.push(self.tallies.remove(&(station.clone(), index)).or(zero));
            }
            contests.push(ContestTally { stations: tallies });
        }
        let locate = |row: RejectedRow| SetAsideRow {
            input: row.input,
            line: row.lines + 1,
            column: row.column,
            reason: row.reason,
            row: row.row,
        };
        let set_aside = rejected.rows.into_iter().map(locate).collect();
        Tallied { stations, contests, sources, set_aside, set_aside_by_code: rejected.by_code }
    }
}

/// Returns the text of a cell, which must be non-empty UTF-8.
fn required_text(row: &Row, column: usize) -> Result<String, Rejection> {
    match std::str::from_utf8(&row.cells[column]) {
        Ok("") => Err((Reason::CellEmpty { column }, Some(column))),
        Ok(name) => Ok(name.to_owned()),
        Err(_) => Err((Reason::NotUtf8 { column }, Some(column))),
    }
}

fn find_option(paper: &BallotPlan, choice: &str) -> Option<usize> {
    paper.spellings.iter().find(|(spelling, _)| spelling == choice).map(|(_, option)| *option)
}

fn empty_tally(ballot: usize, options: usize) -> StationTally {
    StationTally { ballot, votes: vec![0; options], blank: 0, invalid: 0, overvoted: 0 }
}
