//! The result of an import: findings, votes and outcomes.

use std::fmt;
use std::sync::Arc;

use saylau_sources::input::InputPath;
use saylau_tally::finding::{Finding, Severity};
use saylau_tally::text::Id;
use saylau_tally::{Verdict, law};

use crate::count::decided::Decided;
use crate::count::loaded::Loaded;

/// The validated count produced by an [`Import`](crate::Import).
pub struct Count {
    pub(super) decided: Arc<Decided>,
    pub(super) law_error: Option<law::Error>,
    pub(super) toml: String,
    pub(super) files: Vec<(InputPath, String)>,
}

/// The votes and the outcome of one round in one constituency.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize)]
#[non_exhaustive]
pub struct Outcome {
    /// The identifier of the contest, which tells several contests in the files apart.
    pub contest: String,
    /// Whether this is the runoff.
    pub is_runoff: bool,
    /// The constituency, or `nation` for a nationwide contest.
    pub constituency: String,
    /// Each name with its votes, in the order of the ballot paper.
    pub votes: Vec<(String, u64)>,
    /// The result of the vote, such as the winner or the seat allocation.
    pub verdict: Verdict,
}

/// The reason that a [`Count`] has no outcome.
#[derive(Clone, Debug, thiserror::Error)]
#[non_exhaustive]
pub enum Undecided {
    /// A row was not counted, or figures contradict each other. Contains the first such [finding](Count::findings).
    #[error("{}the count has the blocking finding `{}`", location_prefix(.0), .0.code)]
    Finding(Box<Finding>),
    /// The law cannot be applied, for example because a runoff was supplied but the first round already had a winner.
    #[error(transparent)]
    Law(Box<law::Error>),
}

fn location_prefix(finding: &Finding) -> String {
    finding.place.as_ref().map_or_default(|place| format!("{}:{}: ", place.file, place.line))
}

impl Count {
    /// Returns the errors, warnings and notes, each with its code and, if it concerns a row, its file and line.
    pub fn findings(&self) -> &[Finding] {
        &self.decided.loaded.findings
    }

    /// Returns the outcome in each constituency, first round first. Callers should display any warnings from
    /// [`findings`](Self::findings) alongside the outcomes.
    ///
    /// # Errors
    ///
    /// Returns an error if there is a blocking finding or the law cannot be applied. A tie is an outcome, not an error.
    pub fn outcomes(&self) -> Result<Vec<Outcome>, Undecided> {
        let blocking = || self.findings().iter().filter(|finding| finding.severity == Severity::Blocking);
        if let Some(finding) = blocking().find(|finding| !finding.is_caused_by(blocking())) {
            return Err(Undecided::Finding(Box::new(finding.clone())));
        }
        if let Some(error) = &self.law_error {
            return Err(Undecided::Law(Box::new(error.clone())));
        }
        let (decided, mut outcomes) = (&self.decided, Vec::new());
        let name = |id: &Id| id.as_str().to_owned();
        for ((contest, sums), result) in decided.election().contests.iter().zip(decided.sums()).zip(decided.results()) {
            for (paper, determination) in contest.constituencies.iter().zip(&result.determinations) {
                let votes =
                    sums.constituencies.get(&paper.id).into_iter().flat_map(|count| count.votes.iter().copied());
                outcomes.push(Outcome {
                    contest: name(&contest.id),
                    is_runoff: contest.first_round().is_some(),
                    constituency: name(&paper.id),
                    votes: paper
                        .options
                        .iter()
                        .map(|option| name(&option.id))
                        .zip(votes.chain(std::iter::repeat(0)))
                        .collect(),
                    verdict: Verdict::new(&determination.outcome, name),
                });
            }
        }
        Ok(outcomes)
    }

    /// Returns all loaded data, including the figures of each polling station and the rows that were not counted.
    pub fn loaded(&self) -> &Loaded {
        &self.decided.loaded
    }

    /// Returns the generated `election.toml` that was used to count the files.
    pub fn election_toml(&self) -> &str {
        &self.toml
    }
}

/// Methods for `saylau-report`.
#[doc(hidden)]
impl Count {
    /// Returns the count with its outcomes.
    pub fn decided(&self) -> &Arc<Decided> {
        &self.decided
    }

    /// Returns each file with its name in the election folder.
    pub fn files(&self) -> &[(InputPath, String)] {
        &self.files
    }
}

impl fmt::Debug for Count {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        formatter.debug_struct("Count").field("findings", &self.findings()).finish_non_exhaustive()
    }
}
