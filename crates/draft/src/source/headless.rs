//! Finds ballots that have no header. The first would pass for one, or for a title if it has fewer names than the others.

use std::collections::BTreeMap;

use saylau_columns::words::Word;
use saylau_cvr::boxes::is_slip;
use saylau_statement::Role;

use super::rows::Row;
use crate::words::choices::{is_full_name, names_the_choice, role};
use crate::words::figures::{follows, opening_figure};
use crate::words::{Spoilt, answer, has_digit, is_address, is_marked, whole_number};

/// `Yes` and `For` are answers, while a longer word such as `Approve` may head them.
const MAX_LETTERS_OF_YES: usize = 3;

/// A header does not come again sooner than this.
const MIN_ROWS_OF_PAGE: usize = 6;

/// Whether row `at` is a ballot and no header. `is_known` tells the usual headers.
pub(super) fn is_ballot(rows: &[&Row], at: usize, is_known: fn(&str) -> bool) -> bool {
    TopRow::new(rows, at).is_ballot(is_known)
}

/// The first of the ballots that stand above row `at`, where titles would.
pub(super) fn first_above(rows: &[&Row], at: usize, is_known: fn(&str) -> bool) -> Option<usize> {
    let ends_titles = |above: &usize| filled(rows[*above]).any(|(_, cell)| is_label(cell) || Word::Office.is(cell));
    let start = (0..at).rfind(ends_titles).map_or(0, |label| label + 1);
    // A name that nobody else chose is a ballot only below another, or below the documented header.
    let is_headed = start > 0 && rows[start - 1].concat() == Role::Choice.option();
    (start..at).find(|above| is_headed || is_ballot(rows, *above, is_known))
}

/// Whether a row has `For` beside `Against`, and either begins like `Name`, or the rows `below` fill only one of the two.
pub(super) fn heads_sides(row: &Row, below: &[&Row]) -> bool {
    let are_opposite = |pair: &[String]| answer(&pair[0]).is_some_and(|side| answer(&pair[1]) == Some(!side));
    row.windows(2).rposition(are_opposite).is_some_and(|at| {
        let fills_both = |other: &&&Row| other.get(at..=at + 1).is_some_and(|pair| !pair.contains(&String::new()));
        let has_other_side = below
            .iter()
            .filter_map(|other| other.get(at))
            .any(|cell| answer(cell).is_some_and(|side| Some(side) != answer(&row[at])));
        let is_headed = Word::Called.is(&row[0]) || ["№", "#"].contains(&row[0].as_str());
        is_headed || (!has_other_side && is_slip(below.iter().filter(fills_both).count(), below.len()))
    })
}

/// Whether the `rows` begin with names and their figures, and some figure has words too, as in `Yes,16 votes`. Beside
/// `Candidate`, `2024 votes` would be a header.
pub(super) fn has_votes(rows: &[&Row]) -> bool {
    let has_figure =
        |row: &&Row| matches!(&row[..], [name, votes] if !is_label(name) && opening_figure(votes).is_some());
    let has_words =
        |row: &&Row| row.get(1).is_some_and(|votes| opening_figure(votes).is_some() && whole_number(votes).is_none());
    rows.get(..2).is_some_and(|first| first.iter().all(has_figure)) && rows.iter().any(has_words)
}

/// A row that may be a ballot, beside what the others hold.
struct TopRow<'r> {
    row: &'r Row,
    below: &'r [&'r Row],
    is_single: bool,
    /// The columns in which a few names recur, each with how often it has them.
    choices: BTreeMap<usize, BTreeMap<&'r str, usize>>,
}

