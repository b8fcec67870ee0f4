//! Figures, marks and days in cells.

use saylau_sources::row_rules::Numbers;
pub(crate) use saylau_sources::values::day_part;
use saylau_sources::values::formats;
pub use saylau_sources::values::{days, figure};

use super::words;

/// Returns the format in which most of `cells` are whole numbers.
pub fn number_format<'c>(cells: impl Iterator<Item = &'c str>) -> Numbers {
    let (plain, marked): (Vec<&str>, _) = cells.partition(|cell| cell.bytes().all(|byte| byte.is_ascii_digit()));
    // Next to `15000`, the point in `24.214` is not a thousands separator.
    let has_ungrouped = plain.iter().any(|cell| cell.len() > 3);
    let fitting = formats().filter(|format| !(has_ungrouped && matches!(format.thousands, Some('.' | ','))));
    let misses = |format: &Numbers| marked.iter().filter(|cell| format.whole_number(cell.as_bytes()).is_none()).count();
    fitting
        .chain([Numbers { decimal: Some('.'), rounded: true, ..Numbers::default() }])
        .min_by_key(misses)
        .unwrap_or_default()
}

/// Returns `true` if a cell is a number of any kind, such as `-3`, `47.5` or `12 %`.
pub(crate) fn is_numeric(cell: &str) -> bool {
    let is_sign = |letter: char| letter.is_whitespace() || ".,%'".contains(letter);
    let digits = cell.trim_start_matches(['-', '+', '−']);
    digits.contains(|letter: char| letter.is_ascii_digit())
        && digits.chars().all(|letter| letter.is_ascii_digit() || is_sign(letter))
        && days(cell).is_empty()
}

/// Returns `true` if a cell is empty, or has a dash in place of a figure.
pub(crate) fn is_nothing(cell: &str) -> bool {
    matches!(cell, "" | "-" | "–" | "—")
}

/// Returns whether a cell marks its candidate, or `None` if it is not a recognised mark.
pub(crate) fn mark(cell: &str) -> Option<bool> {
    match cell.trim_end_matches('\u{fe0f}') {
        "+" | "✓" | "✔" | "☑" | "✅" | "✗" | "✘" | "×" => Some(true),
        cell if is_nothing(cell) || cell == "☐" || words::is(cell, "unmarked") => Some(false),
        cell => words::is(cell, "marked").then_some(true),
    }
}

/// Returns `true` if a cell is an email address.
pub(crate) fn is_address(cell: &str) -> bool {
    cell.split_once('@').is_some_and(|(user, host)| !user.is_empty() && host.contains('.') && !cell.contains(' '))
}

/// Returns `true` if a cell is a date or a time of day.
pub(crate) fn is_time(cell: &str) -> bool {
    let is_clock = cell.contains(':') && cell.split(':').all(|part| part.parse::<u8>().is_ok());
    is_clock || !days(cell).is_empty()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn point_is_not_thousands_separator_next_to_ungrouped_figures() {
        assert_eq!(number_format(["24.214", "950"].into_iter()).thousands, Some('.'));
        assert_eq!(number_format(["24.214", "15000"].into_iter()), Numbers::default());
    }
}
