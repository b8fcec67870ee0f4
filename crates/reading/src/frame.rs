//! Finds the figures that a commission writes above or below its table, such as the voters and the ballots. They may
//! stand in any column, and would pass for further rows or for a part of the header.

use std::ops::Range;

use saylau_columns::cell::says_when;
use saylau_columns::headers::{self, Says};

use crate::grid::Grid;
use crate::letterhead::{Row, SEARCHED_ROWS, heads_figures, is_account};
use crate::table::{MAX_HEADER_ROWS, looks_like_number};
use crate::words::{self, Header, Word};

impl Grid {
    /// The rows with such figures above the table; none if they may be votes, or are rows of the table.
    #[doc(hidden)]
    pub fn figures_above(&self) -> Range<usize> {
        self.figures_among(&self.first_rows())
    }

    /// The same, given the first `rows` of the sheet.
    pub(crate) fn figures_among(&self, rows: &[Row]) -> Range<usize> {
        let all: Vec<Entry> = rows.iter().map_while(Entry::of).collect();
        let is_last = |at: usize| rows.get(at + 1).is_some_and(|next| rows[at].line + 1 < next.line);
        let figures = || (0..all.len()).filter(|at| all[*at].is_figure);
        let up_to = |last: usize| {
            let (entries, rest) = (&all[..=last], &rows[last + 1..]);
            let is_apart = match Top::of(rest) {
                Some(top) => !top.lists_all(entries, |_| false),
                None => is_last(last) && heads_ballots(rest),
            };
            self.rows_of(entries).filter(|_| is_apart)
        };
        // The rows of a table of two columns look the same, and then the first gap ends the figures.
        figures().next_back().and_then(up_to).or_else(|| up_to(figures().find(|at| is_last(*at))?)).unwrap_or_default()
    }

    /// Those below the table. Without a gap, they have to be known lines in the column of its places: a row that has
    /// lost its other figures looks the same.
    #[doc(hidden)]
    pub fn figures_below(&self) -> Range<usize> {
        let has_number =
            |row: &Row| row.cells.iter().any(|cell| looks_like_number(cell)) && !says_when(row.cells.iter().copied());
        let last = (0..self.rows()).rev().take(SEARCHED_ROWS).map(|at| Row::of(self, at));
        let last: Vec<Row> = last.filter(|row| row.cells.len() > 1).skip_while(|row| !has_number(row)).collect();
        let touching = last.chunk_by(|row, above| above.line + 1 == row.line).next().unwrap_or_default();
        let mut entries: Vec<Entry> = touching.iter().map_while(Entry::of).collect();
        let Some((end, first)) = last.get(entries.len()).zip(last[..entries.len()].last()) else { return 0..0 };
        entries.reverse();
        let (rows, letterhead) = (self.first_rows(), self.letterhead());
        // A table with such lines of its own goes on below a gap.
        let is_row = |entry: &Entry| {
            last[entries.len()..]
                .iter()
                .any(|row| row.cell(entry.at[0]).is_some_and(is_account) && row.at >= letterhead)
        };
        let heads_votes = |header: &str| {
            words::has_total(header) || (heads_figures(header) && headers::read(header) != Some(Says::Yes))
        };
        let is_apart = |top: Top| {
            let is_in_places = |entry: &Entry| is_account(entry.label) && top.has_places_in(entry.at);
            // A single word may name a place or a candidate.
            let are_lines = entries.iter().any(Entry::is_known)
                && entries.iter().all(|entry| entry.is_known() || entry.label.contains(' '));
            ((end.line + 1 < first.line && are_lines) || entries.iter().all(is_in_places))
                && !top.lists_all(&entries, heads_votes)
                && (top.has_places_in(entries[0].at) || !entries.iter().all(is_row))
        };
        let top = Top::of(&rows[rows.partition_point(|row| row.at < letterhead)..]).filter(|_| has_number(end));
        self.rows_of(&entries).filter(|_| top.is_some_and(is_apart)).unwrap_or_default()
    }

    /// The rows of these `entries`, unless they may be votes, or those of one of several tables in the sheet.
    fn rows_of(&self, entries: &[Entry]) -> Option<Range<usize>> {
        let figures = || entries.iter().filter(|entry| entry.is_figure);
        let (known, unknown): (Vec<&Entry>, Vec<&Entry>) = figures().partition(|entry| entry.is_known());
        let stands_again = |entry: &Entry| {
            let labels = &self.stores[entry.at[0]];
            (0..self.rows()).any(|row| row != entry.row && labels.code(row) == labels.code(entry.row))
        };
        let may_be_votes = unknown.len() > known.len().max(1)
            || unknown.iter().any(|entry| entry.may_be_vote())
            || entries.iter().any(|entry| heads_names(entry.label));
        (!may_be_votes && !figures().any(stands_again)).then_some(entries.first()?.row..entries.last()?.row + 1)
    }
}

fn heads_names(cell: &str) -> bool {
    words::is_header(cell) && words::names_choice(cell)
}

