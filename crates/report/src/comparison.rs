//! Compares two results of the same election, such as a provisional and a final one.
//!
//! The results are taken at face value. Use `verify` to check that they are correct.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use saylau_record::digest;
use saylau_record::disk::result_file::result_file;
use saylau_record::error::Error;
use saylau_record::record::{Record, read_record_at};
use saylau_record::signing::signatures::{SignatureFiles, Signatures};
use saylau_record::state::State;
use saylau_record::tables::results_csv;
use saylau_tally::correction::Corrected;
use saylau_tally::count::{ContestCount, Count};
use saylau_tally::outcome::Outcome;
use saylau_tally::text::Id;
use serde::Serialize;
use serde_json::{Map, Value};

use crate::findings_csv;
use crate::format::render_error;
use crate::view::lookup;

/// The differences between two results.
#[derive(Clone, Debug, Serialize)]
pub struct Comparison {
    /// Whether the results are equal, ignoring the program version that wrote them.
    pub equal: bool,
    /// The two results.
    pub results: [ComparedResult; 2],
    /// The names of the record fields that differ. Figures and outcomes are compared in detail in `contests`.
    pub members: Vec<String>,
    /// The contests that differ, in the order of the first result.
    pub contests: Vec<ComparedContest>,
    /// The findings that only the first result has.
    pub findings_gone: Vec<ComparedFinding>,
    /// The findings that only the second result has.
    pub findings_new: Vec<ComparedFinding>,
    /// Both records, used to render the comparison.
    #[serde(skip)]
    pub(crate) records: [Record; 2],
}

/// A summary of one of the compared results.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ComparedResult {
    /// The SHA-256 digest of `record.json`.
    pub record_sha256: String,
    /// The status of the result.
    pub state: State,
    /// Whether the result is a what-if, whatever its state.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub what_if: bool,
    /// The edition of the law.
    pub edition: String,
    /// The digest of the record that this result claims to replace.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub replaces: Option<String>,
}

/// The differences within one contest.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ComparedContest {
    /// The contest.
    pub contest: Id,
    /// The outcomes that differ.
    pub outcomes: Vec<ComparedOutcome>,
    /// The constituency totals that differ.
    pub sums: Vec<ComparedFigures>,
    /// The stations that differ. If only one result has a station, all of its figures are listed.
    pub stations: Vec<ComparedFigures>,
}

/// An outcome that differs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ComparedOutcome {
    /// The constituency.
    pub constituency: Id,
    /// The outcome in the first result.
    pub first: Option<Outcome>,
    /// The outcome in the second result.
    pub second: Option<Outcome>,
}

/// The figures of a station or a constituency that differ.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ComparedFigures {
    /// The constituency.
    pub constituency: Id,
    /// The station, or `None` for a constituency total.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub station: Option<Id>,
    /// The results that contain the station or constituency.
    pub held: Presence,
    /// The figures that differ.
    pub figures: Vec<ComparedFigure>,
}

/// Which of the two compared results contain an item.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Presence {
    /// Both results.
    Both,
    /// Only the first result.
    First,
    /// Only the second result.
    Second,
}

/// A figure that differs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ComparedFigure {
    /// The option or account that the figure counts.
    pub figure: Corrected,
    /// The value in the first result, or `None` if it is not reported.
    pub first: Option<u64>,
    /// The value in the second result, or `None` if it is not reported.
    pub second: Option<u64>,
}

/// A finding that appears in only one of the results.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct ComparedFinding {
    /// The finding's code.
    pub code: String,
    /// The finding's severity.
    pub severity: String,
    /// The contest, or an empty string if there is none.
    pub contest: String,
    /// The station, or an empty string if there is none.
    pub station: String,
    /// The message, in English.
    pub message: String,
}

