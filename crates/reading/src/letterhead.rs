//! Finds the titles, fields and figures above a table: `Venue,Town hall`, `Station no.,21`, `Voters,140`. They are no
//! votes, and none of them is the header.

use saylau_columns::headers::{self, Says};

use crate::grid::Grid;
use crate::table::looks_like_number;
use crate::words::{self, Header, Word};

/// The number of leading rows that are searched for the beginning of the table.
pub(crate) const SEARCHED_ROWS: usize = 30;

/// A row with its filled cells, and the column of each.
pub(crate) struct Row<'g> {
    pub at: usize,
    pub line: u64,
    pub columns: Vec<usize>,
    pub cells: Vec<&'g str>,
}

impl Grid {
    /// The number of rows up to the last field or figure above the table; 0 if there is none.
    #[doc(hidden)]
    pub fn letterhead(&self) -> usize {
        let rows = self.first_rows();
        let figures = self.figures_among(&rows).end;
        figures.max(self.end_of_fields(&rows[rows.partition_point(|row| row.at < figures)..]))
    }

    /// The same up to the last field before any figure.
    #[doc(hidden)]
    pub fn fields(&self) -> usize {
        self.end_of_fields(&self.first_rows())
    }

    /// Those with several cells.
    pub(crate) fn first_rows(&self) -> Vec<Row<'_>> {
        let rows = (0..self.rows().min(SEARCHED_ROWS)).map(|at| Row::of(self, at));
        rows.filter(|row| row.cells.len() > 1).collect()
    }

    /// A damaged row looks like a field, so only a header or a line of a protocol shows that the table has not begun.
    fn end_of_fields(&self, rows: &[Row]) -> usize {
        // Above totals, `Seat no.` or `Total no.` says what they are.
        let has_totals =
            || rows.iter().filter(|row| row.cells[1..].iter().any(|cell| looks_like_number(cell))).count() > 2;
        let is_field = |row: &&Row| row.may_be_field() || (row.gives_number() && !has_totals());
        let (fields, table) = rows.split_at(rows.iter().take_while(is_field).count());
        let ([above @ .., last], [first, below @ ..]) = (fields, table) else { return 0 };
        let touches = last.line + 1 == first.line;
        let is_header = if first.is_line() {
            let has_header = below.iter().any(Row::heads_figures);
            if !has_header && fields.iter().any(Row::may_be_damaged) {
                return 0;
            }
            touches && last.columns == first.columns && !last.has_digit() && !has_header
        } else if first.is_header(below.first())
            && below.iter().any(|row| row.cells.len() > 2 || (first.cells.len() == 2 && row.has_digit()))
        {
            // The upper row of a header has cells that span several columns.
            touches && !first.columns.starts_with(&last.columns)
        } else if !touches && fields.iter().all(Row::is_labelled) && first.known_words() > 0 && !first.has_digit() {
            false
        } else if touches
            && first.is_numbered()
            && (last.known_words() > 0
                || (first.cells[0].contains(':') && !last.has_digit())
                || above.last().is_some_and(|field| field.line + 1 < last.line))
        {
            true
        } else {
            return 0;
        };
        let fields = if is_header { above } else { fields };
        let again = |field: &Row, cell: usize| {
            let column = &self.stores[field.columns[cell]];
            let rows = (0..self.rows()).filter(|row| ![field.at, first.at].contains(row));
            rows.filter(|row| column.code(*row) == column.code(field.at)).count()
        };
        // A value that keeps recurring is voted for, and these rows are ballots.
        if fields.iter().any(|field| !field.has_digit() && again(field, 1) > 1) {
            return 0;
        }
        // A label that stands again tells several tables apart.
        let recurs = |field: &Row| again(field, 0) > usize::from(words::is_signature(field.cells[0]));
        fields.iter().take_while(|field| !recurs(field)).last().map_or(0, |field| field.at + 1)
    }
}

/// Whether a cell heads the figures beside names.
pub fn heads_figures(cell: &str) -> bool {
    words::header(cell) == Some(Header::Votes)
        || (words::speaks_of_votes(cell) && Word::Number.is_in(cell))
        || Word::Number.is(cell)
}

