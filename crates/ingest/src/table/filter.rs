//! The options that select columns and rows.

use saylau_i18n::message::{Message, msg};
use saylau_sources::nearest::did_you_mean;
use saylau_sources::sheet::one_line;

use super::Table;
use crate::dictionary::cells;

/// One `--only` or `--skip` option. The columns `file` and `sheet` select whole files and sheets.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RowFilter {
    pub(crate) column: String,
    pub(crate) value: String,
    pub(crate) is_only: bool,
}

impl RowFilter {
    /// Keeps only the rows with `value` in `column`. Several filters on one column keep the rows that match any, as
    /// does a comma-separated `value`.
    pub fn only(column: &str, value: &str) -> Self {
        Self { column: column.trim().to_owned(), value: value.trim().to_owned(), is_only: true }
    }

    /// Leaves out the rows with `value` in `column`.
    pub fn skip(column: &str, value: &str) -> Self {
        Self { is_only: false, ..Self::only(column, value) }
    }

    /// Returns `true` if `cell` is the filter's value or one of its values, ignoring case.
    pub(crate) fn matches(&self, cell: &str) -> bool {
        let (cell, value) = (one_line(cell.trim()).to_lowercase(), self.value.to_lowercase());
        // A day stands for all of its timestamps.
        let is_value = |value: &str| {
            cell == value || (cells::day_part(&cell.to_uppercase()) == value && !cells::days(value).is_empty())
        };
        is_value(&value) || value.split(',').map(str::trim).any(is_value)
    }

    /// Returns `true` if the `filters` on one column leave out a row or file that goes by these `names`.
    pub(crate) fn leave_out<'f>(filters: impl Iterator<Item = &'f Self>, names: &[&str]) -> bool {
        let (only, skip): (Vec<_>, Vec<_>) = filters.partition(|filter| filter.is_only);
        let matches = |filter: &&Self| names.iter().any(|name| filter.matches(name));
        skip.iter().any(matches) || (!only.is_empty() && !only.iter().any(matches))
    }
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
