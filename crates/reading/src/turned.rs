//! Transposes tables that have a column for each place and a row for each protocol line.

use std::collections::BTreeSet;

use saylau_columns::headers::{self, Says};
use saylau_tally::count;

use crate::grid::Grid;
use crate::words::{self, Account, Header, Word};

/// The number of leading columns that may hold the labels of the protocol lines.
const LABEL_COLUMNS: usize = 4;

/// The rows that may name places: a region, a constituency and a station.
const HEADER_ROWS: usize = 3;

/// The most rows in a protocol, including all candidates.
const MOST_LINES: usize = 1000;

/// Transposes a grid that has a column per place; `None` for any other grid. Each new row's line number is the number
/// of its original column.
pub(crate) fn transpose(grid: &Grid) -> Option<Grid> {
    let width = grid.stores.len();
    let mut rows: Vec<usize> = (0..grid.rows())
        .filter(|&row| grid.stores.iter().any(|store| store.code(row) > 0))
        .take(MOST_LINES + 1)
        .collect();
    if rows.len() > MOST_LINES || width < 3 {
        return None;
    }
    let letterhead = grid.letterhead();
    let of_table = &rows[rows.partition_point(|row| *row < letterhead)..];
    let (names, places) =
        (0..width.min(LABEL_COLUMNS)).chain([width - 1]).find_map(|at| Some((at, places(grid, of_table, at)?)))?;
    // Whoever signs below a column is no part of that place's name.
    if let Some(first) = grid.signatures(&places) {
        rows.retain(|row| *row < first);
    }
    // A place's name may be in a cell merged over several columns; carry it over, except into totals.
    let names_places =
        |row: &usize| matches!(words::header(grid.stores[names].text(*row)), Some(Header::Place | Header::Contest));
    let merged: Vec<bool> = rows.iter().map(|row| names_places(row) || names_constituencies(grid, *row)).collect();
    // A cell that is merged over all stations says what the row below it holds.
    let is_alone = |row: &&usize| grid.stores.iter().filter(|store| store.code(**row) > 0).count() == 1;
    let heading =
        rows.iter().filter(is_alone).map(|row| (*row, grid.stores[places[0]].text(*row))).find(|(row, text)| {
            headers::read(text) == Some(Says::Station)
                && words::header(grid.stores[names].text(row + 1)) != Some(Header::Place)
        });
    let mut above = vec![""; rows.len()];
    let mut upright = Grid::default();
    for (at, line) in [(names, places[0].min(names + 1))].into_iter().chain(places.iter().map(|at| (*at, at + 1))) {
        let cell = |row: usize| match heading {
            _ if row < letterhead && !names_places(&row) => "",
            Some((own, _)) if row == own => "",
            Some((own, text)) if row == own + 1 && at == names => text,
            _ => grid.stores[at].text(row),
        };
        let cells = || rows.iter().map(|&row| cell(row));
        let total = cells().any(|cell| words::account(cell) == Some(Account::Total));
        for ((above, cell), merged) in above.iter_mut().zip(cells()).zip(&merged) {
            if !cell.is_empty() || !merged || total {
                // Blank the header of the label column, such as `Candidate`: it does not describe the places.
                *above = if at == names
                    && matches!(words::header(cell), Some(Header::Choice | Header::Party | Header::List))
                    && words::is_header(cell)
                {
                    ""
                } else {
                    cell
                };
            }
        }
        upright.push(line as u64, &above.iter().collect());
    }
    Some(upright)
}

/// A column without numbers and with this many texts holds remarks, not a place.
const MIN_REMARKS: usize = 3;

/// The indices of the place columns, if column `at` labels protocol lines: at least two different account lines, or
/// one below a row of places, each once and with numbers in its row.
fn places(grid: &Grid, rows: &[usize], at: usize) -> Option<Vec<usize>> {
    let text = |row: usize, at: usize| grid.stores[at].text(row);
    // `Of which invalid` is such a line too. Under a header for candidates the rows can be read as they are.
    let lists_choices = || {
        rows.iter()
            .any(|row| matches!(words::header(text(*row, at)), Some(Header::Choice | Header::Party | Header::List)))
    };
    let by_keywords = |label: &str| {
        (Word::Remark.begins(label)
            && headers::read(label) == Some(Says::Account(count::Account::Invalid))
            && !lists_choices())
        .then_some(Account::Invalid)
    };
    let account = |row: &usize| {
        let said = words::header_account(text(*row, at))
            .or_else(|| by_keywords(text(*row, at)))
            .filter(|account| *account < Account::Part);
        said.map(|account| (account, *row))
    };
    let named: Vec<(Account, usize)> = rows.iter().filter_map(account).collect();
    // If another column repeats the labels with other candidates or another question, several tables are printed side by side.
    let is_table = |other: usize| {
        let own = || rows.iter().map(|row| (text(*row, other), text(*row, at))).filter(|(own, first)| own != first);
        named.iter().all(|(_, row)| text(*row, other) == text(*row, at))
            && (own().count() > 1 || own().any(|(title, _)| headers::read(title) == Some(Says::Contest)))
    };
    if (0..grid.stores.len()).any(is_table) {
        return None;
    }
    let once = named.iter().map(|(_, row)| text(*row, at)).collect::<BTreeSet<_>>().len() == named.len();
    named.iter().find(|(account, _)| once && (*account != named[0].0 || heads_places(grid, rows, at)))?;
    let is_number = |cell: &str| cell.starts_with(char::is_numeric);
    // A column of remarks is not a place, but an empty column is.
    let is_place = |other: &usize| {
        let cells = || named.iter().map(|(_, row)| text(*row, *other));
        cells().any(is_number)
            || (rows.iter().filter(|row| text(**row, *other).contains(char::is_alphabetic)).count() < MIN_REMARKS
                && !rows.iter().any(|row| Word::Notes.is(text(*row, *other))))
    };
    let mut places: Vec<usize> =
        if at + 1 == grid.stores.len() { 0..at } else { at + 1..grid.stores.len() }.filter(is_place).collect();
    // A column without voters or ballots may describe the candidates.
    let describes = |own: usize| {
        let others: Vec<usize> = places.iter().copied().filter(|other| *other != own).collect();
        named.iter().all(|(_, row)| !is_number(text(*row, own)))
            && ((places.last() == Some(&own) && holds_ranks(grid, rows, own, &others))
                || is_outside_total(grid, rows, own, &others))
    };
    places = places.iter().copied().filter(|own| !describes(*own)).collect();
    let has_numbers = |(_, row): &(Account, usize)| places.iter().filter(|at| is_number(text(*row, **at))).count() > 1;
    // Do not transpose a table whose header shows a row per candidate, with columns for votes or shares.
    let headed = |row: &usize| {
        let header = |at: usize| words::header(text(*row, at));
        let people = |header| matches!(header, Some(Header::Choice | Header::Party | Header::List));
        let are_places = places.iter().filter(|at| !words::is_way(text(*row, **at))).count() > 2
            && places[0] == at + 1
            && !places.iter().any(|at| heads_measure(text(*row, *at)));
        (0..grid.stores.len()).any(|other| {
            (people(header(other)) && !(other == at && are_places))
                || (header(other) == Some(Header::Votes) && rows[0] == *row)
        })
    };
    let mut above = rows.iter().take_while(|row| !places.iter().any(|at| is_number(text(**row, *at))));
    (named.iter().all(has_numbers) && (heads_places(grid, rows, at) || !above.any(headed))).then_some(places)
}

