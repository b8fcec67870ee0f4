//! Caches counted ballots, once per place and once per pattern of marks, so that identical ballots are quick to add.

use std::ops::Range;

use super::ranking::RankingRef;
use crate::count::readers::source_rows::Mark;

/// A ballot's interpreted vote in one contest.
#[derive(Clone)]
pub(super) struct ContestVote {
    /// The contest's index in the file and in the election, and the ballot paper that `mark` refers to.
    pub in_file: usize,
    pub contest: usize,
    pub ballot: usize,
    /// The mark as counted at the station. For a ranking, this is the first preference.
    pub mark: Mark,
    /// The ranking, if the contest is counted in rounds.
    pub ranking_ref: Option<RankingRef>,
    pub warnings: WarningCounts,
}

/// Counts of the ballots that trigger a warning.
#[derive(Clone, Copy, Default)]
pub(super) struct WarningCounts {
    /// Ballots with more marks than the voter is assumed to have votes.
    pub overvoted: u64,
    /// Ballots with an empty first rank and a later rank filled.
    pub skipped: u64,
    /// Ballots whose marks count although they have not been adjudicated.
    pub undecided: u64,
}

impl WarningCounts {
    pub(super) fn add(&mut self, other: Self, rows: u64) {
        self.overvoted += rows * other.overvoted;
        self.skipped += rows * other.skipped;
        self.undecided += rows * other.undecided;
    }
}

/// A row's place index, and the number of ballots it represents.
#[derive(Clone, Copy)]
pub(super) struct BallotOrigin {
    pub place: usize,
    pub weight: u64,
}

/// A cache of counted ballots, by place and by pattern of marks.
#[derive(Default)]
pub(super) struct BallotCache {
    /// The origin of the last ballot, if it was counted in full.
    pub last: Option<BallotOrigin>,
    pub last_votes: Vec<ContestVote>,
    places: Vec<BallotOrigin>,
    /// The range in `votes` of each mark pattern. The votes are stored contiguously for cache locality.
    papers: Vec<Range<usize>>,
    votes: Vec<ContestVote>,
}

impl BallotCache {
    /// Caches the last ballot under a place index and a mark-pattern index. Each index must be either in use or the
    /// next free one. Returns the number of bytes used, or `None` if the ballot cannot be cached.
    pub(super) fn remember(&mut self, place: usize, paper: usize) -> Option<usize> {
        set_or_push(&mut self.places, place, self.last?);
        if let Some(known) = self.papers.get(paper).filter(|known| known.len() == self.last_votes.len()) {
            self.votes[known.clone()].clone_from_slice(&self.last_votes);
        } else {
            set_or_push(&mut self.papers, paper, self.votes.len()..self.votes.len() + self.last_votes.len());
            self.votes.extend_from_slice(&self.last_votes);
        }
        Some(size_of_val(&self.last_votes[..]))
    }

    pub(super) fn get(&self, place: usize, paper: usize) -> (BallotOrigin, &[ContestVote]) {
        (self.places[place], &self.votes[self.papers[paper].clone()])
    }
}

fn set_or_push<T>(items: &mut Vec<T>, index: usize, value: T) {
    match items.get_mut(index) {
        Some(slot) => *slot = value,
        None => items.push(value),
    }
}
