//! Recounts an election folder in the state that it had when a given result was produced.

use saylau_ingest::{Loaded, Options};
use saylau_record::record::Record;
use saylau_record::signing::signatures;
use saylau_sources::folder::Folder;
use saylau_sources::input::InputPath;

use super::history::History;
use crate::Error;
use crate::election_folder::TOML;
use crate::paths::read_error;
use crate::plan::find_file;

/// The input files of a result, reconstructed from an election folder that has been amended since.
pub(crate) struct EarlierState {
    pub files: Vec<(InputPath, String)>,
    /// The names of the files that were replaced or added after the result was produced.
    pub changed: Vec<String>,
}

impl EarlierState {
    /// Reconstructs the state from which `record` was produced.
    ///
    /// Returns `None` if the folder has not been amended, or if a file has a change that the history does not record. A
    /// copy in the history must not hide tampering with the visible file.
    pub(crate) fn find(record: &Record, path: &InputPath) -> Result<Option<Self>, Error> {
        let (history, folder) = (History::load(path)?, Folder::at(path)?);
        let Some(latest) = history.states.last() else { return Ok(None) };
        let expected = history.source_digests(record);
        let added = latest.files.keys().filter(|name| !expected.contains_key(*name) && folder.input(name).is_ok());
        let mut state = Self { files: Vec::new(), changed: added.cloned().collect() };
        for (name, digest) in expected {
            let (current, copy) = (folder.input(&name).ok(), history.copies.get(&digest));
            let current_digest =
                if copy.is_some() { current.as_ref().and_then(|current| current.sha256().ok()) } else { None };
            let is_replaced = match current_digest {
                Some(current) => current != digest && history.contains(&name, &current),
                None => copy.is_some() && !latest.files.contains_key(&name),
            };
            let copy = if is_replaced { copy.cloned() } else { None };
            let Some(file) = copy.or(current) else { return Ok(None) };
            state.changed.extend(is_replaced.then(|| name.clone()));
            state.files.splice(..0, companion_files(&name, &folder));
            state.files.push((file, name));
        }
        state.changed.sort();
        Ok((!state.changed.is_empty()).then_some(state))
    }

    /// Returns the text that `election.toml` had.
    pub(crate) fn toml(&self, folder: &InputPath) -> Result<String, Error> {
        let toml = find_file(&self.files, TOML).cloned().unwrap_or_else(|| folder.join(TOML));
        toml.read_to_string().map_err(read_error(&toml))
    }

    pub(crate) fn count(&self, folder: &InputPath, options: &Options) -> Result<Loaded, Error> {
        let text = self.toml(folder)?;
        Ok(saylau_ingest::Files::new(saylau_ingest::Digests::Compute)
            .load(&text, &self.files, options)
            .map_err(|error| error.in_folder(folder))?)
    }
}

/// Returns the other files of a lower commission's result if `name` is its record. They are read, but may not be listed
/// as sources.
fn companion_files(name: &str, folder: &Folder) -> Vec<(InputPath, String)> {
    let Some(result) = name.strip_suffix("/record.json") else { return Vec::new() };
    let names =
        ["results.csv", signatures::FOLDER].into_iter().flat_map(|part| folder.matching(&format!("{result}/{part}")));
    names.flatten().filter_map(|name| Some((folder.input(&name).ok()?, name))).collect()
}
