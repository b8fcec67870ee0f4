//! An `election.toml` with its files and its count.

use std::collections::BTreeMap;

use saylau_i18n::message::Message;
use saylau_ingest::Loaded;
use saylau_ingest::import::{Cache, Imported, Open, Reading};
use saylau_sources::error::Error;
use saylau_sources::input::{InputPath, Store};
use saylau_tally::text::{Language, visible};
use tempfile::TempDir;
use toml_edit::Table;

use crate::amend::text::ElectionText;
use crate::election_folder::TOML;
use crate::history::in_memory_file;
use crate::request::Request;

/// A drafted or amended election with its count.
#[expect(clippy::struct_excessive_bools, reason = "each field is an independent fact")]
pub struct Plan {
    /// The text of `election.toml`.
    pub toml: String,
    /// Each file of the election folder except `election.toml`, with its name there.
    pub files: Vec<(InputPath, String)>,
    /// The settings that the user must fill in before anything can be decided.
    pub open: Vec<Open>,
    /// The count. While a setting is open, the count uses a placeholder for it and nobody is elected.
    pub count: Result<Loaded, Error>,
    /// How the files were read. Those that were already in the election folder are not described.
    pub reading: Reading,
    /// Whether every contest has an explicit ballot paper, or `None` if the inputs are not ballots.
    pub has_explicit_papers: Option<bool>,
    /// Whether the files identify who cast each ballot, so that the election folder must not be published.
    pub(crate) names_voters: bool,
    pub(crate) lacks_second_date: bool,
    /// Whether the election was loaded from its folder, so that its files are already in place.
    pub(crate) is_stored: bool,
    /// Whether files of votes were added to a stored election.
    pub(crate) adds_votes: bool,
    /// The number of decimal places of the weights, if ballots are weighted.
    pub(crate) weight_decimals: Option<u8>,
    pub(crate) cache: Cache,
    /// The store that contains the files.
    pub(crate) store: Store,
    /// The temporary folder with copies of piped input.
    pub(crate) piped: Option<TempDir>,
}

impl From<Imported> for Plan {
    fn from(imported: Imported) -> Self {
        let Imported { toml, files, open, count, reading, is_closed, lacks_second_date, weight_decimals, cache } =
            imported;
        Self {
            open,
            reading,
            has_explicit_papers: is_closed,
            lacks_second_date,
            weight_decimals,
            cache,
            ..Self::new(toml, files, count)
        }
    }
}

impl Plan {
    pub(crate) fn new(toml: String, files: Vec<(InputPath, String)>, count: Result<Loaded, Error>) -> Self {
        Self {
            toml,
            files,
            open: Vec::new(),
            names_voters: count.as_ref().is_ok_and(|loaded| loaded.secrecy.names_voters),
            count,
            reading: Reading::default(),
            has_explicit_papers: None,
            lacks_second_date: false,
            is_stored: false,
            adds_votes: false,
            weight_decimals: None,
            cache: Cache::default(),
            store: Store::default(),
            piped: None,
        }
    }

    /// Returns `true` if the input is ballots or the responses to a form.
    pub fn has_ballots(&self) -> bool {
        self.has_explicit_papers.is_some()
    }

    /// Returns `true` if the input is tables of totals that are not yet in an election folder.
    pub fn has_new_totals(&self) -> bool {
        !self.is_stored && !self.has_ballots()
    }

    /// Returns the assumptions of a newly drafted election, without full stops.
    pub fn assumptions(&self, language: Language) -> Vec<String> {
        let Some(mut text) = ElectionText::parse(&self.toml).ok().filter(|_| !self.is_stored) else {
            return Vec::new();
        };
        let line = |table: &Table| {
            let text = table.get("text")?;
            let line = text.as_str().or_else(|| text.get(language.code())?.as_str())?;
            Some(visible(line.trim_end_matches('.')).into_owned())
        };
        text.tables("assumption").iter().filter_map(line).collect()
    }

    /// Moves the count out for display. For tables, its sources are rewritten to the paths that the user gave, since no
    /// election folder is saved.
    ///
    /// # Errors
    ///
    /// Returns an error if the files could not be counted.
    pub fn sums(&mut self) -> Result<Loaded, Error> {
        let mut loaded = self.take_count()?;
        if self.has_new_totals() {
            loaded.sources.retain(|source| source.path != TOML);
            let paths: BTreeMap<&String, &InputPath> = self.files.iter().map(|(path, name)| (name, path)).collect();
            for source in &mut loaded.sources {
                if let Some(path) = paths.get(&source.path) {
                    source.path = path.display().to_string();
                }
            }
        }
        Ok(loaded)
    }

    /// Moves the count out of the plan, leaving an error in its place.
    pub(crate) fn take_count(&mut self) -> Result<Loaded, Error> {
        std::mem::replace(&mut self.count, Err(Error::internal("the count was taken already")))
    }

    /// Counts the files using `toml` as their `election.toml`.
    pub(crate) fn count_with(&self, toml: &str, request: &Request) -> Result<Loaded, Error> {
        self.cache.load(toml, &self.files, &request.options, request.digests)
    }

    /// Returns all files of the election folder, with `election.toml` last.
    pub(crate) fn files_with_manifest(&self) -> Vec<(InputPath, String)> {
        self.files.iter().cloned().chain([in_memory_file(TOML, self.toml.clone().into_bytes())]).collect()
    }

    /// Returns the path of the first file, for use in messages.
    pub(crate) fn first_file(&self) -> String {
        self.files.first().map_or_default(|(path, _)| path.display().to_string())
    }

    /// Returns the figure that represents one vote of weight 1.
    pub(crate) fn weight_unit(&self) -> u64 {
        10_u64.pow(self.weight_decimals.unwrap_or(0).into())
    }

    /// Adds a line to the description of the reading.
    pub(crate) fn note(&mut self, note: Message) {
        self.reading.notes.push(note);
    }

    /// Renames a file of the election folder, in both the text and the list of files.
    pub(crate) fn rename(&mut self, name: &str, to: &str) {
        if let Ok(mut text) = ElectionText::parse(&self.toml) {
            text.rename_files(|file| (file == name).then(|| to.to_owned()));
            self.toml = text.to_string();
        }
        for (_, file) in self.files.iter_mut().filter(|(_, file)| file == name) {
            to.clone_into(file);
        }
    }
}

/// Returns the location of the file called `name` among the `files` of an election folder.
pub(crate) fn find_file<'f>(files: &'f [(InputPath, String)], name: &str) -> Option<&'f InputPath> {
    files.iter().find(|(_, other)| other == name).map(|(path, _)| path)
}