pub(crate) fn is_account(label: &str) -> bool {
    words::header_account(label).is_some_and(|account| account < words::Account::Part)
        || matches!(headers::read(label), Some(Says::Account(_) | Says::Part(_)))
}

impl<'g> Row<'g> {
    pub(crate) fn of(grid: &'g Grid, at: usize) -> Self {
        let filled = grid.stores.iter().map(|store| store.text(at)).enumerate().filter(|(_, cell)| !cell.is_empty());
        let (columns, cells) = filled.unzip();
        Self { at, line: grid.line(at), columns, cells }
    }

    pub(crate) fn cell(&self, column: usize) -> Option<&'g str> {
        Some(self.cells[self.columns.binary_search(&column).ok()?])
    }

    pub(crate) fn may_be_field(&self) -> bool {
        let [label, value] = self.cells[..] else { return false };
        let says = headers::read(label);
        if label.contains(char::is_numeric) || is_account(label) || (self.columns[0] > 0 && heads_figures(label)) {
            false
        } else if looks_like_number(value) && value.matches('.').count() < 2 {
            // In English a single word may be a surname, such as Ward.
            matches!(says, Some(Says::Station | Says::Constituency | Says::Day))
                && !label.chars().all(|letter| letter.is_ascii_alphabetic())
        } else {
            !(self.heads_figures()
                || (words::is_header(value) && (value.ends_with(':') || !label.ends_with(':')))
                || words::is_answer(value)
                || matches!(says, Some(Says::Yes | Says::No | Says::AgainstAll)))
        }
    }

    /// Whether a field may be a candidate whose figure is mistyped or missing.
    fn may_be_damaged(&self) -> bool {
        let (label, value) = (self.cells[0], self.cells[1]);
        let is_mistyped =
            value.contains(char::is_numeric) && !looks_like_number(value) && !value.contains([':', ' ', '-', '/']);
        is_mistyped || words::is_nothing(value) || label.matches(char::is_uppercase).count() > 1
    }

    fn is_labelled(&self) -> bool {
        self.cells[0].ends_with(':') || self.gives_number()
    }

    /// Whether it is like `Box no.,1`.
    pub(crate) fn gives_number(&self) -> bool {
        let [label, value] = self.cells[..] else { return false };
        looks_like_number(value)
            && [" №", " #", " no.", " No."].iter().any(|sign| label.trim_end_matches(':').ends_with(sign))
    }

    pub(crate) fn is_numbered(&self) -> bool {
        self.cells[0].starts_with(char::is_numeric)
    }

    fn has_digit(&self) -> bool {
        self.cells.iter().any(|cell| cell.contains(char::is_numeric))
    }

    fn heads_figures(&self) -> bool {
        !self.has_digit() && self.cells[1..].iter().any(|cell| heads_figures(cell) || words::speaks_of_votes(cell))
    }

    /// Whether it is a header by its words, or by standing above the `next` row's number.
    fn is_header(&self, next: Option<&Self>) -> bool {
        let tops_numbers = !self.is_numbered() && next.is_some_and(Self::is_numbered);
        let is_worded = self.known_words() > usize::from(self.cells.len() == 2);
        self.heads_figures() || ((is_worded || tops_numbers) && !self.cells.iter().any(|cell| looks_like_number(cell)))
    }

    /// How many of its cells are known headers, or questions.
    pub(crate) fn known_words(&self) -> usize {
        let is_known = |cell: &str| {
            words::header(cell).is_some()
                || cell.ends_with('?')
                || (headers::read(cell).is_some() && !words::is_answer(cell))
        };
        self.cells.iter().filter(|cell| is_known(cell)).count()
    }

    /// Whether it has one figure of voters or ballots, perhaps after its own number.
    fn is_line(&self) -> bool {
        let own = &self.cells[usize::from(self.is_numbered() && self.cells.len() > 2)..];
        matches!(own, [label, figure] if is_account(label) && looks_like_number(figure))
    }
}
