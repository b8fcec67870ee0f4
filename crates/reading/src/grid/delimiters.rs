//! Detects what divides the cells of a text.

use rustc_hash::FxHashMap;
use saylau_sheets::records::{Record, Records};

use super::DELIMITERS;
use crate::tolerance::{BULK, HALF, ratio};

/// The number of rows sampled to detect the delimiter.
const ROWS_TRIED: usize = 1000;

/// Detects the delimiter of a text: comma, semicolon, tab or `|`, preferred in that order on a tie.
pub fn delimiter(text: &[u8]) -> u8 {
    let mut all = Vec::from(DELIMITERS);
    all.retain(|delimiter| !is_punctuation(text, *delimiter));
    // A single column may be read by any delimiter that it lacks.
    let score = |&delimiter: &u8| {
        let regularity = regularity(text, delimiter);
        (regularity, regularity == 0 && (delimiter == b',' || !text.contains(&delimiter)))
    };
    let best = all.into_iter().rev().max_by_key(score).unwrap_or(b',');
    DELIMITERS.into_iter().find(|&outer| outer != best && holds_lists(text, outer, best)).unwrap_or(best)
}

/// Whether a sign stands only in sentences, such as titles and signatures: before a space, in at most half of the lines,
/// and beside no figure but the year of a date.
fn is_punctuation(text: &[u8], sign: u8) -> bool {
    let lines = || text.split(|byte| *byte == b'\n').map(<[u8]>::trim_ascii).filter(|line| !line.is_empty());
    let is_figure = |part: &[u8]| part.trim_ascii().iter().all(u8::is_ascii_digit);
    let is_sentence = |line: &[u8]| {
        let parts: Vec<&[u8]> = line.split(|byte| *byte == sign).collect();
        let is_date = matches!(parts[..], [day, year] if ends_in_day(day) && year.len() == " 2025".len());
        parts[1..].iter().all(|part| part.starts_with(b" ")) && (is_date || !parts.into_iter().any(is_figure))
    };
    let divided = || lines().take(ROWS_TRIED).filter(|line| times(line, sign) > 0);
    sign != b'\t'
        && text.contains(&sign)
        && divided().all(is_sentence)
        && (1..=lines().take(ROWS_TRIED).count() / 2).contains(&divided().count())
}

/// Whether a text ends like `March 2`.
fn ends_in_day(text: &[u8]) -> bool {
    let last = text.rsplit(|byte| *byte == b' ').next().unwrap_or_default();
    last.len() < text.len() && (1..=2).contains(&last.len()) && last.iter().all(u8::is_ascii_digit)
}

/// Whether `outer` divides the columns, and `inner` only the names within a cell, as in `9:00;Ash, Elm, Oak`: the first
/// gives more rows the width of the header.
fn holds_lists(text: &[u8], outer: u8, inner: u8) -> bool {
    if !text.contains(&outer) {
        return false;
    }
    let lines = text.split(|byte| *byte == b'\n').filter(|line| !line.trim_ascii().is_empty());
    let lines: Vec<&[u8]> = lines.take(ROWS_TRIED).collect();
    let is_divided = |line: &&[u8]| times(line, outer) > 0;
    let Some((top, end)) = lines.iter().position(is_divided).zip(lines.iter().rposition(is_divided)) else {
        return false;
    };
    let (titles, header, rows) = (&lines[..top], lines[top], &lines[top + 1..=end]);
    let alike = |line: &[u8], delimiter| {
        ratio(rows.iter().filter(|row| times(row, delimiter) == times(line, delimiter)).count(), rows.len())
    };
    let lists_names = |row: &&[u8]| {
        let is_figure = |part: &[u8]| part.trim_ascii().first().is_some_and(u8::is_ascii_digit);
        let filled = row.split(|byte| *byte == outer).filter(|cell| !cell.trim_ascii().is_empty()).count();
        row.split(|byte| *byte == inner).skip(1).all(|part| filled > 1 && !is_figure(part))
    };
    // Before a space it is punctuation, and the line a title.
    let is_title = header.windows(2).any(|pair| pair == [outer, b' ']);
    !is_title
        && ratio(rows.len(), lines.len()) > HALF
        && alike(header, outer) >= BULK
        && alike(header, outer) > alike(header, inner)
        && titles.iter().all(|title| times(title, inner) == 0 || alike(title, inner) <= HALF)
        && ratio(rows.iter().copied().filter(lists_names).count(), rows.len()) >= BULK
}

/// How often a line has a delimiter outside quotes.
fn times(line: &[u8], delimiter: u8) -> usize {
    line.split(|byte| *byte == b'"').step_by(2).flatten().filter(|byte| **byte == delimiter).count()
}

/// Scores a delimiter by how many sampled rows it splits into the same number of cells, and how large that number is.
fn regularity(text: &[u8], delimiter: u8) -> u128 {
    if !text.contains(&delimiter) {
        return 0;
    }
    let mut widths: FxHashMap<usize, u128> = FxHashMap::default();
    let mut rows = 0;
    let (mut records, mut record) = (Records::new(text, delimiter, 1), Record::default());
    while rows < ROWS_TRIED && records.next(&mut record).is_some() {
        if record.iter().any(|cell| !cell.trim_ascii().is_empty()) {
            *widths.entry(record.len()).or_default() += 1;
            rows += 1;
        }
    }

    let Some((width, count)) = widths.iter().max_by_key(|(width, count)| (*count * (**width as u128 - 1), **width))
    else {
        return 0;
    };
    count * count * u128::from(crate::sums::bits(*width as u64 - 1)) / rows.max(1) as u128
}
