//! Checks whether the label of a place says that its figures are no further votes.

use std::collections::BTreeSet;

use rustc_hash::FxHashMap;
use saylau_reading::column::Kind;
use saylau_reading::words::{self, Word};
use saylau_statement::compile::visible;
use saylau_tally::message::say;

use super::papers::{Paper, PlaceResult, SLIP_ONE_IN};
use super::places::{has_ballots, skip_option};
use crate::Role;
use crate::ask::common::leave_out;
use crate::ask::ledger::Ledger;
use crate::ask::{Answer, Remark};
use crate::check::copies::{self, Suspicion};
use crate::check::law::sum;
use crate::check::notes::not_applied;
use crate::request::Request;
use crate::state::{MAX_CATEGORIES, MAX_TYPED_ROWS};
use crate::words::figures::first_number;
use crate::words::notes::split_remark;
use crate::words::votes::names_place;
use crate::words::{consists_of, has, has_digit, header_role, is_all, place_key, whole_number};

/// More labels unlike the others are no exceptions.
const MAX_EXCEPTIONS: usize = 2;

/// Two classes or houses may well have the same number of voters, up to so many.
const MAX_CLASS: u64 = 100;

/// Votes of 1, 2 and 3 are taken for ranks if every other place has this many times more.
const VOTES_PER_RANK: u64 = 4;

pub(super) fn check(paper: &Paper, request: &Request, ledger: &mut Ledger) {
    check_running_totals(paper, ledger);
    let places = paper.places.iter().filter(|place| place.votes() > 0);
    let all: Vec<_> = places.filter_map(|place| Some((label(place)?, place))).collect();
    let usual = all.iter().map(|(label, _)| *label).filter(|label| has_digit(label)).min_by_key(|label| label.len());
    // Among names, any label may be the odd one.
    let is_odd = |label: &str| {
        usual.map_or(all.len() <= MAX_TYPED_ROWS, |usual| !wording(label).eq(wording(usual)))
            && !request.hints.explains(label)
    };
    let odd: Vec<_> = all.iter().copied().filter(|(label, _)| is_odd(label)).collect();
    check_amended(paper, &all, &odd, ledger);
    check_longer_labels(paper, &all, request, ledger);
    check_two_counts(paper, &all, request, ledger);
    check_joint_labels(&all, ledger);
    check_examples(paper, ledger);
    let are_exceptions = odd.len() <= MAX_EXCEPTIONS && 2 * odd.len() < all.len();
    let is_doubtful = |label: &str, place: &PlaceResult| {
        // A further number is a further station, and so is an amended protocol whose original is left out.
        let repeats = |(other, _): &(&str, _)| label.strip_prefix(other).is_some_and(|rest| rest.starts_with(' '));
        let is_known = || {
            (has_digit(label) && !all.iter().any(repeats))
                || words::is_way(label)
                || ["way", "remote"].iter().any(|meaning| has(label, meaning))
        };
        (are_exceptions || all.len() <= MAX_TYPED_ROWS)
            && request.is_unreconciled()
            && !label.is_empty()
            && !has_ballots(place)
            && place.on_list.is_none()
            && place.taken.total_rows().next().is_none()
            && (describes_candidates(label, place, paper)
                || (are_exceptions && !is_known() && paper.depends_on(|other, _| std::ptr::eq(other, place))))
    };
    let doubted = odd.iter().filter(|(label, place)| is_annulled(label, place) || is_doubtful(label, place));
    for (label, place) in doubted.take(MAX_CATEGORIES) {
        let label = visible(label);
        match skip_option(paper, place) {
            _ if place.taken.lists_motions() => ledger.remark(not_applied(&place.called())),
            Some(option) => {
                ledger
                    .remark(Remark::new(&say!("“{label}” is counted as a station; {option} leaves it out"), [option]));
            }
            None => ledger.remark(say!("“{label}” is counted as a station; if it must not count, take it out")),
        }
    }
}

/// The station of a place, or else its file.
fn label<'p>(PlaceResult { taken, row, .. }: &PlaceResult<'p>) -> Option<&'p str> {
    let column = taken.station.last().map(|at| &taken.table.columns[*at]).or_else(|| taken.table.file_column())?;
    Some(column.text(*row))
}

/// The words of a label, without its number and the letter that may follow it.
fn wording(label: &str) -> impl Iterator<Item = char> {
    let bare =
        split(label).filter(|(_, rest)| rest.chars().count() < 2 && *rest != "*").map_or(label, |(bare, _)| bare);
    bare.chars().filter(|sign| sign.is_alphabetic() || *sign == '*')
}

fn is_annulled(label: &str, place: &PlaceResult) -> bool {
    let says_so = |text: &str| {
        has(text, "annulled") || has(text, "uncounted") || is_all(text, "void") || is_all(text, "practice")
    };
    has(label, "reference")
        || is_all(label, "example")
        || readings(label).any(|(_, remark)| {
            says_so(remark) || (remark == "*" && place.taken.notes().iter().flatten().any(|note| says_so(note)))
        })
}

