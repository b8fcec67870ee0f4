//! What a result takes over from the results of lower commissions, each of which covers a part of the election.

use std::collections::BTreeSet;

use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use crate::correction::{Correction, WithheldCorrection};
use crate::count::Count;
use crate::finding::Finding;
use crate::text::{Id, Text};

/// The figures and acts of lower commissions.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Parts {
    /// The rows of the summary table, ordered by contest and then by commission.
    pub figures: Vec<PartRow>,
    /// The figures that lower commissions corrected.
    pub corrections: Vec<PartCorrection>,
    /// The corrections of merged stations, without their figures.
    pub withheld: Vec<PartCorrection<WithheldCorrection>>,
    /// The blocking findings that lower commissions accepted.
    pub acceptances: Vec<PartAcceptance>,
    /// The contests in which the rows of some part are not known to be polling stations.
    pub not_stations: BTreeSet<Id>,
}

impl Parts {
    /// Returns `true` if nothing was taken over.
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }
}

/// The totals of one part for one ballot paper.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PartRow {
    /// The name of the part.
    pub part: String,
    /// The SHA-256 digest of the record that the lower commission signed.
    pub record: String,
    /// The contest.
    pub contest: Id,
    /// The constituency.
    pub constituency: Id,
    /// The votes, and the accounts that every station in the part reported.
    pub count: Count,
}

/// A figure that a lower commission corrected.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PartCorrection<C = Correction> {
    /// The lower commission, preceded by any intermediate ones, such as `Akmola / North`.
    pub part: String,
    /// The correction. Its line number refers to the lower commission's corrections file.
    pub correction: C,
}

/// A blocking finding that a lower commission accepted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PartAcceptance {
    /// The lower commission, preceded by any intermediate ones, such as `Akmola / North`.
    pub part: String,
    /// The person who accepted the finding, if stated.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub author: Option<Text>,
    /// The date of the acceptance, if stated.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub date: Option<Date>,
    /// The reason for the acceptance.
    pub reason: Text,
    /// The finding, without its file location.
    pub finding: Finding,
    /// If non-zero, the number of findings with this code that the part's record counts but does not list.
    pub unlisted: u64,
}
