//! A table of voters with a row for each of them, and no numbers to add up.

use std::collections::BTreeSet;

use saylau_sheets::form::{self, Position};
use saylau_tally::message::say;

use super::Read;
use super::lists::List;
use crate::describe::words::{has, likeness};
use crate::ledger::Ledger;
use crate::told::RowFilter;

/// So many voters who are not on the roll are offered to be left out.
const OFFERED: usize = 20;

/// The column that names each voter, where the table is a roll.
pub(super) fn column(list: &List) -> Option<usize> {
    let is_figure =
        |at: usize| list.rows[1..].iter().all(|row| row[at].replace(char::is_whitespace, "").parse::<u64>().is_ok());
    let names_one = |at: &usize| {
        let header = &list.rows[0][*at];
        let is_person = ["voter", "attendee", "person"].iter().any(|meaning| has(header, meaning));
        is_person
            && list.hint(*at).is_none_or(|role| !role.is_place())
            && (!is_figure(*at) || has(header, "identifier"))
    };
    let counts = |at: usize| is_figure(at) && !names_one(&at) && list.hint(at).is_none();
    list.columns().find(names_one).filter(|_| list.rows.len() > 1 && !list.columns().any(counts))
}

/// The same table with one more column, which counts each row once.
pub(super) fn with_ones(mut list: List) -> List {
    for (at, row) in list.rows.iter_mut().enumerate() {
        row.push(if at == 0 { "voters" } else { "1" }.to_owned());
    }
    list
}

/// Asks about those who have voted and are not on the roll, where ballots and roll name voters in the same way.
pub(super) fn has_all_who_voted(list: &List, at: usize, all: &[Read], ledger: &mut Ledger) {
    let roll: BTreeSet<String> = list.rows[1..].iter().map(|row| likeness(&row[at])).collect();
    for Read { files, .. } in all {
        let [Position(own)] = files.voters.columns[..] else { continue };
        let counted = |row: &&Vec<String>| {
            all.iter().flat_map(|read| read.table.left_out.keys()).all(|(at, cell)| row.get(*at) != Some(cell))
        };
        let voters: BTreeSet<&str> = files.rows.iter().filter(counted).map(|row| row[own].as_str()).collect();
        let is_stranger =
            |voter: &&&str| !form::voter([**voter].into_iter()).is_empty() && !roll.contains(&likeness(voter));
        let strangers: Vec<&&str> = voters.iter().filter(is_stranger).collect();
        if strangers.len() == voters.len() || !files.is_whole {
            ledger.note(say!("The roll gives the number of voters. Whether all who voted are on it is not checked."));
        }
        if !strangers.is_empty() && strangers.len() < voters.len() {
            let skips: Vec<String> = strangers
                .iter()
                .take(OFFERED)
                .map(|voter| RowFilter::skip(&(own + 1).to_string(), voter).option())
                .collect();
            let question = say!(
                "Not all who voted are on the roll: {} of {} are not. Do their ballots count?",
                strangers.len(),
                voters.len()
            );
            ledger.ask(
                &files.called,
                question,
                [say!("{}    leave these rows out", skips.join(" ")), say!("If they do, add them to the roll.")],
            );
        }
    }
}
