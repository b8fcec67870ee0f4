//! Applies a source's `skip` rules to exports and forms, whose readers open the sheet themselves.

use saylau_manifest::{ElectionFile, SourceSettings};
use saylau_sources::error::Error;
use saylau_sources::row_rules::CellMatcher;
use saylau_sources::sheet::{Row, Sheet, Skipped};

use crate::count::readers::source_rows::record_skipped;

/// A source's `skip` rules, each with the index of the column it tests.
pub(super) struct SkipRules<'a>(Vec<(usize, &'a CellMatcher)>);

impl<'a> SkipRules<'a> {
    pub(super) fn new(source: &'a SourceSettings, sheet: &Sheet, file: &ElectionFile) -> Result<Self, Error> {
        let rules = source.rules.skip.iter().map(|rule| Ok((sheet.column(&rule.column, file)?, &rule.fits)));
        rules.collect::<Result<_, _>>().map(Self)
    }

    pub(super) fn columns(&self) -> impl Iterator<Item = usize> {
        self.0.iter().map(|(column, _)| *column)
    }

    /// Returns `true` if a row matches a skip rule, and records the row in `skipped` if so. A malformed row never
    /// matches, since its cells cannot be located.
    pub(super) fn should_skip(&self, row: &Row, skipped: &mut Skipped) -> bool {
        let is_skipped = row.malformed.is_none() && self.0.iter().any(|(column, fits)| fits.fits(row.cell(*column)));
        if is_skipped {
            record_skipped(skipped, row.place.line);
        }
        is_skipped
    }
}
