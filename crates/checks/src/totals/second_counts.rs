//! Checks that no place is counted twice. Each sign finds pairs of places, and one rule says what follows from it.

use std::hash::Hash;

use rustc_hash::FxHashMap;
use saylau_draft::ask::doubt::both_counted;
use saylau_draft::ask::{Check, Evidence, Ledger};
use saylau_draft::words::figures::first_number;
use saylau_draft::words::votes::{names_box, names_place};
use saylau_draft::words::{consists_of, has, has_digit, header_role, is_all, place_key, whole_number};
use saylau_guess::propose::totals::stations::station_in_title;
use saylau_guess::state::MAX_TYPED_ROWS;
use saylau_reading::words::Word;
use saylau_statement::Role;

use super::labels::{MAX_EXCEPTIONS, labelled, readings};
use super::papers::{Paper, PlaceResult, SLIP_ONE_IN, differ_by_slips};
use super::places::MAX_OFFERED;
use super::repeats::Protocol;
use crate::copies;

/// Two stations hardly have identical figures by chance if at least two of the figures are this large.
const MIN_DISTINCTIVE_VOTES: u64 = 50;
/// The same among many stations with only two figures each.
const MIN_DISTINCTIVE_VOTES_OF_TWO: u64 = 300;
/// Among more places than this, two may well have the same pair of figures by chance.
const FEW_PLACES: usize = 10;
/// Among more files, two may well be close to each other by chance.
const FEW_FILES: usize = 4;
/// Two classes or houses may well have the same number of voters, up to so many.
const MAX_CLASS: u64 = 100;

type Place<'a> = &'a PlaceResult<'a>;
type Labelled<'a> = [(&'a str, Place<'a>)];

/// A place, and one that may repeat it.
type Pair<'a> = ([Place<'a>; 2], Evidence);

pub(super) fn check(paper: &Paper, ledger: &mut Ledger) {
    let all = labelled(paper);
    doubt(paper, amended(&all), true, ledger);
    let mut signs = vec![duplicates(paper), near_files(paper), only_two(paper, &all)];
    if all.len() <= MAX_TYPED_ROWS {
        signs.extend([
            same_votes(paper, &all),
            same_ballots(paper, &all),
            longer_labels(paper, &all),
            joint_labels(&all),
        ]);
    }
    for pairs in signs {
        doubt(paper, pairs, false, ledger);
    }
    check_shared_stations(paper, ledger);
}

fn doubt(paper: &Paper, mut pairs: Vec<Pair>, amends: bool, ledger: &mut Ledger) {
    pairs.retain(|([_, again], _)| !again.station().pop().is_some_and(|cell| paper.law.request.hints.explains(cell)));
    let Some(&(first, evidence)) = pairs.iter().rev().max_by_key(|(_, evidence)| *evidence) else { return };
    let asked = || pairs.iter().filter(|(_, evidence)| *evidence > Evidence::Weak).map(|(pair, _)| *pair);
    let decides = evidence > Evidence::Weak && !amends && paper.depends_on_either(asked());
    let others = asked().filter(|pair| !std::ptr::eq(pair[1], first[1]) && (decides || evidence == Evidence::Certain));
    let offered: Vec<_> =
        [first].into_iter().chain(others).take(MAX_OFFERED).map(|pair| pair.map(|place| (paper, place))).collect();
    ledger.report(&first[1].taken.open.called(), copies::doubt(&offered, evidence, decides, amends));
}

/// The first place with each key.
struct Firsts<'a, K>(FxHashMap<K, Place<'a>>);

impl<'a, K: Hash + Eq> Firsts<'a, K> {
    fn new(places: usize) -> Self {
        Self(FxHashMap::with_capacity_and_hasher(places, rustc_hash::FxBuildHasher))
    }

