//! Finds the columns of ranked ballots, and asks where numbers may be ranks or points.

use std::collections::BTreeSet;

use saylau_i18n::message::msg;
use saylau_sources::form::{Question, ValueKind};
use saylau_tally::count::Account;

use super::contests::Part;
use super::headings::{self, Numbered};
use super::roles::has_marks;
use super::shape::unknown_figures;
use super::votes::Vote;
use super::{Answer, Argument, Request, Role, grids};
use crate::dictionary::cells::{figure, is_nothing};
use crate::dictionary::words::{self, Match};
use crate::questions::asker::Confirm;
use crate::questions::{Asker, Check, listed};
use crate::table::Table;
use crate::table::figures::is_descriptive;

/// The value of `--confirm` which says that 0 is the first rank.
const FROM_ZERO: &str = "reading=from-zero";

/// Returns `true` if a rank cell means that its candidate is unranked.
pub(crate) fn is_unranked(cell: &str) -> bool {
    is_nothing(cell)
        || matches!(cell, "*" | "-1" | "-99")
        || words::is(cell, "unranked")
        || words::no_vote(cell) == Some(Account::Blank)
}

/// Returns the columns of ranks and preferences.
pub(crate) fn columns(table: &Table) -> Vec<usize> {
    table.columns_where(|role| matches!(role, Role::Rank | Role::Preference))
}

/// Returns the column with the rank of the choice in each row, if a ballot has a row for each rank.
pub(crate) fn rank_column(table: &Table) -> Option<usize> {
    match table.columns(Role::Rank)[..] {
        [column] if table.has(Role::Choice) => Some(column),
        _ => None,
    }
}

/// Asks what the numbers in `columns` mean.
fn ask_about_numbers(table: &Table, columns: &[usize], answers: impl IntoIterator<Item = Answer>, asker: &mut Asker) {
    let headers = listed(columns.iter().map(|column| table.headers[*column].as_str()));
    table.ask(asker, msg!("ask-number-meaning", headers), answers);
}

