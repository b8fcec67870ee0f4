//! What a second round lacks of its first. Where nobody says which stations there are, the first round does.

use std::collections::{BTreeSet, HashSet};

use saylau_definition::Assumption;
use saylau_tally::count::{ContestCount, StationCount};
use saylau_tally::election::Election;
use saylau_tally::finding::{Finding, LaterCode, Severity};
use saylau_tally::outcome::Value;
use saylau_tally::text::Id;

use crate::doubts::completeness::{in_constituencies, refused, stations_of};
use crate::doubts::expected::registers;
use crate::doubts::impossible::within;
use crate::readers::source_rows::Aside;
use crate::scope::Scope;

/// The stations of the first round that a contest lacks; its regions, where the two rounds name their stations in different ways.
pub(crate) fn lacking(
    scope: &Scope,
    contest: usize,
    election: &Election,
    counts: &[ContestCount],
    aside: &[Aside],
) -> Vec<Finding> {
    let is_assumed = scope.settings.contests[contest].assumed.contains(&Assumption::Stations);
    let first = election.contests[contest].first_round().filter(|_| is_assumed && !registers(scope, contest));
    let Some(first) = counts.iter().find(|count| Some(&count.contest) == first) else { return Vec::new() };
    let second = &counts[contest];
    let counted: HashSet<(&Id, &Id)> = second.stations.iter().map(|one| (&one.constituency, &one.station)).collect();
    let is_counted = |one: &StationCount| counted.contains(&(&one.constituency, &one.station));
    let by_name = first.stations.iter().any(is_counted);
    let refused = refused(contest, aside);
    let mut findings = Vec::new();
    for (constituency, now) in in_constituencies(second) {
        let before = stations_of(first, constituency);
        let lacking: Vec<Finding> = if by_name {
            before.iter().filter(|one| !is_counted(one) && !refused.contains(&one.station)).map(of_station).collect()
        } else {
            // A round without regions is only a sum, which shows nothing of what is in it.
            let now = regions(now);
            regions(before).difference(&now).filter(|_| !now.is_empty()).map(|region| of_region(region)).collect()
        };
        findings.extend(lacking.into_iter().map(|finding| within(finding, constituency).about(&second.contest)));
    }
    findings
}

fn regions(stations: &[StationCount]) -> BTreeSet<&Id> {
    stations.iter().filter_map(|station| station.region.as_ref()).collect()
}

fn of_station(StationCount { station, .. }: &StationCount) -> Finding {
    let finding = LaterCode::RunoffLacksStation.finding(Severity::Blocking);
    finding.station(station).with("station", Value::Text(station.to_string()))
}

fn of_region(region: &Id) -> Finding {
    LaterCode::RunoffLacksRegion.finding(Severity::Blocking).with("region", Value::Text(region.to_string()))
}
