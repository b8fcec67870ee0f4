//! Which ballots are kept by their numbers. Nearly always no number comes twice, so a first reading only notes them, and keeps no ballot. Where one did,
//! a second reading keeps the ballots that have it.

use saylau_ballots::seen::{Noting, Seen, Twice};
use saylau_sheets::error::Error;

use crate::readers::ballot_source::cannot_count;

/// What a reading does with numbers.
#[derive(Clone, Copy)]
pub(super) enum Keeping<'a> {
    /// It notes them.
    None(&'a Seen),
    Repeated(&'a Twice),
    /// They are compared with those of ballots in other layouts.
    All,
}

/// The same on one thread.
pub(super) struct Numbers<'a> {
    keeping: Keeping<'a>,
    noting: Option<Noting<'a>>,
    /// Numbers are compared within one series.
    series: usize,
}

impl<'a> Numbers<'a> {
    pub(super) fn new(keeping: Keeping<'a>, series: usize) -> Self {
        Self { keeping, noting: None, series }
    }

    /// Whether every ballot is kept.
    pub(super) fn keeps_all(&self) -> bool {
        matches!(self.keeping, Keeping::All)
    }

    /// Whether the ballot with this number is kept.
    pub(super) fn keeps(&mut self, number: &[u8]) -> Result<bool, Error> {
        match self.keeping {
            Keeping::None(seen) => {
                let noting = self.noting.get_or_insert_with(|| seen.noting());
                noting.note(self.series, number).map(|()| false).map_err(cannot_count)
            }
            Keeping::Repeated(twice) => Ok(twice.has(self.series, number)),
            Keeping::All => Ok(true),
        }
    }

    /// After the last ballot.
    pub(super) fn finish(&mut self) -> Result<(), Error> {
        self.noting.take().map_or(Ok(()), Noting::finish).map_err(cannot_count)
    }
}
