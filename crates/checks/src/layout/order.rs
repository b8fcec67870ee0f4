//! Looks for ballots of another occasion: a runoff that only their order sets apart, or a test before the poll.

use std::collections::BTreeSet;

use rustc_hash::{FxHashMap, FxHashSet};
use saylau_draft::ask::common::{as_counted, skip_rows};
use saylau_draft::ask::{Answer, Check, Ledger};
use saylau_draft::law::Law;
use saylau_draft::request::filters::filter_option;
use saylau_draft::request::{Request, RowFilter};
use saylau_draft::words::choices::role;
use saylau_draft::words::{Spoilt, count_distinct, has_digit, is_named, suggested_role};
use saylau_guess::propose::runoff::Runoff;
use saylau_guess::state::MAX_CATEGORIES;
use saylau_statement::compile::visible;
use saylau_statement::{Role, Vote};
use saylau_tally::message::say;

use super::Layout;

/// Ballots that were sorted into piles change their name less often than once in so many.
const BALLOTS_PER_RUN: usize = 6;

impl Layout<'_> {
    /// Doubts ballots that are numbered like `test-1`, where the others are not.
    pub(super) fn check_tests(&self, request: &Request, ledger: &mut Ledger) {
        let is_number = |at: &usize| matches!(suggested_role(&self.headers[*at]), Some(Role::Ballot | Role::RowNumber));
        for at in (0..self.headers.len()).filter(is_number) {
            let is_test =
                |cell: &str| has_digit(cell) && cell.matches(char::is_alphabetic).count() > 2 && is_named(cell, "test");
            let is_skipped = |cell: &str| request.filters.iter().any(|filter| !filter.is_only() && filter.fits(cell));
            let cells = || self.rows.iter().map(|row| row[at].as_str());
            let tests: BTreeSet<&str> = cells().filter(|cell| is_test(cell) && !is_skipped(cell)).collect();
            let Some(cell) = tests.first().filter(|_| !cells().all(is_test)).map(|cell| visible(cell)) else {
                continue;
            };
            let decides = || {
                let law = Law::new(request, request.choices.vote() == Vote::Lists, false);
                let weights = |cell| [!is_skipped(cell), !is_test(cell)].map(u64::from);
                let rows = || self.rows.iter().zip(cells().map(weights));
                self.votes.iter().any(|columns| self.differs(&law, columns, rows()))
            };
            if request.is_unreconciled() && decides() {
                let skips = tests.iter().map(|cell| filter_option(self.headers, at, cell, RowFilter::skip));
                let skip = if tests.len() <= MAX_CATEGORIES {
                    skip_rows(skips)
                } else {
                    Answer::advice(say!("If so, take such rows out."))
                };
                ledger.ask(Check::StrayRows, &self.file, say!("Is the ballot “{cell}” a test?"), [skip, as_counted()]);
            } else {
                ledger.remark(
                    Check::StrayRows,
                    say!("the ballot “{}” is counted; if it is a test, take such rows out", cell),
                );
            }
        }
    }

    /// Warns if the last ballots are all for the two who lead in the rest. A form may list the latest first.
    pub(super) fn check_order(&self, request: &Request, ledger: &mut Ledger) {
        // A part with a label or a file of its own is tried as a round, which shows more.
        let has_parts = |at: usize| {
            let cells: Vec<&str> = self.cells(at).collect();
            !self.is_counted(at) && cells.chunk_by(<&str>::eq).count() == 2
        };
        if !request.choices.may_have_runoff()
            || request.hints.is_runoff
            || self.files > 1
            || self.contests > self.votes.len()
            || (0..self.headers.len()).any(has_parts)
        {
            return;
        }
        for columns in &self.votes {
            let mut order = self.order(columns, &self.rows);
            // All rows are worth reading only if one end of them has two names, in no order.
            if let Some(file) = &self.long
                && let Some(end) = file.last_rows().map(|rows| self.order(columns, &rows))
                && [&order, &end].iter().any(|own| own.has_two_names())
                && count_distinct(order.names.keys().chain(end.names.keys())) > 2
            {
                order = Order::default();
                file.for_each_row(|row| self.extend(&mut order, columns, row));
            }
            let pair = last_pair(&order.ballots).or_else(|| {
                order.ballots.reverse();
                last_pair(&order.ballots)
            });
            if let Some((pair, ballots)) = pair {
                let [one, other] = pair.map(|own| order.name(own));
                ledger.remark(Check::PossibleRunoff, say!(
                    "{ballots} ballots in a row are only for “{}” and “{}”; if they are the runoff, move them to a file of their own and name it with --second-round",
                    one,
                    other
                ));
            }
        }
    }

    fn order(&self, columns: &[usize], rows: &[Vec<String>]) -> Order {
        let mut order = Order::default();
        for row in rows {
            self.extend(&mut order, columns, row);
        }
        order
    }

    fn extend(&self, order: &mut Order, columns: &[usize], row: &[String]) {
        if columns.iter().all(|at| *at < row.len()) {
            self.choices(columns, row).for_each(|cell| order.push(cell));
        }
    }
}

/// The candidates of ballots, one after another.
#[derive(Default)]
struct Order {
    /// The number of each name.
    names: FxHashMap<String, usize>,
    /// The cells that are no names.
    others: FxHashSet<String>,
    ballots: Vec<usize>,
}

impl Order {
    fn push(&mut self, cell: &str) {
        match self.names.get(cell) {
            Some(name) => self.ballots.push(*name),
            None if self.others.contains(cell) => {}
            None if Spoilt::from_cell(cell).is_some() || role(cell).is_some() => {
                self.others.insert(cell.to_owned());
            }
            None => {
                self.ballots.push(self.names.len());
                self.names.insert(cell.to_owned(), self.names.len());
            }
        }
    }

    fn name(&self, number: usize) -> String {
        self.names.iter().find(|(_, own)| **own == number).map(|(name, _)| visible(name)).unwrap_or_default()
    }

    fn has_two_names(&self) -> bool {
        self.names.len() == 2 && !are_sorted(&self.ballots)
    }
}

fn are_sorted(ballots: &[usize]) -> bool {
    BALLOTS_PER_RUN * ballots.chunk_by(usize::eq).count() <= ballots.len()
}

/// The two names that the ballots end with, and how many these are, if they look like the runoff of those before them.
fn last_pair(names: &[usize]) -> Option<([usize; 2], usize)> {
    let one = *names.last()?;
    let other = *names.iter().rfind(|name| **name != one)?;
    let start = names.iter().rposition(|name| ![one, other].contains(name))? + 1;
    if are_sorted(&names[start..]) {
        return None;
    }
    let (mut votes, mut last) = (vec![0_u64; names.iter().max()? + 1], [0_u64; 2]);
    names[..start].iter().for_each(|name| votes[*name] += 1);
    names[start..].iter().for_each(|name| last[usize::from(*name == one)] += 1);
    // The first round may itself end with some ballots for the two.
    let is_runoff = |at: &usize| {
        let fewest = votes[one].min(votes[other]);
        // No runoff has twice the ballots of its first round.
        let is_evident = 3 * at > names.len()
            && votes.iter().filter(|own| **own > fewest).count() < 2
            && Runoff::new(&votes, &last, *at as u64).is_evident();
        votes[names[*at]] += 1;
        last[usize::from(names[*at] == one)] -= 1;
        is_evident
    };
    (start..names.len()).find(is_runoff).map(|at| ([one, other], names.len() - at))
}