/// Numbers beside a header of names or places are those of stations.
fn has_figures(row: &Row) -> bool {
    let label = row.cells[0];
    let is_header = || heads_names(label) || Word::Called.is(label) || (words::is_header(label) && names_places(label));
    row.cells[1..].iter().any(|cell| looks_like_number(cell)) && !(row.cells.len() > 2 && is_header())
}

/// Whether these rows begin with a header, and have no figures.
fn heads_ballots(rows: &[Row]) -> bool {
    rows.len() > MAX_HEADER_ROWS && rows[0].known_words() > 0 && !rows[..=MAX_HEADER_ROWS].iter().any(has_figures)
}

fn names_places(header: &str) -> bool {
    matches!(words::header(header), Some(Header::Place | Header::Contest))
}

fn is_full_name(text: &str) -> bool {
    let words = || text.split([' ', '.']).filter(|word| !word.is_empty());
    words().count() > 1 && words().all(|word| word.starts_with(char::is_uppercase))
}

/// A label with its value.
struct Entry<'g> {
    row: usize,
    label: &'g str,
    /// Whether its value counts something. A day or the number of a station does not.
    is_figure: bool,
    /// The columns of the two.
    at: [usize; 2],
}

impl<'g> Entry<'g> {
    /// It may follow the number of its line. A figure may be followed by its share, its unit or the same in words.
    fn of(row: &Row<'g>) -> Option<Self> {
        let first = usize::from(row.is_numbered() && row.cells.len() > 2);
        let [label, value, ref rest @ ..] = row.cells[first..] else { return None };
        let is_whole = match rest {
            [] => true,
            [last] => looks_like_number(value) && (last.ends_with('%') || !last.contains(char::is_numeric)),
            _ => false,
        };
        let at = [row.columns[first], row.columns[first + 1]];
        let is_figure = looks_like_number(value) && !(row.may_be_field() || row.gives_number());
        (is_whole && label.contains(char::is_alphabetic)).then_some(Self { row: row.at, label, is_figure, at })
    }

    fn is_known(&self) -> bool {
        is_account(self.label) || matches!(headers::read(self.label), Some(Says::Ballots | Says::Beside | Says::Day))
    }

    fn may_be_vote(&self) -> bool {
        is_full_name(self.label)
            || words::is_answer(self.label)
            || words::names_choice(self.label)
            || words::speaks_of_votes(self.label)
            || matches!(headers::read(self.label), Some(Says::Yes | Says::No | Says::AgainstAll))
    }
}

/// The header and the first rows of a table.
struct Top<'r> {
    head: &'r [Row<'r>],
    body: &'r [Row<'r>],
}

impl<'r> Top<'r> {
    fn of(rows: &'r [Row<'r>]) -> Option<Self> {
        let (head, body) = rows.split_at(rows.iter().take(1 + MAX_HEADER_ROWS).position(has_figures)?);
        head.iter().any(|row| !row.is_numbered()).then_some(Self { head, body })
    }

    fn headers(&self, column: usize) -> impl Iterator<Item = &str> {
        self.head.iter().filter_map(move |row| row.cell(column))
    }

    /// Whether the first of these columns names places or contests: by its header, or as a candidate heads the second.
    fn has_places_in(&self, [labels, figures]: [usize; 2]) -> bool {
        self.headers(labels).any(names_places)
            || self.headers(figures).any(|header| is_full_name(header) && words::is_name(header))
    }

    /// Whether it is a list of names with their votes, in the columns of the `entries`. Those are then lines of its
    /// protocol. The votes are its only figures, or have a header that `is_meant`.
    fn lists_all(&self, entries: &[Entry], is_meant: fn(&str) -> bool) -> bool {
        entries.iter().filter(|entry| entry.is_figure).all(|entry| self.lists(entry, is_meant))
    }

    fn lists(&self, entry: &Entry, is_meant: fn(&str) -> bool) -> bool {
        let ([names, votes], first) = (entry.at, &self.body[0]);
        let is_numbering = |column: usize| {
            let numbers = self.body.iter().take(2).map(|row| Some(row.cell(column)?.trim_end_matches(['.', ')'])));
            numbers.eq([Some("1"), Some("2")])
                && self.headers(column).all(|header| words::header(header).is_none_or(|is| is == Header::Ballot))
        };
        let fits = |(column, cell): (&usize, &&str)| match *column {
            column if column < names => is_numbering(column),
            column if column == names => !looks_like_number(cell),
            column if column == votes => looks_like_number(cell),
            column => {
                !looks_like_number(cell)
                    || self.headers(column).any(headers::labels_shares)
                    || self.headers(votes).any(is_meant)
            }
        };
        entry.at.iter().all(|column| first.cell(*column).is_some())
            && !self.has_places_in(entry.at)
            && !self.headers(votes).any(|header| headers::read(header) == Some(Says::Ballot))
            && self.body.get(1).is_none_or(|next| next.cell(names) != first.cell(names))
            && first.columns.iter().zip(&first.cells).all(fits)
    }
}
