//! The numbers that came more than once, and their rows: found by reading the inputs once more, in order.

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;

use super::bitmap::{Met, Series, Spelled};
use super::error::Error;
use super::full_numbers::entry;
use super::numbering::{Numbers, Place, QuickCheck, Settled};
use super::view::Cell;

/// How many first places of repeated numbers are remembered.
const MOST_FIRSTS: usize = 1_000_000;

/// The numbers that came more than once.
#[derive(Default)]
pub(super) struct Repeated {
    pub series: Vec<Arc<Series>>,
    /// Numbers kept in full, and whether one has been met in the second reading.
    pub full_numbers: BTreeMap<Vec<u8>, bool>,
}

impl Repeated {
    pub(super) fn is_empty(&self) -> bool {
        self.series.is_empty() && self.full_numbers.is_empty()
    }

    /// Whether a number is one of them.
    pub(super) fn has(&self, contest: usize, text: &[u8]) -> bool {
        self.in_series(contest, text).is_some()
            || !self.full_numbers.is_empty() && self.full_numbers.contains_key(&entry(contest, text))
    }

    /// The series in which a number came more than once.
    fn in_series(&self, contest: usize, text: &[u8]) -> Option<(usize, u64)> {
        let spelled = Spelled::read(text)?;
        let at = self.series.iter().position(|series| series.spells(contest, &spelled))?;
        self.series[at].is_repeated(spelled.number).then_some((at, spelled.number))
    }
}

/// Finds the rows of repeated numbers, in order, in a second reading.
pub(super) struct Finder<'l> {
    repeated: Repeated,
    met: Met,
    firsts: HashMap<Vec<u8>, (usize, u64)>,
    /// For each input and block the number of its first line.
    starts: &'l [Vec<u64>],
    /// Rows found to be repeated, by input.
    pub repeated_rows: Vec<u64>,
}

impl<'l> Finder<'l> {
    /// The one that gets the repeated numbers does the work.
    pub(super) fn new(repeated: Option<Repeated>, starts: &'l [Vec<u64>]) -> Self {
        Self {
            repeated: repeated.unwrap_or_default(),
            met: Met::default(),
            firsts: HashMap::new(),
            starts,
            repeated_rows: vec![0; starts.len()],
        }
    }
}

impl Numbers for Finder<'_> {
    const FIRST_PASS: bool = false;

    fn note_near(&mut self, _: usize, _: Cell) -> bool {
        false
    }

    fn quick_check(&mut self, contest: usize, cell: Cell) -> QuickCheck {
        let text = cell.bare().text();
        if text.contains(&b'"') || self.repeated.has(contest, text) { QuickCheck::Plain } else { QuickCheck::Pass }
    }

    fn settle(&mut self, contest: usize, number: &[u8], place: Place) -> Settled {
        let key = entry(contest, number);
        let before = if let Some((series, number)) = self.repeated.in_series(contest, number) {
            self.met.note(series, number)
        } else if let Some(met) = self.repeated.full_numbers.get_mut(&key) {
            std::mem::replace(met, true)
        } else {
            return Settled::Pass;
        };
        if before {
            if let Some(rows) = self.repeated_rows.get_mut(place.input) {
                *rows += 1;
            }
            return Settled::Repeated(self.firsts.get(&key).copied());
        }
        if self.firsts.len() < MOST_FIRSTS {
            let start = self.starts.get(place.input).and_then(|starts| starts.get(place.block)).unwrap_or(&0);
            self.firsts.insert(key, (place.input, start + place.lines + 1));
        }
        Settled::Pass
    }

    fn end_block(&mut self) -> Result<(), Error> {
        Ok(())
    }
}
