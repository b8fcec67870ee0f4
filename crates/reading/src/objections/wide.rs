//! Objections to a wide reading, with a row per place and a column per choice.

use saylau_tally::message::{Message, say};

use super::{choices, unexplained};
use crate::column::{Column, Columns, Kind};
use crate::forms::{Proposal, Votes, is_upper_bound};
use crate::table::Table;
use crate::tolerance::{ALL_BUT_NEGLIGIBLE, FEW, FIFTH, HALF, NEARLY_ALL, TWO_THIRDS, ratio};
use crate::words::{self, Account, Header, Word};

/// The number of rows sampled to detect ranks.
const SAMPLED_ROWS: usize = 1000;

/// Finds a supposed choice with at least half of the row's sum in 98 % of rows, as a total or voters column has. `None`
/// if a stated total confirms the choices.
pub(super) fn suspected_total_column<'t>(table: &'t Table, proposal: &Proposal) -> Option<&'t Column> {
    let choices = choices(table, proposal);
    let all = choices.whole();
    let states_all = |column: &Column| {
        column.account.is_some_and(|account| account != Account::Other)
            && ratio(column.whole(), all) >= ALL_BUT_NEGLIGIBLE
    };
    let largest = *choices.iter().max_by_key(|column| column.whole())?;
    let holds = |row| ratio(u128::from(largest.number(row)), u128::from(choices.sum_in(row))) >= HALF;
    (choices.len() > 2
        && !proposal.judged.facts.stated
        && !table.columns.iter().any(states_all)
        && ratio((0..table.rows()).filter(|row| holds(*row)).count(), table.rows()) > ALL_BUT_NEGLIGIBLE)
        .then_some(largest)
}

/// The fewest rows in which 1, 2, 3 are more likely ranks than votes.
const MIN_RANKED_ROWS: usize = 4;

/// Objects if most rows hold 1, 2, 3 and so on, each once: summing ranks would elect the least preferred candidate.
pub(crate) fn ranks(table: &Table, proposal: &Proposal) -> Option<Message> {
    let choices = choices(table, proposal);
    let is_order = |columns: &[&Column], row: usize| {
        let mut ranks: Vec<u64> = columns.iter().map(|column| column.number(row)).filter(|rank| *rank > 0).collect();
        ranks.sort_unstable();
        ranks.len() > 1 && ranks.into_iter().zip(1..).all(|(rank, place)| rank == place)
    };
    let rows = table.rows().min(SAMPLED_ROWS);
    let hold_ranks = |columns: &[&Column]| ratio((0..rows).filter(|&row| is_order(columns, row)).count(), rows) > HALF;
    // Also try without the first or the last column, which may be something else.
    let mut fewer = choices.windows(choices.len().saturating_sub(1).max(3));
    (rows >= MIN_RANKED_ROWS && (hold_ranks(&choices) || fewer.any(hold_ranks)))
        .then(|| say!("Most rows hold 1, 2 and so on, so these may be ranks."))
}

/// Objects if the headers are consecutive age ranges or the two sexes: such groups of voters add up as votes do.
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

/// In up to this many places, a narrow winner may have a majority everywhere.
const FEW_PLACES: usize = 11;

/// Objects if a supposed choice may count voters or ballots: its figures look like a total, or every choice of a
/// contest has such a word in its name. One such word alone decides nothing.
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
        // A real candidate with little over half of the votes would fall below half in some of many places.
        let is_close = |column: &Column| {
            table.rows() > FEW_PLACES && ratio(column.whole(), choices(table, proposal).whole()) < TWO_THIRDS
        };
        suspected_total_column(table, proposal)
            .filter(|column| words::hints_at_account(&column.name) || is_close(column))
            .map(|column| if column.name.is_empty() { (column.at + 1).to_string() } else { column.name.clone() })
    })?;
    Some(may_count_voters(&name))
}

fn may_count_voters(name: &str) -> Message {
    say!("“{name}” may count voters or ballots. If so, leave it out with --column \"none={name}\".")
}

