//! Explains to the user how ballot files were read: the role of each column, and the words taken for spoilt ballots.

use std::collections::BTreeSet;

use saylau_sheets::form::{Form, Holds, Position, Question};
use saylau_statement::compile::ColumnSource;
use saylau_tally::message::{Message, say};

use super::contests::{Election, Vote};
use super::names::Meaning;
use super::surveyed::Survey;
use super::{BallotSet, joined, quoted_names};
use crate::Role;
use crate::describe::questions::UNTITLED;
use crate::draft::options::visible;
use crate::in_short::ColumnSummary;
use crate::shown::{EXAMPLES, Shown, ShownColumn, not_counted, numbered, truncated};

/// Headers longer than this are not aligned with the others.
const WIDEST: usize = 24;

/// If more columns than this are unused, they share one line.
const UNUSED: usize = 3;

/// Builds the explanation of how the files were read. It never shows a cell that identifies a voter.
///
/// `within` has, for each ballot set, the columns within whose values the ballot numbers restart.
pub(super) fn reading(election: &Election, all: &[BallotSet], within: &[Vec<usize>]) -> Shown {
    let mut shown = Shown::default();
    for (at, read) in all.iter().enumerate() {
        shown.append(match &read.survey {
            Some(Survey { export, members: Some(members) }) => crate::shown::export(export, members, &|column| {
                let roles = read.roles_of(column, at, election, &within[at]);
                roles.first().map(|(role, _)| *role)
            }),
            _ => read.columns(&|column| read.roles_of(column, at, election, &within[at])),
        });
        shown.lines.extend(read.files.form.iter().flat_map(|guess| special_cells(&guess.form)));
    }
    let meanings = election.contests.iter().flat_map(|contest| {
        contest.meanings.iter().filter(|(value, _)| contest.in_file.is_none() || !value.is_empty())
    });
    let spoilt = meanings.filter(|(_, meaning)| matches!(meaning, Meaning::Spoilt(_))).map(|(value, _)| value.as_str());
    let spoilt: BTreeSet<&str> = spoilt.collect();
    let words =
        Some(spoilt.iter().copied().filter(|value| !value.is_empty())).filter(|words| words.clone().next().is_some());
    let spoilt: Vec<Message> =
        words.map(quoted_names).into_iter().chain(spoilt.contains("").then(|| say!("no choice"))).collect();
    shown.lines.extend((!spoilt.is_empty()).then(|| say!("Counted as spoilt ballots: {}.", joined(spoilt, ", "))));
    shown
}

