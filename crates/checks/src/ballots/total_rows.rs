//! Holds the ballots of a file against the total below them.

use saylau_draft::ask::common::{as_counted, correct_file};
use saylau_draft::ask::{Check, Ledger};
use saylau_draft::request::Request;
use saylau_draft::words::file_name;
use saylau_guess::propose::ballots::BallotSet;
use saylau_statement::compile::visible;
use saylau_tally::message::say;

/// Asks about a total that is neither the ballots of its file, nor the valid ones, nor those of all files.
pub(super) fn check_total_rows(read: &BallotSet, request: &Request, ledger: &mut Ledger) {
    let BallotSet { table, files, roles, .. } = read;
    if !request.choices.has_one_vote() || files.voters.weight.is_some() || table.totals.is_empty() {
        return;
    }
    let mut counted = vec![[0; 2]; files.paths.len()];
    for group in table.groups() {
        let mut choices = roles.choices.iter().map(|at| &table.columns[*at]);
        let is_valid = !read.is_spoilt(group) && choices.all(|choice| choice.spoilt[choice.code(group)].is_none());
        let [all, valid] = &mut counted[table.inputs[group] as usize - files.inputs.start];
        *all += table.rows[group];
        *valid += u64::from(is_valid) * table.rows[group];
    }
    let (in_all, left_out): (u64, u64) = (table.rows.iter().sum(), table.left_out.values().sum());
    for (input, totals) in &table.totals {
        let file = input - files.inputs.start;
        let ([ballots, valid], total) = (counted[file], totals.iter().copied().fold(0, u64::saturating_add));
        let fits = |total: &u64| (ballots..=ballots + left_out).contains(total) || [valid, in_all].contains(total);
        if totals.is_empty() || fits(&total) || totals.iter().max().is_some_and(fits) {
            continue;
        }
        let path = &files.paths[file];
        if request.is_unreconciled() {
            let question =
                say!("The total is {total}, and the file has {ballots} {ballots|ballot|ballots}. Which is right?");
            let ways = [correct_file(), as_counted()];
            ledger.ask(Check::TotalDiffers, &path.display().to_string(), question, ways);
        } else {
            let name = visible(&file_name(path));
            ledger.remark(
                Check::TotalDiffers,
                say!("the total in {name} is {total}, and the file has {ballots} {ballots|ballot|ballots}"),
            );
        }
    }
}
