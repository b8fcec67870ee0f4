//! Applies the law to a loaded election.

use std::borrow::Cow;

use saylau_record::certification::Certification;
use saylau_record::previous::Previous;
use saylau_record::reading::PROGRAM;
use saylau_tally::count::{ContestCount, ContestSums, Overflow};
use saylau_tally::election::{ContestKind, Election};
use saylau_tally::law::{self, ContestResult, Edition, decide_election, keep_paths};

use crate::Loaded;

/// A loaded election, together with the edition of the law applied to it and the resulting outcomes.
pub struct Decided {
    /// The election's definition, counts and findings.
    pub loaded: Loaded,
    edition: Cow<'static, Edition>,
    sums: Vec<ContestSums>,
    results: Vec<ContestResult>,
    /// The result of an earlier election, if `election.toml` names one.
    previous: Option<Previous>,
}

impl AsRef<[ContestCount]> for Decided {
    fn as_ref(&self) -> &[ContestCount] {
        &self.loaded.counts
    }
}

impl Loaded {
    /// Returns the edition of the law named in `election.toml`, or the one in force on election day if none is named.
    /// Custom rules do not depend on an edition, so they fall back to the first edition.
    #[doc(hidden)]
    pub fn edition(&self) -> Option<&'static Edition> {
        let is_custom = self.election.contests.iter().all(|contest| matches!(contest.kind, ContestKind::Custom(_)));
        self.named_edition().or(Edition::on(self.election.date)).or(Edition::all().first().filter(|_| is_custom))
    }
}

impl Decided {
    /// Determines the outcome of every contest under `edition`. If the law cannot be applied, returns that error
    /// alongside an election without results, whose findings may show the cause.
    ///
    /// # Errors
    ///
    /// Returns an error if a sum overflows.
    pub fn new(
        loaded: Loaded,
        edition: &'static Edition,
        previous: Option<Previous>,
    ) -> Result<(Self, Option<law::Error>), Overflow> {
        let edition = loaded.law(edition);
        let mut sums = loaded.counts.iter().map(ContestCount::sums).collect::<Result<Vec<_>, _>>()?;
        let Loaded { election, rankings, decisions, .. } = &loaded;
        let decided = keep_paths(election, &mut sums, rankings, decisions)
            .and_then(|()| decide_election(election, &sums, decisions, &edition));
        let (results, error) = decided.map_or_else(|error| (Vec::new(), Some(error)), |results| (results, None));
        Ok((Self { loaded, edition, sums, results, previous }, error))
    }

    /// Returns the election's definition.
    pub fn election(&self) -> &Election {
        &self.loaded.election
    }

    /// Returns the edition of the law that was applied.
    pub fn edition(&self) -> &Edition {
        &self.edition
    }

    /// Returns the sums of each contest.
    pub fn sums(&self) -> &[ContestSums] {
        &self.sums
    }

    /// Returns the outcomes of each contest.
    pub fn results(&self) -> &[ContestResult] {
        &self.results
    }

    /// Returns the input for certifying this election, or for publishing a provisional result if `provisional` is set.
    ///
    /// # Errors
    ///
    /// Returns an error if the edition's parameters cannot be serialised to canonical JSON.
    pub fn certification(&self, provisional: bool) -> Result<Certification<'_>, saylau_record::error::Error> {
        Ok(Certification {
            election: &self.loaded.election,
            edition: saylau_record::record::Edition::of(&self.edition)?,
            counts: &self.loaded.counts,
            paths: &self.sums,
            expected: &self.loaded.expected,
            results: &self.results,
            findings: &self.loaded.findings,
            acceptances: &self.loaded.acceptances,
            set_aside: &self.loaded.set_aside,
            sources: &self.loaded.sources,
            mappings: &self.loaded.mappings,
            decisions: &self.loaded.decisions,
            commission: self.loaded.commission.as_ref(),
            corrections: self.loaded.corrections.as_deref(),
            secrecy: self.loaded.secrecy.clone(),
            replaces: self.loaded.replaces.as_deref(),
            previous: self.previous.as_ref(),
            provisional,
            program: PROGRAM.to_owned(),
        })
    }
}
