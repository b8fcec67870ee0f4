//! Protects ballot secrecy by merging stations whose rows would reveal a vote (docs/development/record.md, "Small
//! stations").

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use saylau_tally::correction::Correction;
use saylau_tally::count::{Account, ContestCount, Count, Figure, Overflow, StationCount};
use saylau_tally::election::Contest;
use saylau_tally::finding::{Finding, Source};
use saylau_tally::mapping::{Layout, Mapping};
use saylau_tally::outcome::Value;
use saylau_tally::secrecy::told;
use saylau_tally::text::Id;

use crate::record::Record;

/// The measures that protect ballot secrecy at small stations.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Secrecy {
    /// The rows that combine several stations.
    pub merged: Vec<MergedRow>,
    /// For each contest, the fewest ballots that a non-empty row needs to keep votes secret. 0 disables the check.
    pub min_ballots: Vec<u64>,
}

/// A row of `results.csv` that combines several stations.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct MergedRow {
    /// The contest.
    pub contest: Id,
    /// The constituency of the stations.
    pub constituency: Id,
    /// The region of the stations, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub region: Option<Id>,
    /// The value of the `station` column.
    pub row: Id,
    /// The stations, sorted. There are at least two.
    pub stations: Vec<Id>,
    /// The accounts that only some of the stations reported.
    pub accounts: BTreeMap<Account, Figure>,
}

impl Record {
    /// Returns the first correction that would reveal a figure of a merged station.
    pub fn correction_of_a_merged_station(&self) -> Option<&Correction> {
        let made = self.corrections.iter().flat_map(|corrections| &corrections.made).map(|made| &made.correction);
        let is_merged = |correction: &&Correction| {
            self.secrecy.merged.iter().any(|row| {
                (&row.contest, &row.constituency) == (&correction.contest, &correction.constituency)
                    && row.stations.contains(&correction.station)
            })
        };
        made.into_iter().find(is_merged)
    }
}

/// Returns the findings for rows that would reveal a vote, each with its station, in row order.
///
/// # Errors
///
/// Returns an error if adding up a row's ballots overflows.
pub fn findings(contest: &Contest, count: &ContestCount, min_ballots: u64) -> Result<Vec<(Id, Finding)>, Overflow> {
    let mut found = Vec::new();
    for row in &count.stations {
        for finding in told(&row.count, &option_ids(contest, &row.constituency), contest.votes_each, min_ballots)? {
            found.push((row.station.clone(), finding));
        }
    }
    Ok(found)
}

fn option_ids<'a>(contest: &'a Contest, constituency: &Id) -> Vec<&'a Id> {
    let options = contest.constituency(constituency).map_or(&[][..], |constituency| &constituency.options);
    options.iter().map(|option| &option.id).collect()
}

/// Stations that are published as one row.
struct Block<'a> {
    rows: Vec<&'a StationCount>,
    count: Count,
}

