//! Turns files and options into an `election.toml`, or into questions.
//!
//! [`import`] plans once and never retries:
//!
//! 1. `head` finds the separator and the header of each file or sheet.
//! 2. `roles` gives each column its role, and `shape` decides what a row holds.
//! 3. `totals` and `ballots` read all rows, and `votes` turns them into labels with figures.
//! 4. `contests`, `places` and `papers` sort those into contests, constituencies and ballot papers.
//! 5. `manifest` and `sources` write `election.toml`, by which the engine counts the original files.
//!
//! Every doubt is a [`Question`]. Those about columns are asked together after step 3, and those about rows and names
//! after step 5. See [`checks`].

pub(crate) mod ballots;
pub(crate) mod cells;
mod choices;
pub(crate) mod contests;
mod exports;
pub mod files;
mod forms;
mod grids;
pub(crate) mod head;
mod headings;
pub(crate) mod manifest;
mod options;
pub(crate) mod paper;
pub(crate) mod papers;
mod people;
pub(crate) mod places;
mod profiles;
mod question;
mod ranks;
mod reading;
mod remembered;
mod request;
mod role;
pub(crate) mod roles;
pub(crate) mod rows;
pub(crate) mod shape;
mod side_table;
pub(crate) mod sources;
pub(crate) mod table;
mod tables;
pub(crate) mod totals;
mod versions;
mod votes;
pub mod words;

use std::collections::BTreeMap;
use std::sync::Arc;

use saylau_i18n::message::Message;
use saylau_manifest::manifest::ElectionFormat;
use saylau_sources::coded::CodedFile;
use saylau_sources::error::Error;
use saylau_sources::input::InputPath;
use saylau_tally::sort::CompactSort;

pub use self::choices::{DraftChoices, RankedChoices, title_of};
use self::contests::Contest;
use self::manifest::Draft;
pub use self::options::{invalid_value, parse_flag};
use self::paper::Paper;
pub use self::profiles::Profile;
pub use self::question::{Answer, Argument, ImportError, Question, joined};
pub use self::reading::{ColumnReading, Reading, RowReading, Shape, TableReading};
pub use self::request::{ByProfile, Candidate, ReadOptions, Request, RowFilter};
pub use self::role::Role;
pub use self::side_table::{SideTable, side_table};
use self::table::Table;
use crate::checks::{self, Asker, Check};
use crate::grouped::{Digests, DraftHints, Grouped};
use crate::{Loaded, Options};

/// A drafted election with its count.
pub struct Imported {
    /// The text of `election.toml`. If the day is [open](Open::Date), it has no `date`.
    pub toml: String,
    /// Each input file with its name in the election folder.
    pub files: Vec<(InputPath, String)>,
    /// The settings that the user must fill in before anything can be decided.
    pub open: Vec<Open>,
    /// The count. While a setting is open, it uses a placeholder and elects nobody.
    pub count: Result<Loaded, Error>,
    /// How the files were read.
    pub reading: Reading,
    /// Whether every ballot paper was given, or `None` if the files hold no ballots.
    pub is_closed: Option<bool>,
    /// Whether there is a runoff whose day was not given.
    pub lacks_second_date: bool,
    /// The number of decimal places of the weights, if ballots are weighted.
    pub weight_decimals: Option<u8>,
    /// What was read, so that an amended `election.toml` is counted without reading the files again.
    pub cache: Cache,
}

/// A setting that neither the files nor the options supply.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Open {
    /// The day of voting.
    Date,
    /// The rule of a custom contest.
    Rule,
    /// How many seats the rule fills.
    Seats,
}

impl Open {
    /// Returns the setting's name in messages.
    pub fn name(self) -> &'static str {
        match self {
            Self::Date => "date",
            Self::Rule => "rule",
            Self::Seats => "seats",
        }
    }
}

/// The rows that the importer has read.
#[derive(Default)]
pub struct Cache {
    grouped: Option<Grouped>,
    coded: Vec<Arc<CodedFile>>,
}

impl Cache {
    /// Counts `files` by `toml`, reusing the rows where possible.
    ///
    /// # Errors
    ///
    /// Returns an error under the same conditions as [`load`](crate::load()).
    pub fn load(
        &self,
        toml: &str,
        files: &[(InputPath, String)],
        options: &Options,
        digests: Digests,
    ) -> Result<Loaded, Error> {
        DraftHints::new(self.grouped.as_ref(), &self.coded, digests).load(toml, files, options)
    }
}

/// The files of a request.
enum Input {
    Tables(Vec<Table>),
    Described(Box<Described>),
}

/// The draft for files whose format says how they are read: exports of voting systems, and those of a profile.
struct Described {
    draft: Draft,
    files: Vec<(InputPath, String)>,
    reading: Reading,
    is_closed: Option<bool>,
    /// The count, if it is already available.
    count: Option<Loaded>,
}

impl Described {
    fn count(
        self,
        request: &Request,
        amend: &dyn Fn(&mut ElectionFormat) -> Result<(), Message>,
    ) -> Result<Imported, ImportError> {
        let (Self { mut draft, files, reading, is_closed, count }, cache) = (self, Cache::default());
        amend(&mut draft.format)?;
        let counted = || cache.load(&draft.counted_toml(), &files, &request.options, request.digests);
        let count = count.map_or_else(counted, Ok);
        // A profile states what its names are.
        if let (Ok(loaded), Some(_)) = (&count, is_closed) {
            let mut asker = Asker::for_options(request);
            asker.default_place = files.first().map_or_default(|(path, _)| path.display().to_string());
            checks::check_count(loaded, &draft.format, &[], &mut asker);
            asker.finish()?;
        }
        let (toml, open) = (draft.to_toml(), draft.open);
        Ok(Imported {
            toml,
            files,
            open,
            count,
            reading,
            is_closed,
            lacks_second_date: false,
            weight_decimals: None,
            cache,
        })
    }
}

