//! Explains to the user how ballot files were read: the role of each column, and the words taken for spoilt ballots.

use std::collections::BTreeSet;

use saylau_checks::layout::is_titled;
use saylau_draft::request::DraftChoices;
use saylau_draft::shown::summary::ColumnSummary;
use saylau_draft::shown::{Shown, ShownColumn};
use saylau_draft::words::wording::EXAMPLES;
use saylau_draft::words::{joined, quoted_names, truncated};
use saylau_guess::propose::ballots::BallotSet;
use saylau_guess::propose::ballots::contests::Election;
use saylau_guess::propose::ballots::names::Meaning;
use saylau_guess::propose::ballots::surveyed::Survey;
use saylau_sheets::form::{Form, Question};
use saylau_statement::Role;
use saylau_statement::compile::visible;
use saylau_tally::message::{Message, say};

use super::{not_counted, numbered};
use crate::explain;

/// Headers longer than this are not aligned with the others.
const WIDEST: usize = 24;

/// If more columns than this are unused, they share one line.
const UNUSED: usize = 3;

/// Builds the explanation of how the files were read. It never shows a cell that identifies a voter.
///
/// `within` has, for each ballot set, the columns within whose values the ballot numbers restart.
pub(crate) fn reading(election: &Election, all: &[BallotSet], within: &[Vec<usize>], choices: &DraftChoices) -> Shown {
    let mut shown = Shown::default();
    for (at, read) in all.iter().enumerate() {
        let seats = choices.seats_columns(&read.files.headers);
        let roles_of = |column: usize| {
            let mut roles = read.roles_of(column, at, election, &within[at]);
            roles.extend(seats.contains(&column).then(|| (Role::Seats, explain::role(Role::Seats))));
            roles
        };
        shown.append(match &read.survey {
            Some(Survey { export, members: Some(members), .. }) => {
                let used_as = |column: usize| roles_of(column).first().map(|(role, _)| *role);
                explain::export(export, members, &unused_columns(read), &used_as)
            }
            _ => shown_columns(read, &roles_of),
        });
        shown.lines.extend(read.files.form.iter().flat_map(|guess| special_cells(&guess.form)));
    }
    let meanings = election.contests.iter().flat_map(|contest| {
        contest.meanings.iter().filter(|(value, _)| contest.in_file.is_none() || !value.is_empty())
    });
    let spoilt = meanings.filter(|(_, meaning)| matches!(meaning, Meaning::Spoilt(_))).map(|(value, _)| value.as_str());
    let spoilt: BTreeSet<&str> = spoilt.collect();
    // The documented word needs no explanation beside the result.
    let is_documented = spoilt.iter().eq(&["invalid"]);
    let words =
        Some(spoilt.iter().copied().filter(|value| !value.is_empty())).filter(|words| words.clone().next().is_some());
    let spoilt: Vec<Message> =
        words.map(quoted_names).into_iter().chain(spoilt.contains("").then(|| say!("no choice"))).collect();
    match (!spoilt.is_empty()).then(|| say!("Counted as spoilt ballots: {}.", joined(spoilt, ", "))) {
        Some(line) if is_documented => shown.add_detail(line),
        line => shown.lines.extend(line),
    }
    shown
}

/// Lines that list which cells of a form count as blank, spoilt, absent or another spelling.
fn special_cells(form: &Form) -> Vec<Message> {
    let questions = || form.questions.iter().filter(|one| !one.holds.is_by_candidate());
    let cells = |list: fn(&Question) -> Vec<String>| {
        let all: BTreeSet<String> = questions().flat_map(list).collect();
        (!all.is_empty()).then(|| quoted_names(&all))
    };
    let lines = [
        cells(|question| question.blank.clone()).map(|cells| say!("Counted as blank ballots: {cells}.")),
        cells(|question| [&question.invalid[..], &question.overvoted].concat())
            .map(|cells| say!("Counted as spoilt ballots: {}.", cells)),
        cells(|question| question.absent.clone()).map(|cells| say!("No ballots at all: {cells}.")),
        cells(|question| question.same.iter().map(|(spelling, name)| format!("{spelling} = {name}")).collect())
            .map(|cells| say!("Counted as one: {}.", cells)),
    ];
    lines.into_iter().flatten().collect()
}

