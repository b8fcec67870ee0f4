//! Finds ballots that have no header. The first would pass for one, or for a title if it has fewer names than the others.

use std::collections::BTreeMap;

use saylau_columns::words::Word;

use super::strays::Row;
use crate::Role;
use crate::words::choices::{has_capitals, names_the_choice, role};
use crate::words::figures::follows;
use crate::words::{Spoilt, answer, is_address, is_marked, whole_number};

/// `Yes` and `For` are answers, while a longer word such as `Approve` may head them.
const MAX_LETTERS_OF_YES: usize = 3;

/// The index of the first ballot, if row `at` is one and no header. `is_known` tells the usual headers.
pub(super) fn first_ballot(rows: &[&Row], at: usize, is_known: impl Fn(&str) -> bool) -> Option<usize> {
    let is_ballot = |at: usize| TopRow::new(rows, at).is_ballot(&is_known);
    if !is_ballot(at) {
        return None;
    }
    let ends_titles = |above: &usize| filled(rows[*above]).any(|(_, cell)| is_label(cell) || Word::Office.is(cell));
    let start = (0..at).rfind(ends_titles).map_or(0, |label| label + 1);
    // A name that nobody else chose is a ballot only below another, or below the documented header.
    let is_headed = start > 0 && rows[start - 1].concat() == Role::Choice.option();
    (start..at).find(|above| is_headed || is_ballot(*above)).or(Some(at))
}

/// A row that may be a ballot, beside what the others hold.
struct TopRow<'r> {
    row: &'r Row,
    below: &'r [&'r Row],
    is_single: bool,
    /// The columns in which a few names recur, each with how often it has them.
    choices: BTreeMap<usize, BTreeMap<String, usize>>,
}

impl<'r> TopRow<'r> {
    fn new(rows: &'r [&'r Row], at: usize) -> Self {
        let (row, below) = (rows[at], &rows[at + 1..]);
        let is_single = filled(row).count() == 1;
        // A header may come again on every page.
        let others = rows[..at].iter().chain(below).filter(|other| is_single || **other != row);
        let mut choices: BTreeMap<usize, BTreeMap<String, usize>> = BTreeMap::new();
        for (at, cell) in others.flat_map(|row| filled(row)).filter(|(_, cell)| cell.contains(char::is_alphabetic)) {
            names(cell).for_each(|name| *choices.entry(at).or_default().entry(name).or_default() += 1);
        }
        choices.retain(|_, own| {
            own.values().sum::<usize>() > own.len()
                && own.keys().any(|name| is_marked(name).is_none() || side(name).is_some())
        });
        Self { row, below, is_single, choices }
    }

    fn is_ballot(&self, is_known: impl Fn(&str) -> bool) -> bool {
        let fits = |&(at, cell): &(usize, &str)| self.is_choice(at, cell) || self.is_numbered(at) || is_address(cell);
        let (own, others): (Vec<_>, Vec<_>) = filled(self.row).partition(fits);
        let has_answer = own.iter().any(|(_, cell)| side(cell).is_some());
        let is_header = |&(at, cell): &(usize, &str)| {
            if Word::Office.is(cell) {
                return !has_answer;
            }
            // `Member A` stands above `Member B`.
            let is_of_series = || has_answer && cell.contains(' ') && self.cells_below(at).take(2).all(&is_known);
            is_label(cell)
                || (is_known(cell) && !is_of_series())
                || (self.choices.contains_key(&at) && whole_number(cell).is_some())
        };
        !(self.choices.is_empty() || own.is_empty() || others.iter().any(is_header))
    }

    fn cells_below(&self, at: usize) -> impl Iterator<Item = &str> {
        self.below.iter().filter_map(move |row| row.get(at)).map(String::as_str)
    }

    fn is_numbered(&self, at: usize) -> bool {
        let next: Vec<&str> = self.cells_below(at).take(2).collect();
        matches!(next[..], [second, third] if follows(&self.row[at], second) && follows(second, third))
    }

    /// Whether a `cell` is one more choice in column `at`.
    fn is_choice(&self, at: usize, cell: &str) -> bool {
        let Some(own) = self.choices.get(&at).filter(|_| !is_label(cell) && !Word::Office.is(cell)) else {
            return false;
        };
        let is_only = self.is_single || self.choices.len() == 1;
        let shares_names = |other: &&BTreeMap<String, usize>| other.keys().any(|name| own.contains_key(name));
        let recurs = |name: String| self.choices.values().filter(shares_names).any(|other| other.contains_key(&name));
        let has_side = |wanted| own.keys().any(|name| side(name) == Some(wanted));
        if names(cell).any(recurs) {
            // A candidate's own name may be the mark in their column.
            (is_only || own.len() > 1)
                && (names(cell).all(recurs) || (has_capitals(cell) && !cell.contains([':', '('])))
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

fn names(cell: &str) -> impl Iterator<Item = String> {
    cell.split([',', ';', '|', '>']).map(|name| name.trim().to_lowercase()).filter(|name| !name.is_empty())
}

/// Whether a cell says yes or no, also by its initial.
fn side(cell: &str) -> Option<bool> {
    answer(cell).or_else(|| ["n", "y"].iter().position(|initial| cell.eq_ignore_ascii_case(initial)).map(|at| at == 1))
}
