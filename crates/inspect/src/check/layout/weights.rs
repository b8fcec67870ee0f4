//! Finds numbers beside a society's ballots that would give another winner as their weights.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use saylau_statement::compile::visible;
use saylau_tally::message::say;

use super::Layout;
use crate::Role;
use crate::ask::common::may_be_weights;
use crate::ask::ledger::Ledger;
use crate::ask::{Argument, Remark};
use crate::propose::sample::cells::takes_no_side;
use crate::request::choices::DraftChoices;
use crate::words::figures::{ONE_VOTE, could_weigh, weight_in, without_common_unit};
use crate::words::votes::heads_motions;
use crate::words::{Spoilt, has, heads_voters, heads_weight, is_marked, suggested_role};

fn is_headed(header: &str) -> bool {
    heads_weight(header) || has(header, "portion") || has(header, "of-votes")
}

impl Layout<'_> {
    /// Warns of such numbers, unless they come in runs as those of boxes do, or rise as those of flats.
    pub(super) fn check_weights(&self, choices: &DraftChoices, ledger: &mut Ledger) {
        let seats = choices.seats.and_then(|seats| seats.try_into().ok()).unwrap_or(1);
        let contests = self.rows_of_contests();
        // No header names a vote that has rows of its own.
        let is_choice = |at: &usize| contests.len() > 1 && suggested_role(&self.headers[*at]) == Some(Role::Choice);
        let shared = (0..self.headers.len()).filter(is_choice).map(|at| vec![at]);
        let votes: Vec<Vec<usize>> = self.votes.iter().cloned().chain(shared).collect();
        for (at, header) in self.headers.iter().enumerate().filter(|(at, _)| !self.settled.contains(at)) {
            let is_open = (matches!(suggested_role(header), None | Some(Role::Beside))
                && !has(header, "aside")
                && !heads_voters(header))
                || ["portion", "district-or-area", "of-votes"].iter().any(|meaning| has(header, meaning));
            let bare = without_common_unit(self.cells(at));
            let cells: Vec<&str> = bare.clone().unwrap_or_else(|| self.cells(at).collect());
            let with_unit = || -> Remark {
                let (name, option) = (visible(header), Argument::column("weight", at + 1));
                say!(
                    "the numbers under “{name}” have a unit, and weigh nothing; if they should, remove it and add {option}"
                ).into()
            };
            // An amount may be what is voted on, but not as an area or a share beside another vote.
            if bare.is_some() && is_headed(header) && self.votes.iter().any(|own| !own.contains(&at)) {
                ledger.remark(with_unit());
                continue;
            }
            if !is_open || self.is_counted(at) || !could_weigh(header, &cells) {
                continue;
            }
            let weights: Vec<u64> = cells.iter().map(|cell| weight_in(cell).unwrap_or(0)).collect();
            let once: Vec<u64> =
                weights.iter().zip(&contests[0]).filter(|(_, one)| **one > 0).map(|(own, _)| *own).collect();
            let (runs, values) = (once.chunk_by(u64::eq).count(), BTreeSet::from_iter(&once).len());
            let is_scattered = runs > values || (2 * values > once.len() && !once.is_sorted());
            let decides = |columns: &Vec<usize>| {
                contests.iter().any(|ones| {
                    let own: Vec<u64> = ones.iter().zip(&weights).map(|(one, weight)| one * weight).collect();
                    self.leaders(columns, &own, seats) != self.leaders(columns, ones, seats)
                })
            };
            if is_scattered && votes.iter().any(decides) {
                ledger.remark(if bare.is_some() { with_unit() } else { may_be_weights(&visible(header), at + 1) });
            }
        }
    }

    /// Warns of other numbers that are headed as weights, unless they are those in column `own` on another scale.
    pub(super) fn check_rival_weights(&self, own: usize, ledger: &mut Ledger) {
        let weights =
            |at: usize| self.cells(at).map(|cell| weight_in(cell).map(u128::from)).collect::<Option<Vec<_>>>();
        let are_in_proportion = |at: usize| {
            let Some((one, other)) = weights(own).zip(weights(at)) else { return false };
            let [first, second] = [&one, &other].map(|all| all.iter().sum::<u128>());
            let gaps: u128 = one.iter().zip(&other).map(|(one, other)| (one * second).abs_diff(other * first)).sum();
            // Each percentage may be rounded to a whole one.
            let are_percent = self.headers[at].contains('%') || self.cells(at).any(|cell| cell.ends_with('%'));
            let rounding = if are_percent { u128::from(ONE_VOTE) * one.len() as u128 / 2 } else { second / 100 };
            gaps <= first * rounding
        };
        let is_rival = |at: &usize| {
            let is_number = |cell: &str| cell.is_empty() || cell.split('/').all(|part| weight_in(part).is_some());
            is_headed(&self.headers[*at])
                && !(self.settled.contains(at) || self.is_counted(*at))
                && self.cells(*at).all(is_number)
                && self.values(*at).is_none_or(|all| all.len() > 1)
                && !are_in_proportion(*at)
        };
        for at in (0..self.headers.len()).filter(is_rival) {
            let (name, other) = (visible(&self.headers[own]), visible(&self.headers[at]));
            let option = Argument::column("weight", own + 1);
            let text = say!(
                "the ballots are weighted by “{name}” alone, and not by “{other}”; confirm that with {option}, or name the column that has each voter's whole weight"
            );
            ledger.remark(Remark::new(&text, [option]));
        }
    }

    /// For each contest that a column names, 1 for its rows and 0 for the others.
    fn rows_of_contests(&self) -> Vec<Vec<u64>> {
        let names_them = |at: &usize| {
            self.contests > 1 && !self.is_counted(*at) && self.values(*at).is_some_and(|all| all.len() == self.contests)
        };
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
