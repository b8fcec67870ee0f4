//! Tracks which sums of stations the results of an election have published, so that a later result reveals no vote by
//! its difference from them.
//!
//! All that a reader can derive are the sums of the finest groups into which the rows of those results divide the
//! stations. None of these reveals a vote. That remains so if a new result keeps each group whole, merges new stations
//! only with each other, and splits no group into a part that reveals a vote. Corrections are not considered: they are
//! possible at any size.

use std::collections::{BTreeMap, BTreeSet};

use saylau_tally::count::{ContestCount, Count, Overflow, StationCount};
use saylau_tally::election::{Contest, Election};
use saylau_tally::secrecy::{Merging, Policy, RevealTest, StationGroup};
use saylau_tally::text::Id;
use serde::{Deserialize, Serialize};

use super::MergedRow;
use super::merge::merge;

/// The groups of stations whose sums can be derived from the results so far, by contest and constituency. It has only
/// the stations that the last result counted.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Published(BTreeMap<Id, BTreeMap<Id, Vec<Group>>>);

/// The stations of a group. Nearly every group has one.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(untagged)]
enum Group {
    One(Id),
    Several(Vec<Id>),
}

impl Group {
    fn stations(&self) -> &[Id] {
        match self {
            Self::One(station) => std::slice::from_ref(station),
            Self::Several(stations) => stations,
        }
    }
}

/// How a new result relates to the earlier ones.
#[derive(Default)]
pub struct Protection {
    /// The stations that must share a row.
    pub kept: Vec<StationGroup>,
    /// The added and annulled stations that would reveal a vote, however the rows are merged.
    pub revealing: Vec<StationGroup>,
}

impl Published {
    /// Returns `true` if nothing has been published.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Adds a contest's `count`, which a result published with the `merged` rows.
    pub fn add(&mut self, count: &ContestCount, merged: &[MergedRow]) {
        let mut earlier = self.0.remove(&count.contest).unwrap_or_default();
        let merged = merged.iter().filter(|row| row.contest == count.contest);
        let row_of: BTreeMap<(&Id, &Id), &Id> =
            merged.flat_map(|row| row.stations.iter().map(move |id| ((&row.constituency, id), &row.row))).collect();
        let constituencies = self.0.entry(count.contest.clone()).or_default();
        for rows in count.stations.chunk_by(|left, right| left.constituency == right.constituency) {
            let constituency = &rows[0].constituency;
            // Earlier groups can only divide merged rows.
            let earlier = if row_of.is_empty() { Vec::new() } else { earlier.remove(constituency).unwrap_or_default() };
            let numbered = earlier.iter().enumerate();
            let group_of: BTreeMap<&Id, usize> = numbered
                .flat_map(|(number, group)| group.stations().iter().map(move |station| (station, number)))
                .collect();
            let (mut groups, mut shared) = (Vec::with_capacity(rows.len()), BTreeMap::<_, Vec<Id>>::new());
            for StationCount { station, .. } in rows {
                match row_of.get(&(constituency, station)) {
                    Some(row) => shared.entry((row, group_of.get(station))).or_default().push(station.clone()),
                    None => groups.push(Group::One(station.clone())),
                }
            }
            groups.extend(shared.into_values().map(Group::Several));
            constituencies.insert(constituency.clone(), groups);
        }
    }

    /// Returns what a result with these `counts` must do to reveal nothing by its difference from the earlier ones.
    ///
    /// # Errors
    ///
    /// Returns an error if a sum overflows.
    pub fn protect(
        &self,
        election: &Election,
        counts: &[ContestCount],
        policy: &Policy,
    ) -> Result<Protection, Overflow> {
        let mut protection = Protection::default();
        for (index, (contest, count)) in election.contests.iter().zip(counts).enumerate() {
            let (merging, min_ballots) = (policy.merging[index], policy.min_change_ballots);
            if merging == Merging::Off {
                continue;
            }
            let Some(earlier) = self.0.get(&contest.id) else { continue };
            for rows in count.stations.chunk_by(|left, right| left.constituency == right.constituency) {
                let constituency = &rows[0].constituency;
                let Some(groups) = earlier.get(constituency) else { continue };
                let test = RevealTest::new(contest, constituency, min_ballots, policy);
                let group = |stations: Vec<Id>| StationGroup {
                    contest: contest.id.clone(),
                    constituency: constituency.clone(),
                    stations,
                };
                let mut uncovered: BTreeMap<&Id, &StationCount> = rows.iter().map(|row| (&row.station, row)).collect();
                let mut revealing = BTreeSet::new();
                for stations in groups.iter().map(Group::stations) {
                    let (left, gone): (Vec<&Id>, Vec<&Id>) = stations.iter().partition(|id| uncovered.contains_key(id));
                    let counts: Vec<&Count> =
                        left.iter().filter_map(|id| uncovered.remove(id)).map(|row| &row.count).collect();
                    if !left.is_empty() && !gone.is_empty() {
                        let annulled = annulled_counts(contest, constituency, &gone);
                        if reveals(&test, &left, counts)?
                            || annulled.map_or(Ok(true), |counts| reveals(&test, &gone, &counts))?
                        {
                            revealing.extend(gone.into_iter().cloned());
                        }
                    }
                    protection.kept.extend((left.len() > 1).then(|| group(left.into_iter().cloned().collect())));
                }
                let stations = uncovered.into_values().cloned().collect();
                let added = ContestCount { contest: contest.id.clone(), stations };
                let (added, merged) =
                    merge(contest, &added, (merging, min_ballots), policy)?.unwrap_or((added, Vec::new()));
                for row in &added.stations {
                    let merged = merged.iter().find(|merged| merged.row == row.station);
                    let stations = merged.map_or(std::slice::from_ref(&row.station), |merged| &merged.stations);
                    if test.reveals(stations, &row.count)? {
                        revealing.extend(stations.iter().cloned());
                    } else {
                        protection.kept.extend(merged.map(MergedRow::group));
                    }
                }
                protection.revealing.extend((!revealing.is_empty()).then(|| group(revealing.into_iter().collect())));
            }
        }
        Ok(protection)
    }
}

/// Returns `true` if the sum of `counts`, which are those of `stations`, reveals a vote.
fn reveals<'c>(
    test: &RevealTest,
    stations: &[&Id],
    counts: impl IntoIterator<Item = &'c Count>,
) -> Result<bool, Overflow> {
    let mut counts = counts.into_iter();
    let Some(first) = counts.next() else { return Ok(false) };
    let sum = counts.try_fold(first.clone(), |mut sum, count| sum.add(count).map(|()| sum))?;
    test.reveals(stations.iter().copied(), &sum)
}

/// Returns the figures that `stations` had when they were annulled, or `None` if one has gone in another way.
fn annulled_counts(contest: &Contest, constituency: &Id, stations: &[&Id]) -> Option<Vec<Count>> {
    let options = &contest.constituency(constituency)?.options;
    let count = |station: &&Id| {
        let annulled = contest.annulled_stations().filter(|own| own.constituency == *constituency);
        Some(annulled.filter(|own| own.station == **station).last()?.figures.as_ref()?.to_station_count(options))
    };
    stations.iter().map(count).collect()
}
