//! Asks about sheets whose rows are not one ballot each, and finds the tally that a teller keeps beside the ballots.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use saylau_cvr::boxes::is_slip;
use saylau_draft::ask::{Answer, Argument, Check, DraftError, Sign};
use saylau_draft::words::choices::names_the_choice;
use saylau_draft::words::votes::{are_parts_of_vote, may_name_vote};
use saylau_draft::words::{has, is_named, quoted_names, repeated, suggested_role, whole_number};
use saylau_statement::Role;
use saylau_statement::compile::visible;
use saylau_tally::message::say;

use super::columns::{Column, Kind, Sample};
use super::form::FormContext;

impl Sample<'_> {
    pub(super) fn ensure_ballot_in_each_row(&self, asked: &FormContext) -> Result<(), DraftError> {
        let (question, advice, column) = if let Some(at) = self.continued_numbers() {
            let advice = say!("If so, move those ballots below the others.");
            (say!("Do the ballots go on in column {}?", at + 1), advice, at)
        } else if let Some(at) = self.merged_numbers().filter(|_| asked.choices.votes_each > Some(1)) {
            let advice = say!("If so, write the ballot's number in each of its rows.");
            (say!("Does a row without a number belong to the ballot above it?"), advice, at)
        } else {
            return Ok(());
        };
        let unused = Answer::new([Argument::column("none", column + 1)], say!("no, each row is one ballot"));
        Err(asked.ask(Check::MissingLabel, question, [Answer::advice(advice), unused]))
    }

    pub(super) fn ensure_voters_in_rows(&self, asked: &FormContext) -> Result<(), DraftError> {
        if asked.choices.counts_rounds() && !asked.insists && self.has_voters_in_columns() {
            let question = say!("This table has a column for each voter, and ballots are read from rows.");
            let way = Answer::advice(say!(
                "Copy it in a spreadsheet, paste it transposed into a new file, and count that one."
            ));
            return Err(asked.ask(Check::Transposed, question, [way]));
        }
        Ok(())
    }

    /// Asks about columns of choices with one header, which would be added up, if the row `above` it names their votes.
    pub(super) fn ensure_one_vote(&self, above: &[String], asked: &FormContext) -> Result<(), DraftError> {
        let title = |at: usize| above.iter().take(at + 1).rfind(|cell| !cell.is_empty());
        let choices = (0..self.columns.len()).filter(|at| names_the_choice(&self.columns[*at].heading.text));
        let mut votes: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
        for (title, at) in choices.filter_map(|at| Some((title(at)?, at))) {
            votes.entry(title).or_default().push(at);
        }
        votes.retain(|title, _| may_name_vote(title) && !is_named(title, "station") && !has(title, "way"));
        // Beside a voter, each column is a vote of its own anyway.
        if votes.len() < 2
            || !self.voter_key().is_empty()
            || votes.values().flatten().any(|at| self.columns[*at].is_told)
        {
            return Ok(());
        }
        let only = |(title, own): (&&str, &Vec<usize>)| {
            let others = votes.values().flatten().filter(|at| !own.contains(at));
            Answer::new(others.map(|at| Argument::column("none", at + 1)), say!("only “{}” counts", visible(title)))
        };
        let names = quoted_names(votes.keys().copied());
        let together = Answer::advice(say!("If so, move those ballots below the others."));
        let question = Sign::Names.question(&names);
        Err(asked.ask(Check::VotesAddedUp, question, votes.iter().map(only).chain([together])))
    }

    /// Whether these `columns` are headed as the parts of one vote, and hardly any voter fills two of them.
    pub(super) fn are_parts(&self, columns: &[usize]) -> bool {
        let titles: Vec<String> = columns.iter().map(|at| self.columns[*at].heading.text.clone()).collect();
        let has_two =
            |row: &&Vec<String>| columns.iter().filter(|at| row[**at].contains(char::is_alphabetic)).count() > 1;
        columns.len() > 1
            && are_parts_of_vote(&titles)
            && is_slip(self.rows.iter().filter(has_two).count(), self.rows.len())
    }

    /// Whether names recur under one header in several columns.
    pub(super) fn has_blocks_of_choices(&self) -> bool {
        let choices = self.columns.iter().filter(|column| {
            names_the_choice(&column.heading.text) && !column.has_figures() && 2 * column.values.len() < column.filled
        });
        !repeated(choices.map(|column| column.heading.text.as_str())).is_empty()
    }

    /// A column whose numbers go on where those of an earlier one with the same header end.
    fn continued_numbers(&self) -> Option<usize> {
        let first = self.columns.iter().position(|column| column.filled > 0).filter(|at| self.counts_up(*at))?;
        let next = self.rows.iter().rev().find_map(|row| whole_number(&row[first]))?.checked_add(1);
        (first + 1..self.columns.len()).find(|at| {
            let column = &self.columns[*at];
            !column.is_told
                && column.heading.text == self.columns[first].heading.text
                && whole_number(&self.rows[0][*at]) == next
        })
    }

    /// A column of ballot numbers in which most are followed by a row without one.
    fn merged_numbers(&self) -> Option<usize> {
        let is_headed = |column: &Column| {
            !column.is_told && matches!(suggested_role(&column.heading.text), Some(Role::Ballot | Role::RowNumber))
        };
        let at = self
            .columns
            .iter()
            .position(is_headed)
            .filter(|at| self.rows.first().is_some_and(|row| !row[*at].is_empty()))?;
        let continued = self.rows.windows(2).filter(|pair| !pair[0][at].is_empty() && pair[1][at].is_empty()).count();
        (continued > 2 && 2 * continued > self.columns[at].filled).then_some(at)
    }

    /// The column in which most members of a roll call have a constituency of their own, and choose among the same
    /// names. It elected them, and is not where they vote.
    pub(super) fn own_constituency(&self) -> Option<usize> {
        let at = self.first(Kind::Is(Role::Constituency))?;
        let constituencies = &self.columns[at].values;
        let own = constituencies.values().filter(|ballots| **ballots == 1).count();
        let crosses = |choices: usize| {
            let pairs: BTreeSet<_> = self.rows.iter().map(|row| (&row[choices], &row[at])).collect();
            !repeated(pairs.into_iter().map(|(name, _)| name.as_str()).filter(|name| !name.is_empty())).is_empty()
        };
        (own > 2
            && 2 * own > constituencies.len()
            && 2 * constituencies.len() > self.rows.len()
            && self.all(Kind::Open).chain(self.all(Kind::Counted)).any(crosses))
        .then_some(at)
    }

    /// The columns of a short table with figures that an empty column keeps apart from the ballots.
    pub(super) fn side_table(&self) -> Range<usize> {
        let is_gap = |column: &Column| column.filled == 0 && column.heading.text.is_empty();
        let (margin, width) = (self.columns.iter().take_while(|column| is_gap(column)).count(), self.columns.len());
        let gap = (margin..width).find(|at| is_gap(&self.columns[*at])).unwrap_or(width);
        let (main, side) = (&self.columns[margin..gap], &self.columns[gap..]);
        let is_vote = |header: &str| suggested_role(header) == Some(Role::Choice) || has(header, "elects");
        let is_apart = side.iter().any(Column::has_figures)
            && self.rows[self.rows.len() / 2..].iter().all(|row| row[gap..].iter().all(String::is_empty))
            && main.iter().any(|column| is_vote(&column.heading.text))
            && !main.iter().skip(1).any(Column::has_figures);
        if is_apart { gap..width } else { 0..0 }
    }
}
