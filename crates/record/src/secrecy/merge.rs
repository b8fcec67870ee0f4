//! Merges the stations whose rows would reveal a vote.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use saylau_tally::count::{ContestCount, Count, Overflow, StationCount};
use saylau_tally::election::{Contest, Election};
use saylau_tally::secrecy::{Merging, Policy, RevealTest};
use saylau_tally::text::Id;

use super::MergedRow;
use crate::error::Error;
use crate::proof::tree::{Regions, group_rows};

/// Stations that are published as one row.
struct Block<'a> {
    rows: Vec<&'a StationCount>,
    count: Count,
}

/// The number of the group that each station belongs to.
type Groups<'a> = BTreeMap<&'a Id, usize>;

impl<'a> Block<'a> {
    fn of(rows: &[&'a StationCount]) -> Result<Self, Overflow> {
        let empty = Count::empty(rows.first().map_or(0, |row| row.count.votes.len()));
        let count = rows.iter().try_fold(empty, |mut sum, row| sum.add(&row.count).map(|()| sum))?;
        Ok(Self { rows: rows.to_vec(), count })
    }

    fn reveals_vote(&self, test: &RevealTest) -> Result<bool, Overflow> {
        test.reveals(self.rows.iter().map(|row| &row.station), &self.count)
    }

    fn absorb(&mut self, other: Self) -> Result<(), Overflow> {
        self.rows.extend(other.rows);
        self.count.add(&other.count)
    }
}

/// Returns the rows to publish of each contest's `counts`, and those of them that `policy` has merged.
///
/// # Errors
///
/// Returns an error if a sum overflows.
pub fn rows_to_publish<'a>(
    election: &Election,
    counts: impl IntoIterator<Item = Cow<'a, ContestCount>>,
    policy: &Policy,
) -> Result<(Vec<Cow<'a, ContestCount>>, Vec<MergedRow>), Error> {
    let (mut rows, mut all) = (Vec::new(), Vec::new());
    for (index, (contest, count)) in election.contests.iter().zip(counts).enumerate() {
        let merging = policy.merging.get(index).copied().unwrap_or(Merging::Off);
        let min_ballots = policy.min_ballots.get(index).copied().unwrap_or(0);
        let (count, merged) = merge(contest, &count, (merging, min_ballots), policy)
            .map_err(|_| Error::Overflow { contest: contest.id.to_string() })?
            .map_or((count, Vec::new()), |(count, merged)| (Cow::Owned(count), merged));
        rows.push(count);
        all.extend(merged);
    }
    Ok((rows, all))
}

/// Merges rows that would reveal a vote with adjacent rows in the same constituency and region. Returns `None` if no row
/// needs to be merged.
///
/// Each such row absorbs the following rows until it no longer reveals a vote, and any remainder at the end joins the
/// preceding row. If a whole region still reveals a vote, it is left as a single row, unless `merging` allows pooling
/// regions. The stations that `policy` keeps together start out as one row.
///
/// # Errors
///
/// Returns an error if a sum overflows.
pub fn merge(
    contest: &Contest,
    count: &ContestCount,
    (merging, min_ballots): (Merging, u64),
    policy: &Policy,
) -> Result<Option<(ContestCount, Vec<MergedRow>)>, Overflow> {
    if merging == Merging::Off {
        return Ok(None);
    }
    let mut kept: BTreeMap<&Id, Vec<&Vec<Id>>> = BTreeMap::new();
    for group in policy.kept.iter().filter(|group| group.contest == contest.id) {
        kept.entry(&group.constituency).or_default().push(&group.stations);
    }
    if kept.is_empty() && policy.together.is_empty() && !has_revealing_row(contest, count, min_ballots, policy)? {
        return Ok(None);
    }
    let mut names: BTreeSet<(&Id, String)> =
        count.stations.iter().map(|row| (&row.constituency, row.station.to_string())).collect();
    let (mut stations, mut merged) = (Vec::new(), Vec::new());
    for (constituency, mut regions) in group_rows(count) {
        let test = RevealTest::new(contest, constituency, min_ballots, policy);
        let kept = kept.remove(constituency).unwrap_or_default();
        if merging == Merging::AcrossRegions {
            pool_regions(&mut regions, &number_groups(kept.iter().copied()), &test)?;
        }
        let groups = number_groups(kept.into_iter().chain(&policy.together));
        let mut blocks = Vec::new();
        for (region, rows) in regions {
            let region_blocks =
                merge_runs(initial_blocks(rows, &groups)?, |block| block.reveals_vote(&test), Block::absorb)?;
            blocks.extend(region_blocks.into_iter().map(|block| (region, block)));
        }
        for (region, block) in blocks {
            if let [only] = block.rows.as_slice() {
                stations.push(StationCount { region: region.cloned(), ..(*only).clone() });
                continue;
            }
            let mut ids: Vec<Id> = block.rows.iter().map(|row| row.station.clone()).collect();
            ids.sort();
            let row = unique_row_name(constituency, &ids, &mut names);
            let partial = block.count.accounts.iter().filter(|(_, figure)| figure.stations < block.count.stations);
            merged.push(MergedRow {
                contest: contest.id.clone(),
                constituency: constituency.clone(),
                region: region.cloned(),
                row: row.clone(),
                stations: ids,
                accounts: partial.map(|(account, figure)| (*account, *figure)).collect(),
            });
            let (region, constituency) = (region.cloned(), constituency.clone());
            stations.push(StationCount { station: row, region, constituency, count: block.count });
        }
    }
    stations.sort_by(|a, b| (&a.constituency, &a.station).cmp(&(&b.constituency, &b.station)));
    merged.sort_by_cached_key(|row| (contest.constituencies.position(row.constituency.as_str()), row.row.clone()));
    Ok((!merged.is_empty()).then(|| (ContestCount { contest: contest.id.clone(), stations }, merged)))
}

