//! The options that refer to the columns and rows of a table.

use std::fmt;

use super::Check;
use saylau_i18n::message::{Message, msg};

use super::asker::Asker;
use super::question::{Answer, Argument};
use crate::dictionary::role::Role;
use crate::table::filter::RowFilter;
use crate::table::{Table, paths};

impl Table {
    /// Returns a column as a message names it.
    pub(crate) fn label(&self, column: usize) -> Message {
        match &self.headers[column] {
            header if header.is_empty() => msg!("noun-numbered-column", column = column + 1),
            header => msg!("quoted", text = header),
        }
    }

    /// Returns a column as an option names it: by its header if that is short and unambiguous.
    pub(crate) fn reference(&self, column: usize) -> String {
        let header = &self.headers[column];
        let is_plain = header.contains(char::is_alphabetic)
            && header.chars().count() <= 30
            && header.chars().all(|letter| letter.is_alphanumeric() || " _-".contains(letter))
            && self.headers[..self.width()].iter().filter(|other| *other == header).count() == 1;
        match column + 1 {
            _ if is_plain || column >= self.width() => header.clone(),
            position if self.headers.contains(&position.to_string()) => format!("{position}-{position}"),
            position => position.to_string(),
        }
    }

    /// Returns the option `--column ROLE=COLUMNS`.
    pub(crate) fn column_option(&self, role: Role, columns: &[usize]) -> Argument {
        let run = |run: &[usize]| match run {
            [first, .., last] => format!("{}-{}", first + 1, last + 1),
            _ => self.reference(run[0]),
        };
        let runs: Vec<String> =
            columns.chunk_by(|left, right| left + 1 == *right && *right < self.width()).map(run).collect();
        Argument::new("column", format_args!("{}={}", role.name(), runs.join(",")))
    }

    /// Returns the answer that gives `columns` a role.
    pub(crate) fn answer(&self, role: Role, columns: &[usize], meaning: Message) -> Answer {
        Answer::new([self.column_option(role, columns)], meaning)
    }

    /// Asks how the table as a whole is read.
    pub(crate) fn ask(&self, asker: &mut Asker, text: Message, answers: impl IntoIterator<Item = Answer>) {
        asker.ask(Check::Reading, self.name(), text, answers);
    }

    /// Returns the option that leaves out the rows with `value` in `column`.
    pub(crate) fn skip_option(&self, column: usize, value: &str) -> Argument {
        RowFilter::skip(&self.reference(column), value).option()
    }

    /// Returns the option that leaves out the whole table.
    pub(crate) fn skip_table(&self) -> Argument {
        match &self.head.opening.sheet {
            Some(sheet) => RowFilter::skip("sheet", sheet).option(),
            None => RowFilter::skip("file", &paths::file_name(&self.head.path)).option(),
        }
    }
}

impl RowFilter {
    pub(crate) fn option(&self) -> Argument {
        Argument::new(if self.is_only { "only" } else { "skip" }, format_args!("{}={}", self.column, self.value))
    }
}

impl fmt::Display for RowFilter {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        self.option().fmt(formatter)
    }
}
