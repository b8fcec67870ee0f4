//! Reads from the counted rows of a file what may show that it is not to be added to another.

use std::collections::BTreeSet;

use saylau_columns::words::Word;
use saylau_sheets::error::Error;

use crate::Role;
use crate::amend::plan::Plan;
use crate::open::heads::Head;
use crate::propose::joined::Clues;
use crate::request::filters::{RowFilter, leaves_out};
use crate::words::{header_role, whole_number};

fn cell(row: &[String], at: usize) -> &str {
    row.get(at).map_or("", String::as_str)
}

pub(super) fn read(head: &Head, plan: &Plan, filters: &[RowFilter]) -> Result<Clues, Error> {
    let columns = |roles: &[Role]| -> Vec<usize> {
        let own = plan.reading.columns.iter().filter(|column| column.role.is_some_and(|role| roles.contains(&role)));
        own.map(|column| column.position - 1).collect()
    };
    let (mut rows, choices) = (head.sample()?.0, columns(&[Role::Choice, Role::Option]));
    let headers: Vec<_> = head.headers.iter().map(|header| [header.as_str(); 2]).collect();
    for at in 0..headers.len() {
        let own: Vec<_> = filters.iter().filter(|filter| filter.find(&headers) == Some(at)).collect();
        rows.retain(|row| !leaves_out(&own, cell(row, at)));
    }
    rows.retain(|row| choices.iter().any(|at| !cell(row, *at).is_empty()));
    let cells = |at: usize| rows.iter().map(move |row| cell(row, at));

    let mut clues = Clues { titles: head.titles.clone(), ..Clues::default() };
    // Beside an address, the count does not use a name, but another file may have only that.
    let is_name =
        |at: &usize| Word::Called.is(&head.headers[*at]) || header_role(&head.headers[*at]) == Some(Role::Voter);
    let names = (0..headers.len()).filter(|at| !plan.are_tables && !choices.contains(at)).filter(is_name);
    let voters: BTreeSet<usize> = names.chain(columns(&[Role::Voter])).collect();
    for row in &rows {
        let own = voters.iter().map(|at| cell(row, *at)).filter(|cell| cell.contains(char::is_alphabetic));
        let (addresses, name): (Vec<_>, Vec<_>) = own.partition(|cell| cell.contains('@'));
        clues.voters.extend(addresses.into_iter().map(str::to_owned).chain((!name.is_empty()).then(|| name.join(" "))));
    }
    for at in columns(&[Role::Voter, Role::Ballot]) {
        let numbers: BTreeSet<u64> = cells(at).filter_map(whole_number).collect();
        if !(1..).zip(&numbers).all(|(serial, number)| serial == *number) {
            clues.numbers.extend(numbers);
        }
    }
    for (at, header) in head.headers.iter().enumerate().filter(|(at, _)| !choices.contains(at)) {
        let only = cells(at).next().filter(|first| cells(at).all(|other| other == *first));
        clues.constants.extend(only.map(|value| format!("{header} {value}")));
    }
    if let added @ [_, _, ..] = &columns(&[Role::Votes])[..] {
        let column = |at: &usize| (cell(&head.headers, *at).to_owned(), cells(*at).filter_map(whole_number).collect());
        clues.columns = added.iter().map(column).collect();
    }
    Ok(clues)
}
