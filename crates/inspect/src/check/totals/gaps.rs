//! Warns of votes that may be missing from a table with a row for each choice, where the engine cannot see the gap.

use std::collections::BTreeSet;

use saylau_reading::column::Figure;
use saylau_reading::grid::Class;
use saylau_reading::words;
use saylau_tally::message::say;

use crate::ask::ledger::Ledger;
use crate::propose::totals::reading::TableReading;
use crate::words::choices::{has_capitals, is_full_name, is_protocol_line, role};
use crate::words::has_digit;
use crate::words::wording::sanitized;

/// Warns of the first candidate without a figure. The engine does so only if the same table has one for another place.
pub(super) fn check_empty(taken: &TableReading, ledger: &mut Ledger) {
    let (table, roles) = (taken.table, &taken.reading.roles);
    let (&[names], votes @ [_, ..]) = (&table.at(&roles.choices)[..], &table.at(&roles.votes)[..]) else { return };
    let counted: BTreeSet<&str> =
        taken.contests().flat_map(|contest| &contest.options).map(|(_, name, _)| name.as_str()).collect();
    let may_stand = |name: &str| {
        name.contains(char::is_uppercase)
            && has_capitals(name)
            && !name.ends_with(':')
            && !(words::is_signature(name) || words::account(name).is_some() || is_protocol_line(name))
            && role(name).is_none()
    };
    // A dash is how people write 0.
    let lacks_figure = |row: &usize| {
        let is_dash = |cell: &str| !cell.is_empty() && cell.chars().all(|sign| "-–—".contains(sign));
        votes.iter().any(|column| column.figure(*row) == Figure::Nothing && !is_dash(column.text(*row)))
    };
    let is_unseen = |name: &str| {
        if counted.contains(name) {
            votes.len() > 1 || taken.open.is_rearranged || table.title_column().is_some()
        } else {
            may_stand(name)
        }
    };
    let touches_candidate = |line: &u64| {
        let rows = [line.saturating_sub(1), line + 1].map(|line| table.lines.binary_search(&line));
        rows.into_iter().flatten().any(|row| counted.contains(names.name_of(row)))
    };
    let empty = (0..table.rows()).filter(lacks_figure).map(|row| (table.lines[row], names.name_of(row).to_owned()));
    let mut empty = empty.filter(|(line, name)| touches_candidate(line) && is_unseen(name));
    // A name alone in its row looks like a note.
    let among_notes = || {
        let notes = table.others.iter().filter(|(_, class)| *class == Class::Note).map(|(line, _)| *line);
        let is_in_table = |line: &u64| table.head_line.or(table.lines.first().copied()) < Some(table.place(*line).1);
        let rows = taken.open.rows(notes.filter(is_in_table).filter(touches_candidate));
        let mut labels = rows.into_iter().filter_map(|(line, row)| Some((line, row.cells.get(names.at)?.clone())));
        let titles = table.title_column().filter(|_| !table.head.is_empty());
        labels.find(|(_, name)| {
            is_full_name(name) && may_stand(name) && !has_digit(name) && (titles.is_none() || counted.contains(&**name))
        })
    };
    if let Some((line, name)) = empty.next().or_else(among_notes) {
        let (file, line) = table.place(line);
        let file = &taken.open.files[file];
        let place = format!("{}:{line}", file.sheet().unwrap_or(&file.name));
        ledger.remark(sanitized(&say!(
            "“{name}” has no figure in {place}, which counts as no votes; if that is right, write 0"
        )));
    }
}