/// Finds ranks and numbered choices by their headers, or by their cells under a ranked rule.
pub(crate) fn assign(table: &mut Table, request: &Request, asker: &mut Asker) {
    let stated = table.columns(Role::Rank);
    if stated.len() > 1 && table.mostly(stated[0], |cell| headings::rank(cell).is_none() && !is_unranked(cell)) {
        for column in stated {
            table.roles[column] = Some(Role::Preference);
        }
    }
    let is_ranked = |table: &Table, column: usize| super::agenda::for_column(table, column, request).is_ranked();

    if request.reading.is_strict || table.has(Role::Option) {
        return;
    }
    if request.choices.is_ranked() {
        add_offices(table);
    }
    let heads_choice = |column: &usize| {
        words::match_header(&table.headers[*column])
            .is_some_and(|(role, how)| role == Role::Choice && how < Match::Whole)
    };
    let has_choice = table.has(Role::Choice) || table.open_columns().iter().any(heads_choice);
    for (_, series) in grids::by_series(table, &table.open_columns()).into_iter().filter(|(title, _)| title.is_some()) {
        let numbered: Vec<Numbered> =
            series.iter().filter_map(|column| Numbered::parse(&table.headers[*column])).collect();
        let is_whole = numbered.len() > 1
            && numbered[0].number < 2
            && numbered.windows(2).all(|pair| pair[0].number + 1 == pair[1].number);
        let says_rank = numbered.iter().any(|own| own.is_rank);
        let role = if !is_whole
            || series.iter().all(|column| has_marks(table, *column))
            || (table.has_numbers(series[0]) && (has_choice || !is_ranked(table, series[0])))
        {
            continue;
        } else if table.has_numbers(series[0]) && !says_rank {
            let answers = [
                table.answer(Role::Preference, &series, msg!("choice-candidate-numbers")),
                table.answer(Role::Rank, &series, msg!("choice-ranks")),
            ];
            return ask_about_numbers(table, &series, answers, asker);
        } else if says_rank || is_ranked(table, series[0]) {
            Role::Preference
        } else if has_choice || table.has_numbers(series[1]) {
            continue;
        } else {
            Role::Choice
        };
        table.infer_all(series, role);
    }
    for column in table.open_columns() {
        let is_order = |cell: &str| cell.split('>').filter(|name| name.contains(char::is_alphabetic)).count() > 1;
        if table.mostly(column, is_order)
            || (is_ranked(table, column)
                && (table.filled(column).iter().any(|value| is_order(&value.text))
                    || has_lists_in_any_order(table, column)))
        {
            table.infer(column, Role::Preference);
        } else if has_choice
            && words::exact_role(&table.headers[column]) == Some(Role::Rank)
            && !table.has_numbers(column)
            && table.mostly(column, |cell| headings::rank(cell).is_some())
        {
            table.infer(column, Role::Rank);
        }
    }
    let may_be_candidate = |column: &usize| {
        let header = &table.headers[*column];
        let is_about_row = is_descriptive(table, *column) || words::is(header, "ballot-count");
        headings::split(header).is_some()
            || (!header.is_empty() && !has_choice && words::exact_role(header).is_none() && !is_about_row)
    };
    let open = table.open_where(may_be_candidate);
    for (title, group) in grids::by_title(table, &open) {
        let is_rank = |cell: &str| headings::rank(cell).is_some_and(|rank| rank <= group.len() as u64);
        let has_ranks = |column: &usize| {
            table.filled(*column).is_empty() || table.mostly(*column, |cell| is_rank(cell) || is_unranked(cell))
        };
        let own: Vec<usize> = group.iter().copied().filter(has_ranks).collect();
        let cells = || own.iter().flat_map(|column| table.filled(*column)).map(|value| value.text);
        let has_ordinals = || cells().any(|cell| is_rank(&cell) && figure(&cell).is_none());
        let is_unopposed = is_ranked(table, group[0])
            && title.is_some()
            && own.len() == 1
            && group.len() == 1
            && table.has_numbers(own[0]);
        if is_unopposed
            || own.len() > 1
                && cells().any(|cell| headings::rank(&cell) > Some(1))
                && (is_ranked(table, group[0]) || has_ordinals())
        {
            table.infer_all(own, Role::Rank);
        }
    }
}

