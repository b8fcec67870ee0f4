//! Builds a contest's ballot papers: resolves each value in the choice column.

use std::collections::{BTreeMap, BTreeSet};

use rustc_hash::FxHashMap;
use saylau_cvr::words::{is_abstention, is_hidden, says_that_it_hides};
use saylau_draft::ask::common::how_many_votes;
use saylau_draft::ask::{Check, Ledger};
use saylau_draft::request::DraftKind;
use saylau_draft::side_tables::lists::Candidate;
use saylau_draft::side_tables::lists::facts::Facts;
use saylau_draft::words::choices::{AGAINST_ALL, can_be_id, counts_invalid, is_personal_name, role};
use saylau_draft::words::near::{in_brackets, is_short_for, is_sure_spelling, mixes_scripts};
use saylau_draft::words::{self, Spoilt, match_key};
use saylau_sheets::natural::natural;
use saylau_statement::Assumed;
use saylau_statement::compile::{BallotOption, ColumnSource, visible};
use saylau_tally::message::say;

use super::BallotSet;
use super::contests::{Contest, ONLY_CONSTITUENCY, Part, Vote};
use crate::propose::{BallotContext, Stop};

/// The separators between names in one cell that the counting engine supports.
pub(super) const SEPARATORS: [char; 2] = ['|', ';'];

/// All separators that people write between names in one cell.
const ALL_SEPARATORS: [char; 6] = ['|', ';', ',', '/', '+', '&'];

/// If more than one in this many ballots names several candidates, voters may have several votes.
const OVERVOTED_ONE_IN: u64 = 10;

/// A look-alike spelling that is at least this many times rarer than the usual one is merged with it as a typo.
const VARIANT_RARITY: u64 = 20;

/// The ballot paper of a constituency.
pub struct Paper {
    pub constituency: String,
    pub options: Vec<BallotOption>,
}

/// The names on the ballots of a contest, whether or not they may stand.
#[derive(Default)]
pub struct FoundNames {
    /// For each constituency, the ballots of each name, and the spoilt ones.
    pub votes: Vec<(Vec<(String, u64)>, u64)>,
    /// The names that the list of candidates or the first round allows.
    pub allowed: Option<Vec<String>>,
    /// The names that stand beside a code.
    pub coded: BTreeSet<String>,
    /// What the result calls the choices that are numbers or parties on the ballots.
    pub labels: BTreeMap<String, String>,
}

/// What a value in the column of choices means.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Meaning {
    Name(String),
    Spoilt(Spoilt),
    /// Several names in one cell, with this separator between them.
    Several(char),
}

/// The ballots that have one choice value in one constituency.
#[derive(Default)]
pub struct ValueCount<'a> {
    pub ballots: u64,
    pub spoilt: Option<Spoilt>,
    party: Option<&'a str>,
    /// The candidate's name from a neighbouring column, if the value is a code.
    name: Option<&'a str>,
}

/// Ballot counts keyed by choice value and constituency.
type ValueCounts<'a> = BTreeMap<(&'a str, &'a str), ValueCount<'a>>;

/// What is known about a ballot paper from sources other than the contest's own ballots.
pub(super) struct PriorKnowledge<'k> {
    /// The list of candidates.
    pub listed: Option<&'k [Candidate]>,
    /// For a runoff, its first round.
    pub first: Option<&'k Contest>,
}

/// Maps each option's name to its id. It is shared by all contests, so that a runoff reuses the first round's ids.
#[derive(Default)]
pub(super) struct Ids(BTreeMap<String, String>);

impl Ids {
    /// Returns the id for `name`, assigning one on first use. A name that `is_spelling` of another cannot be its own id.
    fn id_for(&mut self, name: &str, is_spelling: bool) -> String {
        let id = if can_be_id(name) && !is_spelling && !name.starts_with("option-") {
            name.to_owned()
        } else {
            format!("option-{}", self.0.len() + 1)
        };
        self.0.entry(name.to_owned()).or_insert(id).clone()
    }
}

