//! Checks the places of one ballot paper for figures that are no votes, and for a candidate's missing row.

use std::collections::BTreeSet;

use saylau_columns::numbering::Numbering;
use saylau_draft::ask::common::leave_out;
use saylau_draft::ask::{Answer, Argument, Check, Ledger};
use saylau_draft::request::{DraftKind, Request, RowFilter};
use saylau_draft::words::{has, joined, sanitized, sum};
use saylau_guess::propose::totals::TableReading;
use saylau_guess::propose::totals::accounts::row_sum;
use saylau_guess::state::columns::{column_word, role_of};
use saylau_reading::column::Columns;
use saylau_reading::grid::Class;
use saylau_reading::words;
use saylau_statement::Role;
use saylau_tally::count::Account;
use saylau_tally::message::{Message, say};

use super::papers::{Paper, PlaceResult};
use super::wholes;
use crate::copies::Report;

/// A missing row is reported only if the candidate would be expected to have this many votes there. Programs that group
/// ballots write no row for zero votes.
const MIN_EXPECTED_VOTES: u64 = 20;

/// A missing row is reported only if at most one place in this many lacks it.
const PLACES_PER_MISSING_ROW: usize = 10;

/// The most stations for which a question suggests options.
pub(super) const MAX_OFFERED: usize = 12;

/// The most stations that a message names.
const MAX_NAMED: usize = 5;

pub(super) fn check(paper: &Paper, request: &Request, ledger: &mut Ledger) {
    // A plain sum takes the rows as they are, and the engine reports identical protocols itself.
    if request.choices.decides() && !paper.places[0].taken.reading.facts.ballots {
        super::second_counts::check(paper, ledger);
        super::repeats::check(paper, ledger);
        super::electorate::check_boxes(paper, request, ledger);
        super::labels::check(paper, request, ledger);
        super::unplaced::check(paper, request, ledger);
        if !ask_about_attributes(paper, request, ledger) {
            wholes::check_largest(paper, request, ledger);
        }
        wholes::check_pages(paper, ledger);
        if request.choices.kind != DraftKind::Custom {
            super::gaps::check_turnouts(paper, request, ledger);
        }
        check_missing_rows(paper, ledger);
    }
}

/// Whether the place's table states a number of ballots, against which the engine checks the votes.
pub(super) fn has_ballots(place: &PlaceResult) -> bool {
    let is_sum = |account| matches!(account, words::Account::Ballots | words::Account::Valid | words::Account::Total);
    let PlaceResult { taken, row, .. } = place;
    let figure = |account| row_sum(taken.table, taken.accounts.get(&account)?, *row);
    // Unless invalid ballots are stated, the engine takes whatever the votes leave for them.
    let leaves_no_room = |ballots: u64| {
        figure(Account::Invalid).is_some() || ballots.saturating_sub(place.ballots()) < MIN_EXPECTED_VOTES
    };
    figure(Account::Valid).is_some()
        || figure(Account::InBoxes).is_some_and(leaves_no_room)
        || place
            .taken
            .reading
            .contests
            .iter()
            .take(1)
            .flat_map(|contest| &contest.accounts)
            .any(|(account, _)| is_sum(*account))
}

impl Report for (&Paper<'_>, &PlaceResult<'_>) {
    fn called(&self) -> String {
        self.1.called()
    }

    fn without_file(&self) -> Option<Answer> {
        self.without_source().filter(|_| self.1.station().is_empty())
    }

    fn without_source(&self) -> Option<Answer> {
        let (paper, place) = self;
        let file = &place.taken.open.files[0];
        let is_only_file = || paper.places.iter().all(|other| other.taken.open.files[0].path == file.path);
        match place.taken.table.file_column() {
            Some(names) => Some(leave_out("file", names.text(place.row))),
            None => file.sheet().filter(|_| is_only_file()).map(|sheet| leave_out("sheet", sheet)),
        }
    }

    fn without_rows(&self) -> Option<Argument> {
        skip_option(self.0, self.1)
    }

