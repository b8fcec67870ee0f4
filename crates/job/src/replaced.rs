//! Finds the result that a corrected one replaces.

use std::fs;
use std::path::Path;

use saylau_ingest::Loaded;
use saylau_record::record::{Record, record_at};
use saylau_record::signatures;
use saylau_record::staging::parent;
use saylau_sheets::input::InputPath;
use saylau_tally::finding::LaterCode;

use crate::Error;
use crate::history::{History, Made, State, digests_of, is_amended};

/// A result on disk.
pub(crate) struct Found {
    pub record: Record,
    is_signed: bool,
}

/// The results beside a file or folder, and in it.
pub(crate) fn results_near(path: &InputPath) -> Vec<Found> {
    let Some(path) = path.canonicalize().ok().filter(InputPath::is_on_disk) else { return Vec::new() };
    let entries = [parent(&path), &path].into_iter().flat_map(fs::read_dir).flatten().flatten();
    let mut folders: Vec<_> = entries.map(|entry| entry.path()).collect();
    folders.sort();
    let found =
        |out: &Path| Some(Found { record: record_at(out).ok()?, is_signed: out.join(signatures::FOLDER).is_dir() });
    folders.iter().filter_map(|out| found(out)).collect()
}

/// The digest of the result of this `folder` that the one of `loaded` has to name, unless it does already.
///
/// That is the last result, which may be signed on paper. Only if it is seen to lack the digital signatures of an
/// earlier one, it was a draft.
pub(crate) fn in_folder(folder: &InputPath, loaded: &Loaded, is_added_to: bool) -> Result<Option<String>, Error> {
    let corrections = loaded.corrections.as_deref().unwrap_or_default();
    let has_new_part = is_added_to && has_new_part(folder, loaded)?;
    // Two results that name the same one would be a fork.
    let goes_on = is_added_to && (loaded.replaces.is_some() || has_new_part);
    if corrections.is_empty() && !goes_on {
        return Ok(None);
    }
    let (mut history, found) = (History::of(folder)?, results_near(folder));
    if is_added_to {
        let mut files = digests_of(&loaded.sources);
        for source in loaded.sources.iter().filter(|source| is_amended(source)) {
            files.insert(source.path.clone(), folder.join(&source.path).sha256().unwrap_or_default());
        }
        history.add(files);
    }
    let results: Vec<_> = history.states.iter().filter_map(|state| Some((state, result_of(state, &found)?))).collect();
    let Some((state, (last, seen))) = results.last() else { return Ok(None) };
    let is_new = corrections.len() > last.corrections || (goes_on && state.files != digests_of(&loaded.sources));
    if !is_new || (loaded.replaces.is_some() && loaded.replaces != last.replaces) {
        return Ok(None);
    }
    let is_touched = |one: &Found| corrections.iter().any(|made| one.record.election.contest(&made.contest).is_some());
    let mut earlier = results.iter().rev().map(|(_, result)| result).filter(|_| seen.is_some_and(|one| !one.is_signed));
    let signed = earlier.find(|(_, seen)| seen.is_some_and(|one| one.is_signed && (has_new_part || is_touched(one))));
    let record = &signed.map_or(last, |(made, _)| made).record;
    Ok((loaded.replaces.as_ref() != Some(record)).then(|| record.clone()))
}

/// Whether a lower commission's result is counted that the folder's last result did not have.
fn has_new_part(folder: &InputPath, loaded: &Loaded) -> Result<bool, Error> {
    let history = History::of(folder)?;
    let Some(last) = history.states.iter().rfind(|state| state.result.is_some()) else { return Ok(false) };
    let rows = loaded.findings.iter().filter(|finding| finding.code == LaterCode::PartFigures.name());
    Ok(rows.filter_map(|row| row.text("record")).any(|record| last.files.values().all(|known| known != record)))
}

/// The result of a state: a signed one, else the one that the history names, else any.
fn result_of<'f>(state: &State, found: &'f [Found]) -> Option<(Made, Option<&'f Found>)> {
    let own = found.iter().filter(|one| state.fits(&one.record)).filter_map(|one| Some((Made::of(&one.record)?, one)));
    let own = own
        .filter(|(made, one)| one.is_signed || state.result.as_ref().is_none_or(|named| named.record == made.record));
    let seen = own.max_by_key(|(made, one)| (one.is_signed, made.corrections)).map(|(made, one)| (made, Some(one)));
    seen.or_else(|| Some((state.result.clone()?, None)))
}

/// The same for an election without a folder: a signed result beside its `first` file, of the same votes and with
/// fewer corrections.
pub(crate) fn beside_files(first: &InputPath, loaded: &Loaded) -> Option<String> {
    let (corrections, files) = (loaded.corrections.as_ref()?.len(), digests_of(&loaded.sources));
    let is_ours = |Found { record, is_signed }: &&Found| {
        let mut votes = record.sources.iter().filter(|source| !is_amended(source));
        *is_signed
            && record.election.id == loaded.election.id
            && votes.all(|one| files.get(&one.path) == Some(&one.sha256))
    };
    let found = results_near(first);
    let made = found.iter().filter(is_ours).filter_map(|one| Some((one.record.sources.len(), Made::of(&one.record)?)));
    let last =
        made.filter(|(_, made)| made.corrections < corrections).max_by_key(|(files, made)| (made.corrections, *files));
    last.map(|(_, made)| made.record)
}
