//! Columns that a reading does not use, and that may name contests.

use std::collections::BTreeMap;

use saylau_tally::message::say;

use crate::column::{Column, Groups, Kind};
use crate::forms::{Proposal, Roles};
use crate::laws::{Change, Doubt};
use crate::parties;
use crate::table::Table;
use crate::words::{self, Header, Word};

/// Asks about such a column: people who never stood against each other would be compared.
pub(crate) fn contests(table: &Table, proposal: &Proposal) -> Option<Doubt> {
    let Roles { choices, votes, places, contests, .. } = &proposal.roles;
    let is_unread = |column: &&Column| {
        column.kind == Kind::Text
            && column.distinct > 1
            && [choices, places, contests].iter().all(|used| !used.contains(&column.at))
    };
    let mut unread = table.columns.iter().filter(is_unread).filter(|_| !proposal.judged.facts.ballots);
    let column = if votes.is_empty() {
        // Most rows have a winner of their own.
        unread.find(|column| {
            Word::Winner.heads(&column.name)
                && column.distinct > 3 * choices.len().max(proposal.judged.contests.len())
                && 2 * column.distinct > table.rows()
        })
    } else {
        unread.find(|column| may_name_offices(column) && groups_rivals(table, proposal, column))
    }?;
    let groups = Groups::by(&[column], table.rows());
    let names = groups.first.iter().map(|row| column.name_of(*row as usize).to_owned()).collect();
    let apart = if votes.is_empty() { Change::PlacesApart(Vec::new()) } else { Change::RowsApart(groups.of, names) };
    Some(Doubt {
        question: say!("Does “{}” name several contests?", column.name),
        answers: vec![(say!("no"), Change::None), (say!("yes"), apart)],
    })
}

fn may_name_offices(column: &Column) -> bool {
    let texts = || column.texts[1..].iter().map(AsRef::as_ref);
    column.header.is_none()
        && column.account.is_none()
        && !column.by_sex()
        && !texts().all(words::is_flag)
        && !parties::are_parties(texts())
}

/// Whether a column puts the choices into groups that stand below each other, and are neither alliances of parties nor the elected and the others.
fn groups_rivals(table: &Table, Proposal { judged, .. }: &Proposal, column: &Column) -> bool {
    let facts: Vec<_> = judged.facts.list.iter().filter(|fact| judged.facts.is_choice(fact)).take(100_000).collect();
    let value = |row: u32| column.name_code(row as usize);
    let mut groups: BTreeMap<u32, BTreeMap<u32, BTreeMap<u32, u128>>> = BTreeMap::new();
    for fact in facts.iter().filter(|fact| value(fact.row) > 0) {
        *groups.entry(fact.contest).or_default().entry(value(fact.row)).or_default().entry(fact.choice).or_default() +=
            u128::from(fact.figure);
    }
    let is_split = |(contest, groups): &(&u32, &BTreeMap<u32, BTreeMap<u32, u128>>)| {
        let standing =
            judged.contests.iter().find(|sums| sums.contest == **contest).map_or(0, |sums| sums.options.len());
        let rivals = groups.values().filter(|votes| votes.len() > 1);
        let mut ranges: Vec<_> =
            rivals.filter_map(|votes| Some((*votes.values().max()?, *votes.values().min()?))).collect();
        ranges.sort_unstable();
        3 * ranges.len() > 2 * groups.len()
            && 10 * groups.values().map(BTreeMap::len).sum::<usize>() < 12 * standing
            && matches!(ranges[..], [.., (second, _), (first, last)] if second > last && 5 * second > first)
    };
    let mut runs: Vec<_> = facts.iter().map(|fact| (fact.contest, fact.place, value(fact.row))).collect();
    runs.dedup();
    let all = runs.len();
    runs.sort_unstable();
    runs.dedup();
    let is_alliance = |party: &Column| {
        matches!(party.header, Some(Header::Party | Header::List))
            && Groups::by(&[party], table.rows()).tell(column, 120)
    };
    10 * groups.iter().filter(is_split).count() > groups.len()
        && 10 * all <= 11 * runs.len()
        && !table.columns.iter().any(is_alliance)
}
