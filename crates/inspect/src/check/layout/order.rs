//! Looks for ballots of another occasion: a runoff that only their order sets apart, or a test before the poll.

use std::collections::BTreeMap;

use saylau_statement::compile::visible;
use saylau_tally::message::say;

use super::Layout;
use crate::Role;
use crate::ask::ledger::Ledger;
use crate::check::runoff::Runoff;
use crate::request::Request;
use crate::words::choices::role;
use crate::words::{Spoilt, has_digit, is_named, suggested_role};

/// Ballots that were sorted into piles change their name less often than once in so many.
const BALLOTS_PER_RUN: usize = 6;

impl Layout<'_> {
    /// Warns of ballots that are numbered like `test-1`, where the others are not.
    pub(super) fn check_tests(&self, ledger: &mut Ledger) {
        let is_number = |at: &usize| matches!(suggested_role(&self.headers[*at]), Some(Role::Ballot | Role::RowNumber));
        for at in (0..self.headers.len()).filter(is_number) {
            let is_test = |cell: &&str| has_digit(cell) && is_named(cell, "test");
            if let Some(cell) = self.cells(at).find(is_test).filter(|_| !self.cells(at).all(|cell| is_test(&cell))) {
                ledger.remark(say!("the ballot “{}” is counted; if it is a test, take such rows out", visible(cell)));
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
            let mut names: Vec<&str> = self.rows.iter().flat_map(|row| self.choices(columns, row)).collect();
            names.retain(|name| Spoilt::from_cell(name).is_none() && role(name).is_none());
            let pair = last_pair(&names).or_else(|| {
                names.reverse();
                last_pair(&names)
            });
            if let Some(([one, other], ballots)) = pair {
                ledger.remark(say!(
                    "{ballots} ballots in a row are only for “{}” and “{}”; if they are the runoff, move them to a file of their own and name it with --second-round",
                    visible(one),
                    visible(other)
                ));
            }
        }
    }
}

/// The two names that the ballots end with, and how many these are, if they look like the runoff of those before them.
fn last_pair<'n>(names: &[&'n str]) -> Option<([&'n str; 2], usize)> {
    let one = *names.last()?;
    let other = *names.iter().rfind(|name| **name != one)?;
    let start = names.iter().rposition(|name| ![one, other].contains(name))? + 1;
    let (mut votes, mut last) = (BTreeMap::<&str, u64>::new(), [0_u64; 2]);
    names[..start].iter().for_each(|name| *votes.entry(name).or_default() += 1);
    names[start..].iter().for_each(|name| last[usize::from(*name == one)] += 1);
    if BALLOTS_PER_RUN * names[start..].chunk_by(<&str>::eq).count() <= names.len() - start {
        return None;
    }
    // The first round may itself end with some ballots for the two.
    let is_runoff = |at: &usize| {
        let fewest = votes.get(one).min(votes.get(other));
        let is_evident = votes.values().filter(|own| Some(*own) > fewest).count() < 2
            && Runoff::new(&votes.values().copied().collect::<Vec<_>>(), &last, *at as u64).is_evident();
        *votes.entry(names[*at]).or_default() += 1;
        last[usize::from(names[*at] == one)] -= 1;
        is_evident
    };
    (start..names.len()).find(is_runoff).map(|at| ([one, other], names.len() - at))
}
