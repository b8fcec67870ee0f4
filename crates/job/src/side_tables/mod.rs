//! Reads the small tables that options name, such as those of candidates, voters and members.

pub(crate) mod candidates;
pub(crate) mod facts;
pub(crate) mod members;
pub(crate) mod roll;

use std::ops::Range;

use saylau_i18n::message::{Message, msg};
use saylau_ingest::Check;
use saylau_ingest::import::{ImportError, Role, paths, side_table, words};
use saylau_sources::error::{Error, ErrorKind, Location};
use saylau_sources::input::InputPath;
use saylau_sources::opening::OpenSettings;

use crate::names::visible;
use crate::options::request::Request;

/// A small table in memory.
pub(crate) struct SideTable {
    pub path: InputPath,
    /// The non-empty rows, starting with the header if there is one. There is at least one row, and all have the same
    /// width.
    pub rows: Vec<Vec<String>>,
    /// The line of each row.
    pub lines: Vec<usize>,
    /// The first cell above the table, if any.
    pub title: Option<String>,
    /// The number of non-empty rows above the table.
    pub skip_rows: u64,
    /// Whether there are signatures below the rows.
    pub has_signatures: bool,
    pub opening: OpenSettings,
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

/// Returns whether `text` refers to the second round or to the first, or `None` if that is unclear.
pub(crate) fn refers_to_second_round(text: &str) -> Option<bool> {
    Some(words::has(text, "second-of-two"))
        .filter(|is_second_round| *is_second_round != words::has(text, "first-of-two"))
}

impl SideTable {
    /// Reads a table. `--encoding` is not applied to a table in Unicode, because it may describe only the ballots.
    pub(crate) fn read(path: &InputPath, request: &Request) -> Result<Self, ImportError> {
        let encoding = request.reading.encoding.as_deref().filter(|name| !name.to_lowercase().starts_with("utf"));
        let table = Self::read_as(path, encoding, request.options.max_bytes)?;
        let is_detected =
            encoding.is_none() && table.opening.encoding.is_some_and(|found| !found.name().starts_with("utf"));
        if is_detected && request.reading.is_strict {
            return Err(msg!("strict-needs-utf8", path = path.display()).into());
        }
        Ok(table)
    }

    pub(crate) fn read_as(
        path: &InputPath,
        encoding: Option<&str>,
        max_bytes: Option<u64>,
    ) -> Result<Self, ImportError> {
        paths::expand(std::slice::from_ref(path))?;
        let table = side_table(path, encoding, max_bytes)?;
        let (lines, rows) =
            table.rows.into_iter().map(|(line, row)| (usize::try_from(line).unwrap_or(usize::MAX), row)).unzip();
        let (title, skip_rows, opening) = (table.title, table.skip_rows, table.opening);
        Ok(Self { path: path.clone(), rows, lines, title, skip_rows, has_signatures: false, opening })
    }

    /// Removes the signatures below a table of figures.
    pub(crate) fn without_signatures(mut self) -> Self {
        let has_figure = |row: &Vec<String>| row[1..].iter().any(|cell| cell.contains(char::is_numeric));
        let below = self.rows.iter().rposition(has_figure).map_or(self.rows.len(), |last| last + 1);
        self.has_signatures = self.rows.get(below).is_some_and(|row| words::has(&row[0], "signer"));
        if self.has_signatures {
            self.rows.truncate(below);
            self.lines.truncate(below);
        }
        self
    }

    /// Returns the path of the table, for use in messages.
    pub(crate) fn file(&self) -> String {
        self.path.display().to_string()
    }

    /// Returns the first cell of `column`.
    pub(crate) fn header(&self, column: usize) -> &str {
        &self.rows[0][column]
    }

    pub(crate) fn columns(&self) -> Range<usize> {
        0..self.rows[0].len()
    }

    /// Returns the role that the first cell of `column` has as a header.
    pub(crate) fn role(&self, column: usize) -> Option<Role> {
        words::header_role(self.header(column))
    }

    pub(crate) fn is_place(&self, column: usize) -> bool {
        self.role(column).is_some_and(Role::is_place)
    }

    /// Returns `true` if the header of `column` indicates row numbers.
    pub(crate) fn is_row_number(&self, column: usize) -> bool {
        let header = self.header(column);
        matches!(header, "№" | "#") || words::is(header.trim_start_matches('№'), "row-number-header")
    }

    /// Returns an error about this table, with `help` on how to fix it.
    pub(crate) fn error(&self, reason: Message, help: Message) -> Error {
        Error::new(ErrorKind::Setting, self.file(), reason).help(help)
    }

    /// Returns an error that shows the row at `index`.
    pub(crate) fn row_error(&self, index: usize, kind: ErrorKind, reason: Message) -> Error {
        let text = self.rows[index].join(&char::from(self.opening.delimiter).to_string());
        let spot = Location { line: self.lines[index], span: 0..text.len(), text, cell: None };
        Error::new(kind, self.file(), reason).spot(spot)
    }

    /// Asks about a column that is not `used` and marks a row as void. The first used column names the row.
    pub(crate) fn check_unused(&self, used: &[usize], request: &Request) -> Result<(), ImportError> {
        for index in self.columns().filter(|index| !used.contains(index) && !self.is_place(*index)) {
            let header = visible(self.header(index));
            let is_void = |(row, _): &(&Vec<String>, &usize)| match is_marked(&row[index]) {
                _ if row[index].is_empty() => false,
                Some(is_yes) => words::has(&header, if is_yes { "void-row" } else { "admitted-row" }),
                None => words::has(&row[index], "void-row"),
            };
            if let Some((row, line)) = self.rows.iter().zip(&self.lines).skip(1).find(is_void) {
                let (name, cell) = (visible(&row[used[0]]), visible(&row[index]));
                let text = msg!("ask-flagged-member", name, cell, header);
                let (entry, place) = (format!("column={header}"), format!("{}:{line}", self.path.display()));
                request.require_confirmation(&entry, Check::RowStatus, &place, text, msg!("hint-remove-row"))?;
            }
        }
        Ok(())
    }
}
