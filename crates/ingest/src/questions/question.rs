//! Questions about files, and the options that answer them.

use std::fmt;

use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_i18n::shell::shell_word;
use saylau_i18n::untranslated;
use saylau_sources::error::Error;
use saylau_tally::text::visible;

use super::Check;

/// An option of the command line with its value.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Argument {
    /// The name, without the dashes.
    pub name: &'static str,
    /// The value, without the quotes of a shell.
    pub value: String,
    /// Whether the value ends in a placeholder, such as `N` or `FILE`, that the user has to fill in.
    pub has_placeholder: bool,
}

impl Argument {
    /// Creates an option.
    pub fn new(name: &'static str, value: impl fmt::Display) -> Self {
        Self { name, value: value.to_string(), has_placeholder: false }
    }

    /// Creates an option whose value ends in a placeholder.
    pub fn placeholder(name: &'static str, value: impl fmt::Display) -> Self {
        Self { has_placeholder: true, ..Self::new(name, value) }
    }

    /// Creates the option `--same SPELLING=NAME`.
    pub fn same(spelling: &str, name: &str) -> Self {
        Self::new("same", format_args!("{}={name}", spelling.replace('=', r"\=")))
    }

    /// Splits the value of `--same` into the spelling and the name, at the first `=` that has no `\` before it.
    pub fn parse_same(value: &str) -> Option<(String, String)> {
        let (at, _) = value.match_indices('=').find(|(at, _)| !value[..*at].ends_with('\\'))?;
        let (spelling, name) = (value[..at].trim().replace(r"\=", "="), value[at + 1..].trim());
        (!name.is_empty()).then(|| (spelling, name.to_owned()))
    }

    /// Formats several options as they are typed.
    pub fn typed(all: &[Self]) -> String {
        all.iter().map(Self::to_string).collect::<Vec<_>>().join(" ")
    }
}

impl fmt::Display for Argument {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        let Self { name, value, .. } = self;
        let is_plain = *name == "column" && value.split_terminator(',').all(|part| shell_word(part) == part);
        write!(formatter, "--{name} {}", if is_plain { value.clone() } else { shell_word(value) })
    }
}

untranslated!(Argument);

/// An answer that resolves a question.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answer {
    /// The options that give the answer; empty for advice, such as to correct the file.
    pub arguments: Vec<Argument>,
    /// A description of the answer.
    pub meaning: Message,
}

impl Answer {
    /// Creates an answer that is given by options.
    pub fn new(arguments: impl IntoIterator<Item = Argument>, meaning: Message) -> Self {
        Self { arguments: arguments.into_iter().collect(), meaning }
    }

    /// Creates an answer that no option gives.
    pub fn advice(meaning: Message) -> Self {
        Self::new([], meaning)
    }

    /// Creates the answer that supplies the ballot paper.
    pub(crate) fn give_paper() -> Self {
        Self::new([Argument::placeholder("candidates", "FILE")], msg!("choice-names-or-table"))
    }

    /// Creates an answer that selects one contest or sheet with `option`.
    pub(crate) fn only(option: &'static str, name: &str) -> Self {
        Self::new([Argument::new(option, name)], msg!("choice-only-this"))
    }

    /// Returns `true` if the answer can be applied as is: it is more than advice, and has no placeholder.
    pub fn is_complete(&self) -> bool {
        !self.arguments.is_empty() && self.arguments.iter().all(|argument| !argument.has_placeholder)
    }
}

/// An ambiguity in the files. It stops the count.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    /// The check that asks.
    pub check: Check,
    /// The file and line, or the option, that the question is about.
    pub place: String,
    /// The cause and the question.
    pub text: Message,
    /// The answers, the safest first.
    pub answers: Vec<Answer>,
    /// The lines below the answers, such as the columns of the file with samples.
    pub details: Vec<Message>,
    /// The entry of `confirmed` in `election.toml` that dismisses the question, if one can.
    pub(crate) confirmation: Option<String>,
}

impl Question {
    /// Creates a question.
    pub fn new(
        check: Check,
        place: impl Into<String>,
        text: Message,
        answers: impl IntoIterator<Item = Answer>,
    ) -> Self {
        let answers = answers.into_iter().collect();
        Self { check, place: place.into(), text, answers, details: Vec::new(), confirmation: None }
    }

    /// Returns the place and the text, with control characters from the files made visible.
    pub fn headline(&self) -> Message {
        let gap = if self.place.is_empty() { "" } else { ": " };
        printable(&msg!("with-gap", first = self.place, gap, second = self.text))
    }

    /// Returns the question as a terminal shows it.
    pub fn lines(&self) -> Vec<Message> {
        let answer = |answer: &Answer| {
            let gap = if answer.arguments.is_empty() { "" } else { "    " };
            printable(&msg!(
                "answer-line",
                arguments = Argument::typed(&answer.arguments),
                gap,
                meaning = answer.meaning
            ))
        };
        let headline = msg!("with-brackets", text = self.headline(), detail = self.check.code());
        let details = self.details.iter().map(printable);
        [headline].into_iter().chain(self.answers.iter().map(answer)).chain(details).collect()
    }
}

pub(crate) fn printable(text: &Message) -> Message {
    Message::in_each_language(|language| visible(text.get(language)).into_owned())
}

/// Joins messages in each language.
pub fn joined(parts: impl IntoIterator<Item = Message>, separator: &str) -> Message {
    let parts: Vec<Message> = parts.into_iter().collect();
    Message::in_each_language(|language| {
        parts.iter().map(|part| part.get(language)).collect::<Vec<_>>().join(separator)
    })
}

/// The reason that files are not counted.
#[derive(Debug, thiserror::Error)]
#[error("{}", self.to_message())]
pub enum ImportError {
    /// A file cannot be read.
    File(Box<Error>),
    /// An option is invalid, or does not fit the files.
    Usage(Message),
    /// The files leave these questions open.
    Questions(Vec<Question>),
}

impl ToMessage for ImportError {
    fn to_message(&self) -> Message {
        match self {
            Self::File(error) => error.to_message(),
            Self::Usage(message) => message.clone(),
            Self::Questions(questions) => joined(questions.iter().flat_map(Question::lines), "\n"),
        }
    }
}

impl ImportError {
    /// Returns the questions that the user must answer; empty for any other error.
    pub fn questions(&self) -> &[Question] {
        if let Self::Questions(questions) = self { questions } else { &[] }
    }
}

impl From<Error> for ImportError {
    fn from(error: Error) -> Self {
        Self::File(Box::new(error))
    }
}

impl From<Message> for ImportError {
    fn from(message: Message) -> Self {
        Self::Usage(message)
    }
}

impl From<Question> for ImportError {
    fn from(question: Question) -> Self {
        Self::Questions(vec![question])
    }
}
