//! Looks at the rows of a sheet before they become a table.

use std::collections::{BTreeMap, BTreeSet};

use saylau_reading::grid::Class;
use saylau_reading::{Grid, Table};
use saylau_tally::message::say;

use super::motions::{minutes, side_by_side};
use super::rows::RowOptions;
use super::{derived, protocol};
use crate::ask::Argument;
use crate::request::choices::DraftChoices;
use crate::words::wording::quoted_names;

/// A sheet that is not laid out as a table.
#[derive(Clone)]
pub(super) enum Document {
    /// With the headers of its labels and its figures.
    Protocol([String; 2]),
    Minutes,
}

#[derive(Default)]
pub(super) struct Sheet {
    /// The labels of the rows that `--skip` names, each with its option.
    pub skipped: Vec<(String, Argument)>,
    pub document: Option<Document>,
    /// The table that was gathered from that document.
    pub table: Option<Table>,
    derived: Vec<derived::Line>,
}

impl Sheet {
    pub(super) fn has_derived(&self) -> bool {
        !self.derived.is_empty()
    }

    /// Takes the derived lines out of the `grid`.
    pub(super) fn prepare(grid: &mut Grid, choices: &DraftChoices, said: RowOptions) -> Self {
        let sheet = Self { skipped: said.skipped_labels(grid), ..Self::default() };
        if !choices.decides() {
            return sheet;
        }
        if let table @ Some(_) = minutes::gather(grid, choices).or_else(|| side_by_side::gather(grid, choices)) {
            return Self { document: Some(Document::Minutes), table, ..sheet };
        }
        let derived = derived::lines(grid, said);
        for line in &derived {
            grid.clear(line.number);
        }
        let named =
            |(table, at): (Table, [usize; 2])| (Document::Protocol(at.map(|at| table.columns[at].name.clone())), table);
        let (document, table) = protocol::gather(grid, choices).map(named).unzip();
        Self { document, table, derived, ..sheet }
    }
}

/// Tells a `table` the derived lines of its `sheets`. Returns whether one stands between its rows, where the engine would
/// count it.
pub(super) fn note_derived(sheets: &BTreeMap<String, Sheet>, table: &mut Table) -> bool {
    let own = table
        .files
        .iter()
        .flat_map(|file| sheets[&file.name].derived.iter().map(|line| (file.before + line.number, line)));
    let own: Vec<_> = own.collect();
    if own.is_empty() {
        return false;
    }
    let labels: BTreeSet<&str> =
        own.iter().filter(|(_, line)| line.class == Class::Note).map(|(_, line)| &*line.label).collect();
    if !labels.is_empty() {
        table
            .notes
            .push(say!("these lines add nothing to the other figures, and are not counted: {}", quoted_names(labels)));
    }
    if !table.turned {
        table.others.extend(own.iter().map(|(number, line)| (*number, line.class)));
        table.others.sort_by_key(|(line, _)| *line);
    }
    let is_between = |line: &u64| {
        let (above, below) = table.lines.split_at(table.lines.partition_point(|row| row < line));
        above.last().zip(below.first()).is_some_and(|(one, other)| table.place(*one).0 == table.place(*other).0)
    };
    table.turned || own.iter().any(|(line, _)| is_between(line))
}
