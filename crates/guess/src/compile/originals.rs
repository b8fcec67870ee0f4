//! Describes the original files of tables whose figures are counted from a copy.

use saylau_draft::election::originals::Originals;
use saylau_draft::source::File;
use saylau_reading::column::{Column, Figure};
use saylau_reading::grid::{Aside, Class};
use saylau_reading::{Reading, Table};
use saylau_tally::finding::{Code, Finding, Place, SetAside, Severity, Source};
use saylau_tally::mapping::{self, Mapping, Meaning};
use saylau_tally::outcome::Value;

use crate::propose::totals::TableReading;

pub(crate) fn from_tables(results: &[TableReading]) -> Originals {
    let mut all = Originals::default();
    for (taken, number) in results.iter().zip(0..) {
        let (set_aside, findings) = set_aside(taken);
        all.sources.extend(sources(taken, number));
        all.mappings.push(mapping(taken.table, &taken.reading));
        all.set_aside.extend(set_aside);
        all.findings.extend(findings);
    }
    all
}

/// The column mapping of a reading: which columns hold the station, contest, option and votes.
fn mapping(table: &Table, Reading { roles, facts, .. }: &Reading) -> Mapping {
    let named = facts.ballots || !roles.votes.is_empty();
    let layout = if named { mapping::Layout::Long } else { mapping::Layout::Wide };
    let column = |at: &usize| mapping::Column {
        position: u64::try_from(at + 1).ok(),
        header: table.columns.get(*at).map(|column| column.name.clone()).filter(|name| !name.is_empty()),
        ..mapping::Column::default()
    };
    let meanings = [
        (Meaning::Station, &roles.places[..]),
        (Meaning::Contest, &roles.contests[..]),
        (Meaning::Option, if named { &roles.choices[..] } else { &[] }),
        (Meaning::Votes, &roles.votes[..]),
    ];
    let filled = meanings.into_iter().filter(|(_, columns)| !columns.is_empty());
    let columns = filled.map(|(meaning, columns)| (meaning, columns.iter().map(column).collect())).collect();
    Mapping { columns, ..Mapping::new(layout) }
}

/// A record for each file of a table, with its digest and row counts. `mapping` is the index of the table's mapping.
fn sources(TableReading { open, table, reading, .. }: &TableReading, mapping: u64) -> Vec<Source> {
    let files = &open.files;
    let of = |classes: &[(u64, Class)], wanted: fn(&Class) -> bool| {
        let mut counted = vec![0_u64; files.len()];
        classes.iter().filter(|(_, class)| wanted(class)).for_each(|(line, _)| counted[table.place(*line).0] += 1);
        counted
    };
    let is_aside = |class: &Class| matches!(class, Class::SetAside(_));
    let before = |at: usize| {
        table.files.get(at).map_or(table.rows(), |file| table.lines.partition_point(|line| *line <= file.before))
    };
    let data: Vec<u64> = (0..files.len()).map(|at| (before(at + 1) - before(at)) as u64).collect();
    let passed_over = of(&reading.classes, |class| matches!(class, Class::Total | Class::Copy));
    let (aside, other) = (of(&reading.classes, is_aside), of(&table.others, is_aside));
    let source = |(at, file): (usize, &File)| {
        let (rows, set_aside) = (data[at] + other[at] - passed_over[at], aside[at] + other[at]);
        Source {
            path: file.path.display().to_string(),
            sha256: file.digest.as_ref().map(|digest| digest.sha256.clone()).unwrap_or_default(),
            bytes: file.digest.as_ref().map_or(0, |digest| digest.length),
            rows_read: rows,
            rows_counted: rows - set_aside,
            rows_set_aside: set_aside,
            rows_skipped: passed_over[at],
            read_as: file.read_as.clone(),
            mappings: vec![mapping],
        }
    };
    files.iter().enumerate().map(source).collect()
}

/// The rows of a table that could not be counted, as written in their file, and the findings about its rows.
fn set_aside(taken: &TableReading) -> (Vec<SetAside>, Vec<Finding>) {
    let (TableReading { open, table, reading, .. }, aside) = (taken, &taken.set_aside());
    let (files, mut rows) = (&open.files, open.rows(aside.iter().map(|(line, _)| *line)));
    let place = |line: u64| {
        let (file, line) = table.place(line);
        Place { file: files[file].name.clone(), line, column: None }
    };
    let places = &reading.facts.places;
    let (mut set_aside, mut findings) = (Vec::new(), Vec::new());
    for (line, class) in aside {
        let (code, column) = match class {
            Class::SetAside(Aside::NoNumber(column)) => (Code::VotesNotANumber, Some(*column)),
            Class::SetAside(Aside::Number(column)) => (Code::ChoiceUnknown, Some(*column)),
            Class::SetAside(Aside::Again) => (Code::StationRepeated, None),
            _ => (Code::RowLength, None),
        };
        let row = rows.entry(*line).or_default().text.clone();
        let mut finding = Finding::new(code, Severity::Blocking).at(place(*line));
        if let Some(column) = column.and_then(|column| table.columns.get(column)) {
            // With candidates side by side, one line of the file gives several rows.
            let of_line =
                table.lines.partition_point(|other| other < line)..table.lines.partition_point(|other| other <= line);
            let at = of_line.min_by_key(|row| column.figure(*row) != Figure::Odd);
            let called = if code == Code::ChoiceUnknown { "choice" } else { "cell" };
            finding = finding.with(called, Value::Text(at.map_or("", |row| column.text(row)).to_owned()));
        } else if let (Class::SetAside(Aside::Again), Some(station)) = (class, places.station()) {
            let column = places.columns[station];
            let row = table.lines.binary_search(line).unwrap_or(0);
            let same = |other: &usize| column.name_code(*other) == column.name_code(row);
            let first = place(table.lines[(0..row).find(same).unwrap_or(row)]);
            finding = finding
                .with("station", Value::Text(column.text(row).to_owned()))
                .with("first", Value::Text(format!("{}:{}", first.file, first.line)));
        } else {
            finding = finding.with("cells", 0).with("expected", u64::try_from(table.columns.len()).unwrap_or(0));
        }
        findings.push(finding);
        set_aside.push(SetAside { place: place(*line), code: code.to_string(), row });
    }
    for row in reading.unreported(table) {
        let named = if places.columns.is_empty() { &reading.roles.contests } else { &reading.roles.places };
        let station = named.iter().map(|at| table.columns[*at].text(row)).collect::<Vec<_>>().join(" ");
        let finding = Finding::new(Code::ProtocolWithoutFigures, Severity::Warning).at(place(table.lines[row]));
        findings.push(finding.with("station", Value::Text(station)));
    }
    if let Some((line, column)) = reading.missing.1.filter(|_| !taken.has_block_votes()) {
        let header = table.columns.get(column).map_or("", |column: &Column| &column.name);
        let finding = Finding::new(Code::CellEmpty, Severity::Warning).at(place(line));
        findings.push(finding.with("column", Value::Text(header.to_owned())));
    }
    findings.sort_by_key(|finding| finding.place.as_ref().map(|place| (place.file.clone(), place.line)));
    (set_aside, findings)
}
