//! Row settings in `election.toml`: notes and totals to skip, and number formats.
//!
//! None of this is inferred. A number in another format is rejected, and the finding suggests the setting that would
//! accept it.

use serde::{Deserialize, Serialize};
use toml::Spanned;

use crate::column_name::ColumnName;

/// The row settings of a file. By default nothing is skipped, and numbers have only digits.
#[derive(Clone, Debug, Default)]
pub struct RowRules {
    /// The number of rows above the header, not counting empty lines.
    pub skip_rows: u64,
    /// Rules for rows to skip within and below the data.
    pub skip: Vec<SkipRule>,
    /// The number format.
    pub numbers: Numbers,
    /// The wrapping around the text of cells.
    pub cells: Cells,
    /// Columns in which an empty cell inherits the value above it, as vertically merged cells do.
    pub merged: Vec<Spanned<ColumnName>>,
    /// Whether the rows are protocols or register entries. If so, rows with only empty cells are skipped, and a byte
    /// order mark at the start of a row (left by concatenating files) is ignored.
    pub of_stations: bool,
}

impl RowRules {
    /// Returns whether all settings have their defaults.
    pub fn are_default(&self) -> bool {
        self.is_verbatim() && self.skip_rows == 0
    }

    /// Returns whether cells are read verbatim and no row is skipped.
    pub fn is_verbatim(&self) -> bool {
        self.skip.is_empty() && self.numbers == Numbers::default() && self.cells == Cells::Plain
    }
}

/// A wrapping that stops spreadsheets from reformatting a cell.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Cells {
    /// No wrapping.
    #[default]
    Plain,
    /// A string formula: `="017"`.
    FormulaText,
    /// A leading apostrophe: `'017`.
    Apostrophe,
}

impl Cells {
    /// Unwraps a cell.
    #[inline]
    pub(crate) fn text(self, cell: &[u8]) -> &[u8] {
        let inner = match self {
            Self::Plain => None,
            Self::FormulaText => formula_text(cell),
            Self::Apostrophe => cell.strip_prefix(b"'"),
        };
        inner.unwrap_or(cell)
    }
}

/// A rule that skips rows whose cell in a column matches.
#[derive(Clone, Debug)]
pub struct SkipRule {
    /// The column to test.
    pub column: Spanned<ColumnName>,
    /// The condition on the cell.
    pub fits: CellMatcher,
}

/// A condition on a cell.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CellMatcher {
    /// One of these texts.
    Equals(Vec<String>),
    /// One of these texts, treating line breaks as spaces.
    EqualsInOneLine(Vec<String>),
    /// A text that begins with one of these.
    StartsWith(Vec<String>),
    /// An empty or missing cell.
    Empty,
}

impl CellMatcher {
    /// Returns `true` if no cell with a digit matches.
    pub fn is_word(&self) -> bool {
        match self {
            Self::Equals(texts) | Self::EqualsInOneLine(texts) => {
                !texts.concat().contains(|letter: char| letter.is_ascii_digit())
            }
            Self::StartsWith(_) => false,
            Self::Empty => true,
        }
    }

    /// Returns whether a cell matches.
    pub fn fits(&self, cell: &[u8]) -> bool {
        match self {
            Self::Equals(texts) => texts.iter().any(|text| text.as_bytes() == cell),
            Self::EqualsInOneLine(texts) => {
                let cell = crate::sheet::text(cell);
                let joined = crate::sheet::one_line(cell);
                texts.iter().any(|text| text == cell || text == joined.trim())
            }
            Self::StartsWith(texts) => texts.iter().any(|text| cell.starts_with(text.as_bytes())),
            Self::Empty => cell.is_empty(),
        }
    }
}

/// The format of integers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Numbers {
    /// The thousands separator. A space also matches no-break spaces.
    pub thousands: Option<char>,
    /// The decimal separator. Only zeros may follow it.
    pub decimal: Option<char>,
    /// Whether a share in parentheses may follow the number, as in `1,234 (56.7)`.
    pub share: bool,
    /// Whether a number within a billionth of a whole one is that number, as a spreadsheet shows it.
    pub rounded: bool,
}

