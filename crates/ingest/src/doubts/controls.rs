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
            stations.retain(|(at, one)| {
                let [ballots, invalid] = bounds(&one.count, election.contests[*at].votes_each);
                ballots.0 == ballots.1
                    && ((control.invalid.is_some() && invalid.0 == invalid.1) || is_accounted_for(&one.count))
            });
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

/// The fewest and the most that a figure can be.
type Bounds = (u64, u64);

/// The ballots and the invalid ballots of a station. Where a voter has several votes, these do not tell how many
/// ballots they came from.
fn bounds(count: &Count, votes_each: u64) -> [Bounds; 2] {
    let [in_boxes, invalid, valid] =
        [Account::InBoxes, Account::Invalid, Account::Valid].map(|line| count.account(line));
    let votes = count.votes_cast().unwrap_or(u64::MAX);
    let (fewest, most) = valid.map_or((votes.div_ceil(votes_each), votes), |valid| (valid, valid));
    // Blank ballots are among the invalid ones, but a table may state them alone.
    let spoilt = [Account::Blank, Account::Overvoted]
        .into_iter()
        .filter(|_| in_boxes.or(invalid).is_none())
        .filter_map(|line| count.account(line));
    let least = spoilt.fold(ballots(count, votes_each), u64::saturating_add);
    let cast = (least, in_boxes.unwrap_or(least.saturating_add(most - fewest)));
    let rest = (cast.1.saturating_sub(most), cast.0.saturating_sub(fewest));
    [cast, invalid.map_or(rest, |invalid| (invalid, invalid))]
}

fn differences(control: &ControlFigures, stations: &[Station], election: &Election) -> Vec<Finding> {
    let add = |sum: Bounds, more: Bounds| (sum.0.saturating_add(more.0), sum.1.saturating_add(more.1));
    let [cast, invalid] = stations
        .iter()
        .map(|(at, one)| bounds(&one.count, election.contests[*at].votes_each))
        .fold([(0, 0); 2], |sums, more| [add(sums[0], more[0]), add(sums[1], more[1])]);
    let figures = [
        ("ballots", control.ballots, cast),
        ("invalid", control.invalid, invalid),
        ("stations", control.stations, (stations.len() as u64, stations.len() as u64)),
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
    let differs = |(figure, expected, (fewest, most)): (&str, Option<u64>, Bounds)| {
        let counted = expected?.max(fewest).min(most);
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
