//! Builds the note that lists a result's premises. The note also carries the edition of the law named in
//! `election.toml` to the code that determines outcomes.

use std::borrow::Cow;

use saylau_manifest::{Assumption, Earlier, Premises};
use saylau_record::replaced;
use saylau_tally::ListSettings;
use saylau_tally::count::ContestCount;
use saylau_tally::election::{Contest, Election};
use saylau_tally::finding::{Code, Finding, LaterCode, Severity};
use saylau_tally::law::Edition;
use saylau_tally::outcome::Value;
use saylau_tally::share::Threshold;

use crate::Loaded;
use crate::doubts::controls::{self, Reconciled};
use crate::scope::Scope;

/// Checks the control figures, then adds the premises note and the notes on earlier results. `lists` is the serialised
/// party list settings.
pub(crate) fn check(
    scope: &Scope,
    election: &Election,
    counts: &[ContestCount],
    lists: Option<&str>,
    findings: &mut Vec<Finding>,
) {
    let (differences, reconciled) = controls::check(&scope.file.premises().controls, election, counts);
    findings.retain(|finding| reconciled != Reconciled::All || finding.code != Code::VotesUnchecked);
    findings.extend(differences.into_iter().chain(premises_note(scope, reconciled, lists)));
    if let Some(Earlier { results, outcomes, comparison }) = &scope.file.premises().earlier {
        // If `replaces` was edited manually, the stored outcomes and figures belong to a different result.
        let is_replaced = results.last() == scope.settings.replaces.as_ref();
        let outcomes = outcomes.as_deref().filter(|_| is_replaced);
        findings.extend(replaced::notes(results, outcomes, comparison.as_ref().filter(|_| is_replaced)));
    }
}

/// Builds the premises note. Returns `None` if `election.toml` sets no premise, so that the findings of older stored
/// elections do not change.
fn premises_note(scope: &Scope, reconciled: Reconciled, lists: Option<&str>) -> Option<Finding> {
    let Premises { edition, quorum, has_guessed_columns, has_found_paper, controls, .. } = scope.file.premises();
    if edition.is_none() && quorum.is_none() && lists.is_none() && has_guessed_columns.is_none() && controls.is_empty()
    {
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
    let quorum = quorum.map(Threshold::written);
    let values = [
        ("columns", Some(columns)),
        ("ballot_paper", Some(if is_assumed || is_found { "as-found" } else { "given" })),
        ("ballots", Some(ballots)),
        ("edition", edition.map(Edition::name)),
        ("quorum", quorum.as_deref()),
        ("lists", lists),
    ];
    let values = values.into_iter().filter_map(|(key, text)| Some((key.to_owned(), Value::Text(text?.to_owned()))));
    Some(Finding { values: values.collect(), ..LaterCode::RestsOn.finding(Severity::Note) })
}

impl Scope<'_> {
    /// Returns the edition of the law named in `election.toml`, or the one in force on election day if none is named.
    pub(crate) fn edition(&self) -> Option<&'static Edition> {
        self.file.premises().edition.or_else(|| Edition::on(self.settings.election.date))
    }
}

impl Loaded {
    /// Returns the edition of the law named in `election.toml`, if any.
    #[doc(hidden)]
    pub fn named_edition(&self) -> Option<&'static Edition> {
        Edition::named(self.premise("edition")?)
    }

    /// Returns `edition` with the quorum and party list settings from `election.toml` applied.
    #[doc(hidden)]
    pub fn law<'e>(&self, edition: &'e Edition) -> Cow<'e, Edition> {
        edition.with_own(self.quorum(), self.premise("lists"))
    }

    /// Returns the list settings of a contest.
    #[doc(hidden)]
    pub fn list_settings(&self, contest: &Contest) -> ListSettings {
        Edition::all().first().map_or_default(|edition| self.law(edition).list_settings(contest).clone())
    }

    /// Returns the quorum set in `election.toml`, such as `> 1/2`.
    #[doc(hidden)]
    pub fn quorum(&self) -> Option<&str> {
        self.premise("quorum")
    }

    fn premise(&self, key: &str) -> Option<&str> {
        let note = self.findings.iter().find(|finding| finding.code == LaterCode::RestsOn.name())?;
        if let Value::Text(text) = note.values.get(key)? { Some(text) } else { None }
    }
}
