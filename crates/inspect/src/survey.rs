//! What the rows of published results say beside their figures: which contests there are, who stands in each, which rows are parts
//! of one figure, and which are no votes for anybody.
//!
//! A file of results often holds every office of a county, its totals and its turnout, a row for each way of voting or a row
//! for each party a candidate stands for. None of that can be seen from one column alone, so the rows are read once more when it is
//! known what their columns mean.

mod sums;

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use std::io::Read;
use std::path::Path;

use rustc_hash::{FxHashMap as HashMap, FxHashSet as HashSet};
use saylau_sheets::alike::fold;
use saylau_sheets::error::Error;
use saylau_sheets::folder::Bytes;
use saylau_sheets::opening::{self, Wanted, explain};
use saylau_sheets::sheet::{Row, Shape, Sheet};
use saylau_tally::count::Account;

use crate::{ColumnType, Inspected, Layout, Role, totals};
use saylau_columns::cell;
use saylau_columns::headers::{self, Says};
use saylau_columns::matrix::joined;

/// What was found.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Survey {
    /// The columns that name the contest of a row together, by their positions.
    pub contest: Vec<usize>,
    /// The contests in the order of the file; one without a name where no column tells them apart.
    pub contests: Vec<Contest>,
    /// The columns in which the rows of one figure differ, by their positions.
    pub parts: Vec<usize>,
    /// Cells of rows that hold no votes, by the positions of their columns; an empty text stands for an empty cell.
    pub no_votes: BTreeMap<usize, BTreeSet<String>>,
    /// Whether each party is taken to hold a contest of its own; nothing where that makes no difference.
    pub by_party: Option<bool>,
    /// Whether some station lacks a row for a choice of a contest that it has.
    pub gaps: bool,
}

/// A contest of the rows.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Contest {
    /// Its filled cells, with `/` between them.
    pub name: String,
    /// Its choices in the order of the file, those that are accounts among them.
    pub choices: Vec<String>,
    /// Spellings of a choice, each with the usual one: no station has both.
    pub alike: Vec<(String, String)>,
}

impl Contest {
    /// The contest with these choices and the stations in which each has rows. Of several spellings the one of most stations is the usual
    /// one; names that stand in one station together are two.
    fn with(mut self, choices: &[(u32, HashSet<u32>)], texts: &Texts) -> Self {
        let mut usual: HashMap<String, usize> = HashMap::default();
        for (at, (choice, stations)) in choices.iter().enumerate() {
            let best = usual.entry(fold(texts.text(*choice))).or_insert(at);
            if stations.len() > choices[*best].1.len() {
                *best = at;
            }
        }
        for (at, (choice, stations)) in choices.iter().enumerate() {
            let text = texts.text(*choice);
            let same = |name: &str| usual.get(&fold(name)).copied().filter(|other| *other != at);
            let apart = |other: &usize| choices[*other].1.is_disjoint(stations);
            match same(text).or_else(|| same(without_addition(text)?)).filter(apart) {
                Some(other) => self.alike.push((text.to_owned(), texts.text(choices[other].0).to_owned())),
                None => self.choices.push(text.to_owned()),
            }
        }
        self
    }
}

/// A name without what stands in brackets behind it, such as a party.
fn without_addition(name: &str) -> Option<&str> {
    let (name, _) = name.strip_suffix(')')?.rsplit_once('(')?;
    Some(name.trim()).filter(|name| !name.is_empty())
}

/// A row, with its texts as numbers.
struct Line {
    station: u32,
    contest: u32,
    party: u32,
    choice: u32,
    votes: Option<u64>,
    /// Where its cells begin among those of all rows.
    cells: usize,
}

/// Choices by their texts, each with the stations whose rows name it.
type StationsOfChoices = Vec<(u32, HashSet<u32>)>;

/// What a figure is of: the station, the contest, its party and the choice.
type Key = (u32, u32, u32, u32);

/// The texts of a file, each once.
#[derive(Default)]
struct Texts {
    known: std::collections::HashMap<String, u32>,
    all: Vec<String>,
    /// Of each row the cells that name the station, and the others that are looked at.
    cells: Vec<u32>,
}

impl Texts {
    /// The number of a text, which is often that of the row above.
    fn of(&mut self, text: &str, above: Option<u32>) -> u32 {
        if let Some(above) = above.filter(|above| self.text(*above) == text) {
            return above;
        }
        if let Some(&number) = self.known.get(text) {
            return number;
        }
        let number = u32::try_from(self.all.len()).unwrap_or(u32::MAX);
        self.all.push(text.to_owned());
        self.known.insert(text.to_owned(), number);
        number
    }

