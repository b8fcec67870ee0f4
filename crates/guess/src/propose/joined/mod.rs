//! Matches the contests and the names of files that were each counted alone, and are parts of one vote.

pub mod overlaps;

use std::collections::{BTreeMap, BTreeSet};

use saylau_columns::words::{Word, key};
use saylau_draft::request::{DraftKind, Request};
use saylau_draft::words::choices::bare_name;
use saylau_draft::words::figures::first_number;
use saylau_draft::words::forms::is_transliterated;
use saylau_draft::words::near::{is_short_for, may_be_same_name};
use saylau_draft::words::titles::Title;
use saylau_draft::words::votes::{is_unnamed, is_way_of_voting, names_box, number_of, office};
use saylau_draft::words::{answer, file_name, has_digit, header_role, words_of_name};
use saylau_ingest::Loaded;
use saylau_sheets::input::InputPath;
use saylau_tally::election::{BallotOption, Contest, Role};
use saylau_tally::text::{Id, Language};

use super::sample::questions::UNTITLED;

/// What the engine calls the station of ballots that name none.
const ONE_STATION: &str = "all";

/// A file that was counted alone. Each of its contests has one ballot paper.
pub struct FileCount {
    pub path: InputPath,
    /// The name of the place that it stands for. No other file has it.
    pub label: String,
    pub loaded: Loaded,
    pub are_totals: bool,
    pub weight_decimals: Option<u8>,
    pub clues: Clues,
}

/// What a file says beside its votes, and may show that it is not to be added to another.
#[derive(Default)]
pub struct Clues {
    pub voters: BTreeSet<String>,
    /// The e-mail addresses of its voters, in lower case.
    pub addresses: BTreeSet<String>,
    /// The numbers of its voters and those of its ballots, unless they only count its rows.
    pub numbers: [BTreeSet<String>; 2],
    /// Its titles, headers and cells, as `words_of_name` has them.
    pub texts: BTreeSet<String>,
    /// The number of the station in the title of each sheet that has one.
    pub stations: BTreeMap<String, u64>,
    /// The lines above its header.
    pub titles: Vec<String>,
    /// Its sheet, its folder, and the header and the value of each column that has only one: `Round 2`.
    pub labels: Vec<String>,
    /// The header and the figures of each column of votes, if several are added up.
    pub columns: Vec<(String, Vec<u64>)>,
}

/// The name of a station without its areas.
fn own_name(station: &Id) -> &str {
    station.as_str().rsplit('/').next().unwrap_or_default()
}

/// Whether each station of these `files` has a number that no other has: in its name, or else in the title of its sheet.
pub fn have_own_numbers(files: &[FileCount]) -> bool {
    let mut seen = BTreeSet::new();
    files.iter().all(|file| {
        let mut names = file.loaded.counts.iter().flat_map(|count| &count.stations).map(|one| own_name(&one.station));
        names.all(|name| {
            let own =
                file.clues.stations.get(name).copied().or_else(|| first_number(name).filter(|_| !is_unnamed(name)));
            own.is_some_and(|number| seen.insert(number))
        })
    })
}

impl FileCount {
    pub fn name(&self) -> String {
        file_name(&self.path)
    }

    /// Whether the file itself says which stations it has.
    pub fn names_stations(&self) -> bool {
        let stem = self.path.file_stem().unwrap_or_default();
        self.loaded.counts.iter().any(|count| match &count.stations[..] {
            [only] => {
                ![&count.contest, &only.constituency].contains(&&only.station)
                    && stem != only.station.as_str()
                    && ![Id::nation().as_str(), ONE_STATION].contains(&own_name(&only.station))
            }
            all => !all.is_empty() && !self.has_only_sheets(),
        })
    }

    /// Whether its stations are sheets with names that any workbook may have: `Sheet1`, or `Hall` and `Postal`.
    pub fn has_only_sheets(&self) -> bool {
        let stations = self.loaded.counts.iter().flat_map(|count| &count.stations);
        let names: BTreeSet<&str> = stations.map(|one| own_name(&one.station)).collect();
        let is_sheet = |name: &&str| self.clues.labels.iter().any(|sheet| sheet.trim() == *name);
        names.len() > 1
            && names.iter().all(is_sheet)
            && (names.iter().all(|name| is_unnamed(name))
                || (names.iter().any(|name| names_box(name)) && !names.iter().any(|name| has_digit(name))))
    }
}

