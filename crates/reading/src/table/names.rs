//! Derives column names from the header rows, and revises their meanings by comparing columns.

use crate::column::{Column, Kind};
use crate::tolerance::{HALF, THIRD, ratio};
use crate::words::{self, Account, Header, Word};
use saylau_columns::cell::has_only_digits;

/// The top header row is a title if each of its cells spans more than this many names.
const NAMES_PER_TITLE: usize = 3;

/// Returns the (heading, name) of each column, and whether the same names repeat under every heading, in which case the
/// two are swapped. A heading extends to the right over empty cells.
pub(super) fn headings(head: &[Vec<String>], width: usize) -> (Vec<(String, String)>, bool) {
    let Some((last, above)) = head.split_last() else {
        return ((0..width).map(|at| (String::new(), format!("column {}", at + 1))).collect(), false);
    };
    let mut paths: Vec<Vec<String>> = vec![Vec::new(); width];
    for row in above {
        let mut reach = "";
        for (path, cell) in paths.iter_mut().zip(row) {
            reach = if cell.is_empty() { reach } else { cell };
            if !reach.is_empty() {
                path.push(reach.to_owned());
            }
        }
    }
    for (path, cell) in paths.iter_mut().zip(last) {
        if !cell.is_empty() || path.is_empty() {
            path.push(cell.clone());
        }
    }
    let mut low: Vec<&str> = paths
        .iter()
        .filter(|path| path.len() > 1)
        .filter_map(|path| path.last().map(|name| unnumbered(name)))
        .collect();
    let all = low.len();
    low.sort_unstable();
    low.dedup();
    let answers = low.iter().filter(|name| words::is_answer(name)).count();
    // `Candidate 1` may stand above `Name` and `Votes`.
    let has_names = low.iter().any(|name| words::header(name) == Some(Header::Choice) || Word::Called.is(name))
        && paths.iter().filter(|path| path.len() > 1).all(|path| words::names_choice(&path[0]));
    // Yes and no repeat under every question, but are the choices.
    let grouped = all > 0
        && answers < 2
        && !has_names
        && (ratio(low.len(), all) <= THIRD || (2 * low.len() <= all + 1 && by_way(&low)));
    // A party's full name may be above its abbreviation: both rows name it, and neither is a contest.
    let different = |at: fn(&Vec<String>) -> usize| {
        let mut cells: Vec<&String> = paths.iter().filter(|path| path.len() > 2).map(|path| &path[at(path)]).collect();
        cells.sort_unstable();
        cells.dedup();
        cells.len()
    };
    let twice = grouped && ratio(different(|path| path.len() - 2), different(|_| 0)) > HALF;
    // One title may span all names.
    let titled = twice && different(|path| path.len() - 2) > NAMES_PER_TITLE * different(|_| 0);
    let named = paths.into_iter().map(|mut path| {
        if titled && path.len() > 2 {
            let name = path.remove(path.len() - 2);
            path.insert(0, name);
        } else if twice && path.len() > 2 {
            path.drain(1..path.len() - 1);
        }
        let name = if grouped { path.remove(0) } else { path.pop().unwrap_or_default() };
        (path.join(" / "), name)
    });
    (named.collect(), grouped)
}

/// Strips the suffix that programs add to duplicate headers: `Election Day.1`.
fn unnumbered(name: &str) -> &str {
    let numbered = name.rsplit_once('.').filter(|(_, number)| has_only_digits(number));
    numbered.map_or(name, |(name, _)| name)
}

/// Whether all of these headers are voting methods, their total or a percentage.
fn by_way(names: &[&str]) -> bool {
    let is_sum =
        |name: &str| words::account(name) == Some(words::Account::Total) || words::header(name) == Some(Header::Votes);
    // The one word that goes with a percentage is a unit. The voters may have another.
    matches!(names, ["%", _])
        || matches!(names, ["%", one, other] if is_sum(one) != is_sum(other) && !names.concat().contains(char::is_uppercase))
        || (names.len() > 1
            && names.iter().all(|name| words::is_way(name) || is_sum(name) || *name == "%" || Word::Share.is(name)))
}

/// Moves a header that was merged over two text columns to the one with more distinct values: `Candidates` may span a
/// star for the elected and the names.
pub(super) fn move_merged_headers(columns: &mut [Column]) {
    for at in 1..columns.len() {
        let (left, right) = (&columns[at - 1], &columns[at]);
        let texts = right.kind == Kind::Text && matches!(left.kind, Kind::Text | Kind::Empty);
        if texts && right.name.is_empty() && left.header.is_some() && right.distinct > 2 * left.distinct {
            let named = |column: &Column, name: String| {
                Column::new(column.at, name, column.above.clone(), column.cells.clone(), column.texts.clone())
            };
            (columns[at - 1], columns[at]) = (named(left, String::new()), named(right, left.name.clone()));
        }
    }
}

/// Sets `answers` on the columns that hold different answers to one question, such as `prop1_yes` and `prop1_no`.
pub(super) fn mark_answers(columns: &mut [Column]) {
    let asked = |column: &Column| {
        let said = words::norm(&column.name);
        let mut all: Vec<&str> = said.split(' ').collect();
        let at = [0, all.len() - 1].into_iter().find(|at| words::is_answer(all[*at]))?;
        Some((all.remove(at).to_owned(), all.join(" ")))
    };
    let asked: Vec<Option<(String, String)>> = columns.iter().map(asked).collect();
    let open = columns
        .iter()
        .filter(|column| {
            column.kind == Kind::Figure && column.account.is_none() && column.header.is_none() && !column.numbering
        })
        .count();
    for (column, own) in columns.iter_mut().zip(&asked) {
        column.answers =
            own.as_ref().is_some_and(|own| asked.iter().flatten().any(|other| other.0 != own.0 && other.1 == own.1));
        // Next to `votes_yes`, `votes_no` does not mean "number of votes".
        if column.answers && column.header == Some(Header::Votes) && Word::No.is_in(&column.name) {
            column.header = None;
        }
        // If `Approved` is the only other choice, `Rejected` is an answer and not invalid ballots.
        if column.answers && Word::No.is(&column.name) && open == 1 {
            column.account = None;
        }
    }
}

/// Of up to this many ballots, nearly all may really be invalid.
const FEW_BALLOTS: u128 = 1000;

/// Reclassifies a supposed invalid-ballots column as a total if it holds nearly all ballots: `Not spoilt` contains the
/// same word as `Spoilt`.
pub(super) fn reclassify_large_invalid(columns: &mut [Column]) {
    let most = |accounts: &[Account]| {
        columns
            .iter()
            .filter(|column| column.account.is_some_and(|account| accounts.contains(&account)))
            .map(Column::whole)
            .max()
    };
    let Some(ballots) = most(&[Account::Invalid])
        .and_then(|_| most(&[Account::Ballots, Account::Total]))
        .filter(|ballots| *ballots > FEW_BALLOTS)
    else {
        return;
    };
    for column in columns.iter_mut().filter(|column| column.account == Some(Account::Invalid)) {
        if (9 * ballots / 10..=ballots).contains(&column.whole()) {
            column.account = Some(Account::Total);
        }
    }
}
