//! Finds the station of a result that an observer's row is about. The two were read from different files, so they share
//! names and numbers, but no identifiers.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use saylau_tally::count::{ContestCount, StationCount};
use saylau_tally::election::{BallotOption, Constituency, Election, Role};
use saylau_tally::text::{Id, Language, Text};

use saylau_record::places::says_station;

type Keys = BTreeSet<String>;

/// One ballot paper at one station.
pub(super) struct Row<'e> {
    /// The indices of its contest and its station among the counts.
    pub(super) at: (usize, usize),
    pub(super) contest: &'e Id,
    pub(super) paper: &'e Constituency,
    pub(super) station: &'e StationCount,
    /// The station's own name or number.
    own: String,
    /// The places that it lies in.
    places: Keys,
    /// What its contest and its constituency are called.
    titles: Rc<Keys>,
    /// What each line of the ballot paper is called.
    lines: Rc<[Keys]>,
}

pub(super) fn rows<'e>(election: &'e Election, counts: &'e [ContestCount], key: fn(&str) -> String) -> Vec<Row<'e>> {
    let keys = |id: &Id, name: &Text| -> Keys {
        Language::ALL.iter().map(|language| name.get(*language)).chain([id.as_str()]).map(key).collect()
    };
    let regions: BTreeMap<&Id, Keys> = election.regions.iter().map(|one| (&one.id, keys(&one.id, &one.name))).collect();
    let mut rows = Vec::new();
    for (number, count) in counts.iter().enumerate() {
        let Some(contest) = election.contest(&count.contest) else { continue };
        let called = |option: &BallotOption| {
            let party = election.party_of(option).filter(|_| contest.is_of_lists());
            &keys(&option.id, &option.name) | &party.map(|party| keys(&party.id, &party.name)).unwrap_or_default()
        };
        let described = |paper: &'e Constituency| {
            // The only contest of a table has a stock title, which would fit a first round by chance.
            let of_contest = if counts.len() > 1 { keys(&contest.id, &contest.title) } else { Keys::new() };
            let titles = Rc::new(&of_contest | &keys(&paper.id, &paper.name));
            (&paper.id, (paper, titles, paper.options.iter().map(called).collect::<Rc<[Keys]>>()))
        };
        let papers: BTreeMap<_, _> = contest.constituencies.iter().map(described).collect();
        for (at, station) in count.stations.iter().enumerate() {
            let Some((paper, titles, lines)) = papers.get(&station.constituency).cloned() else { continue };
            let mut parts = station.station.as_str().rsplit('/');
            let own = key(bare(parts.next().unwrap_or_default()));
            let region = station
                .region
                .iter()
                .flat_map(|id| regions.get(id).cloned().unwrap_or_else(|| [key(id.as_str())].into()));
            let places = parts.map(key).chain(region).collect();
            rows.push(Row { at: (number, at), contest: &contest.id, paper, station, own, places, titles, lines });
        }
    }
    rows
}

/// The number alone of a name such as `Station No. 17`.
fn bare(station: &str) -> &str {
    let (words, number) = station.split_at(station.trim_end_matches(|sign: char| sign.is_ascii_digit()).len());
    let is_label = |word: &str| matches!(word, "" | "n" | "no" | "избирательный") || says_station(word);
    let is_labelled = words.to_lowercase().split(|sign: char| !sign.is_alphanumeric()).all(is_label);
    if is_labelled && !number.is_empty() { number } else { station }
}

impl Row<'_> {
    /// Whether this ballot paper has at least half of those whom another row gives votes. Any may have “against all”.
    fn has_paper_of(&self, other: &Row) -> bool {
        let lines = (0..other.lines.len()).filter(|line| other.paper.options[*line].role != Role::AgainstAll);
        let (known, unknown): (Vec<_>, Vec<_>) = lines.partition(|line| self.line_of(other, *line).is_some());
        known.len() >= unknown.iter().filter(|line| other.station.count.votes[**line] > 0).count().max(1)
    }

    /// The one line of this ballot paper that is the `line` of another.
    pub(super) fn line_of(&self, other: &Row, line: usize) -> Option<usize> {
        let theirs = &other.paper.options[line];
        let is_answer = matches!(theirs.role, Role::Yes | Role::No | Role::AgainstAll);
        let is_it = |own: &usize| {
            !self.lines[*own].is_disjoint(&other.lines[line])
                || (is_answer && self.paper.options[*own].role == theirs.role)
        };
        match (0..self.lines.len()).filter(is_it).collect::<Vec<_>>()[..] {
            [only] => Some(only),
            ref alike => alike.iter().copied().find(|own| self.paper.options[*own].name == theirs.name),
        }
    }

    /// How well another row fits: by the names that it gives votes, by its places, then by having the whole ballot
    /// paper, which tells a runoff from its first round. Names without votes may be those of other constituencies.
    fn fit(&self, other: &Row) -> [usize; 5] {
        let names: Vec<usize> = (0..other.lines.len()).filter(|line| self.line_of(other, *line).is_some()).collect();
        let voted = names.iter().filter(|line| other.station.count.votes[**line] > 0).count();
        let shared = |keys: &Keys| keys.iter().filter(|key| self.lies_in(key)).count();
        let [all_ours, all_theirs] = [self, other].map(|row| usize::from(names.len() == row.lines.len()));
        [voted, shared(&other.places), all_ours, all_theirs, shared(&other.titles)]
    }

    fn lies_in(&self, place: &str) -> bool {
        self.places.contains(place) || self.titles.contains(place)
    }
}

/// The rows of a result by the name or number of their station.
#[derive(Default)]
pub(super) struct Stations<'r> {
    by_name: BTreeMap<&'r str, Vec<&'r Row<'r>>>,
    places: BTreeSet<&'r String>,
}

impl<'r> Stations<'r> {
    pub(super) fn of(rows: impl Iterator<Item = &'r Row<'r>>) -> Self {
        let mut all = Self::default();
        for row in rows {
            all.by_name.entry(&row.own).or_default().push(row);
            all.places.extend(&row.places);
        }
        all
    }

    /// The rows that fit an observer's best. Each region numbers its stations anew, so one of another region never fits.
    pub(super) fn find(&self, theirs: &Row) -> Vec<&'r Row<'r>> {
        let namesakes = self.by_name.get(theirs.own.as_str()).into_iter().flatten();
        let known = || theirs.places.iter().filter(|place| self.places.contains(place));
        let there = namesakes.filter(|row| row.places.is_empty() || known().all(|place| row.lies_in(place)));
        let fits: Vec<_> = there.filter(|row| row.has_paper_of(theirs)).map(|row| (*row, row.fit(theirs))).collect();
        let best = fits.iter().map(|(_, fit)| *fit).max();
        fits.into_iter().filter(|(_, fit)| Some(*fit) == best).map(|(row, _)| row).collect()
    }
}
