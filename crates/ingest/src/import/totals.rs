//! Reads a table of totals: which rows are totals and notes, and which columns are the candidates.

use std::collections::BTreeSet;

use saylau_i18n::message::msg;
use saylau_sources::error::Error;
use saylau_sources::folder::Bytes;
use saylau_sources::opening::read_whole;
use saylau_sources::records::normalise_line_ends;
use saylau_sources::reshaped;
use saylau_tally::count::Account;

use super::shape::unknown_figures;
use super::{Answer, Role, column_questions};
use crate::dictionary::cells::{is_nothing, is_numeric, number_format};
use crate::dictionary::words;
use crate::questions::asker::Confirm;
use crate::questions::{Asker, Check};
use crate::table::evidence::{PlaceSum, is_mostly_distinct, place_sums};
use crate::table::figures::{figures, is_descriptive, stated_total, sums};
use crate::table::head::{Head, TrimmedRow};
use crate::table::{RowKind, Shape, Table};

/// Transposes the table. `stations` are the columns that each hold a station's votes.
pub(crate) fn turned(table: &Table, stations: &[usize]) -> Result<Table, Error> {
    let head = &table.head;
    let mut content = read_whole(&head.name, head.stream()?.text, &head.opening)?;
    normalise_line_ends(&mut content);
    let bytes = Bytes { path: head.name.clone(), content, ..Bytes::default() };
    let text = reshaped::turned(&bytes, head.opening.delimiter)?.bytes.content;
    let choice = table.column(Role::Choice).or(table.column(Role::Party)).unwrap_or(0) as u64 + 1;
    let mut head = Head { text, is_whole: true, ..head.clone() };
    head.opening.delimiter = b',';
    head.set_header(Some(&(choice..=choice)));
    let mut turned = Table::new(head)?;
    turned.head.opening.delimiter = table.head.opening.delimiter;
    turned.head.titles.clone_from(&table.head.titles);
    (turned.is_turned, turned.is_runoff, turned.is_one_of_sheets) = (true, table.is_runoff, table.is_one_of_sheets);
    turned.stored_name.clone_from(&table.stored_name);
    turned.name_rows();

    let station = (table.head.titles.len() + table.head.header.len()).saturating_sub(1);
    turned.roles[..station].fill(Some(Role::None));
    turned.roles[station] = Some(Role::Station);
    // Signatures below the table become columns.
    let is_signature = |column: &usize| {
        !turned.has_numbers(*column)
            && (turned.headers[*column].contains("___") || words::has(&turned.headers[*column], "signer"))
    };
    for column in turned.open_where(is_signature) {
        turned.roles[column] = Some(Role::None);
    }
    let is_kept = |cell: &str| stations.iter().any(|column| table.headers[*column] == cell) || words::is(cell, "total");
    turned.exclude(station, RowKind::Note, |cell| !is_kept(cell));
    Ok(turned)
}

/// Marks the notes below the figures and the rows of totals, and finds how the figures are written.
pub(crate) fn sort_rows(table: &mut Table, asker: &mut Asker) {
    let figures: Vec<usize> = table.columns_where(Role::is_figure).into_iter().chain(unknown_figures(table)).collect();
    mark_notes(table, &figures);
    mark_numbering(table, asker);
    // A row is empty if it only has cells in columns that are not read.
    if let Some(choice) = table.column(Role::Choice).filter(|choice| table.has_empty(*choice)) {
        let read = table.columns_where(|role| role != Role::None);
        let is_empty =
            |row: usize| read.iter().all(|column| *column >= table.width() || table.cell(row, *column).is_empty());
        if table.counted.iter().filter(|row| table.cell(*row, choice).is_empty()).all(is_empty) {
            table.exclude(choice, RowKind::Note, str::is_empty);
        }
    }
    let first_open = table.open_columns().first().copied();
    let is_label = |column: &usize| match table.roles[*column] {
        Some(role) => role.is_place() || matches!(role, Role::Choice | Role::Party | Role::Contest),
        None => Some(*column) == first_open && !figures.contains(column),
    };
    for column in (0..table.width()).filter(is_label).collect::<Vec<_>>() {
        // `Total votes cast` is a line of the protocol, and a party may be called `Total Change`.
        let is_choice = matches!(table.roles[column], Some(Role::Choice | Role::Party));
        let is_line =
            |cell: &str| matches!(words::header_role(cell), Some(Role::Account(_))) && !words::is(cell, "total");

        let is_total = |cell: &str| {
            cell.contains(char::is_alphabetic)
                && words::says_total(cell)
                && !(is_choice && is_line(cell))
                && !asker.is_confirmed_name(cell)
        };
        table.exclude(column, RowKind::Total, is_total);
    }
    let values = figures.iter().flat_map(|column| table.rows.columns[*column].values.iter());
    table.numbers = number_format(values.map(String::as_str).filter(|cell| is_numeric(cell)));
    mark_headings(table, &figures);
    mark_exact_total(table, &figures, asker);
    fill_merged_places(table);
}

