//! Compares an observer's figures with a result. A figure that cannot be compared does not agree.

mod matching;
mod outcomes;

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use matching::{StationPaper, Stations};
use outcomes::ChangedOutcome;
use saylau_record::error::Error;
use saylau_record::record::Record;
use saylau_tally::correction::Corrected;
use saylau_tally::count::{Account, ContestCount, Count, Figure, StationCount};
use saylau_tally::election::{Contest, Election};
use saylau_tally::finding::Finding;
use saylau_tally::text::{Id, Language};
use serde::Serialize;

use crate::comparison::LoadedResult;

/// A comparison of an observer's figures with a result.
#[derive(Debug, Serialize)]
pub struct Observation {
    equal: bool,
    pub(crate) record_sha256: String,
    /// The contests in which anything was compared.
    pub(crate) contests: BTreeSet<Id>,
    /// The number of stations compared. A station counts once per ballot paper.
    pub(crate) stations_compared: u64,
    pub(crate) stations_agreeing: u64,
    pub(crate) figures_compared: u64,
    pub(crate) differences: Vec<Difference>,
    /// Whether the observer's figures change an outcome, or `None` if that cannot be determined.
    pub(crate) changes_outcome: Option<bool>,
    pub(crate) outcomes: Vec<ChangedOutcome>,
    pub(crate) unknown_stations: Vec<Id>,
    pub(crate) ambiguous_stations: Vec<Id>,
    /// The stations whose vote is annulled. One that has voted again is compared with its repeat voting.
    pub(crate) annulled_stations: Vec<Annulled>,
    /// The stations that the result merges with others, of which the observer does not have exactly one row each.
    pub(crate) merged_stations: Vec<Id>,
    pub(crate) unknown_names: BTreeSet<String>,
    /// The protocol lines that the observer reports for a station and the result does not.
    pub(crate) unknown_accounts: BTreeSet<Account>,
    /// The number of the observer's rows that could not be read.
    pub(crate) rows_set_aside: usize,
    #[serde(skip)]
    pub(crate) record: Record,
}

/// A figure for which the observer reports a different value.
#[derive(Debug, Serialize)]
pub(crate) struct Difference {
    pub(crate) contest: Id,
    pub(crate) constituency: Id,
    pub(crate) station: Id,
    pub(crate) figure: Corrected,
    pub(crate) result: u64,
    pub(crate) observed: u64,
}

/// A station of the observer whose vote is annulled.
#[derive(Debug, Serialize)]
pub(crate) struct Annulled {
    pub(crate) contest: Id,
    pub(crate) station: Id,
    pub(crate) repeated: bool,
    /// The index of the annulment in its contest.
    #[serde(skip)]
    pub(crate) annulment: usize,
}

impl Annulled {
    fn new(election: &Election, row: &StationPaper) -> Option<Self> {
        let mut annulments = election.contest(row.contest)?.annulments.iter().enumerate().rev();
        annulments.find_map(|(annulment, act)| {
            let own = act.stations.iter().find(|own| own.station == row.station.station)?;
            Some(Self { contest: row.contest.clone(), station: own.station.clone(), repeated: own.repeated, annulment })
        })
    }
}

