//! Finds ballots that tellers typed with several names or votes in a row. Such rows hardly repeat, and headers such as
//! `No.` and `Committee` fit many other tables.

use std::collections::BTreeSet;

use saylau_cvr::boxes::is_slip;
use saylau_draft::words::choices::names_the_choice;
use saylau_draft::words::votes::{heads_motions, office};
use saylau_draft::words::{Spoilt, answer, counts, has, has_digit, header_role, is_all, suggested_role};
use saylau_sheets::form::{Holds, Question};
use saylau_statement::Role;

use super::cells::{is_answer, takes_no_side};
use super::columns::{Column, Kind, Sample, Voter};
use super::form::{FEW_ROWS, FormContext};
use super::grids::Cell;
use super::questions::{MOST_CODES, is_voted_on};

impl Sample<'_> {
    /// Takes running numbers in the first or last column for those of the ballots.
    pub(super) fn find_running_numbers(&mut self) {
        let is_number = |at: &usize| {
            let column = &self.columns[*at];
            matches!(column.kind, Kind::Open | Kind::Word)
                && !(column.is_told || counts(&column.heading.text))
                && (self.counts_up(*at) || (column.filled > MOST_CODES && column.has_every_number()))
                && column.values.len() > MOST_CODES.min(self.rows.len() - 1)
        };
        if self.first(Kind::Is(Role::Ballot)).is_none()
            && let Some(at) = [0, self.columns.len() - 1].into_iter().find(is_number)
        {
            self.columns[at].kind = Kind::Is(Role::Ballot);
        }
    }

    /// Leaves aside what a roll call without a header says of its members, if one column tells all of them apart.
    pub(super) fn find_members(&mut self) {
        let describes = |column: &Column| {
            column.kind == Kind::Open && !(column.is_told || column.has_figures()) && column.count_cells(is_answer) == 0
        };
        if self.header.rows == 0
            && self.columns.iter().any(|column| !column.has_figures() && column.values.len() == self.rows.len())
        {
            for column in self.columns.iter_mut().filter(|column| describes(column)) {
                column.kind = Kind::Is(Role::Beside);
            }
        }
    }

    /// The columns `For` and `Against`, if they are marked with answers: with their own word, or with `Yes`. Each would
    /// pass for a motion.
    pub(super) fn sides(&self) -> Option<[usize; 2]> {
        let only = |side| {
            let is_side =
                |at: &usize| answer(&self.columns[*at].heading.text) == Some(side) && !self.columns[*at].has_figures();
            let all: Vec<usize> = (0..self.columns.len()).filter(is_side).collect();
            if let [at] = all[..] { Some(at) } else { None }
        };
        let (yes, no) = (only(true)?, only(false)?);
        let sides = [yes.min(no), yes.max(no)];
        let has_own_word = self.columns[no].values.keys().all(|cell| answer(cell) != Some(true));
        let is_marked = |row: &[String], at: usize| {
            Cell::parse(&row[at], if has_own_word { self.columns[at].candidate() } else { "" }) == Some(Cell::Mark)
        };
        let both = || self.rows.iter().filter(|row| sides.iter().all(|at| is_marked(row, *at))).count();
        // A further column may be a third answer, or say what each row votes on.
        let fits = |(at, column): (usize, &Column)| match column.kind {
            _ if sides.contains(&at) => {
                column.has_answers() && column.values.keys().any(|cell| is_answer(cell) && !takes_no_side(cell))
            }
            Kind::Is(Role::Contest) => true,
            _ if heads_motions(&column.heading.text) => false,
            _ if column.filled == 0 || is_all(&column.heading.text, "abstains") => true,
            _ if Spoilt::from_cell(&column.heading.text).is_some() => column.heading.text.is_empty(),
            Kind::Open | Kind::Word | Kind::Counted => self.counts_up(at),
            _ => true,
        };
        (self.columns.iter().enumerate().all(fits) && is_slip(both(), self.rows.len())).then_some(sides)
    }

    /// Takes answers between other answers for a vote, although their header has a word such as `Party` or `Ward`. A bare
    /// yes may describe the voter, unless it stands just where no rival has one.
    pub(super) fn reopen_answers(&mut self, are_motions: bool) {
        let open: Vec<usize> = self.all(Kind::Open).filter(|at| self.columns[*at].has_answers()).collect();
        let has_other = |row: &[String]| open.iter().any(|other| self.is_marked(row, *other));
        let is_vote = |at: &usize| {
            let column @ Column { heading, .. } = &self.columns[*at];
            let is_rival = || {
                let odd = self.rows.iter().filter(|row| self.is_marked(row, *at) == has_other(row));
                !are_motions
                    && header_role(&heading.text).and_then(Role::account).is_none()
                    && column.count_cells(|cell| answer(cell) == Some(true)) > 1
                    && is_slip(odd.count(), self.rows.len())
            };
            matches!(
                column.kind,
                Kind::Word | Kind::Is(Role::Station | Role::Region | Role::Constituency | Role::Contest)
            ) && !(column.is_told || open.is_empty() || is_answer(&heading.text))
                && suggested_role(&heading.text) != Some(Role::Status)
                && 2 * column.filled > self.rows.len()
                && column.has_answers()
                && open.iter().all(|other| !names_the_choice(&self.columns[*other].heading.text))
                && ((column.has_sides() && open.first() < Some(at) && Some(at) < open.last()) || is_rival())
        };
        for at in (0..self.columns.len()).filter(is_vote).collect::<Vec<_>>() {
            self.columns[at].kind = Kind::Open;
        }
    }

    /// Takes a header such as `Motion 2` for a vote if answers stand below it, and no titles.
    pub(super) fn find_motions(&mut self) {
        for column in self.columns.iter_mut().filter(|column| !column.is_told) {
            if matches!(column.kind, Kind::Word | Kind::Is(Role::Contest))
                && suggested_role(&column.heading.text) == Some(Role::Contest)
                && column.has_answers()
            {
                column.kind = Kind::Open;
            }
        }
    }
}