/// Merges rows that would reveal a vote with adjacent rows in the same constituency and region.
///
/// Each such row absorbs the following rows until it no longer reveals a vote, and any remainder at the end joins the
/// preceding row. If a whole region still reveals a vote, it is left as a single row. The stations in each group of
/// `together` start out as one row.
///
/// # Errors
///
/// Returns an error if a sum overflows.
pub fn merge(
    contest: &Contest,
    count: &ContestCount,
    min_ballots: u64,
    together: &[Vec<Id>],
) -> Result<(ContestCount, Vec<MergedRow>), Overflow> {
    let mut groups: BTreeMap<(&Id, Option<&Id>), Vec<&StationCount>> = BTreeMap::new();
    for row in &count.stations {
        groups.entry((&row.constituency, row.region.as_ref())).or_default().push(row);
    }
    let mut names: BTreeSet<(&Id, String)> =
        count.stations.iter().map(|row| (&row.constituency, row.station.to_string())).collect();
    let (mut stations, mut merged) = (Vec::new(), Vec::new());
    for ((constituency, region), rows) in groups {
        let options = option_ids(contest, constituency);
        let reveals_vote = |count: &Count| Ok(!told(count, &options, contest.votes_each, min_ballots)?.is_empty());
        for block in merge_blocks(initial_blocks(rows, together)?, reveals_vote)? {
            if let [only] = block.rows.as_slice() {
                stations.push((*only).clone());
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
    let position = |id: &Id| contest.constituencies.iter().position(|constituency| constituency.id == *id);
    merged.sort_by(|a, b| (position(&a.constituency), &a.row).cmp(&(position(&b.constituency), &b.row)));
    Ok((ContestCount { contest: contest.id.clone(), stations }, merged))
}

/// Creates one block for each group in `together` and one for each remaining row.
fn initial_blocks<'a>(rows: Vec<&'a StationCount>, together: &[Vec<Id>]) -> Result<Vec<Block<'a>>, Overflow> {
    let mut blocks: Vec<Block> = Vec::new();
    let mut group_blocks: BTreeMap<usize, usize> = BTreeMap::new();
    for row in rows {
        let group = together.iter().position(|group| group.contains(&row.station));
        if let Some(block) = group.and_then(|group| group_blocks.get(&group)).and_then(|index| blocks.get_mut(*index)) {
            block.rows.push(row);
            block.count.add(&row.count)?;
            continue;
        }
        if let Some(group) = group {
            group_blocks.insert(group, blocks.len());
        }
        blocks.push(Block { rows: vec![row], count: row.count.clone() });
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
            Some(last) if last_reveals_vote => {
                last.rows.extend(next.rows);
                last.count.add(&next.count)?;
            }
            _ => blocks.push(next),
        }
        last_reveals_vote = blocks.last().map_or(Ok(false), |last| reveals_vote(&last.count))?;
    }
    while last_reveals_vote && blocks.len() > 1 {
        let Some(small) = blocks.pop() else { break };
        if let Some(last) = blocks.last_mut() {
            last.rows.extend(small.rows);
            last.count.add(&small.count)?;
            last_reveals_vote = reveals_vote(&last.count)?;
        }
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

/// Returns `findings` with the values removed from those about a merged station.
pub fn withhold(findings: &[Finding], merged: &[MergedRow]) -> Vec<Finding> {
    let mut rows: BTreeMap<&Id, Vec<&MergedRow>> = BTreeMap::new();
    for row in merged {
        for station in &row.stations {
            rows.entry(station).or_default().push(row);
        }
    }
    let redact = |finding: &Finding| {
        let rows = finding.station.as_ref().and_then(|station| rows.get(station));
        let is_same_contest =
            |row: &&&MergedRow| finding.contest.as_ref().is_none_or(|contest| *contest == row.contest);
        match rows.and_then(|rows| rows.iter().find(is_same_contest)) {
            Some(row) => Finding {
                values: BTreeMap::from([(WITHHELD.to_owned(), Value::Text(row.row.to_string()))]),
                ..finding.clone()
            },
            None => finding.clone(),
        }
    };
    findings.iter().map(redact).collect()
}

/// The election definition file. It contains no counts, so its digest is safe to publish.
pub const DEFINITION: &str = "election.toml";

/// Clears the digests and sizes of the inputs, which would allow a few hidden numbers to be found by brute force.
pub fn withhold_digests(sources: &mut [Source]) {
    for source in sources.iter_mut().filter(|source| source.path != DEFINITION) {
        source.sha256.clear();
        source.bytes = 0;
    }
}

/// Redacts the text in findings about ballot files. Text on a ballot could identify a bought vote, so it is never
/// published with its station and line.
pub fn silence(findings: &[Finding], sources: &[Source], mappings: &[Mapping]) -> Vec<Finding> {
    let is_ballot_mapping = |number: &u64| {
        let mapping = usize::try_from(*number).ok().and_then(|number| mappings.get(number));
        mapping.is_some_and(|mapping| matches!(mapping.layout, Layout::Choice | Layout::Marks | Layout::Cvr))
    };
    let ballot_files = sources.iter().filter(|source| source.mappings.iter().any(is_ballot_mapping));
    let ballot_files: BTreeSet<&str> = ballot_files.map(|source| source.path.as_str()).collect();
    let redact = |finding: &Finding| {
        let mut finding = finding.clone();
        if finding.place.as_ref().is_some_and(|place| ballot_files.contains(place.file.as_str())) {
            for value in finding.values.values_mut() {
                if matches!(value, Value::Text(_)) {
                    *value = Value::Text("…".to_owned());
                }
            }
        }
        finding
    };
    findings.iter().map(redact).collect()
}

/// The key of the only value in a redacted finding: the name of the station's merged row.
pub const WITHHELD: &str = "merged_row";
