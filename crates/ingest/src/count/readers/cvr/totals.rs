//! Checks a row of totals against the ballots above it.

use std::collections::BTreeMap;

use saylau_sources::form::Weight;

use crate::count::assemble::ballots;
use crate::count::readers::selection::Selected;
use crate::count::readers::source_rows::{SourceRows, Tally};
use crate::count::scope::Scope;

/// Returns `true` if `figures` state the number of ballots read so far, their weight, or the votes of every option.
pub(super) fn are_totals(
    figures: &[&str],
    weight: Option<Weight>,
    (reading, tallies): (&SourceRows, &[Tally]),
    scope: &Scope,
) -> bool {
    let rows = reading.selected.as_ref().map_or(0, Selected::all) + reading.skipped.rows;
    let numbers: Vec<u64> = figures.iter().filter_map(|figure| figure.replace([',', ' '], "").parse().ok()).collect();
    let weights: Vec<u64> = figures.iter().filter_map(|figure| weight?.of(figure)).collect();
    let (mut votes, mut cast, mut spoilt) = (BTreeMap::new(), BTreeMap::new(), 0_u64);
    for tally in tallies {
        let contest = tally.located.contest;
        let add = |sum: &mut u64, more: u64| *sum = sum.saturating_add(more);
        add(cast.entry(contest).or_default(), ballots(tally));
        add(&mut spoilt, tally.overvoted.saturating_add(tally.invalid));
        for (option, more) in scope.ballot_paper(contest, tally.located.ballot).iter().zip(&tally.votes) {
            add(votes.entry((contest, &option.id)).or_default(), *more);
        }
    }
    let states_ballots = numbers.contains(&rows) || cast.values().any(|cast| weights.contains(cast));
    // The sum of a column includes the marks on ballots that gave no vote.
    let slack = spoilt.saturating_add(rows - reading.rows_counted.unwrap_or(0));
    let is_stated = |votes: &u64| {
        let range = *votes..=votes.saturating_add(slack);
        *votes == 0 || numbers.iter().chain(&weights).any(|figure| range.contains(figure))
    };
    rows > 0 && (states_ballots || (figures.len() > 1 && votes.values().all(is_stated)))
}
