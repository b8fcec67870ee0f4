//! Sums that cannot be: more ballots than voters, or more electors at a sitting than there are.
//!
//! One station may have more ballots than its list has names, for voters from elsewhere vote there. In a sum of stations that evens out.

use std::collections::BTreeMap;

use saylau_tally::count::{Account, ContestCount, StationCount};
use saylau_tally::election::{Constituency, Contest, ContestKind, Election};
use saylau_tally::finding::{Finding, LaterCode, Severity};
use saylau_tally::outcome::Value;
use saylau_tally::text::Id;

use crate::doubts::completeness::stations_of;
use crate::unstated;

pub(crate) fn look(election: &Election, counts: &[ContestCount]) -> Vec<Finding> {
    let mut findings = Vec::new();
    for (contest, count) in election.contests.iter().zip(counts) {
        let mut found = Vec::new();
        for constituency in &contest.constituencies {
            let voters = voters(election, counts, contest, constituency);
            let here = in_constituency(contest, stations_of(count, &constituency.id), voters);
            found.extend(here.map(|finding| within(finding, &constituency.id)));
        }
        // Under a rule of its own a region may be anything, such as the ballots that came by post.
        if !matches!(contest.kind, ContestKind::Custom(_)) {
            found.extend(in_regions(contest, count, &found));
        }
        findings.extend(found.into_iter().map(|finding| finding.about(&contest.id)));
    }
    findings
}

/// The same finding with the constituency that it is about; the nation goes without saying.
pub(crate) fn within(finding: Finding, constituency: &Id) -> Finding {
    if *constituency == Id::nation() {
        finding
    } else {
        finding.with("constituency", Value::Text(constituency.to_string()))
    }
}

/// How many may vote in a constituency, where anybody says it. The electors of a second round are those of the first, on the same day.
pub(crate) fn voters(
    election: &Election,
    counts: &[ContestCount],
    contest: &Contest,
    constituency: &Constituency,
) -> Option<u64> {
    let of = |contest: &Id, constituency: &Constituency| {
        let count = || counts.iter().find(|count| count.contest == *contest);
        constituency.entitled.or_else(|| on_list(stations_of(count()?, &constituency.id)))
    };
    of(&contest.id, constituency).or_else(|| {
        let first = contest.first_round().filter(|_| contest.kind == ContestKind::Senate)?;
        of(first, election.contest(first)?.constituency(&constituency.id)?)
    })
}

fn in_constituency(contest: &Contest, stations: &[StationCount], voters: Option<u64>) -> impl Iterator<Item = Finding> {
    let ballots = Some(ballots(contest, stations));
    let present = sum(stations, Account::Present).filter(|_| contest.kind == ContestKind::Senate);
    [
        at_most(LaterCode::MoreBallotsThanVoters, ("ballots", ballots), ("voters", voters)),
        at_most(LaterCode::MorePresentThanElectors, ("present", present), ("electors", voters)),
        at_most(LaterCode::MoreBallotsThanPresent, ("ballots", ballots), ("present", present)),
    ]
    .into_iter()
    .flatten()
}

/// Regions with more ballots than voters, but for those that are a constituency of which it is `told` already.
fn in_regions(contest: &Contest, count: &ContestCount, told: &[Finding]) -> Vec<Finding> {
    let mut regions: BTreeMap<&Id, Vec<&StationCount>> = BTreeMap::new();
    for station in &count.stations {
        if let Some(region) = &station.region {
            regions.entry(region).or_default().push(station);
        }
    }
    let too_many = regions.into_iter().filter_map(|(region, stations)| {
        let (ballots, voters) = (ballots(contest, stations.iter().copied()), on_list(stations));
        let finding = at_most(LaterCode::MoreBallotsThanVoters, ("ballots", Some(ballots)), ("voters", voters))?;
        let is_same =
            |other: &Finding| finding.values.iter().all(|(name, value)| other.values.get(name) == Some(value));
        (!told.iter().any(is_same)).then(|| finding.clone().with("region", Value::Text(region.to_string())))
    });
    too_many.collect()
}

fn at_most(code: LaterCode, part: (&str, Option<u64>), whole: (&str, Option<u64>)) -> Option<Finding> {
    let (more, less) = (part.1?, whole.1?);
    (more > less).then(|| code.finding(Severity::Blocking).with(part.0, more).with(whole.0, less))
}

/// The ballots of some stations.
pub(crate) fn ballots<'a>(contest: &Contest, stations: impl IntoIterator<Item = &'a StationCount>) -> u64 {
    stations.into_iter().map(|one| unstated::ballots(&one.count, contest.votes_each)).fold(0, u64::saturating_add)
}

/// The voters on the lists. Some publishers write 0 where they do not know them.
fn on_list<'a>(stations: impl IntoIterator<Item = &'a StationCount>) -> Option<u64> {
    sum(stations, Account::OnList).filter(|voters| *voters > 0)
}

/// The sum of a line that every station states.
fn sum<'a>(stations: impl IntoIterator<Item = &'a StationCount>, account: Account) -> Option<u64> {
    let mut figures = stations.into_iter().map(|station| station.count.account(account));
    let first = figures.next()??;
    figures.try_fold(first, |sum, figure| sum.checked_add(figure?))
}
