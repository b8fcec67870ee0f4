//! Withholds and validates the annulments in a record.

use std::collections::BTreeSet;

use saylau_i18n::message::msg;
use saylau_tally::annulment::{AnnulledStation, Annulment, Area};
use saylau_tally::count::ContestCount;
use saylau_tally::election::{Contest, Election};
use saylau_tally::secrecy::{Merging, Policy, RevealTest};
use saylau_tally::text::Id;

use crate::difference::{Difference, difference};
use crate::record::Record;
use crate::secrecy::MergedRow;

/// Returns `election` without the annulled figures that could reveal a vote.
///
/// A contest that merges small stations withholds all its annulled figures if one of them reveals a vote or if it has
/// merged rows, since an earlier result may have had an annulled station in the same row as a small one.
pub fn publish(election: &Election, policy: &Policy, merged: &[MergedRow]) -> Election {
    let mut election = election.clone();
    for ((contest, merging), bound) in election.contests.iter_mut().zip(&policy.merging).zip(&policy.min_ballots) {
        let reveals_vote = |station: &AnnulledStation| {
            let options = contest.constituency(&station.constituency).map_or(&[][..], |paper| &paper.options);
            let test = RevealTest::new(contest, &station.constituency, *bound, policy);
            let mut counts = station.figures.iter().map(|figures| figures.to_station_count(options));
            counts.any(|count| test.reveals([&station.station], &count) == Ok(true))
        };
        let has_merged_rows = merged.iter().any(|row| row.contest == contest.id);
        if *merging != Merging::Off && (has_merged_rows || contest.annulled_stations().any(reveals_vote)) {
            for station in contest.annulments.iter_mut().flat_map(|annulment| &mut annulment.stations) {
                (station.figures, station.corrections) = (None, Vec::new());
            }
        }
    }
    election
}

impl Record {
    /// Returns `true` if annulments leave a constituency with no counted station and no repeat voting.
    pub fn is_annulled(&self, contest: &Id, constituency: &Id) -> bool {
        self.election
            .contest(contest)
            .zip(self.contest_sums(contest))
            .is_some_and(|(contest, sums)| contest.is_annulled_in(constituency, sums))
    }
}

/// Checks that `counts` has a row in an annulled place only for the stations that voted again, and that a result with
/// pending repeat voting is provisional.
pub fn check(record: &Record, counts: &[ContestCount]) -> Option<Difference> {
    let contests = record.election.contests.iter().zip(counts).enumerate();
    let (index, contest, station) = contests
        .filter(|(_, (contest, _))| !contest.annulments.is_empty())
        .find_map(|(index, (contest, count))| Some((index, contest, misplaced_station(record, contest, count)?)))?;
    let expected = msg!("expected-no-annulled-votes", contest = contest.id);
    Some(difference("record.json", format!("election.contests[{index}].annulments"), expected, station.as_str()))
}

fn misplaced_station<'r>(record: &'r Record, contest: &'r Contest, count: &'r ContestCount) -> Option<&'r Id> {
    let merged = record.secrecy.merged.iter().filter(|row| row.contest == contest.id);
    let merged = merged.flat_map(|row| row.stations.iter().map(|station| (&row.constituency, station)));
    let counted: BTreeSet<_> =
        count.stations.iter().map(|row| (&row.constituency, &row.station)).chain(merged).collect();
    let mut seen = BTreeSet::new();
    // Only a station's last annulment determines whether it is counted.
    for annulment in contest.annulments.iter().rev() {
        let misplaced = annulment.stations.iter().find(|entry| {
            let key = (&entry.constituency, &entry.station);
            (seen.insert(key) && counted.contains(&key) != entry.repeated)
                || (entry.repeated && !(annulment.votes_again && annulment.repeat_date.is_some()))
                || (!entry.repeated && annulment.votes_again && !record.provisional)
                || contest.constituency(&entry.constituency).is_none()
        });
        if let Some(entry) = misplaced {
            return Some(&entry.station);
        }
    }
    let rows = count.stations.iter().filter(|row| row.count.stations == 1);
    let mut unlisted = rows.filter(|row| !seen.contains(&(&row.constituency, &row.station)));
    let is_in = |annulment: &Annulment, region: Option<&Id>, constituency: &Id| match annulment.area {
        Area::Station => false,
        Area::Region => region == Some(&annulment.place),
        Area::Constituency => *constituency == annulment.place,
    };
    let own = || contest.annulments.iter().filter(|annulment| annulment.part.is_none());
    let row = unlisted.find(|row| own().any(|annulment| is_in(annulment, row.region.as_ref(), &row.constituency)));
    row.map(|row| &row.station)
}