/// Marks a label such as `Votes for each candidate:` as a note, if it has no figure.
fn mark_headings(table: &mut Table, figures: &[usize]) {
    let Some(choice) = table.column(Role::Choice) else { return };
    let is_heading = |cell: &str| cell.ends_with(':') && words::has(cell, "votes") && !words::has(cell, "invalid");
    if table.filled(choice).iter().any(|value| is_heading(&value.text)) {
        let has_figure = |row: usize| figures.iter().any(|column| !table.cell(row, *column).is_empty());
        if !table.counted.iter().any(|row| is_heading(table.cell(row, choice)) && has_figure(row)) {
            table.exclude(choice, RowKind::Note, is_heading);
        }
    }
}

/// Marks the first or last place as a total if it is the exact sum of all others, whatever it is called.
fn mark_exact_total(table: &mut Table, figures: &[usize], asker: &Asker) {
    let label = table
        .columns_where(Role::is_place)
        .into_iter()
        .chain(table.open_columns())
        .find(|column| *column < table.width() && !figures.contains(column) && is_mostly_distinct(table, *column));
    let (Some(label), Some(Shape::Wide), 3.., 3..) = (label, table.shape, figures.len(), table.counted.len()) else {
        return;
    };
    let ends = [table.counted.nth(0), table.counted.nth(table.counted.len() - 1)];
    let is_named = |row: &usize| {
        let cell = table.cell(*row, label);
        !cell.is_empty() && !cell.contains(char::is_numeric) && !asker.is_confirmed(&format!("station-is-total={cell}"))
    };
    if !ends.iter().any(is_named) {
        return;
    }
    let sums = place_sums(table, &table.rows.columns[label], figures);
    let all = sums.iter().fold(0_u64, |all, sum| all.wrapping_add(sum.digest));
    let is_total = |sum: &&PlaceSum| {
        ends.contains(&sum.row) && is_named(&sum.row) && !sum.is_round && sum.digest.wrapping_mul(2) == all
    };
    if let Some(total) = sums.iter().find(is_total) {
        let name = table.cell(total.row, label).to_owned();
        table.exclude(label, RowKind::Total, |cell| cell == name);
    }
}

/// Repeats a place that is written once for its rows, as merged cells are saved.
fn fill_merged_places(table: &mut Table) {
    let is_merged = |role: Role| role.is_place() && (role != Role::Station || table.shape == Some(Shape::Long));
    for column in
        table.columns_where(is_merged).into_iter().filter(|column| *column < table.width()).collect::<Vec<_>>()
    {
        if !table.has_empty(column) || table.is_turned || table.filled(column).iter().any(|value| value.rows > 1) {
            continue;
        }
        let has_label = |row: usize| {
            table
                .columns_where(|role| matches!(role, Role::Choice | Role::Party | Role::Station))
                .iter()
                .any(|label| *label != column && !table.cell(row, *label).is_empty())
        };
        let filled: Vec<bool> = table.counted.iter().map(|row| !table.cell(row, column).is_empty()).collect();
        let groups = filled.array_windows().filter(|pair| **pair == [true, false]).count();
        if filled[0] && groups > 1 && table.counted.iter().all(has_label) {
            table.fill_down(column);
        }
    }
}