/// Counts the ballots of `part` by choice value and constituency, skipping those that the status column marks as
/// spoilt.
pub fn count_values<'a>(part: &Part, all: &'a [BallotSet]) -> ValueCounts<'a> {
    let BallotSet { table, roles, .. } = &all[part.table];
    let (choice, area) = (&table.columns[part.choice], part.area.map(|area| &table.columns[area]));
    let party = roles.parties.get(&part.choice).map(|party| &table.columns[*party]);
    let named = roles.names.get(&part.choice).map(|named| &table.columns[*named]);
    let mut sums: FxHashMap<(usize, usize), (u64, usize)> = FxHashMap::default();
    for group in part.groups().filter(|group| !all[part.table].is_spoilt(*group)) {
        let area = area.map_or(0, |area| area.code(group));
        sums.entry((choice.code(group), area)).or_insert((0, group)).0 += table.ballots[group];
        if let (ColumnSource::Marks(columns), Some(Spoilt::Overvoted)) = (&choice.at, choice.spoilt[choice.code(group)])
        {
            let is_marked =
                |at: usize| words::is_marked(&table.columns[at].values[table.columns[at].code(group)]) == Some(true);
            (0..columns.len())
                .filter(|code| is_marked(columns[*code]))
                .for_each(|code| _ = sums.entry((code, area)).or_insert((0, group)));
        }
    }
    // A column of marks names its candidate even if nobody voted for them.
    if let (ColumnSource::Marks(columns), None) = (&choice.at, area) {
        (0..columns.len()).for_each(|code| _ = sums.entry((code, 0)).or_default());
    }
    let mut values = ValueCounts::new();
    for ((code, place), (ballots, group)) in BTreeMap::from_iter(sums) {
        let found = values
            .entry((&choice.values[code], area.map_or(ONLY_CONSTITUENCY, |area| &area.values[place])))
            .or_default();
        found.ballots += ballots;
        found.spoilt = choice.spoilt[code];
        found.name = named.map(|named| named.values[named.code(group)].as_str()).filter(|name| !name.is_empty());
        found.party = party.map(|party| party.values[party.code(group)].as_str()).filter(|party| !party.is_empty());
    }
    let read = &all[part.table];
    let in_file = part.groups().next().and_then(|group| read.contest_in_file(group));
    if let Some(contest) = in_file.filter(|contest| read.lists_options(contest)) {
        let areas: BTreeSet<&str> = values.keys().map(|(_, area)| *area).collect();
        for value in areas.into_iter().flat_map(|area| contest.choices.iter().map(move |name| (name.as_str(), area))) {
            values.entry(value).or_default();
        }
    }
    values
}

impl BallotSet {
    /// Whether the files themselves list the options for `part`, in their headers or in a voting system's export.
    fn has_printed_paper(&self, part: &Part) -> bool {
        let in_file = part.groups().next().and_then(|group| self.contest_in_file(group));
        matches!(self.table.columns[part.choice].at, ColumnSource::Marks(_))
            || in_file.is_some_and(|contest| self.lists_options(contest))
    }

    /// Whether the status column marks the ballots of `group` as spoilt.
    pub fn is_spoilt(&self, group: usize) -> bool {
        self.roles.status.as_ref().is_some_and(|(at, spoilt)| spoilt[self.table.columns[*at].code(group)])
    }
}