/// Objects if a supposed candidate exceeds a voters column, which was therefore taken for a name. The candidate may be
/// the population instead, and the smaller columns the choices.
pub(crate) fn above_voters(table: &Table, proposal: &Proposal) -> Option<Message> {
    let choices = choices(table, proposal);
    let is_voters = |column: &&&Column| {
        matches!(column.account, Some(Account::Electors | Account::Ballots)) && is_upper_bound(column, &choices, FIFTH)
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

/// Objects if columns headed as somebody's votes are left out or outranked in favour of columns that merely add up.
pub(crate) fn ignores_vote_columns(table: &Table, proposal: &Proposal) -> Option<Message> {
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

/// Among up to this many voters, turnout may be complete.
const FEW_VOTERS: u128 = 5000;

/// Objects if the choices add up exactly to thousands of registered voters: turnout is never complete, so one of them
/// must be the abstentions.
pub(crate) fn full_turnout(table: &Table, proposal: &Proposal) -> Option<Message> {
    let all = choices(table, proposal).whole() + table.counting(Account::Invalid).map(Column::whole).sum::<u128>();
    let electors = table
        .counting(Account::Electors)
        .max_by_key(|column| column.whole())
        .filter(|column| all > FEW_VOTERS && column.whole() == all)?;
    (!table.has(&[Account::Ballots, Account::Valid]))
        .then(|| say!("They add up to “{}”, so one of them may count those who did not vote.", electors.name))
}

/// Objects if a column headed as a total is often less than a choice and would lead the contest: it may be a choice.
pub(crate) fn total_may_be_choice(table: &Table, proposal: &Proposal) -> Option<Message> {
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

/// Figures up to this repeat from row to row by chance.
const SMALL_FIGURE: u64 = 20;

/// Objects if the rows of a supposed wide table are candidates or parties rather than places.
pub(crate) fn rows_of_people(table: &Table, proposal: &Proposal) -> Option<Message> {
    // The corner of a transposed table heads what are now the columns.
    if table.turned {
        return None;
    }
    let rows = table.rows();
    let repeats = |column: &Column| {
        2 * (1..rows)
            .filter(|&row| column.number(row) > SMALL_FIGURE && column.number(row) == column.number(row - 1))
            .count()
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

/// With up to this many votes, a close result says little.
const FEW_VOTES: u64 = 100;

/// A row is close if the margin is less than one in this many of the winner's votes.
const CLOSE_MARGIN_ONE_IN: u64 = 10;

/// One candidate may win up to this many close rows by chance.
const FEW_CLOSE_ROWS: usize = 5;

/// Objects if the largest column is often close to the second and never below it: they may be each row's winner and
/// runner-up rather than two candidates.
pub(crate) fn looks_like_winner_and_runner_up(table: &Table, proposal: &Proposal) -> Option<Message> {
    let mut choices = choices(table, proposal);
    choices.sort_by_cached_key(|column| column.whole());
    let [.., second, first] = choices[..] else { return None };
    let pairs = || (0..table.rows()).map(|row| (first.number(row), second.number(row)));
    let close = pairs()
        .filter(|(first, second)| *second > FEW_VOTES && first.abs_diff(*second) < first / CLOSE_MARGIN_ONE_IN)
        .count();
    let apart = pairs().any(|(first, second)| second < first / 2);
    (close > FEW_CLOSE_ROWS && apart && pairs().all(|(first, second)| first >= second)).then(|| {
        say!(
            "“{}” is never behind “{}”: they may be the winner and the runner-up of each row.",
            first.name,
            second.name
        )
    })
}

/// A shorter prefix, such as the `D` of `D1`, is a code for a choice and not a word.
const MIN_WORD_LETTERS: usize = 3;

/// Objects to headers such as `Day 1`, `Day 2` and `Day 3`, which, unlike `List 1` or `D1`, are not names. Accepted if
/// the table has valid or invalid ballots.
pub(crate) fn numbered_headers(table: &Table, proposal: &Proposal) -> Option<Message> {
    let choices = choices(table, proposal);
    let word = |column: &Column| {
        words::norm(&column.name).trim_end_matches(|last: char| last.is_ascii_digit() || last == ' ').to_owned()
    };
    let above = word(choices.first()?);
    let is_name =
        above.chars().count() < MIN_WORD_LETTERS || words::names_choice(&above) || words::speaks_of_votes(&above);
    let with_invalid = table.has(&[Account::Valid, Account::Invalid]);
    (choices.len() > 2 && !is_name && !with_invalid && choices.iter().all(|column| word(column) == above))
        .then(|| say!("“{above}” stands above them all."))
}

/// Objects to a column next to the choices whose numbers a spreadsheet has rounded (`1.2E+03`): it may be one more
/// choice.
pub(crate) fn rounded_neighbour(table: &Table, proposal: &Proposal) -> Option<Message> {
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

/// More rows than this are unlikely to be real places of nearly equal size.
const MANY_ROWS: usize = 20;

/// The least that the percentages of an opinion poll add up to, without the undecided.
const MIN_POLL_SUM: u128 = 70;

/// The least that rounded percentages add up to.
const MIN_ROUNDED_SUM: u128 = 99;

/// Up to this many rows may add up to about 100 by chance.
const FEW_ROWS: usize = 4;

/// The most that rounded percentages add up to.
const MAX_ROUNDED_SUM: u128 = 101;

/// Objects if nearly every row adds up to about 100, or a little less as in opinion polls: real places differ in size.
pub(crate) fn percentages(table: &Table, proposal: &Proposal) -> Option<Message> {
    let (choices, rows) = (choices(table, proposal), table.rows());
    let sums = || (0..rows).map(|row| u128::from(choices.sum_in(row)));
    let least = if rows > MANY_ROWS { MIN_POLL_SUM } else { MIN_ROUNDED_SUM };
    let of_ballots = table.has(&[Account::Valid, Account::Invalid]);
    (rows > FEW_ROWS
        && !of_ballots
        && ratio(sums().filter(|sum| (least..=MAX_ROUNDED_SUM).contains(sum)).count(), rows) > NEARLY_ALL)
        .then_some(say!("They make about 100 in every row, as percentages do."))
}
