//! The votes of all constituencies together, for a threshold that is measured in the nation.

use std::borrow::Cow;
use std::collections::BTreeMap;

use super::Error;
use super::ballot::Ballot;
use crate::count::{ContestSums, Count};
use crate::election::Contest;
use crate::rules::ListSettings;

/// The sums of a contest over all its constituencies.
pub(super) struct Nation<'a> {
    /// By [`list_key`](crate::election::BallotOption::list_key).
    votes: BTreeMap<&'a str, u64>,
    /// The accounts, with all votes as one figure.
    count: Count,
}

impl<'a> Nation<'a> {
    pub(super) fn new(contest: &'a Contest, sums: &'a ContestSums, settings: &'a ListSettings) -> Result<Self, Error> {
        let mut nation = Self { votes: BTreeMap::new(), count: Count::empty(1) };
        for constituency in &contest.constituencies {
            let ballot = Ballot::new(contest, constituency, sums, settings)?;
            let count = Count { votes: vec![ballot.votes_cast()?], ..ballot.count.clone().into_owned() };
            nation.count.add(&count).map_err(|_| ballot.overflow())?;
            // No list has more than all votes, whose sum has not overflowed.
            for list in ballot.contenders() {
                *nation.votes.entry(constituency.options[list].list_key()).or_default() += ballot.votes_of(list);
            }
        }
        Ok(nation)
    }

    /// Returns the national votes of each option on a constituency's ballot paper.
    pub(super) fn votes_on(&self, ballot: &Ballot) -> Vec<u64> {
        let options = ballot.constituency.options.iter();
        options.map(|list| self.votes.get(list.list_key()).copied().unwrap_or_default()).collect()
    }

    /// A ballot from which the national base can be taken. Its votes are not those of its options.
    pub(super) fn accounts<'b>(&'b self, ballot: &Ballot<'b>) -> Ballot<'b> {
        Ballot { count: Cow::Borrowed(&self.count), ..*ballot }
    }
}
