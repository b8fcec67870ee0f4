//! Stations whose rows would tell how somebody voted, and the rows they are merged into (docs/development/record.md, "Small stations").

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

/// How the secrecy of small stations is kept.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Secrecy {
    /// The rows that stand for several stations.
    pub merged: Vec<MergedRow>,
    /// For each contest: a row with ballots, but fewer than this, tells too much; 0 where nobody looks.
    pub min_ballots: Vec<u64>,
}

/// One row of `results.csv` that stands for several stations.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct MergedRow {
    /// The contest.
    pub contest: Id,
    /// The constituency of all of them.
    pub constituency: Id,
    /// The region of all of them, where they have one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub region: Option<Id>,
    /// What stands in the column `station`.
    pub row: Id,
    /// The stations, ordered; at least two.
    pub stations: Vec<Id>,
    /// The accounts that some of them reported and others did not.
    pub accounts: BTreeMap<Account, Figure>,
}

impl Record {
    /// The first correction that tells a figure of a station whose row is merged with others.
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

/// What the rows of a contest tell of how somebody voted, in their order.
pub fn findings(contest: &Contest, count: &ContestCount, min_ballots: u64) -> Result<Vec<(Id, Finding)>, Overflow> {
    let mut found = Vec::new();
    for row in &count.stations {
        for finding in told(&row.count, &options(contest, &row.constituency), contest.votes_each, min_ballots)? {
            found.push((row.station.clone(), finding));
        }
    }
    Ok(found)
}

fn options<'a>(contest: &'a Contest, constituency: &Id) -> Vec<&'a Id> {
    let options = contest.constituency(constituency).map_or(&[][..], |constituency| &constituency.options);
    options.iter().map(|option| &option.id).collect()
}

/// Stations that are published as one row.
struct Block<'a> {
    rows: Vec<&'a StationCount>,
    count: Count,
}

/// Merges the rows that tell how somebody voted with their neighbours of the same constituency and region.
///
/// From the first row on, each that tells too much takes in the next until it does not; what is left at the end goes into the row
/// before it. A region whose rows together tell too much keeps one such row. The stations of each list in `together` are one row from the start.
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
        let options = options(contest, constituency);
        let tells = |count: &Count| Ok(!told(count, &options, contest.votes_each, min_ballots)?.is_empty());
        for block in blocks(units(rows, together)?, tells)? {
            if let [only] = block.rows.as_slice() {
                stations.push((*only).clone());
                continue;
            }
            let mut ids: Vec<Id> = block.rows.iter().map(|row| row.station.clone()).collect();
            ids.sort();
            let row = name(constituency, &ids, &mut names);
            let partly = block.count.accounts.iter().filter(|(_, figure)| figure.stations < block.count.stations);
            merged.push(MergedRow {
                contest: contest.id.clone(),
                constituency: constituency.clone(),
                region: region.cloned(),
                row: row.clone(),
                stations: ids,
                accounts: partly.map(|(account, figure)| (*account, *figure)).collect(),
            });
            let (region, constituency) = (region.cloned(), constituency.clone());
            stations.push(StationCount { station: row, region, constituency, count: block.count });
        }
    }
    stations.sort_by(|a, b| (&a.constituency, &a.station).cmp(&(&b.constituency, &b.station)));
    let place = |id: &Id| contest.constituencies.iter().position(|constituency| constituency.id == *id);
    merged.sort_by(|a, b| (place(&a.constituency), &a.row).cmp(&(place(&b.constituency), &b.row)));
    Ok((ContestCount { contest: contest.id.clone(), stations }, merged))
}

/// The rows as they are before any of them is merged for what it tells.
fn units<'a>(rows: Vec<&'a StationCount>, together: &[Vec<Id>]) -> Result<Vec<Block<'a>>, Overflow> {
    let mut units: Vec<Block> = Vec::new();
    let mut begun: BTreeMap<usize, usize> = BTreeMap::new();
    for row in rows {
        let list = together.iter().position(|list| list.contains(&row.station));
        if let Some(unit) = list.and_then(|list| begun.get(&list)).and_then(|at| units.get_mut(*at)) {
            unit.rows.push(row);
            unit.count.add(&row.count)?;
            continue;
        }
        if let Some(list) = list {
            begun.insert(list, units.len());
        }
        units.push(Block { rows: vec![row], count: row.count.clone() });
    }
    Ok(units)
}

