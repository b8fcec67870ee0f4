//! Detects when two results of one election together reveal stations that each hides on its own.
//!
//! Merging hides a station's figures only while the other stations in the row cannot be subtracted. A later result that
//! merges the stations differently, or not at all, makes that subtraction possible.

use std::collections::{BTreeMap, BTreeSet};

use saylau_tally::count::{Accounts, ContestCount, Count, Figure};
use saylau_tally::secrecy::disclosures;
use saylau_tally::text::Id;

use crate::record::Record;

/// Stations whose votes would be revealed, and the grouping that keeps them hidden.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Disclosed {
    /// The affected stations.
    pub stations: Vec<Id>,
    /// The groups of stations that share a row in the earlier result. Keeping these groups reveals nothing new.
    pub together: Vec<Vec<Id>>,
}

/// A set of stations and their combined count, either published or derivable.
type StationSum = (BTreeSet<Id>, Count);

/// Returns the first set of stations revealed by combining two results, each given with its published rows.
pub fn of(earlier: (&Record, &[ContestCount]), later: (&Record, &[ContestCount])) -> Option<Disclosed> {
    let stations =
        later.0.election.contests.iter().zip(&later.0.secrecy.min_ballots).find_map(|(contest, min_ballots)| {
            contest.constituencies.iter().find_map(|constituency| {
                let options: Vec<&Id> = constituency.options.iter().map(|option| &option.id).collect();
                let reveals_vote = |count: &Count| {
                    disclosures(count, &options, contest.votes_each, *min_ballots).is_ok_and(|found| !found.is_empty())
                };
                let [before, after] =
                    [earlier, later].map(|result| published_rows(result, &contest.id, &constituency.id));
                let has_all_options = |(_, count): &StationSum| count.votes.len() == options.len();
                if before.iter().all(has_all_options) { find_revealed(&before, &after, reveals_vote) } else { None }
            })
        })?;
    Some(Disclosed { stations: stations.into_iter().collect(), together: merged_groups(earlier.0) })
}

/// Returns the published rows of a constituency.
fn published_rows((record, counts): (&Record, &[ContestCount]), contest: &Id, constituency: &Id) -> Vec<StationSum> {
    let rows = counts.iter().filter(|count| count.contest == *contest).flat_map(|count| &count.stations);
    let merged =
        record.secrecy.merged.iter().filter(|row| (&row.contest, &row.constituency) == (contest, constituency));
    let merged: BTreeMap<&Id, &[Id]> = merged.map(|row| (&row.row, &row.stations[..])).collect();
    let stations = |row: &Id| merged.get(row).copied().unwrap_or(std::slice::from_ref(row)).iter().cloned().collect();
    let in_constituency = rows.filter(|row| row.constituency == *constituency);
    in_constituency.map(|row| (stations(&row.station), row.count.clone())).collect()
}

fn find_revealed(
    before: &[StationSum],
    after: &[StationSum],
    reveals_vote: impl Fn(&Count) -> bool,
) -> Option<BTreeSet<Id>> {
    // The same grouping allows no subtraction.
    if before.iter().map(|(stations, _)| stations).eq(after.iter().map(|(stations, _)| stations)) {
        return None;
    }
    let hidden = |rows: &[StationSum]| -> BTreeSet<Id> {
        rows.iter().filter(|(stations, _)| stations.len() > 1).flat_map(|(stations, _)| stations.clone()).collect()
    };
    let (hidden_before, hidden_after) = (hidden(before), hidden(after));
    // Look for a previously merged station that now appears in a revealing row.
    let exposed = after.iter().find(|(stations, count)| {
        !stations.is_disjoint(&hidden_before)
            && before.iter().all(|(other, _)| other != stations)
            && reveals_vote(count)
    });
    if let Some((stations, _)) = exposed {
        return Some(stations.clone());
    }
    let mut known: Vec<StationSum> = Vec::new();
    for (stations, count) in before.iter().chain(after) {
        let is_relevant = stations.is_subset(&hidden_before) || stations.is_subset(&hidden_after);
        if is_relevant && known.iter().all(|(other, _)| other != stations) {
            known.push((stations.clone(), count.clone()));
        }
    }
    // Each derived sum may yield others. The loop terminates because every iteration adds a new set of stations, and
    // there are finitely many.
    loop {
        known.sort_by_key(|(stations, _)| stations.len());
        let derived = known.iter().filter_map(|whole| remainder(whole, &known));
        let new: Vec<StationSum> = derived.filter(|(rest, _)| known.iter().all(|(other, _)| other != rest)).collect();
        if let Some((stations, _)) = new.iter().find(|(_, count)| reveals_vote(count)) {
            return Some(stations.clone());
        }
        let next = new.into_iter().next()?;
        known.push(next);
    }
}

