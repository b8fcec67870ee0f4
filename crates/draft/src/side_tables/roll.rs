//! Recognises a voter roll: a table with one row per voter instead of numbers of voters per place.

use saylau_sheets::error::Error;
use saylau_statement::compile::visible;
use saylau_tally::message::say;

use super::lists::List;
use crate::words::{has, heads_voters, is_all, is_marked, whole_number};

/// The index of the column that identifies each voter, or `None` if the table is not a roll.
pub fn column(list: &List) -> Option<usize> {
    let is_figure =
        |at: usize| list.rows[1..].iter().all(|row| whole_number(row[at].trim_start_matches('+')).is_some());
    // If every row has a yes or no for attendance, a number identifies one elector.
    let is_ticked = presence(list).is_some_and(|at| list.rows[1..].iter().all(|row| is_present(&row[at]).is_some()));
    let names_one = |at: &usize| {
        let header = &list.rows[0][*at];
        heads_voters(header)
            && list.hint(*at).is_none_or(|role| !role.is_place())
            && (!is_figure(*at) || has(header, "identifier") || is_ticked)
    };
    let counts = |at: usize| is_figure(at) && !names_one(&at) && list.hint(at).is_none() && presence(list) != Some(at);
    let numbered = || list.columns().find(|at| is_ticked && has(&list.rows[0][*at], "row-number"));
    list.columns().find(names_one).or_else(numbered).filter(|_| list.rows.len() > 1 && !list.columns().any(counts))
}

/// The index of the attendance column, which says who or how many were present at a sitting.
pub fn presence(list: &List) -> Option<usize> {
    let says_it = |at: &usize| list.rows[1..].iter().any(|row| is_all(&row[*at], "present"));
    list.columns().find(|at| has(&list.rows[0][*at], "present")).or_else(|| list.columns().find(says_it))
}

/// Parses an attendance cell as present or absent; `None` if it says something else.
pub fn is_present(cell: &str) -> Option<bool> {
    let is_denied = || cell.to_lowercase().starts_with("не ") && has(cell, "present");
    if is_all(cell, "absent") || is_denied() {
        Some(false)
    } else {
        is_marked(cell).or(is_all(cell, "present").then_some(true))
    }
}

/// Makes a roll summable: appends a `voters` column with 1 in every row, and rewrites the column `presence` as ones and
/// zeros.
pub(crate) fn with_voter_counts(mut list: List, presence: Option<usize>) -> Result<List, Error> {
    if let Some(at) = presence {
        for row in 1..list.rows.len() {
            let Some(is_present) = is_present(&list.rows[row][at]) else {
                let why = say!("“{}” does not say whether an elector was present", visible(&list.rows[row][at]));
                return Err(list.wrong(why, say!("write yes or no in line {}", list.lines[row])));
            };
            list.rows[row][at] = u8::from(is_present).to_string();
        }
    }
    for (at, row) in list.rows.iter_mut().enumerate() {
        row.push(if at == 0 { "voters" } else { "1" }.to_owned());
    }
    Ok(list)
}
