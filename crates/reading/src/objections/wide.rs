//! Objections where a row is a place, and the choices have a column each.

use saylau_tally::message::{Message, say};

use super::{choices, unexplained};
use crate::column::{Column, Columns, Kind};
use crate::forms::{Proposal, Votes, bounds};
use crate::table::Table;
use crate::tolerance::{FEW, HALF, NEARLY_ALL, TWO_THIRDS, ratio};
use crate::words::{self, Account, Header, Word};

/// So many rows show whether their figures are ranks.
const LOOKED_AT: usize = 1000;

/// The choice that has as much as all others together in nearly every row, as the voters have, where no stated figure shows that it is none.
pub(super) fn above_all<'t>(table: &'t Table, proposal: &Proposal) -> Option<&'t Column> {
    let choices = choices(table, proposal);
    let all = choices.whole();
    let states_all = |column: &Column| {
        column.account.is_some_and(|account| account != Account::Other) && 50 * column.whole() >= 49 * all
    };
    let largest = *choices.iter().max_by_key(|column| column.whole())?;
    let holds = |row| ratio(u128::from(largest.number(row)), u128::from(choices.sum_in(row))) >= HALF;
    (choices.len() > 2
        && !proposal.judged.facts.stated
        && !table.columns.iter().any(states_all)
        && 50 * (0..table.rows()).filter(|row| holds(*row)).count() > 49 * table.rows())
    .then_some(largest)
}

/// Where nearly every row has 1, 2, 3 and so on, each once, the sums would elect whoever is liked least.
pub(crate) fn ranks(table: &Table, proposal: &Proposal) -> Option<Message> {
    let choices = choices(table, proposal);
    let is_order = |columns: &[&Column], row: usize| {
        let mut ranks: Vec<u64> = columns.iter().map(|column| column.number(row)).filter(|rank| *rank > 0).collect();
        ranks.sort_unstable();
        ranks.len() > 1 && ranks.into_iter().zip(1..).all(|(rank, place)| rank == place)
    };
    let rows = table.rows().min(LOOKED_AT);
    let hold_ranks = |columns: &[&Column]| ratio((0..rows).filter(|&row| is_order(columns, row)).count(), rows) > HALF;
    // Something else may stand before or behind them.
    let mut fewer = choices.windows(choices.len().saturating_sub(1).max(3));
    (rows > 3 && (hold_ranks(&choices) || fewer.any(hold_ranks)))
        .then(|| say!("Most rows hold 1, 2 and so on, so these may be ranks."))
}

/// Voters by age or sex add up as votes do. Where one range begins behind another, they are no numbers of lists.
pub(crate) fn ages(table: &Table, proposal: &Proposal) -> Option<Message> {
    let range = |column: &Column| {
        let (from, to) = column.name.split_once(['-', '–'])?;
        from.trim().parse::<u8>().ok().zip(to.trim().parse::<u8>().ok()).filter(|(from, to)| from < to)
    };
    let follows =
        |pair: &&[&Column]| range(pair[0]).zip(range(pair[1])).is_some_and(|(one, next)| one.1.abs_diff(next.0) < 2);
    let choices = choices(table, proposal);
    let are_sexes = |pair: &&[&Column]| choices.len() == 2 && pair.iter().all(|column| Word::Sex.is(&column.name));
    let pair = choices.windows(2).find(|pair| follows(pair) || are_sexes(pair))?;
    Some(say!("“{}” and “{}” don't look like names.", pair[0].name, pair[1].name))
}

/// A word within a name decides nothing. It is worth a question where the figures are those of voters too, or where all choices of a contest have one.
pub(crate) fn counts_voters(table: &Table, proposal: &Proposal) -> Option<Message> {
    let judged = &proposal.judged;
    let hints: Vec<bool> = judged.facts.choices.iter().map(|choice| words::hints_at_account(&choice.text)).collect();
    let all_hint = judged.contests.iter().find_map(|contest| {
        let (first, _) = contest.options.iter().max_by_key(|(_, votes)| *votes)?;
        let all = contest.options.len() > 1 && contest.options.iter().all(|(choice, _)| hints[*choice as usize]);
        (all && (proposal.votes != Votes::Header || contest.options.len() == 2))
            .then(|| judged.facts.choices[*first as usize].text.clone())
    });
    let name = all_hint.or_else(|| {
        // Whoever has little more than half of the votes has less in some of many places.
        let is_close =
            |column: &Column| table.rows() > 11 && ratio(column.whole(), choices(table, proposal).whole()) < TWO_THIRDS;
        above_all(table, proposal)
            .filter(|column| words::hints_at_account(&column.name) || is_close(column))
            .map(|column| if column.name.is_empty() { (column.at + 1).to_string() } else { column.name.clone() })
    })?;
    Some(may_count_voters(&name))
}

fn may_count_voters(name: &str) -> Message {
    say!("“{name}” may count voters or ballots. If so, leave it out with --column \"none={name}\".")
}

