//! Checks that the places which are added up have one ballot paper, and that those with a result of their own do not.

use std::collections::{BTreeMap, BTreeSet};

use saylau_draft::ask::common::{add_constituencies, add_parts, count_apart, keep_apart};
use saylau_draft::ask::{Check, Ledger};
use saylau_draft::request::{DraftKind, Request};
use saylau_draft::words::choices::role;
use saylau_draft::words::times::days_in;
use saylau_guess::propose::totals::TableReading;
use saylau_guess::propose::totals::sheets::are_sheets;
use saylau_guess::state::columns::{quoted_values, role_of};
use saylau_reading::column::{Column, Groups, Kind};
use saylau_reading::tolerance::Tolerance;
use saylau_statement::Role;

use super::papers::{Figure, Paper, PlaceResult};
use crate::column::is_other_day;
use crate::rivals;
use crate::same_choices::{self, Counted, MAX_CONTESTS};

/// Asks about places that fall into sets with no candidate in common. Under a rule, voters may have spent their votes on
/// rival slates, so it is a warning unless a column tells the sets apart.
pub(super) fn check_rivals(paper: &Paper, request: &Request, ledger: &mut Ledger) {
    let (choices, taken) = (&request.choices, paper.places[0].taken);
    let in_constituencies = choices.in_constituencies();
    if !choices.decides() || taken.reading.facts.ballots || (request.hints.candidates.is_some() && !in_constituencies) {
        return;
    }
    let Some((sets, is_sure)) = ballot_papers(paper, in_constituencies) else { return };
    let (one, other) = (&sets[0], &sets[1]);
    let homes: BTreeMap<usize, usize> =
        sets.iter().zip(0..).flat_map(|(set, at)| set.iter().map(move |name| (*name, at))).collect();
    let home =
        |place: &PlaceResult| place.figures.iter().filter(|one| one.votes > 0).find_map(|one| homes.get(&one.name));
    let places: Vec<_> = paper.places.iter().filter_map(|place| Some((place, *home(place)?))).collect();
    let column = coarsest_column(&places);
    if column.is_some_and(|(column, _)| role_of(&taken.open.given, column.at) == Some(Role::Place)) {
        return;
    }
    let option = |role| column.map(|(column, _)| [taken.open.column_option(role, column.at)]);
    let quoted = &rivals::quoted([one, other], |name| paper.names[name]);
    let (is_sure, first) = match choices.kind {
        DraftKind::Custom => (
            column.is_some_and(|(_, values)| values <= sets.len()) && !taken.is_chosen,
            option("contest").filter(|_| choices.splits()).map_or_else(count_apart, keep_apart),
        ),
        _ if in_constituencies || !is_sure => {
            (is_sure, option("constituency").map_or_else(add_constituencies, keep_apart))
        }
        _ => {
            return ledger.ask(
                Check::DifferentBallotPapers,
                &paper.file(),
                rivals::question(quoted, false),
                rivals::other_kinds(),
            );
        }
    };
    ledger.report(
        &paper.file(),
        rivals::doubt(quoted, is_sure, [first].into_iter().chain(option("place").map(add_parts))),
    );
}

/// The sets of names that have votes in different places, if there are several, and whether that deserves a question.
fn ballot_papers(paper: &Paper, in_constituencies: bool) -> Option<(Vec<Vec<usize>>, bool)> {
    let own = |(name, votes): (&&str, &u64)| if role(name).is_none() { *votes } else { 0 };
    let votes: Vec<u64> = paper.names.iter().zip(&paper.votes).map(own).collect();
    let with = |least: u64| -> Vec<Vec<usize>> {
        let stands = |one: &&Figure| one.votes >= least && votes[one.name] > 0;
        paper.places.iter().map(|place| place.figures.iter().filter(stands).map(|one| one.name).collect()).collect()
    };
    let sets = rivals::sets(&with(1), &votes);
    if sets.len() > 1 && (sets.iter().any(|set| set.len() > 1) || (in_constituencies && sets.len() > 2)) {
        return Some((sets, true));
    }
    // A written 0 shows that the name stood there.
    let sets =
        (in_constituencies && paper.title.is_empty()).then(|| rivals::sets_without_namesake(&with(0), &votes))??;
    let table = paper.places[0].taken.table;
    let mut places = table.at(&paper.places[0].taken.reading.roles.places).into_iter().flat_map(|column| &column.texts);
    Some((sets, !table.has_stations() && !places.any(|name| rivals::may_be_part(name))))
}

/// Of the columns whose every value stays within one set, that with the fewest values, and their number. Each of the
/// `places` has its set.
fn coarsest_column<'p>(places: &[(&PlaceResult<'p>, usize)]) -> Option<(&'p Column, usize)> {
    let taken = places[0].0.taken;
    let roles = &taken.reading.roles;
    let may_name = |column: &&Column| {
        roles.places.contains(&column.at) || (column.kind == Kind::Text && !roles.choices.contains(&column.at))
    };
    let values = |column: &'p Column| {
        let mut sets = BTreeMap::new();
        let stays = |(place, set): &(&PlaceResult, usize)| {
            place.is_of(taken) && *sets.entry(column.name_code(place.row)).or_insert(*set) == *set
        };
        places.iter().all(stays).then_some((column, sets.len()))
    };
    let all = taken.table.columns.iter().filter(may_name).filter_map(values);
    all.min_by_key(|(column, values)| (*values, !roles.places.contains(&column.at)))
}

/// Warns if the days of one vote each have a result.
pub(super) fn check_days(taken: &TableReading, column: &Column, request: &Request, ledger: &mut Ledger) {
    let is_voting_day = |cell: &str| days_in(cell).next().is_some() && !is_other_day(cell, request);
    let divides = || {
        let mut others = taken.table.at(&taken.reading.roles.contests);
        others.retain(|other| other.at != column.at);
        !Groups::by(&others, taken.table.rows()).determines(column, Tolerance::Exactly)
    };
    if column.time && divides() && column.texts[1..].iter().all(|cell| is_voting_day(cell)) {
        ledger.kept_apart(&quoted_values(column), &[taken.open.column_option("place", column.at)]);
    }
}

/// Warns of files with the same choices that each get a result. Sheets have their own check, and in files with the same
/// columns, different titles are different votes.
pub(super) fn check_files(results: &[TableReading], papers: &[Paper], request: &Request, ledger: &mut Ledger) {
    if papers.len() < 2 || are_sheets(results) || request.choices.tells(&[Role::Contest]) {
        return;
    }
    let counted = papers.iter().take(MAX_CONTESTS).map(|paper| {
        let first @ PlaceResult { taken, .. } = &paper.places[0];
        let file = taken.table.file_column().map(|column| column.at);
        let is_by_file = taken.reading.roles.contests.iter().any(|at| Some(*at) == file);
        let index = |place: &PlaceResult| {
            let table = results.iter().position(|own| std::ptr::eq(own, place.taken))?;
            Some((table, if is_by_file { place.line().0 } else { 0 }))
        };
        Counted {
            title: if is_by_file { "" } else { &paper.title },
            label: taken.open.files[first.line().0].path.file_stem().unwrap_or_default().to_string_lossy().into_owned(),
            files: paper.places.iter().filter_map(index).collect(),
            names: paper.names.clone(),
            voters: BTreeSet::new(),
        }
    });
    same_choices::check(&counted.collect::<Vec<_>>(), &request.choices, ledger);
}