/// Assigns the other roles of a ranked table, and asks about numbers on ballots that no rule or header explains.
pub(crate) fn complete(table: &mut Table, request: &Request, asker: &mut Asker) {
    if request.reading.is_strict {
        return;
    }
    if table.has(Role::Preference) || table.columns(Role::Rank).len() > 1 {
        let is_count = |column: &usize| match table.roles[*column] {
            None => table.header_is(*column, "ballot-count") && table.has_numbers(*column),
            Some(role) => matches!(role, Role::Votes | Role::Account(Account::InBoxes)),
        };
        if let [column] = (0..table.width()).filter(is_count).collect::<Vec<_>>()[..]
            && !table.has(Role::Weight)
        {
            table.infer(column, Role::Weight);
        }
    }
    let names_ballots = table.identifies_ballots();
    let has_votes = table.has_where(|role| {
        role.is_figure() || matches!(role, Role::Choice | Role::Party | Role::Rank | Role::Preference | Role::Score)
    });
    let mut figures = unknown_figures(table);
    // The ballot paper may have named the columns of the candidates.
    let options = table.columns(Role::Option);
    let are_named_by_paper = names_ballots && !options.iter().all(|column| has_marks(table, *column));
    figures.extend(
        options.iter().filter(|column| {
            are_named_by_paper && !request.reading.states(Role::Option) && table.has_numbers(**column)
        }),
    );
    let weights: Vec<usize> = figures.extract_if(.., |column| table.header_is(*column, "weight")).collect();
    if request.choices.is_ranked()
        && table.has(Role::Choice)
        && figures.len() > 1
        && columns(table).is_empty()
        && !names_ballots
    {
        return table.ask(asker, msg!("ranks-transposed"), [Answer::advice(msg!("hint-transpose-ranks"))]);
    }
    for (title, group) in grids::by_title(table, &figures) {
        let is_ranking = |row: usize| {
            let numbers: Vec<u64> = group.iter().filter_map(|column| figure(table.cell(row, *column))).collect();
            numbers.contains(&1) && numbers.iter().all(|number| *number <= group.len() as u64)
        };
        let look_ranked = || !table.has_where(Role::is_place) && table.counted.iter().all(is_ranking);
        let contains_ballots = (title.is_some() && table.form.is_some())
            || are_named_by_paper
            || (!has_votes && (names_ballots || look_ranked()));
        if group.len() > 1 && contains_ballots && !group.iter().all(|column| has_marks(table, *column)) {
            let answer = |role, meaning| table.answer(role, &group, meaning);
            let answers = [answer(Role::Rank, msg!("choice-ranks")), answer(Role::Score, msg!("choice-points"))];
            let unweighted = || [table.column_option(Role::Score, &group), table.column_option(Role::None, &weights)];
            let weighted = (!weights.is_empty()).then(|| Answer::new(unweighted(), msg!("choice-weighted-points")));
            let answers = answers.into_iter().chain(weighted).chain([answer(Role::None, msg!("choice-not-needed"))]);
            ask_about_numbers(table, &group, answers, asker);
        }
    }
}

/// Returns the numbers that a row has in `columns`.
fn numbers(table: &Table, row: usize, columns: &[usize], question: &Question) -> Vec<u64> {
    let cells = columns.iter().map(|column| table.cell(row, *column));
    let cells = cells.filter(|cell| !question.blank.iter().any(|blank| blank == cell));
    cells.filter_map(|cell| question.same.get(cell).map_or(cell, String::as_str).parse().ok()).collect()
}

fn points(table: &Table, row: usize, columns: &[usize], question: &Question) -> u64 {
    numbers(table, row, columns, question).into_iter().fold(0, u64::saturating_add)
}

/// Returns the most points that one ballot gives, or `None` if the ballots have no points.
pub(super) fn most_points(part: &Part) -> Option<u64> {
    let (question, columns) = (&part.vote.question, part.vote.columns());
    let points = |row: usize| points(part.table, row, &columns, question);
    (question.holds == ValueKind::Scores).then(|| part.rows.iter().map(points).fold(1, u64::max))
}

/// Returns how many ballots have numbers in `columns` that satisfy `test`, and how many have any.
fn share(table: &Table, columns: &[usize], question: &Question, test: impl Fn(&[u64]) -> bool) -> (u64, u64) {
    let rows = table.counted.iter().map(|row| (numbers(table, row, columns, question), table.rows.counts.at(row)));
    let filled = rows.filter(|(numbers, _)| !numbers.is_empty());
    filled.fold((0, 0), |(some, all), (numbers, rows)| (some + u64::from(test(&numbers)) * rows, all + rows))
}

fn has_once(numbers: &[u64], wanted: u64) -> bool {
    numbers.iter().filter(|number| **number == wanted).count() == 1
}

/// Returns `true` if the user says that 0 is the first rank, or if every ballot has one 0 and some leave ranks out.
pub(crate) fn begin_at_zero(table: &Table, columns: &[usize], question: &Question, request: &Request) -> bool {
    let (with_zero, all) = share(table, columns, question, |numbers| has_once(numbers, 0));
    let (partial, _) = share(table, columns, question, |numbers| numbers.len() < columns.len());
    let is_confirmed = request.reading.confirmed.iter().any(|entry| entry == FROM_ZERO);
    with_zero > 0 && (is_confirmed || (with_zero == all && partial > 0))
}

