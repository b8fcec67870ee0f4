//! Sorts the rows of all tables into contests and rounds.

use std::collections::{BTreeMap, BTreeSet};

use rustc_hash::FxHashMap;
use saylau_i18n::message::{Message, msg};
use saylau_manifest::VersionOrder;
use saylau_tally::count::Account;
use saylau_tally::election::Role as OptionRole;
use saylau_tally::{Kind, Rule};

use super::agenda::{self, Item, Terms};
use super::paper::{Meaning, Paper};
use super::papers::OtherContests;
use super::votes::Vote;
use super::{Answer, Argument, ImportError, Request, Role, group_by, places};
use crate::count::row_set::RowSet;
use crate::dictionary::names::{answer_key, has_initials, is_contender, is_mixed_case, kazakh_letters, key};
use crate::dictionary::words;
use crate::questions::asker::{Confirm, question_subject};
use crate::questions::{Asker, Check, listed};
use crate::table::{Shape, Table};

/// The value of `--confirm` for a table whose columns are party lists.
const ARE_LISTS: &str = "lists-or-people=lists";

/// The rows of one table that belong to one round of one contest. Each becomes a `[[source]]`.
pub(crate) struct Part<'t> {
    pub table: &'t Table,
    pub vote: &'t Vote,
    /// The name of the contest in the table; empty if it has none.
    pub title: String,
    pub is_runoff: bool,
    /// Whether a status marks these ballots as spoilt.
    pub is_spoilt: bool,
    /// The columns that select the rows, each with the cells that they have in it.
    pub selection: BTreeMap<usize, Vec<String>>,
    pub rows: RowSet,
    /// The meaning and votes of each label that occurs, by the label's index.
    pub labels: BTreeMap<usize, (Meaning, u64)>,
    /// The column of the constituency, and the columns that together name the station.
    pub constituency: Option<usize>,
    pub station: Vec<usize>,
    /// The columns in which ballot numbers restart.
    pub within: Vec<usize>,
}

impl Part<'_> {
    pub(crate) fn contains_ballots(&self) -> bool {
        self.table.contains_ballots()
    }

    /// Returns the columns that distinguish protocols: the station and the version.
    pub(crate) fn protocol(&self) -> Vec<usize> {
        self.station.iter().copied().chain(self.table.column(Role::Version)).collect()
    }

    /// Returns the name of the option that a label stands for.
    pub(crate) fn name(&self, label: usize) -> Option<&str> {
        match self.labels.get(&label)? {
            (Meaning::Option(name), _) => Some(name),
            _ => None,
        }
    }

    /// Returns the labels that have this meaning, as they are written.
    pub(crate) fn labels_for(&self, meaning: Meaning) -> impl Iterator<Item = &String> {
        let own = self.labels.iter().filter(move |(_, (own, _))| *own == meaning);
        own.map(|(label, _)| &self.vote.labels[*label])
    }

    /// Returns the names of the candidates and lists that have votes.
    pub(crate) fn contenders(&self) -> impl Iterator<Item = &str> {
        let with_votes = self.labels.iter().filter(|(_, (_, votes))| *votes > 0);
        with_votes.filter_map(|(label, _)| self.name(*label)).filter(|name| is_contender(name))
    }

    /// Returns the most names that one row marks, and the first such row.
    pub(crate) fn most_choices(&self) -> Option<(usize, usize)> {
        self.rows.iter().map(|row| (self.choices(row), row)).min_by_key(|(choices, _)| std::cmp::Reverse(*choices))
    }

    /// Returns the number of names that a row marks.
    pub(crate) fn choices(&self, row: usize) -> usize {
        self.vote.entries(row).filter(|(label, figure)| *figure > Some(0) && self.name(*label).is_some()).count()
    }

    /// Returns the distinct cells of a column, each with its first row.
    pub(crate) fn cells(&self, column: usize) -> Vec<(&str, usize)> {
        places::distinct(self, &self.table.rows.columns[column])
    }

    /// Returns `true` if some row has a cell in a column.
    pub(crate) fn is_filled(&self, column: usize) -> bool {
        let cells = &self.table.rows.columns[column];
        cells.runs(&self.rows).any(|(_, code)| !cells.values[code].is_empty())
    }

    /// Returns the file and line where a label first occurs.
    pub(crate) fn place_of(&self, label: usize) -> String {
        if label < self.vote.question.candidates.len() {
            return self.table.header_place();
        }
        let row = self.rows.iter().find(|row| self.vote.entries(*row).any(|(own, _)| own == label));
        row.map_or_else(|| self.table.name(), |row| self.table.place(row))
    }
}

