//! Builds the note about a result's basis: how the columns were read, and what names and totals were checked against.

use saylau_manifest::{Assumption, ExtraSettings};
use saylau_tally::count::ContestCount;
use saylau_tally::election::Election;
use saylau_tally::finding::{Code, Finding, Severity};
use saylau_tally::law::Edition;

use super::findings::FindingExt;
use super::findings::controls::{self, Reconciled};
use super::scope::Scope;

/// Checks the control figures, and adds the note.
pub(crate) fn check(scope: &Scope, election: &Election, counts: &[ContestCount], findings: &mut Vec<Finding>) {
    let (differences, reconciled) = controls::check(&scope.file.extra().controls, election, counts);
    findings.retain(|finding| reconciled != Reconciled::All || finding.code != Code::VotesUnchecked);
    findings.extend(differences.into_iter().chain(premises_note(scope, reconciled)));
}

/// Builds the note. Returns `None` if `election.toml` says neither how it was made nor what to check.
fn premises_note(scope: &Scope, reconciled: Reconciled) -> Option<Finding> {
    let ExtraSettings { has_guessed_columns, has_found_paper, controls, .. } = scope.file.extra();
    if has_guessed_columns.is_none() && controls.is_empty() {
        return None;
    }
    let contests = || scope.settings.contests.iter();
    let is_assumed = contests().any(|contest| contest.assumed.contains(&Assumption::BallotPaper));
    let is_found = has_found_paper.unwrap_or_else(|| contests().any(|contest| contest.options_as_found));
    let columns = has_guessed_columns.map_or("described", |is_guessed| if is_guessed { "guessed" } else { "stated" });
    let ballots = match reconciled {
        Reconciled::None => "not-reconciled",
        Reconciled::Some => "partly-reconciled",
        Reconciled::All => "reconciled",
    };
    let paper = if is_assumed || is_found { "as-found" } else { "given" };
    let values = [("columns", columns), ("ballot_paper", paper), ("ballots", ballots)];
    let note = Finding::new(Code::RestsOn, Severity::Note);
    Some(values.into_iter().fold(note, |note, (key, text)| note.with_text(key, text)))
}

impl Scope<'_> {
    /// Returns the edition of the law named in `election.toml`, or the one in force on election day if none is named.
    pub(crate) fn edition(&self) -> Option<&'static Edition> {
        self.settings.election.edition_in(self.file.release)
    }
}
