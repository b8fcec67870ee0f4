//! Warnings that are shown next to a result but do not justify a question.

use saylau_tally::message::{Message, say};

use super::wide::suspected_total_column;
use super::{choices, unexplained};
use crate::column::{Column, Columns, Kind};
use crate::forms::{Proposal, contested};
use crate::table::Table;
use crate::tolerance::{FEW, HALF, RARE, ratio};
use crate::words::{self, Account, Header, Word};

/// Collects the warnings to show with a reading that is accepted.
pub(crate) fn cautions(table: &Table, proposal: &Proposal) -> Vec<Message> {
    if !proposal.roles.votes.is_empty() || proposal.judged.facts.ballots {
        return [unopposed_seats, second_vote, counted_by_list]
            .iter()
            .filter_map(|caution| caution(table, proposal))
            .collect();
    }
    let ends = [proposal.roles.choices.first(), proposal.roles.choices.last()];
    let first = suspected_total_column(table, proposal)
        .filter(|column| ends.contains(&Some(&column.at)) && !table.told.says_votes());
    let first = first.map(|Column { name, at, .. }| {
        say!(
            "“{name}” has more than all others together in every row; if it counts voters, add --column none={}",
            at + 1
        )
    });
    first.into_iter().chain(uncounted_columns(table, proposal)).chain(unreported_places(table, proposal)).collect()
}

/// Warns of another votes column of similar size that is sometimes larger and sometimes smaller than the counted one,
/// and so is neither its part nor its total.
fn second_vote(table: &Table, proposal: &Proposal) -> Option<Message> {
    let ([at], false) = (&proposal.roles.votes[..], table.told.says_votes()) else { return None };
    let votes = &table.columns[*at];
    let leads = |one: &Column, other: &Column| {
        ratio(one.whole(), other.whole()) > HALF
            && ratio((0..table.rows()).filter(|&row| one.number(row) > other.number(row)).count(), table.rows()) > FEW
    };
    let other = table.columns.iter().find(|other| {
        other.at != *at
            && other.may_hold_votes()
            && !words::is_before(&other.name)
            && leads(other, votes)
            && leads(votes, other)
    })?;
    Some(say!(
        "“{name}” seems to hold votes too; to count them instead, add --column \"votes={name}\"",
        name = other.name
    ))
}

/// Warns that votes were added up by party list although candidates are named: which of them wins depends on the law.
fn counted_by_list(table: &Table, proposal: &Proposal) -> Option<Message> {
    let people = table.headed(Header::Choice).filter(|column| column.kind == Kind::Text);
    let people = people.map(|column| (column.at + 1).to_string()).collect::<Vec<_>>().join(",");
    let votes = proposal.roles.votes.iter().map(|at| (at + 1).to_string()).collect::<Vec<_>>().join(",");
    (!people.is_empty()
        && !table.has_people_side_by_side()
        && choices(table, proposal).first()?.header == Some(Header::List))
    .then(|| {
        say!("votes are added up by list; to count each candidate, add --column choice={people} --column votes={votes}")
    })
}

/// Warns that unopposed seats, which have no votes to count, are missing from the result.
fn unopposed_seats(table: &Table, proposal: &Proposal) -> Option<Message> {
    let votes = &table.columns[*proposal.roles.votes.first().filter(|_| proposal.missing.0 > 0)?];
    let says: Vec<bool> = votes.texts.iter().map(|text| Word::Unopposed.is(text)).collect();
    let line = table.line_label(table.lines[votes.cells.iter().position(|cell| says[*cell as usize])?]);
    Some(say!("seats filled without a poll are not in the result; the first is in line {line}"))
}

/// Warns of uncounted columns that have proper names and compete like votes: they may be another contest.
fn uncounted_columns(table: &Table, proposal: &Proposal) -> Option<Message> {
    let (choices, mut others) = (choices(table, proposal), unexplained(table, proposal));
    let all = choices.whole();
    let sums: Vec<u128> = proposal
        .judged
        .contests
        .iter()
        .map(|sums| sums.options.iter().map(|(_, votes)| u128::from(*votes)).sum())
        .collect();
    let is_rival = |column: &&Column| {
        let said = format!("{} {}", column.above, column.name);
        column.at > choices[0].at
            && words::is_name(&column.name)
            && !words::is_before(&said)
            && column.whole() < all
            && !sums.contains(&column.whole())
    };
    others.retain(is_rival);
    let [first, .., last] = others[..] else { return None };
    (!table.told.says_votes() && ratio(others.whole(), all) > RARE && contested(&others)).then(|| {
        say!("{} more columns, from “{}” to “{}”, are not counted; if they hold the votes of another election, name them with --column option=…", others.len(), first.name, last.name)
    })
}

/// Warns of places with registered voters but no votes, which may not have reported yet, if their voters could overturn
/// the lead.
fn unreported_places(table: &Table, proposal: &Proposal) -> Option<Message> {
    let ([contest], choices) = (&proposal.judged.contests[..], choices(table, proposal)) else { return None };
    let electors = table.columns.iter().find(|column| column.account == Some(Account::Electors))?;
    let is_empty = |row: &usize| electors.number(*row) > 0 && choices.iter().all(|column| column.number(*row) == 0);
    let line = table.line_label(table.lines[(0..table.rows()).find(is_empty)?]);
    let voters = (0..table.rows()).filter(is_empty).fold(0_u64, |sum, row| sum.saturating_add(electors.number(row)));
    let mut sums: Vec<u64> = contest.options.iter().map(|(_, sum)| *sum).collect();
    sums.sort_unstable();
    let [.., second, first] = sums[..] else { return None };
    (voters >= first - second).then(|| say!("places with {voters} {voters|voter|voters} have no votes, the first in line {line}; if they have not reported yet, the lead may change"))
}
