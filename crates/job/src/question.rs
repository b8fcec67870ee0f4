//! What only a person can say, and the options that say it.

use saylau_inspect::{DraftError, ask};
use saylau_tally::message::{Message, say};
use saylau_tally::text::Language;

/// Something that neither the files nor the law settle.
#[derive(Clone, Debug)]
pub struct Question {
    pub(crate) check: Option<ask::Check>,
    pub(crate) text: Message,
    pub(crate) answers: Vec<Answer>,
    /// How many of the answers settle it together.
    pub(crate) choose: usize,
    /// What the terminal says before a command that settles it, and the options of that command.
    pub(crate) advice: Option<(Message, String)>,
}

/// One way to settle a [`Question`].
#[derive(Clone, Debug)]
pub struct Answer {
    pub(crate) options: Vec<(String, String)>,
    pub(crate) meaning: Message,
    /// The index of the first option whose value is a placeholder.
    pub(crate) placeholder: Option<usize>,
}

impl Question {
    /// The question.
    pub fn text(&self, language: Language) -> &str {
        self.text.get(language)
    }

    /// Returns the code of the check that asks about the files, such as `near-names`. A question of the law has none.
    pub fn check(&self) -> Option<&str> {
        self.check.map(ask::Check::code)
    }

    /// The answers, for [`Election::answer`](crate::Election::answer). There are none where only a corrected file settles it.
    pub fn answers(&self) -> &[Answer] {
        &self.answers
    }

    /// How many of the answers it takes: more than one where several candidates are drawn by lot.
    pub fn choose(&self) -> usize {
        self.choose
    }

    /// The question with a `command` that settles it.
    #[doc(hidden)]
    pub fn advice(&self, command: &str) -> Option<Message> {
        let (text, options) = self.advice.as_ref()?;
        Some(Message::in_each_language(|language| format!("{}: saylau {command} {options}", text.get(language))))
    }

    /// The questions about files that an error asks.
    pub(crate) fn of_files(error: &DraftError) -> Vec<Self> {
        let answer = |answer: &ask::Answer| Answer {
            options: answer.arguments.iter().map(|one| (one.name.to_owned(), one.value.clone())).collect(),
            meaning: answer.meaning.clone(),
            placeholder: answer.arguments.iter().position(|one| one.has_placeholder),
        };
        error
            .questions()
            .iter()
            .map(|one| Self {
                check: Some(one.check),
                advice: one.whole_answer(),
                text: one.headline(),
                answers: one.answers().map(answer).collect(),
                choose: 1,
            })
            .collect()
    }
}

impl Answer {
    /// Its options, each with its name and value as [`Election::option`](crate::Election::option) takes them.
    pub fn options(&self) -> impl Iterator<Item = (&str, &str)> {
        self.options.iter().map(|(name, value)| (name.as_str(), value.as_str()))
    }

    /// What a person says by it.
    pub fn meaning(&self, language: Language) -> &str {
        self.meaning.get(language)
    }

    /// Whether it can be given as it is. Otherwise a value is only a placeholder, such as `N` or `FILE`: set the options with what a person fills in.
    pub fn is_complete(&self) -> bool {
        self.placeholder.is_none()
    }

    pub(crate) fn lacks_value(&self) -> Option<Message> {
        let (name, value) = &self.options[self.placeholder?];
        Some(say!("the answer --{name} {value} has a placeholder; set this option with its value"))
    }
}
