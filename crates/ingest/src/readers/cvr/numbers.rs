//! Decides which ballots are retained for the check for duplicate numbers. Duplicates are rare, so a first pass only
//! records the numbers. If one repeats, a second pass retains the ballots that have it.

use saylau_ballots::seen::{Noting, Seen, Twice};
use saylau_sheets::error::Error;

use crate::readers::ballot_source::cannot_count;

/// Which numbered ballots a pass over the files retains for the duplicate check.
#[derive(Clone, Copy)]
pub(super) enum NumberRetention<'a> {
    /// First pass: record the numbers and retain no ballot.
    None(&'a Seen),
    /// Second pass: retain the ballots whose number repeats.
    Repeated(&'a Twice),
    /// Retain every ballot, to compare its number with ballots in other layouts.
    All,
}

/// Applies a [`NumberRetention`] to the ballot numbers read on one thread.
pub(super) struct NumberFilter<'a> {
    keeping: NumberRetention<'a>,
    noting: Option<Noting<'a>>,
    /// Numbers are compared within one series.
    series: usize,
}

impl<'a> NumberFilter<'a> {
    pub(super) fn new(keeping: NumberRetention<'a>, series: usize) -> Self {
        Self { keeping, noting: None, series }
    }

    /// Whether every ballot is retained for the duplicate check.
    pub(super) fn keeps_all(&self) -> bool {
        matches!(self.keeping, NumberRetention::All)
    }

    /// Whether to retain the ballot with this number. In the first pass, records the number and returns false.
    pub(super) fn keeps(&mut self, number: &[u8]) -> Result<bool, Error> {
        match self.keeping {
            NumberRetention::None(seen) => {
                let noting = self.noting.get_or_insert_with(|| seen.noting());
                noting.note(self.series, number).map(|()| false).map_err(cannot_count)
            }
            NumberRetention::Repeated(twice) => Ok(twice.has(self.series, number)),
            NumberRetention::All => Ok(true),
        }
    }

    /// Flushes the recorded numbers after the last ballot.
    pub(super) fn finish(&mut self) -> Result<(), Error> {
        self.noting.take().map_or(Ok(()), Noting::finish).map_err(cannot_count)
    }
}
