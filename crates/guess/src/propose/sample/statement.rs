//! Holds ballots to their statement: a stated column of choices is counted as if `--column` had named it.

use std::collections::BTreeSet;

use saylau_columns::words;
use saylau_draft::words::choices::is_protocol_line;
use saylau_draft::words::{Spoilt, answer, are_distinct, count_distinct, counts, suggested_role, whole_number};
use saylau_statement::{Basis, Role, Shape, Statement, Vote, are_code_and_name, documented};

use super::columns::ColumnOption;
use super::header::Header;
use crate::propose::BallotContext;

pub(super) fn headers(header: &Header) -> Vec<&str> {
    header.headings.iter().map(|heading| heading.text.as_str()).collect()
}

/// What the headers, the `--column` options and the ballot paper state of these rows.
pub(super) fn statement(
    header: &Header,
    rows: &[Vec<String>],
    told: &[ColumnOption],
    asking: &BallotContext,
) -> Statement {
    let headers = headers(header);
    let options: Vec<_> = told.iter().rev().flat_map(|told| told.columns.iter().map(|at| (*at, told.role))).collect();
    let vote = if asking.elects_lists() { Vote::Lists } else { asking.choices.vote() };
    let mut statement =
        Statement::new(&headers, &options, asking.paper, vote).with_district_seats(asking.choices.has_seats_column());
    statement.find_vote(&headers, |at| rows.iter().any(|row| whole_number(&row[at]).is_some()));
    let may_choose =
        |at: usize| !suggested_role(headers[at]).is_some_and(|role| role.is_place() || role == Role::Beside);
    statement.find_choice(|at| rows.iter().filter(|_| may_choose(at)).map(|row| row[at].as_str()).collect());
    statement
}

/// Whether the rows are stated to be totals: they have votes beside their choice, or each is a place of its own with
/// nothing but numbers.
pub(super) fn are_totals(statement: &Statement, rows: &[Vec<String>]) -> bool {
    let is_number = |at: &usize| rows.iter().all(|row| row[*at].parse::<u64>().is_ok());
    let places = [Role::Station, Role::Constituency, Role::Region].map(|role| statement.columns(role)).concat();
    let names: Vec<usize> = statement.open().chain(statement.columns(Role::Option)).collect();
    let mut seen = BTreeSet::new();
    !statement.has_ballots()
        && match statement.shape() {
            Some(Shape::Long) => true,
            _ if are_protocols(rows) || have_row_for_each_answer(rows) => true,
            _ if places.is_empty() || names.len() < 2 || !statement.choice().is_empty() => false,
            _ => {
                names.iter().all(is_number)
                    && rows.iter().all(|row| seen.insert(places.iter().map(|at| &row[*at]).collect::<Vec<_>>()))
            }
        }
}

/// The column of the choice, if a header or the ballot paper states it and no other column may hold a further vote.
pub(super) fn choice(statement: &Statement, header: &Header, asking: &BallotContext) -> Option<usize> {
    let (headers, vote) = (headers(header), statement.vote());
    let [choice] = statement.choice()[..] else { return None };
    let has_one_vote = !matches!(vote, Vote::Open | Vote::Question) && !asking.has_two_votes();
    let may_hold_votes = |at: usize| match suggested_role(headers[at]) {
        Some(Role::Choice | Role::Party | Role::Rank) => true,
        role => counts(headers[at]) || (role.is_none() && !has_one_vote),
    };
    let has_further_votes =
        statement.open().filter(|at| !are_code_and_name(headers[choice], headers[*at])).any(may_hold_votes)
            || (statement.has(Role::Party) && statement.has(Role::Choice) && !has_one_vote)
            || [Role::Rank, Role::Preference, Role::Score].into_iter().any(|role| statement.has(role));
    // A list of candidates has the same headers, but neither ballot numbers nor stations.
    let are_ballots =
        statement.shape() == Some(Shape::Ballots) && (statement.has_ballots() || statement.has(Role::Station));
    (are_ballots && asking.insists && !has_further_votes && statement.basis(choice) != Some(Basis::Option))
        .then_some(choice)
}

/// Whether lines of a protocol, such as the number of voters, stand among the rows, which have figures where those do.
fn are_protocols(rows: &[Vec<String>]) -> bool {
    let is_figure = |cell: &String| cell.starts_with(char::is_numeric) && whole_number(cell).is_some();
    let is_line = |cell: &String| cell.contains(' ') && is_protocol_line(cell) && Spoilt::from_cell(cell).is_none();
    let mut seen = BTreeSet::new();
    let line = rows.iter().find_map(|row| {
        let at = row.iter().rposition(is_figure)?;
        row[..at].iter().any(|cell| seen.insert(cell) && is_line(cell)).then_some(at)
    });
    // The header of the candidates may stand below the first lines.
    let heads_votes =
        |cell: &String| words::header(cell) == Some(words::Header::Votes) && suggested_role(cell) != Some(Role::Choice);
    // That of a further table of stations has such lines after its first cell.
    let heads_line = |row: &Vec<String>| {
        documented(&row[0]).filter(|role| role.is_place()).and_then(|_| row.iter().position(is_line))
    };
    let words = || rows.iter().filter(|row| !row.iter().any(is_figure));
    let head = || words().find_map(|row| row.iter().position(heads_votes));
    let figures = |at: usize| rows.iter().map(move |row| &row[at]).filter(|cell| is_figure(cell));
    let has_sums = |at: usize| 2 * count_distinct(figures(at)) > rows.len();
    line.is_some_and(has_sums)
        || words().find_map(heads_line).is_some_and(has_sums)
        || head().is_some_and(|at| 2 * figures(at).count() > rows.len())
}

/// Whether each motion has one row for yes and one for no, with several figures after the answer.
fn have_row_for_each_answer(rows: &[Vec<String>]) -> bool {
    let Some(at) = rows.first().and_then(|row| row.iter().position(|cell| answer(cell).is_some())) else {
        return false;
    };
    let motions =
        |side: bool| rows.iter().filter(|row| answer(&row[at]) == Some(side)).map(|row| &row[..at]).collect::<Vec<_>>();
    rows.iter().all(|row| row[at..].iter().filter(|cell| whole_number(cell).is_some()).count() > 1) && {
        let all = motions(true);
        all == motions(false) && are_distinct(all)
    }
}