/// The ballot paper of one constituency.
#[derive(Default)]
pub(crate) struct BallotPaper {
    /// The constituency; empty if the contest has none.
    pub constituency: String,
    pub names: Vec<String>,
    pub seats: Option<u64>,
    pub voters: Option<u64>,
}

/// One round of one contest.
#[derive(Default)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub(crate) struct Contest<'t> {
    pub id: String,
    pub title: Option<Message>,
    /// The kind, with [`Kind::Majilis`] resolved to one of its votes.
    pub kind: Kind,
    pub terms: Terms,
    pub is_for_lists: bool,
    pub is_runoff: bool,
    /// The index of the first round.
    pub follows: Option<usize>,
    pub parts: Vec<Part<'t>>,
    pub papers: Vec<BallotPaper>,
    /// Whether the user gave the ballot papers.
    pub is_paper_given: bool,
    /// The other spellings of places, each with the name that it stands for.
    pub spellings: BTreeMap<String, String>,
    pub is_ranked: bool,
    /// The order of the versions of protocols, if there are several.
    pub versions: Option<VersionOrder>,
    /// The votes for each voter, and the seats, if the files state them.
    pub votes_each: Option<u64>,
    pub seats: Option<u64>,
}

impl Contest<'_> {
    /// Creates an empty contest for an election with one vote. That of the Majilis is then for lists.
    pub(super) fn single_vote(terms: Terms) -> Self {
        let kind = if terms.choices.kind == Kind::Majilis { Kind::MajilisList } else { terms.choices.kind };
        Self { kind, is_for_lists: terms.choices.is_for_lists() || kind == Kind::MajilisList, terms, ..Self::default() }
    }

    /// Returns `true` if the ballot papers come from the user or from the first round.
    pub(super) fn has_known_papers(&self) -> bool {
        self.is_paper_given || self.follows.is_some()
    }
}

/// Returns whether a cell names the runoff or the first round, or `None` if it names neither.
pub(crate) fn is_runoff(cell: &str) -> Option<bool> {
    let cell = cell.trim_end_matches(".0");
    let (first, second) = (words::has(cell, "first"), words::has(cell, "second"));
    (first != second).then_some(second)
}

