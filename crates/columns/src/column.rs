//! Profiles a column (type, range, sum, distinct values) cell by cell in bounded memory.

use std::cmp::Reverse;
use std::collections::{BTreeMap, HashMap, HashSet};
use std::hash::{DefaultHasher, Hash, Hasher};

use super::cell::{self, Written};
use super::headers;

/// The most distinct values of a column that are stored with their frequencies.
pub const VALUES_KEPT: usize = 4096;

/// The most distinct values that are counted; beyond it, a column is reported to have "more than" this many.
pub const DISTINCT_COUNTED: usize = 65_536;

/// The most distinct values in a column of ballot marks (`0`, `1`, `x`, `X` and the like).
const MAX_MARK_VALUES: usize = 4;

/// How many characters of a value are kept and shown.
const SHOWN_CHARS: usize = 120;

/// The type of the values in a column.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ColumnType {
    /// No cell is filled.
    Empty,
    /// Non-negative whole numbers.
    Numbers,
    /// Only ballot marks and their absence: `0` and `1`, or `x` and blank.
    Marks,
    /// Decimals, percentages or negative numbers.
    OtherNumbers,
    /// Dates.
    Dates,
    /// Free text.
    Text,
}

impl ColumnType {
    /// The type's name in files and messages.
    pub fn name(self) -> &'static str {
        match self {
            Self::Empty => "empty",
            Self::Numbers => "numbers",
            Self::Marks => "marks",
            Self::OtherNumbers => "other-numbers",
            Self::Dates => "dates",
            Self::Text => "text",
        }
    }
}

/// The finished profile of a column: its header, its type and statistics of its values.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Column {
    /// The column's position, counted from 1.
    pub position: usize,
    /// The full header: the header cells from top to bottom, each once, joined by ` / `; may be empty.
    pub header: String,
    /// The cell of the last header row alone, by which `election.toml` may name the column.
    pub name: String,
    /// The text of a merged header cell that spans this column and others; empty if there is none.
    pub heading: String,
    /// The type of the column's values.
    pub kind: ColumnType,
    /// The number of non-blank cells.
    pub filled: u64,
    /// The number of blank cells.
    pub blank: u64,
    /// The number of distinct non-blank values.
    pub distinct: u64,
    /// Whether counting stopped at its limit, so that [`Column::distinct`] is a lower bound.
    pub more_distinct: bool,
    /// The minimum and maximum, if the column holds whole numbers.
    pub range: Option<(u64, u64)>,
    /// The sum of the column's whole numbers.
    pub sum: u128,
    /// The distinct values with their frequencies, the most frequent first; empty if there are more than
    /// [`VALUES_KEPT`].
    pub values: Vec<(String, u64)>,
    /// The first few distinct values.
    pub examples: Vec<String>,
    /// The number of non-blank cells in each format.
    pub written: BTreeMap<Written, u64>,
    /// The line and text of the first non-numeric cell in a column of numbers.
    pub strange: Option<(u64, String)>,
}

/// Accumulates the statistics of a column while its cells are read.
#[derive(Default)]
pub struct Profile {
    written: BTreeMap<Written, u64>,
    blank: u64,
    range: Option<(u64, u64)>,
    sum: u128,
    /// The distinct values; emptied once there are more than `VALUES_KEPT`.
    values: HashMap<Box<str>, Value>,
    hashes: HashSet<u64>,
    examples: Vec<String>,
    first_of: BTreeMap<Written, (u64, String)>,
}

/// One distinct value of a column, parsed and counted.
#[derive(Clone, Copy)]
struct Value {
    written: Written,
    number: Option<u64>,
    /// The line of its first occurrence.
    line: u64,
    /// The number of its occurrences.
    times: u64,
    /// Its index in order of first occurrence.
    at: usize,
    /// Its comparison key: the number, or a hash of the text.
    compared: u64,
}

/// How many examples of a column are shown.
const EXAMPLES: usize = 3;

/// The percentage of filled cells that decides a column's type; the rest may be typos.
const TYPE_PERCENT: u64 = 95;

/// The lower percentage of numbers that suffices if the header says votes.
const VOTES_TYPE_PERCENT: u64 = 75;

