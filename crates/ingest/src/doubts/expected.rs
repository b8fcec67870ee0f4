//! Works out how many stations are expected and which are still missing.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet, HashSet};

use saylau_tally::count::ContestCount;
use saylau_tally::election::Election;
use saylau_tally::expected::{Expected, MissingStation, StatedBy};
use saylau_tally::finding::{Acceptance, Code, Finding, LaterCode, Severity};
use saylau_tally::outcome::Value;
use saylau_tally::text::Id;

use crate::scope::Scope;
use saylau_definition::{Constituencies, ContestOf, Purpose, SourceSettings};

/// Works out each contest's expected and missing stations from the blocking findings. A station stops being missing
/// once the commission accepts that it has no protocol; one whose protocol has no figures stays missing.
pub(crate) fn expected(
    scope: &Scope,
    election: &Election,
    counts: &[ContestCount],
    findings: &[Finding],
    acceptances: &[Acceptance],
) -> Vec<Expected> {
    let open = |finding: &&Finding| {
        let accepted = || acceptances.iter().any(|acceptance| acceptance.covers(finding));
        finding.severity == Severity::Blocking && (finding.lacks_figures() || !accepted())
    };
    let mut of_contests: BTreeMap<&Id, Vec<&Finding>> = BTreeMap::new();
    for finding in findings.iter().filter(open) {
        if let Some(contest) = &finding.contest {
            of_contests.entry(contest).or_default().push(finding);
        }
    }
    let contests = counts.iter().enumerate();
    contests
        .filter_map(|(contest, count)| {
            let open = of_contests.get(&count.contest).map_or(&[][..], Vec::as_slice);
            expected_in_contest(scope, contest, election, count, open)
        })
        .collect()
}

/// The expected and missing stations of one contest, given its `open` (unaccepted) blocking findings.
fn expected_in_contest(
    scope: &Scope,
    contest: usize,
    election: &Election,
    count: &ContestCount,
    open: &[&Finding],
) -> Option<Expected> {
    let counted: LazyCell<HashSet<&Id>, _> =
        LazyCell::new(|| count.stations.iter().map(|station| &station.station).collect());
    // A rejected protocol makes its station missing; a rejected ballot does not.
    let names_stations = |finding: &&&Finding| {
        scope.register.is_some() || finding.code == Code::StationMissing || !is_counted_from_ballots(scope, contest)
    };
    let absent = open.iter().filter(names_stations).filter_map(|finding| finding.station.as_ref());
    let absent = absent.filter(|station| !counted.contains(station));
    let missing: BTreeSet<MissingStation> = absent.filter_map(|station| missing(scope, contest, station)).collect();
    let regions = open.iter().filter(|finding| finding.code == Code::RegionWithoutStations);
    // Nobody knows how many stations a missing part has, so it is awaited like a region.
    let parts = open.iter().filter(|finding| finding.code == LaterCode::PartMissing.name());
    let regions: Vec<Id> = regions
        .filter_map(|finding| match finding.values.get("region") {
            Some(Value::Text(region)) => election.regions.iter().find(|one| one.id.as_str() == region),
            _ => None,
        })
        .map(|region| region.id.clone())
        .chain(parts.filter_map(|finding| Id::new(finding.text("part")?).ok()))
        .collect();
    let number = |count: usize| u64::try_from(count).unwrap_or(u64::MAX);
    let all = number(count.stations.len()).saturating_add(number(missing.len()));
    let mut reported = None;
    let (stated_by, stations) = if register_lists_stations(scope, contest) {
        (StatedBy::Register, Some(all))
    } else if let Some(stations) = stated_stations(scope, contest) {
        reported = scope.settings.reported;
        let all = reported.map_or(all, |reported| reported.saturating_add(number(missing.len())));
        let differs = open.iter().any(|finding| finding.code == Code::StationsNotAsStated);
        (StatedBy::Number, Some(if differs { stations.max(all) } else { all }))
    } else if missing.is_empty() && regions.is_empty() {
        return None;
    } else {
        (StatedBy::Files, regions.is_empty().then_some(all))
    };
    let missing = missing.into_iter().collect();
    Some(Expected { contest: count.contest.clone(), stations, reported, stated_by, missing, regions })
}

/// Describes an uncounted station with its details from the register; `None` if a register exists and lacks it.
fn missing(scope: &Scope, contest: usize, station: &Id) -> Option<MissingStation> {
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
    })
}

/// Whether a contest is counted from ballots.
fn is_counted_from_ballots(scope: &Scope, contest: usize) -> bool {
    let sources = scope.settings.sources.iter().filter(|source| source.purpose == Purpose::Count);
    let of_contest = |source: &&SourceSettings| match source.contest {
        ContestOf::Source(only) => only == contest,
        ContestOf::Columns(_) | ContestOf::File => true,
    };
    sources.filter(of_contest).any(|source| source.layout.is_of_ballots())
}

/// Whether the register says which stations take part in a contest.
pub(crate) fn register_lists_stations(scope: &Scope, contest: usize) -> bool {
    let nation = scope.settings.contests[contest].constituencies == Constituencies::Nation;
    let says = |register: &crate::register::Register| {
        nation || register.stations.iter().any(|station| station.constituencies[contest].is_some())
    };
    scope.register.is_some_and(says)
}

/// The number of stations stated in `election.toml`; `None` for a second round in which only some constituencies vote.
fn stated_stations(scope: &Scope, contest: usize) -> Option<u64> {
    let settings = &scope.settings.contests[contest];
    let all_vote = settings.constituencies == Constituencies::Nation || !settings.second_round;
    scope.settings.stations.filter(|_| all_vote)
}

/// Returns a blocking finding if the number of counted stations differs from the one in `election.toml`.
pub(crate) fn not_as_stated(scope: &Scope, contest: usize, count: &ContestCount) -> Option<Finding> {
    let stated = stated_stations(scope, contest)?;
    let rows = u64::try_from(count.stations.len()).unwrap_or(u64::MAX);
    let counted = scope.settings.reported.unwrap_or(rows);
    (counted != stated).then(|| {
        Finding::new(Code::StationsNotAsStated, Severity::Blocking)
            .about(&count.contest)
            .with("counted", counted)
            .with("stations", stated)
    })
}
