//! Collects the contests and their options from tables of totals.

use std::collections::BTreeSet;

use saylau_cvr::votes_in;
use saylau_statement::compile::visible;

use super::BallotOption;
use super::source::{Contents, Source};
use crate::ask::error::DraftError;
use crate::request::choices::DraftChoices;

/// The contest id used when there is only one contest.
pub(super) const CONTEST: &str = "contest";

/// A contest from tables of totals, as it will be written to `election.toml`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Contest {
    /// The contest's id. If a column names the contest, this is its cell value.
    pub id: String,
    /// The contest's title, if the files have one.
    pub title: Option<String>,
    /// The number of votes per voter.
    pub votes_each: u64,
    /// Whether a column names the contest's constituencies.
    pub apart: bool,
    /// Whether the options are taken from the files at count time (`options = "as-found"`) instead of being listed.
    pub as_found: bool,
    /// Whether the contest has no votes yet, so that no options could be taken from the files.
    pub awaited: bool,
    /// The options; with `as_found`, only those that have a role or need a name.
    pub options: Vec<BallotOption>,
    /// Each constituency with its own ballot paper, when a copy of the figures is counted.
    pub papers: Vec<(String, Vec<BallotOption>)>,
}

/// The contests of all sources.
pub(super) struct Contests {
    pub contests: Vec<Contest>,
}

/// Collects the contests of all `sources`, merging those with the same id. Fails if `--contest` was given and there are
/// none.
pub(super) fn collect(sources: &[Source], choices: &DraftChoices) -> Result<Contests, DraftError> {
    let mut all = Contests { contests: Vec::new() };
    let (mut as_found, mut apart) = (true, false);
    for source in sources {
        match &source.holds {
            Contents::Results(described) => {
                let by_law = described.constituency_column(choices) != described.source.constituency;
                as_found &= !described.listed;
                for contest in &described.contests {
                    let added = all.add(&contest.id, contest.title.clone(), &contest.options);
                    added.apart |= contest.apart || by_law;
                    added.awaited |= contest.awaited;
                }
            }
            Contents::Ballots(_) => {}
            Contents::Register(register, _) => apart |= choices.splits() && register.constituency.is_some(),
        }
    }
    for contest in &mut all.contests {
        contest.apart |= apart;
        contest.as_found =
            as_found && !contest.awaited && contest.options.iter().all(|option| option.may_stand(choices));
        // A ballot paper has each role once.
        let mut roles = BTreeSet::new();
        for option in &mut contest.options {
            option.role = option.role.filter(|role| *role == "withdrawn" || roles.insert(*role));
        }
        if contest.as_found {
            // The engine joins a name's cells in the same way, so such options need no entry.
            contest.options.retain(|option| {
                option.is_nobody() || ![option.id.clone(), option.id.replace('/', " ")].contains(&option.name)
            });
        }
    }
    match &choices.contest {
        Some(given) if all.contests.is_empty() => Err(DraftError::UnnamedContest(given.clone())),
        _ => Ok(all),
    }
}

impl Contests {
    /// Adds a contest, or merges its title and options into the existing one with this `id`.
    fn add(&mut self, id: &str, title: Option<String>, options: &[BallotOption]) -> &mut Contest {
        let at = self.contests.iter().position(|contest| contest.id == id).unwrap_or_else(|| {
            self.contests.push(Contest { id: id.to_owned(), votes_each: 1, ..Contest::default() });
            self.contests.len() - 1
        });
        let contest = &mut self.contests[at];
        // Parse `Council (vote for 2)`. A number above the number of options, such as a year, is not a vote limit.
        let said = votes_in(title.as_deref().unwrap_or(id));
        let said = said.filter(|votes| usize::try_from(*votes).is_ok_and(|votes| votes <= options.len()));
        contest.votes_each = contest.votes_each.max(said.unwrap_or(1));
        contest.title = contest.title.take().or(title.filter(|title| title != id).map(|title| visible(&title)));
        let mut known: BTreeSet<String> = contest.options.iter().map(|option| option.id.clone()).collect();
        contest.options.extend(options.iter().filter(|option| known.insert(option.id.clone())).cloned());
        contest
    }
}
