//! Why a row cannot be taken, for a finding that says so.

use saylau_tally::finding::Code;
use saylau_tally::outcome::Value;
use saylau_tally::text::Id;

/// Why a row cannot be taken.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reason {
    /// The code of the finding.
    pub code: Code,
    /// The cell it is about.
    pub column: Option<usize>,
    /// What the message speaks of.
    pub values: Vec<(&'static str, Value)>,
}

impl Reason {
    /// A reason about a whole row.
    pub fn new(code: Code) -> Self {
        Self { code, column: None, values: Vec::new() }
    }

    /// A reason about a cell.
    pub fn at(code: Code, column: usize) -> Self {
        Self::new(code).in_column(column)
    }

    /// The same reason, about the cell of a column.
    #[must_use]
    pub fn in_column(mut self, column: usize) -> Self {
        self.column = Some(column);
        self
    }

    /// The same reason with an option.
    #[must_use]
    pub fn option(mut self, name: &'static str, option: Id) -> Self {
        self.values.push((name, Value::Option(option)));
        self
    }

    /// The same reason with one more text.
    #[must_use]
    pub fn text(mut self, name: &'static str, text: impl Into<String>) -> Self {
        self.values.push((name, Value::Text(text.into())));
        self
    }
}
