//! Keeps each station to one part, and adds up the stations of each part for the summary table.

use std::collections::BTreeMap;

use rustc_hash::FxHashMap;
use saylau_record::parts::PartRow;
use saylau_tally::count::Count;
use saylau_tally::finding::{Code, Finding, LaterCode, Place, Severity};
use saylau_tally::outcome::Value;
use saylau_tally::text::Id;

use super::parts::finding;
use crate::assemble::{Assembled, SourceGroup};
use crate::inputs::Inputs;
use crate::readers::source_rows::{SetAsideRow, SourceRows};
use crate::scope::{Located, Scope};

/// The pieces of a station's name from the last. One commission may write `12` for another's `North/012`.
fn pieces(station: &Id) -> impl Iterator<Item = &str> {
    station.as_str().rsplit('/').map(|piece| piece.trim_start_matches('0'))
}

/// Sets aside the stations that an earlier part has too.
pub(crate) fn set_shared_aside(scope: &Scope, inputs: &Inputs, readings: &mut [SourceRows]) {
    let mut seen: FxHashMap<(usize, String), Vec<(Id, &Id)>> = FxHashMap::default();
    for SourceRows { usage, protocols, aside, findings, .. } in readings {
        let Some(part) = scope.parts.get(&inputs.usages[*usage].source) else { continue };
        let own = &part.commission.part;
        protocols.retain(|protocol| {
            let (Located { contest, station, .. }, origin) = (&protocol.located, protocol.origin);
            let alike = seen.entry((*contest, pieces(station).take(1).collect())).or_default();
            let is_it = |other: &Id| pieces(other).zip(pieces(station)).all(|(one, other)| one == other);
            let Some((_, other)) = alike.iter().find(|(other, part)| *part != own && is_it(other)) else {
                alike.push((station.clone(), own));
                return true;
            };
            let shared = finding(LaterCode::StationInTwoParts, Severity::Blocking, part.commission)
                .at(Place { file: inputs.path(*usage).to_owned(), line: origin.place.line, column: None })
                .about(scope.contest_id(*contest))
                .station(station);
            findings.push(
                shared.with("station", Value::Text(station.to_string())).with("other", Value::Text(other.to_string())),
            );
            let about = (Some(*contest), Some(station.clone()));
            aside.push(SetAsideRow { origin, code: Code::StationRepeated, about, row: None });
            false
        });
    }
}

/// The rows of the summary table; `None` unless every station is of a part, for they would not add up to the total.
pub(crate) fn summary(scope: &Scope, inputs: &Inputs, assembled: &Assembled) -> Option<Vec<Finding>> {
    let mut sums = BTreeMap::new();
    for ((_, contest), stations) in assembled.stations.iter().filter(|((group, _), _)| *group == SourceGroup::Count) {
        for entry in stations {
            let (source, _) = scope.parts.get_key_value(&inputs.usages[entry.origin()?.usage].source)?;
            let (constituency, count) = (&entry.count.constituency, &entry.count.count);
            sums.entry((*contest, source, constituency))
                .or_insert_with(|| Count::empty(count.votes.len()))
                .add(count)
                .ok()?;
        }
    }
    let rows = sums.into_iter().map(|((contest, source, constituency), count)| PartRow {
        part: scope.parts[source].commission.part.as_str(),
        record: &scope.parts[source].below.sha256,
        contest: scope.contest_id(contest),
        constituency: constituency.as_str(),
        count,
    });
    let mut rows: Vec<PartRow> = rows.collect();
    let commissions = &scope.file.premises().lower_commissions;
    rows.sort_by_cached_key(|row| commissions.iter().position(|one| one.part.as_str() == row.part));
    Some(rows.iter().map(PartRow::note).collect())
}
