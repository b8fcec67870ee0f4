//! Classifies the text of a cell: a whole number in one of its usual formats, another number, a date or text.
//!
//! This is for diagnosis only. The count itself accepts plain digits alone; this shows how a file departs from that.

use saylau_sheets::sheet::whole_number;

use crate::headers::{self, Says};

/// The format of a cell's text.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Written {
    /// Empty, or white space only.
    Blank,
    /// A whole number in digits alone.
    Digits,
    /// A whole number with a thousands separator: a space of any kind, `,`, `.` or `'`.
    Grouped(char),
    /// A whole number with a fraction of zeros behind `.` or `,`, such as `12.0`.
    ZeroFraction(char),
    /// A number as the text of a formula, such as `="12"`.
    FormulaText,
    /// A negative whole number.
    Negative,
    /// A decimal, a percentage, or a number too large for 64 bits.
    OtherNumber,
    /// A date, with or without a time.
    Date,
    /// Anything else.
    Text,
}

impl Written {
    /// Whether the format is that of a non-negative whole number.
    pub fn is_whole(self) -> bool {
        matches!(self, Self::Digits | Self::Grouped(_) | Self::ZeroFraction(_) | Self::FormulaText)
    }
}

/// Classifies a cell's format, and parses its value if it is a non-negative whole number.
pub fn read(cell: &str) -> (Written, Option<u64>) {
    let cell = cell.trim_matches(is_space);
    if cell.is_empty() {
        return (Written::Blank, None);
    }
    if let Some(number) = whole_number(cell.as_bytes()) {
        return (Written::Digits, Some(number));
    }
    let Some(first) = cell.chars().next() else { return (Written::Blank, None) };
    if !first.is_ascii_digit() && !matches!(first, '-' | '−' | '+' | '=') {
        return (Written::Text, None);
    }
    formula(cell)
        .or_else(|| negative(cell))
        .or_else(|| grouped(cell))
        .or_else(|| zero_fraction(cell))
        .or_else(|| other_number(cell))
        .or_else(|| is_date(cell).then_some((Written::Date, None)))
        .unwrap_or((Written::Text, None))
}

/// Placeholders for a number that is redacted or unknown.
const PLACEHOLDERS: [&str; 9] = ["*", "-", "–", "—", "redacted", "n/a", "н/д", "нет данных", "деректер жоқ"];

/// Whether a non-numeric cell was meant as a number: digits with a footnote mark, a letter mistyped for a digit
/// (`12O`), or a placeholder such as `n/a`.
pub fn stands_for_a_number(cell: &str) -> bool {
    let cell = cell.trim_matches(is_space).to_lowercase();
    let digits = cell.split(['*', '†', '‡', '¹', '²', '³', '(', '[']).next().unwrap_or_default();
    let typed = digits.replace(['o', 'о'], "0").replace(['l', 'і', 'i', '|'], "1");
    let begins = cell.starts_with(|first: char| first.is_ascii_digit());
    PLACEHOLDERS.contains(&cell.as_str()) || (begins && read(&typed).1.is_some() && read(&cell).0 == Written::Text)
}

/// Whether a character is white space, including the no-break, narrow and thin spaces used as thousands separators.
pub fn is_space(c: char) -> bool {
    c.is_whitespace() || matches!(c, '\u{a0}' | '\u{202f}' | '\u{2009}')
}

fn formula(cell: &str) -> Option<(Written, Option<u64>)> {
    let inside = cell.strip_prefix("=\"")?.strip_suffix('"')?;
    Some((Written::FormulaText, whole_number(inside.trim().as_bytes())))
}

fn negative(cell: &str) -> Option<(Written, Option<u64>)> {
    let digits = cell.strip_prefix(['-', '−'])?;
    whole_number(digits.as_bytes()).map(|_| (Written::Negative, None))
}

fn grouped(cell: &str) -> Option<(Written, Option<u64>)> {
    let mark = cell.chars().find(|c| !c.is_ascii_digit())?;
    if !is_space(mark) && !matches!(mark, ',' | '.' | '\'' | '’') {
        return None;
    }
    let mut groups = cell.split(mark);
    let first = groups.next()?;
    let fits = (1..=3).contains(&first.len()) && groups.clone().all(|group| group.len() == 3);
    let digits: String = std::iter::once(first).chain(groups).collect();
    if !fits || !has_only_digits(&digits) {
        return None;
    }
    let number = whole_number(digits.as_bytes())?;
    Some((Written::Grouped(mark), Some(number)))
}

fn zero_fraction(cell: &str) -> Option<(Written, Option<u64>)> {
    let at = cell.find(['.', ','])?;
    let (whole, fraction) = (&cell[..at], &cell[at + 1..]);
    let mark = if cell[at..].starts_with('.') { '.' } else { ',' };
    let zeros = !fraction.is_empty() && fraction.bytes().all(|byte| byte == b'0');
    if !zeros {
        return None;
    }
    Some((Written::ZeroFraction(mark), Some(whole_number(whole.as_bytes())?)))
}

