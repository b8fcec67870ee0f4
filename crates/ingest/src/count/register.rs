//! Reads the register of polling stations, with each one's region, constituencies and registered voters.

use std::collections::HashMap;

use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_manifest::{Constituencies, ForContests, RegisterSettings};
use saylau_sources::error::{Error, ErrorKind};
use saylau_sources::folder::Bytes;
use saylau_sources::row_rules::Numbers;
use saylau_sources::sheet::{Row, Shape, Sheet, Skipped, text};
use saylau_tally::count::Account;
use saylau_tally::mapping::{Layout, Mapping, Meaning};
use saylau_tally::text::Id;

use super::readers::mapping;
use super::scope::Scope;

/// The register of polling stations, indexed by name.
pub(crate) struct Register {
    /// The path of the register file, relative to the election folder.
    pub path: String,
    /// The stations in the order of the file.
    pub stations: Vec<RegisteredStation>,
    index: HashMap<Id, usize>,
}

/// A station listed in the register.
pub(crate) struct RegisteredStation {
    /// The station's identifier.
    pub station: Id,
    /// The station's region, if specified.
    pub region: Option<Id>,
    /// The station's constituency in each contest, if specified.
    pub constituencies: Vec<Option<Id>>,
    /// The number of registered voters, if specified.
    pub on_list: Option<u64>,
    /// The station's line and column in the register file.
    pub place: (u64, Option<u64>),
}

impl Register {
    /// Looks up a station by name.
    pub(crate) fn station(&self, name: &str) -> Option<&RegisteredStation> {
        self.index.get(name).map(|&index| &self.stations[index])
    }
}

/// The columns of the register.
struct RegisterColumns {
    station: Vec<usize>,
    region: Option<usize>,
    /// The constituency column of each contest.
    constituencies: Vec<Option<usize>>,
    on_list: Option<usize>,
}

impl RegisterColumns {
    /// Builds the column mapping that the result reports.
    fn mapping(&self, scope: &Scope, settings: &RegisterSettings, sheet: &Sheet) -> Mapping {
        let mut mapping = Mapping::new(Layout::Register);
        mapping::add_columns(&mut mapping, sheet, Meaning::Station, self.station.iter().copied());
        mapping::add_columns(&mut mapping, sheet, Meaning::Region, self.region);
        let by_contest = self.constituencies.iter().enumerate().filter_map(|(index, column)| Some((index, (*column)?)));
        match settings.constituency {
            None => {}
            Some(ForContests::All(_)) => {
                let column = by_contest.map(|(_, column)| column).next();
                mapping::add_columns(&mut mapping, sheet, Meaning::Constituency, column);
            }
            Some(ForContests::Each(_)) => {
                let each = by_contest.map(|(index, column)| (scope.contest_id(index).clone(), sheet.mapped(column)));
                mapping.constituencies = each.collect();
            }
        }
        mapping.accounts = self.on_list.iter().map(|column| (Account::OnList, vec![sheet.mapped(*column)])).collect();
        mapping
    }
}

/// An error in a row of the register, with the offending column.
///
/// The count is validated against the register, so an invalid row is a fatal error rather than a finding.
struct InvalidRow {
    column: Option<usize>,
    message: Message,
}

impl InvalidRow {
    fn at(column: usize, message: Message) -> Self {
        Self { column: Some(column), message }
    }
}

/// The parsed register, with its skipped rows and column mapping.
pub(crate) struct LoadedRegister {
    /// The register.
    pub register: Register,
    /// The skipped rows.
    pub skipped: Skipped,
    /// The column mapping that was used.
    pub mapping: Mapping,
}

/// Parses the register file; any invalid or duplicate station is an error.
pub(crate) fn read(scope: &Scope, settings: &RegisterSettings, bytes: &Bytes) -> Result<LoadedRegister, Error> {
    let shape = Shape { delimiter: settings.opening.delimiter, header_rows: settings.header_rows };
    let mut sheet = Sheet::open_with_rules(bytes, shape, &settings.rules, scope.file)?;
    let columns = resolve_columns(scope, settings, &sheet)?;
    let mapping = columns.mapping(scope, settings, &sheet);
    let lines = sheet.lines();
    let (stations, index) = (Vec::with_capacity(lines), HashMap::with_capacity(lines));
    let mut register = Register { path: sheet.path().to_owned(), stations, index };
    let mut name = String::new();
    while let Some(row) = sheet.next_row()? {
        let place = row.place;
        let previous_region = register.stations.last().and_then(|previous| previous.region.clone());
        let parsed = parse_station_name(&columns, &row, &mut name).and_then(|()| match register.station(&name) {
            Some(first) => {
                Err(InvalidRow::at(columns.station[0], msg!("station-already-listed", name, line = first.place.0)))
            }
            None => parse_station(scope, &columns, &row, &name, previous_region.as_ref()),
        });
        let registered = parsed.map_err(|invalid| {
            Error::new(ErrorKind::Register, sheet.path(), invalid.message).spot(sheet.spot(place, invalid.column))
        })?;
        register.index.insert(registered.station.clone(), register.stations.len());
        let place = sheet.line_and_column(place, columns.station.first().copied());
        register.stations.push(RegisteredStation { place, ..registered });
    }
    Ok(LoadedRegister { register, skipped: sheet.skipped(), mapping })
}

