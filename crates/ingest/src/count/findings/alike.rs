//! Warns about confusable names and about stations that appear in two regions. Nothing is merged automatically.
//!
//! A party spelt in two ways is treated as two parties, and a station spelt in two ways is counted twice. Only a person
//! can decide whether two names are the same, so this module only reports that they look similar.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use rayon::prelude::*;
use saylau_manifest::Layout;
use saylau_sources::alike::fold;
use saylau_tally::count::ContestCount;
use saylau_tally::election::{BallotOption, Election};
use saylau_tally::finding::{Code, Finding, Severity};
use saylau_tally::text::{Id, Text};

use super::FindingExt;
use crate::count::scope::Scope;

/// Warns about confusable names of options, constituencies, regions and stations, and about stations in two regions.
/// `election` includes the constituencies and regions found in the files. From revision 3, the names of options
/// are left to the importer's checks.
pub(crate) fn check(scope: &Scope, election: &Election, counts: &[ContestCount]) -> Vec<Finding> {
    let mut findings = Vec::new();
    let checks_options = !scope.file.extra().flags.asks_about_reading;
    for contest in &election.contests {
        let mut contest_groups = BTreeSet::new();
        let mut seen: Option<&[BallotOption]> = None;
        for constituency in &contest.constituencies {
            // Most constituencies share one ballot paper.
            if checks_options && seen != Some(&constituency.options) {
                let names = constituency.options.iter().map(|option| named_item(&option.id, &option.name));
                contest_groups.extend(confusable_groups(&names.collect::<Vec<_>>()));
            }
            seen = Some(&constituency.options);
        }
        let constituencies: Vec<NamedItem> =
            contest.constituencies.iter().map(|item| named_item(&item.id, &item.name)).collect();
        contest_groups.extend(confusable_groups(&constituencies));
        findings.extend(contest_groups.into_iter().map(|names| finding(&names).about(&contest.id)));
    }
    let regions: Vec<NamedItem> = election.regions.iter().map(|region| named_item(&region.id, &region.name)).collect();
    let mut global_groups: BTreeSet<String> = confusable_groups(&regions).into_iter().collect();
    global_groups.extend(confusable_groups(&station_names(scope, counts)));
    if checks_options {
        global_groups.extend(confusable_spellings(scope));
    }
    findings.extend(global_groups.iter().map(|names| finding(names)));
    findings.extend(check_station_regions(counts));
    findings
}

fn finding(names: &str) -> Finding {
    Finding::new(Code::NamesAlike, Severity::Warning).with_text("names", names)
}

/// An item's label for messages, and all of its names, folded for comparison.
type NamedItem = (String, Vec<String>);

fn named_item(id: &Id, name: &Text) -> NamedItem {
    let names = [&name.kk, &name.ru, &name.en].into_iter().flatten();
    (id.to_string(), names.map(String::as_str).chain([id.as_str()]).map(fold).collect())
}

/// Returns the names of the stations in the register or, without one, of the counted stations.
fn station_names(scope: &Scope, counts: &[ContestCount]) -> Vec<NamedItem> {
    let registered = scope.register.into_iter().flat_map(|register| &register.stations);
    let mut ids: Vec<&Id> = registered.map(|registered| &registered.station).collect();
    if ids.is_empty() {
        let new = counts
            .iter()
            .enumerate()
            .filter(|(index, count)| *index == 0 || !have_same_stations(&counts[index - 1], count));
        ids.extend(new.flat_map(|(_, count)| &count.stations).map(|station| &station.station));
    }
    ids.par_sort_unstable();
    ids.dedup();
    ids.into_par_iter().map(|id| (id.to_string(), vec![fold(id.as_str())])).collect()
}

