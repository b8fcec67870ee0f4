//! Finds the rows of a table to skip or to add up, and the cell values that identify them.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use saylau_reading::column::{Column, Columns, Groups, Kind};
use saylau_reading::grid::{Aside, Class};
use saylau_reading::{Reading, Table, words};
use saylau_statement::compile::RowMarkers;
use saylau_tally::count::Account;

use crate::propose::totals::{TableReading, reading};
use crate::state::statement::may_split_figures;

/// The most values of one column that may be used to identify rows.
const MOST_MARKERS: usize = 200;

/// For each row, whether the class that the reading gave it satisfies `is`.
fn rows_in_class(table: &Table, reading: &Reading, is: fn(Class) -> bool) -> Vec<bool> {
    let mut rows = vec![false; table.rows()];
    let lines = reading.classes.iter().filter(|(_, class)| is(*class));
    lines.filter_map(|(line, _)| table.lines.binary_search(line).ok()).for_each(|row| rows[row] = true);
    rows
}

/// The cell values that identify the subtotal rows; `None` if no values set them apart.
pub(super) fn totals(table: &Table, reading: &Reading) -> Option<RowMarkers> {
    let totals = rows_in_class(table, reading, |class| class == Class::Total);
    let copies = rows_in_class(table, reading, |class| class == Class::Copy);
    skip_markers(table, reading, |row| totals[row], |row| !totals[row] && !copies[row])
}

/// Whether a wide table has subtotals for only some of its places.
pub(super) fn has_partial_subtotals(taken: &TableReading) -> bool {
    let choices = taken.table.at(&taken.reading.roles.choices);
    let totals: Vec<u128> = taken.total_rows().map(|row| choices.sum_in(row).into()).collect();
    let all = choices.whole().saturating_sub(totals.iter().sum());
    taken.is_wide() && (1..all).contains(&totals.iter().filter(|total| **total != all).sum())
}

