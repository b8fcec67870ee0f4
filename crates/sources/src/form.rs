//! The layout of a table of form responses. `election.toml` states all of it, so counting infers nothing.

use std::collections::BTreeMap;
use std::num::NonZeroUsize;

use rust_decimal::Decimal;
use serde::{Deserialize, Serialize};

use crate::sheet::{Row, text};

/// A table with one row per form response.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Form {
    /// The cell delimiter.
    pub delimiter: u8,
    /// The number of rows above the header.
    pub skip_rows: usize,
    /// The number of header rows.
    pub header_rows: usize,
    /// If set, a row may have extra empty cells. A row may end early in either case.
    pub min_cells: Option<usize>,
    /// The columns that together identify a voter.
    pub voter: Vec<Position>,
    /// Which rows of a repeated voter count. If `None`, a repeated voter raises a question.
    pub keep: Option<Keep>,
    /// The times by which `keep` chooses. Without them, it goes by the order of the files and rows.
    pub time: Option<Times>,
    /// The column of weights, if ballots are weighted.
    pub weight: Option<Weight>,
    /// Rows that match one of these markers, such as form previews, are not ballots.
    pub not_ballots: Vec<Marker>,
    /// The questions of the form.
    pub questions: Vec<Question>,
}

/// A 0-based column index. It is 1-based when serialised.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(from = "NonZeroUsize", into = "NonZeroUsize")]
pub struct Position(pub usize);

impl From<NonZeroUsize> for Position {
    fn from(position: NonZeroUsize) -> Self {
        Self(position.get() - 1)
    }
}

impl From<Position> for NonZeroUsize {
    fn from(position: Position) -> Self {
        Self::MIN.saturating_add(position.0)
    }
}

fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

/// Which rows of one voter count.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Keep {
    /// The first row.
    First,
    /// The last row.
    Last,
    /// Every row is a separate ballot.
    Every,
    /// The rows form one ballot, with one row per choice.
    Together,
}

impl Keep {
    /// Returns the name used in `election.toml`.
    pub fn name(self) -> &'static str {
        match self {
            Self::First => "first",
            Self::Last => "last",
            Self::Every => "every",
            Self::Together => "together",
        }
    }
}

/// The column that says when each response was sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Times {
    /// The column.
    pub column: Position,
    /// Whether `6/9/2024` is in September, if that is known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub day_first: Option<bool>,
    /// Whether the upper of two rows with the same time is the later.
    #[serde(default, skip_serializing_if = "is_default")]
    pub newest_first: bool,
}

/// The column of ballot weights.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Weight {
    /// The column.
    pub column: Position,
    /// The number of decimal places. Weights are counted as integers in that unit, so sums are exact.
    #[serde(default, skip_serializing_if = "is_default")]
    pub decimals: u8,
    /// Whether the decimal separator is a comma and the thousands separator a point, rather than the reverse.
    #[serde(default, skip_serializing_if = "is_default")]
    pub decimal_comma: bool,
}

/// The limit that a number passes as a weight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WeightLimit {
    /// It has more than this many decimals.
    Decimals(u8),
    /// It is larger than this many units of the last decimal place.
    Units(u64),
}

impl Weight {
    /// The most decimals in which the importer counts weights.
    pub const MAX_DECIMALS: u8 = 6;

    /// Parses a weight. Returns `None` if the cell is not a number or [passes a limit](Self::limit_passed).
    pub fn of(self, cell: &str) -> Option<u64> {
        let number = crate::values::decimal(cell, self.decimal_comma)?.normalize();
        let scale = 10_u64.checked_pow(u32::from(self.decimals).checked_sub(number.scale())?)?;
        u64::try_from(number.mantissa()).ok()?.checked_mul(scale).filter(|weight| *weight < WEIGHT_LIMIT)
    }

    /// Writes a number of units of the last decimal place as a cell of this column would.
    pub fn written(self, units: u64) -> String {
        let digits = format!("{units:0>width$}", width = usize::from(self.decimals) + 1);
        match digits.split_at(digits.len() - usize::from(self.decimals)) {
            (whole, "") => whole.to_owned(),
            (whole, fraction) => format!("{whole}{}{fraction}", if self.decimal_comma { ',' } else { '.' }),
        }
    }

