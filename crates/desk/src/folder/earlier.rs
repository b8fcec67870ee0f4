//! The table `[earlier]` of `election.toml`: the result that the next one replaces or continues, and what changed since.

use std::path::Path;

use saylau_record::disk::result_file::result_file;
use saylau_record::record::{Record, read_record_at};
use saylau_record::tables::results_csv;
use saylau_record::{digest, replaced};
use saylau_tally::count::ContestCount;
use saylau_tally::replacement::{Comparison, EarlierResults, NewProtocol};

use crate::night::{Definition, ElectionNight, SheetId};

/// Returns the table for the current state. `toml` is the text of the folder's `election.toml`.
pub(super) fn table(folder: &Path, toml: &str, night: &ElectionNight) -> Option<EarlierResults> {
    if let (Some(continues), records) = (night.continues(), night.records()) {
        let results = records.iter().take_while(|record| *record != continues).cloned().collect();
        return Some(EarlierResults { results, continues: Some(continues.to_owned()), ..EarlierResults::default() });
    }
    let replaces = night.replaces()?;
    if night.is_certified() {
        // The last result has the digest of this file, so the table stays as it is, whichever release wrote it.
        let mut file: toml::Table = toml.trim_start_matches('\u{feff}').parse().ok()?;
        return file.remove("earlier")?.try_into().ok();
    }
    let out = folder.join(format!("result-{}", night.records().len()));
    let record = read_record_at(&out).ok().filter(|record| record.sha256().is_ok_and(|sha256| sha256 == replaces));
    let definition = night.definition()?;
    let rows = record.as_ref().and_then(|record| published_rows(&out, record)).unwrap_or_default();
    let confirmed = night.corrections().iter().filter(|proposal| proposal.is_confirmed());
    let comparison = Comparison {
        corrections: confirmed.take_while(|proposal| proposal.is_certified).count() as u64,
        totals: replaced::totals(&definition.election, record.as_ref()),
        protocols: new_protocols(night, definition, &rows),
    };
    Some(EarlierResults {
        continues: None,
        results: night.records().to_vec(),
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
fn new_protocols(night: &ElectionNight, definition: &Definition, rows: &[ContestCount]) -> Vec<NewProtocol> {
    let protocols = night.new_papers().filter_map(|(SheetId { station, contest }, paper, reasons)| {
        let constituency = definition.station(station)?.constituencies.get(contest)?;
        let rows = rows.iter().find(|rows| rows.contest == *contest);
        let (receiver, date) = &paper.received;
        Some(NewProtocol {
            contest: contest.clone(),
            constituency: constituency.clone(),
            station: station.clone(),
            date: *date,
            author: night.name_of(receiver).to_owned(),
            reason: reasons.join("; "),
            new: None,
            old: rows.and_then(|rows| replaced::station_figures(&definition.election, rows, constituency, station)),
        })
    });
    protocols.collect()
}
