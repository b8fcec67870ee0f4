//! Reads the parties of constituency deputies from a CSV file with the columns `constituency`, `option` and `party`.
//!
//! Constituencies elect individuals, so ballots and protocols do not state the party. It is used only for the table of
//! parties.

use std::collections::BTreeMap;
use std::path::Path;

use crate::composition::Affiliations;
use saylau_i18n::message::{ToMessage, msg};
use saylau_tally::text::Id;

use crate::files::candidates::read_file;
use saylau_sources::error::{Error, ErrorKind};
use saylau_sources::sheet::{Shape, Sheet};

/// Reads the deputies' affiliations.
///
/// # Errors
///
/// Returns an error for an unreadable file, a missing column, a malformed row or a duplicate option.
pub fn read_affiliations(path: &Path) -> Result<Affiliations, Error> {
    let bytes = read_file(path)?;
    let mut sheet = Sheet::open(&bytes, Shape { delimiter: b',', header_rows: 1 })?;
    let mut columns = [0; 3];
    for (column, header) in columns.iter_mut().zip(["constituency", "option", "party"]) {
        *column = sheet.named(header)?.ok_or_else(|| {
            Error::new(ErrorKind::ColumnMissing, sheet.path(), msg!("column-not-found", header))
                .spot(sheet.header_row_spot())
                .help(msg!("hint-party-columns"))
        })?;
    }
    let mut affiliations = BTreeMap::new();
    while let Some(row) = sheet.next_row()? {
        let (place, malformed, cells) = (row.place, row.malformed, row.cells.clone());
        if let Some(malformed) = malformed {
            return Err(sheet.bad_row(place, malformed));
        }
        let id = |column: usize| {
            let text = String::from_utf8_lossy(cells.get(column).unwrap_or_default().trim_ascii()).into_owned();
            Id::new(text).map_err(|error| {
                Error::new(ErrorKind::Syntax, sheet.path(), error.to_message()).spot(sheet.spot(place, Some(column)))
            })
        };
        let [constituency, option, party] = columns;
        if affiliations.insert((id(constituency)?, id(option)?), id(party)?).is_some() {
            return Err(Error::new(ErrorKind::Setting, sheet.path(), msg!("option-twice-in-constituency"))
                .spot(sheet.spot(place, Some(option))));
        }
    }
    Ok(affiliations)
}

#[cfg(test)]
mod tests {

    use saylau_testing::assert_like;

    use super::*;

    fn read(content: &str) -> Result<Affiliations, Error> {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let path = folder.path().join("parties.csv");
        std::fs::write(&path, content).expect("a file that can be written");
        read_affiliations(&path)
    }

    #[test]
    fn party_is_looked_up_by_constituency_and_option() {
        let affiliations = read("party,constituency,option\notan,1,a\nasar,2,a\n").unwrap();
        let id = |text| Id::new(text).unwrap();
        assert_eq!(affiliations[&(id("1"), id("a"))], id("otan"));
        assert_eq!(affiliations[&(id("2"), id("a"))], id("asar"));
    }

    #[test]
    fn malformed_file_reports_location() {
        for (content, line, message) in [
            ("constituency,option\n1,a\n", 1, "@column-not-found(header=party)"),
            ("constituency,option,party\n1,a\n", 2, "@row-cell-count(cells=2, expected=3)"),
            ("constituency,option,party\n1,a,\n", 2, "@identifier-empty()"),
            ("constituency,option,party\n1,a,x\n1,a,y\n", 3, "@option-twice-in-constituency()"),
        ] {
            let error = read(content).unwrap_err();
            assert_eq!(error.line(), Some(line));
            assert_like(error.message(), message);
        }
    }
}