    fn as_its_own(&self) -> Option<Argument> {
        self.1.station().pop().map(|cell| Argument::same(cell, cell))
    }
}

/// Asks about places that alone have neither voters nor ballots, if they are columns, or rows that a total leaves out: they
/// may hold each candidate's age or rank. Returns whether there are any.
fn ask_about_attributes(paper: &Paper, request: &Request, ledger: &mut Ledger) -> bool {
    let is_bare = |PlaceResult { taken, row, .. }: &&PlaceResult| {
        let is_last = || {
            taken.is_wide() && !taken.accounts.is_empty() && taken.total_rows().last().is_some_and(|total| total < *row)
        };
        (taken.table.turned || is_last())
            && taken.accounts.values().flatten().all(|at| taken.table.columns[*at].text(*row).is_empty())
    };
    let (bare, others): (Vec<_>, Vec<_>) = paper.places.iter().filter(|place| place.votes() > 0).partition(is_bare);
    let numbering = Numbering::of(others.iter().filter_map(|place| place.station().pop()));
    let is_place = |label: &str| {
        numbering.has(label)
            || words::is_way(label)
            || has(label, "way")
            || (!paper.places[0].taken.table.turned && has(label, "remote"))
            || request.hints.explains(label)
    };
    let is_in_total = |PlaceResult { taken, .. }: &PlaceResult| {
        let choices = taken.table.at(&taken.reading.roles.choices);
        let totals: Vec<u64> = taken.total_rows().map(|row| choices.sum_in(row)).collect();
        let votes = sum(paper.votes.iter().copied());
        totals.contains(&votes) || sum(totals) == votes
    };
    let mut has_asked = false;
    for place in bare.iter().filter(|place| bare.len() < others.len() && !is_in_total(place)) {
        let Some((label, skip)) = place.station().pop().filter(|label| !is_place(label)).zip(skip_option(paper, place))
        else {
            continue;
        };
        ledger.ask(
            Check::DoubtfulStation,
            &paper.file(),
            say!("“{label}” has figures beside the candidates, and none of voters or ballots. Are they votes?"),
            [Answer::new([skip], say!("no, leave it out")), Answer::new([Argument::same(label, label)], say!("yes"))],
        );
        has_asked = true;
    }
    has_asked
}

/// The `--skip` option that excludes `place` and no other place, if there is one.
pub(super) fn skip_option(paper: &Paper, place: &PlaceResult) -> Option<Argument> {
    place_option(paper, place, RowFilter::skip)
}

/// The option of such a `filter` that names `place` and no other place, if there is one.
pub(super) fn place_option(
    paper: &Paper,
    place: &PlaceResult,
    filter: fn(&str, &str) -> RowFilter,
) -> Option<Argument> {
    let PlaceResult { taken, row, .. } = place;
    let is_own = |at: &&usize| {
        let column = &taken.table.columns[**at];
        let filter = RowFilter::skip("", column.text(*row));
        let rows = (0..taken.table.rows()).filter(|other| filter.fits(column.text(*other)));
        let is_file = taken.table.file_column().is_some_and(|file| file.at == **at);
        let elsewhere =
            |other: &PlaceResult| !other.is_of(taken) && other.station().iter().any(|cell| filter.fits(cell));
        !is_file
            && rows.into_iter().all(|other| {
                taken
                    .station
                    .iter()
                    .all(|at| taken.table.columns[*at].cells[other] == taken.table.columns[*at].cells[*row])
            })
            && !paper.places.iter().any(elsewhere)
    };
    let at = *taken.station.iter().rfind(is_own)?;
    Some(filter(&column_word(taken.open, at), taken.table.columns[at].text(*row)).option())
}

