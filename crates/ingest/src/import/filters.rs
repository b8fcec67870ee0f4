//! Settles what the commas in the values of `--only` and `--skip` mean, before any row is selected.
//!
//! `--only "town=Oral, North"` names one town if some cell of any file says exactly that, and otherwise two.

use std::collections::BTreeSet;

use saylau_sources::input::InputPath;

use super::{ReadOptions, Request, tables};
use crate::table::Table;
use crate::table::filter::{RowFilter, resolve};
use crate::table::head::clean;
use crate::table::paths;

/// Returns the options of `request`, in whose filters each whole cell with a comma is one value.
pub(super) fn keep_cells_whole(request: &Request) -> ReadOptions {
    let mut reading = request.reading.clone();
    if !reading.filters.iter().any(RowFilter::has_comma) {
        return reading;
    }
    // The import itself reports a file that cannot be opened.
    let files = paths::expand(&[request.files, request.second_round].concat()).unwrap_or_default();
    for filter in reading.filters.iter_mut().filter(|filter| filter.has_comma()) {
        let names: Vec<String> = match filter.column.as_str() {
            "file" => files.iter().flat_map(tables::file_names).collect(),
            "sheet" => files.iter().flat_map(|path| sheet_names(path, request)).collect(),
            _ => continue,
        };
        filter.keep_whole(names.iter().map(String::as_str));
    }
    let tables = tables::open(&Request { reading: &reading, ..request.clone() }).unwrap_or_default();
    for filter in reading.filters.iter_mut().filter(|filter| filter.has_comma()) {
        let cells: BTreeSet<String> = tables.iter().flat_map(|table| cells_in_value(table, filter)).collect();
        filter.keep_whole(cells.iter().map(String::as_str));
    }
    reading
}

fn sheet_names(path: &InputPath, request: &Request) -> Vec<String> {
    tables::wanted(request).map_or_default(|wanted| path.sheet_names(&wanted))
}

/// Returns the cells with a comma that occur in the value of `filter`. They may be anywhere, so all rows are read.
fn cells_in_value(table: &Table, filter: &RowFilter) -> Vec<String> {
    let mut columns = resolve(table, &filter.column).unwrap_or_default();
    columns.retain(|column| *column < table.width());
    if columns.is_empty() {
        return Vec::new();
    }
    let value = filter.value.to_lowercase();
    let found = table.scan(|found: &mut BTreeSet<String>, record, _| {
        let cells = columns.iter().filter_map(|column| record.get(*column)).filter(|cell| cell.contains(&b','));
        found.extend(cells.map(|cell| clean(cell).to_lowercase()).filter(|cell| value.contains(cell.as_str())));
    });
    found.into_iter().flatten().flatten().collect()
}
