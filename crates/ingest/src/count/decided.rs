//! Applies the law to a loaded election.

use saylau_tally::count::{ContestCount, ContestSums, Overflow};
use saylau_tally::election::{ContestKind, Election};
use saylau_tally::law::{self, ContestResult, Edition, decide_election, keep_paths};

use super::loaded::Loaded;

/// A loaded election, together with the edition of the law applied to it and the resulting outcomes.
pub struct Decided {
    /// The election's definition, counts and findings.
    pub loaded: Loaded,
    edition: &'static Edition,
    sums: Vec<ContestSums>,
    results: Vec<ContestResult>,
}

impl AsRef<[ContestCount]> for Decided {
    fn as_ref(&self) -> &[ContestCount] {
        &self.loaded.counts
    }
}

impl Loaded {
    /// Returns the edition of the law named in `election.toml`, or the one in force on election day if none is named.
    /// Custom rules do not depend on an edition, so they fall back to the first edition.
    pub fn edition(&self) -> Option<&'static Edition> {
        let is_custom = self.election.contests.iter().all(|contest| matches!(contest.kind, ContestKind::Custom(_)));
        self.election.edition_in(None).or(if is_custom { Edition::all().first() } else { None })
    }
}

impl Decided {
    /// Determines the outcome of every contest under `edition`. If the law cannot be applied, returns that error
    /// alongside an election without results, whose findings may show the cause.
    ///
    /// # Errors
    ///
    /// Returns an error if a sum overflows.
    pub fn new(loaded: Loaded, edition: &'static Edition) -> Result<(Self, Option<law::Error>), Overflow> {
        let mut sums = loaded.counts.iter().map(ContestCount::sums).collect::<Result<Vec<_>, _>>()?;
        let Loaded { election, rankings, decisions, .. } = &loaded;
        let decided = keep_paths(election, &mut sums, rankings, decisions)
            .and_then(|()| decide_election(election, &sums, decisions, edition));
        let (results, error) = decided.map_or_else(|error| (Vec::new(), Some(error)), |results| (results, None));
        Ok((Self { loaded, edition, sums, results }, error))
    }

    /// Returns the election's definition.
    pub fn election(&self) -> &Election {
        &self.loaded.election
    }

    /// Returns the edition of the law that was applied.
    pub fn edition(&self) -> &'static Edition {
        self.edition
    }

    /// Returns the sums of each contest.
    pub fn sums(&self) -> &[ContestSums] {
        &self.sums
    }

    /// Returns the outcomes of each contest.
    pub fn results(&self) -> &[ContestResult] {
        &self.results
    }
}
