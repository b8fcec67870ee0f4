//! Corrects the choice names of a long table: protocol lines, stray numbers, and party votes without a candidate.

use std::collections::{BTreeMap, BTreeSet};

use saylau_columns::headers::{self, Says};

use crate::column::{Column, Groups, Kind};
use crate::facts::Name;
use crate::index;
use crate::tolerance::{NEGLIGIBLE, ratio};
use crate::words::{self, Account, Header};

/// A protocol has fewer lines than this, including all candidates.
const PROTOCOL_LINES_LIMIT: usize = 1000;

/// Marks the choices that are protocol lines, such as `No of rejected votes`, as account lines, if at least two of them
/// count voters or ballots.
pub(super) fn mark_protocol_lines(choices: &mut [Name]) {
    let line = |name: &Name| {
        let votes = || (words::header(&name.text) == Some(Header::Votes)).then_some(Account::Ballots);
        // `Votes for` is an answer.
        let is_answer = || matches!(headers::read(&name.text), Some(Says::Yes | Says::No));
        name.account.or_else(|| words::header_account(&name.text).or_else(votes).filter(|_| !is_answer()))
    };
    let lines: Vec<Option<Account>> =
        if choices.len() < PROTOCOL_LINES_LIMIT { choices.iter().map(line).collect() } else { return };
    let of_ballots = |line: &&Option<Account>| line.is_some_and(|account| account < Account::Part);
    if lines.iter().filter(of_ballots).nth(1).is_some() {
        for (choice, line) in choices.iter_mut().zip(lines) {
            choice.account = line;
        }
    }
}

/// A shorter table is treated as this long, so that it may have a stray number or two as well.
const MIN_ROWS_ASSUMED: usize = 100;

/// Handles numbers in a column of names. If they are rare, they are errors and their rows are returned; if common, they
/// are other figures, such as each district's voters, and are marked as account lines.
pub(super) fn handle_stray_numbers(called: &[&Column], names: &Groups, choices: &mut [Name]) -> Vec<u32> {
    if called.iter().any(|column| column.kind != Kind::Text) {
        return Vec::new();
    }
    let is_number = |choice: &Name| {
        choice.text.starts_with(|letter: char| letter.is_ascii_digit())
            && choice.text.bytes().all(|byte| byte.is_ascii_digit() || matches!(byte, b' ' | b',' | b'.'))
    };
    let found: Vec<u32> =
        (0_u32..).zip(choices.iter()).filter(|(_, choice)| is_number(choice)).map(|(at, _)| at).collect();
    let rows = (0..).zip(names.of.iter()).take_while(|_| !found.is_empty()).filter(|(_, name)| found.contains(name));
    let rows: Vec<u32> = rows.map(|(row, _)| row).collect();
    if ratio(rows.len(), names.of.len().max(MIN_ROWS_ASSUMED)) <= NEGLIGIBLE {
        return rows;
    }
    for at in found {
        choices[at as usize].account = Some(Account::Other);
    }
    Vec::new()
}

/// Names a row that has a party but no candidate after its party, if the contest has such rows for several parties.
pub(super) fn name_party_votes(
    names: &mut Groups,
    choices: &mut Vec<Name>,
    contests: &Groups,
    parties: &Groups,
    labels: &[String],
    voted: impl Fn(usize) -> bool,
) {
    let nameless: Vec<bool> = choices.iter().map(|choice| choice.text.is_empty()).collect();
    if !nameless.contains(&true) || labels.iter().all(String::is_empty) {
        return;
    }
    let alone = |row: &usize| nameless[names.of[*row] as usize] && !labels[parties.of[*row] as usize].is_empty();
    let rows: Vec<usize> = (0..names.of.len()).filter(alone).filter(|row| voted(*row)).collect();
    let mut standing: BTreeMap<u32, BTreeSet<u32>> = BTreeMap::new();
    for &row in &rows {
        standing.entry(contests.of[row]).or_default().insert(parties.of[row]);
    }
    let first = index(choices.len());
    let has_rival = |row: usize| standing.get(&contests.of[row]).is_some_and(|parties| parties.len() > 1);
    let mut called = names.of.to_vec();
    rows.into_iter().filter(|row| has_rival(*row)).for_each(|row| called[row] = first + parties.of[row]);
    choices.extend(labels.iter().map(|label| Name::new(label.as_str())));
    *names = Groups::one(called.len()).split(|row| called[row]);
    *choices = names.first.iter().map(|row| choices[called[*row as usize] as usize].clone()).collect();
}
