//! The outcome of reading an election: its definition, counts and findings.

use saylau_tally::commission::Commission;
use saylau_tally::correction::Correction;
use saylau_tally::count::{ContestCount, Rankings};
use saylau_tally::election::Election;
use saylau_tally::expected::Expected;
use saylau_tally::finding::{Acceptance, Finding, SetAside, Source};
use saylau_tally::law::deputies::PartyList;
use saylau_tally::mapping::Mapping;
use saylau_tally::outcome::RecordedDecision;
use saylau_tally::parts::Parts;
use saylau_tally::replacement::EarlierResults;
use saylau_tally::secrecy::Policy;
use std::collections::BTreeMap;

use super::groups::StationGroups;

/// Everything read from an election folder: the definition, the counts and the findings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Loaded {
    /// The election definition. Constituencies and regions that `election.toml` does not list are taken from the files.
    pub election: Election,
    /// The count of each contest, in the same order as `election.contests`. A contest with no counted rows has no
    /// stations.
    pub counts: Vec<ContestCount>,
    /// The groups of each contest's stations, if the count was asked to group by a column.
    #[doc(hidden)]
    pub groups: Vec<StationGroups>,
    /// The rankings of ranked-choice contests, for [`keep_paths`](saylau_tally::law::keep_paths). They are never
    /// published.
    pub rankings: Rankings,
    /// The expected and missing stations of each contest for which they are known.
    pub expected: Vec<Expected>,
    /// The candidates of the party lists.
    pub lists: Vec<PartyList>,
    /// The figures and acts of lower commissions.
    pub parts: Parts,
    /// The earlier results of this election.
    pub earlier: Option<EarlierResults>,
    /// The findings, ordered by file, line and code; those without a location come first.
    pub findings: Vec<Finding>,
    /// The rows that were not counted, ordered by file and line.
    pub set_aside: Vec<SetAside>,
    /// Every file that was read, ordered by path; the rows of a file that several sources use are counted once.
    pub sources: Vec<Source>,
    /// The mappings from input columns to figures, in order of first use by `sources`.
    pub mappings: Vec<Mapping>,
    /// The recorded decisions, in the order of `election.toml`.
    pub decisions: Vec<RecordedDecision>,
    /// The accepted findings, in the order of `election.toml`; each matches an actual finding.
    pub acceptances: Vec<Acceptance>,
    /// The commission that signs the result, if `election.toml` names one.
    pub commission: Option<Commission>,
    /// The corrections applied to the counts, in order; `None` if `election.toml` names no corrections file.
    pub corrections: Option<Vec<Correction>>,
    /// What a result must hide to keep the ballot secret.
    pub secrecy: Policy,
    /// The SHA-256 digest of the record of the result that this one replaces.
    pub replaces: Option<String>,
    /// The path and contents of an earlier result's record, if `election.toml` names one.
    pub previous: Option<(String, Vec<u8>)>,
    /// The result whose seats this election fills, if `election.toml` names one.
    pub completes: Option<CompletedRecord>,
    /// The patterns of files in the folder that `election.toml` deliberately does not count.
    pub ignored: Vec<String>,
    /// The doubts about the reading that `election.toml` dismisses, such as `name=Kim`.
    pub confirmed: Vec<String>,
    /// Whether a counted file is a copy of an `[[original]]`. Only the digests of the two are checked, not that they
    /// have the same figures.
    pub counts_copy: bool,
    /// The text of the lines that findings point at, by (file, line number). Covers the first hundred findings of each
    /// code, in files that were held in memory.
    pub lines: BTreeMap<(String, u64), String>,
    /// The file, sheet and stations of each table of totals that has further columns.
    pub(crate) station_rows: Vec<(String, Option<String>, Vec<StationRows>)>,
}

/// The rows of a table that have the votes of one station.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct StationRows {
    pub station: saylau_tally::text::Id,
    pub lines: Vec<u64>,
    /// The votes and the invalid ballots.
    pub ballots: u128,
}

/// The record that `[completes]` names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CompletedRecord {
    /// Its path in the election folder.
    pub path: String,
    /// Its contents.
    pub record: Vec<u8>,
    /// Whether the seats were filled and have become vacant.
    pub by_election: bool,
}