/// Fills in the ballot papers of `contest` and the meaning of each choice value. Returns the assumptions made, such as
/// merged spellings.
pub(super) fn build_papers(
    contest: &mut Contest,
    all: &[BallotSet],
    known: &PriorKnowledge,
    ids: &mut Ids,
    ledger: &mut Ledger,
    asking: &BallotContext,
) -> Result<Vec<Assumed>, Stop> {
    let mut values = ValueCounts::new();
    for (value, more) in contest.parts.iter().flat_map(|part| count_values(part, all)) {
        let found = values.entry(value).or_default();
        *found = ValueCount { ballots: found.ballots + more.ballots, party: found.party.or(more.party), ..more };
    }
    let listed = allowed_candidates(contest, &values, known, asking).map(|all| with_lines(all, &values, asking));
    let is_marked = contest.parts.iter().all(|part| all[part.table].has_printed_paper(part));
    let mut names =
        NameResolver { contest, all, meanings: BTreeMap::new(), votes: BTreeMap::new(), values: &values, asking };
    names.assign_meanings(listed.as_deref());
    if !is_marked && contest.in_file.is_none() {
        names.find_multiple_names()?;
    }
    let mut assumed = names.map_booleans();
    names.count();
    assumed.extend(names.merge_spellings(listed.is_some() || is_marked));
    names.warn_of_hidden(ledger);
    for name in names.votes.keys().filter(|name| names.is_written_in(name) && names.ballots(name) > 0) {
        assumed.push(say!("the law has no names written in: the votes of {name} are not counted, and you have to say what they are").into());
    }
    let papers = names.papers(
        listed.as_deref().filter(|all| {
            known.first.is_none()
                && (!asking.hints.is_runoff || all.iter().filter(|one| role(&one.name).is_none()).count() <= 2)
        }),
        known.first,
        ids,
    );
    let mut votes: BTreeMap<&str, (Vec<_>, u64)> = BTreeMap::new();
    for ((value, constituency), found) in &values {
        votes.entry(constituency).or_default().1 +=
            if matches!(names.meanings[*value], Meaning::Spoilt(_)) { found.ballots } else { 0 };
    }
    for (name, places) in &names.votes {
        for (constituency, own) in places {
            votes.entry(constituency).or_default().0.push((name.clone(), *own));
        }
    }
    let found = FoundNames {
        votes: votes.into_values().collect(),
        allowed: listed.as_ref().map(|all| all.iter().map(|one| one.name.clone()).collect()),
        labels: super::labels::find(contest, all, asking).unwrap_or_default(),
        coded: values.values().filter_map(|found| found.name).map(str::to_owned).collect(),
    };
    (contest.meanings, contest.papers, contest.names) = (names.meanings, papers, found);
    if let Some(first) = known.first {
        super::labels::ensure_same(first, contest, all, asking)?;
    }
    contest.is_closed = listed.is_some() || is_marked || asking.choices.answers();
    Ok(assumed)
}

/// A cell and, where a voter has several votes, its parts: a candidate may never stand alone on a ballot.
pub(super) fn possible_names<'v>(value: &'v str, asking: &BallotContext) -> impl Iterator<Item = &'v str> + use<'v> {
    let parts = (asking.choices.votes_each > Some(1)).then(|| value.split(ALL_SEPARATORS).map(str::trim));
    parts.into_iter().flatten().chain([value])
}

/// The candidates allowed in `contest`, from its first round or the user's table; `None` if neither applies.
fn allowed_candidates(
    contest: &Contest,
    values: &ValueCounts,
    known: &PriorKnowledge,
    asking: &BallotContext,
) -> Option<Vec<Candidate>> {
    if let Some(first) = known.first {
        let of_paper = |paper: &Paper| {
            let of = |one: &BallotOption| Candidate {
                name: one.name.clone(),
                code: known
                    .listed
                    .into_iter()
                    .flatten()
                    .find(|listed| listed.name == one.name)
                    .and_then(|listed| listed.code.clone()),
                constituency: Some(paper.constituency.clone()),
                party: one.party.clone(),
                facts: Facts::default(),
            };
            paper.options.iter().map(of).collect::<Vec<_>>()
        };
        return Some(first.papers.iter().flat_map(of_paper).collect());
    }
    let listed = known.listed?;
    let found: BTreeSet<String> =
        values.keys().flat_map(|(value, _)| possible_names(value, asking)).map(match_key).collect();
    let is_found =
        |one: &Candidate| [&one.name].into_iter().chain(&one.code).any(|called| found.contains(&match_key(called)));
    let is_placed = listed.iter().any(|one| one.constituency.is_some());
    let is_own = |one: &&Candidate| match contest.vote {
        Vote::Only if contest.name.is_empty() => {
            !is_placed || one.constituency.is_some() == contest.in_constituencies || is_found(one)
        }
        Vote::Candidate if is_placed => one.constituency.is_some(),
        Vote::List if is_placed => one.constituency.is_none(),
        _ => is_found(one),
    };
    let mut own: Vec<Candidate> = listed.iter().filter(is_own).cloned().collect();
    // If all names of an office are shortened, the questions about them need the full ones.
    if own.is_empty() && contest.vote == Vote::Only {
        own.extend(listed.iter().filter(|one| values.keys().any(|(value, _)| is_short_for(value, &one.name))).cloned());
    }
    // With one name on the ballot paper, people vote for or against it.
    let answer =
        |wanted: bool| values.keys().map(|(value, _)| *value).find(|value| words::answer(value) == Some(wanted));
    if let ([only], false) = (&mut own[..], asking.choices.answers()) {
        only.code = answer(true).map(str::to_owned).or(only.code.take());
        let against = |code: &str| Candidate {
            name: AGAINST_ALL.to_owned(),
            code: Some(code.to_owned()),
            party: None,
            ..only.clone()
        };
        let against = answer(false).map(against);
        own.extend(against);
    }
    // The table of candidates may cover only one of the two votes. Contests that no column calls constituencies may
    // be other offices.
    let are_offices = contest.parts.iter().any(|part| part.area.is_some() && part.area == part.paper)
        && !values.keys().all(|(_, constituency)| words::has_digit(constituency));
    (!own.is_empty() || !asking.has_two_votes() || are_offices).then_some(own)
}

