//! Takes out of a table what stands among its votes and is none of them.

use saylau_reading::Table;
use saylau_reading::column::{Column, Kind};
use saylau_reading::grid::Class;

use crate::words::figures::without_words;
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
