//! The candidates or lists whose votes can be added up and compared, and their counterparts in another election.

use std::collections::{BTreeMap, BTreeSet};
use std::mem::discriminant;

use saylau_tally::count::{Count, Overflow};
use saylau_tally::election::{BallotOption, Constituency, Contest, Election, Round};
use saylau_tally::iter::single;
use saylau_tally::outcome::Outcome;
use saylau_tally::text::Language;

use crate::record::Record;

/// The options of one ballot paper, or the party lists of all constituencies of a contest.
#[derive(Clone)]
pub struct Slate<'e> {
    /// The contest.
    pub contest: &'e Contest,
    /// The ballot papers.
    pub papers: &'e [Constituency],
    /// Each option as it first occurs.
    pub options: Vec<&'e BallotOption>,
    /// The position of the first of `papers` in the contest.
    start: usize,
    /// For each paper, the index in `options` of each of its options.
    indices: Vec<Vec<usize>>,
}

impl<'e> Slate<'e> {
    /// Returns the slates of a contest.
    pub fn all(contest: &'e Contest) -> Vec<Self> {
        let size = if has_one_slate(contest) { contest.constituencies.len().max(1) } else { 1 };
        contest
            .constituencies
            .chunks(size)
            .enumerate()
            .map(|(start, papers)| Self::new(contest, start, papers))
            .collect()
    }

    fn new(contest: &'e Contest, start: usize, papers: &'e [Constituency]) -> Self {
        let mut slate = Self { contest, papers, options: Vec::new(), start, indices: Vec::new() };
        let mut known = BTreeMap::new();
        for paper in papers {
            let mut indices = Vec::new();
            for option in &paper.options {
                let index = *known.entry(slate.key(option)).or_insert(slate.options.len());
                slate.options.extend((index == slate.options.len()).then_some(option));
                indices.push(index);
            }
            slate.indices.push(indices);
        }
        slate
    }

    /// Returns what identifies an option within the slate.
    pub fn key(&self, option: &'e BallotOption) -> &'e str {
        if self.papers.len() > 1 { option.list_key() } else { option.id.as_str() }
    }

    /// Returns the constituency, if the contest has a slate for each of several.
    pub fn constituency(&self) -> Option<&'e Constituency> {
        (self.papers.len() < self.contest.constituencies.len()).then(|| &self.papers[0])
    }

    /// Returns a count without stations.
    pub fn empty_count(&self) -> Count {
        Count::empty(self.options.len())
    }

    /// Adds a `count` of the paper with this index to `sum`, which has the votes for each of [`options`](Self::options).
    ///
    /// # Errors
    ///
    /// Returns an error if a sum overflows.
    pub fn add(&self, sum: &mut Count, paper: usize, count: &Count) -> Result<(), Overflow> {
        let mut votes = vec![0_u64; self.options.len()];
        for (index, own) in self.indices[paper].iter().zip(&count.votes) {
            votes[*index] = votes[*index].checked_add(*own).ok_or(Overflow)?;
        }
        sum.add(&Count { votes, stations: count.stations, accounts: count.accounts.clone() })
    }

    /// Returns the indices of the options that stand on the paper with this index.
    pub fn options_on(&self, paper: usize) -> impl Iterator<Item = usize> {
        self.indices[paper].iter().copied()
    }

    /// Returns the votes in `record`, the result of the slate's election.
    ///
    /// # Errors
    ///
    /// Returns an error if a sum overflows.
    pub fn total(&self, record: &Record) -> Result<Count, Overflow> {
        let mut sum = self.empty_count();
        for (index, paper) in self.papers.iter().enumerate() {
            record.count_of(&self.contest.id, &paper.id).map_or(Ok(()), |count| self.add(&mut sum, index, count))?;
        }
        Ok(sum)
    }

