//! Determines whether the rows of a count are polling stations. A record calls every row a station, even a regional
//! total.

use saylau_tally::election::Contest;
use saylau_tally::mapping::{Mapping, Meaning};

use crate::record::Record;

/// Substrings that identify a polling station header.
const STATION_KEYWORDS: [&str; 9] = ["station", "precinct", "polling", "booth", "uik", "участ", "уик", "учаске", "уск"];

/// The normalised copy of a table whose layout cannot be described. Its headers are generated, so they are not
/// evidence.
const NORMALISED_COPY: &str = "figures.csv";

/// Rows that average more votes than this are totals, regardless of the header: a station has at most about 3,000
/// voters (Law on Elections, Art. 23).
const MAX_AVERAGE_VOTES: u64 = 10_000;

/// Returns `true` if the rows of `contest` are polling stations. This requires a stated number of stations or a station
/// header in every file, and no evidence to the contrary.
pub fn are_stations(record: &Record, contest: &Contest) -> bool {
    if record.parts.not_stations.contains(&contest.id) {
        return false;
    }
    let is_relevant =
        |mapping: &&Mapping| !mapping.check && mapping.contest.as_ref().is_none_or(|id| *id == contest.id);
    let mut mappings = record.mappings.iter().filter(is_relevant);
    let is_declared = match record.expected.iter().find(|entry| entry.contest == contest.id && entry.stations.is_some())
    {
        Some(expected) => expected.reported.is_none() && !mappings.any(rows_are_regions),
        None => record.sources.iter().all(|source| source.path != NORMALISED_COPY) && mappings.all(has_station_header),
    };
    let sums = record.sums.iter().filter(|sums| sums.contest == contest.id);
    let mut counts = sums.flat_map(|sums| sums.constituencies.values());
    is_declared
        && counts.all(|count| {
            count.votes_cast().is_ok_and(|votes| votes <= count.stations.saturating_mul(MAX_AVERAGE_VOTES))
        })
}

fn rows_are_regions(mapping: &Mapping) -> bool {
    mapping.columns.get(&Meaning::Region).is_some_and(|region| mapping.columns.get(&Meaning::Station) == Some(region))
}

fn has_station_header(mapping: &Mapping) -> bool {
    let columns = mapping.columns.get(&Meaning::Station).into_iter().flatten();
    columns.filter_map(|column| column.header.as_deref()).any(says_station)
}

/// Returns `true` if a header or label refers to polling stations.
pub fn says_station(text: &str) -> bool {
    let text = text.to_lowercase();
    STATION_KEYWORDS.iter().any(|word| text.contains(word))
}
