//! The reason for rejecting a row.

use saylau_tally::finding::Code;
use saylau_tally::outcome::Value;
use saylau_tally::text::Id;

/// The reason for rejecting a row, from which a finding is built.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reason {
    /// The code of the finding.
    pub code: Code,
    /// The column of the offending cell.
    pub column: Option<usize>,
    /// The arguments of the message.
    pub values: Vec<(&'static str, Value)>,
}

impl Reason {
    /// Creates a reason about a whole row.
    pub fn new(code: Code) -> Self {
        Self { code, column: None, values: Vec::new() }
    }

    /// Creates a reason about a cell.
    pub fn at(code: Code, column: usize) -> Self {
        Self::new(code).in_column(column)
    }

    /// Sets the column.
    #[must_use]
    pub fn in_column(mut self, column: usize) -> Self {
        self.column = Some(column);
        self
    }

    /// Adds an option argument.
    #[must_use]
    pub fn option(mut self, name: &'static str, option: Id) -> Self {
        self.values.push((name, Value::Option(option)));
        self
    }

    /// Adds a text argument.
    #[must_use]
    pub fn text(mut self, name: &'static str, text: impl Into<String>) -> Self {
        self.values.push((name, Value::Text(text.into())));
        self
    }
}
