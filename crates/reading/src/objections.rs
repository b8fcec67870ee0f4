//! What speaks against a reading once it is counted, whichever form proposed it: the table holds signs of votes that it does not explain.

use saylau_tally::message::{Message, say};

use crate::column::{Column, Columns, Groups, Kind};
use crate::forms::{Proposal, Votes};
use crate::laws::Sums;
use crate::shares;
use crate::table::Table;
use crate::words::{self, Account, Header, Word};

type Objection = fn(&Table, &Proposal) -> Option<Message>;

/// Why a person has to be asked.
pub(crate) fn objection(table: &Table, proposal: &Proposal) -> Option<Message> {
    let objections: &[Objection] = if table.told.says_votes() || proposal.judged.facts.ballots {
        &[]
    } else if proposal.roles.votes.is_empty() {
        &[
            counts_voters,
            nobody_away,
            no_total,
            rows_of_people,
            by_rank,
            numbered,
            no_whole_numbers,
            percentages,
            registered,
        ]
    } else {
        &[same_for_all, flags, other_votes, unopposed, two_tables, interleaved, other_totals, registered]
    };
    objections.iter().find_map(|objection| objection(table, proposal))
}

/// What a person should know, although the reading holds.
pub(crate) fn cautions(table: &Table, proposal: &Proposal) -> Vec<Message> {
    if !proposal.roles.votes.is_empty() || proposal.judged.facts.ballots {
        return [without_poll, second_vote, by_list].iter().filter_map(|caution| caution(table, proposal)).collect();
    }
    let first =
        above_all(table, proposal).filter(|column| column.at == proposal.roles.choices[0] && !table.told.says_votes());
    let first = first.map(|Column { name, at, .. }| {
        say!(
            "“{name}” has more than all others together in every row; if it counts voters, add --column none={}",
            at + 1
        )
    });
    first.into_iter().chain(without_votes(table, proposal)).collect()
}

/// Figures of about the same size that are called votes too, and are now more, now fewer, are no part of these and not their sum.
fn second_vote(table: &Table, proposal: &Proposal) -> Option<Message> {
    let ([at], false) = (&proposal.roles.votes[..], table.told.says_votes()) else { return None };
    let votes = &table.columns[*at];
    let leads = |one: &Column, other: &Column| {
        2 * one.whole() > other.whole()
            && 10 * (0..table.rows()).filter(|&row| one.number(row) > other.number(row)).count() > table.rows()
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

/// Whether people or their lists win is a matter of law.
fn by_list(table: &Table, proposal: &Proposal) -> Option<Message> {
    let people =
        table.columns.iter().filter(|column| column.header == Some(Header::Choice) && column.kind == Kind::Text);
    let people = people.map(|column| (column.at + 1).to_string()).collect::<Vec<_>>().join(",");
    let votes = proposal.roles.votes.iter().map(|at| (at + 1).to_string()).collect::<Vec<_>>().join(",");
    (!people.is_empty()
        && !table.has_people_side_by_side()
        && choices(table, proposal).first()?.header == Some(Header::List))
    .then(|| {
        say!("votes are added up by list; to count each candidate, add --column choice={people} --column votes={votes}")
    })
}

/// Whoever stands unopposed has no votes to count.
fn without_poll(table: &Table, proposal: &Proposal) -> Option<Message> {
    let votes = &table.columns[*proposal.roles.votes.first().filter(|_| proposal.missing.0 > 0)?];
    let says: Vec<bool> = votes.texts.iter().map(|text| Word::Unopposed.is(text)).collect();
    let line = table.said(table.lines[votes.cells.iter().position(|cell| says[*cell as usize])?]);
    Some(say!("seats filled without a poll are not in the result; the first is in line {line}"))
}

fn choices<'t>(table: &'t Table, proposal: &Proposal) -> Vec<&'t Column> {
    table.at(&proposal.roles.choices)
}

/// The choice that has as much as all others together in every row, as the voters have, where no stated figure shows that it is none.
fn above_all<'t>(table: &'t Table, proposal: &Proposal) -> Option<&'t Column> {
    let choices = choices(table, proposal);
    let all = choices.whole();
    let bounds = |column: &Column| {
        column.account.is_some_and(|account| account != Account::Other) && 50 * column.whole() >= 49 * all
    };
    let largest = *choices.iter().max_by_key(|column| column.whole())?;
    let holds = |row| 2 * u128::from(largest.number(row)) >= u128::from(choices.sum_in(row));
    (choices.len() > 2
        && !proposal.judged.facts.stated
        && !table.columns.iter().any(bounds)
        && (0..table.rows()).all(holds))
    .then_some(largest)
}

