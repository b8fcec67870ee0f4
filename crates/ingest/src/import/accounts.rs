//! Decides how the lines of a protocol relate: which includes which, and which count votes instead of people.

use std::collections::BTreeMap;

use saylau_tally::Rule;
use saylau_tally::count::Account;

use super::contests::Part;
use super::paper::Meaning;
use super::{Request, Role};
use crate::dictionary::words;
use crate::table::figures::{figures, sums};
use crate::table::turnout::{Witness, is_part_on_top};
use crate::table::{Shape, Table};

/// The columns of a table, by the account or option whose figure is their sum.
type Columns = BTreeMap<String, Vec<usize>>;

fn columns_of(columns: &Columns, account: Account) -> Vec<usize> {
    columns.get(account.name()).cloned().unwrap_or_default()
}

/// Returns `true` if `column` is the sum of `others` in most rows.
fn is_mostly_sum(table: &Table, column: usize, others: &[usize]) -> bool {
    let (stated, sums) = (figures(table, column), sums(table, others));
    2 * stated.iter().zip(&sums).filter(|(stated, sum)| stated == sum).count() > stated.len()
}

/// Adds the columns of blank and overvoted ballots to those of the invalid ones, unless a total shows that they are
/// among them.
pub(super) fn add_blank_to_invalid(table: &Table, all: &mut Columns) {
    let columns = |account| columns_of(all, account);
    let (invalid, further) =
        (columns(Account::Invalid), [columns(Account::Blank), columns(Account::Overvoted)].concat());
    if invalid.is_empty() || further.is_empty() {
        return;
    }
    let votes = if table.shape == Some(Shape::Wide) { table.columns(Role::Option) } else { columns(Account::Valid) };
    let (counted, parts) = (sums(table, &[&votes[..], &invalid].concat()), sums(table, &further));
    let are_included = |total: &usize| {
        let rows = counted.iter().zip(&parts).zip(figures(table, *total));
        !is_part_on_top(rows.map(|((&figure, &part), total)| Witness { figure, part, total }))
    };
    if !columns(Account::InBoxes).iter().any(are_included) {
        all.insert(Account::Invalid.name().to_owned(), [invalid, further].concat());
    }
}

/// Returns `true` if the ballots that were issued outside the stations are not among those that are called issued.
pub(super) fn is_outside_on_top(part: &Part) -> bool {
    let table = part.table;
    let has =
        |account| table.has(Role::Account(account)) || part.labels_for(Meaning::Account(account)).next().is_some();
    if !has(Account::Issued) || !has(Account::IssuedOutside) {
        return false;
    }
    let add = |station: &mut Witness, meaning: &Meaning, figure: Option<u64>| {
        let sum = match meaning {
            Meaning::Account(Account::Issued) => &mut station.figure,
            Meaning::Account(Account::IssuedOutside) => &mut station.part,
            Meaning::Account(Account::Invalid) | Meaning::Option(_) => &mut station.total,
            Meaning::Account(_) | Meaning::Absent => return,
        };
        *sum += u128::from(figure.unwrap_or(0));
    };
    let places = table.joined(&[part.constituency.as_slice(), &part.protocol()].concat());
    let mut stations: BTreeMap<usize, Witness> = BTreeMap::new();
    for row in &part.rows {
        let place = if table.shape == Some(Shape::Wide) { row } else { places.code(row) };
        let station = stations.entry(place).or_insert_with(|| {
            // With a row for each candidate, each row of a station repeats these columns.
            let mut station = Witness::default();
            for (column, role) in table.roles.iter().enumerate() {
                if let Some(Role::Account(account)) = role {
                    add(&mut station, &Meaning::Account(*account), table.figure(row, column));
                }
            }
            station
        });
        for (label, figure) in part.vote.entries(row) {
            add(station, &part.labels[&label].0, figure);
        }
    }
    is_part_on_top(stations.into_values())
}

/// Adds the columns of the ballots that were issued outside the station to those of the issued ones.
pub(super) fn add_outside_to_issued(all: &mut Columns) {
    let outside = columns_of(all, Account::IssuedOutside);
    if let Some(issued) = all.get_mut(Account::Issued.name()) {
        issued.extend(outside);
    }
}

/// Takes the role of a total from a column that adds up the votes, if a voter may have several. It would be taken for
/// the number of ballots.
pub(super) fn release_sums_of_votes(table: &mut Table, request: &Request) {
    let choices = &request.choices;
    let fills_several = choices.rule == Some(Rule::Plurality) && choices.seats.is_some_and(|seats| seats > 1);
    if !choices.votes_each.map_or(fills_several, |each| each > 1) {
        return;
    }
    let votes = table.columns(Role::Option);
    let with_invalid = [votes.clone(), table.columns(Role::Account(Account::Invalid))].concat();
    for account in [Account::Valid, Account::InBoxes].map(Role::Account) {
        for column in table.columns(account).into_iter().filter(|_| !request.reading.states(account)) {
            let header = &table.headers[column];
            let names_ballots = account == Role::Account(Account::InBoxes)
                && words::header_role(header) == Some(account)
                && !words::has(header, "votes")
                && !words::is(header, "total");
            // The valid votes are the valid ballots until several votes are stated.
            let is_undecided = account == Role::Account(Account::Valid) && choices.votes_each.is_none();
            if !names_ballots
                && !is_undecided
                && [&votes, &with_invalid].iter().any(|own| is_mostly_sum(table, column, own))
            {
                table.roles[column] = None;
                table.explained.push(column);
            }
        }
    }
}