    /// Returns the seats that each option fills on the `papers` with these indices. Returns `None` if one of them has no
    /// outcome that fills seats.
    pub fn seats(&self, record: &Record, papers: impl Iterator<Item = usize>) -> Option<Vec<u64>> {
        let result = record.results.iter().find(|result| result.contest == self.contest.id)?;
        let mut all = vec![0_u64; self.options.len()];
        for paper in papers {
            let won: Vec<_> = match &result.determinations.get(self.start + paper)?.outcome {
                Outcome::Seats { seats, .. } => seats.iter().map(|list| (&list.option, list.taken())).collect(),
                Outcome::Elected { elected } => elected.iter().map(|id| (id, 1)).collect(),
                _ => return None,
            };
            for (id, seats) in won {
                let index = self.indices[paper][self.papers[paper].options.position(id.as_str())?];
                all[index] = all[index].saturating_add(seats);
            }
        }
        Some(all)
    }

    /// Returns the index of each option's counterpart in an `earlier` slate. That has the same role, and the same name or
    /// else the same party or identifier.
    pub fn counterparts(&self, earlier: &Slate) -> Vec<Option<usize>> {
        let by_name =
            |option: &BallotOption| Language::ALL.map(|language| Some(option.name.get(language).trim().to_lowercase()));
        let by_id = |slate: &Slate, option: &BallotOption| [Some(slate.key(option).to_owned()), None, None];
        let (mut found, mut taken) = (vec![None; self.options.len()], BTreeSet::new());
        for is_by_name in [true, false] {
            let keys = |slate, option: &BallotOption| {
                let (keys, role) = (if is_by_name { by_name(option) } else { by_id(slate, option) }, option.role as u8);
                keys.into_iter().flatten().map(move |key| (role, key))
            };
            let mut known: BTreeMap<_, Vec<usize>> = BTreeMap::new();
            for (index, option) in earlier.options.iter().enumerate() {
                keys(earlier, option).for_each(|key| known.entry(key).or_default().push(index));
            }
            for (option, found) in self.options.iter().zip(&mut found).filter(|(_, found)| found.is_none()) {
                let mut alike = keys(self, option).filter_map(|key| known.get(&key)).flatten().copied();
                *found = alike.find(|index| taken.insert(*index));
            }
        }
        found
    }
}

fn has_one_slate(contest: &Contest) -> bool {
    contest.constituencies.len() < 2 || contest.is_of_lists()
}

/// Returns each slate of `election` with its counterpart in the `earlier` election, if it has one.
pub fn pair<'e>(election: &'e Election, earlier: &'e Election) -> Vec<(Slate<'e>, Option<Slate<'e>>)> {
    let mut pairs = Vec::new();
    for contest in &election.contests {
        let others = counterpart(contest, election, earlier).map_or_default(Slate::all);
        let place = |slate: &Slate<'e>| slate.constituency().map(|paper| paper.id.as_str().to_lowercase());
        let mut others: BTreeMap<_, _> = others.into_iter().map(|slate| (place(&slate), slate)).collect();
        pairs.extend(Slate::all(contest).into_iter().map(|slate| {
            let other = others.remove(&place(&slate));
            (slate, other)
        }));
    }
    pairs
}

/// Finds the contest of the `earlier` election that has the same round, and the same identifier or title. Without one,
/// it is the only contest of the same kind, or the only one that each election has.
fn counterpart<'e>(contest: &Contest, election: &Election, earlier: &'e Election) -> Option<&'e Contest> {
    let is_comparable = |other: &&Contest| {
        (other.round == Round::First) == (contest.round == Round::First)
            && has_one_slate(other) == has_one_slate(contest)
    };
    let others = earlier.contests.iter().filter(is_comparable);
    let of_kind = others.clone().filter(|other| discriminant(&other.kind) == discriminant(&contest.kind));
    let is_only = single(election.contests.iter().filter(is_comparable)).is_some();
    (of_kind.clone().find(|other| other.id == contest.id))
        .or_else(|| of_kind.clone().find(|other| other.title == contest.title))
        .or_else(|| single(of_kind))
        .or_else(|| if is_only { single(others) } else { None })
}
