//! Finds figures that are sums of other figures, in exact arithmetic, and measures the evidence in bits.
//!
//! An equation between figures of size *v* holds by chance with a probability of about 1/*v*. So each matching figure
//! adds log2(1 + *v*) bits of evidence, and the more combinations are tried, the more bits are required.

use std::collections::{BTreeMap, BinaryHeap};
use std::hash::{BuildHasher, RandomState};

use rustc_hash::{FxBuildHasher, FxHashMap, FxHashSet};

use crate::column::{Column, Figure};
use crate::tolerance::{FIFTH, NEARLY_ALL, NEGLIGIBLE, ratio};

/// One bit of evidence, in the fixed-point unit of weights (sixteenths of a bit).
pub const BIT: u64 = 16;

/// The evidence that a match of this figure gives: about log2(1 + figure), in sixteenths of a bit.
pub fn bits(figure: u64) -> u64 {
    let Some(number) = figure.checked_add(1) else { return 64 * BIT };
    let whole = number.ilog2();
    let rest = number - (1 << whole);
    u64::from(whole) * BIT + if whole < 4 { rest << (4 - whole) } else { rest >> (whole - 4) }
}

/// A stated total may be off by one vote in this many.
const VOTES_PER_ERROR: u128 = 30;

/// Whether `figure` may be the total of `votes`, with or without the `invalid` ballots, allowing for a small error.
pub(crate) fn may_be_total(figure: u128, votes: u128, invalid: u128) -> bool {
    (votes - votes / VOTES_PER_ERROR..=votes + invalid + votes / VOTES_PER_ERROR).contains(&figure)
}

/// A column that is the sum of a run of adjacent columns. Indices refer to the slice given to [`of_columns`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sum {
    /// The index of the total column.
    pub total: usize,
    /// The index of the first part.
    pub first: usize,
    /// The index of the last part.
    pub last: usize,
}

impl Sum {
    /// The indices of the parts.
    pub fn parts(&self) -> std::ops::RangeInclusive<usize> {
        self.first..=self.last
    }
}

/// The number of rows sampled for candidate sums, which are then verified on all rows.
const SAMPLED_ROWS: usize = 40;

/// The budget of column runs to try, which shrinks the sample for very wide tables.
const MAX_RUNS: usize = 40_000_000;

/// The approximate number of rows from which the sample is drawn.
const ROWS_SCANNED: usize = 4000;

/// The sampled rows that are spread evenly over the table; the rest are the fullest rows.
const SPREAD_ROWS: usize = 16;

/// The fewest rows sampled, however wide the table.
const MIN_SAMPLE: usize = 6;

/// The most candidate sums that are verified on all rows.
const MAX_CANDIDATES: usize = 400;

/// Finds the columns that are the sum of a run of adjacent ones: exactly in many rows, and within 2 % in nearly all.
/// Rows are tested one by one, so a wrong row spoils nothing.
pub fn of_columns(columns: &[&Column]) -> Vec<Sum> {
    let rows = columns.first().map_or(0, |column| column.cells.len());
    let fits = |row: &usize| {
        let figures = || columns.iter().map(|column| column.figure(*row));
        figures().all(|figure| figure != Figure::Odd)
            && figures().filter(|figure| matches!(figure, Figure::Whole(_))).take(2).count() > 1
    };
    let filled = |row: usize| columns.iter().filter(|column| column.number(row) > 0).count();
    let mut fullest: Vec<usize> = (0..rows).step_by((rows / ROWS_SCANNED).max(1)).filter(fits).collect();
    let mut sample: Vec<usize> =
        fullest.iter().step_by((fullest.len() / SPREAD_ROWS).max(1)).take(SPREAD_ROWS).copied().collect();
    fullest.sort_by_key(|&row| std::cmp::Reverse(filled(row)));
    sample.splice(0..0, fullest.into_iter().take(SAMPLED_ROWS - SPREAD_ROWS));
    sample.truncate((MAX_RUNS / (columns.len() * columns.len()).max(1)).max(MIN_SAMPLE));
    best_runs(verify_sums(columns, rows, likely_sums(columns, &sample), &fits))
}

