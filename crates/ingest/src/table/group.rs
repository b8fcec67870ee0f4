//! Checks that the votes of a table may be added up by the column of `--by`.

use saylau_i18n::message::msg;
use saylau_sources::error::{Error, ErrorKind};

use super::Table;
use super::filter::resolve;
use super::people::identifies_people;
use crate::dictionary::cells::day_part;
use crate::dictionary::role::Role;

/// The fewest ballots whose cells are taken to identify them if all differ.
const MIN_DISTINCT_CELLS: usize = 6;

/// Finds the column with this `name`, if the table has it. Call this while a table of ballots has only its sample.
///
/// # Errors
///
/// Returns an error if the column has votes, or identifies the voters or their ballots.
pub(crate) fn select(table: &mut Table, name: &str) -> Result<(), Error> {
    let Ok(&[column]) = resolve(table, name).as_deref() else { return Ok(()) };
    if column >= table.width() {
        return Ok(());
    }
    let error = |message| Error::new(ErrorKind::Setting, table.name(), message);
    let identifies_ballots = || match table.roles[column] {
        Some(Role::Ballot | Role::Weight) => true,
        Some(Role::Time) => table.mostly(column, |cell| day_part(cell) != cell),
        Some(role) if role.is_place() => false,
        _ => {
            let values = table.filled(column);
            values.len() >= MIN_DISTINCT_CELLS && values.iter().all(|value| value.rows == 1)
        }
    };
    let has_votes =
        |role: Role| role.is_figure() || matches!(role, Role::Choice | Role::Rank | Role::Preference | Role::Score);
    if table.roles[column].is_some_and(has_votes) {
        let help = msg!("hint-group-is-label", position = column + 1);
        return Err(error(msg!("group-has-votes", column = table.label(column))).help(help));
    }
    if identifies_people(table, column) || (table.contains_ballots() && identifies_ballots()) {
        return Err(error(msg!("group-identifies-people", column = table.label(column))).help(msg!("hint-wider-group")));
    }
    table.group = Some(column);
    Ok(())
}