/// Subtracts from a sum the known sums of disjoint subsets of its stations. Returns `None` if there are none, or if a
/// subtraction underflows because the figures changed between the results.
fn remainder((stations, count): &StationSum, known: &[StationSum]) -> Option<StationSum> {
    let (mut rest, mut remaining) = (stations.clone(), count.clone());
    for (part, part_count) in known {
        if part.len() < rest.len() && part.is_subset(&rest) {
            remaining = checked_subtract(&remaining, part_count)?;
            rest = rest.difference(part).cloned().collect();
        }
    }
    (rest.len() < stations.len()).then_some((rest, remaining))
}

fn checked_subtract(whole: &Count, part: &Count) -> Option<Count> {
    let votes =
        whole.votes.iter().zip(&part.votes).map(|(whole, part)| whole.checked_sub(*part)).collect::<Option<_>>()?;
    let mut accounts = Accounts::new();
    for (account, figure) in whole.accounts.iter() {
        let subtrahend = part.accounts.get(account).copied().unwrap_or_default();
        let remaining = Figure {
            sum: figure.sum.checked_sub(subtrahend.sum)?,
            stations: figure.stations.checked_sub(subtrahend.stations)?,
        };
        if remaining.stations > 0 {
            accounts.insert(*account, remaining);
        }
    }
    Some(Count { stations: whole.stations.checked_sub(part.stations)?, votes, accounts })
}

/// Groups the stations of merged rows, combining groups that share a station.
fn merged_groups(record: &Record) -> Vec<Vec<Id>> {
    let mut groups: Vec<BTreeSet<Id>> = Vec::new();
    for row in &record.secrecy.merged {
        let mut group: BTreeSet<Id> = row.stations.iter().cloned().collect();
        let overlapping: Vec<_> = groups.extract_if(.., |other| !other.is_disjoint(&group)).flatten().collect();
        group.extend(overlapping);
        groups.push(group);
    }
    groups.sort();
    groups.into_iter().map(|group| group.into_iter().collect()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn row(stations: &[&str], votes: [u64; 2]) -> StationSum {
        let stations: BTreeSet<Id> = stations.iter().map(|id| Id::new(*id).unwrap()).collect();
        let count = Count {
            stations: u64::try_from(stations.len()).unwrap(),
            votes: votes.to_vec(),
            accounts: Accounts::new(),
        };
        (stations, count)
    }

    fn revealed(before: &[StationSum], after: &[StationSum]) -> Option<Vec<String>> {
        let is_small = |count: &Count| (1..3).contains(&count.votes.iter().sum::<u64>());
        find_revealed(before, after, is_small).map(|stations| stations.iter().map(Id::to_string).collect())
    }

    #[test]
    fn regrouping_reveals_station() {
        let night = [row(&["1"], [90, 80]), row(&["2", "4"], [60, 42])];
        let morning = [row(&["1"], [90, 80]), row(&["2", "3"], [50, 52]), row(&["4"], [60, 40])];
        assert_eq!(revealed(&night, &morning), Some(vec!["2".to_owned()]));
        assert_eq!(revealed(&night, &night), None);
        let kept = [row(&["1"], [90, 80]), row(&["2", "4"], [60, 42]), row(&["3"], [50, 50])];
        assert_eq!(revealed(&night, &kept), None);
    }

    #[test]
    fn unmerging_reveals_station() {
        let hidden = [row(&["1", "2"], [60, 42])];
        assert_eq!(revealed(&hidden, &[row(&["1"], [60, 40]), row(&["2"], [0, 2])]), Some(vec!["2".to_owned()]));
    }

    #[test]
    fn repeated_subtraction_reveals_station() {
        let before = [row(&["1", "2"], [50, 52]), row(&["3", "4"], [70, 70])];
        // 4 is published and yields 3. Subtracting 3 from 2+3 then yields 2.
        let after = [row(&["1"], [50, 50]), row(&["2", "3"], [30, 42]), row(&["4"], [40, 30])];
        assert_eq!(revealed(&before, &after), Some(vec!["2".to_owned()]));
    }
}
