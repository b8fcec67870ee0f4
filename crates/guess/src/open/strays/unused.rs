//! Finds the lines that were numbered in advance and never used. They look like blank ballots.

use std::ops::Range;

use saylau_draft::source::rows::Row;
use saylau_draft::source::rows::looks::{filled, is_alone, is_empty, is_numbered};
use saylau_draft::words::count_distinct;
use saylau_draft::words::figures::first_number;
use saylau_statement::documented;

/// More blank ballots than this seldom come last by chance.
const MAX_LAST_BLANKS: usize = 3;

/// The last numbered rows, if several have nothing but their number. They are blank ballots where the ballots are sorted
/// into piles or have the documented headers, unless somebody has written below them.
pub(super) fn lines(headers: &[String], rows: &[Row]) -> Range<usize> {
    let number = |at: usize| {
        let (column, cell) = filled(rows.get(at).filter(|row| is_numbered(row))?).next()?;
        Some((column, first_number(cell)?))
    };
    let counts_on = |at: usize| {
        number(at - 1)
            .zip(number(at))
            .is_some_and(|((one, above), (other, own))| one == other && own.checked_sub(above) == Some(1))
    };
    let is_bare = |at: &usize| is_alone(&rows[*at]) && counts_on(*at);
    let Some(end) = (1..rows.len()).rfind(is_bare).map(|last| last + 1).filter(|end| !counts_on(*end)) else {
        return 0..0;
    };
    let start = end - (1..end).rev().take_while(is_bare).count();
    let choices = || rows[..start].iter().map(|row| filled(row).skip(1).collect::<Vec<_>>());
    let are_piles = || choices().collect::<Vec<_>>().chunk_by(PartialEq::eq).count() == count_distinct(choices());
    let are_ballots = || {
        rows[end..].iter().all(|row| is_empty(row))
            && (headers.iter().all(|header| documented(header).is_some()) || are_piles())
    };
    if headers.len() > 1 && end - start > MAX_LAST_BLANKS && !are_ballots() { start..end } else { 0..0 }
}
