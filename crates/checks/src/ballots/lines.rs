//! Looks above and below the ballots for invalid ones, and for votes against all, that have no rows.

use std::collections::BTreeSet;

use saylau_draft::ask::{Answer, Check, Ledger};
use saylau_draft::law::Tally;
use saylau_draft::words::choices::{counts_invalid, role};
use saylau_draft::words::sum;
use saylau_guess::propose::ballots::BallotSet;
use saylau_guess::state::protocol::lines::labelled;
use saylau_statement::compile::visible;
use saylau_tally::message::say;

use super::LooseEnds;

impl LooseEnds<'_> {
    pub(super) fn check_lines(&self, read @ BallotSet { files, .. }: &BallotSet, ledger: &mut Ledger) {
        let is_against = |label: &str| role(label) == Some("against-all");
        check_counted_lines(read, ledger);
        let is_line = |label: &String| {
            let label = labelled(std::slice::from_ref(label)).map_or(&label[..], |(label, _)| label);
            counts_invalid(label) || is_against(label)
        };
        let is_below = files.strays.iter().any(|stray| stray.row.iter().any(is_line));
        let has_line = |at: &usize| is_below || files.titles.get(*at).into_iter().flatten().any(is_line);
        let notes: Vec<_> =
            (0..files.paths.len()).filter(has_line).filter_map(|at| read.notes(at, self.request)).flatten().collect();
        let has_no_rows = |label: &str| {
            let mut all = self.election.contests.iter().flat_map(|contest| &contest.names.votes);
            if is_against(label) && !self.request.hints.is_invalid(label) {
                all.all(|(names, _)| !names.iter().any(|(name, _)| is_against(name)))
            } else {
                (counts_invalid(label) || is_against(label)) && all.all(|(_, invalid)| *invalid == 0)
            }
        };
        let lines = || notes.iter().filter_map(|note| labelled(note)).filter(|(label, _)| has_no_rows(label));
        let Some((label, figure)) = lines().find(|(_, figure)| *figure > 0) else { return };
        // A line may stand again as a total.
        let figures: BTreeSet<_> = lines().map(|(label, figure)| (is_against(label), figure)).collect();
        let ballots = sum(figures.into_iter().map(|(_, figure)| figure));
        // Votes against all may have rows that count as invalid.
        let decides = |tally: Tally| tally.invalid < ballots && tally.depends_on_invalid(ballots);
        let doubt = say!("“{}” ({figure}) stands apart from the ballots, and is not counted", visible(label));
        let decides = self.is_decided_by(decides);
        ledger.doubt(
            Check::InvalidNotCounted,
            &files.display_name,
            doubt,
            decides,
            [Answer::advice(say!("Give each of these ballots a row."))],
        );
    }
}

/// Warns of a cell such as `Invalid ballots: 9` that counts as one spoilt ballot.
fn check_counted_lines(BallotSet { table, roles, .. }: &BallotSet, ledger: &mut Ledger) {
    for column in roles.choices.iter().map(|at| &table.columns[*at]) {
        let spoilt = (0..column.values.len()).filter(|at| column.spoilt[*at].is_some() && column.ballots[*at] == 1);
        for cell in spoilt.map(|at| &column.values[at]) {
            if labelled(std::slice::from_ref(cell)).is_some_and(|(_, figure)| figure != 1) {
                ledger.remark(
                    Check::OddName,
                    say!(
                        "“{}” counts as one spoilt ballot; if it gives their number, write a row for each in its place",
                        visible(cell)
                    ),
                );
            }
        }
    }
}
