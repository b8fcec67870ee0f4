//! The ballots of an export or a form that `skip` passes over. Their readers open the sheet themselves, so the rules are applied here.

use saylau_definition::{ElectionFile, SourceSettings};
use saylau_sheets::error::Error;
use saylau_sheets::row_rules::Fits;
use saylau_sheets::sheet::{Row, Sheet, Skipped};

/// How many lines of such ballots are listed.
const LISTED: usize = 10;

/// Each rule with its column.
pub(super) struct Skip<'a>(Vec<(usize, &'a Fits)>);

impl<'a> Skip<'a> {
    pub(super) fn new(source: &'a SourceSettings, sheet: &Sheet, file: &ElectionFile) -> Result<Self, Error> {
        let rules = source.rules.skip.iter().map(|rule| Ok((sheet.column(&rule.column, file)?, &rule.fits)));
        rules.collect::<Result<_, _>>().map(Self)
    }

    pub(super) fn columns(&self) -> impl Iterator<Item = usize> {
        self.0.iter().map(|(column, _)| *column)
    }

    /// Whether a row is passed over, which is noted in `skipped`. A malformed one is not: where its cells stand is not known.
    pub(super) fn passes_over(&self, row: &Row, skipped: &mut Skipped) -> bool {
        let is_skipped = row.malformed.is_none() && self.0.iter().any(|(column, fits)| fits.fits(row.cell(*column)));
        if is_skipped {
            skipped.rows += 1;
            skipped.first.extend((skipped.first.len() < LISTED).then_some(row.place.line));
        }
        is_skipped
    }
}
