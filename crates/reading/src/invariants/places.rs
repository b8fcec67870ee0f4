//! Finds places that are subtotals or totals of other places. They are found by arithmetic across all contests,
//! whatever their names.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};

use rayon::prelude::*;
use rustc_hash::{FxHashMap, FxHashSet};
use saylau_tally::message::{Message, say};

use super::Judged;
use super::regions::Regions;
use crate::facts::{Fact, Facts, Name, Places};
use crate::grid::Class;
use crate::index;
use crate::sums::{BIT, Marks, bits, of_runs};
use crate::tolerance::{A_LITTLE_MORE, FEW, FIFTH, HALF, NEARLY_ALL, RARE, TRACE, ratio};
use crate::words::{self, Account};

/// The number of passes that look for totals: of towns, counties, regions and the nation.
const LEVELS: usize = 4;

/// With more places than this, the largest is not compared with the sum of all others.
const PLACES_COMPARED: usize = 20_000;

/// The most levels of nested places expected in one table.
const MOST_LEVELS: u128 = 8;

/// Adds a figure to a sum, saturating. A saturated sum later raises a question.
pub(super) fn add(sum: &mut u64, figure: u64) {
    *sum = sum.saturating_add(figure);
}

/// A mismatch with a stated total: the difference, (place, contest, choice), the stated figure and the computed one.
type Mismatch = (u64, (u32, u32, u32), u64, u64);

/// Whether stated and computed totals, keyed by (region, contest, choice), give the same leader in every contest.
fn same_leaders(stated: &BTreeMap<(u32, u32, u32), u64>, made: &FxHashMap<(u32, u32, u32), u64>) -> bool {
    let mut leaders: BTreeMap<(u32, u32), [(u64, u32); 2]> = BTreeMap::new();
    for (key, said) in stated {
        let makes = made.get(key).copied().unwrap_or(0);
        let [by_said, by_made] = leaders.entry((key.0, key.1)).or_default();
        (*by_said, *by_made) = ((*by_said).max((*said, key.2)), (*by_made).max((makes, key.2)));
    }
    leaders.values().all(|[said, made]| said.1 == made.1)
}

/// The votes of one place in one contest, as a fingerprint (`print`) and their evidence in bits (`weight`).
#[derive(Clone, Copy)]
pub(super) struct PlaceFingerprint {
    pub contest: u32,
    pub place: u32,
    pub print: u128,
    pub weight: u64,
}

impl PlaceFingerprint {
    fn with(self, more: Self) -> Self {
        Self { print: self.print.wrapping_add(more.print), weight: self.weight + more.weight, ..self }
    }
}

/// Fingerprints each place in each contest, grouped by contest and with places in order of first occurrence.
fn place_fingerprints(facts: &Facts, marks: &Marks) -> Vec<PlaceFingerprint> {
    let mark: Vec<u128> = (0..facts.choices.len()).map(|choice| marks.of(index(choice))).collect();
    let of_run = |run: &[Fact]| {
        let votes = run.iter().filter(|fact| facts.is_choice(fact));
        votes
            .map(|&Fact { contest, place, choice, figure, .. }| PlaceFingerprint {
                contest,
                place,
                print: mark[choice as usize].wrapping_mul(figure.into()),
                weight: bits(figure),
            })
            .reduce(PlaceFingerprint::with)
    };
    let runs = facts.list.par_chunk_by(|one, next| (one.contest, one.place) == (next.contest, next.place));
    let runs = runs.filter_map(of_run).collect_vec_list();
    let mut of_contests = vec![Vec::new(); facts.contests.len()];
    runs.into_iter().flatten().for_each(|run| of_contests[run.contest as usize].push(run));
    // For each place, its latest index in `found`, which may belong to an earlier contest.
    let mut at = vec![usize::MAX; facts.places.count()];
    let mut found: Vec<PlaceFingerprint> = Vec::with_capacity(of_contests.iter().map(Vec::len).sum());
    for run in of_contests.into_iter().flatten() {
        let at = &mut at[run.place as usize];
        if let Some(known) = found.get_mut(*at).filter(|known| known.contest == run.contest) {
            *known = known.with(run);
        } else {
            *at = found.len();
            found.push(run);
        }
    }
    found
}

/// Whether a label marks a subtotal, such as `Ward 5 total`.
fn says_subtotal(label: &str) -> bool {
    words::begins_total(label) || words::ends_in_total(label)
}

