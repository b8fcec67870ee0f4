//! The places that ballots come from, told by the cells that say it. Most ballots are of the place of the one before.

use rustc_hash::FxHashMap;
use saylau_cvr::words::says_that_it_hides;
use saylau_sheets::reason::Reason;
use saylau_sheets::sheet::{Row, text};

use crate::scope::Locator;

/// The places met so far.
pub(super) struct Places {
    pub locator: Locator,
    /// The columns that say where a ballot belongs, and all that stand beside the marks.
    pub columns: Vec<usize>,
    members: Vec<usize>,
    known: FxHashMap<Vec<u8>, usize>,
    /// For each place the tally of each contest of the election, as far as it has any.
    tallies: Vec<Vec<Option<usize>>>,
    /// The cells of the last ballot, unless they name no station, and room for those of the next.
    last: Option<Vec<u8>>,
    next: Vec<u8>,
    /// The place of the last ballot, and the name of its station.
    pub at: usize,
    pub station: String,
}

impl Places {
    pub(super) fn new(locator: Locator, members: &[usize]) -> Self {
        Self {
            columns: locator.columns(),
            locator,
            members: members.to_vec(),
            known: FxHashMap::default(),
            tallies: Vec::new(),
            last: None,
            next: Vec::new(),
            at: 0,
            station: String::new(),
        }
    }

    /// Turns to the place of a ballot.
    pub(super) fn turn_to(&mut self, row: &Row) -> Result<(), Reason> {
        self.next.clear();
        for &column in &self.columns {
            self.next.extend_from_slice(row.cell(column));
            self.next.push(0xff);
        }
        if self.last.as_ref() == Some(&self.next) {
            return Ok(());
        }
        self.at = self.known.get(&self.next).copied().unwrap_or_else(|| {
            self.known.insert(self.next.clone(), self.tallies.len());
            self.tallies.push(Vec::new());
            self.tallies.len() - 1
        });
        let Err(reason) = self.locator.station_name(row, &mut self.station) else {
            self.last.get_or_insert_default().clone_from(&self.next);
            return Ok(());
        };
        self.last = None;
        // What hides the number of a ballot may hide its place too.
        let hidden = self.members.iter().map(|&member| text(row.cell(member))).find(|cell| says_that_it_hides(cell));
        hidden.map(|hidden| hidden.clone_into(&mut self.station)).ok_or(reason)
    }

    /// The tally of a contest at any place that was met, where it has one.
    pub(super) fn known_tally(&self, place: usize, contest: usize) -> Option<usize> {
        *self.tallies[place].get(contest)?
    }

    /// The tally of a contest at the place of the last ballot.
    pub(super) fn tally(&mut self, contest: usize) -> &mut Option<usize> {
        let tallies = &mut self.tallies[self.at];
        if tallies.len() <= contest {
            tallies.resize(contest + 1, None);
        }
        &mut tallies[contest]
    }
}
