//! Finds relations between numeric columns that hold in all rows, or all but a few: `a = b + c`, `a + b = c + d`,
//! `a ≥ b`.
//!
//! The lines of a results protocol must add up, so these equations reveal what unlabelled columns mean. Trying every
//! small sum of a hundred columns on a hundred thousand rows would take days. Instead, many small samples of rows are
//! drawn. With a random weight for each sampled row, a column becomes one fingerprint, a sum of columns becomes a sum
//! of fingerprints, and equal sums are found by hash lookup. Each candidate is then verified on every row in exact
//! arithmetic; only that counts. Many small samples also find relations that have exceptions.

mod candidates;
mod exact;
mod order;
mod span;

use self::exact::{Equation, NumericColumns};
use super::matrix::{At, Matrix};

/// The most columns that are searched for relations.
pub const COLUMNS_COMPARED: usize = 128;

/// With fewer rows than this, an equation needs numbers so large that it is unlikely to hold by chance.
const FEW_ROWS: usize = 8;

/// The most equations that are reported.
const MAX_REPORTED: usize = 40;

/// The most candidate equations that are verified on every row.
const MAX_VERIFIED: usize = 400;

/// A relation between columns of numbers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Relation {
    /// The positions of the columns on the left, 1 for the first; their numbers are added up.
    pub left: Vec<usize>,
    /// How the sums compare.
    pub comparison: Compared,
    /// The positions of the columns on the right.
    pub right: Vec<usize>,
    /// The number of rows in which some of the columns are non-zero.
    pub rows: u64,
    /// The number of rows that violate the relation.
    pub exceptions: u64,
    /// The file and line of the first few violating rows.
    pub first: Vec<(String, u64)>,
}

/// How two sums compare.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Compared {
    /// They are equal.
    Equal,
    /// The left one is not smaller.
    AtLeast,
}

/// An equation as signed columns that sum to zero: `(column, ±1)`, sorted by column.
type Terms = Vec<(usize, i8)>;

/// A relation as [`find`] returns it, with columns given by their indices in the matrix.
pub struct Found {
    /// The columns on the left; their numbers are added up.
    pub left: Vec<usize>,
    /// How the sums compare.
    pub comparison: Compared,
    /// The columns on the right.
    pub right: Vec<usize>,
    /// The number of rows in which some of the columns are non-zero.
    pub rows: u64,
    /// The number of rows that violate the relation.
    pub exceptions: u64,
    /// The locations of the first few violating rows.
    pub first: Vec<At>,
}

/// Finds the equations and inequalities between these columns of a matrix.
pub fn find(matrix: &Matrix, columns: &[usize]) -> Vec<Found> {
    if matrix.rows() < 2 {
        return Vec::new();
    }
    let numbers = NumericColumns::new(matrix, &columns[..columns.len().min(COLUMNS_COMPARED)]);
    let sums = find_equations(&numbers);
    let orders = if matrix.rows() < FEW_ROWS { Vec::new() } else { order::find(&numbers, &sums) };
    let told = sums.into_iter().map(|held| to_relation(&numbers, &held)).chain(orders);
    told.map(|found| Found {
        left: found.left.iter().map(|&at| numbers.ids[at]).collect(),
        right: found.right.iter().map(|&at| numbers.ids[at]).collect(),
        ..found
    })
    .collect()
}

/// The equations that hold, those with the fewest terms first, without any that follow from earlier ones.
fn find_equations(numbers: &NumericColumns) -> Vec<Equation> {
    let mut accepted: Vec<Equation> = Vec::new();
    let mut span = span::Span::default();
    let mut tried = 0;
    for terms in candidates::find(numbers) {
        if accepted.len() == MAX_REPORTED || tried == MAX_VERIFIED {
            break;
        }
        if span.implies(&terms) {
            continue;
        }
        tried += 1;
        let Some(held) = exact::verify(numbers, &terms) else { continue };
        if numbers.rows() < FEW_ROWS && !is_significant(numbers, &held) {
            continue;
        }
        if span.implies(&held.terms) || accepted.iter().any(|other| is_noisy_variant_of(&held, other)) {
            continue;
        }
        span.add(&held.terms);
        accepted.push(held);
    }
    accepted.sort_by(|a, b| a.terms.len().cmp(&b.terms.len()).then_with(|| a.terms.cmp(&b.terms)));
    accepted
}

/// The bits of evidence required beyond those that the choice of columns could explain.
const SAFETY_BITS: usize = 8;

/// Whether an equation over few rows is unlikely to be a coincidence: it has no exception, and its numbers have more
/// bits in total than it takes to choose the columns.
fn is_significant(numbers: &NumericColumns, held: &Equation) -> bool {
    let largest = |row| held.terms.iter().map(|(column, _)| numbers.at(*column, row)).max().unwrap_or(0);
    let digits: u32 = (0..numbers.rows()).filter_map(|row| largest(row).checked_ilog2()).sum();
    held.exceptions == 0 && digits as usize >= 2 * numbers.len() + SAFETY_BITS
}

/// Whether an equation shares most of its terms with `other` but has more exceptions, so its other terms are noise.
fn is_noisy_variant_of(held: &Equation, other: &Equation) -> bool {
    let shared = |sign: i8| held.terms.iter().filter(|(at, s)| other.terms.contains(&(*at, s * sign))).count();
    held.exceptions > other.exceptions && shared(1).max(shared(-1)) * 3 >= held.terms.len() * 2
}