fn blocks(units: Vec<Block>, tells: impl Fn(&Count) -> Result<bool, Overflow>) -> Result<Vec<Block>, Overflow> {
    let mut blocks: Vec<Block> = Vec::new();
    let mut last_tells = false;
    for next in units {
        match blocks.last_mut() {
            Some(last) if last_tells => {
                last.rows.extend(next.rows);
                last.count.add(&next.count)?;
            }
            _ => blocks.push(next),
        }
        last_tells = blocks.last().map_or(Ok(false), |last| tells(&last.count))?;
    }
    while last_tells && blocks.len() > 1 {
        let Some(small) = blocks.pop() else { break };
        if let Some(last) = blocks.last_mut() {
            last.rows.extend(small.rows);
            last.count.add(&small.count)?;
            last_tells = tells(&last.count)?;
        }
    }
    Ok(blocks)
}

/// The identifiers joined by as many `+` as it takes to be no other row's name.
fn name<'a>(constituency: &'a Id, ids: &[Id], taken: &mut BTreeSet<(&'a Id, String)>) -> Id {
    let mut between = "+".to_owned();
    loop {
        let joined = ids.iter().map(Id::as_str).collect::<Vec<_>>().join(&between);
        if let Ok(id) = Id::new(joined.clone())
            && taken.insert((constituency, joined))
        {
            return id;
        }
        between.push('+');
    }
}

/// The findings as they may be published: those about a station that is in a merged row keep no figure of it.
pub fn withhold(findings: &[Finding], merged: &[MergedRow]) -> Vec<Finding> {
    let mut rows: BTreeMap<&Id, Vec<&MergedRow>> = BTreeMap::new();
    for row in merged {
        for station in &row.stations {
            rows.entry(station).or_default().push(row);
        }
    }
    let withheld = |finding: &Finding| {
        let rows = finding.station.as_ref().and_then(|station| rows.get(station));
        let of_contest = |row: &&&MergedRow| finding.contest.as_ref().is_none_or(|contest| *contest == row.contest);
        match rows.and_then(|rows| rows.iter().find(of_contest)) {
            Some(row) => Finding {
                values: BTreeMap::from([(WITHHELD.to_owned(), Value::Text(row.row.to_string()))]),
                ..finding.clone()
            },
            None => finding.clone(),
        }
    };
    findings.iter().map(withheld).collect()
}

/// The file that defines the election. It holds no figures, so its digest tells none.
pub const DEFINITION: &str = "election.toml";

/// Takes the digests and lengths of the inputs away: whoever knows all of a file but a few small numbers could try them all.
pub fn withhold_digests(sources: &mut [Source]) {
    for source in sources.iter_mut().filter(|source| source.path != DEFINITION) {
        source.sha256.clear();
        source.bytes = 0;
    }
}

/// The findings without the texts of ballots. What somebody wrote on one, as it was agreed for money perhaps, is never published beside its station and line.
pub fn silence(findings: &[Finding], sources: &[Source], mappings: &[Mapping]) -> Vec<Finding> {
    let of_ballots = |number: &u64| {
        let mapping = usize::try_from(*number).ok().and_then(|number| mappings.get(number));
        mapping.is_some_and(|mapping| matches!(mapping.layout, Layout::Choice | Layout::Marks | Layout::Cvr))
    };
    let ballots = sources.iter().filter(|source| source.mappings.iter().any(of_ballots));
    let ballots: BTreeSet<&str> = ballots.map(|source| source.path.as_str()).collect();
    let silent = |finding: &Finding| {
        let mut finding = finding.clone();
        if finding.place.as_ref().is_some_and(|place| ballots.contains(place.file.as_str())) {
            for value in finding.values.values_mut() {
                if matches!(value, Value::Text(_)) {
                    *value = Value::Text("…".to_owned());
                }
            }
        }
        finding
    };
    findings.iter().map(silent).collect()
}

/// The one value of a finding whose figures are withheld: the row that its station is in.
pub const WITHHELD: &str = "merged_row";
