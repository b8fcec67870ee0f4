//! Reads the long layout: one row for each figure of a station's protocol.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::Arc;

use saylau_i18n::message::say;
use saylau_tally::count::Account;
use saylau_tally::finding::Code;
use saylau_tally::mapping::{Mapping, Meaning};
use toml::Spanned;

use crate::readers::mapping;
use crate::readers::selection::Selection;
use crate::readers::source_rows::{Figure, LongProtocol, Origin, SourceRows, locate, not_a_number};
use crate::readers::unused::UnusedTracker;
use crate::readers::versions::Versions;
use crate::scope::{Located, Locator, Scope};
use saylau_manifest::{Layout, Rank, SourceSettings, Version};
use saylau_sources::column_name::ColumnName;
use saylau_sources::error::Error;
use saylau_sources::reason::Reason;
use saylau_sources::sheet::{Row, Sheet, text};

/// The resolved columns and settings of a long-layout table.
struct LongColumns<'a> {
    locator: Locator,
    option: Vec<usize>,
    votes: Vec<usize>,
    parts: Vec<usize>,
    choices: &'a BTreeMap<String, String>,
    versions: Versions<'a>,
    empty_is_zero: bool,
}

impl LongColumns<'_> {
    /// Builds the column mapping that the result reports.
    fn mapping(&self, scope: &Scope, source: &SourceSettings, sheet: &Sheet, selection: &Selection) -> Mapping {
        let mut mapping = mapping::new(scope, source, sheet, &self.locator);
        mapping::add_columns(&mut mapping, sheet, Meaning::Option, self.option.iter().copied());
        mapping::add_columns(&mut mapping, sheet, Meaning::Votes, self.votes.iter().copied());
        mapping::add_columns(&mut mapping, sheet, Meaning::Version, self.versions.column());
        Mapping { only: selection.conditions(sheet), choices: mapping::spellings(self.choices), ..mapping }
    }
}

/// A line of a protocol: the votes of one option, or one ballot account.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum ProtocolLine {
    /// The option at this index on the ballot paper.
    Option(usize),
    /// A ballot account, such as ballots issued or invalid.
    Account(Account),
}

/// Reads a long-layout sheet into per-station protocols in `reading`.
pub(crate) fn read(
    scope: &Scope,
    source: &SourceSettings,
    sheet: &mut Sheet,
    reading: &mut SourceRows,
) -> Result<(), Error> {
    let Layout::Long { option, votes, choices, parts, empty_is_zero } = &source.layout else {
        return Err(Error::internal("expected a source with the long layout"));
    };
    let columns = LongColumns {
        locator: Locator::new(source, sheet, scope.file)?,
        option: resolve_columns(scope, sheet, option)?,
        votes: resolve_columns(scope, sheet, votes)?,
        parts: resolve_columns(scope, sheet, parts)?,
        choices,
        versions: Versions::new(scope, source, sheet)?,
        empty_is_zero: *empty_is_zero,
    };
    // For each contest, station and version: the protocol's index in `reading.long`.
    let mut index = vec![HashMap::<String, BTreeMap<Option<Rank>, usize>>::new(); scope.settings.contests.len()];
    let path = sheet.path();
    let selection = Selection::new(scope, source, sheet, reading)?;
    reading.mapping = Some(Arc::new(columns.mapping(scope, source, sheet, &selection)));
    let used = [
        columns.option.clone(),
        columns.votes.clone(),
        columns.parts.clone(),
        columns.locator.columns(),
        selection.columns().collect(),
        columns.versions.column().into_iter().collect(),
        resolve_columns(scope, sheet, &source.not_votes)?,
    ];
    let used = used.concat();
    let mut unused = UnusedTracker::new(sheet, &used);
    let mut name = String::new();
    let mut rejected = Vec::new();
    let mut lines = LineCache::new();
    // A station's rows are usually consecutive, so cache the last location cells and what they resolved to.
    let place_columns: Vec<usize> = columns.locator.columns().into_iter().chain(columns.versions.column()).collect();
    let (mut place, mut last) = (Vec::new(), None);
    while let Some(row) = sheet.next_row()? {
        if !selection.select(&row, reading) {
            continue;
        }
        reading.rows += 1;
        unused.observe(&row);
        let origin = reading.origin(row.place);
        if let Some((located, protocol)) =
            last.as_ref().filter(|_| row.malformed.is_none() && cells_equal(&place, &row, &place_columns))
        {
            let (located, protocol): (&Located, &mut LongProtocol) = (located, &mut reading.long[*protocol]);
            let result = add_row(scope, &columns, (path, &row), located, origin, (protocol, &mut lines));
            if let Err(reason) = result {
                rejected.push((row.place, Some(located.contest), Some(name.clone()), reason));
            }
            continue;
        }
        let mut contest = None;
        name.clear();
        last = None;
        let result = locate(scope, &columns.locator, &row, &mut contest, &mut name).and_then(|located| {
            let version = columns.versions.read_version(&row)?;
            let rank = version.as_ref().map(|version| version.rank);
            let stations = &mut index[located.contest];
            if !stations.contains_key(name.as_str()) {
                stations.insert(name.clone(), BTreeMap::new());
            }
            let protocols = stations.get_mut(name.as_str());
            let known = protocols.as_ref().and_then(|known| known.get(&rank).copied());
            let protocol = known.unwrap_or(reading.long.len());
            if let (Some(protocols), true) = (protocols, protocol == reading.long.len()) {
                protocols.insert(rank, protocol);
                reading.long.push(empty_protocol(scope, located.clone(), version, columns.empty_is_zero));
            }
            let result =
                add_row(scope, &columns, (path, &row), &located, origin, (&mut reading.long[protocol], &mut lines));
            place = place_columns.iter().map(|column| row.cell(*column).to_vec()).collect();
            last = Some((located, protocol));
            result
        });
        if let Err(reason) = result {
            rejected.push((row.place, contest, (!name.is_empty()).then(|| name.clone()), reason));
        }
    }
    reading.unused = Some(unused.columns(sheet));
    for (place, contest, station, reason) in rejected {
        reading.reject(scope, sheet, place, (contest, station.as_deref()), &reason);
    }
    Ok(())
}

