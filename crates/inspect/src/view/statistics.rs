//! Finds arithmetic relations between numeric columns, and the rows that are inconsistent under the plan's roles.

use std::collections::BTreeMap;

use saylau_columns::cell::Written;
use saylau_columns::column::{Column, ColumnType, among_figures, shortened};
use saylau_columns::headers::{self, Says};
use saylau_columns::matrix::{At, MISSING, Matrix};
use saylau_columns::relations::{self, Compared, Relation};
use saylau_draft::source::export::FileRead;
use saylau_draft::source::roles::{Layout, Roles};
use saylau_statement::Role;
use saylau_tally::count::Count;
use saylau_tally::relations::contradictions;

use super::forms::Form;
use super::inspected::{Contradiction, Inspected, OddRow, OddRows, Unnamed};

/// Builds an [`Inspected`] with relations and contradictions. Its other fields describe a plain table: one header row
/// and only data below it.
pub(super) fn with_statistics(
    files: Vec<FileRead>,
    mut columns: Vec<Column>,
    matrix: &Matrix,
    roles: Roles,
) -> Inspected {
    among_figures(&mut columns);
    let rows = files.iter().map(|file| file.rows).sum();
    let place = |at: &At| (files.get(at.file).map_or("", |file| &file.path).to_owned(), at.line);
    let relation = |found: relations::Found| Relation {
        left: found.left.iter().map(|column| column + 1).collect(),
        comparison: found.comparison,
        right: found.right.iter().map(|column| column + 1).collect(),
        rows: found.rows,
        exceptions: found.exceptions,
        first: found.first.iter().map(place).collect(),
    };
    // It is trivial that an account is at least as large as the votes of one option.
    let says_anything = |relation: &Relation| {
        relation.comparison == Compared::Equal
            || relation.left.iter().chain(&relation.right).all(|position| roles.columns[position - 1].0 != Role::Option)
    };
    Inspected {
        relations: relations::find(matrix, &comparable_columns(&columns, rows))
            .into_iter()
            .map(relation)
            .filter(says_anything)
            .collect(),
        contradictions: find_contradictions(&roles, matrix, &place),
        contest: None,
        unread: Vec::new(),
        form: Form::Rows,
        delimiter: b',',
        header_rows: 1,
        notes_above: Vec::new(),
        short_header: false,
        rows,
        totals: OddRows::default(),
        total_cells: Vec::new(),
        last_line: matrix.places.last().map_or(0, |last| last.line),
        sum_row: None,
        unnamed: Unnamed::None,
        below: OddRows::default(),
        ragged: OddRows::default(),
        broken: OddRows::default(),
        headers_again: OddRows::default(),
        sections: OddRows::default(),
        merged: Vec::new(),
        width: columns.len(),
        compared: matrix.rows() as u64,
        columns,
        roles,
        files,
    }
}

pub(super) fn odd_row(file: String, line: u64, cells: &[String], delimiter: u8) -> OddRow {
    let between = char::from(delimiter);
    let text = shortened(cells.join(&between.to_string()).trim_end_matches(between));
    let first = cells.iter().position(|cell| !cell.trim().is_empty());
    let (cell, column) = first.map_or((String::new(), 0), |at| (shortened(cells[at].trim()), at + 1));
    OddRow { file, line, text, cell, column }
}

/// The indices of the numeric columns to search for relations, excluding ids and labels.
fn comparable_columns(columns: &[Column], rows: u64) -> Vec<usize> {
    let of = |kind: ColumnType| columns.iter().filter(|column| column.kind == kind).count();
    // Many columns of marks mean that the rows are ballots, where sums hold only by chance. A few such columns are the
    // votes of very small parties.
    let marks = of(ColumnType::Marks) <= of(ColumnType::Numbers);
    let counts = |column: &&Column| {
        let digits =
            column.kind == ColumnType::Marks && column.written.keys().all(|written| *written == Written::Digits);
        let names = headers::ballot_number(&column.header).is_none()
            && headers::read(&column.header).is_some_and(|says| says.labels() || says == Says::RowNumber);
        (column.kind == ColumnType::Numbers || (marks && digits)) && column.filled * 2 > rows && !names
    };
    columns.iter().filter(counts).map(|column| column.position - 1).collect()
}

/// Runs the protocol consistency checks on the rows of `matrix` under `roles`, and counts the failures by code.
fn find_contradictions(roles: &Roles, matrix: &Matrix, place: &dyn Fn(&At) -> (String, u64)) -> Vec<Contradiction> {
    let (accounts, options) = (roles.accounts(), roles.of(Role::Option));
    if !matches!(roles.layout, Layout::Wide | Layout::Columns) || options.is_empty() || accounts.is_empty() {
        return Vec::new();
    }
    let mut found: BTreeMap<String, (u64, usize)> = BTreeMap::new();
    for row in 0..matrix.rows() {
        let given = |position: &usize| Some(matrix.columns[position - 1][row]).filter(|number| *number != MISSING);
        let sum = |columns: &Vec<usize>| {
            let mut numbers = columns.iter().map(given);
            numbers.try_fold(0_u64, |sum, number| sum.checked_add(number?))
        };
        let votes = options.iter().map(|position| given(position).unwrap_or(0)).collect();
        let accounts = accounts.iter().filter_map(|(account, columns)| Some((*account, sum(columns)?)));
        for finding in contradictions(&Count::of_station(votes, accounts), 1).unwrap_or_default() {
            found.entry(finding.code).or_insert((0, row)).0 += 1;
        }
    }
    let told = found.into_iter();
    told.map(|(code, (rows, first))| Contradiction { code, rows, first: place(&matrix.places[first]) }).collect()
}
