//! A join with another table repeats rows: a station with two observers has each of its figures twice.

use std::collections::BTreeSet;

use saylau_reading::column::{Column, Groups, Kind};
use saylau_tally::message::{Message, say};

use crate::open::OpenTable;
use crate::shown::{column_word, plain};
use crate::told::RowFilter;

/// A table with more cells than this is not searched for them.
const MOST_CELLS: usize = 1 << 18;

/// So many options are offered in a line.
const OFFERED: usize = 12;

/// The options that leave out the rows which are others again but for one column, where its values tell just these.
pub(crate) fn way_out(open: &OpenTable) -> Option<Message> {
    let table = &open.table;
    let has_figures = table.columns.iter().any(|column| column.kind == Kind::Figure && !column.coded());
    if !has_figures || table.rows() * table.columns.len() * table.columns.len() > MOST_CELLS {
        return None;
    }
    let way = |column: &Column| {
        let others: Vec<&Column> = table.columns.iter().filter(|other| other.at != column.at).collect();
        let same = Groups::by(&others, table.rows());
        let is_again = |row: &usize| same.first[same.of[*row] as usize] as usize != *row;
        let (again, first): (Vec<usize>, Vec<usize>) = (0..table.rows()).partition(is_again);
        let values: BTreeSet<&str> = again.iter().map(|row| column.text(*row)).collect();
        let tells =
            again.len() > 1 && values.len() <= OFFERED && first.iter().all(|row| !values.contains(column.text(*row)));
        let options: Vec<String> =
            values.iter().map(|value| RowFilter::skip(&column_word(open, column.at), value).option()).collect();
        tells.then(|| {
            plain(&say!("  {}    leave out the rows that repeat others but for “{}”", options.join(" "), column.name))
        })
    };
    table.columns.iter().filter(|column| column.kind == Kind::Text && column.header.is_none()).find_map(way)
}
