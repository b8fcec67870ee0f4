//! The table `[earlier]` of `election.toml`: the result that the next one replaces, and what changed since.

use std::path::Path;

use saylau_record::record::{Record, record_at};
use saylau_record::result_file::result_file;
use saylau_record::{digest, replaced, results_csv};
use saylau_tally::count::ContestCount;
use saylau_tally::replacement::Earlier;
use saylau_tally::replacement::{Comparison, NewProtocol};

use crate::evening::{Definition, Evening, SheetId};

/// Returns the table for the current state of the evening. `toml` is the text of the folder's `election.toml`.
pub(super) fn table(folder: &Path, toml: &str, evening: &Evening) -> Option<Earlier> {
    let replaces = evening.replaces()?;
    if evening.is_certified() {
        // The last result has the digest of this file, so the table stays as it is, whichever release wrote it.
        let mut file: toml::Table = toml.trim_start_matches('\u{feff}').parse().ok()?;
        return file.remove("earlier")?.try_into().ok();
    }
    let out = folder.join(format!("result-{}", evening.records().len()));
    let record = record_at(&out).ok().filter(|record| record.sha256().is_ok_and(|sha256| sha256 == replaces));
    let definition = evening.definition()?;
    let rows = record.as_ref().and_then(|record| published_rows(&out, record)).unwrap_or_default();
    let confirmed = evening.corrections().iter().filter(|found| found.confirmed.is_some());
    let comparison = Comparison {
        corrections: confirmed.take_while(|found| found.is_certified).count() as u64,
        totals: replaced::totals(&definition.election, record.as_ref()),
        protocols: new_protocols(evening, definition, &rows),
    };
    Some(Earlier {
        continues: None,
        results: evening.records().to_vec(),
        outcomes: record.as_ref().map(replaced::outcomes),
        comparison: Some(comparison),
    })
}

/// Reads the station rows of the result in `out`. Returns `None` if they are missing or were altered.
fn published_rows(out: &Path, record: &Record) -> Option<Vec<ContestCount>> {
    let bytes = result_file(&out.join("results.csv")).ok()?;
    (digest::sha256(&bytes) == record.digests.results_csv).then(|| results_csv::read(&bytes, record).ok())?
}

/// Lists the papers counted since the last result, with the figures of their stations among that result's `rows`.
fn new_protocols(evening: &Evening, definition: &Definition, rows: &[ContestCount]) -> Vec<NewProtocol> {
    let protocols = evening.new_papers().filter_map(|(SheetId { station, contest }, paper, reasons)| {
        let constituency = definition.station(station)?.constituencies.get(contest)?;
        let rows = rows.iter().find(|rows| rows.contest == *contest);
        let (receiver, date) = &paper.received;
        Some(NewProtocol {
            contest: contest.clone(),
            constituency: constituency.clone(),
            station: station.clone(),
            date: *date,
            author: evening.name_of(receiver).to_owned(),
            reason: reasons.join("; "),
            new: None,
            old: rows.and_then(|rows| replaced::station_figures(&definition.election, rows, constituency, station)),
        })
    });
    protocols.collect()
}
