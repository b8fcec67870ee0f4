//! Rewrites the cells of a table, so that only figures stand among its votes.

use std::collections::BTreeMap;

use saylau_draft::words::figures::{is_nil, without_words};
use saylau_draft::words::{is_all, whole_number};
use saylau_reading::Table;
use saylau_reading::column::{Column, Kind};
use saylau_reading::grid::Class;
use saylau_reading::words::Header;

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

/// Leaves the bare votes in columns that have a share in brackets, a unit or the decimals of a number format after each.
/// Returns whether there were any.
pub(super) fn without_suffixes(table: &mut Table) -> bool {
    let all = |column: &Column, fits: fn(&str) -> bool| column.texts[1..].iter().all(|text| fits(text));
    let has_decimals = |column: &Column| all(column, |text| without_decimals(text).is_some());
    let may_be_votes =
        |column: &&Column| column.kind == Kind::Figure && matches!(column.header, None | Some(Header::Votes));
    // Beside plain counts, `1,300.00` is money.
    let is_format = table.columns.iter().filter(may_be_votes).all(has_decimals)
        && table.columns.iter().filter(|column| column.filled > 0 && has_decimals(column)).count() > 1;
    let has_suffixes = |column: &&mut Column| {
        let is_text = column.kind == Kind::Text;
        column.kind != Kind::Empty
            && (all(column, |text| text.ends_with("%)"))
                || (is_text
                    && (column.header == Some(Header::Votes)
                        || is_all(&column.name, "sizes")
                        || (is_format && has_decimals(column)))))
            && all(column, |text| whole_number(bare(text)).is_some())
    };
    let mut has_any = false;
    for column in table.columns.iter_mut().filter(has_suffixes) {
        let texts = column.texts.iter().map(|text| bare(text).into()).collect();
        *column = Column::new(column.at, column.name.clone(), column.above.clone(), column.cells.clone(), texts);
        has_any = true;
    }
    has_any
}

fn without_decimals(figure: &str) -> Option<&str> {
    figure.strip_suffix("00")?.strip_suffix(['.', ','])
}

fn bare(figure: &str) -> &str {
    without_decimals(figure).unwrap_or_else(|| without_words(figure))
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
