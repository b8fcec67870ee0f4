//! The error type of this crate.

use std::fmt;
use std::path::{Path, PathBuf};

use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_ingest::Loaded;
use saylau_ingest::import::{ImportError, joined};
use saylau_record::certification::Certification;
use saylau_report::Refusal;
use saylau_sources::error::{Error as InputError, ErrorKind as InputErrorKind};
use saylau_tally::text::{Language, visible_lines};

use crate::election_folder::TOML;
use crate::{Decided, Finding, Question, Reading, contradicts_count};

/// An error that occurred while counting, certifying, writing or verifying an election.
///
/// `Display` formats the error in English. Use [`text`](Self::text) for other languages.
pub struct Error(Box<Inner>);

/// The maximum number of findings in a message.
const MAX_LISTED: usize = 20;

type Cause = dyn std::error::Error + Send + Sync;

struct Inner {
    message: Message,
    cause: Box<Cause>,
    is_undecided: bool,
    /// Whether fixing the error requires editing `election.toml`.
    needs_toml: bool,
    questions: Vec<Question>,
    findings: Vec<Finding>,
    reading: Option<Reading>,
    /// The election to which the law could not be applied, and its folder.
    undecidable: Option<(Decided, PathBuf)>,
}

/// The category of an [`Error`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ErrorKind {
    /// An option is missing, invalid, or inconsistent with the files.
    Usage,
    /// An input is missing or cannot be read.
    Input,
    /// The files can be read in several ways. Answer the [questions](Error::questions).
    Question,
    /// Everything was counted, but a blocking [finding](Error::findings), a missing station or a tie prevents the
    /// result.
    Undecided,
    /// The law cannot be applied to the count.
    Law,
    /// A result cannot be read, generated or written.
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
        } else if cause.is::<InputError>() {
            ErrorKind::Input
        } else if cause.is::<saylau_record::error::Error>() || cause.is::<std::io::Error>() {
            ErrorKind::Result
        } else {
            ErrorKind::Usage
        }
    }

    /// Returns the error message in `language`, including any advice and, if known, the file and line.
    pub fn text(&self, language: Language) -> String {
        match self.cause().downcast_ref::<InputError>() {
            Some(error) => error.render_in(false, language),
            None => visible_lines(self.0.message.get(language)),
        }
    }

    /// Returns `true` if the count completed, but blocking findings or an open question prevent certification. The
    /// `saylau` command exits with code 3 for such an error, and with code 2 for any other.
    pub fn is_undecided(&self) -> bool {
        self.0.is_undecided
    }

    /// Returns the questions that the user must answer. Answering them may raise new ones.
    pub fn questions(&self) -> &[Question] {
        &self.0.questions
    }

    /// Returns the findings of the count, or an empty slice if the error occurred earlier.
    pub fn findings(&self) -> &[Finding] {
        &self.0.findings
    }

    /// Returns how the input files were interpreted, or `None` if the error occurred earlier.
    pub fn reading(&self) -> Option<&Reading> {
        self.0.reading.as_ref()
    }

    pub(crate) fn undecided(certification: &Certification) -> Self {
        let Certification { findings, acceptances, election, .. } = certification;
        let refusal = Refusal { certification, picture: &|_, _| None, is_drafted: true, reading: &[], next: None };
        let mut error = Self::from(Message::in_each_language(|language| refusal.text(language)));
        error.0.is_undecided = true;
        error.0.questions = Question::from_certification(certification);
        error.0.findings = Finding::collect_sorted(findings, acceptances, election);
        error
    }

    /// Returns the error for a count that its findings contradict.
    pub(crate) fn contradicted(loaded: &Loaded) -> Self {
        let findings = Finding::collect_sorted(&loaded.findings, &loaded.acceptances, &loaded.election);
        let is_cause = |finding: &&Finding| finding.count_finding().is_some_and(|own| contradicts_count(own, loaded));
        let text = |language| {
            let line = |finding: &Finding| format!("{} {}", finding.text_with_place(language), finding.help(language));
            findings.iter().filter(is_cause).take(MAX_LISTED).map(line).collect::<Vec<_>>().join("\n")
        };
        let mut error = Self::from(Message::in_each_language(text));
        (error.0.is_undecided, error.0.findings) = (true, findings);
        error
    }

    /// Attaches the question whose answer resolves the error.
    pub(crate) fn with_question(mut self, question: Question) -> Self {
        self.0.questions = vec![question];
        self
    }

    pub(crate) fn with_undecidable(mut self, decided: Decided, folder: &Path) -> Self {
        self.0.findings =
            Finding::collect_sorted(&decided.loaded.findings, &decided.loaded.acceptances, decided.election());
        self.0.undecidable = Some((decided, folder.to_owned()));
        self
    }

    pub(crate) fn with_needs_toml(mut self, needs_toml: bool) -> Self {
        self.0.needs_toml = needs_toml;
        self
    }

    pub(crate) fn with_reading(mut self, reading: Reading) -> Self {
        self.0.reading = Some(reading);
        self
    }

    /// Applies [`for_unsaved_draft`](Self::for_unsaved_draft) only if the error points into the drafted
    /// `election.toml`.
    pub(crate) fn hide_draft_location(self) -> Self {
        let is_in_draft = self.cause().downcast_ref::<InputError>().is_some_and(|error| error.file() == TOML);
        if is_in_draft { self.for_unsaved_draft() } else { self }
    }

    /// Adapts an error that requires editing `election.toml` to a draft that was never saved: removes the location in
    /// that file and suggests `saylau init`. Returns other errors unchanged.
    pub(crate) fn for_unsaved_draft(mut self) -> Self {
        if !self.0.needs_toml {
            return self;
        }
        let advice = msg!("hint-run-init");
        self.0.cause = match self.0.cause.downcast::<InputError>() {
            Ok(error) => {
                let help = joined(help_message(&error).into_iter().chain([advice.clone()]), "; ");
                let message = bare_message(&error);
                let error = if error.file() == TOML { InputError::new(error.kind(), "", message) } else { *error };
                self.0.message = error.to_message();
                Box::new(error.help(help))
            }
            Err(other) => other,
        };
        self.0.message = joined([self.0.message.clone(), advice], "; ");
        self
    }
}

