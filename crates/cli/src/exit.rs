//! How a run ends, for people and for scripts.
//!
//! The codes are documented in `docs/reference/commands.md` and in `saylau help`; they never change their meaning.

use std::io::{self, Write as _};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use saylau_sheets::error::Error as InputError;
use saylau_tally::message::{Message, ToMessage, say};
use saylau_tally::text::Language;
use serde_json::{Value, json};

use crate::messages::{error_line, readable_json};
use crate::output::{in_colour, quiet};

/// How a run ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Exit {
    /// All is well.
    Done,
    /// A verification found something that does not agree.
    Differs,
    /// The input or the command line is wrong; nothing was written.
    BadInput,
    /// The election cannot be certified as it stands: blocking findings or open questions; no result was written.
    Undecided,
    /// Everything was written, but what was to be printed could not be.
    Untold,
}

impl From<Exit> for ExitCode {
    fn from(exit: Exit) -> Self {
        Self::from(match exit {
            Exit::Done => 0,
            Exit::Differs => 1,
            Exit::BadInput => 2,
            Exit::Undecided => 3,
            Exit::Untold => 4,
        })
    }
}

/// Files are in their places, and nobody could be told.
#[derive(Debug, ToMessage, thiserror::Error)]
#[error("{} is written, but this could not be printed: {source}", written.display())]
struct Untold {
    written: PathBuf,
    source: io::Error,
}

/// How a run ends that has written `written` and says so by this text, unless it was told to be quiet.
pub(crate) fn told(written: &Path, text: &str) -> Result<Exit, Failure> {
    if quiet() { Ok(Exit::Done) } else { said(written, io::stdout().write_all(text.as_bytes())) }
}

/// How a run ends that has written these files: people get the text, and programs, where one is asked for, an object that names the files too.
pub(crate) fn told_as(files: &[PathBuf], object: Option<Value>, text: &str) -> Result<Exit, Failure> {
    let first = files.first().map_or(Path::new(""), PathBuf::as_path);
    let Some(mut object) = object else { return told(first, text) };
    object["written"] = files.iter().map(|file| file.display().to_string()).collect();
    said(first, readable_json(&object).and_then(|object| io::stdout().write_all(object.as_bytes())))
}

/// How a run ends that has written `written`, by how it went to say so.
pub(crate) fn said(written: &Path, said: io::Result<()>) -> Result<Exit, Failure> {
    said.map_err(|source| Untold { written: written.to_owned(), source })?;
    Ok(Exit::Done)
}

/// An error that ends the run, and what was found before it.
#[derive(Debug)]
pub(crate) struct Failure {
    message: Message,
    error: Box<dyn std::error::Error + Send + Sync>,
    /// Doubts about the inputs that may be its cause: in words, and as lines for programs.
    before: Option<(String, Vec<Value>)>,
}

impl Failure {
    /// The same failure with the doubts about the inputs that may be its cause.
    pub(crate) fn after(mut self, doubts: (String, Vec<Value>)) -> Self {
        self.before = Some(doubts);
        self
    }

    /// The same failure, whose file is named with the folder it lies in.
    pub(crate) fn in_folder(mut self, folder: &Path) -> Self {
        self.error = match self.error.downcast::<InputError>() {
            Ok(error) => Box::new(error.in_folder(folder)),
            Err(other) => other,
        };
        self
    }

    /// The same failure of an election that was drafted and not kept, so that nobody is sent to an `election.toml` that is not there.
    pub(crate) fn of_a_draft(mut self, language: Language) -> Self {
        const FILE: &str = "election.toml";
        if !self.text(language).contains(FILE) {
            return self;
        }
        let advice =
            say!("no election.toml was written: `saylau init` makes one of the same files, to edit and to certify");
        let advised = |text: &str| Message::same(format!("{text}; {}", advice.get(language)));
        self.error = match self.error.downcast::<InputError>() {
            Ok(error) => {
                let help = error.help_in(language).map_or_else(|| advice.clone(), advised);
                let placeless = InputError::new(error.kind(), "", Message::same(error.message_in(language)));
                Box::new(if error.file() == FILE { placeless } else { *error }.help(help))
            }
            Err(other) => other,
        };
        let message = self.message.get(language);
        self.message = advised(message.strip_prefix("election.toml: ").unwrap_or(message));
        self
    }

    /// Whether the reader of our output has gone away, which is no error: `saylau tally big.csv | head`.
    pub(crate) fn is_broken_pipe(&self) -> bool {
        // A writer of CSV or JSON wraps the error of the pipe it writes to.
        let mut error: Option<&(dyn std::error::Error + 'static)> = Some(self.error.as_ref());
        while let Some(cause) = error {
            if cause.downcast_ref::<io::Error>().is_some_and(|io| io.kind() == io::ErrorKind::BrokenPipe) {
                return true;
            }
            error = cause.source();
        }
        false
    }

    /// What went wrong, without its place in a file.
    pub(crate) fn into_message(self) -> Message {
        self.message
    }

    /// The code to end with.
    pub(crate) fn exit(&self) -> Exit {
        if self.error.is::<Untold>() { Exit::Untold } else { Exit::BadInput }
    }

    /// The failure for people: the doubts, then the error with the line it is about.
    pub(crate) fn text(&self, language: Language) -> String {
        let error = match self.error.downcast_ref::<InputError>() {
            Some(error) => error.render_in(in_colour(&io::stderr()), language),
            None => say!("error: {}", self.message).get(language).to_owned(),
        };
        let before = self.before.as_ref().map_or("", |(text, _)| text);
        format!("{before}{error}")
    }

    /// The failure as lines for programs: the doubts, then the error.
    pub(crate) fn lines(&self, language: Language) -> Vec<Value> {
        let mut lines = self.before.as_ref().map(|(_, lines)| lines.clone()).unwrap_or_default();
        lines.push(match self.error.downcast_ref::<InputError>() {
            Some(error) => input_line(error, language),
            None => error_line(self.code(), self.message.get(language)),
        });
        lines
    }

    fn code(&self) -> &'static str {
        let error = self.error.as_ref();
        if let Some(error) = error.downcast_ref::<saylau_record::error::Error>() {
            return error.code();
        }
        match (&self.before, error.is::<io::Error>() || error.is::<Untold>()) {
            (Some(_), _) => "undecidable",
            (None, true) => "system",
            (None, false) => "usage",
        }
    }
}

fn input_line(error: &InputError, language: Language) -> Value {
    json!({
        "code": error.kind().code(),
        "severity": "error",
        "file": Some(error.file()).filter(|file| !file.is_empty()),
        "line": error.line(),
        "column": error.column(),
        "message": error.message_in(language),
        "help": error.help_in(language),
        "values": {},
        "row": error.text(),
    })
}

impl<E: ToMessage + std::error::Error + Send + Sync + 'static> From<E> for Failure {
    fn from(error: E) -> Self {
        Self { message: error.to_message(), error: Box::new(error), before: None }
    }
}
