//! Splits ballots into contests by round, ballot paper and constituency.

use std::collections::{BTreeMap, BTreeSet};

use rustc_hash::FxHashMap;
use saylau_columns::words::key;
use saylau_cvr::describe::FileContest;
use saylau_draft::ask::common::{is_the_runoff, one_vote};
use saylau_draft::ask::{Answer, Argument, Check, DraftError, Ledger};
use saylau_draft::request::DraftKind;
use saylau_draft::side_tables::lists::{Candidate, List};
use saylau_draft::source::export::merge_contest;
use saylau_draft::words::choices::can_be_id;
use saylau_draft::words::votes::constituency_numbers;
use saylau_draft::words::{self, joined, quoted_names, suggested_role};
use saylau_sheets::alike::fold;
use saylau_statement::compile::visible;
use saylau_statement::{Assumed, DraftRule, Role};
use saylau_tally::message::{Message, say};

use super::names::{self, Ids, Meaning, Paper};
use super::table::Column;
use super::{BallotSet, areas};
use crate::propose::ballots::names::FoundNames;
use crate::propose::{BallotContext, Stop};

/// The contest id used when there is only one contest.
const CONTEST: &str = "contest";

/// The constituency id used when the ballots name no constituency.
pub const ONLY_CONSTITUENCY: &str = "1";

/// The contests found in all ballot files.
pub struct Election {
    pub contests: Vec<Contest>,
    /// The index of the constituency column of each ballot set.
    pub areas: Vec<Option<usize>>,
    pub assumed: Vec<Assumed>,
    /// The candidates from `--candidates`, if given.
    pub listed: Option<Vec<Candidate>>,
}

/// One round of one contest, with its ballot papers and the ballots that belong to it.
pub struct Contest {
    pub id: String,
    /// The contest's name in the files; empty if they hold only one contest.
    pub name: String,
    pub title: Option<Message>,
    pub vote: Vote,
    /// For a runoff, the id of its first round.
    pub follows: Option<String>,
    /// One ballot paper per constituency, or a single one for the whole nation.
    pub papers: Vec<Paper>,
    pub names: FoundNames,
    pub in_constituencies: bool,
    /// Whether the options are a fixed list, given by the user or the headers rather than collected from the votes.
    pub is_closed: bool,
    /// Whether every ballot has a number or a voter id, so that duplicates can be found.
    pub is_numbered: bool,
    /// The contest as described by the export or form reader, if one read it.
    pub in_file: Option<FileContest>,
    pub parts: Vec<Part>,
    pub meanings: BTreeMap<String, Meaning>,
}

/// Which vote a contest is, in an election where a voter may have one for a candidate and one for a party list.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Vote {
    /// The voter's only vote.
    Only,
    /// The vote for a candidate, in an election that may also have a list vote.
    Candidate,
    List,
}

/// The ballots of one contest within one choice column of one ballot set.
pub struct Part {
    pub table: usize,
    pub choice: usize,
    /// The index of the column that names the contest; `area` is that of the constituency column.
    pub paper: Option<usize>,
    pub area: Option<usize>,
    pub groups: Vec<u32>,
}

impl Part {
    /// The distinct values of `column` among this part's ballots.
    pub fn values<'c>(&self, column: &'c Column) -> impl Iterator<Item = &'c str> + use<'c> {
        let mut has = vec![false; column.values.len()];
        self.groups().for_each(|group| has[column.code(group)] = true);
        column.values.iter().zip(has).filter(|(_, has)| *has).map(|(value, _)| value.as_str())
    }

    pub fn groups(&self) -> impl Iterator<Item = usize> {
        self.groups.iter().map(|group| *group as usize)
    }
}

/// Ballots that certainly belong to one contest, because they share a ballot set, round and ballot paper.
struct ContestSlice {
    part: Part,
    is_second: bool,
    name: String,
    vote: Vote,
}