fn resolve_columns(scope: &Scope, settings: &RegisterSettings, sheet: &Sheet) -> Result<RegisterColumns, Error> {
    let contests = &scope.settings.contests;
    let column = |name| sheet.column(name, scope.file);
    let mut constituencies = vec![None; contests.len()];
    match &settings.constituency {
        None => {}
        Some(ForContests::All(name)) => {
            let position = column(name)?;
            for (contest, settings) in contests.iter().enumerate() {
                constituencies[contest] = (settings.constituencies != Constituencies::Nation).then_some(position);
            }
        }
        Some(ForContests::Each(each)) => {
            for (contest, name) in each {
                if let Some(contest) = scope.contest(contest.get_ref()) {
                    constituencies[contest] = Some(column(name)?);
                }
            }
        }
    }
    Ok(RegisterColumns {
        station: settings.station.iter().map(column).collect::<Result<_, _>>()?,
        region: settings.region.as_ref().map(column).transpose()?,
        constituencies,
        on_list: settings.on_list.as_ref().map(column).transpose()?,
    })
}

/// Reads the name of the station into `name`. Fails if the row is malformed.
fn parse_station_name(columns: &RegisterColumns, row: &Row, name: &mut String) -> Result<(), InvalidRow> {
    if let Some(malformed) = row.malformed {
        return Err(InvalidRow { column: None, message: malformed.to_message() });
    }
    name.clear();
    for (index, &column) in columns.station.iter().enumerate() {
        if row.cell(column).is_empty() {
            return Err(InvalidRow::at(column, msg!("station-name-missing")));
        }
        if index > 0 {
            name.push('/');
        }
        name.push_str(text(row.cell(column)));
    }
    Ok(())
}

fn parse_station(
    scope: &Scope,
    columns: &RegisterColumns,
    row: &Row,
    name: &str,
    previous_region: Option<&Id>,
) -> Result<RegisteredStation, InvalidRow> {
    let station = Id::new(name).map_err(|error| InvalidRow::at(columns.station[0], error.to_message()))?;
    let constituencies = columns.constituencies.iter().enumerate();
    let constituencies = constituencies
        .map(|(contest, column)| column.map_or(Ok(None), |column| parse_constituency(scope, contest, column, row)))
        .collect::<Result<_, _>>()?;
    Ok(RegisteredStation {
        station,
        region: parse_region(scope, columns, row, previous_region)?,
        constituencies,
        on_list: parse_voters(columns, row)?,
        place: (0, None),
    })
}

/// Parses a row's region. `previous` is the previous row's region, which is reused if it is the same.
fn parse_region(
    scope: &Scope,
    columns: &RegisterColumns,
    row: &Row,
    previous: Option<&Id>,
) -> Result<Option<Id>, InvalidRow> {
    let Some(column) = columns.region else { return Ok(None) };
    let name = text(row.cell(column));
    if name.is_empty() {
        return Ok(None);
    }
    if let Some(previous) = previous.filter(|previous| previous.as_str() == name) {
        return Ok(Some(previous.clone()));
    }
    if !scope.is_known_region(name) {
        return Err(InvalidRow::at(column, msg!("region-not-found", name)));
    }
    Id::new(name).map(Some).map_err(|error| InvalidRow::at(column, error.to_message()))
}

fn parse_constituency(scope: &Scope, contest: usize, column: usize, row: &Row) -> Result<Option<Id>, InvalidRow> {
    let name = text(row.cell(column));
    if name.is_empty() {
        return Ok(None);
    }
    match scope.constituency(contest, name) {
        Some((id, _)) => Ok(Some(id)),
        // The register still lists constituencies decided in the first round, which the second round lacks.
        None if scope.settings.contests[contest].second_round => Ok(None),
        None if let Some(id) = scope.settings.contests[contest].awaited.get(name) => Ok(Some(id.clone())),
        None => {
            let contest = scope.contest_id(contest);
            Err(InvalidRow::at(column, msg!("constituency-not-in-contest", name, contest)))
        }
    }
}

fn parse_voters(columns: &RegisterColumns, row: &Row) -> Result<Option<u64>, InvalidRow> {
    let Some(column) = columns.on_list else { return Ok(None) };
    let cell = row.cell(column);
    if cell.is_empty() {
        return Ok(None);
    }
    let invalid = || {
        let setting = Numbers::setting_for(cell).map(|setting| msg!("hint-number-format", setting));
        InvalidRow::at(column, msg!("figure-not-integer", cell = text(cell), hint = setting.unwrap_or_default()))
    };
    row.whole_number(cell).map(Some).ok_or_else(invalid)
}