    /// Returns the limit that a cell passes, or `None` if it is a valid weight or not a number.
    pub fn limit_passed(self, cell: &str) -> Option<WeightLimit> {
        let most_decimals = self.decimals.max(Self::MAX_DECIMALS);
        let (too_precise, too_large) = (WeightLimit::Decimals(most_decimals), WeightLimit::Units(WEIGHT_LIMIT - 1));
        // Programs write very small and very large floats with an exponent.
        let number = crate::values::decimal(cell, self.decimal_comma).or_else(|| Decimal::from_scientific(cell).ok());
        let Some(number) = number.filter(Decimal::is_sign_positive).map(|number| number.normalize()) else {
            // A `Decimal` has room for 28 digits.
            let (whole, fraction) = cell.split_once(if self.decimal_comma { ',' } else { '.' }).unwrap_or((cell, ""));
            let is_number = cell.len() > 28 && whole.bytes().chain(fraction.bytes()).all(|byte| byte.is_ascii_digit());
            return is_number.then_some(if fraction.len() > most_decimals.into() { too_precise } else { too_large });
        };
        if number.scale() > most_decimals.into() {
            Some(too_precise)
        } else if number.scale() > self.decimals.into() {
            Some(WeightLimit::Decimals(self.decimals))
        } else {
            Self { decimal_comma: false, ..self }.of(&number.to_string()).is_none().then_some(too_large)
        }
    }
}

/// Every weight is below this many units, so that sums of millions of weights fit in 64 bits.
const WEIGHT_LIMIT: u64 = 1 << 40;

/// A cell value that identifies a row.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Marker {
    /// The column.
    pub column: Position,
    /// The text of the cell.
    pub equals: String,
}

/// The kind of values in a question's columns.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ValueKind {
    /// The names of the chosen candidates.
    #[default]
    Names,
    /// The name of the first preference, that of the second, and so on.
    Preferences,
    /// One column per candidate, with 1 if that candidate is chosen.
    Marks,
    /// One column per candidate, with the rank.
    Ranks,
    /// One column per candidate, with a score.
    Scores,
}

impl ValueKind {
    /// Returns the name used in `election.toml`.
    pub fn name(self) -> &'static str {
        match self {
            Self::Names => "names",
            Self::Preferences => "preferences",
            Self::Marks => "marks",
            Self::Ranks => "ranks",
            Self::Scores => "scores",
        }
    }

    /// Returns whether there is one column per candidate.
    pub fn is_by_candidate(self) -> bool {
        matches!(self, Self::Marks | Self::Ranks | Self::Scores)
    }
}

/// A question of a form. Cells are compared case-insensitively.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Question {
    /// The title of the contest.
    #[serde(skip_serializing_if = "is_default")]
    pub title: String,
    /// The column that names each row's contest, if the table has several. The title is then appended to that name.
    pub contest: Option<Position>,
    /// The columns of its answers.
    #[serde(skip_serializing_if = "is_default")]
    pub columns: Vec<Position>,
    /// The kind of values in those columns.
    #[serde(skip_serializing_if = "is_default")]
    pub holds: ValueKind,
    /// The candidate of each column.
    #[serde(skip_serializing_if = "is_default")]
    pub candidates: Vec<String>,
    /// The column with the rank of the name in its row.
    pub rank: Option<Position>,
    /// Whether ranks start at 0, in the `rank` column or in the candidates' columns.
    #[serde(skip_serializing_if = "is_default")]
    pub from_zero: bool,
    /// The choice, such as `Other`, that is replaced by the name in another column.
    pub written_in: Option<Marker>,
    /// The separator between unranked names in one cell.
    pub separator: Option<String>,
    /// The separator between ranked names in one cell.
    pub order: Option<String>,
    /// Names that contain a separator and must not be split.
    #[serde(skip_serializing_if = "is_default")]
    pub whole: Vec<String>,
    /// Other spellings of names, marks and ranks.
    #[serde(skip_serializing_if = "is_default")]
    pub same: BTreeMap<String, String>,
    /// Values that mean a blank vote.
    #[serde(skip_serializing_if = "is_default")]
    pub blank: Vec<String>,
    /// Values that mean an abstention. If there are any, only these count as blank, and an empty answer is invalid.
    #[serde(skip_serializing_if = "is_default")]
    pub abstained: Vec<String>,
    /// Values that spoil the ballot.
    #[serde(skip_serializing_if = "is_default")]
    pub invalid: Vec<String>,
    /// Values that mean an overvote.
    #[serde(skip_serializing_if = "is_default")]
    pub overvoted: Vec<String>,
    /// Values that mean that the voter did not take part.
    #[serde(skip_serializing_if = "is_default")]
    pub absent: Vec<String>,
}

impl Question {
    /// Returns whether voters rank the choices.
    pub fn is_ranked(&self) -> bool {
        matches!(self.holds, ValueKind::Preferences | ValueKind::Ranks) || self.rank.is_some() || self.order.is_some()
    }

    /// Returns all columns that the question uses.
    pub fn positions(&self) -> impl Iterator<Item = usize> {
        let written_in = self.written_in.iter().map(|other| &other.column);
        self.columns.iter().chain(&self.contest).chain(&self.rank).chain(written_in).map(|position| position.0)
    }

