//! Comparisons whose size does not grow with the ballot paper. Each singles out at most two options, and gives all other lines of a class
//! one weight.

use super::citation::Citation;
use crate::comparisons::{Change, Decisive};

/// What a line counts as in a comparison that does not single it out.
#[derive(Clone, Copy)]
enum Class {
    Admitted,
    Other,
    Invalid,
}

/// A [`Decisive`] without a weight for every line.
#[derive(Debug)]
pub(super) struct Weighed<'a> {
    pub(super) change: Change,
    pub(super) citation: &'a Citation,
    /// The weights of admitted lists, of other options, and of ballots without a valid vote.
    pub(super) classes: [i128; 3],
    /// Different options, each with what it weighs beyond its class.
    pub(super) options: Vec<(usize, i128)>,
    pub(super) constant: i128,
}

impl Weighed<'_> {
    /// The same with a further weight on every admitted list.
    pub(super) fn with_admitted(mut self, weight: i128) -> Option<Self> {
        let admitted = &mut self.classes[Class::Admitted as usize];
        *admitted = admitted.checked_add(weight)?;
        Some(self)
    }

    fn with(&self, weights: Vec<i128>) -> Decisive {
        Decisive { change: self.change.clone(), citation: self.citation.clone(), weights, constant: self.constant }
    }
}

/// The ballots that comparisons weigh.
pub(super) struct Lines {
    /// One number for each line of the ballot paper, and the ballots without a valid vote.
    pub(super) counts: Vec<u64>,
    classes: Vec<Class>,
    /// How many lines and ballots each class has.
    sums: [(usize, u64); 3],
}

impl Lines {
    pub(super) fn new(votes: &[u64], invalid: u64, admitted: &[usize]) -> Option<Self> {
        let (counts, mut classes) = ([votes, &[invalid]].concat(), vec![Class::Other; votes.len()]);
        for list in admitted {
            classes[*list] = Class::Admitted;
        }
        classes.push(Class::Invalid);
        let mut sums = [(0, 0_u64); 3];
        for (class, count) in classes.iter().zip(&counts) {
            let (lines, ballots) = &mut sums[*class as usize];
            (*lines, *ballots) = (*lines + 1, ballots.checked_add(*count)?);
        }
        Some(Self { counts, classes, sums })
    }

    /// A comparison with a weight for each of the `counts`.
    pub(super) fn in_full(&self, comparison: &Weighed) -> Option<Decisive> {
        let mut weights: Vec<i128> = self.classes.iter().map(|class| comparison.classes[*class as usize]).collect();
        for (option, weight) in &comparison.options {
            weights[*option] = weights[*option].checked_add(*weight)?;
        }
        Some(comparison.with(weights))
    }

    /// A comparison and its counts, with the lines of each class taken as one. It holds by as much as the full one, and as many ballots
    /// break it.
    pub(super) fn in_short(&self, comparison: &Weighed) -> Option<(Decisive, Vec<u64>)> {
        let (mut rest, length) = (self.sums, comparison.options.len() + self.sums.len());
        let (mut weights, mut counts) = (Vec::with_capacity(length), Vec::with_capacity(length));
        for (option, weight) in &comparison.options {
            let (class, votes) = (self.classes[*option] as usize, self.counts[*option]);
            rest[class] = (rest[class].0 - 1, rest[class].1 - votes);
            weights.push(comparison.classes[class].checked_add(*weight)?);
            counts.push(votes);
        }
        // No ballot can be marked for a class without a line.
        for ((_, ballots), weight) in rest.into_iter().zip(comparison.classes).filter(|((lines, _), _)| *lines > 0) {
            weights.push(weight);
            counts.push(ballots);
        }
        Some((comparison.with(weights), counts))
    }
}