/// The sums that hold in most rows of a sample. Among thousands of columns millions hold in some row by chance, so each
/// run is judged on all rows before the next.
fn likely_sums(columns: &[&Column], sample: &[usize]) -> Vec<Sum> {
    let rows: Vec<SampledRow> =
        sample.iter().map(|row| SampledRow::new(columns.iter().map(|column| column.number(*row)))).collect();
    let needed = (1..=rows.len()).find(|times| ratio(*times, rows.len()) >= FIFTH).unwrap_or(1);
    let (mut best, mut times, mut totals) = (BinaryHeap::new(), vec![0_usize; columns.len()], Vec::<usize>::new());
    for first in 0..columns.len() {
        let mut runs: Vec<_> = rows.iter().flat_map(|row| row.runs_from(first)).collect();
        runs.sort_by_key(|(last, _)| *last);
        for run in runs.chunk_by(|one, next| one.0 == next.0).filter(|run| run.len() >= needed) {
            let last = run[0].0;
            for (_, columns) in run {
                totals.extend_from_slice(columns);
            }
            for total in &totals {
                times[*total] += 1;
            }
            for total in totals.drain(..) {
                let times = std::mem::take(&mut times[total]);
                if times >= needed && !(first..=last).contains(&total) {
                    best.push((std::cmp::Reverse(times), total, first, last));
                    if best.len() > MAX_CANDIDATES {
                        best.pop();
                    }
                }
            }
        }
    }
    best.into_sorted_vec().into_iter().map(|(_, total, first, last)| Sum { total, first, last }).collect()
}

/// A row in which sums are looked for.
struct SampledRow {
    /// For each column, the sum of the figures up to it.
    up_to: Vec<u128>,
    /// The columns of each figure above zero.
    columns_with: BTreeMap<u128, Vec<usize>>,
}

impl SampledRow {
    fn new(figures: impl Iterator<Item = u64>) -> Self {
        let mut row = Self { up_to: Vec::new(), columns_with: BTreeMap::new() };
        for (column, figure) in figures.map(u128::from).enumerate() {
            row.up_to.push(row.up_to.last().unwrap_or(&0) + figure);
            row.columns_with.entry(figure).or_default().push(column);
        }
        row.columns_with.remove(&0);
        row
    }

    /// The runs of two or more columns whose sum is a figure of the row: the last column of each, and those with that figure.
    fn runs_from(&self, first: usize) -> impl Iterator<Item = (usize, &[usize])> {
        let (before, mut last) = (first.checked_sub(1).map_or(0, |before| self.up_to[before]), first + 1);
        std::iter::from_fn(move || {
            loop {
                let sum = self.up_to.get(last)? - before;
                let (figure, columns) = self.columns_with.range(sum..).next()?;
                if *figure == sum {
                    last += 1;
                    return Some((last - 1, &columns[..]));
                }
                // Thousands of small figures may be needed to reach the next large one.
                last += self.up_to[last..].partition_point(|sum| *sum < before + figure);
            }
        })
    }
}

/// The evidence that proves a sum, however many columns were tried.
const ENOUGH_EVIDENCE: u64 = 18 * BIT;

/// The evidence needed for a sum, before allowing for the number of runs tried.
const BASE_EVIDENCE: u64 = 10 * BIT;

/// Verifies candidate sums on all rows that `fits` accepts. Returns those that hold, each with its number of exact
/// rows.
fn verify_sums(columns: &[&Column], rows: usize, tried: Vec<Sum>, fits: &dyn Fn(&usize) -> bool) -> Vec<(Sum, usize)> {
    struct Trial {
        sum: Sum,
        held: usize,
        near: usize,
        seen: FxHashSet<u64>,
        weight: u64,
    }
    let mut trials: Vec<Trial> =
        tried.into_iter().map(|sum| Trial { sum, held: 0, near: 0, seen: FxHashSet::default(), weight: 0 }).collect();
    if trials.is_empty() {
        return Vec::new();
    }
    let mut compared = 0;
    let mut there = vec![false; columns.len()];
    let mut before = vec![0_u128; columns.len() + 1];
    for row in (0..rows).filter(fits) {
        compared += 1;
        for (at, column) in columns.iter().enumerate() {
            let figure = column.number(row);
            there[at] |= figure > 0;
            before[at + 1] = before[at] + u128::from(figure);
        }
        for trial in &mut trials {
            let Sum { total, first, last } = trial.sum;
            let figure = columns[total].number(row);
            let apart = (before[last + 1] - before[first]).abs_diff(u128::from(figure));
            trial.near += usize::from(ratio(apart, u128::from(figure)) <= NEGLIGIBLE);
            if apart == 0 {
                trial.held += 1;
                if trial.weight < ENOUGH_EVIDENCE && trial.seen.insert(figure) {
                    trial.weight += bits(figure);
                }
            }
        }
    }
    // More columns mean more runs tried, and so more evidence required.
    let size = u64::try_from(columns.len()).unwrap_or(u64::MAX);
    let needed = (BASE_EVIDENCE + bits(size.saturating_pow(3) / 6)).min(ENOUGH_EVIDENCE);
    let proven = |trial: &Trial| {
        let parts = trial.sum.parts().filter(|&part| there[part]).count();
        ratio(trial.held, compared) >= FIFTH
            && ratio(trial.near, compared) >= NEARLY_ALL
            && trial.weight >= needed
            && parts > 1
    };
    trials.into_iter().filter(proven).map(|trial| (trial.sum, trial.held)).collect()
}

