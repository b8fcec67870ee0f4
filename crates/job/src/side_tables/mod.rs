//! Reads the small tables that options name, such as those of candidates, voters and members.

pub(crate) mod candidates;
pub(crate) mod facts;
pub(crate) mod members;
pub(crate) mod roll;

use std::ops::Range;

use saylau_i18n::message::{Message, msg};
use saylau_ingest::checks::Check;
use saylau_ingest::import::{Answer, ImportError, Question, Role, files, side_table, words};
use saylau_sources::error::{Error, ErrorKind, Spot};
use saylau_sources::input::InputPath;
use saylau_sources::opening::Wanted;

use crate::names::visible;
use crate::request::Request;

/// A small table in memory.
pub(crate) struct SideTable {
    pub path: InputPath,
    /// The filled rows, starting with the header if there is one. There is at least one, and all have the same width.
    pub rows: Vec<Vec<String>>,
    /// The line of each row.
    pub lines: Vec<usize>,
    /// The first cell above the table, if any.
    pub title: Option<String>,
    /// How many filled rows stand above the table.
    pub skip_rows: u64,
    /// Whether signatures stand below the rows.
    pub is_signed: bool,
    pub opening: Wanted,
}

/// Parses a cell as ticked or not. Returns `None` if it is neither.
pub(crate) fn is_marked(cell: &str) -> Option<bool> {
    match cell.trim_end_matches('\u{fe0f}') {
        "" | "0" | "0.0" | "-" | "–" | "—" | "☐" | "❌" => Some(false),
        "1" | "1.0" | "+" | "✓" | "✔" | "☑" | "✅" | "✗" | "✘" | "×" => Some(true),
        _ if words::is(cell, "flag-unset") => Some(false),
        _ => words::is(cell, "flag-set").then_some(true),
    }
}

/// Returns whether a text about a round means the second, or `None` if it does not say.
pub(crate) fn is_second_round(text: &str) -> Option<bool> {
    Some(words::has(text, "second-of-two")).filter(|is_second| *is_second != words::has(text, "first-of-two"))
}

impl SideTable {
    /// Reads a table. `--encoding` applies unless the table is in Unicode, as it may be beside ballots that are not.
    pub(crate) fn read(path: &InputPath, request: &Request) -> Result<Self, ImportError> {
        let encoding = request.reading.encoding.as_deref().filter(|name| !name.to_lowercase().starts_with("utf"));
        let table = Self::read_as(path, encoding)?;
        let is_detected =
            encoding.is_none() && table.opening.encoding.is_some_and(|found| !found.name().starts_with("utf"));
        if is_detected && request.reading.is_strict {
            return Err(msg!("strict-needs-utf8", path = path.display()).into());
        }
        Ok(table)
    }

    pub(crate) fn read_as(path: &InputPath, encoding: Option<&str>) -> Result<Self, ImportError> {
        files::expand(std::slice::from_ref(path))?;
        let table = side_table(path, encoding)?;
        let (lines, rows) =
            table.rows.into_iter().map(|(line, row)| (usize::try_from(line).unwrap_or(usize::MAX), row)).unzip();
        let (title, skip_rows, opening) = (table.title, table.skip_rows, table.opening);
        Ok(Self { path: path.clone(), rows, lines, title, skip_rows, is_signed: false, opening })
    }

    /// Removes the signatures below a table of figures.
    pub(crate) fn without_signatures(mut self) -> Self {
        let has_figure = |row: &Vec<String>| row[1..].iter().any(|cell| cell.contains(char::is_numeric));
        let below = self.rows.iter().rposition(has_figure).map_or(self.rows.len(), |last| last + 1);
        self.is_signed = self.rows.get(below).is_some_and(|row| words::has(&row[0], "signer"));
        if self.is_signed {
            self.rows.truncate(below);
            self.lines.truncate(below);
        }
        self
    }

    pub(crate) fn columns(&self) -> Range<usize> {
        0..self.rows[0].len()
    }

    /// Returns the role that the first cell of `column` has as a header.
    pub(crate) fn role(&self, column: usize) -> Option<Role> {
        words::header_role(&self.rows[0][column])
    }

    pub(crate) fn is_place(&self, column: usize) -> bool {
        self.role(column).is_some_and(Role::is_place)
    }

    /// Returns `true` if `column` is headed as the number of its rows.
    pub(crate) fn is_row_number(&self, column: usize) -> bool {
        let header = self.rows[0][column].as_str();
        matches!(header, "№" | "#") || words::is(header.trim_start_matches('№'), "row-number-header")
    }

    /// Returns an error about this table, with `help` on how to fix it.
    pub(crate) fn wrong(&self, why: Message, help: Message) -> Error {
        Error::new(ErrorKind::Setting, self.path.display().to_string(), why).help(help)
    }

    /// Returns an error that shows the row with index `at`.
    pub(crate) fn at_row(&self, at: usize, kind: ErrorKind, why: Message) -> Error {
        let text = self.rows[at].join(&char::from(self.opening.delimiter).to_string());
        let spot = Spot { line: self.lines[at], span: 0..text.len(), text, cell: None };
        Error::new(kind, self.path.display().to_string(), why).spot(spot)
    }

    /// Asks about a column that is not `used` and marks a row as void. The first used column names the row.
    pub(crate) fn check_unused(&self, used: &[usize], request: &Request) -> Result<(), ImportError> {
        for at in self.columns().filter(|at| !used.contains(at) && !self.is_place(*at)) {
            let header = visible(&self.rows[0][at]);
            let is_void = |(row, _): &(&Vec<String>, &usize)| match is_marked(&row[at]) {
                _ if row[at].is_empty() => false,
                Some(is_yes) => words::has(&header, if is_yes { "void-row" } else { "admitted-row" }),
                None => words::has(&row[at], "void-row"),
            };
            if let Some((row, line)) = self.rows.iter().zip(&self.lines).skip(1).find(is_void) {
                let (name, cell) = (visible(&row[used[0]]), visible(&row[at]));
                let text = msg!("ask-flagged-member", name, cell, header);
                let advice = Answer::advice(msg!("hint-remove-row"));
                let question =
                    Question::new(Check::RowStatus, format!("{}:{line}", self.path.display()), text, [advice]);
                request.doubt(&format!("column={header}"), question)?;
            }
        }
        Ok(())
    }
}
