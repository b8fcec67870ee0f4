//! Recognises a voter roll: a table with one row per voter instead of numbers of voters per place.

use std::collections::BTreeSet;

use saylau_i18n::message::msg;
use saylau_ingest::import::words::{self, has};
use saylau_sources::error::Error;
use saylau_sources::form;

use super::{SideTable, is_marked};
use crate::names::visible;

/// Returns the index of the column that identifies each voter, or `None` if the table is not a roll.
pub(crate) fn column(table: &SideTable) -> Option<usize> {
    let is_figure =
        |index: usize| table.rows[1..].iter().all(|row| words::figure(row[index].trim_start_matches('+')).is_some());
    // If every row has a yes or no for attendance, a number identifies one elector.
    let is_ticked =
        presence(table).is_some_and(|index| table.rows[1..].iter().all(|row| is_present(&row[index]).is_some()));
    let identifies_voter = |index: &usize| {
        let header = table.header(*index);
        has(header, "roll-header")
            && !table.is_place(*index)
            && (!is_figure(*index) || has(header, "identifier-header") || is_ticked)
    };
    let is_count = |index: usize| {
        is_figure(index)
            && !identifies_voter(&index)
            && !table.is_place(index)
            && !table.is_row_number(index)
            && presence(table) != Some(index)
    };
    let numbered = || table.columns().find(|index| is_ticked && table.is_row_number(*index));
    if table.rows.len() > 1 && !table.columns().any(is_count) {
        table.columns().find(identifies_voter).or_else(numbered)
    } else {
        None
    }
}

/// Returns the index of the attendance column, which says who or how many were present at a sitting.
pub(crate) fn presence(table: &SideTable) -> Option<usize> {
    table.columns().find(|index| has(table.header(*index), "elector-present"))
}

/// Parses an attendance cell as present or absent; `None` if it says something else.
fn is_present(cell: &str) -> Option<bool> {
    if has(cell, "elector-absent") {
        Some(false)
    } else {
        is_marked(cell).or(has(cell, "elector-present").then_some(true))
    }
}

/// Returns everyone who may vote, by each name, number and address that the table has; `None` if it is not a roll.
pub(crate) fn voters(table: &SideTable) -> Option<BTreeSet<String>> {
    let (first, presence) = (column(table)?, presence(table));
    let identifies = |index: &usize| {
        let has_addresses = table.rows[1..].iter().any(|row| row[*index].contains('@'));
        *index == first || has_addresses || (has(table.header(*index), "roll-header") && !table.is_place(*index))
    };
    let columns: Vec<usize> = table.columns().filter(identifies).collect();
    let rows = table.rows[1..].iter().filter(|row| presence.is_none_or(|index| is_present(&row[index]) != Some(false)));
    Some(rows.flat_map(|row| columns.iter().map(|index| form::voter([row[*index].as_str()].into_iter()))).collect())
}

/// Converts a roll into a table that can be summed: appends a `voters` column with 1 in every row, and rewrites the
/// column `presence` as ones and zeros.
pub(crate) fn with_voter_counts(mut table: SideTable, presence: Option<usize>) -> Result<SideTable, Error> {
    if let Some(index) = presence {
        for row in 1..table.rows.len() {
            let Some(is_present) = is_present(&table.rows[row][index]) else {
                let reason = msg!("present-cell-invalid", cell = visible(&table.rows[row][index]));
                return Err(table.error(reason, msg!("hint-yes-or-no", line = table.lines[row])));
            };
            table.rows[row][index] = u8::from(is_present).to_string();
        }
    }
    for (index, row) in table.rows.iter_mut().enumerate() {
        row.push(if index == 0 { "voters" } else { "1" }.to_owned());
    }
    Ok(table)
}
