//! Computes how many stations are expected and which are still missing.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet, HashSet};

use saylau_manifest::{Constituencies, Purpose};
use saylau_tally::count::ContestCount;
use saylau_tally::election::Election;
use saylau_tally::expected::{Expected, MissingStation, StatedBy};
use saylau_tally::finding::{Acceptance, Code, Finding, Severity};
use saylau_tally::text::Id;

use super::completeness::{awaited_constituencies, needs_no_vote};
use crate::count::scope::Scope;

/// Computes each contest's expected and missing stations from the blocking findings. A station is no longer missing
/// once the commission accepts that it has no protocol. A station whose protocol has no figures remains missing.
pub(crate) fn expected(
    scope: &Scope,
    election: &Election,
    counts: &[ContestCount],
    findings: &[Finding],
    acceptances: &[Acceptance],
) -> Vec<Expected> {
    let is_open = |finding: &&Finding| {
        let accepted = || acceptances.iter().any(|acceptance| acceptance.covers(finding));
        finding.severity == Severity::Blocking && (finding.lacks_figures() || !accepted())
    };
    let mut by_contest: BTreeMap<&Id, Vec<&Finding>> = BTreeMap::new();
    for finding in findings.iter().filter(is_open) {
        if let Some(contest) = &finding.contest {
            by_contest.entry(contest).or_default().push(finding);
        }
    }
    let contests = counts.iter().enumerate();
    contests
        .filter(|(contest, count)| !(count.stations.is_empty() && needs_no_vote(scope, &election.contests[*contest])))
        .filter_map(|(contest, count)| {
            let unaccepted = by_contest.get(&count.contest).map_or_default(Vec::as_slice);
            expected_in_contest(scope, contest, election, count, unaccepted)
        })
        .collect()
}

/// Returns the expected and missing stations of one contest, given its `open` (unaccepted) blocking findings.
fn expected_in_contest(
    scope: &Scope,
    contest: usize,
    election: &Election,
    count: &ContestCount,
    open: &[&Finding],
) -> Option<Expected> {
    let counted: LazyCell<HashSet<&Id>, _> =
        LazyCell::new(|| count.stations.iter().map(|station| &station.station).collect());
    // A station is missing if its protocol is rejected, but not if only one of its ballots is.
    let names_stations = |finding: &&&Finding| {
        scope.register.is_some() || finding.code == Code::StationMissing || !is_counted_from_ballots(scope, contest)
    };
    let absent = open.iter().filter(names_stations).filter_map(|finding| finding.station.as_ref());
    let awaited = election.contests[contest].awaited_stations().map(|entry| MissingStation {
        constituency: Some(entry.constituency.clone()),
        station: entry.station.clone(),
        region: entry.region.clone(),
        on_list: entry.voters,
        rejected: false,
    });
    let awaited: Vec<MissingStation> = awaited.collect();
    let annulled: HashSet<&Id> = awaited.iter().map(|entry| &entry.station).collect();
    let absent = absent.filter(|station| !counted.contains(station) && !annulled.contains(station));
    let not_reported =
        [Code::StationMissing, Code::ProtocolWithoutFigures, Code::RepeatVotingPending, Code::RunoffLacksStation];
    let rejections = open.iter().filter(|finding| not_reported.iter().all(|code| finding.code != *code));
    let rejected: HashSet<&Id> = rejections.filter_map(|finding| finding.station.as_ref()).collect();
    let absent = absent.filter_map(|station| missing_station(scope, contest, station, rejected.contains(station)));
    let missing: BTreeSet<MissingStation> = absent.chain(awaited.iter().cloned()).collect();
    let regions = open.iter().filter(|finding| finding.code == Code::RegionWithoutStations);
    // The number of stations in a missing part is unknown, so the part is listed like a missing region.
    let parts = open.iter().filter(|finding| finding.code == Code::PartMissing);
    // So is a constituency that has no ballot paper yet, unless the register names its stations.
    let is_awaited = open.iter().any(|finding| finding.code == Code::ConstituencyWithoutStations);
    let is_unlisted = is_awaited && !register_lists_stations(scope, contest);
    let constituencies = is_unlisted.then(|| awaited_constituencies(scope, contest, election)).into_iter().flatten();
    let regions: Vec<Id> = regions
        .filter_map(|finding| finding.text("region"))
        .filter_map(|region| election.regions.iter().find(|listed| listed.id.as_str() == region))
        .map(|region| region.id.clone())
        .chain(parts.filter_map(|finding| Id::new(finding.text("part")?).ok()))
        .chain(constituencies.cloned())
        .collect();
    let total = (count.stations.len() + missing.len()) as u64;
    let mut reported = None;
    let (stated_by, stations) = if register_lists_stations(scope, contest) {
        (StatedBy::Register, Some(total))
    } else if let Some(stations) = stated_stations(scope, contest) {
        reported = scope.settings.reported;
        let total = reported.map_or(total, |reported| reported.saturating_add(missing.len() as u64));
        let differs = open.iter().any(|finding| finding.code == Code::StationsNotAsStated);
        let excluded = election.contests[contest].annulments.iter().filter(|annulment| !annulment.votes_again);
        let stations = stations.saturating_sub(excluded.map(|annulment| annulment.stations.len() as u64).sum());
        (StatedBy::Number, Some(if differs { stations.max(total) } else { total }))
    } else if missing.is_empty() && regions.is_empty() {
        return None;
    } else {
        (StatedBy::Files, regions.is_empty().then_some(total))
    };
    let missing = missing.into_iter().collect();
    Some(Expected { contest: count.contest.clone(), stations, reported, stated_by, missing, regions })
}

