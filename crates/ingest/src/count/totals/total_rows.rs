//! Checks the total rows of a table against the rows that are counted.

use std::collections::{BTreeMap, BTreeSet};

use rustc_hash::{FxHashMap, FxHashSet};
use saylau_manifest::Description;
use saylau_sources::sheet::RowPlace;
use saylau_tally::correction::{Corrected, Correction};
use saylau_tally::count::Account;
use saylau_tally::finding::Finding;
use saylau_tally::text::Id;

use super::packed::{Figure, PlaceKey};
use super::{Extract, Interner};

/// A total that is not the sum of its rows.
pub(super) struct Mismatch<'t> {
    pub contest: u32,
    pub name: &'t str,
    pub line: u64,
    pub stated: u128,
    pub counted: u128,
    totals: Vec<Entry>,
    /// The candidate sets of figures that the totals may be the sum of.
    candidates: Vec<Vec<Entry>>,
}

/// A figure identified as in a correction: by contest, constituency, station and protocol line.
pub(crate) type FigureName = ([Id; 3], Corrected);

/// A mismatched total with its figures, kept so that it can be checked again after corrections are applied.
pub(crate) struct PendingMismatch {
    pub finding: Finding,
    totals: Vec<Entry>,
    candidates: Vec<Vec<(Entry, Option<FigureName>)>>,
}

impl Mismatch<'_> {
    pub(super) fn with_names(
        self,
        finding: Finding,
        name: impl Fn(PlaceKey, u32) -> Option<FigureName>,
    ) -> PendingMismatch {
        let named = |rows: Vec<Entry>| rows.into_iter().map(|row| (row, name(row.place, row.choice))).collect();
        PendingMismatch { finding, totals: self.totals, candidates: self.candidates.into_iter().map(named).collect() }
    }
}

impl PendingMismatch {
    /// Returns `true` if the corrected figures add up to this total and to every subtotal that matched before.
    pub(crate) fn is_resolved_by(&self, corrections: &[Correction]) -> bool {
        let name = |correction: &Correction| {
            (
                [&correction.contest, &correction.constituency, &correction.station].map(Id::clone),
                correction.figure.clone(),
            )
        };
        let latest: BTreeMap<FigureName, u64> =
            corrections.iter().map(|correction| (name(correction), correction.new.unwrap_or(0))).collect();
        self.candidates.iter().any(|rows| {
            // If several rows make up one figure, assign the entire corrected value to the first row.
            let mut remaining = latest.clone();
            let corrected = rows.iter().map(|(row, name)| {
                let new = name.as_ref().and_then(|name| remaining.get_mut(name)).map(std::mem::take);
                Entry { number: new.map_or(row.number, u128::from), ..*row }
            });
            let corrected: Vec<Entry> = corrected.collect();
            let mismatched_lines =
                |rows| unmatched(&self.totals, rows).map(|(total, _)| total.line).collect::<BTreeSet<_>>();
            mismatched_lines(corrected.clone()).is_subset(&mismatched_lines(rows.iter().map(|(row, _)| *row).collect()))
                && first_mismatch(&self.totals, corrected).is_none()
        })
    }
}

/// A figure with its row.
#[derive(Clone, Copy)]
struct Entry {
    place: PlaceKey,
    choice: u32,
    line: u64,
    number: u128,
}

