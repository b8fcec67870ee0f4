//! Which column of an input file became which figure.
//!
//! A wrong column in an election's file gives figures that may contradict nothing. So a result says of every figure what it was read
//! from, and whoever has the file can look.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::count::Account;
use crate::text::Id;

/// One way of reading files: what each column was taken for. Files with the same columns share it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Mapping {
    /// What a row holds.
    pub layout: Layout,
    /// Whether the rows were compared with the count and not counted.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub check: bool,
    /// The contest of all rows; absent where a column names it, where rows have several, and in the register.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub contest: Option<Id>,
    /// The contests that a row has, by what the file calls them, where it has several.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub contests: BTreeMap<String, Id>,
    /// The rows that were read, where not all were: those with one of these values in each of the columns.
    #[serde(default, rename = "where", skip_serializing_if = "Vec::is_empty")]
    pub only: Vec<Condition>,
    /// The columns that say what a row is about.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub columns: BTreeMap<Meaning, Vec<Column>>,
    /// In a register, the column of the constituencies of each contest, where it is not the same for all.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub constituencies: BTreeMap<Id, Column>,
    /// The column of each option.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub options: BTreeMap<Id, Column>,
    /// The columns of each account, which were added up.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub accounts: BTreeMap<Account, Vec<Column>>,
    /// Texts of the file, each with the option or account that it was read as, where that is called otherwise; behind its contest where
    /// there are several.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub choices: BTreeMap<String, String>,
}

impl Mapping {
    /// A mapping that says nothing yet.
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
        }
    }
}

/// What a row of a file holds, by the names of `election.toml`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Layout {
    /// A station of the register.
    Register,
    /// The protocol of a station.
    Wide,
    /// A line of all protocols, with a column a station.
    Columns,
    /// One figure of a protocol.
    Long,
    /// A ballot that names its choice.
    Choice,
    /// A ballot with a mark in the column of an option.
    Marks,
    /// A ballot with all contests on it, as a voting system exports it.
    Cvr,
}

/// What a column says of its row, by the names of `election.toml`.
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
    /// Where the columns of the stations begin, in a table with a column a station.
    FirstStation,
    /// Where they end.
    LastStation,
    /// The name of the line, in a table with a column a station.
    Line,
    /// The option or account that the row's figure is of.
    Option,
    /// The region.
    Region,
    /// The station.
    Station,
    /// Which version of the protocol it is.
    Version,
    /// The figure.
    Votes,
}

impl Meaning {
    /// The name used in files: `station`, `first_station`, ...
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

/// A column as the file has it.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Column {
    /// Its position, 1 for the first; absent for a member of a cast vote record and for what the file's name says.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub position: Option<u64>,
    /// Its header, where it has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub header: Option<String>,
    /// No column of the rows but a part of the file's path: `name`, `folder` or `sheet`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub file: Option<String>,
    /// How that part is written, `*` standing for what is meant; all of it is meant where absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pattern: Option<String>,
}

/// A column, and the values of which a row must have one there to be read.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Condition {
    /// The column.
    pub column: Column,
    /// The values, ordered.
    pub values: Vec<String>,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_meaning_has_one_name_in_all_files() {
        let names =
            "ballot choice constituency contest first_station last_station line option region station version votes";
        for name in names.split(' ') {
            let meaning: Meaning = serde_json::from_str(&format!("\"{name}\"")).unwrap();
            assert_eq!(meaning.name(), name);
        }
    }
}
