//! Checks whether a counted row or column is the total of others.

use std::collections::BTreeSet;

use saylau_columns::numbering::Numbering;
use saylau_draft::ask::common::{keep_apart, skip_rows};
use saylau_draft::ask::{Answer, Argument, Check, Ledger};
use saylau_draft::request::{DraftKind, Request};
use saylau_draft::words::{has, has_digit, sum};
use saylau_guess::propose::totals::TableReading;
use saylau_guess::propose::totals::columns::unnumbered_total;
use saylau_guess::propose::totals::reading::label;
use saylau_guess::state::MAX_TYPED_ROWS;
use saylau_reading::column::{Column, Kind};
use saylau_reading::words::is_way;
use saylau_statement::compile::visible;
use saylau_statement::says_total;
use saylau_tally::message::{Message, say};

use super::names::exclude_option;
use super::papers::{Figure, Paper, PlaceResult, SLIP_ONE_IN};
use super::places::skip_option;

/// Doubts the place with the most votes. Beside numbered stations, one without a number is a question if it outvotes them
/// all, as their total does when one is missing. Under the law, so is one with the voters of all others and nearly
/// their votes; the votes alone get a warning.
pub(super) fn check_largest(paper: &Paper, request: &Request, ledger: &mut Ledger) {
    let Some(whole) = paper.places.iter().max_by_key(|place| place.votes()).filter(|_| paper.places.len() > 2) else {
        return;
    };
    let others = || paper.places.iter().filter(|place| !std::ptr::eq(*place, whole));
    let name = |place: &PlaceResult| {
        let file = || Some(place.taken.table.file_column()?.text(place.row));
        place.station().pop().or_else(file).map_or_else(|| label(place.taken), str::to_owned)
    };
    let (own, rest) = (name(whole), sum(others().map(PlaceResult::votes)));
    if whole.votes() < rest - rest / SLIP_ONE_IN || request.hints.explains(&own) {
        return;
    }
    let numbering = Numbering::of(others().filter_map(|place| place.station().pop()));
    let is_numbered = |place: &PlaceResult| place.station().last().is_some_and(|label| numbering.has(label));
    // Remote voting may be named by its place alone, and be of any size.
    let has_label = whole.taken.station.last().is_some_and(|at| whole.taken.table.columns[*at].cells[whole.row] > 0);
    if whole.votes() > rest && has_label && !is_numbered(whole) && others().all(is_numbered) {
        let question =
            say!("{} has no number, and more votes than all stations together. Is it a total?", whole.called());
        let skip = skip_option(paper, whole).map(|option| skip_rows([option]));
        let ways = [
            Answer::advice(say!("If so, add the stations that it sums and the file lacks.")),
            keep_apart([Argument::same(&own, &own)]),
        ];
        return ledger.ask(Check::CountedTotal, &paper.file(), question, ways.into_iter().chain(skip));
    }
    let slips = sum(paper.votes_in(whole).iter().zip(&paper.votes).map(|(own, all)| own.abs_diff(all - own)));
    let is_told = request.choices.names_files();
    // A sum without a slip is known as such.
    if slips == 0 || request.choices.kind == DraftKind::Custom || has_digit(&own) || is_way(&own) || has(&own, "way") {
        return;
    }
    let (is_near, voters) =
        (slips <= rest / SLIP_ONE_IN, others().map(|place| place.on_list).collect::<Option<Vec<_>>>().map(sum));
    if is_near
        && request.is_unreconciled()
        && voters.is_some()
        && whole.on_list == voters
        && let Some(skip) = skip_option(paper, whole)
    {
        let question =
            say!("“{}” has the voters of all other places, and nearly their votes. Is it their total?", visible(&own));
        ledger.ask(
            Check::CountedTotal,
            &paper.file(),
            question,
            [skip_rows([skip]), keep_apart([Argument::same(&own, &own)])],
        );
    } else if is_near || (!is_told && others().all(|place| has_digit(&name(place)))) {
        ledger.remark(Check::CountedTotal, may_be_total(&own));
    }
}

/// Asks about a counted row that is labelled as a total in a column which the reading does not use.
pub(super) fn check_counted_totals(paper: &Paper, ledger: &mut Ledger) {
    let taken = paper.places[0].taken;
    let (table, roles) = (taken.table, &taken.reading.roles);
    let is_unused = |at: &usize| [&roles.places, &roles.contests].iter().all(|used| !used.contains(at));
    let has_labels = |column: &&Column| column.kind == Kind::Text || (column.at == 0 && !roles.choices.contains(&0));
    let Some(labels) = table.columns.iter().filter(has_labels).find(|column| is_unused(&column.at)) else {
        return;
    };
    if !taken.is_wide() || !labels.texts.iter().any(|label| says_total(label)) {
        return;
    }
    let places = paper.places_of(taken);
    let figures = places.flat_map(|place| &place.figures).map(|figure| (labels.text(figure.row), figure.votes));
    let (totals, others): (Vec<_>, Vec<_>) = figures.partition(|(label, _)| says_total(label));
    let [in_totals, in_others] = [&totals, &others].map(|figures| sum(figures.iter().map(|(_, votes)| *votes)));
    if let Some((label, _)) =
        totals.first().filter(|(label, _)| in_totals == in_others && !taken.open.applied.confirms(label))
    {
        let skip = taken.open.skip_option(labels.at, label);
        ask_if_total(label, skip, [], paper, ledger);
    }
}

