//! Writes what a source must know of the rows of its files: which are no data, which of several protocols counts, how numbers are
//! written.

use std::collections::BTreeSet;

use super::{Writer, column_name, reported, text};
use crate::draft::Cells;
use crate::{ColumnType, Inspected, Role, Written};
use saylau_columns::words;
use saylau_tally::message::say;

impl Writer {
    /// Rows of totals and notes, which would be stations that there are not.
    pub(super) fn rows_passed_over(&mut self, group: &Inspected) {
        let mut cells = Cells::new();
        let mut take = |column: usize, cell: &str| {
            cells.entry(column).or_default().insert(cell.to_owned());
        };
        let totals = group.total_cells.iter().map(|(column, cell)| (*column, cell));
        let notes = group.below.first.iter().filter(|row| (1..=group.columns.len()).contains(&row.column));
        // A cell that stands in the data too would take those rows with it.
        let is_data =
            |column: usize, cell: &String| group.columns[column - 1].values.iter().any(|(value, _)| value == cell);
        for (column, cell) in
            totals.chain(notes.map(|row| (row.column, &row.cell))).filter(|(column, cell)| !is_data(*column, cell))
        {
            take(column, cell);
        }
        if let Some((column, without)) = reported::not_reported(group) {
            for cell in &without {
                take(column, cell);
            }
        }
        let named = group.columns.iter().find(|column| !column.name.is_empty());
        if let Some(column) = named.filter(|_| group.headers_again.count > 0) {
            take(column.position, &column.name);
        }
        self.skip(&cells, &|column| column_name(group, column));
    }

    /// The rules that pass over the rows with these cells, if there are any.
    pub(super) fn skip(&mut self, cells: &Cells, name: &dyn Fn(usize) -> String) {
        if cells.is_empty() {
            return;
        }
        self.passed_over("skip = [", cells);
        for (column, cells) in cells {
            let column = name(*column);
            if cells.contains("") {
                self.line(&format!("    {{ column = {column}, empty = true }},"));
            }
            let cells: Vec<String> = cells.iter().filter(|cell| !cell.is_empty()).map(|cell| text(cell)).collect();
            match cells.as_slice() {
                [] => {}
                [only] => self.line(&format!("    {{ column = {column}, equals = {only} }},")),
                several => self.line(&format!("    {{ column = {column}, equals = [{}] }},", several.join(", "))),
            }
        }
        self.line("]");
    }

    /// A line by which the rows with these cells are not counted.
    pub(super) fn passed_over(&mut self, line: &str, cells: &Cells) {
        let cells: Vec<String> =
            cells.values().flatten().filter(|cell| !cell.is_empty()).map(|cell| text(cell)).collect();
        self.check_about(line, say!("not counted, as they are totals, notes or headers"), cells.join(", "));
    }

    /// Which of several protocols of a station is counted.
    pub(super) fn versions(&mut self, group: &Inspected) {
        let Some(&position) = group.roles.of(Role::Version).first() else { return };
        let column = &group.columns[position - 1];
        let (order, known) = if column.kind == ColumnType::Dates {
            (text("date"), true)
        } else {
            let mut versions: Vec<&str> = column.values.iter().map(|(value, _)| value.as_str()).collect();
            // What says nothing comes between the provisional and the final one.
            let stage = words::hints_at_finality;
            versions.sort_by_key(|version| {
                (stage(version).map_or(3, |stage| 2 * stage), column.examples.iter().position(|one| one == version))
            });
            let known = versions.iter().any(|version| stage(version).is_some());
            (format!("[{}]", versions.iter().map(|version| text(version)).collect::<Vec<_>>().join(", ")), known)
        };
        // Which of two protocols came later is guessed by nobody: where no word says it, the table waits for a person.
        let mark = if known { "" } else { "# " };
        self.check(
            &format!("{mark}[source.versions]"),
            say!("stations have several protocols, told apart by this column; the latest is counted"),
        );
        self.line(&format!("{mark}column = {}", column_name(group, position)));
        let from = if column.kind == ColumnType::Dates { "" } else { "  # from the earliest to the latest" };
        self.line(&format!("{mark}order = {order}{from}"));
        self.line(&format!("{mark}choose = \"latest\""));
    }

    /// How numbers are written, where not with digits alone.
    pub(super) fn numbers(&mut self, group: &Inspected) {
        let numbers = group.columns.iter().filter(|column| column.kind == ColumnType::Numbers);
        let written: BTreeSet<Written> = numbers.flat_map(|column| column.written.keys().copied()).collect();
        let (mut thousands, mut decimal) = (None, None);
        for one in &written {
            match one {
                Written::Grouped(mark) if mark.is_whitespace() => thousands = Some(' '),
                Written::Grouped(mark) => thousands = thousands.or(Some(*mark)),
                Written::ZeroFraction(mark) => decimal = decimal.or(Some(*mark)),
                _ => {}
            }
        }
        let marks = [("thousands", thousands), ("decimal", decimal)];
        let marks =
            marks.iter().filter_map(|(key, mark)| Some(format!("{key} = {}", text(&mark.as_ref()?.to_string()))));
        let marks: Vec<String> = marks.collect();
        if !marks.is_empty() {
            let fraction = decimal.map(|mark| format!("{mark}0")).unwrap_or_default();
            let example = format!("1{}234{fraction}", String::from_iter(thousands));
            self.check(&format!("numbers = {{ {} }}", marks.join(", ")), say!("{example} is read as 1234"));
        }
        if written.contains(&Written::FormulaText) {
            self.check("cells = \"formula-text\"", say!("cells hold texts as formulas, such as =\"017\""));
        }
    }
}
