//! Reads a table of control figures.

use crate::names::visible;
use crate::request::{FIGURES, Request};
use crate::side_tables::{SideTable, is_second_round};
use saylau_i18n::message::{Message, msg};
use saylau_ingest::import::{ImportError, Role, words};
use saylau_tally::count::Account;

use super::Row;

const HEADERS: Message = msg!("hint-control-columns");

/// What the column under a header holds.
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

pub(super) fn rows(list: &SideTable, request: &Request) -> Result<Vec<Row>, ImportError> {
    let columns: Vec<(usize, &str)> = list.columns().filter_map(|at| Some((at, key(&list.rows[0][at])?))).collect();
    let mut rows = Vec::new();
    for (cells, line) in list.rows.iter().zip(&list.lines).skip(1) {
        let mut row = Row::default();
        for &(at, key) in columns.iter().filter(|(at, _)| !cells[*at].is_empty()) {
            let (cell, header) = (visible(&cells[at]), visible(&list.rows[0][at]));
            let unclear = || list.wrong(msg!("control-cell-invalid", cell, header, line), msg!("hint-correct-file"));
            match key {
                _ if FIGURES.contains(&key) => _ = row.figures.insert(key, words::figure(&cell).ok_or_else(unclear)?),
                _ if words::says_total(&cell) => {}
                "round" => row.is_second = Some(is_second_round(&cell).ok_or_else(unclear)?),
                "contest" => row.contest = Some(cell),
                _ => _ = row.places.insert(key, cell),
            }
        }
        rows.push(row);
    }
    if rows.iter().all(|row| row.figures.is_empty()) {
        return Err(list.wrong(msg!("control-table-empty"), HEADERS).into());
    }
    if rows.len() > 1 && columns.iter().all(|(_, key)| FIGURES.contains(key)) {
        return Err(list.wrong(msg!("control-key-missing"), HEADERS).into());
    }
    list.check_unused(&columns.iter().map(|(at, _)| *at).collect::<Vec<_>>(), request)?;
    Ok(rows)
}