/// The spaces accepted as thousands separators: the ordinary one and the no-break ones.
pub(crate) const SPACES: [char; 4] = [' ', '\u{a0}', '\u{202f}', '\u{2009}'];

impl Numbers {
    /// Parses a cell as an integer.
    #[inline]
    pub fn whole_number(self, cell: &[u8]) -> Option<u64> {
        if self == Self::default() { whole_number(cell) } else { self.with_marks(cell) }
    }

    fn with_marks(self, cell: &[u8]) -> Option<u64> {
        let mut cell = std::str::from_utf8(cell).ok()?;
        if self.share {
            cell = without_share(cell);
        }
        if let Some((whole, fraction)) = self.decimal.and_then(|mark| cell.split_once(mark)) {
            if self.rounded && fraction.len() > 9 && whole_number(fraction.as_bytes()).is_some() {
                let is_all = |wanted: u8| fraction.bytes().take(9).all(|digit| digit == wanted);
                let carry = b"09".iter().copied().position(is_all)?;
                return whole_number(whole.as_bytes())?.checked_add(carry as u64);
            }
            if fraction.is_empty() || fraction.bytes().any(|digit| digit != b'0') {
                return None;
            }
            cell = whole;
        }
        match self.thousands {
            Some(mark) => grouped(cell, mark),
            None => whole_number(cell.as_bytes()),
        }
    }

    /// Returns the `election.toml` setting under which a cell would parse as an integer, if any.
    pub fn setting_for(cell: &[u8]) -> Option<String> {
        if whole_number(cell).is_some() {
            return None;
        }
        if formula_text(cell).is_some_and(|inner| whole_number(inner).is_some()) {
            return Some("cells = \"formula-text\"".to_owned());
        }
        let share = std::str::from_utf8(cell).is_ok_and(|text| without_share(text) != text);
        let mut formats = crate::values::formats().map(|format| Self { share, ..format });
        let found = formats.find(|format| format.whole_number(cell).is_some())?;
        let key = |name: &str, mark: Option<char>| mark.map(|mark| format!("{name} = \"{mark}\""));
        let share = found.share.then(|| "share = true".to_owned());
        let keys: Vec<String> =
            [key("thousands", found.thousands), key("decimal", found.decimal), share].into_iter().flatten().collect();
        Some(format!("numbers = {{ {} }}", keys.join(", ")))
    }
}

/// Parses a trimmed cell that has only digits.
#[inline]
pub fn whole_number(cell: &[u8]) -> Option<u64> {
    if cell.is_empty() {
        return None;
    }
    cell.iter().try_fold(0_u64, |number, byte| match byte {
        b'0'..=b'9' => number.checked_mul(10)?.checked_add(u64::from(byte - b'0')),
        _ => None,
    })
}

/// Parses a number in groups of three digits, where the first may be shorter. An ungrouped number is accepted too.
fn grouped(cell: &str, mark: char) -> Option<u64> {
    let is_mark = |letter: char| if mark == ' ' { SPACES.contains(&letter) } else { letter == mark };
    if !cell.contains(is_mark) {
        return whole_number(cell.as_bytes());
    }
    let mut all = String::with_capacity(cell.len());
    for (at, group) in cell.split(is_mark).enumerate() {
        let whole = group.len() == 3 || (at == 0 && (1..=3).contains(&group.len()));
        if !whole || !group.bytes().all(|byte| byte.is_ascii_digit()) {
            return None;
        }
        all.push_str(group);
    }
    whole_number(all.as_bytes())
}

/// Strips a trailing share in parentheses, such as `(56.7)`.
fn without_share(cell: &str) -> &str {
    let share = cell.strip_suffix(')').and_then(|cell| cell.rsplit_once('('));
    let is_share = |inner: &str| {
        let inner = inner.trim().trim_end_matches('%').trim_end();
        !inner.is_empty() && inner.bytes().all(|byte| byte.is_ascii_digit() || matches!(byte, b'.' | b','))
    };
    share.filter(|(_, inner)| is_share(inner)).map_or(cell, |(number, _)| number.trim_end())
}

