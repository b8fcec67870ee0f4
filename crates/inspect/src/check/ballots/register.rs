//! Looks for the weights of the voters in a list that is left out beside their ballots.

use std::collections::BTreeSet;

use saylau_statement::compile::visible;
use saylau_tally::message::say;

use crate::ask::Check;
use crate::ask::ledger::Ledger;
use crate::open::heads::Head;
use crate::propose::sample::FileSet;
use crate::words::figures::could_weigh;
use crate::words::{has, suggested_role};

/// Warns if a `list` has most of those who cast the unweighted `ballots`, with numbers after them that nothing explains.
pub(crate) fn check_weights(list: &Head, ballots: &FileSet, ledger: &mut Ledger) {
    let voters = ballots.voters.columns.iter().flat_map(|at| ballots.rows.iter().map(|row| row[at.0].as_str()));
    let voters: BTreeSet<&str> = voters.filter(|_| ballots.voters.weight.is_none()).collect();
    let Some((rows, _)) = (!voters.is_empty()).then(|| list.sample().ok()).flatten() else { return };
    let is_voter = |row: &&Vec<String>, at: usize| voters.contains(row[at].as_str());
    let has_voters = |at: &usize| 2 * rows.iter().filter(|row| is_voter(row, *at)).count() > voters.len();
    let Some(names) = (0..list.headers.len()).find(has_voters) else { return };
    let rows: Vec<&Vec<String>> = rows.iter().filter(|row| is_voter(row, names)).collect();
    if let Some(header) = weights(list, &rows, names + 1) {
        ledger.remark(Check::Weights, say!(
            "“{}” has numbers beside the voters under “{}”; if they weigh the ballots, copy them beside those under the header “weight”",
            visible(&list.name()),
            visible(header)
        ));
    }
}

/// Whether some column of a `list` may have weights.
pub(crate) fn has_numbers(list: &Head) -> bool {
    list.sample().is_ok_and(|(rows, _)| weights(list, &Vec::from_iter(&rows), 1).is_some())
}

/// The header of the first column after so many `others` whose numbers in these `rows` nothing explains.
fn weights<'l>(list: &'l Head, rows: &[&Vec<String>], others: usize) -> Option<&'l String> {
    let may_weigh = |(at, header): &(usize, &String)| {
        let cells: Vec<&str> = rows.iter().map(|row| row[*at].as_str()).collect();
        let is_explained = has(header, "clerical") || has(header, "attendee") || suggested_role(header).is_some();
        (!is_explained || ["weight", "portion", "of-votes"].iter().any(|meaning| has(header, meaning)))
            && cells.iter().any(|cell| *cell != cells[0])
            && could_weigh(header, &cells)
    };
    Some(list.headers.iter().enumerate().skip(others).find(may_weigh)?.1)
}
