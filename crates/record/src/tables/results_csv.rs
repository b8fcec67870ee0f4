//! Writes and parses `results.csv`, a wide table of all contests, each with the nation first and the stations last.
//!
//! All other rows are sums of the station rows, so the file can be checked on its own. [`read`] parses only the station
//! rows; to check the rest, write the file again and compare.

use std::borrow::Borrow;
use std::collections::{BTreeMap, BTreeSet};

use csv::{ReaderBuilder, Terminator, WriterBuilder};
use saylau_tally::count::{Account, ContestCount, ContestSums, Count, StationCount};
use saylau_tally::election::Contest;
use saylau_tally::text::Id;

use super::cell;
use super::option_columns::OptionColumns;
use crate::canonical::put_number;
use crate::disk::write::ChunkSink;
use crate::error::Error;
use crate::record::Record;
use crate::secrecy::MergedRow;

/// The columns that precede the accounts.
const KEY_COLUMNS: [&str; 6] = ["contest", "level", "region", "constituency", "station", "stations"];

/// The buffer size at which rows are flushed to the output.
const CHUNK_SIZE: usize = 256 << 10;

/// Renders `results.csv`. The record's sums must be those of `counts`, in the same order.
///
/// # Errors
///
/// Returns [`Error::DoesNotFit`] if a count does not match the election, and [`Error::Overflow`] if a national total
/// overflows.
pub fn write(record: &Record, counts: &[impl Borrow<ContestCount>]) -> Result<Vec<u8>, Error> {
    let mut bytes = Vec::new();
    write_chunks(record, counts, &mut |chunk| {
        bytes.extend_from_slice(chunk);
        Ok(())
    })?;
    Ok(bytes)
}

/// Like [`write()`], but passes the output to `out` in chunks.
///
/// # Errors
///
/// Returns the same errors as [`write()`], and any error from `out`.
pub fn write_chunks(record: &Record, counts: &[impl Borrow<ContestCount>], out: ChunkSink) -> Result<(), Error> {
    let columns = Columns::new(record);
    let mut writer = RowWriter { bytes: Vec::new(), columns: &columns, out };
    writer.write_header()?;
    for (count, sums) in counts.iter().zip(&record.sums) {
        let count: &ContestCount = count.borrow();
        let contest = record.election.contest(&count.contest).ok_or_else(|| mismatch_error(&count.contest, None))?;
        writer.write_contest(contest, count, sums)?;
    }
    (writer.out)(&writer.bytes)
}

/// Parses the station rows of `results.csv`.
///
/// # Errors
///
/// Returns an error if a row is malformed or does not match `record`, giving the line, or if one of the record's merged
/// rows is missing.
pub fn read(bytes: &[u8], record: &Record) -> Result<Vec<ContestCount>, String> {
    let (sums, columns) = (&record.sums, Columns::new(record));
    let merged_by_key: BTreeMap<_, _> =
        record.secrecy.merged.iter().map(|row| ((&row.contest, &row.constituency, &row.row), row)).collect();
    let mut merged_found = 0;
    let mut reader = ReaderBuilder::new().flexible(true).from_reader(bytes);
    let mut counts: Vec<ContestCount> =
        sums.iter().map(|sums| ContestCount { contest: sums.contest.clone(), stations: Vec::new() }).collect();
    let mut current = 0;
    for row in reader.records() {
        let row = row.map_err(|error| error.to_string())?;
        if row.get(1) != Some("station") {
            continue;
        }
        let line = row.position().map_or(0, csv::Position::line);
        let contest = row.get(0).map_or_default(cell::undo);
        // A contest's rows are contiguous, so try the previous row's contest first.
        if counts.get(current).is_none_or(|count| count.contest.as_str() != contest) {
            current = counts
                .iter()
                .position(|count| count.contest.as_str() == contest)
                .ok_or_else(|| format!("line {line}: the record has no contest `{contest}`"))?;
        }
        let with_line = |error: String| format!("line {line}: {error}");
        let mut station = columns.parse_station(&counts[current].contest, &row).map_err(with_line)?;
        let merged_row = merged_by_key.get(&(&sums[current].contest, &station.constituency, &station.station)).copied();
        let stations = merged_row.map_or(Some(1), |merged_row| u64::try_from(merged_row.stations.len()).ok());
        if row.get(5).and_then(|stations| stations.parse().ok()) != stations {
            return Err(with_line(format!(
                "column 6: `{}` is not the number of stations in this row",
                row.get(5).unwrap_or_default()
            )));
        }
        if let Some(merged_row) = merged_row {
            restore_merged_row(&mut station, merged_row).map_err(with_line)?;
            merged_found += 1;
        }
        counts[current].stations.push(station);
    }
    if merged_found == merged_by_key.len() && merged_found == record.secrecy.merged.len() {
        Ok(counts)
    } else {
        Err(format!("{merged_found} of the record's {} merged rows", record.secrecy.merged.len()))
    }
}

