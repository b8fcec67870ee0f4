//! The rows of a table that a description passes over or adds up, and the cells by which it knows them.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use saylau_reading::column::{Column, Groups, Kind};
use saylau_reading::grid::Class;
use saylau_reading::{Reading, Table};
use saylau_tally::count::Account;

/// Cells by the positions of their columns. A row is meant if it has any of them.
pub(crate) type Cells = BTreeMap<usize, BTreeSet<String>>;

/// Rows are named by no more cells of a column than this.
const CELLS: usize = 200;

/// For each row, whether it is of such a class.
fn of_class(table: &Table, reading: &Reading, is: fn(Class) -> bool) -> Vec<bool> {
    let mut rows = vec![false; table.rows()];
    let lines = reading.classes.iter().filter(|(_, class)| is(*class));
    lines.filter_map(|(line, _)| table.lines.binary_search(line).ok()).for_each(|row| rows[row] = true);
    rows
}

/// The rows that are sums of others; nothing where no cells tell them.
pub(super) fn totals(table: &Table, reading: &Reading) -> Option<Cells> {
    let totals = of_class(table, reading, |class| class == Class::Total);
    let copies = of_class(table, reading, |class| class == Class::Copy);
    cells(table, reading, |row| totals[row], |row| !totals[row] && !copies[row])
}

/// For each row, whether it holds votes or one of these `accounts`, or is of a contest that was not asked for. Those without a vote may be `left_out`, too.
pub(super) fn counted(
    table: &Table,
    reading: &Reading,
    accounts: &BTreeMap<String, Account>,
    left_out: bool,
) -> Vec<bool> {
    let standing = super::standing(reading);
    let is_account: Vec<bool> = reading.facts.choices.iter().map(|name| accounts.contains_key(&name.text)).collect();
    let mut has_votes = vec![None; reading.facts.contests.len()];
    for contest in &reading.contests {
        has_votes[contest.number as usize] =
            Some(!contest.options.is_empty()).filter(|has_votes| *has_votes || !left_out);
    }
    let mut rows = vec![false; table.rows()];
    for fact in &reading.facts.list {
        let counts = is_account[fact.choice as usize] || standing.contains(&(fact.contest, fact.choice));
        rows[fact.row as usize] |= has_votes[fact.contest as usize].is_none_or(|has_votes| has_votes && counts);
    }
    rows
}

/// The rows that stand there twice, repeat the header or hold nobody's votes; nothing where no cells tell them. A row whose figures are wrong or
/// missing is none of them, so that it stops a certification.
pub(super) fn dropped(table: &Table, reading: &Reading, counted: &[bool], one_table: bool) -> Option<Cells> {
    let roles = &reading.roles;
    let totals = of_class(table, reading, |class| class == Class::Total);
    let aside = of_class(table, reading, |class| matches!(class, Class::SetAside(_)));
    let lacks = |row| {
        if roles.votes.is_empty() {
            table.is_blank(&roles.choices, row)
        } else {
            table.is_blank(&roles.votes, row) && !table.is_blank(&roles.choices, row)
        }
    };
    let stays = |row: usize| counted[row] || aside[row] || lacks(row);
    let mut cells = cells(table, reading, |row| !stays(row) && !totals[row], stays)?;
    let headers = table.others.iter().filter(|(_, class)| *class == Class::Header).count();
    if let [head] = &table.head[..]
        && one_table
        && headers > table.files.len()
    {
        let at = *roles.votes.first().or(roles.choices.first())?;
        cells.entry(at + 1).or_default().insert(head.get(at)?.clone());
    }
    Some(cells)
}

/// Few cells of which each row that is `meant` has one, and no row that `stays`.
fn cells(
    table: &Table,
    reading: &Reading,
    meant: impl Fn(usize) -> bool,
    stays: impl Fn(usize) -> bool,
) -> Option<Cells> {
    let mut left: Vec<usize> = (0..table.rows()).filter(|row| meant(*row)).collect();
    let mut found = Cells::new();
    let names = |column: &&Column| {
        (column.kind == Kind::Text || reading.roles.places.contains(&column.at) || (table.turned && column.at == 0))
            && table.file_column().is_none_or(|file| file.at != column.at)
    };
    while !left.is_empty() {
        let own = table.columns.iter().filter(names).map(|column| {
            // A star stands for any text.
            let mut is_own: Vec<bool> = column.texts.iter().map(|text| !text.contains('*')).collect();
            (0..table.rows()).filter(|row| stays(*row)).for_each(|row| is_own[column.cells[row] as usize] = false);
            let rows = || left.iter().filter(|row| is_own[column.cells[**row] as usize]);
            (rows().count(), rows().map(|row| column.text(*row)).collect::<BTreeSet<_>>(), column)
        });
        let own = own.filter(|(_, cells, _)| (1..=CELLS).contains(&cells.len()));
        let (_, cells, column) =
            own.min_by_key(|(rows, cells, _)| (Reverse(*rows), cells.contains(""), cells.len()))?;
        left.retain(|row| !cells.contains(column.text(*row)));
        found.insert(column.at + 1, cells.into_iter().map(str::to_owned).collect());
    }
    Some(found)
}

/// The columns in which the rows of one figure differ, such as the parties of a candidate or ways of voting. If nothing else does, the votes do.
pub(super) fn parts(table: &Table, reading: &Reading, counted: &[bool]) -> Vec<usize> {
    let roles = &reading.roles;
    if roles.votes.is_empty() {
        return Vec::new();
    }
    let repeats = |groups: &Groups| {
        let mut seen = vec![false; groups.count()];
        let rows = groups.of.iter().zip(counted).filter(|(_, counted)| **counted);
        rows.filter(|(group, _)| std::mem::replace(&mut seen[**group as usize], true)).count()
    };
    let named = roles.places.iter().chain(&roles.contests).chain(&roles.choices);
    let mut figures = Groups::by(&named.map(|at| &table.columns[*at]).collect::<Vec<_>>(), table.rows());
    let mut parts = Vec::new();
    while let left @ 1.. = repeats(&figures) {
        let others = table.columns.iter().map(|column| (repeats(&figures.and(column)), column));
        let rank = |(left, column): &(usize, &Column)| {
            (roles.votes.contains(&column.at), column.kind != Kind::Text && !column.coded(), *left)
        };
        let Some((_, column)) = others.filter(|(fewer, _)| *fewer < left).min_by_key(rank) else { break };
        figures = figures.and(column);
        parts.push(column.at);
    }
    parts
}
