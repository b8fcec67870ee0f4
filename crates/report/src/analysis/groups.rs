//! Adds up the stations of one ballot paper by their groups, and merges the groups that would reveal a vote.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use rustc_hash::FxHashMap;
use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_ingest::{GroupCount, Groups};
use saylau_record::secrecy::MergedRow;
use saylau_record::secrecy::merge::merge;
use saylau_sources::natural::natural;
use saylau_tally::count::{ContestCount, Count, Figure, Overflow, StationCount};
use saylau_tally::election::Contest;
use saylau_tally::secrecy::{Merging, Policy};
use saylau_tally::text::Id;

/// A station with its groups, if its file has the column, and the name of its place otherwise.
pub(super) struct Station<'a> {
    pub row: &'a StationCount,
    pub groups: Option<&'a Arc<Groups>>,
    pub place: &'a str,
    /// The number of ballots, if the figures are sums of weights.
    pub weighted: Option<u64>,
}

impl<'a> Station<'a> {
    /// Returns the station's group, or `None` if it has several.
    fn group(&self) -> Option<&'a str> {
        match self.groups.map(|groups| &**groups) {
            None => Some(self.place),
            Some(Groups::One(name)) => Some(name),
            Some(Groups::Several(_)) => None,
        }
    }

    pub(super) fn is_divided(&self) -> bool {
        self.group().is_none()
    }
}

/// Adds up `stations` by group. Names that differ only in their capitals are one group.
///
/// # Errors
///
/// Returns an error if a sum overflows, or a station of several groups no longer has the votes that were read.
pub(super) fn add_up(stations: &[Station]) -> Result<Vec<GroupCount>, Message> {
    let (mut sums, mut by_name, mut by_key) = (Vec::<GroupCount>::new(), FxHashMap::default(), FxHashMap::default());
    let mut add = |name, count: &Count, weighted: Option<u64>| {
        let index = *by_name.entry(name).or_insert_with(|| *by_key.entry(key(name)).or_insert(sums.len()));
        if index == sums.len() {
            sums.push(GroupCount { name: name.to_owned(), count: Count::empty(count.votes.len()), weighted: None });
        }
        let sum = &mut sums[index];
        sum.weighted = weighted.map(|ballots| ballots.saturating_add(sum.weighted.unwrap_or(0))).or(sum.weighted);
        sum.count.add(count).map_err(|overflow| overflow.to_message())
    };
    for station in stations {
        if let Some(Groups::Several(parts)) = station.groups.map(|groups| &**groups) {
            let counts = divide(&station.row.count, parts);
            let counts = counts.ok_or_else(|| msg!("group-station-changed", station = station.row.station))?;
            for (part, count) in parts.iter().zip(counts) {
                add(part.name.as_str(), &count, part.weighted)?;
            }
        } else {
            add(station.group().unwrap_or_default(), &station.row.count, station.weighted)?;
        }
    }
    Ok(sums)
}

pub(super) fn key(name: &str) -> String {
    name.to_lowercase()
}

/// Returns the count of each part, with the accounts that add up to those of the `whole`. Returns `None` if the votes do
/// not.
fn divide<'a>(whole: &Count, parts: &'a [GroupCount]) -> Option<Vec<Cow<'a, Count>>> {
    let sum = |figure: &dyn Fn(&Count) -> u64| parts.iter().map(|part| u128::from(figure(&part.count))).sum::<u128>();
    let votes = |count: &Count, option: usize| count.votes.get(option).copied().unwrap_or(0);
    let options = 0..whole.votes.len();
    if options.clone().any(|option| sum(&|count| votes(count, option)) != u128::from(whole.votes[option])) {
        return None;
    }
    let adds_up = |(account, figure): &(&_, &Figure)| {
        sum(&|count| count.account(**account).unwrap_or(0)) == u128::from(figure.sum)
    };
    let accounts: Vec<_> = whole.accounts.iter().filter(adds_up).map(|(account, _)| *account).collect();
    let count = |GroupCount { count, .. }: &'a GroupCount| {
        if count.votes.len() == options.len() && count.accounts.iter().map(|(account, _)| account).eq(&accounts) {
            return Cow::Borrowed(count);
        }
        let accounts = accounts.iter().map(|account| (*account, count.account(*account).unwrap_or(0)));
        Cow::Owned(Count::of_station(options.clone().map(|option| votes(count, option)).collect(), accounts))
    };
    Some(parts.iter().map(count).collect())
}

/// Merges the `groups` of a constituency as small stations are merged. Groups whose `stations` share one of the `merged`
/// rows stay together too, because their sums would undo that row.
pub(super) fn merge_small(
    mut groups: Vec<GroupCount>,
    (contest, stations): (&Contest, &[Station]),
    merged: &[&MergedRow],
    min_ballots: u64,
) -> Result<Vec<GroupCount>, Overflow> {
    let Some(constituency) = stations.first().map(|station| &station.row.constituency) else { return Ok(groups) };
    groups.sort_by(|left, right| natural(&left.name, &right.name));
    // A name may be empty, so each group goes by its position, written to sort in order.
    let ids: Vec<Id> = (0..groups.len()).filter_map(|index| Id::new(format!("{index:020}")).ok()).collect();
    let mut policy = Policy { together: linked(&groups, &ids, stations, merged), ..Policy::default() };
    let mut rows = Vec::new();
    for (id, group) in ids.iter().zip(&groups) {
        if let Some(ballots) = group.weighted {
            policy.weighted.insert(&contest.id, constituency, id, ballots);
        }
        let (station, constituency) = (id.clone(), constituency.clone());
        rows.push(StationCount { station, region: None, constituency, count: group.count.clone() });
    }
    let count = ContestCount { contest: contest.id.clone(), stations: rows };
    let Some((count, joined)) = merge(contest, &count, (Merging::WithinRegions, min_ballots), &policy)? else {
        return Ok(groups);
    };
    let members: BTreeMap<&Id, &[Id]> = joined.iter().map(|row| (&row.row, &row.stations[..])).collect();
    let group = |StationCount { station, count, .. }| {
        let members = members.get(&station).copied().unwrap_or(std::slice::from_ref(&station));
        let names = members.iter().filter_map(|id| Some(groups[ids.binary_search(id).ok()?].name.as_str()));
        GroupCount { name: names.collect::<Vec<_>>().join("+"), count, weighted: None }
    };
    Ok(count.stations.into_iter().map(group).collect())
}

/// Returns the sets of groups that `merged` rows connect. A row with a divided station connects none.
fn linked(groups: &[GroupCount], ids: &[Id], stations: &[Station], merged: &[&MergedRow]) -> Vec<Vec<Id>> {
    let id_of: BTreeMap<String, &Id> = groups.iter().map(|group| key(&group.name)).zip(ids).collect();
    let group_of = |station: &Id| {
        let index = stations.binary_search_by_key(&station, |station| &station.row.station).ok()?;
        id_of.get(&key(stations[index].group()?)).copied()
    };
    let mut sets: Vec<BTreeSet<&Id>> = Vec::new();
    for row in merged {
        let Some(mut set) = row.stations.iter().map(group_of).collect::<Option<BTreeSet<_>>>() else { continue };
        if set.len() > 1 {
            let overlapping: Vec<_> = sets.extract_if(.., |other| !other.is_disjoint(&set)).collect();
            set.extend(overlapping.into_iter().flatten());
            sets.push(set);
        }
    }
    sets.into_iter().map(|set| set.into_iter().cloned().collect()).collect()
}
