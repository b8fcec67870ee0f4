//! A live view of a count in progress: the votes, the leader, and whether the missing stations can still change the
//! outcome.

use std::collections::BTreeSet;

use saylau_i18n::wording::{self, Names};
use saylau_i18n::{Words, numbers, tr};
use saylau_record::record::Record;
use saylau_tally::election::{Constituency, Contest, Role};
use saylau_tally::expected::{Expected, MissingStation, StatedBy};
use saylau_tally::finding::Finding;
use saylau_tally::law::{Certainty, Edition, certainty};
use saylau_tally::outcome::{Determination, Outcome, Step};
use saylau_tally::text::{Id, Language};

use crate::protocol::reading::strip_advice;
use crate::terminal::summary;
use crate::view::{commission_decisions, contest, lookup, rounds, standing, titles};

/// The current state of one constituency in one contest.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Race {
    /// The name of the race, or an empty string if it is the only one.
    pub place: String,
    /// The number of stations counted.
    pub counted: u64,
    /// The stations not counted, including those that the commission left out.
    pub missing: Vec<Id>,
    /// Whether the missing stations can still change the outcome.
    pub rest: Rest,
    /// The options by decreasing votes. Empty until a station is counted.
    pub lines: Vec<RaceLine>,
    /// A sentence that names the leader without declaring a winner.
    pub lead: String,
    /// The outcome that the current figures would produce.
    pub outcome: Outcome,
    /// The outcome as a sentence.
    pub said: String,
    /// The note shown if "against all" has more votes than the leader.
    pub against_all: Option<String>,
    /// Other legal caveats about the outcome.
    pub flags: Vec<String>,
}

/// The effect that uncounted stations can still have on an outcome.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rest {
    /// All stations are counted.
    AllIn,
    /// The given number of outstanding voters cannot change the outcome.
    CannotChange(u64),
    /// The given number of outstanding voters could change the outcome.
    CanChange(u64),
    /// Nothing is counted yet, or the number of outstanding voters is unknown.
    Unknown,
}

/// A candidate, a list or an answer with its votes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RaceLine {
    /// The display name.
    pub name: String,
    /// The number of votes.
    pub votes: u64,
    /// The share of the legal base, as text.
    pub share: String,
    /// The share in thousandths, for drawing a bar.
    pub permille: u64,
    /// Whether this is the "against all" option.
    pub is_against_all: bool,
}

/// Returns a race for every constituency of a record. `findings` must be the complete list, since a record keeps only
/// the first findings.
pub fn races(record: &Record, findings: &[Finding], language: Language) -> Vec<Race> {
    let words = &Words::new(language);
    let expected: Vec<Expected> =
        record.election.contests.iter().map(|entry| expected_stations(record, entry, findings)).collect();
    let certain = |edition: &Edition| certainty(&record.election, &record.sums, &record.results, &expected, edition);
    let certain = record.edition.law().map_or_default(certain);
    let several = lookup::has_several_outcomes(record);
    let mut races = Vec::new();
    for (_, contest, result) in rounds::display_order(record) {
        let Some(expected) = expected.iter().find(|expected| expected.contest == contest.id) else { continue };
        for determination in &result.determinations {
            let id = &determination.constituency;
            let Some(paper) = contest.constituency(id) else { continue };
            let is_in_constituency =
                |entry: &&MissingStation| entry.constituency.as_ref().is_none_or(|other| other == id);
            let missing: Vec<Id> =
                expected.missing.iter().filter(is_in_constituency).map(|entry| entry.station.clone()).collect();
            let rest = match certain.iter().find(|entry| entry.contest == contest.id && entry.constituency == *id) {
                Some(Certainty { certain: true, voters, .. }) => Rest::CannotChange(*voters),
                Some(Certainty { voters, .. }) => Rest::CanChange(*voters),
                None if missing.is_empty() && !record.may_lack_stations(contest, id) => Rest::AllIn,
                None => Rest::Unknown,
            };
            let place = if several { titles::place(&record.election, contest, id, words) } else { String::new() };
            races.push(Race { place, missing, rest, ..Race::new(record, contest, paper, determination, words) });
        }
    }
    races
}

/// Returns all missing stations of a contest. This includes those that the commission left out, which the record no
/// longer expects.
fn expected_stations(record: &Record, contest: &Contest, findings: &[Finding]) -> Expected {
    let stated = record.expected_in(&contest.id);
    let mut expected = stated.cloned().unwrap_or_else(|| Expected {
        contest: contest.id.clone(),
        stations: None,
        reported: None,
        stated_by: StatedBy::Files,
        missing: Vec::new(),
        regions: Vec::new(),
    });
    let already_expected: BTreeSet<Id> = expected.missing.iter().map(|entry| entry.station.clone()).collect();
    let found = findings
        .iter()
        .filter(|entry| entry.code == commission_decisions::MISSING && entry.contest.as_ref() == Some(&contest.id));
    for station in found
        .filter_map(commission_decisions::missing_station)
        .filter(|entry| !already_expected.contains(&entry.station))
    {
        expected.stations = expected.stations.map(|stations| stations.saturating_add(1));
        expected.missing.push(station);
    }
    expected
}

impl Race {
    /// Builds a race from the current figures, as if all stations had reported.
    fn new(
        record: &Record,
        contest: &Contest,
        paper: &Constituency,
        determination: &Determination,
        words: &Words,
    ) -> Self {
        let names = Names::new(&record.election, &contest.id, &paper.id, words);
        let count = record.count_of(&contest.id, &paper.id);
        let lines = count.into_iter().flat_map(|count| {
            let base = summary::share_base(determination).unwrap_or_else(|| count.votes_cast().unwrap_or(0));
            contest::ballot_order(paper, count).into_iter().map(move |at| RaceLine {
                name: paper.options[at].name.get(words.language()).to_owned(),
                votes: count.votes[at],
                share: contest::format_share(count.votes[at], base, contest::threshold(determination), words),
                permille: numbers::permille(count.votes[at], base),
                is_against_all: paper.options[at].role == Role::AgainstAll,
            })
        });
        let flag = |flag: &Step| words.cite(&strip_advice(&wording::step(flag, &names, words)), &flag.citation);
        let against_all = standing::against_all_flag(determination);
        Self {
            place: String::new(),
            counted: count.map_or(0, |count| count.stations),
            missing: Vec::new(),
            rest: Rest::AllIn,
            lines: lines.collect(),
            lead: count
                .map_or_else(|| tr!(words, "leads-not-reported"), |count| standing::describe_lead(paper, count, words)),
            outcome: determination.outcome.clone(),
            said: wording::outcome(determination, &names, words),
            against_all: against_all.map(|flag| wording::step(flag, &names, words)),
            flags: determination
                .flags
                .iter()
                .filter(|entry| count.is_some() && Some(*entry) != against_all)
                .map(flag)
                .collect(),
        }
    }
}
