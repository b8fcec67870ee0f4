//! Merges the stations whose rows would reveal a vote.

use std::collections::{BTreeMap, BTreeSet};

use saylau_tally::count::{ContestCount, Count, Overflow, StationCount};
use saylau_tally::election::Contest;
use saylau_tally::secrecy::{Merging, told};
use saylau_tally::sort::CompactSort;
use saylau_tally::text::Id;

use crate::secrecy::{MergedRow, findings, option_ids};
use crate::tree::{Regions, group_rows};

/// Stations that are published as one row.
struct Block<'a> {
    rows: Vec<&'a StationCount>,
    count: Count,
}

impl Block<'_> {
    fn absorb(&mut self, other: Self) -> Result<(), Overflow> {
        self.rows.extend(other.rows);
        self.count.add(&other.count)
    }
}

/// Merges rows that would reveal a vote with adjacent rows in the same constituency and region. Returns `None` if no row
/// needs to be merged.
///
/// Each such row absorbs the following rows until it no longer reveals a vote, and any remainder at the end joins the
/// preceding row. If a whole region still reveals a vote, it is left as a single row, unless `merging` allows pooling
/// regions. The stations in each group of `together` start out as one row.
///
/// # Errors
///
/// Returns an error if a sum overflows.
pub fn merge(
    contest: &Contest,
    count: &ContestCount,
    merging: Merging,
    min_ballots: u64,
    together: &[Vec<Id>],
) -> Result<Option<(ContestCount, Vec<MergedRow>)>, Overflow> {
    if merging == Merging::Off || (together.is_empty() && findings(contest, count, min_ballots)?.is_empty()) {
        return Ok(None);
    }
    let mut names: BTreeSet<(&Id, String)> =
        count.stations.iter().map(|row| (&row.constituency, row.station.to_string())).collect();
    let (mut stations, mut merged) = (Vec::new(), Vec::new());
    for (constituency, mut regions) in group_rows(count) {
        let options = option_ids(contest, constituency);
        let reveals_vote = |count: &Count| Ok(!told(count, &options, contest.votes_each, min_ballots)?.is_empty());
        if merging == Merging::AcrossRegions {
            pool_regions(&mut regions, options.len(), reveals_vote)?;
        }
        let mut blocks = Vec::new();
        for (region, rows) in regions {
            let region_blocks = merge_blocks(initial_blocks(rows, together)?, reveals_vote)?;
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
    stations.compact_sort_by(|a, b| (&a.constituency, &a.station).cmp(&(&b.constituency, &b.station)));
    merged.sort_by_cached_key(|row| (contest.constituencies.position(row.constituency.as_str()), row.row.clone()));
    Ok((!merged.is_empty()).then(|| (ContestCount { contest: contest.id.clone(), stations }, merged)))
}

/// Moves the rows of each region whose total would reveal a vote to the group without a region, followed by those of the
/// smallest other regions until that group's total reveals none.
fn pool_regions(
    regions: &mut Regions,
    options: usize,
    reveals_vote: impl Fn(&Count) -> Result<bool, Overflow>,
) -> Result<(), Overflow> {
    let sum = |rows: &[&StationCount]| {
        rows.iter().try_fold(Count::empty(options), |mut sum, row| sum.add(&row.count).map(|()| sum))
    };
    let (mut whole, mut order) = (Count::empty(options), Vec::new());
    for (region, rows) in &*regions {
        let total = sum(rows)?;
        whole.add(&total)?;
        order.push((region.is_some() && !reveals_vote(&total)?, total.votes_cast()?, *region));
    }
    // No grouping can hide what the constituency's own total reveals.
    if reveals_vote(&whole)? {
        return Ok(());
    }
    order.sort();
    let mut pool = Vec::new();
    for (is_safe, _, region) in order {
        if is_safe && !reveals_vote(&sum(&pool)?)? {
            break;
        }
        pool.extend(regions.remove(&region).unwrap_or_default());
    }
    pool.compact_sort_by_key(|row| &row.station);
    regions.insert(None, pool);
    Ok(())
}

/// Creates one block for each group in `together` and one for each remaining row.
fn initial_blocks<'a>(rows: Vec<&'a StationCount>, together: &[Vec<Id>]) -> Result<Vec<Block<'a>>, Overflow> {
    let mut blocks: Vec<Block> = Vec::new();
    let mut group_blocks: BTreeMap<usize, usize> = BTreeMap::new();
    for row in rows {
        let group = together.iter().position(|group| group.contains(&row.station));
        let block = Block { rows: vec![row], count: row.count.clone() };
        let index = group.map_or(blocks.len(), |group| *group_blocks.entry(group).or_insert(blocks.len()));
        match blocks.get_mut(index) {
            Some(first) => first.absorb(block)?,
            None => blocks.push(block),
        }
    }
    Ok(blocks)
}

fn merge_blocks(
    units: Vec<Block>,
    reveals_vote: impl Fn(&Count) -> Result<bool, Overflow>,
) -> Result<Vec<Block>, Overflow> {
    let mut blocks: Vec<Block> = Vec::new();
    let mut last_reveals_vote = false;
    for next in units {
        match blocks.last_mut() {
            Some(last) if last_reveals_vote => last.absorb(next)?,
            _ => blocks.push(next),
        }
        last_reveals_vote = blocks.last().map_or(Ok(false), |last| reveals_vote(&last.count))?;
    }
    while last_reveals_vote
        && blocks.len() > 1
        && let Some(small) = blocks.pop()
        && let Some(last) = blocks.last_mut()
    {
        last.absorb(small)?;
        last_reveals_vote = reveals_vote(&last.count)?;
    }
    Ok(blocks)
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