    fn text(&self, number: u32) -> &str {
        self.all.get(number as usize).map_or("", String::as_str)
    }
}

/// Whether rows of this sort name the choice they are about.
pub(crate) fn is_needed(group: &Inspected) -> bool {
    matches!(group.roles.layout, Layout::Long | Layout::Choice)
        && group.files.iter().all(|file| file.path != "-")
        && !group.roles.of(Role::Choice).is_empty()
}

/// Reads the rows of a group of files, of each up to as many bytes of text as were looked at.
pub(crate) fn of(group: &Inspected, wanted: &Wanted) -> Result<Survey, Error> {
    let mut texts = Texts::default();
    let mut lines = Vec::new();
    let columns = Columns::of(group);
    for file in &group.files {
        let most = if file.whole { u64::MAX } else { file.text_bytes };
        let opened = opening::stream(&file.path, Path::new(&file.path), wanted)?;
        let mut content = Vec::new();
        opened.text.take(most).read_to_end(&mut content).map_err(|error| explain(&file.path, error))?;
        let bytes = Bytes { path: file.path.clone(), content, read_as: opened.read_as, ..Bytes::default() };
        let header_rows = u64::try_from(group.header_rows).unwrap_or(0);
        let shape = Shape { delimiter: group.delimiter, header_rows };
        let mut sheet = Sheet::open_part(&bytes, shape, !file.whole)?;
        let mut above = BTreeMap::new();
        while let Some(row) = sheet.next_row()? {
            columns.carry_down(&row, &mut above);
            if row.malformed.is_none() && !columns.is_no_data(&row, group) {
                lines.push(columns.line(&row, &above, lines.last(), &mut texts));
            }
        }
    }
    Ok(columns.survey(group, lines, &texts))
}

/// Which columns are looked at, by their positions.
struct Columns {
    station: Vec<usize>,
    contest: Vec<usize>,
    party: Option<usize>,
    /// One, or those of the parts of a name.
    choice: Vec<usize>,
    votes: Vec<usize>,
    /// Columns of texts that say nothing else: rows of one figure may differ in them.
    others: Vec<usize>,
    /// Columns in which empty cells repeat the cell above them.
    merged: Vec<usize>,
}

impl Columns {
    fn of(group: &Inspected) -> Self {
        let roles = &group.roles;
        let used = |position: usize| {
            roles.station.contains(&position)
                || matches!(roles.columns[position - 1].0, Role::Contest | Role::Choice | Role::Votes | Role::Ballot)
        };
        let few = |position: &usize| {
            let column = &group.columns[position - 1];
            let of_texts = matches!(column.kind, ColumnType::Text | ColumnType::Marks) || column.distinct <= 20;
            !used(*position) && column.kind != ColumnType::Empty && of_texts
        };
        Self {
            station: roles.station.clone(),
            contest: roles.of(Role::Contest),
            party: roles.of(Role::Party).first().copied(),
            choice: roles.of(Role::Choice),
            votes: roles.of(Role::Votes),
            others: (1..=group.columns.len()).filter(few).collect(),
            merged: group.merged.clone(),
        }
    }

    /// Whether a row is a header again, or one of totals that says so.
    fn is_no_data(&self, row: &Row, group: &Inspected) -> bool {
        let text = |position: usize| text(row, position);
        group.total_cells.iter().any(|(position, cell)| text(*position) == *cell)
            || self.choice.first().and_then(|first| group.columns.get(first - 1)).is_some_and(|column| {
                !column.name.is_empty() && group.headers_again.count > 0 && text(column.position) == column.name
            })
    }

    /// Keeps what merged cells say, for the rows below.
    fn carry_down(&self, row: &Row, above: &mut BTreeMap<usize, String>) {
        for position in &self.merged {
            let cell = text(row, *position);
            if !cell.is_empty() {
                above.insert(*position, cell.into_owned());
            }
        }
    }

