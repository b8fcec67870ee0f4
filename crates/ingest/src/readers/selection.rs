//! Which rows of a file are a source's own, where the file holds several contests: those whose cells have the values that
//! `[source.where]` names.
//!
//! A row that is not a source's own is neither counted by it nor set aside: it belongs to another source, or to none. How many
//! rows of a file belong to none is told by a finding, so that a misspelt value cannot hide a part of the file.

use std::collections::BTreeSet;

use saylau_tally::finding::{Code, Finding, Place, Severity};
use saylau_tally::mapping::Condition;

use crate::inputs::Inputs;
use crate::readers::source_rows::SourceRows;
use crate::scope::{Locator, Scope};
use saylau_definition::SourceSettings;
use saylau_sheets::column_name::ColumnName;
use saylau_sheets::error::Error;
use saylau_sheets::sheet::{Row, Sheet, text};

/// Tells a source's own rows from the others.
pub(crate) struct Selection<'a> {
    /// Each column with the values of which a row must have one.
    columns: Vec<(usize, BTreeSet<&'a str>)>,
    /// The election and where rows name their contest, where those of other contests are left out.
    contests: Option<(&'a Scope<'a>, Locator)>,
}

impl<'a> Selection<'a> {
    /// Finds the columns in a sheet, and prepares the reading to remember which rows were taken.
    pub(crate) fn new(
        scope: &'a Scope<'a>,
        source: &'a SourceSettings,
        sheet: &Sheet,
        reading: &mut SourceRows,
    ) -> Result<Self, Error> {
        let mut columns = Vec::new();
        for (name, values) in &source.only {
            let header = name.get_ref();
            // A key of a table is always a text, so a position comes as one.
            let position = header.parse().ok().filter(|position: &usize| *position > 0);
            let column = match (sheet.named(header)?, position) {
                (None, Some(position)) => ColumnName::Position(position),
                _ => ColumnName::Header(header.clone()),
            };
            let column = sheet.column(&toml::Spanned::new(name.span(), column), scope.file)?;
            columns.push((column, values.iter().map(|value| value.get_ref().as_str()).collect()));
        }
        let locator = source.leaves_out_others.then(|| Locator::new(source, sheet, scope.file)).transpose()?;
        if !columns.is_empty() || locator.is_some() {
            reading.selected.get_or_insert_default();
        }
        Ok(Self { columns, contests: locator.map(|locator| (scope, locator)) })
    }

    /// Whether a row is one of the source's own. A malformed row is everybody's: where its cells stand is not known.
    pub(crate) fn fits(&self, row: &Row) -> bool {
        let own = |(column, values): &(usize, BTreeSet<&str>)| values.contains(text(row.cell(*column)));
        row.malformed.is_some() || (self.columns.iter().all(own) && self.is_of_a_contest(row))
    }

    /// The same, remembered in the reading.
    pub(crate) fn takes(&self, row: &Row, reading: &mut SourceRows) -> bool {
        let Some(selected) = &mut reading.selected else { return true };
        let takes = self.fits(row);
        selected.push(takes);
        takes
    }

    fn is_of_a_contest(&self, row: &Row) -> bool {
        self.contests.as_ref().is_none_or(|(scope, locator)| locator.contest(scope, row).is_ok())
    }

    /// Which rows are the source's own, as a result tells it.
    pub(crate) fn conditions(&self, sheet: &Sheet) -> Vec<Condition> {
        let condition = |(column, values): &(usize, BTreeSet<&str>)| Condition {
            column: sheet.mapped(*column),
            values: values.iter().map(|value| (*value).to_owned()).collect(),
        };
        self.columns.iter().map(condition).collect()
    }

    /// The columns that are looked at.
    pub(crate) fn columns(&self) -> impl Iterator<Item = usize> {
        self.columns.iter().map(|(column, _)| *column)
    }
}

/// How many rows of a file are read by at least one of its uses.
pub(crate) fn rows_read(uses: &[(u64, Option<&Vec<bool>>)]) -> u64 {
    let whole = uses.iter().filter(|(_, selected)| selected.is_none()).map(|(rows, _)| *rows).max();
    whole.unwrap_or_else(|| {
        let parts = || uses.iter().filter_map(|(_, selected)| *selected);
        let rows = parts().map(Vec::len).max().unwrap_or(0);
        let read = (0..rows).filter(|row| parts().any(|part| part.get(*row).copied().unwrap_or(false)));
        u64::try_from(read.count()).unwrap_or(u64::MAX)
    })
}

/// One finding for each file with rows that no source takes.
pub(crate) fn findings(inputs: &Inputs, readings: &[SourceRows]) -> Vec<Finding> {
    let mut findings = Vec::new();
    let mut uses = vec![Vec::new(); inputs.files.len()];
    for reading in readings {
        uses[inputs.usages[reading.usage].file].push((reading.rows, reading.selected.as_ref()));
    }
    for (file, uses) in inputs.files.iter().zip(uses) {
        let selections = uses.iter().map(|(_, selected)| selected.map(Vec::len));
        // Where one source takes the whole file, no row is left over.
        let Some(rows) = selections.collect::<Option<Vec<_>>>().and_then(|lengths| lengths.into_iter().max()) else {
            continue;
        };
        let left = u64::try_from(rows).unwrap_or(u64::MAX) - rows_read(&uses);
        if left > 0 {
            let place = Place { file: file.path.clone(), line: 1, column: None };
            findings.push(Finding::new(Code::RowsOfNoSource, Severity::Note).at(place).with("rows", left));
        }
    }
    findings
}
