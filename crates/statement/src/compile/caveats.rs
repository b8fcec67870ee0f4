//! What a result says about its own reading.

use saylau_tally::message::Message;
use saylau_tally::text::{Language, visible};

use super::{Toml, in_three_languages, text};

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

    /// The assumption as a result has it.
    #[doc(hidden)]
    pub fn sentence(&self) -> Message {
        Message::in_each_language(|language| format!("{}.", self.line(language).trim_end_matches('.')))
    }

    /// Formats the assumption in all languages, as a TOML value.
    fn text(&self) -> String {
        let sentence = self.sentence();
        in_three_languages(|language| sentence.get(language).to_owned())
    }

    /// Formats the assumption as an `[[assumption]]` table.
    #[doc(hidden)]
    pub fn toml(&self) -> String {
        format!("[[assumption]]\ntext = {}\n", self.text())
    }
}

/// What a result rests on, assumes and warns of.
#[derive(Clone, Default)]
pub struct Caveats {
    /// Whether the role of some column was guessed; `None` if no files were read.
    pub has_guessed_roles: Option<bool>,
    /// Whether the ballot paper was given; `None` if the contests say so.
    pub is_paper_given: Option<bool>,
    pub assumed: Vec<Assumed>,
    /// Each with the code of its check.
    pub warnings: Vec<(&'static str, Message)>,
}

impl Caveats {
    /// The tables `[[reading]]` and `[[warning]]`.
    pub fn toml(&self) -> String {
        let mut toml = Toml::default();
        if let Some(has_guessed) = self.has_guessed_roles {
            toml.line("\n[[reading]]  # what the result says that it rests on");
            toml.key("columns", &text(if has_guessed { "guessed" } else { "stated" }));
            self.is_paper_given
                .iter()
                .for_each(|is| toml.key("ballot_paper", &text(if *is { "given" } else { "as-found" })));
        }
        for (check, warning) in &self.warnings {
            toml.line("\n[[warning]]  # The result repeats it. Take it out once you have checked it.");
            toml.key("check", &text(check));
            toml.key("text", &Assumed::from(warning.clone()).text());
        }
        toml.text
    }
}
