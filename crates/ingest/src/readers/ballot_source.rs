//! Passes simple ballot files, with one choice per row, to the fast scanner in [`saylau_sources::ballots`] and converts its
//! output.
//!
//! The scanner works with indices and bytes, which are derived here from `election.toml` and the headers. Sources that
//! it cannot handle are left to `ballot_groups`.

use std::collections::BTreeMap;
use std::io::Read;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use saylau_i18n::message::{ToMessage, say};
use saylau_tally::finding::{Code, Finding, Place, Severity};
use saylau_tally::mapping::Mapping;
use saylau_tally::outcome::Value;
use saylau_tally::text::Id;
use toml::Spanned;

use crate::Options;
use crate::grouped::Digests;
use crate::inputs::{InputFile, Inputs};
use crate::readers::mapping;
use crate::readers::source_rows::{Origin, SetAsideRow, SourceRows, Tally};
use crate::readers::unpacked::Unpacked;
use crate::scope::DEFAULT_STATION;
use crate::scope::{Located, Locator, Scope};
use saylau_manifest::{Constituencies, ContestOf, Layout, MarkSpellings, SourceSettings};
use saylau_sources::ballots::{
    Again, BallotPlan, Columns, Content, ContestPlan, Input, KnownStation, Marks, Plan, Reason, Settings, Stations,
    Tallied,
};
use saylau_sources::column_name::ColumnName;
use saylau_sources::error::{Error, ErrorKind, Spot};
use saylau_sources::folder::{Bytes, Folder, ReadFile};
use saylau_sources::opening::explain;
use saylau_sources::sheet::{RowPlace, Sheet};

/// The number of bytes read to find a file's header.
const HEADER_BYTES: usize = 1 << 20;

/// The maximum number of bytes of text kept for rejected rows. A file that exceeds it is probably described
/// incorrectly.
pub(crate) const SET_ASIDE_LIMIT: usize = 256 << 20;

/// Files of one source that the scanner counts together.
pub(crate) struct ScanPlan {
    plan: Plan,
    usages: Vec<usize>,
    /// The election's contest index for each contest of the plan.
    contests: Vec<usize>,
    /// The column names of each file.
    columns: Vec<Vec<String>>,
    /// For each file, the first bytes from which its columns were resolved.
    heads: Vec<Vec<u8>>,
    /// For each file, its column mapping.
    mappings: Vec<Arc<Mapping>>,
    /// For each file, whether it is plain UTF-8 that the scanner can read without unpacking or decoding.
    plain: Vec<bool>,
}

/// Builds scan plans for all sources that the fast scanner can count.
pub(crate) fn build_plans(
    scope: &Scope,
    folder: &Folder,
    inputs: &Inputs,
    options: &Options,
) -> Result<Vec<ScanPlan>, Error> {
    let mut plans = Vec::new();
    for (source_index, source) in scope.settings.sources.iter().enumerate() {
        let Some(blank_plan) = build_plan(scope, source, options) else { continue };
        let mut groups: Vec<ScanPlan> = Vec::new();
        for usage in inputs.source_usages(source_index) {
            let head = head(folder, inputs.file(usage))?;
            let (columns, width, names, mapping) = resolve_columns(scope, source, &head)?;
            let is_plain = head.read_as.is_none();
            let is_compatible =
                |group: &&mut ScanPlan| group.plan.columns == columns && group.plan.expected_cells == width;
            if let Some(group) = groups.iter_mut().find(is_compatible) {
                group.usages.push(usage);
                group.columns.push(names);
                group.mappings.push(Arc::new(mapping));
                group.plain.push(is_plain);
                group.heads.push(verification_prefix(head));
            } else {
                let plan = Plan { columns, expected_cells: width, ..blank_plan.clone() };
                let contests = contests(scope, source);
                groups.push(ScanPlan {
                    plan,
                    usages: vec![usage],
                    contests,
                    columns: vec![names],
                    mappings: vec![Arc::new(mapping)],
                    plain: vec![is_plain],
                    heads: vec![verification_prefix(head)],
                });
            }
        }
        // Duplicate ballot numbers are only detected within one plan.
        let numbered = groups.iter().any(|group| group.plan.columns.ballot.is_some());
        if groups.len() == 1 || !numbered {
            plans.extend(groups);
        }
    }
    Ok(plans)
}

/// Returns the columns that name a row's contest. The list is empty if the source has no contest column.
fn contest_columns(source: &SourceSettings) -> &[Spanned<ColumnName>] {
    match &source.contest {
        ContestOf::Source(_) | ContestOf::File => &[],
        ContestOf::Columns(names) => names,
    }
}

