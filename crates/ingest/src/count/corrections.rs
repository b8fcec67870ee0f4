//! Applies an election's corrections: an append-only CSV file whose lines change figures, in order.
//!
//! Each line states the old figure. A mismatch means that the correction was written for different data, and nothing
//! can be counted until that is resolved. An invalid correction is therefore always an error rather than a finding.

use jiff::civil::Date;
use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_manifest::Constituencies;
use saylau_sources::error::{Error, ErrorKind};
use saylau_sources::folder::Bytes;
use saylau_sources::nearest::nearest;
use saylau_sources::sheet::{RowPlace, Shape, Sheet};
use saylau_tally::correction::{Corrected, Correction};
use saylau_tally::count::Account;
use saylau_tally::election::BallotOption;
use saylau_tally::finding::Finding;
use saylau_tally::iter::single;
use saylau_tally::text::{Id, Language, is_control, unescape_cell};

use super::assemble::{Assembled, SourceGroup, StationEntry};
use super::scope::Scope;
use super::totals::FigureName;
use super::unstated;

/// The headers of the corrections file. The last column is optional.
const COLUMNS: [&str; 9] = ["date", "author", "reason", "contest", "station", "figure", "old", "new", "constituency"];

/// The number of leading [`COLUMNS`] that are required.
const REQUIRED_COLUMNS: usize = 8;

/// A cell that is not a whole number. It counts as zero, and blocks the result until a correction replaces it.
pub(crate) struct UnreadableCell {
    pub finding: Finding,
    pub name: Option<FigureName>,
    /// Whether the cell repeats the whole figure. Otherwise it is added to the figure's other cells, if any.
    pub repeats: bool,
}

/// An error in a correction, with the index in [`COLUMNS`] of the offending column.
struct InvalidCorrection {
    column: usize,
    message: Message,
    help: Option<Message>,
}

impl InvalidCorrection {
    fn at(column: usize, message: Message) -> Self {
        Self { column, message, help: None }
    }

    fn missing(column: usize) -> Self {
        Self::at(column, msg!("correction-field-missing", column = COLUMNS[column]))
    }

    fn help(self, help: Message) -> Self {
        Self { help: Some(help), ..self }
    }
}

/// Reads the corrections file, applies each line to the counted stations and returns the corrections made. Removes
/// the corrected cells from `unreadable`.
pub(crate) fn apply(
    scope: &Scope,
    bytes: &Bytes,
    assembled: &mut Assembled,
    unreadable: &mut Vec<UnreadableCell>,
) -> Result<Vec<Correction>, Error> {
    let mut sheet = Sheet::open(bytes, Shape { delimiter: b',', header_rows: 1 })?;
    let columns = resolve_columns(&sheet)?;
    let mut corrections = Vec::new();
    while let Some(row) = sheet.next_row()? {
        let (place, malformed) = (row.place, row.malformed);
        let cells = columns
            .map(|column| column.map_or_default(|column| String::from_utf8_lossy(row.cell(column)).into_owned()));
        if let Some(malformed) = malformed {
            return Err(sheet.bad_row(place, malformed));
        }
        let correction = apply_row(scope, assembled, unreadable, &cells, place.line);
        corrections.push(correction.map_err(|invalid| to_error(&sheet, place, columns[invalid.column], invalid))?);
    }
    Ok(corrections)
}

/// Turns a rejected correction into an error that points at its cell.
fn to_error(sheet: &Sheet, place: RowPlace, column: Option<usize>, invalid: InvalidCorrection) -> Error {
    let error = Error::new(ErrorKind::Setting, sheet.path(), invalid.message).spot(sheet.spot(place, column));
    match invalid.help {
        Some(help) => error.help(help),
        None => error,
    }
}