/// Finds spellings within one source that look alike but map to different options.
fn confusable_spellings(scope: &Scope) -> Vec<String> {
    let choices = scope.settings.sources.iter().filter_map(|source| match &source.layout {
        Layout::Choice { choices, .. } | Layout::Cvr { choices, .. } => Some(choices),
        Layout::Totals(description) => Some(&description.choices),
        Layout::Marks { .. } => None,
    });
    let mut found = Vec::new();
    for choices in choices {
        let mut meanings: BTreeMap<&str, NamedItem> = BTreeMap::new();
        for (spelling, meaning) in choices {
            let (label, names) = meanings.entry(meaning).or_default();
            if !label.is_empty() {
                label.push_str(", ");
            }
            label.push_str(spelling);
            names.push(fold(spelling));
        }
        let to_item = |(meaning, (text, names)): (&str, NamedItem)| (format!("{text} = {meaning}"), names);
        found.extend(confusable_groups(&meanings.into_iter().map(to_item).collect::<Vec<_>>()));
    }
    found
}

/// Finds groups of distinct items that share a folded name, and formats each group as one line.
fn confusable_groups(items: &[NamedItem]) -> Vec<String> {
    let names =
        items.iter().enumerate().flat_map(|(index, (_, names))| names.iter().map(move |name| (name.as_str(), index)));
    let mut names: Vec<(&str, usize)> = names.filter(|(name, _)| !name.is_empty()).collect();
    names.par_sort_unstable();
    names.dedup();
    let same = names.chunk_by(|(previous, _), (next, _)| previous == next).filter(|same| same.len() > 1);
    let groups: BTreeSet<Vec<usize>> = same.map(|same| same.iter().map(|(_, index)| *index).collect()).collect();
    let format_group =
        |group: Vec<usize>| group.iter().map(|index| format!("“{}”", items[*index].0)).collect::<Vec<_>>().join(", ");
    groups.into_iter().map(format_group).collect()
}

/// Returns `true` if two contests have the same stations in the same regions, as contests on one ballot do.
fn have_same_stations(left: &ContestCount, right: &ContestCount) -> bool {
    let (left, right) = (&left.stations, &right.stations);
    left.len() == right.len()
        && left.iter().zip(right).all(|(left, right)| (&left.station, &left.region) == (&right.station, &right.region))
}

/// Warns about stations that are assigned to different regions, in different contests or within one.
fn check_station_regions(counts: &[ContestCount]) -> Vec<Finding> {
    let mut first: HashMap<&Id, (&Id, &Id)> =
        HashMap::with_capacity(counts.first().map_or(0, |count| count.stations.len()));
    let mut findings = Vec::new();
    for (index, count) in counts.iter().enumerate() {
        if index > 0 && findings.is_empty() && have_same_stations(&counts[index - 1], count) {
            continue;
        }
        for station in &count.stations {
            let Some(region) = &station.region else { continue };
            let (contest, other) = *first.entry(&station.station).or_insert((&count.contest, region));
            if other != region {
                let finding = Finding::new(Code::StationInTwoRegions, Severity::Warning)
                    .about(&count.contest)
                    .for_station(&station.station)
                    .with_text("region", region)
                    .with_text("other", other)
                    .with_text("first", contest);
                findings.push(finding);
            }
        }
    }
    findings
}

#[cfg(test)]
mod tests {
    use saylau_tally::count::{Count, StationCount};

    use super::*;

    #[test]
    fn reports_two_regions_within_one_contest() {
        // Ballots are tallied per constituency, so a station can have two rows in one contest.
        let id = |text: &str| Id::new(text).unwrap();
        let row = |constituency, region| StationCount {
            station: id("17"),
            region: Some(id(region)),
            constituency: id(constituency),
            count: Count::of_station(vec![1], []),
        };
        let count = |second| ContestCount { contest: id("c"), stations: vec![row("1", "AKM"), row("2", second)] };
        let found = |second| {
            check_station_regions(&[count(second)]).iter().map(|finding| finding.code.clone()).collect::<Vec<_>>()
        };
        assert_eq!((found("ALM"), found("AKM")), (vec!["station-in-two-regions".to_owned()], vec![]));
    }
}
