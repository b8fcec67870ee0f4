//! Finds inequalities `a ≥ b` between columns that hold in all or nearly all rows.

use super::exact::{Equation, NumericColumns};
use super::{Compared, Found};

/// The most inequalities that are reported.
const MAX_REPORTED: usize = 12;

/// The approximate number of rows on which a pair is screened before it is tested on all rows.
const SCREENED_ROWS: usize = 512;

/// How many of the rows that violate an inequality are reported.
const EXCEPTIONS_REPORTED: usize = 3;

/// Finds the inequalities `a ≥ b` that hold in 99 % of rows, the tightest first. Omits those implied by an equation or
/// by two other inequalities, and mostly zero columns, which are trivially the smaller.
pub(super) fn find(numbers: &NumericColumns, sums: &[Equation]) -> Vec<Found> {
    let rows = u64::try_from(numbers.rows()).unwrap_or(u64::MAX);
    let columns: Vec<usize> = (0..numbers.len()).filter(|&column| numbers.filled[column] * 2 > rows).collect();
    let step = numbers.rows().div_ceil(SCREENED_ROWS).max(1);
    let above = |a: usize, b: usize| a != b && exceptions(numbers, a, b, step).is_some();
    let table: Vec<Vec<bool>> = columns.iter().map(|&a| columns.iter().map(|&b| above(a, b)).collect()).collect();
    let total = |column: usize| (0..numbers.rows()).map(|row| u128::from(numbers.at(column, row))).sum::<u128>();
    let totals: Vec<u128> = columns.iter().map(|&column| total(column)).collect();
    let mut pairs = Vec::new();
    for (a, row) in table.iter().enumerate() {
        for b in (0..columns.len()).filter(|&b| row[b] && !table[b][a]) {
            let between = (0..columns.len()).any(|c| row[c] && table[c][b] && !table[c][a] && !table[b][c]);
            if !between && !sums.iter().any(|sum| is_implied_by(sum, columns[a], columns[b])) {
                pairs.push((a, b));
            }
        }
    }
    // The closer the two totals, the less likely the inequality is a coincidence.
    let closeness = |(a, b): (usize, usize)| totals[b] * 1_000_000 / totals[a].max(1);
    pairs.sort_by(|&one, &other| closeness(other).cmp(&closeness(one)).then_with(|| one.cmp(&other)));
    let told = pairs.into_iter().filter_map(|(a, b)| {
        let (a, b) = (columns[a], columns[b]);
        let wrong = exceptions(numbers, a, b, 1)?;
        Some(Found {
            left: vec![a],
            comparison: Compared::AtLeast,
            right: vec![b],
            rows,
            exceptions: u64::try_from(wrong.len()).unwrap_or(u64::MAX),
            first: wrong.iter().take(EXCEPTIONS_REPORTED).map(|&row| numbers.places[row]).collect(),
        })
    });
    told.take(MAX_REPORTED).collect()
}

/// An inequality holds if it has at most one exception in this many rows.
const ROWS_PER_EXCEPTION: usize = 100;

/// Tests every `step`th row and returns those in which column `a` is less than `b`; `None` if they exceed 1 %.
fn exceptions(numbers: &NumericColumns, a: usize, b: usize, step: usize) -> Option<Vec<usize>> {
    let most = numbers.rows() / step / ROWS_PER_EXCEPTION;
    let mut wrong = Vec::new();
    for row in (0..numbers.rows()).step_by(step) {
        if let (Some(a), Some(b)) = (numbers.value_if_filled(a, row), numbers.value_if_filled(b, row))
            && a < b
        {
            wrong.push(row);
            if wrong.len() > most {
                return None;
            }
        }
    }
    Some(wrong)
}

/// Whether the equation has the form `a = b + …`, which implies `a ≥ b`.
fn is_implied_by(sum: &Equation, a: usize, b: usize) -> bool {
    let sign = |column: usize| sum.terms.iter().find(|(other, _)| *other == column).map(|(_, sign)| *sign);
    let alone = |sign: i8| sum.terms.iter().filter(|(_, other)| *other == sign).count() == 1;
    match (sign(a), sign(b)) {
        (Some(of_a), Some(of_b)) => of_a != of_b && alone(of_a),
        _ => false,
    }
}
