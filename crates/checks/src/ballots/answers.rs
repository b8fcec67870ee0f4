//! Checks that the votes against a motion are counted against it.

use saylau_draft::ask::{Answer, Argument, Check, Ledger};
use saylau_draft::words::{Spoilt, answer, is_all};
use saylau_guess::propose::ballots::BallotSet;
use saylau_statement::compile::visible;
use saylau_tally::message::say;

use super::LooseEnds;

impl LooseEnds<'_> {
    /// Asks about two votes that are titled `For` and `Against`.
    pub(super) fn check_sides(&self, BallotSet { files, .. }: &BallotSet, ledger: &mut Ledger) {
        let titled = |side| {
            let motions = self
                .election
                .contests
                .iter()
                .filter(|contest| contest.meanings.keys().any(|cell| answer(cell).is_some()));
            motions
                .map(|contest| &contest.name)
                .find(|name| answer(name) == Some(side) && files.headers.contains(name))
                .map(|name| visible(name))
        };
        if let (Some(yes), Some(no)) = (titled(true), titled(false)) {
            let advice =
                say!("If so, mark each ballot with x in one of them. If not, head each column with its motion.");
            let question = say!("Are the columns “{yes}” and “{no}” the answers to one motion?");
            ledger.ask(Check::YesAndNo, &files.display_name, question, [Answer::advice(advice)]);
        }
    }

    /// Asks about `Rejected` where it is the only opposite of `Approved`. Elsewhere it marks a spoilt ballot.
    pub(super) fn check_rejections(&self, BallotSet { files, .. }: &BallotSet, ledger: &mut Ledger) {
        let hints = self.request.hints;
        let is_open = |cell: &&String| {
            answer(cell) == Some(false)
                && Spoilt::from_cell(cell).is_some()
                && hints.renamed(cell).is_none()
                && !hints.invalid.contains(cell)
        };
        for cells in self.election.contests.iter().map(|contest| &contest.meanings) {
            let has_no = cells.keys().any(|cell| answer(cell) == Some(false) && Spoilt::from_cell(cell).is_none());
            let yes = cells.keys().find(|cell| answer(cell) == Some(true) && is_all(cell, "outcome") && !has_no);
            let column = yes.and_then(|yes| files.rows.iter().find_map(|row| row.iter().position(|cell| cell == yes)));
            if let Some(cell) =
                column.and_then(|at| files.rows.iter().map(|row| &row[at]).chain(cells.keys()).find(is_open))
            {
                let ways = [
                    Answer::new([Argument::same(cell, "No")], say!("another word for this answer")),
                    Answer::new([Argument::invalid(cell)], say!("a spoilt ballot")),
                ];
                return ledger.ask(
                    Check::YesAndNo,
                    &files.display_name,
                    say!("Is “{}” a vote against?", visible(cell)),
                    ways,
                );
            }
        }
    }
}
