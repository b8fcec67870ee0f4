//! Questions about files and their answers. They are values, and become text only when they are shown.

mod checks;
pub mod common;
pub mod doubt;
pub mod error;
pub mod ledger;

use std::{fmt, iter};

use saylau_statement::Assumed;
use saylau_tally::message::{Message, ToMessage, say};
use saylau_tally::said_as_written;

use crate::words::wording::shell_word;
use crate::words::{joined, sanitized};

pub use self::doubt::{Doubt, Evidence, Sign};
pub use self::error::{DraftError, TallyError};
pub use self::ledger::Ledger;

pub use self::checks::Check;

/// An option of the command line with its value.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub struct Argument {
    /// Its name, without the dashes.
    pub name: &'static str,
    /// Its value, without the quotes of a shell.
    pub value: String,
    /// Whether the value ends in a placeholder, such as `N` or `FILE`, that a person has to fill in.
    pub has_placeholder: bool,
    /// What most likely belongs in its place.
    pub likely: Option<String>,
}

impl Argument {
    pub fn new(name: &'static str, value: impl fmt::Display) -> Self {
        Self { name, value: value.to_string(), has_placeholder: false, likely: None }
    }

    /// An option whose whole value a person has to fill in.
    pub fn placeholder(name: &'static str, value: &str) -> Self {
        Self::new(name, value).with_placeholder()
    }

    #[must_use]
    pub fn with_placeholder(self) -> Self {
        Self { has_placeholder: true, ..self }
    }

    pub fn column(role: &str, columns: impl fmt::Display) -> Self {
        Self::new("column", format_args!("{role}={columns}"))
    }

    pub fn same(written: &str, name: &str) -> Self {
        Self::new("same", format_args!("{}={name}", written.replace('=', r"\=")))
    }

    /// Splits the value of `--same` into the spelling and the name, at the first `=` that has no `\` before it.
    #[doc(hidden)]
    pub fn parse_same(value: &str) -> Option<(String, String)> {
        let (at, _) = value.match_indices('=').find(|(at, _)| !value[..*at].ends_with('\\'))?;
        let (written, name) = (value[..at].trim().replace(r"\=", "="), value[at + 1..].trim());
        (!name.is_empty()).then(|| (written, name.to_owned()))
    }

    pub fn invalid(name: &str) -> Self {
        Self::new("invalid", name)
    }

    /// Several options as they are typed.
    pub fn typed(all: &[Self]) -> String {
        all.iter().map(Self::to_string).collect::<Vec<_>>().join(" ")
    }
}

impl fmt::Display for Argument {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { name, value, .. } = self;
        let are_columns = *name == "column" && value.split_terminator([',', '…']).all(|part| shell_word(part) == part);
        write!(f, "--{name} {}", if are_columns { value.clone() } else { shell_word(value) })
    }
}

said_as_written!(Argument);

/// One way to settle a question.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Answer {
    /// The options that say it; none if it is advice, such as to correct the file.
    pub arguments: Vec<Argument>,
    /// What a person says by it.
    pub meaning: Message,
}

impl Answer {
    pub fn new(arguments: impl IntoIterator<Item = Argument>, meaning: Message) -> Self {
        Self { arguments: arguments.into_iter().collect(), meaning }
    }

    pub fn advice(meaning: Message) -> Self {
        Self::new([], meaning)
    }
}

impl ToMessage for Answer {
    fn to_message(&self) -> Message {
        let gap = if self.arguments.is_empty() { "" } else { "    " };
        sanitized(&say!("  {}{gap}{}", Argument::typed(&self.arguments), self.meaning))
    }
}

/// A warning or a note, with the options that it names.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Remark {
    /// What it says.
    pub text: Message,
    /// Each can be given by itself.
    pub options: Vec<Argument>,
}

impl Remark {
    pub fn new(text: &Message, options: impl IntoIterator<Item = Argument>) -> Self {
        Self { text: sanitized(text), options: options.into_iter().collect() }
    }

    /// The same as a warning among the findings of a count.
    pub(crate) fn as_finding(&self) -> Self {
        Self { text: Assumed::from(self.text.clone()).sentence(), options: self.options.clone() }
    }
}

impl From<Message> for Remark {
    fn from(text: Message) -> Self {
        Self::new(&text, [])
    }
}

/// Something that the files leave open.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    /// The check that asks it.
    pub check: Check,
    /// The file, line or option that it is about.
    about: String,
    pub text: Message,
    answers: Vec<Answer>,
    /// The lines below the answers, such as the columns of the file.
    details: Vec<Message>,
    /// Whether the guesser has readings of a table to choose from.
    has_readings: bool,
    /// All answers in one, where each settles only a part.
    whole: Option<Answer>,
}

impl Question {
    #[expect(clippy::needless_pass_by_value, reason = "callers build the text for it")]
    pub fn new(check: Check, about: String, text: Message, answers: impl IntoIterator<Item = Answer>) -> Self {
        let mut answers: Vec<Answer> = answers.into_iter().collect();
        answers.dedup();
        Self { check, about, text: sanitized(&text), answers, details: Vec::new(), has_readings: false, whole: None }
    }