/// Asks about a last place without a number whose figures are the sums of all others, but for one that it lacks.
pub(super) fn check_last_place(paper: &Paper, ledger: &mut Ledger) {
    let [_, _, .., last] = &paper.places[..] else { return };
    let is_sum = |one: &Figure| one.votes > 0 && one.votes == paper.votes[one.name] - one.votes;
    let is_open = |label: &&str| !has_digit(label) && !last.taken.open.applied.confirms(label);
    if (2..paper.names.len()).contains(&last.figures.len())
        && last.figures.iter().all(is_sum)
        && let Some(label) = last.station().pop().filter(is_open)
        && let Some(skip) = skip_option(paper, last)
    {
        let lacking = (0..paper.names.len()).filter(|name| last.figures.iter().all(|one| one.name != *name));
        let unused = lacking.filter_map(|name| {
            Some(Answer::new(
                [exclude_option(paper, name)?],
                say!("“{header}” is not used", header = paper.names[name]),
            ))
        });
        ask_if_total(label, skip, unused, paper, ledger);
    }
}

pub(super) fn ask_if_total(
    label: &str,
    skip: Argument,
    more: impl IntoIterator<Item = Answer>,
    paper: &Paper,
    ledger: &mut Ledger,
) {
    let ways = [
        Answer::new([skip], say!("leave it out")),
        Answer::new([Argument::same(label, label)], say!("count all rows")),
    ];
    let question = say!("“{label}” has as many votes as all others together. Is it their total?");
    ledger.ask(Check::CountedTotal, &paper.file(), question, ways.into_iter().chain(more));
}

/// Asks about rows that carry the sums of earlier pages forward, exactly or under a word for that.
pub(super) fn check_pages(paper: &Paper, ledger: &mut Ledger) {
    let (mut before, mut carried) = (vec![0; paper.names.len()], Vec::new());
    let is_about = |place: &PlaceResult, votes: &[u64]| {
        place.votes().abs_diff(sum(votes.iter().copied())) < place.votes() / SLIP_ONE_IN
    };
    let places = paper.places.iter().take(MAX_TYPED_ROWS).enumerate();
    for (at, place) in places.filter(|(_, place)| place.votes() > 0) {
        let (own, label) = (paper.votes_in(place), place.station().pop().unwrap_or_default());
        let begins_page = || at > 1 && !std::ptr::eq(place.taken, paper.places[at - 1].taken);
        let is_open = label.contains(char::is_alphabetic) && !paper.law.request.hints.explains(label);
        if is_open
            && own.len() > 1
            && begins_page()
            && (own == before || (has(label, "carried") && is_about(place, &before)))
        {
            carried.push((label, place));
        } else {
            before.iter_mut().zip(own).for_each(|(all, own)| *all = all.saturating_add(own));
        }
    }
    let Some((label, first)) = carried.first() else { return };
    // The totals of those pages include what was carried forward.
    let skips = carried.iter().flat_map(|(_, PlaceResult { taken, row, .. })| {
        [*row].into_iter().chain(taken.total_rows()).filter_map(|row| {
            let column = taken.table.at(&taken.station).into_iter().rfind(|column| column.cells[row] > 0)?;
            Some(taken.open.skip_option(column.at, column.text(row)))
        })
    });
    let ways = [
        skip_rows(skips.collect::<BTreeSet<_>>()),
        Answer::new(carried.iter().map(|(label, _)| Argument::same(label, label)), say!("count all rows")),
    ];
    let question = say!("Does “{}” carry the sums of earlier pages forward?", visible(label));
    ledger.ask(Check::CountedTotal, &first.taken.open.called(), question, ways);
}

/// Warns of the only added column without a number, if it has nearly as many votes as all others or more.
pub(super) fn check_columns(taken: &TableReading, request: &Request, ledger: &mut Ledger) {
    let roles = &taken.reading.roles;
    let Some(total) = unnumbered_total(&taken.table.at(&roles.votes)).filter(|_| !request.choices.describe_votes())
    else {
        return;
    };
    ledger.remark(Check::CountedTotal, may_be_total(&total.name));
}

fn may_be_total(place: &str) -> Message {
    say!("“{}” may be the total of the other places, and is added to them", visible(place))
}
