//! The second stage of a count: completes the definition of the election from its figures.

use std::collections::BTreeSet;

use saylau_manifest::Constituencies;
use saylau_tally::annulment::Annulment;
use saylau_tally::count::ContestCount;
use saylau_tally::election::{Constituency, Election, Region};
use saylau_tally::finding::{Code, Finding, Severity};
use saylau_tally::text::{Id, Text};

use super::findings::completeness;
use super::scope::Scope;

/// Returns the election with its `annulments`, and with unlisted regions and constituencies filled in from the counts.
pub(crate) fn complete_election(scope: &Scope, counts: &[ContestCount], annulments: Vec<Vec<Annulment>>) -> Election {
    let mut election = scope.settings.election.clone();
    for (index, (count, annulments)) in counts.iter().zip(annulments).enumerate() {
        election.contests[index].annulments = annulments;
        if scope.settings.contests[index].constituencies == Constituencies::AsFound {
            election.contests[index].constituencies = found_constituencies(scope, index, count).into();
        }
    }
    if election.regions.is_empty() {
        let listed = election.contests.iter().flat_map(|contest| &contest.constituencies);
        let listed = listed.filter_map(|constituency| constituency.region.as_ref());
        let found = listed.chain(counts.iter().flat_map(|count| completeness::regions(&count.stations))).collect();
        election.regions =
            sort_naturally(found).into_iter().map(|id| Region { name: Text::same(id.as_str()), id }).collect();
    }
    election
}

pub(crate) fn found_constituencies(scope: &Scope, contest: usize, count: &ContestCount) -> Vec<Constituency> {
    let settings = &scope.settings.contests[contest];
    let mut found: BTreeSet<&Id> = count.stations.iter().map(|station| &station.constituency).collect();
    // In a second round only some constituencies vote again; the register contains all of them.
    let register = if settings.second_round { None } else { scope.register };
    let registered = register.into_iter().flat_map(|register| &register.stations);
    found.extend(registered.filter_map(|station| station.constituencies[contest].as_ref()));
    sort_naturally(found)
        .into_iter()
        .map(|id| Constituency {
            name: Text::same(id.as_str()),
            region: common_region(count, &id),
            id,
            seats: None,
            entitled: None,
            options: settings.shared.clone().into(),
        })
        .collect()
}

/// Returns the region of a constituency, if all of its stations are in the same region.
pub(crate) fn common_region(count: &ContestCount, constituency: &Id) -> Option<Id> {
    let mut stations = completeness::stations_in(count, constituency).iter();
    let first = stations.next()?.region.as_ref()?;
    stations.all(|station| station.region.as_ref() == Some(first)).then(|| first.clone())
}

pub(crate) fn sort_naturally(ids: BTreeSet<&Id>) -> Vec<Id> {
    let mut ids: Vec<Id> = ids.into_iter().cloned().collect();
    ids.sort_by(|a, b| saylau_sources::natural::natural(a.as_str(), b.as_str()));
    ids
}

/// Marks the `ranked` contests whose rule counts only first preferences, and returns a warning for each.
pub(crate) fn mark_first_preferences(scope: &Scope, ranked: &BTreeSet<usize>, election: &mut Election) -> Vec<Finding> {
    let first_preference_only =
        ranked.iter().copied().filter(|index| scope.settings.election.contests[*index].ranked_reading().is_none());
    let mark = |contest: usize| {
        election.contests[contest].ranked = !scope.settings.contests[contest].first_preferences;
        Finding::new(Code::FirstPreferences, Severity::Warning).about(scope.contest_id(contest))
    };
    first_preference_only.map(mark).collect()
}
