//! Why there is no result.

use std::fmt;
use std::path::{Path, PathBuf};

use saylau_inspect::DraftError;
use saylau_record::certification::Certification;
use saylau_report::Refusal;
use saylau_sheets::error::{Error as InputError, ErrorKind as InputErrorKind};
use saylau_tally::message::{Message, ToMessage, say};
use saylau_tally::text::Language;

use crate::election_folder::TOML;
use crate::{Decided, Finding, Question, Reading};

/// Why an election has no result, or why that was not written. `Display` gives it in English.
pub struct Error(Box<Inner>);

struct Inner {
    message: Message,
    cause: Box<dyn std::error::Error + Send + Sync>,
    is_undecided: bool,
    /// Whether it takes an edit of `election.toml` to settle it.
    needs_toml: bool,
    questions: Vec<Question>,
    findings: Vec<Finding>,
    reading: Option<Reading>,
    /// An election that the law could not be applied to, and its folder.
    undecidable: Option<(Decided, PathBuf)>,
}

/// The category of an [`Error`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ErrorKind {
    /// An option is missing, wrong, or does not fit the files.
    Usage,
    /// An input is missing or cannot be read.
    Input,
    /// The files can be read in several ways. Answer the [questions](Error::questions).
    Question,
    /// Everything was counted, but a blocking [finding](Error::findings), a missing station or a tie prevents the result.
    Undecided,
    /// The law cannot be applied to the count.
    Law,
    /// A result cannot be read, made or written.
    Result,
}

impl Error {
    /// Returns the category of the error.
    pub fn kind(&self) -> ErrorKind {
        let cause = self.cause();
        if self.0.is_undecided {
            ErrorKind::Undecided
        } else if !self.0.questions.is_empty() {
            ErrorKind::Question
        } else if self.0.undecidable.is_some() {
            ErrorKind::Law
        } else if cause.is::<InputError>() || cause.is::<DraftError>() {
            ErrorKind::Input
        } else if cause.is::<saylau_record::error::Error>() || cause.is::<std::io::Error>() {
            ErrorKind::Result
        } else {
            ErrorKind::Usage
        }
    }

    /// What is wrong and what to do, with the file and the line where there is one.
    pub fn text(&self, language: Language) -> String {
        match self.cause().downcast_ref::<InputError>() {
            Some(error) => error.render_in(false, language),
            None => self.0.message.get(language).to_owned(),
        }
    }

    /// Whether all was read and counted, and findings or an open question stand against the result. The command ends with exit code 3 then, and else with 2.
    pub fn is_undecided(&self) -> bool {
        self.0.is_undecided
    }

    /// What a person is asked. Once these are answered, others may follow.
    pub fn questions(&self) -> &[Question] {
        &self.0.questions
    }

    /// The findings of the count, where it came that far.
    pub fn findings(&self) -> &[Finding] {
        &self.0.findings
    }

    /// How the files were read, where it came that far.
    pub fn reading(&self) -> Option<&Reading> {
        self.0.reading.as_ref()
    }

    /// What went wrong, without the line that it is about.
    #[doc(hidden)]
    pub fn message(&self) -> &Message {
        &self.0.message
    }

    /// The error that it was made of.
    #[doc(hidden)]
    pub fn cause(&self) -> &(dyn std::error::Error + Send + Sync + 'static) {
        self.0.cause.as_ref()
    }

    /// The election that the law could not be applied to, and its folder. Its findings may be the cause: a row set aside can leave a first round
    /// without the outcome that the second rests on.
    #[doc(hidden)]
    pub fn undecidable(&self) -> Option<(&Decided, &Path)> {
        self.0.undecidable.as_ref().map(|(decided, folder)| (decided, folder.as_path()))
    }

    pub(crate) fn undecided(certification: &Certification) -> Self {
        let Certification { findings, acceptances, election, .. } = certification;
        let refusal = Refusal { certification, picture: &|_, _| None, is_drafted: true, reading: &[], next: None };
        let mut error = Self::from(Message::in_each_language(|language| refusal.text(language)));
        error.0.is_undecided = true;
        error.0.questions = Question::of_refusal(certification);
        error.0.findings = Finding::all(findings, acceptances, election);
        error
    }

    /// Attaches the question that settles it.
    pub(crate) fn asking(mut self, question: Question) -> Self {
        self.0.questions = vec![question];
        self
    }

    pub(crate) fn after(mut self, decided: Decided, folder: &Path) -> Self {
        self.0.findings = Finding::all(&decided.loaded.findings, &decided.loaded.acceptances, decided.election());
        self.0.undecidable = Some((decided, folder.to_owned()));
        self
    }

    pub(crate) fn needing_toml(mut self, needs_toml: bool) -> Self {
        self.0.needs_toml = needs_toml;
        self
    }

    pub(crate) fn with_reading(mut self, reading: Reading) -> Self {
        self.0.reading = Some(reading);
        self
    }

    /// The same, only where it points at a line of the draft.
    pub(crate) fn without_its_draft(self) -> Self {
        let is_in_draft = self.cause().downcast_ref::<InputError>().is_some_and(|error| error.file() == TOML);
        if is_in_draft { self.of_a_draft() } else { self }
    }

    /// The same error of an election that was drafted and not kept, so that nobody is sent to an `election.toml` that is not there.
    pub(crate) fn of_a_draft(mut self) -> Self {
        if !self.0.needs_toml {
            return self;
        }
        let advice = say!("`saylau init` writes an election.toml for the same files, to edit and to certify");
        let advised = |text: &dyn Fn(Language) -> Option<String>| {
            Message::in_each_language(|language| {
                text(language).into_iter().chain([advice.get(language).to_owned()]).collect::<Vec<_>>().join("; ")
            })
        };
        self.0.cause = match self.0.cause.downcast::<InputError>() {
            Ok(error) => {
                let help = advised(&|language| error.help_in(language).map(str::to_owned));
                let message = Message::in_each_language(|language| error.message_in(language).to_owned());
                let error = if error.file() == TOML { InputError::new(error.kind(), "", message) } else { *error };
                self.0.message = error.to_message();
                Box::new(error.help(help))
            }
            Err(other) => other,
        };
        let message = &self.0.message;
        self.0.message = advised(&|language| Some(message.get(language).to_owned()));
        self
    }
}

#[doc(hidden)]
impl<E: ToMessage + std::error::Error + Send + Sync + 'static> From<E> for Error {
    fn from(error: E) -> Self {
        let (message, cause): (_, Box<dyn std::error::Error + Send + Sync>) = (error.to_message(), Box::new(error));
        let questions = cause.downcast_ref::<DraftError>().map(Question::of_files).unwrap_or_default();
        let needs_toml = cause.downcast_ref::<InputError>().is_some_and(|error| {
            error.file() == TOML
                || matches!(error.kind(), InputErrorKind::ColumnMissing | InputErrorKind::ColumnRepeated)
        });
        let (findings, reading, undecidable) = Default::default();
        Self(Box::new(Inner {
            message,
            cause,
            is_undecided: false,
            needs_toml,
            questions,
            findings,
            reading,
            undecidable,
        }))
    }
}

impl fmt::Display for Error {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        formatter.write_str(&self.text(Language::English))
    }
}

/// A `main` that returns the error prints this.
impl fmt::Debug for Error {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        fmt::Display::fmt(self, formatter)
    }
}

impl std::error::Error for Error {
    fn source(&self) -> Option<&(dyn std::error::Error + 'static)> {
        // A plain message is the error itself.
        (!self.cause().is::<Message>()).then_some(self.cause())
    }
}
