//! Questions that only the user can answer, and the options that answer them.

pub(crate) mod open;
use saylau_i18n::message::{Message, msg};
use saylau_ingest::{Check, import};
use saylau_tally::text::{Language, visible};

/// A question that neither the input files nor the law can resolve, so the user must answer it.
#[derive(Clone, Debug)]
pub struct Question {
    pub(crate) check: Option<Check>,
    pub(crate) text: Message,
    /// The file and line, or the option, with which the text begins.
    pub(crate) place: Option<String>,
    pub(crate) answers: Vec<Answer>,
    /// The number of answers that must be chosen.
    pub(crate) choose: usize,
    /// The text that introduces a suggested command in the terminal, and that command's options.
    pub(crate) advice: Option<(Message, String)>,
    /// A line for each column of the table, if the question is how to read it.
    pub(crate) columns: Vec<Message>,
}

/// A possible answer to a [`Question`].
#[derive(Clone, Debug)]
pub struct Answer {
    pub(crate) options: Vec<(String, String)>,
    pub(crate) meaning: Message,
    /// The index of the first option whose value is a placeholder.
    pub(crate) placeholder: Option<usize>,
}

impl Question {
    /// Returns the text of the question.
    pub fn text(&self, language: Language) -> &str {
        self.text.get(language)
    }

    /// Returns the code of the check that raised the question, such as `names-alike`, or `None` if the question is not
    /// about how to read the files.
    pub fn check(&self) -> Option<&str> {
        self.check.map(Check::code)
    }

    /// Returns the possible answers, which can be passed to [`Election::answer`](crate::Election::answer). Empty if the
    /// only remedy is to correct a file.
    pub fn answers(&self) -> &[Answer] {
        &self.answers
    }

    /// Returns the number of answers that must be chosen. This is more than one if several candidates are drawn by lot.
    pub fn choose(&self) -> usize {
        self.choose
    }
}

impl From<&import::Question> for Question {
    /// Omits the answers that are only advice.
    fn from(question: &import::Question) -> Self {
        let answers = question.answers.iter().filter(|answer| !answer.arguments.is_empty());
        let answer = |import::Answer { arguments, meaning }: &import::Answer| Answer {
            options: arguments.iter().map(|argument| (argument.name.to_owned(), argument.value.clone())).collect(),
            meaning: meaning.clone(),
            placeholder: arguments.iter().position(|argument| argument.has_placeholder),
        };
        Self {
            check: Some(question.check),
            advice: None,
            text: question.headline(),
            place: (!question.place.is_empty()).then(|| visible(&question.place).into_owned()),
            answers: answers.map(answer).collect(),
            choose: 1,
            columns: question.details.iter().skip(1).cloned().collect(),
        }
    }
}

impl Answer {
    /// Returns the options that this answer sets, as `(name, value)` pairs for
    /// [`Election::option`](crate::Election::option).
    pub fn options(&self) -> impl Iterator<Item = (&str, &str)> {
        self.options.iter().map(|(name, value)| (name.as_str(), value.as_str()))
    }

    /// Returns a description of the answer to show to the user.
    pub fn meaning(&self, language: Language) -> &str {
        self.meaning.get(language)
    }

    /// Returns `true` if the answer can be applied as is. Otherwise it contains a placeholder, such as `N` or `FILE`,
    /// and you must set its [options](Self::options) yourself with values from the user.
    pub fn is_complete(&self) -> bool {
        self.placeholder.is_none()
    }

    /// Returns the position among the [options](Self::options) of the first one whose value ends in a placeholder.
    pub fn first_placeholder(&self) -> Option<usize> {
        self.placeholder
    }

    pub(crate) fn placeholder_error(&self) -> Option<Message> {
        let (name, value) = &self.options[self.placeholder?];
        Some(msg!("answer-has-placeholder", name, value))
    }
}

/// Methods for the programs of this workspace.
#[doc(hidden)]
impl Question {
    /// Returns a line for each column of the table, if the question is how to read it.
    pub fn columns(&self) -> &[Message] {
        &self.columns
    }

    /// Returns the file and line, or the option, that the question is about.
    pub fn place(&self) -> Option<&str> {
        self.place.as_deref()
    }

    /// Returns the [text](Self::text) without the [place](Self::place) at its start.
    pub fn text_without_place(&self, language: Language) -> &str {
        let text = self.text(language);
        self.place().and_then(|place| text.strip_prefix(place)?.strip_prefix(": ")).unwrap_or(text)
    }

    /// Returns the question followed by an invocation of `command` that answers it, if there is one.
    pub fn advice(&self, command: &str) -> Option<Message> {
        let (text, options) = self.advice.as_ref()?;
        Some(Message::in_each_language(|language| format!("{}: saylau {command} {options}", text.get(language))))
    }
}