    fn line(&self, row: &Row, above: &BTreeMap<usize, String>, last: Option<&Line>, texts: &mut Texts) -> Line {
        let text = |row, position| match text(row, position) {
            cell if cell.is_empty() => above.get(&position).map_or(cell, |above| above.as_str().into()),
            cell => cell,
        };
        let join = |positions: &[usize]| {
            if let [position] = positions {
                return text(row, *position);
            }
            let cells = positions.iter().map(|position| text(row, *position)).filter(|cell| !cell.is_empty());
            cells.collect::<Vec<_>>().join("/").into()
        };
        let votes = |sum: u64, position: &usize| match text(row, *position).as_ref() {
            "" => Some(sum),
            cell => cell::read(cell).1.and_then(|number| sum.checked_add(number)),
        };
        let cells = texts.cells.len();
        for (at, position) in self.station.iter().chain(&self.others).enumerate() {
            let number = texts.of(&text(row, *position), last.map(|last| texts.cells[last.cells + at]));
            texts.cells.push(number);
        }
        // As readers join them, with the empty ones.
        let choice = match self.choice.as_slice() {
            [position] => text(row, *position),
            several => several.iter().map(|position| text(row, *position)).collect::<Vec<_>>().join("/").into(),
        };
        Line {
            station: texts.of(&join(&self.station), last.map(|last| last.station)),
            contest: texts.of(&join(&self.contest), last.map(|last| last.contest)),
            party: texts
                .of(&self.party.map(|position| text(row, position)).unwrap_or_default(), last.map(|last| last.party)),
            choice: texts.of(&choice, None),
            votes: self.votes.iter().try_fold(0, votes),
            cells,
        }
    }

    fn survey(&self, group: &Inspected, mut lines: Vec<Line>, texts: &Texts) -> Survey {
        let mut survey = Survey { contest: self.contest.clone(), ..Survey::default() };
        if group.roles.layout == Layout::Long {
            self.leave_out_totals(group, &mut lines, texts, &mut survey);
            self.leave_out_accounts(&mut lines, texts, &mut survey);
            survey.by_party = is_by_party(&lines, texts, group);
            if survey.by_party == Some(true) {
                survey.contest.extend(self.party);
            }
        }
        if survey.contest.is_empty() && has_own_choices(&lines) {
            survey.contest.clone_from(&self.station);
            for line in &mut lines {
                line.contest = line.station;
            }
        }
        let by_party = self.contest.len() < survey.contest.len() && survey.contest.last() == self.party.as_ref();
        let party = |line: &Line| if by_party { line.party } else { 0 };
        let name = |line: &Line| {
            let cells = [texts.text(line.contest), if by_party { texts.text(line.party) } else { "" }];
            cells.into_iter().filter(|cell| !cell.is_empty()).collect::<Vec<_>>().join("/")
        };
        let mut contests: Vec<(Contest, StationsOfChoices)> = Vec::new();
        let mut of_name: HashMap<String, usize> = HashMap::default();
        let mut at: HashMap<(u32, u32, u32), (usize, usize)> = HashMap::default();
        for line in lines.iter().filter(|line| texts.text(line.choice).chars().any(|letter| letter != '/')) {
            let (contest, choice) = *at.entry((line.contest, party(line), line.choice)).or_insert_with(|| {
                let name = name(line);
                let contest = *of_name.entry(name.clone()).or_insert_with(|| {
                    contests.push((Contest { name, ..Contest::default() }, Vec::new()));
                    contests.len() - 1
                });
                let (_, choices) = &mut contests[contest];
                let known = choices.iter().position(|(choice, _)| *choice == line.choice);
                (
                    contest,
                    known.unwrap_or_else(|| {
                        choices.push((line.choice, HashSet::default()));
                        choices.len() - 1
                    }),
                )
            });
            contests[contest].1[choice].1.insert(line.station);
        }
        survey.contests = contests.into_iter().map(|(contest, choices)| contest.with(&choices, texts)).collect();
        if group.roles.layout == Layout::Choice {
            // Ballots come in any order, and so do the choices on them.
            survey.contests.iter_mut().for_each(|contest| contest.choices.sort_unstable());
            survey.contests.sort_by(|one, other| one.name.cmp(&other.name));
        }
        if group.roles.layout == Layout::Long {
            let key = |line: &Line| (line.station, line.contest, party(line), line.choice);
            let mut seen = HashSet::default();
            let keys: Vec<Key> = lines.iter().map(key).filter(|key| seen.insert(*key)).collect();
            if keys.len() < lines.len() {
                survey.parts = self.parts(&lines, texts, key, by_party);
            }
            survey.gaps = has_gaps(&keys);
        }
        survey
    }

