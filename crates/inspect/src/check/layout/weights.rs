//! Finds numbers beside a society's ballots that would give another winner as their weights.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use saylau_statement::compile::visible;

use super::Layout;
use crate::Role;
use crate::ask::common::may_be_weights;
use crate::ask::ledger::Ledger;
use crate::propose::sample::cells::takes_no_side;
use crate::request::choices::DraftChoices;
use crate::words::figures::{could_weigh, weight_in};
use crate::words::votes::heads_motions;
use crate::words::{Spoilt, has, heads_voters, is_marked, suggested_role};

impl Layout<'_> {
    /// Warns of such numbers, unless they come in runs as those of boxes do, or rise as those of flats.
    pub(super) fn check_weights(&self, choices: &DraftChoices, ledger: &mut Ledger) {
        let seats = choices.seats.and_then(|seats| seats.try_into().ok()).unwrap_or(1);
        let contests = self.rows_of_contests();
        for (at, header) in self.headers.iter().enumerate().filter(|_| !self.is_weighted) {
            let is_open = (matches!(suggested_role(header), None | Some(Role::Beside))
                && !has(header, "aside")
                && !heads_voters(header))
                || ["portion", "district-or-area", "of-votes"].iter().any(|meaning| has(header, meaning));
            let cells: Vec<&str> = self.cells(at).collect();
            if !is_open || self.is_counted(at) || self.settled.contains(&at) || !could_weigh(header, &cells) {
                continue;
            }
            let weights: Vec<u64> = cells.iter().map(|cell| weight_in(cell).unwrap_or(0)).collect();
            let (runs, values) = (weights.chunk_by(u64::eq).count(), BTreeSet::from_iter(&weights).len());
            let is_scattered = runs > values || (2 * values > weights.len() && !weights.is_sorted());
            let decides = |columns: &Vec<usize>| {
                contests.iter().any(|ones| {
                    let own: Vec<u64> = ones.iter().zip(&weights).map(|(one, weight)| one * weight).collect();
                    self.leaders(columns, &own, seats) != self.leaders(columns, ones, seats)
                })
            };
            if is_scattered && self.votes.iter().any(decides) {
                ledger.remark(may_be_weights(&visible(header), at + 1));
            }
        }
    }

    /// For each contest that a column names, 1 for its rows and 0 for the others.
    fn rows_of_contests(&self) -> Vec<Vec<u64>> {
        let names_them =
            |at: &usize| self.contests > 1 && self.values(*at).is_some_and(|all| all.len() == self.contests);
        let mut columns = (0..self.headers.len()).filter(|at| {
            suggested_role(&self.headers[*at]) == Some(Role::Contest) || heads_motions(&self.headers[*at])
        });
        let Some(at) = columns.find(names_them) else { return vec![self.cells(0).map(|_| 1).collect()] };
        let rows = |name: &str| self.cells(at).map(|cell| u64::from(cell == name)).collect();
        self.values(at).into_iter().flatten().map(rows).collect()
    }

    /// The choices that fill so many `seats` of the vote in these `columns`, if its rows have these `weights`.
    fn leaders(&self, columns: &[usize], weights: &[u64], seats: usize) -> BTreeSet<&str> {
        let mut votes: BTreeMap<&str, u128> = BTreeMap::new();
        for at in columns {
            for (cell, weight) in self.cells(*at).zip(weights) {
                let choice = match is_marked(cell).filter(|_| columns.len() > 1) {
                    Some(true) => self.headers[*at].as_str(),
                    Some(false) => continue,
                    None => cell,
                };
                *votes.entry(choice).or_default() += u128::from(*weight);
            }
        }
        votes.retain(|choice, _| !takes_no_side(choice) && Spoilt::from_cell(choice).is_none());
        let mut all: Vec<u128> = votes.values().copied().collect();
        all.sort_by_key(|votes| Reverse(*votes));
        let fewest = all.get(seats.saturating_sub(1)).copied().unwrap_or(0);
        votes.into_iter().filter(|(_, votes)| *votes >= fewest).map(|(choice, _)| choice).collect()
    }
}
