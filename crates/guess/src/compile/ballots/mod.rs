//! States an election of ballots.

pub mod sources;

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use saylau_cvr::votes_in;
use saylau_draft::ask::{Check, DraftError};
use saylau_draft::election::Stated;
use saylau_draft::election::contest::{contest, paper};
use saylau_draft::election::options::name_numbers;
use saylau_draft::request::{DraftChoices, DraftKind, Hints};
use saylau_draft::words::choices::can_be_id;
use saylau_statement::DraftRule;
use saylau_statement::compile::{
    self, BallotOption, BallotSource, Constituencies, Constituency, Election, Layout, VotesEach,
};
use saylau_tally::message::say;
use saylau_tally::text::Language;

use super::election;
use super::source::{Contents, Source, opened_as, state_sources};
use super::totals::contests;
use crate::propose::ballots::contests::{Contest, Vote};
use crate::propose::totals::remarks::Remarks;

/// Everything found in the ballot files and the files alongside them: the input for drafting their election.
pub struct Ballots<'b> {
    pub contests: &'b [Contest],
    pub sources: Vec<BallotSource>,
    /// The path of each ballot file, and its name in the election folder.
    pub files: &'b [(PathBuf, String)],
    /// Registers and protocols, forms and exports.
    pub others: Vec<Source>,
    /// The title lines above the header of the first file.
    pub titles: &'b [String],

    /// Whether the files say who cast each ballot.
    pub names_voters: bool,
}

/// States the election of the ballots that were `found`.
pub fn from_ballots(found: &Ballots, choices: &DraftChoices, hints: &Hints) -> Result<Stated, DraftError> {
    // `--column` and `--contest` apply to the ballots only.
    let of_others = DraftChoices { columns: Vec::new(), contest: None, ..choices.clone() };
    let checks = contests::collect(&found.others, &of_others)?;
    let protocols = found.others.iter().find(|source| source.described().is_some());
    if let Some(file) = protocols
        .filter(|_| found.contests.len() > 1 && !found.files.is_empty())
        .and_then(|source| source.files.first())
    {
        let question = say!(
            "protocols can check the ballots of one contest only; leave this file out, or add it to election.toml with use = \"check\""
        );
        return Err(DraftError::ask(Check::UnlikeFiles, file.path.display().to_string(), question, []));
    }

    let (others, more_files) = state_sources(&found.others, &of_others, true, false);
    let by_kind = choices.kind != DraftKind::Custom && choices.title.is_none();
    let title = found.titles.iter().find(|title| !by_kind && title.split_whitespace().count() > 1).cloned();
    let surveyed = found
        .others
        .iter()
        .find(|source| matches!(source.holds, Contents::Ballots(_)))
        .map(|source| &*source.files[0].path);
    let id = match choices.date {
        Some(date) if by_kind => format!("{}-{date}", choices.kind.name()),
        _ => found
            .files
            .first()
            .map(|(path, _)| path.as_path())
            .or(surveyed)
            .map(|path| path.display().to_string())
            .unwrap_or_default(),
    };
    let parties = parties(found.contests);
    let state = |contest: &Contest| {
        let checks = checks.iter().filter(|check| found.contests.len() == 1 || check.id == contest.id);
        let unseen: Vec<_> = checks.flat_map(|check| &check.options).collect();
        let mut stated = state_contest(contest, found, choices, hints);
        add_papers(&mut stated, contest, &unseen, &parties, (choices, hints));
        stated
    };
    let election = Election {
        names_voters: found.names_voters,
        contests: found.contests.iter().map(state).collect(),
        sources: found.sources.iter().map(|source| state_source(source, found.files, choices)).chain(others).collect(),
        parties,
        ..election(&id, &[Remarks { title, ..Remarks::default() }], choices)
    };
    Ok(Stated { election, files: [found.files, &more_files].concat(), copy: None })
}

/// The source of plain ballots. It has a pattern if its files are `all` the files of one folder.
fn state_source(source: &BallotSource, all: &[(PathBuf, String)], choices: &DraftChoices) -> compile::Source {
    let folder = source.files[0].split_once('/').map(|(folder, _)| format!("{folder}/"));
    let folder =
        folder.filter(|folder| all.iter().filter(|(_, name)| name.starts_with(folder)).count() == source.files.len());
    let files = folder.map_or_else(|| source.files.clone(), |folder| vec![format!("{folder}**")]);
    opened_as(files, source.dialect.opening(), Layout::Ballots(source.clone().into()), choices)
}