    /// Rows that hold what the others of their place do together are totals, whether their cell says so or is empty.
    fn leave_out_totals(&self, group: &Inspected, lines: &mut Vec<Line>, texts: &Texts, survey: &mut Survey) {
        let places = self.station.iter().enumerate().map(|(at, position)| (*position, true, at));
        let others = self.others.iter().enumerate().map(|(at, position)| (*position, false, at));
        let others = others.filter(|(position, ..)| group.columns[position - 1].kind == ColumnType::Text);
        for (position, of_place, at) in places.chain(others) {
            let at = if of_place { at } else { self.station.len() + at };
            let cell = |line: &Line| texts.cells[line.cells + at];
            let figure = |line: &Line| {
                let around = if of_place { &texts.cells[line.cells..line.cells + at] } else { &[] };
                let around = joined(around.iter().map(|place| u64::from(*place)));
                (cell(line), around, (line.contest, line.party, line.choice), line.votes.unwrap_or(0))
            };
            let says_so = |cell| texts.text(cell).is_empty() || totals::is_word(texts.text(cell).as_bytes());
            let mut totals = totals::by_sum(lines.iter().map(figure), says_so);
            // A station that is called a total is one, be its sums as wrong as they may.
            let mut called: HashSet<u32> = lines.iter().map(cell).collect();
            let all = called.len();
            called.retain(|cell| of_place && !texts.text(*cell).is_empty() && says_so(*cell));
            if called.len() < all {
                totals.extend(called);
            }
            if !totals.is_empty() {
                lines.retain(|line| !totals.contains(&cell(line)));
                survey
                    .no_votes
                    .entry(position)
                    .or_default()
                    .extend(totals.iter().map(|cell| texts.text(*cell).to_owned()));
            }
        }
    }

    /// Offices that are accounts, such as the voters on the list, and choices that are nobody.
    fn leave_out_accounts(&self, lines: &mut Vec<Line>, texts: &Texts, survey: &mut Survey) {
        let is_account = |text: &str| {
            matches!(headers::read(text), Some(Says::Account(_) | Says::Part(_) | Says::Ballots | Says::Beside))
        };
        if let Some(&contest) = self.contest.first() {
            // An office is an account where nobody stands in it but accounts. Each name is looked at once, and not in each of its rows.
            let mut seen = HashSet::default();
            let mut people: BTreeMap<u32, bool> = BTreeMap::new();
            for line in lines.iter().filter(|line| seen.insert((line.contest, line.choice))) {
                let choice = texts.text(line.choice);
                *people.entry(line.contest).or_default() |= !choice.is_empty() && !is_account(choice);
            }
            let office = |contest: u32| texts.text(contest).split('/').next().unwrap_or_default();
            let offices = |of_people: bool| -> BTreeSet<&str> {
                people.iter().filter(|(_, people)| **people == of_people).map(|(contest, _)| office(*contest)).collect()
            };
            let mut accounts = &offices(false) - &offices(true);
            accounts.remove("");
            if !accounts.is_empty() {
                lines.retain(|line| !accounts.contains(office(line.contest)));
                survey.no_votes.entry(contest).or_default().extend(accounts.into_iter().map(str::to_owned));
            }
        }
        let mut leave_out = |lines: &mut Vec<Line>, choices: &HashSet<u32>| {
            if !choices.is_empty() {
                lines.retain(|line| !choices.contains(&line.choice));
                // The parts of a name that is none say so each.
                let cells = choices.iter().map(|choice| match self.choice.as_slice() {
                    [_] => texts.text(*choice).to_owned(),
                    _ => texts.text(*choice).split('/').next().unwrap_or_default().to_owned(),
                });
                survey.no_votes.entry(self.choice[0]).or_default().extend(cells);
            }
        };
        let nobody = |choice: &u32| {
            let choice = texts.text(*choice);
            let beside = || matches!(headers::read(choice), Some(Says::Beside | Says::Ballots));
            choice.is_empty() || totals::is_word(choice.as_bytes()) || beside()
        };
        // Each choice is looked at once, and not in each of its rows.
        let mut choices: HashSet<u32> = lines.iter().map(|line| line.choice).collect();
        choices.retain(nobody);
        leave_out(lines, &choices);
        let totals = sums::totals_of_contests(lines, texts);
        leave_out(lines, &totals);
    }

    /// The columns that tell the rows of one figure apart: one, or the fewest that do.
    fn parts(&self, lines: &[Line], texts: &Texts, key: impl Fn(&Line) -> Key, by_party: bool) -> Vec<usize> {
        let others = |line: &Line| &texts.cells[line.cells + self.station.len()..];
        let free: Vec<usize> =
            (0..self.others.len()).filter(|at| !(by_party && Some(self.others[*at]) == self.party)).collect();
        let tell = |columns: &[usize]| {
            let mut seen = HashSet::default();
            lines
                .iter()
                .all(|line| seen.insert((key(line), columns.iter().map(|at| others(line)[*at]).collect::<Vec<_>>())))
        };
        if let Some(at) = free.iter().find(|at| tell(&[**at])) {
            return vec![self.others[*at]];
        }
        if !tell(&free) {
            return if come_in_parts(lines, key) { self.votes.clone() } else { Vec::new() };
        }
        let mut needed = free.clone();
        for at in &free {
            let without: Vec<usize> = needed.iter().copied().filter(|other| other != at).collect();
            if tell(&without) {
                needed = without;
            }
        }
        needed.into_iter().map(|at| self.others[at]).collect()
    }
}

