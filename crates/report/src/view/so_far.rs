//! A count that is under way, for those who watch it: the votes, who leads, and whether the missing stations can still change the outcome.

use std::collections::BTreeSet;

use saylau_record::record::Record;
use saylau_tally::election::{Constituency, Contest, Role};
use saylau_tally::expected::{Expected, MissingStation, StatedBy};
use saylau_tally::finding::Finding;
use saylau_tally::law::{Certainty, Edition, certainty};
use saylau_tally::outcome::{Determination, Outcome, Step};
use saylau_tally::text::{Id, Language};
use saylau_words::wording::{self, Names};
use saylau_words::{Words, citation, numbers};

use crate::terminal::summary;
use crate::view::{contest, decided, rounds, standing, titles};

/// One constituency of one contest, as far as it is counted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Race {
    /// What tells it from the others; empty where there are none.
    pub place: String,
    /// The stations that are counted.
    pub counted: u64,
    /// The stations that are not, whether or not a commission decided to go without them.
    pub missing: Vec<Id>,
    /// What they can still do.
    pub rest: Rest,
    /// The lines of the ballot paper, the most votes first; none before a station is counted.
    pub lines: Vec<RaceLine>,
    /// Who leads. It never says that anybody is elected.
    pub lead: String,
    /// What the law makes of these figures.
    pub outcome: Outcome,
    /// That outcome in words.
    pub said: String,
    /// That more voted against all than for the leader, where it is so.
    pub against_all: Option<String>,
    /// Other doubts of the law about the outcome.
    pub flags: Vec<String>,
}

/// What the stations that are not counted can still do to an outcome.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rest {
    /// There are none.
    AllIn,
    /// So many voters are on their lists, and however they voted the outcome stands.
    CannotChange(u64),
    /// So many voters are on their lists, and they could change it.
    CanChange(u64),
    /// Nothing is counted, or their voters are not known.
    Unknown,
}

/// A candidate, a list or an answer with its votes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RaceLine {
    /// Its name.
    pub name: String,
    /// Its votes.
    pub votes: u64,
    /// Their share of what the law takes shares of, in words.
    pub share: String,
    /// That share in thousandths, for a bar.
    pub permille: u64,
    /// Whether it is the line against all.
    pub is_against_all: bool,
}

/// Every constituency of a record. `findings` are all that were made of its inputs, of which a record lists only the first.
pub fn races(record: &Record, findings: &[Finding], language: Language) -> Vec<Race> {
    let words = &Words::of(language);
    let expected: Vec<Expected> = record.election.contests.iter().map(|one| expected(record, one, findings)).collect();
    let certain = |edition: &Edition| certainty(&record.election, &record.sums, &record.results, &expected, edition);
    let certain = record.edition.law().as_deref().map(certain).unwrap_or_default();
    let several = record.results.iter().map(|result| result.determinations.len()).sum::<usize>() > 1;
    let mut races = Vec::new();
    for (_, contest, result) in rounds::in_order(record) {
        let Some(expected) = expected.iter().find(|expected| expected.contest == contest.id) else { continue };
        for determination in &result.determinations {
            let id = &determination.constituency;
            let Some(paper) = contest.constituency(id) else { continue };
            let here = |one: &&MissingStation| one.constituency.as_ref().is_none_or(|other| other == id);
            let missing: Vec<Id> = expected.missing.iter().filter(here).map(|one| one.station.clone()).collect();
            let rest = match certain.iter().find(|one| one.contest == contest.id && one.constituency == *id) {
                Some(Certainty { certain: true, voters, .. }) => Rest::CannotChange(*voters),
                Some(Certainty { voters, .. }) => Rest::CanChange(*voters),
                None if missing.is_empty() && record.progress_in(&contest.id, id).is_none() => Rest::AllIn,
                None => Rest::Unknown,
            };
            let place = if several { titles::place(&record.election, contest, id, words) } else { String::new() };
            races.push(Race { place, missing, rest, ..Race::of(record, contest, paper, determination, words) });
        }
    }
    races
}

/// All stations that a contest lacks. A record no longer waits for those that its commission goes without, but their voters count here.
fn expected(record: &Record, contest: &Contest, findings: &[Finding]) -> Expected {
    let stated = record.expected.iter().find(|expected| expected.contest == contest.id);
    let mut expected = stated.cloned().unwrap_or_else(|| Expected {
        contest: contest.id.clone(),
        stations: None,
        reported: None,
        stated_by: StatedBy::Files,
        missing: Vec::new(),
        regions: Vec::new(),
    });
    let waited_for: BTreeSet<Id> = expected.missing.iter().map(|one| one.station.clone()).collect();
    let found = findings.iter().filter(|one| one.code == decided::MISSING && one.contest.as_ref() == Some(&contest.id));
    for station in found.filter_map(decided::missing_station).filter(|one| !waited_for.contains(&one.station)) {
        expected.stations = expected.stations.map(|stations| stations.saturating_add(1));
        expected.missing.push(station);
    }
    expected
}

impl Race {
    /// The figures of a constituency and what the law makes of them, as if all its stations were in.
    fn of(record: &Record, contest: &Contest, paper: &Constituency, of: &Determination, words: &Words) -> Self {
        let names = Names::of(&record.election, &contest.id, &paper.id, words);
        let count = record.count_of(&contest.id, &paper.id);
        let lines = count.into_iter().flat_map(|count| {
            let base = summary::base(of).unwrap_or_else(|| count.votes_cast().unwrap_or(0));
            contest::ballot_order(paper, count).into_iter().map(move |at| RaceLine {
                name: paper.options[at].name.get(words.language()).to_owned(),
                votes: count.votes[at],
                share: contest::share(count.votes[at], base, contest::bar(of), words),
                permille: numbers::permille(count.votes[at], base),
                is_against_all: paper.options[at].role == Role::AgainstAll,
            })
        });
        let flag =
            |flag: &Step| format!("{} [{}]", wording::step(flag, &names, words), citation::say(&flag.citation, words));
        let against_all = standing::against_all(of);
        Self {
            place: String::new(),
            counted: count.map_or(0, |count| count.stations),
            missing: Vec::new(),
            rest: Rest::AllIn,
            lines: lines.collect(),
            lead: count.map_or_else(|| words.plain("leads-not-reported"), |count| standing::lead(paper, count, words)),
            outcome: of.outcome.clone(),
            said: wording::outcome(of, &names, words),
            against_all: against_all.map(|flag| wording::step(flag, &names, words)),
            flags: of.flags.iter().filter(|one| count.is_some() && Some(*one) != against_all).map(flag).collect(),
        }
    }
}
