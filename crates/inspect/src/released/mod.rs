//! The functions of earlier releases, as wrappers around one plan.

pub(crate) mod forms;
pub(crate) mod inspect;
pub(crate) mod inspected;

use std::path::PathBuf;

use saylau_draft::ask::{DraftError, TallyError};
use saylau_draft::election::Draft;
use saylau_draft::request::{DraftChoices, DraftKind, InspectOptions, Purpose, Request};
use saylau_ingest::{Loaded, Options};
use saylau_sheets::input::Store;
use saylau_tally::message::ToMessage;

use self::inspected::Inspected;
use crate::plan::classify::voting_sheets;
use crate::plan::plan;

/// The result of counting files with [`tally`].
pub struct Tally {
    /// The drafted election, which says how the files were interpreted.
    pub draft: Draft,
    /// The counts and findings.
    pub loaded: Loaded,
    /// `Some` if the files are tables of results whose layout was inferred from their figures.
    pub proven: Option<Proven>,
}

/// Marks a count of tables whose layout was inferred from their figures.
#[derive(Debug, Default)]
pub struct Proven {
    _private: (),
}

/// A draft, with its count if it could be counted.
pub type Settled = (Draft, Option<Loaded>);

/// Counts files, folders of files, and standard input (`-`).
pub fn tally(
    paths: &[PathBuf],
    look: &InspectOptions,
    choices: &DraftChoices,
    options: &Options,
) -> Result<Tally, TallyError> {
    // The kind of election and its rule do not affect the sums.
    let choices = DraftChoices { kind: DraftKind::Custom, rule: None, ..choices.clone() };
    let mut plan =
        plan(&Request::new(&Store::default().all(paths), look, &choices, options)).map_err(TallyError::released)?;
    let loaded = plan.sums()?;
    Ok(Tally { loaded, proven: plan.are_tables.then(Proven::default), draft: plan.draft })
}

/// Drafts and counts the election of some files, by describing them or else by copying their figures. An open question
/// is returned as the error.
pub fn settled(
    paths: &[PathBuf],
    look: &InspectOptions,
    choices: &DraftChoices,
    options: &Options,
) -> Result<Settled, TallyError> {
    let plan = plan(&Request {
        purpose: Purpose::Draft,
        ..Request::new(&Store::default().all(paths), look, choices, options)
    })
    .map_err(TallyError::released)?;
    Ok((plan.draft, plan.count.ok()))
}

/// Drafts an `election.toml` for files that have been inspected.
pub fn draft(inspected: &[Inspected], choices: &DraftChoices) -> Result<Draft, DraftError> {
    let files = inspected.iter().flat_map(|group| group.files.iter().map(|file| &file.path).chain(&group.unread));
    let paths: Vec<PathBuf> = files.map(PathBuf::from).collect();
    let (encoding, member, sheet) = (choices.encoding.as_deref(), choices.member.as_deref(), choices.sheet.as_deref());
    let look = InspectOptions { encoding, member, sheet, ..InspectOptions::default() };
    match settled(&paths, &look, choices, &Options::default()) {
        Ok((draft, _)) => Ok(draft),
        Err(TallyError::Draft(error)) => Err(error),
        Err(TallyError::File(error)) => Err(DraftError::File(error.to_message())),
    }
}

/// The names of a workbook's sheets that hold votes; empty unless several do and no sheet was selected.
pub fn sheets_with_votes(paths: &[std::path::PathBuf], look: &InspectOptions, options: &Options) -> Vec<String> {
    voting_sheets(&Store::default().all(paths), look, options)
}