#[doc(hidden)]
impl<E: ToMessage + std::error::Error + Send + Sync + 'static> From<E> for Error {
    fn from(error: E) -> Self {
        let (message, cause): (_, Box<Cause>) = (error.to_message(), Box::new(error));
        let cause: Box<Cause> = match cause.downcast().map(|error| *error) {
            Ok(ImportError::File(error)) => error,
            Ok(ImportError::Usage(message)) => Box::new(message),
            Ok(questions) => Box::new(questions),
            Err(other) => other,
        };
        let import_questions = cause.downcast_ref().map_or_default(ImportError::questions);
        let questions = import_questions.iter().map(Question::from).collect();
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

/// Formats like `Display`, because this is what is printed when `main` returns the error.
impl fmt::Debug for Error {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        fmt::Display::fmt(self, formatter)
    }
}

impl std::error::Error for Error {
    fn source(&self) -> Option<&(dyn std::error::Error + 'static)> {
        // A plain message has no underlying error.
        (!self.cause().is::<Message>()).then_some(self.cause())
    }
}

/// Methods for the programs of this workspace.
#[doc(hidden)]
impl Error {
    /// Returns the error message without the source line.
    pub fn message(&self) -> &Message {
        &self.0.message
    }

    /// Returns the underlying error.
    pub fn cause(&self) -> &Cause {
        self.0.cause.as_ref()
    }

    /// Returns the election to which the law could not be applied, and its folder.
    ///
    /// Its findings may explain the error. For example, excluding a row can change the first-round outcome that a
    /// runoff depends on.
    pub fn undecidable(&self) -> Option<(&Decided, &Path)> {
        self.0.undecidable.as_ref().map(|(decided, folder)| (decided, folder.as_path()))
    }
}

/// Returns the message of `error` without its location and help.
pub(crate) fn bare_message(error: &InputError) -> Message {
    Message::in_each_language(|language| error.message_in(language).to_owned())
}

/// Returns the help of `error`, if it has any.
pub(crate) fn help_message(error: &InputError) -> Option<Message> {
    error
        .help_text()
        .map(|_| Message::in_each_language(|language| error.help_in(language).unwrap_or_default().to_owned()))
}
