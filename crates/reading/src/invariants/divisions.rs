//! Detects a national total that is listed with its provinces, districts and towns, in any order.

use std::collections::{BTreeMap, BTreeSet};

use saylau_tally::message::say;

use super::Judged;
use crate::facts::Fact;
use crate::grid::Class;
use crate::sums::Marks;

/// Vote shares are the same if they differ by less than this many thousandths.
const SHARE_GAP_PER_MILLE: u128 = 10;

impl Judged<'_> {
    /// Keeps only the largest place and returns true, if several levels of places each add up to it exactly and all
    /// places together have its vote shares. `totals` are the facts removed earlier.
    pub(super) fn keep_national_total(&mut self, totals: &[Fact]) -> bool {
        let (facts, marks) = (&self.facts, Marks::default());
        let all = || facts.list.iter().chain(totals).filter(|fact| facts.is_choice(fact));
        let mut places: BTreeMap<u32, (u128, u128)> = BTreeMap::new();
        for fact in all() {
            let (size, print) = places.entry(fact.place).or_default();
            *size += u128::from(fact.figure);
            *print = print.wrapping_add(
                marks.of(fact.choice).wrapping_mul(marks.of(!fact.contest) | 1).wrapping_mul(fact.figure.into()),
            );
        }
        let Some((&whole, &(size, print))) = places.iter().max_by_key(|(_, figures)| figures.0) else { return false };
        let mut kinds: BTreeMap<(usize, String), (usize, u128)> = BTreeMap::new();
        for (&place, (_, print)) in places.iter().filter(|(place, _)| **place != whole) {
            for at in 0..facts.places.columns.len() {
                for kind in kinds_of(facts.places.cell(place, at)) {
                    let (members, sum) = kinds.entry((at, kind)).or_default();
                    (*members, *sum) = (*members + 1, sum.wrapping_add(*print));
                }
            }
        }
        let divisions: BTreeSet<usize> = kinds
            .into_values()
            .filter(|(members, sum)| *members > 1 && *sum == print)
            .map(|(members, _)| members)
            .collect();

        let together: u128 = places.values().map(|(size, _)| size).sum();
        let mut apart: BTreeMap<(u32, u32), [u128; 2]> = BTreeMap::new();
        for fact in all() {
            apart.entry((fact.contest, fact.choice)).or_default()[usize::from(fact.place == whole)] +=
                u128::from(fact.figure);
        }
        let alike = |[others, own]: &[u128; 2]| {
            (*own > 0 || *others == 0)
                && (1000 * (own + others) / together).abs_diff(1000 * own / size) < SHARE_GAP_PER_MILLE
        };
        if size == 0 || divisions.len() < 2 || !apart.values().all(alike) {
            return false;
        }

        self.facts.list.extend(totals);
        self.facts.list.sort_by_key(|fact| fact.row);
        self.classes.retain(|(_, class)| *class != Class::Total);
        self.remove_facts(Class::Total, |fact| fact.place != whole);
        self.notes = vec![say!("{} is the whole of all other places, which are not added", self.quoted(whole))];
        (self.open, self.misfit, self.doubts) = (None, None, Vec::new());
        true
    }
}

/// The features that places of one level may share: the cell's text, and its code pattern with and without the number
/// of trailing zeros.
fn kinds_of(cell: &str) -> BTreeSet<String> {
    let pattern = |code: &str| code.replace(|letter: char| letter.is_ascii_digit(), "#");
    let zeros = cell.len() - cell.trim_end_matches('0').len();
    let lengths = |code: &str| code.replace(char::is_alphabetic, "a");
    [cell.to_owned(), pattern(cell), format!("{}:{zeros}", lengths(&pattern(cell)))].into()
}