/// Drops coincidental sums, and keeps the best of the overlapping runs for each total.
fn best_runs(runs: Vec<(Sum, usize)>) -> Vec<Sum> {
    // No sum contains both a subtotal and its parts; such a "subtotal" is a choice that matches by chance.
    let within =
        |sum: &Sum, other: &Sum| other.first <= sum.total.min(sum.first) && sum.total.max(sum.last) <= other.last;
    let chance: Vec<usize> = runs
        .iter()
        .filter(|(sum, _)| runs.iter().any(|(other, _)| within(sum, other)))
        .map(|(sum, _)| sum.total)
        .collect();
    // Of runs that differ by empty columns, prefer the one that holds in most rows, and then the longest.
    let mut best: Vec<(Sum, usize)> = Vec::new();
    for (sum, held) in runs.into_iter().filter(|(sum, _)| !chance.contains(&sum.total)) {
        let near =
            |(other, _): &(Sum, usize)| other.total == sum.total && sum.first <= other.last && other.first <= sum.last;
        match best.iter().position(near) {
            None => best.push((sum, held)),
            Some(at) => {
                let (other, times) = best[at];
                if (held, sum.last - sum.first) > (times, other.last - other.first) {
                    best.remove(at);
                    best.push((sum, held));
                }
            }
        }
    }
    best.into_iter().map(|(sum, _)| sum).collect()
}

/// Random 128-bit weights for fingerprints. A fingerprint is the sum of figures times their weights, so equal
/// fingerprints mean equal figures. The weights are drawn anew each time, so no file can be crafted to collide.
#[derive(Default)]
pub struct Marks(RandomState, RandomState);

impl Marks {
    /// The random weight for an index, such as that of a choice.
    pub fn of(&self, number: u32) -> u128 {
        u128::from(self.0.hash_one(number)) << 64 | u128::from(self.1.hash_one(number))
    }
}

/// The indices of the fingerprints that equal the sum of at least `least` adjacent ones before or after them, or else
/// of all others. Sums wrap around.
pub fn of_runs(prints: &[u128], least: usize) -> Vec<usize> {
    let mut is_total = vec![false; prints.len()];
    for backwards in [false, true] {
        let mut seen = FxHashMap::with_capacity_and_hasher(prints.len() + 1, FxBuildHasher);
        seen.insert(0, 0);
        let (mut running, mut count) = (0_u128, 0_usize);
        for step in 0..prints.len() {
            let at = if backwards { prints.len() - 1 - step } else { step };
            let print = prints[at];
            if is_total[at] || print == 0 {
                continue;
            }
            if seen.get(&running.wrapping_sub(print)).is_some_and(|before| before + least <= count) {
                is_total[at] = true;
                continue;
            }
            running = running.wrapping_add(print);
            count += 1;
            seen.insert(running, count);
        }
    }
    if !is_total.contains(&true) && prints.iter().filter(|print| **print != 0).count() > 2 {
        let all = prints.iter().fold(0_u128, |sum, print| sum.wrapping_add(*print));
        for (total, print) in is_total.iter_mut().zip(prints) {
            *total = *print != 0 && print.wrapping_mul(2) == all;
        }
    }
    (0..prints.len()).filter(|&at| is_total[at]).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_bit_is_a_doubling() {
        assert_eq!([0, 1, 3, 1023].map(bits), [0, BIT, 2 * BIT, 10 * BIT]);
        assert_eq!([2, 4, 10, 47].map(bits), [BIT + 8, 2 * BIT + 4, 3 * BIT + 6, 5 * BIT + 8]);
        assert_eq!(bits(u64::MAX), 64 * BIT);
    }

    #[test]
    fn a_total_is_found_before_behind_and_among_its_parts() {
        let votes: Vec<u128> = vec![412, 381, 977, 555];
        let sum: u128 = votes.iter().sum();
        for at in 0..=votes.len() {
            let mut with = votes.clone();
            with.insert(at, sum);
            assert_eq!(of_runs(&with, 2), [at], "{with:?}");
        }
        assert!(of_runs(&votes, 2).is_empty());
    }

    #[test]
    fn the_runs_of_a_row_are_those_that_trying_all_would_find() {
        let figures: Vec<u64> = (0..60_u64).map(|at| if at % 13 == 0 { 9 * at } else { at * at % 7 }).collect();
        let row = SampledRow::new(figures.iter().copied());
        for first in 0..60 {
            let totals = |last: usize| {
                (0..60)
                    .filter(|at| figures[*at] > 0 && figures[*at] == figures[first..=last].iter().sum::<u64>())
                    .collect::<Vec<_>>()
            };
            let tried = (first + 1..60).map(|last| (last, totals(last))).filter(|(_, totals)| !totals.is_empty());
            assert!(row.runs_from(first).map(|(last, totals)| (last, totals.to_vec())).eq(tried), "{first}");
        }
    }
}
