//! What shows that an election is counted where no header speaks of votes.

use std::collections::{BTreeMap, BTreeSet};

use super::doubts::{own_words, shared_words};
use crate::column::{Column, Columns, Kind};
use crate::parties;
use crate::table::{Counts, Table};
use crate::tolerance::{ALL_BUT_SLIPS, FEW, HALF, RARE, ratio};
use crate::words::{self, Header, Word};

/// Whether parties or write-ins stand in the header, or another column shows who wins by them.
pub(super) fn are_rivals(table: &Table, columns: &[&Column]) -> bool {
    (counts_many(table, columns) && are_parties(columns))
        || columns.iter().any(|column| Word::Unnamed.heads(&column.name))
        || shows_winners(table, columns)
}

/// Whether the figures are too large for seats.
pub(super) fn counts_many(table: &Table, columns: &[&Column]) -> bool {
    /// No parliament has more.
    const SEATS: u64 = 3000;
    // Polling stations have few voters, and there are many of them.
    let all = || (0..table.rows()).fold(0_u64, |all, row| all.saturating_add(columns.sum_in(row)));
    (0..table.rows()).any(|row| columns.sum_in(row) > SEATS) || all() > 20 * SEATS
}

/// Whether a column is to the smaller ones among `others` what ballots are to votes: never less than their sum, which makes so many `twentieths` of it.
pub(crate) fn bounds(column: &Column, others: &[&Column], twentieths: u128) -> bool {
    let whole = column.whole();
    let smaller: Vec<&Column> = others.iter().copied().filter(|other| other.whole() < whole).collect();
    let rows = column.cells.len();
    rows > 3
        && smaller.len() > 1
        && 20 * smaller.whole() >= twentieths * whole
        && (0..rows).all(|row| smaller.sum_in(row) <= column.number(row))
}

/// Whether a title says that votes are counted, the rows are places, and the headers are nothing but names: no word of them speaks of anything
/// else, and none is a number, as ages are. Among dozens of names one may hold such a word.
pub(super) fn by_title(table: &Table, columns: &[&Column]) -> bool {
    // `D1` is a code.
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
    // A table of votes holds little else.
    let is_plain = || table.columns.iter().filter(|column| is_other(column)).count() < columns.len() + 3;
    table.counts == Some(Counts::Votes)
        && table.columns.iter().any(names_rows)
        && ratio(columns.iter().filter(|column| !is_name(column)).count(), columns.len()) < RARE
        && is_plain()
        && counts_many(table, columns)
}

/// Whether the headers are parties of one country, or people who stood for president. Two parties alone may be those by which voters register.
pub(super) fn are_parties(columns: &[&Column]) -> bool {
    let shared = shared_words(columns);
    // `Clinton96`, too.
    let own = |column: &&Column| {
        let own = own_words(&column.name, &shared);
        own.trim_end_matches(|last: char| last.is_ascii_digit() || last == ' ').to_owned()
    };
    let names: Vec<String> = columns.iter().map(own).filter(|name| !Word::Unclear.is(name)).collect();
    // `Ann Ash (Labour)`, `Ash: Labour`, `ASH Ann - Labour`.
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

/// Whether another column names the winner of each row: always the same one where the same of these columns has the most.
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
        // A name that comes once may be a slip.
        usual.retain(|_, (times, _)| *times > 1);
        let firsts: BTreeSet<usize> = usual.values().map(|(_, first)| *first).collect();
        let held: usize = usual.values().map(|(times, _)| times).sum();
        all > 9 && ratio(held, all) >= ALL_BUT_SLIPS && firsts.len() > 1 && firsts.len() == usual.len()
    };
    let named = |column: &&Column| column.kind == Kind::Text && Word::Winner.heads(&column.name);
    table.columns.iter().filter(named).any(shows)
}
