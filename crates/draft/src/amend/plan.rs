//! A drafted election with its count, as the amendments change it.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;

use saylau_ingest::Loaded;
use saylau_ingest::grouped::Grouped;
use saylau_sheets::coded::CodedFile;
use saylau_sheets::error::Error;
use saylau_sheets::input::{InputPath, Store};
use saylau_tally::message::Message;
use tempfile::TempDir;

use crate::election::originals::Originals;
use crate::election::{Draft, in_memory_input};
use crate::shown::Shown;
use crate::side_tables::lists::Candidate;
use crate::source::export::Export;
use crate::source::roles::TableRoles;

/// The result of reading files: their drafted election, its count, and an explanation of the reading.
#[expect(clippy::struct_excessive_bools, reason = "each is a fact of its own")]
pub struct Plan {
    /// The drafted `election.toml` and the files that it names.
    pub draft: Draft,
    /// The count of the draft. If the draft leaves anything open, the count uses placeholders and elects nobody.
    pub count: Result<Loaded, Error>,
    /// The explanation, for the user, of how the files are read.
    pub reading: Shown,
    /// The name of the route that read the files.
    pub route: Option<&'static str>,
    /// The name of the profile that was recognised.
    pub profile: Option<String>,
    /// Whether the files identify who cast each ballot, so that the election's folder must not be published.
    pub names_voters: bool,
    /// For ballot files: whether the user listed the options of every ballot paper.
    pub is_closed: Option<bool>,
    /// Whether there is a second round whose date was not given.
    pub lacks_second_date: bool,
    /// Whether the input is tables of results whose layout was inferred, rather than ballots or files with a profile.
    pub are_tables: bool,
    /// Whether the election was loaded from its folder, so that its files are already in place.
    pub is_stored: bool,
    /// The ballots as grouped by the scanner, cached so that a change to the draft does not reread them.
    pub groups: Option<Grouped>,
    /// The same for a form with weights.
    pub form_groups: Option<Grouped>,
    /// The same for long tables of totals.
    pub coded: Vec<Arc<CodedFile>>,
    /// The number of decimal places of the ballot weights, if ballots are weighted.
    pub weight_decimals: Option<u8>,
    /// The candidates table, as matched against the files.
    pub listed: Option<Vec<Candidate>>,
    pub tables: Vec<TableRoles>,
    pub forms: Vec<Export>,
    /// What was read from the original files, if a copy of their figures is counted.
    pub originals: Option<Originals>,
    /// The names and contents of the copied tables that belong to other parts of the election.
    pub copies: Vec<(String, String)>,
    pub further_sheets: Option<FurtherSheets>,
    /// The temporary folder with copies of piped input; deleted when the plan is dropped.
    pub piped: Option<TempDir>,
}

impl Plan {
    pub fn new(draft: Draft, count: Result<Loaded, Error>) -> Self {
        Self {
            draft,
            count,
            reading: Shown::default(),
            route: None,
            profile: None,
            names_voters: false,
            is_stored: false,
            groups: None,
            form_groups: None,
            coded: Vec::new(),
            weight_decimals: None,
            listed: None,
            further_sheets: None,
            is_closed: None,
            lacks_second_date: false,
            are_tables: false,
            tables: Vec::new(),
            forms: Vec::new(),
            originals: None,
            piped: None,
            copies: Vec::new(),
        }
    }

    /// Whether the input is ballots or form responses, other than the export of a voting system.
    pub fn are_ballots(&self) -> bool {
        self.groups.is_some() || !self.forms.is_empty()
    }

    /// All files of the election's folder except `election.toml`, each with its name there.
    pub fn inputs(&self, store: &Store) -> Vec<(InputPath, String)> {
        self.draft
            .inputs(store)
            .into_iter()
            .chain(self.copies.iter().map(|copy| in_memory_input(store, copy)))
            .collect()
    }

    /// Moves the count out of the plan, leaving an error in its place.
    pub fn take_count(&mut self) -> Result<Loaded, Error> {
        std::mem::replace(&mut self.count, Err(Error::internal("the count was taken already")))
    }

    /// Moves the count out for display. For tables, its sources are rewritten to the paths that the user gave, since no
    /// election folder is saved.
    pub fn sums(&mut self) -> Result<Loaded, Error> {
        let mut loaded = self.take_count()?;
        if let Some(originals) = self.originals.take() {
            originals.restore(&mut loaded);
        } else if self.are_tables {
            loaded.sources.retain(|source| source.path != "election.toml");
            let paths: BTreeMap<&String, &PathBuf> = self.draft.files.iter().map(|(path, name)| (name, path)).collect();
            for source in &mut loaded.sources {
                source.path =
                    paths.get(&source.path).map_or_else(|| source.path.clone(), |path| path.display().to_string());
            }
        }
        Ok(loaded)
    }
}

/// The sheets with votes that a plan of several workbooks leaves out.
pub struct FurtherSheets {
    /// What a question calls the workbooks.
    pub file: String,
    pub names: Message,
    /// Whether all are named as places or ways of voting, or only numbered.
    pub are_places: bool,
    /// The name of the counted sheets, if it is the same in all workbooks.
    pub counted: Option<String>,
}
