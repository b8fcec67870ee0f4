//! Groups a form's columns into questions: a column per candidate, a column per rank or vote, or a single column.

use std::collections::{BTreeMap, BTreeSet};

use saylau_columns::words::Word;
use saylau_cvr::boxes::{Marked, of_candidates};
use saylau_cvr::describe::WRITE_IN;
use saylau_cvr::votes_in;
use saylau_draft::request::{DraftChoices, DraftKind, Hints};
use saylau_draft::words::choices::{has_capitals, is_personal_name, names_the_choice};
use saylau_draft::words::figures::weight_in;
use saylau_draft::words::votes::office;
use saylau_draft::words::{
    Spoilt, counts, has, heads_blank, is_all, is_marked, is_unanswered, parse_boolean, repeated, suggested_role,
};
use saylau_sheets::form::{Holds, Marker, Position, Question};
use saylau_statement::{DraftRule, Paper, Role, says_total};

use super::cells::{self, is_answer, is_one_name, takes_no_side};
use super::columns::{Column, Kind, Sample, Voter};
use super::form::{FormContext, ONE_ROW_EACH_PERCENT};
use super::grids::{self, Cell, Grid};
use super::header::Numbered;
use super::ranks::rank_in;
use crate::open::blocks::REPEATS_ONE_IN;

/// The title used for a contest that has no heading.
pub const UNTITLED: &str = "contest";

/// Columns of ranks have fewer distinct non-numeric values than this; more would be names.
const NO_RANK_WORDS_LIMIT: usize = 3;

/// A column names the motion if, together with the voter, it is unique in this share of the rows.
const UNIQUE_PAIRS_PERCENT: usize = 95;

/// The most distinct values in a column whose short numbers are codes for choices.
pub(super) const MOST_CODES: usize = 12;

/// A code for a choice is shorter than this.
const CODE_LENGTH_LIMIT: usize = 3;

/// With fewer votes than this, a single repeated name is enough to make a column a question.
const SMALL_VOTE: usize = 20;

/// With fewer votes than this, all names may differ, so a full column headed like a vote is a question anyway.
const TINY_VOTE: usize = 8;

/// The error for candidate columns whose numbers could be either ranks or scores; holds their indices.
pub(super) struct RanksOrScores(pub Vec<usize>);

/// Collects a form's questions, marking their columns in the sample as used.
pub(super) struct QuestionFinder<'f, 's> {
    sample: &'f mut Sample<'s>,
    choices: &'f DraftChoices,
    hints: &'f Hints,
    paper: &'f Paper,
    found: Vec<Question>,
}

/// Finds the questions of a form, in column order.
pub(super) fn find(
    sample: &mut Sample,
    &FormContext { choices, hints, paper, .. }: &FormContext,
) -> Result<Vec<Question>, RanksOrScores> {
    let mut finder = QuestionFinder { sample, choices, hints, paper, found: Vec::new() };
    finder.add_user_questions();
    finder.find_contest_column();
    let rank = finder.sample.rank_column(choices.counts_rounds());
    let rank = rank.map(|rank| (rank, finder.sample.columns[rank].kind));
    if let Some((rank, _)) = rank {
        finder.find_ballot_key(rank);
    }
    if finder.found.is_empty() {
        finder.add_sides();
        finder.add_numbered_series();
        finder.add_grids()?;
        finder.pass_over_spoilt_marks();
        finder.add_single_columns();
        finder.drop_constants();
        finder.join_single_votes();
        finder.join_candidates();
    }
    finder.add_abstentions();
    if let Some((rank, kind)) =
        rank.filter(|(rank, _)| finder.found.iter().flat_map(Question::positions).all(|at| at != *rank))
    {
        finder.sample.columns[rank].kind = kind;
        finder.attach_rank_column(rank);
    }
    let QuestionFinder { sample, mut found, .. } = finder;
    found.sort_by_key(|question| question.columns.iter().min().copied());
    let contest = sample.first(Kind::Is(Role::Contest)).map(Position);
    let (is_only, mut titles) = (found.len() == 1, BTreeSet::new());
    for question in &mut found {
        if is_only && (contest.is_some() || names_the_choice(&question.title)) || question.title.is_empty() {
            let untitled = if question.is_ranked() && question.title.is_empty() { "Choice" } else { UNTITLED };
            question.title = if contest.is_some() { String::new() } else { untitled.to_owned() };
        }
        if !titles.insert(question.title.to_lowercase()) {
            question.title = format!("{} ({})", question.title, question.columns[0].0 + 1);
        }
        question.contest = contest;
    }
    Ok(found)
}

/// Whether a heading asks a question, or names a choice or an office.
pub fn heads_vote(heading: &str) -> bool {
    names_the_choice(heading) || heading.ends_with('?') || has(heading, "elects") || Word::Office.is_in(heading)
}

