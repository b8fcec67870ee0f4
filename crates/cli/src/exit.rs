//! Exit codes and the formatting of fatal errors.
//!
//! The codes are stable, and are documented in `docs/reference/commands.md` and `saylau help`.

use std::io;
use std::path::{Path, PathBuf};

use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_sources::error::Error as InputError;
use saylau_tally::text::{Language, visible_lines};
use serde_json::{Value, json};

use crate::terminal::messages::{error_json, failure_findings};
use crate::terminal::output::{print, print_json, quiet, stderr, use_colour};
use crate::terminal::reading::questions_json;

pub(crate) use saylau_job::Error as Failure;

/// The exit status of a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Exit {
    /// The command succeeded.
    Success = 0,
    /// A verification or comparison found a difference.
    CheckFailed = 1,
    /// The input or the command line is invalid. Nothing was written.
    BadInput = 2,
    /// The election cannot be certified because of blocking findings or open questions. No result was written.
    Undecided = 3,
    /// All files were written, but printing the output failed.
    PrintFailed = 4,
}

/// An error printing the output after all files were written.
#[derive(Debug, thiserror::Error)]
#[error("{}", self.to_message())]
struct PrintError {
    written: PathBuf,
    source: io::Error,
}

impl ToMessage for PrintError {
    fn to_message(&self) -> Message {
        msg!("print-failed-after-write", path = self.written.display(), source = self.source)
    }
}

/// Prints `text`, unless `--quiet` is set, after `written` has been written.
pub(crate) fn report_written(written: &Path, text: &str) -> Result<Exit, Failure> {
    if quiet() { Ok(Exit::Success) } else { check_printed(written, print(text)) }
}

/// Reports the written files: prints `object` with their paths added under `written`, or `text` if `object` is `None`.
pub(crate) fn report_written_files(files: &[PathBuf], object: Option<Value>, text: &str) -> Result<Exit, Failure> {
    let first = files.first().map_or(Path::new(""), PathBuf::as_path);
    let Some(mut object) = object else { return report_written(first, text) };
    object["written"] = files.iter().map(|file| file.display().to_string()).collect();
    check_printed(first, print_json(&object))
}

/// Reports the written files by their paths alone.
pub(crate) fn report_paths(files: &[PathBuf], is_json: bool) -> Result<Exit, Failure> {
    report_written_files(files, is_json.then(|| json!({})), &list_paths(files))
}

/// Formats paths, one per line.
pub(crate) fn list_paths(files: &[PathBuf]) -> String {
    let lines = files.iter().map(|file| format!("{}\n", file.display()));
    lines.collect()
}

/// Converts the result of printing into an exit status. The error notes that `written` was written nevertheless.
pub(crate) fn check_printed(written: &Path, printed: io::Result<()>) -> Result<Exit, Failure> {
    printed.map_err(|source| PrintError { written: written.to_owned(), source })?;
    Ok(Exit::Success)
}

impl Exit {
    /// Returns the exit status of a verification or comparison.
    pub(crate) fn from_check(passed: bool) -> Self {
        if passed { Self::Success } else { Self::CheckFailed }
    }

    /// Returns the exit status of a command that may leave its question open.
    pub(crate) fn undecided_if(is_open: bool) -> Self {
        if is_open { Self::Undecided } else { Self::Success }
    }

    /// Returns the exit status for a failure.
    pub(crate) fn from_failure(failure: &Failure) -> Self {
        if failure.cause().is::<PrintError>() { Self::PrintFailed } else { Self::BadInput }
    }
}

/// Formats a failure as text: first the findings that may have caused it, then the error with its source line.
pub(crate) fn failure_text(failure: &Failure, language: Language) -> String {
    let error = match failure.cause().downcast_ref::<InputError>() {
        Some(error) => error.render_in(use_colour(stderr()), language),
        None => visible_lines(msg!("error-prefix", message = failure.message()).get(language)),
    };
    failure_findings(failure, language).0 + &error
}

/// Formats a failure as JSON objects: first the findings, then the error.
pub(crate) fn failure_json(failure: &Failure, language: Language) -> Vec<Value> {
    let mut line = match failure.cause().downcast_ref::<InputError>() {
        Some(error) => input_error_json(error, language),
        None => error_json(error_code(failure), failure.message().get(language)),
    };
    if let Some(first) = failure.questions().first() {
        line["check"] = first.check().into();
        line["questions"] = questions_json(failure.questions(), language);
    }
    failure_findings(failure, language).1.into_iter().chain([line]).collect()
}

fn error_code(failure: &Failure) -> &'static str {
    let error = failure.cause();
    match error.downcast_ref::<saylau_record::error::Error>() {
        Some(error) => error.code(),
        None if failure.undecidable().is_some() => "undecidable",
        None if error.is::<io::Error>() || error.is::<PrintError>() => "system",
        None => "usage",
    }
}

fn input_error_json(error: &InputError, language: Language) -> Value {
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
