//! A table of names and figures for other programs.

use rust_decimal::Decimal;
use saylau_record::tables::cell::escape;
use saylau_tally::share::Share;
use serde_json::{Map, Number, Value};

use crate::format::csv_writer;

/// Rows of names and figures, such as those of `outcome.csv`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Table {
    pub(crate) columns: Vec<String>,
    pub(crate) rows: Vec<Vec<Cell>>,
}

/// A cell of a [`Table`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Cell {
    /// A figure that is not known, or a name that is not stated.
    Empty,
    /// A name.
    Text(String),
    /// An exact figure, or a percentage with two decimals.
    Number(Decimal),
}

impl Cell {
    /// Creates a figure from its `units` of the last of these decimal `places`.
    pub(crate) fn units(units: Option<u64>, places: u8) -> Self {
        units.map(|units| Decimal::from_i128_with_scale(units.into(), places.into())).into()
    }

    pub(crate) fn percent(part: Option<u64>, whole: Option<u64>) -> Self {
        part.zip(whole).and_then(|(part, whole)| Share::new(part, whole).percent(2)).into()
    }
}

impl From<&str> for Cell {
    fn from(text: &str) -> Self {
        if text.is_empty() { Self::Empty } else { Self::Text(text.to_owned()) }
    }
}

impl From<Option<Decimal>> for Cell {
    fn from(number: Option<Decimal>) -> Self {
        number.map_or(Self::Empty, Self::Number)
    }
}

impl Table {
    /// Creates a table without rows. It begins with the column `group`, which is renamed if `columns` have that name.
    pub(crate) fn new(group: Option<&str>, columns: &[&str]) -> Self {
        let group = group.map(|name| if columns.contains(&name) { "group" } else { name });
        Self { columns: group.iter().chain(columns).map(|name| (*name).to_owned()).collect(), rows: Vec::new() }
    }

    /// Returns the names of the columns.
    pub fn columns(&self) -> &[String] {
        &self.columns
    }

    /// Returns the rows. Each has a cell for every column.
    pub fn rows(&self) -> &[Vec<Cell>] {
        &self.rows
    }

    /// Returns the table as CSV in UTF-8. Text that looks like a formula gets a leading apostrophe.
    #[expect(clippy::missing_panics_doc, reason = "rows of one length are written to memory")]
    pub fn to_csv(&self) -> Vec<u8> {
        let text = |cell: &Cell| match cell {
            Cell::Empty => String::new(),
            Cell::Text(text) => escape(text).into_owned(),
            Cell::Number(number) => number.to_string(),
        };
        let mut writer = csv_writer();
        let header = writer.write_record(self.columns.iter().map(|name| escape(name).into_owned()));
        let rows = self.rows.iter().try_for_each(|row| writer.write_record(row.iter().map(text)));
        header.and(rows).expect("every row has a cell for each column");
        writer.into_inner().expect("memory can be written")
    }

    /// Returns an array with an object for each row.
    #[doc(hidden)]
    pub fn to_json(&self) -> Value {
        let value = |cell: &Cell| match cell {
            Cell::Empty => Value::Null,
            Cell::Text(text) => text.as_str().into(),
            Cell::Number(number) => number.to_string().parse::<Number>().ok().into(),
        };
        let object = |row: &Vec<Cell>| self.columns.iter().cloned().zip(row.iter().map(value)).collect::<Map<_, _>>();
        self.rows.iter().map(object).collect()
    }
}