/// Whether a heading is like `Vote 2`, and so says nothing of what is voted on.
pub fn numbers_vote(heading: &str) -> bool {
    Numbered::parse(heading).is_some_and(|numbered| numbered.title.is_empty() || names_the_choice(&numbered.title))
}

/// Whether the heading or cells of `question` show that it is a vote, rather than some other survey question.
pub(super) fn is_voted_on(sample: &Sample, question: &Question) -> bool {
    let column = &sample.columns[question.columns[0].0];
    question.columns.len() > 1 || column.is_told || column.mostly(is_answer) || heads_vote(&column.heading.text)
}

/// Whether `columns` are headed `Choice 1`, `Choice 2` and so on, so that their numbers may be candidates, not ranks.
pub(super) fn are_numbered(sample: &Sample, columns: &[usize]) -> bool {
    let is_rank = |(at, place): (&usize, u64)| {
        Numbered::parse(sample.columns[*at].candidate())
            .is_some_and(|rank| rank.title.is_empty() && rank.number == place)
    };
    columns.iter().zip(1..).all(is_rank)
}

impl QuestionFinder<'_, '_> {
    /// Adds the questions that the user defined with `--column`.
    fn add_user_questions(&mut self) {
        let told: Vec<(Role, Vec<usize>)> =
            self.sample.told.iter().map(|told| (told.role, told.columns.clone())).collect();
        for (role, columns) in told {
            let are_candidates = role != Role::Preference
                && (columns.iter().all(|at| self.sample.columns[*at].may_be_candidate_column())
                    || (role == Role::Rank && self.hold_ranks(&columns)));
            let title = |at: usize| {
                let heading = self.sample.columns[at].heading;
                let numbered =
                    || Numbered::parse(&heading.text).map(|numbered| numbered.title).filter(|_| !are_candidates);
                numbered().or_else(|| Some(heading.of.as_ref()?.0.clone())).unwrap_or_default()
            };
            let title = title(columns[0]);
            match role {
                // A single rank column ranks the name in its row, and is handled later.
                Role::Rank if columns.len() == 1 && are_candidates => {}
                Role::Rank if are_candidates => self.add_candidates(title, &columns, Holds::Ranks),
                Role::Rank | Role::Preference => self.add_names(title, &columns, Holds::Preferences),
                Role::Option if self.choices.answers() && self.repeat_weights(&columns) => {
                    self.add_candidates(title, &columns, Holds::Marks);
                    let cells = columns.iter().flat_map(|at| self.sample.columns[*at].values.keys());
                    let marks =
                        cells.filter(|cell| weight_in(cell) > Some(0)).map(|cell| ((*cell).to_owned(), "1".to_owned()));
                    if let Some(question) = self.found.last_mut() {
                        question.same.extend(marks);
                    }
                }
                Role::Score => self.add_candidates(title, &columns, Holds::Scores),
                Role::Option
                    if are_candidates
                        && self.sample.voter().is_some_and(|(voter, _)| voter >= Voter::Headed)
                        && Grid::new(self.sample, &columns).highest() > 1 =>
                {
                    self.add_candidates(title, &columns, Holds::Scores);
                }
                Role::Option
                    if columns.len() > 1 || are_candidates || self.sample.columns[columns[0]].has_figures() =>
                {
                    self.add_candidates(title, &columns, Holds::Marks);
                }
                Role::Choice if self.sample.are_parts(&columns) => {
                    self.add_names(String::new(), &columns, Holds::Names);
                }
                Role::Choice if self.are_one_vote(&columns) => self.add_names(title, &columns, Holds::Names),
                Role::Choice | Role::Option => columns.iter().for_each(|at| self.add_alone(*at)),
                _ => {}
            }
        }
    }

    /// Whether all voters mark their answer in these `columns` with their own weight.
    fn repeat_weights(&self, columns: &[usize]) -> bool {
        let Some(weights) = self.sample.weight().filter(|_| self.sample.is_whole()) else { return false };
        let fits = |row: &Vec<String>| {
            row.iter().any(|cell| says_total(cell))
                || columns.iter().all(|at| row[*at] == row[weights] || is_marked(&row[*at]) == Some(false))
        };
        self.sample.rows.iter().all(fits)
    }

    /// Adds the motion that has a column for each answer. Whoever abstains has a blank ballot.
    fn add_sides(&mut self) {
        let is_open =
            |sides: &[usize; 2]| self.choices.decides() && sides.iter().all(|at| !self.sample.columns[*at].is_told);
        let Some(sides) = self.sample.sides().filter(is_open) else { return };
        self.add_candidates(String::new(), &sides, Holds::Marks);
        for column in
            self.sample.columns.iter_mut().filter(|column| !column.is_told && is_all(&column.heading.text, "abstains"))
        {
            column.kind = Kind::Is(Role::Beside);
        }
    }