/// Marks the rows after the last figures as notes, starting with the first that cannot be an unreported station.
fn mark_notes(table: &mut Table, figures: &[usize]) {
    if table.is_turned {
        return;
    }
    let rows = &table.rows;
    let row_at = |row: usize| TrimmedRow { line: rows.lines.at(row), start: 0, cells: table.row_cells(row) };
    // In a table without places, a line of the protocol is a row like any other.
    let has_lines = table.shape == Some(Shape::Long)
        && table.columns_where(Role::is_place).iter().all(|column| *column >= table.width());
    let has_number = |row: usize| figures.iter().any(|column| is_numeric(rows.cell(row, *column)));
    let is_stated = |row: usize| !(has_lines && has_number(row)) && stated_total(&row_at(row)).is_some();
    let has_figures = |row: &usize| has_number(*row) && !is_stated(*row);
    let end = (0..rows.len()).rfind(has_figures).map_or(0, |last| last + 1);
    let is_note = |row: &usize| {
        let is_apart =
            *row > 0 && (rows.lines.at(*row) > rows.lines.at(row - 1) + 1 || table.kinds[row - 1] == RowKind::Note);
        let is_prose =
            |cell: &str| cell.contains([':', '_']) || cell.split(' ').count() > 4 || words::has(cell, "signer");
        let is_broken_json = rows.cell(*row, 0).starts_with('{');
        // `Secretary` may be an office in the rows above.
        let has_prose = (0..table.width()).any(|column| {
            let cell = rows.cell(*row, column);
            is_prose(cell) && (0..end).all(|above| rows.cell(above, column) != cell)
        });
        table.kinds[*row] == RowKind::Counted && !is_broken_json && (is_apart || is_stated(*row) || has_prose)
    };
    let Some(first) = (end..rows.len()).find(is_note).filter(|first| *first > 0) else { return };
    table.notes = (first..rows.len()).map(row_at).collect();
    table.last_line = Some(rows.lines.at(first) - 1);
    table.kinds[first..].fill(RowKind::Note);
    table.update_counted();
}

/// Skips a first row that only numbers the columns: 1, 2, 3… It is a question if one of its cells differs.
fn mark_numbering(table: &mut Table, asker: &mut Asker) {
    if table.counted.len() < 2 || table.counted.nth(0) != 0 {
        return;
    }
    let filled: Vec<usize> = (0..table.width()).filter(|column| !table.cell(0, *column).is_empty()).collect();
    let number = |row: usize, column: usize| table.cell(row, column).parse::<usize>().ok();
    let numbers: Vec<usize> = filled
        .iter()
        .filter_map(|column| number(0, *column))
        .filter(|number| (1..=table.width()).contains(number))
        .collect();
    let numbered = BTreeSet::from_iter(&numbers).len();
    // A remark in a column that is not read does not matter.
    let is_remark = |column: &usize| {
        table.roles[*column].is_none()
            && !table.cell(0, *column).contains(char::is_numeric)
            && !table.has_numbers(*column)
    };
    let all = 1..=filled.iter().filter(|column| !is_remark(column)).count();
    let is_exact = all.clone().eq(numbers.iter().copied()) || (numbered >= 5 && all.rev().eq(numbers.iter().copied()));
    let is_full = (0..table.width()).all(|column| table.headers[column].is_empty() != filled.contains(&column));
    if !((is_exact && numbered >= 3 && numbered == filled.len() && (is_full || numbered == table.width()))
        || (numbered >= 5 && numbered + 1 >= filled.len()))
    {
        return;
    }
    let first = filled.iter().copied().find(|column| number(0, *column) == Some(1)).unwrap_or(0);
    let has_text = filled
        .iter()
        .any(|column| !is_remark(column) && !is_numeric(table.cell(1, *column)) && !is_nothing(table.cell(1, *column)));
    let is_apart = numbered == filled.len() && table.cell(1, first).len() > 1;
    if is_exact && (has_text || number(1, first) == Some(1) || is_apart) {
        table.kinds[0] = RowKind::Note;
        table.head.data.0 = table.rows.lines.at(1);
        table.update_counted();
    } else {
        // The first column may number the rows too.
        let is_unique =
            |column: &usize| table.counted.iter().skip(1).all(|row| table.cell(row, *column) != table.cell(0, *column));
        let column = filled.iter().copied().find(is_unique).unwrap_or(first);
        let answers = [Answer::new([table.skip_option(column, table.cell(0, column))], msg!("choice-column-numbers"))];
        let text = msg!("ask-numbering-row");
        asker.doubt(
            Check::Reading,
            table.place(0),
            text,
            answers,
            Confirm { subject: &table.head.name, meaning: msg!("choice-holds-votes") },
        );
    }
}

