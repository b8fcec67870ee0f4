//! The lines below ballots: signatures, and a count of the rows.

use std::io::{Read, Seek, SeekFrom};

use saylau_sources::records::normalise_line_ends;

use super::Table;
use super::filter::RowFilter;
use super::head::{Head, TrimmedRow, parse_rows};
use crate::dictionary::cells::figure;
use crate::dictionary::role::Role;
use crate::dictionary::words;

/// How many bytes at the end of a file are searched for its last lines.
const TAIL_BYTES: usize = 64 << 10;
/// Returns the end of a table's text.
pub(crate) fn tail(head: &Head) -> Option<Vec<u8>> {
    let mut tail = Vec::new();
    if head.is_whole {
        return Some(head.text.clone());
    } else if head.read_as.is_none() {
        let mut file = head.path.open().ok()?;
        file.seek(SeekFrom::Start(head.path.length()?.saturating_sub(TAIL_BYTES as u64))).ok()?;
        return file.read_to_end(&mut tail).ok().map(|_| tail);
    }
    let opened = head.path.stream(&head.name, &head.opening).ok()?;
    opened.stamp.skip_digest();
    let mut text = opened.text;
    while (&mut text).take(TAIL_BYTES as u64).read_to_end(&mut tail).ok()? > 0 {
        tail.drain(..tail.len().saturating_sub(TAIL_BYTES));
    }
    Some(tail)
}

/// Returns the number of rows that a line such as `(126 rows)` or `Total records: 260` states.
pub(crate) fn stated_rows(row: &TrimmedRow) -> Option<u64> {
    let line = row.filled().collect::<Vec<_>>().join(" ");
    let start = line.find(char::is_numeric)?;
    let end = line.rfind(|letter: char| letter.is_ascii_digit())? + 1;
    let label = [line.get(..start)?, line.get(end..)?].concat();
    if words::is(&label, "ballot-total") || (words::has(&label, "row-count") && label.split(' ').count() < 8) {
        figure(line.get(start..end)?)
    } else {
        None
    }
}

fn is_signature(table: &Table, row: &TrimmedRow) -> bool {
    // Every voter may have a line to sign on.
    let is_line =
        |column: usize| row.cell(column).contains("___") && !table.mostly(column, |cell| cell.contains("___"));
    let is_set_apart = row.filled().count() == 1 || (0..table.width()).any(is_line);
    is_set_apart && row.filled().next().is_some_and(|first| words::has(first, "signer"))
}

/// Returns the last rows of a file of ballots that are no ballots. Their lines count from the start of its tail.
pub(crate) fn find(table: &Table) -> Vec<TrimmedRow> {
    let head = &table.head;
    // The end of a packed file is only reached by reading all of it.
    if table.width() < 2 || !(head.is_whole || head.read_as.is_none()) {
        return Vec::new();
    }
    let mut text = tail(head).unwrap_or_default();
    normalise_line_ends(&mut text);
    let start = memchr::memrchr_iter(b'\n', &text).nth(20).map_or(0, |end| end + 1);
    let rows: Vec<TrimmedRow> = parse_rows(&text[start..], head.opening.delimiter).collect();
    let is_vote = |row: &TrimmedRow| {
        row.filled().count() == 1
            && table.columns(Role::Choice).iter().any(|column| !row.cell(*column).is_empty() && *column > 0)
    };
    let filled = rows.into_iter().skip(1).rev().filter(|row| row.filled().next().is_some());
    filled.take_while(|row| stated_rows(row).is_some() || (is_signature(table, row) && !is_vote(row))).collect()
}

/// Leaves the last rows of a file of ballots out of the count, if they are no ballots.
pub(crate) fn leave_out(table: &mut Table) {
    for row in find(table) {
        let Some((column, cell)) = row.cells.iter().enumerate().find(|(_, cell)| !cell.is_empty()) else { continue };
        // A contest may be called `Secretary`.
        if column < table.width() && table.values(column).iter().all(|value| value.text != *cell || value.rows == 1) {
            table.filters.push((column, RowFilter::skip(&table.headers[column], cell)));
        }
    }
    table.apply_filters();
}
