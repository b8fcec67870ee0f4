//! An observer's figures beside a result, on the stations and figures that both have.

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

use crate::comparison::Read;

use matching::{Row, Stations};
use outcomes::OtherOutcome;

/// What an observer's figures show of a result.
#[derive(Debug, Serialize)]
pub struct Observation {
    equal: bool,
    pub(crate) record_sha256: String,
    /// The contests in which anything was compared.
    pub(crate) contests: BTreeSet<Id>,
    /// A station counts once for each of its ballot papers.
    pub(crate) stations_compared: u64,
    pub(crate) stations_agreeing: u64,
    pub(crate) figures_compared: u64,
    pub(crate) differences: Vec<Difference>,
    /// Absent where that cannot be told.
    pub(crate) changes_outcome: Option<bool>,
    pub(crate) outcomes: Vec<OtherOutcome>,
    pub(crate) unknown_stations: Vec<Id>,
    pub(crate) ambiguous_stations: Vec<Id>,
    pub(crate) unknown_names: BTreeSet<String>,
    #[serde(skip)]
    pub(crate) record: Record,
}

/// A figure of which the observer has another number.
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
    /// Compares the result in a folder, or only its contest `against`, with what was read from an observer's files.
    /// Names and stations are the same where `key` makes the same of them.
    pub fn of(
        result: &Path,
        against: Option<&Id>,
        (election, observed, findings): (&Election, &[ContestCount], &[Finding]),
        key: fn(&str) -> String,
    ) -> Result<Self, Error> {
        let Read { record, sha256, counts, .. } = Read::at(result)?;
        let rows = matching::rows(&record.election, &counts, key);
        let stations = Stations::of(rows.iter().filter(|row| against.is_none_or(|id| id == row.contest)));
        let mut all = Self::new(record.clone(), sha256);
        let mut as_observed = counts.clone();
        for theirs in matching::rows(election, &as_stated(observed, findings), key) {
            match stations.find(&theirs)[..] {
                [] => all.unknown_stations.push(theirs.station.station.clone()),
                [ours] => all.compare(ours, &theirs, &mut as_observed[ours.at.0].stations[ours.at.1].count),
                _ => all.ambiguous_stations.push(theirs.station.station.clone()),
            }
        }
        all.equal = all.differences.is_empty() && !all.is_empty();
        as_observed.retain(|count| all.differences.iter().any(|one| one.contest == count.contest));
        let outcomes = outcomes::changed(&record, &as_observed);
        all.changes_outcome = outcomes.as_ref().map(|changed| !changed.is_empty());
        all.outcomes = outcomes.unwrap_or_default();
        Ok(all)
    }

    /// Whether every figure that both have is the same.
    pub fn agrees(&self) -> bool {
        self.equal
    }

    /// Whether no station could be compared.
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

    /// Compares one station, and puts the figures that differ into its `count`: a second copy that agrees undoes none.
    fn compare(&mut self, ours: &Row, theirs: &Row, count: &mut Count) {
        let before = self.differences.len();
        for (line, &observed) in theirs.station.count.votes.iter().enumerate() {
            if let Some(own) = ours.line_of(theirs, line) {
                let result = ours.station.count.votes[own];
                if observed != result {
                    count.votes[own] = observed;
                }
                self.note(ours, Corrected::Option(ours.paper.options[own].id.clone()), result, observed);
            } else if observed > 0 {
                self.unknown_names.insert(name(theirs.paper, line));
            }
        }
        for (&account, observed) in theirs.station.count.accounts.iter() {
            if let Some(result) = ours.station.count.account(account) {
                if observed.sum != result {
                    count.accounts.insert(account, Figure { sum: observed.sum, stations: count.stations });
                }
                self.note(ours, Corrected::Account(account), result, observed.sum);
            }
        }
        self.contests.insert(ours.contest.clone());
        self.stations_compared += 1;
        self.stations_agreeing += u64::from(self.differences.len() == before);
    }

    fn note(&mut self, row: &Row, figure: Corrected, result: u64, observed: u64) {
        self.figures_compared += 1;
        if result != observed {
            let (contest, constituency, station) =
                (row.contest.clone(), row.paper.id.clone(), row.station.station.clone());
            self.differences.push(Difference { contest, constituency, station, figure, result, observed });
        }
    }
}

fn name(paper: &Constituency, line: usize) -> String {
    paper.options[line].name.get(Language::English).to_owned()
}

/// The counts without the invalid ballots that were only taken to be none.
fn as_stated(counts: &[ContestCount], findings: &[Finding]) -> Vec<ContestCount> {
    let mut counts = counts.to_vec();
    let filled = counts.iter_mut().filter(|count| findings.iter().any(|one| one.says_no_invalid(&count.contest)));
    for station in filled.flat_map(|count| &mut count.stations) {
        if station.count.account(Account::Invalid) == Some(0) {
            station.count.accounts.remove(&Account::Invalid);
        }
    }
    counts
}
