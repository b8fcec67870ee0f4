//! The rows that `--only` and `--skip` select.

use std::path::Path;

use saylau_sheets::sheet::one_line;
use saylau_statement::compile::visible;
use saylau_tally::message::{Message, say};

use super::columns::resolve_positions;
use crate::ask::{Argument, DraftError};

/// The `--skip` or `--only` option for the rows with `value` in column `at`.
pub fn filter_option(headers: &[String], at: usize, value: &str, make: fn(&str, &str) -> RowFilter) -> Argument {
    let header = headers[at].as_str();
    let is_plain = header.contains(char::is_alphabetic)
        && !header.contains(['=', ','])
        && header == visible(header)
        && headers.iter().filter(|other| *other == header).count() == 1;
    make(&if is_plain { header.to_owned() } else { (at + 1).to_string() }, &visible(value)).option()
}

/// A row filter from one `--only` or `--skip` option.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RowFilter {
    column: String,
    pub value: String,
    is_only: bool,
    /// Whether the user gave the filter, and is therefore told which rows it left out.
    is_said: bool,
}

impl RowFilter {
    /// A filter that keeps only the rows with `value` in `column`. Several on one column keep the rows that match any.
    pub fn only(column: &str, value: &str) -> Self {
        Self { column: column.trim().to_owned(), value: value.trim().to_owned(), is_only: true, is_said: true }
    }

    /// A filter that drops the rows with `value` in `column`.
    pub fn skip(column: &str, value: &str) -> Self {
        Self { is_only: false, ..Self::only(column, value) }
    }

    /// Marks the filter as internal, so that it is not reported: its rows are counted elsewhere or are not votes.
    #[must_use]
    pub fn unsaid(self) -> Self {
        Self { is_said: false, ..self }
    }

    pub fn is_said(&self) -> bool {
        self.is_said
    }

    /// The filter as a command-line option, such as `--skip status=void`.
    pub fn option(&self) -> Argument {
        let Self { column, value, is_only, .. } = self;
        Argument::new(if *is_only { "only" } else { "skip" }, format_args!("{column}={value}"))
    }

    /// The zero-based index of the filter's column, if the file has it. `names` has each column's name and full header.
    pub fn find(&self, names: &[[&str; 2]]) -> Option<usize> {
        match resolve_positions(names, "", &self.column).ok()?[..] {
            [position] => Some(position - 1),
            _ => None,
        }
    }

    /// Whether `cell` equals the filter's value, ignoring case.
    pub fn fits(&self, cell: &str) -> bool {
        one_line(cell.trim()).to_lowercase() == self.value.to_lowercase()
    }

    /// Whether it is `--skip sheet=…` for this sheet.
    pub fn skips_sheet(&self, sheet: &str) -> bool {
        !self.is_only && self.column == "sheet" && self.fits(sheet)
    }

    /// Whether it is `--skip sheet=…` for any sheet but this.
    pub fn skips_other_sheet(&self, sheet: &str) -> bool {
        !self.is_only && self.column == "sheet" && !self.fits(sheet)
    }

    /// Whether it is `--skip file=…` for this file, with or without its extension.
    pub fn skips_file(&self, path: &Path) -> bool {
        let mut names = path.file_name().into_iter().chain(path.file_stem());
        !self.is_only && self.column == "file" && names.any(|name| self.fits(&name.to_string_lossy()))
    }

    pub fn is_only(&self) -> bool {
        self.is_only
    }

    /// The error for a filter that matches no row. `values` lists what its column holds; `None` if no file has the
    /// column.
    pub fn unmet(&self, values: Option<&Message>) -> DraftError {
        let question = match values {
            Some(values) => say!("no row has this value; the column has {values}"),
            None => say!("there is no such column; `saylau inspect` lists them with their positions"),
        };
        DraftError::Unmet { option: self.option(), why: question }
    }
}

/// Whether the filters on one column exclude a row that has `cell` in that column.
pub fn leaves_out(filters: &[&RowFilter], cell: &str) -> bool {
    let fitting = |is_only: bool| filters.iter().any(|filter| filter.is_only == is_only && filter.fits(cell));
    fitting(false) || (filters.iter().any(|filter| filter.is_only) && !fitting(true))
}