/// For each place, whether one of its labels `fits`.
fn called(Places { columns, rows }: &Places, fits: impl Fn(&str) -> bool) -> Vec<bool> {
    let mut named = vec![false; rows.len()];
    for column in columns {
        let totals: Vec<bool> = column.texts.iter().map(|text| fits(text)).collect();
        for (named, row) in named.iter_mut().zip(rows) {
            *named |= totals[column.cells[*row as usize] as usize];
        }
    }
    named
}

/// A cache of place fingerprints, keyed by the number of facts: it is recomputed only after facts were removed.
#[derive(Default)]
struct FingerprintCache(usize, Vec<PlaceFingerprint>);

impl FingerprintCache {
    fn get(&mut self, facts: &Facts) -> &[PlaceFingerprint] {
        if self.0 != facts.list.len() {
            *self = Self(facts.list.len(), place_fingerprints(facts, &Marks::default()));
        }
        &self.1
    }
}

/// The fewest totals that show a pattern, such as further levels or a common label.
const MIN_TOTALS: usize = 3;

/// The evidence needed to take a place for a total.
const TOTAL_EVIDENCE: u64 = 17 * BIT;

/// The base evidence for a total in a table with few places, where few runs are tried.
const SMALL_TABLE_EVIDENCE: u64 = 10 * BIT;

/// With more subtotals than this, their sizes show how large an ordinary place can be.
const MANY_TOTALS: usize = 20;

/// The places match a total if they are off by at most one vote in this many.
const VOTES_PER_MISMATCH: u128 = 200;

/// A table lists its votes under fewer divisions than this.
const DIVISIONS_LIMIT: u128 = 7;

/// The evidence needed that votes are listed several times over, before allowing for the number of places.
const REPEAT_EVIDENCE: u64 = 20 * BIT;

/// The votes by which a grand total may exceed its parts on top of the relative margin, for tiny choices.
const SLACK_VOTES: u64 = 5;

/// Among more places than this, no real one outvotes all others together.
const MANY_PLACES: usize = 20;

/// Among up to this many places, a real one may be as large as all others together.
const FEW_PLACES: usize = 10;

/// The evidence from exactly matching choices that is needed to ask about a grand total.
const PARTIAL_MATCH_EVIDENCE: u64 = 12 * BIT;

