//! What each column of ballots is used for, once the contests are known.

use std::collections::BTreeSet;

use saylau_draft::words::{joined, truncated};
use saylau_sheets::form::{Form, Holds, Position};
use saylau_statement::Role;
use saylau_statement::compile::ColumnSource;
use saylau_tally::message::{Message, say};

use super::BallotSet;
use super::contests::{Election, Vote};
use crate::propose::sample::questions::UNTITLED;

impl BallotSet {
    /// The columns that identify the polling station: the station columns, else the constituency or region, else the
    /// file name.
    pub fn station(&self, area: Option<usize>) -> Vec<usize> {
        let Self { table, roles, .. } = self;
        let is_filled = |at: &usize| !table.columns[*at].values.contains(&String::new());
        let place = area.or(roles.region.filter(is_filled));
        // Sheets are as often the pages of one list, and commissions give theirs the same names.
        let by_file = if self.files.are_sheets { Vec::new() } else { self.by_file() };
        let is_finer = |place: usize| {
            by_file.len() > 1 || table.columns[table.file()].values.len() > table.columns[place].values.len()
        };
        match place {
            _ if !roles.station.is_empty() => roles.station.clone(),
            Some(place) if by_file.is_empty() || !is_finer(place) || !table.determines(table.file(), place) => {
                // Constituency numbers may repeat in each region.
                roles
                    .region
                    .filter(|region| is_filled(region) && !table.determines(place, *region))
                    .into_iter()
                    .chain([place])
                    .collect()
            }
            _ => by_file,
        }
    }

    /// Whether duplicate ballots can be detected, by a ballot number or a voter column.
    pub fn finds_repeats(&self) -> bool {
        self.files.serial.number.is_some() || !self.files.voters.columns.is_empty()
    }

    /// Every role that `column` plays, each with a description. `table` is the index of this ballot set in `election`.
    pub fn roles_of(&self, column: usize, table: usize, election: &Election, within: &[usize]) -> Vec<(Role, Message)> {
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
