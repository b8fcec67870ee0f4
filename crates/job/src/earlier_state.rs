//! Counts an election's folder as it was when a result was made of it.

use saylau_ingest::{Loaded, Options, grouped};
use saylau_record::record::Record;
use saylau_record::signatures;
use saylau_sheets::folder::Folder;
use saylau_sheets::input::InputPath;
use saylau_tally::message::say;

use crate::Error;
use crate::election_folder::TOML;
use crate::history::{Digests, History, digests_of};
use crate::paths::cannot;

/// The files of a result, in a folder that has gone on since.
pub(crate) struct EarlierState {
    files: Vec<(InputPath, String)>,
    /// The files that were replaced or added since.
    pub changed: Vec<String>,
}

impl EarlierState {
    /// Nothing where the folder has not gone on, and where a file has changed that the history knows nothing of: a
    /// hidden copy must not vouch for a file that somebody has altered.
    pub(crate) fn of(record: &Record, path: &InputPath) -> Result<Option<Self>, Error> {
        let (history, folder) = (History::of(path)?, Folder::at(path)?);
        let Some(latest) = history.states.last() else { return Ok(None) };
        let wanted = wanted(record, &history);
        let added = latest.files.keys().filter(|name| !wanted.contains_key(*name) && folder.input(name).is_ok());
        let mut state = Self { files: Vec::new(), changed: added.cloned().collect() };
        for (name, digest) in wanted {
            let (now, copy) = (folder.input(&name).ok(), history.copies.get(&digest));
            let digest_now = now.as_ref().filter(|_| copy.is_some()).and_then(|now| now.sha256().ok());
            let is_replaced = match digest_now {
                Some(now) => now != digest && history.knows(&name, &now),
                None => copy.is_some() && !latest.files.contains_key(&name),
            };
            let Some(file) = copy.filter(|_| is_replaced).cloned().or(now) else { return Ok(None) };
            state.changed.extend(is_replaced.then(|| name.clone()));
            state.files.splice(..0, beside_record(&name, &folder));
            state.files.push((file, name));
        }
        state.changed.sort();
        Ok((!state.changed.is_empty()).then_some(state))
    }

    pub(crate) fn count(&self, folder: &InputPath, options: &Options) -> Result<Loaded, Error> {
        let toml = self
            .files
            .iter()
            .find(|(_, name)| name == TOML)
            .map_or_else(|| folder.join(TOML), |(path, _)| path.clone());
        let text = toml.read_to_string().map_err(|error| cannot(&say!("read"), &toml, &error))?;
        Ok(grouped::Digests::Wanted.load(&text, &self.files, options).map_err(|error| error.in_folder(folder))?)
    }
}

/// The digests of a record's files. Those that it withholds come from the history.
fn wanted(record: &Record, history: &History) -> Digests {
    let (digest, states) = (record.sha256().ok(), || history.states.iter().filter(|state| state.fits(record)));
    let own = states().find(|state| state.result.as_ref().map(|made| &made.record) == digest.as_ref());
    let mut wanted = digests_of(&record.sources);
    for (name, digest) in wanted.iter_mut().filter(|(_, digest)| digest.is_empty()) {
        *digest =
            own.into_iter().chain(states().rev()).find_map(|state| state.files.get(name)).cloned().unwrap_or_default();
    }
    wanted
}

/// What is read of a result of the level below, and need not be among the sources.
fn beside_record(name: &str, folder: &Folder) -> Vec<(InputPath, String)> {
    let Some(result) = name.strip_suffix("/record.json") else { return Vec::new() };
    let names =
        ["results.csv", signatures::FOLDER].into_iter().flat_map(|part| folder.matching(&format!("{result}/{part}")));
    names.flatten().filter_map(|name| Some((folder.input(&name).ok()?, name))).collect()
}
