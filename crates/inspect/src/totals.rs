//! Rows of totals among the data: added to the rows they are the sums of, they would count every vote twice.

use csv::ByteRecord;
use rustc_hash::FxHashSet;

use saylau_columns::column::is_mark;
use saylau_columns::words::{self, Account, Word};
use saylau_cvr::ballot::is_write_in;

/// How many cells at the beginning of a row may hold the word.
const CELLS: usize = 4;

/// Cells that are known to be no totals: most come again and again.
#[derive(Default)]
pub(super) struct Totals(FxHashSet<Box<[u8]>>);

impl Totals {
    /// The cell that says of a row that it is one of totals, where one does.
    pub(super) fn says_so(&mut self, record: &ByteRecord) -> Option<usize> {
        record
            .iter()
            .take(CELLS)
            .position(|cell| {
                if cell.iter().all(u8::is_ascii_digit) || self.0.contains(cell) {
                    return false;
                }
                let is_total = is_word(&String::from_utf8_lossy(cell));
                if !is_total && self.0.len() < 1 << 16 {
                    self.0.insert(cell.into());
                }
                is_total
            })
            .filter(|at| !is_ballot(record, *at))
    }
}

/// Whether a row is a ballot for `Ray Total`, or of the `Total Fitness Gym`: it ends with a mark or a name, and has no figure but its number.
fn is_ballot(record: &ByteRecord, at: usize) -> bool {
    let cells: Vec<_> = record
        .iter()
        .skip(at)
        .map(|cell| String::from_utf8_lossy(cell.trim_ascii()))
        .filter(|cell| !cell.is_empty())
        .collect();
    let [name, behind @ ..] = &cells[..] else { return false };
    let is_figure = |cell: &str| cell.starts_with(|first: char| first.is_ascii_digit()) && !is_mark(cell);
    words::account(name).is_none()
        && behind.last().is_none_or(|last| !is_figure(last))
        && behind.iter().filter(|cell| is_figure(cell)).count() < 2
}

/// Whether a cell is called a total: `Total`, `Total for the district`, `Ward 5 total`.
pub(super) fn is_word(cell: &str) -> bool {
    let is_total = |text: &str| {
        words::account(text) == Some(Account::Total) && (!Word::Unclear.is(text) || words::has_total(text))
    };
    // Those written in are counted together.
    !Word::Together.is_in(cell)
        && (is_total(cell)
            || words::begins_total(cell)
            || (words::ends_in_total(cell) && cell.trim().rsplit_once(' ').is_some_and(|(rest, _)| !is_write_in(rest))))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_row_of_totals_says_so_at_its_beginning() {
        let row = |cells: &[&str]| Totals::default().says_so(&ByteRecord::from(cells)).is_some();
        assert!(row(&["Итого по области", "", "17"]) && row(&["", "ВСЕГО:", "17"]) && row(&["Total", "3"]));
        assert!(row(&["Барлығы", "3"]));
        assert!(row(&["Elm County total", "3"]) && !row(&["Write-in totals", "3"]) && !row(&["7", "Ray Total"]));
        assert!(!row(&["Тоталитарный пер., 4", "3"]) && !row(&["Totally Local Party", "3"]) && !row(&["17", "3"]));
        assert!(!row(&["Всеволожск", "3"]) && !row(&["Summer street", "3"]));
    }
}