impl Profile {
    /// Records a cell and returns its comparison key: its number, or else a hash of its text. `None` for a blank cell.
    pub fn look(&mut self, text: &str, line: u64) -> Option<u64> {
        let text = text.trim();
        if let Some(value) = self.values.get_mut(text) {
            value.times += 1;
            return Some(value.compared);
        }
        let (written, number) = cell::read(text);
        if written == Written::Blank {
            self.blank += 1;
            return None;
        }
        let digest = digest(text);
        let compared = comparison_key(number, digest);
        let value = Value { written, number, line, times: 1, at: self.values.len(), compared };
        if self.hashes.is_empty() {
            if self.examples.len() < EXAMPLES {
                self.examples.push(shortened(text));
            }
            if self.values.len() < VALUES_KEPT {
                self.values.insert(text.into(), value);
                return Some(compared);
            }
            // Too many distinct values to store: from here on, keep only their hashes to count them.
            self.hashes = self.take_values().iter().map(|(text, _)| self::digest(text)).collect();
        }
        if self.hashes.len() <= DISTINCT_COUNTED {
            self.hashes.insert(digest);
        }
        self.add(text, &value);
        Some(compared)
    }

    /// Adds a value, with all its occurrences, to the format counts, the range and the sum.
    fn add(&mut self, text: &str, value: &Value) {
        *self.written.entry(value.written).or_default() += value.times;
        self.first_of.entry(value.written).or_insert_with(|| (value.line, shortened(text)));
        if let Some(number) = value.number {
            self.range =
                Some(self.range.map_or((number, number), |(least, most)| (least.min(number), most.max(number))));
            self.sum += u128::from(number) * u128::from(value.times);
        }
    }

    /// Drains the stored values into the statistics and returns them in order of first occurrence.
    fn take_values(&mut self) -> Vec<(Box<str>, Value)> {
        let mut values: Vec<_> = self.values.drain().collect();
        values.sort_by_key(|(_, value)| value.at);
        for (text, value) in &values {
            self.add(text, value);
        }
        values
    }

    /// Completes the profile, given the column's position, its full `header` and the last header cell (`name`).
    pub fn finish(mut self, position: usize, header: String, name: String) -> Column {
        let mut values = self.take_values();
        let filled = self.written.values().sum();
        let kind = self.kind(filled, &values, headers::counts_votes(&name));
        // The sort is stable: equally frequent values stay in order of first occurrence.
        values.sort_by_key(|(_, value)| Reverse(value.times));
        let counted = if self.hashes.is_empty() { values.len() } else { self.hashes.len().min(DISTINCT_COUNTED) };
        let strange = match kind {
            ColumnType::Numbers | ColumnType::Text => {
                let number = |written: &Written| {
                    !matches!(written, Written::Text | Written::Date | Written::Negative | Written::OtherNumber)
                };
                self.first_of.iter().filter(|(written, _)| !number(written)).map(|(_, first)| first.clone()).min()
            }
            _ => None,
        };
        Column {
            position,
            header,
            name,
            heading: String::new(),
            kind,
            filled,
            blank: self.blank,
            distinct: u64::try_from(counted).unwrap_or(u64::MAX),
            more_distinct: self.hashes.len() > DISTINCT_COUNTED,
            range: self.range,
            sum: self.sum,
            values: values.into_iter().map(|(text, value)| (shortened(&text), value.times)).collect(),
            examples: self.examples,
            written: self.written,
            strange,
        }
    }

    fn kind(&self, filled: u64, values: &[(Box<str>, Value)], votes: bool) -> ColumnType {
        let of = |wanted: fn(&Written) -> bool| -> u64 {
            self.written.iter().filter(|(written, _)| wanted(written)).map(|(_, count)| *count).sum()
        };
        let whole = of(|written| written.is_whole());
        let other = of(|written| matches!(written, Written::OtherNumber | Written::Negative));
        // Redacted small numbers and numbers with footnote marks count as numbers.
        let hidden = values.iter().filter(|(value, _)| cell::stands_for_a_number(value));
        let hidden: u64 = hidden.map(|(_, value)| value.times).sum();
        let whole = if whole > 0 && whole >= hidden { whole + hidden } else { whole };
        if filled == 0 {
            ColumnType::Empty
        } else if self.hashes.is_empty()
            && values.len() <= MAX_MARK_VALUES
            && values.iter().all(|(value, _)| is_mark(value))
        {
            ColumnType::Marks
        } else if whole * 100 >= filled * TYPE_PERCENT || (votes && whole * 100 >= filled * VOTES_TYPE_PERCENT) {
            // A few typos, such as a letter `O` for a zero, do not turn a votes column into text.
            ColumnType::Numbers
        } else if (whole + other) * 100 >= filled * TYPE_PERCENT {
            ColumnType::OtherNumbers
        } else if of(|written| *written == Written::Date) * 100 >= filled * TYPE_PERCENT {
            ColumnType::Dates
        } else {
            ColumnType::Text
        }
    }
}

