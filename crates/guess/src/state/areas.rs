//! Reads the constituencies and stations that headers, titles and the names of files give. The guesser would go by who
//! stands where, which a namesake or a sole candidate upsets.

use std::collections::{BTreeMap, BTreeSet};

use saylau_draft::request::{DraftChoices, DraftKind};
use saylau_draft::words::choices::{may_be_line, names_station, role};
use saylau_draft::words::rounds::round_named;
use saylau_draft::words::votes::{constituency_numbers, heads_units, number_of};
use saylau_draft::words::{answer, header_role, is_unknown_name};
use saylau_reading::Table;
use saylau_reading::column::{Column, Groups, Kind};
use saylau_reading::tolerance::Tolerance;
use saylau_reading::words::{Account, Header};
use saylau_statement::{Role, Vote, documented, says_total};

use super::cells::column;
use super::columns::{AssignedRole, role_of};
use super::nominees;

/// Adds a column of constituencies to stations that are named like `Constituency 1, station 7`. Returns whether it did.
pub(super) fn write_out(table: &mut Table, given: &[AssignedRole], choices: &DraftChoices) -> bool {
    let Some((labels, numbers)) = labelled(table, given, choices) else { return false };
    if numbers == labels.distinct || !labels.texts[1..].iter().all(|label| names_station(label)) {
        return false;
    }
    let number = |label: &str| number_of(label, "constituency").map(|number| number.to_string()).unwrap_or_default();
    let numbers: Vec<String> = labels.texts.iter().map(|label| number(label)).collect();
    let cells = labels.cells.iter().map(|code| numbers[*code as usize].as_str());
    table.columns.push(column(table.columns.len(), "constituency", cells));
    true
}

/// The columns of the constituencies or places, and those of a table of candidates.
pub(super) fn roles(table: &Table, given: &[AssignedRole], choices: &DraftChoices) -> Vec<(usize, Role)> {
    let own = labelled(table, given, choices).filter(|(labels, numbers)| named(labels).count() == *numbers);
    let constituency = own.map(|(labels, _)| labels.at).or_else(|| headed(table, given, choices));
    constituency
        .map(|at| (at, Role::Constituency))
        .into_iter()
        .chain(of_nominees(table, given, choices))
        .chain(numbered_places(table, given, choices))
        .collect()
}

/// A first column with the numbers of places, if nothing else names the rows but their own numbers. It could pass for a candidate's votes.
fn numbered_places(table: &Table, given: &[AssignedRole], choices: &DraftChoices) -> Option<(usize, Role)> {
    // The numbers of the questions may stand before or after those of the places.
    let is_question = |column: &&Column| column.kind == Kind::Figure && documented(&column.name) == Some(Role::Contest);
    let all: Vec<&Column> = own_columns(table).filter(|column| !is_question(column)).collect();
    let (&first, others) = match &all[..] {
        [rows, places, ..] if (rows.numbering || rows.kind == Kind::Empty) && heads_units(&places.name) => &all[1..],
        all => all,
    }
    .split_first()?;
    let names: Vec<_> =
        others.iter().filter(|column| column.account.is_none() && column.kind == Kind::Figure).collect();
    let is_open = choices.decides()
        && choices.reading.is_none()
        && given.iter().all(|given| !given.role.is_place() && !given.columns.contains(&first.at))
        && first.kind == Kind::Figure
        && first.account.is_none()
        && others.iter().all(|column| column.kind != Kind::Text && column.header.is_none())
        && names.len() > 1;
    if !is_open {
        return None;
    } else if heads_units(&first.name) {
        // A society may also choose among its teams, and then the columns are those who vote.
        let are_votes = choices.kind != DraftKind::Custom || others.iter().any(|column| column.account.is_some());
        return Some((first.at, if are_votes && first.distinct == first.filled { Role::Station } else { Role::Place }));
    }
    // Beside answers, these would number the motions. Beside marks, they would number the ballots.
    let has_totals = !choices.answers()
        && names.iter().all(|column| answer(&column.name).is_none())
        && names.iter().any(|column| (0..table.rows()).any(|row| column.number(row) > 1));
    let is_label = first.header.is_none()
        && (first.texts.iter().any(|label| says_total(label))
            || (is_unknown_name(&first.name) && others[0].account == Some(Account::Electors)));
    (has_totals && is_label).then_some((first.at, Role::Place))
}

/// The first column, and the others without those for the file and the title.
fn own_columns(table: &Table) -> impl Iterator<Item = &Column> {
    table.columns.iter().filter(|column| column.at == 0 || !is_added(table, column.at))
}

