//! Applies recorded decisions. A commission's decision answers a question that the law leaves open, provided that it
//! matches the question exactly.

use super::constituency_count::{ConstituencyCount, Trace};
use super::{Citation, Error};
use crate::outcome::{DecisionKind, Outcome, Question, QuestionKind, RecordedDecision, Step, StepKey, Value};
use crate::text::Id;

/// The result of a part of a rule, unless that part ends the decision.
pub(super) type Answer<T> = Result<T, Stop>;

/// The reason why the rest of a rule is not applied.
pub(super) enum Stop {
    /// The outcome is already known: a question is open, a figure is missing, or a quorum is missed.
    Outcome(Outcome),
    /// The inputs are inconsistent.
    Error(Error),
}

impl Stop {
    pub(super) fn into_outcome(self) -> Result<Outcome, Error> {
        match self {
            Self::Outcome(outcome) => Ok(outcome),
            Self::Error(error) => Err(error),
        }
    }
}

impl From<Outcome> for Stop {
    fn from(outcome: Outcome) -> Self {
        Self::Outcome(outcome)
    }
}

impl From<Error> for Stop {
    fn from(error: Error) -> Self {
        Self::Error(error)
    }
}

/// The decisions recorded for one constituency, and which of them have been used.
#[derive(Default)]
pub(super) struct Replay<'a> {
    decisions: Vec<&'a RecordedDecision>,
    used: Vec<bool>,
}

impl<'a> Replay<'a> {
    /// Selects the `decisions` that are recorded for the given constituency.
    pub(super) fn new(decisions: &'a [RecordedDecision], contest: &Id, constituency: &Id) -> Self {
        let decisions: Vec<_> = decisions
            .iter()
            .filter(|decision| &decision.contest == contest && &decision.constituency == constituency)
            .collect();
        let used = vec![false; decisions.len()];
        Self { decisions, used }
    }

    /// Returns the indices of the options chosen by the recorded decision, or stops with the open question if there
    /// is no decision.
    pub(super) fn choose(
        &mut self,
        tally: &ConstituencyCount,
        trace: &mut Trace,
        citation: &Citation,
        kind: QuestionKind,
        (among, choose): (&[usize], usize),
    ) -> Answer<Vec<usize>> {
        let question = Question { kind, among: tally.ids(among), choose: choose as u64 };
        let chosen = self.choose_by_id(tally, trace, citation, question)?;
        Ok(chosen.iter().filter_map(|id| tally.index_of(id)).collect())
    }

    /// Like [`Self::choose`], but for options that need not be on the ballot paper. The chosen options are in the order
    /// of the question.
    pub(super) fn choose_by_id(
        &mut self,
        tally: &ConstituencyCount,
        trace: &mut Trace,
        citation: &Citation,
        question: Question,
    ) -> Answer<Vec<Id>> {
        let decision = self.take_decision(tally, &question)?;
        let chosen: Vec<Id> = question.among.into_iter().filter(|id| decision.chosen.contains(id)).collect();
        let key = match decision.by {
            DecisionKind::Lot => StepKey::DecidedByLot,
            DecisionKind::Ruling => StepKey::DecidedByRuling,
        };
        trace.add_step(decision_step(citation, key, decision).with("chosen", chosen.clone()));
        Ok(chosen)
    }

    /// Returns the interpretation of the law that a recorded ruling chose from `readings`.
    pub(super) fn choose_reading(
        &mut self,
        tally: &ConstituencyCount,
        trace: &mut Trace,
        citation: &Citation,
        readings: &[&str],
    ) -> Answer<String> {
        let among = readings.iter().filter_map(|reading| Id::new(*reading).ok()).collect();
        let question = Question { kind: QuestionKind::Reading, among, choose: 1 };
        let decision = self.take_decision(tally, &question)?;
        let reading = decision.chosen.iter().map(Id::as_str).collect::<String>();
        let word = Value::Word(format!("reading-{reading}"));
        trace.add_step(decision_step(citation, StepKey::ReadingChosen, decision).with("reading", word));
        Ok(reading)
    }

    fn take_decision(&mut self, tally: &ConstituencyCount, question: &Question) -> Answer<&'a RecordedDecision> {
        let is_applicable = |&index: &usize| !self.used[index] && self.decisions[index].question == question.kind;
        let Some(index) = (0..self.decisions.len()).find(is_applicable) else {
            return Err(Outcome::Unresolved { question: question.clone() }.into());
        };
        let decision = self.decisions[index];
        let (contest, constituency) = (tally.contest.id.clone(), tally.constituency.id.clone());
        if question.kind == QuestionKind::Reading && decision.by == DecisionKind::Lot {
            return Err(Error::ReadingByLot { contest, constituency }.into());
        }
        if sorted(&decision.among) != sorted(&question.among) {
            let (expected, found) = (question.among.clone(), decision.among.clone());
            return Err(Error::DecisionAmong { contest, constituency, expected, found }.into());
        }
        let mut chosen = sorted(&decision.chosen);
        chosen.dedup();
        let is_valid = chosen.len() == decision.chosen.len()
            && chosen.len() as u64 == question.choose
            && chosen.iter().all(|id| question.among.contains(id));
        if !is_valid {
            let (among, found) = (question.among.clone(), decision.chosen.clone());
            return Err(Error::DecisionChoice { contest, constituency, choose: question.choose, among, found }.into());
        }
        self.used[index] = true;
        Ok(decision)
    }

    /// Returns an error if any decision is unused, so that it cannot appear to have affected the outcome.
    pub(super) fn ensure_all_used(&self) -> Result<(), Error> {
        match self.decisions.iter().zip(&self.used).find(|(_, used)| !**used) {
            Some((decision, _)) => Err(unused_decision_error(decision)),
            None => Ok(()),
        }
    }
}

/// Creates the step that applies `decision`, with its date if it has one.
fn decision_step(citation: &Citation, key: StepKey, decision: &RecordedDecision) -> Step {
    let step = citation.step(key);
    match decision.date {
        Some(date) => step.with("date", date),
        None => step,
    }
}

/// Returns the error for a decision that answers no question.
pub(super) fn unused_decision_error(decision: &RecordedDecision) -> Error {
    Error::DecisionNotAsked {
        contest: decision.contest.clone(),
        constituency: decision.constituency.clone(),
        question: decision.question,
    }
}

fn sorted(ids: &[Id]) -> Vec<&Id> {
    let mut ids: Vec<&Id> = ids.iter().collect();
    ids.sort_unstable();
    ids
}

/// Returns the unresolved questions that a lot or ruling can answer, each with its contest and constituency.
pub fn open_questions(results: &[super::ContestResult]) -> impl Iterator<Item = (&Id, &Id, &Question)> {
    let all = results.iter().flat_map(|result| result.determinations.iter().map(move |one| (&result.contest, one)));
    all.filter_map(|(contest, one)| match &one.outcome {
        Outcome::Unresolved { question } if question.kind != QuestionKind::MissingFigure => {
            Some((contest, &one.constituency, question))
        }
        _ => None,
    })
}