/// Finds the contests in all ballot sets and builds their ballot papers.
pub fn find(
    all: &[BallotSet],

    candidates: Option<&List>,
    ledger: &mut Ledger,
    asking: &BallotContext,
) -> Result<Election, Stop> {
    let (chosen, places) = chosen_and_places(all, asking);
    let listed: Option<Vec<Candidate>> = candidates.map(|list| list.candidates(&chosen, &places)).transpose()?;
    let areas = areas::constituency_columns(all, asking);
    let mut cells: Vec<ContestSlice> =
        (0..all.len()).flat_map(|table| slices(all, table, areas[table], asking)).collect();
    if asking.has_two_votes() && all.iter().all(|read| read.survey.is_none()) {
        tell_votes_apart(&mut cells, all, listed.as_deref().unwrap_or_default(), asking);
    }
    let mut contests = merge_slices(select_contest(cells, asking)?, all, asking)?;

    if let Some(list) = candidates {
        let layout = list.layout(&chosen, &places)?;
        list.unused(&layout.columns(), layout.has_header, ledger);
    }
    let mut election = Election { contests: Vec::new(), areas, assumed: Vec::new(), listed: listed.clone() };
    let mut ids = Ids::default();
    for mut contest in contests.drain(..) {
        let first = election.contests.iter().find(|first| Some(&first.id) == contest.follows.as_ref());
        let known = names::PriorKnowledge { listed: listed.as_deref(), first };
        election.assumed.extend(names::build_papers(&mut contest, all, &known, &mut ids, ledger, asking)?);

        election.contests.push(contest);
    }

    let votes: BTreeSet<Vote> = election.contests.iter().map(|contest| contest.vote).collect();
    if votes.len() == 1 && asking.choices.has_both_votes(asking.law) {
        election.assumed.push(one_vote(votes.contains(&Vote::List)).into());
    }
    election.assumed.extend(places_assumed(&election, all, asking));
    Ok(election)
}

/// The folded values of all choice columns, and those of all place columns above the station level.
fn chosen_and_places(all: &[BallotSet], asking: &BallotContext) -> (BTreeSet<String>, BTreeSet<String>) {
    let values = |columns: &dyn Fn(&BallotSet) -> Vec<usize>| {
        let columns = all.iter().flat_map(|read| columns(read).into_iter().map(|at| &read.table.columns[at]));
        columns
            .flat_map(|column| &column.values)
            .flat_map(|value| names::possible_names(value, asking))
            .map(|value| fold(words::whole(value)))
            .collect()
    };
    let places =
        |read: &BallotSet| read.roles.places.iter().copied().filter(|at| Some(*at) != read.roles.stations).collect();
    (values(&|read| read.roles.choices.iter().chain(read.roles.names.values()).copied().collect()), values(&places))
}

/// Splits the groups of ballot set `at` by choice column, ballot paper, round and, with two votes, by file.
fn slices(all: &[BallotSet], at: usize, area: Option<usize>, asking: &BallotContext) -> Vec<ContestSlice> {
    let read @ BallotSet { files, table, roles, .. } = &all[at];
    let mut found = Vec::new();
    for &choice in &roles.choices {
        let is_custom = asking.choices.kind == DraftKind::Custom;
        let area = area.filter(|area| {
            !is_custom
                || read.elect_their_own(*area)
                || read.confined_per_mille(choice, *area) >= areas::CONFINED_PER_MILLE
        });
        // Each maslikhat numbers its own constituencies, so the region then identifies the contest.
        let restarts = |region: &usize| {
            area.is_some_and(|area| !table.determines(area, *region))
                && read.confined_per_mille(choice, *region) >= areas::CONFINED_PER_MILLE
        };
        let region = roles.region.filter(restarts).filter(|_| asking.choices.kind != DraftKind::Majilis);
        let paper = roles.paper.filter(|paper| Some(*paper) != area || asking.has_two_votes()).or(region);
        let by_file = asking.has_two_votes()
            && read.survey.is_none()
            && roles.choices.len() == 1
            && paper.is_none_or(|at| !table.columns[at].varies());
        let code = |column: Option<usize>, group| column.map_or(0, |column| table.columns[column].code(group));
        let round = roles.round.as_ref();
        let mut parts: BTreeMap<(usize, bool, u32), Vec<u32>> = BTreeMap::new();
        for (group, number) in table.groups().zip(0..) {
            let is_second = files.is_second || round.is_some_and(|(at, second)| second[code(Some(*at), group)]);
            parts
                .entry((code(paper, group), is_second, if by_file { table.inputs[group] } else { 0 }))
                .or_default()
                .push(number);
        }
        found.extend(parts.into_iter().map(|((code, is_second, _), groups)| {
            let header = &table.columns[choice].header;
            // A header like `Mayor` names the contest; a generic one like `Choice` does not.
            let is_title = is_custom
                && paper.is_none()
                && header.contains(char::is_alphabetic)
                && suggested_role(header).is_none_or(|hint| hint == Role::Contest);
            let column = (roles.choices.len() > 1 || is_title).then(|| table.columns[choice].display_name());
            let title = paper.map(|paper| table.columns[paper].values[code].as_str());
            let title = title.map(|title| if read.survey.is_none() { usual_title(title, all, asking) } else { title });
            let name = title.map(str::to_owned).into_iter().chain(column);
            let is_one = roles.choices.len() == 1 && paper.is_none_or(|at| !table.columns[at].varies());
            let name = files.vote.iter().cloned().chain(name.filter(|_| files.vote.is_none() || !is_one));
            let name = name.collect::<Vec<_>>().join(" ");
            ContestSlice { part: Part { table: at, choice, paper, area, groups }, is_second, name, vote: Vote::Only }
        }));
    }
    found
}