/// Compares the results in two folders.
///
/// # Errors
///
/// Returns an error if either result is unreadable or damaged, or if the results belong to different elections.
pub fn compare(first: &Path, second: &Path) -> Result<Comparison, Error> {
    let (left, right) = (LoadedResult::load(first)?, LoadedResult::load(second)?);
    let (a, b) = (&left.record, &right.record);
    let contests =
        |record: &Record| record.election.contests.iter().map(|contest| contest.id.clone()).collect::<BTreeSet<_>>();
    if a.election.id != b.election.id || a.election.date != b.election.date || contests(a) != contests(b) {
        let describe = |record: &Record| format!("`{}` of {}", record.election.id, record.election.date);
        return Err(Error::OtherElection { first: describe(a), second: describe(b) });
    }
    let members = differing_fields(a, b)?;
    let compared = a.election.contests.iter().map(|contest| compare_contest(&left, &right, &contest.id));
    let (gone, new) = (subtract(&left.findings, &right.findings), subtract(&right.findings, &left.findings));
    let contests: Vec<_> = compared
        .filter(|diff| !(diff.outcomes.is_empty() && diff.sums.is_empty() && diff.stations.is_empty()))
        .collect();
    Ok(Comparison {
        // An altered table differs although the records, and so their digests of it, are equal.
        equal: members.is_empty() && contests.is_empty() && gone.is_empty() && new.is_empty(),
        results: [left.summary(), right.summary()],
        members,
        contests,
        findings_gone: gone,
        findings_new: new,
        records: [left.record, right.record],
    })
}

/// The parts of a result that are loaded for comparison.
pub(crate) struct LoadedResult {
    pub(crate) record: Record,
    pub(crate) sha256: String,
    signatures: Signatures,
    pub(crate) counts: Vec<ContestCount>,
    findings: Vec<ComparedFinding>,
}

impl LoadedResult {
    pub(crate) fn load(folder: &Path) -> Result<Self, Error> {
        let record = read_record_at(folder)?;
        let read = |name: &str| result_file(&folder.join(name));
        let damaged = |name: &str, reason: String| Error::Damaged { path: folder.join(name), reason };
        let bytes = read("record.json")?;
        let signatures = Signatures::new(&SignatureFiles::read(folder)?, &bytes, record.commission.as_ref());
        let sha256 = digest::sha256(&bytes);
        let results = read("results.csv")?;
        let counts = results_csv::read(&results, &record).map_err(|reason| damaged("results.csv", reason))?;
        let findings =
            findings_csv::parse_rows(&read("findings.csv")?).map_err(|reason| damaged("findings.csv", reason))?;
        Ok(Self { record, sha256, signatures, counts, findings })
    }

    fn summary(&self) -> ComparedResult {
        ComparedResult {
            record_sha256: self.sha256.clone(),
            state: State::new(&self.record, Some(&self.signatures)),
            what_if: self.record.is_what_if(),
            edition: self.record.edition.name.clone(),
            replaces: self.record.replaces.clone(),
        }
    }

    fn figures(&self, contest: &Id, constituency: &Id, count: &Count) -> BTreeMap<Corrected, u64> {
        let options =
            lookup::paper(&self.record.election, contest, constituency).map_or(&[][..], |ballot| &ballot.options);
        let votes = options.iter().zip(&count.votes);
        let votes = votes.map(|(option, votes)| (Corrected::Option(option.id.clone()), *votes));
        let accounts = count.accounts.iter().map(|(account, figure)| (Corrected::Account(*account), figure.sum));
        votes.chain(accounts).collect()
    }

    fn stations(&self, contest: &Id) -> BTreeMap<(&Id, &Id), &Count> {
        let counts = self.counts.iter().filter(|count| count.contest == *contest);
        counts.flat_map(|count| &count.stations).map(|row| ((&row.constituency, &row.station), &row.count)).collect()
    }

    fn sums(&self, contest: &Id) -> BTreeMap<&Id, &Count> {
        let sums = self.record.sums.iter().filter(|sums| sums.contest == *contest);
        sums.flat_map(|sums| &sums.constituencies).collect()
    }

    fn outcomes(&self, contest: &Id) -> BTreeMap<&Id, &Outcome> {
        let results = self.record.results.iter().filter(|result| result.contest == *contest);
        let all = results.flat_map(|result| &result.determinations);
        all.map(|determination| (&determination.constituency, &determination.outcome)).collect()
    }
}

