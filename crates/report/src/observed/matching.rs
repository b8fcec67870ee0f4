//! Matches an observer's rows to the stations of a result. The two come from different files, so they share names and
//! numbers but not identifiers.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use saylau_tally::count::{ContestCount, StationCount};
use saylau_tally::election::{BallotOption, Constituency, Election, Role};
use saylau_tally::text::{Id, Language, Text};

use saylau_record::places::says_station;
use saylau_record::secrecy::MergedRow;

type Keys = BTreeSet<String>;

/// The names of the options on a ballot paper.
struct Lines {
    names: Vec<Keys>,
    /// The options that have each name.
    by_name: BTreeMap<String, Vec<usize>>,
}

impl Lines {
    fn new(names: Vec<Keys>) -> Self {
        let mut by_name = BTreeMap::<String, Vec<usize>>::new();
        for (index, keys) in names.iter().enumerate() {
            for key in keys {
                by_name.entry(key.clone()).or_default().push(index);
            }
        }
        Self { names, by_name }
    }
}

/// One ballot paper at one station.
#[derive(Clone)]
pub(super) struct StationPaper<'e> {
    /// The indices of the contest and the station in the counts.
    pub(super) at: (usize, usize),
    pub(super) contest: &'e Id,
    pub(super) paper: &'e Constituency,
    pub(super) station: &'e StationCount,
    /// If `station` is a merged row, the index of the station within it that this row stands for.
    pub(super) member: Option<usize>,
    /// The normalised name or number of the station.
    station_key: String,
    /// The names of the places that contain the station.
    places: Keys,
    /// The names of the contest and the constituency.
    titles: Rc<Keys>,
    lines: Rc<Lines>,
}

/// Returns a row for each station, including each station of the `merged` rows.
pub(super) fn rows<'e>(
    election: &'e Election,
    counts: &'e [ContestCount],
    merged: &[MergedRow],
    key: fn(&str) -> String,
) -> Vec<StationPaper<'e>> {
    let merged: BTreeMap<_, _> =
        merged.iter().map(|row| ((&row.contest, &row.constituency, &row.row), &row.stations)).collect();
    let keys = |id: &Id, name: &Text| -> Keys {
        Language::ALL.iter().map(|language| name.get(*language)).chain([id.as_str()]).map(key).collect()
    };
    let regions: BTreeMap<&Id, Keys> =
        election.regions.iter().map(|entry| (&entry.id, keys(&entry.id, &entry.name))).collect();
    let mut rows = Vec::new();
    for (number, count) in counts.iter().enumerate() {
        let Some(contest) = election.contest(&count.contest) else { continue };
        let option_keys = |option: &BallotOption| {
            let party = if contest.is_of_lists() { election.party_of(option) } else { None };
            &keys(&option.id, &option.name) | &party.map_or_default(|party| keys(&party.id, &party.name))
        };
        let describe = |paper: &'e Constituency| {
            // A table's only contest has a default title, which could match a first round by accident.
            let contest_keys = if counts.len() > 1 { keys(&contest.id, &contest.title) } else { Keys::new() };
            let titles = Rc::new(&contest_keys | &keys(&paper.id, &paper.name));
            (&paper.id, (paper, titles, Rc::new(Lines::new(paper.options.iter().map(option_keys).collect()))))
        };
        let papers: BTreeMap<_, _> = contest.constituencies.iter().map(describe).collect();
        for (at, station) in count.stations.iter().enumerate() {
            let Some((paper, titles, lines)) = papers.get(&station.constituency) else { continue };
            let members = merged.get(&(&contest.id, &station.constituency, &station.station));
            let region =
                station.region.as_ref().map(|id| regions.get(id).cloned().unwrap_or_else(|| [key(id.as_str())].into()));
            for (index, id) in members.map_or(std::slice::from_ref(&station.station), |ids| ids).iter().enumerate() {
                let mut parts = id.as_str().rsplit('/');
                rows.push(StationPaper {
                    at: (number, at),
                    contest: &contest.id,
                    paper,
                    station,
                    member: members.map(|_| index),
                    station_key: key(strip_label(parts.next().unwrap_or_default())),
                    places: parts.map(key).chain(region.iter().flatten().cloned()).collect(),
                    titles: Rc::clone(titles),
                    lines: Rc::clone(lines),
                });
            }
        }
    }
    rows
}

