//! Compares an observer's figures with a result, for the stations and figures that both have.

mod matching;
mod outcomes;

use std::collections::BTreeSet;
use std::path::Path;

use saylau_tally::finding::Finding;
use serde::Serialize;

use saylau_record::error::Error;
use saylau_record::record::Record;
use saylau_tally::correction::Corrected;
use saylau_tally::count::{Account, ContestCount, Count, Figure};
use saylau_tally::election::{Constituency, Election};
use saylau_tally::text::{Id, Language};

use crate::comparison::LoadedResult;

use matching::{Row, Stations};
use outcomes::ChangedOutcome;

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
    pub(crate) unknown_names: BTreeSet<String>,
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

impl Observation {
    /// Compares the result in the folder `result` with the counts read from an observer's files. If `against` is set,
    /// only that contest is compared. Names and stations match if `key` maps them to the same string.
    ///
    /// # Errors
    ///
    /// Returns an error if the result is unreadable or damaged.
    pub fn of(
        result: &Path,
        against: Option<&Id>,
        (election, observed, findings): (&Election, &[ContestCount], &[Finding]),
        key: fn(&str) -> String,
    ) -> Result<Self, Error> {
        let LoadedResult { record, sha256, counts, .. } = LoadedResult::load(result)?;
        let rows = matching::rows(&record.election, &counts, key);
        let stations = Stations::from_rows(rows.iter().filter(|row| against.is_none_or(|id| id == row.contest)));
        let mut observation = Self::new(record.clone(), sha256);
        let mut as_observed = counts.clone();
        for theirs in matching::rows(election, &without_assumed_invalid(observed, findings), key) {
            match stations.find(&theirs)[..] {
                [] => observation.unknown_stations.push(theirs.station.station.clone()),
                [ours] => observation.compare(ours, &theirs, &mut as_observed[ours.at.0].stations[ours.at.1].count),
                _ => observation.ambiguous_stations.push(theirs.station.station.clone()),
            }
        }
        observation.equal = observation.differences.is_empty() && !observation.is_empty();
        as_observed
            .retain(|count| observation.differences.iter().any(|difference| difference.contest == count.contest));
        let outcomes = outcomes::find_changes(&record, &as_observed);
        observation.changes_outcome = outcomes.as_ref().map(|changed| !changed.is_empty());
        observation.outcomes = outcomes.unwrap_or_default();
        Ok(observation)
    }

    /// Returns `true` if stations were compared and all their shared figures are equal.
    pub fn agrees(&self) -> bool {
        self.equal
    }

    /// Returns `true` if no station could be compared.
    pub fn is_empty(&self) -> bool {
        self.stations_compared == 0
    }

    fn new(record: Record, record_sha256: String) -> Self {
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
            unknown_names: BTreeSet::new(),
            record,
        }
    }

    /// Compares one station and copies the differing figures into `count`. Equal figures are not copied, so a second
    /// copy of the protocol cannot undo a difference.
    fn compare(&mut self, ours: &Row, theirs: &Row, count: &mut Count) {
        let before = self.differences.len();
        for (line, &observed) in theirs.station.count.votes.iter().enumerate() {
            if let Some(index) = ours.matching_option(theirs, line) {
                let result = ours.station.count.votes[index];
                if observed != result {
                    count.votes[index] = observed;
                }
                self.record_figure(ours, Corrected::Option(ours.paper.options[index].id.clone()), result, observed);
            } else if observed > 0 {
                self.unknown_names.insert(option_name(theirs.paper, line));
            }
        }
        for (&account, observed) in theirs.station.count.accounts.iter() {
            if let Some(result) = ours.station.count.account(account) {
                if observed.sum != result {
                    count.accounts.insert(account, Figure { sum: observed.sum, stations: count.stations });
                }
                self.record_figure(ours, Corrected::Account(account), result, observed.sum);
            }
        }
        self.contests.insert(ours.contest.clone());
        self.stations_compared += 1;
        self.stations_agreeing += u64::from(self.differences.len() == before);
    }

    fn record_figure(&mut self, row: &Row, figure: Corrected, result: u64, observed: u64) {
        self.figures_compared += 1;
        if result != observed {
            let (contest, constituency, station) =
                (row.contest.clone(), row.paper.id.clone(), row.station.station.clone());
            self.differences.push(Difference { contest, constituency, station, figure, result, observed });
        }
    }
}

fn option_name(paper: &Constituency, line: usize) -> String {
    paper.options[line].name.get(Language::English).to_owned()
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