/// Returns the columns of ballots without a valid vote.
fn no_votes(table: &Table) -> Vec<usize> {
    table.columns_where(|role| matches!(role, Role::Account(Account::Invalid | Account::Blank | Account::Overvoted)))
}

/// Returns the columns of valid and of cast ballots.
fn total_columns(table: &Table) -> Vec<usize> {
    table.columns_where(|role| matches!(role, Role::Account(Account::Valid | Account::InBoxes)))
}

/// Returns the longest run of `columns` that adds up to `total` in every row, together with the columns `beside` it.
fn longest_run(table: &Table, columns: &[usize], beside: &[usize], total: usize) -> Option<Vec<usize>> {
    let (total, beside) = (figures(table, total), sums(table, beside));
    let all: Vec<Vec<u128>> = columns.iter().map(|column| figures(table, *column)).collect();
    let mut best: Option<std::ops::Range<usize>> = None;
    for start in 0..columns.len() {
        let mut sums = beside.clone();
        for (end, figures) in all.iter().enumerate().skip(start) {
            sums.iter_mut().zip(figures).for_each(|(sum, figure)| *sum += figure);
            if sums.iter().zip(&total).any(|(sum, total)| sum > total) {
                break;
            }
            if sums == total && best.as_ref().is_none_or(|best| best.len() <= end - start) {
                best = Some(start..end + 1);
            }
        }
    }
    best.map(|run| columns[run].to_vec())
}