/// Returns the contests that rows of a source may belong to.
fn contests(scope: &Scope, source: &SourceSettings) -> Vec<usize> {
    match source.contest {
        ContestOf::Source(contest) => vec![contest],
        ContestOf::Columns(_) | ContestOf::File => (0..scope.settings.contests.len()).collect(),
    }
}

/// Builds a source's scanner plan with the columns left blank. Returns `None` if the scanner cannot count the source.
fn build_plan(scope: &Scope, source: &SourceSettings, options: &Options) -> Option<Plan> {
    let Layout::Choice { choices, marks, .. } = &source.layout else { return None };
    // The scanner only sees raw cells, so it cannot use values taken from a file name.
    let from_name = |column: &Spanned<ColumnName>| matches!(column.get_ref(), ColumnName::File(_));
    let uses_file_name = source.station.iter().chain(contest_columns(source)).any(from_name);
    let is_unsupported = source.region.is_some()
        || source.constituency.is_some()
        || !source.only.is_empty()
        || source.leaves_out_others
        || source.ballots.trim
        || source.ballots.min_cells.is_some()
        || !source.ballots.places.is_empty()
        || source.ballots.number_optional
        || !source.ballots.within.is_empty()
        || !source.station_else.is_empty();
    if is_unsupported || uses_file_name || contest_columns(source).len() > 1 || !source.rules.are_plain() {
        return None;
    }
    let contests = contests(scope, source);
    if contests.iter().any(|&contest| scope.settings.election.contests[contest].votes_each > 1) {
        return None;
    }
    let has_single_paper = contests.iter().all(|&contest| scope.ballot_paper_count(contest) == 1);
    let stations = match scope.register {
        Some(_) => Stations::Known(known_stations(scope, &contests)),
        None if !has_single_paper => return None,
        None if source.station.is_empty() => Stations::One(DEFAULT_STATION.to_owned()),
        None => Stations::AsFound,
    };
    Some(Plan {
        delimiter: source.opening.delimiter,
        header_rows: source.rules.skip_rows.saturating_add(source.header_rows),
        columns: Columns::default(),
        expected_cells: None,
        stations,
        contests: contests.iter().map(|&contest| contest_plan(scope, contest, choices)).collect(),
        marks: scanner_marks(marks)?,
        default_contest: 0,
        settings: Settings {
            threads: options.threads.unwrap_or(0),
            scanner: options.scanner,
            set_aside_limit: SET_ASIDE_LIMIT,
            ..Settings::default()
        },
    })
}

/// Converts the spellings of blank, invalid and overvoted ballots for the scanner. Returns `None` if the separator is
/// not a single byte.
fn scanner_marks(marks: &MarkSpellings) -> Option<Marks> {
    let separator = match marks.separator.as_deref().map(str::as_bytes) {
        None => None,
        Some([byte]) => Some(*byte),
        Some(_) => return None,
    };
    let MarkSpellings { blank, invalid, overvoted, .. } = marks.clone();
    Some(Marks { blank, invalid, overvoted, separator })
}

fn contest_plan(scope: &Scope, contest: usize, choices: &BTreeMap<String, String>) -> ContestPlan {
    let paper = |ballot: usize| {
        let options = scope.ballot_paper(contest, ballot);
        let mut spellings = Vec::new();
        for (index, option) in options.iter().enumerate() {
            let id = option.id.as_str();
            spellings.push((id.to_owned(), index));
            let others = choices.iter().filter(|(spelling, meaning)| *meaning == id && *spelling != id);
            spellings.extend(others.map(|(spelling, _)| (spelling.clone(), index)));
        }
        let constituencies = &scope.settings.election.contests[contest].constituencies;
        let constituency = constituencies.get(ballot).map_or_else(String::new, |listed| listed.id.to_string());
        BallotPlan { constituency, options: options.len(), spellings }
    };
    ContestPlan {
        id: scope.contest_id(contest).to_string(),
        ballots: (0..scope.ballot_paper_count(contest)).map(paper).collect(),
    }
}

fn known_stations(scope: &Scope, contests: &[usize]) -> Vec<KnownStation> {
    let registered = scope.register.into_iter().flat_map(|register| &register.stations);
    registered
        .map(|station| KnownStation {
            name: station.station.to_string(),
            ballots: contests
                .iter()
                .map(|&contest| paper_index(scope, contest, station.constituencies[contest].as_ref()))
                .collect(),
        })
        .collect()
}