    /// Whether `columns` hold ranks: numbers including 1, and at most two words for "unranked".
    fn hold_ranks(&self, columns: &[usize]) -> bool {
        let cells: BTreeSet<&str> =
            columns.iter().flat_map(|at| self.sample.columns[*at].values.keys().copied()).collect();
        cells.contains("1") && cells.iter().filter(|cell| Cell::parse(cell, "").is_none()).count() < NO_RANK_WORDS_LIMIT
    }

    /// If voters have several rows, marks as the contest the column in which each voter has each value once.
    fn find_contest_column(&mut self) {
        let sample = &*self.sample;
        let Some((_, voter)) = sample.voter() else { return };
        let headed: Vec<usize> = sample.all(Kind::Is(Role::Contest)).collect();
        let (voters, rows) = sample.voters(&voter);
        let is_vote =
            |at: &usize| sample.columns[*at].mostly(is_answer) || names_the_choice(&sample.columns[*at].heading.text);
        let tells_apart = |at: &usize| {
            let column = &sample.columns[*at];
            !column.is_told
                && !is_vote(at)
                && !has(&column.heading.text, "ranking")
                && 2 * column.values.len() <= rows
                && 100 * sample.voters(&[&voter[..], &[Position(*at)]].concat()).0 >= UNIQUE_PAIRS_PERCENT * rows
        };
        let may_be = 100 * voters < ONE_ROW_EACH_PERCENT * rows && sample.all(Kind::Open).any(|at| is_vote(&at));
        // A column such as `Current office` has the same value in all rows of a voter.
        let is_of_voter = |at: &&usize| {
            !sample.columns[**at].is_told && sample.voters(&[&voter[..], &[Position(**at)]].concat()).0 == voters
        };
        let (own, others): (Vec<usize>, Vec<usize>) = headed.iter().partition(is_of_voter);
        let open = sample.all(Kind::Open).chain(sample.all(Kind::Word)).filter(|_| others.is_empty());
        let found = others.iter().copied().chain(open).filter(|_| may_be).find(tells_apart);
        if let Some(at) = found {
            for own in own {
                self.sample.columns[own].kind = Kind::Is(Role::Beside);
            }
            self.sample.columns[at].kind = Kind::Is(Role::Contest);
        }
    }

    /// Whether `columns` are the slots of one contest: they share names or are numbered up to `--votes-each`, and a
    /// ballot rarely repeats a name.
    fn are_one_vote(&self, columns: &[usize]) -> bool {
        // A teller may write `invalid` in place of each of a voter's votes.
        let are_slots = self.choices.votes_each == Some(columns.len() as u64);
        let is_name = |cell: &&str| !(takes_no_side(cell) || (are_slots && Spoilt::from_cell(cell).is_some()));
        let offices: BTreeSet<_> =
            columns.iter().filter_map(|at| office(&self.sample.columns[*at].heading.text)).collect();
        let repeats = |row: &&Vec<String>| {
            repeated(columns.iter().map(|at| row[*at].as_str()).filter(|cell| !cell.is_empty())).iter().any(is_name)
        };
        let values = |at: &usize| &self.sample.columns[*at].values;
        let [first, second, ..] = columns else { return false };
        let is_bare = |at: &usize| {
            let column = &self.sample.columns[*at];
            numbers_vote(&column.heading.text) && column.values.keys().all(|cell| is_one_name(cell))
        };
        !self.sample.columns[*first].mostly(is_answer)
            && ((are_slots && self.choices.seats >= self.choices.votes_each && columns.iter().all(is_bare))
                || values(first).keys().any(|cell| values(second).contains_key(cell) && !takes_no_side(cell)))
            && offices.len() < 2
            && REPEATS_ONE_IN * self.sample.rows.iter().filter(repeats).count() <= self.sample.rows.len()
    }

