//! Checks that produce findings about contradictions, missing data and confusable names.

pub(crate) mod alike;
pub(crate) mod assumptions;
pub(crate) mod calendar;
pub(crate) mod cells;
pub(crate) mod completeness;
pub(crate) mod controls;
pub(crate) mod cross_check;
pub(crate) mod dates;
pub(crate) mod duplicates;
pub(crate) mod expected;
pub(crate) mod impossible;
pub(crate) mod invalid;
pub(crate) mod lines;
mod numbering;
pub(crate) mod runoff;
pub(crate) mod skipped;
pub(crate) mod truncation;
pub(crate) mod uncounted;

use std::fmt::Display;

use saylau_i18n::message::msg;
use saylau_sources::error::{Error, ErrorKind};
use saylau_tally::count::ContestCount;
use saylau_tally::election::Election;
use saylau_tally::finding::{Acceptance, Finding};
use saylau_tally::outcome::Value;
use saylau_tally::text::Id;

use super::readers::source_rows::RejectedRow;
use super::scope::Scope;

/// Builder methods for the text arguments of a finding's message.
pub(crate) trait FindingExt {
    /// Adds a named text.
    fn with_text(self, name: &str, text: impl Display) -> Self;

    /// Sets the affected station, and adds its name as the argument `station`.
    fn for_station(self, station: &Id) -> Self;
}

impl FindingExt for Finding {
    fn with_text(self, name: &str, text: impl Display) -> Self {
        self.with(name, Value::Text(text.to_string()))
    }

    fn for_station(self, station: &Id) -> Self {
        self.station(station).with_text("station", station)
    }
}

/// Returns an error if summing a contest's figures would overflow, so that later code can add them safely.
pub(crate) fn check_no_overflow(count: &ContestCount) -> Result<(), Error> {
    let counts = || count.stations.iter().map(|station| &station.count);
    let votes = counts().flat_map(|count| &count.votes).map(|votes| u128::from(*votes));
    let accounts = counts().flat_map(|count| count.accounts.values()).map(|figure| u128::from(figure.sum));
    // Fast path: if the grand total fits, as it nearly always does, so does every partial sum.
    if votes.chain(accounts).sum::<u128>() <= u128::from(u64::MAX) {
        return Ok(());
    }
    let overflow =
        |error| Error::new(ErrorKind::Overflow, "", msg!("contest-sum-failed", contest = count.contest, error));
    let sums = count.sums().map_err(overflow)?;
    sums.constituencies.values().try_for_each(|count| count.votes_cast().map(drop)).map_err(overflow)
}

/// Returns the acceptances, or an error if one matches no finding. This prevents stale acceptances from going
/// unnoticed.
pub(crate) fn validated_acceptances(scope: &Scope, findings: &[Finding]) -> Result<Vec<Acceptance>, Error> {
    let mut acceptances = Vec::new();
    for (span, acceptance) in &scope.settings.acceptances {
        if !findings.iter().any(|finding| acceptance.covers(finding)) {
            let error = scope.file.error_at(span.clone(), msg!("acceptance-unmatched", code = acceptance.code));
            return Err(error.help(msg!("hint-remove-acceptance")));
        }
        acceptances.push(acceptance.clone());
    }
    Ok(acceptances)
}

pub(crate) fn sort_findings(findings: &mut [Finding]) {
    let key = |finding: &Finding| {
        let Finding { place, code, contest, station, .. } = finding;
        let line = place.as_ref().map(|place| (place.file.clone(), place.line));
        (line, code.clone(), place.as_ref().and_then(|place| place.column), contest.clone(), station.clone())
    };
    // The sort is stable, and the order in which findings are produced depends only on the input files.
    findings.sort_by_cached_key(key);
}

/// The complete figures of an election.
pub(super) struct Figures<'a> {
    pub election: &'a Election,
    pub counts: &'a [ContestCount],
    /// The counts before any station was annulled.
    pub first_counts: &'a [ContestCount],
    pub rejected: &'a [RejectedRow],
    /// For each contest, the stations whose invalid ballots are assumed.
    pub filled: &'a [Vec<usize>],
}

impl Figures<'_> {
    /// The third stage of a count: looks for figures that are missing, impossible or suspicious.
    pub(super) fn check(
        &self,
        scope: &Scope,
        files: &truncation::BallotFiles,
        findings: &mut Vec<Finding>,
    ) -> Result<(), Error> {
        let Self { election, counts, first_counts, rejected, filled } = *self;
        let (incomplete, alike) = rayon::join(
            || completeness::check(scope, election, first_counts, rejected),
            || alike::check(scope, election, counts),
        );
        findings.extend(incomplete.into_iter().chain(alike));
        findings.extend(calendar::check(scope.file, scope.settings)?);
        findings.extend(super::secrecy::check_min_ballots(scope.file, scope.settings));
        counts.iter().try_for_each(check_no_overflow)?;
        findings.extend(impossible::check(election, counts, scope.file.extra().flags.checks_station_voters));
        findings.extend(files.check(scope, election, first_counts));
        findings.extend(invalid::check(scope, election, counts, filled));
        super::premises::check(scope, election, first_counts, findings);
        Ok(())
    }
}
