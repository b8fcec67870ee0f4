//! Groups the columns of ballots into votes, where one vote takes several: ranks, points, tick boxes and numbered choices.

use std::collections::BTreeSet;

use saylau_sources::form::{Position, Question, ValueKind};

use super::headings::{self, Numbered};
use super::paper::Paper;
use super::votes::{self, Vote};
use super::{Request, Role, agenda, group_by, ranks};
use crate::dictionary::cells::is_nothing;
use crate::dictionary::words;
use crate::table::Table;
use crate::table::form::Form;

type Groups = Vec<(Option<String>, Vec<usize>)>;

/// Groups columns by a title of their header, in the order of the file. Those without one form one group.
fn group(columns: &[usize], title: impl Fn(usize) -> Option<String>) -> Groups {
    let groups = group_by(columns.iter().copied(), |column| title(*column));
    groups.into_iter().map(|columns| (title(columns[0]), columns)).collect()
}

/// Groups columns by the question in `Question [Name]`.
pub(crate) fn by_title(table: &Table, columns: &[usize]) -> Groups {
    group(columns, |column| Some(headings::split(&table.headers[column])?.0.to_owned()))
}

/// Groups the columns of each numbered series, in the order of their numbers.
pub(crate) fn by_series(table: &Table, columns: &[usize]) -> Groups {
    let mut groups = group(columns, |column| Some(Numbered::parse(&table.headers[column])?.title));
    let number = |column: &usize| Numbered::parse(&table.headers[*column]).map(|numbered| numbered.number);
    for (_, columns) in &mut groups {
        columns.sort_by_key(number);
    }
    groups
}

/// Returns `true` for tick boxes: each column repeats the name in its header, except one for write-ins.
pub(crate) fn are_boxes(table: &Table, columns: &[usize]) -> bool {
    let name = |column: &usize| headings::split(&table.headers[*column]).map(|(_, name)| name);
    let is_box = |column: &usize| {
        let name = name(column).unwrap_or_default();
        table.filled(*column).iter().all(|value| value.text == name || ranks::is_unranked(&value.text))
    };
    let is_other = |column: &usize| name(column).is_some_and(|name| words::has(name, "written-in"));
    columns.iter().all(|column| is_box(column) || is_other(column))
        && columns.iter().any(|column| is_box(column) && table.mostly(*column, |cell| !ranks::is_unranked(cell)))
}

/// Returns `true` if some name occurs in two of the columns, and none is an answer to a motion.
pub(crate) fn share_names(table: &Table, columns: &[usize]) -> bool {
    let values =
        columns.iter().flat_map(|column| table.filled(*column)).filter(|value| words::no_vote(&value.text).is_none());
    let names: Vec<_> = values.map(|value| value.text).collect();
    names.iter().collect::<BTreeSet<_>>().len() < names.len() && !names.iter().any(|name| words::is_answer(name))
}