    /// The earlier place that has this `key`.
    fn before(&mut self, key: K, place: Place<'a>) -> Option<Place<'a>> {
        Some(*self.0.entry(key).or_insert(place)).filter(|first| !std::ptr::eq(*first, place))
    }
}

/// Places with identical figures, with names that differ only in their spelling, or with one title.
fn duplicates<'a>(paper: &'a Paper) -> Vec<Pair<'a>> {
    let (mut by_figures, mut by_name) = (Firsts::new(paper.places.len()), Firsts::new(paper.places.len()));
    let (mut by_title, mut by_turnout) = (Firsts::new(0), Firsts::new(0));
    let repeated = |place: Place<'a>| {
        let mut figures: Vec<(usize, u64)> = place.figures.iter().map(|figure| (figure.name, figure.votes)).collect();
        figures.sort_unstable();
        let are_many_pairs = figures.len() < 3 && paper.places.len() > FEW_PLACES;
        let telling = if are_many_pairs { MIN_DISTINCTIVE_VOTES_OF_TWO } else { MIN_DISTINCTIVE_VOTES };
        let is_telling = figures.iter().filter(|(_, votes)| *votes >= telling).count() > 1;
        let station = place.station();
        let same_name = by_name.before(station.iter().map(|cell| place_key(cell)).collect::<Vec<_>>(), place);
        let same_figures = by_figures.before((figures, place.invalid, place.on_list), place);
        let is_file = station.is_empty() && place.figures.len() > 1 && place.votes() >= MIN_DISTINCTIVE_VOTES;
        // A corrected protocol has other votes than the first, in a file of another name.
        let corrected = match (is_file.then(|| station_in_title(place.taken, place.row)), place.on_list) {
            (Some(Some(title)), _) => by_title.before(title, place).filter(|first| !are_boxes(first, place)),
            (Some(None), Some(voters)) => by_turnout.before((voters, place.ballots()), place),
            _ => None,
        };
        let is_named_so = |first: Place| !station.is_empty() && same_name.is_some_and(|own| std::ptr::eq(own, first));
        let first = corrected
            .or(same_name.filter(|first| first.station() != station))
            .or(same_figures.filter(|first| is_telling || is_file || is_named_so(first)))?;
        Some(([first, place], of_duplicate(paper, first, place)))
    };
    paper.places.iter().filter_map(repeated).collect()
}

/// Whether two protocols are named as different boxes of their station, and do not have the same voters.
fn are_boxes(first: Place, again: Place) -> bool {
    let [one, other] = [first, again].map(|place| place.taken.open.files[place.line().0].public_name());
    (names_box(&one) || names_box(&other))
        && !(has(&one, "amended") || has(&other, "amended"))
        && (first.on_list.is_none() || first.on_list != again.on_list)
}

/// `103` and `0103` in a stated column are one station, whatever depends on it. So are two protocols with the same
/// station and the same voters, and a single station and its total.
fn of_duplicate(paper: &Paper, first: Place, again: Place) -> Evidence {
    let title = |place: Place| station_in_title(place.taken, place.row);
    let are_titled_alike = again.station().is_empty() && title(again).is_some_and(|own| title(first) == Some(own));
    let is_numbered = |place: Place| place.station().pop().is_some_and(has_digit);
    let number = |place: Place| place.station().into_iter().map(place_key).collect::<Vec<_>>();
    let is_one_number = again.taken.open.statement.as_ref().is_some_and(|statement| statement.has(Role::Station))
        && [first, again].iter().all(|place| place.station().pop().is_some_and(|own| own.parse::<u64>().is_ok()))
        && first.station() != again.station()
        && number(first) == number(again);
    if is_one_number
        || (paper.places.len() == 2 && is_numbered(first) != is_numbered(again) && first.votes() == again.votes())
        || (are_titled_alike && again.on_list.is_some() && again.on_list == first.on_list)
    {
        Evidence::Certain
    } else if are_titled_alike {
        Evidence::Strong
    } else {
        Evidence::Coincidence
    }
}

