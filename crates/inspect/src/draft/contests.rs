//! The contests of files: which there are, who stands in each, and how each group of files tells them.

use std::collections::BTreeSet;

use saylau_cvr::votes_in;
use saylau_sheets::opening::{Encoding, Wanted};
use saylau_tally::message::Message;

use super::options::{self, visible};
use super::{Ballot, BallotOption, DraftChoices, DraftError, Prepared, Rows};

use crate::{FileContest, Inspected, Layout, Role};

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
    /// Whether a column names its constituencies.
    pub apart: bool,
    /// Whether the files name who stands in it.
    pub as_found: bool,
    /// Whether it has no figure yet, so that nobody would be found.
    pub awaited: bool,
    /// Who stands in it; if the files name them, only those that have a role.
    pub options: Vec<BallotOption>,
    /// The constituencies with ballot papers of their own, where files of different ones name different options.
    pub papers: Vec<(String, Vec<BallotOption>)>,
}

/// How a group of files tells the contests.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct InFiles {
    /// The columns that name the contest of a row.
    pub columns: Vec<usize>,
    /// Whether rows name their contest; otherwise all are of one.
    pub named: bool,
    /// That one.
    pub contest: String,
    /// Whether contests of the files are left out.
    pub left_out: bool,
    /// The contests of cast vote records: each name in the files, and the identifier.
    pub records: Vec<(String, String)>,
    /// The spellings of all its contests.
    pub ballot: Ballot,
}

/// All contests, and how each group tells them.
pub(super) struct Contests {
    pub contests: Vec<Contest>,
    pub groups: Vec<InFiles>,
}

/// The contests of all groups, those of one name together; only the one that was asked for, where one was.
pub(super) fn of(prepared: &Prepared, choices: &DraftChoices) -> Result<Contests, DraftError> {
    let mut all = Contests { contests: Vec::new(), groups: Vec::new() };
    let mut seen = Vec::new();
    for (group, rows) in prepared.groups.iter().zip(&prepared.rows) {
        let is_wanted = |name: &str| choices.contest.as_ref().is_none_or(|wanted| wanted == name);
        let mut told = InFiles { contest: CONTEST.to_owned(), ..InFiles::default() };
        let mut found: Vec<(String, Option<String>, Ballot)> = Vec::new();
        match (rows, group.roles.layout) {
            (Rows::Described(described), _) => {
                let by_law = described.held_in(choices) != described.constituency;
                for contest in &described.contests {
                    let added = all.add(&contest.id, contest.title.clone(), &contest.options);
                    added.apart |= contest.apart || by_law;
                    added.awaited |= contest.awaited;
                }
            }
            (_, Layout::Register | Layout::Unknown | Layout::Choice) => {}
            (_, Layout::Cvr) => {
                let contests = group.form.contests();
                seen.extend(contests.iter().map(|contest| contest.name.clone()));
                let contests: Vec<&FileContest> =
                    contests.iter().filter(|contest| is_wanted(&contest.name) && !contest.choices.is_empty()).collect();
                for contest in &contests {
                    told.records.push((contest.name.clone(), all.of_records(contest, contests.len() == 1)));
                }
            }
            _ if group.contest.is_none() && !group.roles.of(Role::Contest).is_empty() => {
                told.columns = group.roles.of(Role::Contest);
                told.named = true;
                let contests = group.columns[told.columns[0] - 1].values.iter();
                let mut names: Vec<&String> = contests.map(|(name, _)| name).collect();
                names.sort_unstable();
                found.extend(
                    names.into_iter().map(|name| (name.clone(), Some(name.clone()), options::of_columns(group))),
                );
            }
            _ => {
                told.contest = all.id_of(group);
                found.push((told.contest.clone(), group.contest.clone(), options::of_columns(group)));
            }
        }
        seen.extend(found.iter().filter_map(|(_, title, _)| title.clone()));
        let several = found.len();
        if let Some(wanted) = &choices.contest {
            found.retain(|(id, title, _)| id == wanted || title.as_ref() == Some(wanted));
        }
        // An office in which nobody stood has nothing to count.
        if told.named {
            found.retain(|(_, _, ballot)| !ballot.options.is_empty());
        }
        told.left_out = told.named && found.len() < several;
        for (id, title, ballot) in found {
            all.add(&id, title, &ballot.options);
            told.ballot.take(ballot);
        }
        all.groups.push(told);
    }
    all.settle(prepared, choices);
    if let [only] = all.contests.as_mut_slice() {
        only.papers = papers(&prepared.groups, &all.groups);
    }
    match &choices.contest {
        Some(given) if all.contests.is_empty() && seen.is_empty() => Err(DraftError::UnnamedContest(given.clone())),
        Some(given) if all.contests.is_empty() => {
            Err(DraftError::NoContest { given: given.clone(), contests: seen.join(", ") })
        }
        _ => Ok(all),
    }
}

