//! An `election.toml` with its files and its count.

use std::collections::BTreeMap;
use std::sync::Arc;

use saylau_i18n::message::Message;
use saylau_ingest::Loaded;
use saylau_ingest::import::{Draft, Imported, Reading};
use saylau_manifest::manifest::{AssumptionFormat, ElectionFormat, SourceFormat};
use saylau_sources::error::Error;
use saylau_sources::input::{InputPath, Store};
use saylau_tally::text::{Language, visible};
use tempfile::TempDir;

use crate::election_folder::TOML;
use crate::folder::history::in_memory_file;
use crate::options::request::Request;

/// A drafted or amended election with its count.
pub struct Plan {
    /// The text of `election.toml`.
    pub toml: String,
    /// Each file of the election folder except `election.toml`, with its name there.
    pub files: Vec<(InputPath, String)>,
    /// The election as typed keys, and the settings that the user must still fill in.
    pub draft: Draft,
    /// The count. While a setting is open, the count uses a placeholder for it and nobody is elected.
    pub count: Result<Loaded, Error>,
    /// How the files were read. Those that were already in the election folder are not described.
    pub reading: Reading,
    /// Whether every contest has an explicit ballot paper, or `None` if the inputs are not ballots.
    pub has_explicit_papers: Option<bool>,
    /// Whether the files identify who cast each ballot, so that the election folder must not be published.
    pub(crate) names_voters: bool,
    pub(crate) lacks_second_date: bool,
    /// The text that the election had in its folder, if it was loaded from one.
    stored: Option<String>,
    /// Whether files of votes were added to a stored election.
    pub(crate) adds_votes: bool,
    /// The number of decimal places of the weights, if ballots are weighted.
    pub(crate) weight_decimals: Option<u8>,
    pub(crate) passes: Arc<saylau_ingest::Files>,
    /// The store that contains the files.
    pub(crate) store: Store,
    /// The temporary folder with copies of piped input.
    pub(crate) piped: Option<TempDir>,
}

impl Plan {
    pub(crate) fn imported(imported: Imported, request: &Request) -> Self {
        let Imported { draft, files, count, reading, is_closed, lacks_second_date, weight_decimals } = imported;
        Self {
            reading,
            has_explicit_papers: is_closed,
            lacks_second_date,
            weight_decimals,
            ..Self::new(draft, files, count, request)
        }
    }

    pub(crate) fn stored(
        toml: String,
        files: Vec<(InputPath, String)>,
        count: Result<Loaded, Error>,
        request: &Request,
    ) -> Result<Self, Error> {
        let draft = Draft { format: ElectionFormat::parse(&toml)?, open: Vec::new() };
        let weights = draft
            .format
            .source
            .iter()
            .filter_map(|source| if let SourceFormat::Form(form) = source { form.get_ref().weight } else { None });
        let weight_decimals = weights.map(|weight| weight.decimals).max();
        Ok(Self { stored: Some(toml.clone()), toml, weight_decimals, ..Self::new(draft, files, count, request) })
    }

    pub(crate) fn new(
        draft: Draft,
        files: Vec<(InputPath, String)>,
        count: Result<Loaded, Error>,
        request: &Request,
    ) -> Self {
        Self {
            toml: draft.to_toml(),
            draft,
            files,
            names_voters: count.as_ref().is_ok_and(|loaded| loaded.secrecy.names_voters),
            count,
            reading: Reading::default(),
            has_explicit_papers: None,
            lacks_second_date: false,
            stored: None,
            adds_votes: false,
            weight_decimals: None,
            passes: Arc::clone(&request.passes),
            store: Store::default(),
            piped: None,
        }
    }

    /// Returns `true` if the election was loaded from its folder, so that its files are already in place.
    pub(crate) fn is_stored(&self) -> bool {
        self.stored.is_some()
    }

    /// Writes the changes of the draft into the text. Returns `true` if there were any.
    pub(crate) fn write_text(&mut self) -> Result<bool, Error> {
        let text = match &self.stored {
            Some(stored) => self.draft.format.merged_into(stored)?,
            None => self.draft.to_toml(),
        };
        Ok(std::mem::replace(&mut self.toml, text) != self.toml)
    }

    /// Replaces an identifier that was taken from the name of one voter's file.
    pub(crate) fn keep_voters_out_of_id(&mut self, request: &Request) -> Result<(), Error> {
        let has_personal_files = self.count.as_ref().is_ok_and(|loaded| !loaded.secrecy.personal_files.is_empty());
        if has_personal_files && request.choices.id.is_none() {
            "election".clone_into(self.draft.format.id.get_mut());
            self.write_text()?;
            self.count = self.recount(request);
        }
        Ok(())
    }

    /// Returns `true` if the input is ballots or the responses to a form.
    pub fn has_ballots(&self) -> bool {
        self.has_explicit_papers.is_some()
    }

    /// Returns `true` if the input is tables of totals that are not yet in an election folder.
    pub fn has_new_totals(&self) -> bool {
        !self.is_stored() && !self.has_ballots()
    }

    /// Returns the assumptions of a newly drafted election, without full stops.
    pub fn assumptions(&self, language: Language) -> Vec<String> {
        let line = |assumption: &AssumptionFormat| {
            visible(assumption.text.get_ref().0.get(language).trim_end_matches('.')).into_owned()
        };
        if self.is_stored() { Vec::new() } else { self.draft.format.assumption.iter().map(line).collect() }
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

    /// Counts the files by the text, or by the draft while it has open settings.
    pub(crate) fn recount(&self, request: &Request) -> Result<Loaded, Error> {
        self.passes.load(&self.counted_toml(), &self.files, &request.options)
    }

    /// Returns the text by which the files are counted. It has placeholders while the draft has open settings.
    pub(crate) fn counted_toml(&self) -> String {
        if self.draft.open.is_empty() { self.toml.clone() } else { self.draft.counted_toml() }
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

    /// Gives the files of the election folder the names that `rename` returns, in the draft and in the list of files.
    pub(crate) fn rename_files(&mut self, rename: impl Fn(&str) -> Option<String>) {
        let ElectionFormat { source, register, corrections, .. } = &mut self.draft.format;
        let named = source.iter_mut().flat_map(|source| source.keys().files);
        let named = named
            .chain(register.iter_mut().map(|own| &mut own.file))
            .chain(corrections.iter_mut().map(|own| &mut own.file));
        for name in named.map(toml::Spanned::get_mut).chain(self.files.iter_mut().map(|(_, name)| name)) {
            if let Some(new) = rename(name) {
                *name = new;
            }
        }
    }
}

/// Returns the location of the file called `name` among the `files` of an election folder.
pub(crate) fn find_file<'f>(files: &'f [(InputPath, String)], name: &str) -> Option<&'f InputPath> {
    files.iter().find(|(_, other)| other == name).map(|(path, _)| path)
}
