//! Verifies a candidate equation on every row, in exact integer arithmetic.

use super::Terms;
use crate::matrix::{At, MISSING, Matrix};

/// How many of the rows that violate an equation are reported.
const FIRST: usize = 3;

/// The most columns that may be added to an equation to explain its exceptions.
const MOST_JOINED: usize = 4;

/// A view of the numeric columns of a matrix.
pub(super) struct Numbers<'m> {
    /// The numbers of each column; a blank cell is [`MISSING`].
    columns: Vec<&'m [u64]>,
    /// The index of each column in the matrix.
    pub ids: Vec<usize>,
    /// For each column, the number of cells that are neither blank nor zero.
    pub filled: Vec<u64>,
    /// The file and line of each row.
    pub places: &'m [At],
}

impl<'m> Numbers<'m> {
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
    pub(super) fn given(&self, column: usize, row: usize) -> Option<u64> {
        Some(self.columns[column][row]).filter(|number| *number != MISSING)
    }

    /// The signed sum of the terms in a row (0 if the equation holds), and whether any term is non-zero.
    fn rest(&self, terms: &Terms, row: usize) -> (i128, bool) {
        terms.iter().fold((0, false), |(rest, any), &(column, sign)| {
            let number = self.at(column, row);
            (rest + i128::from(sign) * i128::from(number), any || number != 0)
        })
    }

    /// Counts the rows in which some term is non-zero, and the rows that violate the equation.
    pub(super) fn tally(&self, terms: &Terms, rows: impl Iterator<Item = usize>) -> (u64, u64) {
        rows.fold((0, 0), |(counted, exceptions), row| {
            let (rest, any) = self.rest(terms, row);
            (counted + u64::from(any), exceptions + u64::from(rest != 0))
        })
    }
}

/// An equation between columns that holds in nearly all rows.
pub(super) struct Held {
    /// The columns with their signs; they sum to zero.
    pub terms: Terms,
    /// The number of rows in which some term is non-zero.
    pub rows: u64,
    /// The number of rows that violate the equation.
    pub exceptions: u64,
    /// The indices of the first few violating rows.
    pub first: Vec<usize>,
}

/// Tests an equation on all rows, adding columns that explain its exceptions. `None` unless it holds in nearly all rows
/// and needs every one of its terms.
pub(super) fn hold(numbers: &Numbers, terms: &Terms) -> Option<Held> {
    let mut terms = terms.clone();
    let mut wrong = exceptions(numbers, &terms)?;
    for _ in 0..MOST_JOINED {
        let Some((column, sign, left)) = best_to_join(numbers, &terms, &wrong) else { break };
        if left * 2 > wrong.len() {
            break;
        }
        terms.push((column, sign));
        terms.sort_unstable();
        wrong = exceptions(numbers, &terms)?;
    }
    let (rows, exceptions) = numbers.tally(&terms, 0..numbers.rows());
    let few = exceptions * 50 <= rows && rows * 20 >= u64::try_from(numbers.rows()).unwrap_or(u64::MAX);
    let needed = |at: usize| {
        let mut without = terms.clone();
        without.remove(at);
        numbers.tally(&without, 0..numbers.rows()).1 >= exceptions * 2 + 3
    };
    let sums_up = few && (0..terms.len()).all(needed);
    let first = wrong.iter().take(FIRST).map(|(row, _)| *row).collect();
    sums_up.then_some(Held { terms, rows, exceptions, first })
}

/// The rows that violate an equation, each with its residual; `None` if they are more than one in twenty.
fn exceptions(numbers: &Numbers, terms: &Terms) -> Option<Vec<(usize, i128)>> {
    let most = numbers.rows() / 20;
    let mut wrong = Vec::new();
    for row in 0..numbers.rows() {
        let (rest, _) = numbers.rest(terms, row);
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
fn best_to_join(numbers: &Numbers, terms: &Terms, wrong: &[(usize, i128)]) -> Option<(usize, i8, usize)> {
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
