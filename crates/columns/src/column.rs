//! What a column holds, found out cell by cell in bounded memory.

use std::cmp::Reverse;
use std::collections::{BTreeMap, HashMap, HashSet};
use std::hash::{DefaultHasher, Hash, Hasher};

use super::cell::{self, Written};
use super::headers;

/// Up to this many different values of a column are kept with how often each comes.
pub const VALUES_KEPT: usize = 4096;

/// Up to this many different values are counted; beyond, a column has "more than" so many.
pub const DISTINCT_COUNTED: usize = 65_536;

/// Up to so many different values may all be marks: `0`, `1`, `x`, `X` and the like.
const MARKS: usize = 4;

/// How many characters of a value are kept and shown.
const SHOWN: usize = 120;

/// What kind of values a column holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ColumnType {
    /// No cell is filled.
    Empty,
    /// Whole numbers, none below zero.
    Numbers,
    /// Nothing but marks and their absence: `0` and `1`, `x` and nothing.
    Marks,
    /// Numbers with fractions, such as percentages, or below zero.
    OtherNumbers,
    /// Days.
    Dates,
    /// Texts.
    Text,
}

impl ColumnType {
    /// The name used in files and words.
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

/// What a column of a file holds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Column {
    /// Its position, 1 for the first.
    pub position: usize,
    /// Its header: the cells above the data from top to bottom, each once, with ` / ` between them; may be empty.
    pub header: String,
    /// The cell of the last header row alone, by which `election.toml` may name the column.
    pub name: String,
    /// What a header cell merged over several columns says above it; empty where there is none.
    pub heading: String,
    /// The kind of its values.
    pub kind: ColumnType,
    /// Filled cells.
    pub filled: u64,
    /// Blank cells.
    pub blank: u64,
    /// Different values of filled cells.
    pub distinct: u64,
    /// Whether there are more different values than [`Column::distinct`] says.
    pub more_distinct: bool,
    /// The smallest and the largest number, where it holds numbers.
    pub range: Option<(u64, u64)>,
    /// The sum of its numbers.
    pub sum: u128,
    /// Its values with how often each comes, the most frequent first; empty where they are more than are kept.
    pub values: Vec<(String, u64)>,
    /// The first different values.
    pub examples: Vec<String>,
    /// How its filled cells are written, with how many are so.
    pub written: BTreeMap<Written, u64>,
    /// In a column of numbers, the first cell that is none, with its line.
    pub strange: Option<(u64, String)>,
}

/// A column while it is looked at.
#[derive(Default)]
pub struct Profile {
    written: BTreeMap<Written, u64>,
    blank: u64,
    range: Option<(u64, u64)>,
    sum: u128,
    /// The different values, until they are too many.
    values: HashMap<Box<str>, Value>,
    hashes: HashSet<u64>,
    examples: Vec<String>,
    first_of: BTreeMap<Written, (u64, String)>,
}

/// A value of a column.
#[derive(Clone, Copy)]
struct Value {
    written: Written,
    number: Option<u64>,
    /// Its line, where it came first.
    line: u64,
    /// How often it comes.
    times: u64,
    /// How many others came before it.
    at: usize,
    /// What stands for it in comparisons.
    compared: u64,
}

/// How many examples of a column are shown.
const EXAMPLES: usize = 3;

impl Profile {
    /// Looks at a cell and gives what stands for it in comparisons: its number, or else a digest of its text.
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
        let compared = compared_as(number, digest);
        let value = Value { written, number, line, times: 1, at: self.values.len(), compared };
        if self.hashes.is_empty() {
            if self.examples.len() < EXAMPLES {
                self.examples.push(shortened(text));
            }
            if self.values.len() < VALUES_KEPT {
                self.values.insert(text.into(), value);
                return Some(compared);
            }
            // From here on only the number of different values is of interest.
            self.hashes = self.take_values().iter().map(|(text, _)| self::digest(text)).collect();
        }
        if self.hashes.len() <= DISTINCT_COUNTED {
            self.hashes.insert(digest);
        }
        self.add(text, &value);
        Some(compared)
    }

    /// Adds a value to what is known of all.
    fn add(&mut self, text: &str, value: &Value) {
        *self.written.entry(value.written).or_default() += value.times;
        self.first_of.entry(value.written).or_insert_with(|| (value.line, shortened(text)));
        if let Some(number) = value.number {
            self.range =
                Some(self.range.map_or((number, number), |(least, most)| (least.min(number), most.max(number))));
            self.sum += u128::from(number) * u128::from(value.times);
        }
    }

    /// Takes the values that are kept, in the order in which they came.
    fn take_values(&mut self) -> Vec<(Box<str>, Value)> {
        let mut values: Vec<_> = self.values.drain().collect();
        values.sort_by_key(|(_, value)| value.at);
        for (text, value) in &values {
            self.add(text, value);
        }
        values
    }

    /// What the column holds, with its whole header and the last cell of that.
    pub fn finish(mut self, position: usize, header: String, name: String) -> Column {
        let mut values = self.take_values();
        let filled = self.written.values().sum();
        let kind = self.kind(filled, &values, headers::counts_votes(&name));
        // Those that come equally often stay in the order in which they came.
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
        // Publishers hide small numbers and put footnotes behind large ones.
        let hidden = values.iter().filter(|(value, _)| cell::stands_for_a_number(value));
        let hidden: u64 = hidden.map(|(_, value)| value.times).sum();
        let whole = if whole > 0 && whole >= hidden { whole + hidden } else { whole };
        if filled == 0 {
            ColumnType::Empty
        } else if self.hashes.is_empty() && values.len() <= MARKS && values.iter().all(|(value, _)| is_mark(value)) {
            ColumnType::Marks
        } else if whole * 20 >= filled * 19 || (votes && whole * 4 >= filled * 3) {
            // A letter `O` for a zero does not make a text of the votes.
            ColumnType::Numbers
        } else if (whole + other) * 20 >= filled * 19 {
            ColumnType::OtherNumbers
        } else if of(|written| *written == Written::Date) * 20 >= filled * 19 {
            ColumnType::Dates
        } else {
            ColumnType::Text
        }
    }
}

/// A column beside figures most of whose cells are numbers is one of figures, however few rows there are: a strange cell in it is a mistake to be told, and
/// does not make those texts who are voted for in it.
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

/// What stands for a filled cell in comparisons.
pub fn comparable(text: &str) -> u64 {
    compared_as(cell::read(text).1, digest(text))
}

fn compared_as(number: Option<u64>, digest: u64) -> u64 {
    // The last value is kept for what is missing.
    number.unwrap_or(digest).min(u64::MAX - 1)
}

fn digest(text: &str) -> u64 {
    // The hasher made without keys gives the same digest in every run.
    let mut hasher = DefaultHasher::new();
    text.hash(&mut hasher);
    hasher.finish()
}

/// A text as it is shown: of a very long one only the beginning.
pub fn shortened(text: &str) -> String {
    match text.char_indices().nth(SHOWN) {
        Some((at, _)) => format!("{}…", &text[..at]),
        None => text.to_owned(),
    }
}

/// Whether a cell is a mark on a ballot, or says that there is none.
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
