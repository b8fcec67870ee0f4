//! How close an election was, the closest first over all of it, and what is certain while stations are missing.

use saylau_tally::comparisons::Change;
use saylau_tally::election::Contest;
use saylau_tally::law::{Certainty, Closeness, Margin, OptionStanding, Standing};
use saylau_tally::outcome::Determination;
use saylau_tally::text::Id;

use crate::terminal::summary;
use crate::view::margins::{Lead, closest};
use crate::view::{contest, titles};
use saylau_record::record::Record;
use saylau_words::numbers;
use saylau_words::wording::{self, Names};
use saylau_words::{Values, Words};

/// One change that was near.
pub(crate) struct Near {
    /// The contest and constituency; empty where the election has only one.
    place: String,
    /// The number that says how near: votes between two, or ballots.
    pub(crate) figure: String,
    said: String,
}

/// A change that was near, before it is worded.
enum Found<'r> {
    /// How many ballots it takes is known. Before any but the closest change of a constituency another may come.
    Margin(&'r Closeness, &'r Margin, bool),
    /// Ballots have several votes, so only the votes between two are known.
    Lead(&'r Contest, &'r Determination, Lead<'r>),
}

/// The closest changes of all constituencies, at most so many.
pub(crate) fn nearest(record: &Record, most: usize, words: &Words) -> Vec<Near> {
    let margins = record.closeness.iter().flat_map(|of| {
        of.margins.iter().enumerate().map(move |(at, margin)| (margin.ballots, Found::Margin(of, margin, at == 0)))
    });
    let mut found: Vec<_> = margins.chain(leads(record)).collect();
    found.sort_by_key(|(ballots, _)| *ballots);
    found.into_iter().filter_map(|(_, found)| found.near(record, words)).take(most).collect()
}

/// The note that a contest with a national threshold has no margins.
pub(crate) fn withheld(record: &Record, words: &Words) -> Option<String> {
    let is_withheld = |contest: &Contest| record.election.part.is_none() && record.has_national_threshold(contest);
    record.election.contests.iter().any(is_withheld).then(|| words.plain("close-national-threshold"))
}

/// Who is ahead where voters have several votes. One ballot less for one and more for another is two votes.
fn leads(record: &Record) -> impl Iterator<Item = (u64, Found<'_>)> {
    let contests = record.results.iter().filter_map(|result| Some((record.election.contest(&result.contest)?, result)));
    let several = contests.filter(|(contest, _)| contest.votes_each > 1 && record.progress(&contest.id).is_none());
    several.flat_map(move |(contest, result)| {
        result.determinations.iter().filter_map(move |determination| {
            let id = &determination.constituency;
            let lead = Lead::of(contest.constituency(id)?, record.count_of(&contest.id, id)?, determination)?;
            Some((lead.votes.div_ceil(2), Found::Lead(contest, determination, lead)))
        })
    })
}

impl Found<'_> {
    fn near(&self, record: &Record, words: &Words) -> Option<Near> {
        let (contest, id) = match self {
            Self::Margin(of, ..) => (record.election.contest(&of.contest)?, &of.constituency),
            Self::Lead(contest, determination, _) => (*contest, &determination.constituency),
        };
        let names = Names::of(&record.election, &contest.id, id, words).short();
        let outcomes: usize = record.results.iter().map(|result| result.determinations.len()).sum();
        let votes = |votes: u64| words.say("close-votes", &Values::default().number("votes", votes, words));
        let (figure, said) = match self {
            Self::Lead(.., lead) => {
                (votes(lead.votes), words.say("sentence", &Values::default().text("text", lead.say(&names, words))))
            }
            Self::Margin(_, margin, true) => {
                let result = record.results.iter().find(|result| result.contest == contest.id)?;
                let determination = result.determinations.iter().find(|one| one.constituency == *id)?;
                let (constituency, count) = (contest.constituency(id)?, record.count_of(&contest.id, id)?);
                let (between, said) = closest(constituency, count, determination, margin, &names, words);
                let ballots =
                    || words.say("close-ballots", &Values::default().number("ballots", margin.ballots, words));
                (between.filter(|votes| *votes > 0).map_or_else(ballots, votes), said)
            }
            Self::Margin(_, margin, false) => {
                let values = Values::default().number("ballots", margin.ballots, words);
                let figure = format!("≥ {}", words.say("close-ballots", &values));
                (
                    figure,
                    words.say("close-after", &values.text("change", change(contest, &margin.change, &names, words))),
                )
            }
        };
        let place = if outcomes > 1 { titles::place(&record.election, contest, id, words) } else { String::new() };
        Some(Near { place, figure, said })
    }
}

impl Near {
    /// The change in one sentence.
    pub(crate) fn line(&self) -> String {
        if self.place.is_empty() { self.said.clone() } else { format!("{}: {}", self.place, self.said) }
    }
}

fn change(contest: &Contest, change: &Change, names: &Names, words: &Words) -> String {
    let of = |option: &Id| Values::default().text("option", names.option(option));
    let between = |from: &Id, to: &Id| Values::default().text("from", names.option(from)).text("to", names.option(to));
    match change {
        Change::BelowBar { option } if contest.is_of_lists() => words.say("change-below-bar", &of(option)),
        Change::OverBar { option } if contest.is_of_lists() => words.say("change-over-bar", &of(option)),
        Change::BelowBar { option } => words.say("change-too-few", &of(option)),
        Change::OverBar { option } => words.say("change-enough", &of(option)),
        Change::Place { from, to } => words.say("change-place", &between(from, to)),
        Change::Seat { from, to } => words.say("change-seat", &between(from, to)),
        Change::Regions => words.plain("change-regions"),
        Change::Quorum => words.plain("change-quorum"),
        Change::Nobody => words.plain("change-nobody"),
    }
}