/// The other title that `--same` gives a contest. It may also speak of a candidate's code, such as `A`.
fn usual_title<'t>(title: &'t str, all: &[BallotSet], asking: &BallotContext<'t>) -> &'t str {
    let meant = asking.hints.meant(title);
    let mut titles = all.iter().filter_map(|read| Some(&read.table.columns[read.roles.paper?].values)).flatten();
    if meant != title && titles.any(|other| other == meant) { meant } else { title }
}

/// The names of the polling stations in which `part` has ballots.
fn stations<'a>(part: &Part, all: &'a [BallotSet]) -> BTreeSet<&'a str> {
    let BallotSet { table, roles, .. } = &all[part.table];
    roles.stations.map(|at| part.values(&table.columns[at]).collect()).unwrap_or_default()
}

/// Whether a value, the header or the name of the file says that a slice is the vote for lists.
fn says_lists(cell: &ContestSlice, all: &[BallotSet]) -> bool {
    let BallotSet { table, roles, files, .. } = &all[cell.part.table];
    let names = &table.columns[table.file()];
    let file = cell.part.groups().next().map_or("", |group| names.values[names.code(group)].as_str());
    match cell.part.paper.filter(|paper| Some(*paper) == roles.paper) {
        Some(_) if roles.choices.len() == 1 => words::has(&cell.name, "lists"),
        _ => {
            files.hints.get(cell.part.choice) == Some(&Some(Role::Party))
                || (roles.choices.len() == 1 && words::has(file, "lists"))
        }
    }
}

/// Marks each slice as the list vote or the candidate vote. A list vote has names that appear in several
/// constituencies, or a header, value or file name that says "lists".
fn tell_votes_apart(cells: &mut [ContestSlice], all: &[BallotSet], listed: &[Candidate], asking: &BallotContext) {
    let placed = listed.iter().filter(|one| one.constituency.is_some());
    let placed: BTreeSet<String> =
        placed.flat_map(|one| one.code.iter().chain([&one.name])).map(|name| fold(name)).collect();
    let is_only_vote = cells.iter().filter(|cell| !cell.is_second).count() == 1;
    let found: Vec<_> = cells.iter().map(|cell| names::count_values(&cell.part, all)).collect();
    let mut homes: FxHashMap<&str, BTreeSet<&str>> = FxHashMap::default();
    for (name, constituency) in
        cells.iter().zip(&found).filter(|(cell, _)| cell.part.area.is_some()).flat_map(|(_, found)| found.keys())
    {
        homes.entry(name).or_default().insert(constituency);
    }
    let said: Vec<bool> = cells.iter().map(|cell| says_lists(cell, all)).collect();
    let of_lists = found.iter().zip(&said).filter(|(_, is_said)| **is_said).flat_map(|(found, _)| found.keys());
    let lists: BTreeSet<&str> = of_lists.map(|(name, _)| *name).collect();
    for ((cell, found), is_said) in cells.iter_mut().zip(&found).zip(said) {
        let BallotSet { table, roles, .. } = &all[cell.part.table];
        let named = || found.iter().filter(|(_, found)| found.spoilt.is_none());
        // Namesakes may stand in several constituencies, if the ballot paper or the header says that they are candidates.
        let are_people = (is_only_vote || (cell.part.paper.is_none() && cell.part.area == Some(table.file())))
            && words::has(&table.columns[cell.part.choice].header, "candidates");
        let crosses = |name: &str| {
            !are_people
                && (lists.is_empty() || lists.contains(name))
                && !placed.contains(&fold(name))
                && homes.get(name).is_some_and(|homes| homes.len() > 1)
        };
        let crossing: u64 = named().filter(|((name, _), _)| crosses(name)).map(|(_, found)| found.ballots).sum();
        let is_placeless = cell.part.area.is_none() && !homes.is_empty();
        let has_seats = homes.is_empty()
            && roles.choices.len() == 1
            && asking.choices.kind == DraftKind::Maslikhat
            && asking.choices.seats > Some(1);
        let is_list =
            2 * crossing > named().map(|(_, found)| found.ballots).sum() || is_said || is_placeless || has_seats;
        cell.vote = if is_list && !cell.is_second { Vote::List } else { Vote::Candidate };
    }
    // With a file or contest name per constituency, the list vote is the slice whose stations span several of them.
    if cells.len() > 2 && cells.iter().all(|cell| cell.vote == Vote::Candidate) {
        let first: Vec<_> =
            cells.iter().map(|cell| if cell.is_second { BTreeSet::new() } else { stations(&cell.part, all) }).collect();
        let widest = (0..cells.len()).max_by_key(|at| first[*at].len()).unwrap_or(0);
        if first.iter().filter(|stations| !stations.is_disjoint(&first[widest])).count() > 2 {
            cells[widest].vote = Vote::List;
        }
    }
    for cell in cells {
        let roles = &all[cell.part.table].roles;
        let is_told = |area: &usize| {
            all[cell.part.table].table.columns[*area].is_told && roles.choices.len() == 1 && roles.paper.is_none()
        };
        if cell.vote == Vote::List {
            cell.part.area = cell.part.area.filter(is_told).filter(|_| asking.choices.kind == DraftKind::Maslikhat);
        }
        if cell.part.paper.is_none() || cell.part.paper != roles.region {
            cell.name.clear();
        }
    }
}

