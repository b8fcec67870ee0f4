//! Completeness checks: missing or surplus stations, regions and constituencies, and contests without a count.

use std::collections::{BTreeMap, BTreeSet, HashSet};

use jiff::civil::{Date, date};
use saylau_manifest::{Assumption, Constituencies};
use saylau_tally::count::{Account, ContestCount, StationCount};
use saylau_tally::election::{Contest, ContestKind, Election, Role, Round};
use saylau_tally::finding::{Code, Finding, Place, Severity};
use saylau_tally::iter::single;
use saylau_tally::text::Id;

use super::{FindingExt, expected, runoff};
use crate::count::readers::source_rows::RejectedRow;
use crate::count::register::RegisteredStation;
use crate::count::scope::Scope;

/// Returns `true` if `contest` is a runoff with one candidate left in each constituency, who is elected without a vote.
pub(super) fn needs_no_vote(scope: &Scope, contest: &Contest) -> bool {
    contest.first_round().is_some()
        && scope.edition().is_some_and(|edition| edition.elects_last_candidate(&contest.kind))
        && !contest.constituencies.is_empty()
        && contest.constituencies.iter().all(|paper| paper.options.len() == 1)
}

/// Runs the completeness checks on every contest. `election` includes the constituencies and regions found in the
/// files.
pub(crate) fn check(
    scope: &Scope,
    election: &Election,
    counts: &[ContestCount],
    rejected: &[RejectedRow],
) -> Vec<Finding> {
    let mut findings = Vec::new();
    for (contest, count) in counts.iter().enumerate() {
        if count.stations.is_empty() {
            if !needs_no_vote(scope, &election.contests[contest]) {
                findings.push(Finding::new(Code::ContestWithoutRows, Severity::Blocking).about(&count.contest));
            }
            continue;
        }
        findings.extend(missing_stations(scope, contest, election, count, rejected));
        findings.extend(empty_constituencies(scope, contest, election, count));
        findings.extend(empty_regions(scope, contest, count));
        findings.extend(check_region_count(scope, contest, election, count));
        findings.extend(check_constituency_count(scope, contest, election));
        findings.extend(runoff::missing_since_first_round(scope, contest, election, counts, rejected));
        findings.extend(expected::check_station_count(scope, contest, count));
        findings.extend(check_sole_candidates(scope, contest, election));
        findings.extend(options_without_votes(scope, contest, election, count));
        findings.extend(stations_without_region(election, count));
        findings.extend(unverifiable_votes(count));
    }
    findings
}

/// Reports registered stations that have no count, except those with a row set aside, which already have a finding.
fn missing_stations(
    scope: &Scope,
    contest: usize,
    election: &Election,
    count: &ContestCount,
    rejected: &[RejectedRow],
) -> Vec<Finding> {
    let Some(register) = scope.register else { return Vec::new() };
    let counted: HashSet<&Id> = count.stations.iter().map(|station| &station.station).collect();
    let rejected = rejected_stations(contest, rejected);
    let settings = &scope.settings.contests[contest];
    let nation = (settings.constituencies == Constituencies::Nation).then(Id::nation);
    let missing =
        register.stations.iter().filter_map(|RegisteredStation { station, place, constituencies, on_list, .. }| {
            // A station with no registered constituency for this contest might not take part in it.
            let constituency = nation.as_ref().or(constituencies[contest].as_ref())?;
            let takes_part = nation.is_some()
                || election.contests[contest].constituency(constituency).is_some()
                || settings.awaited.contains(constituency);
            if !takes_part || counted.contains(station) || rejected.contains(station) {
                return None;
            }
            let mut finding = Finding::new(Code::StationMissing, Severity::Blocking)
                .at(Place { file: register.path.clone(), line: place.0, column: place.1 })
                .about(&count.contest)
                .for_station(station)
                .with_text("constituency", constituency);
            // A commission that certifies without this station must state how many voters are affected.
            if let Some(voters) = *on_list {
                finding = finding.with("on_list", voters);
            }
            Some(finding)
        });
    missing.collect()
}

/// Returns the stations of a contest that have at least one row set aside.
pub(crate) fn rejected_stations(contest: usize, rejected: &[RejectedRow]) -> HashSet<&Id> {
    rejected
        .iter()
        .filter(|rejected| rejected.about.0 == Some(contest))
        .filter_map(|rejected| rejected.about.1.as_ref())
        .collect()
}

/// Returns the regions of these stations.
pub(crate) fn regions(stations: &[StationCount]) -> BTreeSet<&Id> {
    let mut regions = BTreeSet::new();
    // Regions are few, so inserting is faster than `collect`, which sorts all stations.
    for region in stations.iter().filter_map(|station| station.region.as_ref()) {
        regions.insert(region);
    }
    regions
}