/// Reports a candidate who has a row in nearly every place but lacks one somewhere. A file truncated at a line end
/// looks like this too.
fn check_missing_rows(paper: &Paper, ledger: &mut Ledger) {
    let places: Vec<&PlaceResult> = paper.places.iter().filter(|place| place.votes() > 0).collect();
    let mut rows = vec![0_usize; paper.names.len()];
    let mut last = vec![usize::MAX; paper.names.len()];
    for (at, figure) in
        places.iter().enumerate().flat_map(|(at, place)| place.figures.iter().map(move |figure| (at, figure)))
    {
        rows[figure.name] += usize::from(std::mem::replace(&mut last[figure.name], at) != at);
    }
    let all = sum(paper.votes.iter().copied());
    let is_usual =
        |name: &usize| (1..=(places.len() / PLACES_PER_MISSING_ROW).max(1)).contains(&(places.len() - rows[*name]));
    let (mut votes, mut missed) = (paper.votes.clone(), Vec::new());
    for name in (0..paper.names.len()).filter(is_usual) {
        let lacks = |place: &&&PlaceResult| {
            place.figures.iter().all(|figure| figure.name != name) && !place.taken.is_wide() && !has_ballots(place)
        };
        for place in places.iter().filter(lacks) {
            // Estimate the missing votes from the candidate's ratio to the others' votes elsewhere.
            let others = all.saturating_sub(paper.votes[name]).saturating_sub(place.votes()).max(1);
            let likely = u128::from(paper.votes[name]) * u128::from(place.votes()) / u128::from(others);
            let likely = u64::try_from(likely).unwrap_or(u64::MAX);
            if likely >= MIN_EXPECTED_VOTES {
                votes[name] = votes[name].saturating_add(likely);
                missed.push((name, *place));
            }
        }
    }
    let Some((_, place)) = missed.first() else { return };
    let named = missed
        .iter()
        .take(MAX_NAMED)
        .map(|(name, place)| say!("“{}” has no row in {}", paper.names[*name], place.called()));
    let rows = sanitized(&joined(named, "; "));
    let (taken, column) = (place.taken, place.taken.reading.roles.votes[0]);
    // A total shows that no row was lost on the way, but not that all were typed.
    let has_total = |place: &PlaceResult| place.taken.reading.classes.iter().any(|(_, class)| *class == Class::Total);
    let is_said =
        role_of(&taken.open.given, column) == Some(Role::Votes) || missed.iter().all(|(_, own)| has_total(own));
    let decides = paper.changes_outcome(&votes, paper.invalid);
    // A single other place does not show who stands everywhere.
    if decides && !is_said && places.len() > 2 {
        let question = say!("{rows}, unlike in the other places, and the outcome may depend on it. Is a row lost?");
        let none = Answer::new(
            [taken.open.column_option("votes", column)],
            say!("no: where a row is lacking, there are no votes"),
        );
        ledger.ask(
            Check::MissingFigure,
            &taken.open.called(),
            question,
            [Answer::advice(say!("If so, add it to the file.")), none],
        );
    } else if decides || !is_said {
        ledger.warn(Check::MissingFigure, say!("{rows}, unlike in the other places; that counts as no votes"));
    }
}

/// The note that names the options which leave out the stations without any figure.
pub fn without_vote(taken: &TableReading) -> Option<Message> {
    let (table, roles, at) = (taken.table, &taken.reading.roles, *taken.station.last()?);
    taken.reading.missing.1?;
    let (station, votes) = (&table.columns[at], if taken.is_wide() { &roles.choices } else { &roles.votes });
    let mut empty: BTreeSet<&str> =
        (0..table.rows()).map(|row| station.text(row)).filter(|name| !name.is_empty()).collect();
    (0..table.rows()).filter(|row| !table.is_blank(votes, *row)).for_each(|row| _ = empty.remove(station.text(row)));
    let options: Vec<Argument> = empty.iter().map(|name| taken.open.skip_option(at, name)).collect();
    let is_file = table.file_column().is_some_and(|file| file.at == at);
    ((1..=MAX_OFFERED).contains(&options.len()) && !is_file).then(|| {
        sanitized(&say!("If no vote was held where the figures are missing, add {}", Argument::typed(&options)))
    })
}