    /// Adds a question for each series of name columns whose headings are equal or differ only by a number.
    fn add_numbered_series(&mut self) {
        let mut groups: BTreeMap<_, Vec<(u64, usize)>> = BTreeMap::new();
        let mut title = "";
        for (at, column) in self.sample.columns.iter().enumerate() {
            if !column.heading.text.is_empty() {
                title = &column.heading.text;
            }
            // Under `1st choice` a number is a candidate's. Under `Rank these: 1` it may be a rank.
            let is_rank = |rank: Numbered| rank.is_rank == Some(true) && !has(&rank.title, "ranking");
            let holds_names = || {
                ((column.filled == 0 || !column.may_be_candidate_column()) && !column.has_figures())
                    || (self.choices.counts_rounds() && Numbered::parse(title).is_some_and(is_rank))
            };
            if matches!(column.kind, Kind::Open | Kind::Word) && !column.is_told && holds_names() {
                let Numbered { title, number, is_rank } = Numbered::parse(title).unwrap_or(Numbered {
                    title: title.to_owned(),
                    number: 0,
                    is_rank: Some(false),
                });
                groups.entry((title, is_rank)).or_default().push((number, at));
            }
        }
        let several = self.choices.votes_each.is_some_and(|votes| votes > 1);
        for ((title, is_rank), mut numbered) in groups {
            numbered.sort_unstable();
            let columns: Vec<usize> = numbered.iter().map(|(_, at)| *at).collect();
            let first = &self.sample.columns[columns[0]];
            let counts_up = numbered.len() > 1
                && (numbered[0].0.min(1)..).zip(&numbered).all(|(place, (number, _))| place == *number);
            // A voter who has a vote for each column ranks nobody.
            let are_votes =
                several && self.choices.votes_each >= Some(columns.len() as u64) && !self.choices.counts_rounds();
            let is_ranking = !are_votes && has(&title, "ranking") && self.are_one_vote(&columns);
            // In a ranked count, `Chair[2]` and `Vote 2` can only be ranks.
            let is_rank = is_rank.filter(|is_rank| !are_votes && (*is_rank || !self.choices.counts_rounds()));
            let is_rank = || is_rank.unwrap_or_else(|| !several && self.are_one_vote(&columns));
            // No name stands in two of them if all voters begin with the same one.
            let is_constant = |at: &usize| self.sample.columns[*at].values.len() == 1;
            if is_ranking || (counts_up && first.filled > 0 && !first.mostly(is_answer) && is_rank()) {
                self.add_names(title, &columns, Holds::Preferences);
            } else if self.are_one_vote(&columns)
                || (are_votes
                    && counts_up
                    && (title.is_empty() || columns.iter().any(is_constant))
                    && columns.iter().all(|at| self.sample.columns[*at].mostly(is_one_name)))
            {
                self.add_names(title, &columns, Holds::Names);
            }
        }
    }

    /// Adds a question for each run of columns with a mark, rank or score per candidate.
    fn add_grids(&mut self) -> Result<(), RanksOrScores> {
        let columns = &self.sample.columns;
        let mut titled: BTreeMap<&String, usize> = BTreeMap::new();
        columns
            .iter()
            .filter_map(|column| column.heading.of.as_ref())
            .for_each(|(title, _)| *titled.entry(title).or_default() += 1);
        let title =
            |at: &usize| columns[*at].heading.of.as_ref().map(|(title, _)| title).filter(|title| titled[title] > 1);
        let says_no = |column: &Column| {
            column
                .values
                .keys()
                .any(|cell| is_answer(cell) && is_marked(cell) == Some(false) && parse_boolean(cell).is_none())
        };
        // If somebody says no or abstains, a yes answers the motion in the header and is not a mark.
        let motions: BTreeSet<_> = (0..columns.len())
            .filter(|at| {
                columns[*at].mostly(is_answer)
                    && !heads_blank(&columns[*at].heading.text)
                    && (self.choices.answers()
                        || columns[*at].count_cells(takes_no_side) > 0
                        || (says_no(&columns[*at]) && (title(at).is_none() || !columns[*at].values.contains_key("No"))))
            })
            .map(|at| title(&at))
            .collect();
        let may_be = |at: &usize| {
            let column = &columns[*at];
            matches!(column.kind, Kind::Open | Kind::Word)
                && column.may_be_candidate_column()
                && !column.candidate().is_empty()
                && !(column.values.len() > MOST_CODES.max(columns.len()) && self.sample.counts_up(*at))
                && (title(at).is_some()
                    || !(column.heading.text.ends_with('?')
                        || counts(&column.heading.text)
                        || (column.filled == 0 && column.kind == Kind::Word)))
                && !(motions.contains(&title(at)) && column.mostly(is_answer))
        };
        let all: Vec<usize> = (0..columns.len()).filter(may_be).collect();
        let runs = all.chunk_by(|one, next| title(one) == title(next) && (one + 1 == *next || title(one).is_some()));
        let runs: Vec<(String, Vec<usize>)> =
            runs.map(|run| (title(&run[0]).cloned().unwrap_or_default(), self.without_ballot_terms(run))).collect();
        let is_alone = runs.iter().filter(|(_, run)| run.len() > 1).count() == 1;
        for (title, mut run) in runs {
            let mut grid = Grid::new(self.sample, &run);
            if let Some(total) = grid.number_of_marks() {
                self.sample.columns[run.remove(total)].kind = Kind::Is(Role::Beside);
                self.sample.counts_marks = true;
                grid = Grid::new(self.sample, &run);
            } else if let Some(edge) = grid.numbers_beside_marks()
                && title.is_empty()
                && grid.holds("", true) != Some(Holds::Marks)
            {
                self.sample.columns[run.remove(edge)].kind = Kind::Is(Role::Beside);
                grid = Grid::new(self.sample, &run);
            }
            if run.len() < 2 || run.iter().all(|at| self.sample.columns[*at].filled == 0) {
                continue;
            }
            let has_zeros = run.iter().any(|at| self.sample.columns[*at].values.contains_key("0"));
            let is_doubtful = |holds: &Holds| {
                let lacks_ranks =
                    self.choices.counts_rounds() && is_alone && self.found.is_empty() && *holds != Holds::Ranks;
                grid.highest() > 1 && (lacks_ranks || (*holds == Holds::Ranks && are_numbered(self.sample, &run)))
            };
            let holds = grid.holds(&title, has_zeros).filter(|holds| !is_doubtful(holds));
            let holds = holds.ok_or_else(|| RanksOrScores(run.clone()))?;
            self.add_candidates(title, &run, holds);
        }
        Ok(())
    }

