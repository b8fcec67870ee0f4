//! Adds the exact cell to findings about a protocol's figures, so that users need not search for it.
//!
//! Contradictions are detected after all files are read, when only row locations remain. Findings are few, so their
//! cells are looked up afterwards in the text that is still in memory.

use std::collections::{BTreeMap, BTreeSet};

use saylau_manifest::Layout;
use saylau_sources::folder::ReadFile;
use saylau_sources::sheet::Sheet;
use saylau_tally::count::Account;
use saylau_tally::finding::{Code, Finding};
use saylau_tally::mapping;
use saylau_tally::outcome::Value;

use crate::count::inputs::Inputs;
use crate::count::readers::figures::account_columns;
use crate::count::scope::{Locator, Scope};

/// The cell of a row that a finding refers to.
#[derive(Clone, Copy)]
enum TargetCell {
    Station,
    Account(Account),
}

fn target_cell(code: &str) -> Option<TargetCell> {
    Some(match Code::from_name(code)? {
        Code::StationRepeated | Code::StationInTwoRegions | Code::VersionMissing | Code::VersionNotCounted => {
            TargetCell::Station
        }
        Code::ValidNotVotes | Code::VotesNotOfBallots => TargetCell::Account(Account::Valid),
        Code::BoxesNotAccounted
        | Code::MoreVotesThanBallots
        | Code::MoreInBoxesThanIssued
        | Code::MoreInBoxesThanOnList => TargetCell::Account(Account::InBoxes),
        Code::ReceivedNotAccounted => TargetCell::Account(Account::Received),
        Code::MoreIssuedThanReceived | Code::MoreIssuedThanOnList => TargetCell::Account(Account::Issued),
        Code::MoreInMobileBoxesThanIssuedOutside => TargetCell::Account(Account::InMobileBoxes),
        Code::MoreBlankAndOvervotedThanInvalid => TargetCell::Account(Account::Invalid),
        _ => return None,
    })
}

/// Adds the column of the offending cell to findings that point only at a row of a wide table.
pub(crate) fn add_columns(scope: &Scope, inputs: &Inputs, files: &[ReadFile], findings: &mut [Finding]) {
    let mut by_file: BTreeMap<String, Vec<(&mut Finding, TargetCell)>> = BTreeMap::new();
    for finding in findings {
        if let Some(place) = &finding.place
            && place.column.is_none()
            && let Some(target) = target_cell(&finding.code)
        {
            by_file.entry(place.file.clone()).or_default().push((finding, target));
        }
    }
    if by_file.is_empty() {
        return;
    }
    for source_file in &inputs.source_files {
        let (source, read) = (&scope.settings.sources[source_file.source], &files[source_file.file]);
        let (Layout::Totals(description), Some(bytes)) = (&source.layout, &read.bytes) else { continue };
        if description.layout != Some(mapping::Layout::Wide) || scope.parts.contains_key(&source_file.source) {
            continue;
        }
        let Some(findings) = by_file.get_mut(&inputs.files[source_file.file].path) else { continue };
        // The file has already been parsed, so this should not fail. If it does, the finding is left without a cell.
        let Ok(sheet) = Sheet::open_with_rules(bytes, source.shape(), &source.rules, scope.file) else { continue };
        let Ok(locator) = Locator::new(source, &sheet, scope.file) else { continue };
        let Ok(accounts) = account_columns(scope, description.accounts.as_ref(), &sheet) else { continue };
        let lines: BTreeSet<u64> =
            findings.iter().filter_map(|(finding, _)| Some(finding.place.as_ref()?.line)).collect();
        let rows = sheet.rows_at(&lines);
        for (finding, target) in findings {
            let Some(place) = finding.place.as_ref().filter(|place| place.column.is_none()) else { continue };
            let column = match *target {
                TargetCell::Station => locator.station_column(),
                TargetCell::Account(account) => {
                    accounts.iter().find(|(other, _)| *other == account).map(|(_, columns)| columns[0])
                }
            };
            let contest_index = finding.contest.as_ref().and_then(|contest| scope.contest(contest.as_str()));
            let is_own = locator.fixed_contest().is_none_or(|only| contest_index == Some(only));
            let (true, Some(column), Some(row)) = (is_own, column, rows.get(&place.line)) else {
                continue;
            };
            finding.place = Some(sheet.place(*row, Some(column)));
            if let Some(cell) = sheet.cell_name(*row, Some(column)) {
                finding.values.insert("sheet_cell".to_owned(), Value::Text(cell));
            }
        }
    }
}
