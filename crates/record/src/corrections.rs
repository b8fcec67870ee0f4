//! The corrections stored in a record, with the effect of each and the state before the first.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_tally::correction::{Corrected, Correction, WithheldCorrection};
use saylau_tally::count::{ContestCount, ContestSums, StationCount};
use saylau_tally::election::Election;
use saylau_tally::law::{self, ChangedOutcome, ContestResult};
use saylau_tally::outcome::RecordedDecision;
use saylau_tally::text::Id;

use crate::difference::{Difference, difference, json_difference};
use crate::error::Error;
use crate::record::Record;
use crate::secrecy::{MergedRow, MergedStations};

/// The corrections of an election.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Corrections {
    /// The state before the first correction.
    pub before: Before,
    /// The corrections in the order they were made.
    pub made: Vec<MadeCorrection>,
    /// The corrections of merged stations. Their effect is already included in `before`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub withheld: Vec<WithheldCorrection>,
}

/// Splits `corrections` into those that can be published with the given `sums` and those of `merged` stations.
pub fn split_withheld(
    corrections: &[Correction],
    merged: &[MergedRow],
    sums: &[ContestSums],
) -> (Vec<Correction>, Vec<WithheldCorrection>) {
    let (stations, mut published, mut withheld) = (MergedStations::new(merged), Vec::new(), Vec::new());
    for mut correction in corrections.iter().cloned() {
        let Correction { contest, constituency, station, .. } = &correction;
        if let Some(merged) = stations.row_of(Some(contest), Some(constituency), station.as_str()) {
            withheld.push(WithheldCorrection::new(&correction, &merged.row));
            continue;
        }
        // A station of a pooled region is published without its region.
        let regions = sums.iter().find(|sums| sums.contest == *contest).and_then(|sums| sums.regions.get(constituency));
        correction.region.take_if(|region| regions.is_none_or(|regions| !regions.contains_key(region)));
        published.push(correction);
    }
    (published, withheld)
}

/// The sums and results before any correction.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Before {
    /// The sums, one element per contest.
    pub sums: Vec<ContestSums>,
    /// The results for these sums, or `None` if the law cannot be applied to them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub results: Option<Vec<ContestResult>>,
}

/// A correction and the outcomes that it changed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct MadeCorrection {
    /// The correction.
    pub correction: Correction,
    /// The outcomes that changed. If one act contains several corrections, the changes are attributed to the last.
    pub changed: Vec<ChangedOutcome>,
}

impl Corrections {
    /// Computes the effect of `corrections`, working back from the corrected sums `after`.
    ///
    /// # Errors
    ///
    /// Returns [`Error::Document`] if `edition` is `None` or the corrections are inconsistent with the sums.
    pub fn by(
        corrections: &[Correction],
        election: &Election,
        after: &[ContestSums],
        decisions: &[RecordedDecision],
        edition: Option<&law::Edition>,
    ) -> Result<Self, Error> {
        let invalid = |reason: String| Error::Document { file: "record.json", reason };
        let edition = edition.ok_or_else(|| invalid("unknown edition of the law".to_owned()))?;
        let effect = law::effect(election, after, corrections, decisions, edition)
            .map_err(|find_violation| invalid(find_violation.to_string()))?;
        Ok(Self::from_effect(corrections, effect))
    }

    pub(crate) fn from_effect(corrections: &[Correction], effect: law::Effect) -> Self {
        let made = corrections.iter().cloned().zip(effect.changed);
        Self {
            before: Before { sums: effect.sums, results: effect.results },
            made: made.map(|(correction, changed)| MadeCorrection { correction, changed }).collect(),
            withheld: Vec::new(),
        }
    }

    /// Returns the number of corrections, including the withheld ones.
    pub fn count(&self) -> usize {
        self.made.len() + self.withheld.len()
    }
}