/// Finds the position of each of [`COLUMNS`] in the header; a missing or unknown column is an error.
fn resolve_columns(sheet: &Sheet) -> Result<[Option<usize>; 9], Error> {
    let help_text = msg!("expected-columns", columns = COLUMNS[..REQUIRED_COLUMNS].join(", "));
    let mut columns = [None; 9];
    for (column, header) in columns.iter_mut().zip(COLUMNS) {
        *column = sheet.named(header)?;
        if column.is_none() && header != "constituency" {
            return Err(Error::new(ErrorKind::ColumnMissing, sheet.path(), msg!("column-not-found", header))
                .spot(sheet.header_row_spot())
                .help(help_text));
        }
    }
    match (0..sheet.headers().len()).find(|column| !columns.contains(&Some(*column))) {
        Some(unknown) => Err(Error::new(ErrorKind::Setting, sheet.path(), msg!("unknown-column"))
            .spot(sheet.header_spot(unknown))
            .help(help_text)),
        None => Ok(columns),
    }
}

/// Validates one row of the corrections file and applies it to the station's count.
fn apply_row(
    scope: &Scope,
    assembled: &mut Assembled,
    unreadable: &mut Vec<UnreadableCell>,
    cells: &[String; 9],
    line: u64,
) -> Result<Correction, InvalidCorrection> {
    let [date, author, reason, contest, station, figure, old, new, constituency] =
        &cells.each_ref().map(|cell| unescape_cell(cell).to_owned());
    let date: Date = date
        .parse()
        .map_err(|_| InvalidCorrection::at(0, msg!("invalid-date", date)).help(msg!("hint-date-format")))?;
    let parse_text = |column: usize, text: &str| match text {
        text if !text.chars().any(char::is_alphanumeric) => {
            Err(InvalidCorrection::missing(column).help(msg!("hint-author-and-reason")))
        }
        text if text.contains(is_control) => {
            Err(InvalidCorrection::at(column, msg!("field-control-character", column = COLUMNS[column])))
        }
        text => Ok(text.to_owned()),
    };
    let (author, reason) = (parse_text(1, author)?, parse_text(2, reason)?);
    let contest_index = scope.contest(contest).ok_or_else(|| {
        let known = scope.settings.election.contests.iter().map(|contest| contest.id.as_str());
        unknown_name_error(3, &msg!("noun-contest"), contest, known.collect())
    })?;
    // The corrected figures are first preferences, so a recount must have the rankings behind them.
    let is_recounted =
        |(group, own): &(SourceGroup, usize)| matches!(group, SourceGroup::Recount(_)) && *own == contest_index;
    if scope.settings.election.contests[contest_index].ranked_reading().is_some()
        && !assembled.stations.keys().any(is_recounted)
    {
        return Err(InvalidCorrection::at(3, msg!("ranked-not-correctable")).help(msg!("hint-correct-ballots")));
    }
    let (entry, region) = corrected_station(scope, assembled, contest_index, (station, constituency), date)?;
    let options = ballot_options(scope, contest_index, &entry.count.constituency);
    let figure = parse_figure_name(figure, options)?;
    let current = current_figure(entry, &figure, options);
    let place = [scope.contest_id(contest_index), &entry.count.constituency, &entry.count.station].map(Id::clone);
    let name = Some((place, figure.clone()));
    let cell = unreadable.iter().position(|cell| cell.name == name && cell.finding.text("cell") == Some(old));
    let cell = cell.map(|index| unreadable.remove(index));
    let written = cell.is_some().then(|| old.clone());
    let old = if cell.is_some() { current } else { parse_figure(6, old, &figure)? };
    let other_cells = if cell.is_some_and(|cell| !cell.repeats) { current.unwrap_or(0) } else { 0 };
    let new = parse_figure(7, new, &figure)?.map(|new| new.saturating_add(other_cells));
    // If the number of invalid ballots is assumed rather than reported, `old` may be either the assumed figure or
    // empty.
    let is_invalid = figure == Corrected::Account(Account::Invalid);
    let assumed = if is_invalid { unstated::assumed_invalid(scope, contest_index, &entry.count.count) } else { None };
    if old != current && (assumed.is_none() || old != assumed) {
        let describe =
            |figure: Option<u64>| figure.map_or_else(|| msg!("noun-not-reported"), |figure| figure.to_message());
        let message = msg!("correction-old-figure-differs", current = describe(current), old = describe(old));
        return Err(InvalidCorrection::at(6, message).help(msg!("hint-correction-order")));
    }
    if old == new && written.is_none() {
        return Err(InvalidCorrection::at(7, msg!("correction-changes-nothing")));
    }
    let correction = Correction {
        line,
        date,
        author,
        reason,
        contest: scope.contest_id(contest_index).clone(),
        constituency: entry.count.constituency.clone(),
        region,
        station: entry.count.station.clone(),
        figure,
        // Confirming the assumed figure only changes it from unreported to reported.
        old: assumed.filter(|assumed| Some(*assumed) != new).or(current),
        unreadable: written,
        new,
    };
    set_figure(entry, &correction.figure, options, new);
    Ok(correction)
}