/// Returns the ballot paper index for a station's registered constituency, or `None` if the station takes no part in
/// the contest.
fn paper_index(scope: &Scope, contest: usize, constituency: Option<&Id>) -> Option<usize> {
    let settings = &scope.settings.contests[contest];
    match constituency {
        _ if settings.constituencies == Constituencies::Nation => Some(0),
        Some(constituency) => scope.constituency(contest, constituency.as_str()).map(|(_, ballot)| ballot),
        None => (scope.settings.election.contests[contest].constituencies.len() == 1).then_some(0),
    }
}

/// Reads the complete lines at the start of a file.
pub(crate) fn head(folder: &Folder, file: &InputFile) -> Result<Bytes, Error> {
    let path = &file.path;
    let opened = folder.input(path)?.stream(path, &file.opening)?;
    let mut content = Vec::new();
    let limit = u64::try_from(HEADER_BYTES).unwrap_or(u64::MAX);
    opened.text.take(limit).read_to_end(&mut content).map_err(|error| explain(path, error))?;
    if content.len() == HEADER_BYTES {
        content.truncate(content.iter().rposition(|byte| *byte == b'\n').map_or(HEADER_BYTES, |index| index + 1));
    }
    Ok(Bytes { path: path.clone(), content, read_as: opened.read_as, ..Bytes::default() })
}

/// Returns the prefix by which the scanner verifies that a file has not changed since its header was read.
fn verification_prefix(head: Bytes) -> Vec<u8> {
    let mut content = head.content;
    content.truncate(saylau_sources::ballots::SEEN);
    content.shrink_to_fit();
    content
}

/// Resolves a file's header into the scanner's columns, the row width, all column names and the mapping.
fn resolve_columns(
    scope: &Scope,
    source: &SourceSettings,
    head: &Bytes,
) -> Result<(Columns, Option<usize>, Vec<String>, Mapping), Error> {
    let Layout::Choice { ballot, choice, choices, marks } = &source.layout else {
        return Err(Error::internal("expected a source with the choice layout"));
    };
    let mut sheet = Sheet::open_by(head, source.shape(), &source.rules, scope.file)?;
    if source.header_rows == 0 {
        // The first row determines the row width.
        sheet.next_row()?;
    }
    let column = |name: &Spanned<ColumnName>| sheet.column(name, scope.file);
    let columns = Columns {
        ballot: ballot.as_ref().map(column).transpose()?,
        station: source.station.iter().map(column).collect::<Result<_, _>>()?,
        contest: contest_columns(source).first().map(column).transpose()?,
        choice: column(choice)?,
    };
    let names = (0..sheet.width().unwrap_or(0)).map(|column| sheet.column_name(column)).collect();
    let locator = Locator::new(source, &sheet, scope.file)?;
    let read = (columns.ballot, columns.choice);
    let mapping = mapping::for_choice_layout(scope, source, &sheet, read, (choices, marks), &locator);
    Ok((columns, sheet.width(), names, mapping))
}

impl ScanPlan {
    /// Returns the indices of the usages that this plan counts.
    pub(crate) fn usages(&self) -> impl Iterator<Item = usize> {
        self.usages.clone().into_iter()
    }

    /// Runs the scanner over the plan's files. Returns (usage, file, rows) for each.
    pub(crate) fn count(
        mut self,
        scope: &Scope,
        folder: &Folder,
        inputs: &Inputs,
        options: &Options,
        digests: Digests,
    ) -> Result<Vec<(usize, ReadFile, SourceRows)>, Error> {
        let mut files = Vec::new();
        let mut unpacked: Vec<Option<Arc<Unpacked>>> = Vec::new();
        for ((&usage, &plain), head) in self.usages.iter().zip(&self.plain).zip(&self.heads) {
            let file = inputs.file(usage);
            let path = folder.input(&file.path)?;
            let reopen = if plain {
                unpacked.push(None);
                super::unpacked::plain(&path)
            } else {
                let (open, found) = Unpacked::from_input(&file.path, path, &file.opening, digests);
                unpacked.push(Some(found));
                Again::Open(open)
            };
            files.push(Input { name: file.path.clone(), content: Content::Seen(head.clone(), reopen) });
        }
        let reported = AtomicU64::new(0);
        let progress = |total: u64| {
            let previous = reported.fetch_max(total, Ordering::Relaxed);
            if let Some(progress) = options.progress {
                progress(total.saturating_sub(previous));
            }
        };
        self.plan.settings.digest = digests == Digests::Wanted;
        let scanned = saylau_sources::ballots::count(files, &self.plan, &progress).map_err(cannot_count)?;
        self.readings(scope, inputs, scanned, &unpacked)
    }