/// Whether a row numbers the candidates, or is labelled as their ages, their observers or a part of their votes.
fn describes_candidates(label: &str, place: &PlaceResult, paper: &Paper) -> bool {
    let mut figures: Vec<u64> = place.figures.iter().map(|figure| figure.votes).collect();
    figures.sort_unstable();
    let is_tiny = || paper.places.iter().filter(|other| other.votes() < VOTES_PER_RANK * place.votes()).count() == 1;
    !has_digit(label)
        && ((figures.len() > 2 && figures.iter().zip(1..).all(|(figure, rank)| *figure == rank) && is_tiny())
            || words::is_before(label)
            || ["of-person", "onlookers", "of-which", "statistic"].iter().any(|meaning| is_all(label, meaning)))
}

/// A label up to its last digit, and the remark after that.
fn split(label: &str) -> Option<(&str, &str)> {
    Some(label.split_at(label.rfind(|sign: char| sign.is_ascii_digit())? + 1))
}

/// Each way to read a label as a station and a remark.
fn readings(label: &str) -> impl Iterator<Item = (&str, &str)> {
    split(label).into_iter().chain(split_remark(label))
}

/// Asks about `102 (amended)` beside `102`.
fn check_amended(paper: &Paper, all: &[(&str, &PlaceResult)], odd: &[(&str, &PlaceResult)], ledger: &mut Ledger) {
    let amended = odd.iter().filter_map(|(label, place)| {
        Some((
            readings(label)
                .find(|(_, remark)| is_all(remark, "amended") || consists_of(remark, "amended", &["counting"]))?
                .0,
            *place,
        ))
    });
    let amended: FxHashMap<_, _> = amended.collect();
    let pairs = all.iter().filter_map(|(label, first)| {
        let again = amended.get(label)?;
        first
            .station()
            .iter()
            .rev()
            .skip(1)
            .eq(again.station().iter().rev().skip(1))
            .then_some([(paper, *first), (paper, *again)])
    });
    let pairs: Vec<_> = pairs.take(MAX_CATEGORIES).collect();
    if !pairs.is_empty() {
        copies::ask(&paper.file(), &pairs, Suspicion::Amended, ledger);
    }
}

/// Warns of a station that stands by itself and in a label such as `352, 353`.
fn check_joint_labels(all: &[(&str, &PlaceResult)], ledger: &mut Ledger) {
    let numbers = |label: &str| {
        let parts = label.split([',', '+']).enumerate();
        let all = parts.map(|(at, part)| if at == 0 { first_number(part) } else { whole_number(part) });
        all.collect::<Option<Vec<_>>>().unwrap_or_default()
    };
    let all = all.iter().take_while(|_| all.len() <= MAX_TYPED_ROWS).map(|(label, place)| (numbers(label), *place));
    let (joint, single): (Vec<_>, Vec<_>) = all.partition(|(numbers, _)| numbers.len() > 1);
    for (numbers, both) in joint.iter().take_while(|_| joint.len() <= MAX_EXCEPTIONS) {
        let is_within = |(own, place): &&(Vec<u64>, &PlaceResult)| {
            own.first().is_some_and(|own| numbers.contains(own)) && place.votes() < both.votes()
        };
        if let Some((_, place)) = single.iter().find(is_within) {
            ledger.remark(copies::both_counted(&both.called(), &place.called()));
        }
    }
}

/// Doubts a counted sheet that is named as a model for the others.
fn check_examples(paper: &Paper, ledger: &mut Ledger) {
    let sheets =
        paper.places.iter().filter_map(|place| place.taken.open.files[0].sheet().filter(|_| place.votes() > 0));
    let sheets: BTreeSet<&str> = sheets.collect();
    // Among names, it may be that of a village.
    let has_numbers = sheets.iter().any(|sheet| has_digit(sheet));
    for sheet in sheets
        .iter()
        .filter(|sheet| has_numbers && sheets.len() > 1 && (is_all(sheet, "example") || is_all(sheet, "test")))
    {
        let skip = leave_out("sheet", sheet);
        let (label, option) = (visible(sheet), &skip.arguments[0]);
        let is_own = |place: &PlaceResult| place.taken.open.files[0].sheet() == Some(sheet);
        let doubt = say!("“{label}” is counted as a station; {option} leaves it out");
        if paper.law.request.is_unreconciled() && paper.depends_on(|place, _| is_own(place)) {
            ledger.doubt(&paper.file(), doubt, true, [skip]);
        } else {
            ledger.remark(Remark::new(&doubt, skip.arguments));
        }
    }
}