/// A word within a name decides nothing. It is worth a question where the figures are those of voters too, or where all choices of a contest have one.
fn counts_voters(table: &Table, proposal: &Proposal) -> Option<Message> {
    let judged = &proposal.judged;
    let hints: Vec<bool> = judged.facts.choices.iter().map(|choice| words::hints_at_account(&choice.text)).collect();
    let all_hint = judged.contests.iter().find_map(|contest| {
        let (first, _) = contest.options.iter().max_by_key(|(_, votes)| *votes)?;
        let all = contest.options.len() > 1 && contest.options.iter().all(|(choice, _)| hints[*choice as usize]);
        (all && (proposal.votes != Votes::Header || contest.options.len() == 2))
            .then(|| &judged.facts.choices[*first as usize].text)
    });
    let name = all_hint.or_else(|| {
        above_all(table, proposal).map(|column| &column.name).filter(|name| words::hints_at_account(name))
    })?;
    Some(say!("“{name}” may count voters or ballots. If so, leave it out with --column \"none={name}\"."))
}

/// Of thousands of voters some stay away. Where the choices make all of them, one of the choices counts those.
fn nobody_away(table: &Table, proposal: &Proposal) -> Option<Message> {
    let all = choices(table, proposal).whole() + table.counting(Account::Invalid).map(Column::whole).sum::<u128>();
    let electors = table
        .counting(Account::Electors)
        .max_by_key(|column| column.whole())
        .filter(|column| all > 5000 && column.whole() == all)?;
    (!table.has(&[Account::Ballots, Account::Valid]))
        .then(|| say!("They add up to “{}”, so one of them may count those who did not vote.", electors.name))
}

/// A figure that is the same for all choices of a place belongs to the place.
fn same_for_all(table: &Table, Proposal { judged, roles, .. }: &Proposal) -> Option<Message> {
    let is_flat = |contest: &&Sums| {
        contest.options.len() > 2
            && contest.options.iter().all(|(_, votes)| *votes > 500 && *votes == contest.options[0].1)
    };
    (2 * judged.contests.iter().filter(is_flat).count() > judged.contests.len())
        .then(|| say!("“{}” is the same for all choices of a place.", table.columns[roles.votes[0]].name))
}

/// `True` and `False` say something of those who stand, as of an incumbent. No question is answered so.
fn flags(_: &Table, Proposal { judged, .. }: &Proposal) -> Option<Message> {
    let mut flags = judged.facts.choices.iter().filter(|choice| {
        Word::Flag.is(&choice.text) && choice.text.contains(char::is_alphabetic) && !words::is_answer(&choice.text)
    });
    let (one, other) = flags.next().zip(flags.next()).filter(|_| judged.facts.choices.len() < 6)?;
    Some(say!("“{}” and “{}” don't look like names.", one.text, other.text))
}

/// A total is never less than its parts. What only seems to be one by its name, and would lead, may be a choice.
fn no_total(table: &Table, proposal: &Proposal) -> Option<Message> {
    if proposal.judged.contests.len() != 1 || !proposal.judged.facts.stated {
        return None;
    }
    let (choices, at) = (choices(table, proposal), &proposal.roles.choices);
    let most = choices.iter().map(|column| column.whole()).max()?;
    let is_rival = |column: &&Column| {
        let behind = |row: &usize| {
            column.number(*row) > 0 && choices.iter().any(|choice| choice.number(*row) > column.number(*row))
        };
        matches!(column.account, Some(Account::Total | Account::Valid | Account::Ballots))
            && !at.contains(&column.at)
            && at.iter().any(|at| at.abs_diff(column.at) == 1)
            && column.whole() >= most
            && 10 * (0..table.rows()).filter(behind).count() > table.rows()
    };
    let rival = table.columns.iter().find(is_rival)?;
    Some(say!("“{}” seems to hold votes too, and is not counted.", rival.name))
}

/// Rows that each name a person, beside several others of the same place, are no places.
fn rows_of_people(table: &Table, proposal: &Proposal) -> Option<Message> {
    let rows = table.rows();
    let repeats = |column: &Column| {
        2 * (1..rows).filter(|&row| column.number(row) > 20 && column.number(row) == column.number(row - 1)).count()
            > rows
    };
    let voters = table.columns.iter().any(|column| column.account == Some(Account::Electors) && repeats(column));
    let named = |column: &&Column| matches!(column.header, Some(Header::Choice | Header::Party)) && column.distinct > 2;
    let name =
        &table.columns.iter().find(named).filter(|_| voters || choices(table, proposal).into_iter().any(repeats))?.name;
    Some(say!("The rows seem to be those of candidates or parties (“{name}”), and not of places."))
}

