//! Checks the total rows of a table against the rows that are counted.

use std::collections::{BTreeMap, BTreeSet};

use rustc_hash::{FxHashMap, FxHashSet};
use saylau_definition::Description;
use saylau_tally::correction::{Corrected, Correction};
use saylau_tally::count::Account;
use saylau_tally::finding::Finding;
use saylau_tally::text::Id;

use super::found::PlaceKey;
use super::{Extract, Interner};

/// A total that is not the sum of its rows.
pub(super) struct Mismatch<'t> {
    pub contest: u32,
    pub name: &'t str,
    pub line: u64,
    pub stated: u128,
    pub counted: u128,
    totals: Vec<Entry>,
    /// Each set of figures that the totals may be the sum of.
    tried: Vec<Vec<Entry>>,
}

/// A figure as a correction names it: by its contest, constituency and station.
pub(super) type FigureName = ([Id; 3], Corrected);

/// A wrong total with its figures, to be checked again once they are corrected.
pub(crate) struct WrongTotal {
    pub finding: Finding,
    totals: Vec<Entry>,
    tried: Vec<Vec<(Entry, Option<FigureName>)>>,
}

impl Mismatch<'_> {
    pub fn with_names(self, finding: Finding, name: impl Fn(PlaceKey, u32) -> Option<FigureName>) -> WrongTotal {
        let named = |rows: Vec<Entry>| rows.into_iter().map(|row| (row, name(row.place, row.choice))).collect();
        WrongTotal { finding, totals: self.totals, tried: self.tried.into_iter().map(named).collect() }
    }
}

