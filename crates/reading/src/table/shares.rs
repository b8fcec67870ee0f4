//! Finds the rows that hold percentages.

use saylau_columns::cell::{self, Written};
use saylau_columns::headers;

use super::sorting::{RowClassifier, looks_like_number};
use crate::grid::{Class, ColumnBuilder};
use crate::tolerance::{TWO_THIRDS, ratio};

/// The label of a row stands in one of so many first columns, after a margin and the row's number.
const LABEL_COLUMNS: usize = 3;

/// The most rows of a table that people lay out by hand.
const MAX_ROWS: usize = 20_000;

impl RowClassifier<'_> {
    /// Removes from `body` the rows that hold only percentages, unless most rows do.
    pub(super) fn without_shares(&mut self, body: &mut Vec<usize>) {
        let is_share = |cell: &str| {
            cell.strip_suffix('%').is_some_and(|number| number.trim_end().ends_with(|last: char| last.is_ascii_digit()))
        };
        let stores = &self.grid.stores[..self.width.min(self.grid.stores.len())];
        // Test each distinct text once rather than in every row.
        let of_store = |store: &ColumnBuilder| store.texts.iter().map(|text| is_share(text)).collect::<Vec<bool>>();
        let texts: Vec<Vec<bool>> = stores.iter().map(of_store).collect();
        if !texts.iter().flatten().any(|share| *share) {
            return;
        }
        let holds = |row: &usize| {
            let cells = stores.iter().zip(&texts).map(|(store, texts)| texts.get(store.code(*row) as usize));
            let shares = cells.filter(|share| *share == Some(&true)).count();
            shares > 1 && shares + 2 >= self.filled[*row] as usize
        };
        let shares: Vec<usize> = body.iter().copied().filter(holds).collect();
        if ratio(shares.len(), body.len()) <= TWO_THIRDS {
            self.others.extend(shares.iter().map(|&row| (self.grid.line(row), Class::Shares)));
            body.retain(|row| shares.binary_search(row).is_err());
        }
    }

    /// Removes from `body` the rows that are labelled as percentages and have no figure above 100.
    pub(super) fn without_labelled_shares(&mut self, body: &mut Vec<usize>) {
        if body.len() > MAX_ROWS {
            return;
        }
        let is_grouped = |cell: &str| matches!(cell::read(cell), (Written::Grouped(_), _));
        let is_share = |cell: &&str| {
            !is_grouped(cell)
                && cell
                    .split(['.', ',', '%', ' '])
                    .next()
                    .and_then(|whole| whole.parse::<u8>().ok())
                    .is_some_and(|whole| whole <= 100)
        };
        let holds = |row: &mut usize| {
            let cells = self.grid.row(*row, self.width);
            let label = cells.iter().take(LABEL_COLUMNS).position(|cell| !cell.is_empty() && !looks_like_number(cell));
            label.is_some_and(|at| {
                let mut figures = cells[at + 1..].iter().filter(|cell| !cell.is_empty()).peekable();
                // What is voted for may have a percentage in its name, and has a whole number first.
                let is_bare = !cells[at].contains(char::is_alphabetic);
                figures.peek().is_some_and(|first| is_bare || first.contains(['.', ',', '%']) && !first.ends_with(".0"))
                    && figures.all(is_share)
                    && headers::labels_shares(cells[at])
            })
        };
        self.others.extend(body.extract_if(.., holds).map(|row| (self.grid.line(row), Class::Shares)));
    }
}