/// Whoever is often just ahead is sometimes behind. If not, the columns are those of the winner and the runner-up, whoever they are.
fn by_rank(table: &Table, proposal: &Proposal) -> Option<Message> {
    let mut choices = choices(table, proposal);
    choices.sort_by_cached_key(|column| column.whole());
    let [.., second, first] = choices[..] else { return None };
    let pairs = || (0..table.rows()).map(|row| (first.number(row), second.number(row)));
    let close = pairs().filter(|(first, second)| *second > 100 && first.abs_diff(*second) < first / 10).count();
    let apart = pairs().any(|(first, second)| second < first / 2);
    (close > 5 && apart && pairs().all(|(first, second)| first >= second)).then(|| {
        say!(
            "“{}” is never behind “{}”: they may be the winner and the runner-up of each row.",
            first.name,
            second.name
        )
    })
}

/// `Day 1`, `Day 2` and `Day 3` are no names, as `List 1` and `D1` may be. They are choices only if they make the valid votes.
fn numbered(table: &Table, proposal: &Proposal) -> Option<Message> {
    let choices = choices(table, proposal);
    let word = |column: &Column| {
        words::norm(&column.name).trim_end_matches(|last: char| last.is_ascii_digit() || last == ' ').to_owned()
    };
    let above = word(choices.first()?);
    let is_name = above.chars().count() < 3 || words::names_choice(&above) || words::speaks_of_votes(&above);
    let with_invalid = table.has(&[Account::Valid, Account::Invalid]);
    (choices.len() > 2 && !is_name && !with_invalid && choices.iter().all(|column| word(column) == above))
        .then(|| say!("“{above}” stands above them all."))
}

/// Places differ in size. Rounded shares make about a hundred everywhere, or a little less in opinion polls.
fn percentages(table: &Table, proposal: &Proposal) -> Option<Message> {
    let (choices, rows) = (choices(table, proposal), table.rows());
    let sums = || (0..rows).map(|row| u128::from(choices.sum_in(row)));
    let least = if rows > 20 { 70 } else { 99 };
    let of_ballots = table.has(&[Account::Valid, Account::Invalid]);
    (rows > 4 && !of_ballots && 10 * sums().filter(|sum| (least..=101).contains(sum)).count() > 9 * rows)
        .then_some(say!("They make about 100 in every row, as percentages do."))
}

/// Beside the choices may stand one more, whose votes a spreadsheet has rounded: `1.2E+03`.
fn no_whole_numbers(table: &Table, proposal: &Proposal) -> Option<Message> {
    let is_rounded = |text: &&str| text.contains("E+");
    let beside = |column: &&Column| {
        column.kind == Kind::Share
            && column.header.is_none()
            && column.account.is_none()
            && proposal.roles.choices.iter().any(|at| at.abs_diff(column.at) == 1)
    };
    let mut others = table.columns.iter().filter(beside).filter(|_| !proposal.judged.facts.stated);
    let (column, cell) =
        others.find_map(|column| Some((column, column.texts.iter().map(AsRef::as_ref).find(is_rounded)?)))?;
    Some(say!(
        "“{}” holds no whole numbers: {}. Votes are counted one by one. Which column holds them?",
        column.name,
        cell
    ))
}

/// Where everybody has one row, those of a contest follow each other. A column that changes back and forth among them may only describe people.
fn interleaved(table: &Table, proposal: &Proposal) -> Option<Message> {
    let rows = table.rows();
    let people: usize = proposal.judged.contests.iter().map(|contest| contest.options.len()).sum();
    let columns = table.at(&proposal.roles.contests);
    if rows < 30 || (10 * people < 7 * rows && !table.head.is_empty()) || Groups::by(&columns, rows).are_sorted() {
        return None;
    }
    let describes = |column: &&&Column| {
        let others =
            Groups::by(&columns.iter().copied().filter(|other| other.at != column.at).collect::<Vec<_>>(), rows);
        let few = (2..9).contains(&column.distinct) && !column.time && column.header != Some(Header::Party);
        let changes = (1..rows).filter(|&row| column.name_code(row) != column.name_code(row - 1)).count();
        few && 4 * changes > rows && (column.header.is_none() || (others.count() > 5 && others.are_sorted()))
    };
    let name = &columns.iter().find(describes)?.name;
    Some(say!(
        "“{name}” may describe the candidates and not name their contest. If so, leave it out with --column \"none={name}\"."
    ))
}

