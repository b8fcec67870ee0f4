//! The history of an election folder: its successive states and the results produced from them.
//!
//! A hidden directory contains the list of states and copies of their small files, each named by its digest. Ballots
//! and large files are not copied, because amending an election never changes them. The history is not trusted: files
//! taken from it are recounted and compared with the result.

use std::collections::BTreeMap;
use std::path::Path;

use saylau_i18n::message::msg;
use saylau_ingest::Loaded;
use saylau_record::corrections::Corrections;
use saylau_record::digest::sha256;
use saylau_record::record::Record;
use saylau_record::replaced;
use saylau_record::secrecy::OMITTED;
use saylau_record::secrecy::published::Published;
use saylau_sources::input::{Entry, InputPath, Store};
use saylau_tally::count::ContestSums;
use saylau_tally::finding::Source;
use saylau_tally::law::ChangedOutcome;
use saylau_tally::mapping::{Layout, has_ballots};
use serde::{Deserialize, Serialize};

use crate::election_folder::TOML;
use crate::paths::read_error;
use crate::{Counted, Error};

/// The name of the history directory inside an election folder. It is hidden, so file patterns in `election.toml` never
/// match it.
pub const HISTORY: &str = ".saylau-history";
pub(crate) const STATES: &str = "states.json";

/// Tables of totals are copied only if the election has at most this many source files.
const MAX_COPIED_TABLES: usize = 100;
/// Tables of totals are copied only if they are at most this many bytes long.
const MAX_COPIED_BYTES: u64 = 4 << 20;

/// File digests, keyed by path relative to the election folder.
pub(crate) type Digests = BTreeMap<String, String>;

pub(crate) fn digests_by_path(sources: &[Source]) -> Digests {
    sources.iter().map(|source| (source.path.clone(), source.sha256.clone())).collect()
}

/// One state of the election folder. A state recorded just before or after a change may list only some of the files.
#[derive(Serialize, Deserialize)]
pub(crate) struct State {
    pub files: Digests,
    /// The latest non-provisional result produced from this state.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub result: Option<ResultSummary>,
    /// What all results so far have published. Only the state of the latest result has it.
    #[serde(default, skip_serializing_if = "Published::is_empty")]
    published: Published,
}

impl State {
    /// Returns `summary`, marked as signed if this state records that it was.
    pub(crate) fn with_signed_flag(&self, summary: ResultSummary) -> ResultSummary {
        let signed = self.result.as_ref().is_some_and(|known| known.signed && known.record == summary.record);
        ResultSummary { signed, ..summary }
    }

    /// Returns `true` if `record` could have been produced from this state. Withheld digests are ignored. If the record
    /// withholds all of them, it must be the result that the state lists.
    pub(crate) fn matches_record(&self, record: &Record) -> bool {
        let mut published = record.sources.iter().filter(|source| !source.sha256.is_empty()).peekable();
        if published.peek().is_none() {
            return self.result.as_ref().map(|summary| &summary.record) == Some(&record.sha256().unwrap_or_default());
        }
        self.files.contains_key(TOML)
            && published.all(|source| self.files.get(&source.path).is_none_or(|digest| *digest == source.sha256))
    }
}

/// The details of a result that later results need, stored here because the result itself may be moved or deleted.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct ResultSummary {
    pub record: String,
    pub replaces: Option<String>,
    pub corrections: usize,
    /// The outcomes, or `None` in histories written by earlier releases.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub outcomes: Option<Vec<ChangedOutcome>>,
    /// The [digests](count_digests) of the result's sums.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub counts: Vec<String>,
    /// Whether the result was signed at the time it was written.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub signed: bool,
}

impl ResultSummary {
    /// Summarises `record`. Returns `None` for a provisional or what-if result, which cannot be signed.
    pub(crate) fn from_record(record: &Record) -> Option<Self> {
        if record.is_trial() {
            return None;
        }
        Some(Self {
            record: record.sha256().ok()?,
            replaces: record.replaces.clone(),
            corrections: record.corrections.as_ref().map_or(0, Corrections::count),
            outcomes: Some(replaced::outcomes(record)),
            counts: record.sums.iter().flat_map(count_digests).collect(),
            signed: false,
        })
    }
}

/// Returns a digest of each constituency's sums in a contest.
pub(crate) fn count_digests(sums: &ContestSums) -> impl Iterator<Item = String> {
    let counts = sums.constituencies.iter().map(|(id, count)| (&sums.contest, id, &count.votes, &count.accounts));
    counts.map(|count| sha256(&serde_json::to_vec(&count).unwrap_or_default()))
}

#[derive(Default)]
pub(crate) struct History {
    /// The states, oldest first.
    pub states: Vec<State>,
    /// The location of each saved file, keyed by digest.
    pub copies: BTreeMap<String, InputPath>,
}

impl History {
    /// Loads the history of `folder`. Returns an empty history if there is none.
    pub(crate) fn load(folder: &InputPath) -> Result<Self, Error> {
        let (folder, mut history) = (folder.join(HISTORY), Self::default());
        let entries = if folder.is_dir() { folder.read_dir() } else { Ok(Vec::new()) };
        for (name, entry) in entries.map_err(read_error(&folder))? {
            let (path, name) = (folder.join(&name), name.to_string_lossy().into_owned());
            match entry {
                Entry::File if name == STATES => history.states = read_states(&path)?,
                Entry::File if name.len() == 64 => {
                    history.copies.insert(name, path);
                }
                _ => {}
            }
        }
        Ok(history)
    }