    /// Removes from `run` the columns headed by a ballot term such as `Page` or `Ward`, unless their cells show that it
    /// is a candidate's surname.
    fn without_ballot_terms(&self, run: &[usize]) -> Vec<usize> {
        let column = |at: &usize| &self.sample.columns[*at];
        let names: Vec<usize> = run.iter().copied().filter(|at| column(at).kind == Kind::Open).collect();
        let (all, without) = (Grid::new(self.sample, run), Grid::new(self.sample, &names));
        if names.len() == run.len() || names.is_empty() {
            return names;
        } else if without.highest() > 1 {
            let fits = all.highest() <= without.highest().max(run.len() as u64)
                && all.ranked_percent() >= without.ranked_percent();
            return if fits { run.to_vec() } else { names };
        }
        let marked = |at: &usize| {
            let is_marked = |row: &Vec<String>| {
                Cell::parse(&row[*at], column(at).candidate()).is_some_and(|cell| cell != Cell::Nothing)
            };
            Marked {
                column: *at,
                is_word: column(at).kind == Kind::Word,
                rows: self.sample.rows.iter().map(is_marked).collect(),
            }
        };
        of_candidates(
            &run.iter().filter(|at| Grid::new(self.sample, &[**at]).highest() < 2).map(marked).collect::<Vec<_>>(),
        )
    }

    /// Leaves aside the column `Abstain`, or one such as `Spoilt` that is marked only where no choice is.
    fn pass_over_spoilt_marks(&mut self) {
        let [question @ Question { holds: Holds::Marks, .. }] = &self.found[..] else { return };
        let is_unmarked = |row: &[String], at: usize| is_marked(&row[at]) == Some(false);
        for at in self.sample.all(Kind::Open).collect::<Vec<_>>() {
            let (column, rows) = (&self.sample.columns[at], self.sample.rows);
            let abstains =
                self.choices.has_one_vote() && heads_blank(&column.heading.text) && column.has_marks_or_notes();
            let is_alone =
                |row: &Vec<String>| is_unmarked(row, at) || question.positions().all(|at| is_unmarked(row, at));
            if abstains
                || (Spoilt::from_cell(&column.heading.text).is_some()
                    && column.values.keys().all(|cell| is_marked(cell).is_some())
                    && rows.iter().all(is_alone))
            {
                self.sample.columns[at].kind = Kind::Is(Role::Beside);
            }
        }
    }

    /// Adds the column `Abstain` to the only question, unless the sample shows that no ballot marks it beside a choice.
    fn add_abstentions(&mut self) {
        let [question @ Question { holds: Holds::Marks, .. }] = &self.found[..] else { return };
        let Sample { columns, rows, .. } = &*self.sample;
        let is_open = |column: &Column| {
            heads_blank(&column.heading.text)
                && !(column.is_told || column.kind == Kind::Counted)
                && (column.may_be_candidate_column() || column.has_marks_or_notes())
        };
        let Some(at) =
            columns.iter().position(is_open).filter(|_| self.choices.decides() && self.choices.has_one_vote())
        else {
            return;
        };
        let has = |row: &[String], at: usize| self.sample.is_marked(row, at);
        let has_both = |row: &Vec<String>| has(row, at) && question.positions().any(|other| has(row, other));
        if !self.sample.is_whole() || rows.iter().any(has_both) {
            let (title, all) = (question.title.clone(), question.positions().chain([at]).collect::<Vec<_>>());
            // A reason for abstaining is no mark. Beside a choice, the count objects to it.
            let mut notes: BTreeSet<&str> =
                columns[at].values.keys().copied().filter(|cell| Cell::parse(cell, "").is_none()).collect();
            for row in rows.iter().filter(|row| question.positions().any(|other| is_marked(&row[other]) != Some(false)))
            {
                notes.retain(|note| all.iter().all(|own| row[*own] != *note));
            }
            notes.retain(|note| !self.hints.explains(note) && Spoilt::from_cell(note).is_none());
            self.found.clear();
            self.add_candidates(title, &all, Holds::Marks);
            self.found[0].blank.extend(notes.into_iter().map(str::to_owned));
        }
    }

