//! Reads the wide layout: one row per station, one column per figure.

use std::collections::BTreeMap;
use std::sync::Arc;

use saylau_i18n::message::say;
use saylau_tally::count::Account;
use saylau_tally::finding::Code;
use saylau_tally::mapping::{Mapping, Meaning};
use saylau_tally::text::Id;
use toml::Spanned;

use crate::readers::long::resolve_columns;
use crate::readers::option_columns::{OptionColumns, option_columns};
use crate::readers::selection::Selection;
use crate::readers::source_rows::{Origin, Protocol, SourceRows, is_placeholder, malformed, not_a_number};
use crate::readers::unused::UnusedTracker;
use crate::readers::versions::Versions;
use crate::readers::{mapping, stated_total};
use crate::scope::{Locator, Scope};
use saylau_manifest::{Layout, SourceSettings, WideLayout};
use saylau_sources::column_name::ColumnName;
use saylau_sources::error::Error;
use saylau_sources::reason::Reason;
use saylau_sources::sheet::{Row, Sheet};

/// The resolved location, option, account and version columns of a wide table.
pub(crate) struct WideColumns<'a> {
    locator: Locator,
    /// The option columns of each ballot paper, by contest. `None` if the file lacks a column for one of the contest's
    /// options.
    options: Vec<Option<Vec<OptionColumns>>>,
    accounts: Vec<(Account, Vec<usize>)>,
    versions: Versions<'a>,
    empty_is_zero: bool,
}

impl<'a> WideColumns<'a> {
    /// Resolves a wide layout's columns against a sheet's header.
    pub(crate) fn new(
        scope: &Scope,
        source: &'a SourceSettings,
        layout: &WideLayout,
        sheet: &Sheet,
    ) -> Result<Self, Error> {
        let locator = Locator::new(source, sheet, scope.file)?;
        let columns = Self {
            options: option_columns(scope, source, layout.options.as_ref(), &locator, sheet)?,
            accounts: account_columns(scope, layout.accounts.as_ref(), sheet)?,
            versions: Versions::new(scope, source, sheet)?,
            locator,
            empty_is_zero: layout.empty_is_zero,
        };
        reject_ambiguous_columns(scope, source, &columns, sheet)?;
        Ok(columns)
    }

    /// Builds the column mapping that the result reports.
    pub(crate) fn mapping(&self, scope: &Scope, source: &SourceSettings, sheet: &Sheet) -> Mapping {
        let mut mapping = mapping::new(scope, source, sheet, &self.locator);
        mapping::add_columns(&mut mapping, sheet, Meaning::Version, self.versions.column());
        for (contest, papers) in self.options.iter().enumerate() {
            mapping::add_options(&mut mapping, scope, sheet, contest, papers.as_deref().unwrap_or_default());
        }
        for (account, columns) in &self.accounts {
            mapping.accounts.insert(*account, columns.iter().map(|column| sheet.mapped(*column)).collect());
        }
        mapping
    }

    /// Returns the index of the first column of the station's name.
    pub(crate) fn station_column(&self) -> Option<usize> {
        self.locator.station_column()
    }

    /// Returns the first column of an account, if it has any.
    pub(crate) fn account(&self, account: Account) -> Option<usize> {
        let (_, columns) = self.accounts.iter().find(|(other, _)| *other == account)?;
        columns.first().copied()
    }

    /// Returns `true` if rows may contain figures of this contest.
    pub(crate) fn may_contain_contest(&self, contest: Option<usize>) -> bool {
        self.locator.fixed_contest().is_none_or(|only| contest == Some(only))
    }

    /// Returns the contest and its option columns, if all rows share one ballot paper and there is no version column.
    pub(crate) fn single_paper(&self) -> Option<(usize, &[usize])> {
        let contest = self.locator.fixed_contest().filter(|_| self.versions.column().is_none())?;
        match self.options.get(contest)?.as_deref()? {
            [only] if only.off_paper.is_empty() && only.missing.is_none() => Some((contest, &only.on_paper)),
            _ => None,
        }
    }

    /// Returns the indices of all columns that are read.
    pub(crate) fn used(&self) -> Vec<usize> {
        let ballots = || self.options.iter().flatten().flatten();
        let on = ballots().flat_map(|ballot| ballot.on_paper.iter().copied());
        let off = ballots().flat_map(|ballot| ballot.off_paper.iter().map(|(column, _)| *column));
        let accounts = self.accounts.iter().flat_map(|(_, columns)| columns.iter().copied());
        self.locator.columns().into_iter().chain(self.versions.column()).chain(on).chain(off).chain(accounts).collect()
    }
}

/// Reads one protocol from each row of a wide sheet into `reading`.
pub(crate) fn read(
    scope: &Scope,
    source: &SourceSettings,
    sheet: &mut Sheet,
    reading: &mut SourceRows,
) -> Result<(), Error> {
    let Layout::Wide(layout) = &source.layout else {
        return Err(Error::internal("expected a source with the wide layout"));
    };
    let columns = WideColumns::new(scope, source, layout, sheet)?;
    let selection = Selection::new(scope, source, sheet, reading)?;
    let only = selection.conditions(sheet);
    reading.mapping = Some(Arc::new(Mapping { only, ..columns.mapping(scope, source, sheet) }));
    let not_votes = resolve_columns(scope, sheet, &source.not_votes)?;
    let used: Vec<usize> = selection.columns().chain(columns.used()).chain(not_votes).collect();
    let mut unused = UnusedTracker::new(sheet, &used);
    let mut name = String::new();
    let mut rejected = Vec::new();
    while let Some(row) = sheet.next_row()? {
        if !selection.select(&row, reading) {
            continue;
        }
        reading.rows += 1;
        unused.observe(&row);
        let mut contest = None;
        name.clear();
        let origin = reading.origin(row.place);
        match parse_protocol(scope, &columns, origin, &row, &mut contest, &mut name) {
            Ok(protocol) => {
                unused.assess_protocol(&row, &protocol);
                reading.protocols.push(protocol);
            }
            Err(reason) => rejected.push((row.place, contest, (!name.is_empty()).then(|| name.clone()), reason)),
        }
    }
    reading.unused = Some(unused.columns(sheet));
    if rejected.is_empty() && reading.selected.is_none() {
        let rows = sheet.passed_over().map(|row| (row.place, row));
        stated_total::compare(scope, &columns, rows, |location, column| sheet.place(location, Some(column)), reading);
    }
    for (place, contest, station, reason) in rejected {
        reading.reject(scope, sheet, place, (contest, station.as_deref()), &reason);
    }
    Ok(())
}