/// Keeps the slices of the contest chosen with `--contest`. If none was chosen and the law decides only one contest of
/// this kind, asks the user to pick among several.
fn select_contest(mut cells: Vec<ContestSlice>, asking: &BallotContext) -> Result<Vec<ContestSlice>, Stop> {
    // Names that differ only in case or spacing are one contest; use the spelling with the most groups.
    let mut usual: Vec<&ContestSlice> = cells.iter().collect();
    usual.sort_by_key(|cell| cell.part.groups.len());
    let usual: BTreeMap<String, String> = usual.into_iter().map(|cell| (key(&cell.name), cell.name.clone())).collect();
    for cell in &mut cells {
        cell.name.clone_from(&usual[&key(&cell.name)]);
    }
    let names: BTreeSet<String> = cells.iter().map(|cell| cell.name.clone()).filter(|name| !name.is_empty()).collect();
    if let Some(given) = &asking.choices.contest {
        cells.retain(|cell| key(&cell.name) == key(given));
        let contests = names.iter().map(|name| visible(name)).collect::<Vec<_>>().join(", ");
        return match (cells.is_empty(), names.is_empty()) {
            (false, _) => Ok(cells),
            (true, true) => Err(DraftError::UnnamedContest(given.clone()).into()),
            (true, false) => Err(DraftError::NoContest { given: given.clone(), contests }.into()),
        };
    }
    let kind = asking.choices.kind;
    if names.len() > 1
        && !asking.choices.has_both_votes(asking.law)
        && !matches!(kind, DraftKind::Custom | DraftKind::Referendum | DraftKind::Maslikhat)
    {
        let each =
            names.iter().take(10).map(|name| Answer::new([Argument::new("contest", name)], say!("only this one")));
        let both = matches!(kind, DraftKind::MajilisList | DraftKind::MajilisConstituency)
            .then(|| Answer::new([Argument::new("kind", "majilis")], say!("the lists and the constituencies")));
        return Err(asking.ask(
            Check::WhichVote,
            say!("the ballots are of several votes ({}). Which is meant?", quoted_names(&names)),
            both.into_iter().chain(each),
        ));
    }
    // With a single contest name, files that give it and files that don't belong to the same contest.
    if names.len() == 1 && kind != DraftKind::Custom {
        for cell in &mut cells {
            cell.name.clear();
        }
    }
    Ok(cells)
}