/// Whether a column holds the names of the files or the titles of the tables, and so is none of the file's own.
pub fn is_added(table: &Table, at: usize) -> bool {
    [table.file_column(), table.title_column()].into_iter().flatten().any(|added| added.at == at)
}

fn is_open(given: &[AssignedRole], choices: &DraftChoices) -> bool {
    choices.vote() == Vote::Constituencies
        && choices.reading.is_none()
        && !given.iter().any(|given| matches!(given.role, Role::Constituency | Role::Contest))
}

fn heads_constituency(column: &Column) -> bool {
    header_role(&column.name) == Some(Role::Constituency) && number_of(&column.name, "constituency").is_none()
}

/// The only column that is headed as the constituency, unless each of the larger areas before it numbers its own.
fn headed(table: &Table, given: &[AssignedRole], choices: &DraftChoices) -> Option<usize> {
    let [only] = table.columns.iter().filter(|column| heads_constituency(column)).collect::<Vec<_>>()[..] else {
        return None;
    };
    let is_within = |area: &Column| {
        area.kind != Kind::Text || Groups::by(&[only], table.rows()).determines(area, Tolerance::Exactly)
    };
    (is_open(given, choices)
        && role_of(given, only.at).is_none()
        && only.account.is_none()
        && documented(&only.name).is_none()
        && only.distinct > 1
        && have_own_candidates(table, |row| Some(only.name_code(row).into()))
        && table.columns[..only.at].iter().all(is_within))
    .then_some(only.at)
}

/// Whether most candidates have votes in one `area` only. A rural district is called by the same word as a constituency.
fn have_own_candidates(table: &Table, area: impl Fn(usize) -> Option<u64>) -> bool {
    let rows = || (0..table.rows()).filter_map(|row| Some((row, area(row)?)));
    let mut homes: BTreeMap<&str, BTreeSet<u64>> = BTreeMap::new();
    if let Some(names) = table.headed(Header::Choice).find(|column| column.kind == Kind::Text) {
        rows().for_each(|(row, area)| _ = homes.entry(names.name_of(row)).or_default().insert(area));
    } else {
        for votes in table.columns.iter().filter(|column| column.header.is_none() && column.account.is_none()) {
            homes.insert(&votes.name, rows().filter(|(row, _)| votes.number(*row) > 0).map(|(_, area)| area).collect());
        }
    }
    homes.retain(|name, areas| !areas.is_empty() && role(name).is_none() && !may_be_line(name) && !says_total(name));
    2 * homes.values().filter(|areas| areas.len() == 1).count() > homes.len()
}

fn named(labels: &Column) -> impl Iterator<Item = &str> {
    labels.texts[1..].iter().map(AsRef::as_ref).filter(|label| !says_total(label))
}

/// The titles, file names or column heads that each number a constituency of one round, and how many they name.
fn labelled<'t>(table: &'t Table, given: &[AssignedRole], choices: &DraftChoices) -> Option<(&'t Column, usize)> {
    let has_own = |column: &Column| column.header == Some(Header::Contest) || heads_constituency(column);
    if !is_open(given, choices) || table.columns.iter().any(has_own) {
        return None;
    }
    let heads = table.columns.iter().filter(|column| table.turned && column.kind == Kind::Text);
    let all = table.title_column().into_iter().chain(table.file_column()).chain(heads);
    all.filter(|labels| role_of(given, labels.at).is_none()).find_map(|labels| {
        let numbers = BTreeSet::from_iter(constituency_numbers(named(labels))?);
        let rounds: BTreeSet<_> = named(labels).map(round_named).collect();
        let areas: Vec<_> = labels.texts.iter().map(|label| number_of(label, "constituency")).collect();
        (rounds.len() == 1 && have_own_candidates(table, |row| areas[labels.cells[row] as usize]))
            .then_some((labels, numbers.len()))
    })
}

/// The roles in a table with a row for each candidate, unless an option gives one of its own columns a role.
fn of_nominees(table: &Table, given: &[AssignedRole], choices: &DraftChoices) -> Vec<(usize, Role)> {
    // The first reading has to be the one that the question showed.
    let is_open = choices.reading.is_none_or(|number| number == 1)
        && !table.turned
        && given.iter().all(|given| given.columns.first().is_some_and(|at| is_added(table, *at)));
    let parts = table.title_column().map_or(1, |titles| titles.distinct).max(table.files.len());
    if is_open { nominees::roles(&own_columns(table).collect::<Vec<_>>(), parts, choices) } else { Vec::new() }
}
