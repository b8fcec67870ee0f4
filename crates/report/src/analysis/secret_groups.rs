//! Merges the groups of one ballot paper that would reveal a vote, by themselves or beside the rows of its result.
//!
//! Take the rows and the groups as the nodes of a graph, with a *link* for the ballots that a row has in a group. The
//! sum of any rows less that of any groups leaves just the links that lead from these nodes to the others. So two nodes
//! are *tied* if the ballots of the links between them reveal no vote: no subtraction can part them and reveal one. Nodes
//! that are tied count as one. The groups of a row that are still not tied in the end have to be merged.

use std::collections::BTreeMap;

use rustc_hash::FxHashMap;
use saylau_ingest::GroupCount;
use saylau_record::secrecy::MergedRow;
use saylau_record::secrecy::merge::merge_runs;
use saylau_sources::natural::natural;
use saylau_tally::count::{Account, Count, Overflow};
use saylau_tally::secrecy::{RevealTest, Weights};

use super::groups::{Share, Station};

/// The fewest groups of one ballot that make a column a list of people.
const MIN_PEOPLE: usize = 3;

/// How many groups a column makes, and how many of them have a single ballot.
#[derive(Default)]
pub(super) struct Census {
    groups: usize,
    people: usize,
}

impl Census {
    pub(super) fn add(&mut self, groups: &[GroupCount]) {
        let has_one_ballot = |GroupCount { count, weights, .. }: &&GroupCount| match weights.ballots() {
            0 => count.account(Account::InBoxes).or_else(|| count.votes_cast().ok()) == Some(1),
            ballots => ballots == 1,
        };
        self.groups += groups.len();
        self.people += groups.iter().filter(has_one_ballot).count();
    }

    /// Returns `true` if most groups are one person. Merged in threes, they would still show most votes.
    pub(super) fn lists_people(&self) -> bool {
        self.people >= MIN_PEOPLE && self.people > self.groups / 2
    }
}

/// The stations of a ballot paper, as a result publishes them and as the groups divide them.
pub(super) struct Division<'a> {
    pub stations: &'a [Station<'a>],
    /// The rows of the result that have several of the stations.
    pub merged: &'a [&'a MergedRow],
    /// The shares of the groups, in the order of the stations.
    pub shares: &'a [Share<'a>],
}

/// Returns `groups`, merged until neither they nor their differences from the published rows reveal a vote.
pub(super) fn merge(
    groups: Vec<GroupCount>,
    division: &Division,
    test: &RevealTest,
) -> Result<Vec<GroupCount>, Overflow> {
    let mut sets = division.groups_to_merge(groups.len(), test)?;
    let mut groups: Vec<_> = groups.into_iter().enumerate().collect();
    groups.sort_by(|(_, left), (_, right)| natural(&left.name, &right.name));
    let (mut joined, mut position_of) = (Vec::<GroupCount>::new(), vec![None; groups.len()]);
    for (index, group) in groups {
        let position = *position_of[sets.find(index)].get_or_insert(joined.len());
        match joined.get_mut(position) {
            Some(first) => absorb(first, &group)?,
            None => joined.push(group),
        }
    }
    merge_runs(joined, |group| test.reveals_ballots(&group.count, &group.weights), |group, next| absorb(group, &next))
}

fn absorb(group: &mut GroupCount, other: &GroupCount) -> Result<(), Overflow> {
    group.name.extend(["+", &other.name]);
    group.weights.add(&other.weights);
    group.count.add(&other.count)
}

/// A share with the node of its row. The nodes of the groups are their indices.
type Link<'a> = (usize, &'a Share<'a>);

