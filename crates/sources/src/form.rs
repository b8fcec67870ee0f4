//! Where the answers of a form stand in its table, and what their cells mean. All of it is written in `election.toml`, so nothing is guessed when it is counted.

use std::collections::BTreeMap;
use std::num::NonZeroUsize;

use serde::{Deserialize, Serialize};

use crate::sheet::{Row, text};

/// A table with a row for each time that a form was filled in.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Form {
    /// The byte between cells.
    pub delimiter: u8,
    /// The number of rows above the header.
    pub skip_rows: usize,
    /// The number of header rows.
    pub header_rows: usize,
    /// With it, a row may have further empty cells. Without it too, a row may end early.
    pub min_cells: Option<usize>,
    /// The columns that together tell one voter from another.
    pub voter: Vec<Position>,
    /// What counts of a voter who stands in several rows; a question where absent.
    pub keep: Option<Keep>,
    /// The column of weights, if ballots are weighted.
    pub weight: Option<Weight>,
    /// Rows with one of these cells are no ballots, such as a preview of the form.
    pub not_ballots: Vec<Marker>,
    /// The questions of the form.
    pub questions: Vec<Question>,
}

/// A column, 0 for the first. People count from 1.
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
    /// Each is a ballot.
    Every,
    /// They are one ballot, with a row for each choice.
    Together,
}

impl Keep {
    /// The name in `election.toml`.
    pub fn name(self) -> &'static str {
        match self {
            Self::First => "first",
            Self::Last => "last",
            Self::Every => "every",
            Self::Together => "together",
        }
    }
}

/// The column that says how much a ballot weighs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Weight {
    /// The column.
    pub column: Position,
    /// Weights are counted in units of this decimal place, so that every sum is exact.
    #[serde(default, skip_serializing_if = "is_default")]
    pub decimals: u8,
    /// Whether a comma stands before the decimals and a point between thousands, and not the other way round.
    #[serde(default, skip_serializing_if = "is_default")]
    pub decimal_comma: bool,
}

impl Weight {
    /// The weight in a cell; nothing where it is no number, or has more decimals.
    pub fn of(self, cell: &str) -> Option<u64> {
        let number = crate::values::decimal(cell, self.decimal_comma)?.normalize();
        let scale = 10_u64.checked_pow(u32::from(self.decimals).checked_sub(number.scale())?)?;
        u64::try_from(number.mantissa()).ok()?.checked_mul(scale).filter(|weight| *weight < HEAVIEST)
    }
}

/// Millions of such weights still add up within what any program holds exactly.
const HEAVIEST: u64 = 1 << 40;

/// A cell by which a row is known.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Marker {
    /// The column.
    pub column: Position,
    /// The text of the cell.
    pub equals: String,
}

/// What the columns of a question hold.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Holds {
    /// The names of those who are chosen.
    #[default]
    Names,
    /// The name of the first preference, that of the second, and so on.
    Preferences,
    /// Each is of a candidate, and holds 1 where that one is chosen.
    Marks,
    /// Each is of a candidate, and holds the rank.
    Ranks,
    /// Each is of a candidate, and holds points.
    Scores,
}

impl Holds {
    /// The name in `election.toml`.
    pub fn name(self) -> &'static str {
        match self {
            Self::Names => "names",
            Self::Preferences => "preferences",
            Self::Marks => "marks",
            Self::Ranks => "ranks",
            Self::Scores => "scores",
        }
    }

    /// Whether each column is that of a candidate.
    pub fn is_by_candidate(self) -> bool {
        matches!(self, Self::Marks | Self::Ranks | Self::Scores)
    }
}

/// One question of a form. Cells are compared without regard to case.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Question {
    /// What its contest is called.
    #[serde(skip_serializing_if = "is_default")]
    pub title: String,
    /// The column that names the contest of each row, where rows are of several. The title then stands behind that name.
    pub contest: Option<Position>,
    /// The columns of its answers.
    #[serde(skip_serializing_if = "is_default")]
    pub columns: Vec<Position>,
    /// What their cells hold.
    #[serde(skip_serializing_if = "is_default")]
    pub holds: Holds,
    /// Whose each column is.
    #[serde(skip_serializing_if = "is_default")]
    pub candidates: Vec<String>,
    /// The column with the rank of the name in its row.
    pub rank: Option<Position>,
    /// Whether the first rank is 0, in that column or in those of the candidates.
    #[serde(skip_serializing_if = "is_default")]
    pub from_zero: bool,
    /// The choice, such as `Other`, that stands for the name in another column.
    pub written_in: Option<Marker>,
    /// The text between names in one cell that are chosen alike.
    pub separator: Option<String>,
    /// The text between names in one cell that follow each other in rank.
    pub order: Option<String>,
    /// Names that hold one of these themselves.
    #[serde(skip_serializing_if = "is_default")]
    pub whole: Vec<String>,
    /// Other spellings of names, marks and ranks.
    #[serde(skip_serializing_if = "is_default")]
    pub same: BTreeMap<String, String>,
    /// Cells that choose nobody.
    #[serde(skip_serializing_if = "is_default")]
    pub blank: Vec<String>,
    /// Cells that spoil the ballot.
    #[serde(skip_serializing_if = "is_default")]
    pub invalid: Vec<String>,
    /// Cells that stand for too many marks.
    #[serde(skip_serializing_if = "is_default")]
    pub overvoted: Vec<String>,
    /// Cells that say that the voter took no part.
    #[serde(skip_serializing_if = "is_default")]
    pub absent: Vec<String>,
}

impl Question {
    /// Whether voters rank the choices.
    pub fn is_ranked(&self) -> bool {
        matches!(self.holds, Holds::Preferences | Holds::Ranks) || self.rank.is_some() || self.order.is_some()
    }

    /// All columns that it is read from.
    pub fn positions(&self) -> impl Iterator<Item = usize> {
        let written_in = self.written_in.iter().map(|other| &other.column);
        self.columns.iter().chain(&self.contest).chain(&self.rank).chain(written_in).map(|position| position.0)
    }

    /// The names in a cell, each with the number of ranks that stand before it there.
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
    /// What tells the voter of a row from others; empty where nothing does.
    pub fn voter_of(&self, row: &Row) -> String {
        voter(self.voter.iter().map(|column| text(row.cell(column.0))))
    }
}

/// The cells that name a voter, as they are compared.
pub fn voter<'c>(cells: impl Iterator<Item = &'c str>) -> String {
    let words = cells.flat_map(str::split_whitespace).filter(|word| !word.eq_ignore_ascii_case("anonymous"));
    // A spreadsheet may write member 101 as `101.0`.
    let whole = |word: &'c str| word.strip_suffix(".0").filter(|number| number.parse::<u64>().is_ok()).unwrap_or(word);
    words.map(whole).collect::<Vec<_>>().join(" ").to_lowercase()
}

/// Whether [`voter`] changes nothing in a cell but the case of its letters, as in nearly every address and code.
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
    fn a_weight_is_exact_or_none() {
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
    fn a_name_with_a_separator_in_it_stays_whole() {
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
