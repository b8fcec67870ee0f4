//! Handles ballots with a column of marks per candidate, by adding a choice column that names the marked candidate.

use saylau_columns::words::Word;
use saylau_draft::ask::Check;
use saylau_draft::ask::common::how_many_votes;
use saylau_draft::words::choices::is_personal_name;
use saylau_draft::words::{self, Spoilt};
use saylau_statement::Role;
use saylau_statement::compile::ColumnSource;

use super::table::{Column, Table};
use crate::propose::sample::questions::heads_vote;
use crate::propose::{BallotContext, Stop};

/// If more than one in this many ballots has several marks, voters may have several votes.
const OVERVOTED_ONE_IN: u64 = 10;

/// This many ballots with several marks never raise a question, however small the vote.
const TOLERATED_OVERVOTES: u64 = 2;

/// A column of marks has fewer distinct numbers than this.
const MARK_NUMBERS_LIMIT: usize = 20;

/// Adds a choice column derived from the columns of marks, or two if `two_votes` is allowed and most rows have several
/// marks. Returns the indices of the added columns; none if the table has no marks.
pub(super) fn add_choice_columns(
    table: &mut Table,
    two_votes: bool,
    asking: &BallotContext,
) -> Result<Vec<usize>, Stop> {
    let mut columns = mark_columns(table, asking);
    if columns.is_empty() {
        return Ok(Vec::new());
    }
    columns.extend(abstentions_beside_votes(table, &columns, asking).filter(|at| !two_votes && !columns.contains(at)));
    let marked =
        |at: &usize| table.columns[*at].values.iter().map(|value| words::is_marked(value) == Some(true)).collect();
    let marked: Vec<Vec<bool>> =
        (0..table.columns.len()).map(|at| if columns.contains(&at) { marked(&at) } else { Vec::new() }).collect();
    let has = |table: &Table, at: usize, group: usize| marked[at][table.columns[at].code(group)];
    let ballots = |table: &Table, fits: &dyn Fn(usize) -> bool| {
        table.groups().filter(|group| fits(*group)).map(|group| table.ballots[group]).sum::<u64>()
    };
    // Drop flag columns such as `Postal` or `Valid`, which are mostly marked along with a candidate.
    let all = columns.clone();
    columns.retain(|&at| {
        let column = &table.columns[at];
        let beside = |group| has(table, at, group) && all.iter().any(|other| *other != at && has(table, *other, group));
        column.is_told
            || words::heads_blank(&column.header)
            || column.hint.is_none_or(|hint| matches!(hint, Role::Party | Role::Choice))
            || 2 * ballots(table, &beside) < ballots(table, &|group| has(table, at, group))
    });
    let count = |table: &Table, columns: &[usize], group| columns.iter().filter(|at| has(table, **at, group)).count();
    let (total, several) = (ballots(table, &|_| true), ballots(table, &|group| count(table, &columns, group) > 1));
    let mut papers = vec![columns.as_slice()];
    if two_votes && 2 * several > total {
        let apart = |at: &usize| {
            ballots(table, &|group| {
                count(table, &columns[..*at], group) == 1 && count(table, &columns[*at..], group) == 1
            })
        };
        let (one, other) = columns.split_at((1..columns.len()).max_by_key(apart).unwrap_or(0));
        papers = vec![one, other];
    }
    let mut added = Vec::new();
    for paper in papers {
        let mut choice = Column::new(ColumnSource::Marks(paper.to_vec()), "");
        choice.values =
            paper.iter().map(|at| table.columns[*at].header.clone()).chain([String::new(), String::new()]).collect();
        // A column such as `Invalid` may stand among the candidates.
        choice.spoilt = paper
            .iter()
            .map(|at| Spoilt::from_cell(&table.columns[*at].header))
            .chain([Some(Spoilt::Blank), Some(Spoilt::Overvoted)])
            .collect();
        for group in table.groups() {
            let mut marks = (0..paper.len()).filter(|at| has(table, paper[*at], group));
            let code =
                marks.next().map_or(paper.len(), |first| if marks.next().is_some() { paper.len() + 1 } else { first });
            choice.push(code, table.ballots[group]);
        }
        let [.., blank, several] = choice.ballots[..] else { return Err(Stop::NoBallots) };
        let is_empty = |group| {
            paper
                .iter()
                .map(|at| &table.columns[*at])
                .all(|column| words::is_marked(&column.values[column.code(group)]) == Some(false))
        };
        if !asking.insists && 2 * blank > total && 2 * ballots(table, &is_empty) > total {
            return Err(Stop::NoBallots);
        }
        if several > (total / OVERVOTED_ONE_IN).max(TOLERATED_OVERVOTES) && asking.choices.votes_each.is_none() {
            let (question, ways) = how_many_votes(several, total, asking.choices.likely_votes(paper.len()));
            return Err(asking.unclear(Check::VotesEach, question, ways));
        }
        choice.hint = Some(Role::Option);
        table.columns.push(choice);
        added.push(table.columns.len() - 1);
    }
    Ok(added)
}

