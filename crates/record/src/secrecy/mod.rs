//! What a record hides to keep the ballot secret: the figures of merged stations and the digests of sensitive inputs
//! (docs/development/record.md, "Small stations").

pub mod disclosure;
pub mod merge;
pub mod published;
use std::collections::{BTreeMap, BTreeSet};

use saylau_tally::annulment::AnnulledStation;
use saylau_tally::count::{Account, ContestCount, Figure, Overflow};
use saylau_tally::election::Contest;
use saylau_tally::finding::{Finding, Source};
use saylau_tally::mapping::{Mapping, has_ballots};
use saylau_tally::outcome::Value;
use saylau_tally::secrecy::{Merging, StationGroup, disclosures};
use saylau_tally::text::Id;
use serde::{Deserialize, Serialize};

use crate::record::Record;
use crate::release::is_later;

/// The measures that protect ballot secrecy at small stations.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Secrecy {
    /// The rows that combine several stations.
    pub merged: Vec<MergedRow>,
    /// For each contest, the fewest ballots that a non-empty row needs to keep votes secret. 0 disables the check.
    pub min_ballots: Vec<u64>,
    /// Whether an input shows who cast each ballot.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub names_voters: bool,
    /// Whether annulled figures are left out because they could reveal a vote.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub withholds_annulled: bool,
    /// The stations that were added or annulled since an earlier result, and whose figures stay as they were there.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub held: Vec<StationGroup>,
}

impl Secrecy {
    /// Returns `true` if the inputs contain more about individual votes than the result does. Their digests and the text
    /// of rejected rows are then withheld.
    pub fn withholds_inputs(&self) -> bool {
        self.names_voters || self.withholds_annulled || !self.merged.is_empty() || !self.held.is_empty()
    }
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

impl MergedRow {
    /// Returns the stations with their contest and constituency.
    pub fn group(&self) -> StationGroup {
        let (contest, constituency) = (self.contest.clone(), self.constituency.clone());
        StationGroup { contest, constituency, stations: self.stations.clone() }
    }
}

/// The merged rows, indexed by their stations.
pub struct MergedStations<'a>(BTreeMap<&'a str, Vec<&'a MergedRow>>);

impl<'a> MergedStations<'a> {
    /// Indexes `rows`.
    pub fn new(rows: &'a [MergedRow]) -> Self {
        let mut index: BTreeMap<&str, Vec<&MergedRow>> = BTreeMap::new();
        for row in rows {
            for station in &row.stations {
                index.entry(station.as_str()).or_default().push(row);
            }
        }
        Self(index)
    }

    /// Returns `finding` with the name of the merged row in place of its values, if it is about a merged station.
    pub(crate) fn redact(&self, finding: &Finding) -> Finding {
        let station = finding.station.as_ref().map(Id::as_str);
        let Some(row) = station.and_then(|station| self.row_of(finding.contest.as_ref(), None, station)) else {
            return finding.clone();
        };
        Finding { values: BTreeMap::from([(WITHHELD.to_owned(), Value::Text(row.row.to_string()))]), ..finding.clone() }
    }

    /// Returns the row that contains `station`. A `contest` or `constituency` of `None` matches any.
    pub fn row_of(&self, contest: Option<&Id>, constituency: Option<&Id>, station: &str) -> Option<&'a MergedRow> {
        self.0.get(station)?.iter().copied().find(|row| {
            contest.is_none_or(|id| *id == row.contest) && constituency.is_none_or(|id| *id == row.constituency)
        })
    }
}

impl Record {
    /// Returns `true` if the names of some inputs are withheld.
    pub fn withholds_file_names(&self) -> bool {
        self.secrecy.names_voters && self.sources.iter().any(|source| source.path == OMITTED)
    }

    /// Returns how the rows of each contest were merged, so that a recount can merge them in the same way.
    pub fn merging(&self) -> Vec<Merging> {
        let merging = |contest: &Contest| {
            let withholds_annulled = contest.annulled_stations().any(AnnulledStation::is_withheld);
            if !withholds_annulled && self.secrecy.merged.iter().all(|row| row.contest != contest.id) {
                Merging::Off
            } else if is_later(&self.program, "saylau 0.6.0") {
                Merging::widest_for(contest)
            } else {
                Merging::WithinRegions
            }
        };
        self.election.contests.iter().map(merging).collect()
    }
}

/// Returns the findings for rows that would reveal a vote, each with its station, in row order.
///
/// # Errors
///
/// Returns an error if adding up a row's ballots overflows.
pub fn findings(contest: &Contest, count: &ContestCount, min_ballots: u64) -> Result<Vec<(Id, Finding)>, Overflow> {
    let mut found = Vec::new();
    for rows in count.stations.chunk_by(|left, right| left.constituency == right.constituency) {
        let options = option_ids(contest, &rows[0].constituency);
        for row in rows {
            for finding in disclosures(&row.count, &options, contest.votes_each, min_ballots)? {
                found.push((row.station.clone(), finding));
            }
        }
    }
    Ok(found)
}

fn option_ids<'a>(contest: &'a Contest, constituency: &Id) -> Vec<&'a Id> {
    let options = contest.constituency(constituency).map_or(&[][..], |constituency| &constituency.options);
    options.iter().map(|option| &option.id).collect()
}

/// Returns `findings` without the figures of merged stations.
pub fn withhold(findings: &[Finding], merged: &[MergedRow]) -> Vec<Finding> {
    let stations = MergedStations::new(merged);
    findings.iter().map(|finding| stations.redact(finding)).collect()
}

/// The name of the election definition file.
pub const DEFINITION: &str = "election.toml";

/// What stands in place of a text that could reveal a vote. As the path of a source, it stands for all files whose names
/// are withheld.
pub const OMITTED: &str = "…";

/// Clears the digests and sizes of the inputs, which would allow a few hidden votes to be found by brute force. That of
/// `election.toml` is kept, unless it contains the digests of other inputs.
pub fn withhold_digests(sources: &mut [Source], definition_has_digests: bool) {
    for source in sources.iter_mut().filter(|source| definition_has_digests || source.path != DEFINITION) {
        source.sha256.clear();
        source.bytes = 0;
    }
}

/// Redacts the text in findings about ballot files. Text on a ballot could identify a bought vote, so it is never
/// published with its station and line.
pub fn silence(findings: &[Finding], sources: &[Source], mappings: &[Mapping]) -> Vec<Finding> {
    let ballot_files = sources.iter().filter(|source| has_ballots(source, mappings));
    let ballot_files: BTreeSet<&str> = ballot_files.map(|source| source.path.as_str()).collect();
    let redact = |finding: &Finding| {
        let mut finding = finding.clone();
        if finding.place.as_ref().is_some_and(|place| ballot_files.contains(place.file.as_str())) {
            for value in finding.values.values_mut() {
                if matches!(value, Value::Text(_)) {
                    *value = Value::Text(OMITTED.to_owned());
                }
            }
        }
        finding
    };
    findings.iter().map(redact).collect()
}

/// The key of the only value in a redacted finding: the name of the station's merged row.
pub const WITHHELD: &str = "merged_row";
