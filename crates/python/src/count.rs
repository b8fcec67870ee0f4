//! A finished count, and its tables as Python objects.

use std::collections::BTreeMap;
use std::sync::Arc;

use pyo3::IntoPyObjectExt;
use pyo3::prelude::*;
use pyo3::types::{PyDict, PyString};
use saylau::{Cell, ElectionResult, Finding, Table, Tally};

use crate::job::Lang;
use crate::{error, worker};

type Rows<'py> = Vec<Bound<'py, PyDict>>;

pub(crate) enum Counted {
    Tally(Box<Tally>),
    Result(Box<ElectionResult>),
}

#[pyclass(frozen, module = "saylau._native")]
pub(crate) struct Count {
    counted: Arc<Counted>,
    lang: Lang,
}

impl Count {
    pub(crate) fn new(counted: Counted, lang: Lang) -> Self {
        Self { counted: Arc::new(counted), lang }
    }
}

#[pymethods]
impl Count {
    fn headline(&self) -> Option<String> {
        match &*self.counted {
            Counted::Tally(tally) => tally.headline(self.lang.0),
            Counted::Result(result) => Some(result.headline(self.lang.0)),
        }
    }

    fn outcome<'py>(&self, py: Python<'py>) -> PyResult<Option<Rows<'py>>> {
        let table = match &*self.counted {
            Counted::Tally(tally) => tally.outcome_table(),
            Counted::Result(result) => Some(result.outcome_table()),
        };
        table.map(|table| rows(py, &table)).transpose()
    }

    fn sums<'py>(&self, py: Python<'py>, column: Option<String>) -> PyResult<Rows<'py>> {
        let counted = Arc::clone(&self.counted);
        let table = worker::read(py, move || match (&*counted, column.as_deref()) {
            (Counted::Tally(tally), None) => tally.totals(),
            (Counted::Tally(tally), Some(column)) => tally.by(column),
            (Counted::Result(result), None) => result.totals(),
            (Counted::Result(result), Some(column)) => result.by(column),
        })?;
        rows(py, &table.map_err(|error| error::raise(&error, self.lang))?)
    }

    fn warnings(&self) -> Vec<String> {
        let findings = match &*self.counted {
            Counted::Tally(tally) => tally.findings(),
            Counted::Result(result) => result.findings(),
        };
        findings.into_iter().filter(Finding::is_warning).map(|finding| finding.text_with_place(self.lang.0)).collect()
    }

    fn files(&self, py: Python) -> PyResult<BTreeMap<String, Vec<u8>>> {
        let counted = Arc::clone(&self.counted);
        worker::read(py, move || {
            let Counted::Result(result) = &*counted else { return BTreeMap::new() };
            result.files().iter().map(|(name, bytes)| (name.to_owned(), bytes.to_vec())).collect()
        })
    }
}

/// Converts a table. As a data frame needs it, the numbers of a column are all `int` or all `float`, and a gap among
/// texts is an empty one.
fn rows<'py>(py: Python<'py>, table: &Table) -> PyResult<Rows<'py>> {
    let column = |(index, name): (usize, &String)| {
        let cells = || table.rows().iter().map(|row| &row[index]);
        let has_text = cells().any(|cell| matches!(cell, Cell::Text(_)));
        let has_decimals = cells().any(|cell| matches!(cell, Cell::Number(number) if number.scale() > 0));
        (PyString::new(py, name), has_text, has_decimals)
    };
    let columns: Vec<_> = table.columns().iter().enumerate().map(column).collect();
    let row = |cells: &Vec<Cell>| {
        py.check_signals()?;
        let row = PyDict::new(py);
        for ((name, has_text, has_decimals), cell) in columns.iter().zip(cells) {
            let value = match cell {
                Cell::Empty => has_text.then_some("").into_py_any(py)?,
                Cell::Text(text) => text.into_py_any(py)?,
                Cell::Number(number) if *has_decimals => f64::try_from(*number).ok().into_py_any(py)?,
                Cell::Number(number) => number.mantissa().into_py_any(py)?,
            };
            row.set_item(name, value)?;
        }
        Ok(row)
    };
    table.rows().iter().map(row).collect()
}
