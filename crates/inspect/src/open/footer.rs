//! Finds the remarks below numbered ballots. Counted as spoilt ballots, they would raise the majority that is needed.

use saylau_columns::words::is_signature;

use crate::words::{Spoilt, has, is_marked, whole_number};

/// So many bytes at the end of a file are searched.
const TAIL_BYTES: usize = 8 << 10;

/// A text with so many words is a sentence, and not what a clerk writes for a missing number.
const SENTENCE_WORDS: usize = 4;

/// The column and the first cell of each remark that ends a `text`. A remark has words where the ballots have their
/// numbers or times, has no vote, and stands below an empty row, a signature or a sentence.
pub(super) fn remarks(text: &[u8], delimiter: u8) -> Vec<(usize, String)> {
    let cut = text.len().saturating_sub(TAIL_BYTES);
    let tail = &text[memchr::memrchr(b'\n', &text[..cut]).map_or(0, |end| end + 1)..];
    let cells = |line| super::heads::rows(line, delimiter).next().map(|(_, cells)| cells).unwrap_or_default();
    let mut rows = tail.trim_ascii_end().rsplit(|byte| *byte == b'\n').map(cells).peekable();
    let mut below: Vec<Vec<String>> =
        std::iter::from_fn(|| rows.next_if(|row| !is_numbered(row) || is_day(row))).collect();
    below.reverse();
    let Some(first) = below.iter().position(|row| opens_footer(row)) else { return Vec::new() };
    let ballots: Vec<Vec<String>> = rows.filter(|row| is_numbered(row)).collect();
    let is_vote = |(at, cell): (usize, &String)| {
        whole_number(cell).is_some()
            || is_marked(cell).is_some()
            || Spoilt::from_cell(cell).is_some()
            || has(cell, "spoilt")
            || ballots.iter().any(|ballot| ballot.get(at) == Some(cell))
    };
    let numbers = ballots.first().and_then(|ballot| filled(ballot).next()).map(|(at, _)| at);
    // Whoever signs may be a candidate too.
    let signs = |row: &[String]| filled(row).next().is_some_and(|(_, label)| is_signature(label));
    let labels = below[first..]
        .iter()
        .filter(|row| signs(row) || !filled(row).any(is_vote))
        .filter_map(|row| filled(row).next());
    let labels: Vec<_> = labels.filter(|(at, _)| Some(*at) == numbers).collect();
    // A label that stands twice is a header, or that of ballots without numbers. Several members may sign, though.
    let all: Vec<_> = super::heads::rows(text, delimiter).take_while(|_| !labels.is_empty()).collect();
    let is_single = |at: usize, label| all.iter().filter(|(_, row)| row.get(at) == Some(label)).count() == 1;
    let own = labels
        .into_iter()
        .filter(|(at, label)| is_single(*at, *label) || (is_signature(label) && all[0].1.get(*at) != Some(label)));
    own.map(|(at, label)| (at, label.clone())).collect()
}

fn filled(row: &[String]) -> impl Iterator<Item = (usize, &String)> {
    row.iter().enumerate().filter(|(_, cell)| !cell.is_empty())
}

/// Whether a row begins with a number, a time or a code such as `B-017`.
pub(super) fn is_numbered(row: &[String]) -> bool {
    filled(row).next().and_then(|(_, cell)| cell.split(' ').next()).is_some_and(|word| word.contains(char::is_numeric))
}

/// Whether a row has nothing but the day of signing.
fn is_day(row: &[String]) -> bool {
    filled(row).count() == 1 && filled(row).all(|(_, cell)| cell.matches(['.', ' ']).count() > 1 && !cell.contains(':'))
}

fn opens_footer(row: &[String]) -> bool {
    filled(row).next().is_none_or(|(_, label)| {
        is_signature(label) || (filled(row).count() == 1 && label.split(' ').count() >= SENTENCE_WORDS)
    })
}