/// The ballot paper of each constituency, where each group of files has its own options and says its constituencies.
fn papers(groups: &[Inspected], told: &[InFiles]) -> Vec<(String, Vec<BallotOption>)> {
    let counted = |group: &&(&Inspected, &InFiles)| group.0.roles.layout == Layout::Wide;
    let groups: Vec<(&Inspected, &InFiles)> = groups.iter().zip(told).collect();
    let ids = |told: &InFiles| told.ballot.options.iter().map(|option| option.id.clone()).collect::<BTreeSet<_>>();
    let papers: BTreeSet<_> = groups.iter().filter(counted).map(|(_, told)| ids(told)).collect();
    if papers.len() < 2 {
        return Vec::new();
    }
    let mut found = Vec::new();
    let mut seen = BTreeSet::new();
    for (group, told) in groups.iter().filter(counted) {
        let Some(&position) = group.roles.of(Role::Constituency).first() else { return Vec::new() };
        for (constituency, _) in &group.columns[position - 1].values {
            if !seen.insert(constituency.clone()) {
                return Vec::new();
            }
            found.push((constituency.clone(), told.ballot.options.clone()));
        }
    }
    found
}

impl Contests {
    /// Says of each contest whether its constituencies and its options are as found in the files.
    fn settle(&mut self, Prepared { groups, rows }: &Prepared, choices: &DraftChoices) {
        let (mut apart, mut as_found) = (false, true);
        for (group, rows) in groups.iter().zip(rows) {
            if let Rows::Described(described) = rows {
                as_found &= !described.listed;
            } else {
                apart |= choices.splits() && !group.roles.of(Role::Constituency).is_empty();
                as_found &= matches!(group.roles.layout, Layout::Register | Layout::Unknown);
            }
        }
        for contest in &mut self.contests {
            contest.apart |= apart;
            contest.as_found =
                as_found && !contest.awaited && contest.options.iter().all(|option| option.may_stand(choices));
            // A ballot paper has each role once.
            let mut roles = BTreeSet::new();
            for option in &mut contest.options {
                option.role = option.role.filter(|role| roles.insert(*role));
            }
            if contest.as_found {
                contest.options.retain(BallotOption::is_nobody);
            }
        }
    }

    /// The identifier of the contest that all rows of a group are of.
    fn id_of(&self, group: &Inspected) -> String {
        let named = group.contest.as_ref().filter(|name| options::can_be_id(name));
        let several = group.contest.as_ref().map(|_| format!("{CONTEST}-{}", self.contests.len() + 1));
        named.cloned().or(several).unwrap_or_else(|| CONTEST.to_owned())
    }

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

impl Ballot {
    /// Takes the options and marks of one more contest.
    fn take(&mut self, other: Ballot) {
        let known: BTreeSet<String> = self.options.iter().map(|option| option.id.clone()).collect();
        self.options.extend(other.options.into_iter().filter(|option| !known.contains(&option.id)));
        for (mark, cells) in other.marks {
            let mine = self.marks.entry(mark).or_default();
            mine.extend(cells.into_iter().filter(|cell| !mine.contains(cell)).collect::<Vec<_>>());
        }
    }
}

/// How the files are opened again.
pub(super) fn wanted(choices: &DraftChoices) -> Result<Wanted, DraftError> {
    let encoding = choices.encoding.as_deref().map(|encoding| toml::Value::from(encoding).try_into::<Encoding>());
    Ok(Wanted {
        encoding: encoding.transpose().map_err(|error| DraftError::File(Message::opened(error.message())))?,
        guesses: true,
        member: choices.member.clone(),
        sheet: choices.sheet.clone(),
        ..Wanted::default()
    })
}
