//! States an election from tables of totals.

use std::collections::BTreeSet;

use saylau_cvr::votes_in;
use saylau_draft::ask::DraftError;
use saylau_draft::election::Stated;
use saylau_draft::election::contest::{CONTEST, contest, may_stand, missing_answer, paper};
use saylau_draft::request::DraftChoices;
use saylau_draft::source::folder::name_paths;
use saylau_statement::compile::{
    self, BallotOption, Constituencies, Constituency, Election, Layout, Opening, VotesEach, visible,
};
use saylau_tally::message::Message;

use crate::compile::election;
use crate::compile::source::{Contents, Source, opened_as, state_sources};
use crate::propose::totals::remarks::Remarks;
use crate::state::OpenTable;

/// A contest from tables of totals, as it will be written to `election.toml`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Contest {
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

/// Collects the contests of all `sources`, merging those with the same id. Fails if `--contest` was given and there are
/// none.
pub(crate) fn collect(sources: &[Source], choices: &DraftChoices) -> Result<Vec<Contest>, DraftError> {
    let mut all = Vec::new();
    let (mut as_found, mut apart) = (true, false);
    for source in sources {
        match &source.holds {
            Contents::Results(described) => {
                let by_law = described.constituency_column(choices) != described.source.constituency;
                as_found &= !described.listed;
                for contest in &described.contests {
                    let added = add(&mut all, &contest.id, contest.title.clone(), &contest.options);
                    added.apart |= contest.apart || by_law;
                    added.awaited |= contest.awaited;
                }
            }
            Contents::Ballots(_) => {}
            Contents::Register(register, _) => apart |= choices.splits() && register.constituency.is_some(),
        }
    }
    for contest in &mut all {
        contest.apart |= apart;
        contest.as_found =
            as_found && !contest.awaited && contest.options.iter().all(|option| may_stand(option, choices));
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
        Some(given) if all.is_empty() => Err(DraftError::UnnamedContest(given.clone())),
        _ => Ok(all),
    }
}

/// Adds a contest, or merges its title and options into the existing one with this `id`.
fn add<'a>(all: &'a mut Vec<Contest>, id: &str, title: Option<String>, options: &[BallotOption]) -> &'a mut Contest {
    let at = all.iter().position(|contest| contest.id == id).unwrap_or_else(|| {
        all.push(Contest { id: id.to_owned(), votes_each: 1, ..Contest::default() });
        all.len() - 1
    });
    let contest = &mut all[at];
    // Parse `Council (vote for 2)`. A number above the number of options, such as a year, is not a vote limit.
    let said = votes_in(title.as_deref().unwrap_or(id));
    let said = said.filter(|votes| usize::try_from(*votes).is_ok_and(|votes| votes <= options.len()));
    contest.votes_each = contest.votes_each.max(said.unwrap_or(1));
    contest.title = contest.title.take().or(title.filter(|title| title != id).map(|title| visible(&title)));
    let mut known: BTreeSet<String> = contest.options.iter().map(|option| option.id.clone()).collect();
    contest.options.extend(options.iter().filter(|option| known.insert(option.id.clone())).cloned());
    contest
}

/// States the contests of tables. `above` has the notes above them, such as `City Council (Vote for 3)`, and
/// `votes_a_ballot` is known if there are more votes than ballots.
pub(crate) fn state_contests(
    all: &[Contest],
    above: &[String],
    votes_a_ballot: Option<u128>,
    choices: &DraftChoices,
) -> Vec<compile::Contest> {
    let above = if all.len() > 1 { &[] } else { above };
    let state = |own: &Contest| {
        let in_title = above
            .iter()
            .filter_map(|note| votes_in(note))
            .find(|votes| *votes <= own.options.len() as u64)
            .unwrap_or(1);
        let votes_each = match choices.votes_among(own.options.len() as u64).unwrap_or(own.votes_each.max(in_title)) {
            1 => votes_a_ballot.filter(|_| choices.votes_each.is_none()).map(VotesEach::Doubted),
            each => Some(VotesEach::Stated(each)),
        };
        let mut assumed = Vec::new();
        let listed = |(id, options): &(String, Vec<_>)| Constituency {
            id: id.clone(),
            options: paper(options, choices, &mut assumed),
            ..Constituency::default()
        };
        let titles = std::iter::once(own.title.as_ref().unwrap_or(&own.id)).chain(above).map(String::as_str);
        compile::Contest {
            title: own.title.as_ref().map(Message::same),
            votes_each: votes_each.filter(|_| choices.may_have_several_votes()),
            has_options_as_found: own.as_found,
            constituencies: match () {
                () if !own.papers.is_empty() => Constituencies::Listed(own.papers.iter().map(listed).collect()),
                () if own.apart => Constituencies::AsFound,
                // Neither a file name nor an arbitrary column may stand in for the constituency.
                () if choices.in_constituencies() => Constituencies::Unnamed,
                () => Constituencies::Nation,
            },
            options: paper(&own.options, choices, &mut assumed),
            assumed,
            ..contest(&own.id, titles, all.len() > 1 || own.apart, choices)
        }
    };
    all.iter().map(state).collect()
}

/// Whether the tables have no figure for one answer of a question.
pub(crate) fn lack_an_answer(all: &[Contest], choices: &DraftChoices) -> bool {
    all.iter().any(|contest| missing_answer(&contest.options, choices).is_some())
}

/// States the election of tables that are counted in place.
pub(crate) fn from_sources(all: &[Source], choices: &DraftChoices) -> Result<Stated, DraftError> {
    let contests = collect(all, choices)?;
    let Some(counted) = all.iter().find(|source| source.described().is_some() && !contests.is_empty()) else {
        return Err(DraftError::NothingToCount);
    };
    let remarks: Vec<Remarks> = all.iter().map(|source| source.remarks.clone()).collect();
    let votes_a_ballot = all.iter().find_map(|source| source.described()?.votes_a_ballot);
    let (sources, files) = state_sources(all, choices, false, lack_an_answer(&contests, choices));
    let contests = state_contests(&contests, &counted.remarks.above, votes_a_ballot, choices);
    let election =
        Election { contests, sources, ..election(&counted.files[0].path.to_string_lossy(), &remarks, choices) };
    Ok(Stated { election, files, copy: None })
}

/// States the election of protocols that have no votes yet. Nobody could be elected by it.
pub fn from_blank_form(open: &OpenTable, choices: &DraftChoices) -> Stated {
    let (files, first) = (name_paths(open.files.iter().map(|file| &*file.path)), &open.files[0]);
    let opening = Opening {
        min_cells: None,
        encoding: first.encoding().map(str::to_owned),
        delimiter: first.delimiter,
        sheet: choices.sheet.clone(),
    };
    let election = Election {
        contests: state_contests(&[Contest { id: CONTEST.to_owned(), ..Contest::default() }], &[], None, choices),
        sources: vec![opened_as(files.iter().map(|(_, name)| name.clone()).collect(), opening, Layout::Blank, choices)],
        ..election(&files[0].1, &[], choices)
    };
    Stated { election, files, copy: None }
}