pub(super) fn account_columns(
    scope: &Scope,
    accounts: Option<&BTreeMap<Account, Vec<Spanned<ColumnName>>>>,
    sheet: &Sheet,
) -> Result<Vec<(Account, Vec<usize>)>, Error> {
    let mut found = Vec::new();
    match accounts {
        Some(accounts) => {
            for (account, names) in accounts {
                let mut columns = Vec::new();
                for name in names {
                    let column = sheet.column(name, scope.file)?;
                    if columns.contains(&column) {
                        let message = say!("the column {} appears twice in the sum", name.get_ref());
                        return Err(scope.file.complain(name.span(), message));
                    }
                    columns.push(column);
                }
                found.push((*account, columns));
            }
        }
        None => {
            for account in Account::ALL {
                if let Some(column) = sheet.named(account.name())? {
                    found.push((account, vec![column]));
                }
            }
        }
    }
    Ok(found)
}

/// Returns an error if a column is mapped both to an option and to a ballot account.
fn reject_ambiguous_columns(
    scope: &Scope,
    source: &SourceSettings,
    columns: &WideColumns,
    sheet: &Sheet,
) -> Result<(), Error> {
    let votes = columns.options.iter().flatten().flatten().flat_map(|ballot| &ballot.on_paper);
    let accounts: Vec<usize> = columns.accounts.iter().flat_map(|(_, columns)| columns.clone()).collect();
    match votes.copied().find(|column| accounts.contains(column)) {
        Some(column) => {
            let message =
                say!("the column `{}` is assigned to both an option and an account", sheet.column_name(column));
            Err(scope.file.complain(source.columns_at.clone(), message))
        }
        None => Ok(()),
    }
}

/// Parses a row as a protocol, or returns the reason to reject it. `contest` and `name` are updated as far as possible,
/// even on failure.
pub(crate) fn parse_protocol(
    scope: &Scope,
    columns: &WideColumns,
    origin: Origin,
    row: &Row,
    contest: &mut Option<usize>,
    name: &mut String,
) -> Result<Protocol, Reason> {
    if let Some(reason) = malformed(row) {
        return Err(reason);
    }
    let contest_index = columns.locator.contest(scope, row)?;
    *contest = Some(contest_index);
    columns.locator.station_name(row, name)?;
    let Some(ballots) = &columns.options[contest_index] else {
        return Err(Reason::new(Code::ContestUnknown).text("contest", scope.contest_id(contest_index).as_str()));
    };
    let located = columns.locator.locate(scope, contest_index, name, row)?;
    let (version, accounts) = (columns.versions.read_version(row)?, parse_accounts(&columns.accounts, row)?);
    let ballot = &ballots[located.ballot];
    if is_placeholder(ballot.on_paper.iter().any(|column| !row.cell(*column).is_empty()), &accounts) {
        return Err(Reason::new(Code::ProtocolWithoutFigures).text("station", &*name));
    }
    let votes = parse_votes(ballot, columns.empty_is_zero, &located.constituency, row)?;
    Ok(Protocol { origin, extra_rows: Vec::new(), located, version, votes, accounts })
}

fn parse_votes(columns: &OptionColumns, empty_is_zero: bool, constituency: &Id, row: &Row) -> Result<Vec<u64>, Reason> {
    columns.require_complete()?;
    for (column, option) in &columns.off_paper {
        let cell = row.cell(*column);
        if !cell.is_empty() && parse_number(row, *column, cell)? > 0 {
            let reason = Reason::at(Code::OptionNotOnBallot, *column).option("option", option.clone());
            return Err(reason.text("constituency", constituency.as_str()));
        }
    }
    let mut votes = Vec::with_capacity(columns.on_paper.len());
    for &column in &columns.on_paper {
        let cell = row.cell(column);
        votes.push(match cell {
            b"" if empty_is_zero => 0,
            b"" => return Err(Reason::at(Code::CellEmpty, column)),
            _ => parse_number(row, column, cell)?,
        });
    }
    Ok(votes)
}

/// Parses a row's ballot accounts. An account summed from several columns is reported only if all are filled.
pub(super) fn parse_accounts(columns: &[(Account, Vec<usize>)], row: &Row) -> Result<Vec<(Account, u64)>, Reason> {
    let mut accounts = Vec::with_capacity(columns.len());
    for (account, columns) in columns {
        let (mut sum, mut complete) = (0_u64, true);
        for &column in columns {
            let cell = row.cell(column);
            if cell.is_empty() {
                complete = false;
                continue;
            }
            sum = sum.checked_add(parse_number(row, column, cell)?).ok_or_else(|| not_a_number(column, cell))?;
        }
        if complete {
            accounts.push((*account, sum));
        }
    }
    Ok(accounts)
}

pub(super) fn parse_number(row: &Row, column: usize, cell: &[u8]) -> Result<u64, Reason> {
    row.whole_number(cell).ok_or_else(|| not_a_number(column, cell))
}
