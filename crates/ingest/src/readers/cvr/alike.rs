//! What was entered of ballots that others are like: once for each place, and once for each way of marking the paper.

use super::ranking::Piled;
use crate::readers::source_rows::Mark;

/// What a ballot says in one contest.
#[derive(Clone)]
pub(super) struct Said {
    /// The contest in the file and in the election, and the ballot paper whose places the mark has.
    pub in_file: usize,
    pub contest: usize,
    pub ballot: usize,
    /// What its station counts.
    pub mark: Mark,
    /// Where it is counted in rounds.
    pub piled: Option<Piled>,
    pub doubts: Doubts,
}

/// Ballots that a warning tells of.
#[derive(Clone, Copy, Default)]
pub(super) struct Doubts {
    /// Those with more marks than the voter is taken to have votes.
    pub overvoted: u64,
    /// Those whose first rank is empty and a later one is not.
    pub skipped: u64,
    /// Those whose marks count although nobody has decided on them.
    pub undecided: u64,
}

impl Doubts {
    pub(super) fn add(&mut self, other: Self) {
        self.overvoted += other.overvoted;
        self.skipped += other.skipped;
        self.undecided += other.undecided;
    }
}

/// Where a row belongs, and how many ballots it stands for.
#[derive(Clone, Copy)]
pub(super) struct Whence {
    pub place: usize,
    pub times: u64,
}

#[derive(Default)]
pub(super) struct Alike {
    /// Of the last ballot, if all of it was counted.
    pub last: Option<Whence>,
    pub said: Vec<Said>,
    places: Vec<Whence>,
    papers: Vec<Box<[Said]>>,
}

impl Alike {
    /// Keeps the last ballot under the numbers of its place and its paper, each a known one or the next. Says how many bytes that takes.
    pub(super) fn remember(&mut self, place: usize, paper: usize) -> Option<usize> {
        put(&mut self.places, place, self.last?);
        put(&mut self.papers, paper, self.said.as_slice().into());
        Some(size_of_val(&self.said[..]))
    }

    pub(super) fn get(&self, place: usize, paper: usize) -> (Whence, &[Said]) {
        (self.places[place], &self.papers[paper])
    }
}

fn put<T>(all: &mut Vec<T>, at: usize, one: T) {
    match all.get_mut(at) {
        Some(known) => *known = one,
        None => all.push(one),
    }
}
