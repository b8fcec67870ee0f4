//! The record: one file that says what was counted, what the law makes of it, and why.
//!
//! It is self-contained. Whoever has it can run the law again on its sums, and whoever has the inputs too can make the whole
//! of it again and compare the bytes. `docs/development/record.md` describes it for those who write a verifier of their own.

use std::borrow::Cow;
use std::path::Path;

use jiff::civil::Date;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use saylau_tally::ListSettings;
use saylau_tally::commission::Commission;
use saylau_tally::count::{ContestSums, Count};
use saylau_tally::election::Contest;
use saylau_tally::election::{ContestKind, Election};
use saylau_tally::expected::Expected;
use saylau_tally::finding::{Acceptance, Code, Finding, LaterCode, Severity, Source};
use saylau_tally::law::{self, Certainty, Closeness, ContestResult, Parameter};
use saylau_tally::mapping::Mapping;
use saylau_tally::outcome::RecordedDecision;
use saylau_tally::text::Id;

use crate::corrections::Corrections;
use crate::difference::Difference;
use crate::error::Error;
use crate::previous::Previous;
use crate::reading::{self, Stored};
use crate::result_file::result_file;
use crate::secrecy::Secrecy;
use crate::tree::Root;
use crate::{canonical, digest, earlier, fit};

/// What a record calls its own form.
pub const FORMAT: &str = "saylau-record-1";

/// How many findings a record holds word for word; `findings.csv` has all of them.
pub const LISTED: usize = 100;

/// The findings that a record holds word for word wherever they stand, for its readers are told them whatever else was found.
#[doc(hidden)]
pub const ALWAYS_LISTED: [Code; 8] = [
    Code::BallotPaperAssumed,
    Code::BallotsNotNumbered,
    Code::ConstituenciesNotAll,
    Code::LawNotAvailable,
    Code::ReadingAssumed,
    Code::RuleNotAvailable,
    Code::SecondRoundDay,
    Code::StationsNotStated,
];

/// Whether the notes of this code are rows of a table, which a record holds in full.
#[doc(hidden)]
pub fn is_table_row(code: &str) -> bool {
    const ROWS: [LaterCode; 8] = [
        LaterCode::EarlierResults,
        LaterCode::ListCandidates,
        LaterCode::ListDeputies,
        LaterCode::PartAccepted,
        LaterCode::PartCorrection,
        LaterCode::PartFigures,
        LaterCode::PartNotStations,
        LaterCode::ReplacedOutcome,
    ];
    ROWS.iter().any(|row| row.name() == code)
}

/// What was counted, what the law makes of it, and why.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Record {
    /// The form of the record: `saylau-record-1`.
    pub format: String,
    /// The program that made it, with its version.
    pub program: String,
    /// Whether the result is shown without being certified.
    pub provisional: bool,
    /// The election as its file defines it.
    pub election: Election,
    /// The edition of the law.
    pub edition: Edition,
    /// The sums the law decided on, one element a contest.
    pub sums: Vec<ContestSums>,
    /// How many stations there are and which have not reported, for the contests of which anybody says it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub expected: Vec<Expected>,
    /// The root of each contest's tree, in the same order.
    pub roots: Vec<Root>,
    /// How the secrecy of small stations is kept.
    pub secrecy: Secrecy,
    /// The lots and rulings that were replayed.
    pub decisions: Vec<RecordedDecision>,
    /// The outcome of each contest in each constituency, with its steps.
    pub results: Vec<ContestResult>,
    /// How many ballots each outcome hangs on, where all stations are in.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub closeness: Vec<Closeness>,
    /// What is certain where stations are missing and their voters are known.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub certainty: Vec<Certainty>,
    /// The doubts about the inputs.
    pub findings: FindingsRecord,
    /// The findings the commission accepts.
    pub acceptances: Vec<Acceptance>,
    /// Who signs the result, where the election's file names anybody.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub commission: Option<Commission>,
    /// The SHA-256 digest of the record of the result that this one replaces, where the election's file names one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub replaces: Option<String>,
    /// What an earlier election gave, where the election's file names its result.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub previous: Option<Previous>,
    /// The corrections of single figures, where the election's file names a file of them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub corrections: Option<Corrections>,
    /// The input files, ordered by path.
    pub sources: Vec<Source>,
    /// Which column of them became which figure, in the order in which the sources name it.
    pub mappings: Vec<Mapping>,
    /// The digests of the other files of the result.
    pub digests: Digests,
    /// The SHA-256 digest of the file, where another release wrote it and its record was put in the form of this one.
    #[serde(skip)]
    pub renewed_from: Option<String>,
}

/// The record in a result's folder, whichever release wrote it, unchecked.
pub fn record_at(out: &Path) -> Result<Record, Error> {
    let path = out.join("record.json");
    reading::read(&result_file(&path)?).map_err(|unread| unread.at(path))
}

impl Record {
    /// The record in the form of this release.
    pub fn to_bytes(&self) -> Result<Vec<u8>, Error> {
        canonical::to_bytes(self, "record.json")
    }

    /// The SHA-256 digest of its file.
    pub fn sha256(&self) -> Result<String, Error> {
        self.renewed_from.clone().map_or_else(|| Ok(digest::sha256(&self.to_bytes()?)), Ok)
    }
}

