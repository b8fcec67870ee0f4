//! Tells rows that are uneven by a typist's habit from those in which a lost or a stray separator has moved the cells.

use saylau_sheets::records::{Record, Records};
use saylau_statement::says_total;

use super::heads;
use super::rows::Row;
use crate::words::notes::heads_remarks;
use crate::words::{has_digit, is_marked, whole_number};

/// So many rows show a habit.
const HABIT_ROWS: usize = 3;

/// The cells that a row below these `headers` needs; `None` if it needs one for each header and no more.
pub(super) fn min_cells(headers: &[String], body: &[u8], delimiter: u8) -> Option<usize> {
    let width = headers.len();
    if width < 2 || is_even(body, delimiter, width) {
        return None;
    }
    let rows = heads::rows(body, delimiter).map(|(_, row)| row).filter(|row| row != headers);
    let (rows, single): (Vec<Row>, Vec<Row>) = rows.partition(|row| row.len() > 1);
    // A shortened header would pass for a ballot.
    if rows.iter().any(|row| headers.starts_with(row)) {
        return None;
    }
    let body = Body { rows, width };
    let is_optional = |at: &usize| match headers[*at].as_str() {
        "" => body.cells(*at).next().is_none(),
        // A number there may be the rest of `1,200`.
        header => {
            heads_remarks(header)
                && 2 * body.cells(*at).count() < body.rows.len()
                && body.cells(*at).all(|cell| whole_number(cell).is_none())
        }
    };
    let needed = width - (2..width).rev().take_while(is_optional).count();
    if let Some(first) = body.first_trimmed_mark(needed).filter(|_| !single.iter().any(|row| ends_in_mark(&row[0]))) {
        return Some(first);
    }
    let least = body.lacks_remarks(needed).then_some(needed);
    if body.long().next().is_none() { least } else { body.has_spare_separators().then_some(least.unwrap_or(width)) }
}

/// The rows with several cells.
struct Body {
    rows: Vec<Row>,
    width: usize,
}

impl Body {
    fn cells(&self, at: usize) -> impl Iterator<Item = &String> {
        self.rows.iter().filter_map(move |row| row.get(at)).filter(|cell| !cell.is_empty())
    }

    fn short(&self) -> impl Iterator<Item = &Row> {
        self.rows.iter().filter(|row| row.len() < self.width)
    }

    fn long(&self) -> impl Iterator<Item = &Row> {
        self.rows.iter().filter(|row| row.len() > self.width && fits(row, self.width, Some(self.width)))
    }

    /// The number of rows that are as wide as the header and end in an empty cell.
    fn with_empty_end(&self) -> usize {
        self.rows.iter().filter(|row| row.len() == self.width && ends_empty(row)).count()
    }

    /// The first column of marks, if every row ends at its last mark. There are none from the column `end` on.
    fn first_trimmed_mark(&self, end: usize) -> Option<usize> {
        let ballots = || self.rows.iter().filter(|row| !says_total(&row[0]));
        let has_marks =
            |at: &usize| ballots().filter_map(|row| row.get(*at)).all(|cell| cell.is_empty() || is_mark(cell));
        let marks = (1..end).rev().take_while(has_marks).count();
        let are_trimmed = ballots().all(|row| !ends_empty(row) && !row[0].is_empty());
        (marks > 1 && are_trimmed && self.short().count() >= HABIT_ROWS).then_some(end - marks)
    }

    /// Whether many rows end after the `needed` cells. If they end in an empty one, a lost cell has pulled it in.
    fn lacks_remarks(&self, needed: usize) -> bool {
        let rows = self.short().filter(|row| row.len() >= needed && !ends_empty(row)).count();
        rows >= HABIT_ROWS && 2 * rows > self.short().count().max(self.with_empty_end())
    }

    /// Whether the long rows have their further separators at the end. One in the middle pushes an empty last cell out.
    fn has_spare_separators(&self) -> bool {
        let (long, open) = (self.long().count(), self.with_empty_end());
        if long < HABIT_ROWS {
            return open == 0 && self.long().all(|row| !row[..self.width].contains(&String::new()));
        }
        let even = self.rows.len() - long - self.short().count();
        (open <= long && 2 * open <= even)
            || self.long().filter(|row| row[self.width - 1].is_empty()).count() >= HABIT_ROWS
    }
}

fn ends_empty(row: &Row) -> bool {
    row.last().is_some_and(String::is_empty)
}

fn is_mark(cell: &str) -> bool {
    is_marked(cell) == Some(true) && !has_digit(cell)
}

/// Whether a cell is like `12 x`, which has lost its separator.
fn ends_in_mark(cell: &str) -> bool {
    cell.rsplit(|sign: char| sign.is_ascii_digit() || " \t,;.".contains(sign)).next().is_some_and(is_mark)
}

/// Whether a row is whole in a table of this `width`.
pub(super) fn fits(row: &[String], width: usize, min_cells: Option<usize>) -> bool {
    min_cells.map_or(row.len() == width, |least| row.len() >= least && row.iter().skip(width).all(String::is_empty))
}

/// Whether all rows but titles and signatures have this `width`. There may be thousands of files, so it first only
/// counts the separators.
pub(super) fn is_even(body: &[u8], delimiter: u8, width: usize) -> bool {
    let (mut records, mut record) = (Records::new(body, delimiter, 1), Record::default());
    let count = |byte: u8| memchr::memchr_iter(byte, body.trim_ascii()).count();
    let is_balanced = count(delimiter) == (width - 1) * (count(b'\n') + 1);
    let lengths = std::iter::from_fn(|| records.next(&mut record).map(|_| record.len()));
    lengths
        .take(if is_balanced { heads::HEADER_SEARCH_ROWS } else { usize::MAX })
        .all(|cells| [1, width].contains(&cells))
}
