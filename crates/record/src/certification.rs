//! Everything a result is made of, as the program holds it before anything is written.

use saylau_tally::commission::Commission;
use saylau_tally::correction::Correction;
use saylau_tally::count::{ContestCount, ContestSums};
use saylau_tally::election::{Contest, Election};
use saylau_tally::expected::Expected;
use saylau_tally::finding::{Acceptance, Finding, SetAside, Severity, Source};
use saylau_tally::law::ContestResult;
use saylau_tally::mapping::Mapping;
use saylau_tally::outcome::{Outcome, RecordedDecision};
use saylau_tally::text::Id;

use crate::previous::Previous;
use crate::record::Edition;

/// A counted and decided election with all that was found on the way.
#[derive(Clone, Debug)]
pub struct Certification<'a> {
    /// The election.
    pub election: &'a Election,
    /// The edition of the law it was decided by.
    pub edition: Edition,
    /// The count of each contest, station by station.
    pub counts: &'a [ContestCount],
    /// The sums into which [`keep_paths`](saylau_tally::law::keep_paths) has put the paths of ranked ballots; nothing else is taken from them.
    pub paths: &'a [ContestSums],
    /// How many stations there are and which have not reported, for the contests of which anybody says it.
    pub expected: &'a [Expected],
    /// What the law makes of each contest.
    pub results: &'a [ContestResult],
    /// The doubts about the inputs.
    pub findings: &'a [Finding],
    /// The blocking findings that the commission accepts.
    pub acceptances: &'a [Acceptance],
    /// The rows that were read and not counted.
    pub set_aside: &'a [SetAside],
    /// The input files.
    pub sources: &'a [Source],
    /// Which column of them became which figure; the sources name them by their numbers.
    pub mappings: &'a [Mapping],
    /// The recorded lots and rulings that were replayed.
    pub decisions: &'a [RecordedDecision],
    /// Who signs the result, where the election's file names anybody.
    pub commission: Option<&'a Commission>,
    /// The corrections that were made in the counts, where the election's file names a file of them.
    pub corrections: Option<&'a [Correction]>,
    /// For each contest: a row with ballots, but fewer than this, tells how somebody voted; 0 where nobody looks.
    pub min_ballots: &'a [u64],
    /// The SHA-256 digest of the record of the result that this one replaces, where the election's file names one.
    pub replaces: Option<&'a str>,
    /// What an earlier election gave, where the election's file names its result.
    pub previous: Option<&'a Previous>,
    /// Stations that are in one row wherever rows are merged, as in a former result.
    pub together: &'a [Vec<Id>],
    /// Whether rows that tell how somebody voted are published merged with others.
    pub merge_small: bool,
    /// Whether the result is shown without being certified.
    pub provisional: bool,
    /// The program and its version, such as `saylau 0.2.0`.
    pub program: String,
}

impl Certification<'_> {
    /// Whether nothing stands against certifying: every blocking finding is accepted, no station is missing and no outcome is a question.
    pub fn can_be_certified(&self) -> bool {
        self.open_findings().next().is_none() && self.missing_stations() == 0 && self.results.iter().all(is_resolved)
    }

    /// How many stations are known to lack a count, those of every contest.
    pub fn missing_stations(&self) -> usize {
        self.expected.iter().map(|expected| expected.missing.len()).sum()
    }

    /// Each contest with the bound of its secret ballot.
    pub fn bounds(&self) -> impl Iterator<Item = (&Contest, u64)> {
        let bounds = self.min_ballots.iter().copied().chain(std::iter::repeat(0));
        self.election.contests.iter().zip(bounds)
    }

    /// The blocking findings that nobody accepts.
    pub fn open_findings(&self) -> impl Iterator<Item = &Finding> {
        let blocking = self.findings.iter().filter(|finding| finding.severity == Severity::Blocking);
        blocking.filter(|finding| !self.acceptances.iter().any(|acceptance| acceptance.covers(finding)))
    }

    /// The open findings that a person has to deal with. A contest that is empty because its rows were refused is no
    /// further problem.
    #[doc(hidden)]
    pub fn open_causes(&self) -> impl Iterator<Item = &Finding> {
        self.open_findings().filter(|finding| !finding.is_caused_by(self.open_findings()))
    }
}

/// Whether no constituency's outcome is an open question.
pub fn is_resolved(result: &ContestResult) -> bool {
    !result.determinations.iter().any(|determination| matches!(determination.outcome, Outcome::Unresolved { .. }))
}
