//! Checks a second round against the first round, whose stations serve as the reference if there is no other list.

use std::collections::{BTreeSet, HashSet};

use saylau_manifest::Assumption;
use saylau_tally::count::{ContestCount, StationCount};
use saylau_tally::election::Election;
use saylau_tally::finding::{Code, Finding, Severity};
use saylau_tally::outcome::Value;
use saylau_tally::text::Id;

use crate::doubts::completeness::{group_by_constituency, rejected_stations, stations_in};
use crate::doubts::expected::register_lists_stations;
use crate::doubts::impossible::with_constituency;
use crate::readers::source_rows::SetAsideRow;
use crate::scope::Scope;

/// Reports first-round stations that are missing from a second round, or missing regions if the rounds name their
/// stations differently.
pub(crate) fn missing_since_first_round(
    scope: &Scope,
    contest: usize,
    election: &Election,
    counts: &[ContestCount],
    aside: &[SetAsideRow],
) -> Vec<Finding> {
    let is_assumed = scope.settings.contests[contest].assumed.contains(&Assumption::Stations);
    let first =
        election.contests[contest].first_round().filter(|_| is_assumed && !register_lists_stations(scope, contest));
    let Some(first) = counts.iter().find(|count| Some(&count.contest) == first) else { return Vec::new() };
    let second = &counts[contest];
    let counted: HashSet<(&Id, &Id)> =
        second.stations.iter().map(|entry| (&entry.constituency, &entry.station)).collect();
    let is_counted = |entry: &StationCount| counted.contains(&(&entry.constituency, &entry.station));
    let by_name = first.stations.iter().any(is_counted);
    let rejected = rejected_stations(contest, aside);
    let mut findings = Vec::new();
    for (constituency, current) in group_by_constituency(second) {
        let previous = stations_in(first, constituency);
        let missing: Vec<Finding> = if by_name {
            previous
                .iter()
                .filter(|entry| !is_counted(entry) && !rejected.contains(&entry.station))
                .map(missing_station)
                .collect()
        } else {
            // A round without regions is only a grand total, so missing regions cannot be detected.
            let current = regions(current);
            regions(previous)
                .difference(&current)
                .filter(|_| !current.is_empty())
                .map(|region| missing_region(region))
                .collect()
        };
        findings
            .extend(missing.into_iter().map(|finding| with_constituency(finding, constituency).about(&second.contest)));
    }
    findings
}

fn regions(stations: &[StationCount]) -> BTreeSet<&Id> {
    stations.iter().filter_map(|station| station.region.as_ref()).collect()
}

fn missing_station(StationCount { station, .. }: &StationCount) -> Finding {
    let finding = Finding::new(Code::RunoffLacksStation, Severity::Blocking);
    finding.station(station).with("station", Value::Text(station.to_string()))
}

fn missing_region(region: &Id) -> Finding {
    Finding::new(Code::RunoffLacksRegion, Severity::Blocking).with("region", Value::Text(region.to_string()))
}
