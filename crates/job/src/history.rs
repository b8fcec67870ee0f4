//! The states that an election's folder has been in, and the results that were made of them.
//!
//! A hidden folder holds the list of the states, and copies of their small files, each named by its digest. Ballots and
//! large files stay where they are, for nothing that is added to an election changes them. The history proves nothing
//! by itself: whatever is taken from it is counted again and compared with the result.

use std::collections::BTreeMap;
use std::path::Path;

use saylau_ingest::Loaded;
use saylau_record::digest::sha256;
use saylau_record::record::Record;
use saylau_record::replaced;
use saylau_sheets::input::{Entry, InputPath, Store};
use saylau_tally::count::ContestSums;
use saylau_tally::finding::Source;
use saylau_tally::law::ChangedOutcome;
use saylau_tally::mapping::Layout;
use saylau_tally::message::say;
use serde::{Deserialize, Serialize};

use crate::Error;
use crate::election_folder::TOML;
use crate::paths::cannot;

/// The folder of the history, in that of the election. It is hidden, so no pattern of `election.toml` finds it.
pub const HISTORY: &str = ".saylau-history";
pub(crate) const STATES: &str = "states.json";

/// Tables of totals are copied if they are no more than so many, each of up to so many bytes.
const MOST_TABLES: usize = 100;
const MOST_BYTES: u64 = 4 << 20;

/// The digests of files, by their names in the folder.
pub(crate) type Digests = BTreeMap<String, String>;

pub(crate) fn digests_of(sources: &[Source]) -> Digests {
    sources.iter().map(|source| (source.path.clone(), source.sha256.clone())).collect()
}

/// One state of the folder. Before and after a change, it may list only some files.
#[derive(Serialize, Deserialize)]
pub(crate) struct State {
    pub files: Digests,
    /// The last final result that was made of it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub result: Option<Made>,
}

impl State {
    /// Whether a record may have been made of it. One with merged stations withholds most digests.
    pub(crate) fn fits(&self, record: &Record) -> bool {
        let mut told = record.sources.iter().filter(|source| !source.sha256.is_empty());
        self.files.contains_key(TOML)
            && told.all(|source| self.files.get(&source.path).is_none_or(|own| *own == source.sha256))
    }
}

/// What a later result has to know of an earlier one, which may be anywhere by then.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct Made {
    pub record: String,
    pub replaces: Option<String>,
    pub corrections: usize,
    /// Its outcomes. Histories of earlier releases lack them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub outcomes: Option<Vec<ChangedOutcome>>,
    /// The [digests](count_digests) of its sums.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub counts: Vec<String>,
    /// Whether it was signed when it was written.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub signed: bool,
}

impl Made {
    /// Nothing for a result that no commission can sign.
    pub(crate) fn of(record: &Record) -> Option<Self> {
        if record.provisional || (record.is_what_if() && record.named_edition() != Some(&record.edition.name)) {
            return None;
        }
        Some(Self {
            record: record.sha256().ok()?,
            replaces: record.replaces.clone(),
            corrections: record.corrections.as_ref().map_or(0, |corrections| corrections.made.len()),
            outcomes: Some(replaced::outcomes(record)),
            counts: record.sums.iter().flat_map(count_digests).collect(),
            signed: false,
        })
    }
}

/// A digest of the sums of each constituency of a contest.
pub(crate) fn count_digests(sums: &ContestSums) -> impl Iterator<Item = String> {
    let counts = sums.constituencies.iter().map(|(id, count)| (&sums.contest, id, &count.votes, &count.accounts));
    counts.map(|count| sha256(&serde_json::to_vec(&count).unwrap_or_default()))
}

#[derive(Default)]
pub(crate) struct History {
    /// The latest is the last.
    pub states: Vec<State>,
    /// Where the bytes with each digest are.
    pub copies: BTreeMap<String, InputPath>,
}

impl History {
    /// The history of a folder; an empty one where it has none.
    pub(crate) fn of(folder: &InputPath) -> Result<Self, Error> {
        let (folder, mut history) = (folder.join(HISTORY), Self::default());
        let entries = if folder.is_dir() { folder.read_dir() } else { Ok(Vec::new()) };
        for (name, entry) in entries.map_err(|error| cannot(&say!("read"), &folder, &error))? {
            let (path, name) = (folder.join(&name), name.to_string_lossy().into_owned());
            match entry {
                Entry::File if name == STATES => history.states = read_states(&path)?,
                Entry::File if name.len() == 64 => drop(history.copies.insert(name, path)),
                _ => {}
            }
        }
        Ok(history)
    }

