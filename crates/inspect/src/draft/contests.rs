//! The contests of tables of totals: which there are, and who stands in each.

use std::collections::BTreeSet;

use saylau_cvr::votes_in;

use super::options::visible;
use super::{BallotOption, DraftChoices, DraftError};
use crate::source::{Holds, Source};

/// The identifier of the only contest.
pub(super) const CONTEST: &str = "contest";

/// A contest as it is drafted.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Contest {
    /// Its identifier: where rows name it, the text by which they do.
    pub id: String,
    /// Its title, where the files have one.
    pub title: Option<String>,
    /// How many votes a voter has in it.
    pub votes_each: u64,
    /// Whether a column names its constituencies.
    pub apart: bool,
    /// Whether the files name who stands in it.
    pub as_found: bool,
    /// Whether it has no figure yet, so that nobody would be found.
    pub awaited: bool,
    /// Who stands in it; if the files name them, only those that have a role.
    pub options: Vec<BallotOption>,
    /// The constituencies with ballot papers of their own, in a copy.
    pub papers: Vec<(String, Vec<BallotOption>)>,
}

/// All contests.
pub(super) struct Contests {
    pub contests: Vec<Contest>,
}

/// The contests of all sources, those of one name together; only the one that was asked for, where one was.
pub(super) fn of(sources: &[Source], choices: &DraftChoices) -> Result<Contests, DraftError> {
    let mut all = Contests { contests: Vec::new() };
    let (mut as_found, mut apart) = (true, false);
    for source in sources {
        match &source.holds {
            Holds::Results(described) => {
                let by_law = described.held_in(choices) != described.constituency;
                as_found &= !described.listed;
                for contest in &described.contests {
                    let added = all.add(&contest.id, contest.title.clone(), &contest.options);
                    added.apart |= contest.apart || by_law;
                    added.awaited |= contest.awaited;
                }
            }
            Holds::Ballots(_) => {}
            Holds::Register(register, _) => apart |= choices.splits() && register.constituency.is_some(),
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
            // The engine joins the cells of a name as they are shown.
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
    fn add(&mut self, id: &str, title: Option<String>, options: &[BallotOption]) -> &mut Contest {
        let at = self.contests.iter().position(|contest| contest.id == id).unwrap_or_else(|| {
            self.contests.push(Contest { id: id.to_owned(), votes_each: 1, ..Contest::default() });
            self.contests.len() - 1
        });
        let contest = &mut self.contests[at];
        // `Council (vote for 2)`; nobody has more votes than there are people, so a year is none.
        let said = votes_in(title.as_deref().unwrap_or(id));
        let said = said.filter(|votes| usize::try_from(*votes).is_ok_and(|votes| votes <= options.len()));
        contest.votes_each = contest.votes_each.max(said.unwrap_or(1));
        contest.title = contest.title.take().or(title.filter(|title| title != id).map(|title| visible(&title)));
        let mut known: BTreeSet<String> = contest.options.iter().map(|option| option.id.clone()).collect();
        contest.options.extend(options.iter().filter(|option| known.insert(option.id.clone())).cloned());
        contest
    }
}
