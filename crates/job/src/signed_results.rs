//! Finds and reads the results among the paths that the user names.

use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_ingest::import::files::{expand, is_clutter};
use saylau_record::reading;
use saylau_record::record::Record;
use saylau_sources::input::InputPath;

use crate::Files;

/// Reads the record of the result in `folder`, after verifying the result.
pub(crate) fn verified_record(folder: &InputPath) -> Result<Record, Message> {
    let name = folder.display().to_string();
    if !is_result(folder) {
        return Err(msg!("input-not-result", name));
    }
    let read = |path: InputPath| {
        let name = path.strip_prefix(&**folder).ok()?.to_string_lossy().replace('\\', "/");
        Some((name, path.read().ok()?))
    };
    let files: Files = expand(std::slice::from_ref(folder)).unwrap_or_default().into_iter().filter_map(read).collect();
    let record = reading::read(files.get("record.json").unwrap_or_default());
    let record = record.map_err(|unread| msg!("with-detail", text = name, detail = unread.to_message()))?;
    if crate::verify(&files).is_ok_and(|verification| verification.passed()) {
        Ok(record)
    } else {
        Err(msg!("input-not-verified", name))
    }
}

/// Whether a path is the folder of a result.
pub(crate) fn is_result(path: &InputPath) -> bool {
    path.join("record.json").is_file() && path.join("results.csv").is_file()
}

/// The result at a path, or those right in it. An election's folder holds none but its own.
pub(crate) fn results_in(path: &InputPath) -> Vec<InputPath> {
    if path.join("election.toml").exists() {
        Vec::new()
    } else if is_result(path) {
        vec![path.clone()]
    } else {
        entries(path).filter(is_result).collect()
    }
}

/// What lies right in a folder; nothing if there is no such folder.
pub(crate) fn entries(folder: &InputPath) -> impl Iterator<Item = InputPath> {
    let names = folder.read_dir().unwrap_or_default().into_iter().map(|(name, _)| name);
    names.filter(|name| !is_clutter(&name.to_string_lossy())).map(|name| folder.join(&name))
}
