//! A result whose folder nobody named replaces only an earlier one of the same election.

use std::collections::HashSet;
use std::mem::discriminant;
use std::path::Path;

use saylau_inspect::Draft;
use saylau_record::record::{Record, record_at};
use saylau_tally::election::{Election, Round};
use saylau_tally::message::say;
use saylau_tally::text::Language;

use crate::Error;
use crate::drafted_folder::place_beside;

/// Refuses where `out` has the result of an election of another day or with none of these contests.
pub(crate) fn is_free_for_folder(out: &Path, election: &Election) -> Result<(), Error> {
    is_free(out, |former| is_the_same(&former.election, election))
}

/// The same for a draft, which must also be of the same kinds and have the file that `out` is called after.
pub(crate) fn is_free_for_draft(out: &Path, election: &Election, draft: &Draft, first: &Path) -> Result<(), Error> {
    let kinds = |election: &Election| -> HashSet<_> {
        let first_rounds = election.contests.iter().filter(|contest| !matches!(contest.round, Round::Second { .. }));
        first_rounds.map(|contest| discriminant(&contest.kind)).collect()
    };
    let names = || draft.files.iter().filter(|(from, _)| from.starts_with(first)).map(|(_, name)| name);
    let folder = place_beside(out)?;
    // Where a copy of the figures is counted, the result names only that, and the folder has the file.
    let copy = draft.copy.iter().map(|(name, _)| name).filter(|_| !folder.exists());
    let counted: HashSet<_> = names().chain(copy).map(|name| Path::new(name).file_name()).collect();
    is_free(out, |former| {
        is_the_same(&former.election, election)
            && kinds(&former.election) == kinds(election)
            && (former.sources.iter().any(|source| counted.contains(&Path::new(&source.path).file_name()))
                || names().any(|name| folder.join(name).exists()))
    })
}

/// The folder for the sum of several results, which cannot be called after any of them.
pub(crate) fn name_of_sum(election: &Election) -> String {
    let part = election.part.as_ref().map_or("total", |part| part.get(Language::English));
    format!("{}-result", part.replace(|sign: char| !sign.is_alphanumeric(), "-"))
}

fn is_the_same(one: &Election, other: &Election) -> bool {
    one.date == other.date && one.contests.iter().any(|contest| other.contest(&contest.id).is_some())
}

fn is_free(out: &Path, is_ours: impl Fn(&Record) -> bool) -> Result<(), Error> {
    // What is no result is refused by whoever writes one.
    let Some(former) = record_at(out).ok().filter(|former| !is_ours(former)) else { return Ok(()) };
    let (out, date) = (out.display(), former.election.date);
    Err(say!("{out} has the result of another election, held on {date}; name a folder for this one with --out").into())
}
