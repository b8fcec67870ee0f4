//! Applies an election's corrections: an append-only CSV file whose lines change figures, in order.
//!
//! Each line states the old figure. If that does not match, somebody is mistaken about the files and nothing is counted
//! until it is resolved, so a mistake here is always an error, never a finding.

use std::collections::BTreeSet;

use saylau_tally::correction::{Corrected, Correction};
use saylau_tally::count::Account;
use saylau_tally::election::BallotOption;
use saylau_tally::message::{Message, ToMessage, say};
use saylau_tally::text::{Id, Language};

use crate::assemble::{Assembled, SourceGroup, StationEntry};
use crate::scope::Scope;
use crate::unstated;
use saylau_definition::Constituencies;
use saylau_sheets::error::{Error, ErrorKind};
use saylau_sheets::folder::Bytes;
use saylau_sheets::nearest::nearest;
use saylau_sheets::sheet::{RowPlace, Shape, Sheet, whole_number};

/// The headers of the corrections file. The last column is optional.
const COLUMNS: [&str; 9] = ["date", "author", "reason", "contest", "station", "figure", "old", "new", "constituency"];

/// How many of [`COLUMNS`] every corrections file must have.
const REQUIRED_COLUMNS: usize = 8;

/// Why a correction is rejected: a message, and the index in [`COLUMNS`] of the offending column.
struct InvalidCorrection {
    column: usize,
    message: Message,
    help: Option<Message>,
}

impl InvalidCorrection {
    fn at(column: usize, message: Message) -> Self {
        Self { column, message, help: None }
    }

    fn help(self, help: Message) -> Self {
        Self { help: Some(help), ..self }
    }
}

/// Reads the corrections file, applies each line to the counted stations and returns the corrections made.
pub(crate) fn apply(scope: &Scope, bytes: &Bytes, assembled: &mut Assembled) -> Result<Vec<Correction>, Error> {
    let mut sheet = Sheet::open(bytes, Shape { delimiter: b',', header_rows: 1 })?;
    let columns = columns(&sheet)?;
    let mut made = Vec::new();
    while let Some(row) = sheet.next_row()? {
        let (place, malformed) = (row.place, row.malformed);
        let cell = |column: Option<usize>| column.map(|column| String::from_utf8_lossy(row.cell(column)).into_owned());
        let cells = columns.map(|column| cell(column).unwrap_or_default());
        if let Some(malformed) = malformed {
            return Err(sheet.bad_row(place, malformed));
        }
        let line = place.line;
        let correction = correct(scope, assembled, &cells, line);
        made.push(correction.map_err(|wrong| to_error(&sheet, place, columns[wrong.column], wrong))?);
    }
    Ok(made)
}

/// Turns a rejected correction into an error that points at its cell.
fn to_error(sheet: &Sheet, place: RowPlace, column: Option<usize>, wrong: InvalidCorrection) -> Error {
    let error = Error::new(ErrorKind::Setting, sheet.path(), wrong.message).spot(sheet.spot(place, column));
    match wrong.help {
        Some(help) => error.help(help),
        None => error,
    }
}

/// Finds the position of each of [`COLUMNS`] in the header; a missing or unknown column is an error.
fn columns(sheet: &Sheet) -> Result<[Option<usize>; 9], Error> {
    let known = say!("the columns are {}, and if need be constituency", COLUMNS[..REQUIRED_COLUMNS].join(", "));
    let mut columns = [None; 9];
    for (column, header) in columns.iter_mut().zip(COLUMNS) {
        *column = sheet.named(header)?;
        if column.is_none() && header != "constituency" {
            return Err(Error::new(ErrorKind::ColumnMissing, sheet.path(), say!("there is no column `{header}`"))
                .spot(sheet.header_row_spot())
                .help(known));
        }
    }
    let taken: BTreeSet<usize> = columns.iter().copied().flatten().collect();
    match (0..sheet.headers().len()).find(|column| !taken.contains(column)) {
        Some(strange) => Err(Error::new(ErrorKind::Setting, sheet.path(), say!("this column has no meaning here"))
            .spot(sheet.header_spot(strange))
            .help(known)),
        None => Ok(columns),
    }
}

