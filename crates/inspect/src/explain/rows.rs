//! The rows of a table of totals with what each was taken for, for a page that shows the reading in the table itself.

use std::collections::BTreeMap;

use saylau_draft::shown::{ShownRow, ShownRows};
use saylau_guess::propose::totals::TableReading;
use saylau_reading::grid::Class;

/// The first lines are shown up to this number of cells.
const MAX_CELLS: usize = 8000;

/// The most uncounted rows shown from below those lines.
const MAX_FURTHER: usize = 20;

fn taken_for(class: Class) -> &'static str {
    match class {
        Class::Data | Class::Account => "counted",
        Class::Total => "total",
        Class::Header | Class::Note | Class::Signature => "note",
        Class::SetAside(_) => "unread",
        Class::Copy | Class::OtherCount | Class::Shares => "left-out",
    }
}

pub(crate) fn shown_rows(taken: &TableReading) -> ShownRows {
    let TableReading { open, table, .. } = *taken;
    let last = table.head_line.unwrap_or(0) + (MAX_CELLS / table.columns.len().max(1)).max(5) as u64;
    let classes: BTreeMap<u64, Class> = taken.reading.classes.iter().chain(&table.others).copied().collect();
    // The table has lost the rows and columns that options leave out, so the file's own cells come first.
    let is_as_written = !(table.turned || open.is_rearranged || open.is_unwrapped);
    let written = if is_as_written { open.rows(1..=last) } else { BTreeMap::new() };
    let further = classes.range(last + 1..).rev().filter_map(|(line, _)| table.lines.binary_search(line).ok());
    let read = (0..table.lines.partition_point(|line| *line <= last)).chain(further.take(MAX_FURTHER));
    let mut rows: Vec<(u64, Option<usize>)> = read.map(|row| (table.lines[row], Some(row))).collect();
    let more = table.rows().saturating_sub(rows.len());
    let is_lost = |line: &&u64| {
        table.lines.binary_search(line).is_err()
            && Some(**line) > table.head_line
            && classes.get(line) != Some(&Class::Header)
            && written[line].cells.iter().any(|cell| !cell.trim().is_empty())
    };
    rows.extend(written.keys().filter(is_lost).map(|line| (*line, None)));
    rows.sort_unstable();
    let shown = |(line, row): (u64, Option<usize>)| {
        let read = |at: usize| row.map_or("", |row| table.columns[at].text(row));
        let cell =
            |at| written.get(&line).and_then(|row| row.cells.get(at)).map_or(read(at), |cell: &String| cell.trim());
        let station: Vec<&str> = taken.station.iter().map(|at| read(*at)).filter(|cell| !cell.is_empty()).collect();
        let (file, in_file) = table.place(line);
        ShownRow {
            file: table.files[file].name.clone(),
            line: in_file,
            taken_for: classes.get(&line).copied().or(row.map(|_| Class::Data)).map_or("left-out", taken_for),
            station: station.join("/"),
            cells: (0..table.columns.len()).map(|at| cell(at).to_owned()).collect(),
        }
    };
    let sheet = open.files[0].worksheet().map(str::to_owned);
    ShownRows { sheet, is_turned: table.turned, rows: rows.into_iter().map(shown).collect(), more }
}
