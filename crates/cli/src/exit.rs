//! How a run ends, for people and for scripts.
//!
//! The codes are documented in `docs/reference/commands.md` and in `saylau help`; they never change their meaning.

use std::io::{self, Write as _};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

pub(crate) use saylau_job::Error as Failure;
use saylau_sheets::error::Error as InputError;
use saylau_tally::message::{ToMessage, say};
use saylau_tally::text::Language;
use serde_json::{Value, json};

use crate::messages::{doubts, error_line, readable_json};
use crate::output::{in_colour, print, quiet};
use crate::reading::questions_json;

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
    if quiet() { Ok(Exit::Done) } else { said(written, print(text)) }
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

impl Exit {
    /// The code that a failure ends with.
    pub(crate) fn of(failure: &Failure) -> Self {
        if failure.cause().is::<Untold>() { Self::Untold } else { Self::BadInput }
    }
}

/// Whether the reader of our output has gone away, which is no error: `saylau tally big.csv | head`.
pub(crate) fn is_broken_pipe(failure: &Failure) -> bool {
    // A writer of CSV or JSON wraps the error of the pipe it writes to.
    let cause: &(dyn std::error::Error + 'static) = failure.cause();
    std::iter::successors(Some(cause), |error| error.source())
        .any(|error| error.downcast_ref::<io::Error>().is_some_and(|io| io.kind() == io::ErrorKind::BrokenPipe))
}

/// The failure for people: the doubts about the inputs that may be its cause, then the error with the line it is about.
pub(crate) fn text(failure: &Failure, language: Language) -> String {
    let error = match failure.cause().downcast_ref::<InputError>() {
        Some(error) => error.render_in(in_colour(&io::stderr()), language),
        None => say!("error: {}", failure.message()).get(language).to_owned(),
    };
    doubts(failure, language).0 + &error
}

/// The failure as lines for programs: the doubts, then the error.
pub(crate) fn lines(failure: &Failure, language: Language) -> Vec<Value> {
    let mut line = match failure.cause().downcast_ref::<InputError>() {
        Some(error) => input_line(error, language),
        None => error_line(code(failure), failure.message().get(language)),
    };
    if let Some(first) = failure.questions().first() {
        line["check"] = first.check().into();
        line["questions"] = questions_json(failure.questions(), language);
    }
    doubts(failure, language).1.into_iter().chain([line]).collect()
}

fn code(failure: &Failure) -> &'static str {
    let error = failure.cause();
    match error.downcast_ref::<saylau_record::error::Error>() {
        Some(error) => error.code(),
        None if failure.undecidable().is_some() => "undecidable",
        None if error.is::<io::Error>() || error.is::<Untold>() => "system",
        None => "usage",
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
