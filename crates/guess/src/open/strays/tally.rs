//! Finds the tellers' own count below the ballots. Its rows have the names of the choices, as ballots do.

use std::collections::{BTreeMap, BTreeSet};
use std::iter::repeat;

use saylau_columns::words::Word;
use saylau_draft::source::rows::looks::{filled, is_empty};
use saylau_draft::source::rows::{Kind, MIN_BALLOTS, Row};
use saylau_draft::words::{is_marked, whole_number};

/// The count and the signatures take no more rows than this.
const LAST_ROWS: usize = 40;

/// The indices of the rows that give each choice its figure, beside it or below it. Two figures are right, or one
/// if an empty row stands above.
pub(super) fn rows(headers: &[String], rows: &[Row]) -> BTreeMap<usize, Kind> {
    let mut last = rows.len().saturating_sub(LAST_ROWS).max(MIN_BALLOTS)..rows.len();
    let tally = |start: usize| {
        let (ballots, rest) = rows.split_at(start);
        let (figures, length) = across(rest).map_or_else(|| down(rest), |figures| (figures, 2));
        let names: BTreeSet<&str> = figures.iter().map(|figure| figure.name).collect();
        let votes = |figure: &Figure| votes(figure.name, headers, ballots);
        let is_right = |figure: &&Figure| {
            (figure.is_out_of_place(headers, ballots) || figure.has_moved_name(ballots))
                && figure.votes == votes(figure)
        };
        let is_tally = names.len() == figures.len().max(2)
            && figures.iter().filter(is_right).count() > usize::from(!is_empty(&ballots[start - 1]))
            && votes(&figures[0]) > 0;
        is_tally.then(|| {
            let agrees = figures.iter().all(|figure| [0, figure.votes].contains(&votes(figure)));
            (start..start + length).zip(repeat(if agrees { Kind::Remark } else { Kind::Unlikely }))
        })
    };
    last.find_map(tally).into_iter().flatten().collect()
}

struct Figure<'r> {
    name: &'r str,
    votes: u64,
    name_column: usize,
    column: usize,
}

impl<'r> Figure<'r> {
    fn new((name_column, name): (usize, &'r String), (column, cell): (usize, &String)) -> Option<Self> {
        name.contains(char::is_alphabetic).then_some(Self {
            name: name.trim_end_matches(':'),
            votes: whole_number(cell)?,
            name_column,
            column,
        })
    }

    /// Whether ballots have its name, but in another column.
    fn has_moved_name(&self, ballots: &[Row]) -> bool {
        let mut columns = ballots.iter().flat_map(|row| filled(row)).filter(|(_, cell)| *cell == self.name).peekable();
        columns.peek().is_some() && columns.all(|(at, _)| at != self.name_column)
    }

    /// Whether no ballot would have a number there, as it may have a weight, a rank or a station.
    fn is_out_of_place(&self, headers: &[String], ballots: &[Row]) -> bool {
        let mut above =
            ballots.iter().filter_map(|row| row.get(self.column)).filter(|cell| !cell.is_empty()).peekable();
        if above.peek().is_none() {
            return headers.get(self.column).is_none_or(|header| header.is_empty() || Word::Notes.heads(header));
        }
        // Below a name, 1 is a mark.
        above
            .filter_map(|cell| whole_number(cell))
            .all(|number| number < 2 && headers.iter().any(|header| header == self.name))
    }
}

/// The first `rows` that each begin with a name and its figure, and how many they are.
fn down(rows: &[Row]) -> (Vec<Figure<'_>>, usize) {
    let figures: Vec<_> = rows.iter().map_while(|row| Figure::new(filled(row).next()?, filled(row).nth(1)?)).collect();
    let length = figures.len();
    (figures, length)
}

/// The names in the first of these `rows`, if each has a figure below it.
fn across(rows: &[Row]) -> Option<Vec<Figure<'_>>> {
    let [names, figures, ..] = rows else { return None };
    let are_aligned = !is_empty(names) && filled(names).count() == filled(figures).count();
    are_aligned.then(|| filled(names).map(|(at, name)| Figure::new((at, name), (at, figures.get(at)?))).collect())?
}

/// How many of the `ballots` have this name, or a mark below it.
fn votes(name: &str, headers: &[String], ballots: &[Row]) -> u64 {
    let is_vote =
        |(cell, header): (&String, &String)| cell == name || (header == name && is_marked(cell) == Some(true));
    ballots.iter().filter(|row| row.iter().zip(headers).any(is_vote)).count() as u64
}
