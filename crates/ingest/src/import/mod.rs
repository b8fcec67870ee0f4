//! Turns files and options into an `election.toml`, or into questions.
//!
//! [`import`] plans once. If it must ask how to read a table, `trials` runs the same steps for each answer.
//!
//! 1. `tables` opens each file or sheet, and reads its rows.
//! 2. `roles` gives each column its role, and `shape` decides what a row holds.
//! 3. `votes` finds the names in the rows.
//! 4. `contests`, `places` and `papers` sort those into contests, constituencies and ballot papers, and `agenda`
//!    gives each contest its rule.
//! 5. `manifest` and `sources` write `election.toml`, by which the original files are counted.
//!
//! The importer asks only how to read the files. The questions about their content are those of a stored election.

mod accounts;
mod agenda;
mod choices;
mod column_questions;
pub(crate) mod contests;
mod exports;
mod filters;
mod forms;
mod grids;
mod headings;
pub(crate) mod manifest;
mod missing_rules;
mod options;
pub(crate) mod paper;
pub(crate) mod papers;
pub(crate) mod parts;
pub(crate) mod places;
mod profiles;
mod ranks;
mod reading;
mod remembered;
mod request;
pub(crate) mod roles;
mod roll_calls;
pub(crate) mod shape;
mod side_table;
pub(crate) mod single_ballots;
mod sources;
mod tables;
pub(crate) mod totals;
mod trials;
mod versions;
pub(crate) mod votes;

use std::collections::BTreeMap;

use saylau_i18n::message::Message;
use saylau_manifest::manifest::ElectionFormat;
use saylau_sources::error::Error;
use saylau_sources::input::InputPath;

use self::contests::Contest;
use self::paper::Paper;
use crate::count::loaded::Loaded;
use crate::questions::{self, Check, StoredTables};
use crate::table::{Table, people};

pub use self::choices::{DraftChoices, RankedChoices, title_of};
pub use self::manifest::{Draft, name, sentence};
pub use self::options::{invalid_value, parse_flag, parse_threshold, require_percent, split_name};
pub use self::profiles::Profile;
pub use self::reading::{ColumnReading, QuestionReading, Reading, RowReading, TableReading};
pub use self::request::{ByProfile, Candidate, ReadOptions, Request};
pub use self::side_table::{SideTable, side_table};
pub use crate::dictionary::role::Role;
pub use crate::dictionary::words;
pub use crate::questions::question::{Answer, Argument, ImportError, Question, joined};
pub use crate::table::{Shape, paths};

