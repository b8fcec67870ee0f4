//! Finds total rows by their labels (`Total`, or a missing name) and compares them with the other places of their
//! region, figure by figure.

use std::collections::{BTreeMap, BTreeSet};

use rayon::prelude::*;
use rustc_hash::{FxHashMap, FxHashSet};
use saylau_tally::message::say;

use super::places::add;
use super::regions::Regions;
use super::{Change, Doubt, Judged, Misfit};
use crate::facts::{Fact, Facts};
use crate::index;
use crate::tolerance::{FEW, HALF, NEGLIGIBLE, Ratio, percent, ratio};
use crate::words::{self, Account};

/// If more places than this lack a name, they are not totals but places with one name level less.
const MAX_UNNAMED_TOTALS: usize = 100;

/// The places whose labels suggest that they are totals.
struct SuspectedTotals {
    /// Places with a cell that is a word for a total.
    called: BTreeSet<u32>,
    /// Places with an empty cell in a column that most places fill.
    blank: BTreeSet<u32>,
    /// Places labelled like the totals already found by arithmetic.
    written: BTreeSet<u32>,
    /// Whether `written` is small, and most known totals share no name with their parts.
    alone: bool,
    /// For each suspect, the name codes that identify its region; 0 matches any name.
    regions: BTreeMap<u32, Vec<u32>>,
}

/// How a suspected total compares with the sum of the other places in its region; `size` is all its votes.
#[derive(Default)]
struct RegionMatch {
    size: u64,
    /// The votes in figures that match that sum within 2 %.
    right: u64,
    /// The votes in figures that roughly match that sum.
    near: u64,
}

/// Whether a place labelled as a total is an ordinary one: it also has a unique name, and far fewer votes than another
/// place. `SUM` is the code of Sumter.
fn is_like_others(facts: &Facts, place: u32) -> bool {
    let names = &facts.places;
    let is_own = |at: usize| {
        let cell = names.cell(place, at);
        cell.contains(char::is_alphabetic)
            && !words::has_total(cell)
            && (0..index(names.count())).all(|other| other == place || names.code(other, at) != names.code(place, at))
    };
    let mut sizes = vec![0_u64; names.count()];
    facts.list.iter().for_each(|fact| add(&mut sizes[fact.place as usize], fact.figure));
    sizes.iter().any(|size| size / 2 > sizes[place as usize]) && (0..names.columns.len()).any(is_own)
}

/// A figure roughly matches the sum of its region if it is above this share of it and below `NEAR_TO`.
const NEAR_FROM: Ratio = percent(70);

/// The upper end of a rough match; see `NEAR_FROM`.
const NEAR_TO: Ratio = percent(140);

impl SuspectedTotals {
    fn find(facts: &Facts, written: BTreeSet<u32>, sums: &BTreeSet<u32>) -> Option<Self> {
        let names = &facts.places;
        let width = names.columns.len();
        let is_total = |text: &str| words::account(text) == Some(Account::Total);
        let totals: Vec<Vec<bool>> =
            names.columns.iter().map(|column| column.texts.par_iter().map(|text| is_total(text)).collect()).collect();
        let says = |place: u32, at: usize| totals[at][names.code(place, at) as usize];
        let is_odd = |place: u32| (0..width).any(|at| says(place, at) || names.code(place, at) == 0);
        if written.is_empty() && !(0..index(names.count())).any(is_odd) {
            return None;
        }
        let places: BTreeSet<u32> =
            facts.list.chunk_by(|one, next| one.place == next.place).map(|run| run[0].place).collect();
        let called: BTreeSet<u32> =
            places.iter().copied().filter(|&place| (0..width).any(|at| says(place, at))).collect();
        let filled = |at: usize| places.iter().filter(|&&place| names.code(place, at) > 0).count();
        let usual: Vec<usize> = (0..width).filter(|&at| ratio(filled(at), places.len()) >= HALF).collect();
        let gaps = |place: &&u32| !called.contains(place) && usual.iter().any(|&at| names.code(**place, at) == 0);
        let blank: BTreeSet<u32> = places.iter().filter(gaps).copied().collect();
        let others =
            names.codes(places.iter().copied().filter(|place| !called.contains(place) && !written.contains(place)));
        // A label that no ordinary place has does not identify a region.
        let region = |place: u32| {
            let code = |at: usize| Some(names.code(place, at)).filter(|code| others[at].contains(code)).unwrap_or(0);
            (0..width).map(code).collect::<Vec<u32>>()
        };
        let apart = |place: &&u32| region(**place).iter().all(|code| *code == 0);
        let alone =
            ratio(written.len(), sums.len()) <= FEW && ratio(sums.iter().filter(apart).count(), sums.len()) > HALF;
        let regions: BTreeMap<u32, Vec<u32>> =
            called.iter().chain(&blank).chain(&written).map(|&place| (place, region(place))).collect();
        (!regions.is_empty() && called.len() < places.len()).then_some(Self { called, blank, written, alone, regions })
    }

