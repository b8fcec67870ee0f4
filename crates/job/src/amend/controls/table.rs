//! Reads a table of control figures.

use saylau_i18n::message::{Message, msg};
use saylau_ingest::import::{ImportError, Role, words};
use saylau_tally::count::Account;

use super::ControlRow;
use crate::names::visible;
use crate::options::request::{FIGURES, Request};
use crate::side_tables::{SideTable, refers_to_second_round};

const HEADERS: Message = msg!("hint-control-columns");

/// Returns the key of the column with this header, or `None` if the header is not recognised.
fn key(header: &str) -> Option<&'static str> {
    if words::is(header, "stations-header") {
        return Some("stations");
    }
    match words::header_role(header)? {
        Role::Account(Account::InBoxes) => Some("ballots"),
        role @ (Role::Account(Account::Invalid)
        | Role::Region
        | Role::Constituency
        | Role::Station
        | Role::Contest
        | Role::Round) => Some(role.name()),
        _ => None,
    }
}

pub(super) fn rows(table: &SideTable, request: &Request) -> Result<Vec<ControlRow>, ImportError> {
    let columns: Vec<(usize, &str)> =
        table.columns().filter_map(|index| Some((index, key(table.header(index))?))).collect();
    let mut rows = Vec::new();
    for (cells, line) in table.rows.iter().zip(&table.lines).skip(1) {
        let mut row = ControlRow::default();
        for &(index, key) in columns.iter().filter(|(index, _)| !cells[*index].is_empty()) {
            let (cell, header) = (visible(&cells[index]), visible(table.header(index)));
            let cell_error =
                || table.error(msg!("control-cell-invalid", cell, header, line), msg!("hint-correct-file"));
            match key {
                _ if FIGURES.contains(&key) => {
                    row.figures.insert(key, words::figure(&cell).ok_or_else(cell_error)?);
                }
                _ if words::says_total(&cell) => {}
                "round" => row.is_second_round = Some(refers_to_second_round(&cell).ok_or_else(cell_error)?),
                "contest" => row.contest = Some(cell),
                _ => _ = row.places.insert(key, cell),
            }
        }
        rows.push(row);
    }
    if rows.iter().all(|row| row.figures.is_empty()) {
        return Err(table.error(msg!("control-table-empty"), HEADERS).into());
    }
    if rows.len() > 1 && columns.iter().all(|(_, key)| FIGURES.contains(key)) {
        return Err(table.error(msg!("control-key-missing"), HEADERS).into());
    }
    table.check_unused(&columns.iter().map(|(index, _)| *index).collect::<Vec<_>>(), request)?;
    Ok(rows)
}