    /// Whether any state had this file.
    pub(crate) fn knows(&self, name: &str, digest: &str) -> bool {
        self.states.iter().any(|state| state.files.get(name).is_some_and(|own| own == digest))
    }

    /// Makes this the latest state, unless that says as much already.
    pub(crate) fn add(&mut self, files: Digests) {
        let says_it = |last: &State| files.iter().all(|(name, digest)| last.files.get(name) == Some(digest));
        if !self.states.last().is_some_and(says_it) {
            self.states.push(State { files, result: None });
        }
    }

    /// Keeps these files of a folder as they are now, for they are about to be replaced.
    pub(crate) fn keep<'n>(&mut self, folder: &InputPath, names: impl Iterator<Item = &'n str>) -> Result<(), Error> {
        let mut files = Digests::new();
        for (name, path) in names.chain([TOML]).map(|name| (name, folder.join(name))).filter(|(_, path)| path.is_file())
        {
            let digest = path.sha256().map_err(|error| cannot(&say!("read"), &path, &error))?;
            self.copies.entry(digest.clone()).or_insert(path);
            files.insert(name.to_owned(), digest);
        }
        self.add(files);
        Ok(())
    }

    /// Adds the state that was counted. `find` says where each of its files is.
    pub(crate) fn add_counted(&mut self, loaded: &Loaded, find: impl Fn(&str) -> Option<InputPath>) {
        for source in loaded.sources.iter().filter(|source| is_copied(source, loaded)) {
            if let Some(path) = find(&source.path).filter(|path| path.sha256().is_ok_and(|now| now == source.sha256)) {
                self.copies.entry(source.sha256.clone()).or_insert(path);
            }
        }
        self.add(digests_of(&loaded.sources));
    }

    /// Notes the result of the latest state.
    pub(crate) fn add_result(&mut self, record: &Record) {
        if let Some((state, made)) = self.states.last_mut().zip(Made::of(record)) {
            let signed = state.result.as_ref().is_some_and(|known| known.signed && known.record == made.record);
            state.result = Some(Made { signed, ..made });
        }
    }

    pub(crate) fn list(&self) -> Vec<u8> {
        serde_json::to_vec_pretty(&self.states).unwrap_or_default()
    }

    /// Its files with their names in the election's folder, the list last.
    pub(crate) fn files(&self) -> Vec<(InputPath, String)> {
        let copies = self.copies.iter().map(|(digest, path)| (path.clone(), format!("{HISTORY}/{digest}")));
        copies.chain([in_memory(&format!("{HISTORY}/{STATES}"), self.list())]).collect()
    }
}

pub(crate) fn in_memory(name: &str, bytes: Vec<u8>) -> (InputPath, String) {
    (Store::new([], false).with(Path::new(name), bytes).at(name), name.to_owned())
}

fn read_states(path: &InputPath) -> Result<Vec<State>, Error> {
    let bytes = path.read().map_err(|error| cannot(&say!("read"), path, &error))?;
    serde_json::from_slice(&bytes).map_err(|error| {
        let (path, line) = (path.display(), error.line());
        say!("{path}:{line}: the list of the folder's states is damaged; restore it from a copy, or delete it and certify the folder again").into()
    })
}

/// Ballots may say who voted how, and whoever deletes them must not leave a hidden copy.
fn is_copied(source: &Source, loaded: &Loaded) -> bool {
    let mut mappings = source.mappings.iter().filter_map(|at| loaded.mappings.get(usize::try_from(*at).ok()?));
    let has_ballots = mappings.any(|mapping| matches!(mapping.layout, Layout::Choice | Layout::Marks | Layout::Cvr));
    let is_small = source.bytes <= MOST_BYTES && loaded.sources.len() <= MOST_TABLES;
    is_amended(source) || (is_small && !has_ballots)
}

/// Whether it is `election.toml` or the table of corrections, the only one whose rows are read without a mapping.
pub(crate) fn is_amended(source: &Source) -> bool {
    source.path == TOML || (source.mappings.is_empty() && source.rows_read > 0)
}
