//! Objections to a long reading, in which each row names a choice and holds its votes.

use rustc_hash::FxHashSet;
use saylau_tally::message::{Message, say};

use super::{choices, unexplained};
use crate::column::{Column, Columns, Groups, Kind};
use crate::forms::{Proposal, repeats_over_rows};
use crate::invariants::Sums;
use crate::shares;
use crate::table::Table;
use crate::tolerance::{HALF, NEARLY_ALL, RARE, Ratio, THREE_QUARTERS, percent, ratio};
use crate::words::{self, Account, Header, Word};

/// Figures up to this may be equal by chance.
const SMALL_FIGURE: u64 = 500;

/// Objects if all choices have the same figure in most contests: the column describes the place, not the choice.
pub(crate) fn same_for_all(table: &Table, proposal: &Proposal) -> Option<Message> {
    let Proposal { judged, roles, .. } = proposal;
    // Two choices may tie; accept that if the table has no other numeric column.
    let has_others = !unexplained(table, proposal).is_empty();
    let tied = if has_others { 1 } else { 2 };
    // Small numbers may tie too, unless the header names an account line.
    let least = if has_others && table.columns[roles.votes[0]].account.is_some() { 0 } else { SMALL_FIGURE };
    let is_flat = |contest: &&Sums| {
        contest.options.len() > tied
            && contest.options.iter().all(|(_, votes)| *votes > least && *votes == contest.options[0].1)
    };
    (ratio(judged.contests.iter().filter(is_flat).count(), judged.contests.len()) > HALF)
        .then(|| say!("“{}” is the same for all choices of a place.", table.columns[roles.votes[0]].name))
}

/// Up to this many rows may repeat a figure by chance.
const FEW_ROWS: usize = 5;

/// Objects if large figures repeat over consecutive rows: they belong to a group of rows, such as a party list.
pub(crate) fn repeated(table: &Table, Proposal { judged, roles, .. }: &Proposal) -> Option<Message> {
    let (votes, rows) = (&table.columns[roles.votes[0]], table.rows());
    (rows > FEW_ROWS
        && judged.classes.is_empty()
        && votes.whole() > u128::from(SMALL_FIGURE) * rows as u128
        && repeats_over_rows(votes))
    .then(|| say!("“{}” has the same figure in row after row.", votes.name))
}

/// A boolean attribute has fewer distinct values than this.
const FLAG_VALUES_LIMIT: usize = 6;

/// Objects if the choices are `True` and `False`: that is an attribute such as incumbency, not a referendum answer.
pub(crate) fn flags(_: &Table, Proposal { judged, .. }: &Proposal) -> Option<Message> {
    let mut flags = judged.facts.choices.iter().filter(|choice| {
        Word::Flag.is(&choice.text) && choice.text.contains(char::is_alphabetic) && !words::is_answer(&choice.text)
    });
    let (one, other) = flags.next().zip(flags.next()).filter(|_| judged.facts.choices.len() < FLAG_VALUES_LIMIT)?;
    Some(say!("“{}” and “{}” don't look like names.", one.text, other.text))
}

/// In an unpivoted table, objects to an uncounted votes column with a different header, which may be another
/// candidate's.
pub(crate) fn other_votes(table: &Table, proposal: &Proposal) -> Option<Message> {
    let votes = &table.columns[proposal.roles.votes[0]];
    if !table.has_people_side_by_side() {
        return None;
    }
    let rows: Vec<usize> = (0..table.rows()).collect();
    let lines: Vec<_> = rows.chunk_by(|one, next| table.lines[*one] == table.lines[*next]).collect();
    // The sum or the maximum of the line's votes is not another candidate.
    let is_new = |column: &Column, rows: &[usize]| {
        let (own, all) = (column.number(rows[0]), rows.iter().map(|row| votes.number(*row)));
        let is_sum = u128::from(own) == all.clone().map(u128::from).sum();
        own > 0 && rows.iter().all(|row| column.number(*row) == own) && !is_sum && Some(own) != all.max()
    };
    let is_other = |column: &&Column| {
        column.at < proposal.roles.choices[0]
            && column.at != votes.at
            && column.may_hold_votes()
            && ratio(lines.iter().filter(|rows| is_new(column, rows)).count(), lines.len()) > RARE
    };
    table
        .columns
        .iter()
        .find(is_other)
        .map(|column| say!("“{}” seems to hold votes too, and is not counted.", column.name))
}

