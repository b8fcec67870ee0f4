//! Sparse comparisons, whose size does not depend on the length of the ballot paper. Each weights at most two options
//! individually, and all other lines by class.

use crate::citation::Citation;
use crate::comparisons::{Change, Decisive};

/// The class that determines the default weight of a line.
#[derive(Clone, Copy)]
enum Class {
    Admitted,
    Other,
    Invalid,
}

/// A sparse form of [`Decisive`].
#[derive(Debug)]
pub(super) struct SparseComparison<'a> {
    pub(super) change: Change,
    pub(super) citation: &'a Citation,
    /// The weights of admitted lists, of other options, and of ballots without a valid vote.
    pub(super) classes: [i128; 3],
    /// Distinct options, each with a weight that is added to the weight of its class.
    pub(super) options: Vec<(usize, i128)>,
    pub(super) constant: i128,
}

impl SparseComparison<'_> {
    /// Adds `weight` to every admitted list. Returns `None` on overflow.
    pub(super) fn add_admitted_weight(mut self, weight: i128) -> Option<Self> {
        let admitted = &mut self.classes[Class::Admitted as usize];
        *admitted = admitted.checked_add(weight)?;
        Some(self)
    }

    fn to_decisive(&self, weights: Vec<i128>) -> Decisive {
        Decisive { change: self.change.clone(), citation: self.citation.clone(), weights, constant: self.constant }
    }
}

/// The ballot counts that comparisons are evaluated on.
pub(super) struct LineCounts {
    /// The votes for each line of the ballot paper, followed by the ballots without a valid vote.
    pub(super) counts: Vec<u64>,
    classes: Vec<Class>,
    /// The number of lines and ballots in each class.
    sums: [(usize, u64); 3],
}

impl LineCounts {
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

    /// Expands a comparison so that it has a weight for each element of `counts`.
    pub(super) fn expand(&self, comparison: &SparseComparison) -> Option<Decisive> {
        let mut weights: Vec<i128> = self.classes.iter().map(|class| comparison.classes[*class as usize]).collect();
        for (option, weight) in &comparison.options {
            weights[*option] = weights[*option].checked_add(*weight)?;
        }
        Some(comparison.to_decisive(weights))
    }

    /// Returns a comparison and its counts with the lines of each class merged. It has the same slack and margin as the
    /// expanded form.
    pub(super) fn collapse(&self, comparison: &SparseComparison) -> Option<(Decisive, Vec<u64>)> {
        let (mut rest, length) = (self.sums, comparison.options.len() + self.sums.len());
        let (mut weights, mut counts) = (Vec::with_capacity(length), Vec::with_capacity(length));
        for (option, weight) in &comparison.options {
            let (class, votes) = (self.classes[*option] as usize, self.counts[*option]);
            rest[class] = (rest[class].0 - 1, rest[class].1 - votes);
            weights.push(comparison.classes[class].checked_add(*weight)?);
            counts.push(votes);
        }
        // A ballot cannot be moved to a class that has no lines.
        for ((_, ballots), weight) in rest.into_iter().zip(comparison.classes).filter(|((lines, _), _)| *lines > 0) {
            weights.push(weight);
            counts.push(ballots);
        }
        Some((comparison.to_decisive(weights), counts))
    }
}