/// Unwraps a string formula such as `="017"`.
fn formula_text(cell: &[u8]) -> Option<&[u8]> {
    let inner = cell.strip_prefix(b"=\"")?.strip_suffix(b"\"")?;
    (!inner.contains(&b'"')).then(|| inner.trim_ascii())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn default_accepts_only_digits() {
        assert_eq!(whole_number(b"007"), Some(7));
        assert_eq!(whole_number(b"18446744073709551615"), Some(u64::MAX));
        for wrong in ["", "-1", "+1", "1e9", "1.0", "1 000", "18446744073709551616", "4l2", "\u{661}", "1\0"] {
            assert_eq!(whole_number(wrong.as_bytes()), None, "{wrong}");
        }
    }

    #[test]
    fn separators_must_be_enabled_and_well_placed() {
        let spaces = Numbers { thousands: Some(' '), ..Numbers::default() };
        for right in ["1 234", "1\u{a0}234", "12\u{202f}345\u{202f}678", "1234", "7"] {
            let expected = right.chars().filter(char::is_ascii_digit).collect::<String>().parse().ok();
            assert_eq!(spaces.whole_number(right.as_bytes()), expected, "{right}");
        }
        for wrong in
            ["12 34", "1 2345", "1  234", " 234", "1 234.0", "1,234", "1 23a", "1 ", "18 446 744 073 709 551 616"]
        {
            assert_eq!(spaces.whole_number(wrong.as_bytes()), None, "{wrong}");
        }
        let comma = Numbers { thousands: Some('.'), decimal: Some(','), share: false, rounded: false };
        assert_eq!(comma.whole_number(b"1.234,00"), Some(1234));
        assert_eq!(comma.whole_number(b"1.234"), Some(1234));
        for wrong in ["1,234", "1.234,5", "1.234,", "1,0,0", ",0"] {
            assert_eq!(comma.whole_number(wrong.as_bytes()), None, "{wrong}");
        }
        let point = Numbers { decimal: Some('.'), ..Numbers::default() };
        assert_eq!((point.whole_number(b"1234.0"), point.whole_number(b"1.234")), (Some(1234), None));
        assert_eq!(Numbers::default().whole_number(b"1 234"), None);
    }

    #[test]
    fn trailing_share_is_ignored() {
        let numbers = Numbers { thousands: Some(','), decimal: None, share: true, rounded: false };
        for right in ["1,234 (56.78)", "1,234(56,78 %)", "1,234 (5%)", "1,234"] {
            assert_eq!(numbers.whole_number(right.as_bytes()), Some(1234), "{right}");
        }
        for wrong in ["(5)", "1,234 (a)", "1,234 ()", "1,234 (5) (6)", "1,234 (5"] {
            assert_eq!(numbers.whole_number(wrong.as_bytes()), None, "{wrong}");
        }
        assert_eq!(Numbers { share: false, ..numbers }.whole_number(b"1,234 (56.78)"), None);
    }

    #[test]
    fn suggests_matching_setting() {
        let setting = |cell: &str| Numbers::setting_for(cell.as_bytes());
        assert_eq!(setting("1 234").as_deref(), Some("numbers = { thousands = \" \" }"));
        assert_eq!(setting("1\u{a0}234,00").as_deref(), Some("numbers = { thousands = \" \", decimal = \",\" }"));
        assert_eq!(setting("1234.0").as_deref(), Some("numbers = { decimal = \".\" }"));
        assert_eq!(setting("1,234").as_deref(), Some("numbers = { thousands = \",\" }"));
        assert_eq!(setting("1,234 (5.67)").as_deref(), Some("numbers = { thousands = \",\", share = true }"));
        assert_eq!(setting("=\"017\"").as_deref(), Some("cells = \"formula-text\""));
        for hopeless in ["4l2", "412", "10.5", "-1", "1e9", "", "#REF!", "1,23"] {
            assert_eq!(setting(hopeless), None, "{hopeless}");
        }
    }

    #[test]
    fn string_formula_is_unwrapped() {
        assert_eq!(formula_text(b"=\"017\""), Some(&b"017"[..]));
        for other in ["017", "=17", "=\"a\"&\"b\"", "=\"", "\"017\""] {
            assert_eq!(formula_text(other.as_bytes()), None, "{other}");
        }
    }
}