/// Lines that list which cells of a form count as blank, spoilt, absent or another spelling.
fn special_cells(form: &Form) -> Vec<Message> {
    let questions = || form.questions.iter().filter(|one| !one.holds.is_by_candidate());
    let cells = |list: fn(&Question) -> Vec<String>| {
        let all: BTreeSet<String> = questions().flat_map(list).collect();
        (!all.is_empty()).then(|| quoted_names(all.iter().map(String::as_str)))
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

/// The role and description of a form's `column`, if it belongs to a question.
fn question_role(form: &Form, column: usize) -> Option<(Role, Message)> {
    let is = |position: Option<Position>| position == Some(Position(column));
    let question = form.questions.iter().find(|question| question.positions().any(|at| at == column))?;
    let Some(place) = question.columns.iter().position(|at| at.0 == column) else {
        return Some(match column {
            _ if is(question.rank) => (Role::Rank, say!("rank")),
            _ if is(question.contest) => (Role::Contest, say!("contest")),
            _ => (Role::Choice, say!("names written in")),
        });
    };
    let (role, said) = match question.holds {
        Holds::Names if question.order.is_some() => (Role::Choice, say!("choices in the order of preference")),
        Holds::Names if question.separator.is_some() => (Role::Choice, say!("several choices")),
        Holds::Names => (Role::Choice, say!("choice")),
        Holds::Preferences => (Role::Rank, say!("preference {}", place + 1)),
        Holds::Marks => (Role::Option, say!("marks for {}", truncated(&question.candidates[place]))),
        Holds::Ranks => (Role::Rank, say!("rank of {}", truncated(&question.candidates[place]))),
        Holds::Scores => (Role::Score, say!("points for {}", truncated(&question.candidates[place]))),
    };
    let is_titled = form.questions.len() > 1 && question.columns.len() > 1 && question.title != UNTITLED;
    Some((
        role,
        joined(
            [said].into_iter().chain(is_titled.then(|| Message::same(format!("({})", truncated(&question.title))))),
            " ",
        ),
    ))
}

impl BallotSet {
    /// Lists each column with its use, as given by `roles_of`.
    fn columns(&self, roles_of: &dyn Fn(usize) -> Vec<(Role, Message)>) -> Shown {
        let Self { files, table, .. } = self;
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
        for (column, name) in
            [(table.file(), say!("the name of the file")), (table.file() + 1, say!("the name of its folder"))]
        {
            lines.extend(said(column).map(|said| say!("      {name}: {}", said)));
        }
        let column = |(at, header): (usize, &String)| {
            let role = roles_of(at).first().map(|(role, _)| *role);
            // Show no examples from an unused column, since it may identify voters too.
            let values = table.columns.get(at).filter(|_| role.is_some_and(|role| role != Role::Voter));
            let examples = values.iter().flat_map(|column| &column.values).take(EXAMPLES).cloned().collect();
            let (file, header) = (files.display_name.clone(), header.clone());
            ShownColumn { file, position: at + 1, header, role, examples, first: Vec::new() }
        };
        let mut shown =
            Shown { lines, columns: files.headers.iter().enumerate().map(column).collect(), ..Shown::default() };
        let roles = files.headers.iter().enumerate().map(|(at, header)| (header.as_str(), roles_of(at)));
        // Ranks and marks keep their own lines, which name the candidate.
        let is_plain =
            shown.columns.iter().all(|column| !matches!(column.role, Some(Role::Rank | Role::Option | Role::Score)));
        let uses = ColumnSummary::new(roles, |role| role == Role::Choice).filter(|_| is_plain);
        shown.shorten(of_columns, visible(&files.display_name), uses);
        if !self.finds_repeats() {
            // A result already states this among its assumptions.
            shown.add_detail(say!(
                "No column numbers the ballots or names the voter, so repeated ones cannot be found."
            ));
        }
        shown
    }

    /// Every role that `column` plays, each with a description. `table` is the index of this ballot set in `election`.
    pub(super) fn roles_of(
        &self,
        column: usize,
        table: usize,
        election: &Election,
        within: &[usize],
    ) -> Vec<(Role, Message)> {
        let roles = &self.roles;
        let parts = election.contests.iter().flat_map(|contest| contest.parts.iter().map(move |part| (contest, part)));
        let parts = || parts.clone().filter(|(_, part)| part.table == table);
        let is_marks =
            |choice: usize| matches!(&self.table.columns[choice].at, ColumnSource::Marks(all) if all.contains(&column));
        let votes: BTreeSet<Vote> =
            parts().filter(|(_, part)| part.choice == column).map(|(contest, _)| contest.vote).collect();
        let number = match within {
            [] => say!("ballot number"),
            _ => say!(
                "ballot number, which begins anew with each {}",
                joined(within.iter().map(|at| say!("“{}”", self.table.columns[*at].display_name())), " + ")
            ),
        };
        let cast_by = &self.files.voters;
        let is_voter = cast_by.columns.contains(&Position(column))
            && !self.table.columns[column].hint.is_some_and(|role| role.is_place() || role == Role::Ballot);
        let all = [
            (is_voter, Role::Voter, say!("voter, who is named nowhere in the result")),
            (self.files.serial.number == Some(column) && !is_voter, Role::Ballot, number),
            (cast_by.weight.is_some_and(|weight| weight.column.0 == column), Role::Weight, say!("weight")),
            (roles.region == Some(column), Role::Region, say!("region")),
            (parts().any(|(_, part)| part.area == Some(column)), Role::Constituency, say!("constituency")),
            (self.station(election.areas[table]).contains(&column), Role::Station, say!("station")),
            (parts().any(|(_, part)| part.paper == Some(column)), Role::Contest, say!("contest")),
            (roles.round.as_ref().is_some_and(|(round, _)| *round == column), Role::Round, say!("round")),
            (votes.contains(&Vote::Only), Role::Choice, say!("choice")),
            (votes.contains(&Vote::Candidate), Role::Choice, say!("vote for a candidate")),
            (votes.contains(&Vote::List), Role::Choice, say!("vote for a list")),
            (parts().any(|(_, part)| is_marks(part.choice)), Role::Option, say!("marks for this choice")),
            (roles.names.values().any(|named| *named == column), Role::Choice, say!("name of the candidate")),
            (roles.parties.values().any(|party| *party == column), Role::Party, say!("party of the candidate")),
            (
                roles.status.as_ref().is_some_and(|(status, _)| *status == column),
                Role::Status,
                say!("whether the ballot is spoilt"),
            ),
            (
                within.contains(&column) && self.files.told[column].is_some(),
                Role::Ballot,
                say!("where the numbers begin anew"),
            ),
            (self.table.left_out.keys().any(|(at, _)| *at == column), Role::Status, say!("which rows count")),
        ];
        let asked = self.files.form.as_ref().and_then(|guess| question_role(&guess.form, column));
        asked.into_iter().chain(all.into_iter().filter(|(is, ..)| *is).map(|(_, role, said)| (role, said))).collect()
    }
}