    fn readings(
        &self,
        scope: &Scope,
        inputs: &Inputs,
        scanned: Tallied,
        unpacked: &[Option<Arc<Unpacked>>],
    ) -> Result<Vec<(usize, ReadFile, SourceRows)>, Error> {
        let all: u64 = scanned.sources.iter().map(|source| source.rows_set_aside).sum();
        if u64::try_from(scanned.set_aside.len()).unwrap_or(u64::MAX) < all {
            return Err(self.too_many_rejected_error(inputs, &scanned, all));
        }
        let mut tallies = self.tallies(scope, &scanned)?;
        let mut readings = Vec::new();
        let uses = self.usages.iter().zip(&self.mappings);
        for (((&usage, mapping), source), unpacked) in uses.zip(&scanned.sources).zip(unpacked) {
            let file = if let Some(unpacked) = unpacked {
                unpacked.file()
            } else {
                let sha256 = source.sha256.clone().unwrap_or_default();
                Some(ReadFile { sha256, length: source.bytes, read_as: None, bytes: None })
            };
            let file = file.ok_or_else(|| Error::internal("a file was counted without its digest"))?;
            let reading = SourceRows {
                usage,
                mapping: Some(Arc::clone(mapping)),
                rows: source.rows_read,
                rows_counted: Some(source.rows_counted),
                // The scanner merges all files' figures, so it does not matter which reading contains them.
                tallies: std::mem::take(&mut tallies),
                ..SourceRows::default()
            };
            readings.push((usage, file, reading));
        }
        for row in scanned.set_aside {
            let reading = &mut readings[row.input].2;
            let file = || inputs.path(self.usages[row.input]).to_owned();
            let finding = Finding::new(row.reason.finding(), Severity::Blocking);
            let finding = finding.at(Place { file: file(), line: row.line, column: row.column });
            let (code, finding) = self.describe_rejection(scope, inputs, row.input, &row.reason, finding);
            let place = RowPlace { line: row.line, ..RowPlace::default() };
            reading.findings.push(finding);
            let origin = Origin { usage: reading.usage, place };
            reading.aside.push(SetAsideRow { origin, code, about: (None, None), row: Some(row.row) });
        }
        Ok(readings)
    }

    fn too_many_rejected_error(&self, inputs: &Inputs, scanned: &Tallied, all: u64) -> Error {
        let message = say!("{all} rows would be set aside, too many to list");
        let Some(first) = scanned.set_aside.first() else { return Error::internal(message.to_string()) };
        let file = inputs.path(self.usages[first.input]);
        let line = usize::try_from(first.line).unwrap_or(usize::MAX);
        let spot = Spot { line, text: first.row.clone(), span: 0..first.row.len(), cell: None };
        Error::new(ErrorKind::Setting, file, message)
            .spot(spot)
            .label(say!("the first one was rejected with {}", first.reason.code()))
            .help(say!("the columns and spellings in election.toml probably do not match this file"))
    }

    /// Converts the scanner's figures into station tallies, checking that they include every counted row.
    fn tallies(&self, scope: &Scope, scanned: &Tallied) -> Result<Vec<Tally>, Error> {
        let mut tallies = Vec::new();
        for (contest, counted) in self.contests.iter().zip(&scanned.contests) {
            for (name, figures) in scanned.stations.iter().zip(&counted.stations) {
                let Some(figures) = figures else { continue };
                tallies.push(Tally {
                    rankings: None,
                    located: locate_station(scope, *contest, figures.ballot, name)?,
                    votes: figures.votes.clone(),
                    valid: figures.votes.iter().sum(),
                    blank: figures.blank,
                    invalid: figures.invalid,
                    overvoted: figures.overvoted,
                });
            }
        }
        let ballots: u64 = tallies.iter().map(crate::assemble::ballots).sum();
        let rows: u64 = scanned.sources.iter().map(|source| source.rows_counted).sum();
        if ballots == rows {
            return Ok(tallies);
        }
        Err(Error::internal(format!("{rows} rows were counted, but the stations have {ballots} ballots")))
    }

