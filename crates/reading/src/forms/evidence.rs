//! Evidence that a table holds election results when no header mentions votes.

use std::collections::{BTreeMap, BTreeSet};

use super::doubts::{own_words, shared_words};
use crate::column::{Column, Columns, Kind};
use crate::parties;
use crate::table::{Counts, Table};
use crate::tolerance::{ALL_BUT_SLIPS, FEW, HALF, RARE, Ratio, ratio};
use crate::words::{self, Header, Word};

/// Whether the columns are evidently competitors: their headers are known parties or include write-ins, or a winner
/// column agrees with them.
pub(super) fn are_rivals(table: &Table, columns: &[&Column]) -> bool {
    (counts_many(table, columns) && are_parties(columns))
        || columns.iter().any(|column| Word::Unnamed.heads(&column.name))
        || shows_winners(table, columns)
}

/// All rows together are too large for seats if they would fill more than this many parliaments.
const MAX_PARLIAMENTS: u64 = 20;

/// Whether the figures are too large to be seats.
pub(super) fn counts_many(table: &Table, columns: &[&Column]) -> bool {
    /// More seats than any parliament has.
    const SEATS: u64 = 3000;
    // A single polling station may have few voters, so also test the sum of all rows.
    let all = || (0..table.rows()).fold(0_u64, |all, row| all.saturating_add(columns.sum_in(row)));
    (0..table.rows()).any(|row| columns.sum_in(row) > SEATS) || all() > MAX_PARLIAMENTS * SEATS
}

/// The fewest rows in which an upper bound is more than chance.
const MIN_BOUNDED_ROWS: usize = 4;

/// Whether `column` bounds the smaller ones among `others` as ballots bound votes: it is at least their sum in every
/// row, and overall that sum is at least `min_share` of it.
pub(crate) fn is_upper_bound(column: &Column, others: &[&Column], min_share: Ratio) -> bool {
    let whole = column.whole();
    let smaller: Vec<&Column> = others.iter().copied().filter(|other| other.whole() < whole).collect();
    let rows = column.cells.len();
    rows >= MIN_BOUNDED_ROWS
        && smaller.len() > 1
        && ratio(smaller.whole(), whole) >= min_share
        && (0..rows).all(|row| smaller.sum_in(row) <= column.number(row))
}

/// A table of results has fewer unknown text columns than its choices plus this many.
const SPARE_TEXT_COLUMNS: usize = 3;

/// Whether the table's title shows that these columns are votes: it mentions an election, the rows are places, and the
/// headers look like names, not terms or numbers such as ages. Among dozens of headers, one may be an exception.
pub(super) fn by_title(table: &Table, columns: &[&Column]) -> bool {
    // A letter and a number, such as `D1`, is a code.
    let is_code = |name: &str| {
        let mut letters = name.chars();
        letters.next().is_some_and(char::is_alphabetic) && letters.as_str().parse::<u32>().is_ok()
    };
    let is_name = |column: &&Column| {
        column.name.chars().any(char::is_alphabetic) && !is_code(&column.name) && words::is_name(&column.name)
    };
    let before = |column: &Column| columns.first().is_some_and(|first| column.at < first.at);
    let names_rows = |column: &Column| {
        column.time
            || matches!(column.header, Some(Header::Place | Header::Contest))
            || (before(column) && (column.name.is_empty() || column.coded()))
    };
    let is_other = |column: &Column| column.kind == Kind::Text && column.header.is_none();
    // A table of results has few other text columns.
    let is_plain =
        || table.columns.iter().filter(|column| is_other(column)).count() < columns.len() + SPARE_TEXT_COLUMNS;
    table.counts == Some(Counts::Votes)
        && table.columns.iter().any(names_rows)
        && ratio(columns.iter().filter(|column| !is_name(column)).count(), columns.len()) < RARE
        && is_plain()
        && counts_many(table, columns)
}

/// Whether the headers are known parties of one country, or known presidential candidates. Two parties are not enough:
/// they may be voter registrations.
pub(super) fn are_parties(columns: &[&Column]) -> bool {
    let shared = shared_words(columns);
    // Drop a trailing number, as in `Clinton96`.
    let own = |column: &&Column| {
        let own = own_words(&column.name, &shared);
        own.trim_end_matches(|last: char| last.is_ascii_digit() || last == ' ').to_owned()
    };
    let names: Vec<String> = columns.iter().map(own).filter(|name| !Word::Unclear.is(name)).collect();
    // The party may follow the name: `Ann Ash (Labour)`, `Ash: Labour`, `ASH Ann - Labour`.
    let behind = |column: &&Column| {
        let marks = [column.name.rsplit_once('('), column.name.rsplit_once(':'), column.name.rsplit_once(" - ")];
        marks.into_iter().flatten().map(|(_, party)| party.trim_end_matches(')').to_owned()).next()
    };
    let beside: Vec<String> = columns.iter().filter_map(behind).collect();
    let known = |names: &[String]| {
        let texts = || names.iter().map(String::as_str);
        (names.len() > 2 && parties::are_parties(texts())) || parties::are_people(texts())
    };
    (ratio(names.iter().filter(|name| !words::is_name(name) && !parties::is_party(name)).count(), names.len()) < FEW
        && known(&names))
        || (ratio(beside.len(), columns.len()) > HALF && known(&beside))
}

/// The fewest rows in which agreement with a winner column is more than chance.
const MIN_WINNER_ROWS: usize = 10;

/// Whether a winner column agrees with these columns: each of its names nearly always goes with the same leading
/// column.
fn shows_winners(table: &Table, columns: &[&Column]) -> bool {
    let first = |row: usize| {
        let most = columns.iter().map(|column| column.number(row)).max()?;
        let mut at = (0..columns.len()).filter(|at| columns[*at].number(row) == most);
        at.next().filter(|_| most > 0 && at.next().is_none())
    };
    let shows = |winners: &Column| {
        let mut of: BTreeMap<(u32, usize), usize> = BTreeMap::new();
        let rows = (0..table.rows()).filter(|&row| winners.name_code(row) > 0);
        for (row, first) in rows.filter_map(|row| Some((row, first(row)?))) {
            *of.entry((winners.name_code(row), first)).or_default() += 1;
        }
        let all: usize = of.values().sum();
        let mut usual: BTreeMap<u32, (usize, usize)> = BTreeMap::new();
        for ((name, first), times) in of {
            let best = usual.entry(name).or_default();
            *best = (*best).max((times, first));
        }
        // A name that occurs once may be a typo.
        usual.retain(|_, (times, _)| *times > 1);
        let firsts: BTreeSet<usize> = usual.values().map(|(_, first)| *first).collect();
        let held: usize = usual.values().map(|(times, _)| times).sum();
        all >= MIN_WINNER_ROWS && ratio(held, all) >= ALL_BUT_SLIPS && firsts.len() > 1 && firsts.len() == usual.len()
    };
    let named = |column: &&Column| column.kind == Kind::Text && Word::Winner.heads(&column.name);
    table.columns.iter().filter(named).any(shows)
}