/// Finds the contests of `tables`, with their constituencies, ballot papers and stations.
pub(crate) fn find<'t>(
    tables: &'t [Table],
    votes: &'t [Vec<Vote>],
    request: &Request,
    paper: &Paper,
    asker: &mut Asker,
) -> Result<Vec<Contest<'t>>, ImportError> {
    let mut parts: Vec<Part> = tables
        .iter()
        .zip(votes)
        .flat_map(|(table, votes)| votes.iter().map(move |vote| (table, vote)))
        .flat_map(|(table, vote)| split(table, vote, paper, asker))
        .collect();
    let terms = settle_terms(&mut parts, request, asker)?;
    let is_motion =
        |part: &Part| terms.get(&key(&part.title)).map_or(&request.choices, |own| &own.choices).is_question();
    let (mut motions, mut others): (Vec<&mut Part>, Vec<&mut Part>) =
        parts.iter_mut().partition(|part| is_motion(part));
    unify_names(&mut motions, true, request, paper);
    unify_names(&mut others, false, request, paper);
    let (runoffs, firsts): (Vec<Part>, Vec<Part>) = parts.into_iter().partition(|part| part.is_runoff);
    let is_lone_runoff = firsts.is_empty();
    let (firsts, runoffs) = if is_lone_runoff { (runoffs, firsts) } else { (firsts, runoffs) };
    let mut contests = if request.has_both_votes() {
        by_vote(firsts, request, paper, asker)
    } else {
        by_title(firsts, &terms, request, asker)
    };
    if is_lone_runoff {
        for contest in &mut contests {
            (contest.is_runoff, contest.title) = (true, Some(msg!("title-second-round")));
        }
    }
    add_runoffs(&mut contests, runoffs, asker);
    asker.finish()?;
    let count = contests.iter().filter(|contest| contest.follows.is_none()).count();
    for index in 0..contests.len() {
        let (earlier, rest) = contests.split_at_mut(index);
        let contest = &mut rest[0];
        let first = contest.follows.map(|first| &earlier[first]);
        contest.is_ranked = contest.parts.iter().any(|part| part.vote.question.is_ranked());
        contest.votes_each = contest.parts.iter().filter_map(super::ranks::most_points).max();
        places::find_constituencies(contest, first, request, paper, asker);
        places::find_stations(contest, paper, asker);
        super::single_ballots::pool(contest, request);
        contest.versions = super::versions::find_order(contest, request, asker);
        super::papers::fill(contest, OtherContests { first, is_one_of_several: count > 1 }, request, paper, asker);
    }
    Ok(contests)
}

/// Splits the rows of a vote by their contest, round and status.
fn split<'t>(table: &'t Table, vote: &'t Vote, paper: &Paper, asker: &mut Asker) -> Vec<Part<'t>> {
    let (contest, round) = (table.columns(Role::Contest), table.column(Role::Round));
    let is_status = |column: &usize| {
        matches!(table.roles[*column], None | Some(Role::Status))
            && table.contains_ballots()
            && table.filled(*column).iter().any(|value| paper.is_invalid(&value.text))
    };
    let status = (0..table.width()).filter(|column| !table.reduced.contains_key(column)).find(is_status);
    // A code may stand for another candidate in each constituency.
    let constituency = if paper.has_local_codes() {
        table.column(Role::Constituency).or(table.column(Role::Region)).or(table.column(Role::Place))
    } else {
        None
    };
    let columns: Vec<usize> = contest.iter().copied().chain(round).chain(status).chain(constituency).collect();
    let (keys, titles) = (table.joined(&columns), table.joined(&contest));
    let mut parts: Vec<Part> = Vec::new();
    let (mut part_of, mut known) = (vec![None; keys.values.len()], FxHashMap::default());
    for (rows, code) in keys.runs(&table.counted) {
        let row = rows.start;
        let index = *part_of[code].get_or_insert_with(|| {
            let is_second = round.map(|column| table.cell(row, column)).is_some_and(|cell| {
                is_runoff(paper.respelt(cell)).unwrap_or_else(|| {
                    let answers = [
                        Answer::new([Argument::same(cell, "1")], msg!("choice-first-round")),
                        Answer::new([Argument::same(cell, "2")], msg!("choice-runoff")),
                    ];
                    asker.ask(Check::Rounds, table.place(row), msg!("ask-which-round", cell), answers);
                    false
                })
            });
            for column in &contest {
                check_title(table, row, *column, asker);
            }
            let title = paper.respelt_place(titles.cell(row));
            let title = [title, &vote.title].into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join("/");
            let (is_runoff, is_spoilt) =
                (is_second || table.is_runoff, status.is_some_and(|column| paper.is_invalid(table.cell(row, column))));
            let index = *known
                .entry((key(&title), is_runoff, is_spoilt, constituency.map(|column| table.cell(row, column))))
                .or_insert(parts.len());
            if index == parts.len() {
                let (selection, rows, labels, station, within) = Default::default();
                parts.push(Part {
                    table,
                    vote,
                    title,
                    is_runoff,
                    is_spoilt,
                    selection,
                    rows,

                    labels,
                    constituency: None,
                    station,
                    within,
                });
            }
            for column in columns.iter().filter(|column| **column < table.width()) {
                let (cells, cell) =
                    (parts[index].selection.entry(*column).or_default(), table.cell(row, *column).to_owned());
                cells.extend((!cells.contains(&cell)).then_some(cell));
            }
            index
        });
        parts[index].rows.push_range(rows);
    }
    add_labels(&mut parts, constituency, paper);
    parts
}

