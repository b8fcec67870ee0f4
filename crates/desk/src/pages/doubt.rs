//! The questions that the count asks about names and figures, which only the chair can dismiss.

use saylau_i18n::message::Message;
use saylau_i18n::tr;

use crate::words::Words;

/// A question about the names or the figures.
pub struct Doubt {
    /// The entry of `confirmed` in `election.toml` that dismisses it.
    pub entry: String,
    /// The question.
    pub text: Message,
    /// The answer that dismisses it.
    pub answer: Message,
}

impl Doubt {
    /// Returns the question in the language of `words`.
    pub(super) fn question(&self, words: &Words) -> &str {
        self.text.get(words.language())
    }

    /// Returns the answer in the language of `words`.
    pub(super) fn reply(&self, words: &Words) -> String {
        tr!(words, "desk-doubt-answer", answer = self.answer.get(words.language()))
    }
}
