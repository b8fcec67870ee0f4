//! Detects the number format of a table.

use std::collections::BTreeSet;

use saylau_columns::cell::{self, Written};
use saylau_reading::Table;
use saylau_statement::compile::NumberFormat;

/// Detects the number format of the `columns` with these 0-based indices.
pub(crate) fn number_format(table: &Table, columns: impl IntoIterator<Item = usize>) -> NumberFormat {
    let texts = columns.into_iter().flat_map(|at| &table.columns[at].texts);
    let written: BTreeSet<Written> = texts.map(|text| cell::read(text).0).collect();
    let formula_text = table.columns.iter().flat_map(|column| &column.texts).any(|text| text.starts_with("=\""));
    let mut numbers = NumberFormat { formula_text, ..NumberFormat::default() };
    for one in written {
        match one {
            Written::Grouped(mark) if mark.is_whitespace() => numbers.thousands = Some(' '),
            Written::Grouped(mark) => numbers.thousands = numbers.thousands.or(Some(mark)),
            Written::ZeroFraction(mark) => numbers.decimal = numbers.decimal.or(Some(mark)),
            _ => {}
        }
    }
    numbers
}