/// Restores the station count and partial accounts of a merged row that was parsed as a single station.
fn restore_merged_row(row: &mut StationCount, merged_row: &MergedRow) -> Result<(), String> {
    if row.region != merged_row.region {
        return Err("a region that differs from the record's merged row".to_owned());
    }
    row.count.stations = u64::try_from(merged_row.stations.len()).unwrap_or(u64::MAX);
    for figure in row.count.accounts.values_mut() {
        figure.stations = row.count.stations;
    }
    for (account, figure) in &merged_row.accounts {
        if row.count.accounts.insert(*account, *figure).is_some() {
            return Err(format!("`{}` both in the row and in the record's merged row", account.name()));
        }
    }
    Ok(())
}

/// The column layout.
struct Columns<'a> {
    accounts: Vec<Account>,
    options: OptionColumns<'a>,
}

impl<'a> Columns<'a> {
    fn new(record: &'a Record) -> Self {
        let counts = record.sums.iter().flat_map(|sums| sums.constituencies.values());
        let reported: BTreeSet<Account> = counts.flat_map(|count| count.accounts.keys().copied()).collect();
        let accounts = Account::ALL.into_iter().filter(|account| reported.contains(account)).collect();
        Self { accounts, options: OptionColumns::new(record) }
    }

    fn width(&self) -> usize {
        KEY_COLUMNS.len() + self.accounts.len() + self.options.width()
    }

    fn parse_station(&self, contest: &Id, row: &csv::StringRecord) -> Result<StationCount, String> {
        if row.len() != self.width() {
            return Err(format!("{} cells instead of {}", row.len(), self.width()));
        }
        let text = |column: usize| cell::undo(row.get(column).unwrap_or_default());
        let id = |column: usize| Id::new(text(column)).map_err(|error| format!("column {}: {error}", column + 1));
        let number = |column: usize| {
            text(column)
                .parse::<u64>()
                .map_err(|_| format!("column {}: `{}` is not a number", column + 1, text(column)))
        };
        let constituency = id(3)?;
        let ballot = self
            .options
            .paper(contest, &constituency)
            .ok_or_else(|| format!("the record has no constituency `{constituency}` in contest `{contest}`"))?;
        let first_option = KEY_COLUMNS.len() + self.accounts.len();
        let votes = ballot.iter().map(|line| number(first_option + line.column)).collect::<Result<_, _>>()?;
        let mut accounts = Vec::new();
        for (index, account) in self.accounts.iter().enumerate() {
            if !text(KEY_COLUMNS.len() + index).is_empty() {
                accounts.push((*account, number(KEY_COLUMNS.len() + index)?));
            }
        }
        let region = if text(2).is_empty() { None } else { Some(id(2)?) };
        Ok(StationCount { station: id(4)?, region, constituency, count: Count::of_station(votes, accounts) })
    }
}

/// The leading cells that identify a row.
struct RowKey<'a> {
    level: &'static str,
    region: Option<&'a Id>,
    constituency: Option<&'a Id>,
}

/// The place of an option's votes in a row.
struct VoteCell {
    first_column: usize,
    last_column: usize,
    /// The cell that names the option, with its comma. Empty unless the columns are pairs.
    label: Vec<u8>,
    /// The option's index on the ballot paper.
    option: usize,
}

/// A row writer that bypasses the `csv` crate for speed, since there may be 100,000 rows of mostly empty cells.
struct RowWriter<'a> {
    bytes: Vec<u8>,
    columns: &'a Columns<'a>,
    out: ChunkSink<'a>,
}

