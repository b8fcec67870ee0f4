//! The in-memory data from which a result is written.

use saylau_tally::commission::Commission;
use saylau_tally::correction::Correction;
use saylau_tally::count::{ContestCount, ContestSums};
use saylau_tally::election::{Contest, Election};
use saylau_tally::expected::Expected;
use saylau_tally::finding::{Acceptance, Finding, SetAside, Severity, Source};
use saylau_tally::law::ContestResult;
use saylau_tally::law::deputies::PartyList;
use saylau_tally::mapping::Mapping;
use saylau_tally::outcome::{Outcome, RecordedDecision};
use saylau_tally::parts::Parts;
use saylau_tally::replacement::EarlierResults;
use saylau_tally::secrecy::{Merging, Policy};

use crate::completion::Completed;
use crate::previous::Previous;
use crate::record::Edition;

/// A counted and decided election, with its findings and inputs.
#[derive(Clone, Debug)]
pub struct Certification<'a> {
    /// The election.
    pub election: &'a Election,
    /// The edition of the law that was applied.
    pub edition: Edition,
    /// The count of each contest, station by station.
    pub counts: &'a [ContestCount],
    /// The sums in which [`keep_paths`](saylau_tally::law::keep_paths) stored the paths of ranked ballots. Only the
    /// paths are used.
    pub paths: &'a [ContestSums],
    /// The expected and missing stations, for each contest that specifies them.
    pub expected: &'a [Expected],
    /// The outcomes of each contest.
    pub results: &'a [ContestResult],
    /// The candidates of the party lists.
    pub lists: &'a [PartyList],
    /// The figures and acts of lower commissions.
    pub parts: &'a Parts,
    /// The earlier results of this election.
    pub earlier: Option<&'a EarlierResults>,
    /// The findings about the inputs.
    pub findings: &'a [Finding],
    /// The blocking findings that the commission accepts.
    pub acceptances: &'a [Acceptance],
    /// The rows that were read but not counted.
    pub set_aside: &'a [SetAside],
    /// The input files.
    pub sources: &'a [Source],
    /// The mappings from input columns to figures. Sources refer to them by index.
    pub mappings: &'a [Mapping],
    /// The recorded lots and rulings that were replayed.
    pub decisions: &'a [RecordedDecision],
    /// The commission that signs the result, if `election.toml` names one.
    pub commission: Option<&'a Commission>,
    /// The corrections applied to the counts, if `election.toml` names a corrections file.
    pub corrections: Option<&'a [Correction]>,
    /// What the result must hide to keep the ballot secret.
    pub secrecy: Policy,
    /// The SHA-256 digest of the record that this result replaces, if `election.toml` names one.
    pub replaces: Option<&'a str>,
    /// The result of an earlier election, if `election.toml` names one.
    pub previous: Option<&'a Previous>,
    /// The result whose seats this election fills, if `election.toml` names one.
    pub completes: Option<Completed>,
    /// Whether the result is provisional rather than certified.
    pub provisional: bool,
    /// The program and its version, such as `saylau 0.2.0`.
    pub program: String,
}

impl Certification<'_> {
    /// Merges small stations in every contest or in none. `None` keeps the default of each contest.
    #[must_use]
    pub fn with_merging(mut self, merges_small: Option<bool>) -> Self {
        if let Some(merges) = merges_small {
            let merging = |contest| if merges { Merging::widest_for(contest) } else { Merging::Off };
            self.secrecy.merging = self.election.contests.iter().map(merging).collect();
        }
        self
    }

    /// Returns `true` if every blocking finding is accepted, no station is missing and no outcome is unresolved.
    pub fn can_be_certified(&self) -> bool {
        self.open_findings().next().is_none() && self.missing_stations() == 0 && self.results.iter().all(is_resolved)
    }

    /// Returns the number of stations known to be missing, summed over all contests.
    pub fn missing_stations(&self) -> usize {
        self.expected.iter().map(|expected| expected.missing.len()).sum()
    }

    /// Returns each contest with its [minimum number of ballots](Policy::min_ballots), or 0 if it has none.
    pub fn bounds(&self) -> impl Iterator<Item = (&Contest, u64)> {
        let bounds = self.secrecy.min_ballots.iter().copied().chain(std::iter::repeat(0));
        self.election.contests.iter().zip(bounds)
    }

    /// Returns the blocking findings that have not been accepted.
    pub fn open_findings(&self) -> impl Iterator<Item = &Finding> {
        let blocking = self.findings.iter().filter(|finding| finding.severity == Severity::Blocking);
        blocking.filter(|finding| !self.acceptances.iter().any(|acceptance| acceptance.covers(finding)))
    }

    /// Returns the open findings, except those caused by another, such as a contest that is empty because its rows were
    /// rejected.
    pub fn open_causes(&self) -> impl Iterator<Item = &Finding> {
        self.open_findings().filter(|finding| !finding.is_caused_by(self.open_findings()))
    }
}

/// Returns `true` if no constituency has an unresolved outcome.
pub fn is_resolved(result: &ContestResult) -> bool {
    !result.determinations.iter().any(|determination| matches!(determination.outcome, Outcome::Unresolved { .. }))
}