/// Groups the items with equal keys, in the order in which the keys first occur.
fn group_by<T, K: Ord>(items: impl IntoIterator<Item = T>, key: impl Fn(&T) -> K) -> Vec<Vec<T>> {
    let (mut groups, mut indices) = (Vec::new(), BTreeMap::new());
    for item in items {
        let index = *indices.entry(key(&item)).or_insert(groups.len());
        if index == groups.len() {
            groups.push(Vec::new());
        }
        groups[index].push(item);
    }
    groups
}

fn open(request: &Request) -> Result<Input, ImportError> {
    let mut described = profiles::describe(request)?;
    if described.is_none() && exports::is_non_tabular(request) {
        described = exports::describe(request)?;
    }
    let tables = if described.is_none() { tables::open(request)? } else { Vec::new() };
    if exports::are_among(&tables) {
        described = exports::describe(request)?;
    }
    Ok(described.map_or(Input::Tables(tables), |described| Input::Described(Box::new(described))))
}

/// Gives each column of the files a role, drafts their `election.toml`, counts by it and runs the checks.
///
/// # Errors
///
/// Returns an error if a file cannot be read, an option does not fit the files, or there are questions.
pub fn import(request: &Request) -> Result<Imported, ImportError> {
    import_with(request, &|_| Ok(()))
}

/// Like [`import`], but lets `amend` change the `election.toml` before it is counted.
pub(crate) fn import_with(
    request: &Request,
    amend: &dyn Fn(&mut ElectionFormat) -> Result<(), Message>,
) -> Result<Imported, ImportError> {
    let reading = remembered::inherit(request)?;
    let request = &Request { reading: &reading, ..request.clone() };
    let (paper, mut asker) = (Paper::new(request), Asker::for_options(request));
    let tables = match open(request)? {
        Input::Tables(tables) => tables,
        Input::Described(mut described) => {
            remembered::record(&mut described.draft.format, &[], request);
            return described.count(request, amend);
        }
    };
    let (mut tables, cache) = tables::read(tables, request, &paper, &mut asker)?;
    remembered::check_constituency(&tables, request, &mut asker);
    asker.finish()?;
    for table in &mut tables {
        table.votes = votes::find(table, request, &paper);
        forms::check(table, request, &mut asker);
        ranks::check(table, &mut asker);
    }
    let rows = checks::rows::Context::from_request(request);
    for table in &tables {
        checks::rows::check(table, &rows, &mut asker);
    }
    let contests = contests::find(&tables, request, &paper, &mut asker)?;
    for contest in &contests {
        checks::parts::check(contest, request, &mut asker);
    }
    if asker.has_asked(&[Check::ChoiceUnknown, Check::Reading, Check::Rounds]) {
        asker.finish()?;
    }

    let is_inferred = tables.iter().any(|table| table.is_inferred.contains(&true));
    let mut draft = Draft::new(request, &contests, &files::file_name(&tables[0].head.path), is_inferred)?;
    let reading = Reading::new(&tables, &contests, request);
    reading.assumptions.iter().for_each(|note| draft.assume(note));
    draft.format.source = sources::all(&contests, request);
    draft.format.names_voters = tables.iter().any(people::names_voters);
    remembered::record(&mut draft.format, &tables, request);
    draft.format.confirmed = asker.confirmed().to_vec();
    amend(&mut draft.format)?;

    let mut files: Vec<_> = tables.iter().map(|table| (table.head.path.clone(), table.stored_name.clone())).collect();
    files.compact_sort_by(|(_, left), (_, right)| left.cmp(right));
    files.dedup();
    let count = cache.load(&draft.counted_toml(), &files, &request.options, request.digests);
    if let Ok(loaded) = &count {
        checks::check_count(loaded, &draft.format, &tables, &mut asker);
    }
    asker.finish()?;
    let has_ballots = tables.iter().any(Table::contains_ballots);
    Ok(Imported {
        toml: draft.to_toml(),
        files,
        open: draft.open,
        count,
        reading,
        is_closed: has_ballots.then(|| contests.iter().all(Contest::has_known_papers)),
        lacks_second_date: request.second_date.is_none() && contests.iter().any(|contest| contest.follows.is_some()),
        weight_decimals: tables.iter().filter_map(|table| Some(ballots::weight(table)?.decimals)).max(),
        cache,
    })
}

/// Returns how [`import`] reads the files, and its questions about their columns, without counting them.
///
/// # Errors
///
/// Returns an error if a file cannot be opened or an option does not fit the files.
pub fn inspect(request: &Request) -> Result<(Reading, Vec<Question>), ImportError> {
    let mut asker = Asker::for_options(request);
    let tables = match open(request) {
        Ok(Input::Tables(tables)) => tables,
        Ok(Input::Described(described)) => return Ok((described.reading, Vec::new())),
        Err(ImportError::Questions(questions)) => return Ok((Reading::default(), questions)),
        Err(error) => return Err(error),
    };
    let (tables, _) = tables::read(tables, request, &Paper::new(request), &mut asker)?;
    Ok((Reading::new(&tables, &[], request), asker.into_questions()))
}