impl RowWriter<'_> {
    fn write_header(&mut self) -> Result<(), Error> {
        let accounts = self.columns.accounts.iter().map(|account| account.name().to_owned());
        let options = self.columns.options.headers(heading);
        let header = KEY_COLUMNS.into_iter().map(str::to_owned).chain(accounts).chain(options);
        let mut writer = WriterBuilder::new().terminator(Terminator::Any(b'\n')).from_writer(&mut self.bytes);
        writer.write_record(header).map_err(|error| csv_error(&error))?;
        writer.flush().map_err(|error| csv_error(&error))
    }

    fn write_contest(&mut self, contest: &Contest, count: &ContestCount, sums: &ContestSums) -> Result<(), Error> {
        let nation = Id::nation();
        let is_nationwide = contest.constituencies.len() == 1 && contest.constituencies[0].id == nation;
        if !is_nationwide {
            self.write_nation(contest, sums)?;
        }
        for constituency in &contest.constituencies {
            let Some(sum) = sums.constituencies.get(&constituency.id) else { continue };
            let level = if is_nationwide { "nation" } else { "constituency" };
            let ballot = Some(&constituency.id);
            self.write_row(&contest.id, &RowKey { level, region: None, constituency: ballot }, sum)?;
            for (region, sum) in sums.regions.get(&constituency.id).into_iter().flatten() {
                let key = RowKey { level: "region", region: Some(region), constituency: ballot };
                self.write_row(&contest.id, &key, sum)?;
            }
        }
        for stations in count.stations.chunk_by(|a, b| a.constituency == b.constituency) {
            self.write_stations(&contest.id, stations)?;
        }
        Ok(())
    }

    /// Writes consecutive station rows of one constituency.
    fn write_stations(&mut self, contest: &Id, stations: &[StationCount]) -> Result<(), Error> {
        let constituency = Some(&stations[0].constituency);
        let order = self.column_order(contest, constituency)?;
        // Cache the cells before the station column for each region.
        let mut prefixes: BTreeMap<Option<&Id>, Vec<u8>> = BTreeMap::new();
        for StationCount { station, region, count, .. } in stations {
            if order.len() != count.votes.len() {
                return Err(mismatch_error(contest, constituency));
            }
            let (region, start) = (region.as_ref(), self.bytes.len());
            if let Some(prefix) = prefixes.get(&region) {
                self.bytes.extend_from_slice(prefix);
            } else {
                self.write_key(contest, &RowKey { level: "station", region, constituency })?;
                prefixes.insert(region, self.bytes[start..].to_vec());
            }
            write_text(&mut self.bytes, Some(station))?;
            self.write_figures(count, &order)?;
        }
        Ok(())
    }

    /// Writes the national row of a contest with constituencies. Votes are included only if all ballot papers are the
    /// same, because one identifier may denote different candidates on different papers.
    fn write_nation(&mut self, contest: &Contest, sums: &ContestSums) -> Result<(), Error> {
        let Some(first) = contest.constituencies.first() else { return Ok(()) };
        let same_paper = contest.constituencies.iter().all(|constituency| constituency.options == first.options);
        let mut nation = Count::empty(if same_paper { first.options.len() } else { 0 });
        for sum in sums.constituencies.values() {
            let votes = if same_paper { sum.votes.clone() } else { Vec::new() };
            let sum = Count { votes, ..sum.clone() };
            if sum.votes.len() != nation.votes.len() {
                return Err(mismatch_error(&contest.id, None));
            }
            nation.add(&sum).map_err(|_| Error::Overflow { contest: contest.id.to_string() })?;
        }
        let constituency = same_paper.then_some(&first.id);
        self.write_cells(
            &contest.id,
            &RowKey { level: "nation", region: None, constituency: None },
            &nation,
            constituency,
        )
    }

    fn write_row(&mut self, contest: &Id, key: &RowKey, count: &Count) -> Result<(), Error> {
        self.write_cells(contest, key, count, key.constituency)
    }

    /// Writes a row with the votes for the constituency `ballot`, or without votes if it is `None`.
    fn write_cells(&mut self, contest: &Id, key: &RowKey, count: &Count, ballot: Option<&Id>) -> Result<(), Error> {
        let order = self.column_order(contest, ballot)?;
        if order.len() != count.votes.len() {
            return Err(mismatch_error(contest, ballot));
        }
        self.write_key(contest, key)?;
        write_text(&mut self.bytes, None)?;
        self.write_figures(count, &order)
    }

    /// Returns the vote cells of a ballot paper, sorted by column.
    fn column_order(&self, contest: &Id, ballot: Option<&Id>) -> Result<Vec<VoteCell>, Error> {
        let Some(ballot) = ballot else { return Ok(Vec::new()) };
        let options = &self.columns.options;
        let lines = options.paper(contest, ballot).ok_or_else(|| mismatch_error(contest, Some(ballot)))?;
        let mut order = Vec::with_capacity(lines.len());
        for (option, line) in lines.iter().enumerate() {
            let mut cell = VoteCell { first_column: line.column, last_column: line.column, label: Vec::new(), option };
            if options.is_paired() {
                cell.first_column -= 1;
                write_text(&mut cell.label, Some(line.option))?;
            }
            order.push(cell);
        }
        order.sort_unstable_by_key(|cell| (cell.first_column, std::cmp::Reverse(cell.option)));
        Ok(order)
    }

    fn write_key(&mut self, contest: &Id, key: &RowKey) -> Result<(), Error> {
        write_text(&mut self.bytes, Some(contest))?;
        self.bytes.extend_from_slice(key.level.as_bytes());
        self.bytes.push(b',');
        write_text(&mut self.bytes, key.region)?;
        write_text(&mut self.bytes, key.constituency)
    }

    /// Writes the numeric cells and ends the row.
    fn write_figures(&mut self, count: &Count, order: &[VoteCell]) -> Result<(), Error> {
        put_number(count.stations, &mut self.bytes);
        for account in &self.columns.accounts {
            self.bytes.push(b',');
            if let Some(number) = count.account(*account) {
                put_number(number, &mut self.bytes);
            }
        }
        let mut written = 0;
        for cell in order {
            match cell.first_column.checked_sub(written) {
                Some(0) => self.bytes.push(b','),
                Some(empty) => self.bytes.resize(self.bytes.len() + empty + 1, b','),
                // A corrupt record may list an option twice.
                None => continue,
            }
            if !cell.label.is_empty() {
                self.bytes.extend_from_slice(&cell.label);
            }
            put_number(count.votes[cell.option], &mut self.bytes);
            written = cell.last_column + 1;
        }
        self.bytes.resize(self.bytes.len() + self.columns.options.width() - written, b',');
        self.bytes.push(b'\n');
        if self.bytes.len() >= CHUNK_SIZE {
            (self.out)(&self.bytes)?;
            self.bytes.clear();
        }
        Ok(())
    }
}

