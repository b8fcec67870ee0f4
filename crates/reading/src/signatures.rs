//! Finds the block below a table that says who signed it, and when.

use saylau_columns::cell::{is_date_line, says_when};

use crate::grid::Grid;
use crate::words;

impl Grid {
    /// The first row of that block: a signature, a date or a sentence below the last figure in these `columns`.
    pub(crate) fn signatures(&self, columns: &[usize]) -> Option<usize> {
        let cells = |row: usize| self.stores.iter().map(move |store| store.text(row)).filter(|cell| !cell.is_empty());
        let has_figures = |row: &usize| {
            columns.iter().any(|at| self.stores[*at].text(*row).starts_with(|first: char| first.is_ascii_digit()))
                && !says_when(cells(*row))
        };
        let last = (0..self.rows()).rfind(has_figures)?;
        // A secretary may also be an elected office; then the word occurs in the data above too.
        let signs = |row: usize| {
            self.stores.iter().find(|store| store.code(row) > 0).is_some_and(|store| {
                words::is_signature(store.text(row)) && (0..=last).all(|above| store.code(above) != store.code(row))
            })
        };

        // Below an empty row, the block may begin with an office that is not known.
        let is_apart = |row: &usize| cells(row - 1).next().is_none() || self.line(row - 1) + 1 < self.line(*row);
        let names_somebody =
            |row: usize| cells(row).count() > 1 && !cells(row).any(|cell| cell.contains(char::is_numeric));
        // A candidate who has withdrawn has a word in place of the votes, but no colon and no second name.
        let is_field = |row: &usize| {
            let text = cells(*row).collect::<Vec<_>>().join(" ");
            let label = text.find(": ").or_else(|| Some(text.find("ed by ")? + "ed by".len()));
            label.map(|end| text.split_at(end)).is_some_and(|(label, name)| {
                !words::Word::Unnamed.is(label)
                    && name.split(' ').filter(|word| word.starts_with(char::is_uppercase)).count() > 1
            }) && !text.contains(char::is_numeric)
                && is_apart(row)
        };
        let is_remark = |row: &usize| is_apart(row) && cells(*row).count() == 1 && cells(*row).all(is_sentence);
        let begins = |row: &usize| signs(*row) || is_date_line(cells(*row)) || is_field(row) || is_remark(row);
        let first = (last + 1..self.rows()).find(begins)?;
        Some((last + 1..=first).rfind(is_apart).filter(|top| (*top..first).all(names_somebody)).unwrap_or(first))
    }
}

/// Whether a text is like `The motion was lost.`, and not a name with its figure or its initials.
fn is_sentence(text: &str) -> bool {
    text.ends_with('.')
        && text.split(' ').skip(1).any(|word| word.starts_with(char::is_lowercase) && word.chars().count() > "de".len())
        && !text.contains(|sign: char| sign.is_numeric() || "-–—".contains(sign))
}