/// Describes an uncounted station with its details from the register. Returns `None` if a register exists and lacks it.
fn missing_station(scope: &Scope, contest: usize, station: &Id, rejected: bool) -> Option<MissingStation> {
    let nation = scope.settings.contests[contest].constituencies == Constituencies::Nation;
    let registered = match scope.register {
        Some(register) => Some(register.station(station.as_str())?),
        None => None,
    };
    let constituency = registered.and_then(|registered| registered.constituencies[contest].clone());
    Some(MissingStation {
        constituency: if nation { Some(Id::nation()) } else { constituency },
        station: station.clone(),
        region: registered.and_then(|registered| registered.region.clone()),
        on_list: registered.and_then(|registered| registered.on_list),
        rejected,
    })
}

/// Returns `true` if a contest is counted from ballots.
fn is_counted_from_ballots(scope: &Scope, contest: usize) -> bool {
    scope.settings.sources.iter().any(|source| {
        source.purpose == Purpose::Count && source.contest.may_cover(contest) && source.layout.contains_ballots()
    })
}

/// Returns `true` if the register specifies which stations take part in a contest.
pub(crate) fn register_lists_stations(scope: &Scope, contest: usize) -> bool {
    let nation = scope.settings.contests[contest].constituencies == Constituencies::Nation;
    scope.register.is_some_and(|register| {
        nation || register.stations.iter().any(|station| station.constituencies[contest].is_some())
    })
}

/// Returns the number of stations stated in `election.toml`, or `None` for a second round in which only some
/// constituencies vote.
fn stated_stations(scope: &Scope, contest: usize) -> Option<u64> {
    let settings = &scope.settings.contests[contest];
    let all_vote = settings.constituencies == Constituencies::Nation || !settings.second_round;
    if all_vote { scope.settings.stations } else { None }
}

/// Returns a blocking finding if the number of counted stations differs from the one in `election.toml`.
pub(crate) fn check_station_count(scope: &Scope, contest: usize, count: &ContestCount) -> Option<Finding> {
    let stated = stated_stations(scope, contest)?;
    let counted = scope.settings.reported.unwrap_or(count.stations.len() as u64);
    (counted != stated).then(|| {
        Finding::new(Code::StationsNotAsStated, Severity::Blocking)
            .about(&count.contest)
            .with("counted", counted)
            .with("stations", stated)
    })
}
