//! Finds the columns of a file of ballots that say who voted, whether or not they are read.

use super::Table;
use super::filter::RowFilter;
use crate::dictionary::cells::{days, is_address};
use crate::dictionary::role::Role;
use crate::dictionary::words;

/// The fewest digits of a phone number or a personal identification number.
const MIN_PERSONAL_DIGITS: usize = 9;

/// Returns `true` if the table links ballots to people.
pub(crate) fn names_voters(table: &Table) -> bool {
    (0..table.width()).any(|column| identifies_people(table, column))
        || table.filters.iter().any(|(column, filter)| may_name_people(table, *column, filter))
}

/// Returns `true` if the values of a `filter` on a column may name voters.
pub(crate) fn may_name_people(table: &Table, column: usize, filter: &RowFilter) -> bool {
    // The rows that it leaves out may be the only ones with a name.
    let is_personal = |value: &str| is_address(value) || is_personal_number(value);
    let is_unread = matches!(table.roles[column], None | Some(Role::None));
    let has_names = is_unread && (has_identity_header(table, column) || filter.value.split(',').any(is_full_name));
    identifies_people(table, column)
        || (table.contains_ballots() && (has_names || filter.value.split(',').map(str::trim).any(is_personal)))
}

fn has_identity_header(table: &Table, column: usize) -> bool {
    let header = &table.headers[column];
    words::has(header, "identity") || words::is(header, "name") || words::header_role(header) == Some(Role::Voter)
}

/// Returns `true` if the cells of a column may name the people who cast the ballots.
pub(super) fn identifies_people(table: &Table, column: usize) -> bool {
    let role = table.roles[column];
    if role == Some(Role::Voter) {
        return true;
    }
    if !table.contains_ballots() || column >= table.width() {
        return false;
    }
    match role {
        Some(Role::Ballot) => table.mostly(column, is_address) || words::has(&table.headers[column], "identity"),
        None | Some(Role::None | Role::Status) => {
            let values = table.filled(column);
            let is_named = has_identity_header(table, column);
            let are_personal = values.len() > 2
                && values.iter().all(|value| value.rows == 1)
                && table.mostly(column, |cell| is_full_name(cell) || is_personal_number(cell));
            values.iter().any(|value| is_address(&value.text) || (is_named && !words::is(&value.text, "anonymous")))
                || are_personal
        }
        Some(_) => false,
    }
}

/// Returns `true` for two to four capitalised words.
fn is_full_name(cell: &str) -> bool {
    let mut words = cell.split_whitespace();
    (2..=4).contains(&words.clone().count())
        && words.all(|word| word.starts_with(char::is_uppercase) && !word.contains(char::is_numeric))
}

fn is_personal_number(cell: &str) -> bool {
    cell.chars().all(|c| c.is_ascii_digit() || "+-() ".contains(c))
        && days(cell).is_empty()
        && cell.chars().filter(char::is_ascii_digit).count() >= MIN_PERSONAL_DIGITS
}
