//! Finds ballot numbers that come twice for readers that take their rows apart themselves, as quickly and in as little memory as the scanner does.

use super::numbering::{Numbers, Place, QuickCheck};
use super::numbers::{Ledger, Marker};
use super::repeated::Repeated;
use super::view::{Bounds, PAD, View};
use super::{Error, Settings};

/// The marker loads bytes before and behind a number, so each is copied to this place of a longer text.
const ORIGIN: usize = 64;

/// So many numbers are handed to the other threads at a time.
const BATCH: u32 = 1 << 14;

/// The numbers that all threads have met.
pub struct Seen(Ledger);

/// Notes the numbers that one thread meets.
pub struct Noting<'s> {
    marker: Marker<'s>,
    room: Vec<u8>,
    noted: u32,
}

/// The numbers that came more than once. Rarely another is among them, so whoever sets a ballot aside compares its number in full.
#[derive(Default)]
pub struct Twice(Repeated);

impl Seen {
    /// No number yet.
    pub fn new(settings: &Settings) -> Self {
        Self(Ledger::new(settings))
    }

    /// For one thread.
    pub fn noting(&self) -> Noting<'_> {
        Noting { marker: Marker::new(&self.0), room: Vec::new(), noted: 0 }
    }

    /// Compares them, once every thread has [finished](Noting::finish).
    pub fn twice(self) -> Result<Twice, Error> {
        self.0.repeated().map(Twice)
    }
}

impl Noting<'_> {
    /// Notes a number, which is compared with the others of its series.
    pub fn note(&mut self, series: usize, number: &[u8]) -> Result<(), Error> {
        self.room.resize(ORIGIN + PAD, 0);
        // Only what ends in a digit can be of a series; an address is hashed at once.
        let is_quick = number.last().is_some_and(u8::is_ascii_digit)
            && number.first() != Some(&b'"')
            && u8::try_from(number.len()).is_ok_and(|length| {
                self.room[ORIGIN + 1..][..number.len()].copy_from_slice(number);
                let bounds = Bounds { before: 0, after: u16::from(length) + 1 };
                let cell = View::new(&self.room, ORIGIN).map(|view| view.cell(bounds));
                cell.is_some_and(|cell| self.marker.quick_check(series, cell) == QuickCheck::Count)
            });
        if !is_quick {
            self.marker.settle(series, number, Place { input: 0, block: 0, lines: 0 });
        }
        self.noted = (self.noted + 1) % BATCH;
        if self.noted == 0 { self.marker.end_block() } else { Ok(()) }
    }

    /// Hands over the last numbers.
    pub fn finish(mut self) -> Result<(), Error> {
        self.marker.finish()
    }
}

impl Twice {
    /// Whether no number did.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Whether this one did.
    pub fn has(&self, series: usize, number: &[u8]) -> bool {
        self.0.has(series, number)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_of_any_spelling_are_found_twice_within_their_series_alone() {
        let long = "9".repeat(300);
        let odd = ["ab-cd", "\"7\"", "a\"1", "№ 007", &long];
        let seen = Seen::new(&Settings::default());
        let (mut one, mut other) = (seen.noting(), seen.noting());
        for number in (1..40_000).map(|number| number.to_string()).chain(odd.map(str::to_owned)) {
            one.note(0, number.as_bytes()).unwrap();
        }
        for number in odd.into_iter().chain(["39999", "40000", "08"]) {
            other.note(0, number.as_bytes()).unwrap();
        }
        other.note(1, b"5").unwrap();
        one.finish().and(other.finish()).unwrap();
        let twice = seen.twice().unwrap();
        assert!(odd.into_iter().chain(["39999"]).all(|number| twice.has(0, number.as_bytes())));
        assert!(!["40000", "08", "8", "7", "5"].into_iter().any(|number| twice.has(0, number.as_bytes())));
    }
}