/// Whether a row says that the columns after `at` are places: it is like `Station,101,102`, or names constituencies that
/// have different candidates.
fn heads_places(grid: &Grid, rows: &[usize], at: usize) -> bool {
    let cells = |row: usize| grid.stores[at + 1..].iter().map(move |store| store.text(row));
    let is_number = |cell: &str| cell.parse::<u32>().is_ok();
    let has_gap = |row: &&usize| cells(**row).any(is_number) && cells(**row).any(str::is_empty);
    let numbers_places = |row: usize| {
        let label = grid.stores[at].text(row);
        matches!(headers::read(label), Some(Says::Station | Says::Constituency))
            && !label.contains(char::is_numeric)
            && cells(row).filter(|cell| is_number(cell)).count() > 1
    };
    let mut table = rows.iter().filter(|row| cells(**row).any(|cell| !cell.is_empty())).take(HEADER_ROWS);
    table.any(|row| {
        numbers_places(*row) || (names_constituencies(grid, *row) && rows.iter().filter(has_gap).count() > 1)
    })
}

fn names_constituencies(grid: &Grid, row: usize) -> bool {
    let cells = grid.stores.iter().map(|store| store.text(row));
    let numbered = cells.filter(|cell| cell.contains(char::is_numeric) && cell.contains(char::is_alphabetic));
    let is_one = |cell: &&str| headers::read(&cell.replace(char::is_numeric, "")) == Some(Says::Constituency);
    numbered.filter(is_one).collect::<BTreeSet<_>>().len() > 1
}

fn number(grid: &Grid, row: usize, at: usize) -> Option<u64> {
    grid.stores[at].text(row).replace([' ', '\u{a0}'], "").parse::<u32>().ok().map(u64::from)
}

/// Whether one of the `places` is headed as their total, and is the sum of the others wherever column `at` has votes.
fn is_outside_total(grid: &Grid, rows: &[usize], at: usize, places: &[usize]) -> bool {
    let with_votes: Vec<usize> = rows.iter().copied().filter(|row| number(grid, *row, at) > Some(0)).collect();
    let is_total = |total: usize| {
        let adds_up = |row: &usize| {
            let all: u64 = places.iter().filter_map(|place| number(grid, *row, *place)).sum();
            number(grid, *row, total).is_some_and(|total| 2 * total == all)
        };
        with_votes.iter().all(adds_up)
            && rows.iter().any(|row| words::account(grid.stores[total].text(*row)) == Some(Account::Total))
    };
    with_votes.len() > 1 && places.iter().copied().any(is_total)
}

/// Whether column `at` numbers its rows from 1, in the order of their votes in the `places`.
fn holds_ranks(grid: &Grid, rows: &[usize], at: usize, places: &[usize]) -> bool {
    let votes = |row: usize| places.iter().filter_map(|at| number(grid, row, *at)).sum::<u64>();
    let mut ranked: Vec<_> = rows.iter().filter_map(|row| Some((number(grid, *row, at)?, votes(*row)))).collect();
    ranked.sort_unstable();
    ranked.len() > 2
        && ranked.iter().zip(1..).all(|((rank, _), most)| (1..=most).contains(rank))
        && ranked.windows(2).all(|pair| pair[0].1 == pair[1].1 || (pair[0].1 > pair[1].1 && pair[0].0 < pair[1].0))
}

/// Whether a header mentions votes, shares, seats or rounds, and so is not a place.
fn heads_measure(header: &str) -> bool {
    header.contains('%')
        || words::speaks_of_votes(header)
        || words::election_of(header).is_some()
        || words::account(header) == Some(Account::Other)
        || [Word::Share, Word::Stage].iter().any(|word| word.is_in(header))
}
