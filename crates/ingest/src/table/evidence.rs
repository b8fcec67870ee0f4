//! What the cells of a column prove about it, whatever its header.

use std::cmp::Reverse;
use std::hash::BuildHasher;

use rustc_hash::FxBuildHasher;

use super::figures::is_descriptive;
use super::rows::Column;
use super::{Table, Value};
use crate::dictionary::cells::{figure, is_nothing, is_time};
use crate::dictionary::role::Role;
use crate::dictionary::words;

/// So many numbers do not ascend by chance.
const CONVINCING_ROWS: usize = 8;

/// Returns `true` if a column numbers its rows. Labels among the numbers, such as `Total`, are passed over.
pub(crate) fn is_serial(table: &Table, column: usize) -> bool {
    let numbers = table.counted.iter().filter_map(|row| figure(table.cell(row, column)));
    let mut pairs = numbers.clone().zip(numbers.clone().skip(1));
    if table.rows.lines.is_empty() || !pairs.all(|(one, next)| one.checked_add(1) == Some(next)) {
        return false;
    }
    // Votes may ascend too, but they do not begin a row, and totals do not repeat a name in one place.
    let are_ballots = || {
        let keys =
            table.columns_where(|role| role.is_place() || matches!(role, Role::Choice | Role::Party | Role::Contest));
        table.has_labels() && 2 * table.joined(&keys).values.len() < table.counted.len()
    };
    let (first, rows) = (numbers.clone().next(), numbers.count());
    let begins_row = column == 0 && (first <= Some(1) || (rows >= CONVINCING_ROWS && !table.has(Role::Station)));
    rows > 2
        && (begins_row
            || words::has_any(&table.headers[column], &["identifier", "no-ballot-number"])
            || (rows >= CONVINCING_ROWS && are_ballots()))
}

/// Returns `true` if few cells of a column repeat. Those that do may be a fault.
pub(crate) fn is_mostly_distinct(table: &Table, column: usize) -> bool {
    let rows: u64 = table.values(column).iter().map(|value| value.rows).sum();
    5 * table.filled(column).len() as u64 >= 4 * rows
}

/// Returns `true` if a column identifies its rows, and so holds no quantity.
pub(crate) fn is_identifier(table: &Table, column: usize) -> bool {
    let header = &table.headers[column];
    // A header that recurs may begin a second table beside the first.
    if !header.is_empty() && table.with_same_header(column).0 < column {
        return false;
    }
    if table.has_numbers(column) {
        let numbers = || table.counted.iter().filter_map(|row| figure(table.cell(row, column)));
        // `No` may begin the name of a list, so the numbers under it must ascend.
        let is_numbered = || {
            words::has(header, "identifier")
                && !header.contains(char::is_numeric)
                && table.counted.len() > 2
                && numbers().is_sorted()
        };
        return is_serial(table, column)
            || ((names_code(header) || is_numbered()) && table.counted.len() > 1 && is_mostly_distinct(table, column));
    }
    let is_code =
        |cell: &str| cell.contains(char::is_numeric) && !cell.contains([' ', '@', '%', '+']) && !is_time(cell);
    table.counted.len() >= CONVINCING_ROWS && table.mostly(column, is_code) && is_mostly_distinct(table, column)
}

/// Returns `true` if a column has changes such as `+0.9` and `-2.6`.
pub(crate) fn is_signed(table: &Table, column: usize) -> bool {
    table.filled(column).len() > 1 && table.mostly(column, |cell| cell.starts_with(['+', '-', '−']))
}

/// Returns the open columns that can be the choice on ballots, the likeliest first: text that varies and repeats.
pub(crate) fn possible_choices(table: &Table) -> Vec<usize> {
    let mut columns = table.open_where(|&column| {
        let values = table.filled(column).len();
        values > 1
            && values < table.counted.len()
            && !table.has_numbers(column)
            && !is_descriptive(table, column)
            && !is_identifier(table, column)
            && !table.mostly(column, is_time)
    });
    // Columns about the voter usually come before the vote.
    columns.sort_by_key(|&column| Reverse((words::has(&table.headers[column], "voting"), column)));
    columns
}

/// The figures of one place, reduced to a number that adds up as they do.
pub(crate) struct PlaceSum {
    /// The first row of the place.
    pub row: usize,
    pub digest: u64,
    /// Whether all figures are multiples of ten, which add up by chance.
    pub is_round: bool,
    /// How many figures are too large to add up by chance.
    pub large: usize,
}

/// Returns the figures of each run of counted rows that agree in `place`, in the order of the file.
pub(crate) fn place_sums(table: &Table, place: &Column, figures: &[usize]) -> Vec<PlaceSum> {
    let labels = table.joined(&table.columns_where(|role| matches!(role, Role::Choice | Role::Party | Role::Contest)));
    let read = |column: &usize| {
        let cells = &table.rows.columns[*column];
        (
            *column,
            cells,
            Vec::from_iter(cells.values.iter().map(|cell| table.numbers.whole_number(cell.as_bytes()).unwrap_or(0))),
        )
    };
    let (figures, mut sums) = (Vec::from_iter(figures.iter().map(read)), Vec::<PlaceSum>::new());
    for (rows, code) in place.runs(&table.counted) {
        if sums.last().is_none_or(|last| place.code(last.row) != code) {
            sums.push(PlaceSum { row: rows.start, digest: 0, is_round: true, large: 0 });
        }
        let Some(sum) = sums.last_mut() else { continue };
        for (column, cells, by_code) in &figures {
            for row in rows.clone() {
                let (figure, key) = (by_code[cells.code(row)], FxBuildHasher.hash_one((column, labels.code(row))));
                sum.digest = sum.digest.wrapping_add(figure.wrapping_mul(FxBuildHasher.hash_one(key ^ key >> 29)));
                sum.is_round &= figure.is_multiple_of(10);
                sum.large += usize::from(figure >= 100);
            }
        }
    }
    sums
}

/// Returns `true` if most rows have nothing in a column. A time that few rows have marks them, as `deleted_at` does.
pub(crate) fn has_gaps(table: &Table, column: usize) -> bool {
    let is_empty = |value: &Value| is_nothing(&value.text) || words::is(&value.text, "null");
    let (empty, filled): (Vec<_>, Vec<_>) = table.values(column).into_iter().partition(is_empty);
    let rows = |values: Vec<Value>| values.iter().map(|value| value.rows).sum::<u64>();
    rows(empty) > rows(filled)
}

/// Returns `true` if a header ends in a word such as `id`, and names no figure of a protocol.
pub(crate) fn names_code(header: &str) -> bool {
    let ends_so = words::normalise(header).rsplit_once(' ').is_some_and(|(_, last)| words::has(last, "identifier"));
    ends_so && words::has(header, "identifier") && words::header_role(header).is_none_or(|role| !role.is_figure())
}

/// Returns `true` if each run of rows with one figure under `total` has votes that add up to it.
pub(crate) fn sums_its_rows(table: &Table, total: usize, votes: usize) -> bool {
    let number = |row: usize, column: usize| figure(table.cell(row, column)).map_or(0, u128::from);
    let rows: Vec<usize> = table.counted.iter().collect();
    let mut runs: Vec<&[usize]> =
        rows.chunk_by(|left, right| table.cell(*left, total) == table.cell(*right, total)).collect();
    // A sample may end within a run.
    runs.truncate(runs.len().saturating_sub(usize::from(!table.head.is_whole)));
    runs.iter().any(|run| run.len() > 1)
        && runs.iter().all(|run| number(run[0], total) == run.iter().map(|row| number(*row, votes)).sum())
}
