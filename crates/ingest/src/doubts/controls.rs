//! Holds the count against the control figures, which come from outside the files.

use std::collections::{BTreeMap, BTreeSet};

use saylau_definition::ControlFigures;
use saylau_tally::count::{Account, ContestCount, Count, StationCount};
use saylau_tally::election::Election;
use saylau_tally::finding::{Finding, LaterCode, Severity};
use saylau_tally::outcome::Value;
use saylau_tally::text::Id;

use crate::unstated::ballots;

/// A station with the position of its contest.
type Station<'c> = (usize, &'c StationCount);

/// How many of the ballots a control figure confirms.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Reconciled {
    None,
    Some,
    All,
}

/// Returns a blocking finding for each control figure that the count does not have.
pub(crate) fn check(
    controls: &[ControlFigures],
    election: &Election,
    counts: &[ContestCount],
) -> (Vec<Finding>, Reconciled) {
    let of_contest = |at: usize| counts[at].stations.iter().map(move |station| (at, station));
    let mut by_name: BTreeMap<&str, Vec<Station>> = BTreeMap::new();
    if controls.iter().any(|control| control.station.is_some()) {
        for station in (0..counts.len()).flat_map(of_contest) {
            by_name.entry(last_part(station.1.station.as_str())).or_default().push(station);
        }
    }
    let (mut findings, mut confirmed) = (Vec::new(), BTreeSet::new());
    for control in controls {
        let mut stations = match &control.station {
            Some(name) => by_name.get(last_part(name)).cloned().unwrap_or_default(),
            None => control.contests.iter().copied().flat_map(of_contest).collect(),
        };
        stations.retain(|station| covers(control, *station));
        findings.extend(differences(control, &stations, election));
        if control.ballots.is_some() {
            // A station's own number of ballots would hide lost votes among invalid ballots that nobody states.
            stations.retain(|(_, one)| control.invalid.is_some() || is_accounted_for(&one.count));
            confirmed.extend(stations.iter().map(|(at, one)| (*at, &one.constituency, &one.station)));
        }
    }
    let reconciled = if confirmed.is_empty() || !findings.is_empty() {
        Reconciled::None
    } else if confirmed.len() < counts.iter().map(|count| count.stations.len()).sum() {
        Reconciled::Some
    } else {
        Reconciled::All
    };
    (findings, reconciled)
}

fn is_accounted_for(count: &Count) -> bool {
    count.account(Account::Invalid).or(count.account(Account::Valid)).is_some()
        || count.account(Account::InBoxes).is_none_or(|ballots| count.votes_cast().is_ok_and(|votes| votes >= ballots))
}

fn last_part(station: &str) -> &str {
    station.rsplit('/').next().unwrap_or(station)
}

fn covers(control: &ControlFigures, (contest, one): Station) -> bool {
    let is_named =
        |name| one.station.as_str().strip_suffix(name).is_some_and(|rest| rest.is_empty() || rest.ends_with('/'));
    control.contests.contains(&contest)
        && control.region.as_deref().is_none_or(|region| one.region.as_ref().map(Id::as_str) == Some(region))
        && control.constituency.as_deref().is_none_or(|constituency| one.constituency.as_str() == constituency)
        && control.station.as_deref().is_none_or(is_named)
}

fn differences(control: &ControlFigures, stations: &[Station], election: &Election) -> Vec<Finding> {
    let cast = |(at, one): &Station| {
        // Blank ballots are among the invalid ones, but a table may state them alone.
        let are_alone = one.count.account(Account::InBoxes).or(one.count.account(Account::Invalid)).is_none();
        let spoilt = [Account::Blank, Account::Overvoted]
            .into_iter()
            .filter(|_| are_alone)
            .filter_map(|line| one.count.account(line));
        spoilt.fold(ballots(&one.count, election.contests[*at].votes_each), u64::saturating_add)
    };
    let invalid = |station @ (_, one): &Station| {
        let valid = || one.count.account(Account::Valid).or(one.count.votes_cast().ok()).unwrap_or(u64::MAX);
        one.count.account(Account::Invalid).unwrap_or_else(|| cast(station).saturating_sub(valid()))
    };
    let figures = [
        ("ballots", control.ballots, stations.iter().map(cast).fold(0, u64::saturating_add)),
        ("invalid", control.invalid, stations.iter().map(invalid).fold(0, u64::saturating_add)),
        ("stations", control.stations, stations.len() as u64),
    ];
    let mut about = LaterCode::ControlFigureDiffers.finding(Severity::Blocking);
    if let [only] = control.contests[..] {
        about = about.about(&election.contests[only].id);
    }
    if let ([(_, only)], Some(_)) = (stations, &control.station) {
        about = about.station(&only.station);
    }
    for (key, name) in
        [("region", &control.region), ("constituency", &control.constituency), ("place", &control.station)]
    {
        about.values.extend(name.clone().map(|name| (key.to_owned(), Value::Text(name))));
    }
    let differs = |(figure, expected, counted): (&str, Option<u64>, u64)| {
        let expected = expected.filter(|expected| *expected != counted)?;
        let finding = about
            .clone()
            .with("figure", Value::Text(figure.to_owned()))
            .with("expected", expected)
            .with("counted", counted);
        Some(finding.with("difference", expected.abs_diff(counted)))
    };
    figures.into_iter().filter_map(differs).collect()
}
