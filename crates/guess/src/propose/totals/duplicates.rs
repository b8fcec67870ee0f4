//! Detects rows duplicated by a database join: a station with two observers has each of its figures twice.

use std::collections::BTreeSet;

use saylau_draft::ask::{Answer, Argument};
use saylau_reading::column::{Column, Groups, Kind};
use saylau_tally::message::say;

use crate::state::OpenTable;

/// The limit on rows × columns², the cost of the search for duplicates. Larger tables are not searched.
const MAX_SEARCH_COST: usize = 1 << 18;

/// The most `--skip` options suggested in one line.
const MAX_OFFERED: usize = 12;

/// Suggests `--skip` options for rows that duplicate others in all but one column, if that column's values single out
/// exactly the duplicates.
pub fn skip_duplicates_advice(open: &OpenTable) -> Option<Answer> {
    let table = &open.table;
    let has_figures = table.of_kind(Kind::Figure).any(|column| !column.coded());
    if !has_figures || table.rows() * table.columns.len() * table.columns.len() > MAX_SEARCH_COST {
        return None;
    }
    let way = |column: &Column| {
        let others: Vec<&Column> = table.columns.iter().filter(|other| other.at != column.at).collect();
        let same = Groups::by(&others, table.rows());
        let is_again = |row: &usize| same.first[same.of[*row] as usize] as usize != *row;
        let (again, first): (Vec<usize>, Vec<usize>) = (0..table.rows()).partition(is_again);
        let values: BTreeSet<&str> = again.iter().map(|row| column.text(*row)).collect();
        let tells = again.len() > 1
            && values.len() <= MAX_OFFERED
            && first.iter().all(|row| !values.contains(column.text(*row)));
        let options: Vec<Argument> = values.iter().map(|value| open.skip_option(column.at, value)).collect();
        tells.then(|| Answer::new(options, say!("leave out the rows that repeat others but for “{}”", column.name)))
    };
    table.of_kind(Kind::Text).filter(|column| column.header.is_none()).find_map(way)
}