/// The column `Abstain`, if a ballot marks it beside another of these `columns` although the voter has one vote.
pub(super) fn abstentions_beside_votes(table: &Table, columns: &[usize], asking: &BallotContext) -> Option<usize> {
    let has =
        |at: usize, group| words::is_marked(&table.columns[at].values[table.columns[at].code(group)]) == Some(true);
    let at = (0..table.file()).find(|at| {
        let Column { header, is_told, values, .. } = &table.columns[*at];
        words::heads_blank(header)
            && (columns.contains(at) || !(*is_told || values.is_empty()))
            && !asking.paper.has(header)
            && asking.hints.renamed(header).is_none()
    })?;
    let has_both = |group| has(at, group) && columns.iter().any(|other| *other != at && has(*other, group));
    (asking.choices.has_one_vote() && table.groups().any(has_both)).then_some(at)
}

/// The indices of the columns of marks: those the user named, or else those that hold almost only marks, if there are
/// at least two, or one beside the empty columns of its rivals.
fn mark_columns(table: &Table, asking: &BallotContext) -> Vec<usize> {
    let cells = || table.columns.iter().enumerate().take(table.file());
    let told: Vec<usize> = cells().filter(|(_, column)| column.hint == Some(Role::Option)).map(|(at, _)| at).collect();
    if !told.is_empty() || cells().any(|(_, column)| column.is_told && column.hint == Some(Role::Choice)) {
        return told;
    }
    let may_be = |column: &Column| {
        let is_placed = column.hint.is_some_and(|hint| hint.is_place() || matches!(hint, Role::Round | Role::Contest));
        !(column.is_told
            || matches!(column.hint, Some(Role::Status | Role::Weight | Role::Voter))
            || words::is_flag(&column.header)
            || words::is_all(&column.header, "signs")
            || column.header.is_empty()
            || column.values.is_empty()
            || (column.values == [""] && Word::Notes.is(&column.header))
            || (is_placed && !column.values.iter().any(|value| words::is_marked(value) == Some(false))))
    };
    let holds_marks = |column: &Column| {
        let answers = |wanted| column.values.iter().any(|value| words::answer(value) == Some(wanted));
        // A column with both yes and no answers a question, except in an election of people, where they are marks.
        let is_question = answers(true) && answers(false) && (asking.choices.answers() || !asking.insists);
        let ballots = |wanted| {
            column
                .values
                .iter()
                .zip(&column.ballots)
                .filter(|(value, _)| words::is_marked(value) == wanted)
                .map(|(_, ballots)| ballots)
                .sum::<u64>()
        };
        // A few unreadable marks set their own rows aside; they must not take a candidate off the ballot paper.
        let has_odd_marks = || ballots(Some(false)) > 0 && ballots(Some(true)) >= ballots(None).max(1);
        column.values.iter().filter(|value| words::has_digit(value)).count() < MARK_NUMBERS_LIMIT
            && !is_question
            && (column.mostly(|_, value| words::is_marked(value).is_some()) || has_odd_marks())
    };
    let mut found: Vec<usize> =
        cells().filter(|(_, column)| may_be(column) && holds_marks(column)).map(|(at, _)| at).collect();
    // However its marks are typed, a candidate's column is filled where those of the others are not.
    let completes = |column: &Column| {
        let is_filled =
            |column: &Column, group: usize| words::is_marked(&column.values[column.code(group)]) != Some(false);
        !found.is_empty()
            && column.values.iter().any(|value| words::is_marked(value) == Some(true))
            && !column.is_coded()
            && table
                .groups()
                .all(|group| !is_filled(column, group) || found.iter().all(|at| !is_filled(&table.columns[*at], group)))
    };
    let odd = cells()
        .filter(|(at, column)| !found.contains(at) && column.hint.is_none() && may_be(column) && completes(column));
    found.extend(odd.map(|(at, _)| at).collect::<Vec<_>>());
    found.sort_unstable();
    let names_choice =
        |(at, column): (usize, &Column)| column.hint == Some(Role::Choice) && !found.contains(&at) && column.varies();
    // A candidate without any votes has an empty column.
    let is_empty = |column: &Column| may_be(column) && column.hint.is_none() && column.values == [""];
    let is_unanimous = |at: usize| {
        let is_option = |header: &str| words::answer(header).is_some() || is_personal_name(header);
        let (own, rivals) = (&table.columns[at], || cells().filter(|(_, column)| is_empty(column)));
        let has_votes = |(other, column): (usize, &Column)| {
            other != at
                && column.varies()
                && (heads_vote(&column.header)
                    || (column.hint.is_none() && column.mostly(|_, value| is_personal_name(value))))
        };
        own.hint.is_none()
            && !cells().any(has_votes)
            && own.values.iter().all(|value| value.chars().count() < 2)
            && rivals().any(|(other, rival)| {
                other.abs_diff(at) == 1
                    && ((is_option(&own.header) && is_option(&rival.header))
                        || (own.is_mostly_filled() && rivals().count() > 1))
            })
    };
    if !(found.len() > 1 || found.iter().copied().any(is_unanimous)) || cells().any(names_choice) {
        return Vec::new();
    }
    cells()
        .filter(|(at, column)| found.contains(at) || (is_empty(column) && at + 1 >= found[0]))
        .map(|(at, _)| at)
        .collect()
}
