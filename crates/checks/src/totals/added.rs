//! Checks that the sheets, files and rows which are added up are places of one vote.

use std::collections::{BTreeMap, BTreeSet};

use saylau_draft::ask::{Ledger, Sign};
use saylau_draft::request::{DraftKind, Request};
use saylau_draft::words::choices::has_yes;
use saylau_draft::words::header_role;
use saylau_draft::words::votes::sounds_like_motion;
use saylau_guess::propose::totals::TableReading;
use saylau_guess::propose::totals::sheets::are_places;
use saylau_guess::propose::totals::stations::{titles_above, titles_of_file};
use saylau_guess::propose::vote_names::names_vote;
use saylau_guess::state::MAX_CATEGORIES;
use saylau_guess::state::columns::column_word;
use saylau_guess::state::rows::values;
use saylau_reading::column::{Column, Groups, Kind};
use saylau_reading::tolerance::Tolerance;
use saylau_statement::{Role, says_total};
use saylau_tally::count::Account;

use super::papers::{Paper, PlaceResult};
use crate::named_votes::{Added, AddedColumn, AddedRows, Part, sign_of_answers};

/// Returns whether there is a question.
pub(super) fn check(results: &[TableReading], papers: &[Paper], request: &Request, ledger: &mut Ledger) -> bool {
    let paper = if let [only] = papers { Some(only) } else { None };
    let are_added = paper.is_some() || are_places(results, &request.choices);
    if are_added && papers.iter().any(|paper| check_files(results, paper, request, ledger)) {
        return true;
    }
    let columns = results.iter().flat_map(|taken| taken.table.columns.iter().map(move |column| (taken, column)));
    columns.fold(false, |has_asked, (taken, column)| {
        let is_titles = taken.table.title_column().is_some_and(|titles| titles.at == column.at);
        let own: Vec<&Paper> = if is_titles { Paper::of_table(papers, taken).collect() } else { Vec::new() };
        let paper = if let [only] = own[..] { Some(only) } else { paper };
        let added = added_column(taken, column, paper, request);
        added.is_some_and(|added| added.check(&taken.open.called(), paper.is_some(), &request.choices, ledger))
            || has_asked
    })
}

fn check_files(results: &[TableReading], paper: &Paper, request: &Request, ledger: &mut Ledger) -> bool {
    let all = results.iter().flat_map(|taken| taken.open.files.iter().enumerate().map(move |file| (taken, file)));
    if all.clone().nth(1).is_none() {
        return false;
    }
    let mut counted = BTreeSet::new();
    for PlaceResult { taken, figures, .. } in &paper.places {
        let files = figures.iter().map(|figure| taken.table.place(taken.table.lines[figure.row]).0);
        counted.extend(files.map(|at| (std::ptr::from_ref(*taken), at)));
    }
    let all = all.filter(|(taken, (at, _))| counted.contains(&(std::ptr::from_ref(*taken), *at)));
    let files: Vec<_> = all.map(|(taken, (at, file))| (file, titles_of_file(taken, at))).collect();
    let added = Added {
        parts: files.iter().map(|(file, titles)| Part { path: &file.path, sheet: file.sheet(), titles }).collect(),
        is_one: true,
        are_totals: true,
        has_stations: results.iter().any(|taken| taken.table.has_stations()),
        sign: is_question(paper)
            .then(|| sign_of_places(paper, |place| (std::ptr::from_ref(place.taken), place.line().0), request))
            .flatten(),
    };
    added.check(&results[0].open.called(), request, ledger)
}

