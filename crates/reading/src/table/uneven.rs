//! Handles rows that are longer or shorter than the others, and headers that look like data.

use std::collections::BTreeMap;

use super::sorting::{RowClassifier, looks_like_number};
use crate::grid::{Aside, Class, Grid};
use crate::letterhead::SEARCHED_ROWS;
use crate::tolerance::{HALF, ratio};
use crate::words::{self, Word};

/// A name format is usual if more than one data row in this many has it.
const ROWS_PER_LOOKALIKE: usize = 4;

/// The most filled cells in a row of the preamble.
const MAX_PREAMBLE_CELLS: u16 = 3;

/// The number of rows below a supposed header of years that are checked for more years.
const ROWS_BELOW_YEARS: usize = 9;

/// Fewer than one cell in this many below a header of years may look like a year.
const CELLS_PER_YEAR: usize = 4;

impl RowClassifier<'_> {
    /// Restores to `body` the rows that are too long only because their last text cell contains unquoted delimiters.
    pub(super) fn with_long_remarks(&mut self, body: &mut Vec<usize>, numeric: &[usize]) {
        let Some(last) = self.width.checked_sub(1).filter(|last| numeric.len() > 2 && !numeric.contains(last)) else {
            return;
        };
        let grid = self.grid;
        let fits = |row: usize| {
            let cells = grid.row(row, grid.stores.len());
            let figures = numeric.iter().filter(|&&at| looks_like_number(cells[at])).count();
            numeric.iter().all(|&at| looks_like_number(cells[at]) || words::is_nothing(cells[at]))
                && ratio(figures, numeric.len()) > HALF
                && !cells[last..].iter().any(|cell| looks_like_number(cell))
        };
        let row_of = |line| grid.row_in(line);
        let long = |(line, class): &(u64, Class)| *class == Class::SetAside(Aside::Cells) && fits(row_of(*line));
        let found: Vec<usize> = self.others.iter().filter(|other| long(other)).map(|(line, _)| row_of(*line)).collect();
        if !found.is_empty() {
            self.others.retain(|(line, _)| !found.contains(&row_of(*line)));
            body.extend(found);
            body.sort_unstable();
        }
    }

    /// Removes the signature block from `body`.
    pub(super) fn without_signatures(&mut self, body: &mut Vec<usize>, numeric: &[usize]) {
        let grid = self.grid;
        let Some(first) = grid.signatures(numeric) else { return };
        body.retain(|row| *row < first);
        self.others.retain(|(line, _)| *line < grid.line(first));
        self.others.extend(
            (first..grid.rows()).filter(|row| self.filled[*row] > 0).map(|row| (grid.line(row), Class::Signature)),
        );
    }

    /// Restores to `data` the single-cell rows (`alone`) that are polling stations without figures: they directly
    /// follow another row and are formatted like the other stations.
    pub(super) fn with_empty_stations(&mut self, data: &mut Vec<usize>, alone: &[usize], head: &[usize]) {
        let grid = self.grid;
        let name = |row: usize| grid.stores[0].text(row);
        if alone.is_empty() || !head.iter().any(|row| Word::Poll.heads(name(*row))) {
            return;
        }
        let shape = |row: usize| {
            let has = |letter: fn(char) -> bool| name(row).contains(letter);
            (
                name(row).split(' ').count(),
                has(char::is_numeric),
                has(char::is_lowercase),
                has(|letter| matches!(letter, ':' | '*' | '%')),
            )
        };
        let mut shapes = BTreeMap::new();
        for row in &*data {
            *shapes.entry(shape(*row)).or_insert(0) += 1;
        }
        let is_station = |row: &usize| {
            self.filled[row - 1] > 0
                && grid.line(row - 1) + 1 == grid.line(*row)
                && words::account(name(*row)).is_none()
                && shapes.get(&shape(*row)).is_some_and(|alike| *alike > 1 && ROWS_PER_LOOKALIKE * alike > data.len())
        };
        let found: Vec<usize> = alone.iter().copied().filter(is_station).collect();
        self.others.retain(|(line, _)| found.binary_search_by_key(line, |row| grid.line(*row)).is_err());
        data.extend(found);
        data.sort_unstable();
    }

    /// The number of short leading rows before an empty line and a complete header; 0 if the file does not begin so.
    pub(super) fn preamble(&self, body: &[usize]) -> usize {
        let is_header = |at: &usize| {
            let cells = self.grid.row(body[*at], self.width);
            *at > 0
                && self.grid.line(body[*at]) > self.grid.line(body[at - 1]) + 1
                && cells.iter().skip(self.margin()).all(|cell| !cell.is_empty() && !looks_like_number(cell))
                && body[..*at].iter().all(|row| self.grid.stores[self.margin()].code(*row) > 0)
        };
        body.iter()
            .take(SEARCHED_ROWS)
            .position(|row| self.filled[*row] > MAX_PREAMBLE_CELLS)
            .filter(is_header)
            .unwrap_or(0)
    }

    /// Takes the note just above the data row `first` as the header, if it has known header words. Its width may
    /// differ: it may name an extra column or leave the last ones unnamed.
    pub(super) fn uneven_head(&mut self, first: usize, numeric: &[usize]) -> Option<usize> {
        let row = (self.grid.letterhead()..first).rev().find(|&row| self.filled[row] > 0)?;
        let cells = self.grid.row(row, self.width);
        let known = cells.iter().filter(|cell| words::header(cell).is_some() || words::header_account(cell).is_some());
        let names = known.count() > 1 && !numeric.iter().any(|&at| looks_like_number(cells[at]));
        let line = self.grid.line(row);
        let note = self.others.iter_mut().find(|(other, class)| *other == line && *class == Class::Note);
        note.filter(|_| names).map(|(_, class)| {
            *class = Class::Header;
            row
        })
    }

    /// Whether the first of `rows` numbers the stations, `Name, 101, 102`, above rows that each begin with a name.
    pub(super) fn are_station_numbers(&self, rows: &[usize]) -> bool {
        let cells = self.grid.row(rows[0], self.width);
        let Some(start @ 1..) = cells.iter().position(|cell| looks_like_number(cell)) else { return false };
        let numbers: Vec<u64> = cells[start..].iter().map_while(|cell| cell.parse().ok()).collect();
        let (label, names) = (cells[start - 1], &self.grid.stores[start - 1]);
        let is_headed =
            Word::Called.is(label) || Word::Person.is(label) || (words::is_header(label) && words::names_choice(label));
        let counts_up = numbers.windows(2).all(|pair| pair[1].checked_sub(pair[0]) == Some(1));
        numbers.len() > 1
            && (is_headed || (label.is_empty() && counts_up))
            && !label.contains(char::is_numeric)
            && rows[1..]
                .iter()
                .take(2)
                .map(|row| names.text(*row))
                .all(|name| name.contains(char::is_alphabetic) && words::header(name).is_none())
    }

    /// Whether the first of `rows` has a year in every numeric column and the next rows hardly any, which makes it a
    /// header.
    pub(super) fn are_years(&self, rows: &[usize], numeric: &[usize]) -> bool {
        let year = |cell: &str| {
            cell.len() == 4 && matches!(&cell.as_bytes()[..2], b"18" | b"19" | b"20") && looks_like_number(cell)
        };
        let years = |row: usize| numeric.iter().filter(|&&at| year(self.grid.stores[at].text(row))).count();
        let below = || rows[1..].iter().take(ROWS_BELOW_YEARS);
        numeric.len() > 1
            && years(rows[0]) == numeric.len()
            && below().map(|&row| years(row)).sum::<usize>() * CELLS_PER_YEAR < below().count() * numeric.len()
    }
}