/// Writes a text cell followed by a comma.
fn write_text(bytes: &mut Vec<u8>, id: Option<&Id>) -> Result<(), Error> {
    let text = id.map_or_default(|id| cell::escape(id.as_str()));
    if !text.bytes().any(|byte| byte == b'"' || byte == b',' || byte.is_ascii_control()) {
        bytes.extend_from_slice(text.as_bytes());
        bytes.push(b',');
        return Ok(());
    }
    let mut writer = WriterBuilder::new().terminator(Terminator::Any(b'\n')).from_writer(&mut *bytes);
    writer.write_record([text.as_ref(), ""]).map_err(|error| csv_error(&error))?;
    writer.flush().map_err(|error| csv_error(&error))?;
    drop(writer);
    // Remove the line terminator, since more cells follow.
    bytes.pop();
    Ok(())
}

/// Returns the header of an option's column: its identifier, with a suffix if that clashes with another column.
pub fn heading(option: &Id) -> String {
    let name = option.as_str();
    let taken = KEY_COLUMNS.contains(&name) || Account::from_name(name).is_some();
    if taken { format!("{name} (option)") } else { name.to_owned() }
}

fn mismatch_error(contest: &Id, constituency: Option<&Id>) -> Error {
    Error::DoesNotFit { contest: contest.to_string(), constituency: constituency.map_or_default(Id::to_string) }
}

fn csv_error(error: &dyn std::fmt::Display) -> Error {
    Error::Document { file: "results.csv", reason: error.to_string() }
}