/// Validates one row of the corrections file and applies it to the station's count.
fn correct(
    scope: &Scope,
    assembled: &mut Assembled,
    cells: &[String; 9],
    line: u64,
) -> Result<Correction, InvalidCorrection> {
    let [date, author, reason, contest, station, figure, old, new, constituency] = cells;
    let date = date
        .parse()
        .map_err(|_| InvalidCorrection::at(0, say!("`{date}` is no day")).help(say!("write it as 2004-09-25")))?;
    let said = |column: usize, text: &str| match text {
        text if !text.chars().any(char::is_alphanumeric) => {
            Err(InvalidCorrection::at(column, say!("the {} is missing", COLUMNS[column]))
                .help(say!("a correction says who made it, and why")))
        }
        text if text.contains(char::is_control) => Err(InvalidCorrection::at(
            column,
            say!("the {} holds a control character, such as a line break", COLUMNS[column]),
        )),
        text => Ok(text.to_owned()),
    };
    let (author, reason) = (said(1, author)?, said(2, reason)?);
    let number = scope.contest(contest).ok_or_else(|| {
        let known = scope.settings.election.contests.iter().map(|contest| contest.id.as_str());
        unknown(3, &say!("contest"), contest, known.collect())
    })?;
    if scope.settings.election.contests[number].ranked_reading().is_some() {
        return Err(InvalidCorrection::at(
            3,
            say!("a ranked count rests on the ballots, and no figure of it can be corrected"),
        )
        .help(say!("correct the ballots, and certify again with `replaces` in election.toml")));
    }
    let entries = assembled.stations.get_mut(&(SourceGroup::Count, number));
    let entry = find_station(entries.map(Vec::as_mut_slice).unwrap_or_default(), station, constituency)?;
    let options = options(scope, number, &entry.count.constituency);
    let figure = parse_figure_name(figure, options)?;
    let (old, new) = (figure_cell(6, old, &figure)?, figure_cell(7, new, &figure)?);
    let stands = current_figure(entry, &figure, options);
    // If unreported invalid ballots get an assumed figure, `old` may be either that figure or empty.
    let is_invalid = figure == Corrected::Account(Account::Invalid);
    let taken = unstated::assumed_invalid(scope, number, &entry.count.count).filter(|_| is_invalid);
    if old != stands && (taken.is_none() || old != taken) {
        let said = |figure: Option<u64>| figure.map_or_else(|| say!("not reported"), |figure| figure.to_message());
        let message = say!("the figure is {}, and this line says it was {}", said(stands), said(old));
        return Err(InvalidCorrection::at(6, message).help(say!(
            "corrections are made in the order of their lines: state the figure that the line before left"
        )));
    }
    if old == new {
        return Err(InvalidCorrection::at(7, say!("this corrects nothing: the new figure is the old one")));
    }
    let correction = Correction {
        line,
        date,
        author,
        reason,
        contest: scope.contest_id(number).clone(),
        constituency: entry.count.constituency.clone(),
        region: entry.count.region.clone(),
        station: entry.count.station.clone(),
        figure,
        // Confirming the assumed figure only changes it from unreported to reported.
        old: taken.filter(|_| taken != new).or(stands),
        new,
    };
    set_figure(entry, &correction.figure, options, new);
    Ok(correction)
}

/// Rejects an unknown name, suggesting the closest of the `known` ones.
fn unknown(column: usize, what: &Message, name: &str, known: Vec<&str>) -> InvalidCorrection {
    let wrong = InvalidCorrection::at(column, say!("there is no {what} `{name}`"));
    match nearest(name, known) {
        Some(meant) => wrong.help(say!("did you mean `{meant}`?")),
        None => wrong,
    }
}

