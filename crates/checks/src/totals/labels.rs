//! Checks whether the label of a place says that its figures are no further votes.

use saylau_draft::ask::common::{as_counted, correct_file};
use saylau_draft::ask::{Answer, Argument, Check, Ledger, Remark};
use saylau_draft::request::{Request, RowFilter};
use saylau_draft::words::notes::split_remark;
use saylau_draft::words::times::days_in;
use saylau_draft::words::{count_distinct, has, has_any, has_digit, is_all, is_any};
use saylau_guess::state::{MAX_CATEGORIES, MAX_TYPED_ROWS};
use saylau_reading::column::Kind;
use saylau_reading::words;
use saylau_statement::compile::visible;
use saylau_tally::message::say;

use super::papers::{Paper, PlaceResult};
use super::places::{has_ballots, place_option, skip_option};
use crate::notes::not_applied;

/// More labels unlike the others are no exceptions.
pub(super) const MAX_EXCEPTIONS: usize = 2;

/// Votes of 1, 2 and 3 are taken for ranks if every other place has this many times more.
const VOTES_PER_RANK: u64 = 4;

pub(super) fn check(paper: &Paper, request: &Request, ledger: &mut Ledger) {
    check_running_totals(paper, ledger);
    let all = labelled(paper);
    let usual = all.iter().map(|(label, _)| *label).filter(|label| has_digit(label)).min_by_key(|label| label.len());
    // Among names, any label may be the odd one.
    let is_odd = |label: &str| {
        usual.map_or(all.len() <= MAX_TYPED_ROWS, |usual| !wording(label).eq(wording(usual)))
            && !request.hints.explains(label)
    };
    let odd: Vec<_> = all.iter().copied().filter(|(label, _)| is_odd(label)).collect();
    let are_exceptions = odd.len() <= MAX_EXCEPTIONS && 2 * odd.len() < all.len();
    let is_doubtful = |label: &str, place: &PlaceResult| {
        // A further number is a further station, and so is an amended protocol whose original is left out.
        let repeats = |(other, _): &(&str, _)| label.strip_prefix(other).is_some_and(|rest| rest.starts_with(' '));
        let is_known = || {
            (has_digit(label) && !all.iter().any(repeats)) || words::is_way(label) || has_any(label, &["way", "remote"])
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
    for &(label, place) in doubted.take(MAX_CATEGORIES) {
        if place.taken.lists_motions() {
            ledger.remark(Check::NoteNotApplied, not_applied(&place.called()));
        } else {
            let decides = is_annulled(label, place) && paper.depends_on(|other, _| std::ptr::eq(other, place));
            let counts = Answer::new([Argument::same(label, label)], say!("count all rows"));
            doubt_station(paper, label, skip_option(paper, place), decides.then_some(counts), ledger);
        }
    }
}

/// Warns of a place that may be no station. It is a question if there is an answer that it `counts`.
pub(super) fn doubt_station(
    paper: &Paper,
    label: &str,
    skip: Option<Argument>,
    counts: Option<Answer>,
    ledger: &mut Ledger,
) {
    let label = visible(label);
    match (skip, counts.filter(|_| paper.law.request.is_unreconciled())) {
        (skip, Some(counts)) => {
            let skip = skip.map_or_else(correct_file, |skip| Answer::new([skip], say!("leave it out")));
            let question = say!("“{label}” may be no station, and the outcome depends on it. Does it count?");
            ledger.ask(Check::DoubtfulStation, &paper.file(), question, [skip, counts]);
        }
        (Some(option), None) => {
            ledger.remark(
                Check::DoubtfulStation,
                Remark::new(&say!("“{label}” is counted as a station; {option} leaves it out"), [option]),
            );
        }
        (None, None) => ledger.remark(
            Check::DoubtfulStation,
            say!("“{label}” is counted as a station; if it must not count, take it out"),
        ),
    }
}

/// The places that have votes, each with its station, or else its file.
pub(super) fn labelled<'a>(paper: &'a Paper) -> Vec<(&'a str, &'a PlaceResult<'a>)> {
    let label = |place @ PlaceResult { taken, row, .. }: &'a PlaceResult<'a>| {
        let column = taken.station.last().map(|at| &taken.table.columns[*at]).or_else(|| taken.table.file_column())?;
        Some((column.text(*row), place))
    };
    paper.places.iter().filter(|place| place.votes() > 0).filter_map(label).collect()
}

/// The words of a label, without its number and the letter that may follow it.
fn wording(label: &str) -> impl Iterator<Item = char> {
    let bare =
        split(label).filter(|(_, rest)| rest.chars().count() < 2 && *rest != "*").map_or(label, |(bare, _)| bare);
    bare.chars().filter(|sign| sign.is_alphabetic() || *sign == '*')
}

fn is_annulled(label: &str, place: &PlaceResult) -> bool {
    let says_so = |text: &str| has_any(text, &["annulled", "uncounted"]) || is_any(text, &["void", "practice"]);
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
            || is_any(label, &["of-person", "onlookers", "of-which", "statistic"]))
}

/// A label up to its last digit, and the remark after that.
fn split(label: &str) -> Option<(&str, &str)> {
    Some(label.split_at(label.rfind(|sign: char| sign.is_ascii_digit())? + 1))
}

/// Each way to read a label as a station and a remark.
pub(super) fn readings(label: &str) -> impl Iterator<Item = (&str, &str)> {
    split(label).into_iter().chain(split_remark(label))
}

/// Doubts places whose votes only grow, where a title, a header or a column of times speaks of a count in progress. It is
/// a question if the last ones alone have another outcome. Each day of a poll may well have more votes than the one
/// before.
fn check_running_totals(paper: &Paper, ledger: &mut Ledger) {
    let (taken, request) = (paper.places[0].taken, paper.law.request);
    let first = &taken.table.columns[0];

    let mut figures = paper.places.iter().flat_map(|place| &place.figures);
    let mut last = vec![0; paper.names.len()];
    let only_grow = figures.clone().count() > 2 * last.len()
        && figures.all(|own| std::mem::replace(&mut last[own.name], own.votes) <= own.votes);
    if !only_grow {
        return;
    }
    let is_said = taken.open.headers.iter().any(|header| has(header, "cumulative"))
        || (paper.places.len() <= MAX_TYPED_ROWS && taken.notes().iter().flatten().any(|note| has(note, "cumulative")));
    let is_in_progress = first.time
        || has(&first.name, "progress")
        || (first.kind == Kind::Share && first.text(taken.table.rows() - 1).starts_with("100"));
    if !(is_said || is_in_progress) {
        return;
    }
    let end = &paper.places[paper.places.len() - 1];
    let are_days = count_distinct(first.texts.iter().flat_map(|text| days_in(text))) > 2;
    if request.is_unreconciled() && (is_said || !are_days) && paper.changes_outcome(&last, end.invalid) {
        let only = place_option(paper, end, RowFilter::only).map_or_else(
            || Answer::advice(say!("If so, keep only the last ones.")),
            |only| Answer::new([only], say!("yes, the last ones are the result")),
        );
        ledger.ask(
            Check::RunningTotals,
            &paper.file(),
            say!("The figures only grow. Are they running totals?"),
            [only, as_counted()],
        );
    } else {
        ledger.remark(
            Check::RunningTotals,
            say!("all figures are added up; if they are running totals, keep only the last ones"),
        );
    }
}
