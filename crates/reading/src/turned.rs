//! Tables on their side: a column for each place, and a line for each figure of its protocol.

use crate::grid::Grid;
use crate::words::{self, Account, Header};

/// So many columns at the beginning may name the lines.
const NAMES_AMONG: usize = 4;

/// A protocol, with all who stand, has no more lines than this.
const MOST_LINES: usize = 1000;

/// The table with a row for each place, if this one has a column for each. A row then stands in the line whose number is that of its column.
pub(crate) fn upright(grid: &Grid) -> Option<Grid> {
    let width = grid.stores.len();
    let rows: Vec<usize> = (0..grid.rows.len())
        .filter(|&row| grid.stores.iter().any(|store| store.code(row) > 0))
        .take(MOST_LINES + 1)
        .collect();
    if rows.len() > MOST_LINES || width < 3 {
        return None;
    }
    let names = (0..width.min(NAMES_AMONG)).find(|&at| names_lines(grid, &rows, at))?;
    // What names places may stand in a cell that was merged over several of them, but for their totals.
    let names_places =
        |row: &usize| matches!(words::header(grid.stores[names].text(*row)), Some(Header::Place | Header::Contest));
    let merged: Vec<bool> = rows.iter().map(names_places).collect();
    let mut above = vec![""; rows.len()];
    let mut upright = Grid::default();
    for (at, line) in (names..width).zip(u64::try_from(names).ok()? + 1..) {
        let cells = || rows.iter().map(|&row| grid.stores[at].text(row));
        let total = cells().any(|cell| words::account(cell) == Some(Account::Total));
        for ((above, cell), merged) in above.iter_mut().zip(cells()).zip(&merged) {
            if !cell.is_empty() || !merged || total {
                *above = cell;
            }
        }
        upright.push(line, &above.iter().collect());
    }
    Some(upright)
}

/// Whether a column names the lines of a protocol: two accounts of ballots or more, each once, with the numbers of several places behind them.
fn names_lines(grid: &Grid, rows: &[usize], at: usize) -> bool {
    let text = |row: usize, at: usize| grid.stores[at].text(row);
    let account = |row: &usize| {
        let said = words::header_account(text(*row, at)).filter(|account| *account < Account::Part);
        said.map(|account| (account, *row))
    };
    let mut named: Vec<(Account, usize)> = rows.iter().filter_map(account).collect();
    let all = named.len();
    named.sort_unstable();
    named.dedup_by_key(|(account, _)| *account);
    let is_number = |cell: &str| cell.starts_with(|first: char| first.is_ascii_digit());
    let has_numbers = |(_, row): &(Account, usize)| {
        let behind = || (at + 1..grid.stores.len()).map(|at| text(*row, at)).filter(|cell| !cell.is_empty());
        behind().count() > 1 && behind().all(is_number)
    };
    // Whoever stands in a column headed so has rows of his own.
    let headed = |row: &usize| {
        let header = |at: usize| words::header(text(*row, at));
        let people = |header| matches!(header, Some(Header::Choice | Header::Party | Header::List));
        (0..grid.stores.len()).any(|at| people(header(at)) || (header(at) == Some(Header::Votes) && rows[0] == *row))
    };
    let mut above = rows.iter().take_while(|row| !(at..grid.stores.len()).any(|at| is_number(text(**row, at))));
    all > 1 && named.len() == all && named.iter().all(has_numbers) && !above.any(headed)
}
