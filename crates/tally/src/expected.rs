//! The number of stations in a contest, and the stations that have not reported.
//!
//! A count contains only the stations that reported, so its completeness must be established from another source: the
//! station register, a number in the election file, or rows of stations whose protocols could not be counted. Without
//! such a source, the contest has no [`Expected`].

use serde::{Deserialize, Serialize};

use crate::text::Id;

/// The stations that one contest is expected to have.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Expected {
    /// The contest.
    pub contest: Id,
    /// The total number of stations, or `None` if an unknown number of stations is missing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub stations: Option<u64>,
    /// The number of stations counted, if the input rows are sums of several stations.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reported: Option<u64>,
    /// The source of this information.
    pub stated_by: StatedBy,
    /// The missing stations whose names are known, ordered by constituency and name.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub missing: Vec<MissingStation>,
    /// The regions with no counted station, in the order of the election.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub regions: Vec<Id>,
}

impl Expected {
    /// Returns the named stations that are missing in a constituency, or `None` if a missing station or region has no
    /// known constituency.
    pub fn missing_in(&self, constituency: &Id) -> Option<&[MissingStation]> {
        // Stations without a constituency sort first.
        if !self.regions.is_empty() || self.missing.first().is_some_and(|station| station.constituency.is_none()) {
            return None;
        }
        let start = self.missing.partition_point(|station| station.constituency.as_ref() < Some(constituency));
        let end = self.missing.partition_point(|station| station.constituency.as_ref() <= Some(constituency));
        self.missing.get(start..end)
    }
}

/// The source of the expected number of stations.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum StatedBy {
    /// The register of stations.
    Register,
    /// A number in the election file.
    Number,
    /// No number is given, but the input files name stations or regions that have no figures.
    Files,
}

/// A station without a count.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct MissingStation {
    /// The station's constituency, if known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub constituency: Option<Id>,
    /// The station.
    pub station: Id,
    /// The station's region, if known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub region: Option<Id>,
    /// The number of registered voters, if the register has it. This is an upper bound on the station's ballots.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub on_list: Option<u64>,
    /// Whether the station has reported, but its protocol could not be counted.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub rejected: bool,
}