impl WrongTotal {
    /// Whether the corrected figures add up to it, and still to each subtotal that was right.
    pub fn is_settled_by(&self, corrections: &[Correction]) -> bool {
        let name =
            |one: &Correction| ([&one.contest, &one.constituency, &one.station].map(Id::clone), one.figure.clone());
        let latest: BTreeMap<FigureName, u64> =
            corrections.iter().map(|one| (name(one), one.new.unwrap_or(0))).collect();
        self.tried.iter().any(|rows| {
            // Where several rows make up a figure, the first takes all of the new one.
            let mut left = latest.clone();
            let corrected = rows.iter().map(|(row, name)| {
                let new = name.as_ref().and_then(|name| left.get_mut(name)).map(std::mem::take);
                Entry { number: new.map_or(row.number, u128::from), ..*row }
            });
            let corrected: Vec<Entry> = corrected.collect();
            let wrong_lines =
                |rows| unmatched(&self.totals, rows).map(|(total, _)| total.line).collect::<BTreeSet<_>>();
            wrong_lines(corrected.clone()).is_subset(&wrong_lines(rows.iter().map(|(row, _)| *row).collect()))
                && first_wrong(&self.totals, corrected).is_none()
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

/// The totals that do not add up. Unless the source `is_revised`, it may have totals of one level only.
pub(super) fn mismatches<'t>(
    extract: &Extract,
    description: &Description,
    texts: &'t Interner,
    is_revised: bool,
) -> Vec<Mismatch<'t>> {
    if extract.totals.runs.is_empty() {
        return Vec::new();
    }
    let meant = |choice: u32| {
        let written = texts.text(choice);
        description.choices.get(written).map_or(written, String::as_str)
    };
    let mut rows: BTreeMap<(u32, u32), Vec<Entry>> = BTreeMap::new();
    let (mut repeated, mut constituencies) = (FxHashSet::default(), FxHashSet::default());
    extract.found.for_each_figure(|place, row, figure| {
        constituencies.insert(place.constituency);
        if !(is_revised && figure.repeats) || repeated.insert((place, figure.choice)) {
            rows.entry((place.contest, figure.choice)).or_default().push(Entry {
                place,
                choice: figure.choice,
                line: row.line,
                number: figure.number.into(),
            });
        }
    });
    let mut stated: BTreeMap<(u32, u32, u32), Vec<Entry>> = BTreeMap::new();
    extract.totals.for_each_figure(|place, row, figure| {
        // The word for a total may stand in the column of constituencies.
        let constituency =
            if is_revised && !constituencies.contains(&place.constituency) { 0 } else { place.constituency };
        stated.entry((place.contest, constituency, figure.choice)).or_default().push(Entry {
            place,
            choice: figure.choice,
            line: row.line,
            number: figure.number.into(),
        });
    });

    let mismatch = |((contest, constituency, choice), totals): ((u32, u32, u32), Vec<Entry>)| {
        let rows_of = |fits: &dyn Fn(u32) -> bool| {
            // A total of all contests names none.
            let last = if is_revised && contest == 0 { u32::MAX } else { contest };
            let named = rows.range((contest, 0)..=(last, u32::MAX)).filter(|((_, other), _)| fits(*other));
            let own =
                named.flat_map(|(_, rows)| rows).filter(|row| [0, row.place.constituency].contains(&constituency));
            own.copied().collect::<Vec<_>>()
        };
        let own = rows_of(&|other| other == choice);
        if !is_revised {
            let (stated, counted) = (sum(&totals), sum(&own));
            let adds_up = stated == counted || totals.iter().all(|total| total.number == counted);
            return (!adds_up).then_some(Mismatch {
                contest,
                name: texts.text(choice),
                line: totals.last()?.line,
                stated,
                counted,
                totals,
                tried: vec![own],
            });
        }
        let has_rows = !own.is_empty();
        first_wrong(&totals, own)?;
        let mut tried = Vec::new();
        let mut compare = |rows: Vec<Entry>| {
            tried.push(rows.clone());
            first_wrong(&totals, rows)
        };
        let (mut total, mut counted) = compare(rows_of(&|other| meant(other) == meant(choice)))?;
        // A total that names no choice of the rows may sum them all, with or without the ballots that count for nobody.
        if !has_rows {
            let account = |choice| Account::from_name(meant(choice));
            compare(rows_of(&|other| {
                matches!(account(other), None | Some(Account::Invalid | Account::Blank | Account::Overvoted))
            }))?;
            let of_votes = compare(rows_of(&|other| account(other).is_none()))?;
            if choice == 0 {
                (total, counted) = of_votes;
            }
        }
        let name = texts.text(if choice == 0 { total.place.station } else { choice });
        Some(Mismatch { contest, name, line: total.line, stated: total.number, counted, totals, tried })
    };
    stated.into_iter().filter_map(mismatch).collect()
}

fn sum(entries: &[Entry]) -> u128 {
    entries.iter().map(|entry| entry.number).sum()
}

/// The first of `totals` that the `rows` contradict, with the sum that it should be.
fn first_wrong(totals: &[Entry], rows: Vec<Entry>) -> Option<(Entry, u128)> {
    let all = sum(&rows);
    // Subtotals that stand apart from their rows can only be checked together.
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

/// Each of `totals` that sums neither all `rows`, nor those of its region, nor those between it and another total; and
/// the nearest such sum.
fn unmatched(totals: &[Entry], mut rows: Vec<Entry>) -> impl Iterator<Item = (Entry, u128)> {
    let all = sum(&rows);
    rows.sort_by_key(|row| row.line);
    let (mut regions, mut running) = (FxHashMap::<u32, u128>::default(), vec![0]);
    for row in &rows {
        *regions.entry(row.place.region).or_default() += row.number;
        running.push(running[running.len() - 1] + row.number);
    }
    let above = move |total: &Entry| rows.partition_point(|row| row.line < total.line);
    let bounds: BTreeSet<usize> = totals.iter().map(&above).chain([0, running.len() - 1]).collect();
    totals.iter().filter_map(move |total| {
        let own = above(total);
        let blocks = bounds
            .range(..own)
            .rev()
            .chain(bounds.range(own + 1..))
            .map(|other| running[own].abs_diff(running[*other]));
        let sums = regions.get(&total.place.region).copied().into_iter().chain([all]).chain(blocks);
        if sums.clone().any(|sum| sum == total.number) {
            return None;
        }
        Some((*total, sums.min_by_key(|sum| sum.abs_diff(total.number))?))
    })
}
