//! Verifies a candidate equation on every row, in exact integer arithmetic.

use super::Terms;
use crate::matrix::{At, MISSING, Matrix};

/// How many of the rows that violate an equation are reported.
const EXCEPTIONS_REPORTED: usize = 3;

/// The most columns that may be added to an equation to explain its exceptions.
const MAX_ADDED_COLUMNS: usize = 4;

/// A view of the numeric columns of a matrix.
pub(super) struct NumericColumns<'m> {
    /// The numbers of each column; a blank cell is [`MISSING`].
    columns: Vec<&'m [u64]>,
    /// The index of each column in the matrix.
    pub ids: Vec<usize>,
    /// For each column, the number of cells that are neither blank nor zero.
    pub filled: Vec<u64>,
    /// The file and line of each row.
    pub places: &'m [At],
}

impl<'m> NumericColumns<'m> {
    /// Selects these columns of a matrix, dropping those with only zeros and blanks.
    pub(super) fn new(matrix: &'m Matrix, columns: &[usize]) -> Self {
        let mut numbers = Self { columns: Vec::new(), ids: Vec::new(), filled: Vec::new(), places: &matrix.places };
        for &id in columns {
            let column = matrix.columns[id].as_slice();
            let filled = column.iter().filter(|number| !matches!(**number, 0 | MISSING)).count();
            if filled > 0 {
                numbers.columns.push(column);
                numbers.ids.push(id);
                numbers.filled.push(u64::try_from(filled).unwrap_or(u64::MAX));
            }
        }
        numbers
    }

    pub(super) fn len(&self) -> usize {
        self.columns.len()
    }

    pub(super) fn rows(&self) -> usize {
        self.places.len()
    }

    /// The value of a cell; 0 if it is blank.
    pub(super) fn at(&self, column: usize, row: usize) -> u64 {
        let number = self.columns[column][row];
        if number == MISSING { 0 } else { number }
    }

    /// The value of a cell; `None` if it is blank.
    pub(super) fn value_if_filled(&self, column: usize, row: usize) -> Option<u64> {
        Some(self.columns[column][row]).filter(|number| *number != MISSING)
    }

    /// The signed sum of the terms in a row (0 if the equation holds), and whether any term is non-zero.
    fn residual(&self, terms: &Terms, row: usize) -> (i128, bool) {
        terms.iter().fold((0, false), |(rest, any), &(column, sign)| {
            let number = self.at(column, row);
            (rest + i128::from(sign) * i128::from(number), any || number != 0)
        })
    }

    /// Counts the rows in which some term is non-zero, and the rows that violate the equation.
    pub(super) fn count_exceptions(&self, terms: &Terms, rows: impl Iterator<Item = usize>) -> (u64, u64) {
        rows.fold((0, 0), |(counted, exceptions), row| {
            let (rest, any) = self.residual(terms, row);
            (counted + u64::from(any), exceptions + u64::from(rest != 0))
        })
    }
}

/// An equation between columns that holds in nearly all rows.
pub(super) struct Equation {
    /// The columns with their signs; they sum to zero.
    pub terms: Terms,
    /// The number of rows in which some term is non-zero.
    pub rows: u64,
    /// The number of rows that violate the equation.
    pub exceptions: u64,
    /// The indices of the first few violating rows.
    pub first: Vec<usize>,
}

/// An equation holds if it has at most one exception in this many non-zero rows.
const ROWS_PER_EXCEPTION: u64 = 50;

/// At least one row in this many must be non-zero, since sparse columns add up by chance.
const ROWS_PER_NON_ZERO_ROW: u64 = 20;

/// A term is needed if dropping it doubles the exceptions and adds this many more.
const MIN_EXTRA_EXCEPTIONS: u64 = 3;

/// Tests an equation on all rows, adding columns that explain its exceptions. `None` unless it holds in nearly all rows
/// and needs every one of its terms.
pub(super) fn verify(numbers: &NumericColumns, terms: &Terms) -> Option<Equation> {
    let mut terms = terms.clone();
    let mut wrong = exceptions(numbers, &terms)?;
    for _ in 0..MAX_ADDED_COLUMNS {
        let Some((column, sign, left)) = best_extra_column(numbers, &terms, &wrong) else { break };
        if left * 2 > wrong.len() {
            break;
        }
        terms.push((column, sign));
        terms.sort_unstable();
        wrong = exceptions(numbers, &terms)?;
    }
    let (rows, exceptions) = numbers.count_exceptions(&terms, 0..numbers.rows());
    let few = exceptions * ROWS_PER_EXCEPTION <= rows
        && rows * ROWS_PER_NON_ZERO_ROW >= u64::try_from(numbers.rows()).unwrap_or(u64::MAX);
    let needed = |at: usize| {
        let mut without = terms.clone();
        without.remove(at);
        numbers.count_exceptions(&without, 0..numbers.rows()).1 >= exceptions * 2 + MIN_EXTRA_EXCEPTIONS
    };
    let sums_up = few && (0..terms.len()).all(needed);
    let first = wrong.iter().take(EXCEPTIONS_REPORTED).map(|(row, _)| *row).collect();
    sums_up.then_some(Equation { terms, rows, exceptions, first })
}

/// With more than one exception in this many rows, an equation is abandoned rather than repaired.
const ROWS_PER_REPAIRABLE_EXCEPTION: usize = 20;

/// The rows that violate an equation, each with its residual; `None` if they are more than one in twenty.
fn exceptions(numbers: &NumericColumns, terms: &Terms) -> Option<Vec<(usize, i128)>> {
    let most = numbers.rows() / ROWS_PER_REPAIRABLE_EXCEPTION;
    let mut wrong = Vec::new();
    for row in 0..numbers.rows() {
        let (rest, _) = numbers.residual(terms, row);
        if rest != 0 {
            wrong.push((row, rest));
            if wrong.len() > most {
                return None;
            }
        }
    }
    Some(wrong)
}

/// The extra column that best repairs an equation: its index, its sign, and the number of exceptions left.
fn best_extra_column(numbers: &NumericColumns, terms: &Terms, wrong: &[(usize, i128)]) -> Option<(usize, i8, usize)> {
    if wrong.is_empty() {
        return None;
    }
    let free = (0..numbers.len()).filter(|column| terms.iter().all(|(other, _)| other != column));
    let tries = free.flat_map(|column| [(column, 1_i8), (column, -1)]).map(|(column, sign)| {
        let (mut mended, mut filled) = (0, 0);
        for &(row, rest) in wrong {
            let number = numbers.at(column, row);
            filled += u64::from(number != 0);
            mended += usize::from(rest + i128::from(sign) * i128::from(number) == 0);
        }
        // Every other row in which the column is not zero would be a new exception.
        let broken = usize::try_from(numbers.filled[column] - filled).unwrap_or(usize::MAX);
        (column, sign, (wrong.len() - mended).saturating_add(broken))
    });
    tries.min_by_key(|(_, _, left)| *left)
}