/// Converts an equation to a [`Found`], with the side that has fewer columns on the left.
fn to_relation(numbers: &NumericColumns, held: &Equation) -> Found {
    let side = |sign: i8| held.terms.iter().filter(|(_, s)| *s == sign).map(|(at, _)| *at).collect::<Vec<_>>();
    let (plus, minus) = (side(1), side(-1));
    let (left, right) = if plus.len() <= minus.len() { (plus, minus) } else { (minus, plus) };
    Found {
        left,
        comparison: Compared::Equal,
        right,
        rows: held.rows,
        exceptions: held.exceptions,
        first: held.first.iter().map(|&row| numbers.places[row]).collect(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::matrix::MISSING;

    fn matrix(rows: &[Vec<u64>]) -> Matrix {
        let mut matrix = Matrix::new(rows[0].len(), 1 << 20);
        for (line, row) in rows.iter().enumerate() {
            matrix.add(row, At { file: 0, line: u64::try_from(line).unwrap() + 2 });
        }
        matrix
    }

    fn told(rows: &[Vec<u64>]) -> Vec<(Vec<usize>, Vec<usize>, u64)> {
        let columns: Vec<usize> = (0..rows[0].len()).collect();
        let found = find(&matrix(rows), &columns);
        let equal = found.into_iter().filter(|found| found.comparison == Compared::Equal);
        equal.map(|found| (found.left, found.right, found.exceptions)).collect()
    }

    /// A deterministic pseudo-random vote count for a cell.
    fn noise(row: u64, column: u64) -> u64 {
        let mixed = (row * 64 + column + 1).wrapping_mul(0x9e37_79b9_7f4a_7c15);
        let mixed = (mixed ^ (mixed >> 31)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        (mixed ^ (mixed >> 29)) % 997
    }

    /// Generates station protocols with the columns: on list, received, in boxes, unused, invalid, valid, four parties.
    fn protocols(stations: u64) -> Vec<Vec<u64>> {
        (0..stations)
            .map(|row| {
                let parties = [noise(row, 1), noise(row, 2) / 3, noise(row, 3) / 9, noise(row, 4) / 50];
                let (valid, invalid) = (parties.iter().sum::<u64>(), noise(row, 5) / 40);
                let (in_boxes, unused) = (valid + invalid, noise(row, 6));
                let received = in_boxes + unused;
                let mut line = vec![received + noise(row, 7), received, in_boxes, unused, invalid, valid];
                line.extend(parties);
                line
            })
            .collect()
    }

    #[test]
    fn the_lines_of_a_protocol_are_found_to_add_up() {
        let expected = [(vec![1], vec![2, 3], 0), (vec![2], vec![4, 5], 0), (vec![5], vec![6, 7, 8, 9], 0)];
        assert_eq!(told(&protocols(300)), expected);
    }

    #[test]
    fn a_relation_that_fails_in_a_few_rows_is_told_with_their_number() {
        let mut rows = protocols(1000);
        for row in [10, 20, 30, 40, 500] {
            rows[row][2] += 1;
        }
        let found = told(&rows);
        assert!(found.contains(&(vec![5], vec![6, 7, 8, 9], 0)), "{found:?}");
        assert!(found.contains(&(vec![2], vec![4, 5], 5)), "{found:?}");
        assert!(
            found
                .iter()
                .any(|(left, right, _)| left.len() + right.len() >= 3 && (left.contains(&1) || right.contains(&1)))
        );
    }

    #[test]
    fn a_line_that_is_nearly_always_zero_joins_the_sum_it_belongs_to() {
        let mut rows = protocols(2000);
        for (number, row) in rows.iter_mut().enumerate() {
            let lost = if number % 100 == 7 { 3 } else { 0 };
            row[3] -= lost.min(row[3]);
            let lost = row[1] - row[2] - row[3];
            row.push(lost);
        }
        assert!(told(&rows).contains(&(vec![1], vec![2, 3, 10], 0)), "{:?}", told(&rows));
    }

    #[test]
    fn columns_that_have_nothing_to_do_with_each_other_have_no_relation() {
        let rows: Vec<Vec<u64>> = (0..500).map(|row| (0..30).map(|column| noise(row, column)).collect()).collect();
        assert_eq!(told(&rows), []);
    }

    #[test]
    fn sparse_columns_do_not_add_up_by_chance() {
        let sparse = |row: u64, column: u64| if noise(row, column) < 20 { noise(row, column + 40) % 3 } else { 0 };
        let rows: Vec<Vec<u64>> = (0..2000).map(|row| (0..24).map(|column| sparse(row, column)).collect()).collect();
        assert_eq!(told(&rows), []);
    }

    #[test]
    fn the_largest_numbers_do_not_overflow() {
        let rows: Vec<Vec<u64>> =
            (0..50).map(|row| vec![u64::MAX - 1 - noise(row, 1), u64::MAX - 1, noise(row, 1), MISSING]).collect();
        assert_eq!(told(&rows), [(vec![1], vec![0, 2], 0)]);
    }

    #[test]
    fn a_line_that_is_never_smaller_than_another_is_told() {
        let rows = protocols(300);
        let found = find(&matrix(&rows), &(0..10).collect::<Vec<_>>());
        let orders: Vec<(Vec<usize>, Vec<usize>)> = found
            .into_iter()
            .filter(|found| found.comparison == Compared::AtLeast)
            .map(|found| (found.left, found.right))
            .collect();
        assert!(orders.contains(&(vec![0], vec![1])), "{orders:?}");
    }
}