/// Returns `true` if the row's cells in `columns` equal `cells`.
fn cells_equal(cells: &[Vec<u8>], row: &Row, columns: &[usize]) -> bool {
    columns.iter().zip(cells).all(|(column, cell)| row.cell(*column) == cell)
}

/// Resolves column names to indices; naming a column twice is an error.
pub(crate) fn resolve_columns(
    scope: &Scope,
    sheet: &Sheet,
    names: &[Spanned<ColumnName>],
) -> Result<Vec<usize>, Error> {
    let mut positions = Vec::new();
    for name in names {
        let position = sheet.column(name, scope.file)?;
        if positions.contains(&position) {
            return Err(scope.file.complain(name.span(), say!("the column {} is listed twice", name.get_ref())));
        }
        positions.push(position);
    }
    Ok(positions)
}

fn empty_protocol(scope: &Scope, located: Located, version: Option<Version>, empty_is_zero: bool) -> LongProtocol {
    let options = scope.ballot_paper(located.contest, located.ballot).len();
    LongProtocol {
        located,
        version,
        votes: vec![None; options],
        accounts: Vec::new(),
        parts: BTreeSet::new(),
        extra_rows: Vec::new(),
        empty_is_zero,
        error_code: None,
    }
}

/// Adds a row's figure to its station's protocol. Returns an error if it is unreadable or a duplicate.
fn add_row(
    scope: &Scope,
    columns: &LongColumns,
    (path, row): (&str, &Row),
    located: &Located,
    origin: Origin,
    (protocol, lines): (&mut LongProtocol, &mut LineCache),
) -> Result<(), Reason> {
    check_same_place(columns, located, &protocol.located)?;
    let line = resolve_line(scope, columns, row, located, lines)?;
    let number = parse_figure(columns, row, line).inspect_err(|reason| {
        // Unreadable votes make the protocol incomplete, even if missing rows mean zero or other parts follow.
        protocol.error_code = matches!(line, ProtocolLine::Option(_)).then_some(reason.code).or(protocol.error_code);
    })?;
    let figure = Figure { origin, number };
    let part = columns.parts.iter().map(|column| text(row.cell(*column)).to_owned()).collect::<Vec<_>>();
    let part = (!part.is_empty()).then_some((line, part)).into_iter().collect();
    match protocol.add(line, figure, &part) {
        None => Ok(()),
        Some(earlier) => {
            let first = format!("{path}:{}", earlier.place.line);
            Err(duplicate_figure_reason(scope, located, &line, first).in_column(columns.option[0]))
        }
    }
}

