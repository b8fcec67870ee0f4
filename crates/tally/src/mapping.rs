//! Mappings from the columns of input files to figures.
//!
//! A wrong column in the election file can produce figures that pass every consistency check. A result therefore
//! records the source of every figure, so that anyone with the input file can check it.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::count::Account;
use crate::finding::Source;
use crate::text::Id;

/// The meaning of each column of an input file. Files with the same columns share a mapping.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Mapping {
    /// The contents of a row.
    pub layout: Layout,
    /// Whether the rows were only compared with the count, rather than counted.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub check: bool,
    /// The contest of all rows. `None` if a column names the contest, if rows have several contests, or for the
    /// register.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub contest: Option<Id>,
    /// The contests of a row that has several, keyed by their names in the file.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub contests: BTreeMap<String, Id>,
    /// The row filter. A row was read only if it met every condition.
    #[serde(default, rename = "where", skip_serializing_if = "Vec::is_empty")]
    pub only: Vec<Condition>,
    /// The columns that identify the subject of a row.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub columns: BTreeMap<Meaning, Vec<Column>>,
    /// In a register, the constituency column of each contest, if the contests use different columns.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub constituencies: BTreeMap<Id, Column>,
    /// The column of each option.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub options: BTreeMap<Id, Column>,
    /// The columns that were summed for each account.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub accounts: BTreeMap<Account, Vec<Column>>,
    /// The texts in the file that were read as a differently named option or account. Each is prefixed with its contest
    /// if there are several.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub choices: BTreeMap<String, String>,
    /// If the ballots are weighted, the decimal places of a weight. All figures are then sums of weights, in units of
    /// the last place.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub weight_decimals: Option<u8>,
}

impl Mapping {
    /// Creates an empty mapping.
    pub fn new(layout: Layout) -> Self {
        Self {
            layout,
            check: false,
            contest: None,
            contests: BTreeMap::new(),
            only: Vec::new(),
            columns: BTreeMap::new(),
            constituencies: BTreeMap::new(),
            options: BTreeMap::new(),
            accounts: BTreeMap::new(),
            choices: BTreeMap::new(),
            weight_decimals: None,
        }
    }

    /// Returns `true` if the rows are ballots, and not totals or stations.
    pub fn has_ballots(&self) -> bool {
        matches!(self.layout, Layout::Choice | Layout::Marks | Layout::Cvr)
    }
}

/// Returns `true` if ballots were read from `source`, which refers to `mappings`.
pub fn has_ballots(source: &Source, mappings: &[Mapping]) -> bool {
    source.mappings.iter().filter_map(|index| mappings.get(usize::try_from(*index).ok()?)).any(Mapping::has_ballots)
}

/// Returns the decimal places in whose units all votes of an election are counted, or 0 unless all are weighted alike.
pub fn weight_decimals(mappings: &[Mapping]) -> u8 {
    let counted = mappings.iter().filter(|mapping| !mapping.check && mapping.layout != Layout::Register);
    let mut decimals = counted.map(|mapping| mapping.weight_decimals.unwrap_or(0));
    decimals.next().filter(|first| decimals.all(|other| other == *first)).unwrap_or(0)
}

/// The contents of a row of an input file, named as in `election.toml`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Layout {
    /// A station in the register.
    Register,
    /// The protocol of a station.
    Wide,
    /// One line of all protocols, with one column for each station.
    Columns,
    /// One figure of a protocol.
    Long,
    /// A ballot that names its choice.
    Choice,
    /// A ballot with a mark in the column of an option.
    Marks,
    /// A cast vote record: a ballot with all its contests, as exported by a voting system.
    Cvr,
}

/// The meaning of a column, named as in `election.toml`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Meaning {
    /// The number of the ballot.
    Ballot,
    /// The choice on the ballot.
    Choice,
    /// The constituency.
    Constituency,
    /// The contest.
    Contest,
    /// The first station column, in a table with one column for each station.
    FirstStation,
    /// The last station column, in a table with one column for each station.
    LastStation,
    /// The name of the protocol line, in a table with one column for each station.
    Line,
    /// The option or account that the row's figure belongs to.
    Option,
    /// The region.
    Region,
    /// The station.
    Station,
    /// The version of the protocol.
    Version,
    /// The figure.
    Votes,
}

impl Meaning {
    /// Returns the name used in files, such as `station` or `first_station`.
    pub fn name(self) -> &'static str {
        match self {
            Self::Ballot => "ballot",
            Self::Choice => "choice",
            Self::Constituency => "constituency",
            Self::Contest => "contest",
            Self::FirstStation => "first_station",
            Self::LastStation => "last_station",
            Self::Line => "line",
            Self::Option => "option",
            Self::Region => "region",
            Self::Station => "station",
            Self::Version => "version",
            Self::Votes => "votes",
        }
    }
}

/// A column of an input file.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Column {
    /// The 1-based position. `None` for a field of a cast vote record or a value taken from the file's path.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub position: Option<u64>,
    /// The header, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub header: Option<String>,
    /// The part of the file's path that is used instead of a column: `name`, `folder` or `sheet`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub file: Option<String>,
    /// The pattern of that part, in which `*` matches the value. If `None`, the whole part is the value.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pattern: Option<String>,
}

/// A row filter: the column must contain one of the values.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Condition {
    /// The column.
    pub column: Column,
    /// The accepted values, sorted.
    pub values: Vec<String>,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn meaning_names_match_serde() {
        let names =
            "ballot choice constituency contest first_station last_station line option region station version votes";
        for name in names.split(' ') {
            let meaning: Meaning = serde_json::from_str(&format!("\"{name}\"")).unwrap();
            assert_eq!(meaning.name(), name);
        }
    }
}