    /// Adds a question for each remaining column in which a few names recur.
    fn add_single_columns(&mut self) {
        let is_survey = self.sample.header.is_survey;
        for at in self.sample.all(Kind::Open).collect::<Vec<_>>() {
            let column = &self.sample.columns[at];
            let role = suggested_role(&column.heading.text);
            let is_headed = (names_the_choice(&column.heading.text) && role != Some(Role::Rank))
                || (role == Some(Role::Choice) && !self.sample.together.is_empty());
            let is_coded = column.values.len() <= MOST_CODES
                && column.mostly(|cell| cell.len() < CODE_LENGTH_LIMIT || is_unanswered(cell))
                && (is_survey || is_headed);
            let is_of_voter = !is_headed
                && is_all(&column.heading.text, "role")
                && self.sample.voter().is_some_and(|(voter, _)| voter == Voter::Name);
            if column.is_told || is_of_voter || column.filled == 0 || (column.has_figures() && !is_coded) {
                continue;
            }
            let question = self.question_with_names(String::new(), &[at], Holds::Names);
            let names = self.names(&question);
            let (different, all) = (names.len(), names.values().sum::<usize>());
            let is_asked = is_voted_on(self.sample, &question);
            if 2 * different <= all
                || (all < SMALL_VOTE && different < all)
                || (all < TINY_VOTE && is_asked && column.filled == self.sample.rows.len())
            {
                self.add_alone(at);
            }
        }
    }

    /// Joins columns that have room for one name each, if a voter has as many votes as there are of them.
    fn join_single_votes(&mut self) {
        let has_one_name =
            |question: &Question| question.columns.len() == 1 && question.separator.is_none() && !question.is_ranked();
        let columns: Vec<usize> = self.found.iter().flat_map(Question::positions).collect();
        if self.choices.votes_each == Some(columns.len() as u64)
            && self.found.iter().all(has_one_name)
            && self.are_one_vote(&columns)
        {
            self.found.clear();
            self.add_names(String::new(), &columns, Holds::Names);
        }
    }

    /// Joins columns of yes and no into one contest where they are its candidates. Where a majority is needed, each
    /// ballot has to have its yes: a no to all would become a blank ballot, and lower it.
    fn join_candidates(&mut self) {
        let columns = match self.choices.rule.filter(|_| self.choices.kind == DraftKind::Custom) {
            Some(DraftRule::Plurality | DraftRule::Majority) => self.rivals(),
            _ => return,
        };
        if self.choices.rule == Some(DraftRule::Majority) && Grid::new(self.sample, &columns).one_first_percent() < 100
        {
            return;
        }
        let title = |at: &usize| self.sample.columns[*at].heading.of.as_ref().map(|(title, _)| title.clone());
        if columns.len() > 1 && columns.windows(2).all(|pair| title(&pair[0]) == title(&pair[1])) {
            let title = title(&columns[0]).unwrap_or_default();
            self.found.retain(|question| !columns.contains(&question.columns[0].0));
            self.add_candidates(title, &columns, Holds::Marks);
            self.sample.has_rivals = true;
        }
    }

    /// The columns of yes and no that the ballot paper lists. Without it, they need several seats to fill, or a voter has to
    /// say yes to only one of them; beside further questions they need full names too.
    fn rivals(&self) -> Vec<usize> {
        let sample = &*self.sample;
        let single = self.found.iter().filter(|question| question.columns.len() == 1).flat_map(Question::positions);
        let mut columns: Vec<_> = single.filter(|at| sample.columns[*at].mostly(is_answer)).collect();
        let names = || columns.iter().map(|at| sample.columns[*at].candidate());
        let are_people = names().all(is_personal_name);
        let may_be_names =
            columns.len() == self.found.len() && names().all(|name| has_capitals(name) && !name.ends_with('?'));
        let are_all = if self.choices.has_one_vote() {
            let grid = Grid::new(sample, &columns);
            (are_people && grid.has_one_mark_each()) || (may_be_names && grid.is_contested())
        } else {
            are_people || may_be_names
        };
        columns.retain(|at| are_all || self.paper.has(sample.columns[*at].candidate()));
        columns
    }

    /// Drops questions that are really constants written by the platform. An uncontested office has a single value too,
    /// but is kept because of its hand-written title.
    fn drop_constants(&mut self) {
        let sample = &*self.sample;
        let stamped = sample.all(Kind::Is(Role::Time)).next();
        let is_constant =
            |at: usize| sample.columns[at].values.len() == 1 && sample.columns[at].filled == sample.rows.len();
        let is_of_platform = |question: &Question| {
            let (at, title) = (question.columns[0].0, &question.title);
            let is_technical = is_all(title, "platform") || !title.contains(char::is_uppercase) || stamped > Some(at);
            question.positions().all(is_constant)
                && if question.columns.len() > 1 {
                    title.is_empty()
                } else {
                    is_technical && !is_voted_on(sample, question)
                }
        };
        if self.found.iter().all(is_of_platform) {
            return;
        }
        let left: Vec<Question> = self.found.extract_if(.., |question| is_of_platform(question)).collect();
        let is_code = |at: &usize| {
            let column = &sample.columns[*at];
            stamped.is_some() && is_constant(*at) && column.has_figures() && !counts(&column.heading.text)
        };
        let codes: Vec<usize> = sample.all(Kind::Open).filter(is_code).collect();
        for at in left.iter().flat_map(Question::positions).chain(codes) {
            self.sample.columns[at].kind = Kind::Is(Role::Beside);
        }
    }