/// Adds the lines that no table of candidates has: "against all" in every spelling that the ballots have, and those of
/// `--others`.
fn with_lines(mut listed: Vec<Candidate>, values: &ValueCounts, asking: &BallotContext) -> Vec<Candidate> {
    let is_line = |name: &String| role(name) == Some("against-all");
    let meant = asking.hints.same.iter().map(|(_, name)| visible(name));
    let spellings: BTreeSet<String> =
        values.keys().map(|(value, _)| visible(value)).chain(meant).filter(is_line).collect();
    for spelling in spellings {
        let name = listed.iter().map(|one| &one.name).find(|name| is_line(name)).unwrap_or(&spelling).clone();
        listed.push(Candidate { name, code: Some(spelling), constituency: None, party: None, facts: Facts::default() });
    }
    let meant = values.keys().map(|(value, _)| visible(asking.hints.renamed(value).unwrap_or(value)));
    for name in meant.filter(|name| asking.hints.is_others(name)).collect::<BTreeSet<_>>() {
        if listed.iter().all(|one| one.name != name) {
            listed.push(Candidate { name, code: None, constituency: None, party: None, facts: Facts::default() });
        }
    }
    listed
}

/// Works out what each choice value of a contest means: a name, a spoilt ballot or several names.
struct NameResolver<'n> {
    contest: &'n Contest,
    all: &'n [BallotSet],
    values: &'n ValueCounts<'n>,
    meanings: BTreeMap<String, Meaning>,
    /// The number of ballots for each name, by constituency.
    votes: BTreeMap<String, BTreeMap<&'n str, u64>>,
    asking: &'n BallotContext<'n>,
}

