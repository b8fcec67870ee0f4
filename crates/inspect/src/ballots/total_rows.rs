//! Holds the ballots of a file against the total below them.

use saylau_columns::headers::counts_votes;
use saylau_statement::{Meaning, documented};
use saylau_tally::count::Account;
use saylau_tally::message::say;

use super::BallotSet;
use crate::Role;
use crate::amend::whole_number;
use crate::ask::{Answer, Argument};
use crate::draft::options::visible;
use crate::ledger::Ledger;
use crate::plan::Request;

/// The number of ballots that a row states, as `Total,20` and `Всего бюллетеней: 20` do.
pub(super) fn stated_total(cells: &[String]) -> Option<u64> {
    let row = cells.join("\t");
    let (label, figure) = row.split_at(row.find(char::is_numeric)?);
    let is_of_total = |word: &str| {
        Meaning::of_word(word) == Some(Meaning::Total)
            || matches!(documented(word), Some(Role::Account(Account::InBoxes) | Role::Votes))
            || counts_votes(word)
            || word.eq_ignore_ascii_case("cast")
    };
    let mut words = label.split(|letter: char| !letter.is_alphabetic()).filter(|word| !word.is_empty());
    let is_total = words.all(is_of_total);
    whole_number(figure.trim()).filter(|total| is_total && *total > 0 && !figure.trim().contains('\t'))
}

impl BallotSet {
    /// Asks about a total that is neither the ballots of its file, nor the valid ones, nor those of all files.
    pub(super) fn check_total_rows(&self, request: &Request, ledger: &mut Ledger) {
        let Self { table, files, roles, .. } = self;
        if !request.choices.has_one_vote() || files.voters.weight.is_some() || table.totals.is_empty() {
            return;
        }
        let mut counted = vec![[0; 2]; files.paths.len()];
        for group in table.groups() {
            let mut choices = roles.choices.iter().map(|at| &table.columns[*at]);
            let is_valid = !self.is_spoilt(group) && choices.all(|choice| choice.spoilt[choice.code(group)].is_none());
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
            if request.choices.decides() && request.controls.is_empty() {
                let question =
                    say!("The total is {total}, and the file has {ballots} {ballots|ballot|ballots}. Which is right?");
                let ways = [
                    Answer::advice(say!("Correct the file.")),
                    Answer::new(
                        [Argument::new("expect", "ballots=N")],
                        say!("the rows; give the number of all ballots from the protocol"),
                    ),
                ];
                ledger.ask(&path.display().to_string(), question, ways);
            } else {
                let name = visible(&path.file_name().unwrap_or_default().to_string_lossy());
                ledger.remark(say!(
                    "the total in {name} is {total}, and the file has {ballots} {ballots|ballot|ballots}"
                ));
            }
        }
    }
}