/// Fills in the labels of the parts of one vote. `constituency` is the column in which codes have their meaning.
fn add_labels(parts: &mut [Part], constituency: Option<usize>, paper: &Paper) {
    let Some(&Part { table, vote, .. }) = parts.first() else { return };
    let is_whole = parts.len() == 1;
    let mut votes: Vec<Option<u64>> = vec![None; vote.labels.len()];
    let mut meanings: Vec<Option<Meaning>> = vec![None; vote.labels.len()];
    for part in parts {
        let mut found = (0..if is_whole { vote.question.candidates.len() } else { 0 }).collect::<Vec<_>>();
        for label in &found {
            votes[*label] = Some(0);
        }
        vote.for_each_entry(&part.rows, |_, label, figure| {
            let sum = votes[label].get_or_insert_with(|| {
                found.push(label);
                0
            });
            *sum = sum.saturating_add(figure.unwrap_or(0));
        });
        for label in found {
            let meaning = meanings[label].get_or_insert_with(|| {
                // A header that is known as a line of the protocol has that role, so any other names a candidate.
                let is_header = label < vote.question.candidates.len();
                let is_joined = !is_header
                    && !part.contains_ballots()
                    && vote.question.columns.len() > 1
                    && paper.renamed(&vote.labels[label]).is_none();
                let label = if is_joined { &vote.labels[label].replace('/', " ") } else { &vote.labels[label] };
                paper.meaning(label, part.contains_ballots() || is_header)
            });
            let coded = || paper.local_code(&vote.labels[label], table.cell(part.rows.nth(0), constituency?));
            let meaning = match coded() {
                _ if part.is_spoilt => Meaning::Account(Account::Invalid),
                Some(line) => Meaning::Option(line.name.clone()),
                None => meaning.clone(),
            };
            part.labels.insert(label, (meaning, votes[label].take().unwrap_or(0)));
        }
    }
}

/// Asks about a row whose contest is empty or a ditto mark, while other rows name theirs.
fn check_title(table: &Table, row: usize, column: usize, asker: &mut Asker) {
    let is_title = |cell: &str| cell.contains(char::is_alphanumeric) && !words::is(cell, "ditto");
    let cell = table.cell(row, column);
    if !is_title(cell) && table.values(column).iter().any(|value| is_title(&value.text)) {
        let answers = [
            Answer::advice(msg!("hint-fill-in-contest")),
            Answer::new([table.skip_option(column, cell)], msg!("choice-skip-rows")),
        ];
        let text = msg!("ask-row-without-contest", column = table.label(column));
        asker.ask(Check::Reading, table.place(row), text, answers);
    }
}

/// Returns the terms of each contest by the key of its title. Keeps only the parts of the one that `--contest` names.
fn settle_terms(
    parts: &mut Vec<Part>,
    request: &Request,
    asker: &mut Asker,
) -> Result<FxHashMap<String, Terms>, Message> {
    let is_lone_runoff = parts.iter().all(|part| part.is_runoff);
    let groups = group_by(parts.iter().filter(|part| is_lone_runoff || !part.is_runoff), |part| key(&part.title));
    let items: Vec<Item> = groups.iter().map(|parts| Item::new(parts)).collect();
    let keys: Vec<String> = groups.iter().map(|parts| key(&parts[0].title)).collect();
    let terms = agenda::settle(&items, request)?;
    if let Some(wanted) = &request.reading.contest {
        if parts.iter().all(|part| part.title.is_empty()) {
            return Err(msg!("contest-option-unneeded", wanted));
        }
        let index = agenda::find(&items, wanted)?;
        for part in parts.extract_if(.., |part| key(&part.title) != keys[index]).filter(|part| !part.vote.is_only) {
            part.vote.columns().into_iter().for_each(|column| asker.confirm(question_subject(part.table, column)));
        }
    }
    Ok(keys.into_iter().zip(terms).collect())
}

