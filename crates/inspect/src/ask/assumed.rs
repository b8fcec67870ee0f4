//! The assumptions that a result repeats.

use saylau_tally::message::Message;
use saylau_tally::text::{Language, visible};

use crate::words::wording::in_three_languages;

/// An assumption made while reading the files, which the user should check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Assumed {
    /// The message that states the assumption.
    pub why: Message,
    /// The cells that the assumption concerns; may be empty.
    pub about: String,
}

impl From<Message> for Assumed {
    fn from(why: Message) -> Self {
        Self { why, about: String::new() }
    }
}

impl Assumed {
    /// Formats the assumption as a capitalised sentence without a full stop.
    #[doc(hidden)]
    pub fn line(&self, language: Language) -> String {
        let mut letters = self.why.get(language).chars();
        let why: String = letters.next().into_iter().flat_map(char::to_uppercase).chain(letters).collect();
        visible(&if self.about.is_empty() { why } else { format!("{why}: {}", self.about) }).into_owned()
    }

    /// Formats the assumption in all languages, as a TOML value.
    pub(crate) fn text(&self) -> String {
        in_three_languages(|language| format!("{}.", self.line(language).trim_end_matches('.')))
    }

    /// Formats the assumption as an `[[assumption]]` table.
    pub(crate) fn toml(&self) -> String {
        format!("[[assumption]]\ntext = {}\n", self.text())
    }
}
