//! Warns of a column, a name or a place that the reading leaves out for its figures alone. No word says that it is a
//! total or a code, so the figures may be a coincidence.

use std::cell::LazyCell;
use std::collections::BTreeSet;

use rustc_hash::FxHashSet;
use saylau_draft::ask::common::is_not_counted;
use saylau_draft::ask::{Argument, Check, Ledger};
use saylau_draft::request::Request;
use saylau_draft::words::{has, has_digit, is_unknown_name, range};
use saylau_guess::propose::totals::TableReading;
use saylau_guess::propose::totals::columns::has_long_codes;
use saylau_guess::propose::totals::reading::standing;
use saylau_guess::state::series::Series;
use saylau_reading::column::{Column, Columns};
use saylau_reading::grid::Class;
use saylau_reading::words::is_name;
use saylau_statement::{Role, Statement, says_total};
use saylau_tally::message::say;

/// Warns of figures that are not counted, although they are headed like the votes beside them.
pub(super) fn check_column(taken: &TableReading, column: &Column, request: &Request, ledger: &mut Ledger) {
    let (table, roles) = (taken.table, &taken.reading.roles);
    let (role, counted) = if taken.is_wide() { ("option", &roles.choices) } else { ("votes", &roles.votes) };
    let is_stated = request.choices.describe_votes() || (taken.is_wide() && request.hints.candidates.is_some());
    let Some(series) = Series::of(column).filter(|series| *series != Series::Answers) else { return };
    let series_of = |at: &usize| Series::of(&table.columns[*at]);
    let is_fellow = |at: &usize| series_of(at).is_some_and(|other| series.is_like(&other));
    // A single word beside nothing but full names is no further one.
    let is_unlike = || {
        series == Series::Words
            && (counted.iter().all(|at| series_of(at) != Some(Series::Words))
                || has_long_codes(column, table.at(counted).whole()))
    };
    let is_next = counted.iter().any(|at| at.abs_diff(column.at) == 1 && is_fellow(at));
    // A counted name may have a further column, such as its votes in the last election.
    let is_other = has(&column.name, "serial") || table.at(counted).iter().any(|own| own.name == column.name);
    if is_next && !is_other && !is_stated && !taken.is_chosen && column.whole() > 0 && !is_unlike() {
        let all: Vec<usize> = (0..table.columns.len()).filter(|at| counted.contains(at) || is_fellow(at)).collect();
        let (name, option) = (&column.name, Argument::column(role, range(&all)));
        let text = say!("“{name}” is not counted as votes, though it is headed like them; to count it, add {option}");
        ledger.suggest(Check::UncountedColumn, &text, option);
    }
}

/// Warns of a name among the choices that has figures, and no votes in any contest.
pub(super) fn check_names(taken: &TableReading, request: &Request, ledger: &mut Ledger) {
    let is_protocol = taken.open.statement.as_ref().is_some_and(Statement::is_protocol);
    if request.hints.candidates.is_some() || taken.is_chosen || is_protocol || taken.reading.facts.ballots {
        return;
    }
    let is_open =
        |name: &&str| is_unknown_name(name) && !request.hints.explains(name) && !taken.account_rows.contains_key(*name);
    if let Some(name) = without_votes(taken).into_iter().find(is_open) {
        ledger.remark(Check::NameNotCounted, is_not_counted(name, None));
    }
}

fn without_votes<'t>(taken @ TableReading { table, reading, .. }: &'t TableReading) -> Vec<&'t str> {
    let counted: FxHashSet<u32> = standing(reading).into_iter().map(|(_, choice)| choice).collect();
    let (facts, roles) = (&reading.facts, &reading.roles);
    let (&[names], &[votes, ..]) = (&table.at(&roles.choices)[..], &table.at(&roles.votes)[..]) else {
        let others = facts.list.iter().filter(|fact| fact.figure > 0 && !counted.contains(&fact.choice));
        let others: BTreeSet<u32> = others.map(|fact| fact.choice).collect();
        return others.into_iter().map(|choice| facts.choices[choice as usize].text.as_str()).collect();
    };
    // A row that is left out may have no fact at all.
    let mut is_seen = vec![false; names.texts.len()];
    for fact in facts.list.iter().filter(|fact| counted.contains(&fact.choice)) {
        is_seen[names.name_code(fact.row as usize) as usize] = true;
    }
    let aside = LazyCell::new(|| taken.set_aside().into_iter().map(|(line, _)| line).collect::<BTreeSet<u64>>());
    let is_new = |row: &usize| {
        votes.number(*row) > 0
            && !std::mem::replace(&mut is_seen[names.name_code(*row) as usize], true)
            && !aside.contains(&table.lines[*row])
    };
    (0..table.rows()).filter(is_new).map(|row| names.name_of(row)).collect()
}

/// Warns of rows that count once because their figures are the same, although an unused column before the names may
/// have their places.
pub(super) fn check_copies(taken @ TableReading { open, table, reading, .. }: &TableReading, ledger: &mut Ledger) {
    let roles = &reading.roles;
    let may_have_places = |column: &&Column| {
        let used = [&roles.places, &roles.contests, &roles.regions, &roles.votes];
        column.account.is_none()
            && roles.choices.iter().all(|names| column.at < *names)
            && used.iter().all(|used| !used.contains(&column.at))
            && (2..table.rows()).contains(&column.distinct)
    };
    if reading.classes.iter().any(|(_, class)| *class == Class::Copy)
        && !taken.is_chosen
        && let Some(places) = table.columns.iter().find(may_have_places)
    {
        let (name, option) = (&places.name, open.column_option("station", places.at));
        let text = say!("rows with the same figures count once, whatever their “{name}”; to add them up, add {option}");
        ledger.suggest(Check::TakenForRepeat, &text, option);
    }
}

/// Warns of a place that is taken for a total, unless it lacks the number that the others have.
pub(super) fn check_places(taken: &TableReading, ledger: &mut Ledger) {
    let table = taken.table;
    let Some(place) = taken.station.last().filter(|_| !taken.is_chosen).map(|at| &table.columns[*at]) else { return };
    let is_numbered = taken.open.statement.as_ref().is_some_and(|statement| statement.has(Role::Station));
    let is_unlabelled = |row: &usize| !table.columns[..place.at].iter().any(|area| says_total(area.text(*row)));
    let has_numbers = place.texts.iter().any(|label| has_digit(label));
    let is_place = |label: &&str| {
        !label.is_empty()
            && !says_total(label)
            && if has_numbers { has_digit(label) && !is_numbered } else { is_name(label) }
    };
    // Several such sums are no coincidence.
    let unlabelled = taken.total_rows().filter(is_unlabelled).map(|row| place.text(row));
    if let [label] = unlabelled.filter(is_place).take(2).collect::<Vec<_>>()[..] {
        let option = Argument::same(label, label);
        let text =
            say!("“{label}” is the sum of other places and is not counted; if it is a place of its own, add {option}");
        ledger.suggest(Check::TakenForRepeat, &text, option);
    }
}