/// Gives all spellings of a name, or of an answer, the one that has the most votes.
fn unify_names(parts: &mut [&mut Part], are_motions: bool, request: &Request, paper: &Paper) {
    let confirmed = request.reading.same.iter().filter(|(written, name)| written == name);
    let confirmed: Vec<String> = confirmed.map(|(_, name)| key(name)).collect();
    let group = |name: &str| match words::option_role(name) {
        OptionRole::Yes | OptionRole::No if are_motions => answer_key(name),
        OptionRole::AgainstAll => answer_key(name),
        role @ OptionRole::WriteIn => format!("\0{role:?}"),
        _ if paper.line(name).is_some_and(|line| line.name == name) => format!("\0\0{name}"),
        _ if confirmed.contains(&key(name)) => key(name).chars().chain(kazakh_letters(name)).collect(),
        _ => key(name),
    };
    let mut votes: BTreeMap<String, u64> = BTreeMap::new();
    for (meaning, figure) in parts.iter().flat_map(|part| part.labels.values()) {
        if let Meaning::Option(name) = meaning {
            let sum = votes.entry(name.clone()).or_default();
            *sum = if paper.line(name).is_some() { u64::MAX } else { sum.saturating_add(*figure) };
        }
    }
    let mut by_votes: Vec<(&String, String)> = votes.keys().rev().map(|name| (name, group(name))).collect();
    by_votes.sort_by_key(|(name, _)| (votes[*name] == u64::MAX, is_mixed_case(name), votes[*name]));
    let usual: FxHashMap<&String, &String> = by_votes.iter().map(|(name, group)| (group, *name)).collect();
    let usual: FxHashMap<&String, &String> = by_votes.iter().map(|(name, group)| (*name, usual[group])).collect();
    for (meaning, _) in parts.iter_mut().flat_map(|part| part.labels.values_mut()) {
        if let Meaning::Option(name) = meaning {
            *name = usual[name].clone();
        }
    }
}

/// Makes a contest of the parts with each title.
fn by_title<'t>(
    parts: Vec<Part<'t>>,
    terms: &FxHashMap<String, Terms>,
    request: &Request,
    asker: &mut Asker,
) -> Vec<Contest<'t>> {
    let kind = Contest::single_vote(Terms::shared(request)).kind;
    let id_and_title = |part: &Part| {
        let is_term = |years| kind == Kind::Senate && words::has(&part.title, years);
        if is_term("six") {
            ("term-6".to_owned(), Some(msg!("title-six-year-term")))
        } else if is_term("three") {
            ("term-3".to_owned(), Some(msg!("title-three-year-term")))
        } else if part.title.is_empty() {
            ("contest".to_owned(), None)
        } else {
            (super::manifest::id(&part.title), None)
        }
    };
    let mut contests = Vec::new();
    for parts in group_by(parts, |part| key(&id_and_title(part).0)) {
        let (id, title) = id_and_title(&parts[0]);
        let terms = terms[&key(&parts[0].title)].clone();
        contests.push(Contest { id, title, parts, ..Contest::single_vote(terms) });
    }
    let has_one = !matches!(kind, Kind::Custom | Kind::Referendum)
        && !contests.iter().all(|contest| contest.id.starts_with("term-"));
    if contests.len() > 1 && has_one {
        let part = &contests[1].parts[0];
        let named = contests.iter().map(|contest| &contest.parts[0].title).filter(|title| !title.is_empty());
        let mut answers: Vec<Answer> = named.take(5).map(|title| Answer::only("contest", title)).collect();
        let columns = part.table.columns(Role::Contest);
        if !columns.is_empty() {
            let role = if kind.in_constituencies() { Role::Constituency } else { Role::Place };
            answers.push(part.table.answer(role, &columns, msg!("choice-places-of-election")));
        }
        let text = msg!(
            "ask-which-contest",
            contests = listed(contests.iter().map(|contest| contest.id.as_str())),
            kind = kind.name()
        );
        asker.ask(Check::SeveralVotes, part.table.place(part.rows.nth(0)), text, answers);
    }
    contests
}