impl Observation {
    /// Compares the result in the folder `result` with the counts read from an observer's files. If `against` is set,
    /// only that contest is compared. Names and stations match if `key` maps them to the same string.
    ///
    /// # Errors
    ///
    /// Returns an error if the result is unreadable or damaged.
    pub fn new(
        result: &Path,
        against: Option<&Id>,
        (election, observed, findings): (&Election, &[ContestCount], &[Finding]),
        rows_set_aside: usize,
        key: fn(&str) -> String,
    ) -> Result<Self, Error> {
        let LoadedResult { record, sha256, counts, .. } = LoadedResult::load(result)?;
        let rows = matching::rows(&record.election, &counts, &record.secrecy.merged, key);
        let uncounted = uncounted_stations(&record.election);
        let annulled = matching::rows(&record.election, &uncounted, &[], key);
        let all = rows.iter().chain(&annulled);
        let stations = Stations::from_rows(all.filter(|row| against.is_none_or(|id| id == row.contest)));
        let mut observation = Self::empty(record.clone(), sha256, rows_set_aside);
        let mut as_observed = counts.clone();
        let (observed, mut merged) = (without_assumed_invalid(observed, findings), BTreeMap::<_, Vec<_>>::new());
        for theirs in matching::rows(election, &observed, &[], key) {
            let found = stations.find(&theirs);
            if let [ours] = found[..]
                && let Some(annulled) = Annulled::new(&record.election, ours)
            {
                let is_counted = annulled.repeated;
                observation.annulled_stations.push(annulled);
                if !is_counted {
                    continue;
                }
            }
            match found[..] {
                [] => observation.unknown_stations.push(theirs.station.station.clone()),
                [ours] if ours.member.is_some() => merged.entry(ours.at).or_default().push((ours, theirs)),
                [ours] => observation.compare(ours, &theirs, &mut as_observed[ours.at.0].stations[ours.at.1].count),
                _ => observation.ambiguous_stations.push(theirs.station.station.clone()),
            }
        }
        for ((contest, row), members) in merged {
            observation.compare_merged(&members, &mut as_observed[contest].stations[row].count);
        }
        observation.equal = !observation.has_differences() && observation.is_complete();
        as_observed
            .retain(|count| observation.differences.iter().any(|difference| difference.contest == count.contest));
        let outcomes = outcomes::find_changes(&record, &as_observed);
        let changes_outcome = outcomes.as_ref().map(|changed| !changed.is_empty());
        // The figures that were not compared might change an outcome.
        observation.changes_outcome = changes_outcome.filter(|changes| *changes || observation.is_complete());
        observation.outcomes = outcomes.unwrap_or_default();
        Ok(observation)
    }

    /// Returns `true` if all of the observer's figures were compared and are equal.
    pub fn agrees(&self) -> bool {
        self.equal
    }

    /// Returns `true` if a figure was compared and differs.
    pub fn has_differences(&self) -> bool {
        !self.differences.is_empty()
    }

    /// Returns `true` if no station could be compared.
    pub fn is_empty(&self) -> bool {
        self.stations_compared == 0
    }

    /// Returns `true` if the observer has figures and all of them were compared.
    fn is_complete(&self) -> bool {
        !self.is_empty()
            && self.unknown_stations.is_empty()
            && self.ambiguous_stations.is_empty()
            && self.annulled_stations.iter().all(|station| station.repeated)
            && self.merged_stations.is_empty()
            && self.unknown_names.is_empty()
            && self.unknown_accounts.is_empty()
            && self.rows_set_aside == 0
    }

    fn empty(record: Record, record_sha256: String, rows_set_aside: usize) -> Self {
        Self {
            equal: true,
            record_sha256,
            contests: BTreeSet::new(),
            stations_compared: 0,
            stations_agreeing: 0,
            figures_compared: 0,
            differences: Vec::new(),
            changes_outcome: None,
            outcomes: Vec::new(),
            unknown_stations: Vec::new(),
            ambiguous_stations: Vec::new(),
            annulled_stations: Vec::new(),
            merged_stations: Vec::new(),
            unknown_names: BTreeSet::new(),
            unknown_accounts: BTreeSet::new(),
            rows_set_aside,
            record,
        }
    }

    /// Compares a merged row with the sum of the observer's rows for its stations. `members` pairs each station in the
    /// result with the observer's row.
    fn compare_merged(&mut self, members: &[(&StationPaper, StationPaper)], count: &mut Count) {
        let (ours, theirs) = &members[0];
        let distinct: BTreeSet<_> = members.iter().map(|(ours, _)| ours.member).collect();
        let is_whole = distinct.len() == members.len()
            && members.len() as u64 == ours.station.count.stations
            && members.iter().all(|(_, other)| other.paper == theirs.paper);
        let mut sum = Count::empty(theirs.paper.options.len());
        if is_whole && members.iter().all(|(_, other)| sum.add(&other.station.count).is_ok()) {
            self.compare(ours, &theirs.with_station(&StationCount { count: sum, ..theirs.station.clone() }), count);
        } else {
            self.merged_stations.extend(members.iter().map(|(_, theirs)| theirs.station.station.clone()));
        }
    }

