//! `record.json`: the counts, the outcomes and the reasons for them.
//!
//! The record is self-contained: the law can be reapplied to its sums. Given the inputs, the whole record can be
//! reproduced byte for byte. `docs/development/record.md` specifies the format for authors of independent verifiers.

use std::path::Path;

use jiff::civil::Date;
use saylau_tally::commission::Commission;
use saylau_tally::count::{ContestSums, Count};
use saylau_tally::election::{ContestKind, Election};
use saylau_tally::expected::Expected;
use saylau_tally::finding::{Acceptance, Code, Finding, Severity, Source};
use saylau_tally::law::deputies::{ListDeputies, PartyList};
use saylau_tally::law::{self, Certainty, Closeness, ContestResult, Parameter};
use saylau_tally::mapping::Mapping;
use saylau_tally::outcome::RecordedDecision;
use saylau_tally::parts::Parts;
use saylau_tally::replacement::EarlierResults;
use saylau_tally::text::Id;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::completion::Completed;
use crate::corrections::Corrections;
use crate::difference::Difference;
use crate::disk::result_file::result_file;
use crate::error::Error;
use crate::previous::Previous;
use crate::proof::tree::Root;
use crate::reading::{self, Stored};
use crate::release::former_release;
use crate::secrecy::Secrecy;
use crate::{canonical, digest, migration, validate};

/// The format identifier of a record.
pub const FORMAT: &str = "saylau-record-2";

pub use crate::migration::notes::was_note;

/// The number of findings that a record lists in full. `findings.csv` contains all findings.
pub const LISTED: usize = 100;

/// The findings that a record lists even beyond [`LISTED`], because readers must always see them.
pub const ALWAYS_LISTED: [Code; 10] = [
    Code::AnnulmentHeld,
    Code::BallotPaperAssumed,
    Code::BallotsNotNumbered,
    Code::ConstituenciesNotAll,
    Code::LawNotAvailable,
    Code::ReadingAssumed,
    Code::RuleNotAvailable,
    Code::SecondRoundDay,
    Code::StationHeld,
    Code::StationsNotStated,
];

/// The counts and outcomes of an election, with the reasons for each outcome.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Record {
    /// The format identifier: `saylau-record-2`.
    pub format: String,
    /// The name and version of the program that wrote the record.
    pub program: String,
    /// Whether the result is provisional rather than certified.
    pub provisional: bool,
    /// The election, as defined in `election.toml`.
    pub election: Election,
    /// The edition of the law.
    pub edition: Edition,
    /// The sums that the outcomes are based on, one element per contest.
    pub sums: Vec<ContestSums>,
    /// The expected and missing stations, for each contest that specifies them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub expected: Vec<Expected>,
    /// The root of each contest's tree, in contest order.
    pub roots: Vec<Root>,
    /// The measures that protect ballot secrecy at small stations.
    pub secrecy: Secrecy,
    /// The lots and rulings that were replayed.
    pub decisions: Vec<RecordedDecision>,
    /// The outcome of each contest in each constituency, with its steps.
    pub results: Vec<ContestResult>,
    /// The margin of each outcome, in ballots, for fully counted constituencies.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub closeness: Vec<Closeness>,
    /// The conclusions that missing stations cannot change, if their numbers of voters are known.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub certainty: Vec<Certainty>,
    /// The candidates of the party lists, if `election.toml` names them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub lists: Vec<PartyList>,
    /// The deputies of each list that won seats. Empty if the result is provisional or has no `lists`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub deputies: Vec<ListDeputies>,
    /// The figures and acts of lower commissions.
    #[serde(default, skip_serializing_if = "Parts::is_empty")]
    pub parts: Parts,
    /// The findings about the inputs.
    pub findings: FindingsRecord,
    /// The commission's acceptances of blocking findings.
    pub acceptances: Vec<Acceptance>,
    /// The commission that signs the result, if `election.toml` names one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub commission: Option<Commission>,
    /// The SHA-256 digest of the record that this result replaces, if `election.toml` names one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub replaces: Option<String>,
    /// The earlier results of this election, and what differs from the last of them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub earlier: Option<EarlierResults>,
    /// The result of an earlier election, if `election.toml` names one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub previous: Option<Previous>,
    /// The result whose seats this election fills, if it is a repeat election or a by-election.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub completes: Option<Completed>,
    /// The corrections to individual figures, if `election.toml` names a corrections file.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub corrections: Option<Corrections>,
    /// The input files, ordered by path.
    pub sources: Vec<Source>,
    /// The mappings from input columns to figures, in order of first use by the sources.
    pub mappings: Vec<Mapping>,
    /// The digests of the other files of the result.
    pub digests: Digests,
    /// The SHA-256 digest of the original file, if the record was migrated from another release.
    #[serde(skip)]
    pub original_sha256: Option<String>,
    /// The findings as the file has them, if migration moved some of them to other members.
    #[serde(skip)]
    pub stored_findings: Option<FindingsRecord>,
    /// Whether a provisional record stands for a complete count with an open question, as that of `saylau tally` may.
    /// A stored record never does.
    #[serde(skip)]
    pub is_taken_as_complete: bool,
}

