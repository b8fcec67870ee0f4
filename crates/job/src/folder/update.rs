//! Updates an existing election folder on disk when a result is written.
//!
//! The folder is updated before the result is written: first the history, then new files, and `election.toml` last. The
//! old result can therefore be verified against the folder at every step, and the new result as soon as it exists.

use std::fs;
use std::io::ErrorKind;
use std::path::Path;

use saylau_record::digest::sha256;
use saylau_record::disk::put_files::put_files;
use saylau_record::disk::staging::{self, Staging, parent};
use saylau_record::error::Error as RecordError;
use saylau_record::record::Record;
use saylau_sources::input::InputPath;

use super::change::FolderChange;
use super::drafted::{input_changed_error, is_drafted};
use super::history::{HISTORY, History, STATES};
use crate::counted::Origin;
use crate::election_folder::{Copies, has_same_contents, make_private};
use crate::paths::already_exists_error;
use crate::{Counted, Error};

/// Returns `true` if certifying an unchanged `folder` into `out` should be recorded in the folder's history.
///
/// A folder without a history may belong to someone else, so it is left untouched unless `out` is under the same parent
/// directory.
pub(crate) fn should_record_history(folder: &InputPath, out: &Path) -> bool {
    let is_near = || {
        let out = std::path::absolute(out).ok()?.ancestors().find_map(|ancestor| ancestor.canonicalize().ok())?;
        Some(out.starts_with(parent(&folder.canonicalize().ok()?)))
    };
    folder.is_on_disk() && (folder.join(HISTORY).is_dir() || is_near() == Some(true))
}

/// Updates the election folder at `dir`, then calls `write` to write the result for `record`. Rolls back the update if
/// either step fails.
pub(crate) fn update_with_result<T>(
    dir: &Path,
    counted: &Counted,
    record: &Record,
    write: impl FnOnce() -> Result<T, Error>,
) -> Result<T, Error> {
    let amendment = if let Origin::Amended(_, plan, stamps) = &counted.origin { Some((plan, stamps)) } else { None };
    let _lock = staging::hold(dir).map_err(|error| staging::overtaken(dir, error))?;
    let staging = match Staging::new(&dir.join(HISTORY)) {
        Err(error) if amendment.is_none() && is_read_only(&error) => return write(),
        staging => staging?,
    };
    if counted.decided.loaded.secrecy.names_voters && is_drafted(dir) {
        make_private(dir).map_err(|error| staging::failed(dir, error))?;
    }
    let history = counted.extend_history(History::load(&InputPath::on_disk(dir))?)?;
    let mut new_files = missing_files(dir, amendment.map_or_default(|(plan, _)| plan.files_with_manifest()));
    let amendable: Vec<&str> = counted.amendable_files().collect();
    if let Some((_, name)) =
        new_files.iter().find(|(_, name)| !amendable.contains(&name.as_str()) && dir.join(name).exists())
    {
        return Err(already_exists_error(&dir.join(name)));
    }
    new_files.splice(..0, missing_files(dir, history.files()));
    let copies = Copies::new(new_files, amendment.map(|(plan, _)| plan));
    let check = || {
        amendment.and_then(|(_, stamps)| stamps.first_changed()).map_or(Ok(()), |file| Err(input_changed_error(file)))
    };
    let change = FolderChange::apply(staging, dir, &copies, check)?;
    let output = write()?;
    change.commit();
    record_result(dir, history, counted, record);
    Ok(output)
}

/// Adds `record` to the folder's history, ignoring errors.
///
/// Call this only after the result is written, so that a later result never refers to one that does not exist. If the
/// update fails, the result is still complete and can be found by searching next to the folder.
pub(crate) fn record_result(dir: &Path, mut history: History, counted: &Counted, record: &Record) {
    history.add_result(counted, record);
    write_states(dir, &history);
}

/// Marks the result with the digest `record` as signed, to distinguish it from a trial run later.
pub(crate) fn mark_signed(dir: &Path, record: &str) {
    let Ok(mut history) = History::load(&InputPath::on_disk(dir)) else { return };
    for summary in history.states.iter_mut().flat_map(|state| &mut state.result) {
        summary.signed |= summary.record == record;
    }
    write_states(dir, &history);
}

fn write_states(dir: &Path, history: &History) {
    let (path, json) = (dir.join(HISTORY).join(STATES), history.states_json());
    if fs::read(&path).is_ok_and(|existing| existing != json) {
        let _ = put_files(&[(&path, &json)]);
    }
}

/// Saves the current state of the election folder at `dir` to its history. Call this before overwriting files in the
/// folder; `texts` contains their names and new contents.
///
/// # Errors
///
/// Returns an error if the folder cannot be locked or read, or if its history is corrupt or cannot be written.
pub fn snapshot_folder(dir: &Path, texts: &[(&str, &str)]) -> Result<(), Error> {
    let (folder, staging) = (InputPath::on_disk(dir), Staging::new(&dir.join(HISTORY))?);
    let _lock = staging::hold(dir).map_err(|error| staging::overtaken(dir, error))?;
    let mut history = History::load(&folder)?;
    history.snapshot(&folder, texts.iter().map(|(name, _)| *name))?;
    history.add(texts.iter().map(|(name, text)| ((*name).to_owned(), sha256(text.as_bytes()))).collect());
    FolderChange::apply(staging, dir, &Copies::new(missing_files(dir, history.files()), None), || Ok(()))
        .map(FolderChange::commit)
}

/// Filters out the files that `dir` already contains with the same name and contents.
fn missing_files(dir: &Path, mut files: Vec<(InputPath, String)>) -> Vec<(InputPath, String)> {
    files.retain(|(from, name)| {
        let to = dir.join(name);
        !((from.is_on_disk() && **from == *to) || has_same_contents(from, &to))
    });
    files
}

fn is_read_only(error: &RecordError) -> bool {
    let RecordError::Write { source, .. } = error else { return false };
    matches!(source.kind(), ErrorKind::PermissionDenied | ErrorKind::ReadOnlyFilesystem)
}
