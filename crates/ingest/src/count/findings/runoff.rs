//! Checks a second round against the first round, whose stations serve as the reference if there is no other list.

use std::collections::HashSet;

use saylau_manifest::Assumption;
use saylau_tally::count::{ContestCount, StationCount};
use saylau_tally::election::Election;
use saylau_tally::finding::{Code, Finding, Severity};
use saylau_tally::text::Id;

use super::FindingExt;
use super::completeness::{group_by_constituency, regions, rejected_stations, stations_in};
use super::expected::register_lists_stations;
use super::impossible::with_constituency;
use crate::count::readers::source_rows::RejectedRow;
use crate::count::scope::Scope;

/// Reports first-round stations that are missing from a second round, or missing regions if the rounds name their
/// stations differently.
pub(crate) fn missing_since_first_round(
    scope: &Scope,
    contest: usize,
    election: &Election,
    counts: &[ContestCount],
    rejected: &[RejectedRow],
) -> Vec<Finding> {
    let is_assumed = scope.settings.contests[contest].assumed.contains(&Assumption::Stations);
    let first = if is_assumed && !register_lists_stations(scope, contest) {
        election.contests[contest].first_round()
    } else {
        None
    };
    let Some(first) = counts.iter().find(|count| Some(&count.contest) == first) else { return Vec::new() };
    let second = &counts[contest];
    let counted: HashSet<(&Id, &Id)> =
        second.stations.iter().map(|entry| (&entry.constituency, &entry.station)).collect();
    let is_counted = |entry: &StationCount| counted.contains(&(&entry.constituency, &entry.station));
    let by_name = first.stations.iter().any(is_counted);
    let rejected = rejected_stations(contest, rejected);
    let mut findings = Vec::new();
    for (constituency, current) in group_by_constituency(second) {
        let previous = stations_in(first, constituency);
        let missing: Vec<Finding> = if by_name {
            previous
                .iter()
                .filter(|entry| !is_counted(entry) && !rejected.contains(&entry.station))
                .map(|entry| Finding::new(Code::RunoffLacksStation, Severity::Blocking).for_station(&entry.station))
                .collect()
        } else {
            // A round without regions is only a grand total, so missing regions cannot be detected.
            let current = regions(current);
            if current.is_empty() {
                return Vec::new();
            }
            regions(previous)
                .difference(&current)
                .map(|region| Finding::new(Code::RunoffLacksRegion, Severity::Blocking).with_text("region", region))
                .collect()
        };
        findings
            .extend(missing.into_iter().map(|finding| with_constituency(finding, constituency).about(&second.contest)));
    }
    findings
}
