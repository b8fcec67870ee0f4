//! Finds and reads result folders among the input paths.

use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_ingest::import::paths::{expand, is_clutter};
use saylau_record::reading;
use saylau_record::record::Record;
use saylau_sources::input::InputPath;

use crate::Files;
use crate::paths::{about_path, is_election_folder, relative_name};

/// Reads the record of the result in `folder`, after verifying the result.
pub(crate) fn verified_record(folder: &InputPath) -> Result<Record, Message> {
    let name = folder.display();
    if !is_result(folder) {
        return Err(msg!("input-not-result", name));
    }
    let read = |path: InputPath| {
        let name = relative_name(&path, folder)?;
        Some((name, path.read().ok()?))
    };
    let files: Files = expand(std::slice::from_ref(folder)).unwrap_or_default().into_iter().filter_map(read).collect();
    let record = reading::read(files.get("record.json").unwrap_or_default());
    let record = record.map_err(|error| about_path(folder, &error.to_message()))?;
    if crate::verify(&files).is_ok_and(|verification| verification.passed()) {
        Ok(record)
    } else {
        Err(msg!("input-not-verified", name))
    }
}

/// Returns `true` if `path` is a result folder.
pub(crate) fn is_result(path: &InputPath) -> bool {
    path.join("record.json").is_file() && path.join("results.csv").is_file()
}

/// Returns `path` if it is a result, and otherwise the results directly inside it. Results inside an election folder
/// belong to that election and are skipped.
pub(crate) fn results_in(path: &InputPath) -> Vec<InputPath> {
    if is_election_folder(path) {
        Vec::new()
    } else if is_result(path) {
        vec![path.clone()]
    } else {
        entries(path).filter(is_result).collect()
    }
}

/// Returns the entries of `folder`, or an empty iterator if it cannot be read.
pub(crate) fn entries(folder: &InputPath) -> impl Iterator<Item = InputPath> {
    let names = folder.read_dir().unwrap_or_default().into_iter().map(|(name, _)| name);
    names.filter(|name| !is_clutter(&name.to_string_lossy())).map(|name| folder.join(&name))
}