/// Sorts parts into the vote in constituencies and the vote for party lists.
fn by_vote<'t>(parts: Vec<Part<'t>>, request: &Request, paper: &Paper, asker: &mut Asker) -> Vec<Contest<'t>> {
    let has_constituencies = request.has_local_papers();
    let known: FxHashMap<String, _> = request.known.iter().map(|line| (key(&line.name), line)).collect();
    let shown: Vec<Option<bool>> = parts
        .iter()
        .map(|part| {
            let line = if has_constituencies { part.contenders().find_map(|name| paper.line(name)) } else { None };
            let line = line.or_else(|| part.contenders().find_map(|name| known.get(&key(name)).copied()));
            let (says_lists, says_people) = (words::has(&part.title, "lists"), words::has(&part.title, "people"));
            if line.is_some() {
                line.map(|line| line.constituency.is_none())
            } else if part.vote.is_for_parties || says_lists != says_people {
                Some(part.vote.is_for_parties || says_lists)
            } else if part.contenders().filter(|name| words::has(name, "party-word")).count() > 1 {
                Some(true)
            } else if part.table.has(Role::Party)
                || (part.contenders().count() > 1 && part.contenders().all(has_initials))
            {
                Some(false)
            } else {
                places::has_own_names(part).filter(|has_own| *has_own).map(|_| false)
            }
        })
        .collect();
    let names = |is_lists| {
        let own = parts.iter().zip(&shown).filter(|(_, shown)| **shown == Some(is_lists));
        own.flat_map(|(part, _)| part.contenders().map(str::to_owned)).collect::<BTreeSet<_>>()
    };
    let (lists, people) = (names(true), names(false));
    let is_local = request.choices.kind == Kind::Maslikhat;
    let mut contests =
        [("constituencies", msg!("title-constituencies"), false), ("lists", msg!("title-party-lists"), true)].map(
            |(id, title, is_for_lists)| {
                let kind = match (is_local, is_for_lists) {
                    (true, _) => Kind::Maslikhat,
                    (false, true) => Kind::MajilisList,
                    (false, false) => Kind::MajilisConstituency,
                };
                let terms = Terms::shared(request);
                Contest { id: id.to_owned(), title: Some(title), kind, is_for_lists, terms, ..Contest::default() }
            },
        );
    for (part, shown) in parts.into_iter().zip(shown) {
        let has_column = part.table.has(Role::Constituency);
        check_lists_as_place(&part, asker);
        let is_for_lists = shown.unwrap_or_else(|| {
            if part.contenders().any(|name| lists.contains(name)) {
                true
            } else if part.contenders().any(|name| people.contains(name)) {
                false
            } else if !people.is_empty() && (!has_column || places::has_own_names(&part).is_some()) {
                // Next to a constituency vote, the list vote has the same names in several constituencies, or no
                // constituency.
                true
            } else if has_column && places::has_own_names(&part).is_none() {
                false
            } else if is_local && request.choices.seats.is_some_and(|seats| seats > 1)
                || request.reading.confirmed.iter().any(|entry| entry == ARE_LISTS)
            {
                true
            } else {
                ask_which_vote(&part, is_local, asker);
                false
            }
        });
        contests[usize::from(is_for_lists)].parts.push(part);
    }
    let mut contests: Vec<Contest> = contests.into_iter().filter(|contest| !contest.parts.is_empty()).collect();
    if let [only] = &mut contests[..] {
        (only.id, only.title) = ("contest".to_owned(), None);
    }
    contests
}