/// Asks about ranks and points that may mean something else.
pub(crate) fn check(table: &Table, votes: &[Vote], asker: &mut Asker) {
    for question in votes.iter().map(|vote| &vote.question) {
        let columns: Vec<usize> = question.rank.map_or_else(|| question.positions().collect(), |rank| vec![rank.0]);
        let count = |test: &dyn Fn(&[u64]) -> bool| share(table, &columns, question, test);
        if question.rank.is_some() && !table.identifies_ballots() {
            let answer = |column: usize| table.answer(Role::Ballot, &[column], msg!("choice-identifies-ballot"));
            let text = msg!("ask-ballot-id-column");
            table.ask(asker, text, table.open_columns().into_iter().take(4).map(answer));
        } else if question.holds == ValueKind::Ranks || question.rank.is_some() {
            let (with_zero, all) = count(&|numbers| has_once(numbers, 0));
            let (odd, _) = count(&|numbers| {
                numbers.iter().any(|number| *number > 0) && !has_once(numbers, u64::from(!question.from_zero))
            });
            if !question.from_zero && with_zero > 0 && (question.rank.is_some() || 2 * with_zero > all) {
                let answers = [
                    Answer::new([Argument::new("confirm", FROM_ZERO)], msg!("choice-zero-first")),
                    Answer::new([Argument::same("0", "-")], msg!("choice-zero-unranked")),
                ];
                table.ask(asker, msg!("ask-zero-rank"), answers);
            } else if question.rank.is_none() && 4 * odd > all {
                let last = columns.len();
                let reversed = (1..=last).map(|rank| Argument::same(&(last + 1 - rank).to_string(), &rank.to_string()));
                let answers = [Answer::new(reversed, msg!("choice-highest-first"))];
                let text = msg!("ask-irregular-ranks", odd, all);
                asker.doubt(
                    Check::Reading,
                    table.name(),
                    text,
                    answers,
                    Confirm { subject: "ranks", meaning: msg!("choice-are-ranks") },
                );
            }
        } else if let (ValueKind::Scores, Some(weight)) = (question.holds, table.column(Role::Weight)) {
            let is_spread =
                |row: usize| figure(table.cell(row, weight)) == Some(points(table, row, &columns, question));
            if table.counted.iter().any(is_spread) {
                let answers = [table.answer(Role::None, &[weight], msg!("choice-already-weighted"))];
                let text = msg!("ask-points-weighted", column = table.label(weight));
                asker.doubt(
                    Check::Reading,
                    table.name(),
                    text,
                    answers,
                    Confirm { subject: "weight", meaning: msg!("choice-apply-weight") },
                );
            }
        }
    }
}

/// Returns `true` if cells list names, and a name that is first in one comes later in another.
fn has_lists_in_any_order(table: &Table, column: usize) -> bool {
    let values = table.filled(column);
    let names = |skipped, taken| {
        values
            .iter()
            .flat_map(move |value| value.text.split([',', ';']).map(str::trim).skip(skipped).take(taken))
            .collect::<BTreeSet<_>>()
    };
    !table.has_numbers(column)
        && table.mostly(column, |cell| cell.contains([',', ';']))
        && names(0, 1).intersection(&names(1, usize::MAX)).count() > 1
}

/// Rewrites headers as `Office [Name]` if the row above them names an office for each column of ranks.
fn add_offices(table: &mut Table) {
    let Some(above) = table.head.titles.iter().chain(&table.head.header).rev().nth(1) else { return };
    let ranks = table.open_where(|column| table.has_numbers(*column) && !is_descriptive(table, *column));
    let offices: BTreeSet<&str> = ranks.iter().map(|column| above.cell(*column)).collect();
    if (2..ranks.len()).contains(&offices.len()) && !offices.contains("") {
        for column in ranks {
            table.headers[column] = format!("{} [{}]", above.cell(column), table.headers[column]);
        }
    }
}
