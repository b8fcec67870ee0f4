//! The public result of reading a table: its contests, and how each line was treated.

use std::collections::BTreeSet;

use saylau_tally::message::{Message, say};

use super::SHOWN;
use crate::column::{Column, Groups, Kind};
use crate::facts::Facts;
use crate::forms::{Proof, Proposal, Roles, Votes};
use crate::grid::Class;
use crate::invariants::{Judged, Misfit};
use crate::shares;
use crate::table::Table;
use crate::words::{Account, Word};

/// One interpretation of a table: the column roles, the totals of each contest, and the evidence for them.
#[derive(Debug)]
pub struct Reading<'t> {
    /// A sentence that describes the reading to the user.
    pub says: Message,
    /// The evidence that the figures are votes.
    pub votes: Votes,
    /// The strength of the evidence for the reading.
    pub proof: Proof,
    /// The role of each column.
    pub roles: Roles,
    /// The totals of each contest.
    pub contests: Vec<Contest>,
    /// Findings to report to the user.
    pub notes: Vec<Message>,
    /// A grand total that differs from the sum of the places.
    pub misfit: Option<Misfit>,
    /// The data lines that are not counted, such as totals and duplicates, each with its class.
    pub classes: Vec<(u64, Class)>,
    /// The number of empty cells where votes are expected, and the line and column of the first.
    pub missing: (usize, Option<(u64, usize)>),
    /// The figures that count.
    pub facts: Facts<'t>,
}

/// The result of one contest.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Contest {
    /// The contest's index in [`Facts::contests`].
    pub number: u32,
    /// The contest's title; empty if the table gives none.
    pub title: String,
    /// Each choice's index in [`Facts::choices`], name and total votes.
    pub options: Vec<(u32, String, u64)>,
    /// The totals of the account lines, such as invalid ballots.
    pub accounts: Vec<(Account, u64)>,
}

impl Contest {
    /// The stated total and the sum of the choices, if they differ and no other account line could explain it.
    pub fn misfit(&self) -> Option<(u64, u64)> {
        let made = self.options.iter().fold(0_u64, |sum, (.., votes)| sum.saturating_add(*votes));
        match self.accounts.iter().filter(|(account, _)| *account != Account::Electors).collect::<Vec<_>>()[..] {
            [&(Account::Total, said)] if said != made && said > 0 && made > 0 => Some((said, made)),
            _ => None,
        }
    }
}

impl<'t> Reading<'t> {
    /// The options of all contests.
    #[doc(hidden)]
    pub fn options(&self) -> impl Iterator<Item = &(u32, String, u64)> {
        self.contests.iter().flat_map(|contest| &contest.options)
    }

    /// Their names.
    #[doc(hidden)]
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.options().map(|(_, name, _)| name.as_str())
    }

    /// The reading that results from one answer to a doubt; `judged` holds the figures after that answer.
    pub(super) fn for_answer(table: &Table, proposal: &Proposal<'t>, judged: Judged<'t>, answer: Message) -> Self {
        let classes = proposal.judged.classes.iter().chain(&judged.classes).copied().collect();
        Self::new(
            table,
            Proposal {
                proof: proposal.proof,
                votes: proposal.votes,
                says: answer,
                roles: proposal.roles.clone(),
                judged: Judged { classes, ..judged },
                missing: proposal.missing,
                why: None,
            },
        )
    }

    pub(super) fn new(table: &Table, proposal: Proposal<'t>) -> Self {
        let Proposal { proof, votes, says, roles, judged, missing, .. } = proposal;
        let facts = judged.facts;
        let contest = |sums: crate::invariants::Sums| Contest {
            number: sums.contest,
            title: facts.contests[sums.contest as usize].text.clone(),
            options: sums
                .options
                .into_iter()
                .map(|(choice, votes)| (choice, facts.choices[choice as usize].text.clone(), votes))
                .collect(),
            accounts: sums.accounts,
        };
        let line = |row: u32| table.lines[row as usize];
        let mut classes: Vec<(u64, Class)> =
            judged.classes.into_iter().map(|(row, class)| (line(row), class)).collect();
        classes.sort_by_key(|(line, _)| *line);
        let contests: Vec<Contest> = judged.contests.into_iter().map(contest).collect();
        let misfit = contests
            .iter()
            .find_map(Contest::misfit)
            .map(|(said, made)| say!("a total says {said}, and the choices make {made}"));
        Self {
            says,
            votes,
            proof,
            roles,
            contests,
            misfit: judged.misfit,
            notes: table.notes.iter().cloned().chain(judged.notes).chain(misfit).collect(),
            classes,
            missing: (missing.0, missing.1.map(|(row, column)| (line(row), column))),
            facts,
        }
    }

    /// The first row of each polling station or contest that has not reported: all its vote cells are empty.
    pub fn unreported(&self, table: &Table) -> Vec<usize> {
        let Roles { choices, votes, contests, .. } = &self.roles;
        if self.missing.0 == 0 {
            return Vec::new();
        }
        // With several contests, some may be uncontested, so only polling stations count as unreported places.
        let places = &self.facts.places.columns;
        let stations = places.iter().filter(|column| self.contests.len() == 1 || Word::Poll.heads(&column.name));
        let station = stations.max_by_key(|column| column.distinct);
        let is_station = |row: &usize| station.is_some_and(|station| station.name_code(*row) > 0);
        let rows = || 0..table.rows();
        if votes.is_empty() {
            return rows().filter(is_station).filter(|row| table.is_blank(choices, *row)).collect();
        }
        let without_votes = |columns: &[&Column]| {
            let groups = Groups::by(columns, table.rows());
            let mut seen = vec![false; groups.count()];
            rows().filter(|row| !table.is_blank(votes, *row)).for_each(|row| seen[groups.of[row] as usize] = true);
            rows().filter(move |row| {
                !table.is_blank(choices, *row) && !std::mem::replace(&mut seen[groups.of[*row] as usize], true)
            })
        };
        let contests = table.at(contests);
        let of_contests =
            without_votes(&contests).filter(|row| contests.iter().any(|column| column.name_code(*row) > 0));
        let found: BTreeSet<usize> = without_votes(places).filter(is_station).chain(of_contests).collect();
        found.into_iter().filter(|row| !Word::Unopposed.is(table.columns[votes[0]].text(*row))).collect()
    }

    /// The percentage column that was computed from the votes column of a long table, if there is one.
    #[doc(hidden)]
    pub fn percentages(&self, table: &'t Table) -> Option<&'t Column> {
        let [votes] = self.roles.votes[..] else { return None };
        table.of_kind(Kind::Share).find(|column| shares::are_of(column, &table.columns[votes]))
    }

    /// A one-line summary of the top two choices in the first few contests.
    pub fn leaders(&self) -> Message {
        let filled = || self.contests.iter().filter(|contest| !contest.options.is_empty());
        let leaders = filled().take(SHOWN).map(|contest| {
            let mut options: Vec<&(u32, String, u64)> = contest.options.iter().collect();
            options.sort_by_key(|(.., votes)| std::cmp::Reverse(*votes));
            let best = options.into_iter().take(2).map(|(_, name, votes)| format!("{name} {votes}"));
            let best = best.collect::<Vec<_>>().join(", ");
            if contest.title.is_empty() { best } else { format!("{}: {best}", contest.title) }
        });
        let text = leaders.collect::<Vec<_>>().join("; ");
        match filled().count().saturating_sub(SHOWN) {
            0 => Message::same(text),
            more => say!("{text}; and {more} more {more|result|results}"),
        }
    }
}
