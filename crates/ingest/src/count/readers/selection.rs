//! Selects the rows that belong to a source in a file with several contests, by the cell values in `[source.where]`.
//!
//! This source neither counts nor rejects the other rows, which belong to another source or to none. A finding reports
//! how many rows belong to no source, so that a misspelt value cannot hide part of a file.

use std::collections::BTreeSet;

use saylau_manifest::SourceSettings;
use saylau_sources::column_name::ColumnName;
use saylau_sources::error::Error;
use saylau_sources::sheet::{Row, Sheet, one_line, text};
use saylau_tally::finding::{Code, Finding, Place, Severity};
use saylau_tally::mapping::Condition;

use super::source_rows::SourceRows;
use crate::count::inputs::Inputs;
use crate::count::row_set::RowSet;
use crate::count::scope::{Locator, Scope};

/// The data rows of a file that belong to a source.
#[derive(Clone, Default)]
pub(crate) struct Selected {
    rows: RowSet,
    /// The number of data rows so far, selected or not.
    all: usize,
}

impl Selected {
    /// Records whether the next `rows` belong to the source.
    #[inline]
    pub(crate) fn add(&mut self, is_selected: bool, rows: usize) {
        if is_selected {
            self.rows.push_range(self.all..self.all + rows);
        }
        self.all += rows;
    }

    /// Returns the number of data rows so far, selected or not.
    pub(crate) fn all(&self) -> u64 {
        self.all as u64
    }

    /// Returns `true` if the last row belongs to the source.
    pub(crate) fn has_last(&self) -> bool {
        self.rows.ranges().last().is_some_and(|last| last.end == self.all)
    }
}

/// A row filter that decides which rows of a file belong to a source.
pub(crate) struct Selection<'a> {
    /// Each filter column with its accepted values.
    columns: Vec<(usize, BTreeSet<&'a str>)>,
    /// The scope and contest columns, if rows of contests outside the election are filtered out.
    contests: Option<(&'a Scope<'a>, Locator)>,
    /// Whether a line break in a cell is treated as a space.
    joins_lines: bool,
}

impl<'a> Selection<'a> {
    /// Resolves the filter's columns in a sheet.
    pub(crate) fn new(scope: &'a Scope<'a>, source: &'a SourceSettings, sheet: &Sheet) -> Result<Self, Error> {
        let mut columns = Vec::new();
        for (name, values) in &source.only {
            let header = name.get_ref();
            // TOML keys are always strings, so a column position must be parsed from one.
            let position = header.parse().ok().filter(|position: &usize| *position > 0);
            let column = match (sheet.named(header)?, position) {
                (None, Some(position)) => ColumnName::Position(position),
                _ => ColumnName::Header(header.clone()),
            };
            let column = sheet.column(&toml::Spanned::new(name.span(), column), scope.file)?;
            columns.push((column, values.iter().map(|value| value.get_ref().as_str()).collect()));
        }
        let locator = source.skips_other_contests.then(|| Locator::new(source, sheet, scope.file)).transpose()?;
        Ok(Self {
            columns,
            contests: locator.map(|locator| (scope, locator)),
            joins_lines: scope.file.extra().flags.joins_lines,
        })
    }

    /// Makes `reading` track which rows are selected, unless all are.
    pub(crate) fn track(&self, reading: &mut SourceRows) {
        if !self.columns.is_empty() || self.contests.is_some() {
            reading.selected.get_or_insert_default();
        }
    }

    /// Returns `true` if a row belongs to the source. A malformed row belongs to every source, since its cells cannot
    /// be located.
    pub(crate) fn matches(&self, row: &Row) -> bool {
        let is_accepted = |(column, values): &(usize, BTreeSet<&str>)| {
            let cell = text(row.cell(*column));
            values.contains(cell) || (self.joins_lines && values.contains(one_line(cell).trim()))
        };
        row.malformed.is_some() || (self.columns.iter().all(is_accepted) && self.has_known_contest(row))
    }

    /// Returns `true` if a row belongs to the source, and records the answer in `reading.selected`.
    pub(crate) fn select(&self, row: &Row, reading: &mut SourceRows) -> bool {
        let Some(mask) = &mut reading.selected else { return true };
        let is_selected = self.matches(row);
        mask.add(is_selected, 1);
        is_selected
    }

    fn has_known_contest(&self, row: &Row) -> bool {
        self.contests.as_ref().is_none_or(|(scope, locator)| locator.contest(scope, row).is_ok())
    }

    /// Returns the filter's conditions, as reported in the result's mapping.
    pub(crate) fn conditions(&self, sheet: &Sheet) -> Vec<Condition> {
        let condition = |(column, values): &(usize, BTreeSet<&str>)| Condition {
            column: sheet.mapped(*column),
            values: values.iter().map(ToString::to_string).collect(),
        };
        self.columns.iter().map(condition).collect()
    }

    /// Returns the indices of the columns that the filter tests.
    pub(crate) fn columns(&self) -> impl Iterator<Item = usize> {
        self.columns.iter().map(|(column, _)| *column)
    }
}

/// Counts the rows of a file that at least one source file reads, given each source file's row count and selection mask.
pub(crate) fn rows_read(uses: &[(u64, Option<&Selected>)]) -> u64 {
    let unfiltered = uses.iter().filter(|(_, selected)| selected.is_none()).map(|(rows, _)| *rows).max();
    unfiltered
        .unwrap_or_else(|| RowSet::union(uses.iter().filter_map(|(_, selected)| Some(&(*selected)?.rows))).len() as u64)
}

/// Returns one note for each file with rows that no source selects.
pub(crate) fn findings(inputs: &Inputs, readings: &[SourceRows]) -> Vec<Finding> {
    let mut findings = Vec::new();
    let mut uses = vec![Vec::new(); inputs.files.len()];
    for reading in readings {
        uses[inputs.source_files[reading.source_file].file].push((reading.rows, reading.selected.as_ref()));
    }
    for (file, uses) in inputs.files.iter().zip(uses) {
        let selections = uses.iter().map(|(_, selected)| selected.map(|selected| selected.all));
        // If one source reads the whole file, no rows are left over.
        let Some(rows) = selections.collect::<Option<Vec<_>>>().and_then(|lengths| lengths.into_iter().max()) else {
            continue;
        };
        let unselected = rows as u64 - rows_read(&uses);
        if unselected > 0 {
            let place = Place { file: file.path.clone(), line: 1, column: None };
            findings.push(Finding::new(Code::RowsOfNoSource, Severity::Note).at(place).with("rows", unselected));
        }
    }
    findings
}
