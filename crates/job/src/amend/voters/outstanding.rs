//! Uses a table of voters that has more places than have reported so far.

use std::collections::{BTreeMap, BTreeSet};

use saylau_ingest::import::{ImportError, Role};
use saylau_manifest::manifest::AwaitedFormat;
use saylau_tally::election::Contest;
use saylau_tally::text::Id;

use super::VotersByContest;
use super::table::{VoterCounts, VoterTable};
use crate::amend::Editor;
use crate::amend::format::ElectionEdits;
use crate::contests::{all_papers, is_nationwide, is_second_round};
use crate::names::area_key;

/// The constituencies of a table that the files of votes do not name yet.
#[derive(Default)]
pub(super) struct Awaited {
    column: Option<usize>,
    /// Each constituency with its voters, by normalised name.
    places: BTreeMap<String, (Id, VoterCounts)>,
}

impl Awaited {
    /// Finds the constituencies in the `column` of `table` that no contest has.
    pub(super) fn find(table: &VoterTable, column: Option<usize>, contests: &[Contest]) -> Self {
        let known: BTreeSet<String> = all_papers(contests).map(|paper| area_key(paper.id.as_str())).collect();
        let listed = column.into_iter().flat_map(|column| table.sums_by(&[column]));
        let places = listed
            .filter(|(key, _)| !known.contains(key))
            .filter_map(|(key, (name, voters))| Some((key, (Id::new(name).ok()?, voters))));
        Self { column, places: places.collect() }
    }

    /// Returns `true` if a row of the table is in one of the constituencies.
    pub(super) fn covers(&self, row: &[String]) -> bool {
        !self.places.is_empty() && self.column.is_some_and(|column| self.places.contains_key(&area_key(&row[column])))
    }
}

impl Editor<'_> {
    /// Prefixes the names of the stations with their region or constituency, if the table numbers them within those.
    /// The files do not show this until two places have reported the same number.
    pub(super) fn name_stations_like(&mut self, table: &VoterTable) {
        // The corrections and results of a stored election refer to the present names.
        if self.plan.is_stored() {
            return;
        }
        let stations: Vec<_> = self.loaded.counts.iter().flat_map(|count| &count.stations).collect();
        let is_unique = |columns: &[usize]| table.sums_by(columns).len() == table.rows().count();
        let Some(&[station]) = table.station_columns(&stations).as_deref() else { return };
        if is_unique(&[station]) {
            return;
        }
        let is_scope = |role: &Role| table.column_headed(*role).is_some_and(|place| is_unique(&[place, station]));
        let Some(role) = [Role::Region, Role::Constituency].into_iter().find(is_scope) else { return };
        let contests: Vec<Id> = self.loaded.counts.iter().map(|count| count.contest.clone()).collect();
        for contest in &contests {
            for source in self.format().counted_sources(contest) {
                let keys = source.keys();
                let place = if role == Role::Region { keys.region.clone() } else { keys.constituency.clone() };
                if let (Some(place), Some(columns)) = (place, keys.station.as_mut())
                    && !columns.0.contains(&place)
                {
                    columns.0.insert(0, place);
                }
            }
        }
    }

    /// Lists the `awaited` constituencies in each first round that has constituencies. A register has their voters,
    /// so only another table is written `with_voters`.
    pub(super) fn write_awaited(
        &mut self,
        awaited: &Awaited,
        contests: &[Contest],
        with_voters: bool,
    ) -> Result<(), ImportError> {
        let unit = self.plan.weight_unit();
        let entry = |(id, VoterCounts { voters, present }): &(Id, VoterCounts)| AwaitedFormat {
            id: id.clone(),
            entitled: if with_voters { voters.map(|voters| voters.saturating_mul(unit)) } else { None },
            present: *present,
        };
        for contest in contests.iter().filter(|contest| !is_nationwide(contest) && !is_second_round(contest)) {
            self.contest_mut(&contest.id)?.awaited = awaited.places.values().map(entry).collect();
        }
        Ok(())
    }

    /// Moves the voters of the awaited constituencies that have now reported to their ballot papers.
    pub(super) fn settle_awaited(&mut self) -> Result<(), ImportError> {
        if self.plan.draft.format.contest.iter().all(|contest| contest.get_ref().awaited.is_empty()) {
            return Ok(());
        }
        let mut reported = VotersByContest::new();
        for contest in self.contests()? {
            let papers: BTreeMap<String, &Id> =
                contest.constituencies.iter().map(|paper| (area_key(paper.id.as_str()), &paper.id)).collect();
            let mut voters = BTreeMap::new();
            self.contest_mut(&contest.id)?.awaited.retain(|own| {
                let Some(&id) = papers.get(&area_key(own.id.as_str())) else { return true };
                if own.entitled.or(own.present).is_some() {
                    voters.insert(id.clone(), VoterCounts { voters: own.entitled, present: own.present });
                }
                false
            });
            reported.push(voters);
        }
        // A table that is given again has the current numbers.
        if self.request.details.voters.is_some() {
            Ok(())
        } else {
            self.write_voters("[[contest.awaited]]", reported, 1)
        }
    }
}
