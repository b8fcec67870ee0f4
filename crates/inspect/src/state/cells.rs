//! Rewrites the cells of a table, so that only figures stand among its votes.

use std::collections::BTreeMap;

use saylau_reading::Table;
use saylau_reading::column::{Column, Kind};
use saylau_reading::grid::Class;

use crate::words::figures::{is_nil, without_words};
use crate::words::whole_number;

/// Empties the columns from `first` on. A row that has nothing else becomes a note.
pub(super) fn without_columns_from(first: usize, mut table: Table) -> Table {
    let rows = table.rows();
    for column in &mut table.columns[first..] {
        *column = Column::new(column.at, String::new(), String::new(), vec![0; rows], vec!["".into()]);
    }
    let (kept, empty): (Vec<usize>, Vec<usize>) =
        (0..rows).partition(|row| table.columns.iter().any(|column| column.cells[*row] > 0));
    table.others.extend(empty.into_iter().map(|row| (table.lines[row], Class::Note)));
    table.others.sort_by_key(|(line, _)| *line);
    table.of_rows(&kept)
}

/// Leaves the votes alone in columns that have their share in brackets after each. Returns whether there were any.
pub(super) fn without_shares(table: &mut Table) -> bool {
    let has_share = |text: &str| text.ends_with("%)") && whole_number(without_words(text)).is_some();
    let has_shares =
        |column: &&mut Column| column.kind != Kind::Empty && column.texts[1..].iter().all(|text| has_share(text));
    let mut has_any = false;
    for column in table.columns.iter_mut().filter(has_shares) {
        let texts = column.texts.iter().map(|text| without_words(text).into()).collect();
        *column = Column::new(column.at, column.name.clone(), column.above.clone(), column.cells.clone(), texts);
        has_any = true;
    }
    has_any
}

/// Writes 0 for each dash or word that means it, in the `rows` that are true. Returns whether there was one.
pub(super) fn with_zeros(votes: &mut Column, rows: &[bool]) -> bool {
    let is_zero = |row: usize| rows[row] && is_nil(votes.text(row));
    let has_any = (0..rows.len()).any(is_zero);
    if has_any {
        *votes =
            column(votes.at, &votes.name, (0..rows.len()).map(|row| if is_zero(row) { "0" } else { votes.text(row) }));
    }
    has_any
}

pub(super) fn column<'c>(at: usize, header: &str, cells: impl Iterator<Item = &'c str>) -> Column {
    let (mut codes, mut texts, mut last) = (BTreeMap::from([("", 0)]), vec!["".into()], 0);
    let code = |cell: &'c str| {
        *codes.entry(cell).or_insert_with(|| {
            texts.push(cell.into());
            last += 1;
            last
        })
    };
    let cells = cells.map(code).collect();
    Column::new(at, header.to_owned(), String::new(), cells, texts)
}
