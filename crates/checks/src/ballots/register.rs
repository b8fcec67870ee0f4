//! Looks for the weights of the voters in a list that is left out beside their ballots.

use std::collections::BTreeSet;

use saylau_draft::ask::{Check, Ledger};
use saylau_draft::source::Head;
use saylau_guess::open::members::weights;
use saylau_guess::propose::sample::FileSet;
use saylau_statement::compile::visible;
use saylau_tally::message::say;

/// Warns if a `list` has most of those who cast the unweighted `ballots`, with numbers after them that nothing explains.
pub fn check_weights(list: &Head, ballots: &FileSet, ledger: &mut Ledger) {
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