/// How many stations that could turn an outcome are named.
const NAMED: usize = 10;

/// What is certain in a constituency of which stations are missing.
#[derive(Default)]
pub(crate) struct Certain {
    /// How many voters the missing stations have, and what is certain or open as a whole.
    pub(crate) notes: Vec<String>,
    pub(crate) options: Vec<OptionView>,
    /// Which stations could still turn it.
    pub(crate) last: Option<String>,
}

/// One option, and where its share can still end.
pub(crate) struct OptionView {
    pub(crate) said: String,
    pub(crate) colour: usize,
    /// `sure`, `open` or `out`.
    pub(crate) class: &'static str,
    /// The least, the present and the largest share, in thousandths of all votes.
    pub(crate) range: Option<(u64, u64, u64)>,
}

impl Certain {
    /// The same as lines of text.
    pub(crate) fn lines(self) -> impl Iterator<Item = String> {
        let options = self.options.into_iter().map(|option| option.said);
        self.notes.into_iter().chain(options).chain(self.last)
    }
}

/// What is certain in a constituency of which stations are missing; nothing where nobody knows their voters.
pub(crate) fn certain(record: &Record, contest: &Id, determination: &Determination, words: &Words) -> Option<Certain> {
    let of = |one: &&Certainty| one.contest == *contest && one.constituency == determination.constituency;
    let certainty = record.certainty.iter().find(of)?;
    let names = Names::of(&record.election, contest, &determination.constituency, words).short();
    let mut notes = vec![words.say("certain-voters", &Values::default().number("voters", certainty.voters, words))];
    if certainty.certain {
        let outcome = wording::outcome(determination, &names, words);
        notes.push(words.say("certain-whole", &Values::default().text("outcome", outcome)));
        return Some(Certain { notes, ..Certain::default() });
    }
    if certainty.options.is_empty() {
        notes.push(words.plain("certain-question-open"));
    }
    let contest = record.election.contest(contest)?;
    let constituency = contest.constituency(&determination.constituency);
    let count = record.count_of(&contest.id, &determination.constituency);
    let view = |option: &OptionStanding| OptionView {
        said: standing(option, determination, &names, words),
        colour: constituency
            .zip(count)
            .map_or(0, |(paper, count)| contest::colour_of(record, contest, paper, count, &option.option)),
        class: match option.standing {
            Standing::Certain | Standing::GoesOn => "sure",
            Standing::Open => "open",
            Standing::OutOfReach => "out",
        },
        range: constituency.zip(count).and_then(|(paper, count)| {
            let place = paper.options.iter().position(|other| other.id == option.option)?;
            range(*count.votes.get(place)?, summary::base(determination)?, certainty.voters)
        }),
    };
    let last = if certainty.turning.is_empty() {
        certainty
            .stations
            .map(|stations| words.say("certain-stations", &Values::default().number("stations", stations, words)))
    } else {
        let mut stations: Vec<&str> = certainty.turning.iter().take(NAMED).map(Id::as_str).collect();
        stations.extend((certainty.turning.len() > NAMED).then_some("…"));
        Some(words.say("certain-one-station", &Values::default().text("stations", stations.join(", "))))
    };
    Some(Certain { notes, options: certainty.options.iter().map(view).collect(), last })
}

/// Where a share can end if all missing voters vote, for others or for this one.
fn range(votes: u64, base: u64, missing: u64) -> Option<(u64, u64, u64)> {
    let all = base.checked_add(missing)?;
    let most = votes.checked_add(missing)?;
    Some((numbers::permille(votes, all), numbers::permille(votes, base), numbers::permille(most, all)))
}

fn standing(of: &OptionStanding, determination: &Determination, names: &Names, words: &Words) -> String {
    let values = || Values::default().text("option", names.option(&of.option));
    let said = match (of.standing, &of.seats) {
        (Standing::Certain, None) => words.say("certain-elected", &values()),
        (Standing::Certain, Some(_)) => words.say("certain-admitted", &values()),
        (Standing::GoesOn, _) => words.say("certain-goes-on", &values()),
        (Standing::OutOfReach, _) => words.say("certain-out-of-reach", &values()),
        (Standing::Open, _) => match short(&of.option, determination) {
            Some(short) => words.say("certain-short", &values().number("short", short, words)),
            None => words.say("certain-open", &values()),
        },
    };
    match &of.seats {
        Some(seats) if of.standing != Standing::OutOfReach => {
            let key = if seats.from == seats.to { "certain-seats-exactly" } else { "certain-seats" };
            let values = Values::default().number("from", seats.from, words).number("to", seats.to, words);
            format!("{said}; {}", words.say(key, &values))
        }
        _ => said,
    }
}

/// How many votes a list lacks to clear its bar by the votes so far.
fn short(option: &Id, determination: &Determination) -> Option<u64> {
    let comparison = contest::bar_of_list(determination, option).filter(|comparison| !comparison.met)?;
    comparison.bar.least(comparison.whole)?.checked_sub(comparison.part)
}