/// Merges slices into contests and gives each an id and a title. First rounds come before runoffs.
fn merge_slices(cells: Vec<ContestSlice>, all: &[BallotSet], asking: &BallotContext) -> Result<Vec<Contest>, Stop> {
    let mut found: Vec<((bool, Vote, String), Vec<Part>)> = Vec::new();
    let mut places = BTreeMap::new();
    for ContestSlice { part, is_second, name, vote } in cells {
        let key = (is_second, vote, name);
        let at = *places.entry(key.clone()).or_insert(found.len());
        found.extend((at == found.len()).then(|| (key, Vec::new())));
        match found[at].1.iter_mut().find(|other| (other.table, other.choice) == (part.table, part.choice)) {
            Some(other) => other.groups.extend(part.groups),
            None => found[at].1.push(part),
        }
    }
    if all.iter().all(|read| read.roles.choices.len() == 1 && read.survey.is_none()) {
        found.sort_by(|(one, _), (other, _)| one.cmp(other));
    }
    found.sort_by_key(|((is_second, vote, _), _)| (*is_second, *vote));
    let votes: BTreeSet<(Vote, &String)> = found.iter().map(|((_, vote, name), _)| (*vote, name)).collect();
    let (is_alone, has_rounds) = (votes.len() == 1, found.iter().any(|((is_second, ..), _)| *is_second));
    let has_areas = found.iter().flat_map(|(_, parts)| parts).all(|part| part.area.is_some());
    check_votes_and_rounds(&votes, (has_rounds, has_areas), all, asking)?;
    let has_runoff = asking.choices.kind != DraftKind::Custom || asking.choices.rule == Some(DraftRule::Majority);
    let mut contests: Vec<Contest> = Vec::new();
    for ((is_second, vote, name), parts) in found {
        let first = contests
            .iter()
            .find(|first| is_second && first.follows.is_none() && (first.vote, &first.name) == (vote, &name));
        if is_second && first.is_none() && has_runoff && !asking.hints.is_runoff {
            return Err(asking.refuse(say!(
                "these are ballots of a second round; give those of the first too, and name these with --second-round, or add --round 2"
            )));
        }
        let id = match (first, vote) {
            (Some(first), _) => format!("{}-2", first.id),
            _ if is_alone => CONTEST.to_owned(),
            (_, Vote::Candidate) if name.is_empty() => "constituencies".to_owned(),
            (_, Vote::List) if name.is_empty() => "lists".to_owned(),
            (_, Vote::Only) if can_be_id(&name) && !is_second => name.clone(),
            _ => format!("{CONTEST}-{}", contests.len() + 1),
        };
        let is_local =
            asking.has_constituencies() && (vote != Vote::List || asking.choices.kind == DraftKind::Maslikhat);
        contests.push(Contest {
            id: if contests.iter().any(|other| other.id == id) { format!("{id}-{}", contests.len() + 1) } else { id },
            title: title(&name, vote, (has_rounds && vote != Vote::List).then_some(is_second), asking),
            follows: first.filter(|_| has_runoff).map(|first| first.id.clone()),
            in_constituencies: is_local || parts.iter().any(|part| part.area.is_some()),
            is_numbered: parts.iter().all(|part| all[part.table].finds_repeats()),
            is_closed: false,
            in_file: contest_from_readers(&parts, all),
            papers: Vec::new(),
            names: FoundNames::default(),
            meanings: BTreeMap::new(),
            name,
            vote,
            parts,
        });
    }
    Ok(contests)
}

/// Merges what the export and form readers report about the contest that `parts` belong to.
fn contest_from_readers(parts: &[Part], all: &[BallotSet]) -> Option<FileContest> {
    let mut said = parts.iter().filter_map(|part| all[part.table].contest_in_file(part.groups().next()?));
    let mut contest = said.next()?.clone();
    said.for_each(|more| merge_contest(&mut contest, more));
    Some(contest)
}

/// Builds a contest's title from its name in the files, its vote, and its round if there are two.
fn title(name: &str, vote: Vote, is_second: Option<bool>, asking: &BallotContext) -> Option<Message> {
    let of_vote = match vote {
        Vote::Candidate => Some(say!("Constituencies")),
        Vote::List => Some(say!("Party lists")),
        Vote::Only => None,
    };
    let round = is_second.map(|is_second| if is_second { say!("Second round") } else { say!("First round") });
    let name = (!name.is_empty()).then(|| Message::same(visible(name)));
    let parts: Vec<Message> = name.into_iter().chain(of_vote).chain(round).collect();
    if parts.is_empty() { asking.choices.kind.title() } else { Some(joined(parts, ". ")) }
}

