//! The figures and acts of lower commissions in the record of a higher one.

use std::collections::BTreeMap;

use saylau_i18n::message::msg;
use saylau_tally::correction::WithheldCorrection;
use saylau_tally::count::{Account, Count};
use saylau_tally::finding::{Finding, Severity};
use saylau_tally::parts::{PartAcceptance, PartCorrection, PartRow, Parts};

use crate::difference::{Difference, difference};
use crate::record::Record;
use crate::secrecy::{MergedRow, MergedStations};

/// Returns the corrections in the record of `part`, starting with those of its lower commissions.
pub fn corrections_of(part: &str, record: &Record) -> Vec<PartCorrection> {
    let lower = record.parts.corrections.iter().cloned();
    let lower = lower.map(|entry| PartCorrection { part: format!("{part} / {}", entry.part), ..entry });
    let own = record.corrections.iter().flat_map(|corrections| &corrections.made);
    lower.chain(own.map(|made| PartCorrection { part: part.to_owned(), correction: made.correction.clone() })).collect()
}

/// Returns the acceptances in the record of `part`, starting with those of its lower commissions.
pub fn acceptances_of(part: &str, record: &Record) -> Vec<PartAcceptance> {
    let accepted = |finding: Finding, unlisted| {
        let mut candidates = record.acceptances.iter().filter(|entry| entry.code == finding.code);
        let acceptance = candidates.find(|entry| unlisted > 0 || entry.covers(&finding))?;
        let (author, reason) = (acceptance.author.clone(), acceptance.reason.clone());
        Some(PartAcceptance { part: part.to_owned(), author, date: acceptance.date, reason, finding, unlisted })
    };
    let listed = || record.findings.listed.iter().filter(|entry| entry.accepted).map(|entry| &entry.finding);
    let own = listed().filter_map(|finding| accepted(Finding { place: None, ..finding.clone() }, 0));
    let others = record.findings.counts.iter().filter_map(|count| {
        let listed_count = listed().filter(|finding| finding.code == count.code).count() as u64;
        let unlisted = count.accepted.checked_sub(listed_count).filter(|unlisted| *unlisted > 0)?;
        let (code, values) = (count.code.clone(), BTreeMap::new());
        accepted(
            Finding { code, severity: Severity::Blocking, place: None, contest: None, station: None, values },
            unlisted,
        )
    });
    let lower = record.parts.acceptances.iter().cloned();
    let lower = lower.map(|entry| PartAcceptance { part: format!("{part} / {}", entry.part), ..entry });
    lower.chain(own).chain(others).collect()
}

/// Returns `parts` without the figures of merged stations. Of an act about such a station, only who acted, when and
/// why remains.
pub fn publish(parts: &Parts, merged: &[MergedRow]) -> Parts {
    let stations = MergedStations::new(merged);
    let mut parts = parts.clone();
    if !merged.is_empty() {
        // A lower commission's total could expose a station that is merged with a station of another commission.
        parts.figures.clear();
    }
    parts.corrections.retain(|PartCorrection { part, correction }| {
        let row =
            stations.row_of(Some(&correction.contest), Some(&correction.constituency), correction.station.as_str());
        let withheld = row.map(|row| WithheldCorrection::new(correction, &row.row));
        parts.withheld.extend(withheld.map(|correction| PartCorrection { part: part.clone(), correction }));
        row.is_none()
    });
    for acceptance in &mut parts.acceptances {
        acceptance.finding = stations.redact(&acceptance.finding);
    }
    parts
}

/// Checks that the rows of the summary table add up to the record's sums.
pub(crate) fn validate(record: &Record) -> Option<Difference> {
    (rows_match_totals(record) != Some(true))
        .then(|| difference("record.json", "parts.figures", msg!("expected-rows-add-up"), msg!("found-other-signers")))
}

fn rows_match_totals(record: &Record) -> Option<bool> {
    let mut sums: BTreeMap<_, (Count, &Count)> = BTreeMap::new();
    for PartRow { contest, constituency, count, .. } in &record.parts.figures {
        let total = record.count_of(contest, constituency).filter(|total| total.votes.len() == count.votes.len())?;
        let (sum, _) = sums.entry((contest, constituency)).or_insert((Count::empty(count.votes.len()), total));
        sum.add(count).ok()?;
    }
    let figures = |count: &Count| (count.stations, Account::ALL.map(|account| count.account(account)));
    Some(sums.values().all(|(sum, total)| sum.votes == total.votes && figures(sum) == figures(total)))
}
