//! Counts a group of ballots by its codes, if earlier groups had its place and its vote.
//!
//! A ballot's vote depends only on its cells of votes and on the ballot paper. All else depends only on the other cells.

use std::collections::BTreeSet;

use rustc_hash::FxHashMap;
use saylau_sources::coded::CodedRows;

use super::ballot_rows::GroupOutcome;
use super::source_rows::{Mark, Tally};
use crate::count::combination::Combination;

/// What the groups that have been read show about the others.
pub(super) struct KnownGroups<'a> {
    rows: &'a CodedRows,
    place: Combination,
    vote: Combination,
    /// The outcome for each place, and its tally unless it belongs to another source.
    places: FxHashMap<usize, (GroupOutcome, Option<usize>)>,
    /// The mark for each vote, contest and ballot paper.
    marks: FxHashMap<[usize; 3], Mark>,
}

impl<'a> KnownGroups<'a> {
    /// Creates an instance that knows no group. Those of the `votes` that are also `placing` belong to the place too.
    pub(super) fn new(rows: &'a CodedRows, votes: &[usize], placing: &[usize]) -> Option<Self> {
        let votes = BTreeSet::from_iter(votes.iter().copied());
        let places = (0..rows.columns().len()).filter(|column| !votes.contains(column) || placing.contains(column));
        let (place, vote) = (Combination::new(places, rows)?, Combination::new(votes.iter().copied(), rows)?);
        Some(Self { rows, place, vote, places: FxHashMap::default(), marks: FxHashMap::default() })
    }

    fn is_regular(&self, group: usize) -> bool {
        self.rows.widths().get(group) == Some(self.rows.columns().len() as u64)
    }

    fn mark_key(&self, group: usize, Tally { located, .. }: &Tally) -> [usize; 3] {
        [self.vote.key(group), located.contest, located.ballot]
    }

    /// Remembers a group that was read, with its tally and mark if it was counted.
    pub(super) fn insert(
        &mut self,
        group: usize,
        outcome: GroupOutcome,
        vote: Option<(usize, Mark)>,
        tallies: &[Tally],
    ) {
        if self.is_regular(group) {
            self.places.insert(self.place.key(group), (outcome, vote.as_ref().map(|(tally, _)| *tally)));
            if let Some((tally, mark)) = vote {
                self.marks.insert(self.mark_key(group, &tallies[tally]), mark);
            }
        }
    }

    /// Returns what [`insert`](Self::insert) would be given for a group, if that is known.
    #[inline]
    pub(super) fn get(&self, group: usize, tallies: &[Tally]) -> Option<(GroupOutcome, Option<(usize, &Mark)>)> {
        if !self.is_regular(group) {
            return None;
        }
        let &(outcome, tally) = self.places.get(&self.place.key(group))?;
        let Some(tally) = tally else { return Some((outcome, None)) };
        Some((outcome, Some((tally, self.marks.get(&self.mark_key(group, &tallies[tally]))?))))
    }
}
