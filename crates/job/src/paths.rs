//! Default output paths and file system error messages.

use std::ffi::OsStr;
use std::io;
use std::path::{Path, PathBuf};

use saylau_i18n::message::{Message, msg};
use saylau_sources::input::InputPath;
use saylau_tally::election::Election;
use saylau_tally::text::Language;

use crate::Error;

/// Strips the file extensions from `path`: `town.csv.gz` becomes `town`, and `vote 09.06.2024.xlsx` becomes
/// `vote 09.06.2024`. Directories are returned unchanged.
pub fn strip_extensions(path: &Path) -> PathBuf {
    let extension = |path: &Path| path.extension().unwrap_or_default().to_string_lossy().to_ascii_lowercase();
    let last = extension(path);
    let is_extension = last.len() <= 6
        && last.starts_with(|first: char| first.is_ascii_alphabetic())
        && last.chars().all(|c| c.is_ascii_alphanumeric());
    if path.is_dir() || !is_extension {
        return path.to_owned();
    }
    let stem = path.with_extension("");
    let is_format =
        ["csv", "tsv", "txt", "json", "jsonl", "xml", "blt", "xlsx", "xls", "ods"].contains(&&*extension(&stem));
    if is_format { stem.with_extension("") } else { stem }
}

/// Returns the error for a path that has no file name to derive an output name from, such as `/`.
pub fn missing_output_error() -> Error {
    msg!("output-folder-missing").into()
}

/// Returns the default result path for an election folder: a sibling with `-result` appended to the name.
pub fn sibling_result_path(folder: &Path) -> PathBuf {
    // Remove any trailing slash, so that `-result` does not end up inside the folder.
    let folder: PathBuf = folder.components().collect();
    let Some(mut name) = folder.file_name().map(OsStr::to_owned) else { return folder.join("../result") };
    name.push("-result");
    folder.with_file_name(name)
}

/// Returns the folder name for a result that aggregates other results, and so cannot be named after any one input.
pub(crate) fn aggregate_folder_name(election: &Election) -> String {
    let part = election.part.as_ref().map_or("total", |part| part.get(Language::English));
    format!("{}-result", part.replace(|c: char| !c.is_alphanumeric(), "-"))
}

/// Returns the error for a path that already exists and must not be overwritten.
pub fn already_exists_error(path: &Path) -> Error {
    msg!("output-exists", path = path.display()).into()
}

/// Returns the error for a failed file operation. `what` is the verb, such as "read".
pub fn io_error(what: &Message, path: &Path, error: &io::Error) -> Error {
    msg!("file-operation-failed", what, path = path.display(), error).into()
}

/// Returns a function that describes a failure to read `path`.
pub(crate) fn read_error(path: &Path) -> impl Fn(io::Error) -> Error + Copy {
    move |error| io_error(&msg!("verb-read"), path, &error)
}

/// Returns a function that describes a failure to write `path`.
pub(crate) fn write_error(path: &Path) -> impl Fn(io::Error) -> Error + Copy {
    move |error| io_error(&msg!("verb-write"), path, &error)
}

/// Returns a function that describes a failure to create `path`.
pub(crate) fn create_error(path: &Path) -> impl Fn(io::Error) -> Error + Copy {
    move |error| io_error(&msg!("verb-create"), path, &error)
}

/// Returns a function that describes a failure to copy `path`.
pub(crate) fn copy_error(path: &Path) -> impl Fn(io::Error) -> Error + Copy {
    move |error| io_error(&msg!("verb-copy"), path, &error)
}

/// Prefixes `reason` with the path that it is about.
pub(crate) fn about_path(path: &Path, reason: &Message) -> Message {
    msg!("with-detail", text = path.display(), detail = reason)
}

/// Returns `true` if `path` contains an `election.toml`.
pub(crate) fn is_election_folder(path: &InputPath) -> bool {
    path.join(saylau_manifest::FILE).exists()
}

/// Returns `path` relative to `folder`, with `/` as the separator, or `None` if it is not inside `folder`.
pub(crate) fn relative_name(path: &Path, folder: &Path) -> Option<String> {
    Some(path.strip_prefix(folder).ok()?.to_string_lossy().replace('\\', "/"))
}
