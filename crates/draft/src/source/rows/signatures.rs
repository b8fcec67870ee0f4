//! Finds the signatures below few rows, with the figures before them. They would pass for the usual rows, and make
//! ballots of totals.

use super::looks::{filled, is_empty, signs};
use super::{Kind, MIN_BALLOTS, Row, Stray};
use crate::words::choices::is_protocol_line;
use crate::words::figures::labelled_figure;
use crate::words::{has, has_digit, whole_number};

/// A sheet with more rows than this has enough to tell them from its signatures.
const MAX_ROWS: usize = 4 * MIN_BALLOTS;

/// The label of a row such as `Voters: 140`, in one cell or in two.
fn line(row: &[String]) -> Option<&str> {
    let label = match filled(row).collect::<Vec<_>>()[..] {
        [(_, text)] => labelled_figure(text)?.0,
        [(_, label), (_, figure)] if whole_number(figure).is_some() && !has_digit(label) => label,
        _ => return None,
    };
    is_protocol_line(label).then_some(label)
}

/// The index of the first of them. An empty row parts them from the others, which all have numbers.
pub fn start<'r>(rows: impl ExactSizeIterator<Item = &'r [String]>) -> Option<usize> {
    let rows: Vec<&[String]> = (rows.len() <= MAX_ROWS).then(|| rows.collect())?;
    let start = (1..rows.len()).find(|at| is_empty(rows[at - 1]) && (signs(rows[*at]) || line(rows[*at]).is_some()))?;
    let [above, block] = [&rows[..start], &rows[start..]].map(|rows| rows.iter().filter(|row| !is_empty(row)));
    let are_apart = above.clone().all(|row| row.iter().any(|cell| has_digit(cell)))
        && block.clone().any(|row| signs(row))
        && block.clone().all(|row| line(row).is_some() || row.iter().all(|cell| whole_number(cell).is_none()));
    (are_apart && (1..=2 * block.count()).contains(&above.count())).then_some(start)
}

/// The rows above them, and the strays that they are, unless one begins with a cell that a row above has too.
pub fn below_few_rows(rows: &[Row]) -> Option<(&[Row], Vec<Stray>)> {
    let (above, block) = rows.split_at(start(rows.iter().map(Vec::as_slice))?);
    let stray = |row: &Row| {
        let (column, label) = filled(row).next()?;
        // The invalid ballots may be further ones.
        let kind = if has(label, "spoilt") { Kind::Unlikely } else { Kind::Signature };
        let is_own = above.iter().all(|other| other.get(column) != Some(label));
        is_own.then(|| Stray { column, label: label.clone(), kind, divides: None, row: row.clone() })
    };
    Some((above, block.iter().filter(|row| !is_empty(row)).map(stray).collect::<Option<_>>()?))
}
