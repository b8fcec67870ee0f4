//! Recorded decisions that annul the vote in a station, a region or a constituency.
//!
//! An annulment is never computed. The annulled figures are kept with the decision, and are part of no sum.

use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use crate::correction::Correction;
use crate::count::ContestSums;
use crate::election::Contest;
use crate::replacement::Figures;
use crate::text::{Id, Text};

/// The kind of place in which a vote is annulled.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Area {
    /// One polling station.
    Station,
    /// All stations of a region.
    Region,
    /// All stations of a constituency.
    Constituency,
}

impl Area {
    /// All kinds of place, from the smallest.
    pub const ALL: [Self; 3] = [Self::Station, Self::Region, Self::Constituency];

    /// Returns the name used in options and files.
    pub fn name(self) -> &'static str {
        match self {
            Self::Station => "station",
            Self::Region => "region",
            Self::Constituency => "constituency",
        }
    }
}

/// A decision that annuls the vote of one contest in one place.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Annulment {
    /// The kind of place.
    pub area: Area,
    /// The identifier of the place.
    pub place: Id,
    /// The body that decided.
    pub author: Text,
    /// The date of the decision.
    pub date: Date,
    /// The ground for the decision.
    pub reason: Text,
    /// Whether the place votes again with the same ballot paper.
    pub votes_again: bool,
    /// The day of the repeat voting, once it has figures.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub repeat_date: Option<Date>,
    /// The lower commission whose result records the decision, preceded by any intermediate ones.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub part: Option<String>,
    /// The annulled stations. A station that has not voted again belongs to the last annulment that covers it.
    pub stations: Vec<AnnulledStation>,
}

/// A station whose vote is annulled.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AnnulledStation {
    /// The station.
    pub station: Id,
    /// The region of the station, if known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub region: Option<Id>,
    /// The constituency of the station.
    pub constituency: Id,
    /// The number of registered voters, if known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub voters: Option<u64>,
    /// The number of annulled ballots, or `None` if the station has no protocol.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ballots: Option<u64>,
    /// The annulled figures, unless the station has no protocol or they could reveal a vote.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub figures: Option<Figures>,
    /// The corrections that `figures` include.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub corrections: Vec<Correction>,
    /// Whether the sums contain the figures of the station's repeat voting.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub repeated: bool,
}

impl AnnulledStation {
    /// Creates a station without a protocol.
    pub fn new(station: Id, region: Option<Id>, constituency: Id) -> Self {
        let corrections = Vec::new();
        Self { station, region, constituency, voters: None, ballots: None, figures: None, corrections, repeated: false }
    }

    /// Returns `true` if the station has figures that are not published.
    pub fn is_withheld(&self) -> bool {
        self.ballots.is_some() && self.figures.is_none()
    }
}

impl Annulment {
    /// Returns the stations whose repeat voting has no figures yet.
    pub fn awaited_stations(&self) -> impl Iterator<Item = &AnnulledStation> {
        self.stations.iter().filter(|station| self.votes_again && !station.repeated)
    }
}

impl Contest {
    /// Returns the stations of all annulments.
    pub fn annulled_stations(&self) -> impl Iterator<Item = &AnnulledStation> {
        self.annulments.iter().flat_map(|annulment| &annulment.stations)
    }

    /// Returns the annulled stations whose repeat voting has no figures yet.
    pub fn awaited_stations(&self) -> impl Iterator<Item = &AnnulledStation> {
        self.annulments.iter().flat_map(Annulment::awaited_stations)
    }

    /// Returns the annulled stations of a constituency that do not vote again.
    pub fn excluded_stations(&self, constituency: &Id) -> impl Iterator<Item = &AnnulledStation> {
        let annulments = self.annulments.iter().filter(|annulment| !annulment.votes_again);
        annulments
            .flat_map(|annulment| &annulment.stations)
            .filter(move |station| station.constituency == *constituency)
    }

    /// Returns `true` if annulments leave a constituency with no counted station and none that votes again.
    pub fn is_annulled_in(&self, constituency: &Id, sums: &ContestSums) -> bool {
        !sums.constituencies.contains_key(constituency)
            && self.excluded_stations(constituency).next().is_some()
            && self.awaited_stations().all(|station| station.constituency != *constituency)
    }
}
