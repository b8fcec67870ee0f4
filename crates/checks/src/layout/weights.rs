//! Finds numbers beside a society's ballots that would give another outcome as their weights, and weights that count twice.

use std::collections::BTreeSet;

use saylau_draft::ask::common::may_be_weights;
use saylau_draft::ask::{Argument, Check, Ledger, Remark};
use saylau_draft::law::Law;
use saylau_draft::request::Request;
use saylau_draft::words::figures::{ONE_VOTE, could_weigh, weight_in, without_common_unit};
use saylau_draft::words::votes::heads_motions;
use saylau_draft::words::{Spoilt, consists_of, has, has_any, heads_voters, heads_weight, suggested_role};
use saylau_guess::propose::sample::cells::takes_no_side;
use saylau_statement::Role;
use saylau_statement::compile::visible;
use saylau_tally::message::say;

use super::Layout;

/// Runs of numbers that skip some are no boxes unless they are this long on average.
const BALLOTS_PER_BOX: usize = 3;

fn is_headed(header: &str) -> bool {
    heads_weight(header) || has_any(header, &["portion", "of-votes"])
}

/// Whether numbers rise as those of flats do, or are close to each other and come in runs as those of boxes do.
fn are_labels(numbers: &[u64]) -> bool {
    let values = BTreeSet::from_iter(numbers);
    let span = values.last().zip(values.first()).map_or(0, |(last, first)| (*last - *first) / ONE_VOTE);
    let are_close = values.len() < 3 || span < 2 * values.len() as u64;
    let are_boxes = span < values.len() as u64 || (are_close && BALLOTS_PER_BOX * values.len() <= numbers.len());
    numbers.is_sorted_by(|one, next| one < next) || (numbers.chunk_by(u64::eq).count() == values.len() && are_boxes)
}

impl Layout<'_> {
    /// Warns of such numbers, and of those that are headed as votes.
    pub(super) fn check_weights(&self, request: &Request, ledger: &mut Ledger) {
        let law = Law::new(request, false, false);
        let contests = self.rows_of_contests();
        for (at, header) in self.headers.iter().enumerate().filter(|(at, _)| !self.settled.contains(at)) {
            let is_open = (matches!(suggested_role(header), None | Some(Role::Beside))
                && !has(header, "aside")
                && !heads_voters(header))
                || has_any(header, &["portion", "district-or-area", "of-votes"]);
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
                ledger.remark(Check::Weights, with_unit());
                continue;
            }
            // Where the voters have names, they need no numbers.
            let is_spare = self.names_voters
                && (suggested_role(header).is_none() || has(header, "district-or-area"))
                && cells.iter().all(|cell| weight_in(cell).is_some());
            if self.is_counted(at) || !(is_spare || (is_open && could_weigh(header, &cells))) {
                continue;
            }
            let weights: Vec<u64> = cells.iter().map(|cell| weight_in(cell).unwrap_or(0)).collect();
            let once: Vec<u64> =
                weights.iter().zip(&contests[0]).filter(|(_, one)| **one > 0).map(|(own, _)| *own).collect();
            if (has(header, "of-votes") && once.iter().any(|own| *own != once[0]))
                || ((is_spare || !are_labels(&once))
                    && self.depends_on(&law, &contests, &weights, &vec![1; weights.len()]))
            {
                ledger.remark(
                    Check::Weights,
                    if bare.is_some() { with_unit() } else { may_be_weights(&visible(header), at + 1) },
                );
            }
        }
    }

    /// Warns if the owners of one flat or lot each have its weight in column `own`, and an outcome depends on that.
    pub(super) fn check_shared_weights(&self, own: usize, request: &Request, ledger: &mut Ledger) {
        let weights: Vec<u64> = self.cells(own).map(|cell| weight_in(cell).unwrap_or(0)).collect();
        let (law, contests) = (Law::new(request, false, false), self.rows_of_contests());
        let contest = |row: usize| contests.iter().position(|rows| rows[row] > 0);
        for at in
            (0..self.headers.len()).filter(|at| *at != own && consists_of(&self.headers[*at], "property", &["serial"]))
        {
            let mut seen = BTreeSet::new();
            let once = self.cells(at).zip(&weights).enumerate().map(|(row, (cell, weight))| {
                if cell.is_empty() || seen.insert((contest(row), cell, weight)) { *weight } else { 0 }
            });
            if self.depends_on(&law, &contests, &weights, &once.collect::<Vec<_>>()) {
                ledger.remark(Check::Weights, say!(
                    "some ballots have the same “{}” and the same weight, and the outcome depends on it; if that is the weight of the whole, give each owner only their part",
                    visible(&self.headers[at])
                ));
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
            ledger.suggest(Check::Weights, &text, option);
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

    /// Whether the `law` gives any vote of these `contests` another outcome if the rows have `one` weight or the `other`.
    fn depends_on(&self, law: &Law, contests: &[Vec<u64>], one: &[u64], other: &[u64]) -> bool {
        // No header names a vote that has rows of its own.
        let is_choice = |at: &usize| contests.len() > 1 && suggested_role(&self.headers[*at]) == Some(Role::Choice);
        let shared = (0..self.headers.len()).filter(is_choice).map(|at| vec![at]);
        self.votes.iter().cloned().chain(shared).any(|columns| {
            contests.iter().any(|rows| {
                let weights = one.iter().zip(other).zip(rows).map(|((one, other), row)| [one * row, other * row]);
                self.differs(law, &columns, self.sample().zip(weights))
            })
        })
    }

    /// Whether the vote in these `columns` has another outcome if the `rows` have their first weight or their second.
    pub(super) fn differs<'r>(
        &'r self,
        law: &Law,
        columns: &'r [usize],
        rows: impl Iterator<Item = (&'r Vec<String>, [u64; 2])>,
    ) -> bool {
        let name = |choice: &'r str| {
            Some(choice).filter(|choice| !takes_no_side(choice) && Spoilt::from_cell(choice).is_none())
        };
        let counted = rows.filter(|(_, weights)| *weights != [0, 0]);
        law.differs(
            counted.flat_map(|(row, weights)| self.choices(columns, row).map(move |choice| (name(choice), weights))),
        )
    }
}
