//! Compares the figures of two readings of the same files.

use saylau_draft::amend::Plan;
use saylau_guess::count::totals::expected_votes;
use saylau_guess::propose::totals::TableReading;
use saylau_tally::count::{Account, Count};

/// The votes and the invalid ballots of each ballot paper, in an order that no name affects.
pub(super) struct Figures(pub Vec<(Vec<u64>, u64)>);

/// How one reading agrees with another.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Agreement {
    Same,
    /// The other has the votes of each of its ballot papers, and no longer paper.
    Within,
    Different,
}

impl Figures {
    /// The figures of a plan; none if it has no count.
    pub(super) fn of_plan(plan: &Plan) -> Self {
        let sums = plan.count.iter().flat_map(|loaded| &loaded.counts).filter_map(|count| count.sums().ok());
        let paper = |sum: Count| {
            let mut votes: Vec<u64> = sum.votes.iter().copied().filter(|votes| *votes > 0).collect();
            votes.sort_unstable();
            (votes, sum.account(Account::Invalid).unwrap_or(0))
        };
        let mut all: Vec<_> = sums.flat_map(|sums| sums.constituencies.into_values()).map(paper).collect();
        all.sort();
        Self(all)
    }

    /// The votes of `tables` before they are counted, `together` or each by itself.
    pub(super) fn of_tables(tables: &[TableReading], together: bool) -> Self {
        Self(expected_votes(tables, together).into_iter().map(|votes| (votes, 0)).collect())
    }

    pub(super) fn compare(&self, other: &Self) -> Agreement {
        let longest = |figures: &Self| figures.0.iter().map(|(votes, _)| votes.len()).max();
        let has = |votes: &Vec<u64>| other.0.iter().any(|(own, _)| own == votes);
        if self.0 == other.0 {
            Agreement::Same
        } else if longest(self) == longest(other) && self.0.iter().all(|(votes, _)| has(votes)) {
            Agreement::Within
        } else {
            Agreement::Different
        }
    }
}

/// Whether two plans have the same figures.
pub(super) fn agree(one: &Plan, other: &Plan) -> bool {
    Figures::of_plan(one).compare(&Figures::of_plan(other)) == Agreement::Same
}