/// Validates a record's corrections against its sums and station counts, and returns the first difference.
pub fn check(record: &Record, counts: &[ContestCount]) -> Option<Difference> {
    let stored = record.corrections.as_ref()?;
    let corrections: Vec<Correction> = stored.made.iter().map(|made| made.correction.clone()).collect();
    if let Some(mismatch) = check_chain(&corrections, &record.election, counts) {
        return Some(mismatch);
    }
    let rows: BTreeSet<_> =
        record.secrecy.merged.iter().map(|row| (&row.contest, &row.constituency, &row.row)).collect();
    let is_unknown = |entry: &&WithheldCorrection| !rows.contains(&(&entry.contest, &entry.constituency, &entry.row));
    if let Some(unknown) = stored.withheld.iter().find(is_unknown) {
        return Some(difference("record.json", "corrections.withheld", msg!("noun-merged-row"), unknown.row.as_str()));
    }
    let edition = record.edition.law();
    let recomputed = Corrections::by(&corrections, &record.election, &record.sums, &record.decisions, edition);
    match recomputed.map(|recomputed| Corrections { withheld: stored.withheld.clone(), ..recomputed }) {
        Ok(recomputed) if recomputed == *stored => None,
        Ok(recomputed) => json_difference("corrections", &recomputed, stored),
        Err(error) => {
            Some(difference("record.json", "corrections", msg!("expected-consistent-corrections"), error.to_string()))
        }
    }
}

/// Checks that each correction starts from the previous one's value and that the last matches the station's row.
fn check_chain(corrections: &[Correction], election: &Election, counts: &[ContestCount]) -> Option<Difference> {
    // The index and new value of the latest correction to each figure.
    let mut latest = BTreeMap::new();
    for (index, entry) in corrections.iter().enumerate() {
        let key = (&entry.contest, &entry.constituency, &entry.station, &entry.figure);
        if let Some((_, before)) = latest.insert(key, (index, entry.new))
            && before != entry.old
        {
            let at = format!("corrections.made[{index}].correction.old");
            return Some(difference("record.json", &at, describe_figure(before), describe_figure(entry.old)));
        }
        if index > 0 && corrections[index - 1].line >= entry.line {
            let at = format!("corrections.made[{index}].correction.line");
            return Some(difference("record.json", &at, msg!("expected-increasing-lines"), entry.line.to_string()));
        }
    }
    latest.into_iter().find_map(|((contest, constituency, station, _), (index, new))| {
        let correction = &corrections[index];
        let count = counts.iter().find(|count| count.contest == *contest)?;
        let rows = || count.stations.iter().filter(|row| row.constituency == *constituency);
        let at = |field: &str| format!("corrections.made[{index}].correction.{field}");
        let Some(row) = rows().find(|row| row.station == *station) else {
            // A small station may be part of a merged row, which has only the combined figures.
            let merged = rows().any(|row| row.station.as_str().split('+').any(|part| part == station.as_str()));
            return (!merged)
                .then(|| difference("record.json", at("station"), msg!("expected-known-station"), station.as_str()));
        };
        if row.region != correction.region {
            let region = |region: &Option<Id>| region.as_ref().map_or_else(|| msg!("found-none"), Id::to_message);
            return Some(difference("record.json", at("region"), region(&row.region), region(&correction.region)));
        }
        let current = current_value(row, correction, election);
        (current != new).then(|| difference("record.json", at("new"), describe_figure(current), describe_figure(new)))
    })
}

/// Returns the value in `row` of the figure that `correction` changes.
fn current_value(row: &StationCount, correction: &Correction, election: &Election) -> Option<u64> {
    match &correction.figure {
        Corrected::Account(account) => row.count.account(*account),
        Corrected::Option(id) => {
            let ballot = election.contest(&correction.contest)?.constituency(&correction.constituency)?;
            let index = ballot.options.iter().position(|option| option.id == *id)?;
            row.count.votes.get(index).copied()
        }
    }
}

fn describe_figure(figure: Option<u64>) -> Message {
    figure.map_or_else(|| msg!("noun-not-reported"), |figure| figure.to_message())
}
