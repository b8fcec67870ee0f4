//! Makes a table of motions that each have a column. One motion in several places looks the same, so either the headers
//! number the motions, or the user says `--column contest=header`.

use std::collections::BTreeSet;

use saylau_draft::request::columns::HEADER;
use saylau_draft::request::{ColumnOption, DraftChoices};
use saylau_draft::words::figures::{is_figure, is_nil};
use saylau_draft::words::tallies::{is_spoken_of, outcome};
use saylau_draft::words::votes::{heads_motions, number_of};
use saylau_draft::words::{answer, has_digit, repeated, whole_number};
use saylau_reading::grid::Class;
use saylau_reading::{Grid, Table};
use saylau_statement::{Role, Statement, says_total};

use super::Motions;
use crate::state::MAX_ROWS;
use crate::state::cells::column;

/// The table with a row for each such motion; `None` for any other sheet, and if figures would be left out.
pub(crate) fn gather(grid: &Grid, choices: &DraftChoices) -> Option<Table> {
    let is_told = choices.told().any(|told| told.names_headers());
    // `--strict` asks to confirm the first column of the copy.
    let agrees = |told: ColumnOption| told.names_files() || (told.role, told.columns) == (Role::Contest, "1");
    let is_open = choices.may_have_minutes() && choices.reading.is_none() && choices.told().all(agrees);
    if !(choices.answers() && (is_told || is_open)) || grid.lines().len() > MAX_ROWS {
        return None;
    }
    let rows: Vec<_> = grid.lines().filter(|(_, cells)| cells.iter().any(|cell| !cell.is_empty())).collect();
    let label_of_yes =
        |cells: &[&str]| cells.windows(2).position(|pair| is_count(pair[1]) && answer(pair[0]) == Some(true));
    let (yes, labels) = rows.iter().enumerate().find_map(|(at, (_, cells))| Some((at, label_of_yes(cells)?)))?;
    let is_of_table = |(_, cells): &&(u64, Vec<&str>)| {
        !cells[labels].is_empty()
            && !heads_motions(cells[labels])
            && cells[labels + 1..].iter().any(|cell| is_count(cell) || outcome(cell).is_some())
    };
    let start = yes - rows[..yes].iter().rev().take_while(is_of_table).count();
    let (body, below) = rows[start..].split_at(rows[start..].iter().take_while(is_of_table).count());
    let ((_, header), above) = rows[..start].split_last()?;
    // The members may be counted above the table, and its rows may be numbered or labelled.
    let has_more = |rows: &[(u64, Vec<&str>)], allowed: usize| {
        rows.iter().any(|(_, cells)| {
            cells.iter().filter(|cell| is_figure(cell)).count() > allowed
                || cells.iter().any(|cell| has_digit(cell) && is_spoken_of(cell))
        })
    };
    let is_bare = body.iter().zip(1..).all(|((_, cells), number)| {
        cells[..labels].iter().all(|cell| !has_digit(cell) || whole_number(cell) == Some(number))
    });
    if has_more(above, 1) || has_more(below, 0) || !is_bare {
        return None;
    }

    let motions: Vec<usize> = (labels + 1..header.len())
        .filter(|at| !header[*at].is_empty() || body.iter().any(|(_, cells)| !cells[*at].is_empty()))
        .collect();
    let title = |at: &usize| match header[*at] {
        number if is_figure(number) => Some(format!("{} {number}", header[labels])),
        text => (text.contains(char::is_alphabetic) && !says_total(text)).then(|| text.to_owned()),
    };
    let titles: Vec<String> = motions.iter().map(title).collect::<Option<_>>()?;
    let numbers: BTreeSet<u64> = titles.iter().filter_map(|title| number_of(title, "question")).collect();
    let titles = || titles.iter().map(String::as_str);
    let is_meant = if is_told {
        !header.iter().any(|cell| cell.eq_ignore_ascii_case(HEADER))
    } else {
        numbers.len() == motions.len()
    };
    // An objection to a figure of the copy could not name its line.
    let is_legible = |cells: &[&str]| {
        motions
            .iter()
            .all(|at| whole_number(cells[*at]).is_some() || is_nil(cells[*at]) || outcome(cells[*at]).is_some())
    };
    if !is_meant
        || !body.iter().all(|(_, cells)| is_legible(cells))
        || motions.len() < 2
        || !repeated(titles()).is_empty()
    {
        return None;
    }
    let lines =
        body.iter().zip(1..).map(|((_, cells), at)| column(at, cells[labels], motions.iter().map(|at| cells[*at])));
    let mut table = Table {
        columns: [column(0, "motion", titles())].into_iter().chain(lines).collect(),
        lines: vec![rows[yes].0; motions.len()],
        others: above.iter().chain(below).map(|(line, _)| (*line, Class::Note)).collect(),
        ..Table::default()
    };
    Motions::find(&mut table, &Statement::default())?;
    if is_told {
        table.columns[0] = column(0, HEADER, titles());
    }
    Some(table)
}

fn is_count(cell: &str) -> bool {
    is_figure(cell) || is_nil(cell)
}