/// A station with the votes of another beside voters of its own, as a copied form has them.
fn same_votes<'a>(paper: &Paper, all: &Labelled<'a>) -> Vec<Pair<'a>> {
    let mut firsts = Firsts::new(all.len());
    let copied = |&(_, place): &(&str, Place<'a>)| {
        let votes = paper.votes_in(place);
        let is_telling = votes.iter().filter(|votes| **votes > 0).count() > 2
            && votes.iter().filter(|votes| **votes >= MIN_DISTINCTIVE_VOTES).count() > 1;
        let first = firsts.before(votes, place).filter(|first| is_telling && first.on_list != place.on_list)?;
        Some(([first, place], Evidence::Weak))
    };
    all.iter().filter_map(copied).collect()
}

/// Files with nearly the same votes, unless both are named as stations.
fn near_files<'a>(paper: &'a Paper) -> Vec<Pair<'a>> {
    let files = (paper.places.len() <= FEW_FILES).then(|| Protocol::all(paper)).flatten().unwrap_or_default();
    let all = (0..files.len()).flat_map(|again| (0..again).map(move |first| [first, again]));
    let near = all.filter(|&[first, again]| {
        !(files[first].is_station && files[again].is_station)
            && differ_by_slips(&files[again].votes, &files[first].votes)
    });
    near.map(|pair| (pair.map(|at| &paper.places[at]), Evidence::Weak)).collect()
}

/// The cells that name the areas of a station.
fn areas(place: Place) -> Vec<String> {
    place.station().into_iter().rev().skip(1).map(place_key).collect()
}

/// `102 (amended)` beside `102`.
fn amended<'a>(all: &Labelled<'a>) -> Vec<Pair<'a>> {
    let amends = |(_, remark): &(&str, &str)| {
        remark.len() > 1 && (is_all(remark, "amended") || consists_of(remark, "amended", &["counting"]))
    };
    let amended = all.iter().filter_map(|(label, place)| Some((readings(label).find(amends)?.0, *place)));
    let amended: FxHashMap<_, _> = amended.collect();
    let pair = |&(label, first): &(&str, Place<'a>)| {
        Some(([first, *amended.get(label).filter(|again| areas(first) == areas(again))?], Evidence::Certain))
    };
    all.iter().filter_map(pair).collect()
}

/// A station that stands by itself and in a label such as `352, 353`.
fn joint_labels<'a>(all: &Labelled<'a>) -> Vec<Pair<'a>> {
    let numbers = |label: &str| {
        let parts = label.split([',', '+']).enumerate();
        let all = parts.map(|(at, part)| if at == 0 { first_number(part) } else { whole_number(part) });
        all.collect::<Option<Vec<_>>>().unwrap_or_default()
    };
    let words = |label: &str| label.replace(|sign: char| !sign.is_alphabetic(), "");
    let all = all.iter().map(|(label, place)| (numbers(label), *label, *place));
    let (joint, single): (Vec<_>, Vec<_>) = all.partition(|(numbers, ..)| numbers.len() > 1);
    let within = |(numbers, label, both): &(Vec<u64>, &str, Place<'a>)| {
        // Each town may number its own stations.
        let (.., place) = single.iter().find(|(own, other, place)| {
            own.first().is_some_and(|own| numbers.contains(own))
                && place.votes() < both.votes()
                && areas(place) == areas(both)
                && words(label).starts_with(&words(other))
        })?;
        Some(([*both, *place], Evidence::Strong))
    };
    joint.iter().take_while(|_| joint.len() <= MAX_EXCEPTIONS).filter_map(within).collect()
}

/// Whether two places have the same voters and about as many votes, but not the same.
fn are_alike(paper: &Paper, first: Place, again: Place) -> bool {
    first.on_list == again.on_list
        && first.figures.len() == again.figures.len()
        && first.votes().abs_diff(again.votes()) <= first.votes() / SLIP_ONE_IN
        && paper.votes_in(first) != paper.votes_in(again)
}