/// Finds the candidates of a table with a row for each place: the longest run of columns that adds up to a stated
/// total in every row, or else all unknown figures.
pub(crate) fn find_candidates(table: &mut Table, is_paper_given: bool, asker: &mut Asker) {
    let is_total = |column: &usize| table.header_is(*column, "total") && table.has_numbers(*column);
    let unnamed: Vec<usize> =
        table.open_columns().into_iter().filter(is_total).chain(table.columns(Role::Votes)).collect();
    let (known, no_votes) = (table.columns(Role::Option), no_votes(table));
    let is_stated = known
        .iter()
        .any(|column| words::option_role(&table.headers[*column]) != saylau_tally::election::Role::AgainstAll);
    let mut is_proven = false;
    if !is_stated {
        let is_empty = |column: &usize| {
            table.filled(*column).is_empty()
                && !table.headers[*column].is_empty()
                && !is_descriptive(table, *column)
                && !table.header_is(*column, "total")
        };
        let mut unknown = unknown_figures(table);
        let (first, last) = (unknown.first().copied(), unknown.last().copied());
        let is_among = |column: usize| {
            first.is_some_and(|first| first < column)
                && last.is_some_and(|last| (last + 1..column).all(|between| is_descriptive(table, between)))
        };
        unknown.extend(table.open_where(|column| is_among(*column) && is_empty(column)));
        unknown.sort_unstable();
        if let Some((column, account)) = exact_total(table, &unknown, [&known, &no_votes]) {
            table.infer(column, Role::Account(account));
            unknown.retain(|other| *other != column);
        }
        let totals = total_columns(table);
        let with_invalid = [&known[..], &no_votes].concat();
        let run_of = |total: &usize| {
            let runs = [&known, &with_invalid].map(|beside| longest_run(table, &unknown, beside, *total));
            runs.into_iter().flatten().filter(|run| run.len() > 1).max_by_key(Vec::len)
        };
        // A longer run that adds up to the ballots has the invalid ones too.
        let valid_run = table.column(Role::Account(Account::Valid)).as_ref().and_then(run_of);
        let run = valid_run.or_else(|| totals.iter().chain(&unnamed).filter_map(run_of).max_by_key(Vec::len));
        is_proven = run.is_some();
        if is_proven {
            table.explained.extend(unknown.iter());
        }
        table.infer_all(run.unwrap_or(unknown), Role::Option);
    }
    let options = table.columns(Role::Option);
    let (votes, ballots) = (sums(table, &options), sums(table, &[&options[..], &no_votes].concat()));
    for column in unnamed {
        let total = figures(table, column);
        let account =
            [(&votes, Account::Valid), (&ballots, Account::InBoxes)].into_iter().find(|(sums, _)| **sums == total);
        table.roles[column] = None;
        match account {
            Some((_, account)) if !table.has(Role::Account(account)) => table.infer(column, Role::Account(account)),
            Some(_) => table.explained.push(column),
            None => column_questions::ask_about_total(table, column, (&votes, &ballots), asker),
        }
    }
    let is_total = |column: &usize| [&votes, &ballots].contains(&&figures(table, *column));
    if total_columns(table).iter().any(is_total) && !is_paper_given {
        table.explained.extend(table.open_where(|column| table.has_numbers(*column)));
    }
    find_place(table, is_stated || is_proven, asker);
    if !is_stated && !is_proven {
        column_questions::check_candidates(table, asker);
    }
    if !is_stated && !asker.has_asked_about(table) {
        column_questions::check_groups(table, is_proven, asker);
    }
}

/// Finds the place of each row if no header names it, and asks if nothing shows what the rows are.
fn find_place(table: &mut Table, are_candidates_known: bool, asker: &mut Asker) {
    if table.has_where(|role| role.is_place() || role == Role::Contest)
        && (are_candidates_known || table.columns(Role::Option).len() > 1)
    {
        return;
    }
    let is_label = |column: &usize| {
        let is_numbered = table.header_is(*column, "row-number");
        (is_numbered || !table.has_numbers(*column)) && table.filled(*column).len() == table.counted.len()
    };
    match table.open_columns().into_iter().find(is_label) {
        Some(column) if are_candidates_known => table.infer(column, Role::Station),
        None if are_candidates_known && (table.counted.len() == 1 || table.has(Role::Round)) => {}
        None if table.columns(Role::Option).iter().all(|column| !table.is_inferred[*column])
            && are_candidates_known
            && table.open_where(|column| !is_descriptive(table, *column)).is_empty() =>
        {
            table.are_rows_added = true;
        }
        _ => column_questions::ask_for_roles(table, asker),
    }
}

/// Returns the first or last of the `unknown` columns if it is the exact sum of all others, whatever it is called.
fn exact_total(table: &Table, unknown: &[usize], [known, no_votes]: [&[usize]; 2]) -> Option<(usize, Account)> {
    let ([first, _, .., last], 3..) = (unknown, table.counted.len()) else { return None };
    [*last, *first].into_iter().find_map(|column| {
        let own = figures(table, column);
        let votes: Vec<usize> = unknown.iter().chain(known).copied().filter(|other| *other != column).collect();
        let is_sum = |(account, beside): &(Account, &[usize])| {
            !table.has(Role::Account(*account))
                && table.filled(column).len() > 2
                && own.iter().any(|figure| figure % 10 != 0)
                && own == sums(table, &[&votes[..], beside].concat())
        };
        [(Account::Valid, &[][..]), (Account::InBoxes, no_votes)]
            .into_iter()
            .find(is_sum)
            .map(|(account, _)| (column, account))
    })
}
