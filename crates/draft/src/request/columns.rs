//! Parses `--column`, and finds the columns that an option names.

use saylau_sheets::nearest::did_you_mean;
use saylau_statement::{Role, role_names};
use saylau_tally::message::Message;

use super::choices::DraftChoices;
use crate::ask::{Check, DraftError};

/// What `--column` calls the headers of a table, where they name its motions.
pub const HEADER: &str = "header";

/// One parsed `--column` option, whose columns have not yet been looked up in a file.
#[derive(Clone, Copy)]
pub struct ColumnOption<'t> {
    /// The option's value as it was typed.
    pub text: &'t str,
    pub role: Role,
    /// The part after `=`: headers or positions.
    pub columns: &'t str,
    /// Whether it names the seats of each constituency. They are read before the votes, so `role` is that of a column
    /// which the count does not use.
    pub names_seats: bool,
}

impl<'t> ColumnOption<'t> {
    pub fn parse(text: &'t str) -> Result<Self, DraftError> {
        let (name, columns) = text.split_once('=').unzip();
        let told = name.and_then(|name| Role::from_option(name.trim())).zip(columns);
        let option = |(role, columns)| {
            let names_seats = role == Role::Seats;
            Self { text, role: if names_seats { Role::Beside } else { role }, columns, names_seats }
        };
        told.map(option).ok_or_else(|| {
            let all: Vec<&str> = role_names().collect();
            let meant = did_you_mean(name.unwrap_or(text).trim(), all.iter().copied());
            DraftError::NoRole { given: text.to_owned(), meant, roles: all.join(", ") }
        })
    }

    /// Whether this is `station=file` or `contest=file`, which in a workbook means its sheets.
    pub fn names_sheets(&self) -> bool {
        matches!(self.role, Role::Station | Role::Contest) && self.columns == "file"
    }

    /// Whether it says that each column has the votes on a motion of its own.
    pub fn names_headers(&self) -> bool {
        self.role == Role::Contest && self.columns == HEADER
    }

    /// Whether it gives a role to the names of files or folders.
    pub fn names_files(&self) -> bool {
        self.columns.split(',').any(|column| ["file", "folder"].contains(&column))
    }

    /// The error for when this option cannot be applied.
    pub fn refused(&self, why: Message) -> DraftError {
        DraftError::ask(Check::UnusableInput, format!("`--column {}`", self.text), why, [])
    }

    /// Resolves the option's columns to zero-based indices. `names` has each column's name and full header.
    pub fn find(&self, names: &[[&str; 2]]) -> Result<Vec<usize>, DraftError> {
        Ok(resolve_positions(names, self.text, self.columns)?.into_iter().map(|position| position - 1).collect())
    }
}

impl DraftChoices {
    /// The parsed `--column` options. Invalid ones are skipped, having been rejected before any file was opened.
    #[doc(hidden)]
    pub fn told(&self) -> impl Iterator<Item = ColumnOption<'_>> {
        self.columns.iter().filter_map(|text| ColumnOption::parse(text).ok())
    }

    /// Whether `--column` gives the names of files or folders a role.
    #[doc(hidden)]
    pub fn names_files(&self) -> bool {
        self.told().any(|told| told.names_files())
    }

    /// Whether `--column` says how sheets or files belong together.
    #[doc(hidden)]
    pub fn names_sheets(&self) -> bool {
        self.told().any(|told| told.names_sheets())
    }

    /// Whether the user says that each sheet of a workbook is a station.
    #[doc(hidden)]
    pub fn has_sheet_for_each_station(&self) -> bool {
        self.told().any(|told| told.names_sheets() && told.role == Role::Station)
    }

    /// Whether the user says that each sheet of a workbook is a vote of its own.
    #[doc(hidden)]
    pub fn has_sheet_for_each_vote(&self) -> bool {
        self.told().any(|told| told.names_sheets() && told.role == Role::Contest)
    }

    /// Whether each constituency allocates the seats that a column states.
    #[doc(hidden)]
    pub fn has_seats_column(&self) -> bool {
        self.told().any(|told| told.names_seats)
    }

    /// Returns the indices of the headers that `--column seats` names.
    #[doc(hidden)]
    pub fn seats_columns(&self, headers: &[String]) -> Vec<usize> {
        let told = self.told().filter(|told| told.names_seats);
        told.flat_map(|told| told.find(&plain_headers(headers))).flatten().collect()
    }

    /// Whether a `--column` gives one of these roles.
    #[doc(hidden)]
    pub fn tells(&self, roles: &[Role]) -> bool {
        self.told().any(|told| roles.contains(&told.role))
    }
}

/// Resolves `columns`, headers or positions such as `3,5-9`, to 1-based positions. `names` has each column's name and
/// full header; `given` is the option's text, for errors.
pub(super) fn resolve_positions(names: &[[&str; 2]], given: &str, columns: &str) -> Result<Vec<usize>, DraftError> {
    let missing = |column: &str| {
        let meant = did_you_mean(column, names.iter().flatten().copied().filter(|name| !name.is_empty()));
        DraftError::NoColumn { given: given.to_owned(), column: column.to_owned(), meant }
    };
    // A header may hold a comma itself.
    if let Some(position) = by_header(names, columns).filter(|_| columns.trim().parse::<usize>().is_err()) {
        return Ok(vec![position]);
    }
    let mut positions = Vec::new();
    for one in columns.split(',').map(str::trim) {
        let position = one.parse().ok().filter(|position| (1..=names.len()).contains(position));
        if let (Some(position), Some(headed)) = (position, by_header(names, one))
            && position != headed
        {
            return Err(DraftError::TwoColumns { given: given.to_owned(), position, headed });
        }
        let number = |text: &str| text.trim().parse::<usize>().ok();
        let range = one.split_once('-').and_then(|(first, last)| Some((number(first)?, number(last)?)));
        let found: Vec<usize> = match (by_header(names, one), one.parse::<usize>(), range) {
            (Some(position), _, _) | (None, Ok(position), _) => vec![position],
            (None, _, Some((first, last))) => (first..=last.min(names.len() + 1)).collect(),
            _ => return Err(missing(one)),
        };
        if found.is_empty() || found.iter().any(|position| !(1..=names.len()).contains(position)) {
            return Err(missing(one));
        }
        positions.extend(found);
    }
    Ok(positions)
}

fn by_header(names: &[[&str; 2]], name: &str) -> Option<usize> {
    names.iter().position(|both| both.contains(&name.trim())).filter(|at| !names[*at][0].is_empty()).map(|at| at + 1)
}

/// Headers in the form in which options search them, where no column has a second name.
pub fn plain_headers(headers: &[String]) -> Vec<[&str; 2]> {
    headers.iter().map(|header| [header.as_str(); 2]).collect()
}
