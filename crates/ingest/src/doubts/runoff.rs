//! Checks a second round against its first, which serves as the list of stations if there is no other.

use std::collections::{BTreeSet, HashSet};

use saylau_definition::Assumption;
use saylau_tally::count::{ContestCount, StationCount};
use saylau_tally::election::Election;
use saylau_tally::finding::{Finding, LaterCode, Severity};
use saylau_tally::outcome::Value;
use saylau_tally::text::Id;

use crate::doubts::completeness::{in_constituencies, stations_of, stations_set_aside};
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
    let counted: HashSet<(&Id, &Id)> = second.stations.iter().map(|one| (&one.constituency, &one.station)).collect();
    let is_counted = |one: &StationCount| counted.contains(&(&one.constituency, &one.station));
    let by_name = first.stations.iter().any(is_counted);
    let refused = stations_set_aside(contest, aside);
    let mut findings = Vec::new();
    for (constituency, now) in in_constituencies(second) {
        let before = stations_of(first, constituency);
        let lacking: Vec<Finding> = if by_name {
            before
                .iter()
                .filter(|one| !is_counted(one) && !refused.contains(&one.station))
                .map(missing_station)
                .collect()
        } else {
            // A round without regions is a bare total, which cannot show what is missing.
            let now = regions(now);
            regions(before).difference(&now).filter(|_| !now.is_empty()).map(|region| missing_region(region)).collect()
        };
        findings
            .extend(lacking.into_iter().map(|finding| with_constituency(finding, constituency).about(&second.contest)));
    }
    findings
}

fn regions(stations: &[StationCount]) -> BTreeSet<&Id> {
    stations.iter().filter_map(|station| station.region.as_ref()).collect()
}

fn missing_station(StationCount { station, .. }: &StationCount) -> Finding {
    let finding = LaterCode::RunoffLacksStation.finding(Severity::Blocking);
    finding.station(station).with("station", Value::Text(station.to_string()))
}

fn missing_region(region: &Id) -> Finding {
    LaterCode::RunoffLacksRegion.finding(Severity::Blocking).with("region", Value::Text(region.to_string()))
}