/// A column that averages fewer votes per row than this may be only a small part of them.
const FEW_VOTES_PER_ROW: u128 = 20;

/// An unexplained column over this many times the counted one may be the real votes.
const DWARFING_FACTOR: u128 = 20;

/// Objects to an unexplained numeric column that may hold more votes: the counted columns cover only some voting
/// methods, or are small and only partly headed as votes.
pub(crate) fn other_voting_methods(table: &Table, proposal: &Proposal) -> Option<Message> {
    let votes = table.at(&proposal.roles.votes);
    let ways = votes.iter().all(|column| words::is_way(&column.name));
    let few = votes[0].header.is_none() && votes.whole() < FEW_VOTES_PER_ROW * table.rows() as u128;
    let has_more = |column: &&Column| {
        let is_beside = votes.iter().any(|one| one.at.abs_diff(column.at) == 1);
        ((ways && is_beside) || (few && column.whole() > DWARFING_FACTOR * votes.whole())) && !repeats_over_rows(column)
    };
    let other = (ways || few).then(|| unexplained(table, proposal))?.into_iter().find(has_more)?;
    Some(say!("“{}” seems to hold votes too, and is not counted.", other.name))
}

/// Objects if, in most contests, the stated valid votes so far exceed the listed choices that the winner may be
/// missing.
pub(crate) fn winner_may_be_missing(table: &Table, Proposal { judged, roles, .. }: &Proposal) -> Option<Message> {
    let is_stated = |column: &&Column| column.kind == Kind::Figure && !roles.votes.contains(&column.at);
    let valid = table.counting(Account::Valid).filter(is_stated).min_by_key(|column| column.whole())?;
    // A place's figure is repeated in each of its rows; count it once.
    let (mut seen, mut stated) = (FxHashSet::default(), vec![0_u128; judged.facts.contests.len()]);
    let figures = judged.facts.list.iter().map(|fact| (fact.contest, valid.number(fact.row as usize)));
    for (contest, figure) in figures.filter(|figure| seen.insert(*figure)) {
        stated[contest as usize] += u128::from(figure);
    }
    let lacks = |Sums { contest, options, .. }: &Sums| {
        let votes = || options.iter().map(|(_, votes)| u128::from(*votes));
        let (said, made) = (stated[*contest as usize], votes().sum::<u128>());
        (said > 2 * made && said > made + votes().max()?).then_some((said, made))
    };
    let lacking: Vec<(u128, u128)> = judged.contests.iter().filter_map(lacks).collect();
    let (said, made) = lacking.first().filter(|_| ratio(lacking.len(), judged.contests.len()) > HALF)?;
    Some(say!("“{}” says {said} where all choices have {made}, so the winner may be missing.", valid.name))
}

/// Up to this many contests may really be unopposed.
const FEW_UNOPPOSED: usize = 10;

/// Objects if most votes fall in contests with a single choice: the contests are split too finely, or the names are
/// places.
pub(crate) fn unopposed(table: &Table, proposal: &Proposal) -> Option<Message> {
    let contests = || proposal.judged.contests.iter().map(|contest| &contest.options);
    let all: u128 = contests().flatten().map(|(_, votes)| u128::from(*votes)).sum();
    let alone: Vec<u128> = contests().filter(|options| options.len() == 1).map(|options| options[0].1.into()).collect();
    let column = |at: &usize| &table.columns[*at];
    let of_party = proposal.roles.contests.iter().map(column).any(|column| column.header == Some(Header::Party));
    let headed = proposal
        .roles
        .choices
        .iter()
        .map(column)
        .any(|column| column.header.is_some() || column.kind != Kind::Text || Word::Winner.heads(&column.name));
    // Minor offices may really be uncontested.
    let contests = table.at(&proposal.roles.contests);
    let offices = contests.iter().any(|column| !column.time && !words::is_constituency(&column.name))
        && contests.iter().all(|column| column.header.is_some() || column.time);
    let doubtful = !headed || !offices || (of_party && table.primary != Some(true));
    // The counted column may be a contest total, if it is headed as an account line and other figures are unexplained.
    let of_all = column(&proposal.roles.votes[0]).account.is_some() && !unexplained(table, proposal).is_empty();
    (((doubtful && alone.len() > FEW_UNOPPOSED) || (of_all && alone.len() > 2))
        && ratio(alone.iter().sum::<u128>(), all) > THREE_QUARTERS)
        .then(|| say!("In {} {0|election|elections} there would be only one choice.", alone.len()))
}

