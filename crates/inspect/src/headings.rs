//! Header cells merged over several columns: an office above those who stand for it, or a candidate above the ways in which he was voted for.

use std::collections::{BTreeMap, BTreeSet};

use super::Inspected;
use super::roles::{Layout, Role, Why};
use super::shape::{self, Shape};
use saylau_columns::column::Column;
use saylau_columns::headers::{self, Says};

/// What stands over each column above the last row of the header. A merged cell is filled in its first column only.
pub(super) fn of(shape: &Shape) -> Vec<String> {
    let rows = shape::header_rows(&shape.before);
    let above = &rows[..rows.len().saturating_sub(1)];
    // One cell alone is the title of the table, and what stands over all of them tells none from another.
    let tells = |row: &&&Vec<String>| {
        let filled = row.iter().filter(|cell| !cell.is_empty());
        filled.clone().count() > 1 && filled.collect::<BTreeSet<_>>().len() > 1
    };
    let mut headings = vec![String::new(); shape.width];
    for row in above.iter().filter(tells) {
        let mut last = "";
        for (heading, cell) in headings.iter_mut().zip(row.iter()) {
            last = if cell.is_empty() { last } else { cell };
            if !heading.contains(last) {
                *heading += if heading.is_empty() { "" } else { " / " };
                *heading += last;
            }
        }
    }
    // What stands over one column alone is part of its name.
    let mut over: BTreeMap<&str, usize> = BTreeMap::new();
    for heading in &headings {
        *over.entry(heading).or_default() += 1;
    }
    let several: Vec<bool> = headings.iter().map(|heading| over[heading.as_str()] > 1).collect();
    headings.into_iter().zip(several).map(|(heading, several)| if several { heading } else { String::new() }).collect()
}

/// The columns of several contests, each as files of its own: they stand under the names of two or more, and no sum takes them together.
pub(super) fn contests(group: &Inspected) -> Vec<Inspected> {
    let options = group.roles.of(Role::Option);
    let guessed = |position: &usize| matches!(group.roles.columns[position - 1].1, Why::Place | Why::Header);
    let mut under: BTreeMap<String, Vec<usize>> = BTreeMap::new();
    for position in &options {
        under.entry(contest_of(&group.columns[position - 1])).or_default().push(*position);
    }
    let apart = under.len() > 1 && under.iter().all(|(name, options)| !name.is_empty() && options.len() > 1);
    if group.roles.layout != Layout::Wide || !apart || !options.iter().all(guessed) {
        return vec![group.clone()];
    }
    let mut contests: Vec<(String, Vec<usize>)> = under.into_iter().collect();
    contests.sort_by_key(|(_, options)| options[0]);
    let of_contest = |(name, its): (String, Vec<usize>)| {
        let mut one = Inspected { contest: Some(name), ..group.clone() };
        for other in options.iter().filter(|position| !its.contains(position)) {
            one.roles.columns[other - 1] = (Role::Beside, Why::Header);
        }
        // Ballots without a vote are told contest by contest.
        let heading = |position: usize| group.columns[position - 1].heading.as_str();
        let of_others = |position: usize| {
            options.iter().any(|option| heading(*option) == heading(position)) && heading(position) != heading(its[0])
        };
        for (at, column) in group.columns.iter().enumerate().filter(|(_, column)| !column.heading.is_empty()) {
            match headers::read(&column.name) {
                Some(Says::Account(_)) if of_others(at + 1) => one.roles.columns[at] = (Role::Beside, Why::Header),
                Some(Says::Account(account)) if heading(at + 1) == heading(its[0]) => {
                    one.roles.columns[at] = (Role::Account(account), Why::Header);
                }
                _ => {}
            }
        }
        one
    };
    contests.into_iter().map(of_contest).collect()
}

/// What a header names before a candidate: in a cell of its own, or as `Mayor - Ann Alder`.
fn contest_of(column: &Column) -> String {
    // `Measure A Yes` and `Measure A No` are the answers to one question.
    let answered =
        column.name.rsplit_once(' ').filter(|(_, word)| matches!(headers::read(word), Some(Says::Yes | Says::No)));
    let before = column.name.split_once(" - ").or(column.name.split_once(": ")).or(answered);
    let before = before.map_or("", |(contest, _)| contest.trim());
    if column.heading.is_empty() { before.to_owned() } else { column.heading.clone() }
}