impl<'r> TopRow<'r> {
    fn new(rows: &'r [&'r Row], at: usize) -> Self {
        let (row, below) = (rows[at], &rows[at + 1..]);
        let is_single = filled(row).count() == 1;
        let are_answers = rows[at..].iter().take(3).all(|row| row.iter().all(|cell| side(cell).is_some()));
        // A header may come again on every page.
        let others = rows[..at].iter().chain(below).filter(|other| is_single || are_answers || **other != row);
        let mut choices: BTreeMap<usize, BTreeMap<&str, usize>> = BTreeMap::new();
        for (at, cell) in others.flat_map(|row| filled(row)).filter(|(_, cell)| cell.contains(char::is_alphabetic)) {
            names(cell).for_each(|name| *choices.entry(at).or_default().entry(name).or_default() += 1);
        }
        choices.retain(|_, own| {
            let votes = own.iter().filter(|(name, _)| is_marked(name).is_none() || side(name).is_some());
            votes.map(|(_, votes)| votes).sum::<usize>() > own.len()
        });
        Self { row, below, is_single, choices }
    }

    fn is_ballot(&self, is_known: impl Fn(&str) -> bool) -> bool {
        let fits = |&(at, cell): &(usize, &str)| {
            (self.is_choice(at, cell) && !self.heads_pages(at, cell, &is_known))
                || self.is_numbered(at)
                || (!cell.contains(' ') && is_address(cell) && self.cells_below(at).all(is_address))
        };
        let (own, others): (Vec<_>, Vec<_>) = filled(self.row).partition(fits);
        let has_answer = own.iter().any(|(_, cell)| side(cell).is_some());
        let is_header = |&(at, cell): &(usize, &str)| match () {
            () if is_label(cell) => true,
            () if self.choices.contains_key(&at) && whole_number(cell).is_some() => true,
            () if !is_full_name(cell) && self.cells_below(at).filter(|cell| is_full_name(cell)).count() > 1 => true,
            () if side(cell).is_some() => self.cells_below(at).any(has_digit),
            () if Word::Office.is(cell) => !has_answer,
            // `Member A` stands above `Member B`.
            () => is_known(cell) && !(has_answer && cell.contains(' ') && self.cells_below(at).all(&is_known)),
        };
        let has_empty_corner = self.row[0].is_empty() && !self.cells_below(0).any(str::is_empty);
        !(self.choices.is_empty() || own.is_empty() || has_empty_corner || others.iter().any(is_header))
    }

    /// Whether a usual header comes again too seldom to be a name such as `Ward`, and the others are no such words.
    fn heads_pages(&self, at: usize, cell: &str, is_known: impl Fn(&str) -> bool) -> bool {
        let again = self.below.iter().filter(|row| **row == self.row).count();
        let names = self.choices.get(&at).into_iter().flat_map(BTreeMap::keys);
        is_known(cell)
            && side(cell).is_none()
            && again > 0
            && MIN_ROWS_OF_PAGE * again < self.below.len()
            && names.filter(|name| is_known(name) && Spoilt::from_cell(name).is_none()).count() == 1
    }

    /// The next two cells of a column.
    fn cells_below(&self, at: usize) -> impl Iterator<Item = &str> {
        self.below.iter().filter_map(move |row| row.get(at)).map(String::as_str).take(2)
    }

    fn is_numbered(&self, at: usize) -> bool {
        let next: Vec<&str> = self.cells_below(at).collect();
        matches!(next[..], [second, third] if follows(&self.row[at], second) && follows(second, third))
    }

    /// Whether a `cell` is one more choice in column `at`.
    fn is_choice(&self, at: usize, cell: &str) -> bool {
        let Some(own) = self.choices.get(&at).filter(|_| !is_label(cell) && !Word::Office.is(cell)) else {
            return false;
        };
        let is_only = self.is_single || self.choices.len() == 1;
        let shares_names = |other: &&BTreeMap<&str, usize>| other.keys().any(|name| own.contains_key(name));
        let recurs = |name: &str| self.choices.values().filter(shares_names).any(|other| other.contains_key(name));
        let has_side = |wanted| own.keys().any(|name| side(name) == Some(wanted));
        if names(cell).any(recurs) {
            let has_lists = || self.below.iter().filter_map(|row| row.get(at)).any(|cell| names(cell).count() > 1);
            // A candidate's own name may be the mark in their column.
            (is_only || own.len() > 1) && (names(cell).count() == 1 || (has_lists() && !cell.contains([':', '('])))
        } else if own.len() > 1 && own.keys().any(|name| name.to_lowercase() == cell) {
            self.is_single || side(cell).is_some()
        } else if let Some(is_yes) = side(cell) {
            is_only && has_side(!is_yes) && !has_side(is_yes) && (!is_yes || cell.chars().count() <= MAX_LETTERS_OF_YES)
        } else {
            self.is_single && (Spoilt::from_cell(cell).is_some() || role(cell).is_some())
        }
    }
}

fn filled(row: &Row) -> impl Iterator<Item = (usize, &str)> {
    row.iter().map(String::as_str).enumerate().filter(|(_, cell)| !cell.is_empty())
}

fn is_label(cell: &str) -> bool {
    names_the_choice(cell) || Word::Called.is(cell) || cell.ends_with(['?', ':'])
}

fn names(cell: &str) -> impl Iterator<Item = &str> {
    cell.split([',', ';', '|', '>']).map(str::trim).filter(|name| !name.is_empty())
}

/// Whether a cell says yes or no, also by its initial.
fn side(cell: &str) -> Option<bool> {
    answer(cell).or_else(|| ["n", "y"].iter().position(|initial| cell.eq_ignore_ascii_case(initial)).map(|at| at == 1))
}
