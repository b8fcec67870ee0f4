//! Ensures that each station belongs to only one lower commission, and sums each commission's stations for the summary
//! table.

use std::collections::BTreeMap;

use rustc_hash::FxHashMap;
use saylau_tally::count::Count;
use saylau_tally::finding::{Code, Severity};
use saylau_tally::parts::PartRow;
use saylau_tally::text::Id;

use super::assemble::{Assembled, SourceGroup, place};
use super::findings::FindingExt;
use super::inputs::Inputs;
use super::lower_commissions::finding;
use super::readers::source_rows::{RejectedRow, SourceRows};
use super::scope::{Located, Scope};

/// Returns the components of a station's name in reverse order, without leading zeros. One commission may write `12`
/// where another writes `North/012`.
fn name_components(station: &Id) -> impl Iterator<Item = &str> {
    station.as_str().rsplit('/').map(|piece| piece.trim_start_matches('0'))
}

/// Rejects stations that also appear in an earlier commission's result.
pub(crate) fn reject_shared_stations(scope: &Scope, inputs: &Inputs, readings: &mut [SourceRows]) {
    let mut seen: FxHashMap<(usize, String), Vec<(Id, &Id)>> = FxHashMap::default();
    for SourceRows { source_file, protocols, rejected, findings, .. } in readings {
        let Some(part) = scope.parts.get(&inputs.source_files[*source_file].source) else { continue };
        let part_id = &part.commission.part;
        protocols.retain(|protocol| {
            let (Located { contest, station, .. }, origin) = (&protocol.located, protocol.origin);
            let candidates = seen.entry((*contest, name_components(station).take(1).collect())).or_default();
            let is_same_station = |other: &Id| {
                name_components(other).zip(name_components(station)).all(|(component, other)| component == other)
            };
            let Some((_, other)) = candidates.iter().find(|(other, part)| *part != part_id && is_same_station(other))
            else {
                candidates.push((station.clone(), part_id));
                return true;
            };
            let shared = finding(Code::StationInTwoParts, Severity::Blocking, part.commission)
                .at(place(inputs, origin))
                .about(scope.contest_id(*contest))
                .for_station(station);
            findings.push(shared.with_text("other", other));
            let about = (Some(*contest), Some(station.clone()));
            rejected.push(RejectedRow { origin, code: Code::StationRepeated, about, row: None });
            false
        });
    }
}

/// Returns the rows of the summary table. Returns `None` if any station is not from a lower commission, because the
/// rows would then not add up to the total.
pub(crate) fn summary(scope: &Scope, inputs: &Inputs, assembled: &Assembled) -> Option<Vec<PartRow>> {
    let mut sums = BTreeMap::new();
    for ((_, contest), stations) in assembled.stations.iter().filter(|((group, _), _)| *group == SourceGroup::Count) {
        for entry in stations {
            let (source, _) = scope.parts.get_key_value(&inputs.source_files[entry.origin()?.source_file].source)?;
            let (constituency, count) = (&entry.count.constituency, &entry.count.count);
            sums.entry((*contest, source, constituency))
                .or_insert_with(|| Count::empty(count.votes.len()))
                .add(count)
                .ok()?;
        }
    }
    let rows = sums.into_iter().map(|((contest, source, constituency), count)| PartRow {
        part: scope.parts[source].commission.part.to_string(),
        record: scope.parts[source].record_sha256.clone(),
        contest: scope.contest_id(contest).clone(),
        constituency: constituency.clone(),
        count: with_complete_accounts(count),
    });
    let mut rows: Vec<PartRow> = rows.collect();
    let commissions = &scope.file.extra().lower_commissions;
    rows.sort_by_cached_key(|row| {
        (row.contest.clone(), commissions.iter().position(|commission| commission.part.as_str() == row.part))
    });
    Some(rows)
}

/// Removes the accounts that only some stations reported.
fn with_complete_accounts(count: Count) -> Count {
    let accounts = count.accounts.iter().filter(|(_, figure)| figure.stations == count.stations);
    Count { accounts: accounts.map(|(account, figure)| (*account, *figure)).collect(), ..count }
}
