//! Where each row is a constituency, a row of totals would be one more, and somebody would win it.

use std::collections::BTreeSet;

use super::Judged;
use crate::sums::{BIT, Marks, bits, of_runs};

impl Judged<'_> {
    /// Leaves out the contests of a single row that are the sums of others.
    pub(super) fn without_sums_of_contests(&mut self) {
        let marks = Marks::default();
        // The first figure, the print and the weight of each.
        let mut contests = vec![(None, 0_u128, 0); self.facts.contests.len()];
        for fact in &self.facts.list {
            let (first, print, weight) = &mut contests[fact.contest as usize];
            if first.get_or_insert(fact).row != fact.row {
                return;
            }
            *print = print.wrapping_add(marks.of(fact.choice).wrapping_mul(fact.figure.into()));
            *weight += bits(fact.figure);
        }
        let needed = 17 * BIT + 2 * bits(contests.len() as u64);
        let prints: Vec<u128> = contests.iter().map(|(_, print, _)| *print).collect();
        let sums = of_runs(&prints, 2).into_iter().map(|at| contests[at]).filter(|(.., weight)| *weight > needed);
        let places: BTreeSet<u32> = sums.filter_map(|(first, ..)| Some(first?.place)).collect();
        self.leave_places(&places);
    }
}