impl<'a> Division<'a> {
    /// Returns the sets of groups that must be merged so that nothing is revealed by subtraction.
    fn groups_to_merge(&self, groups: usize, test: &RevealTest) -> Result<Sets, Overflow> {
        let (mut to_merge, mut tied) = (Sets::new(groups), Sets::new(groups + self.stations.len()));
        let mut links = Vec::new();
        for (row, shares) in self.divided_rows() {
            // The result has a reason to keep these stations together, so their groups stay together too.
            if shares.iter().all(|share| !self.stations[share.station].is_divided()) {
                for share in &shares {
                    to_merge.join(shares[0].group, share.group);
                    tied.join(shares[0].group, share.group);
                }
            } else {
                links.extend(shares.into_iter().map(|share| (groups + row, share)));
            }
        }
        // One merger often ties the other groups. Doubling their number keeps the rounds few if it does not.
        let mut mergers = 1;
        loop {
            while tie(&links, &mut tied, test)? {}
            let mut left = mergers;
            for row in links.chunk_by(|left, right| left.0 == right.0) {
                let largest = row.iter().map(|(_, share)| share).max_by_key(|share| share.count.votes_cast().ok());
                let Some(largest) = largest else { continue };
                for (_, share) in row {
                    if left > 0 && tied.join(largest.group, share.group) {
                        to_merge.join(largest.group, share.group);
                        left -= 1;
                    }
                }
            }
            if left == mergers {
                return Ok(to_merge);
            }
            mergers = usize::saturating_mul(mergers, 2);
        }
    }

    /// Returns the shares of each published row that has several groups, by the index of its first station.
    fn divided_rows(&self) -> BTreeMap<usize, Vec<&'a Share<'a>>> {
        let index = |id| self.stations.binary_search_by_key(&id, |station| &station.row.station).ok();
        let mut first_of = FxHashMap::default();
        for row in self.merged {
            let stations: Vec<usize> = row.stations.iter().filter_map(index).collect();
            first_of.extend(stations.iter().map(|station| (*station, stations[0])));
        }
        let mut rows = BTreeMap::<_, Vec<&Share>>::new();
        for share in self.shares.iter().filter(|share| has_ballots(&share.count)) {
            let first = first_of.get(&share.station).copied();
            if first.is_some() || self.stations[share.station].is_divided() {
                rows.entry(first.unwrap_or(share.station)).or_default().push(share);
            }
        }
        rows.retain(|_, shares| shares.iter().any(|share| share.group != shares[0].group));
        rows
    }
}

fn has_ballots(count: &Count) -> bool {
    count.votes.iter().any(|votes| *votes > 0) || count.account(Account::Invalid).is_some_and(|invalid| invalid > 0)
}

/// Ties the nodes whose `links` together reveal no vote. Returns `true` if there were any.
fn tie(links: &[Link], tied: &mut Sets, test: &RevealTest) -> Result<bool, Overflow> {
    let (mut sums, mut has_tied) = (FxHashMap::<_, (Count, Weights)>::default(), false);
    for (row, share) in links {
        let (row, group) = (tied.find(*row), tied.find(share.group));
        if row == group {
            continue;
        }
        let empty = || (Count::empty(share.count.votes.len()), Weights::default());
        let (count, weights) = sums.entry((row.min(group), row.max(group))).or_insert_with(empty);
        count.add(&share.count)?;
        share.weights.into_iter().for_each(|own| weights.add(own));
        if !test.reveals_ballots(count, weights)? {
            has_tied |= tied.join(row, group);
        }
    }
    Ok(has_tied)
}

/// Disjoint sets of nodes, as the parent of each.
struct Sets(Vec<usize>);

impl Sets {
    fn new(nodes: usize) -> Self {
        Self((0..nodes).collect())
    }

    /// Returns the least node of the set that has `node`.
    fn find(&mut self, mut node: usize) -> usize {
        while self.0[node] != node {
            self.0[node] = self.0[self.0[node]];
            node = self.0[node];
        }
        node
    }

    /// Joins the sets of two nodes. Returns `false` if they were one already.
    fn join(&mut self, left: usize, right: usize) -> bool {
        let (left, right) = (self.find(left), self.find(right));
        self.0[left.max(right)] = left.min(right);
        left != right
    }
}