/// A drafted election with its count.
pub struct Imported {
    /// The `election.toml`.
    pub draft: Draft,
    /// Each input file with its name in the election folder.
    pub files: Vec<(InputPath, String)>,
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

/// The files of a request.
enum Input {
    Tables(Vec<Table>),
    Recognised(Box<Recognised>),
}

/// The draft for files whose format says how they are read: exports of voting systems, and those of a profile.
struct Recognised {
    draft: Draft,
    files: Vec<(InputPath, String)>,
    reading: Reading,
    is_closed: Option<bool>,
    /// The count, if it is already available.
    count: Option<Loaded>,
}

impl Recognised {
    fn count(
        self,
        request: &Request,
        amend: &dyn Fn(&mut ElectionFormat) -> Result<(), Message>,
    ) -> Result<Imported, ImportError> {
        let Self { mut draft, files, reading, is_closed, count } = self;
        amend(&mut draft.format)?;
        let toml = draft.counted_toml();
        // Only a profile says nothing of the ballot paper. Its files get the questions of an election folder.
        let tables =
            is_closed.is_none().then(|| StoredTables::of_files(&toml, &files, request.passes, &request.options));
        let count = count.map_or_else(|| request.passes.load(&toml, &files, &request.options), Ok);
        match (&count, tables) {
            (Ok(loaded), Some(tables)) => {
                tables.ask_about_profile(&draft.format, loaded, request.choices.date.is_some(), request.asker())?;
            }
            (Ok(loaded), None) => {
                let mut asker = request.asker();
                asker.default_place = files.first().map_or_default(|(path, _)| path.display().to_string());
                questions::check_count(loaded, &draft.format, &[], &mut asker);
                asker.finish()?;
            }
            (Err(_), _) => {}
        }
        Ok(Imported { draft, files, count, reading, is_closed, lacks_second_date: false, weight_decimals: None })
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
    let mut recognised = profiles::describe(request)?;
    if recognised.is_none() && exports::is_non_tabular(request) {
        recognised = exports::describe(request)?;
    }
    let tables = if recognised.is_none() { tables::open(request)? } else { Vec::new() };
    if exports::are_among(&tables) {
        recognised = exports::describe(request)?;
    }
    Ok(recognised.map_or(Input::Tables(tables), |recognised| Input::Recognised(Box::new(recognised))))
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
    let mut imported = import_once(request, amend);
    if let Err(ImportError::Questions(questions)) = &mut imported {
        trials::try_answers(questions, request);
    }
    imported
}

fn import_once(
    request: &Request,
    amend: &dyn Fn(&mut ElectionFormat) -> Result<(), Message>,
) -> Result<Imported, ImportError> {
    let reading = remembered::inherit(request)?;
    let reading = filters::keep_cells_whole(&Request { reading: &reading, ..request.clone() });
    let request = &Request { reading: &reading, ..request.clone() };
    let (paper, mut asker) = (Paper::new(request), request.asker());
    let tables = match open(request)? {
        Input::Tables(tables) => tables,
        Input::Recognised(recognised) => return recognised.count(request, amend),
    };
    let tables = tables::read(tables, request, &paper, &mut asker)?;
    remembered::check_constituency(&tables, request, &mut asker);
    asker.finish()?;
    let votes: Vec<_> = tables.iter().map(|table| votes::find(table, request, &paper)).collect();
    for (table, votes) in tables.iter().zip(&votes) {
        forms::check(table, votes, request, &mut asker);
        ranks::check(table, votes, &mut asker);
    }
    for table in &tables {
        questions::rows::check(table, &request.row_context(), &mut asker);
    }
    let contests = contests::find(&tables, &votes, request, &paper, &mut asker)?;
    missing_rules::check(&contests, request, &mut asker);
    if asker.has_asked(&[Check::Rule]) {
        asker.finish()?;
    }
    for contest in &contests {
        parts::check(contest, request, &mut asker);
    }
    if asker.has_asked(&[Check::ChoiceUnknown, Check::Reading, Check::Rounds]) {
        asker.finish()?;
    }

    let is_inferred = tables.iter().any(|table| table.is_inferred.contains(&true));
    let mut draft = Draft::new(request, &contests, &paths::file_name(&tables[0].head.path), is_inferred)?;
    let reading = Reading::new(&tables, &contests, request);
    reading.assumptions.iter().for_each(|note| draft.assume(note));
    draft.format.source = sources::all(&contests, request);
    draft.format.names_voters = tables.iter().any(people::names_voters);
    remembered::record(&mut draft.format, &tables, request);
    draft.format.confirmed = asker.confirmed().to_vec();
    amend(&mut draft.format)?;

    let mut files: Vec<_> = tables.iter().map(|table| (table.head.path.clone(), table.stored_name.clone())).collect();
    files.sort_by(|(_, left), (_, right)| left.cmp(right));
    files.dedup();
    let count = request.passes.load(&draft.counted_toml(), &files, &request.options);
    if let Ok(loaded) = &count {
        questions::check_count(loaded, &draft.format, &tables, &mut asker);
    }
    asker.finish()?;
    let has_ballots = tables.iter().any(Table::contains_ballots);
    Ok(Imported {
        draft,
        files,
        count,
        reading,
        is_closed: has_ballots.then(|| contests.iter().all(Contest::has_known_papers)),
        lacks_second_date: request.second_date.is_none() && contests.iter().any(|contest| contest.follows.is_some()),
        weight_decimals: sources::weight_decimals(&tables, request),
    })
}

/// Returns how [`import`] reads the files, and its questions about their columns, without counting them.
///
/// # Errors
///
/// Returns an error if a file cannot be opened or an option does not fit the files.
pub fn inspect(request: &Request) -> Result<(Reading, Vec<Question>), ImportError> {
    let reading = filters::keep_cells_whole(request);
    let request = &Request { reading: &reading, ..request.clone() };
    let mut asker = request.asker();
    let tables = match open(request) {
        Ok(Input::Tables(tables)) => tables,
        Ok(Input::Recognised(recognised)) => return Ok((recognised.reading, Vec::new())),
        Err(ImportError::Questions(questions)) => return Ok((Reading::default(), questions)),
        Err(error) => return Err(error),
    };
    let tables = tables::read(tables, request, &Paper::new(request), &mut asker)?;
    Ok((Reading::new(&tables, &[], request), asker.into_questions()))
}