/// Doubts two counts of the same ballots. They have the same voters and about as many votes, and either one label, which
/// some other column tells apart, or they are the only places.
fn check_two_counts(paper: &Paper, all: &[(&str, &PlaceResult)], request: &Request, ledger: &mut Ledger) {
    let are_alike = |first: &PlaceResult, again: &PlaceResult| {
        first.on_list == again.on_list
            && first.figures.len() == again.figures.len()
            && first.votes().abs_diff(again.votes()) <= first.votes() / SLIP_ONE_IN
            && paper.votes_in(first) != paper.votes_in(again)
    };
    let mut seen = FxHashMap::default();
    let numbered = all.iter().take_while(|_| all.len() <= MAX_TYPED_ROWS).filter(|(label, _)| has_digit(label));
    let pairs = numbered.filter_map(|&(label, again)| {
        let first: &PlaceResult = seen.entry((label, again.on_list?)).or_insert(again);
        (first.ballots() == again.ballots() && are_alike(first, again)).then_some([first, again])
    });
    if let pairs @ [[first, again], ..] = &pairs.collect::<Vec<_>>()[..] {
        let decides = request.is_unreconciled() && paper.depends_on_either(pairs.iter().copied());
        let (doubt, advice) = (copies::both_counted(&first.called(), &again.called()), say!("Correct the file."));
        return ledger.doubt(&paper.file(), doubt, decides, [Answer::advice(advice)]);
    }
    let [(one, first), (other, again)] = *all else { return };
    if !are_alike(first, again) || request.hints.explains(other) || again.station().is_empty() {
        return;
    }
    let are_named = [one, other].iter().any(|label| has_digit(label) || names_place(label));
    let is_later = |label: &str| has(label, "amended") || Word::Late.is_in(label);
    let is_recount = is_later(other) && !is_later(one);
    // Round numbers of voters may be estimates.
    let is_telling = first
        .on_list
        .is_some_and(|voters| (voters > MAX_CLASS && voters % 10 > 0) || (first.taken.table.turned && !are_named));
    if is_recount && !are_named && first.on_list.is_some() {
        copies::ask(&paper.file(), &[[(paper, first), (paper, again)]], Suspicion::Amended, ledger);
    } else if (is_recount && !are_named) || (is_telling && first.ballots() == again.ballots()) {
        ledger.remark(copies::both_counted(&first.called(), &again.called()));
    }
}

/// Doubts a place whose label only adds the word for its level to another's: `Station 101` beside `101`. A town and its
/// district may be named so, and therefore names need the same voters too, or for a warning nearly the same votes.
fn check_longer_labels(paper: &Paper, all: &[(&str, &PlaceResult)], request: &Request, ledger: &mut Ledger) {
    if all.len() > MAX_TYPED_ROWS {
        return;
    }
    let is_level = |word: &&str| is_all(word, "serial") || header_role(word).is_some_and(Role::is_place);
    let areas = |place: &PlaceResult| place.station().into_iter().rev().skip(1).map(place_key).collect::<Vec<_>>();
    let by_label: FxHashMap<_, _> = all.iter().map(|(label, own)| ((place_key(label), areas(own)), *own)).collect();
    let pairs = all.iter().filter(|(label, _)| !request.hints.explains(label)).filter_map(|(label, longer)| {
        let words = label.split([' ', '№', '#', '.']).filter(|word| !word.is_empty() && !is_level(word));
        let bare = Some(place_key(&words.collect::<Vec<_>>().join(" "))).filter(|bare| *bare != place_key(label))?;
        let shorter = by_label.get(&(bare.clone(), areas(longer)))?;
        let slips =
            sum(paper.votes_in(shorter).iter().zip(paper.votes_in(longer)).map(|(one, other)| one.abs_diff(other)));
        let is_same = longer.on_list == shorter.on_list && (has_digit(&bare) || longer.on_list.is_some());
        let pair = [(paper, *shorter), (paper, *longer)];
        ((is_same || slips <= longer.votes() / SLIP_ONE_IN) && !longer.station().is_empty()).then_some((pair, is_same))
    });
    let (pairs, are_same): (Vec<_>, Vec<_>) = pairs.take(MAX_CATEGORIES).unzip();
    let Some([(_, shorter), (_, longer)]) = pairs.first() else { return };
    if are_same[0] && paper.depends_on_either(pairs.iter().map(|pair| pair.map(|(_, place)| place))) {
        copies::ask(&paper.file(), &pairs, Suspicion::Decides, ledger);
    } else {
        ledger.remark(copies::both_counted(&shorter.called(), &longer.called()));
    }
}

/// Warns of places whose votes only grow, where a title, a header or a column of times speaks of a count in progress.
fn check_running_totals(paper: &Paper, ledger: &mut Ledger) {
    let taken = paper.places[0].taken;
    let first = &taken.table.columns[0];
    let is_said = first.time
        || has(&first.name, "progress")
        || (first.kind == Kind::Share && first.text(taken.table.rows() - 1).starts_with("100"))
        || taken.open.headers.iter().any(|header| has(header, "cumulative"))
        || (paper.places.len() <= MAX_TYPED_ROWS && taken.notes().iter().flatten().any(|note| has(note, "cumulative")));
    let mut figures = paper.places.iter().flat_map(|place| &place.figures);
    let mut before = vec![0; paper.names.len()];
    if is_said
        && figures.clone().count() > 2 * before.len()
        && figures.all(|own| std::mem::replace(&mut before[own.name], own.votes) <= own.votes)
    {
        ledger.remark(say!("all figures are added up; if they are running totals, keep only the last ones"));
    }
}
