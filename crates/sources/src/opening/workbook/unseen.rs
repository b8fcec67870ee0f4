//! Sheet content that the extracted text does not reveal: hidden rows, columns and sheets, and formulas without a
//! value.

use saylau_i18n::message::{Message, msg};
use saylau_tally::text::visible;

use super::text::{column_letters, reference};
use crate::input::InputPath;

/// The maximum number of rows or columns to list.
const MAX_LISTED: usize = 5;

/// The differences between a sheet's data and its appearance. Rows and columns are 0-based.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct HiddenContent {
    /// The hidden rows that have content.
    pub(super) rows: Vec<u32>,
    pub(super) columns: Vec<u32>,
    pub(super) sheets: Vec<String>,
    /// The number of formulas without a value, and the position of the first.
    pub(super) formulas: Option<(u64, (u32, u32))>,
    /// The positions of uncalculated formulas that are saved as 0.
    pub(super) zeros: Vec<(u32, u32)>,
    /// The positions of cells with struck-out text.
    pub(super) struck: Vec<(u32, u32)>,
    /// The positions of cells that were read although they have a drawing's text or are covered by merged cells.
    pub(super) counted: Vec<(u32, u32)>,
}

impl HiddenContent {
    /// Looks up a sheet that has been read, in the workbook with this path and SHA-256 digest.
    pub fn lookup(path: &InputPath, sha256: &str, sheet: &str) -> Self {
        path.workbooks().unseen(sha256, sheet)
    }

    pub(super) fn add_formula(&mut self, row: u32, column: u32) {
        self.formulas.get_or_insert((0, (row, column))).0 += 1;
    }

    /// Returns the hidden rows that have content.
    pub fn hidden_rows(&self) -> &[u32] {
        &self.rows
    }

    /// Returns the hidden columns that have content.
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

    /// Like [`struck`](Self::struck), for a cell that was read although its content is not displayed there.
    pub fn counted(&self, matters: impl Fn(u32, u32) -> bool) -> Option<(u32, String)> {
        first(&self.counted, matters)
    }

    /// Describes the formulas without a value. Programs that only write workbooks do not calculate them.
    pub fn without_values(&self) -> Option<Message> {
        let (count, (row, column)) = self.formulas?;
        let cell = reference(row.into(), column.into());
        Some(msg!("formulas-without-value", count, cell))
    }

    /// Describes the uncalculated formulas saved as 0, in the rows and columns that `matter`.
    pub fn saved_as_zero(&self, matter: impl Fn(u32, u32) -> bool) -> Option<Message> {
        let mut cells = self.zeros.iter().filter(|(row, column)| matter(*row, *column));
        let (row, column) = cells.next()?;
        let (cell, count) = (reference((*row).into(), (*column).into()), 1 + cells.count());
        Some(msg!("formulas-not-calculated", count, cell))
    }

    /// Returns one remark for each difference that the reader of a result should know about.
    pub fn remarks(&self) -> Vec<Message> {
        let some = |names: &mut dyn ExactSizeIterator<Item = String>| {
            let more = (names.len() > MAX_LISTED).then(|| format!("… ({})", names.len()));
            Some(names.take(MAX_LISTED).chain(more).collect::<Vec<_>>().join(", ")).filter(|names| !names.is_empty())
        };
        let rows = some(&mut self.rows.iter().map(|row| (u64::from(*row) + 1).to_string()));
        let columns = some(&mut self.columns.iter().map(|column| column_letters((*column).into())));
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

/// Returns a cell's text with its superscript digits preserved, so that a footnote mark is not mistaken for the last
/// digit of a figure. Returns `None` if the cell is not a figure anyway.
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
    fn formats_column_letters() {
        assert_eq!([0, 25, 26, 701, 702].map(column_letters), ["A", "Z", "AA", "ZZ", "AAA"]);
    }

    #[test]
    fn only_figures_keep_superscript_footnotes() {
        let text = |figure: &str| with_footnotes(&[(figure.to_owned(), false), ("1".to_owned(), true)]);
        assert_eq!(text("95"), Some("95¹".to_owned()));
        assert_eq!(text("Hill"), None);
    }
}