    #[must_use]
    pub fn with_readings(self, has_readings: bool, details: Vec<Message>) -> Self {
        Self { details, has_readings, ..self }
    }

    fn led_by(self, first: Option<Answer>) -> Self {
        Self { answers: first.into_iter().chain(self.answers).collect(), ..self }
    }

    #[must_use]
    pub fn settled_by(self, whole: Option<Answer>) -> Self {
        Self { whole, ..self }
    }

    /// Whether one of its answers already names the option that `answer` begins with.
    fn names(&self, answer: &Answer) -> bool {
        self.answers().flat_map(|own| &own.arguments).any(|own| own.name == answer.arguments[0].name)
    }

    /// The answer that settles all of its parts at once, and its options as they are typed.
    pub fn whole_answer(&self) -> Option<(Message, String)> {
        self.whole.as_ref().map(|whole| (whole.meaning.clone(), Argument::typed(&whole.arguments)))
    }

    /// What it is about, and what it asks.
    pub fn headline(&self) -> Message {
        say!("{}: {}", self.about, self.text)
    }

    /// What it says besides the answers that options give: advice, and the lines below the answers.
    pub fn further(&self) -> impl Iterator<Item = &Message> {
        let advice = self.answers.iter().filter(|answer| answer.arguments.is_empty());
        advice.map(|answer| &answer.meaning).chain(&self.details)
    }

    /// The answers that options give.
    pub fn answers(&self) -> impl Iterator<Item = &Answer> {
        self.whole
            .iter()
            .filter(|_| self.answers.len() > 1)
            .chain(&self.answers)
            .filter(|answer| !answer.arguments.is_empty())
    }
}

fn lines(questions: &[Question]) -> impl Iterator<Item = Message> {
    questions.iter().flat_map(|one| {
        iter::once(say!("{} [{}]", one.headline(), one.check.code()))
            .chain(one.answers.iter().map(Answer::to_message))
            .chain(one.details.clone())
    })
}

/// The questions with their answers, one below the other.
pub fn shown(questions: &[Question]) -> Message {
    joined(lines(questions), "\n")
}

impl DraftError {
    #[doc(hidden)]
    pub fn ask(check: Check, about: String, text: Message, answers: impl IntoIterator<Item = Answer>) -> Self {
        Self::Asked(vec![Question::new(check, about, text, answers)])
    }

    /// The questions that it asks.
    #[doc(hidden)]
    pub fn questions(&self) -> Vec<Question> {
        match self {
            Self::Asked(questions) => questions.clone(),
            Self::Unmet { option, why } => {
                vec![Question::new(Check::UnusableInput, format!("`{option}`"), why.clone(), [])]
            }
            _ => Vec::new(),
        }
    }

    /// The same, with these further `answers` to each question.
    #[doc(hidden)]
    #[must_use]
    pub fn offering(mut self, answers: &[Answer]) -> Self {
        if let Self::Asked(questions) = &mut self {
            for question in questions {
                question.answers.extend_from_slice(answers);
            }
        }
        self
    }

    /// The same, with these `further` options in each answer that has an option of this `name`.
    #[doc(hidden)]
    #[must_use]
    pub fn with_each(mut self, name: &str, further: &[Argument]) -> Self {
        if let Self::Asked(questions) = &mut self {
            let answers = questions.iter_mut().flat_map(|question| &mut question.answers);
            for answer in answers.filter(|answer| answer.arguments.iter().any(|one| one.name == name)) {
                answer.arguments.extend_from_slice(further);
            }
        }
        self
    }

    /// The same, with this answer before those of its first question, unless one of them has its option.
    #[doc(hidden)]
    #[must_use]
    pub fn led_by(mut self, answer: Answer) -> Self {
        if let Self::Asked(questions) = &mut self
            && let Some(first) = questions.first_mut()
            && !first.names(&answer)
        {
            first.answers.insert(0, answer);
        }
        self
    }

    /// Whether it is a question that an option answers.
    #[doc(hidden)]
    pub fn has_answers(&self) -> bool {
        self.questions().iter().any(|question| question.answers().next().is_some())
    }

    /// The same, with this further answer to each question that does not name its option yet.
    #[must_use]
    pub fn suggesting(mut self, answer: &Answer) -> Self {
        if let Self::Asked(questions) = &mut self {
            for question in questions.iter_mut().filter(|question| !question.names(answer)) {
                question.answers.push(answer.clone());
            }
        }
        self
    }

    /// Whether the guesser has readings of a table to choose from.
    pub fn has_readings(&self) -> bool {
        self.questions().iter().any(|question| question.has_readings)
    }

    /// Whether it asks about single names or rows, and so has no doubt about the layout.
    #[doc(hidden)]
    pub fn is_about_rows(&self) -> bool {
        !self.has_readings() && self.questions().iter().any(|question| question.check.is_about_rows())
    }
}
