//! Whether the rows of a count are polling stations. A record calls every row a station, even the total of a region.

use saylau_tally::election::Contest;
use saylau_tally::finding::LaterCode;
use saylau_tally::mapping::{Mapping, Meaning};

use crate::record::Record;

/// Parts of the headers that name polling stations.
const HEADERS: [&str; 9] = ["station", "precinct", "polling", "booth", "uik", "участ", "уик", "учаске", "уск"];

/// The copy of a table whose layout cannot be described. Its headers are ours, and say nothing of the original.
const COPY: &str = "figures.csv";

/// Rows with more votes on average are sums, whatever their header: a station has about 3,000 voters at most (Law on
/// Elections, Art. 23).
const MOST_VOTES: u64 = 10_000;

/// Whether anybody says that they are, by their number or by a header in every file, and nothing speaks against it.
pub fn are_stations(record: &Record, contest: &Contest) -> bool {
    if record.listed(LaterCode::PartNotStations.name()).any(|note| note.contest.as_ref() == Some(&contest.id)) {
        return false;
    }
    let is_of_it = |mapping: &&Mapping| !mapping.check && mapping.contest.as_ref().is_none_or(|id| *id == contest.id);
    let mut mappings = record.mappings.iter().filter(is_of_it);
    let is_said = match record.expected.iter().find(|one| one.contest == contest.id && one.stations.is_some()) {
        Some(expected) => expected.reported.is_none() && !mappings.any(has_a_row_for_each_region),
        None => record.sources.iter().all(|source| source.path != COPY) && mappings.all(names_stations),
    };
    let sums = record.sums.iter().filter(|sums| sums.contest == contest.id);
    let mut counts = sums.flat_map(|sums| sums.constituencies.values());
    is_said
        && counts.all(|count| count.votes_cast().is_ok_and(|votes| votes <= count.stations.saturating_mul(MOST_VOTES)))
}

fn has_a_row_for_each_region(mapping: &Mapping) -> bool {
    mapping.columns.get(&Meaning::Region).is_some_and(|region| mapping.columns.get(&Meaning::Station) == Some(region))
}

fn names_stations(mapping: &Mapping) -> bool {
    let columns = mapping.columns.get(&Meaning::Station).into_iter().flatten();
    columns.filter_map(|column| column.header.as_deref()).any(says_station)
}

/// Whether a header or label names polling stations.
pub fn says_station(text: &str) -> bool {
    let text = text.to_lowercase();
    HEADERS.iter().any(|word| text.contains(word))
}
