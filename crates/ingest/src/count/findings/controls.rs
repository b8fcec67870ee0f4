//! Compares the count with control figures, which are totals obtained independently of the input files.

use std::collections::{BTreeMap, BTreeSet};

use saylau_manifest::ControlFigures;
use saylau_tally::count::{Account, ContestCount, Count, StationCount};
use saylau_tally::election::Election;
use saylau_tally::finding::{Code, Finding, Severity};
use saylau_tally::outcome::Value;
use saylau_tally::text::Id;

use super::FindingExt;
use crate::count::unstated::ballots_cast;

/// A station paired with the index of its contest.
type Station<'c> = (usize, &'c StationCount);

/// The extent to which control figures confirm the ballots.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Reconciled {
    None,
    Some,
    All,
}

/// Returns a blocking finding for each control figure that differs from the count.
pub(crate) fn check(
    controls: &[ControlFigures],
    election: &Election,
    counts: &[ContestCount],
) -> (Vec<Finding>, Reconciled) {
    let contest_stations = |index: usize| counts[index].stations.iter().map(move |station| (index, station));
    let mut by_name: BTreeMap<&str, Vec<Station>> = BTreeMap::new();
    if controls.iter().any(|control| control.station.is_some()) {
        for station in (0..counts.len()).flat_map(contest_stations) {
            by_name.entry(last_component(station.1.station.as_str())).or_default().push(station);
        }
    }
    let (mut findings, mut confirmed) = (Vec::new(), BTreeSet::new());
    for control in controls {
        let mut stations = match &control.station {
            Some(name) => by_name.get(last_component(name)).cloned().unwrap_or_default(),
            None => control.contests.iter().copied().flat_map(contest_stations).collect(),
        };
        stations.retain(|station| covers(control, *station));
        findings.extend(differences(control, &stations, election));
        if control.ballots.is_some() {
            // A station's reported ballot total confirms nothing if missing votes could pass as unreported invalid
            // ballots.
            stations.retain(|(index, entry)| {
                let [ballots, invalid] = bounds(&entry.count, election.contests[*index].votes_each);
                ballots.0 == ballots.1
                    && ((control.invalid.is_some() && invalid.0 == invalid.1) || is_accounted_for(&entry.count))
            });
            confirmed.extend(stations.iter().map(|(index, entry)| (*index, &entry.constituency, &entry.station)));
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

/// Returns the name of a station without the places that qualify it.
pub(crate) fn last_component(station: &str) -> &str {
    station.rsplit('/').next().unwrap_or(station)
}

fn covers(control: &ControlFigures, (contest, station): Station) -> bool {
    let is_named =
        |name| station.station.as_str().strip_suffix(name).is_some_and(|rest| rest.is_empty() || rest.ends_with('/'));
    control.contests.contains(&contest)
        && control.region.as_deref().is_none_or(|region| station.region.as_ref().map(Id::as_str) == Some(region))
        && control.constituency.as_deref().is_none_or(|constituency| station.constituency.as_str() == constituency)
        && control.station.as_deref().is_none_or(is_named)
}

/// The inclusive lower and upper bounds of a figure.
type Bounds = (u64, u64);

/// Returns the bounds on a station's total ballots and invalid ballots. These may be ranges if voters have several
/// votes, because the votes then do not determine the number of ballots.
fn bounds(count: &Count, votes_each: u64) -> [Bounds; 2] {
    let [in_boxes, invalid, valid] =
        [Account::InBoxes, Account::Invalid, Account::Valid].map(|line| count.account(line));
    let votes = count.votes_cast().unwrap_or(u64::MAX);
    let (min_valid, max_valid) = valid.map_or((votes.div_ceil(votes_each), votes), |valid| (valid, valid));
    // Blank ballots count as invalid, but a table may report them without the invalid total.
    let spoilt = if in_boxes.or(invalid).is_none() { &[Account::Blank, Account::Overvoted][..] } else { &[] };
    let spoilt = spoilt.iter().filter_map(|line| count.account(*line));
    let min_cast = spoilt.fold(ballots_cast(count, votes_each), u64::saturating_add);
    let cast = (min_cast, in_boxes.unwrap_or(min_cast.saturating_add(max_valid - min_valid)));
    let rest = (cast.1.saturating_sub(max_valid), cast.0.saturating_sub(min_valid));
    [cast, invalid.map_or(rest, |invalid| (invalid, invalid))]
}

fn differences(control: &ControlFigures, stations: &[Station], election: &Election) -> Vec<Finding> {
    let add = |sum: Bounds, addend: Bounds| (sum.0.saturating_add(addend.0), sum.1.saturating_add(addend.1));
    let [cast, invalid] = stations
        .iter()
        .map(|(index, entry)| bounds(&entry.count, election.contests[*index].votes_each))
        .fold([(0, 0); 2], |sums, addend| [add(sums[0], addend[0]), add(sums[1], addend[1])]);
    let figures = [
        ("ballots", control.ballots, cast),
        ("invalid", control.invalid, invalid),
        ("stations", control.stations, (stations.len() as u64, stations.len() as u64)),
    ];
    let mut template = Finding::new(Code::ControlFigureDiffers, Severity::Blocking);
    if let [only] = control.contests[..] {
        template = template.about(&election.contests[only].id);
    }
    if let ([(_, only)], Some(_)) = (stations, &control.station) {
        template = template.station(&only.station);
    }
    for (key, name) in
        [("region", &control.region), ("constituency", &control.constituency), ("place", &control.station)]
    {
        template.values.extend(name.clone().map(|name| (key.to_owned(), Value::Text(name))));
    }
    let differs = |(figure, expected, (min, max)): (&str, Option<u64>, Bounds)| {
        let counted = expected?.max(min).min(max);
        let expected = expected.filter(|expected| *expected != counted)?;
        let finding = template.clone().with_text("figure", figure).with("expected", expected).with("counted", counted);
        Some(finding.with("difference", expected.abs_diff(counted)))
    };
    figures.into_iter().filter_map(differs).collect()
}
