//! Chooses which version of a station's protocol is counted.
//!
//! A station may submit a corrected protocol. The valid version is never guessed: `election.toml` specifies the version
//! column, the order of its values and the selection rule. The other versions remain in the record as uncounted rows.

use saylau_manifest::{Version, VersionChoice, VersionSettings};
use saylau_sources::reason::Reason;
use saylau_sources::sheet::{Row, text};
use saylau_tally::finding::Code;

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
pub(crate) fn select_version(versions: &[Option<&Version>], choose: Option<&VersionChoice>) -> Option<usize> {
    let (Some(choose), true) = (choose, versions.iter().all(Option::is_some)) else { return Some(0) };
    match choose {
        VersionChoice::Only(rank) => {
            versions.iter().position(|version| version.is_some_and(|version| version.rank == *rank))
        }
        VersionChoice::Latest => {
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
        assert_eq!(select_version(&versions, Some(&VersionChoice::Latest)), Some(1));
        assert_eq!(select_version(&versions, Some(&VersionChoice::Only(Rank::Number(9)))), Some(2));
        assert_eq!(select_version(&versions, Some(&VersionChoice::Only(Rank::Number(3)))), None);
        assert_eq!(select_version(&versions, None), Some(0));
    }
}