    /// For files with a row per rank, finds the columns that identify a ballot, before they or the `rank` column are
    /// mistaken for questions.
    fn find_ballot_key(&mut self, rank: usize) {
        let sample = &mut *self.sample;
        // Result tables also rank the candidates of each place.
        let has_votes = sample.columns.iter().any(|column| column.has_figures() && counts(&column.heading.text));
        let is_of_ballots = |at: &Position| {
            let column = &sample.columns[at.0];
            matches!(column.kind, Kind::Voter(voter) if voter >= Voter::Member)
                || suggested_role(&column.heading.text) == Some(Role::Ballot)
        };
        let is_sure = self.choices.counts_rounds() || sample.columns[rank].is_told;
        let key = sample.ballot_key(rank).filter(|key| is_sure || (!has_votes && key.iter().any(is_of_ballots)));
        sample.together = key.unwrap_or_default();
        let Some(&Position(at)) = sample.together.last() else { return };
        if matches!(sample.columns[at].kind, Kind::Open | Kind::Word | Kind::Voter(Voter::Response | Voter::Unknown)) {
            for other in sample.all(Kind::Is(Role::Ballot)).collect::<Vec<_>>() {
                sample.columns[other].kind = Kind::Is(Role::Beside);
            }
            sample.columns[at].kind = Kind::Is(Role::Ballot);
        }
        if sample.voters(&sample.together).0 < sample.rows.len() {
            sample.columns[rank].kind = Kind::Counted;
            // A name that changes within a ballot is not the voter's.
            let ballots = sample.voters(&sample.together).0;
            let changes =
                |name: &usize| sample.voters(&[&sample.together[..], &[Position(*name)]].concat()).0 > ballots;
            for name in sample.all(Kind::Voter(Voter::Name)).filter(changes).collect::<Vec<_>>() {
                sample.columns[name].kind = Kind::Open;
            }
        }
    }

    /// Attaches the `rank` column to the one question whose name varies within a ballot, and drops the other questions.
    fn attach_rank_column(&mut self, rank: usize) {
        let sample = &mut *self.sample;
        let ballots = sample.voters(&sample.together).0;
        let is_ranked = |question: &Question| {
            self.found.len() == 1 || sample.voters(&[&sample.together[..], &question.columns].concat()).0 > ballots
        };
        let ranked: Vec<usize> = (0..self.found.len()).filter(|at| is_ranked(&self.found[*at])).collect();
        let &[at] = &ranked[..] else { return };
        if self.found[at].holds != Holds::Names {
            return;
        }
        let mut question = self.found.swap_remove(at);
        for other in self.found.drain(..) {
            other.positions().for_each(|at| sample.columns[at].kind = Kind::Is(Role::Beside));
        }
        (question.rank, sample.columns[rank].kind) = (Some(Position(rank)), Kind::Counted);
        question.from_zero = self.hints.same.iter().all(|(spelling, _)| spelling != "0")
            && !sample.together.is_empty()
            && sample.ranks_from_zero(&sample.together, rank);
        let cells = sample.columns[rank].values.keys().filter(|cell| cell.parse::<u64>().is_err());
        question.same.extend(cells.filter_map(|cell| Some(((*cell).to_owned(), rank_in(cell)?.to_string()))));
        let no_ranks =
            sample.columns[rank].values.keys().filter(|cell| grids::is_placeholder(cell) || is_unanswered(cell));
        question.blank.extend(no_ranks.map(|cell| (*cell).to_owned()));
        self.found.push(question);
    }

    fn add_alone(&mut self, at: usize) {
        let heading = self.sample.columns[at].heading;
        self.add_names(heading.text.clone(), &[at], Holds::Names);
    }

    /// Treats `Other` as a write-in, whose text may be in the next column. Voters who tick it did not all choose the
    /// same person.
    fn write_in(&self, question: &mut Question, names: &BTreeMap<&str, usize>) {
        let is_free = |name: &&str| {
            self.hints.same.iter().all(|(spelling, _)| spelling != name)
                && !question.invalid.iter().any(|word| word == name)
        };
        let other = names.keys().copied().find(|name| is_all(name, "written-in"));
        if self.choices.answers() || other.is_some_and(|other| !is_free(&other)) {
            return;
        }
        let at = question.columns[0].0 + 1;
        let is_text = |column: &&Column| {
            let behind = column.heading.text.strip_prefix(&question.title).map(|text| text.replace("(other text)", ""));
            question.columns.len() == 1 && !column.is_told && behind.is_some_and(|text| has(&text, "written-in"))
        };
        if let Some(column) = self.sample.columns.get(at).filter(is_text) {
            // When exporting values instead of labels, Qualtrics has the choice's code in the id: 3 in `Q1_3_TEXT`.
            let code = column.heading.own.rsplit('_').nth(1).filter(|code| names.contains_key(code));
            let equals = other.or(code).unwrap_or("Other").to_owned();
            question.written_in = Some(Marker { column: Position(at), equals });
            let unanswered = column.values.keys().filter(|cell| is_unanswered(cell) && !names.contains_key(*cell));
            question.blank.extend(unanswered.map(|cell| (*cell).to_owned()));
        } else if let Some(other) = other.filter(|_| self.choices.decides()) {
            question.same.values_mut().filter(|meant| *meant == other).for_each(|meant| WRITE_IN.clone_into(meant));
            question.same.insert(other.to_owned(), WRITE_IN.to_owned());
        }
    }

