//! Finds the titles of tables that stand one below another. In a narrow table, a title looks like a name that has lost
//! its figure.

use std::collections::BTreeSet;

use saylau_columns::headers::{self, Says};
use saylau_tally::titles::seats_in;

use super::sorting::{RowClassifier, looks_like_number};
use crate::letterhead::is_account;
use crate::words::{self, Word};

/// A title has at most so many rows, with the empty ones among them.
const MAX_TITLE_ROWS: usize = 8;

impl RowClassifier<'_> {
    /// The single cells that are titles of further tables. These begin as the first does, with its header or else with
    /// the label in its `top` row. The first table needs a title too.
    pub(super) fn further_titles(
        &self,
        head: &[usize],
        top: usize,
        is_head: impl Fn(usize) -> bool,
    ) -> BTreeSet<usize> {
        let Some(first) = self.first_title(head, top).filter(|_| self.width > 1) else { return BTreeSet::new() };
        let begins = |row: usize| is_head(row) || (head.is_empty() && self.label(row) == self.label(top));
        let table_below = |row: usize| {
            let below = (row + 1..self.grid.rows()).take(MAX_TITLE_ROWS).find(|next| self.filled[*next] > 1)?;
            // Places are never added up over tables that have seats of their own.
            let has_seats =
                self.width > 2 && seats_in(self.label(row)).is_some() && !Word::Round.is_in(self.label(row));
            (begins(below) && !has_seats && words::account(self.label(row)).is_none()).then_some((row, below))
        };
        let above: Vec<(usize, usize)> =
            (top..self.grid.rows()).filter(|row| self.filled[*row] == 1).filter_map(table_below).collect();
        // One name may lose its figure just above a header, but hardly two.
        let touches = |(row, below): &(usize, usize)| row + 1 == *below;
        let is_habit = above.iter().filter(|pair| touches(pair)).count() > 1;
        let is_in_series = |row: usize| {
            let [title, first] = [row, first].map(|row| self.label(row));
            title != first && title.replace(char::is_numeric, "") == first.replace(char::is_numeric, "")
        };
        let labels = |first: usize| {
            let rows = (first..self.grid.rows()).filter(|row| self.filled[*row] > 0);
            let rows = rows.take_while(|row| self.filled[*row] > 1).filter(|row| !is_head(*row));
            rows.map(|row| self.label(row)).filter(|label| !words::begins_total(label))
        };
        // In two columns, a list may go on under any heading. It has none of its labels twice.
        let first_labels: BTreeSet<&str> = labels(top).take_while(|_| self.width == 2 && !above.is_empty()).collect();
        // Where the same people stand again, the sheet has several tables, and so those of other people are tables too.
        let is_again =
            |label: &&str| first_labels.contains(label) && !is_account(label) && words::account(label).is_none();
        let has_name_again =
            self.width == 2 && above.iter().any(|(_, below)| labels(*below).filter(is_again).count() > 1);
        let is_further =
            |below: usize| self.width > 2 || has_name_again || labels(below).any(|label| first_labels.contains(label));
        let is_next_election = |row: usize| {
            let [own, first] = [row, first].map(|row| elected_office(self.label(row)));
            own.zip(first).is_some_and(|(own, first)| own != first)
        };
        let is_title = |pair @ (row, below): &(usize, usize)| {
            names_part(self.label(*row))
                || (!head.is_empty() && self.is_set_off(*row) && is_next_election(*row))
                || (((is_habit && touches(pair)) || self.is_set_off(*row) || is_in_series(*row)) && is_further(*below))
        };
        above.iter().filter(|pair| is_title(pair)).map(|(row, _)| *row).collect()
    }

    /// Whether single cells divide the names into groups, and one of them names a part of an election, or the groups
    /// begin with the same name.
    pub(super) fn has_headings(&self, head: &[usize], top: usize) -> bool {
        let names_people = |row: &usize| words::names_choice(self.label(*row)) || Word::Called.is(self.label(*row));
        let first = match head.last() {
            Some(last) => head.iter().any(names_people).then_some(last + 1),
            None => self.first_title(head, top).filter(|_| self.width == 2),
        };
        let Some(first) = first else { return false };
        let rows = || (first..self.grid.rows()).filter(|row| self.filled[*row] > 0);
        let is_alone = |row: &usize| self.filled[*row] == 1;
        let is_group = |rows: &&[usize]| {
            let has_figure = |row: &&usize| self.grid.row(**row, self.width).into_iter().any(looks_like_number);
            rows.iter().filter(has_figure).nth(1).is_some()
        };
        rows().next().is_some_and(|row| is_alone(&row)) && {
            let rows: Vec<usize> = rows().collect();
            let groups: Vec<&[usize]> = rows.chunk_by(|_, next| !is_alone(next)).filter(is_group).collect();
            let [one, other, ..] = groups[..] else { return false };
            self.label(one[1]) == self.label(other[1])
                || groups[usize::from(head.is_empty())..].iter().any(|rows| names_part(self.label(rows[0])))
        }
    }

    /// Whether the numbered rows below a `heading` end in a total that names it.
    pub(super) fn has_subtotal(&self, heading: usize) -> bool {
        let end = (heading + 1..self.grid.rows()).map(|row| self.label(row)).find(|label| !looks_like_number(label));
        end.is_some_and(|end| words::has_total(end) && end.contains(self.label(heading)))
    }

    /// Whether the next row is a station with its number: `Station 100`.
    pub(super) fn is_above_numbered(&self, row: usize) -> bool {
        let is_numbered = |label: &str| Word::Poll.is_in(label) && label.contains(char::is_numeric);
        row + 1 < self.grid.rows() && is_numbered(self.label(row + 1))
    }

    /// The last row above the first table, if it is a single cell.
    fn first_title(&self, head: &[usize], top: usize) -> Option<usize> {
        let above = (0..head.first().copied().unwrap_or(top)).rfind(|row| self.filled[*row] > 0);
        above.filter(|row| self.filled[*row] == 1)
    }

    /// Whether the table above a single cell has ended: with an empty row, a total or a number of ballots.
    fn is_set_off(&self, row: usize) -> bool {
        let above = (0..row).rev().take(MAX_TITLE_ROWS).find(|above| self.filled[*above] != 1);
        above.is_some_and(|above| {
            self.filled[above] == 0
                || self.grid.line(row) - self.grid.line(above) > (row - above) as u64
                || words::begins_total(self.label(above))
                || is_account(self.label(above))
        })
    }

    /// The first filled cell of a row.
    fn label(&self, row: usize) -> &str {
        self.grid.stores.iter().map(|store| store.text(row)).find(|cell| !cell.is_empty()).unwrap_or_default()
    }
}

/// The office in a title such as `Election of the treasurer`. In Russian it has the ending of the genitive.
fn elected_office(title: &str) -> Option<String> {
    let is_office = |word: &&str| {
        let stem = word.trim_end_matches(['а', 'я']);
        ["", "ь", "й"].iter().any(|ending| Word::Office.has(&format!("{stem}{ending}")))
    };
    Word::Election.is_in(title).then(|| words::norm(title).split(' ').find(is_office).map(str::to_owned))?
}

/// Whether a title names a round, an office or a place.
fn names_part(title: &str) -> bool {
    [Word::Office, Word::Constituency, Word::District].iter().any(|word| word.begins(title))
        || [Word::Round, Word::Poll].iter().any(|word| word.is_in(title))
        || matches!(headers::read(title), Some(Says::Region | Says::Place | Says::Constituency))
}
