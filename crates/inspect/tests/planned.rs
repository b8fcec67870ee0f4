//! Helpers that plan, count and inspect files on disk.

use std::path::PathBuf;

use saylau_ingest::{Loaded, Options};
use saylau_inspect::{Draft, DraftChoices, InspectOptions, Inspected, Purpose, Request, TallyError, plan, view};
use saylau_sheets::error::Error;
use saylau_sheets::input::Store;

/// A drafted election and its count.
pub(crate) struct Tally {
    pub(crate) draft: Draft,
    pub(crate) loaded: Loaded,
}

pub(crate) fn tally(
    paths: &[PathBuf],
    look: &InspectOptions,
    choices: &DraftChoices,
    options: &Options,
) -> Result<Tally, TallyError> {
    let mut plan = plan(&Request::new(&Store::default().all(paths), look, choices, options))?;
    Ok(Tally { loaded: plan.sums()?, draft: plan.draft })
}

/// Drafts an election as `saylau init` does, and returns its count too if there is one.
pub(crate) fn draft_and_count(
    paths: &[PathBuf],
    choices: &DraftChoices,
    options: &Options,
) -> Result<(Draft, Option<Loaded>), TallyError> {
    let paths = Store::default().all(paths);
    let request = Request::new(&paths, &InspectOptions::default(), choices, options);
    plan(&Request { purpose: Purpose::Draft, ..request }).map(|plan| (plan.draft, plan.count.ok()))
}

pub(crate) fn draft(paths: &[PathBuf], choices: &DraftChoices) -> Result<Draft, TallyError> {
    draft_and_count(paths, choices, &Options::default()).map(|(draft, _)| draft)
}

pub(crate) fn inspect(paths: &[PathBuf], look: &InspectOptions) -> Result<Vec<Inspected>, Error> {
    let paths = Store::default().all(paths);
    view(&Request::new(&paths, look, &DraftChoices::default(), &Options::default())).map(|view| view.groups)
}