/// Rows with one number, the same voters and the same ballots, which some other column tells apart.
fn same_ballots<'a>(paper: &Paper, all: &Labelled<'a>) -> Vec<Pair<'a>> {
    let mut firsts = Firsts::new(all.len());
    let pair = |&(label, again): &(&'a str, Place<'a>)| {
        let first = firsts.before((label, again.on_list.filter(|_| has_digit(label))?), again)?;
        (first.ballots() == again.ballots() && are_alike(paper, first, again))
            .then_some(([first, again], Evidence::Strong))
    };
    all.iter().filter_map(pair).collect()
}

/// The only two places, if they are alike.
fn only_two<'a>(paper: &Paper, all: &Labelled<'a>) -> Vec<Pair<'a>> {
    let [(one, first), (other, again)] = *all else { return Vec::new() };
    let are_named = [one, other].iter().any(|label| has_digit(label) || names_place(label));
    let is_later = |label: &str| has(label, "amended") || Word::Late.is_in(label);
    let is_recount = is_later(other) && !is_later(one) && !are_named;
    // Round numbers of voters may be estimates.
    let is_telling = |voters| (voters > MAX_CLASS && voters % 10 > 0) || (first.taken.table.turned && !are_named);
    let evidence = match first.on_list {
        _ if one == other || again.station().is_empty() || !are_alike(paper, first, again) => None,
        Some(_) if is_recount => Some(Evidence::Certain),
        Some(voters) => (is_telling(voters) && first.ballots() == again.ballots()).then_some(Evidence::Weak),
        None => is_recount.then_some(Evidence::Weak),
    };
    Vec::from_iter(evidence.map(|evidence| ([first, again], evidence)))
}

/// A label that only adds the word for its level to another: `Station 101` beside `101`. A town and its district may be
/// named so, and therefore names need the same voters too, or nearly the same votes.
fn longer_labels<'a>(paper: &Paper, all: &Labelled<'a>) -> Vec<Pair<'a>> {
    let is_level = |word: &&str| is_all(word, "serial") || header_role(word).is_some_and(Role::is_place);
    let by_label: FxHashMap<_, _> = all.iter().map(|(label, own)| ((place_key(label), areas(own)), *own)).collect();
    let pair = |&(label, longer): &(&str, Place<'a>)| {
        let words = label.split([' ', '№', '#', '.']).filter(|word| !word.is_empty() && !is_level(word));
        let bare = Some(place_key(&words.collect::<Vec<_>>().join(" "))).filter(|bare| *bare != place_key(label))?;
        let is_same = has_digit(&bare) || longer.on_list.is_some();
        let shorter = *by_label.get(&(bare, areas(longer))).filter(|_| !longer.station().is_empty())?;
        let [own, others] = [longer, shorter].map(|place| paper.votes_in(place));
        if is_same && longer.on_list == shorter.on_list {
            Some(([shorter, longer], Evidence::Strong))
        } else {
            (own == others || differ_by_slips(&own, &others)).then_some(([shorter, longer], Evidence::Weak))
        }
    };
    all.iter().filter_map(pair).collect()
}

/// Warns of a station that two tables may both report. They may name it by different columns, so that the count takes
/// it for two.
fn check_shared_stations(paper: &Paper, ledger: &mut Ledger) {
    if paper.places.iter().all(|place| std::ptr::eq(place.taken, paper.places[0].taken)) {
        return;
    }
    let mut shared =
        copies::of_shared_stations(paper.places.iter().filter(|place| !place.taken.lists_motions()), |place| {
            (std::ptr::from_ref(place.taken), place.station().into_iter().map(place_key).collect())
        });
    if let Some([first, again]) = shared.next() {
        ledger.warn(Check::CountedTwice, both_counted([&first.called(), &again.called()]));
    }
}
