//! Detects impossible totals: more ballots than voters, or more electors present at a sitting than exist.
//!
//! A single station with more ballots than registered voters only causes a warning, because voters from elsewhere may
//! vote there. The effect cancels out over many stations.

use std::collections::BTreeMap;

use saylau_tally::count::{Account, ContestCount, Count, StationCount};
use saylau_tally::election::{Constituency, Contest, ContestKind, Election};
use saylau_tally::finding::{Code, Finding, Severity};
use saylau_tally::text::Id;

use super::FindingExt;
use super::completeness::stations_in;
use crate::count::unstated;

/// Returns a finding for each constituency or region with impossible totals. With `checks_stations`, individual stations are
/// checked too.
pub(crate) fn check(election: &Election, counts: &[ContestCount], checks_stations: bool) -> Vec<Finding> {
    let mut findings = Vec::new();
    for (contest, count) in election.contests.iter().zip(counts) {
        let mut found = Vec::new();
        for constituency in &contest.constituencies {
            let voters = voters(election, counts, contest, constituency);
            let constituency_findings = check_constituency(contest, stations_in(count, &constituency.id), voters);
            found.extend(constituency_findings.map(|finding| with_constituency(finding, &constituency.id)));
        }
        // In a custom contest a "region" may be anything, such as the postal ballots.
        if !matches!(contest.kind, ContestKind::Custom(_)) {
            found.extend(check_regions(contest, count, &found));
        }
        let stations = if checks_stations { &count.stations[..] } else { &[] };
        let station_findings: Vec<_> = stations.iter().filter_map(|station| check_station(contest, station)).collect();
        // If most stations exceed their voters, they share a cause (such as several votes per voter), so report only
        // one.
        let reported = if 2 * station_findings.len() > count.stations.len() { 1 } else { station_findings.len() };
        found.extend(station_findings.into_iter().take(reported));
        findings.extend(found.into_iter().map(|finding| finding.about(&contest.id)));
    }
    findings
}

/// Reports a station with more votes than its valid ballots (all ballots minus invalid ones) allow. If voters have
/// several votes, the protocol consistency checks only detect this when the valid ballots are reported explicitly.
pub(crate) fn excess_votes(count: &Count, votes_each: u64) -> Option<Finding> {
    let valid = count.account(Account::InBoxes)?.saturating_sub(count.account(Account::Invalid)?);
    let max_votes =
        if votes_each > 1 && count.account(Account::Valid).is_none() { valid.checked_mul(votes_each) } else { None };
    check_at_most(Code::MoreVotesThanValidBallots, ("votes", count.votes_cast().ok()), ("most", max_votes))
        .map(|finding| finding.with("valid", valid))
}

/// Adds the constituency to a finding, unless it is the whole nation.
pub(crate) fn with_constituency(finding: Finding, constituency: &Id) -> Finding {
    if *constituency == Id::nation() { finding } else { finding.with_text("constituency", constituency) }
}

/// Returns the number of eligible voters in a constituency, if known. A Senate second round is held on the same day, so
/// it falls back to the first round's electors.
pub(crate) fn voters(
    election: &Election,
    counts: &[ContestCount],
    contest: &Contest,
    constituency: &Constituency,
) -> Option<u64> {
    let eligible = |contest: &Id, constituency: &Constituency| {
        let count = || counts.iter().find(|count| count.contest == *contest);
        constituency.entitled.or_else(|| registered_voters(stations_in(count()?, &constituency.id)))
    };
    eligible(&contest.id, constituency).or_else(|| {
        if contest.kind != ContestKind::Senate {
            return None;
        }
        let first = contest.first_round()?;
        eligible(first, election.contest(first)?.constituency(&constituency.id)?)
    })
}

/// Warns if a station has more ballots than voters. Stations that report their ballot total are covered by the protocol
/// consistency checks instead.
fn check_station(contest: &Contest, station: &StationCount) -> Option<Finding> {
    let voters = if station.count.account(Account::InBoxes).is_none() { registered_voters([station]) } else { None };
    let ballots = voters.map(|_| ballots(contest, [station]));
    let finding = check_at_most(Code::StationOverVoters, ("ballots", ballots), ("voters", voters))?;
    let finding = finding.for_station(&station.station);
    Some(Finding { severity: Severity::Warning, ..finding })
}

fn check_constituency(
    contest: &Contest,
    stations: &[StationCount],
    voters: Option<u64>,
) -> impl Iterator<Item = Finding> {
    let ballots = Some(ballots(contest, stations));
    let present = if contest.kind == ContestKind::Senate { sum(stations, Account::Present) } else { None };
    [
        check_at_most(Code::MoreBallotsThanVoters, ("ballots", ballots), ("voters", voters)),
        check_at_most(Code::MorePresentThanElectors, ("present", present), ("electors", voters)),
        check_at_most(Code::MoreBallotsThanPresent, ("ballots", ballots), ("present", present)),
    ]
    .into_iter()
    .flatten()
}

/// Reports regions with more ballots than voters, unless a finding in `reported` already has the same figures.
fn check_regions(contest: &Contest, count: &ContestCount, reported: &[Finding]) -> Vec<Finding> {
    let mut regions: BTreeMap<&Id, Vec<&StationCount>> = BTreeMap::new();
    for station in &count.stations {
        if let Some(region) = &station.region {
            regions.entry(region).or_default().push(station);
        }
    }
    let too_many = regions.into_iter().filter_map(|(region, stations)| {
        let (ballots, voters) = (ballots(contest, stations.iter().copied()), registered_voters(stations));
        let finding = check_at_most(Code::MoreBallotsThanVoters, ("ballots", Some(ballots)), ("voters", voters))?;
        let is_same =
            |other: &Finding| finding.values.iter().all(|(name, value)| other.values.get(name) == Some(value));
        (!reported.iter().any(is_same)).then(|| finding.clone().with_text("region", region))
    });
    too_many.collect()
}

/// Returns a blocking finding if the named figure `part` exceeds `whole` and both are known.
fn check_at_most(code: Code, part: (&str, Option<u64>), whole: (&str, Option<u64>)) -> Option<Finding> {
    let (value, limit) = (part.1?, whole.1?);
    (value > limit).then(|| Finding::new(code, Severity::Blocking).with(part.0, value).with(whole.0, limit))
}

/// Returns the total number of ballots cast at these stations.
pub(crate) fn ballots<'a>(contest: &Contest, stations: impl IntoIterator<Item = &'a StationCount>) -> u64 {
    stations
        .into_iter()
        .map(|station| unstated::ballots_cast(&station.count, contest.votes_each))
        .fold(0, u64::saturating_add)
}

/// Returns the total number of registered voters, or `None` if it is unknown or 0. Some publishers write 0 for unknown.
fn registered_voters<'a>(stations: impl IntoIterator<Item = &'a StationCount>) -> Option<u64> {
    sum(stations, Account::OnList).filter(|voters| *voters > 0)
}

/// Sums an account over stations. Returns `None` unless every station reports it.
fn sum<'a>(stations: impl IntoIterator<Item = &'a StationCount>, account: Account) -> Option<u64> {
    let mut figures = stations.into_iter().map(|station| station.count.account(account));
    let first = figures.next()??;
    figures.try_fold(first, |sum, figure| sum.checked_add(figure?))
}
