//! Stops at ballots whose choice or contest stands only in a row above. Ballots are counted in any order, so no row has
//! one above it.

use std::collections::BTreeSet;

use saylau_draft::ask::common::{lack_contest, skip_rows};
use saylau_draft::ask::{Answer, Argument, Check, DraftError, Ledger};
use saylau_draft::request::RowFilter;
use saylau_draft::request::filters::filter_option;
use saylau_draft::words::is_ditto;
use saylau_guess::propose::BallotContext;
use saylau_guess::propose::ballots::BallotSet;
use saylau_guess::propose::ballots::contests::Election;
use saylau_tally::message::say;

pub fn check(
    election: &Election,
    all: &[BallotSet],
    asking: &BallotContext,
    ledger: &mut Ledger,
) -> Result<(), DraftError> {
    let parts = election.contests.iter().flat_map(|contest| &contest.parts).filter(|_| asking.choices.decides());
    let used = parts.flat_map(|part| {
        let columns = [Some(part.choice), part.paper, part.area].into_iter().flatten();
        columns.map(|at| (part.table, at, at == part.choice))
    });
    for (set, at, is_choice) in used.collect::<BTreeSet<_>>() {
        let BallotSet { files, table, .. } = &all[set];
        let column = &table.columns[at];
        let Some(header) = files.headers.get(at) else { continue };
        let values = || column.values.iter().zip(&column.ballots);
        let has_gaps = !is_choice && column.varies() && column.values.contains(&String::new());
        let is_named_once = has_gaps && values().all(|(value, ballots)| value.is_empty() || *ballots == 1);
        let is_stated = |cell: &String| {
            is_choice && (asking.hints.explains(cell) || asking.hints.invalid.contains(cell) || asking.paper.has(cell))
        };
        let repeats = |cell: &&String| (is_ditto(cell) && !is_stated(cell)) || (is_named_once && cell.is_empty());
        if let Some(cell) = column.values.iter().find(repeats) {
            let other = if is_choice {
                Answer::new([Argument::invalid(cell)], say!("a spoilt ballot"))
            } else {
                Answer::new([Argument::column("none", at + 1)], say!("“{header}” is not used"))
            };
            let ways = [
                Answer::advice(say!("If so, write the value out in each row.")),
                other,
                skip_rows([filter_option(&files.headers, at, cell, RowFilter::skip)]),
            ];
            let question =
                say!("Some ballots have no value of their own under “{header}”. Does the one above hold for them?");
            return Err(DraftError::ask(Check::MissingLabel, files.display_name.clone(), question, ways));
        } else if has_gaps && election.areas[set] != Some(at) && !asking.has_two_votes() {
            ledger.remark(Check::MissingLabel, lack_contest(header));
        }
    }
    Ok(())
}
