//! Finds the order of the versions of protocols, of which the latest counts.

use std::collections::{BTreeMap, BTreeSet};

use saylau_i18n::message::msg;
use saylau_manifest::VersionOrder;

use super::contests::{Contest, Part};
use super::{Answer, Argument, Request, Role, sources};
use crate::dictionary::words;
use crate::questions::{Asker, Check, listed};

/// Returns the parts that have a column of versions, each with that column.
fn versioned<'c>(contest: &'c Contest) -> impl Iterator<Item = (&'c Part<'c>, usize)> {
    contest.parts.iter().filter_map(|part| Some((part, part.table.column(Role::Version)?)))
}

/// Returns the order of the versions in a contest, if it has several, or asks about it.
pub(crate) fn find_order(contest: &Contest, request: &Request, asker: &mut Asker) -> Option<VersionOrder> {
    let cells: BTreeSet<&str> =
        versioned(contest).flat_map(|(part, column)| part.cells(column)).map(|(cell, _)| cell).collect();
    if cells.len() <= 1 {
        return None;
    }
    let (first, column) = versioned(contest).next()?;
    let stages = ["provisional", "final"].map(|stage| cells.iter().find(|cell| words::is(cell, stage)));
    let stages = VersionOrder::Listed(stages.into_iter().flatten().map(|cell| (*cell).to_owned()).collect());
    let order = [VersionOrder::Number, VersionOrder::Date, stages]
        .into_iter()
        .find(|order| cells.iter().all(|cell| order.version(cell).is_some()));
    let (table, values) = (first.table, listed(cells.iter().copied()));
    let text = match order {
        _ if contest.parts.iter().any(Part::contains_ballots) => {
            msg!("ask-ballot-versions", column = table.label(column), values)
        }
        Some(order) => {
            if !request.reading.is_missing_zero {
                check_complete(contest, &order, asker);
            }
            return Some(order);
        }
        None => msg!("ask-latest-version", column = table.label(column), values),
    };
    let answers = [
        Answer::new(
            [Argument::placeholder("only", format_args!("{}=VALUE", table.reference(column)))],
            msg!("choice-only-this"),
        ),
        table.answer(Role::None, &[column], msg!("choice-column-not-needed")),
        Answer::advice(msg!("hint-version-formats")),
    ];
    table.ask(asker, text, answers);
    None
}

/// Asks if the latest version of a station lacks a row that an earlier one has, as a list of changes would.
fn check_complete(contest: &Contest, order: &VersionOrder, asker: &mut Asker) {
    let mut stations = BTreeMap::<String, BTreeMap<_, BTreeMap<_, _>>>::new();
    for (part, column) in versioned(contest) {
        let table = part.table;
        let (names, ways) = (table.joined(&part.station), table.joined(&sources::parts(table)));
        for row in &part.rows {
            let rank = order.version(table.cell(row, column)).map(|version| version.rank);
            let rows = stations.entry(names.cell(row).to_owned()).or_default().entry(rank).or_default();
            for (label, _) in part.vote.entries(row) {
                let label = part.name(label).unwrap_or(&part.vote.labels[label]);
                rows.insert((label, ways.cell(row).to_owned()), (table, row));
            }
        }
    }
    for mut versions in stations.into_values() {
        let Some((_, latest)) = versions.pop_last() else { continue };
        if let Some(((name, _), (table, row))) = versions.values().flatten().find(|(key, _)| !latest.contains_key(key))
        {
            let answers = [
                Answer::advice(msg!("hint-add-figure")),
                Answer::new([Argument::new("missing", "zero")], msg!("choice-missing-is-zero")),
            ];
            let text = msg!("ask-version-row-missing", name);
            return asker.ask(Check::FigureMissing, table.place(*row), text, answers);
        }
    }
}
