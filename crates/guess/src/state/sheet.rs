//! Looks at the rows of a sheet before they become a table.

use std::collections::{BTreeMap, BTreeSet};

use saylau_draft::ask::Argument;
use saylau_draft::request::DraftChoices;
use saylau_draft::words::quoted_names;
use saylau_reading::grid::Class;
use saylau_reading::{Grid, Table};
use saylau_tally::message::say;

use super::motions::{minutes, side_by_side};
use super::rows::RowOptions;
use super::{derived, protocol};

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
    /// The cells of each row with figures above or below the table.
    pub frame: Vec<Vec<String>>,
    /// The lines of those below it.
    below: Vec<u64>,
    derived: Vec<derived::Line>,
}

impl Sheet {
    pub(super) fn has_derived(&self) -> bool {
        !self.derived.is_empty() || !self.frame.is_empty()
    }

    /// Takes the derived lines and the figures below the table out of the `grid`.
    pub(super) fn prepare(grid: &mut Grid, choices: &DraftChoices, said: RowOptions) -> Self {
        let mut sheet = Self { skipped: said.skipped_labels(grid), ..Self::default() };
        if !choices.decides() {
            return sheet;
        }
        if let table @ Some(_) = minutes::gather(grid, choices).or_else(|| side_by_side::gather(grid, choices)) {
            return Self { document: Some(Document::Minutes), table, ..sheet };
        }
        sheet.take_derived(grid, said);
        if let Some((table, at)) = protocol::gather(grid, choices) {
            let document = Some(Document::Protocol(at.map(|at| table.columns[at].name.clone())));
            return Self { document, table: Some(table), ..sheet };
        }
        let is_stated = |row: usize| {
            grid.line_and_cells(row).1.iter().any(|cell| cell.contains(char::is_alphabetic) && said.states(cell))
        };
        let below = Some(grid.figures_below()).filter(|rows| !rows.clone().any(is_stated)).unwrap_or_default();
        for row in grid.figures_above().chain(below.clone()) {
            let (line, cells) = grid.line_and_cells(row);
            sheet.below.extend(below.contains(&row).then_some(line));
            sheet.frame.push(cells.into_iter().map(str::to_owned).collect());
        }
        if !below.is_empty() {
            sheet.below.iter().for_each(|line| grid.clear(*line));
            // Only now may a sum be the last row.
            sheet.take_derived(grid, said);
        }
        sheet
    }

    fn taken_out(&self) -> impl Iterator<Item = (u64, Class)> {
        let derived = self.derived.iter().map(|line| (line.number, line.class));
        derived.chain(self.below.iter().map(|line| (*line, Class::Note)))
    }

    fn take_derived(&mut self, grid: &mut Grid, said: RowOptions) {
        for line in derived::lines(grid, said) {
            grid.clear(line.number);
            self.derived.push(line);
        }
    }
}

/// Tells a `table` the lines that were taken out of its `sheets`. Returns whether the engine would count one, as it does
/// between the rows.
pub(super) fn note_taken_out(sheets: &BTreeMap<String, Sheet>, table: &mut Table) -> bool {
    let own = table
        .files
        .iter()
        .flat_map(|file| sheets[&file.name].taken_out().map(|(line, class)| (file.before + line, class)));
    let own: Vec<_> = own.collect();
    if own.is_empty() {
        // The engine would take a row above a turned table for a choice.
        return table.turned && table.files.iter().any(|file| !sheets[&file.name].frame.is_empty());
    }
    let derived = table.files.iter().flat_map(|file| &sheets[&file.name].derived);
    let labels: BTreeSet<&str> = derived.filter(|line| line.class == Class::Note).map(|line| &*line.label).collect();
    if !labels.is_empty() {
        table
            .notes
            .push(say!("these lines add nothing to the other figures, and are not counted: {}", quoted_names(labels)));
    }
    if !table.turned {
        table.others.extend(&own);
        table.others.sort_by_key(|(line, _)| *line);
    }
    let is_between = |line: &u64| {
        let (above, below) = table.lines.split_at(table.lines.partition_point(|row| row < line));
        above.last().zip(below.first()).is_some_and(|(one, other)| table.place(*one).0 == table.place(*other).0)
    };
    table.turned || own.iter().any(|(line, _)| is_between(line))
}