impl NameResolver<'_> {
    /// Gives each value its initial meaning: from `--same` and `--invalid`, else from the list of candidates, else from
    /// the usual words for spoilt ballots.
    fn assign_meanings(&mut self, listed: Option<&[Candidate]>) {
        let hints = self.asking.hints;
        let listed = Candidate::by_name(listed.into_iter().flatten());
        // If answers are only added up, without a rule, an abstention is an answer of its own.
        let has_answers =
            !self.asking.choices.answers() && self.values.keys().any(|(value, _)| words::answer(value) == Some(true));
        // The readers of exports and forms have their own words for blank ballots.
        let is_nobody = |name: &str| {
            self.contest.in_file.is_none()
                && ((is_abstention(name) && !has_answers) || (!self.asking.insists && is_hidden(name)))
        };
        let is_single_vote_in_form = self.asking.choices.decides()
            && self.asking.choices.has_one_vote()
            && self.contest.in_file.as_ref().is_some_and(|contest| !contest.ranked)
            && !self.is_exported();
        for ((value, _), found) in self.values {
            let same = hints.renamed(&visible(value)).map(visible);
            let beside = found.name.filter(|_| listed(value).is_none()).map(|name| self.name_for_code(value, name));
            let name = same.clone().or(beside).unwrap_or_else(|| visible(value));
            // An option may name a candidate whom the ballots have by a code.
            let candidate = listed(&name);
            let in_list = candidate.map(|one| one.name.as_str()).filter(|_| !value.is_empty());
            let is_invalid = hints.invalid.iter().any(|word| word.trim() == name || Some(word.trim()) == in_list);
            let renamed = in_list.filter(|_| same.is_none()).and_then(|name| listed(hints.renamed(name)?));
            let spoilt = if same.is_some() {
                Spoilt::from_cell(&name).filter(|_| name != visible(value))
            } else {
                found.spoilt.or_else(|| found.name.and_then(Spoilt::from_cell))
            };
            let meaning = match (renamed.or(candidate), spoilt) {
                _ if is_invalid => Meaning::Spoilt(Spoilt::Invalid),
                (Some(one), _) if !value.is_empty() => Meaning::Name(one.name.clone()),
                (_, Some(spoilt)) => Meaning::Spoilt(spoilt),
                // A form may have a column of marks for them.
                _ if same.is_none() && counts_invalid(&name) && Spoilt::from_cell(&name).is_some() => {
                    Meaning::Spoilt(Spoilt::Invalid)
                }
                _ if same.is_none() && self.asking.choices.answers() && words::is_all(&name, "abstains") => {
                    Meaning::Spoilt(Spoilt::Blank)
                }
                _ if same.is_none() && is_single_vote_in_form && words::heads_blank(&name) => {
                    Meaning::Spoilt(Spoilt::Blank)
                }
                _ if name.is_empty() || (same.is_none() && is_nobody(&name)) => Meaning::Spoilt(Spoilt::Blank),
                _ => Meaning::Name(name),
            };
            self.meanings.insert((*value).to_owned(), meaning);
        }
    }

    /// The name to show for a candidate `code`: `name`, with the code appended if a namesake has a different code.
    fn name_for_code(&self, code: &str, name: &str) -> String {
        let is_shared = self
            .values
            .iter()
            .any(|((other, _), found)| found.name == Some(name) && match_key(other) != match_key(code));
        visible(&if is_shared { format!("{name} ({code})") } else { name.to_owned() })
    }

    /// In a yes/no vote, maps database booleans such as `t` and `0` to Yes and No, unless the header asks who is
    /// against or gives other codes.
    fn map_booleans(&mut self) -> Vec<Assumed> {
        let header = |part: &Part| &self.all[part.table].table.columns[part.choice].header;
        let mut titles = self.contest.parts.iter().map(header).chain([&self.contest.name]);
        let is_truth = |meaning: &Meaning| !matches!(meaning, Meaning::Name(name) if words::parse_boolean(name).or(words::answer(name)).is_none());
        if !self.asking.choices.answers()
            || titles.any(|title| words::has(title, "opposes") || words::votes::reverses_codes(title))
            || self
                .all
                .iter()
                .flat_map(|read| read.files.titles.iter().flatten())
                .any(|title| words::votes::reverses_codes(title))
            || !self.meanings.values().all(is_truth)
        {
            return Vec::new();
        }
        let mut assumed = Vec::new();
        for meaning in self.meanings.values_mut() {
            if let Meaning::Name(name) = meaning
                && let Some(is_yes) = words::parse_boolean(name).filter(|_| words::answer(name).is_none())
            {
                let answer = if is_yes { "Yes" } else { "No" };
                assumed.push(say!("“{}” counts as “{}”", name.as_str(), answer).into());
                answer.clone_into(name);
            }
        }
        assumed
    }

    /// Finds cells that hold several names. They are overvotes if a voter has one vote; if there are many, asks the
    /// user.
    fn find_multiple_names(&mut self) -> Result<(), Stop> {
        let choices = self.asking.choices;
        let alone: BTreeSet<String> = self.meanings.keys().map(|value| match_key(value)).collect();
        let votes_each = choices.votes_each.unwrap_or(1);
        let mut several = BTreeSet::new();
        for (value, meaning) in
            self.meanings.iter_mut().filter(|(value, meaning)| **meaning == Meaning::Name(visible(value)))
        {
            let are_names = |sign: &char| {
                let known = value
                    .split(*sign)
                    .filter(|part| !match_key(part).is_empty())
                    .filter(|part| {
                        alone.contains(&match_key(part))
                            || self.asking.listed.contains(&saylau_sheets::alike::fold(part.trim()))
                    })
                    .count();
                // A name may hold a comma or a slash.
                value.contains(*sign)
                    && (known == value.split(*sign).count()
                        || (*sign == ','
                            && known > 0
                            && votes_each > 1
                            && value.split(',').all(|part| is_personal_name(part.trim())))
                        || *sign == '|'
                        || (*sign == ';' && (known > 0 || votes_each > 1)))
            };
            let is_said = self.asking.hints.same.iter().any(|(_, name)| *name == *value)
                || self.asking.listed.contains(&saylau_sheets::alike::fold(value));
            // One answer may be written in two languages.
            let answers: BTreeSet<Option<bool>> =
                value.split(ALL_SEPARATORS).map(|part| words::answer(part.trim())).collect();
            if let (Some(Some(_)), 1, Some((first, _))) =
                (answers.first(), answers.len(), value.split_once(ALL_SEPARATORS))
            {
                *meaning = Meaning::Name(visible(first));
            } else if let Some(sign) = ALL_SEPARATORS.into_iter().find(are_names).filter(|_| !is_said) {
                several.insert(value.clone());
                *meaning = if votes_each > 1 { Meaning::Several(sign) } else { Meaning::Spoilt(Spoilt::Overvoted) };
            }
        }
        let ballots = |all: bool| {
            self.values
                .iter()
                .filter(|((value, _), _)| all || several.contains(*value))
                .map(|(_, found)| found.ballots)
                .sum::<u64>()
        };
        let (several, all) = (ballots(false), ballots(true));
        let signs: BTreeSet<char> = self
            .meanings
            .values()
            .filter_map(|meaning| if let Meaning::Several(sign) = meaning { Some(*sign) } else { None })
            .collect();
        // The reader of typed lists would find a separator in each file by itself, or none.
        let stays = self.asking.insists || self.all.iter().any(|read| read.files.paths.len() > 1);
        // Only the readers of forms and lists allow a separator after the last name.
        let ends_in_sign = |cell: &String| signs.iter().any(|sign| cell.ends_with(*sign));
        let is_form = choices.kind == DraftKind::Custom
            && self.meanings.keys().any(ends_in_sign)
            && self.all.iter().all(|read| read.files.voters.columns.is_empty() && read.files.voters.weight.is_none());
        if is_form || signs.len() > 1 || (signs.iter().any(|sign| !SEPARATORS.contains(sign)) && !stays) {
            return Err(Stop::NoBallots);
        }
        if several > all / OVERVOTED_ONE_IN && choices.kind == DraftKind::Custom && choices.votes_each.is_none() {
            let most = self.meanings.keys().map(|value| value.split(ALL_SEPARATORS).count()).max().unwrap_or(2);
            let (question, ways) = how_many_votes(several, all, choices.likely_votes(most));
            return Err(self.asking.unclear(Check::VotesEach, question, ways));
        }
        Ok(())
    }

    /// Recomputes the ballots per name. Cells with several names are split, and their parts get a meaning too.
    fn count(&mut self) {
        self.votes.clear();
        for ((value, constituency), found) in self.values {
            let parts: Vec<&str> = match self.meanings[*value] {
                Meaning::Several(sign) => value.split(sign).map(str::trim).filter(|part| !part.is_empty()).collect(),
                _ => vec![value],
            };
            for part in parts {
                if let Meaning::Name(name) = self
                    .meanings
                    .entry(part.to_owned())
                    .or_insert_with(|| Meaning::Name(visible(self.asking.hints.renamed(part).unwrap_or(part))))
                {
                    *self.votes.entry(name.clone()).or_default().entry(constituency).or_default() += found.ballots;
                }
            }
        }
    }

    fn ballots(&self, name: &str) -> u64 {
        self.votes[name].values().sum()
    }

    /// Whether both names occur in a common constituency.
    fn stand_together(&self, one: &str, other: &str) -> bool {
        self.votes[one].keys().any(|constituency| self.votes[other].contains_key(constituency))
    }

    /// Warns of ballots that count as blank because their choice was redacted.
    fn warn_of_hidden(&self, ledger: &mut Ledger) {
        let hides = |value: &str| says_that_it_hides(value) || value.starts_with(['*', '█']);
        let is_blank = |value: &str| self.meanings[value] == Meaning::Spoilt(Spoilt::Blank);
        let hidden = || self.values.iter().filter(|((value, _), _)| hides(value) && is_blank(value));
        if let Some(((value, _), _)) = hidden().next() {
            let (ballots, example) = (hidden().map(|(_, found)| found.ballots).sum::<u64>(), visible(value));
            ledger.warn(Check::BlankBallots, say!(
                "{ballots} {ballots|ballot has|ballots have} cells that are blacked out (“{example}”); they count as blank, and the votes in them could change the outcome"
            ));
        }
    }

    /// Whether all ballots of the contest come from a voting system's export.
    fn is_exported(&self) -> bool {
        self.contest.parts.iter().all(|part| self.all[part.table].is_export())
    }

    /// The names that consist of `bare` followed by something in brackets.
    fn bracketed(&self, bare: &str) -> impl Iterator<Item = &String> + use<'_> {
        let bare = match_key(bare);
        self.votes.keys().filter(move |name| in_brackets(name).is_some_and(|(own, _)| match_key(own) == bare))
    }

    /// Merges spellings of one name, and synonyms for one answer, into the usual form. Returns an assumption per merge.
    fn merge_spellings(&mut self, is_closed: bool) -> Vec<Assumed> {
        let answers = self.asking.choices.answers();
        let kind = |name: &str| match (role(name), words::answer(name).filter(|_| answers)) {
            (Some(role @ "against-all"), _) => role.to_owned(),
            (_, Some(answer)) => answer.to_string(),
            _ => match_key(name),
        };
        let mut alike: BTreeMap<String, Vec<&String>> = BTreeMap::new();
        self.votes
            .keys()
            .filter(|_| !is_closed || answers)
            .for_each(|name| alike.entry(kind(name)).or_default().push(name));
        let is_a_name = |name: &str| name.starts_with(char::is_uppercase) && name.contains(char::is_lowercase);
        let usual = |kind: &str| {
            alike
                .get(kind)?
                .iter()
                .copied()
                .max_by_key(|name| (!mixes_scripts(name), is_a_name(name), self.ballots(name)))
        };
        let mut same = BTreeMap::new();
        for name in self.votes.keys().filter(|name| !self.asking.hints.same.iter().any(|(_, said)| said == *name)) {
            let is_sure = |usual: &str| match_key(name) != match_key(usual) || is_sure_spelling(name, usual);
            let is_slip = |usual: &str| {
                self.stand_together(name, usual)
                    && (VARIANT_RARITY * self.ballots(name) <= self.ballots(usual)
                        || never_meet(&self.contest.parts, &self.meanings, self.all, name, usual))
            };
            // The party may follow the name in brackets.
            let bare = || {
                usual(&match_key(in_brackets(name)?.0)).filter(|usual| {
                    self.stand_together(name, usual)
                        && never_meet(&self.contest.parts, &self.meanings, self.all, name, usual)
                })
            };
            // ES&S appends a candidate's number in some columns or files only. Different numbers mean different people.
            let numbered = || {
                let (bare, number) = in_brackets(name).filter(|_| self.is_exported())?;
                let usual = usual(&match_key(bare)).filter(|usual| self.stand_together(name, usual))?;
                (number.parse::<u64>().is_ok() && self.bracketed(bare).count() == 1).then_some(usual)
            };
            let usual = usual(&kind(name)).filter(|usual| *usual != name && (is_sure(usual) || is_slip(usual)));
            same.extend(usual.or_else(bare).or_else(numbered).map(|usual| (name.clone(), usual.clone())));
        }
        for meaning in self.meanings.values_mut() {
            if let Meaning::Name(name) = meaning
                && let Some(usual) = same.get(name)
            {
                name.clone_from(usual);
            }
        }
        self.count();
        same.iter().map(|(name, usual)| say!("“{}” counts as “{}”", name, usual).into()).collect()
    }

    /// Builds the ballot paper of each constituency that has ballots, ordered like the list of candidates or else
    /// alphabetically.
    fn papers(&self, listed: Option<&[Candidate]>, first: Option<&Contest>, ids: &mut Ids) -> Vec<Paper> {
        let mut names: BTreeMap<&str, Vec<&str>> =
            self.values.keys().map(|(_, constituency)| (*constituency, Vec::new())).collect();
        let is_alone = names.len() == 1;
        let mut parties: BTreeMap<&str, String> = BTreeMap::new();
        for one @ Candidate { name, constituency, party, .. } in listed.into_iter().flatten() {
            parties.extend(party.clone().map(|party| (name.as_str(), party)));
            let is_placed = constituency.is_some() && self.contest.parts.iter().any(|part| part.area.is_some());
            let has_votes = |here: &str| self.votes.get(name).is_some_and(|votes| votes.contains_key(here));
            for (here, names) in &mut names {
                let stands = if is_placed { one.stands_in(here) } else { is_alone || has_votes(here) };
                names.extend((stands && !names.contains(&name.as_str())).then_some(name.as_str()));
            }
        }
        for (name, votes) in self.votes.iter().filter(|_| listed.is_none()) {
            for constituency in votes.keys() {
                names.entry(constituency).or_default().push(name);
            }
        }
        for ((value, _), found) in self.values {
            if let (Meaning::Name(name), Some(party)) = (&self.meanings[*value], found.party) {
                parties.entry(name).or_insert_with(|| visible(party));
            }
        }
        let before = first.into_iter().flat_map(|first| &first.papers).flat_map(|paper| &paper.options);
        parties.extend(before.filter_map(|one| Some((one.name.as_str(), one.party.clone()?))));
        let mut papers = Vec::new();
        for (constituency, mut names) in names.into_iter().filter(|(constituency, _)| !constituency.is_empty()) {
            self.sort_options(&mut names, listed.is_some());
            names.retain(|name| !self.is_written_in(name));

            let standing = |name: &str| BallotOption {
                id: ids.id_for(
                    name,
                    !self.votes.contains_key(name)
                        && matches!(self.meanings.get(name), Some(Meaning::Name(other)) if other != name),
                ),
                name: name.to_owned(),
                role: self.role(name),
                party: parties.get(name).cloned(),
            };
            papers.push(Paper {
                constituency: constituency.to_owned(),
                options: names.into_iter().map(standing).collect(),
            });
        }
        papers.sort_by(|one, other| natural(&one.constituency, &other.constituency));
        papers
    }

    /// Sorts `names` into the order they have in the file. A question has its answers even if all ballots are spoilt.
    fn sort_options(&self, names: &mut Vec<&str>, is_listed: bool) {
        let part = &self.contest.parts[0];
        let choice = &self.all[part.table].table.columns[part.choice];
        if matches!(choice.at, ColumnSource::Marks(_)) && !is_listed {
            names.sort_by_cached_key(|name| choice.values.iter().position(|value| visible(value) == *name));
        }
        if let Some(in_file) = self.contest.in_file.as_ref().filter(|_| !is_listed) {
            let places: BTreeMap<String, usize> = in_file.choices.iter().map(|name| visible(name)).zip(0..).collect();
            let is_no = |name: &str| self.asking.choices.answers() && words::answer(name) == Some(false);
            names.sort_by_key(|name| (is_no(name), places.get(*name).copied().unwrap_or(usize::MAX)));
        }
        if names.is_empty() && self.asking.choices.answers() {
            names.push("Yes");
        }
    }

    /// Whether `name` is an export's write-in line in an election whose rule allows no write-ins.
    fn is_written_in(&self, name: &str) -> bool {
        self.contest.in_file.is_some() && role(name) == Some("write-in") && self.role(name).is_none()
    }

    /// The special role of the option `name` in `election.toml`, such as `yes`, `withdrawn` or `against-all`.
    fn role(&self, name: &str) -> Option<&'static str> {
        if self.asking.choices.answers() {
            return words::answer(name).map(|yes| if yes { "yes" } else { "no" });
        }
        if self.contest.in_file.iter().flat_map(|contest| &contest.withdrawn).any(|gone| visible(gone) == name) {
            return Some("withdrawn");
        }
        role(name).filter(|role| {
            *role == "against-all" || (*role == "write-in" && self.asking.choices.kind == DraftKind::Custom)
        })
    }
}

/// Whether no polling station has both names, as happens when each clerk keeps to one spelling.
pub fn never_meet(
    parts: &[Part],
    meanings: &BTreeMap<String, Meaning>,
    all: &[BallotSet],
    one: &str,
    other: &str,
) -> bool {
    let mut stations: FxHashMap<&String, [bool; 2]> = FxHashMap::default();
    for part in parts {
        let BallotSet { table, roles, .. } = &all[part.table];
        let (choice, station) = (&table.columns[part.choice], &table.columns[roles.stations.unwrap_or(table.file())]);
        let is = |name: &str| {
            choice
                .values
                .iter()
                .map(|value| matches!(meanings.get(value), Some(Meaning::Name(own)) if own == name))
                .collect::<Vec<_>>()
        };
        let (is_one, is_other) = (is(one), is(other));
        for group in part.groups().filter(|group| is_one[choice.code(*group)] || is_other[choice.code(*group)]) {
            let has = stations.entry(&station.values[station.code(group)]).or_default();
            *has = [has[0] || is_one[choice.code(group)], has[1] || is_other[choice.code(group)]];
            if *has == [true; 2] {
                return false;
            }
        }
    }
    true
}
