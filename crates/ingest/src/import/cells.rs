//! Figures, marks and days in cells.

use jiff::civil::Date;
use saylau_sheets::row_rules::Numbers;

use super::words;

/// The ways of writing whole numbers, the plainest first.
fn formats() -> impl Iterator<Item = Numbers> {
    let with_decimals =
        |thousands| [None, Some('.'), Some(',')].map(|decimal| Numbers { thousands, decimal, share: false });
    // `1.000` is a thousand, and not one with three decimals.
    let all = [None, Some(' '), Some(','), Some('.'), Some('\'')].map(with_decimals);
    let by_decimal = (0..3).flat_map(move |decimal| all.map(|formats| formats[decimal]));
    by_decimal.filter(|format| format.decimal.is_none() || format.decimal != format.thousands)
}

/// Parses a whole number, which may have thousands separators and decimals that are zero.
pub fn figure(cell: &str) -> Option<u64> {
    let cell = cell.trim().as_bytes();
    cell.first().filter(|first| first.is_ascii_digit())?;
    formats().find_map(|format| format.whole_number(cell))
}

/// Returns the format in which most of `cells` are whole numbers.
pub(crate) fn number_format<'c>(cells: impl Iterator<Item = &'c str>) -> Numbers {
    let (plain, marked): (Vec<&str>, _) = cells.partition(|cell| cell.bytes().all(|byte| byte.is_ascii_digit()));
    // Beside `15000`, the point in `24.214` separates no thousands.
    let has_ungrouped = plain.iter().any(|cell| cell.len() > 3);
    let fitting = formats().filter(|format| !(has_ungrouped && matches!(format.thousands, Some('.' | ','))));
    let misses = |format: &Numbers| marked.iter().filter(|cell| format.whole_number(cell.as_bytes()).is_none()).count();
    fitting.min_by_key(misses).unwrap_or_default()
}

/// Returns `true` if a cell is a number of any kind, such as `-3`, `47.5` or `12 %`.
pub(crate) fn is_numeric(cell: &str) -> bool {
    let is_sign = |letter: char| letter.is_whitespace() || ".,%'".contains(letter);
    let digits = cell.trim_start_matches(['-', '+']);
    digits.contains(|letter: char| letter.is_ascii_digit())
        && digits.chars().all(|letter| letter.is_ascii_digit() || is_sign(letter))
        && days(cell).is_empty()
}

/// Returns `true` if a cell is empty, or has a dash in place of a figure.
pub(crate) fn is_nothing(cell: &str) -> bool {
    matches!(cell, "" | "-" | "–" | "—")
}

/// Returns whether a cell marks its candidate, or `None` if it is no mark at all.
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

/// Returns the part of a timestamp before its time of day.
pub(crate) fn day_part(cell: &str) -> &str {
    cell.split([' ', 'T']).next().unwrap_or(cell).trim_end_matches(',')
}

/// Returns the days that a cell can mean: two if the month may come first.
pub fn days(cell: &str) -> Vec<Date> {
    let day = day_part(cell.trim());
    let parts: Vec<&str> = day.split(['-', '.', '/']).collect();
    let orders = match parts[..] {
        [year, month, day] if year.len() == 4 => vec![(year, month, day)],
        [first, second, year] if year.len() == 4 && day.contains('/') => {
            vec![(year, second, first), (year, first, second)]
        }
        [day, month, year] if year.len() == 4 => vec![(year, month, day)],
        _ => Vec::new(),
    };
    let date = |(year, month, day): (&str, &str, &str)| {
        Date::new(year.parse().ok()?, month.parse().ok()?, day.parse().ok()?).ok()
    };
    let mut days: Vec<Date> = orders.into_iter().filter_map(date).collect();
    days.dedup();
    days
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn figures_may_have_separators_and_zero_decimals() {
        let figures = ["1 234", "1,234", "1.234", "1 885,00", "12.0", "12.5", "4O", "-3"].map(figure);
        assert_eq!(figures, [Some(1234), Some(1234), Some(1234), Some(1885), Some(12), None, None, None]);
    }

    #[test]
    fn point_is_no_thousands_separator_beside_ungrouped_figures() {
        assert_eq!(number_format(["24.214", "950"].into_iter()).thousands, Some('.'));
        assert_eq!(number_format(["24.214", "15000"].into_iter()), Numbers::default());
    }
}