/// Retypes a text column as numbers if most of its cells are numbers and it adjoins a numeric column. In a short table,
/// a mistyped cell is then reported as an error instead of turning the column into candidate names.
pub fn among_figures(columns: &mut [Column]) {
    let counts = |column: &Column| column.kind == ColumnType::Numbers && headers::may_be_figures(&column.header);
    for at in 0..columns.len() {
        let column = &columns[at];
        let numbers: u64 =
            column.written.iter().filter(|(written, _)| written.is_whole()).map(|(_, count)| *count).sum();
        let beside =
            [at.checked_sub(1), Some(at + 1)].into_iter().flatten().filter_map(|at| columns.get(at)).any(counts);
        let figures = beside && numbers * 2 > column.filled && headers::may_be_figures(&column.header);
        let column = &mut columns[at];
        match column.kind {
            ColumnType::Text if figures => column.kind = ColumnType::Numbers,
            ColumnType::Text => column.strange = None,
            _ => {}
        }
    }
}

/// The comparison key of a non-blank cell: its number, or else the hash of its text.
fn comparison_key(number: Option<u64>, digest: u64) -> u64 {
    // `u64::MAX` is reserved for blank cells.
    number.unwrap_or(digest).min(u64::MAX - 1)
}

fn digest(text: &str) -> u64 {
    // A hasher without random keys gives the same hash in every run.
    let mut hasher = DefaultHasher::new();
    text.hash(&mut hasher);
    hasher.finish()
}

/// Truncates a long text for display, ending it with `…`.
pub fn shortened(text: &str) -> String {
    match text.char_indices().nth(SHOWN_CHARS) {
        Some((at, _)) => format!("{}…", &text[..at]),
        None => text.to_owned(),
    }
}

/// Whether a cell is a ballot mark (`1`, `x`, `✓`, `+`) or the `0` of an unmarked box.
pub fn is_mark(cell: &str) -> bool {
    matches!(cell, "0" | "1" | "x" | "X" | "х" | "Х" | "✓" | "✔" | "+")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn column<'a>(cells: impl IntoIterator<Item = &'a str>) -> Column {
        let mut profile = Profile::default();
        for (line, cell) in cells.into_iter().enumerate() {
            profile.look(cell, u64::try_from(line).unwrap() + 2);
        }
        profile.finish(1, "a".to_owned(), "a".to_owned())
    }

    #[test]
    fn numbers_have_a_range_and_an_exact_sum() {
        let found = column(["7", "18446744073709551615", "", "1 000", "7"]);
        assert_eq!((found.kind, found.range), (ColumnType::Numbers, Some((7, u64::MAX))));
        assert_eq!(found.sum, u128::from(u64::MAX) + 1014);
        assert_eq!((found.filled, found.blank, found.distinct), (4, 1, 3));
        assert_eq!(found.values[0], ("7".to_owned(), 2));
    }

    #[test]
    fn the_one_cell_of_a_column_that_is_no_number_is_shown() {
        let mut cells = vec!["10"; 40];
        cells[17] = "4l2";
        assert_eq!(column(cells).strange, Some((19, "4l2".to_owned())));
    }

    #[test]
    fn values_beyond_those_kept_are_only_counted() {
        let cells: Vec<String> = (0..5000).map(|number| format!("n{number}")).collect();
        let found = column(cells.iter().map(String::as_str));
        assert_eq!((found.distinct, found.more_distinct, found.values.len()), (5000, false, 0));
        assert_eq!(found.examples, ["n0", "n1", "n2"]);
        let cells: Vec<String> = (0..70_000).map(|number| format!("n{number}")).collect();
        let found = column(cells.iter().map(String::as_str));
        assert_eq!((found.distinct, found.more_distinct), (65_536, true));
    }

    #[test]
    fn marks_are_told_from_numbers() {
        assert_eq!(column(["0", "1", "0", ""]).kind, ColumnType::Marks);
        assert_eq!(column(["0", "1", "2"]).kind, ColumnType::Numbers);
        assert_eq!(column(["", ""]).kind, ColumnType::Empty);
        assert_eq!(column(["12.5", "-3"]).kind, ColumnType::OtherNumbers);
        assert_eq!(column(["04.12.2011"]).kind, ColumnType::Dates);
    }
}