    /// Compares one row and copies the differing figures into `count`. Equal figures are not copied, so a second
    /// copy of the protocol cannot undo a difference.
    fn compare(&mut self, ours: &StationPaper, theirs: &StationPaper, count: &mut Count) {
        let (before, mut is_complete) = (self.differences.len(), true);
        for (line, &observed) in theirs.station.count.votes.iter().enumerate() {
            if let Some(index) = ours.matching_option(theirs, line) {
                let result = ours.station.count.votes[index];
                if observed != result {
                    count.votes[index] = observed;
                }
                self.record_figure(ours, Corrected::Option(ours.paper.options[index].id.clone()), result, observed);
            } else if observed > 0 {
                self.unknown_names.insert(theirs.paper.options[line].name.get(Language::English).to_owned());
                is_complete = false;
            }
        }
        for (&account, observed) in theirs.station.count.accounts.iter() {
            let is_reported_by_all = observed.stations == theirs.station.count.stations;
            if let Some(result) = self.published_account(ours, account)
                && is_reported_by_all
            {
                if observed.sum != result {
                    count.accounts.insert(account, Figure { sum: observed.sum, stations: count.stations });
                }
                self.record_figure(ours, Corrected::Account(account), result, observed.sum);
            } else if observed.sum > 0 {
                self.unknown_accounts.insert(account);
                is_complete = false;
            }
        }
        self.contests.insert(ours.contest.clone());
        let stations = if ours.member.is_some() { ours.station.count.stations } else { 1 };
        self.stations_compared += stations;
        self.stations_agreeing += if is_complete && self.differences.len() == before { stations } else { 0 };
    }

    /// Returns a protocol line of a station in the result. If each ballot has one vote, the valid ballots and the
    /// ballots in the boxes follow from the other figures.
    fn published_account(&self, row: &StationPaper, account: Account) -> Option<u64> {
        let count = &row.station.count;
        count.account(account).or_else(|| {
            self.record.election.contest(row.contest).filter(|contest| contest.votes_each == 1)?;
            let valid = count.votes_cast().ok()?.checked_add(count.account(Account::NotCounted).unwrap_or(0))?;
            match account {
                Account::Valid => Some(valid),
                Account::InBoxes => valid.checked_add(count.account(Account::Invalid)?),
                _ => None,
            }
        })
    }

    fn record_figure(&mut self, row: &StationPaper, figure: Corrected, result: u64, observed: u64) {
        self.figures_compared += 1;
        if result != observed {
            let (contest, constituency, station) =
                (row.contest.clone(), row.paper.id.clone(), row.station.station.clone());
            self.differences.push(Difference { contest, constituency, station, figure, result, observed });
        }
    }
}

/// Returns the counts without the invalid-ballot figures that were only assumed to be zero.
fn without_assumed_invalid(counts: &[ContestCount], findings: &[Finding]) -> Vec<ContestCount> {
    let mut counts = counts.to_vec();
    let filled =
        counts.iter_mut().filter(|count| findings.iter().any(|finding| finding.says_no_invalid(&count.contest)));
    for station in filled.flat_map(|count| &mut count.stations) {
        if station.count.account(Account::Invalid) == Some(0) {
            station.count.accounts.remove(&Account::Invalid);
        }
    }
    counts
}

/// Returns a row without figures for each annulled station that has not voted again.
fn uncounted_stations(election: &Election) -> Vec<ContestCount> {
    let of_contest = |contest: &Contest| {
        let last: BTreeMap<_, _> = contest.annulled_stations().map(|own| (&own.station, own)).collect();
        let stations = last.into_values().filter(|own| !own.repeated).map(|own| StationCount {
            station: own.station.clone(),
            region: own.region.clone(),
            constituency: own.constituency.clone(),
            count: Count::empty(contest.constituency(&own.constituency).map_or(0, |paper| paper.options.len())),
        });
        ContestCount { contest: contest.id.clone(), stations: stations.collect() }
    };
    election.contests.iter().map(of_contest).collect()
}