/// Where everybody has one row, the shares of rivals are of one total. Those in a list of winners are not.
fn other_totals(table: &Table, Proposal { judged, .. }: &Proposal) -> Option<Message> {
    let people: usize = judged.contests.iter().map(|contest| contest.options.len()).sum();
    let of_votes = |column: &&Column| {
        column.kind == Kind::Share
            && (column.name.contains('%') || Word::Share.is_in(&column.name))
            && !words::hints_at_account(&column.name)
    };
    let mut all = table.columns.iter().filter(of_votes).peekable();
    let name = &all.peek().filter(|_| 10 * people > 9 * judged.facts.list.len())?.name;
    all.all(|shares| shares::of_other_totals(&judged.facts.list, shares)).then(|| {
        say!("The shares in “{}” are of different totals, so the rows may belong to different contests.", name)
    })
}

/// Voters register by party, and many without one.
fn registered(table: &Table, proposal: &Proposal) -> Option<Message> {
    let said = match proposal.roles.votes[..] {
        [at] => table.columns[at].header == Some(Header::Votes),
        _ => proposal.votes == Votes::Header,
    };
    let mut choices = proposal.judged.facts.choices.iter().filter(|_| !said);
    choices
        .find(|choice| Word::Unenrolled.is(&choice.text))
        .map(|choice| say!("“{}” suggests that these are registered voters.", choice.text))
}

/// Two columns of names under one header belong to two tables that are printed side by side.
fn two_tables(table: &Table, proposal: &Proposal) -> Option<Message> {
    let names = choices(table, proposal);
    let again = |one: &&&Column| names.iter().any(|other| other.at > one.at + 1 && other.name == one.name);
    let name = &names.iter().find(again)?.name;
    Some(say!("Several of them are called “{name}”."))
}

/// Where people stand side by side, somebody else may have a column of votes that is headed in another way.
fn other_votes(table: &Table, proposal: &Proposal) -> Option<Message> {
    let votes = &table.columns[proposal.roles.votes[0]];
    if !table.has_people_side_by_side() {
        return None;
    }
    let rows: Vec<usize> = (0..table.rows()).collect();
    let lines: Vec<_> = rows.chunk_by(|one, next| table.lines[*one] == table.lines[*next]).collect();
    // What is the sum of the votes of its line, or the most of them, says nothing new.
    let is_new = |column: &Column, rows: &[usize]| {
        let (own, all) = (column.number(rows[0]), rows.iter().map(|row| votes.number(*row)));
        let is_sum = u128::from(own) == all.clone().map(u128::from).sum();
        own > 0 && rows.iter().all(|row| column.number(*row) == own) && !is_sum && Some(own) != all.max()
    };
    let is_other = |column: &&Column| {
        column.at < proposal.roles.choices[0]
            && column.at != votes.at
            && column.may_hold_votes()
            && 20 * lines.iter().filter(|rows| is_new(column, rows)).count() > lines.len()
    };
    table
        .columns
        .iter()
        .find(is_other)
        .map(|column| say!("“{}” seems to hold votes too, and is not counted.", column.name))
}

/// Most votes are cast where somebody stands against somebody else. If not, the contests are cut too fine or the names are those of places.
fn unopposed(table: &Table, proposal: &Proposal) -> Option<Message> {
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
    let doubtful = !headed || (of_party && table.primary != Some(true));
    (doubtful && alone.len() > 10 && 4 * alone.iter().sum::<u128>() > 3 * all)
        .then(|| say!("In {} contests there would be only one choice.", alone.len()))
}

/// Places with voters and without a single vote may not have reported, which matters where they have more voters than the first is ahead.
fn without_votes(table: &Table, proposal: &Proposal) -> Option<Message> {
    let ([contest], choices) = (&proposal.judged.contests[..], choices(table, proposal)) else { return None };
    let electors = table.columns.iter().find(|column| column.account == Some(Account::Electors))?;
    let is_empty = |row: &usize| electors.number(*row) > 0 && choices.iter().all(|column| column.number(*row) == 0);
    let line = table.said(table.lines[(0..table.rows()).find(is_empty)?]);
    let voters = (0..table.rows()).filter(is_empty).fold(0_u64, |sum, row| sum.saturating_add(electors.number(row)));
    let mut sums: Vec<u64> = contest.options.iter().map(|(_, sum)| *sum).collect();
    sums.sort_unstable();
    let [.., second, first] = sums[..] else { return None };
    (voters >= first - second).then(|| say!("places with {voters} voters have no votes, the first in line {line}; if they have not reported yet, the lead may change"))
}
