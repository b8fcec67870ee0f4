//! What the text of a sheet does not show: rows, columns and sheets that are hidden, and formulas that have no value.

use saylau_i18n::message::{Message, msg};
use saylau_tally::text::visible;

use super::text::reference;
use crate::input::InputPath;

/// So many rows or columns are named.
const NAMED: usize = 5;

/// Where a sheet is otherwise than a person sees it. Rows and columns are counted from 0.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Unseen {
    /// The hidden ones that hold anything.
    pub(super) rows: Vec<u32>,
    pub(super) columns: Vec<u32>,
    pub(super) sheets: Vec<String>,
    /// How many formulas have no value, and the row and column of the first.
    pub(super) formulas: Option<(u64, (u32, u32))>,
    /// The row and column of each formula that was never calculated, and is saved as 0.
    pub(super) zeros: Vec<(u32, u32)>,
    /// Those of each cell in which something is struck out.
    pub(super) struck: Vec<(u32, u32)>,
    /// Those of each cell that has the text of a drawing, or lies under merged cells, and was read all the same.
    pub(super) counted: Vec<(u32, u32)>,
}

impl Unseen {
    /// That of a sheet which has been read, in the workbook at a path that had this SHA-256 digest.
    pub fn of(path: &InputPath, sha256: &str, sheet: &str) -> Self {
        path.workbooks().unseen(sha256, sheet)
    }

    pub(super) fn add_formula(&mut self, row: u32, column: u32) {
        self.formulas.get_or_insert((0, (row, column))).0 += 1;
    }

    /// Returns the hidden rows that hold anything.
    pub fn hidden_rows(&self) -> &[u32] {
        &self.rows
    }

    /// Returns the hidden columns that hold anything.
    pub fn hidden_columns(&self) -> &[u32] {
        &self.columns
    }

    /// Returns the names of the workbook's hidden sheets.
    pub fn hidden_sheets(&self) -> &[String] {
        &self.sheets
    }

    /// Returns the row and the name, such as `G7`, of the first cell that `matters` and has something struck out.
    pub fn struck(&self, matters: impl Fn(u32, u32) -> bool) -> Option<(u32, String)> {
        first(&self.struck, matters)
    }

    /// Like [`struck`](Self::struck), for a cell that was read although a person does not see its content there.
    pub fn counted(&self, matters: impl Fn(u32, u32) -> bool) -> Option<(u32, String)> {
        first(&self.counted, matters)
    }

    /// What is said of formulas without a value. A program that only writes workbooks calculates none.
    pub fn without_values(&self) -> Option<Message> {
        let (count, (row, column)) = self.formulas?;
        let cell = reference(row.into(), column.into());
        Some(msg!("formulas-without-value", count, cell))
    }

    /// What is said of formulas that were never calculated and are saved as 0, in the rows and columns that `matter`.
    pub fn saved_as_zero(&self, matter: impl Fn(u32, u32) -> bool) -> Option<Message> {
        let mut cells = self.zeros.iter().filter(|(row, column)| matter(*row, *column));
        let (row, column) = cells.next()?;
        let (cell, count) = (reference((*row).into(), (*column).into()), 1 + cells.count());
        Some(msg!("formulas-not-calculated", count, cell))
    }

    /// All that a reader of the result has to know, a sentence each.
    pub fn remarks(&self) -> Vec<Message> {
        let some = |names: &mut dyn ExactSizeIterator<Item = String>| {
            let more = (names.len() > NAMED).then(|| format!("… ({})", names.len()));
            Some(names.take(NAMED).chain(more).collect::<Vec<_>>().join(", ")).filter(|names| !names.is_empty())
        };
        let rows = some(&mut self.rows.iter().map(|row| (u64::from(*row) + 1).to_string()));
        let columns = some(&mut self.columns.iter().map(|column| letters(*column)));
        let sheets = some(&mut self.sheets.iter().map(|sheet| format!("“{}”", visible(sheet))));
        let all = [
            rows.map(|rows| msg!("hidden-rows-read", rows)),
            columns.map(|columns| msg!("hidden-columns-read", columns)),
            sheets.map(|sheets| msg!("hidden-sheets-skipped", sheets)),
            self.without_values(),
        ];
        all.into_iter().flatten().collect()
    }
}

fn first(cells: &[(u32, u32)], matters: impl Fn(u32, u32) -> bool) -> Option<(u32, String)> {
    let &(row, column) = cells.iter().find(|(row, column)| matters(*row, *column))?;
    Some((row, reference(row.into(), column.into())))
}

/// A column as spreadsheets call it.
fn letters(column: u32) -> String {
    let last = char::from(b'A' + u8::try_from(column % 26).unwrap_or(0));
    if column < 26 { last.into() } else { format!("{}{last}", letters(column / 26 - 1)) }
}

/// The text of a cell of which some runs are raised. A raised digit behind a figure marks a footnote, and stays raised so that nobody takes it for the
/// last digit of the figure. Nothing where the cell would be no figure anyway.
pub(super) fn with_footnotes(runs: &[(String, bool)]) -> Option<String> {
    let is_figure = runs
        .iter()
        .flat_map(|(run, _)| run.chars())
        .all(|letter| letter.is_ascii_digit() || " \u{a0},.".contains(letter));
    let raised =
        |digit: char| digit.to_digit(10).and_then(|digit| "⁰¹²³⁴⁵⁶⁷⁸⁹".chars().nth(digit as usize)).unwrap_or(digit);
    let letters = runs
        .iter()
        .flat_map(|(run, is_raised)| run.chars().map(move |letter| if *is_raised { raised(letter) } else { letter }));
    (is_figure && runs.iter().any(|(_, is_raised)| *is_raised)).then(|| letters.collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn columns_are_called_as_in_a_spreadsheet() {
        assert_eq!([0, 25, 26, 701, 702].map(letters), ["A", "Z", "AA", "ZZ", "AAA"]);
    }

    #[test]
    fn only_a_figure_keeps_its_footnote_raised() {
        let text = |figure: &str| with_footnotes(&[(figure.to_owned(), false), ("1".to_owned(), true)]);
        assert_eq!(text("95"), Some("95¹".to_owned()));
        assert_eq!(text("Hill"), None);
    }
}