/// The last column, if it is headed as remarks. A row that is typed by hand ends before an empty one.
pub(super) fn remarks_column(grid: &Grid) -> Option<usize> {
    let at = grid.stores.len().checked_sub(1).filter(|at| *at > 1)?;
    let [_, header, remarks @ ..] = &grid.stores[at].texts[..] else { return None };
    // A number there may be the rest of `1,200`.
    (Word::Notes.heads(header) && !remarks.iter().any(|remark| looks_like_number(remark)) && grid.often_ends_early(at))
        .then_some(at)
}

/// The fewest distinct row widths that show a regular step.
const MIN_WIDTHS: usize = 5;

/// The minimum and maximum row width, if widths differ by whole blocks of three or more cells, as when each row ends at
/// its last candidate. `rows` is a histogram of widths.
pub(super) fn stepped_widths(rows: &[usize]) -> Option<(usize, usize)> {
    let widths: Vec<usize> = (0..rows.len()).filter(|width| rows[*width] > 0).collect();
    let step = widths.windows(2).map(|pair| pair[1] - pair[0]).min().filter(|step| *step > 2)?;
    let (least, most) = (*widths.first()?, *widths.last()?);
    (widths.len() >= MIN_WIDTHS && least > step && widths.iter().all(|width| (width - least) % step == 0))
        .then_some((least, most))
}