    /// Builds a question whose `columns` hold names, and detects the separator between them.
    fn question_with_names(&self, title: String, columns: &[usize], holds: Holds) -> Question {
        let several = self.choices.votes_each.or_else(|| votes_in(&title)).is_some_and(|votes| votes > 1);
        let mut question =
            Question { title, columns: columns.iter().copied().map(Position).collect(), holds, ..Question::default() };
        let mut cells: BTreeMap<&str, usize> = BTreeMap::new();
        for (cell, times) in columns.iter().flat_map(|at| &self.sample.columns[*at].values) {
            *cells.entry(cell).or_default() += times;
        }
        // A name given by the user is never split.
        let is_given =
            |cell: &&str| self.hints.same.iter().any(|(spelling, _)| spelling == cell) || self.hints.is_invalid(cell);
        let given: BTreeSet<&str> = cells.keys().copied().filter(is_given).collect();
        cells.retain(|cell, _| !given.contains(cell));
        cells::detect_separator(&mut question, &cells, several, self.choices.counts_rounds());
        if let Some(sign) = question.separator.clone().or_else(|| question.order.clone()) {
            let said = self.hints.same.iter().map(|(spelling, _)| spelling.as_str());
            question.whole.extend(
                given
                    .into_iter()
                    .chain(said)
                    .filter(|name| name.contains(&sign))
                    .map(str::to_owned)
                    .collect::<BTreeSet<_>>(),
            );
        }
        question
    }

    /// Counts how often each name occurs in the columns of `question`.
    fn names(&self, question: &Question) -> BTreeMap<&str, usize> {
        let mut names = BTreeMap::new();
        for (cell, times) in question.columns.iter().flat_map(|at| &self.sample.columns[at.0].values) {
            question.names(cell).into_iter().for_each(|(_, name)| *names.entry(name).or_default() += times);
        }
        names
    }

    fn add_names(&mut self, title: String, columns: &[usize], holds: Holds) {
        let mut question = self.question_with_names(title, columns, holds);
        let (names, decided) = (self.names(&question), self.choices.decides());
        cells::explain(&mut question, &names, self.hints, decided);
        self.write_in(&mut question, &names);
        if decided
            && self.choices.has_one_vote()
            && !question.is_ranked()
            && votes_in(&question.title).is_none_or(|votes| votes == 1)
        {
            let has_both = |cell: &&&str| {
                let abstains =
                    |name: &str| is_all(name, "abstains") && question.blank.iter().any(|blank| blank == name);
                matches!(question.names(cell)[..], [(_, one), (_, other)] if abstains(one) != abstains(other))
            };
            let cells = columns.iter().flat_map(|at| self.sample.columns[*at].values.keys()).filter(has_both);
            question.overvoted.extend(cells.map(|cell| (*cell).to_owned()).collect::<Vec<_>>());
        }
        // Candidates are numbered from 1, so 0 is a blank.
        if holds == Holds::Preferences
            && names.contains_key("0")
            && self.hints.same.iter().all(|(spelling, _)| spelling != "0")
        {
            question.blank.push("0".to_owned());
        }
        self.add(question);
    }

    fn add_candidates(&mut self, title: String, columns: &[usize], holds: Holds) {
        let mut question =
            Question { title, columns: columns.iter().copied().map(Position).collect(), holds, ..Question::default() };
        grids::explain(&mut question, self.sample, self.hints);
        if question.title.is_empty() {
            question.candidates = columns.iter().map(|at| self.sample.columns[*at].heading.text.clone()).collect();
        }
        let is_other = |name: &&mut String| {
            is_all(name, "written-in") && self.hints.same.iter().all(|(spelling, _)| spelling != *name)
        };
        if let Some(other) = question.candidates.iter_mut().find(is_other).filter(|_| self.choices.decides()) {
            WRITE_IN.clone_into(other);
        }
        self.add(question);
    }

    fn add(&mut self, question: Question) {
        question.positions().for_each(|at| self.sample.columns[at].kind = Kind::Counted);
        self.found.push(question);
    }
}
