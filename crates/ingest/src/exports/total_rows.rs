//! Recognises rows of totals among ballots.
//!
//! A label alone never removes a row from the count. The consumer checks the figures of such a row against the ballots
//! above it, and sets the row aside if they differ.

use saylau_sources::sheet::{Row, text};

use super::ballot::BallotSink;
use super::words::{is_total, is_total_label};

/// What a row of a ballot table is.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum RowKind {
    Ballot,
    /// A row that is labelled as a total and has nothing but figures.
    Total,
    /// A row without votes, such as a repeated header.
    Other,
}

impl RowKind {
    /// Returns the kind of a row that [may be a total](super::lists::is_ballot_row).
    pub(crate) fn of_labelled(row: &Row) -> Self {
        let mut filled = row.cells.iter().map(|cell| text(cell).trim()).filter(|cell| !cell.is_empty());
        match filled.next() {
            None => Self::Other,
            Some(label) if is_total_label(label) && filled.all(is_figure) => Self::Total,
            Some(_) => Self::Ballot,
        }
    }

    /// Returns the kind of a row of an export, whose ballot number is in the column `number`.
    pub(crate) fn in_export(row: &Row, number: Option<usize>, sink: &dyn BallotSink) -> Self {
        let Some(number) = number.filter(|number| is_total(row.cell(*number))) else { return Self::Ballot };
        let others = row.cells.iter().enumerate().filter(|(column, _)| *column != number);
        let mut others = others.map(|(_, cell)| text(cell).trim()).filter(|cell| !cell.is_empty()).peekable();
        if sink.drops_by_label() || (figures(row).is_empty() && others.peek().is_none()) {
            Self::Other
        } else if others.all(is_figure) {
            Self::Total
        } else {
            Self::Ballot
        }
    }

    /// Passes a total to `sink`, and returns `true` if `row` is a ballot.
    pub(crate) fn admit(self, row: &Row, sink: &mut dyn BallotSink) -> bool {
        if self == Self::Total {
            sink.total(row);
        }
        self == Self::Ballot
    }
}

fn is_figure(cell: &str) -> bool {
    cell.starts_with(|first: char| first.is_ascii_digit()) && !cell.contains(char::is_alphabetic)
}

/// Returns the figures of a row of totals, including one in its label, as in `Total: 60`.
pub(crate) fn figures<'r>(row: &'r Row) -> Vec<&'r str> {
    let cells = row.cells.iter().map(|cell| text(cell).trim_start_matches(|c: char| !c.is_ascii_digit()).trim());
    cells.filter(|cell| !cell.is_empty()).collect()
}
