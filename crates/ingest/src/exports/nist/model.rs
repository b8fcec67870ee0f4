//! The classes of NIST SP 1500-103, reduced to the fields that counting needs.
//!
//! JSON and XML deserialize into the same types; an XML attribute is a JSON key that starts with `@`. Unlisted fields
//! are ignored. A duplicate field, or one of the wrong type, is an error.

use std::collections::BTreeMap;

use serde::Deserialize;
use serde::de::IgnoredAny;

use crate::exports::json::Scalar;

/// An object with an id and a name that records refer to: a geographic unit, a candidate or a party.
#[derive(Deserialize, PartialEq)]
pub(super) struct Named {
    #[serde(rename = "@id")]
    pub id: String,
    #[serde(rename = "Name")]
    pub name: Option<Scalar>,
}

impl Named {
    /// Returns the id and the name, if there is one.
    pub(super) fn into_entry(self) -> Option<(String, String)> {
        Some((self.id, self.name?.0))
    }
}

/// An election: its contests and candidates.
#[derive(Deserialize)]
pub(super) struct Election {
    #[serde(default, rename = "Contest")]
    pub contests: Vec<Contest>,
    #[serde(default, rename = "Candidate")]
    pub candidates: Vec<Named>,
}

/// A contest and its choices.
#[derive(Deserialize, PartialEq)]
#[serde(rename_all = "PascalCase")]
pub(super) struct Contest {
    #[serde(rename = "@id")]
    pub id: String,
    pub name: Option<Scalar>,
    pub votes_allowed: Option<Scalar>,
    pub vote_variation: Option<Scalar>,
    #[serde(default, rename = "ContestSelection")]
    pub choices: Vec<ContestSelection>,
}

/// A choice of a contest.
#[derive(Deserialize, PartialEq)]
#[serde(rename_all = "PascalCase")]
pub(super) struct ContestSelection {
    #[serde(rename = "@id")]
    pub id: String,
    #[serde(default)]
    pub candidate_ids: Vec<String>,
    #[serde(default)]
    pub party_ids: Vec<String>,
    pub selection: Option<Scalar>,
    pub is_write_in: Option<Scalar>,
}

/// The cast vote record of one ballot sheet.
#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
pub(super) struct Record {
    ballot_audit_id: Option<Scalar>,
    ballot_pre_printed_id: Option<Scalar>,
    ballot_sheet_id: Option<Scalar>,
    ballot_style_id: Option<Scalar>,
    ballot_style_unit_id: Option<Scalar>,
    batch_id: Option<Scalar>,
    batch_sequence_id: Option<Scalar>,
    creating_device_id: Option<Scalar>,
    election_id: Option<Scalar>,
    unique_id: Option<Scalar>,
    pub current_snapshot_id: Option<Scalar>,
    #[serde(default, rename = "CVRSnapshot")]
    pub snapshots: Vec<Snapshot>,
}

/// The record fields that are exposed as columns. The last is derived: the name of the record's geographic unit.
pub(super) const MEMBERS: [&str; 11] = [
    "BallotAuditId",
    "BallotPrePrintedId",
    "BallotSheetId",
    "BallotStyleId",
    "BallotStyleUnitId",
    "BatchId",
    "BatchSequenceId",
    "CreatingDeviceId",
    "ElectionId",
    "UniqueId",
    "BallotStyleUnit",
];

impl Record {
    /// The record's field values in the order of [`MEMBERS`], with an empty string for a missing field.
    pub(super) fn members<'a>(&'a self, units: &'a BTreeMap<String, String>) -> [&'a str; MEMBERS.len()] {
        let text = |member: &'a Option<Scalar>| member.as_deref().unwrap_or_default();
        let unit = text(&self.ballot_style_unit_id);
        [
            text(&self.ballot_audit_id),
            text(&self.ballot_pre_printed_id),
            text(&self.ballot_sheet_id),
            text(&self.ballot_style_id),
            unit,
            text(&self.batch_id),
            text(&self.batch_sequence_id),
            text(&self.creating_device_id),
            text(&self.election_id),
            text(&self.unique_id),
            units.get(unit).map_or("", String::as_str),
        ]
    }
}

/// One interpretation of a sheet's marks. A record may have several, of which one is current.
#[derive(Deserialize)]
pub(super) struct Snapshot {
    #[serde(rename = "@id")]
    pub id: Option<Scalar>,
    #[serde(default, rename = "Status")]
    pub status: Vec<String>,
    #[serde(default, rename = "CVRContest")]
    pub contests: Vec<RecordedContest>,
}

/// A snapshot's marks in one contest.
#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
pub(super) struct RecordedContest {
    pub contest_id: Scalar,
    #[serde(default)]
    pub status: Vec<String>,
    pub overvotes: Option<Scalar>,
    #[serde(default, rename = "CVRContestSelection")]
    pub selections: Vec<RecordedSelection>,
}

impl RecordedContest {
    /// The mark positions of all selections in this contest.
    pub(super) fn positions(&self) -> impl Iterator<Item = &SelectionPosition> {
        self.selections.iter().flat_map(|selection| &selection.positions)
    }
}

/// The marks for one choice.
#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
pub(super) struct RecordedSelection {
    pub contest_selection_id: Option<Scalar>,
    pub rank: Option<Scalar>,
    #[serde(default)]
    pub status: Vec<String>,
    #[serde(default, rename = "SelectionPosition")]
    pub positions: Vec<SelectionPosition>,
}

/// One mark position (an oval or box) and what was detected in it.
#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
pub(super) struct SelectionPosition {
    pub has_indication: Option<Scalar>,
    pub is_allocable: Option<Scalar>,
    pub number_votes: Option<Scalar>,
    pub fractional_votes: Option<Scalar>,
    pub position: Option<Scalar>,
    pub rank: Option<Scalar>,
    #[serde(rename = "CVRWriteIn")]
    pub write_in: Option<IgnoredAny>,
    #[serde(default)]
    pub status: Vec<String>,
}

/// The definitions in one file that records refer to by id.
#[derive(Default, PartialEq)]
pub(super) struct Definitions {
    /// The format version, if the file states it.
    pub version: Option<String>,
    /// Maps the ids of geographic units to their names.
    pub units: BTreeMap<String, String>,
    /// Maps candidate and party ids to their names.
    pub names: BTreeMap<String, String>,
    /// The contests of all elections.
    pub contests: Vec<Contest>,
    /// Whether the file has a `CVR` list, rather than definitions only. Always true for XML.
    pub has_records: bool,
}

impl Definitions {
    /// Adds an election's contests and candidate names.
    pub(super) fn add_election(&mut self, election: Election) {
        self.contests.extend(election.contests);
        self.names.extend(election.candidates.into_iter().filter_map(Named::into_entry));
    }
}