/// Whether every place has people of its own to choose from, as wards have that elect one councillor each.
fn has_own_choices(lines: &[Line]) -> bool {
    let mut places: BTreeMap<u32, u32> = BTreeMap::new();
    let mut choices: BTreeMap<u32, usize> = BTreeMap::new();
    for line in lines {
        if *places.entry(line.choice).or_insert(line.station) != line.station {
            return false;
        }
    }
    for place in places.values() {
        *choices.entry(*place).or_default() += 1;
    }
    choices.len() > 1 && choices.values().all(|choices| *choices > 1)
}

/// Whether each party holds a contest of its own, as in primaries: ballots without a vote are then told by party, or the offices or files say so.
/// Nothing where no two of one party stand against each other while others stand for another one.
fn is_by_party(lines: &[Line], texts: &Texts, group: &Inspected) -> Option<bool> {
    let mut offices: HashMap<u32, BTreeMap<u32, HashSet<u32>>> = HashMap::default();
    let is_account = |choice: u32| matches!(headers::read(texts.text(choice)), Some(Says::Account(_) | Says::Ballots));
    for line in lines.iter().filter(|line| !texts.text(line.party).is_empty()) {
        offices.entry(line.contest).or_default().entry(line.party).or_default().insert(line.choice);
    }
    let rivals = |people: &HashSet<u32>| people.iter().filter(|choice| !is_account(**choice)).count() > 1;
    if !offices.values().any(|parties| parties.len() > 1 && parties.values().any(rivals)) {
        return None;
    }
    let says = |text: &str| text.to_lowercase().contains("primary");
    let unfilled = |choice: &u32| {
        matches!(headers::read(texts.text(*choice)), Some(Says::Account(Account::Blank | Account::Overvoted)))
    };
    let mut unmarked: HashSet<u32> = lines.iter().map(|line| line.choice).collect();
    unmarked.retain(unfilled);
    let told: HashSet<u32> =
        lines.iter().filter(|line| unmarked.contains(&line.choice)).map(|line| line.party).collect();
    let contests: HashSet<u32> = lines.iter().map(|line| line.contest).collect();
    let by_ballots = !told.is_empty() && told.iter().all(|party| !texts.text(*party).is_empty());
    Some(
        by_ballots
            || group.files.iter().any(|file| says(file.path.rsplit(['/', '\\']).next().unwrap_or_default()))
            || contests.iter().any(|contest| says(texts.text(*contest))),
    )
}

/// Whether the figures of a contest stand again for nearly all who have one in a station, and are others: then they are parts, and no mistake.
fn come_in_parts(lines: &[Line], key: impl Fn(&Line) -> Key) -> bool {
    let mut figures: HashMap<Key, Vec<Option<u64>>> = HashMap::default();
    for line in lines {
        figures.entry(key(line)).or_default().push(line.votes);
    }
    let again: HashSet<(u32, u32, u32)> =
        figures.iter().filter(|(_, votes)| votes.len() > 1).map(|(key, _)| (key.0, key.1, key.2)).collect();
    let of_those = figures.iter().filter(|(key, _)| again.contains(&(key.0, key.1, key.2)));
    let (all, several, others) = of_those.fold((0, 0, 0), |(all, several, others), (_, votes)| {
        (
            all + 1,
            several + usize::from(votes.len() > 1),
            others + usize::from(votes.iter().any(|one| *one != votes[0])),
        )
    });
    several * 10 >= all * 9 && others * 2 > all
}

/// Whether a station that has rows of a contest lacks one for a choice.
fn has_gaps(keys: &[Key]) -> bool {
    let mut of_station: HashMap<(u32, u32, u32), usize> = HashMap::default();
    let mut of_contest: HashMap<(u32, u32), HashSet<u32>> = HashMap::default();
    for (station, contest, party, choice) in keys {
        *of_station.entry((*station, *contest, *party)).or_default() += 1;
        of_contest.entry((*contest, *party)).or_default().insert(*choice);
    }
    of_station.iter().any(|((_, contest, party), choices)| *choices < of_contest[&(*contest, *party)].len())
}

fn text<'r>(row: &'r Row, position: usize) -> Cow<'r, str> {
    match String::from_utf8_lossy(row.cell(position - 1)) {
        Cow::Borrowed(cell) => cell.trim().into(),
        Cow::Owned(cell) => cell.trim().to_owned().into(),
    }
}