/// Returns the totals that do not match their rows. Nested subtotals are supported only if `is_nested` is set.
/// Rows at the `superseded` places are left out.
pub(super) fn mismatches<'t>(
    extract: &Extract,
    description: &Description,
    texts: &'t Interner,
    is_nested: bool,
    superseded: &FxHashSet<PlaceKey>,
) -> Vec<Mismatch<'t>> {
    if extract.totals.runs.is_empty() {
        return Vec::new();
    }
    let canonical = |choice: u32| description.meaning(texts.text(choice));
    let entry = |place, row: RowPlace, figure: &Figure| Entry {
        place,
        choice: figure.choice,
        line: row.line,
        number: figure.number.into(),
    };
    let mut rows: BTreeMap<(u32, u32), Vec<Entry>> = BTreeMap::new();
    let (mut repeated, mut constituencies) = (FxHashSet::default(), FxHashSet::default());
    extract.found.for_each_figure(|place, row, figure| {
        if superseded.contains(&place) {
            return;
        }
        constituencies.insert(place.constituency);
        if !(is_nested && figure.repeats) || repeated.insert((PlaceKey { group: 0, ..place }, figure.choice)) {
            rows.entry((place.contest, figure.choice)).or_default().push(entry(place, row, figure));
        }
    });
    let mut stated: BTreeMap<(u32, u32, u32), Vec<Entry>> = BTreeMap::new();
    extract.totals.for_each_figure(|place, row, figure| {
        // The constituency column may contain a label such as "Total" instead of a constituency.
        let constituency =
            if is_nested && !constituencies.contains(&place.constituency) { 0 } else { place.constituency };
        stated.entry((place.contest, constituency, figure.choice)).or_default().push(entry(place, row, figure));
    });

    let mismatch = |((contest, constituency, choice), totals): ((u32, u32, u32), Vec<Entry>)| {
        let select_rows = |is_match: &dyn Fn(u32) -> bool| {
            // A total over all contests has no contest name.
            let last = if is_nested && contest == 0 { u32::MAX } else { contest };
            let named = rows.range((contest, 0)..=(last, u32::MAX)).filter(|((_, other), _)| is_match(*other));
            let matching =
                named.flat_map(|(_, rows)| rows).filter(|row| [0, row.place.constituency].contains(&constituency));
            matching.copied().collect::<Vec<_>>()
        };
        let matching = select_rows(&|other| other == choice);
        if !is_nested {
            let (stated, counted) = (sum(&totals), sum(&matching));
            let adds_up = stated == counted || totals.iter().all(|total| total.number == counted);
            return (!adds_up).then_some(Mismatch {
                contest,
                name: texts.text(choice),
                line: totals.last()?.line,
                stated,
                counted,
                totals,
                candidates: vec![matching],
            });
        }
        let has_rows = !matching.is_empty();
        first_mismatch(&totals, matching)?;
        let mut candidates = Vec::new();
        let mut compare = |rows: Vec<Entry>| {
            candidates.push(rows.clone());
            first_mismatch(&totals, rows)
        };
        let (mut total, mut counted) = compare(select_rows(&|other| canonical(other) == canonical(choice)))?;
        // A total whose name matches no choice may be the sum of all choices, with or without the invalid ballots.
        if !has_rows {
            let account = |choice| Account::from_name(canonical(choice));
            compare(select_rows(&|other| {
                matches!(account(other), None | Some(Account::Invalid | Account::Blank | Account::Overvoted))
            }))?;
            let votes_only = compare(select_rows(&|other| account(other).is_none()))?;
            if choice == 0 {
                (total, counted) = votes_only;
            }
        }
        let name = texts.text(if choice == 0 { total.place.station } else { choice });
        Some(Mismatch { contest, name, line: total.line, stated: total.number, counted, totals, candidates })
    };
    stated.into_iter().filter_map(mismatch).collect()
}

fn sum(entries: &[Entry]) -> u128 {
    entries.iter().map(|entry| entry.number).sum()
}

/// Returns the first total that does not match `rows`, together with the expected sum.
fn first_mismatch(totals: &[Entry], rows: Vec<Entry>) -> Option<(Entry, u128)> {
    let all = sum(&rows);
    // Subtotals that are not adjacent to their rows can only be checked in aggregate.
    let subtotals: u128 = totals.iter().map(|total| total.number).filter(|number| *number != all).sum();
    if subtotals == all {
        return None;
    }
    if let [only] = totals
        && only.place.region == 0
    {
        return (only.number != all).then_some((*only, all));
    }
    unmatched(totals, rows).next()
}

/// Returns each total that matches no candidate sum, together with the closest candidate. The candidates are the sum of
/// all `rows`, of the total's region, and of the rows between it and any other total.
fn unmatched(totals: &[Entry], mut rows: Vec<Entry>) -> impl Iterator<Item = (Entry, u128)> {
    let all = sum(&rows);
    rows.sort_by_key(|row| row.line);
    let (mut regions, mut running) = (FxHashMap::<u32, u128>::default(), vec![0]);
    for row in &rows {
        *regions.entry(row.place.region).or_default() += row.number;
        running.push(running[running.len() - 1] + row.number);
    }
    let rows_above = move |total: &Entry| rows.partition_point(|row| row.line < total.line);
    let bounds: BTreeSet<usize> = totals.iter().map(&rows_above).chain([0, running.len() - 1]).collect();
    totals.iter().filter_map(move |total| {
        let position = rows_above(total);
        let blocks = bounds
            .range(..position)
            .rev()
            .chain(bounds.range(position + 1..))
            .map(|other| running[position].abs_diff(running[*other]));
        let sums = regions.get(&total.place.region).copied().into_iter().chain([all]).chain(blocks);
        if sums.clone().any(|sum| sum == total.number) {
            return None;
        }
        Some((*total, sums.min_by_key(|sum| sum.abs_diff(total.number))?))
    })
}
