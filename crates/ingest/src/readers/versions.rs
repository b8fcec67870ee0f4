//! Chooses which version of a station's protocol is counted.
//!
//! A station may submit a corrected protocol. The program does not guess which is valid: `election.toml` names the
//! column, the order of its values and the rule. The other versions stay in the record as rows set aside.

use crate::scope::Scope;
use saylau_definition::{Choose, SourceSettings, Version, VersionOf, VersionSettings};
use saylau_sheets::error::Error;
use saylau_sheets::reason::Reason;
use saylau_sheets::sheet::{Row, Sheet, text};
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

    /// The index of the version column, if there is one.
    pub(crate) fn column(&self) -> Option<usize> {
        self.settings.and_then(|(_, column)| column)
    }

    /// The version of a row, where the source has versions.
    pub(crate) fn read_version(&self, row: &Row) -> Result<Option<Version>, Reason> {
        match self.settings {
            None | Some((VersionSettings { of: VersionOf::Column(_), .. }, None)) => Ok(None),
            Some((VersionSettings { of: VersionOf::Source(version), .. }, _)) => Ok(Some(version.clone())),
            Some((settings, Some(column))) => {
                let cell = text(row.cell(column));
                if cell.is_empty() {
                    return Err(Reason::at(Code::CellEmpty, column));
                }
                let version = settings.order.version(cell);
                version.map(Some).ok_or_else(|| Reason::at(Code::VersionUnknown, column).text("version", cell))
            }
        }
    }
}

/// The index of the protocol to count among a station's versions; `None` if the requested version is missing. Among
/// equal or unversioned protocols the first wins.
pub(crate) fn chosen(versions: &[Option<&Version>], choose: Option<&Choose>) -> Option<usize> {
    let (Some(choose), true) = (choose, versions.iter().all(Option::is_some)) else { return Some(0) };
    match choose {
        Choose::Only(rank) => versions.iter().position(|version| version.is_some_and(|version| version.rank == *rank)),
        Choose::Latest => {
            let rank = |at: usize| versions[at].map(|version| version.rank);
            Some((1..versions.len()).fold(0, |best, at| if rank(at) > rank(best) { at } else { best }))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use saylau_definition::{Rank, VersionOrder};

    #[test]
    fn the_latest_version_is_chosen_wherever_it_stands_and_of_equal_ones_the_first() {
        let versions: Vec<Version> =
            ["2", "10", "9", "10"].iter().filter_map(|n| VersionOrder::Number.version(n)).collect();
        let versions: Vec<Option<&Version>> = versions.iter().map(Some).collect();
        assert_eq!(chosen(&versions, Some(&Choose::Latest)), Some(1));
        assert_eq!(chosen(&versions, Some(&Choose::Only(Rank::Number(9)))), Some(2));
        assert_eq!(chosen(&versions, Some(&Choose::Only(Rank::Number(3)))), None);
        assert_eq!(chosen(&versions, None), Some(0));
    }
}