/// Returns the constituencies of a contest that are awaited and still have no ballot paper.
pub(crate) fn awaited_constituencies<'s>(
    scope: &'s Scope,
    contest: usize,
    election: &'s Election,
) -> impl Iterator<Item = &'s Id> {
    let awaited = scope.settings.contests[contest].awaited.iter();
    awaited.filter(move |id| election.contests[contest].constituency(id).is_none())
}

fn empty_constituencies(scope: &Scope, contest: usize, election: &Election, count: &ContestCount) -> Vec<Finding> {
    let known = election.contests[contest].constituencies.iter().map(|constituency| &constituency.id);
    known
        .filter(|id| stations_in(count, id).is_empty())
        .chain(awaited_constituencies(scope, contest, election))
        .map(|id| {
            Finding::new(Code::ConstituencyWithoutStations, Severity::Blocking)
                .about(&count.contest)
                .with_text("constituency", id)
        })
        .collect()
}

/// Reports regions listed in `election.toml` that have no counted station. Applies only to nationwide contests whose
/// stations have regions.
fn empty_regions(scope: &Scope, contest: usize, count: &ContestCount) -> Vec<Finding> {
    let counted = regions(&count.stations);
    let nation = scope.settings.contests[contest].constituencies == Constituencies::Nation;
    // With a register, missing stations are reported individually instead.
    let applies = nation && scope.register.is_none() && !counted.is_empty();
    let listed = if applies { &scope.settings.election.regions[..] } else { &[] }.iter();
    listed
        .filter(|region| !counted.contains(&region.id))
        .map(|region| {
            Finding::new(Code::RegionWithoutStations, Severity::Blocking)
                .about(&count.contest)
                .with_text("region", &region.id)
        })
        .collect()
}

/// The number of Kazakhstan's regions, by effective date. The capital became a city of republican significance in 1998,
/// Shymkent followed in 2018, and three oblasts were created in 2022.
const REGION_COUNTS: [(Date, usize); 3] = [(date(1998, 5, 6), 16), (date(2018, 6, 19), 17), (date(2022, 6, 8), 20)];

/// Returns the number of Kazakhstan's regions on the given date.
pub fn region_count_on(day: Date) -> Option<usize> {
    REGION_COUNTS.iter().rev().find(|(from, _)| *from <= day).map(|(_, regions)| *regions)
}

/// Blocks a referendum that needs a majority of regions if the regions are not listed and their number differs from the
/// official number. A single extra or missing region could change the outcome.
fn check_region_count(scope: &Scope, contest: usize, election: &Election, count: &ContestCount) -> Option<Finding> {
    let ContestKind::Referendum { amends_constitution, announced_regions } = &election.contests[contest].kind else {
        return None;
    };
    scope.edition()?.referendum_regions()?;
    if *amends_constitution == Some(false) || !scope.settings.election.regions.is_empty() {
        return None;
    }
    let (found, all) = (regions(&count.stations), region_count_on(election.date)?);
    // A partial result covers only some regions. If a stored result has accepted this finding, it must still be
    // reported.
    let is_accepted =
        scope.settings.acceptances.iter().any(|(_, acceptance)| acceptance.code == Code::RegionsNotListed);
    let needs_all = announced_regions.is_none() && (election.part.is_none() || is_accepted);
    let finding = if found.len() > all {
        let names = found.iter().map(|region| region.as_str()).collect::<Vec<_>>().join(", ");
        Finding::new(Code::TooManyRegions, Severity::Blocking).with_text("names", names)
    } else if needs_all && (1..all).contains(&found.len()) {
        Finding::new(Code::RegionsNotListed, Severity::Blocking)
    } else {
        return None;
    };
    Some(finding.about(&count.contest).with("found", found.len() as u64).with("regions", all as u64))
}

/// Returns the number of constituencies that the law prescribes for a contest, if any.
pub(crate) fn prescribed_constituencies(contest: &Contest, scope: &Scope) -> Option<u64> {
    match contest.kind {
        ContestKind::MajilisConstituency => Some(scope.edition()?.constituency_seats().value),
        ContestKind::Senate => Some(region_count_on(scope.settings.election.date)? as u64),
        _ => None,
    }
}

/// Blocks a contest that has more unconfirmed constituencies than the law prescribes. Second rounds are exempt, because
/// their constituencies come from the first round.
fn check_constituency_count(scope: &Scope, contest: usize, election: &Election) -> Option<Finding> {
    let is_assumed = scope.settings.contests[contest].assumed.contains(&Assumption::Constituencies);
    let contest = &election.contests[contest];
    // If the law has no constituencies at all, the election is rejected for that reason instead.
    let all = prescribed_constituencies(contest, scope).filter(|all| *all > 0)?;
    let found = contest.constituencies.len() as u64;
    (is_assumed && contest.first_round().is_none() && found > all).then(|| {
        let finding = Finding::new(Code::TooManyConstituencies, Severity::Blocking);
        finding.about(&contest.id).with("found", found).with("all", all)
    })
}