/// Extracts the number from a name such as `Station No. 17`. Returns other names unchanged.
fn strip_label(station: &str) -> &str {
    let (words, number) = station.split_at(station.trim_end_matches(|c: char| c.is_ascii_digit()).len());
    let is_label = |word: &str| matches!(word, "" | "n" | "no" | "избирательный") || says_station(word);
    let is_labelled = words.to_lowercase().split(|c: char| !c.is_alphanumeric()).all(is_label);
    if is_labelled && !number.is_empty() { number } else { station }
}

impl<'e> StationPaper<'e> {
    /// Returns this row with other figures.
    pub(super) fn with_station(&self, station: &'e StationCount) -> Self {
        Self { station, ..self.clone() }
    }

    /// Returns `true` if this ballot paper has at least half of the options in `other`, not counting unknown options
    /// without votes. "Against all" is ignored, since any paper may have it.
    fn has_similar_ballot(&self, other: &StationPaper) -> bool {
        let lines = (0..other.paper.options.len()).filter(|line| other.paper.options[*line].role != Role::AgainstAll);
        let (known, unknown): (Vec<_>, Vec<_>) = lines.partition(|line| self.matching_option(other, *line).is_some());
        known.len() >= unknown.iter().filter(|line| other.station.count.votes[**line] > 0).count().max(1)
    }

    /// Returns the index of the unique option on this ballot paper that matches option `line` of `other`.
    pub(super) fn matching_option(&self, other: &StationPaper, line: usize) -> Option<usize> {
        let theirs = &other.paper.options[line];
        let is_answer = matches!(theirs.role, Role::Yes | Role::No | Role::AgainstAll);
        let named = other.lines.names[line].iter().filter_map(|name| self.lines.by_name.get(name));
        let mut found: BTreeSet<usize> = named.flatten().copied().collect();
        if is_answer {
            found.extend((0..self.paper.options.len()).filter(|index| self.paper.options[*index].role == theirs.role));
        }
        found.iter().copied().find(|index| found.len() == 1 || self.paper.options[*index].name == theirs.name)
    }

    /// Scores how well `other` matches this row: by options with votes, then by places, then by having the same set of
    /// options, which distinguishes a runoff from its first round. Options without votes may belong to other
    /// constituencies.
    fn match_score(&self, other: &StationPaper) -> [usize; 5] {
        let names: Vec<usize> =
            (0..other.paper.options.len()).filter(|line| self.matching_option(other, *line).is_some()).collect();
        let voted = names.iter().filter(|line| other.station.count.votes[**line] > 0).count();
        let shared = |keys: &Keys| keys.iter().filter(|key| self.is_in(key)).count();
        let [all_ours, all_theirs] = [self, other].map(|row| usize::from(names.len() == row.paper.options.len()));
        [voted, shared(&other.places), all_ours, all_theirs, shared(&other.titles)]
    }

    fn is_in(&self, place: &str) -> bool {
        self.places.contains(place) || self.titles.contains(place)
    }
}

/// The rows of a result, indexed by station name or number.
#[derive(Default)]
pub(super) struct Stations<'r> {
    by_name: BTreeMap<&'r str, Vec<&'r StationPaper<'r>>>,
    places: BTreeSet<&'r String>,
}

impl<'r> Stations<'r> {
    pub(super) fn from_rows(rows: impl Iterator<Item = &'r StationPaper<'r>>) -> Self {
        let mut all = Self::default();
        for row in rows {
            all.by_name.entry(&row.station_key).or_default().push(row);
            all.places.extend(&row.places);
        }
        all
    }

    /// Returns the rows that best match an observer's row. Station numbers restart in each region, so a station in
    /// another region never matches.
    pub(super) fn find(&self, theirs: &StationPaper) -> Vec<&'r StationPaper<'r>> {
        let namesakes = self.by_name.get(theirs.station_key.as_str()).into_iter().flatten();
        let known = || theirs.places.iter().filter(|place| self.places.contains(place));
        let in_same_place = namesakes.filter(|row| row.places.is_empty() || known().all(|place| row.is_in(place)));
        let scored: Vec<_> = in_same_place
            .filter(|row| row.has_similar_ballot(theirs))
            .map(|row| (*row, row.match_score(theirs)))
            .collect();
        let best = scored.iter().map(|(_, fit)| *fit).max();
        scored.into_iter().filter(|(_, fit)| Some(*fit) == best).map(|(row, _)| row).collect()
    }
}
