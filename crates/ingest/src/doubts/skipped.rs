//! Reports the rows skipped by rules in `election.toml`, so that no row is dropped silently.

use saylau_tally::finding::{Code, Finding, Place, Severity};
use saylau_tally::outcome::Value;

use crate::inputs::Inputs;
use crate::readers::source_rows::SourceRows;
use saylau_sources::sheet::Skipped;

/// Returns one note for each usage of a file in which rows were skipped.
pub(crate) fn findings(inputs: &Inputs, readings: &[SourceRows]) -> Vec<Finding> {
    readings.iter().filter_map(|reading| finding(inputs.path(reading.usage), &reading.skipped)).collect()
}

/// Returns a note with the count and first line numbers of a file's skipped rows, or `None` if no rows were skipped.
pub(crate) fn finding(path: &str, skipped: &Skipped) -> Option<Finding> {
    let first = *skipped.first.first()?;
    let mut lines = skipped.first.iter().map(u64::to_string).collect::<Vec<_>>().join(", ");
    if u64::try_from(skipped.first.len()).unwrap_or(u64::MAX) < skipped.rows {
        lines.push_str(", …");
    }
    let place = Place { file: path.to_owned(), line: first, column: None };
    let finding = Finding::new(Code::RowsSkipped, Severity::Note).at(place);
    Some(finding.with("rows", Value::Number(skipped.rows)).with("lines", Value::Text(lines)))
}
