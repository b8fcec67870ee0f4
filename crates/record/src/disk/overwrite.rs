//! Decides whether a new result may replace the one in its output folder, and whether that one must be kept.

use std::collections::BTreeSet;
use std::mem::discriminant;
use std::path::Path;

use saylau_i18n::message::msg;
use saylau_tally::count::ContestSums;
use saylau_tally::election::{Contest, Election};
use saylau_tally::text::Id;

use crate::error::Error;
use crate::record::{Record, read_record_at};
use crate::replaced;
use crate::secrecy::DEFINITION;

/// What happens to a result when another is written to its folder.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Overwrite {
    /// It is deleted.
    Delete,
    /// It is kept in a folder next to the new result.
    Keep,
}

impl Error {
    /// Returns the error for a folder that belongs to another `election`.
    pub fn occupied_by(path: &Path, election: &Election) -> Self {
        Self::Occupied { path: path.to_owned(), name: election.id.to_string(), date: election.date.to_string() }
    }
}

/// Decides what happens to the result in `out` if `new` is written there.
///
/// # Errors
///
/// Returns [`Error::Occupied`] if it is the result of another election, and [`Error::NotAResult`] if a what-if would
/// replace a result.
pub fn decide(out: &Path, new: &Record) -> Result<Overwrite, Error> {
    // Nothing is known about a damaged result or one from a later release.
    let Ok(old) = read_record_at(out) else { return Ok(Overwrite::Keep) };
    let (before, after) = (&old.election, &new.election);
    // The same votes with another title or other spellings are still the same election.
    let has_same_votes = old.sums.iter().all(|sums| new.sums.iter().any(|other| votes(sums).eq(votes(other))));
    let is_same = has_same_origin((before, file_names(&old)), (after, file_names(new)))
        && (has_same_votes || has_same_names(before, after));
    if !is_same {
        return Err(Error::occupied_by(out, before));
    }
    if new.is_what_if() && !old.is_what_if() {
        let (name, reason) = (msg!("noun-what-if"), msg!("reason-what-if-keeps-result"));
        return Err(Error::NotAResult { path: out.to_owned(), name, reason });
    }
    let outcomes = replaced::outcomes(&old);
    let has_other_outcome = outcomes.iter().any(|earlier| replaced::outcome_in(&new.results, earlier) != earlier.outcome.as_ref())
        // The figures of a part are its outcome.
        || (before.part.is_some() && old.sums.iter().any(|sums| !new.sums.contains(sums)));
    Ok(if has_other_outcome && !old.is_trial() { Overwrite::Keep } else { Overwrite::Delete })
}

/// Returns `true` if two definitions, each with the names of its input files, describe the same election.
pub fn is_same_election<'a>(
    a: (&Election, impl Iterator<Item = &'a str>),
    b: (&Election, impl Iterator<Item = &'a str>),
) -> bool {
    has_same_names(a.0, b.0) && has_same_origin(a, b)
}

/// Returns `true` if the elections have the same date, a contest of the same kind, and either the same identifier or an
/// input file of the same name.
fn has_same_origin<'a>(
    (a, a_files): (&Election, impl Iterator<Item = &'a str>),
    (b, mut b_files): (&Election, impl Iterator<Item = &'a str>),
) -> bool {
    let a_files: BTreeSet<_> = a_files.filter(|name| *name != DEFINITION).collect();
    let has_kind =
        |contest: &Contest| b.contests.iter().any(|other| discriminant(&other.kind) == discriminant(&contest.kind));
    a.date == b.date && a.contests.iter().any(has_kind) && (a.id == b.id || b_files.any(|name| a_files.contains(name)))
}

/// Returns `true` if the elections have the same title and part, and share an option. A definition may leave the options
/// to its files, in which case it has none.
fn has_same_names(a: &Election, b: &Election) -> bool {
    let (a_options, b_options) = (option_ids(a), option_ids(b));
    (&a.title, &a.part) == (&b.title, &b.part)
        && (a_options.is_empty() || b_options.is_empty() || !a_options.is_disjoint(&b_options))
}

fn option_ids(election: &Election) -> BTreeSet<&Id> {
    election
        .contests
        .iter()
        .flat_map(|contest| &contest.constituencies)
        .flat_map(|constituency| &constituency.options)
        .map(|option| &option.id)
        .collect()
}

fn file_names(record: &Record) -> impl Iterator<Item = &str> {
    record.sources.iter().map(|source| source.path.as_str())
}

/// Returns the votes in each constituency, regardless of the order of the ballot paper and of options without votes.
fn votes(sums: &ContestSums) -> impl Iterator<Item = Vec<u64>> {
    sums.constituencies.values().map(|count| {
        let mut votes: Vec<u64> = count.votes.iter().copied().filter(|votes| *votes > 0).collect();
        votes.sort_unstable();
        votes
    })
}
