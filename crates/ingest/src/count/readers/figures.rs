//! Finds and parses figures that are the sum of one or more columns.

use std::collections::BTreeMap;

use saylau_i18n::message::msg;
use saylau_sources::column_name::ColumnName;
use saylau_sources::error::Error;
use saylau_sources::reason::Reason;
use saylau_sources::sheet::{Row, Sheet};
use saylau_tally::count::Account;
use saylau_tally::finding::Code;
use toml::Spanned;

use super::source_rows::not_a_number;
use crate::count::scope::Scope;

/// What an empty cell means for the figure that it is part of.
#[derive(Clone, Copy)]
pub(crate) enum EmptyCell {
    Zero,
    Unreported,
    Rejected,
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
            return Err(scope.file.error_at(name.span(), msg!("column-listed-twice", name = name.get_ref())));
        }
        positions.push(position);
    }
    Ok(positions)
}

/// Resolves the columns of each account. If none are `listed`, columns named like accounts are used.
pub(crate) fn account_columns(
    scope: &Scope,
    listed: Option<&BTreeMap<Account, Vec<Spanned<ColumnName>>>>,
    sheet: &Sheet,
) -> Result<Vec<(Account, Vec<usize>)>, Error> {
    let mut found = Vec::new();
    for account in Account::ALL {
        let columns = match listed {
            Some(listed) => listed.get(&account).map(|names| resolve_columns(scope, sheet, names)).transpose()?,
            None => sheet.named(account.name())?.map(|column| vec![column]),
        };
        found.extend(columns.map(|columns| (account, columns)));
    }
    Ok(found)
}

/// Sums a row's cells in `columns`. Returns `None` if the figure is unreported.
#[inline]
pub(crate) fn sum(row: &Row, columns: &[usize], empty: EmptyCell) -> Result<Option<u64>, Reason> {
    let (mut sum, mut is_reported) = (0_u64, true);
    for &column in columns {
        match (row.cell(column), empty) {
            (b"", EmptyCell::Zero) => {}
            (b"", EmptyCell::Unreported) => is_reported = false,
            (b"", EmptyCell::Rejected) => return Err(Reason::at(Code::CellEmpty, column)),
            (cell, _) => {
                let number = row.whole_number(cell).and_then(|number| sum.checked_add(number));
                sum = number.ok_or_else(|| not_a_number(column, cell))?;
            }
        }
    }
    Ok(is_reported.then_some(sum))
}

/// Parses the accounts that a row reports.
pub(crate) fn parse_accounts(columns: &[(Account, Vec<usize>)], row: &Row) -> Result<Vec<(Account, u64)>, Reason> {
    let mut accounts = Vec::with_capacity(columns.len());
    for (account, columns) in columns {
        accounts.extend(sum(row, columns, EmptyCell::Unreported)?.map(|number| (*account, number)));
    }
    Ok(accounts)
}
