//! Duplicate detection for readers that parse their own rows, with the same speed and memory use as the built-in
//! counter.

use super::duplicates::Duplicates;
use super::numbers::{Marker, NumberSet};
use super::view::{Bounds, PAD, View};
use super::{Error, Settings};

/// The offset at which each number is copied into a padded buffer, because the marker loads bytes on both sides of it.
const ORIGIN: usize = 64;

/// The number of ballot numbers between flushes to the shared set.
const BATCH_SIZE: u32 = 1 << 14;

/// The set of ballot numbers seen by all threads.
pub struct Seen(NumberSet);

/// A per-thread handle for adding numbers to a [`Seen`].
pub struct SeenWriter<'s> {
    marker: Marker<'s>,
    buffer: Vec<u8>,
    pending: u32,
}

/// The numbers that occurred more than once. There may be rare false positives, so callers must compare numbers in full
/// before rejecting a ballot.
#[derive(Default)]
pub struct SeenDuplicates(Duplicates);

impl Seen {
    /// Creates an empty set.
    pub fn new(settings: &Settings) -> Self {
        Self(NumberSet::new(settings))
    }

    /// Creates a handle for one thread.
    pub fn writer(&self) -> SeenWriter<'_> {
        SeenWriter { marker: Marker::new(&self.0), buffer: Vec::new(), pending: 0 }
    }

    /// Returns the duplicates. Call this after every thread has [finished](SeenWriter::finish).
    ///
    /// # Errors
    ///
    /// Returns an error if hashes that spilled to a temporary file cannot be read back.
    pub fn duplicates(self) -> Result<SeenDuplicates, Error> {
        self.0.into_duplicates().map(SeenDuplicates)
    }
}

impl SeenWriter<'_> {
    /// Records a number. It is compared only with other numbers in the same `series`.
    ///
    /// # Errors
    ///
    /// Returns an error if hashes must spill to a temporary file that cannot be created or written.
    pub fn note(&mut self, series: usize, number: &[u8]) -> Result<(), Error> {
        self.buffer.resize(ORIGIN + PAD, 0);
        // Only a number that ends in a digit can use a bitmap. Anything else, such as an email address, is hashed
        // directly.
        let length = if number.last().is_some_and(u8::is_ascii_digit) { u8::try_from(number.len()).ok() } else { None };
        let cell = length.and_then(|length| {
            self.buffer[ORIGIN + 1..][..number.len()].copy_from_slice(number);
            Some(View::new(&self.buffer, ORIGIN)?.cell(Bounds { before: 0, after: u16::from(length) + 1 }))
        });
        match cell {
            Some(cell) => self.marker.mark_cell(series, cell),
            None => self.marker.mark_text(series, number),
        };
        self.pending = (self.pending + 1) % BATCH_SIZE;
        if self.pending == 0 { self.marker.end_block() } else { Ok(()) }
    }

    /// Flushes the remaining numbers to the shared set.
    ///
    /// # Errors
    ///
    /// Returns an error if hashes must spill to a temporary file that cannot be created or written.
    pub fn finish(mut self) -> Result<(), Error> {
        self.marker.finish()
    }
}

impl SeenDuplicates {
    /// Returns `true` if there are no duplicates.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns `true` if `number` may have occurred more than once in `series`.
    pub fn has(&self, series: usize, number: &[u8]) -> bool {
        self.0.contains(series, number)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_duplicates_only_within_series() {
        let long = "9".repeat(300);
        let unusual = ["ab-cd", "\"7\"", "a\"1", "№ 007", &long];
        let seen = Seen::new(&Settings::default());
        let (mut first, mut second) = (seen.writer(), seen.writer());
        for number in (1..40_000).map(|number| number.to_string()).chain(unusual.map(str::to_owned)) {
            first.note(0, number.as_bytes()).unwrap();
        }
        for number in unusual.into_iter().chain(["39999", "40000", "08"]) {
            second.note(0, number.as_bytes()).unwrap();
        }
        second.note(1, b"5").unwrap();
        first.finish().and(second.finish()).unwrap();
        let twice = seen.duplicates().unwrap();
        assert!(unusual.into_iter().chain(["39999"]).all(|number| twice.has(0, number.as_bytes())));
        assert!(!["40000", "08", "8", "7", "5"].into_iter().any(|number| twice.has(0, number.as_bytes())));
    }
}
