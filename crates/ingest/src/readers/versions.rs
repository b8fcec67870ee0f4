//! Chooses which version of a station's protocol is counted.
//!
//! A station may submit a corrected protocol. The valid version is never guessed: `election.toml` specifies the version
//! column, the order of its values and the selection rule. The other versions remain in the record as uncounted rows.

use crate::scope::Scope;
use saylau_manifest::{Choose, SourceSettings, Version, VersionOf, VersionSettings};
use saylau_sources::error::Error;
use saylau_sources::reason::Reason;
use saylau_sources::sheet::{Row, Sheet, text};
use saylau_tally::finding::Code;

/// Reads a row's protocol version, from a column or from the source's settings.
pub(crate) struct Versions<'a> {
    settings: Option<(&'a VersionSettings, Option<usize>)>,
}

impl<'a> Versions<'a> {
    /// Resolves the source's version column, if any, in a sheet.
    pub(crate) fn new(scope: &Scope, source: &'a SourceSettings, sheet: &Sheet) -> Result<Self, Error> {
        let Some(settings) = &source.versions else { return Ok(Self { settings: None }) };
        let column = match &settings.of {
            VersionOf::Column(name) => Some(sheet.column(name, scope.file)?),
            VersionOf::Source(_) => None,
        };
        Ok(Self { settings: Some((settings, column)) })
    }

    /// Returns the index of the version column, if there is one.
    pub(crate) fn column(&self) -> Option<usize> {
        self.settings.and_then(|(_, column)| column)
    }

    /// Parses a row's version. Returns `None` if the source has no versions.
    pub(crate) fn read_version(&self, row: &Row) -> Result<Option<Version>, Reason> {
        match self.settings {
            None | Some((VersionSettings { of: VersionOf::Column(_), .. }, None)) => Ok(None),
            Some((VersionSettings { of: VersionOf::Source(version), .. }, _)) => Ok(Some(version.clone())),
            Some((settings, Some(column))) => parse_version(settings, row, column).map(Some),
        }
    }
}

/// Parses the version in a column of a row.
pub(crate) fn parse_version(settings: &VersionSettings, row: &Row, column: usize) -> Result<Version, Reason> {
    let cell = text(row.cell(column));
    if cell.is_empty() {
        return Err(Reason::at(Code::CellEmpty, column));
    }
    settings.order.version(cell).ok_or_else(|| Reason::at(Code::VersionUnknown, column).text("version", cell))
}

/// Returns the index of the protocol to count among a station's versions, or `None` if the requested version is
/// missing. Among equal or unversioned protocols the first wins.
pub(crate) fn select_version(versions: &[Option<&Version>], choose: Option<&Choose>) -> Option<usize> {
    let (Some(choose), true) = (choose, versions.iter().all(Option::is_some)) else { return Some(0) };
    match choose {
        Choose::Only(rank) => versions.iter().position(|version| version.is_some_and(|version| version.rank == *rank)),
        Choose::Latest => {
            let rank = |index: usize| versions[index].map(|version| version.rank);
            Some((1..versions.len()).fold(0, |best, index| if rank(index) > rank(best) { index } else { best }))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use saylau_manifest::{Rank, VersionOrder};

    #[test]
    fn selects_first_of_latest_versions() {
        let versions: Vec<Version> =
            ["2", "10", "9", "10"].iter().filter_map(|n| VersionOrder::Number.version(n)).collect();
        let versions: Vec<Option<&Version>> = versions.iter().map(Some).collect();
        assert_eq!(select_version(&versions, Some(&Choose::Latest)), Some(1));
        assert_eq!(select_version(&versions, Some(&Choose::Only(Rank::Number(9)))), Some(2));
        assert_eq!(select_version(&versions, Some(&Choose::Only(Rank::Number(3)))), None);
        assert_eq!(select_version(&versions, None), Some(0));
    }
}