/// A column whose rows are added up, if they may be different votes. `paper` is the only one of all tables, or for
/// titles that of their sheet.
fn added_column<'t>(
    taken: &'t TableReading,
    column: &'t Column,
    paper: Option<&Paper>,
    request: &Request,
) -> Option<AddedColumn<'t>> {
    let TableReading { open, table, reading, .. } = taken;
    let (roles, are_titles) = (&reading.roles, table.title_column().is_some_and(|titles| titles.at == column.at));
    let is_open = ![&roles.contests, &roles.choices].iter().any(|used| used.contains(&column.at))
        && open.is_unassigned(column.at)
        && table.file_column().is_none_or(|file| file.at != column.at);
    let paper =
        paper.filter(|_| is_open && request.choices.decides() && (2..=MAX_CATEGORIES).contains(&column.distinct));
    let is_place = roles.places.contains(&column.at);
    let is_filled = !roles.votes.is_empty() && column.filled == table.rows();
    let sign = paper.filter(|_| !header_role(&column.name).is_some_and(Role::is_place)).and_then(|paper| {
        if !is_place {
            return (is_filled && has_own_ballots(taken, column)).then_some(Sign::OwnBallots);
        }
        let is_own = paper.places.iter().all(|place| place.is_of(taken));
        let sign = (is_own && (are_titles || is_question(paper)))
            .then(|| sign_of_places(paper, |place| column.name_code(place.row), request))?;
        // Other titles have a warning of their own.
        let are_motions = || request.choices.answers() && column.texts.iter().any(|title| sounds_like_motion(title));
        sign.filter(|sign| !are_titles || matches!(sign, Sign::SameVoters) || are_motions())
    });
    // A remark such as `Runoff` may say how a candidate has fared, but it follows the name.
    let splits_votes = || {
        is_filled
            && (roles.choices.iter().all(|names| column.at < *names)
                || !Groups::by(&table.at(&roles.choices), table.rows()).determines(column, Tolerance::Exactly))
    };
    let is_named =
        || column.texts.iter().any(|value| names_vote(value, &request.choices)) && (is_place || splits_votes());
    ((is_open && are_titles) || sign.is_some() || (paper.is_some() && is_named())).then(|| AddedColumn {
        headers: &open.headers,
        at: column.at,
        called: column_word(open, column.at),
        role: Role::Place,
        values: values(column).into_iter().filter(|(value, _)| !says_total(value)).collect(),
        rows: if are_titles {
            AddedRows::Tables(paper.map(|_| lines_above(taken, column)).unwrap_or_default())
        } else {
            AddedRows::Totals
        },
        sign,
    })
}

/// For each of the `titles`, all the lines above its table.
fn lines_above(taken: &TableReading, titles: &Column) -> Vec<Vec<String>> {
    let first_row = |title: &str| (0..taken.table.rows()).find(|row| titles.text(*row) == title);
    let all = values(titles).into_iter().filter(|(title, _)| !title.is_empty());
    all.map(|(title, _)| first_row(title).map(|row| titles_above(taken, row)).unwrap_or_default()).collect()
}

fn is_question(paper: &Paper) -> bool {
    has_yes(paper.names.iter().copied())
}

/// The sign that parts are different votes; `part` gives that of a place. Buildings may be alike, so the same number of
/// voters is telling only under the law, and until the user picks a reading. A round one may be an estimate, except in
/// the protocols of a referendum that stand in one sheet.
fn sign_of_places<'p, P: Ord>(
    paper: &Paper<'p>,
    part: impl Fn(&PlaceResult<'p>) -> P,
    request: &Request,
) -> Option<Sign> {
    let choices = &request.choices;
    let mut parts: BTreeMap<P, u64> = BTreeMap::new();
    for place in &paper.places {
        let voters = parts.entry(part(place)).or_default();
        *voters = voters.saturating_add(place.on_list.unwrap_or(0));
    }
    let voters = parts.pop_first()?.1;
    let taken = paper.places[0].taken;
    let are_protocols = is_question(paper) && taken.table.title_column().is_some() && !taken.is_wide();
    // One meeting votes on all its motions, and each may have a column.
    let is_same =
        |account| taken.accounts.get(&account).into_iter().flatten().any(|at| taken.table.columns[*at].distinct == 1);
    if taken.table.turned
        && is_question(paper)
        && !taken.is_chosen
        && (is_same(Account::Present) || (is_same(Account::OnList) && is_same(Account::InBoxes)))
    {
        Some(Sign::SameVoters)
    } else if voters == 0 || parts.is_empty() || parts.values().any(|other| *other != voters) {
        sign_of_answers(paper.names.iter().copied(), choices)
    } else if choices.kind == DraftKind::Custom || choices.reading.is_some() || (voters % 10 == 0 && !are_protocols) {
        Some(Sign::Faint)
    } else {
        Some(Sign::SameVoters)
    }
}

/// Whether a column divides the names of a table without places into groups, and each has its own number of ballots.
fn has_own_ballots(TableReading { table, reading, .. }: &TableReading, column: &Column) -> bool {
    let counts = |other: &&Column| {
        other.kind == Kind::Figure && other.distinct > 1 && header_role(&other.name).and_then(Role::account).is_some()
    };
    column.kind == Kind::Text
        && reading.roles.places.is_empty()
        && 2 * column.distinct <= table.rows()
        && table.columns.iter().filter(counts).any(|ballots| {
            !reading.roles.votes.contains(&ballots.at)
                && Groups::by(&[column], table.rows()).determines(ballots, Tolerance::Exactly)
        })
}