/// Objects if two non-adjacent choice columns have the same header, which suggests two tables printed side by side.
pub(crate) fn two_tables(table: &Table, proposal: &Proposal) -> Option<Message> {
    let names = choices(table, proposal);
    let again = |one: &&&Column| names.iter().any(|other| other.at > one.at + 1 && other.name == one.name);
    let name = &names.iter().find(again)?.name;
    Some(say!("Several of them are called “{name}”."))
}

/// The fewest rows whose order says anything about contests.
const MIN_INTERLEAVED_ROWS: usize = 30;

/// With at least this many candidates per row, most have a single row.
const ONE_ROW_EACH: Ratio = percent(70);

/// An attribute of candidates has fewer distinct values than this.
const ATTRIBUTE_VALUES_LIMIT: usize = 9;

/// A column alternates if it changes more often than once in this many rows.
const ROWS_PER_CHANGE: usize = 4;

/// Up to this many groups may be in order by chance.
const FEW_GROUPS: usize = 5;

/// Objects if a contest column alternates from row to row: with one row per candidate, a contest's rows are contiguous,
/// so the column may be an attribute of candidates.
pub(crate) fn interleaved(table: &Table, proposal: &Proposal) -> Option<Message> {
    let rows = table.rows();
    let people: usize = proposal.judged.contests.iter().map(|contest| contest.options.len()).sum();
    let columns = table.at(&proposal.roles.contests);
    if rows < MIN_INTERLEAVED_ROWS
        || (ratio(people, rows) < ONE_ROW_EACH && !table.head.is_empty())
        || Groups::by(&columns, rows).are_sorted()
    {
        return None;
    }
    let describes = |column: &&&Column| {
        let others =
            Groups::by(&columns.iter().copied().filter(|other| other.at != column.at).collect::<Vec<_>>(), rows);
        let few = (2..ATTRIBUTE_VALUES_LIMIT).contains(&column.distinct)
            && !column.time
            && column.header != Some(Header::Party);
        let changes = column.changes();
        few && ROWS_PER_CHANGE * changes > rows
            && (column.header.is_none() || (others.count() > FEW_GROUPS && others.are_sorted()))
    };
    let name = &columns.iter().find(describes)?.name;
    Some(say!(
        "“{name}” may describe the candidates and not say what they stand for. If so, leave it out with --column \"none={name}\"."
    ))
}

/// With one row per candidate, objects if the percentages of supposed rivals are based on different totals, as in a
/// list of winners.
pub(crate) fn shares_of_different_totals(table: &Table, Proposal { judged, roles, .. }: &Proposal) -> Option<Message> {
    let people: usize = judged.contests.iter().map(|contest| contest.options.len()).sum();
    let of_votes = |column: &&Column| {
        column.kind == Kind::Share
            && (column.name.contains('%')
                || Word::Share.is_in(&column.name)
                || shares::are_of(column, &table.columns[roles.votes[0]]))
            && !words::hints_at_account(&column.name)
    };
    let mut all = table
        .columns
        .iter()
        .filter(|_| ratio(people, judged.facts.list.len()) > NEARLY_ALL)
        .filter(of_votes)
        .peekable();
    let name = &all.peek()?.name;
    all.all(|shares| shares::of_other_totals(&judged.facts.list, shares)).then(|| {
        say!("The shares in “{}” are of different totals, so the rows may belong to different elections.", name)
    })
}
