//! Rows that are longer or shorter than the others, and headers that look like data.

use std::collections::BTreeMap;

use super::sorting::{Sorting, looks_like_number};
use crate::grid::{Aside, Class};
use crate::tolerance::{HALF, ratio};
use crate::words::{self, Word};

impl Sorting<'_> {
    /// Rows that are longer than the others only because separators stand within the text at their end.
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

    /// Below the last figures, nothing from the first signature on is data.
    pub(super) fn without_signatures(&mut self, body: &mut Vec<usize>, numeric: &[usize]) {
        let grid = self.grid;
        let has_figures = |row: &usize| {
            numeric.iter().any(|&at| grid.stores[at].text(*row).starts_with(|first: char| first.is_ascii_digit()))
        };
        let Some(last) = (0..grid.rows()).rfind(has_figures) else { return };
        // A secretary may be elected, too: then the word stands beside figures above.
        let signs = |row: &usize| {
            grid.stores.iter().find(|store| store.code(*row) > 0).is_some_and(|store| {
                words::is_signature(store.text(*row)) && (0..=last).all(|above| store.code(above) != store.code(*row))
            })
        };
        let Some(first) = (last + 1..grid.rows()).find(signs) else { return };
        body.retain(|row| *row < first);
        self.others.retain(|(line, _)| *line < grid.line(first));
        self.others.extend(
            (first..grid.rows()).filter(|row| self.filled[*row] > 0).map(|row| (grid.line(row), Class::Signature)),
        );
    }

    /// A name alone in its row is a polling station without figures, if it stands among such and is written like them.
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
                && shapes.get(&shape(*row)).is_some_and(|alike| *alike > 1 && 4 * alike > data.len())
        };
        let found: Vec<usize> = alone.iter().copied().filter(is_station).collect();
        self.others.retain(|(line, _)| found.binary_search_by_key(line, |row| grid.line(*row)).is_err());
        data.extend(found);
        data.sort_unstable();
    }

    /// Whether candidates stand in groups, each below an office or a place in their own column.
    pub(super) fn has_headings(&self, body: &[usize], head: &[usize]) -> bool {
        let names_people = |row: &usize| {
            let name = self.grid.stores[0].text(*row);
            words::names_choice(name) || Word::Called.is(name)
        };
        let names_contest = |row: &usize| {
            self.filled[*row] == 1
                && [Word::Office, Word::Constituency, Word::District, Word::Poll]
                    .iter()
                    .any(|word| word.begins(self.grid.stores[0].text(*row)))
        };
        let mut groups = body.split(|row| self.filled[*row] == 1);
        head.iter().any(names_people)
            && groups.next().is_some_and(<[usize]>::is_empty)
            && groups.filter(|rows| rows.len() > 1).count() > 1
            && body.iter().any(names_contest)
    }

    /// How many short rows stand before an empty line and a header that names every column.
    pub(super) fn preamble(&self, body: &[usize]) -> usize {
        let is_header = |at: &usize| {
            let cells = self.grid.row(body[*at], self.width);
            *at > 0
                && self.grid.line(body[*at]) > self.grid.line(body[at - 1]) + 1
                && cells.iter().all(|cell| !cell.is_empty() && !looks_like_number(cell))
                && body[..*at].iter().all(|row| self.grid.stores[0].code(*row) > 0)
        };
        body.iter().take(30).position(|row| self.filled[*row] > 3).filter(is_header).unwrap_or(0)
    }

    /// The row right above the data, if its cells are headers: it may name a column more than there is, or leave the last ones without a name.
    pub(super) fn uneven_head(&mut self, first: usize, numeric: &[usize]) -> Option<usize> {
        let row = (0..first).rev().find(|&row| self.filled[row] > 0)?;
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

    /// Whether the first of these rows names a year above each column of figures, and the others hold none.
    pub(super) fn are_years(&self, rows: &[usize], numeric: &[usize]) -> bool {
        let year = |cell: &str| {
            cell.len() == 4 && matches!(&cell.as_bytes()[..2], b"18" | b"19" | b"20") && looks_like_number(cell)
        };
        let years = |row: usize| numeric.iter().filter(|&&at| year(self.grid.stores[at].text(row))).count();
        let below = || rows[1..].iter().take(9);
        numeric.len() > 1
            && years(rows[0]) == numeric.len()
            && below().map(|&row| years(row)).sum::<usize>() * 4 < below().count() * numeric.len()
    }
}

/// The least and the most cells, where rows differ by whole blocks of three or more: each ends with its last candidate. Says for each width how many have it.
pub(super) fn in_steps(rows: &[usize]) -> Option<(usize, usize)> {
    let widths: Vec<usize> = (0..rows.len()).filter(|width| rows[*width] > 0).collect();
    let step = widths.windows(2).map(|pair| pair[1] - pair[0]).min().filter(|step| *step > 2)?;
    let (least, most) = (*widths.first()?, *widths.last()?);
    (widths.len() > 4 && least > step && widths.iter().all(|width| (width - least) % step == 0))
        .then_some((least, most))
}