/// The columns of a typed list that are no vote, and whose header is the name of no choice.
fn unused_columns(read: &BallotSet) -> Vec<usize> {
    let contests = || read.survey.iter().flat_map(|survey| &survey.export.contests);
    let is_counted = |header: &String| {
        contests().any(|contest| is_titled(contest, header) || contest.choices.iter().any(|name| header.contains(name)))
    };
    let headers = &read.files.headers;
    let is_unused = |at: &usize| read.passes_over(*at) && !headers[*at].is_empty() && !is_counted(&headers[*at]);
    (0..headers.len()).filter(is_unused).collect()
}

/// Lists each column with its use, as given by `roles_of`.
fn shown_columns(read: &BallotSet, roles_of: &dyn Fn(usize) -> Vec<(Role, Message)>) -> Shown {
    let BallotSet { files, table, .. } = read;
    let said = |column: usize| {
        Some(roles_of(column))
            .filter(|roles| !roles.is_empty())
            .map(|roles| joined(roles.into_iter().map(|(_, said)| said), ", "))
    };
    let mut columns: Vec<(usize, String, Option<Message>)> =
        files.headers.iter().enumerate().map(|(at, header)| (at + 1, truncated(header), said(at))).collect();
    let are_many = columns.iter().filter(|(.., said)| said.is_none()).count() > UNUSED;
    let unused: Vec<String> = columns
        .extract_if(.., |(.., said)| are_many && said.is_none())
        .map(|(at, header, _)| numbered(at, &header))
        .collect();
    let width = columns.iter().map(|(_, header, _)| header.chars().count()).max().unwrap_or(0).min(WIDEST);
    let mut lines = vec![say!("{}: each row is a ballot. Its columns:", visible(&files.display_name))];
    for (at, header, said) in columns {
        lines.push(joined(
            [Message::same(format!("{at:>4}  {header:width$}")), said.unwrap_or_else(|| say!("not used"))],
            "  ",
        ));
    }
    lines.extend(are_many.then(|| not_counted(&unused)));
    let of_columns = lines.len();
    let own = if read.files.are_sheets { say!("the name of the sheet") } else { say!("the name of the file") };
    for (column, name) in [(table.file(), own), (table.file() + 1, say!("the name of its folder"))] {
        lines.extend(said(column).map(|said| say!("      {name}: {}", said)));
    }
    let column = |(at, header): (usize, &String)| {
        let role = roles_of(at).first().map(|(role, _)| *role);
        // Show no examples from an unused column, since it may identify voters too.
        let values = table.columns.get(at).filter(|_| role.is_some_and(|role| role != Role::Voter));
        let examples = values.iter().flat_map(|column| &column.values).take(EXAMPLES).cloned().collect();
        let (file, header) = (files.display_name.clone(), header.clone());
        ShownColumn { file, position: at + 1, header, role, examples, is_guessed: false }
    };
    let mut shown =
        Shown { lines, columns: files.headers.iter().enumerate().map(column).collect(), ..Shown::default() };
    let roles = files.headers.iter().enumerate().map(|(at, header)| (header.as_str(), roles_of(at)));
    // Ranks and marks keep their own lines, which name the candidate.
    let is_plain =
        shown.columns.iter().all(|column| !matches!(column.role, Some(Role::Rank | Role::Option | Role::Score)));
    shown.shorten(of_columns, ColumnSummary::new(roles, |role| role == Role::Choice, |_| false).filter(|_| is_plain));
    if !read.finds_repeats() {
        // A result already states this among its assumptions.
        shown.add_detail(say!("No column numbers the ballots or names the voter, so repeated ones cannot be found."));
    }
    shown
}