/// Returns the votes of a table of ballots; `None` unless it is a form, or has ranks, points or numbered choices.
pub(crate) fn find(table: &Table, request: &Request, paper: &Paper) -> Option<Vec<Vote>> {
    let is_written_in = |column: &usize| table.form.as_ref().is_some_and(|form| form.is_written_in(*column));
    let choices: Vec<usize> = table.columns(Role::Choice).into_iter().filter(|column| !is_written_in(column)).collect();
    let titled = |title: Option<String>, columns: &[usize]| Question {
        title: title.unwrap_or_default(),
        ..votes::by_names(columns)
    };
    let mut questions = Vec::new();
    for (title, columns) in by_series(table, &table.columns(Role::Preference)) {
        let has = |sign: &&str| {
            columns
                .iter()
                .flat_map(|column| table.filled(*column))
                .any(|value| value.text.contains(*sign) && paper.line(&value.text).is_none())
        };
        let mut question = Question { holds: ValueKind::Preferences, ..titled(title, &columns) };
        if let [column] = columns[..] {
            question.title.clone_from(&table.headers[column]);
            question.order = [">", ";", ",", "|"].into_iter().find(has).map(str::to_owned);
            question.separator = Some("=").filter(has).map(str::to_owned);
        } else {
            question.separator = columns.iter().find_map(|column| votes::separator(table, *column, request, paper));
        }
        questions.push(question);
    }
    let rank = ranks::rank_column(table);
    for (role, holds) in
        [(Role::Rank, ValueKind::Ranks), (Role::Score, ValueKind::Scores), (Role::Option, ValueKind::Marks)]
    {
        let columns: Vec<usize> = table.columns(role).into_iter().filter(|column| Some(*column) != rank).collect();
        for (title, columns) in by_title(table, &columns) {
            let mut question =
                Question { title: title.unwrap_or_default(), ..votes::by_candidate(table, &columns, holds) };
            for name in &mut question.candidates {
                *name = headings::split(name).map_or(name.as_str(), |(_, name)| name).to_owned();
            }
            if holds != ValueKind::Marks {
                read_numbers(&mut question, &columns, table, request, paper);
            }
            questions.push(question);
        }
    }
    let boxes =
        by_title(table, &choices).into_iter().filter(|(title, columns)| title.is_some() && are_boxes(table, columns));
    let series = by_series(table, &choices).into_iter().filter(|(title, columns)| {
        let has_several = agenda::for_column(table, columns[0], request).has_several_votes();
        columns.len() > 1
            && if title.is_some() {
                has_several || share_names(table, columns)
            } else {
                has_several && share_names(table, columns)
            }
    });
    let groups: Groups = boxes.chain(series).collect();
    let is_plain = questions.iter().all(|question| question.holds == ValueKind::Marks && question.title.is_empty());
    if is_plain && groups.is_empty() && rank.is_none() && table.form.is_none() {
        return None;
    }
    for &column in choices.iter().filter(|column| groups.iter().all(|(_, columns)| !columns.contains(column))) {
        let mut question = titled(Some(table.headers[column].clone()), &[column]);
        question.separator = votes::separator(table, column, request, paper);
        question.written_in = table.form.as_ref().and_then(|form| form.written_in.get(&column).cloned());
        question.rank = rank.map(Position);
        if let Some(rank) = rank {
            read_numbers(&mut question, &[rank], table, request, paper);
        }
        questions.push(question);
    }
    questions.extend(groups.into_iter().map(|(title, columns)| titled(title, &columns)));
    questions.sort_by_key(|question| question.columns[0]);
    let is_untitled = questions.len() == 1;
    let vote = |mut question: Question| {
        question.blank.extend(table.form.iter().flat_map(Form::blank));
        let signs = || question.separator.iter().chain(&question.order);
        let whole = request.paper.iter().filter(|line| signs().any(|sign| line.name.contains(sign)));
        question.whole = whole.map(|line| line.name.clone()).collect();
        let title = std::mem::take(&mut question.title);
        let is_named = !is_untitled || question.columns.len() > 1 || request.reading.contest.is_some();
        Vote::new(table, if is_named { title } else { String::new() }, question)
    };
    Some(questions.into_iter().map(vote).collect())
}

/// Records the meaning of each rank or score cell that is not a plain number.
fn read_numbers(question: &mut Question, columns: &[usize], table: &Table, request: &Request, paper: &Paper) {
    let cells: BTreeSet<_> = columns.iter().flat_map(|column| table.values(*column)).map(|value| value.text).collect();
    for cell in cells.into_iter().filter(|cell| !cell.is_empty()) {
        let meant =
            request.reading.same.iter().find(|(written, _)| *written == cell).map_or(&*cell, |(_, meant)| meant);
        match headings::rank(meant).map(|number| number.to_string()) {
            _ if paper.is_invalid(&cell) => question.invalid.push(cell.to_string()),
            Some(number) => question.same.extend((number != cell).then(|| (cell.to_string(), number))),
            // -1 means unranked, but may also be a negative score.
            None if question.holds == ValueKind::Scores && meant.contains(char::is_numeric) => {}
            None if is_nothing(meant) || ranks::is_unranked(meant) => question.blank.push(cell.to_string()),
            None => {}
        }
    }
    question.from_zero = question.holds != ValueKind::Scores && ranks::begin_at_zero(table, columns, question, request);
}