/// Returns the figures that a correction of `date` changes, and the station's region. From the day of a repeat voting
/// on, these are the figures of that vote.
fn corrected_station<'a>(
    scope: &Scope,
    assembled: &'a mut Assembled,
    contest: usize,
    (station, constituency): (&str, &str),
    date: Date,
) -> Result<(&'a mut StationEntry, Option<Id>), InvalidCorrection> {
    let (mut counted, mut repeated): (&mut [StationEntry], &mut [StationEntry]) = Default::default();
    for (key, entries) in &mut assembled.stations {
        match *key {
            (SourceGroup::Count, index) if index == contest => counted = entries,
            (SourceGroup::Repeat, index) if index == contest => repeated = entries,
            _ => {}
        }
    }
    let again = if repeated.is_empty() { None } else { find_station(repeated, station, constituency).ok() };
    let first = match find_station(counted, station, constituency) {
        Ok(first) => first,
        Err(error) => {
            let again = match again {
                Some(again) if !station.is_empty() => again,
                _ => return Err(error),
            };
            let region = again.count.region.clone();
            return Ok((again, region));
        }
    };
    let region = first.count.region.clone();
    let annulment = scope.annulment_of(contest, &first.count.station, region.as_ref(), &first.count.constituency);
    let is_later = annulment.and_then(|annulment| annulment.repeat_date).is_some_and(|day| date >= day);
    Ok((if is_later { again.unwrap_or(first) } else { first }, region))
}

/// Builds the error for an unknown name, suggesting the closest `known` name.
fn unknown_name_error(column: usize, what: &Message, name: &str, known: Vec<&str>) -> InvalidCorrection {
    let invalid = InvalidCorrection::at(column, msg!("named-item-not-found", what, name));
    match nearest(name, known) {
        Some(meant) => invalid.help(msg!("hint-did-you-mean", meant)),
        None => invalid,
    }
}

/// Finds the unique counted station with the given name. An empty `station` or `constituency` matches any value.
fn find_station<'a>(
    entries: &'a mut [StationEntry],
    station: &str,
    constituency: &str,
) -> Result<&'a mut StationEntry, InvalidCorrection> {
    // The entries are sorted by constituency and station.
    let (mut matches, mut start) = (Vec::new(), 0);
    while let Some(StationEntry { count: first, .. }) = entries.get(start) {
        let own = &entries[start..]
            [..entries[start..].partition_point(|entry| entry.count.constituency == first.constituency)];
        if constituency.is_empty() || first.constituency.as_str() == constituency {
            let found = start + own.partition_point(|entry| entry.count.station.as_str() < station);
            let is_match = |index: &usize| station.is_empty() || entries[*index].count.station.as_str() == station;
            matches.extend((found..start + own.len()).take(2).filter(is_match));
        }
        start += own.len();
    }
    let mut matches = matches.into_iter();
    Err(match (matches.next(), matches.next()) {
        (Some(only), None) => return Ok(&mut entries[only]),
        (None, _) if constituency.is_empty() => {
            let known = entries.iter().map(|entry| entry.count.station.as_str()).collect();
            unknown_name_error(4, &msg!("noun-counted-station"), station, known)
        }
        (None, _) => InvalidCorrection::at(8, msg!("station-not-in-constituency", station, constituency)),
        _ if station.is_empty() => InvalidCorrection::missing(4).help(msg!("hint-name-station")),
        _ => InvalidCorrection::at(4, msg!("station-ambiguous", station)).help(msg!("hint-add-constituency-column")),
    })
}

