//! Decides whether the sampled rows are ballots that the reader of forms should count.

use saylau_draft::words::{count_distinct, has};
use saylau_sheets::form::{Holds, Position, Question};
use saylau_statement::Role;

use super::{
    FEW_ROWS, FormContext, FormEvidence, ballots_of_marks, figures, has_hidden_motion, is_marked_by_no,
    is_more_than_list,
};
use crate::propose::sample::cells::{is_answer, takes_no_side};
use crate::propose::sample::columns::{Column, Kind, Sample, Voter};
use crate::propose::sample::grids::Grid;
use crate::propose::sample::header::Numbered;
use crate::propose::sample::questions::{UNTITLED, is_voted_on};
use crate::propose::sample::typed;

/// The sampled rows with the questions that were found in them.
pub(super) struct Evidence<'e> {
    pub form: &'e FormEvidence,
    pub sample: &'e Sample<'e>,
    pub questions: &'e [Question],
    /// The number of numeric columns that nothing explains.
    pub figures: usize,
    pub asked: &'e FormContext<'e>,
}

impl Evidence<'_> {
    pub(super) fn are_ballots(&self) -> bool {
        if self.are_stated() || self.have_form_layout() {
            return true;
        }
        if self.form.own_places.is_empty()
            && (self.are_lists() || self.have_sides() || self.are_motions() || self.have_titled_contests())
        {
            return true;
        }
        if self.form.is_form {
            let has_voters = self.form.named.is_some() || self.form.places.is_empty() || self.is_ranked();
            return has_voters && self.figures <= self.questions.len();
        }
        if self.form.named.is_some() { self.are_named_ballots() } else { self.are_secret_ballots() }
    }

    /// Whether the user's options say so.
    fn are_stated(&self) -> bool {
        let Self { sample, .. } = self;
        let repeats_names = |question: &Question| {
            let mut columns = question.positions().map(|at| &sample.columns[at]);
            question.holds == Holds::Marks
                && columns.all(|column| column.is_told && column.values.keys().all(|cell| *cell == column.candidate()))
        };
        self.asked.insists
            || sample.told.iter().any(|told| told.role == Role::Choice && sample.are_parts(&told.columns))
            || self.questions.iter().any(repeats_names)
    }

    /// Whether they are a survey, bare marks, or votes in several columns without a header.
    fn have_form_layout(&self) -> bool {
        let &Self { sample, questions, figures, asked, .. } = self;
        sample.header.is_survey
            || (figures == 0 && ballots_of_marks(sample, questions, asked).is_some())
            || (sample.header.rows == 0 && questions.iter().any(|question| question.columns.len() > 1))
    }

    /// Whether they are typed lists with more than the reader of lists can count.
    fn are_lists(&self) -> bool {
        let &Self { sample, questions, figures, asked, .. } = self;
        (figures == 0 && asked.may_be_list && is_more_than_list(sample, questions))
            || (asked.may_be_typed && typed::are_votes(sample, questions, asked))
    }

    /// Whether they have a column for each side of a motion.
    fn have_sides(&self) -> bool {
        let &Self { sample, questions, asked, .. } = self;
        let are_marked = || asked.may_be_list || sample.voter().is_some() || questions.iter().any(is_marked_by_no);
        asked.choices.decides() && sample.sides().is_some() && are_marked() && self.figures_count_up()
    }

    /// Whether every question is a titled motion, or a motion hides among the other columns.
    fn are_motions(&self) -> bool {
        let &Self { sample, questions, figures, asked, .. } = self;
        let motions = self.titled().filter(|question| question.candidates.iter().all(|name| is_answer(name)));
        asked.choices.answers()
            && ((motions.count() == questions.len().max(2) && self.figures_count_up())
                || (figures == 0 && has_hidden_motion(sample, questions, asked)))
    }

    /// Only the reader of forms tells contests apart by the first row of a header.
    fn have_titled_contests(&self) -> bool {
        self.figures == 0 && self.sample.header.rows == 2 && self.titled().count() > 1
    }

    /// Whether rows that name their voters are ballots.
    fn are_named_ballots(&self) -> bool {
        let &Self { form, sample, questions, figures, asked } = self;
        // Each deputy has a constituency of their own and each gardener a plot, but a protocol would have figures.
        let are_motions = asked.choices.answers() && self.columns().all(|column| column.mostly(is_answer));
        let is_roll_call = (are_motions || sample.own_constituency().is_some())
            && figures == 0
            && self.is_voted()
            && asked.choices.decides()
            && questions.iter().all(|question| question.holds == Holds::Names);
        let max_figures = usize::from(form.named == Some(Voter::Member) || sample.has_answers());
        is_roll_call
            || (figures <= max_figures && (self.is_voted() || asked.choices.decides()) && !form.may_be_protocols)
    }

    /// Whether rows without voters are ballots that only the reader of forms can count.
    fn are_secret_ballots(&self) -> bool {
        let &Self { form, sample, figures, asked, .. } = self;
        // A `Number` that does not count up may say how many ballots have the ranking.
        let has_rankings = self.is_ranked()
            && asked.choices.counts_rounds()
            && sample.all(Kind::Voter(Voter::Response)).all(|at| sample.counts_up(at));
        let has_several_votes = self.have_several_votes();
        let has_no_totals = figures == 0 || ((has_several_votes || has_rankings) && self.figures_are_no_totals());
        if !(has_no_totals && form.own_places.is_empty() && (self.is_voted() || has_rankings)) {
            return false;
        }
        let is_weighted =
            sample.first(Kind::Is(Role::Weight)).is_some_and(|at| !has(&sample.columns[at].heading.text, "portion"));
        let abstains = self.columns().any(|column| column.mostly(is_answer) && column.count_cells(takes_no_side) > 0);
        self.is_ranked()
            || has_several_votes
            || (form.places.is_empty() && (is_weighted || abstains || self.are_approvals()))
    }

    /// The table reader would take each response number for a station, and publish it.
    fn are_approvals(&self) -> bool {
        let &Self { sample, questions, asked, .. } = self;
        let has_several = |question: &Question| {
            let is_titled = sample.columns[question.columns[0].0].heading.of.is_some();
            (is_titled && asked.choices.votes_each > Some(1))
                || Grid::new(sample, &question.positions().collect::<Vec<_>>()).has_several()
        };
        sample.first(Kind::Voter(Voter::Response)).is_some()
            && sample.rows.len() > FEW_ROWS
            && matches!(questions, [only] if only.holds == Holds::Marks && has_several(only))
    }

    fn have_several_votes(&self) -> bool {
        let &Self { form, sample, questions, asked, .. } = self;
        let is_stated = asked.choices.votes_each > Some(1);
        // The reader of lists would make a contest of each of `Vote 1` and `Vote 2`.
        let may_be_numbered = sample.first(Kind::Is(Role::Ballot)).is_some() || !asked.choices.has_one_vote();
        let is_numbered = |at: &Position| Numbered::parse(&sample.columns[at.0].heading.text).is_some();
        let has_slots = |question: &Question| {
            question.holds == Holds::Names
                && question.columns.len() > 1
                && (is_stated || (may_be_numbered && question.columns.iter().all(is_numbered)))
        };
        let are_typed_lists = (asked.has_strays || sample.columns.iter().any(Column::names_tellers))
            && questions.iter().all(|question| question.separator.is_some());
        let counts_marks = sample.counts_marks && form.places.is_empty();
        questions.iter().any(has_slots) || sample.has_rivals || (is_stated && (are_typed_lists || counts_marks))
    }

    fn figures_are_no_totals(&self) -> bool {
        let Self { sample, .. } = self;
        // Serial numbers in the order in which the ballots left the box: all different, and of one length.
        let are_serials = |at: usize| {
            let numbers = &sample.columns[at].values;
            numbers.len() == sample.rows.len()
                && numbers.len() > FEW_ROWS
                && count_distinct(numbers.keys().map(|number| number.len())) == 1
        };
        self.columns().all(|column| column.is_told)
            || figures(sample).all(|at| sample.counts_up(at) || (at == 0 && are_serials(at)))
    }

    fn figures_count_up(&self) -> bool {
        figures(self.sample).all(|at| self.sample.counts_up(at))
    }

    fn is_voted(&self) -> bool {
        self.questions.iter().any(|question| is_voted_on(self.sample, question))
    }

    fn is_ranked(&self) -> bool {
        self.questions.iter().any(Question::is_ranked)
    }

    /// The questions of marks that have a title.
    fn titled(&self) -> impl Iterator<Item = &Question> {
        let is_titled =
            |question: &&Question| question.holds == Holds::Marks && !["", UNTITLED].contains(&&*question.title);
        self.questions.iter().filter(is_titled).filter(|_| self.asked.choices.decides())
    }

    fn columns(&self) -> impl Iterator<Item = &Column<'_>> {
        self.questions.iter().flat_map(Question::positions).map(|at| &self.sample.columns[at])
    }
}