/// Sums a row's vote columns. Returns `None` for an account with an empty cell, which counts as not reported.
fn parse_figure(columns: &LongColumns, row: &Row, line: ProtocolLine) -> Result<Option<u64>, Reason> {
    let (mut sum, mut complete) = (0_u64, true);
    for &column in &columns.votes {
        let cell = row.cell(column);
        match (cell, line) {
            (b"", ProtocolLine::Account(_)) => complete = false,
            (b"", ProtocolLine::Option(_)) if columns.empty_is_zero => {}
            (b"", ProtocolLine::Option(_)) => return Err(Reason::at(Code::CellEmpty, column)),
            _ => {
                let number = row.whole_number(cell).and_then(|number| sum.checked_add(number));
                sum = number.ok_or_else(|| not_a_number(column, cell))?;
            }
        }
    }
    Ok(complete.then_some(sum))
}

/// Returns the reason to reject a row that repeats a figure first given at `first` (`path:line`).
pub(crate) fn duplicate_figure_reason(scope: &Scope, located: &Located, line: &ProtocolLine, first: String) -> Reason {
    let reason = Reason::new(Code::FigureRepeated);
    let reason = match line {
        ProtocolLine::Option(option) => {
            reason.option("option", scope.ballot_paper(located.contest, located.ballot)[*option].id.clone())
        }
        ProtocolLine::Account(account) => reason.text("option", account.name()),
    };
    reason.text("first", first)
}

/// Rejects a row whose constituency or region differs from that of its station's first row.
fn check_same_place(columns: &LongColumns, located: &Located, first: &Located) -> Result<(), Reason> {
    let column = columns.locator.station_column();
    let differs = |code, name, found: &str, expected: &str| {
        Err(Reason { code, column, values: Vec::new() }.text(name, found).text("register", expected))
    };
    if located.constituency != first.constituency {
        return differs(
            Code::ConstituencyDiffers,
            "constituency",
            located.constituency.as_str(),
            first.constituency.as_str(),
        );
    }
    match (&located.region, &first.region) {
        (Some(found), Some(expected)) if found != expected => {
            differs(Code::RegionDiffers, "region", found.as_str(), expected.as_str())
        }
        _ => Ok(()),
    }
}

/// Cache from an option spelling to its last resolution: (contest, ballot paper, protocol line).
type LineCache = HashMap<String, (usize, usize, ProtocolLine)>;

fn resolve_line(
    scope: &Scope,
    columns: &LongColumns,
    row: &Row,
    located: &Located,
    lines: &mut LineCache,
) -> Result<ProtocolLine, Reason> {
    let cell = |column: &usize| text(row.cell(*column));
    let spelling: Cow<str> = match columns.option.as_slice() {
        [only] => cell(only).into(),
        several => several.iter().map(cell).collect::<Vec<_>>().join("/").into(),
    };
    match lines.get(spelling.as_ref()) {
        Some((contest, ballot, line)) if (*contest, *ballot) == (located.contest, located.ballot) => Ok(*line),
        _ => {
            let line = resolve_spelling(scope, columns, spelling.as_ref(), located)?;
            lines.insert(spelling.into_owned(), (located.contest, located.ballot, line));
            Ok(line)
        }
    }
}

/// Resolves a spelling to an account or to an option on the station's ballot paper.
fn resolve_spelling(
    scope: &Scope,
    columns: &LongColumns,
    spelling: &str,
    located: &Located,
) -> Result<ProtocolLine, Reason> {
    // Cells are joined with `/`, so a spelling this short means that all are empty.
    if spelling.len() < columns.option.len() {
        return Err(Reason::at(Code::CellEmpty, columns.option[0]));
    }
    let name = columns.choices.get(spelling).map_or(spelling, String::as_str);
    if let Some(account) = Account::from_name(name) {
        return Ok(ProtocolLine::Account(account));
    }
    if let Some(option) = scope.option_index(located.contest, located.ballot, name) {
        return Ok(ProtocolLine::Option(option));
    }
    match scope.option(located.contest, name) {
        Some(option) => {
            let reason = Reason::at(Code::OptionNotOnBallot, columns.option[0]).option("option", option.clone());
            Err(reason.text("constituency", located.constituency.as_str()))
        }
        None => Err(Reason::at(Code::OptionUnknown, columns.option[0]).text("option", spelling)),
    }
}
