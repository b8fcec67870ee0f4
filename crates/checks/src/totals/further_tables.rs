//! Asks about a sheet that has a further table which the reading does not tell from the first.

use saylau_draft::ask::{Check, Ledger};
use saylau_guess::propose::totals::TableReading;
use saylau_guess::propose::totals::objections::{SIDE_BY_SIDE, save_each};
use saylau_reading::column::Column;
use saylau_reading::words::Account;
use saylau_statement::Role;

/// Asks about a table that has its first header again further right, if invalid ballots are lost so, or if
/// the header of the names stands in another row too, above figures that are not counted.
pub(super) fn check_side_by_side(
    taken @ TableReading { open, table, reading, .. }: &TableReading,
    ledger: &mut Ledger,
) {
    let Some(first) = table.columns.iter().find(|column| !column.name.is_empty() && !table.turned) else { return };
    let roles = taken.roles().columns;
    let is_again = |column: &Column| column.name == first.name && open.is_unassigned(column.at);
    let is_repeated = roles[first.at].0 != Role::Option && table.columns[first.at + 1..].iter().any(is_again);
    let is_lost = |column: &Column| roles[column.at].0 == Role::Beside && column.whole() > 0;
    let is_shifted = |pair: &[Column]| {
        let mut own = pair.iter().zip([&reading.roles.choices, &reading.roles.votes]);
        !reading.roles.votes.contains(&pair[1].at)
            && own.all(|(column, used)| {
                table.at(used).iter().any(|used| column.texts[1..].iter().any(|text| **text == used.name))
            })
    };
    let has_loss = (is_repeated && table.counting(Account::Invalid).any(is_lost))
        || (!reading.roles.votes.is_empty() && table.columns.windows(2).any(is_shifted));
    if open.given.is_empty() && has_loss {
        ledger.ask(Check::FurtherTable, &open.called(), SIDE_BY_SIDE, [save_each()]);
    }
}