impl Stored for Record {
    const FORMAT: &'static str = FORMAT;
    const FILE: &'static str = "record.json";

    fn renew(value: &mut Value) {
        earlier::renew(value);
    }

    fn renewed(&mut self, sha256: String) {
        self.renewed_from = Some(sha256);
        earlier::explain(self);
    }

    fn misfit(&self) -> Option<Difference> {
        fit::misfit(self)
    }
}

/// An edition of the law: its name and every parameter it decides by.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Edition {
    /// Its name, such as `2004`.
    pub name: String,
    /// The first day it is in force.
    pub in_force_from: Date,
    /// Its parameters.
    pub parameters: Vec<Parameter>,
    /// The SHA-256 digest of the canonical JSON of `parameters`.
    pub sha256: String,
}

impl Edition {
    /// The edition of this name that the program has, with the election's own quorum and list settings.
    #[doc(hidden)]
    pub fn law(&self) -> Option<Cow<'static, law::Edition>> {
        let own = |key| self.parameters.iter().find(|one| one.key == key).map(|one| one.value.as_str());
        Some(law::Edition::named(&self.name)?.with_own(own(law::Edition::OWN_QUORUM), own(law::Edition::OWN_LISTS)))
    }

    /// An edition of the law as a record holds it, with the digest of its parameters.
    pub fn of(edition: &law::Edition) -> Result<Self, Error> {
        let parameters = edition.parameters().to_vec();
        let sha256 = digest::sha256(&canonical::to_bytes(&parameters, "record.json")?);
        Ok(Self { name: edition.name().to_owned(), in_force_from: edition.in_force_from(), parameters, sha256 })
    }
}

/// The findings in short: how many of each, and the gravest in full.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FindingsRecord {
    /// How many findings of each code and severity, the gravest first, then by code.
    pub counts: Vec<FindingCount>,
    /// The first findings of `findings.csv`, at most 100, and behind them those that say what was assumed.
    pub listed: Vec<ListedFinding>,
    /// How many rows were set aside; `rejected.csv` holds them.
    pub rows_set_aside: u64,
}

impl FindingsRecord {
    /// The findings of a severity, and how many of them are accepted.
    pub fn of_severity(&self, severity: Severity) -> (u64, u64) {
        let of_severity = self.counts.iter().filter(|count| count.severity == severity);
        of_severity.fold((0, 0), |(found, accepted): (u64, u64), count| {
            (found.saturating_add(count.found), accepted.saturating_add(count.accepted))
        })
    }
}

/// How many findings of one code there are.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FindingCount {
    /// The code.
    pub code: String,
    /// The severity.
    pub severity: Severity,
    /// How many there are.
    pub found: u64,
    /// How many of them the commission accepts.
    pub accepted: u64,
}

/// A finding, and whether the commission accepts it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListedFinding {
    /// Whether an acceptance covers it.
    pub accepted: bool,
    /// The finding.
    pub finding: Finding,
}

/// The SHA-256 digests of the other files of a result, in lower-case hexadecimal digits.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Digests {
    /// Of `results.csv`.
    pub results_csv: String,
    /// Of `findings.csv`.
    pub findings_csv: String,
    /// Of `rejected.csv`.
    pub rejected_csv: String,
    /// Of `inputs.sha256`.
    pub inputs_sha256: String,
}

impl Record {
    /// The list settings of a contest.
    #[doc(hidden)]
    pub fn list_settings(&self, contest: &Contest) -> ListSettings {
        self.with_list_settings().map(|law| law.list_settings(contest).clone()).unwrap_or_default()
    }

    /// Whether the seats of each constituency of a contest depend on the votes in the others.
    #[doc(hidden)]
    pub fn has_national_threshold(&self, contest: &Contest) -> bool {
        self.with_list_settings().is_some_and(|law| law.has_national_threshold(contest))
    }

    fn with_list_settings(&self) -> Option<Cow<'static, law::Edition>> {
        self.edition.parameters.last().filter(|last| last.key == law::Edition::OWN_LISTS)?;
        self.edition.law()
    }

    /// The findings of a code that it holds word for word.
    #[doc(hidden)]
    pub fn listed(&self, code: &'static str) -> impl Iterator<Item = &Finding> {
        self.findings.listed.iter().map(|listed| &listed.finding).filter(move |finding| finding.code == code)
    }

    /// The sums of a constituency; nothing where none of its stations is counted.
    pub fn count_of(&self, contest: &Id, constituency: &Id) -> Option<&Count> {
        self.sums.iter().find(|sums| &sums.contest == contest)?.constituencies.get(constituency)
    }

    /// Whether another edition of the law decides than the one in force on the day of voting: a what-if, which nobody signs.
    pub fn is_what_if(&self) -> bool {
        let in_force = law::Edition::on(self.election.date).map(law::Edition::name);
        !self.is_all_custom() && in_force != Some(self.edition.name.as_str())
    }

    /// The edition of the law that `election.toml` names, if it names one.
    #[doc(hidden)]
    pub fn named_edition(&self) -> Option<&str> {
        self.listed(LaterCode::RestsOn.name()).next()?.text("edition")
    }

    /// Whether every contest is decided by a rule of its own, and none by an edition of the law.
    pub fn is_all_custom(&self) -> bool {
        self.election.contests.iter().all(|contest| matches!(contest.kind, ContestKind::Custom(_)))
    }
}
