//! Assigns colours to parties, lists and candidates.
//!
//! A colour is the number of a class in the style sheet, or 0 for neutral. Each party or list has its own colour in all
//! contests. If an election has neither, candidates get colours by their votes. A colour is always accompanied by a name
//! or a figure.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

use saylau_record::record::Record;
use saylau_tally::count::Count;
use saylau_tally::election::{BallotOption, Constituency, Contest, Role};
use saylau_tally::text::Id;

use crate::view::contest::ballot_order;
use crate::view::lookup;

/// The number of colours in `report.css`, excluding the neutral one. Further colours are generated.
const PREDEFINED: usize = 12;

/// Returns the predefined colour for the zero-based position `place`.
pub(crate) fn nth_colour(place: usize) -> usize {
    place % PREDEFINED + 1
}

/// The colours of an election.
pub(crate) struct Palette<'r> {
    record: &'r Record,
    /// The colour of each party and list, by [`BallotOption::list_key`].
    parties: BTreeMap<&'r str, usize>,
}

impl<'r> Palette<'r> {
    /// Numbers the parties in the order of the election, and then the other lists by their total votes.
    pub(crate) fn new(record: &'r Record) -> Self {
        let mut votes = BTreeMap::<&str, u128>::new();
        let mut lists = Vec::new();
        let contests = record.election.contests.iter().zip(&record.sums);
        for (contest, sums) in contests.filter(|(contest, _)| contest.may_have_lists()) {
            for paper in &contest.constituencies {
                let counted = sums.constituencies.get(&paper.id).map_or(&[][..], |count| &count.votes);
                for (index, list) in paper.options.iter().enumerate().filter(|(_, list)| list.role == Role::Contender) {
                    *votes.entry(list.list_key()).or_default() += u128::from(counted.get(index).copied().unwrap_or(0));
                    lists.push(list.list_key());
                }
            }
        }
        lists.sort_by_cached_key(|list| Reverse(votes[list]));
        let mut parties = BTreeMap::new();
        for key in record.election.parties.iter().map(|party| party.id.as_str()).chain(lists) {
            let next = parties.len() + 1;
            parties.entry(key).or_insert(next);
        }
        Self { record, parties }
    }

    /// Returns the colour of the party or list with the given key.
    pub(crate) fn party(&self, key: &str) -> usize {
        self.parties.get(key).copied().unwrap_or(0)
    }

    /// Returns the colour of the option at the zero-based position `place` in display order.
    pub(crate) fn at(&self, option: &BallotOption, place: usize) -> usize {
        match option.role {
            Role::Yes => 1,
            Role::No => 2,
            Role::AgainstAll | Role::WriteIn | Role::Withdrawn => 0,
            Role::Contender if self.parties.is_empty() => nth_colour(place),
            // An independent is neutral, because any other colour could be mistaken for a party's.
            Role::Contender => self.party(option.list_key()),
        }
    }

    /// Returns the colour of each option on a ballot paper. In a runoff, candidates keep their first-round colour.
    pub(crate) fn paper(&self, contest: &Contest, paper: &'r Constituency, count: &Count) -> BTreeMap<&'r Id, usize> {
        let first = contest.first_round().and_then(|first| {
            let first_paper = lookup::paper(&self.record.election, first, &paper.id)?;
            Some((first_paper, self.record.count_of(first, &paper.id)?))
        });
        let colours = |(paper, count): (&'r Constituency, &Count)| {
            let options = ballot_order(paper, count).into_iter().map(|index| &paper.options[index]);
            options.enumerate().map(|(place, option)| (&option.id, self.at(option, place))).collect::<Vec<_>>()
        };
        [(paper, count)].into_iter().chain(first).flat_map(colours).collect()
    }

    /// Returns the colour of one option on a ballot paper.
    pub(crate) fn option(&self, contest: &Contest, paper: &'r Constituency, count: &Count, id: &Id) -> usize {
        self.paper(contest, paper, count).get(id).copied().unwrap_or(0)
    }

    /// Returns a style sheet with the generated colours and those from the election file. If two parties state the same
    /// colour, only the first gets it. Lightness is clamped to stay legible on the page background.
    pub(crate) fn css(&self) -> Option<String> {
        let (mut style, mut stated) = (String::new(), BTreeSet::new());
        for number in PREDEFINED + 1..=self.parties.len() {
            // Steps of 137 degrees keep neighbours apart and visit every hue before the saturation changes.
            let (hue, saturation) = (number * 137 % 360, 75 - number / 360 % 50);
            let _ = write!(style, ".p{number}{{--c:hsl({hue} {saturation}% var(--light))}}");
        }
        for (party, number) in self.record.election.parties.iter().zip(1..) {
            if let Some(colour) = party.color.as_ref().filter(|colour| stated.insert(colour.to_lowercase())) {
                let readable = format!("oklch(from {colour} clamp(var(--least), l, var(--most)) c h)");
                let _ = write!(
                    style,
                    ".p{number}{{--c:{colour}}}@supports(color:{readable}){{.p{number}{{--c:{readable}}}}}"
                );
            }
        }
        (!style.is_empty()).then_some(style)
    }
}
