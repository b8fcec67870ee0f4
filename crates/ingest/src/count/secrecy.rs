//! Derives an election's ballot secrecy policy from `election.toml`.

use saylau_manifest::{ElectionFile, Settings};
use saylau_sources::folder::Bytes;
use saylau_tally::count::ContestCount;
use saylau_tally::election::Election;
use saylau_tally::finding::{Code, Finding, Severity};
use saylau_tally::secrecy::{HIGHEST_BOUND, Policy};

/// The comment with which folders drafted before 0.7.0 begin if an input names voters.
const PRIVATE_MARKER: &[u8] = b"# NOT FOR PUBLISHING";

/// Returns what a result of the election must hide.
pub(crate) fn policy(
    toml: &Bytes,
    file: &ElectionFile,
    settings: &Settings,
    election: &Election,
    counts: &[ContestCount],
) -> Policy {
    let mut forms = settings.sources.iter().filter_map(|source| source.ballots.form.as_ref());
    Policy {
        together: settings.together.clone(),
        names_voters: file.extra().names_voters
            || toml.content.starts_with(PRIVATE_MARKER)
            || forms.any(|form| !form.voter.is_empty()),
        definition_has_digests: !file.extra().originals.is_empty(),
        ..Policy::new(election, counts, settings.min_ballots.as_ref().map(|minimum| *minimum.get_ref()))
    }
}

/// Reports that the configured minimum number of ballots exceeds the maximum, which is used instead.
pub(crate) fn check_min_ballots(file: &ElectionFile, settings: &Settings) -> Option<Finding> {
    let minimum = settings.min_ballots.as_ref().filter(|minimum| *minimum.get_ref() > HIGHEST_BOUND)?;
    let finding = Finding::new(Code::BoundTooHigh, Severity::Note).at(file.place(minimum.span()));
    Some(finding.with("bound", *minimum.get_ref()).with("highest", HIGHEST_BOUND))
}
