//! Nationwide vote totals, for thresholds that are measured nationally.

use std::borrow::Cow;
use std::collections::BTreeMap;

use super::Error;
use super::constituency_count::ConstituencyCount;
use crate::count::{ContestSums, Count};
use crate::election::Contest;
use crate::rules::ListSettings;

/// The sums of a contest over all its constituencies.
pub(super) struct NationalTotals<'a> {
    /// The votes of each list, by [`list_key`](crate::election::BallotOption::list_key).
    votes: BTreeMap<&'a str, u64>,
    /// The national accounts, with all votes merged into one figure.
    count: Count,
}

impl<'a> NationalTotals<'a> {
    pub(super) fn new(contest: &'a Contest, sums: &'a ContestSums, settings: &'a ListSettings) -> Result<Self, Error> {
        let mut nation = Self { votes: BTreeMap::new(), count: Count::empty(1) };
        for constituency in &contest.constituencies {
            let tally = ConstituencyCount::new(contest, constituency, sums, settings)?;
            let count = Count { votes: vec![tally.votes_cast()?], ..tally.count.clone().into_owned() };
            nation.count.add(&count).map_err(|_| tally.overflow_error())?;
            // This cannot overflow, because a list's votes are at most the total, which was checked above.
            for list in tally.contenders() {
                *nation.votes.entry(constituency.options[list].list_key()).or_default() += tally.votes_for(list);
            }
        }
        Ok(nation)
    }

    /// Returns the national votes of each option on a constituency's ballot paper.
    pub(super) fn votes_for_options(&self, tally: &ConstituencyCount) -> Vec<u64> {
        let options = tally.constituency.options.iter();
        options.map(|list| self.votes.get(list.list_key()).copied().unwrap_or_default()).collect()
    }

    /// Returns a count that is only suitable for computing the national base. Its votes do not correspond to its
    /// options.
    pub(super) fn base_count<'b>(&'b self, tally: &ConstituencyCount<'b>) -> ConstituencyCount<'b> {
        ConstituencyCount { count: Cow::Borrowed(&self.count), ..*tally }
    }
}
