//! The numbers that came more than once, and their rows: found by reading the inputs once more, in order.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use super::bitmap::{Met, Series, Spelled};
use super::error::Error;
use super::hashed::hash;
use super::numbering::{Numbers, Place, QuickCheck, Settled};
use super::view::Cell;

/// How many first places of repeated numbers are remembered.
const MOST_FIRSTS: usize = 1_000_000;

/// The numbers that came more than once, and the very few that share a hash with another.
#[derive(Default)]
pub(super) struct Repeated {
    pub series: Vec<Arc<Series>>,
    /// Those of no series, in their order.
    pub hashes: Vec<u64>,
}

impl Repeated {
    pub(super) fn is_empty(&self) -> bool {
        self.series.is_empty() && self.hashes.is_empty()
    }

    /// Whether a number is one of them.
    pub(super) fn has(&self, contest: usize, text: &[u8]) -> bool {
        self.in_series(contest, text).is_some() || self.has_hash(contest, text)
    }

    fn has_hash(&self, contest: usize, text: &[u8]) -> bool {
        !self.hashes.is_empty() && self.hashes.binary_search(&hash(contest, text)).is_ok()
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
    /// The numbers of no series that were met, each with its contest.
    met_in_full: HashSet<(usize, Vec<u8>)>,
    firsts: HashMap<(usize, Vec<u8>), (usize, u64)>,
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
            met_in_full: HashSet::new(),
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
        let key = (contest, number.to_vec());
        let before = if let Some((series, number)) = self.repeated.in_series(contest, number) {
            self.met.note(series, number)
        } else if self.repeated.has_hash(contest, number) {
            !self.met_in_full.insert(key.clone())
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_hash_that_came_twice_makes_no_ballot_a_repeat() {
        let repeated = Repeated { series: Vec::new(), hashes: vec![hash(0, b"ab-cd")] };
        let starts = [vec![0]];
        let mut finder = Finder::new(Some(repeated), &starts);
        let mut settle = |lines| finder.settle(0, b"ab-cd", Place { input: 0, block: 0, lines });
        assert_eq!([settle(4), settle(9)], [Settled::Pass, Settled::Repeated(Some((0, 5)))]);
    }
}