/// Reads the record in the result folder `out`, without verifying the result.
///
/// # Errors
///
/// Returns an error if `record.json` cannot be read, is malformed or inconsistent, or needs a newer release.
pub fn read_record_at(out: &Path) -> Result<Record, Error> {
    let path = out.join("record.json");
    reading::read(&result_file(&path)?).map_err(|unread| unread.at(path))
}

impl Record {
    /// Serialises the record as canonical JSON in the current format.
    ///
    /// # Errors
    ///
    /// Returns [`Error::NumberTooLarge`] if a number exceeds 2^53 - 1.
    pub fn to_bytes(&self) -> Result<Vec<u8>, Error> {
        canonical::to_bytes(self, "record.json")
    }

    /// Returns the SHA-256 digest of the record's file. For a migrated record, this is the digest of the original.
    ///
    /// # Errors
    ///
    /// Returns an error if [`to_bytes`](Self::to_bytes) fails.
    pub fn sha256(&self) -> Result<String, Error> {
        self.original_sha256.clone().map_or_else(|| Ok(digest::sha256(&self.to_bytes()?)), Ok)
    }
}

impl Stored for Record {
    const FORMAT: &'static str = FORMAT;
    const FORMER_FORMATS: &'static [&'static str] = &[migration::FORMAT_1];
    const FILE: &'static str = "record.json";

    fn migrate(value: Value) -> serde_json::Result<Self> {
        migration::migrate_record(value)
    }

    fn renewed(&mut self, sha256: String) {
        self.original_sha256 = Some(sha256);
        self.edition.release = former_release(&self.program);
        migration::regenerate_explanations(self);
    }

    fn find_violation(&self) -> Option<Difference> {
        validate::find_violation(self)
    }
}

/// An edition of the law, with all its parameters.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Edition {
    /// The name, such as `2004`.
    pub name: String,
    /// The date on which the edition came into force.
    pub in_force_from: Date,
    /// The parameters.
    pub parameters: Vec<Parameter>,
    /// The SHA-256 digest of the canonical JSON of `parameters`.
    pub sha256: String,
    /// The earlier release that wrote the record, if it applied the law differently.
    #[serde(skip)]
    release: Option<law::Release>,
}

impl Edition {
    /// Returns the built-in edition with this name, as the release that wrote the record applied it.
    pub fn law(&self) -> Option<&'static law::Edition> {
        law::Edition::released_as(&self.name, self.release)
    }

    /// Converts a built-in edition to its stored form and computes the digest of its parameters.
    ///
    /// # Errors
    ///
    /// Returns an error if the parameters cannot be serialised as canonical JSON.
    pub fn of(edition: &law::Edition) -> Result<Self, Error> {
        let parameters = edition.parameters().to_vec();
        let sha256 = digest::sha256(&canonical::to_bytes(&parameters, "record.json")?);
        Ok(Self {
            name: edition.name().to_owned(),
            in_force_from: edition.in_force_from(),
            parameters,
            sha256,
            release: edition.release(),
        })
    }
}