/// Asks about a constituency that is called "Party lists" or the like, beside others.
fn check_lists_as_place(part: &Part, asker: &mut Asker) {
    let Some(column) = part.table.column(Role::Constituency) else { return };
    let cells = part.cells(column);
    if let Some((cell, row)) = cells.iter().find(|(cell, _)| cells.len() > 1 && words::has(cell, "lists")) {
        let advice = Answer::advice(msg!("hint-separate-list-votes"));
        let text = msg!("ask-cell-constituency", cell = *cell);
        asker.doubt(
            Check::ListsOrPeople,
            part.table.place(*row),
            text,
            [advice],
            Confirm { subject: cell, meaning: msg!("choice-yes") },
        );
    }
}

fn ask_which_vote(part: &Part, is_local: bool, asker: &mut Asker) {
    let text = msg!("ask-lists-or-candidates", names = listed(part.contenders()));
    let place = part.table.name();
    let as_lists = match part.table.shape {
        _ if is_local => Argument::placeholder("seats", "N"),
        Some(Shape::Ballots | Shape::Long) if part.vote.question.candidates.is_empty() => {
            part.table.column_option(Role::Party, &part.vote.columns())
        }
        _ => Argument::new("confirm", ARE_LISTS),
    };
    let answers = [Answer::new([as_lists], msg!("choice-party-lists"))];
    asker.doubt(
        Check::ListsOrPeople,
        place,
        text,
        answers,
        Confirm { subject: "", meaning: msg!("choice-candidates") },
    );
}

/// Adds a contest for the runoff of each contest that has one.
fn add_runoffs<'t>(contests: &mut Vec<Contest<'t>>, parts: Vec<Part<'t>>, asker: &mut Asker) {
    let count = contests.len();
    let may_have_runoff = |first: &usize| match contests[*first].kind {
        Kind::Custom => contests[*first].terms.choices.rule.is_none_or(|rule| rule == Rule::Majority),
        kind => !contests[*first].is_for_lists && kind != Kind::Referendum,
    };
    let firsts: Vec<usize> = (0..count).filter(may_have_runoff).collect();
    for part in parts {
        let has_title =
            |first: &&usize| contests[**first].parts.iter().any(|other| key(&other.title) == key(&part.title));
        let has_names = |first: &&usize| {
            contests[**first]
                .parts
                .iter()
                .flat_map(Part::contenders)
                .any(|name| part.contenders().any(|own| own == name))
        };
        let only = if firsts.len() == 1 { firsts.first() } else { None };
        let Some(&first) = only.or_else(|| firsts.iter().find(has_title)).or_else(|| firsts.iter().find(has_names))
        else {
            let text =
                if firsts.is_empty() { msg!("second-round-unsupported") } else { msg!("runoff-candidates-unmatched") };
            let answer = part
                .table
                .column(Role::Round)
                .map(|column| part.table.answer(Role::Contest, &[column], msg!("choice-separate-rounds")));
            asker.ask(Check::Rounds, part.table.place(part.rows.nth(0)), text, answer);
            continue;
        };
        if let Some(runoff) = contests.iter_mut().find(|contest| contest.follows == Some(first)) {
            runoff.parts.push(part);
        } else {
            let Contest { id, title, kind, terms, .. } = &contests[first];
            let name = title.clone().unwrap_or_else(|| Message::same(id));
            let [one, two] = [msg!("title-first-round"), msg!("title-second-round")].map(|round| {
                Some(if count == 1 { round } else { msg!("joined-by-stop", first = name, second = round) })
            });
            let runoff = Contest {
                id: format!("{id}-2"),
                title: two,
                kind: *kind,
                terms: terms.clone(),
                is_runoff: true,
                follows: Some(first),
                parts: vec![part],
                ..Contest::default()
            };
            contests[first].title = one;
            contests.push(runoff);
        }
    }
}