impl Judged<'_> {
    /// Removes the true subtotals of a wide table that all have the same label, or none. They would pass for one place that
    /// reports several times.
    pub(super) fn remove_subtotals_of_one_label(&mut self) {
        let (facts, marks) = (&self.facts, Marks::default());
        let mut named =
            called(&facts.places, |label| says_subtotal(label) || words::account(label) == Some(Account::Total));
        let has_label = called(&facts.places, |label| !label.is_empty());
        if has_label.contains(&true) {
            named.iter_mut().zip(has_label).for_each(|(named, has_label)| *named |= !has_label);
        }
        let is_total = |name: &Name| name.account == Some(Account::Total);
        if !(named.contains(&true) || facts.contests.iter().any(is_total)) || !facts.several_a_row() {
            return;
        }
        let print = |fact: &Fact| marks.of(fact.choice).wrapping_mul(fact.figure.into());
        let label = |place: u32| facts.places.station().map_or(place, |at| facts.places.code(place, at));
        let (mut above, mut starts) = (0_u128, FxHashSet::from_iter([0]));
        let mut subtotals: BTreeMap<u32, Vec<(u32, u128, u128)>> = BTreeMap::new();
        for row in facts.list.chunk_by(|one, next| one.row == next.row) {
            let own = row.iter().filter(|fact| facts.is_choice(fact)).map(print).fold(0, u128::wrapping_add);
            if named[row[0].place as usize] || is_total(&facts.contests[row[0].contest as usize]) {
                subtotals.entry(label(row[0].place)).or_default().push((row[0].row, above, own));
            } else {
                above = above.wrapping_add(own);
                starts.insert(above);
            }
        }
        let is_true = |(_, above, own): &(u32, u128, u128)| {
            starts.contains(&above.wrapping_sub(*own)) || starts.contains(&above.wrapping_add(*own))
        };
        let repeated = subtotals.into_values().filter(|all| all.len() > 1 && all.iter().all(is_true));
        let rows: FxHashSet<u32> = repeated.flatten().map(|(row, ..)| row).collect();
        if !rows.is_empty() {
            self.remove_facts(Class::Total, |fact| rows.contains(&fact.row));
        }
    }

    /// Removes the places that are totals of others, and checks the remaining places against those totals.
    pub(super) fn remove_total_places(&mut self) {
        let mut known = FingerprintCache::default();
        let (named, _) = rayon::join(|| called(&self.facts.places, says_subtotal), || known.get(&self.facts));
        let mut totals = self.subtotals(&named, known.get(&self.facts));
        let subtotals = totals.iter().map(|fact| fact.place).collect();
        for level in 0..LEVELS {
            let found = self.find_total_places(known.get(&self.facts), level > 0);
            if found.is_empty() {
                break;
            }
            let few = found.len() < MIN_TOTALS;
            totals.extend(self.remove_places(&found));
            if few && level == 0 {
                break;
            }
        }
        let proven = totals.iter().map(|fact| fact.place).collect();
        totals.extend(self.remove_labelled_totals(&totals));
        totals.extend(self.remove_labelled_like_totals(&totals));
        totals.extend(self.remove_repeated_divisions(known.get(&self.facts)));
        totals.extend(self.keep_grand_total(known.get(&self.facts)));
        self.ask_about_twins(known.get(&self.facts));
        self.ask_about_repeated_figures(known.get(&self.facts));
        self.ask_about_small_sums(known.get(&self.facts));
        self.ask_about_remarks();
        self.open = self.unnamed_like_totals(&totals);
        self.check_larger_places(&totals);
        self.check_region_totals(&totals, &proven, &subtotals);
        if self.open.is_some() && self.add_up_to_one_of(&totals) {
            self.open = None;
        }
        if self.open.is_some() && self.keep_national_total(&totals) {
            return;
        }
        self.check_largest_place();
    }

    /// Whether the remaining places add up exactly to one of these totals, for every choice of every contest. If so,
    /// none of them is a subtotal and none is missing.
    fn add_up_to_one_of(&self, totals: &[Fact]) -> bool {
        let marks = Marks::default();
        let print =
            |fact: &Fact| marks.of(fact.contest).wrapping_mul(marks.of(!fact.choice)).wrapping_mul(fact.figure.into());
        let is_choice = |fact: &&Fact| self.facts.is_choice(fact);
        let all = self.facts.list.iter().filter(is_choice).map(print).fold(0, u128::wrapping_add);
        let mut stated: FxHashMap<u32, (u128, u64)> = FxHashMap::default();
        for fact in totals.iter().filter(is_choice) {
            let (sum, weight) = stated.entry(fact.place).or_default();
            (*sum, *weight) = (sum.wrapping_add(print(fact)), *weight + bits(fact.figure));
        }
        stated.values().any(|(sum, weight)| *sum == all && *weight > TOTAL_EVIDENCE)
    }

    /// Removes and returns the places labelled as subtotals (`named`) that equal the sum of the rows since the previous
    /// one.
    fn subtotals(&mut self, named: &[bool], standings: &[PlaceFingerprint]) -> Vec<Fact> {
        let (mut found, mut off) = (BTreeSet::new(), BTreeSet::new());
        for contest in standings.chunk_by(|one, other| one.contest == other.contest) {
            let mut above = 0_u128;
            for standing in contest {
                if !named[standing.place as usize] {
                    above = above.wrapping_add(standing.print);
                    continue;
                }
                if above == standing.print { &mut found } else { &mut off }.insert(standing.place);
                above = 0;
            }
        }
        self.remove_places(&(&found - &off))
    }

    /// Raises a question if undetected totals may remain: the places exceed the only total, or several are larger than
    /// nearly all subtotals found. Provinces that sum towns may be listed next to towns that sum villages.
    fn check_larger_places(&mut self, totals: &[Fact]) {
        if totals.is_empty() {
            return;
        }
        // A total may cover only some contests or choices.
        let summed: FxHashSet<(u32, u32)> = totals.iter().map(|fact| (fact.contest, fact.choice)).collect();
        let size = |facts: &[Fact]| {
            let mut sizes: BTreeMap<u32, u64> = BTreeMap::new();
            for fact in facts.iter().filter(|fact| summed.contains(&(fact.contest, fact.choice))) {
                add(sizes.entry(fact.place).or_default(), fact.figure);
            }
            sizes
        };
        let sums = size(totals);
        let mut sizes: Vec<u64> = sums.values().copied().collect();
        sizes.sort_unstable();
        // Use the 90th percentile, since a few totals may be totals of totals.
        let large = sizes.get(sizes.len() * 9 / 10).copied().unwrap_or(0);
        let places = size(&self.facts.list);
        let all: u128 = places.values().map(|size| u128::from(*size)).sum();
        let larger: Vec<u32> = places.into_iter().filter(|(_, size)| *size > large).map(|(place, _)| place).collect();
        // A single total whose parts are listed several times over, as provinces, districts and towns.
        if let [one] = sizes[..]
            && ratio(all, u128::from(one)) > A_LITTLE_MORE
            && all < MOST_LEVELS * u128::from(one)
        {
            self.open = sums.keys().next().map(|place| {
                say!(
                    "{} is a sum, and the other places make {all} where it says {one}. Are some of them sums as well?",
                    self.quoted(*place)
                )
            });
        }
        // There is nothing to ask if the places add up to the largest total, or to all totals together.
        if sums.len() > MANY_TOTALS
            && larger.len() > 2
            && sizes.last().is_none_or(|whole| u128::from(*whole) != all)
            && sizes.iter().map(|size| u128::from(*size)).sum::<u128>() != all
        {
            self.open = Some(say!(
                "{} {0|place is a sum|places are sums} of others, and {} has more votes than any sum. Is it a sum as well?",
                sums.len(),
                self.quoted(larger[0])
            ));
        }
    }

    /// A question about remaining places that leave the same name column empty as most totals do, if they hold over a
    /// tenth of the votes.
    fn unnamed_like_totals(&self, totals: &[Fact]) -> Option<Message> {
        let Facts { places, list, .. } = &self.facts;
        let sums: BTreeSet<u32> = totals.iter().map(|fact| fact.place).collect();
        let marks_sums = |at: &usize| {
            let column = places.columns[*at];
            sums.len() > 2
                && ratio(column.filled, column.cells.len()) > HALF
                && ratio(sums.iter().filter(|sum| places.code(**sum, *at) == 0).count(), sums.len()) > HALF
        };
        (0..places.columns.len()).filter(marks_sums).find_map(|at| {
            let lacking = || list.iter().filter(|fact| places.code(fact.place, at) == 0);
            let size = |fact: &Fact| u128::from(fact.figure);
            let largest = lacking().max_by_key(|fact| fact.figure)?.place;
            (ratio(lacking().map(size).sum::<u128>(), list.iter().map(size).sum::<u128>()) > FEW).then(|| {
                say!(
                    "{} lacks a name in “{}”, as the rows of sums do. Is it a sum as well?",
                    self.quoted(largest),
                    places.columns[at].name
                )
            })
        })
    }

    pub(super) fn remove_places(&mut self, places: &BTreeSet<u32>) -> Vec<Fact> {
        if places.is_empty() {
            return Vec::new();
        }
        let name = |place: &u32| format!("“{}”", self.facts.places.name(*place));
        let mut names = places.iter().take(3).map(name).collect::<Vec<_>>().join(", ");
        names += if places.len() > 3 { ", …" } else { "" };
        self.notes.push(say!("{} {0|sum|sums} of other places {0|is|are} not added ({names})", places.len()));
        self.remove_facts(Class::Total, |fact| places.contains(&fact.place))
    }

    pub(super) fn quoted(&self, place: u32) -> Message {
        let name = self.facts.places.name(place);
        if name.is_empty() { say!("the place without a name") } else { Message::same(format!("“{name}”")) }
    }

    /// Finds the places that equal the sum of a run of neighbours, or of all others. On later passes (`again`) a run
    /// may be one place, such as a town's only precinct, if the total's name is contained in the previous place's.
    fn find_total_places(&self, standings: &[PlaceFingerprint], again: bool) -> BTreeSet<u32> {
        let places = self.facts.places.count();
        let (mut agree, mut stated) = (vec![0_u64; places], vec![0_u64; places]);
        let mut after: FxHashMap<u32, Option<u32>> = FxHashMap::default();
        let mut there = 0_u64;
        for contest in standings.chunk_by(|one, other| one.contest == other.contest) {
            let mut before = None;
            for standing in contest {
                stated[standing.place as usize] += if contest.len() > 2 { standing.weight } else { 0 };
                after.entry(standing.place).or_insert_with(|| {
                    there += 1;
                    before
                });
                before = Some(standing.place);
            }
        }
        let totals = |contest: &[PlaceFingerprint]| {
            let prints: Vec<u128> = contest.iter().map(|standing| standing.print).collect();
            of_runs(&prints, if again { 1 } else { 2 }).into_iter().map(|at| contest[at]).collect::<Vec<_>>()
        };
        for total in
            standings.par_chunk_by(|one, other| one.contest == other.contest).flat_map_iter(totals).collect::<Vec<_>>()
        {
            agree[total.place as usize] += total.weight;
        }
        let within = |place: u32| {
            let words = |place: u32| words::norm(&self.facts.places.name(place));
            let Some(Some(before)) = after.get(&place) else { return false };
            let (part, whole) = (words(place), words(*before));
            part.split(' ').all(|word| whole.split(' ').any(|other| other == word))
        };
        // Each place is tried against each run of others, so more places need more evidence.
        let needed = (TOTAL_EVIDENCE + bits(there)).min(SMALL_TABLE_EVIDENCE + 2 * bits(there));
        let is_total = |place: &u32| {
            let agreed = agree[*place as usize];
            agreed > 0
                && ratio(agreed, stated[*place as usize]) >= HALF
                && if again { within(*place) } else { agreed >= needed }
        };
        let totals: BTreeSet<u32> = (0..index(places)).filter(is_total).collect();
        if totals.len() as u64 >= there { BTreeSet::new() } else { totals }
    }

    /// Removes and returns the places labelled like the known `totals`, if the remaining places then add up to the
    /// largest total.
    fn remove_labelled_like_totals(&mut self, totals: &[Fact]) -> Vec<Fact> {
        let alike = self.labelled_like(&totals.iter().map(|fact| fact.place).collect());
        let of_alike = self.facts.list.iter().filter(|fact| alike.contains(&fact.place));
        if alike.is_empty() || of_alike.clone().next().is_none() {
            return Vec::new();
        }
        let mut sizes: BTreeMap<u32, u64> = BTreeMap::new();
        for fact in totals.iter().chain(of_alike.clone()) {
            add(sizes.entry(fact.place).or_default(), fact.figure);
        }
        let Some(largest) = sizes.into_iter().max_by_key(|(_, size)| *size).map(|(place, _)| place) else {
            return Vec::new();
        };
        let mut sums: BTreeMap<(u32, u32), (u64, u64)> = BTreeMap::new();
        for fact in totals.iter().chain(of_alike).filter(|fact| fact.place == largest) {
            add(&mut sums.entry((fact.contest, fact.choice)).or_default().0, fact.figure);
        }
        for fact in self.facts.list.iter().filter(|fact| !alike.contains(&fact.place)) {
            if let Some((_, made)) = sums.get_mut(&(fact.contest, fact.choice)) {
                add(made, fact.figure);
            }
        }
        let (apart, all) = sums.into_values().fold((0_u128, 0_u128), |(apart, all), (said, made)| {
            (apart + u128::from(said.abs_diff(made)), all + u128::from(said))
        });
        if VOTES_PER_MISMATCH * apart > all { Vec::new() } else { self.remove_places(&alike) }
    }

    /// The remaining places that have the cells (or empty cells) common to nearly all `totals`. Empty if they outnumber
    /// the totals.
    pub(super) fn labelled_like(&self, totals: &BTreeSet<u32>) -> BTreeSet<u32> {
        let names = &self.facts.places;
        if totals.len() < MIN_TOTALS {
            return BTreeSet::new();
        }
        let usual = |at: usize| {
            let mut times: BTreeMap<u32, usize> = BTreeMap::new();
            for total in totals {
                *times.entry(names.code(*total, at)).or_default() += 1;
            }
            times.into_iter().find(|(_, times)| ratio(times, totals.len()) > NEARLY_ALL).map(|(code, _)| (at, code))
        };
        let written: Vec<(usize, u32)> = (0..names.columns.len()).filter_map(usual).collect();
        let is_alike = |place: &u32| written.iter().all(|(at, code)| names.code(*place, *at) == *code);
        let there: BTreeSet<u32> = self.facts.list.iter().map(|fact| fact.place).collect();
        let alike: BTreeSet<u32> = there.into_iter().filter(is_alike).collect();
        if written.is_empty() || alike.len() > totals.len() { BTreeSet::new() } else { alike }
    }

    /// Removes and returns votes that are listed again under another division, such as by city after by precinct. The
    /// run with the most places is kept.
    fn remove_repeated_divisions(&mut self, standings: &[PlaceFingerprint]) -> Vec<Fact> {
        let weights = LazyCell::new(|| {
            let mut votes: FxHashMap<u32, BTreeMap<u32, u64>> = FxHashMap::default();
            for fact in self.facts.list.iter().filter(|fact| self.facts.is_choice(fact)) {
                add(votes.entry(fact.contest).or_default().entry(fact.choice).or_default(), fact.figure);
            }
            votes
        });
        let mut twice: FxHashSet<(u32, u32)> = FxHashSet::default();
        for contest in standings.chunk_by(|one, other| one.contest == other.contest) {
            let places: Vec<&PlaceFingerprint> = contest.iter().filter(|standing| standing.print != 0).collect();
            // Maps each prefix sum of the fingerprints to its position.
            let reached = LazyCell::new(|| {
                let (mut reached, mut running) = (FxHashMap::from_iter([(0, 0)]), 0_u128);
                for (standing, at) in places.iter().zip(1_usize..) {
                    running = running.wrapping_add(standing.print);
                    reached.entry(running).or_insert(at);
                }
                reached
            });
            let running = places.iter().fold(0_u128, |sum, standing| sum.wrapping_add(standing.print));
            for parts in 2..DIVISIONS_LIMIT {
                // Look for a prefix that, multiplied by `parts`, equals the whole.
                let mut share = 0_u128;
                let first = places.iter().position(|standing| {
                    share = share.wrapping_add(standing.print);
                    share.wrapping_mul(parts) == running
                });
                let Some(_) = first.filter(|_| places.len() > usize::try_from(parts).unwrap_or(6)) else { continue };
                let cuts: Option<Vec<usize>> =
                    (0..=parts).map(|part| reached.get(&share.wrapping_mul(part)).copied()).collect();
                let all = weights.get(&contest[0].contest).into_iter().flat_map(BTreeMap::values);
                let weight: u64 = all.map(|votes| bits(votes / u64::try_from(parts).unwrap_or(6))).sum();
                let enough =
                    u64::try_from(parts - 1).unwrap_or(1) * weight > REPEAT_EVIDENCE + bits(places.len() as u64);
                if let Some(cuts) = cuts.filter(|_| enough) {
                    let finest = cuts.windows(2).max_by_key(|run| run[1] - run[0]).map_or(0..0, |run| run[0]..run[1]);
                    let out = places.iter().enumerate().filter(|(at, _)| !finest.contains(at));
                    twice.extend(out.map(|(_, standing)| (standing.contest, standing.place)));
                    break;
                }
            }
        }
        drop(weights);
        if twice.is_empty() {
            return Vec::new();
        }
        self.notes.push(say!("the same votes appear again under other places; they count once"));
        self.remove_facts(Class::Total, |fact| twice.contains(&(fact.contest, fact.place)))
    }

    /// Keeps only the grand total of a table that lists several levels (nation, states, districts) in any order, and
    /// returns the removed facts. It is the place of which all places together are an exact multiple, for every choice.
    fn keep_grand_total(&mut self, standings: &[PlaceFingerprint]) -> Vec<Fact> {
        let mut wholes: FxHashMap<u32, u32> = FxHashMap::default();
        for contest in standings.chunk_by(|one, other| one.contest == other.contest) {
            let all = contest.iter().fold(0_u128, |sum, standing| sum.wrapping_add(standing.print));
            let needed = REPEAT_EVIDENCE + bits(contest.len() as u64);
            let is_whole = |standing: &&PlaceFingerprint| {
                // The average of a few stations is such a fraction of their sum too, but a whole exceeds each of its parts.
                standing.weight > needed
                    && (3..=MOST_LEVELS)
                        .any(|levels| contest.len() as u128 > levels && standing.print.wrapping_mul(levels) == all)
                    && contest.iter().all(|other| other.weight <= standing.weight)
            };
            let Some(whole) = contest.iter().find(is_whole) else { return Vec::new() };
            wholes.insert(whole.contest, whole.place);
        }
        let Some(&place) = wholes.values().min() else { return Vec::new() };
        self.notes.push(say!("{} is the whole of all other places, which are not added", self.quoted(place)));
        self.remove_facts(Class::Total, |fact| wholes.get(&fact.contest) != Some(&fact.place))
    }

    /// Checks that the remaining places of each region add up to its row labelled as a total. A mismatch gives a note
    /// or a question. `proven` totals were found by arithmetic; `subtotals` are skipped.
    fn check_region_totals(&mut self, totals: &[Fact], proven: &BTreeSet<u32>, subtotals: &BTreeSet<u32>) {
        if totals.is_empty() {
            return;
        }
        let names = &self.facts.places;
        let width = names.columns.len();
        let named_total = |cell: &str| {
            words::norm(cell).split(' ').any(|word| matches!(word, "total" | "totals"))
                || words::account(cell) == Some(Account::Total)
        };
        let mut size: BTreeMap<u32, u64> = BTreeMap::new();
        for fact in totals.iter().filter(|fact| self.facts.is_choice(fact)) {
            add(size.entry(fact.place).or_default(), fact.figure);
        }
        let left = names.codes(self.facts.list.iter().map(|fact| fact.place));
        let all = size.iter().max_by_key(|(_, size)| **size).map(|(place, _)| *place);
        // Find the largest total of each region. A label that only the grand total has does not identify a region.
        let mut top: BTreeMap<Vec<u32>, u32> = BTreeMap::new();
        for &place in size.keys() {
            let of_region = |at: usize| {
                let (cell, code) = (names.cell(place, at), names.code(place, at));
                !named_total(cell) && (all != Some(place) || left[at].contains(&code))
            };
            let region: Vec<u32> = (0..width).map(|at| if of_region(at) { names.code(place, at) } else { 0 }).collect();
            if (0..width).any(|at| named_total(names.cell(place, at))) && !subtotals.contains(&place) {
                let largest = top.entry(region).or_insert(place);
                if size[&place] > size[largest] {
                    *largest = place;
                }
            }
        }
        if top.is_empty() {
            return;
        }
        let mut stated: BTreeMap<(u32, u32, u32), u64> = BTreeMap::new();
        let tops: FxHashSet<u32> = top.values().copied().collect();
        let regions = Regions::new(top);
        for fact in totals.iter().filter(|fact| tops.contains(&fact.place) && self.facts.is_choice(fact)) {
            add(stated.entry((fact.place, fact.contest, fact.choice)).or_default(), fact.figure);
        }
        let mut made: FxHashMap<(u32, u32, u32), u64> = FxHashMap::default();
        let mut contests: FxHashSet<(u32, u32)> = FxHashSet::default();
        let mut everywhere: FxHashMap<(u32, u32), u64> = FxHashMap::default();
        let mut of_region: FxHashMap<u32, u64> = FxHashMap::default();
        let mut of_place = (u32::MAX, Vec::new());
        let mut all = 0_u128;
        for fact in self.facts.list.iter().filter(|fact| self.facts.is_choice(fact)) {
            if of_place.0 != fact.place {
                of_place = (fact.place, regions.containing(names, fact.place));
            }
            for &region in &of_place.1 {
                add(made.entry((region, fact.contest, fact.choice)).or_default(), fact.figure);
                contests.insert((region, fact.contest));
                add(of_region.entry(region).or_default(), fact.figure);
            }
            all += u128::from(fact.figure);
            add(everywhere.entry((fact.contest, fact.choice)).or_default(), fact.figure);
        }
        let mut off = 0_u128;
        let mut worst: Option<Mismatch> = None;
        for (key, said) in &stated {
            // A choice that only the total has is an account line.
            let makes = made.get(key).copied();
            // A proven total may have labels that none of its places has.
            if makes.is_none() && (contests.contains(&(key.0, key.1)) || proven.contains(&key.0)) {
                continue;
            }
            // A figure with neither contest nor choice is the sum of all votes.
            let nameless = || {
                self.facts.contests[key.1 as usize].text.is_empty()
                    && self.facts.choices[key.2 as usize].text.is_empty()
            };
            // The grand total may be listed under the last region.
            if everywhere.get(&(key.1, key.2)) == Some(said) || (of_region.get(&key.0) == Some(said) && nameless()) {
                continue;
            }
            let apart = said.abs_diff(makes.unwrap_or(0));
            off += u128::from(apart);
            if worst.is_none_or(|(most, ..)| apart > most) {
                worst = Some((apart, *key, *said, makes.unwrap_or(0)));
            }
        }
        if let Some((_, (place, contest, choice), said, makes)) = worst.filter(|_| ratio(off, all) > TRACE) {
            let Facts { contests, choices, .. } = &self.facts;
            let of = format!("{} {}", contests[contest as usize].text, choices[choice as usize].text);
            let (choice, place) = (of.trim(), self.quoted(place));
            let nearly = ratio(off, all) <= FIFTH;
            // Undetected subtotals would make the places exceed the stated total for every choice.
            let less = stated.iter().any(|(key, said)| made.get(key).copied().unwrap_or(0) < *said);
            if nearly && less && same_leaders(&stated, &made) {
                self.notes.push(say!("{} says {said} for “{choice}”, and the places make {made}", place, made = makes));
                return;
            }
            self.open = Some(say!(
                "{} says {said} for “{}”, and the places make {makes}. Are some places sums of others?",
                place,
                choice
            ));
        }
    }

    /// Checks whether the largest place is an inexact grand total: about the sum of all others, for every choice. If it
    /// matches within 1 % it alone is counted; on weaker evidence the user is asked.
    fn check_largest_place(&mut self) {
        let mut sizes = vec![None; self.facts.places.count()];
        // For each contest: all its votes, and those of the largest place.
        let mut of_contests = vec![[0_u128; 2]; self.facts.contests.len()];
        for run in self.facts.list.chunk_by(|one, next| (one.place, one.contest) == (next.place, next.contest)) {
            let size: u128 = run.iter().map(|fact| u128::from(fact.figure)).sum();
            *sizes[run[0].place as usize].get_or_insert(0) += size;
            of_contests[run[0].contest as usize][0] += size;
        }
        let of_place: Vec<(u32, u128)> = (0..).zip(sizes).filter_map(|(place, size)| Some((place, size?))).collect();
        let largest = of_place.iter().max_by_key(|(_, size)| *size);
        let Some(&(top, size)) = largest.filter(|_| (3..=PLACES_COMPARED + 1).contains(&of_place.len())) else {
            return;
        };
        // A grand total has about half of all votes in its contests.
        if of_contests.iter().all(|[all, _]| ratio(size, *all) < FIFTH) {
            return;
        }
        for fact in self.facts.list.iter().filter(|fact| fact.place == top) {
            of_contests[fact.contest as usize][1] += u128::from(fact.figure);
        }
        if of_contests.iter().all(|[all, own]| ratio(own, *all) < FIFTH) {
            return;
        }
        // Compare only contests that other places have too.
        let held = |here: bool| -> BTreeSet<u32> {
            let facts = self.facts.list.iter().filter(|fact| (fact.place == top) == here && fact.figure > 0);
            facts.map(|fact| fact.contest).collect()
        };
        let both = &held(true) & &held(false);
        // Of just two places, such as in-person and postal votes, one is always a little larger.
        let beside: FxHashSet<u32> = self
            .facts
            .list
            .iter()
            .filter(|fact| fact.place != top && both.contains(&fact.contest))
            .map(|fact| fact.place)
            .collect();
        if beside.len() < 2 {
            return;
        }
        let mut sums: BTreeMap<(u32, u32), (u64, u64)> = BTreeMap::new();
        for fact in self.facts.list.iter().filter(|fact| both.contains(&fact.contest)) {
            let (own, rest) = sums.entry((fact.contest, fact.choice)).or_default();
            add(if fact.place == top { own } else { rest }, fact.figure);
        }
        let over =
            |(own, rest): &(u64, u64)| rest <= own && ratio(own.saturating_sub(SLACK_VOTES), rest) <= A_LITTLE_MORE;
        // If many places are missing, the grand total exceeds the sum of the rest.
        let (most, all) = sums.values().fold((0_u128, 0_u128), |(most, all), (own, rest)| {
            let size = u128::from(*own) + u128::from(*rest);
            (most + if rest <= own { size } else { 0 }, all + size)
        });
        let above_many = of_place.len() > MANY_PLACES && ratio(most, all) > NEARLY_ALL;
        // About as large as all others and with similar shares: the nation next to its regions, or another count of
        // them.
        let apart: u128 = sums.values().map(|(own, rest)| u128::from(own.abs_diff(*rest))).sum();
        let like_all = of_place.len() > FEW_PLACES && ratio(apart, all) < RARE;
        // A match within 1 % for every choice is no coincidence; the difference is late votes.
        let near =
            |(own, rest): &(u64, u64)| ratio(u128::from(own.abs_diff(*rest)), u128::from(*own.max(rest))) <= TRACE;
        let large = || sums.values().filter(|(own, rest)| ratio(u128::from(*own) + u128::from(*rest), all) > TRACE);
        if of_place.len() > FEW_PLACES && large().count() > 2 && large().all(near) {
            self.notes.push(say!("{} is the whole of all other places, which are not added", self.quoted(top)));
            self.remove_facts(Class::Total, |fact| fact.place != top && both.contains(&fact.contest));
            return;
        }
        // The sum may be exact for some choices and miscalculated for others.
        let exact = sums.values().filter(|(own, rest)| own == rest).map(|(own, _)| bits(*own)).sum::<u64>()
            > PARTIAL_MATCH_EVIDENCE
            && of_place.len() > FEW_PLACES;
        if sums.len() > 1 && (exact || above_many || like_all || sums.values().all(over)) {
            self.may_be_whole(top);
        }
    }
}
