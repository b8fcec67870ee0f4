//! Notes the cell that each row has in the column of `--by`, so that the count can be added up by that column.
//!
//! The column never changes the figures of a station. It only says to which groups they belong.

use std::sync::Arc;

use saylau_manifest::manifest::unspanned;
use saylau_manifest::{ElectionFile, SourceSettings};
use saylau_sources::column_name::{ColumnName, FileCell};
use saylau_sources::sheet::{Sheet, one_line};
use saylau_tally::count::Count;
use saylau_tally::secrecy::Weights;
use saylau_tally::text::Id;

/// The groups to which the figures of a station belong.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Groups {
    /// All of its rows have this cell.
    One(String),
    /// Its rows have different cells.
    Several(Vec<GroupCount>),
}

/// The figures of a station's rows that have the same cell.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GroupCount {
    /// The cell.
    pub name: String,
    /// The figures as they were read, before any correction.
    pub count: Count,
    /// The ballots, if the figures are sums of weights.
    pub weights: Weights,
}

/// The constituency, name and groups of each station of a contest whose file has the column, in the order of the count.
pub type StationGroups = Vec<(Id, Id, Arc<Groups>)>;

/// A place that every count knows, whatever the files call it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Level {
    /// The region.
    Region,
    /// The constituency.
    Constituency,
    /// The polling station.
    Station,
}

impl Level {
    /// Returns the level that `--by` calls `name`.
    pub fn from_name(name: &str) -> Option<Self> {
        match name.trim().to_lowercase().as_str() {
            "region" => Some(Self::Region),
            "constituency" => Some(Self::Constituency),
            "station" => Some(Self::Station),
            _ => None,
        }
    }
}

/// Returns the index of the column of `--by`, unless the sheet lacks it or the count has it as a [`Level`]. `places`
/// are the columns of the region and the constituency.
pub(crate) fn column(
    source: &SourceSettings,
    sheet: &Sheet,
    file: &ElectionFile,
    [region, constituency]: [Option<usize>; 2],
) -> Option<usize> {
    let name = file.group_by.as_deref()?.trim();
    let wanted = name.to_lowercase();
    let by_header = sheet.headers().iter().position(|header| one_line(header).to_lowercase() == wanted);
    let column = by_header.or_else(|| {
        let other = match name {
            "file" => ColumnName::File(FileCell::NAME),
            "sheet" => ColumnName::File(FileCell::SHEET),
            _ => ColumnName::Position(name.parse().ok().filter(|position| *position > 0)?),
        };
        sheet.column(&unspanned(other), file).ok()
    })?;
    let is_known = match Level::from_name(name) {
        Some(Level::Region) => region == Some(column),
        Some(Level::Constituency) => constituency == Some(column),
        Some(Level::Station) => !source.station.is_empty(),
        None => false,
    };
    (!is_known).then_some(column)
}
