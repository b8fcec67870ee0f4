//! Recognises a voter roll: a table with one row per voter instead of numbers of voters per place.

use crate::names::visible;
use saylau_i18n::message::msg;
use saylau_ingest::import::words::{self, has};
use saylau_sources::error::Error;
use saylau_sources::form;
use std::collections::BTreeSet;

use super::{SideTable, is_marked};

/// The index of the column that identifies each voter, or `None` if the table is not a roll.
pub(crate) fn column(list: &SideTable) -> Option<usize> {
    let is_figure =
        |at: usize| list.rows[1..].iter().all(|row| words::figure(row[at].trim_start_matches('+')).is_some());
    // If every row has a yes or no for attendance, a number identifies one elector.
    let is_ticked = presence(list).is_some_and(|at| list.rows[1..].iter().all(|row| is_present(&row[at]).is_some()));
    let names_one = |at: &usize| {
        let header = &list.rows[0][*at];
        has(header, "roll-header")
            && !list.is_place(*at)
            && (!is_figure(*at) || has(header, "identifier-header") || is_ticked)
    };
    let counts = |at: usize| {
        is_figure(at) && !names_one(&at) && !list.is_place(at) && !list.is_row_number(at) && presence(list) != Some(at)
    };
    let numbered = || list.columns().find(|at| is_ticked && list.is_row_number(*at));
    list.columns().find(names_one).or_else(numbered).filter(|_| list.rows.len() > 1 && !list.columns().any(counts))
}

/// The index of the attendance column, which says who or how many were present at a sitting.
pub(crate) fn presence(list: &SideTable) -> Option<usize> {
    list.columns().find(|at| has(&list.rows[0][*at], "elector-present"))
}

/// Parses an attendance cell as present or absent; `None` if it says something else.
fn is_present(cell: &str) -> Option<bool> {
    if has(cell, "elector-absent") {
        Some(false)
    } else {
        is_marked(cell).or(has(cell, "elector-present").then_some(true))
    }
}

/// Returns everyone who may vote, or `None` if the table is not a roll.
pub(crate) fn voters(list: &SideTable) -> Option<BTreeSet<String>> {
    let (at, presence) = (column(list)?, presence(list));
    let rows = list.rows[1..].iter().filter(|row| presence.is_none_or(|at| is_present(&row[at]) != Some(false)));
    Some(rows.map(|row| form::voter([row[at].as_str()].into_iter())).collect())
}

/// Makes a roll summable: appends a `voters` column with 1 in every row, and rewrites the column `presence` as ones and
/// zeros.
pub(crate) fn with_voter_counts(mut list: SideTable, presence: Option<usize>) -> Result<SideTable, Error> {
    if let Some(at) = presence {
        for row in 1..list.rows.len() {
            let Some(is_present) = is_present(&list.rows[row][at]) else {
                let why = msg!("present-cell-invalid", cell = visible(&list.rows[row][at]));
                return Err(list.wrong(why, msg!("hint-yes-or-no", line = list.lines[row])));
            };
            list.rows[row][at] = u8::from(is_present).to_string();
        }
    }
    for (at, row) in list.rows.iter_mut().enumerate() {
        row.push(if at == 0 { "voters" } else { "1" }.to_owned());
    }
    Ok(list)
}