/// Finds the one counted station with this name; an empty `station` or `constituency` matches any.
fn find_station<'a>(
    entries: &'a mut [StationEntry],
    station: &str,
    constituency: &str,
) -> Result<&'a mut StationEntry, InvalidCorrection> {
    let fits = |entry: &StationEntry| {
        let in_constituency = constituency.is_empty() || entry.count.constituency.as_str() == constituency;
        (station.is_empty() || entry.count.station.as_str() == station) && in_constituency
    };
    match entries.iter().filter(|entry| fits(entry)).count() {
        1 => {}
        0 if constituency.is_empty() => {
            let known = entries.iter().map(|entry| entry.count.station.as_str()).collect();
            return Err(unknown(4, &say!("counted station"), station, known));
        }
        0 => {
            return Err(InvalidCorrection::at(
                8,
                say!("no station `{station}` is counted in constituency `{constituency}`"),
            ));
        }
        _ if station.is_empty() => {
            return Err(InvalidCorrection::at(4, say!("the {} is missing", COLUMNS[4])).help(say!("name the station in the column `station`; for the total of a constituency, add the column `constituency`")));
        }
        _ => {
            return Err(InvalidCorrection::at(4, say!("several constituencies have a station `{station}`"))
                .help(say!("add the column `constituency`")));
        }
    }
    entries
        .iter_mut()
        .find(|entry| fits(entry))
        .ok_or_else(|| InvalidCorrection::at(4, say!("there is no such station")))
}

/// The ballot paper of a constituency.
fn options<'a>(scope: &'a Scope, contest: usize, constituency: &Id) -> &'a [BallotOption] {
    let settings = &scope.settings.contests[contest];
    if settings.constituencies == Constituencies::AsFound {
        return &settings.shared;
    }
    let of = scope.settings.election.contests[contest].constituency(constituency);
    of.map_or(&settings.shared, |constituency| &constituency.options)
}

/// Parses a `results.csv` column header as the account or option to correct.
fn parse_figure_name(name: &str, options: &[BallotOption]) -> Result<Corrected, InvalidCorrection> {
    if let Some(account) = Account::from_name(name) {
        return Ok(Corrected::Account(account));
    }
    let option = |id: &str| options.iter().find(|option| option.id.as_str() == id).map(|option| option.id.clone());
    let of_account = name.strip_suffix(" (option)").filter(|id| Account::from_name(id).is_some());
    option(name).or_else(|| option(of_account?)).or_else(|| called(name, options)).map(Corrected::Option).ok_or_else(
        || {
            let options = options.iter().map(|option| option.id.as_str());
            unknown(5, &say!("option or account"), name, options.chain(Account::ALL.map(Account::name)).collect())
        },
    )
}

/// The one option that has this name in any language.
fn called(name: &str, options: &[BallotOption]) -> Option<Id> {
    let mut named =
        options.iter().filter(|option| Language::ALL.iter().any(|language| option.name.get(*language) == name));
    named.next().filter(|_| named.next().is_none()).map(|option| option.id.clone())
}

fn figure_cell(column: usize, cell: &str, figure: &Corrected) -> Result<Option<u64>, InvalidCorrection> {
    match (cell, figure) {
        ("", Corrected::Account(_)) => Ok(None),
        ("", Corrected::Option(_)) => Err(InvalidCorrection::at(column, say!("votes are a number"))),
        _ => whole_number(cell.as_bytes())
            .map(Some)
            .ok_or_else(|| InvalidCorrection::at(column, say!("`{cell}` is no whole number"))),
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
            count.accounts.insert(*account, saylau_tally::count::Figure { sum, stations: 1 });
        }
        (Corrected::Account(account), None) => {
            count.accounts.remove(account);
        }
        (Corrected::Option(_), None) => {}
    }
}