/// For each row, whether it must be kept: it holds votes or one of `accounts`, or belongs to a contest that was not
/// requested. With `left_out`, contests without votes are treated as not requested.
pub(super) fn counted(
    table: &Table,
    reading: &Reading,
    accounts: &BTreeMap<String, Account>,
    left_out: bool,
) -> Vec<bool> {
    let standing = reading::standing(reading);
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

/// The cell values that identify rows to drop: duplicates, repeated headers and rows with nobody's votes. `None` if no
/// values set them apart. Rows with wrong or missing figures are kept, so that they block certification.
pub(super) fn dropped(table: &Table, reading: &Reading, counted: &[bool], one_table: bool) -> Option<RowMarkers> {
    let roles = &reading.roles;
    let totals = rows_in_class(table, reading, |class| class == Class::Total);
    let aside = rows_in_class(table, reading, |class| matches!(class, Class::SetAside(_)));
    let lacks = |row| {
        if roles.votes.is_empty() {
            table.is_blank(&roles.choices, row)
        } else {
            table.is_blank(&roles.votes, row) && !table.is_blank(&roles.choices, row)
        }
    };
    let is_heading = |row: usize| {
        let facts = &reading.facts;
        facts
            .list
            .binary_search_by_key(&row, |fact| fact.row as usize)
            .is_ok_and(|at| facts.choices[facts.list[at].choice as usize].account == Some(words::Account::Other))
    };
    let stays = |row: usize| counted[row] || aside[row] || (lacks(row) && !is_heading(row));
    let mut cells = skip_markers(table, reading, |row| !stays(row) && !totals[row], stays)?;
    let headers = table.lines_of(Class::Header).count();
    if let [head] = &table.head[..]
        && one_table
        && headers > table.files.len()
    {
        let at = *roles.votes.first().or(roles.choices.first())?;
        cells.entry(at + 1).or_default().insert(head.get(at)?.clone());
    }
    Some(cells)
}

/// Finds a small set of cell values that matches every row that is `meant` and no row that `stays`.
fn skip_markers(
    table: &Table,
    reading: &Reading,
    meant: impl Fn(usize) -> bool,
    stays: impl Fn(usize) -> bool,
) -> Option<RowMarkers> {
    let mut left: Vec<usize> = (0..table.rows()).filter(|row| meant(*row)).collect();
    let mut found = RowMarkers::new();
    let names = |column: &&Column| {
        (column.kind == Kind::Text || reading.roles.places.contains(&column.at) || (table.turned && column.at == 0))
            && table.file_column().is_none_or(|file| file.at != column.at)
    };
    while !left.is_empty() {
        let own = table.columns.iter().filter(names).map(|column| {
            // `*` would be read as a wildcard.
            let mut is_own: Vec<bool> = column.texts.iter().map(|text| !text.contains('*')).collect();
            // The count gives a merged cell the label above it.
            is_own[0] &= !column.is_filled_down();
            (0..table.rows()).filter(|row| stays(*row)).for_each(|row| is_own[column.cells[row] as usize] = false);
            let rows = || left.iter().filter(|row| is_own[column.cells[**row] as usize]);
            (rows().count(), rows().map(|row| column.text(*row)).collect::<BTreeSet<_>>(), column)
        });
        let own = own.filter(|(_, cells, _)| (1..=MOST_MARKERS).contains(&cells.len()));
        let (_, cells, column) =
            own.min_by_key(|(rows, cells, _)| (Reverse(*rows), cells.contains(""), cells.len()))?;
        left.retain(|row| !cells.contains(column.text(*row)));
        found.insert(column.at + 1, cells.into_iter().map(str::to_owned).collect());
    }
    Some(found)
}

/// The columns that split one figure over several rows, such as a candidate's parties or the voting method. Falls back
/// to the vote columns if nothing else tells the rows apart; `None` if some of those figures agree by chance.
pub(super) fn parts(TableReading { open, table, reading, .. }: &TableReading, counted: &[bool]) -> Option<Vec<usize>> {
    let roles = &reading.roles;
    if roles.votes.is_empty() {
        return Some(Vec::new());
    }
    let repeats = |groups: &Groups| {
        let mut seen = vec![false; groups.count()];
        let rows = groups.of.iter().zip(counted).filter(|(_, counted)| **counted);
        rows.filter(|(group, _)| std::mem::replace(&mut seen[**group as usize], true)).count()
    };
    let named = roles.places.iter().chain(&roles.contests).chain(&roles.choices);
    let mut figures = Groups::by(&named.map(|at| &table.columns[*at]).collect::<Vec<_>>(), table.rows());
    if repeats(&figures) == 0 {
        return Some(Vec::new());
    }
    let by_name = figures.several(|row| u32::try_from(row).unwrap_or(u32::MAX));
    let are_alike = figures.of.iter().zip(counted).all(|(group, counted)| !counted || by_name[*group as usize]);
    let mut parts = Vec::new();
    let is_repeated = reading.classes.iter().any(|(_, class)| *class == Class::SetAside(Aside::Again));
    let may_split = |column: &&Column| {
        open.statement.as_ref().filter(|_| is_repeated).is_none_or(|statement| may_split_figures(statement, column))
    };
    while let left @ 1.. = repeats(&figures) {
        let others = table.columns.iter().filter(may_split).map(|column| (repeats(&figures.and(column)), column));
        let rank = |(left, column): &(usize, &Column)| {
            (roles.votes.contains(&column.at), column.kind != Kind::Text && !column.coded(), *left)
        };
        let Some((_, column)) = others.filter(|(fewer, _)| *fewer < left).min_by_key(rank) else { break };
        figures = figures.and(column);
        parts.push(column.at);
    }
    // The count has to object to a table that is pasted twice, and to tables that each have their own candidates.
    let choices = reading.contests.iter().map(|contest| contest.options.len()).max().unwrap_or(0);
    let most_in_one_place = || {
        let places = Groups::by(&table.at(&[&roles.places[..], &roles.contests].concat()), table.rows());
        let mut again = vec![0; places.count()];
        for row in
            (0..table.rows()).filter(|row| counted[*row] && figures.first[figures.of[*row] as usize] as usize != *row)
        {
            again[places.of[row] as usize] += 1;
        }
        again.into_iter().max().unwrap_or(0)
    };
    let by_chance = are_alike
        && !is_repeated
        && parts.iter().any(|at| roles.votes.contains(at))
        && (1..choices).contains(&most_in_one_place());
    (!by_chance).then_some(parts)
}