impl Column<'_> {
    /// Whether it has running numbers in any order, each of them once.
    fn has_every_number(&self) -> bool {
        let numbers: BTreeSet<u64> = self.values.keys().filter_map(|cell| cell.parse().ok()).collect();
        let span = numbers.first().zip(numbers.last()).map(|(first, last)| last - first);
        numbers.len() == self.filled && span.is_some_and(|span| span < numbers.len() as u64)
    }

    /// Whether it has words such as `For` and `Against`, which describe no voter.
    pub(super) fn has_sides(&self) -> bool {
        self.values.keys().any(|cell| is_all(cell, "for-or-against"))
    }

    pub(super) fn has_answers(&self) -> bool {
        self.count_cells(is_answer) > 0 && self.mostly(|cell| is_answer(cell) || Spoilt::from_cell(cell).is_some())
    }
}

/// Whether all `questions` are the kind of vote that the rule decides, and no other column may hold one.
pub(super) fn are_votes(sample: &Sample, questions: &[Question], asked: &FormContext) -> bool {
    let is_vote = |question: &Question| {
        let column = &sample.columns[question.columns[0].0];
        if asked.choices.answers() {
            // `Checked` says yes in every row.
            let header = &column.heading.text;
            column.has_answers()
                && (column.values.len() > 1 || questions.len() == 1 || has_digit(header) || header.contains(' '))
        } else if question.separator.is_some() {
            asked.choices.votes_each > Some(1)
        } else if questions.len() > 1 {
            column.is_told || office(&column.heading.text).is_some()
        } else {
            is_voted_on(sample, question) && !column.has_answers()
        }
    };
    // A rota has a row for each week, minutes have one for each motion, and totals have figures.
    let says_else = |(at, column): (usize, &Column)| {
        let header = &column.heading.text;
        match column.kind {
            _ if column.is_told || column.kind == Kind::Counted => false,
            _ if has(header, "period") || heads_motions(header) => true,
            Kind::Open | Kind::Word => 2 * column.filled > sample.rows.len(),
            Kind::Is(Role::Time) => 2 * column.values.len() > sample.rows.len(),
            Kind::Is(role) if role.is_place() => false,
            Kind::Voter(Voter::Unknown) => {
                sample.header.rows > 0 && !(sample.counts_up(at) && column.mostly(|cell| !cell.contains(' ')))
            }
            _ => column.has_figures() && !sample.counts_up(at) && !column.has_every_number(),
        }
    };
    (sample.rows.len() > FEW_ROWS || (sample.header.rows == 0 && asked.choices.answers()))
        && questions.iter().all(|question| question.holds == Holds::Names && is_vote(question))
        && !sample.columns.iter().enumerate().any(says_else)
}
