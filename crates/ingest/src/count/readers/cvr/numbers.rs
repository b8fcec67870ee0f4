//! Selects the ballots to retain for the duplicate number check. Duplicates are rare, so a first pass only records the
//! numbers. If any number repeats, a second pass retains the ballots with that number.

use saylau_sources::ballots::seen::{Seen, SeenDuplicates, SeenWriter};
use saylau_sources::error::Error;

use crate::count::grouped::cannot_count;

/// The numbered ballots that a pass over the files retains for the duplicate check.
#[derive(Clone, Copy)]
pub(super) enum NumberRetention<'a> {
    /// First pass: record the numbers and retain no ballot.
    None(&'a Seen),
    /// Second pass: retain the ballots whose number repeats.
    Repeated(&'a SeenDuplicates),
    /// Retain every ballot, to compare its number with ballots in other layouts.
    All,
    /// Retain no ballot, because the numbers are known to differ.
    Distinct,
}

/// Applies a [`NumberRetention`] to the ballot numbers read on one thread.
pub(super) struct NumberFilter<'a> {
    retention: NumberRetention<'a>,
    recorder: Option<SeenWriter<'a>>,
    /// The number series. Numbers are only compared within the same series.
    series: usize,
}

impl<'a> NumberFilter<'a> {
    pub(super) fn new(retention: NumberRetention<'a>, series: usize) -> Self {
        Self { retention, recorder: None, series }
    }

    /// Returns `true` if every ballot is retained for the duplicate check.
    pub(super) fn retains_all(&self) -> bool {
        matches!(self.retention, NumberRetention::All)
    }

    /// Returns `true` if the ballot with this number must be retained. In the first pass, records the number and
    /// returns `false`.
    pub(super) fn should_retain(&mut self, number: &[u8]) -> Result<bool, Error> {
        match self.retention {
            NumberRetention::None(seen) => {
                let recorder = self.recorder.get_or_insert_with(|| seen.writer());
                recorder.note(self.series, number).map(|()| false).map_err(cannot_count)
            }
            NumberRetention::Repeated(duplicates) => Ok(duplicates.has(self.series, number)),
            NumberRetention::All => Ok(true),
            NumberRetention::Distinct => Ok(false),
        }
    }

    /// Flushes the recorded numbers after the last ballot.
    pub(super) fn finish(&mut self) -> Result<(), Error> {
        self.recorder.take().map_or(Ok(()), SeenWriter::finish).map_err(cannot_count)
    }
}
