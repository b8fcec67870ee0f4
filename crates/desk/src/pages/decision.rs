//! The form that records a lot or a ruling.

use saylau_i18n::wording::Names;
use saylau_tally::election::Election;
use saylau_tally::outcome::QuestionKind;
use saylau_tally::text::Id;

use super::{Fields, place};
use crate::words::Words;

/// A question that a lot or a ruling can answer.
pub struct DecisionForm {
    pub(super) contest: Id,
    pub(super) constituency: Id,
    pub(super) kind: QuestionKind,
    pub(super) by_lot: bool,
    /// The title of the contest, and the name of the constituency if there are several.
    pub(super) place: String,
    /// The IDs and names of the candidates, or of the interpretations of the law.
    pub(super) options: Vec<(Id, String)>,
}

/// What the commission must decide.
#[derive(Clone, Copy)]
pub struct Matter<'a> {
    /// The contest.
    pub contest: &'a Id,
    /// Its constituency.
    pub constituency: &'a Id,
    /// The kind of question.
    pub kind: QuestionKind,
    /// The options to choose from.
    pub among: &'a [Id],
}

impl DecisionForm {
    /// Creates the form. It offers a lot only if `by_lot` is `true`.
    pub fn new(
        election: &Election,
        Matter { contest, constituency, kind, among }: Matter,
        by_lot: bool,
        words: &Words,
    ) -> Self {
        let names = Names::new(election, contest, constituency, words);
        let place = place(election, contest, constituency, words);
        let options = among.iter().map(|id| (id.clone(), names.choices(std::slice::from_ref(id)))).collect();
        Self { contest: contest.clone(), constituency: constituency.clone(), kind, by_lot, place, options }
    }

    /// Returns `rejected` if it was submitted from this form, and no fields otherwise.
    pub(super) fn entered<'a>(&self, rejected: &'a Fields) -> &'a Fields {
        let is_this = rejected.contains("contest", self.contest.as_str())
            && rejected.contains("constituency", self.constituency.as_str())
            && rejected.contains("question", self.kind.name())
            && rejected.all("among").eq(self.options.iter().map(|(id, _)| id.as_str()));
        rejected.only_if(is_this)
    }
}