fn has_revealing_row(
    contest: &Contest,
    count: &ContestCount,
    min_ballots: u64,
    policy: &Policy,
) -> Result<bool, Overflow> {
    for rows in count.stations.chunk_by(|left, right| left.constituency == right.constituency) {
        let test = RevealTest::new(contest, &rows[0].constituency, min_ballots, policy);
        for row in rows {
            if test.reveals([&row.station], &row.count)? {
                return Ok(true);
            }
        }
    }
    Ok(false)
}

/// Numbers `groups`. A station that is in several belongs to the first.
fn number_groups<'a>(groups: impl Iterator<Item = &'a Vec<Id>>) -> Groups<'a> {
    let mut numbers = Groups::new();
    for (number, group) in groups.enumerate() {
        for station in group {
            numbers.entry(station).or_insert(number);
        }
    }
    numbers
}

/// Moves the rows of each region whose total would reveal a vote, or that shares one of the `kept` groups with another
/// region, to the group without a region. Those of the smallest other regions follow until that group's total reveals
/// none.
fn pool_regions(regions: &mut Regions, kept: &Groups, test: &RevealTest) -> Result<(), Overflow> {
    // No grouping can hide what the constituency's own total reveals.
    if Block::of(&regions.values().flatten().copied().collect::<Vec<_>>())?.reveals_vote(test)? {
        return Ok(());
    }
    let mut regions_of_group: BTreeMap<usize, BTreeSet<_>> = BTreeMap::new();
    for (region, rows) in &*regions {
        for group in rows.iter().filter_map(|row| kept.get(&row.station)) {
            regions_of_group.entry(*group).or_default().insert(*region);
        }
    }
    let joined: BTreeSet<_> = regions_of_group.into_values().filter(|regions| regions.len() > 1).flatten().collect();
    let mut order = Vec::new();
    for (region, rows) in &*regions {
        let total = Block::of(rows)?;
        let is_safe = region.is_some() && !joined.contains(region) && !total.reveals_vote(test)?;
        order.push((is_safe, total.count.votes_cast()?, *region));
    }
    order.sort();
    let mut pool = Vec::new();
    for (is_safe, _, region) in order {
        if is_safe && !Block::of(&pool)?.reveals_vote(test)? {
            break;
        }
        pool.extend(regions.remove(&region).unwrap_or_default());
    }
    pool.sort_by_key(|row| &row.station);
    regions.insert(None, pool);
    Ok(())
}

/// Creates one block for each of the `groups` and one for each remaining row.
fn initial_blocks<'a>(rows: Vec<&'a StationCount>, groups: &Groups) -> Result<Vec<Block<'a>>, Overflow> {
    let mut blocks: Vec<Block> = Vec::new();
    let mut group_blocks: BTreeMap<usize, usize> = BTreeMap::new();
    for row in rows {
        let group = groups.get(&row.station).copied();
        let block = Block { rows: vec![row], count: row.count.clone() };
        let index = group.map_or(blocks.len(), |group| *group_blocks.entry(group).or_insert(blocks.len()));
        match blocks.get_mut(index) {
            Some(first) => first.absorb(block)?,
            None => blocks.push(block),
        }
    }
    Ok(blocks)
}

/// Lets each of the `units` that `reveals` a vote `absorb` the following ones until it reveals none. What is left at the
/// end joins the unit before it.
///
/// # Errors
///
/// Returns an error if a sum overflows.
pub fn merge_runs<T>(
    units: Vec<T>,
    reveals: impl Fn(&T) -> Result<bool, Overflow>,
    absorb: impl Fn(&mut T, T) -> Result<(), Overflow>,
) -> Result<Vec<T>, Overflow> {
    let mut runs: Vec<T> = Vec::new();
    let mut last_reveals_vote = false;
    for next in units {
        match runs.last_mut() {
            Some(last) if last_reveals_vote => absorb(last, next)?,
            _ => runs.push(next),
        }
        last_reveals_vote = runs.last().map_or(Ok(false), &reveals)?;
    }
    while last_reveals_vote
        && runs.len() > 1
        && let Some(small) = runs.pop()
        && let Some(last) = runs.last_mut()
    {
        absorb(last, small)?;
        last_reveals_vote = reveals(last)?;
    }
    Ok(runs)
}

/// Joins the identifiers with `+`, repeating the separator until the name is unique in the constituency.
fn unique_row_name<'a>(constituency: &'a Id, ids: &[Id], taken: &mut BTreeSet<(&'a Id, String)>) -> Id {
    let mut separator = "+".to_owned();
    loop {
        let joined = ids.iter().map(Id::as_str).collect::<Vec<_>>().join(&separator);
        if let Ok(id) = Id::new(joined.clone())
            && taken.insert((constituency, joined))
        {
            return id;
        }
        separator.push('+');
    }
}
