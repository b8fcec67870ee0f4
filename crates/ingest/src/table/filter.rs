//! The options that select columns and rows.

use std::collections::BTreeSet;

use saylau_i18n::message::{Message, msg};
use saylau_sources::nearest::did_you_mean;
use saylau_sources::sheet::one_line;

use super::Table;
use crate::dictionary::cells;

/// One `--only` or `--skip` option. The columns `file` and `sheet` select whole files and sheets.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RowFilter {
    pub(crate) column: String,
    /// The text after `=`, as it was given.
    pub(crate) value: String,
    /// The values that this text stands for.
    pub(crate) values: Vec<String>,
    pub(crate) is_only: bool,
}

impl RowFilter {
    /// Keeps only the rows with `value` in `column`. Several filters on one column keep the rows that match any, as
    /// does a comma-separated `value`. A text in double quotes, or one that is a whole cell, is one value.
    pub fn only(column: &str, value: &str) -> Self {
        let value = value.trim();
        let values = match unquoted(value) {
            Some(whole) => vec![whole.to_owned()],
            None => value.split(',').map(|part| part.trim().to_owned()).collect(),
        };
        Self { column: column.trim().to_owned(), value: value.to_owned(), values, is_only: true }
    }

    /// Leaves out the rows with `value` in `column`.
    pub fn skip(column: &str, value: &str) -> Self {
        Self { is_only: false, ..Self::only(column, value) }
    }

    /// Returns `true` if the text has a comma that may separate values or belong to one.
    pub(crate) fn has_comma(&self) -> bool {
        self.value.contains(',') && unquoted(&self.value).is_none()
    }

    /// Splits the text at its commas, except where they belong to one of the `cells`.
    pub(crate) fn keep_whole<'c>(&mut self, cells: impl Iterator<Item = &'c str>) {
        let cells: BTreeSet<String> = cells.filter(|cell| cell.contains(',')).map(str::to_lowercase).collect();
        if cells.is_empty() || !self.has_comma() {
            return;
        }
        let parts: Vec<&str> = self.value.split(',').collect();
        let (mut values, mut rest) = (Vec::new(), &parts[..]);
        while !rest.is_empty() {
            let value = |length: usize| rest[..length].join(",").trim().to_owned();
            let length = (2..=rest.len()).rfind(|length| cells.contains(&value(*length).to_lowercase())).unwrap_or(1);
            values.push(value(length));
            rest = &rest[length..];
        }
        self.values = values;
    }

    /// Returns filters that mean the same in a file that lacks the cells of [`keep_whole`](Self::keep_whole).
    pub(crate) fn unambiguous(self) -> Vec<Self> {
        if !self.has_comma() || self.values.iter().all(|value| !value.contains(',')) {
            return vec![self];
        }
        let quoted = |value: &String| if value.contains(',') { format!("\"{value}\"") } else { value.clone() };
        self.values
            .iter()
            .map(|value| Self { is_only: self.is_only, ..Self::only(&self.column, &quoted(value)) })
            .collect()
    }

    /// Returns `true` if `cell` is the filter's text or one of its values, ignoring case.
    pub(crate) fn matches(&self, cell: &str) -> bool {
        let cell = one_line(cell.trim()).to_lowercase();
        // A day stands for all of its timestamps.
        let is_value = |value: String| {
            cell == value || (cells::day_part(&cell.to_uppercase()) == value && !cells::days(&value).is_empty())
        };
        self.values.iter().chain([&self.value]).map(|value| value.to_lowercase()).any(is_value)
    }

    /// Returns `true` if the `filters` on one column leave out a row or file that goes by these `names`.
    pub(crate) fn leave_out<'f>(filters: impl Iterator<Item = &'f Self>, names: &[&str]) -> bool {
        let (only, skip): (Vec<_>, Vec<_>) = filters.partition(|filter| filter.is_only);
        let matches = |filter: &&Self| names.iter().any(|name| filter.matches(name));
        skip.iter().any(matches) || (!only.is_empty() && !only.iter().any(matches))
    }
}

/// Returns a text without the double quotes around it, if it has just these two.
fn unquoted(text: &str) -> Option<&str> {
    text.strip_prefix('"')?.strip_suffix('"').filter(|inner| !inner.contains('"'))
}

/// Resolves headers or positions such as `3,5-9` to column indices. A number in double quotes is a header.
pub(crate) fn resolve(table: &Table, columns: &str) -> Result<Vec<usize>, Message> {
    resolve_in(&table.headers, table.width(), columns)
}

/// Like [`resolve`], given the headers, of which the first `width` are those of the file.
pub(crate) fn resolve_in(headers: &[String], width: usize, columns: &str) -> Result<Vec<usize>, Message> {
    let by_header = |name: &str| {
        let find = |test: &dyn Fn(&str) -> bool| headers.iter().position(|header| !header.is_empty() && test(header));
        let folded = || find(&|header| header.to_lowercase() == name.trim().to_lowercase());
        find(&|header| header == name.trim()).or_else(folded).or((name == "sheet").then_some(width))
    };
    if let Some(column) = columns.strip_prefix('"').and_then(|name| name.strip_suffix('"')).and_then(by_header) {
        return Ok(vec![column]);
    }
    // A header may contain a comma itself.
    if let Some(column) = by_header(columns)
        && columns.trim().parse::<usize>().is_err()
    {
        return Ok(vec![column]);
    }
    let mut found = Vec::new();
    for name in columns.split(',').map(str::trim) {
        let (first, last) = name.split_once('-').unwrap_or((name, name));
        let range = first.trim().parse::<usize>().ok().zip(last.trim().parse::<usize>().ok());
        match (by_header(name), range.filter(|(first, last)| 1 <= *first && first <= last && *last <= width)) {
            (Some(column), Some((position, _))) if column + 1 != position && !name.contains('-') => {
                let headed = column + 1;
                return Err(msg!("column-position-ambiguous", position, headed));
            }
            (Some(column), _) => found.push(column),
            (None, Some((first, last))) => found.extend(first - 1..last),
            (None, None) => {
                let meant =
                    did_you_mean(name, headers[..width].iter().map(String::as_str).filter(|name| !name.is_empty()));
                return Err(msg!("column-name-unknown", name, meant));
            }
        }
    }
    Ok(found)
}
