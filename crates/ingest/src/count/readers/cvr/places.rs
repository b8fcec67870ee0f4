//! Indexes the places that ballots come from by their location cells. Most ballots share the previous one's place.

use rustc_hash::FxHashMap;
use saylau_sources::reason::Reason;
use saylau_sources::sheet::{Row, text};

use crate::count::readers::ballot_rows::extend_key;
use crate::count::scope::Locator;
use crate::exports::words::has_redaction_word;

/// An index of the distinct places seen so far, with each one's tallies.
pub(super) struct PlaceIndex {
    /// The columns that locate a ballot. `members` lists all columns other than the marks.
    pub columns: Vec<usize>,
    members: Vec<usize>,
    known: FxHashMap<Vec<u8>, usize>,
    /// For each place, the tally index of each contest that has one.
    tallies: Vec<Vec<Option<usize>>>,
    /// The last ballot's location key (`None` if it names no station), and a buffer for the next one.
    last: Option<Vec<u8>>,
    next: Vec<u8>,
    /// The last ballot's place index and station name.
    pub current: usize,
    pub station: String,
}

impl PlaceIndex {
    pub(super) fn new(locator: &Locator, members: &[usize]) -> Self {
        Self {
            columns: locator.columns(),
            members: members.to_vec(),
            known: FxHashMap::default(),
            tallies: Vec::new(),
            last: None,
            next: Vec::new(),
            current: 0,
            station: String::new(),
        }
    }

    /// Makes this row's place the current one, adding it if it is new. Returns an error if the row names no station.
    pub(super) fn select_place(&mut self, locator: &Locator, row: &Row) -> Result<(), Reason> {
        self.next.clear();
        extend_key(&mut self.next, row, &self.columns);
        if self.last.as_ref() == Some(&self.next) {
            return Ok(());
        }
        self.current = self.known.get(&self.next).copied().unwrap_or_else(|| {
            self.known.insert(self.next.clone(), self.tallies.len());
            self.tallies.push(Vec::new());
            self.tallies.len() - 1
        });
        let Err(reason) = locator.station_name(row, &mut self.station) else {
            self.last.get_or_insert_default().clone_from(&self.next);
            return Ok(());
        };
        self.last = None;
        // If the ballot number is redacted, its place may be too. The redaction text is then used as the station name.
        let redaction = self.members.iter().map(|&member| text(row.cell(member))).find(|cell| has_redaction_word(cell));
        redaction.map(|redaction| redaction.clone_into(&mut self.station)).ok_or(reason)
    }

    /// Returns the tally index of a contest at the place with this index, if there is one.
    pub(super) fn known_tally(&self, place: usize, contest: usize) -> Option<usize> {
        *self.tallies[place].get(contest)?
    }

    /// Returns the slot for a contest's tally index at the current place.
    pub(super) fn tally(&mut self, contest: usize) -> &mut Option<usize> {
        let tallies = &mut self.tallies[self.current];
        if tallies.len() <= contest {
            tallies.resize(contest + 1, None);
        }
        &mut tallies[contest]
    }
}