/// A summary of the findings: counts by code, and the most severe findings in full.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FindingsRecord {
    /// The number of findings for each code and severity, sorted by descending severity and then by code.
    pub counts: Vec<FindingCount>,
    /// The first 100 findings of `findings.csv` at most, followed by those that state assumptions.
    pub listed: Vec<ListedFinding>,
    /// The number of rows that were not counted. They are listed in `rejected.csv`.
    pub rows_set_aside: u64,
}

impl FindingsRecord {
    /// Returns the total and accepted numbers of findings with the given severity.
    pub fn count_severity(&self, severity: Severity) -> (u64, u64) {
        let matching = self.counts.iter().filter(|count| count.severity == severity);
        matching.fold((0, 0), |(found, accepted): (u64, u64), count| {
            (found.saturating_add(count.found), accepted.saturating_add(count.accepted))
        })
    }
}

/// The number of findings with one code and severity.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FindingCount {
    /// The code.
    pub code: String,
    /// The severity.
    pub severity: Severity,
    /// The total number of findings.
    pub found: u64,
    /// The number of findings that the commission accepted.
    pub accepted: u64,
}

/// A finding, and whether the commission accepts it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListedFinding {
    /// Whether an acceptance covers the finding.
    pub accepted: bool,
    /// The finding.
    pub finding: Finding,
}

/// The SHA-256 digests of the other files of a result, in lower-case hexadecimal digits.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Digests {
    /// The digest of `results.csv`.
    pub results_csv: String,
    /// The digest of `findings.csv`.
    pub findings_csv: String,
    /// The digest of `rejected.csv`.
    pub rejected_csv: String,
    /// The digest of `inputs.sha256`.
    pub inputs_sha256: String,
}

impl Record {
    /// Returns the listed findings with the given code.
    pub fn listed(&self, code: Code) -> impl Iterator<Item = &Finding> {
        self.findings.listed.iter().map(|listed| &listed.finding).filter(move |finding| finding.code == code)
    }

    pub(crate) fn contest_sums(&self, contest: &Id) -> Option<&ContestSums> {
        self.sums.iter().find(|sums| sums.contest == *contest)
    }

    /// Returns the sums of a constituency, or `None` if none of its stations has been counted.
    pub fn count_of(&self, contest: &Id, constituency: &Id) -> Option<&Count> {
        self.contest_sums(contest)?.constituencies.get(constituency)
    }

    /// Returns `true` if the result is hypothetical, because it applies an edition of the law that was not in force on
    /// polling day.
    pub fn is_under_other_edition(&self) -> bool {
        !self.is_all_custom() && self.edition_in_force().map(law::Edition::name) != Some(self.edition.name.as_str())
    }

    /// Returns `true` if the result is hypothetical, because a threshold, a method or a number of seats was replaced.
    pub fn is_what_if(&self) -> bool {
        self.election.is_what_if()
    }

    /// Returns the edition in force on polling day, as the release that wrote the record had it.
    pub fn edition_in_force(&self) -> Option<&'static law::Edition> {
        law::Edition::released_on(self.election.date, self.edition.release)
    }

    /// Returns this release's edition for the election: the one in force, unless the result applies another.
    pub fn edition_today(&self) -> Option<&'static law::Edition> {
        let in_force = if self.is_under_other_edition() { None } else { law::Edition::on(self.election.date) };
        in_force.or_else(|| law::Edition::named(&self.edition.name))
    }

    /// Returns `true` if the result can never be signed: it is provisional or a what-if, or applies an edition of the
    /// law that is neither in force nor named by `election.toml`.
    pub fn is_trial(&self) -> bool {
        self.provisional
            || self.is_what_if()
            || (self.is_under_other_edition() && self.election.edition.as_ref() != Some(&self.edition.name))
    }

    /// Returns `true` if every contest is decided by a custom rule rather than by the law.
    pub fn is_all_custom(&self) -> bool {
        self.election.contests.iter().all(|contest| matches!(contest.kind, ContestKind::Custom(_)))
    }
}
