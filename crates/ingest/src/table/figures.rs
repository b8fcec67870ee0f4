//! The figures in the columns of a table, and in the rows around it.

use saylau_sources::form::{Position, Times};
use saylau_sources::values::moments;
use saylau_tally::count::Account;

use super::Table;
use super::evidence::{is_identifier, is_signed};
use super::head::{TrimmedRow, parse_rows};
use crate::dictionary::cells::{days, figure};
use crate::dictionary::role::Role;
use crate::dictionary::words;

/// The figures of a column in the counted rows; an empty cell is 0.
pub(crate) fn figures(table: &Table, column: usize) -> Vec<u128> {
    let cells = &table.rows.columns[column];
    let by_code: Vec<u64> =
        cells.values.iter().map(|cell| table.numbers.whole_number(cell.as_bytes()).unwrap_or(0)).collect();
    let mut figures = Vec::with_capacity(table.counted.len());
    figures.extend(table.counted.iter().map(|row| u128::from(by_code[cells.code(row)])));
    figures
}

/// Returns the sums of `columns` in the counted rows.
pub(crate) fn sums(table: &Table, columns: &[usize]) -> Vec<u128> {
    let mut sums = vec![0; table.counted.len()];
    for column in columns {
        sums.iter_mut().zip(figures(table, *column)).for_each(|(sum, figure)| *sum += figure);
    }
    sums
}

/// Returns the account and figure of a row outside the table that states a total.
pub(crate) fn stated_total(row: &TrimmedRow) -> Option<(Account, u64)> {
    let (label, cell) = match row.filled().collect::<Vec<_>>()[..] {
        [label, cell] => (label, cell),
        [line] => line.rsplit_once(':')?,
        _ => return None,
    };
    match words::exact_role(label)? {
        Role::Account(account) => Some((account, figure(cell)?)),
        _ => None,
    }
}

/// Returns `true` if a column has the votes of a candidate, or figures under a header that nothing explains.
fn may_be_candidate(table: &Table, column: usize) -> bool {
    let is_unknown = || {
        table.has_numbers(column)
            && words::header_role(&table.headers[column]).is_none()
            && !is_descriptive(table, column)
    };
    !words::is_answer(&table.headers[column])
        && table.roles[column].map_or_else(is_unknown, |role| role == Role::Option)
}

/// Returns `true` if a column's header says that it only describes its row.
pub(crate) fn is_descriptive(table: &Table, column: usize) -> bool {
    let header = &table.headers[column];
    if table.has_numbers(column) {
        let has_percentages = table.mostly(column, |cell| cell.ends_with('%'));
        // `n` also heads a count.
        let numbers_rows = match words::normalise(header).as_str() {
            "" | "n" if !header.contains(['#', '№']) => {
                let numbers = table.counted.iter().map(|row| figure(table.rows.cell(row, column)));
                (column == 0 || table.counted.len() > 1)
                    && numbers
                        .clone()
                        .zip(numbers.skip(1))
                        .all(|(one, next)| next.is_some() && one.and_then(|one| one.checked_add(1)) == next)
            }
            "" => true,
            // The numbers of rows come before the votes. After those of candidates, `No` has votes too.
            "no" if !header.contains('.') => !(0..column).any(|left| may_be_candidate(table, left)),
            _ => words::is(header, "row-number"),
        };
        // `pct` can also mean precinct.
        let is_share = words::is_share(header)
            && (header.contains('%')
                || table.values(column).iter().all(|value| !value.text.parse().is_ok_and(|whole: u64| whole > 100)));
        has_percentages
            || numbers_rows
            || is_share
            || is_identifier(table, column)
            || is_signed(table, column)
            || words::is(header, "descriptive-figure")
    } else {
        words::has_any(header, &["notes", "method", "descriptive", "descriptive-figure"])
    }
}

impl Table {
    /// Returns whether the oldest row of the sample comes first, or `None` if its rows are in no order of time.
    pub(crate) fn is_oldest_first(&self) -> Option<bool> {
        let Some(column) = self.column(Role::Time) else { return Some(true) };
        let moment = |row: &TrimmedRow| {
            let cell = row.cells.get(column)?;
            let mut time: Vec<u32> = cell
                .split_once([' ', 'T'])
                .map_or(cell.as_str(), |(_, time)| time)
                .split(|letter: char| !letter.is_ascii_digit())
                .filter_map(|part| part.parse().ok())
                .collect();
            let half = ["AM", "PM"].into_iter().position(|half| cell.to_uppercase().contains(half));
            if let (Some(hour), Some(half)) = (time.first_mut(), half) {
                *hour = *hour % 12 + if half == 0 { 0 } else { 12 };
            }
            (!cell.is_empty()).then(|| (days(cell).last().copied(), time))
        };
        let rows = parse_rows(&self.head.text[self.head.data.1..], self.head.opening.delimiter);
        let moments: Vec<_> = rows.filter_map(|row| moment(&row)).collect();
        if moments.is_sorted() { Some(true) } else { moments.iter().rev().is_sorted().then_some(false) }
    }

    /// Returns the column of times, if there is one and the count can read those of the first rows.
    pub(crate) fn times(&self) -> Option<Times> {
        let [column] = self.columns(Role::Time)[..] else { return None };
        let rows = parse_rows(&self.head.text[self.head.data.1..], self.head.opening.delimiter);
        let cells: Vec<String> = rows.map(|row| row.cell(column).to_owned()).filter(|cell| !cell.is_empty()).collect();
        // Only a day after the twelfth shows whether it is written before its month.
        let is_day_first = |cell: &str| match (&days(cell)[..], cell.split_once('/')) {
            ([day], Some((first, _))) if day.day() > 12 && first.len() < 3 => Some(first.parse() == Ok(day.day())),
            _ => None,
        };
        (!cells.is_empty() && cells.iter().all(|cell| moments(cell).is_some())).then(|| Times {
            column: Position(column),
            day_first: self.values(column).iter().find_map(|value| is_day_first(&value.text)),
            newest_first: self.is_oldest_first() == Some(false),
        })
    }
}
