//! Points findings about a protocol's figures at the exact cell, so that readers need not search for it.
//!
//! Contradictions are detected after all files are read, when only row locations remain. Findings are few, so their
//! cells are looked up afterwards in the text that is still in memory.

use std::collections::{BTreeMap, BTreeSet};

use saylau_tally::count::Account;
use saylau_tally::finding::{Code, Finding};
use saylau_tally::outcome::Value;

use crate::inputs::Inputs;
use crate::readers::wide::WideColumns;
use crate::scope::Scope;
use saylau_definition::Layout;
use saylau_sheets::folder::ReadFile;
use saylau_sheets::sheet::Sheet;

/// Which cell of a row a finding is about.
#[derive(Clone, Copy)]
enum CellOf {
    Station,
    Account(Account),
}

fn cell_of(code: &str) -> Option<CellOf> {
    Some(match Code::from_name(code)? {
        Code::StationRepeated | Code::StationInTwoRegions | Code::VersionMissing | Code::VersionNotCounted => {
            CellOf::Station
        }
        Code::ValidNotVotes | Code::VotesNotOfBallots => CellOf::Account(Account::Valid),
        Code::BoxesNotAccounted
        | Code::MoreVotesThanBallots
        | Code::MoreInBoxesThanIssued
        | Code::MoreInBoxesThanOnList => CellOf::Account(Account::InBoxes),
        Code::ReceivedNotAccounted => CellOf::Account(Account::Received),
        Code::MoreIssuedThanReceived | Code::MoreIssuedThanOnList => CellOf::Account(Account::Issued),
        Code::MoreInMobileBoxesThanIssuedOutside => CellOf::Account(Account::InMobileBoxes),
        Code::MoreBlankAndOvervotedThanInvalid => CellOf::Account(Account::Invalid),
        _ => return None,
    })
}

/// Adds the column of the offending cell to findings that point only at a row of a wide table.
pub(crate) fn add_columns(scope: &Scope, inputs: &Inputs, files: &[ReadFile], findings: &mut [Finding]) {
    let mut of_file: BTreeMap<String, Vec<&mut Finding>> = BTreeMap::new();
    for finding in findings {
        let Some(place) = finding.place.as_ref().filter(|place| place.column.is_none()) else { continue };
        if cell_of(&finding.code).is_some() {
            of_file.entry(place.file.clone()).or_default().push(finding);
        }
    }
    if of_file.is_empty() {
        return;
    }
    for usage in &inputs.usages {
        let (source, read) = (&scope.settings.sources[usage.source], &files[usage.file]);
        let (Layout::Wide(layout), Some(bytes)) = (&source.layout, &read.bytes) else { continue };
        let Some(findings) = of_file.get_mut(&inputs.files[usage.file].path) else { continue };
        // The file was parsed once, so this should not fail; if it does, the finding just has no cell.
        let Ok(sheet) = Sheet::open_by(bytes, source.shape(), &source.rules, scope.file) else { continue };
        let Ok(columns) = WideColumns::new(scope, source, layout, &sheet) else { continue };
        let lines: BTreeSet<u64> = findings.iter().filter_map(|finding| Some(finding.place.as_ref()?.line)).collect();
        let rows = sheet.rows_at(&lines);
        for finding in findings {
            let Some(place) = finding.place.as_ref().filter(|place| place.column.is_none()) else { continue };
            let column = match cell_of(&finding.code) {
                Some(CellOf::Station) => columns.station_column(),
                Some(CellOf::Account(account)) => columns.account(account),
                None => None,
            };
            let about = finding.contest.as_ref().and_then(|contest| scope.contest(contest.as_str()));
            let (Some(column), Some(row)) = (column.filter(|_| columns.may_hold_contest(about)), rows.get(&place.line))
            else {
                continue;
            };
            finding.place = Some(sheet.place(*row, Some(column)));
            if let Some(cell) = sheet.cell_name(*row, Some(column)) {
                finding.values.insert("sheet_cell".to_owned(), Value::Text(cell));
            }
        }
    }
}
