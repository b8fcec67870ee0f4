//! Compares a result with the earlier results of the same election.
//!
//! A difference in totals could reveal the votes of a merged station, so a constituency is not compared if either
//! result has a merged row in it. The figures of a new protocol are taken only from published rows.

use std::borrow::Cow;

use saylau_tally::count::{ContestCount, ContestSums};
use saylau_tally::election::Election;
use saylau_tally::law::{ChangedOutcome, ContestResult};
use saylau_tally::outcome::Outcome;
use saylau_tally::replacement::{Comparison, EarlierResults, Figures, Totals};
use saylau_tally::text::Id;

use crate::completion::determination;
use crate::record::Record;
use crate::secrecy::MergedRow;

/// Prepares `earlier` for `record`: removes the outcomes and totals that did not change, adds each new protocol's
/// figures from the published `rows`, and withholds figures that could reveal a merged station.
pub fn publish(earlier: &EarlierResults, record: &Record, rows: &[Cow<ContestCount>]) -> EarlierResults {
    let mut earlier = earlier.clone();
    if let Some(outcomes) = &mut earlier.outcomes {
        outcomes.retain(|old| old.outcome.is_some() && outcome_in(&record.results, old) != old.outcome.as_ref());
    }
    if let Some(Comparison { totals, protocols, .. }) = &mut earlier.comparison {
        for protocol in protocols {
            let rows = rows.iter().find(|rows| rows.contest == protocol.contest);
            protocol.new = rows
                .and_then(|rows| station_figures(&record.election, rows, &protocol.constituency, &protocol.station));
            protocol.old.take_if(|_| protocol.new.is_none());
        }
        totals.retain_mut(|Totals { contest, constituency, figures }| {
            let is_merged = has_merged_row(&record.secrecy.merged, contest, constituency);
            figures.take_if(|_| is_merged);
            is_merged || *figures != current_totals(&record.election, &record.sums, contest, constituency)
        });
    }
    earlier
}

impl Record {
    /// Returns the digests of all results that this one supersedes, directly or through later ones.
    pub fn superseded(&self) -> impl Iterator<Item = &str> {
        self.earlier.iter().flat_map(|earlier| &earlier.results).chain(&self.replaces).map(String::as_str)
    }

    /// Returns the digest of the result to which this one adds a runoff.
    pub fn continues(&self) -> Option<&String> {
        self.earlier.as_ref()?.continues.as_ref()
    }

    /// Returns the comparison with the figures of the replaced result, if they were compared.
    pub fn comparison(&self) -> Option<&Comparison> {
        self.earlier.as_ref()?.comparison.as_ref()
    }
}

/// Returns a record's outcomes for comparison with a later result. A part has only figures, and so no outcomes.
pub fn outcomes(record: &Record) -> Vec<ChangedOutcome> {
    let all = record
        .results
        .iter()
        .flat_map(|result| result.determinations.iter().map(move |determination| (result, determination)));
    all.filter(|(_, determination)| determination.outcome != Outcome::Figures)
        .map(|(result, determination)| ChangedOutcome {
            contest: result.contest.clone(),
            constituency: determination.constituency.clone(),
            outcome: Some(determination.outcome.clone()),
        })
        .collect()
}

/// Returns the outcome that `results` have in the contest and constituency of `earlier`.
pub fn outcome_in<'r>(results: &'r [ContestResult], earlier: &ChangedOutcome) -> Option<&'r Outcome> {
    Some(&determination(results, &earlier.contest, &earlier.constituency)?.outcome)
}

/// Returns the totals of every constituency of `election` in the `replaced` record, if that record is available.
pub fn totals(election: &Election, replaced: Option<&Record>) -> Vec<Totals> {
    let totals = election.contests.iter().flat_map(|contest| {
        contest.constituencies.iter().map(|constituency| {
            let figures = replaced
                .filter(|record| !has_merged_row(&record.secrecy.merged, &contest.id, &constituency.id))
                .map(|record| Figures::new(constituency, record.count_of(&contest.id, &constituency.id)));
            Totals { contest: contest.id.clone(), constituency: constituency.id.clone(), figures }
        })
    });
    totals.collect()
}

/// Returns a station's figures if it has a row of its own among the published `rows` of a contest.
pub fn station_figures(election: &Election, rows: &ContestCount, constituency: &Id, station: &Id) -> Option<Figures> {
    let row = rows.stations.iter().find(|row| (&row.constituency, &row.station) == (constituency, station))?;
    Some(Figures::new(election.contest(&rows.contest)?.constituency(constituency)?, Some(&row.count)))
}

/// Returns the totals of a constituency in `sums`, or `None` if the election has no such constituency.
pub fn current_totals(election: &Election, sums: &[ContestSums], contest: &Id, constituency: &Id) -> Option<Figures> {
    let count = sums.iter().find(|sums| sums.contest == *contest)?.constituencies.get(constituency);
    Some(Figures::new(election.contest(contest)?.constituency(constituency)?, count))
}

fn has_merged_row(merged: &[MergedRow], contest: &Id, constituency: &Id) -> bool {
    merged.iter().any(|row| (&row.contest, &row.constituency) == (contest, constituency))
}
