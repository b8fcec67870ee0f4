//! Reads a table of control figures. Its headers must be documented ones: a guess could not check a guess.

use saylau_columns::words::norm;
use saylau_sheets::error::Error;
use saylau_statement::compile::visible;
use saylau_statement::{Meaning, Role, documented};
use saylau_tally::count::Account;
use saylau_tally::message::{Message, say};

use super::Row;
use crate::ask::Ledger;
use crate::request::controls::FIGURES;
use crate::side_tables::lists::List;
use crate::words::rounds::is_second;
use crate::words::whole_number;

const HEADERS: Message =
    say!("head its columns ballots, invalid or stations, and region, constituency, station, round or contest");

/// What the column under a header holds.
fn key(header: &str) -> Option<&'static str> {
    if ["stations", "участков", "учаскелер"].contains(&norm(header).as_str()) {
        return Some("stations");
    }
    match documented(header)? {
        Role::Account(Account::InBoxes) => Some("ballots"),
        role @ (Role::Account(Account::Invalid)
        | Role::Region
        | Role::Constituency
        | Role::Station
        | Role::Contest
        | Role::Round) => Some(role.option()),
        _ => None,
    }
}

pub(super) fn rows(list: &List, ledger: &mut Ledger) -> Result<Vec<Row>, Error> {
    let columns: Vec<(usize, &str)> = list.columns().filter_map(|at| Some((at, key(&list.rows[0][at])?))).collect();
    let mut rows = Vec::new();
    for (cells, line) in list.rows.iter().zip(&list.lines).skip(1) {
        let mut row = Row::default();
        for &(at, key) in columns.iter().filter(|(at, _)| !cells[*at].is_empty()) {
            let (cell, header) = (visible(&cells[at]), visible(&list.rows[0][at]));
            let unclear = || {
                list.wrong(
                    say!("“{cell}” under “{header}” in line {line} is not understood"),
                    say!("Correct the file."),
                )
            };
            match key {
                _ if FIGURES.contains(&key) => _ = row.figures.insert(key, whole_number(&cell).ok_or_else(unclear)?),
                _ if Meaning::of_word(&cell) == Some(Meaning::Total) => {}
                "round" => row.is_second = Some(is_second(&cell).ok_or_else(unclear)?),
                "contest" => row.contest = Some(cell),
                _ => _ = row.places.insert(key, cell),
            }
        }
        rows.push(row);
    }
    if rows.iter().all(|row| row.figures.is_empty()) {
        return Err(list.wrong(say!("the table has no control figures"), HEADERS));
    }
    if rows.len() > 1 && columns.iter().all(|(_, key)| FIGURES.contains(key)) {
        return Err(list.wrong(say!("no column says what each row is for"), HEADERS));
    }
    list.unused(&columns.iter().map(|(at, _)| *at).collect::<Vec<_>>(), true, ledger);
    Ok(rows)
}