/// A contest of the whole election.
pub struct JoinedContest {
    /// As its first file has it, with the options of all.
    pub contest: Contest,
    /// Empty if no file says what it is about.
    pub title: String,
    pub parts: Vec<ContestPart>,
}

/// What one file has of a contest.
pub struct ContestPart {
    pub file: usize,
    /// The index of the contest in that file.
    pub contest: usize,
    /// The index of each of its options on the joined ballot paper.
    pub options: Vec<usize>,
    /// Its votes, by these indices.
    pub votes: BTreeMap<usize, u64>,
}

pub fn options(contest: &Contest) -> &[BallotOption] {
    &contest.constituencies[0].options
}

pub fn name(option: &BallotOption) -> &str {
    option.name.get(Language::English)
}

/// Options with one key are one, and nobody is asked.
fn option_key(option: &BallotOption) -> String {
    match (option.role, answer(name(option))) {
        (Role::AgainstAll, _) => String::new(),
        (Role::Yes, _) | (_, Some(true)) => "yes".to_owned(),
        (Role::No, _) | (_, Some(false)) => "no".to_owned(),
        _ => name(option).to_lowercase(),
    }
}

/// Whether two people may have written one name in these two ways.
pub fn are_forms(one: &str, other: &str) -> bool {
    let is_form = |name, full| is_short_for(name, full) || is_transliterated(name, full);
    let [one, other] = [one, other].map(bare_name);
    key(one) == key(other) || is_form(one, other) || is_form(other, one) || may_be_same_name(one, other)
}

/// What a contest of a `file` is about; empty if its title says no more than `Vote`.
pub fn title(contest: &Contest, file: &FileCount, request: &Request) -> String {
    let title = contest.title.get(Language::English);
    let is_plain = title == UNTITLED
        || Word::Called.is(title)
        || is_way_of_voting(title)
        || title != contest.title.get(Language::Russian)
        || (!title.contains(' ') && header_role(title) == Some(saylau_statement::Role::Choice));
    if is_plain && file.loaded.counts.len() == 1 { String::new() } else { request.hints.meant(title).to_owned() }
}

/// The number of a question whose title has nothing else: `Question 2`.
fn bare_number(title: &str) -> Option<u64> {
    number_of(title, "question").filter(|_| words_of_name(title).split(' ').count() <= 2)
}

impl JoinedContest {
    fn new(first: &Contest, id: Id, title: String) -> Self {
        let mut contest = Contest { id, ..first.clone() };
        contest.constituencies[0].options.clear();
        Self { contest, title, parts: Vec::new() }
    }

    pub fn is_motion(&self) -> bool {
        options(&self.contest).iter().any(|option| answer(name(option)).is_some() || option.role == Role::Yes)
    }

    pub fn part(&self, file: usize) -> Option<&ContestPart> {
        self.parts.iter().find(|part| part.file == file)
    }

    /// Whether most options of the shorter ballot paper may be on the other too.
    pub fn has_choices_of(&self, other: &Contest) -> bool {
        2 * self.shared_choices(other) > options(&self.contest).len().min(options(other).len())
    }

    fn shared_choices(&self, other: &Contest) -> usize {
        let [own, theirs] = [&self.contest, other].map(options);
        let is_shared = |one: &&BallotOption| {
            theirs.iter().any(|their| option_key(one) == option_key(their) || are_forms(name(one), name(their)))
        };
        own.iter().filter(is_shared).count()
    }

    fn has_title(&self, title: &str) -> bool {
        // An amendment to motion 1 is not that motion.
        let beginning = |title| {
            words_of_name(title)
                .split(' ')
                .filter(|word| word.contains(char::is_alphanumeric))
                .take(2)
                .collect::<Vec<_>>()
                .join(" ")
        };
        let is_numbered =
            |bare, other| bare_number(bare).is_some_and(|own| bare_number(&beginning(other)) == Some(own));
        key(&self.title) == key(title)
            || Title::new(&self.title).is_same(&Title::new(title))
            || is_numbered(title, &self.title)
            || is_numbered(&self.title, title)
            || (!self.is_motion() && office(title).is_some() && office(title) == office(&self.title))
    }