    /// Splits a cell into names, each with its 0-based rank within the cell.
    pub fn names<'c>(&self, cell: &'c str) -> Vec<(u64, &'c str)> {
        let signs = || {
            [(&self.separator, 0), (&self.order, 1)]
                .into_iter()
                .filter_map(|(sign, step)| Some((sign.as_deref()?, step)))
        };
        let (mut names, mut rest, mut before) = (Vec::new(), cell.trim(), 0);
        while !rest.is_empty() {
            let ends = |length: &usize| {
                let behind = rest[*length..].trim_start_matches(' ');
                behind.is_empty() || signs().any(|(sign, _)| behind.starts_with(sign))
            };
            let whole = self
                .whole
                .iter()
                .filter(|name| rest.starts_with(*name))
                .map(String::len)
                .filter(ends)
                .max()
                .unwrap_or(0);
            let next = signs()
                .filter_map(|(sign, step)| Some((whole + rest[whole..].find(sign)?, sign.len().max(1), step)))
                .min();
            let (end, sign, step) = next.unwrap_or((rest.len(), 0, 0));
            names.extend(Some((before, rest[..end].trim())).filter(|(_, name)| !name.is_empty()));
            (rest, before) = (rest.get(end + sign..).unwrap_or_default().trim_start(), before + step);
        }
        names
    }
}

impl Form {
    /// Returns the key that identifies a row's voter. It is empty if the row has none.
    pub fn voter_of(&self, row: &Row) -> String {
        voter(self.voter.iter().map(|column| text(row.cell(column.0))))
    }
}

/// Normalises the cells that identify a voter, for comparison.
pub fn voter<'c>(cells: impl Iterator<Item = &'c str>) -> String {
    let words = cells.flat_map(str::split_whitespace).filter(|word| !word.eq_ignore_ascii_case("anonymous"));
    // A spreadsheet may write member 101 as `101.0`.
    let whole = |word: &'c str| word.strip_suffix(".0").filter(|number| number.parse::<u64>().is_ok()).unwrap_or(word);
    words.map(whole).collect::<Vec<_>>().join(" ").to_lowercase()
}

/// Returns whether [`voter`] would change only the case of a cell, as it does for nearly all addresses and codes.
#[inline]
pub fn is_one_word(cell: &str) -> bool {
    cell.bytes().fold(true, |all, byte| all & byte.is_ascii_graphic())
        && !cell.eq_ignore_ascii_case("anonymous")
        && !cell.as_bytes().ends_with(b".0")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn weight_is_exact_or_rejected() {
        let of = |decimals, decimal_comma, cell| Weight { column: Position(0), decimals, decimal_comma }.of(cell);
        assert_eq!(
            [of(2, false, "3.5"), of(2, true, "1 200,25"), of(0, false, "1,200")],
            [350, 120_025, 1200].map(Some)
        );
        assert_eq!([of(1, false, "12.50 %"), of(0, false, "7.0"), of(1, false, ".5")], [125, 7, 5].map(Some));
        for cell in ["", ".", "0.125", "1,5", "-1", "1/3", "1e3", "+4", "99999999999999"] {
            assert_eq!(of(2, false, cell), None, "{cell}");
        }
    }

    #[test]
    fn number_names_the_limit_that_it_passes() {
        let weight = Weight { column: Position(0), decimals: 2, decimal_comma: false };
        let (long, large) = ("3".repeat(40), Some(WeightLimit::Units(1_099_511_627_775)));
        for cell in ["70.30000000000001", "1e-07", &format!("0.{long}")] {
            assert_eq!(weight.limit_passed(cell), Some(WeightLimit::Decimals(6)), "{cell}");
        }
        assert_eq!(weight.limit_passed("0.125"), Some(WeightLimit::Decimals(2)));
        for cell in ["10995116277.76", "20,000,000,000", "1e+16", &long] {
            assert_eq!(weight.limit_passed(cell), large, "{cell}");
        }
        for cell in ["10995116277.75", "1.500000000", "", "-1", "1/3", "1e3"] {
            assert_eq!(weight.limit_passed(cell), None, "{cell}");
        }
    }

    #[test]
    fn name_containing_separator_is_not_split() {
        let whole = vec!["Hill, Ann".to_owned(), "Hill, Anna".to_owned()];
        let several = Question { separator: Some(",".to_owned()), whole, ..Question::default() };
        assert_eq!(
            several.names("Hill, Anna, Bo Lake,Hill, Ann,"),
            [(0, "Hill, Anna"), (0, "Bo Lake"), (0, "Hill, Ann")]
        );
        let ranked = Question { separator: Some("=".to_owned()), order: Some(">".to_owned()), ..Question::default() };
        assert_eq!(ranked.names("Ash > Beech = Cole > Dale"), [(0, "Ash"), (1, "Beech"), (1, "Cole"), (2, "Dale")]);
    }
}