/// Returns the options on a constituency's ballot paper.
pub(crate) fn ballot_options<'a>(scope: &'a Scope, contest: usize, constituency: &Id) -> &'a [BallotOption] {
    let settings = &scope.settings.contests[contest];
    if settings.constituencies == Constituencies::AsFound {
        return &settings.shared;
    }
    let listed = scope.settings.election.contests[contest].constituency(constituency);
    listed.map_or(&settings.shared, |constituency| &constituency.options)
}

/// Parses a `results.csv` column header as the account or option to correct.
fn parse_figure_name(name: &str, options: &[BallotOption]) -> Result<Corrected, InvalidCorrection> {
    if let Some(account) = Account::from_name(name) {
        return Ok(Corrected::Account(account));
    }
    let option = |id: &str| options.iter().find(|option| option.id.as_str() == id).map(|option| option.id.clone());
    let suffixed_id = name.strip_suffix(" (option)").filter(|id| Account::from_name(id).is_some());
    option(name)
        .or_else(|| option(suffixed_id?))
        .or_else(|| find_option_by_name(name, options))
        .map(Corrected::Option)
        .ok_or_else(|| {
            let options = options.iter().map(|option| option.id.as_str());
            unknown_name_error(
                5,
                &msg!("noun-option-or-account"),
                name,
                options.chain(Account::ALL.map(Account::name)).collect(),
            )
        })
}

/// Returns the option with the given name in any language, if there is exactly one.
fn find_option_by_name(name: &str, options: &[BallotOption]) -> Option<Id> {
    let matches =
        options.iter().filter(|option| Language::ALL.iter().any(|language| option.name.get(*language) == name));
    single(matches).map(|option| option.id.clone())
}

fn parse_figure(column: usize, cell: &str, figure: &Corrected) -> Result<Option<u64>, InvalidCorrection> {
    match (cell, figure) {
        ("", Corrected::Account(_)) => Ok(None),
        ("", Corrected::Option(_)) => Err(InvalidCorrection::at(column, msg!("votes-empty"))),
        _ => saylau_sources::values::figure(cell)
            .map(Some)
            .ok_or_else(|| InvalidCorrection::at(column, msg!("cell-not-integer", cell))),
    }
}

fn option_index(options: &[BallotOption], id: &Id) -> Option<usize> {
    options.iter().position(|option| option.id == *id)
}

fn current_figure(entry: &StationEntry, figure: &Corrected, options: &[BallotOption]) -> Option<u64> {
    let count = &entry.count.count;
    match figure {
        Corrected::Option(id) => count.votes.get(option_index(options, id)?).copied(),
        Corrected::Account(account) => count.account(*account),
    }
}

fn set_figure(entry: &mut StationEntry, figure: &Corrected, options: &[BallotOption], new: Option<u64>) {
    let count = &mut entry.count.count;
    match (figure, new) {
        (Corrected::Option(id), Some(new)) => {
            if let Some(votes) = option_index(options, id).and_then(|place| count.votes.get_mut(place)) {
                *votes = new;
            }
        }
        (Corrected::Account(account), Some(sum)) => {
            count.accounts.insert(*account, unstated::station_figure(sum));
        }
        (Corrected::Account(account), None) => {
            count.accounts.remove(account);
        }
        (Corrected::Option(_), None) => {}
    }
}
