//! What programs ask of files nobody has described: their count, or the draft of their election. Both are parts of one plan.

use std::path::PathBuf;

use saylau_ingest::{Loaded, Options};
use saylau_sheets::error::Error;
use saylau_sheets::input::Store;
use saylau_tally::message::ToMessage;

use crate::draft::{Draft, DraftChoices, DraftError};
use crate::plan::{Purpose, Request, plan};
use crate::{DraftKind, InspectOptions, Inspected};

/// Files as they were counted.
pub struct Tally {
    /// What they were taken for.
    pub draft: Draft,
    /// What they hold.
    pub loaded: Loaded,
    /// Present where they were read by their figures.
    pub proven: Option<Proven>,
}

/// Says that files were read by their figures.
#[derive(Debug, Default)]
pub struct Proven {
    _private: (),
}

/// A draft, and what was counted by it where that is known.
pub type Settled = (Draft, Option<Loaded>);

/// Why files were not counted.
#[derive(Debug, ToMessage, thiserror::Error)]
pub enum TallyError {
    /// They cannot be read, or not as what they seem to be.
    #[error("{0}")]
    File(Box<Error>),
    /// What they are does not follow from them.
    #[error("{0}")]
    Draft(#[from] DraftError),
}

impl From<Error> for TallyError {
    fn from(error: Error) -> Self {
        Self::File(Box::new(error))
    }
}

/// Counts files, folders of files, and standard input (`-`).
pub fn tally(
    paths: &[PathBuf],
    look: &InspectOptions,
    choices: &DraftChoices,
    options: &Options,
) -> Result<Tally, TallyError> {
    // What is decided changes no sum.
    let choices = DraftChoices { kind: DraftKind::Custom, rule: None, ..choices.clone() };
    let mut plan = plan(&Request::new(&Store::default().all(paths), look, &choices, options))?;
    let loaded = plan.sums()?;
    Ok(Tally { loaded, proven: plan.are_tables.then(Proven::default), draft: plan.draft })
}

/// The election of some files: by a description of them, else by a copy of their figures. An open question is the error.
pub fn settled(
    paths: &[PathBuf],
    look: &InspectOptions,
    choices: &DraftChoices,
    options: &Options,
) -> Result<Settled, TallyError> {
    let plan = plan(&Request {
        purpose: Purpose::Draft,
        ..Request::new(&Store::default().all(paths), look, choices, options)
    })?;
    Ok((plan.draft, plan.count.ok()))
}

/// The beginning of an `election.toml` for files that have been looked at.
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