/// What is headed as voters is taken for a name where somebody has more. But that one may be the inhabitants, and the smaller ones the choices.
pub(crate) fn above_voters(table: &Table, proposal: &Proposal) -> Option<Message> {
    let choices = choices(table, proposal);
    let is_voters = |column: &&&Column| {
        matches!(column.account, Some(Account::Electors | Account::Ballots)) && bounds(column, &choices, 4)
    };
    let voters = choices.iter().find(is_voters).filter(|_| !proposal.judged.facts.stated)?;
    let first = choices.iter().max_by_key(|column| column.whole())?;
    Some(say!(
        "“{}” has more than “{}”. If it holds no votes, leave it out with --column \"none={name}\".",
        first.name,
        voters.name,
        name = first.name
    ))
}

/// Columns that are called somebody's votes come before those that only add up.
pub(crate) fn called_votes(table: &Table, proposal: &Proposal) -> Option<Message> {
    let is_called =
        |column: &&Column| column.header.is_none() && column.may_hold_votes() && !words::hints_at_account(&column.name);
    let choices = choices(table, proposal);
    let others: Vec<&Column> = unexplained(table, proposal).into_iter().filter(is_called).collect();
    let leader = choices.iter().max_by_key(|column| column.whole()).filter(|leader| !is_called(leader))?;
    if !proposal.judged.facts.stated
        && choices.iter().filter(|column| is_called(column)).count() > 1
        && choices.iter().any(|column| column.answers)
    {
        return Some(may_count_voters(&leader.name));
    }
    let first = others
        .first()
        .filter(|_| others.len() > 1 && proposal.votes != Votes::Sum && !choices.iter().any(is_called))?;
    Some(say!("“{}” seems to hold votes too, and is not counted.", first.name))
}

/// Of thousands of voters some stay away. Where the choices make all of them, one of the choices counts those.
pub(crate) fn nobody_away(table: &Table, proposal: &Proposal) -> Option<Message> {
    let all = choices(table, proposal).whole() + table.counting(Account::Invalid).map(Column::whole).sum::<u128>();
    let electors = table
        .counting(Account::Electors)
        .max_by_key(|column| column.whole())
        .filter(|column| all > 5000 && column.whole() == all)?;
    (!table.has(&[Account::Ballots, Account::Valid]))
        .then(|| say!("They add up to “{}”, so one of them may count those who did not vote.", electors.name))
}

/// A total is never less than its parts. What only seems to be one by its name, and would lead, may be a choice.
pub(crate) fn no_total(table: &Table, proposal: &Proposal) -> Option<Message> {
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
            && ratio((0..table.rows()).filter(behind).count(), table.rows()) > FEW
    };
    let rival = table.columns.iter().find(is_rival)?;
    Some(say!("“{}” seems to hold votes too, and is not counted.", rival.name))
}

/// Rows that each name a person, beside several others of the same place, are no places.
pub(crate) fn rows_of_people(table: &Table, proposal: &Proposal) -> Option<Message> {
    let rows = table.rows();
    let repeats = |column: &Column| {
        2 * (1..rows).filter(|&row| column.number(row) > 20 && column.number(row) == column.number(row - 1)).count()
            > rows
    };
    let voters = table.columns.iter().any(|column| {
        matches!(column.account, Some(Account::Electors | Account::Valid | Account::Total)) && repeats(column)
    });
    let repeated = voters || choices(table, proposal).into_iter().any(repeats);
    let named = |column: &&Column| {
        repeated && matches!(column.header, Some(Header::Choice | Header::Party)) && column.distinct > 2
    };
    let has_places = table.columns.iter().any(|column| matches!(column.header, Some(Header::Place | Header::Contest)));
    let names_rows = |column: &&Column| {
        !has_places
            && column.kind == Kind::Text
            && column.distinct == rows
            && words::names_choice(&column.name)
            && column.at < proposal.roles.choices[0]
            && table.columns[..column.at].iter().all(|other| other.kind != Kind::Text)
    };
    let name = &table.columns.iter().find(|column| named(column) || names_rows(column))?.name;
    Some(say!("The rows seem to be those of candidates or parties (“{name}”), and not of places."))
}

/// Whoever is often just ahead is sometimes behind. If not, the columns are those of the winner and the runner-up, whoever they are.
pub(crate) fn by_rank(table: &Table, proposal: &Proposal) -> Option<Message> {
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
pub(crate) fn numbered(table: &Table, proposal: &Proposal) -> Option<Message> {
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

/// Beside the choices may stand one more, whose votes a spreadsheet has rounded: `1.2E+03`.
pub(crate) fn no_whole_numbers(table: &Table, proposal: &Proposal) -> Option<Message> {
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
        "“{}” holds no whole numbers ({}). Votes are counted one by one. Which column holds them?",
        column.name,
        cell
    ))
}

/// Places differ in size. Rounded shares make about a hundred everywhere, or a little less in opinion polls.
pub(crate) fn percentages(table: &Table, proposal: &Proposal) -> Option<Message> {
    let (choices, rows) = (choices(table, proposal), table.rows());
    let sums = || (0..rows).map(|row| u128::from(choices.sum_in(row)));
    let least = if rows > 20 { 70 } else { 99 };
    let of_ballots = table.has(&[Account::Valid, Account::Invalid]);
    (rows > 4 && !of_ballots && ratio(sums().filter(|sum| (least..=101).contains(sum)).count(), rows) > NEARLY_ALL)
        .then_some(say!("They make about 100 in every row, as percentages do."))
}