    /// Returns the finding code for a row that the scanner rejected, and `finding` with the message's values added.
    fn describe_rejection(
        &self,
        scope: &Scope,
        inputs: &Inputs,
        input: usize,
        reason: &Reason,
        mut finding: Finding,
    ) -> (Code, Finding) {
        let text = |text: &str| Value::Text(text.to_owned());
        let number = |number: usize| Value::Number(u64::try_from(number).unwrap_or(u64::MAX));
        let name = |column: usize| {
            let name = self.columns[input].get(column);
            text(&name.map_or_else(|| (column + 1).to_string(), String::clone))
        };
        let finding = match reason {
            Reason::StationUnknown { .. } if scope.register.is_none() => {
                finding.code = Code::NameUnusable.to_string();
                let column = self.plan.columns.station.first().copied().unwrap_or(0);
                return (Code::NameUnusable, finding.with("column", name(column)));
            }
            Reason::QuoteUnclosed | Reason::NotUtf8 { .. } => finding,
            Reason::RowLength { cells, expected } => {
                finding.with("cells", number(*cells)).with("expected", number(*expected))
            }
            Reason::CellEmpty { column } => finding.with("column", name(*column)),
            Reason::StationUnknown { station } => finding.with("station", text(station)),
            Reason::ContestUnknown { contest } => finding.with("contest", text(contest)),
            Reason::OptionNotOnBallot { option, constituency } => {
                finding.with("option", self.option(scope, option)).with("constituency", text(constituency))
            }
            Reason::ChoiceUnknown { choice } => finding.with("choice", text(choice)),
            Reason::BallotRepeated { ballot, first } => {
                let first = first.map(|(input, line)| format!("{}:{line}", inputs.path(self.usages[input])));
                finding.with("ballot", text(ballot)).with("first", text(first.as_deref().unwrap_or_default()))
            }
        };
        (reason.finding(), finding)
    }

    /// Resolves a spelling to an option on any ballot paper, or returns it as plain text.
    fn option(&self, scope: &Scope, spelling: &str) -> Value {
        for (planned, &contest) in self.plan.contests.iter().zip(&self.contests) {
            for (ballot, paper) in planned.ballots.iter().enumerate() {
                if let Some((_, index)) = paper.spellings.iter().find(|(other, _)| other == spelling) {
                    return Value::Option(scope.ballot_paper(contest, ballot)[*index].id.clone());
                }
            }
        }
        Value::Text(spelling.to_owned())
    }
}

/// Resolves a scanned station's name to its identifier, constituency and region.
fn locate_station(scope: &Scope, contest: usize, ballot: usize, name: &str) -> Result<Located, Error> {
    let unresolved = || Error::internal(format!("cannot locate station `{name}`"));
    let registered = scope.register.and_then(|register| register.station(name));
    let station = match registered {
        Some(registered) => registered.station.clone(),
        None => Id::new(name).map_err(|_| unresolved())?,
    };
    let listed = scope.settings.election.contests[contest].constituencies.get(ballot);
    let constituency = match listed {
        Some(constituency) => constituency.id.clone(),
        None => registered.and_then(|entry| entry.constituencies[contest].clone()).ok_or_else(unresolved)?,
    };
    let region =
        registered.and_then(|entry| entry.region.clone()).or_else(|| listed.and_then(|entry| entry.region.clone()));
    Ok(Located { contest, station, region, constituency, ballot })
}

/// Converts an error of the ballot scanner into this crate's error type.
pub(crate) fn cannot_count(error: saylau_sources::ballots::Error) -> Error {
    let help = say!("try again when the file is no longer being written");
    match error {
        saylau_sources::ballots::Error::Read { input, source } => explain(&input, source),
        saylau_sources::ballots::Error::Scratch(source) => {
            Error::new(ErrorKind::Unreadable, "", say!("cannot use a temporary file: {source}"))
        }
        saylau_sources::ballots::Error::RowTooLong { input, line, limit } => {
            let line = usize::try_from(line).unwrap_or(usize::MAX);
            Error::new(ErrorKind::Syntax, input, say!("a row is longer than {limit} bytes"))
                .spot(Spot { line, ..Spot::default() })
                .help(say!("check this row for an unclosed quote"))
        }
        saylau_sources::ballots::Error::Changed { input } => {
            Error::new(ErrorKind::Unreadable, input, say!("the file changed while it was counted")).help(help)
        }
        error @ saylau_sources::ballots::Error::TooManyStations { .. } => {
            Error::new(ErrorKind::Setting, "", error.to_message())
        }
        error @ saylau_sources::ballots::Error::TooManyGroups { .. } => {
            Error::new(ErrorKind::Setting, "", error.to_message())
                .help(say!("leave that column out, as in --column none=3"))
        }
        error @ saylau_sources::ballots::Error::TooManyPicked { .. } => {
            Error::new(ErrorKind::Setting, "", error.to_message())
                .help(say!("check whether the same ballots were supplied twice, or two columns were mixed up"))
        }
        error @ saylau_sources::ballots::Error::Overflow => Error::new(ErrorKind::Overflow, "", error.to_message()),
        error => Error::internal(error.to_string()),
    }
}