fn other_number(cell: &str) -> Option<(Written, Option<u64>)> {
    let body = cell.strip_prefix(['-', '−', '+']).unwrap_or(cell);
    let body = body.strip_suffix('%').unwrap_or(body).trim_end();
    let marks = body.bytes().filter(|byte| matches!(byte, b'.' | b',')).count();
    let digits = body.bytes().all(|byte| byte.is_ascii_digit() || matches!(byte, b'.' | b','));
    (digits && marks <= 1 && body.bytes().any(|byte| byte.is_ascii_digit())).then_some((Written::OtherNumber, None))
}

/// Whether a cell is a date such as `2011-12-04` or `04.12.2011`, optionally followed by a time.
fn is_date(cell: &str) -> bool {
    let day = cell.split(['T', ' ']).next().unwrap_or(cell);
    let Some(separator) = day.chars().find(|c| matches!(c, '-' | '.' | '/')) else { return false };
    let parts: Vec<&str> = day.split(separator).collect();
    let digits = parts.iter().all(|part| (1..=4).contains(&part.len()) && has_only_digits(part));
    digits && parts.len() == 3 && (parts[0].len() == 4 || parts[2].len() == 4)
}

/// Whether a cell is what a spreadsheet shows for a failed formula, such as `#REF!`, `#Н/Д` or `Err:502`.
#[doc(hidden)]
pub fn is_spreadsheet_error(cell: &str) -> bool {
    let is_code = |code: &str| {
        let is_shouted =
            code.starts_with(char::is_uppercase) && code.ends_with(['!', '?']) && !code.contains(char::is_lowercase);
        is_shouted || ["N/A", "Н/Д", "NV", "GETTING_DATA"].contains(&code) || code.starts_with("##")
    };
    cell.strip_prefix('#').is_some_and(is_code)
        || ["Err:", "Ошибка:"]
            .iter()
            .any(|word| cell.strip_prefix(word).is_some_and(|code| code.parse::<u16>().is_ok()))
}

/// Whether a row has nothing but a label and a day, as `Date,04.12.2005` above a table has.
#[doc(hidden)]
pub fn is_date_line<'c>(cells: impl Iterator<Item = &'c str>) -> bool {
    let [label, day] = cells.filter(|cell| !cell.is_empty()).take(3).collect::<Vec<_>>()[..] else { return false };
    let is_day = |word: &str| headers::read(word) == Some(Says::Day);
    day.contains(char::is_numeric)
        && day.matches(['.', '/', '-', ' ']).count() > 1
        && !day.starts_with(char::is_alphabetic)
        && label.split(' ').any(is_day)
}

/// Whether a row has nothing but a day or an hour, with or without a label.
#[doc(hidden)]
pub fn says_when<'c>(cells: impl Iterator<Item = &'c str>) -> bool {
    match cells.filter(|cell| !cell.is_empty()).take(3).collect::<Vec<_>>()[..] {
        [day] => day.matches(['.', ' ']).count() > 1 && day.replace(' ', "").parse::<u64>().is_err(),
        [label, value] => is_hour(value) || is_date_line([label, value].into_iter()),
        _ => false,
    }
}

fn is_hour(cell: &str) -> bool {
    cell.split_once(':')
        .is_some_and(|(hour, minute)| minute.len() == 2 && [hour, minute].iter().all(|part| part.parse::<u8>().is_ok()))
}

/// Whether a text has nothing but ASCII digits. An empty one has.
#[doc(hidden)]
#[inline]
pub fn has_only_digits(text: &str) -> bool {
    text.bytes().all(|byte| byte.is_ascii_digit())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_number_is_known_in_the_ways_publishers_write_it() {
        assert_eq!(read(" 012 "), (Written::Digits, Some(12)));
        assert_eq!(read("1 234 567"), (Written::Grouped(' '), Some(1_234_567)));
        assert_eq!(read("1\u{a0}234"), (Written::Grouped('\u{a0}'), Some(1234)));
        assert_eq!(read("1,234"), (Written::Grouped(','), Some(1234)));
        assert_eq!(read("12.0"), (Written::ZeroFraction('.'), Some(12)));
        assert_eq!(read("=\"12\""), (Written::FormulaText, Some(12)));
        assert_eq!(read("-3"), (Written::Negative, None));
        assert_eq!(read("56.49"), (Written::OtherNumber, None));
        assert_eq!(read("18446744073709551616"), (Written::OtherNumber, None));
        assert_eq!(read("2011-12-04"), (Written::Date, None));
        assert_eq!(read("4.12.2011 20:00"), (Written::Date, None));
    }

    #[test]
    fn a_footnote_or_a_letter_does_not_hide_a_number() {
        for text in ["1204*", "1 204 (elected)", "97 [2]", "12O", "4l2", "n/a", "Н/Д", "–"] {
            assert!(stands_for_a_number(text), "{text}");
        }
        for text in ["1204", "1. Party", "10:00", "18-24", "2nd round", "Omar", "(12)", ""] {
            assert!(!stands_for_a_number(text), "{text}");
        }
    }

    #[test]
    fn what_only_begins_like_a_number_is_text() {
        for text in ["4l2", "1e9", "01.02.3", "1-1-1", "=HYPERLINK(1)", "12,34,5", "-", "1 23", "१२"] {
            assert_eq!(read(text), (Written::Text, None), "{text}");
        }
        assert_eq!(read(" \u{a0} "), (Written::Blank, None));
    }
}
