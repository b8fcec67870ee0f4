//! Brings an election's folder on disk up to date with a result.
//!
//! The folder changes first: its history, then new files, `election.toml` last. So it proves the old result at every
//! moment, and the new one before that exists.

use std::fs;
use std::io::ErrorKind;
use std::path::Path;

use saylau_record::digest::sha256;
use saylau_record::error::Error as RecordError;
use saylau_record::put_files::put_files;
use saylau_record::record::Record;
use saylau_record::staging::{self, Staging, parent};
use saylau_sheets::input::InputPath;

use crate::counted::Origin;
use crate::drafted_folder::changed;
use crate::election_folder::{Copies, are_the_same};
use crate::folder_change::FolderChange;
use crate::history::{HISTORY, History, STATES};
use crate::paths::exists;
use crate::{Counted, Error};

/// Whether certifying a folder into `out`, with nothing added, goes into its history. A folder that Saylau never wrote
/// to may be somebody else's, and is only read unless the result is kept with it.
pub(crate) fn is_kept(folder: &InputPath, out: &Path) -> bool {
    let is_near = || {
        let out = std::path::absolute(out).ok()?.ancestors().find_map(|above| above.canonicalize().ok())?;
        Some(out.starts_with(parent(&folder.canonicalize().ok()?)))
    };
    folder.is_on_disk() && (folder.join(HISTORY).is_dir() || is_near() == Some(true))
}

/// Changes the folder at `place`, and has `write` write the result with this `record`. Where that fails, all is undone.
pub(crate) fn keep_with<T>(
    place: &Path,
    counted: &Counted,
    record: &Record,
    write: impl FnOnce() -> Result<T, Error>,
) -> Result<T, Error> {
    let added =
        if let Origin::Continued(_, planned, before) = &counted.origin { Some((planned, before)) } else { None };
    let _held = staging::hold(place).map_err(|error| staging::overtaken(place, error))?;
    let staging = match Staging::of(&place.join(HISTORY)) {
        Err(error) if added.is_none() && is_read_only(&error) => return write(),
        staging => staging?,
    };
    let history = counted.history_after(History::of(&InputPath::on_disk(place))?)?;
    let mut new = lacking(place, added.map(|(planned, _)| planned.files()).unwrap_or_default());
    let amended: Vec<&str> = counted.amended().collect();
    if let Some((_, name)) = new.iter().find(|(_, name)| !amended.contains(&name.as_str()) && place.join(name).exists())
    {
        return Err(exists(&place.join(name)));
    }
    new.splice(..0, lacking(place, history.files()));
    let copies = Copies::new(new, added.map(|(planned, _)| planned));
    let check = || added.and_then(|(_, before)| before.first_changed()).map_or(Ok(()), |file| Err(changed(file)));
    let change = FolderChange::make(staging, place, &copies, check)?;
    let written = write()?;
    change.keep();
    note_result(place, history, record);
    Ok(written)
}

/// Comes after the result, so that no later one names a result that never was. If it fails, the result is whole all the
/// same, and is found where it lies beside the folder.
pub(crate) fn note_result(place: &Path, mut history: History, record: &Record) {
    history.add_result(record);
    write_states(place, &history);
}

/// Notes that the result with this `record` digest is signed, so that a later one can tell it from a trial.
pub(crate) fn note_signed(place: &Path, record: &str) {
    let Ok(mut history) = History::of(&InputPath::on_disk(place)) else { return };
    for made in history.states.iter_mut().flat_map(|state| &mut state.result) {
        made.signed |= made.record == record;
    }
    write_states(place, &history);
}

fn write_states(place: &Path, history: &History) {
    let (path, list) = (place.join(HISTORY).join(STATES), history.list());
    if fs::read(&path).is_ok_and(|there| there != list) {
        let _ = put_files(&[(&path, &list)]);
    }
}

/// Keeps the state of a folder, whose files of these names the caller is about to replace with these texts.
pub fn keep_before(place: &Path, texts: &[(&str, &str)]) -> Result<(), Error> {
    let (folder, staging) = (InputPath::on_disk(place), Staging::of(&place.join(HISTORY))?);
    let _held = staging::hold(place).map_err(|error| staging::overtaken(place, error))?;
    let mut history = History::of(&folder)?;
    history.keep(&folder, texts.iter().map(|(name, _)| *name))?;
    history.add(texts.iter().map(|(name, text)| ((*name).to_owned(), sha256(text.as_bytes()))).collect());
    FolderChange::make(staging, place, &Copies::new(lacking(place, history.files()), None), || Ok(()))
        .map(FolderChange::keep)
}

/// The files that the folder does not have under their names.
fn lacking(place: &Path, mut files: Vec<(InputPath, String)>) -> Vec<(InputPath, String)> {
    files.retain(|(from, name)| {
        let to = place.join(name);
        !((from.is_on_disk() && **from == *to) || are_the_same(from, &to))
    });
    files
}

fn is_read_only(error: &RecordError) -> bool {
    let RecordError::Write { source, .. } = error else { return false };
    matches!(source.kind(), ErrorKind::PermissionDenied | ErrorKind::ReadOnlyFilesystem)
}
