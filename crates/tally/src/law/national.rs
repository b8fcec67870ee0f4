//! The votes of all constituencies together, for a threshold that is measured in the nation.

use std::borrow::Cow;
use std::collections::BTreeMap;

use super::Error;
use super::ballot::Ballot;
use crate::count::{ContestSums, Count};
use crate::election::{BallotOption, Contest};
use crate::rules::ListSettings;

/// The sums of a contest over all its constituencies.
pub(super) struct Nation<'a> {
    /// By [`BallotOption::list_key`].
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

    pub(super) fn votes_of(&self, list: &BallotOption) -> u64 {
        self.votes.get(list.list_key()).copied().unwrap_or_default()
    }

    /// A ballot from which the national base can be taken. Its votes are not those of its options.
    pub(super) fn accounts<'b>(&'b self, ballot: &Ballot<'b>) -> Ballot<'b> {
        Ballot { count: Cow::Borrowed(&self.count), ..*ballot }
    }
}
