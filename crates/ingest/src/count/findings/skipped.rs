//! Reports the rows skipped by rules in `election.toml`, so that no row is dropped silently.

use saylau_sources::sheet::Skipped;
use saylau_tally::finding::{Code, Finding, Place, Severity};

use super::FindingExt;

/// Returns a note with the count and first line numbers of a file's skipped rows, or `None` if no rows were skipped.
pub(crate) fn finding(path: &str, skipped: &Skipped) -> Option<Finding> {
    let first = *skipped.first.first()?;
    let mut lines = skipped.first.iter().map(u64::to_string).collect::<Vec<_>>().join(", ");
    if skipped.rows > skipped.first.len() as u64 {
        lines.push_str(", …");
    }
    let place = Place { file: path.to_owned(), line: first, column: None };
    let finding = Finding::new(Code::RowsSkipped, Severity::Note).at(place);
    Some(finding.with("rows", skipped.rows).with_text("lines", lines))
}
