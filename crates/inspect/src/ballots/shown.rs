//! How the files are read, for a person to check: the role of every column, and the words that were taken for spoilt ballots.

use std::collections::BTreeSet;

use saylau_tally::message::{Message, say};

use super::contests::{Election, Vote};
use super::names::Meaning;
use super::table::At;
use super::{Read, joined, some};
use crate::draft::options::visible;

/// Longer headers are not aligned with the others.
const WIDEST: usize = 24;

/// The lines that show it. `within` has for each table where its numbers begin anew.
pub(super) fn reading(election: &Election, all: &[Read], within: &[Vec<usize>]) -> Vec<Message> {
    let mut lines = Vec::new();
    for (at, read) in all.iter().enumerate() {
        let Read { files, table, .. } = read;
        lines.push(say!("{}: each row is a ballot. Its columns:", visible(&files.called)));
        let roles = |column: usize| read.roles_of(column, at, election, &within[at]);
        let width = files.headers.iter().map(|header| visible(header).chars().count()).max().unwrap_or(0).min(WIDEST);
        for (column, header) in files.headers.iter().enumerate() {
            let roles = Some(roles(column)).filter(|roles| !roles.is_empty()).unwrap_or_else(|| vec![say!("not used")]);
            lines.push(joined(
                [Message::same(format!("{:>4}  {:width$}", column + 1, visible(header))), joined(roles, ", ")],
                "  ",
            ));
        }
        for (column, name) in
            [(table.file(), say!("the name of the file")), (table.file() + 1, say!("the name of its folder"))]
        {
            lines.extend(
                Some(roles(column))
                    .filter(|roles| !roles.is_empty())
                    .map(|roles| say!("      {name}: {}", joined(roles, ", "))),
            );
        }
        if files.serial.number.is_none() {
            lines.push(say!("No column numbers the ballots, so repeated ones cannot be found."));
        }
    }
    let meanings = election.contests.iter().flat_map(|contest| &contest.meanings);
    let spoilt = meanings.filter(|(_, meaning)| matches!(meaning, Meaning::Spoilt(_))).map(|(value, _)| value.as_str());
    let spoilt: BTreeSet<&str> = spoilt.collect();
    let words =
        Some(spoilt.iter().copied().filter(|value| !value.is_empty())).filter(|words| words.clone().next().is_some());
    let spoilt: Vec<Message> =
        words.map(some).into_iter().chain(spoilt.contains("").then(|| say!("no choice"))).collect();
    lines.extend((!spoilt.is_empty()).then(|| say!("Counted as spoilt ballots: {}.", joined(spoilt, ", "))));
    lines
}

impl Read {
    /// All that a column of this table, which is the one at a place, is used for.
    fn roles_of(&self, column: usize, table: usize, election: &Election, within: &[usize]) -> Vec<Message> {
        let roles = &self.roles;
        let parts = election.contests.iter().flat_map(|contest| contest.parts.iter().map(move |part| (contest, part)));
        let parts = || parts.clone().filter(|(_, part)| part.table == table);
        let is_marks =
            |choice: usize| matches!(&self.table.columns[choice].at, At::Marks(all) if all.contains(&column));
        let votes: BTreeSet<Vote> =
            parts().filter(|(_, part)| part.choice == column).map(|(contest, _)| contest.vote).collect();
        let number = match within {
            [] => say!("ballot number"),
            _ => say!(
                "ballot number, which begins anew with each {}",
                joined(within.iter().map(|at| say!("“{}”", self.table.columns[*at].called())), " + ")
            ),
        };
        let all = [
            (self.files.serial.number == Some(column), number),
            (roles.region == Some(column), say!("region")),
            (parts().any(|(_, part)| part.area == Some(column)), say!("constituency")),
            (self.station(election.areas[table]).contains(&column), say!("station")),
            (parts().any(|(_, part)| part.paper == Some(column)), say!("contest")),
            (roles.round.as_ref().is_some_and(|(round, _)| *round == column), say!("round")),
            (votes.contains(&Vote::Only), say!("choice")),
            (votes.contains(&Vote::Candidate), say!("vote for a candidate")),
            (votes.contains(&Vote::List), say!("vote for a list")),
            (parts().any(|(_, part)| is_marks(part.choice)), say!("marks for this choice")),
            (roles.parties.values().any(|party| *party == column), say!("party of the candidate")),
            (roles.status.as_ref().is_some_and(|(status, _)| *status == column), say!("whether the ballot is spoilt")),
            (within.contains(&column) && self.files.told[column].is_some(), say!("where the numbers begin anew")),
        ];
        all.into_iter().filter(|(is, _)| *is).map(|(_, role)| role).collect()
    }
}