/// Blocks first rounds with a single candidate if the law postpones such an election (Law on Elections, Art. 61, 76, 93,
/// 113-7). Releases up to 0.7 blocked them on any day.
fn check_sole_candidates(scope: &Scope, contest: usize, election: &Election) -> Vec<Finding> {
    let Contest { id, kind, round, constituencies, .. } = &election.contests[contest];
    let needs_rivals = match scope.edition().filter(|edition| edition.release().is_none()) {
        Some(edition) => edition.postpones_sole_candidate(kind),
        None => matches!(
            kind,
            ContestKind::Akim | ContestKind::President | ContestKind::MajilisConstituency | ContestKind::Senate
        ),
    };
    if !needs_rivals || *round != Round::First {
        return Vec::new();
    }
    let spans = &scope.settings.contests[contest].option_spans;
    let place = |option: &Id| Some(scope.file.place(spans.get(option.as_str())?.clone()));
    let sole_candidates = constituencies.iter().filter_map(|constituency| {
        let contenders = constituency.options.iter().filter(|option| option.role == Role::Contender);
        single(contenders)
    });
    sole_candidates
        .map(|candidate| {
            let finding =
                Finding::new(Code::OneCandidate, Severity::Blocking).about(id).with("option", candidate.id.clone());
            Finding { place: place(&candidate.id), ..finding }
        })
        .collect()
}

/// Groups a contest's stations by constituency, relying on their sort order.
pub(crate) fn group_by_constituency(count: &ContestCount) -> impl Iterator<Item = (&Id, &[StationCount])> {
    let same_constituency = |previous: &StationCount, next: &StationCount| previous.constituency == next.constituency;
    count.stations.chunk_by(same_constituency).map(|stations| (&stations[0].constituency, stations))
}

/// Returns the stations of one constituency.
pub(crate) fn stations_in<'a>(count: &'a ContestCount, constituency: &Id) -> &'a [StationCount] {
    let from = &count.stations[count.stations.partition_point(|station| station.constituency < *constituency)..];
    &from[..from.partition_point(|station| station.constituency == *constituency)]
}

/// Reports a contest whose votes cannot be cross-checked, because no protocol reports valid ballots or ballots in the
/// boxes.
fn unverifiable_votes(count: &ContestCount) -> Option<Finding> {
    let reported = |account| count.stations.iter().any(|station| station.count.accounts.contains_key(&account));
    let checked = reported(Account::InBoxes) || reported(Account::Valid);
    (!checked).then(|| Finding::new(Code::VotesUnchecked, Severity::Note).about(&count.contest))
}

/// Reports options with zero votes. A shared ballot paper is checked across the contest, and a constituency's own
/// ballot paper within that constituency.
fn options_without_votes(scope: &Scope, contest: usize, election: &Election, count: &ContestCount) -> Vec<Finding> {
    let settings = &scope.settings.contests[contest];
    let mut votes: BTreeMap<(Option<&Id>, &Id), bool> = BTreeMap::new();
    let mut papers = BTreeMap::new();
    for (index, constituency) in election.contests[contest].constituencies.iter().enumerate() {
        papers.insert(
            &constituency.id,
            (settings.has_own_paper.get(index).copied().unwrap_or(false), &constituency.options),
        );
    }
    for (constituency, stations) in group_by_constituency(count) {
        let Some((papers, options)) = papers.get(constituency) else { continue };
        for (index, option) in options.iter().enumerate() {
            let cast = stations.iter().any(|station| station.count.votes.get(index).is_some_and(|cast| *cast > 0));
            *votes.entry((papers.then_some(constituency), &option.id)).or_default() |= cast;
        }
    }
    votes
        .into_iter()
        .filter(|(_, any)| !any)
        .map(|((constituency, option), _)| {
            let finding = Finding::new(Code::OptionWithoutVotes, Severity::Note)
                .about(&count.contest)
                .with("option", option.clone());
            match constituency {
                Some(constituency) => finding.with_text("constituency", constituency),
                None => finding,
            }
        })
        .collect()
}

fn stations_without_region(election: &Election, count: &ContestCount) -> Option<Finding> {
    let stations = count.stations.iter().filter(|station| station.region.is_none()).count();
    (!election.regions.is_empty() && stations > 0).then(|| {
        Finding::new(Code::StationsWithoutRegion, Severity::Warning)
            .about(&count.contest)
            .with("stations", stations as u64)
    })
}