/// The id of each candidate's party and, with several contests, of each list, by name.
fn parties(contests: &[Contest]) -> BTreeMap<String, String> {
    let options = || {
        contests
            .iter()
            .flat_map(|contest| contest.papers.iter().flat_map(|paper| &paper.options).map(move |one| (contest, one)))
    };
    let lists =
        options().filter(|(contest, one)| contest.vote == Vote::List && one.role.is_none() && contests.len() > 1);
    let names: BTreeSet<&String> =
        options().filter_map(|(_, one)| one.party.as_ref()).chain(lists.map(|(_, one)| &one.name)).collect();
    let with_id = |(name, number): (&String, u64)| {
        // A list is linked to its party by having the same id.
        let list = options()
            .find(|(contest, one)| contest.vote == Vote::List && one.name == *name)
            .map(|(_, one)| one.id.clone());
        (name.clone(), list.unwrap_or_else(|| if can_be_id(name) { name.clone() } else { format!("party-{number}") }))
    };
    names.into_iter().zip(1..).map(with_id).collect()
}

fn state_contest(own: &Contest, found: &Ballots, choices: &DraftChoices, hints: &Hints) -> compile::Contest {
    let kind = match (choices.kind, own.vote) {
        (DraftKind::Majilis, Vote::Candidate) => "majilis-constituency",
        (DraftKind::Majilis, _) => "majilis-list",
        (DraftKind::Maslikhat, Vote::List) => "maslikhat-list",
        (kind, _) => kind.name(),
    };
    let is_national = matches!(kind, "majilis-constituency" | "senate") && own.follows.is_none();
    let unconfirmed =
        [(!own.is_closed, "ballot-paper"), (is_national, "constituencies"), (!own.is_numbered, "no-repeats")];
    let (several, in_file) = (found.contests.len() > 1, own.in_file.as_ref());
    let titles = || std::iter::once(&own.name).chain(found.titles.iter().filter(|_| !several)).map(String::as_str);
    let most = own.papers.iter().map(|paper| paper.options.len() as u64).max().unwrap_or(0);
    let in_title = titles().filter_map(votes_in).find(|votes| *votes <= most);
    let of_file = in_file.map(|in_file| in_file.votes_each).filter(|each| *each > in_title.unwrap_or(1));
    let votes_each = choices.votes_among(most).or(of_file).or(in_title).filter(|_| choices.may_have_several_votes());
    let are_found = choices.votes_each.is_none() && in_file.is_some_and(|in_file| in_file.votes_found);
    let seats = in_file.and_then(|in_file| in_file.seats).filter(|_| choices.kind == DraftKind::Custom);
    let filled = if choices.rule == Some(DraftRule::InstantRunoff) { Some(1) } else { choices.seats };
    let other_seats = seats
        .zip(filled)
        .filter(|(said, told)| said != told)
        .map(|(said, told)| say!("the file is for {said} {said|seat|seats}, and this count fills {told}"));
    compile::Contest {
        kind,
        title: own.title.clone().filter(|title| title.get(Language::English) != own.id),
        follows: own
            .follows
            .clone()
            .filter(|_| choices.decides())
            .map(|first| (first, hints.second_date.map(|date| date.to_string()))),
        unconfirmed: unconfirmed.into_iter().filter_map(|(is, name)| is.then_some(name)).collect(),
        unstated_invalid_is_zero: false,
        has_unused_ranks: in_file.is_some_and(|in_file| in_file.ranked) && !choices.counts_rounds(),
        votes_each: votes_each.map(if are_found { VotesEach::Found } else { VotesEach::Stated }),
        assumed: other_seats.into_iter().collect(),
        ..contest(
            &own.id,
            titles(),
            several || own.in_constituencies,
            &DraftChoices { seats: choices.seats.or(seats), ..choices.clone() },
        )
    }
}

/// Adds the ballot papers of a contest. `unseen` are options that protocols name, and perhaps no ballot.
fn add_papers(
    stated: &mut compile::Contest,
    contest: &Contest,
    unseen: &[&BallotOption],
    parties: &BTreeMap<String, String>,
    (choices, hints): (&DraftChoices, &Hints),
) {
    let papers = contest.papers.iter().map(|own| {
        let unseen = unseen
            .iter()
            .filter(|one| !contest.in_constituencies && own.options.iter().all(|other| other.id != one.id))
            .map(|one| BallotOption { role: None, ..(*one).clone() });
        let options = own
            .options
            .iter()
            .map(|one| BallotOption { party: one.party.as_ref().map(|name| parties[name].clone()), ..one.clone() });
        let mut options: Vec<_> = options.chain(unseen).collect();
        name_numbers(&mut options, &contest.names.labels);
        Constituency {
            id: own.constituency.clone(),
            seats: choices.seats.filter(|_| contest.vote == Vote::List),
            lacks_electors: choices.kind == DraftKind::Senate && hints.voters.is_none() && contest.follows.is_none(),
            options: paper(&options, choices, &mut stated.assumed),
        }
    });
    if contest.in_constituencies {
        stated.constituencies = Constituencies::Listed(papers.collect());
    } else {
        stated.options = papers.flat_map(|own| own.options).collect();
    }
}
