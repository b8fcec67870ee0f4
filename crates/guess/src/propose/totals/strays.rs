//! Finds the headings, sums and remarks that a table counts as ballots.

use std::collections::BTreeSet;

use saylau_draft::request::Request;
use saylau_draft::source::Head;
use saylau_draft::source::rows::Stray;
use saylau_sheets::input::InputPath;
use saylau_sheets::opening::Wanted;

use crate::open::strays::Stated;
use crate::open::strays::search::find_strays;
use crate::propose::totals::reading::TableReading;

/// The headings, sums and remarks that a table counts as ballots.
pub fn counted_strays(taken: &TableReading, request: &Request) -> Vec<Stray> {
    let facts = &taken.reading.facts;
    let files = taken.open.files.iter().filter(|_| facts.ballots).map(|file| (&file.path, &file.wanted));
    let strays = searched(files.collect(), request).flat_map(|head| head.strays);
    strays.filter(|stray| facts.list.iter().any(|fact| is_in(stray, taken, fact.row as usize))).collect()
}

pub fn is_in(Stray { column, label, .. }: &Stray, taken: &TableReading, row: usize) -> bool {
    taken.table.columns.get(*column).is_some_and(|column| column.text(row) == label)
}

/// The starts of these files, each with its strays.
pub fn searched(files: Vec<(&InputPath, &Wanted)>, request: &Request) -> impl Iterator<Item = Head> {
    let all = files.len();
    files.into_iter().filter_map(move |(path, wanted)| {
        let mut head = Head::open(path, wanted).ok()??;
        find_strays(&mut head, all, Stated { hints: request.hints, listed: &BTreeSet::new() });
        Some(head)
    })
}
