//! The contests of files: which there are, who stands in each, and what cast vote records call them.

use std::collections::BTreeSet;

use saylau_cvr::votes_in;

use super::options::{self, visible};
use super::{BallotOption, DraftChoices, DraftError};
use crate::FileContest;
use crate::source::{Holds, Source};

/// The identifier of the only contest.
pub(super) const CONTEST: &str = "contest";

/// A contest as it is drafted.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[allow(clippy::struct_excessive_bools, reason = "each is a line of its own")]
pub(super) struct Contest {
    /// Its identifier: where rows name it, the text by which they do.
    pub id: String,
    /// Its title, where the files have one.
    pub title: Option<String>,
    /// How many votes a voter has in it.
    pub votes_each: u64,
    /// Whether that is only the most that a ballot has.
    pub votes_found: bool,
    /// Whether its ballots are ranked.
    pub ranked: bool,
    /// How many seats it fills, where a file says it.
    pub seats: Option<u64>,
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

/// All contests, and what the sources call them.
pub(super) struct Contests {
    pub contests: Vec<Contest>,
    /// For each source the contests of its cast vote records: each name in the files, and the identifier.
    pub records: Vec<Vec<(String, String)>>,
}

/// The contests of all sources, those of one name together; only the one that was asked for, where one was.
pub(super) fn of(sources: &[Source], choices: &DraftChoices) -> Result<Contests, DraftError> {
    let mut all = Contests { contests: Vec::new(), records: Vec::new() };
    let (mut seen, mut as_found, mut apart) = (Vec::new(), true, false);
    for source in sources {
        let mut records = Vec::new();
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
            Holds::Ballots(export, members) => {
                seen.extend(export.contests.iter().map(|contest| contest.name.as_str()));
                let is_wanted = |contest: &&FileContest| {
                    choices.contest.as_ref().is_none_or(|wanted| *wanted == contest.name) && !contest.choices.is_empty()
                };
                let contests: Vec<&FileContest> = export.contests.iter().filter(is_wanted).collect();
                records.extend(contests.iter().map(|one| (one.name.clone(), all.of_records(one, contests.len() == 1))));
                as_found = false;
                apart |= choices.splits() && !members.roles.of(crate::Role::Constituency).is_empty();
            }
            Holds::Register(register, _) => apart |= choices.splits() && register.constituency.is_some(),
        }
        all.records.push(records);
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
        Some(given) if all.contests.is_empty() && seen.is_empty() => Err(DraftError::UnnamedContest(given.clone())),
        Some(given) if all.contests.is_empty() => {
            Err(DraftError::NoContest { given: given.clone(), contests: seen.join(", ") })
        }
        _ => Ok(all),
    }
}

impl Contests {
    /// Adds a contest of cast vote records; its identifier.
    fn of_records(&mut self, contest: &FileContest, only: bool) -> String {
        let id = match contest.name.as_str() {
            _ if only => CONTEST.to_owned(),
            name if options::can_be_id(name) => name.to_owned(),
            name => {
                let known = self.contests.iter().find(|known| known.title.as_deref() == Some(visible(name).as_str()));
                known.map_or_else(|| format!("{CONTEST}-{}", self.contests.len() + 1), |known| known.id.clone())
            }
        };
        let drafted =
            self.add(&id, Some(contest.name.clone()), &options::of_names(contest.choices.iter().map(String::as_str)));
        drafted.votes_each = drafted.votes_each.max(contest.votes_each);
        drafted.votes_found |= contest.votes_found;
        drafted.ranked |= contest.ranked;
        drafted.seats = drafted.seats.or(contest.seats);
        for option in drafted
            .options
            .iter_mut()
            .filter(|option| contest.withdrawn.iter().any(|name| visible(name) == option.name))
        {
            option.role = Some("withdrawn");
        }
        id
    }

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