/// Fails if the files lack a vote that the law requires, or if their rounds do not fit the law and the options given.
fn check_votes_and_rounds(
    votes: &BTreeSet<(Vote, &String)>,
    (has_rounds, has_areas): (bool, bool),
    all: &[BallotSet],
    asking: &BallotContext,
) -> Result<(), Stop> {
    let has = |wanted: Vote| votes.iter().any(|(vote, _)| *vote == wanted);
    // A single vote is counted alone only if it is clear which one it is and no column could hold the other.
    let may_hold_votes = |read: &BallotSet| {
        let is_open = |at: &&usize| {
            let column = &read.table.columns[**at];
            !column.is_told
                && !column.is_coded()
                && column.hint.is_none_or(|hint| matches!(hint, Role::Choice | Role::Party))
        };
        read.roles
            .places
            .iter()
            .filter(|at| **at < read.table.file())
            .filter(is_open)
            .any(|at| read.roles.stations.is_none_or(|stations| !read.table.determines(stations, *at)))
    };
    let is_plain = (has(Vote::List) || has_areas) && !all.iter().any(may_hold_votes);
    if asking.choices.has_both_votes(asking.law) && !(has(Vote::Candidate) && has(Vote::List)) && !is_plain {
        let (found, kind) = if has(Vote::List) {
            (say!("Party lists"), "majilis-list")
        } else {
            (say!("Constituencies"), "majilis-constituency")
        };
        return Err(asking.ask(Check::WhichVote,
            say!("a Majilis is elected by lists and in constituencies, and only one of these votes was found ({found}). Where is the other?"),
            [Answer::new([Argument::column("choice", "N,N").with_placeholder()], say!("in two columns, at these positions")), Answer::new([Argument::column("contest", "N").with_placeholder()], say!("in rows of its own, which this column names")), Answer::new([Argument::new("kind", kind)], say!("nowhere: certify this vote alone"))],
        ));
    }
    if has(Vote::List) && asking.choices.kind == DraftKind::Maslikhat && asking.choices.seats.is_none() {
        return Err(asking.refuse(say!("say how many seats of the maslikhat the lists share, such as --seats 15")));
    }
    if has_rounds && (asking.elects_lists() || asking.choices.answers()) {
        return Err(asking.refuse(say!(
            "lists and questions have no second round; for a column that is none, add --column none=N with its position"
        )));
    }
    if !has_rounds && asking.hints.second_date.is_some() {
        return Err(asking.refuse(say!(
            "--second-date is given, and no ballots of a second round; add --second-round FILE, or --column round=N"
        )));
    }
    // Two files with the same stations, one of them with only two names, look like an undeclared runoff.
    let is_runoff = |read: &BallotSet| {
        let file = &read.table.columns[read.table.file()];
        let are_apart = file.hint == Some(Role::Constituency)
            || constituency_numbers(file.values.iter().map(String::as_str)).is_some();
        let second = (read.roles.round.is_none() && !are_apart).then(|| read.roles.runoff_file(&read.table))??;
        Some(file.values[second].clone())
    };
    match all.iter().filter(|read| read.roles.stations.is_some() && !asking.elects_lists()).find_map(is_runoff) {
        Some(file) if asking.choices.kind != DraftKind::Custom => Err(asking.ask(
            Check::PossibleRunoff,
            say!("“{}” has the same stations again, with two names in each. Is it the second round?", visible(&file)),
            [
                if all[0].files.are_sheets {
                    Answer::advice(say!("If so, name the sheets “Round 1” and “Round 2”."))
                } else {
                    is_the_runoff(&file)
                },
                Answer::advice(say!("Otherwise put the ballots of both files into one.")),
            ],
        )),
        _ => Ok(()),
    }
}

/// The assumption to report if all ballots were taken for one constituency, or if districts were added up.
fn places_assumed(election: &Election, all: &[BallotSet], asking: &BallotContext) -> Option<Assumed> {
    let is_one = |contest: &Contest| contest.in_constituencies && contest.parts.iter().all(|part| part.area.is_none());
    if election.contests.iter().any(is_one) {
        return Some(say!("all ballots are of one constituency, as no column names any").into());
    }
    let is_district = |column: &&Column| column.hint == Some(Role::Constituency) && column.varies();
    let added_up = asking.choices.splits() && election.contests.iter().all(|contest| !contest.in_constituencies);
    let option = format!(
        "constituency={}",
        all.iter().flat_map(|read| &read.table.columns).find(is_district).filter(|_| added_up)?.display_name()
    );
    Some(say!("all districts are added up; for a result in each, add --column \"{option}\"").into())
}