    /// Returns `true` if any state contains a file with this name and digest.
    pub(crate) fn contains(&self, name: &str, digest: &str) -> bool {
        self.states.iter().any(|state| state.files.get(name).is_some_and(|stored| stored == digest))
    }

    /// Returns the digests of the source files of `record`, taking any that the record withholds from the history.
    pub(crate) fn source_digests(&self, record: &Record) -> Digests {
        let (digest, states) =
            (record.sha256().ok(), || self.states.iter().filter(|state| state.matches_record(record)));
        let exact_state =
            states().find(|state| state.result.as_ref().map(|summary| &summary.record) == digest.as_ref());
        let mut digests = digests_by_path(&record.sources);
        if record.withholds_file_names()
            && let Some(state) = exact_state.or_else(|| states().max_by_key(|state| state.files.len()))
        {
            digests.remove(OMITTED);
            for (name, digest) in &state.files {
                digests.entry(name.clone()).or_insert_with(|| digest.clone());
            }
        }
        for (name, digest) in digests.iter_mut().filter(|(_, digest)| digest.is_empty()) {
            *digest = exact_state
                .into_iter()
                .chain(states().rev())
                .find_map(|state| state.files.get(name))
                .cloned()
                .unwrap_or_default();
        }
        digests
    }

    /// Appends a state, unless the latest state already contains all of `files`.
    pub(crate) fn add(&mut self, files: Digests) {
        let contains_all = |last: &State| files.iter().all(|(name, digest)| last.files.get(name) == Some(digest));
        if !self.states.last().is_some_and(contains_all) {
            self.states.push(State { files, result: None, published: Published::default() });
        }
    }

    /// Records the current contents of `election.toml` and the named files, which are about to be replaced.
    pub(crate) fn snapshot<'n>(
        &mut self,
        folder: &InputPath,
        names: impl Iterator<Item = &'n str>,
    ) -> Result<(), Error> {
        let mut files = Digests::new();
        for (name, path) in names.chain([TOML]).map(|name| (name, folder.join(name))).filter(|(_, path)| path.is_file())
        {
            let digest = path.sha256().map_err(read_error(&path))?;
            self.copies.entry(digest.clone()).or_insert(path);
            files.insert(name.to_owned(), digest);
        }
        self.add(files);
        Ok(())
    }

    /// Appends the state that was counted. `find` maps a file name to its location.
    pub(crate) fn add_counted(&mut self, loaded: &Loaded, find: impl Fn(&str) -> Option<InputPath>) {
        for source in loaded.sources.iter().filter(|source| should_copy(source, loaded)) {
            if let Some(path) =
                find(&source.path).filter(|path| path.sha256().is_ok_and(|digest| digest == source.sha256))
            {
                self.copies.entry(source.sha256.clone()).or_insert(path);
            }
        }
        self.add(digests_by_path(&loaded.sources));
    }

    /// Records `record`, the result of `counted`, as that of the latest state.
    pub(crate) fn add_result(&mut self, counted: &Counted, record: &Record) {
        let mut published = self.take_published();
        counted.add_published(&mut published, record);
        let Some(state) = self.states.last_mut() else { return };
        state.published = published;
        if let Some(summary) = ResultSummary::from_record(record) {
            state.result = Some(state.with_signed_flag(summary));
        }
    }

    /// Removes and returns what the results so far have published.
    pub(crate) fn take_published(&mut self) -> Published {
        let state = self.states.iter_mut().rfind(|state| !state.published.is_empty());
        state.map_or_default(|state| std::mem::take(&mut state.published))
    }

    pub(crate) fn states_json(&self) -> Vec<u8> {
        serde_json::to_vec_pretty(&self.states).unwrap_or_default()
    }

    /// Returns the history's files with their paths in the election folder. The list of states comes last.
    pub(crate) fn files(&self) -> Vec<(InputPath, String)> {
        let copies = self.copies.iter().map(|(digest, path)| (path.clone(), format!("{HISTORY}/{digest}")));
        copies.chain([in_memory_file(&format!("{HISTORY}/{STATES}"), self.states_json())]).collect()
    }
}

pub(crate) fn in_memory_file(name: &str, bytes: Vec<u8>) -> (InputPath, String) {
    (Store::new([], false).with(Path::new(name), bytes).at(name), name.to_owned())
}

fn read_states(path: &InputPath) -> Result<Vec<State>, Error> {
    let bytes = path.read().map_err(read_error(path))?;
    serde_json::from_slice(&bytes)
        .map_err(|error| msg!("history-damaged", path = path.display(), line = error.line()).into())
}

/// Returns `true` if the history should keep a copy of `source`.
///
/// Ballots are never copied: they may reveal how individuals voted, so deleting them must not leave a hidden copy
/// behind.
fn should_copy(source: &Source, loaded: &Loaded) -> bool {
    let is_small = source.bytes <= MAX_COPIED_BYTES && loaded.sources.len() <= MAX_COPIED_TABLES;
    is_amendable(source) || (is_small && !has_ballots(source, &loaded.mappings))
}

/// Returns `true` if `source` is `election.toml` or the corrections table. The latter is the only source whose rows are
/// read without a mapping.
pub(crate) fn is_amendable(source: &Source) -> bool {
    source.path == TOML || (source.mappings.is_empty() && source.rows_read > 0)
}

/// Returns the layouts with which `source` was read.
pub(crate) fn layouts<'l>(source: &'l Source, loaded: &'l Loaded) -> impl Iterator<Item = &'l Layout> {
    source.mappings.iter().filter_map(|index| Some(&loaded.mappings.get(usize::try_from(*index).ok()?)?.layout))
}