    /// Adds the contest at this index of a file. A key has one of the `ids` in all contests, since a source gives each
    /// spelling one meaning.
    fn add(&mut self, (file, contest): (usize, usize), loaded: &Loaded, ids: &mut BTreeMap<String, Id>) {
        let paper = &mut self.contest.constituencies[0].options;
        let mut part = ContestPart { file, contest, options: Vec::new(), votes: BTreeMap::new() };
        for (own, option) in options(&loaded.election.contests[contest]).iter().enumerate() {
            let free = free_id(&option.id, |id| ids.values().any(|taken| taken == id));
            let id = ids.entry(option_key(option)).or_insert(free);
            let at = paper.iter().position(|other| other.id == *id).unwrap_or(paper.len());
            paper.extend((at == paper.len()).then(|| BallotOption { id: id.clone(), ..option.clone() }));
            part.options.push(at);
            let sum = part.votes.entry(at).or_default();
            let stations = loaded.counts[contest].stations.iter();
            *sum = stations.map(|station| station.count.votes[own]).fold(*sum, u64::saturating_add);
        }
        self.parts.push(part);
    }
}

fn free_id(id: &Id, is_taken: impl Fn(&Id) -> bool) -> Id {
    let numbered = (2..u16::MAX).filter_map(|number| Id::new(format!("{id}-{number}")).ok());
    [id.clone()].into_iter().chain(numbered).find(|id| !is_taken(id)).unwrap_or_else(|| id.clone())
}

/// The contests of all `files`. Two are one if they have one title, or if one has none and only they have those choices.
pub fn contests(files: &[FileCount], request: &Request) -> Vec<JoinedContest> {
    let (mut all, mut ids) = (Vec::<JoinedContest>::new(), BTreeMap::new());
    let has_one_result = !matches!(request.choices.kind, DraftKind::Custom | DraftKind::Referendum);
    let mut found = Vec::new();
    for (at, file) in files.iter().enumerate() {
        let own = file.loaded.election.contests.iter().enumerate();
        found.extend(own.map(|(index, contest)| (title(contest, file, request), at, index, contest)));
    }
    // Only when all titles are known does it show that a contest without one fits several.
    found.sort_by_key(|(title, .., own)| {
        (title.is_empty(), !title.is_empty() && title != own.title.get(Language::English))
    });
    let has_one_each = found.len() == files.len();
    for (title, file, index, contest) in found {
        let is_titled_alike = |other: &JoinedContest| !title.is_empty() && key(&other.title) == key(&title);
        let is_alike = |other: &JoinedContest| {
            other.has_choices_of(contest) && (has_one_result || title.is_empty() || other.has_title(&title))
        };
        // A few ballots name only some of the candidates.
        let is_sparse = |other: &JoinedContest| {
            has_one_each
                && title.is_empty()
                && (other.shared_choices(contest) > 0 || request.hints.candidates.is_some())
        };
        let only = |fits: &dyn Fn(&JoinedContest) -> bool| {
            let mut open = (0..all.len()).filter(|at| all[*at].part(file).is_none() && fits(&all[*at]));
            open.next().filter(|_| open.next().is_none())
        };
        let at = only(&is_titled_alike).or_else(|| only(&is_alike)).or_else(|| only(&is_sparse)).unwrap_or(all.len());
        if at == all.len() {
            let id = free_id(&contest.id, |id| all.iter().any(|other| other.contest.id == *id));
            all.push(JoinedContest::new(contest, id, title));
        }
        all[at].add((file, index), &files[file].loaded, &mut ids);
    }
    all
}

/// The contests of `files` that are each one vote, named after them.
pub fn apart(files: &[FileCount]) -> Vec<JoinedContest> {
    let of_file = |(at, file): (usize, &FileCount)| {
        let own = &file.loaded.election.contests[0];
        let mut joined =
            JoinedContest::new(own, Id::new(file.label.as_str()).unwrap_or_else(|_| own.id.clone()), String::new());
        joined.add((at, 0), &file.loaded, &mut BTreeMap::new());
        joined
    };
    files.iter().enumerate().map(of_file).collect()
}
