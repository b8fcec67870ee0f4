//! Ensures that the default output folder is only overwritten by a result of the same election.

use std::collections::HashSet;
use std::mem::discriminant;
use std::path::Path;

use saylau_inspect::Draft;
use saylau_record::record::{Record, record_at};
use saylau_tally::election::{Election, Round};
use saylau_tally::message::say;
use saylau_tally::text::Language;

use crate::Error;
use crate::drafted_folder::election_folder_path;

/// Returns an error if `out` contains the result of an election with a different date or no contest in common.
pub(crate) fn check_out_for_folder(out: &Path, election: &Election) -> Result<(), Error> {
    check_replaceable(out, |existing| is_same_election(&existing.election, election))
}

/// Like [`check_out_for_folder`], for a drafted election. An existing result must also have the same kinds of contest
/// and include `first`, the input that `out` is named after.
pub(crate) fn check_out_for_draft(out: &Path, election: &Election, draft: &Draft, first: &Path) -> Result<(), Error> {
    let kinds = |election: &Election| -> HashSet<_> {
        let first_rounds = election.contests.iter().filter(|contest| !matches!(contest.round, Round::Second { .. }));
        first_rounds.map(|contest| discriminant(&contest.kind)).collect()
    };
    let names = || draft.files.iter().filter(|(from, _)| from.starts_with(first)).map(|(_, name)| name);
    let folder = election_folder_path(out)?;
    // If a generated copy of the figures is counted, the result lists only that copy. The original file is in the
    // election folder.
    let copy = draft.copy.iter().map(|(name, _)| name).filter(|_| !folder.exists());
    let counted: HashSet<_> = names().chain(copy).map(|name| Path::new(name).file_name()).collect();
    check_replaceable(out, |existing| {
        is_same_election(&existing.election, election)
            && kinds(&existing.election) == kinds(election)
            && (existing.sources.iter().any(|source| counted.contains(&Path::new(&source.path).file_name()))
                || names().any(|name| folder.join(name).exists()))
    })
}

/// Returns the folder name for a result that aggregates other results, and so cannot be named after any one input.
pub(crate) fn aggregate_folder_name(election: &Election) -> String {
    let part = election.part.as_ref().map_or("total", |part| part.get(Language::English));
    format!("{}-result", part.replace(|c: char| !c.is_alphanumeric(), "-"))
}

fn is_same_election(a: &Election, b: &Election) -> bool {
    a.date == b.date && a.contests.iter().any(|contest| b.contest(&contest.id).is_some())
}

fn check_replaceable(out: &Path, can_replace: impl Fn(&Record) -> bool) -> Result<(), Error> {
    // If `out` contains something other than a result, the writer rejects it later.
    let Some(existing) = record_at(out).ok().filter(|existing| !can_replace(existing)) else { return Ok(()) };
    let (out, date) = (out.display(), existing.election.date);
    Err(say!("{out} contains the result of another election, held on {date}; choose a folder for this one with --out")
        .into())
}
