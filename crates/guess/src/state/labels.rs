//! Writes out the labels that a typist gives once for several rows. Without its label, a row would be a vote or a place
//! of its own.

use std::collections::BTreeSet;

use saylau_draft::request::DraftChoices;
use saylau_draft::source::File;
use saylau_draft::words::votes::{heads_motions, heads_units, may_name_vote};
use saylau_draft::words::{are_distinct, has, is_ditto, sanitized};
use saylau_reading::Table;
use saylau_reading::column::{Column, Kind};
use saylau_reading::grid::Class;
use saylau_reading::words::{Header, Word};
use saylau_statement::{Role, says_total};
use saylau_tally::message::say;

use super::cells::column;
use super::columns;
use super::rows::RowOptions;

/// Returns whether a cell has changed. A mark stays if the user has `said` what it is.
pub(super) fn write_out(table: &mut Table, files: &[File], said: RowOptions, choices: &DraftChoices) -> bool {
    if table.turned || table.rows() == 0 || files.iter().any(|file| file.digest.is_none()) {
        return false;
    }
    let titles = columns::columns(&columns::resolve(table, choices).unwrap_or_default(), Role::Contest);
    let mut has_changed = false;
    for at in 0..table.columns.len() {
        let own = &table.columns[at];
        let whole = without_dittos(table, own, said)
            .or_else(|| from_headings(table, own, files))
            .or_else(|| without_gaps(table, own, titles.contains(&at)));
        if let Some(whole) = whole {
            table
                .notes
                .push(sanitized(&say!("under “{}”, a row without a label of its own has the one above", whole.name)));
            (table.columns[at], has_changed) = (whole, true);
        }
    }
    has_changed
}

fn names_contests(column: &Column) -> bool {
    column.header == Some(Header::Contest) || heads_motions(&column.name)
}

fn names_places(column: &Column) -> bool {
    column.header == Some(Header::Place)
}

/// The column with the label from above in each row that `lacks` one. `None` if a file begins with such a row.
fn filled(table: &Table, own: &Column, lacks: impl Fn(usize) -> bool) -> Option<Column> {
    let file = |row: usize| table.place(table.lines[row]).0;
    let mut cells = Vec::new();
    for row in 0..table.rows() {
        cells.push(if lacks(row) { *cells.last().filter(|_| file(row - 1) == file(row))? } else { own.text(row) });
    }
    Some(column(own.at, &own.name, cells.into_iter()))
}

fn without_dittos(table: &Table, own: &Column, said: RowOptions) -> Option<Column> {
    let is_label = names_contests(own) || matches!(own.header, Some(Header::Place | Header::Choice | Header::Party));
    let repeats: Vec<bool> =
        is_label.then(|| own.texts.iter().map(|text| is_ditto(text) && !said.mentions(text)).collect())?;
    repeats.contains(&true).then(|| filled(table, own, |row| repeats[own.cells[row] as usize]))?
}

/// The contests of a table in which some are named in a row of their own, above their candidates. Any other heading may
/// be that of a part.
fn from_headings(table: &Table, own: &Column, files: &[File]) -> Option<Column> {
    let ([file], None) = (files, table.title_column()) else { return None };
    let head =
        table.head_line.filter(|_| names_contests(own) && (own.filled < table.rows() || own.is_filled_down()))?;
    let is_within = |line: &u64| head < *line && Some(line) < table.lines.last();
    let notes = table.others.iter().filter(|(line, class)| *class == Class::Note && is_within(line));
    let notes = Some(notes.map(|(line, _)| *line).collect::<BTreeSet<_>>()).filter(|notes| !notes.is_empty())?;
    let notes = file.rows(&notes);
    // Where other contests stand beside their candidates, a row of its own is more likely a note.
    let names_vote = |text: &&str| match own.filled {
        0 => may_name_vote(text) && !has(text, "continued") && !has(text, "way"),
        _ => Word::Office.is(text),
    };
    let (mut cells, mut above, mut has_heading) = (Vec::new(), head, false);
    for (row, &line) in table.lines.iter().enumerate() {
        let is_copied = own.is_filled_down() && row > 0 && own.cells[row] == own.cells[row - 1];
        cells.push(match notes.range(above..line).next_back() {
            _ if own.cells[row] > 0 && !is_copied => own.text(row),
            Some((_, heading)) => {
                has_heading = true;
                heading.cells.get(own.at).map(String::as_str).filter(names_vote)?
            }
            None => *cells.last()?,
        });
        above = line;
    }
    Some(column(own.at, &own.name, cells.into_iter())).filter(|whole| has_heading && whole.distinct > 1)
}

/// The labels that stand only beside the first of their candidates, or of the places that vote on a motion.
fn without_gaps(table: &Table, own: &Column, is_contest: bool) -> Option<Column> {
    if own.filled == table.rows() || !(is_contest || names_contests(own) || (names_places(own) && own.distinct > 1)) {
        return None;
    }
    let names = [Header::Choice, Header::Party].into_iter().find_map(|header| {
        table.columns.iter().find(|column| column.header == Some(header) && column.kind == Kind::Text)
    });
    let places = || {
        table
            .columns
            .iter()
            .find(|column| (names_places(column) || heads_units(&column.name)) && heads_motions(&own.name))
    };
    let names = names.or_else(places)?;
    let totals: Vec<bool> = names.texts.iter().map(|text| says_total(text)).collect();
    let is_named = |row: usize| names.name_code(row) > 0 && !totals[names.cells[row] as usize];
    let rows: Vec<usize> = (0..table.rows()).filter(|row| is_named(*row)).collect();
    let is_list = |run: &[usize]| {
        let is_once = || are_distinct(run.iter().map(|row| names.name_code(*row)));
        // A note between the candidates may head another contest.
        let is_within =
            |(line, _): &(u64, Class)| (table.lines[run[0]]..table.lines[run[run.len() - 1]]).contains(line);
        run.len() > 1
            && (names_places(own) || !table.others.iter().any(is_within))
            && ((own.filled == 1 && table.columns.iter().any(names_places)) || is_once())
    };
    let are_lists = !rows.is_empty() && rows.chunk_by(|_, next| own.cells[*next] == 0).all(is_list);
    are_lists.then(|| filled(table, own, |row| own.cells[row] == 0 && is_named(row)))?
}