    /// Compares each suspected total with the sum of the other places in its region.
    fn compare_with_regions(&self, facts: &Facts) -> BTreeMap<u32, RegionMatch> {
        let regions = Regions::new(self.regions.values().map(|region| (region.clone(), region.as_slice())).collect());
        let mut others: FxHashMap<(&[u32], u32, u32), u64> = FxHashMap::default();
        let mut own: BTreeMap<(u32, u32, u32), u64> = BTreeMap::new();
        let mut of_place = (u32::MAX, Vec::new());
        for fact in &facts.list {
            if self.regions.contains_key(&fact.place) {
                add(own.entry((fact.place, fact.contest, fact.choice)).or_default(), fact.figure);
                continue;
            }
            if of_place.0 != fact.place {
                of_place = (fact.place, regions.containing(&facts.places, fact.place));
            }
            for region in &of_place.1 {
                add(others.entry((region, fact.contest, fact.choice)).or_default(), fact.figure);
            }
        }
        let mut held: BTreeMap<u32, RegionMatch> = BTreeMap::new();
        for ((place, contest, choice), figure) in own {
            let other = others.get(&(self.regions[&place].as_slice(), contest, choice)).copied().unwrap_or(0);
            let one = held.entry(place).or_default();
            add(&mut one.size, figure);

            if ratio(u128::from(figure.abs_diff(other)), u128::from(figure)) <= NEGLIGIBLE {
                add(&mut one.right, figure);
            }
            if ratio(figure, other) > NEAR_FROM && ratio(figure, other) < NEAR_TO {
                add(&mut one.near, figure);
            }
        }
        held
    }
}

impl Judged<'_> {
    /// Removes and returns the places labelled as totals, and unnamed places that prove to be totals. Mismatches raise
    /// a question. `sums` are the totals already found.
    pub(super) fn remove_labelled_totals(&mut self, sums: &[Fact]) -> Vec<Fact> {
        let found = sums.iter().map(|fact| fact.place).collect();
        let Some(mut odd) = SuspectedTotals::find(&self.facts, self.labelled_like(&found), &found) else {
            return Vec::new();
        };
        let held = odd.compare_with_regions(&self.facts);
        if odd.called.len() == 1 {
            odd.called.retain(|place| {
                ratio(held[place].near, held[place].size) > HALF || !is_like_others(&self.facts, *place)
            });
        }
        let off: FxHashSet<u32> =
            odd.called.iter().copied().filter(|place| held[place].right < held[place].size / 2).collect();
        let is_sum = |place: &&u32| held[place].size > 0 && held[place].right == held[place].size;
        let mut sums: BTreeSet<u32> = odd.blank.iter().filter(is_sum).copied().collect();
        let near = |place: &u32| held[place].size > 0 && held[place].near > held[place].size / 2;
        // Allow for arithmetic errors in the source: a near match with the region is enough.
        sums.extend(
            odd.written
                .iter()
                .copied()
                .filter(|place| near(place) || (odd.alone && odd.regions[place].iter().all(|code| *code == 0))),
        );
        if let Some(place) = odd.called.iter().find(|place| off.contains(place)) {
            let back: Vec<Fact> = self.facts.list.iter().filter(|fact| off.contains(&fact.place)).copied().collect();
            let name = self.quoted(*place);
            self.doubts.push(Doubt {
                question: say!("{name} is called a total and isn't the sum of the others. Is it left out?"),
                answers: vec![(say!("yes"), Change::None), (say!("no"), Change::With(back))],
            });
        }
        // An unnamed place far from the sum of the others is just a place without a name; ask only if it is near.
        if odd.blank.len() <= MAX_UNNAMED_TOTALS && odd.blank.difference(&sums).any(near) {
            let without = Change::WithoutPlaces(odd.blank.iter().copied().collect());
            self.doubts.push(Doubt {
                question: say!("Some votes are in rows without a place. Should they be added to the others?"),
                answers: vec![(say!("yes"), Change::None), (say!("no, they are sums"), without)],
            });
        }
        let left: BTreeSet<u32> = odd.called.union(&sums).copied().collect();
        let whole = left.iter().find(|place| {
            (left.len() == 1 || !off.contains(place)) && odd.regions[place].iter().all(|code| *code == 0)
        });
        self.misfit = whole.and_then(|place| self.first_misfit(*place, &left));
        if let Some((total, Misfit { choice, said, made })) = whole.zip(self.misfit.as_ref()) {
            self.notes.push(say!("{} says {said} for “{choice}”, and the places make {made}", self.quoted(*total)));
        }
        self.remove_places(&left)
    }

    /// The first choice for which the place `total` differs from the sum of all places not in `without`.
    fn first_misfit(&self, total: u32, without: &BTreeSet<u32>) -> Option<Misfit> {
        let mut sums: BTreeMap<(u32, u32), (Option<u64>, u64)> = BTreeMap::new();
        for fact in &self.facts.list {
            let (said, made) = sums.entry((fact.contest, fact.choice)).or_default();
            if fact.place == total {
                add(said.get_or_insert(0), fact.figure);
            } else if !without.contains(&fact.place) {
                add(made, fact.figure);
            }
        }
        let ((_, choice), said, made) =
            sums.into_iter().find_map(|(key, (said, made))| Some((key, said?, made)).filter(|_| said != Some(made)))?;
        Some(Misfit { choice: self.facts.choices[choice as usize].text.clone(), said, made })
    }
}