fn compare_contest(left: &LoadedResult, right: &LoadedResult, contest: &Id) -> ComparedContest {
    let (a, b) = (left.outcomes(contest), right.outcomes(contest));
    let outcomes = all_keys(&a, &b).filter(|id| a.get(id) != b.get(id)).map(|id| ComparedOutcome {
        constituency: id.clone(),
        first: a.get(id).map(|outcome| (*outcome).clone()),
        second: b.get(id).map(|outcome| (*outcome).clone()),
    });
    let figures = |constituency: &Id, station: Option<&Id>, a: Option<&Count>, b: Option<&Count>| {
        let figures_in = |result: &LoadedResult, count: Option<&Count>| {
            count.map(|count| result.figures(contest, constituency, count))
        };
        compare_figures(constituency, station, figures_in(left, a), figures_in(right, b))
    };
    let (a, b) = (left.sums(contest), right.sums(contest));
    let sums = all_keys(&a, &b).filter_map(|id| figures(id, None, a.get(id).copied(), b.get(id).copied()));
    let (a, b) = (left.stations(contest), right.stations(contest));
    let stations =
        all_keys(&a, &b).filter_map(|id| figures(id.0, Some(id.1), a.get(&id).copied(), b.get(&id).copied()));
    ComparedContest {
        contest: contest.clone(),
        outcomes: outcomes.collect(),
        sums: sums.collect(),
        stations: stations.collect(),
    }
}

fn compare_figures(
    constituency: &Id,
    station: Option<&Id>,
    a: Option<BTreeMap<Corrected, u64>>,
    b: Option<BTreeMap<Corrected, u64>>,
) -> Option<ComparedFigures> {
    let held = match (&a, &b) {
        (Some(_), Some(_)) => Presence::Both,
        (Some(_), None) => Presence::First,
        (None, _) => Presence::Second,
    };
    let (a, b) = (a.unwrap_or_default(), b.unwrap_or_default());
    let all: BTreeSet<&Corrected> = a.keys().chain(b.keys()).collect();
    let figures: Vec<_> = all
        .into_iter()
        .map(|figure| ComparedFigure {
            figure: figure.clone(),
            first: a.get(figure).copied(),
            second: b.get(figure).copied(),
        })
        .filter(|figure| figure.first != figure.second)
        .collect();
    let differs = held != Presence::Both || !figures.is_empty();
    differs.then(|| ComparedFigures { constituency: constituency.clone(), station: station.cloned(), held, figures })
}

/// Returns the names of the record fields that differ, ignoring `program`. Stations, findings and rejected rows are
/// covered by the record's digests.
fn differing_fields(a: &Record, b: &Record) -> Result<Vec<String>, Error> {
    let value = |record: &Record| serde_json::to_value(record).map_err(render_error("record.json"));
    // Releases may describe the same law differently.
    let is_same_law = a.program != b.program && a.edition_today() == b.edition_today();
    let (a, b) = (value(a)?, value(b)?);
    let names: BTreeSet<&String> = [&a, &b].into_iter().filter_map(Value::as_object).flat_map(Map::keys).collect();
    let is_ignored = |name: &str| name == "program" || (name == "edition" && is_same_law);
    Ok(names.into_iter().filter(|name| !is_ignored(name) && a.get(name) != b.get(name)).cloned().collect())
}

/// Returns the keys of both maps, in order.
fn all_keys<K: Copy + Ord, V>(a: &BTreeMap<K, V>, b: &BTreeMap<K, V>) -> impl Iterator<Item = K> + use<K, V> {
    a.keys().chain(b.keys()).copied().collect::<BTreeSet<_>>().into_iter()
}

/// Returns the multiset difference of `all` and `others`.
fn subtract(all: &[ComparedFinding], others: &[ComparedFinding]) -> Vec<ComparedFinding> {
    let mut left: BTreeMap<&ComparedFinding, usize> = BTreeMap::new();
    for finding in others {
        *left.entry(finding).or_default() += 1;
    }
    let mut found = Vec::new();
    for finding in all {
        match left.get_mut(finding) {
            Some(number) if *number > 0 => *number -= 1,
            _ => found.push(finding.clone()),
        }
    }
    found
}
