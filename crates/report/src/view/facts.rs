//! What readers look for first, below the headline: stations, voters, ballots, turnout, and how many doubts there are.

use saylau_record::places;
use saylau_record::record::Record;
use saylau_tally::count::Account;
use saylau_tally::election::{Contest, ContestKind};
use saylau_tally::finding::Severity;
use saylau_words::{Values, Words, numbers};

use crate::view::accounts;
use crate::view::decided::LeftOut;

/// A figure with the words around it.
pub(crate) struct Fact {
    pub(crate) before: String,
    pub(crate) figure: String,
    pub(crate) after: String,
}

impl Fact {
    /// `figure` in the message `key`, whose words agree with `number`.
    fn new(key: &str, number: u64, figure: String, words: &Words) -> Self {
        let said = words.say(key, &Values::default().number("figure", number, words).text("figure", "\0"));
        let (before, after) = said.split_once('\0').unwrap_or_default();
        Self { before: before.to_owned(), figure, after: after.to_owned() }
    }

    fn of_number(key: &str, number: u64, words: &Words) -> Self {
        Self::new(key, number, numbers::whole(number, words.language()), words)
    }
}

/// The facts of the contest that a page begins with. While stations are missing, the state of the count says how many are in.
pub(crate) fn of_contest(record: &Record, contest: &Contest, turnout: Option<String>, words: &Words) -> Vec<Fact> {
    let count = accounts::in_all(record, contest);
    let stations = accounts::stations(&count).filter(|_| record.progress(&contest.id).is_none());
    let stations = stations
        .filter(|_| contest.kind != ContestKind::Senate && places::are_stations(record, contest))
        .map(|stations| {
            let whole = |number: u64| numbers::whole(number, words.language());
            match LeftOut::of(record, contest) {
                Some(LeftOut { stations: all, .. }) => {
                    Fact::new("fact-stations", all, format!("{} / {}", whole(stations), whole(all)), words)
                }
                None => Fact::of_number("fact-stations", stations, words),
            }
        });
    let voters = if contest.kind == ContestKind::Senate { "fact-electors" } else { "fact-voters" };
    let figures = [
        (voters, count.account(Account::OnList)),
        ("fact-ballots", accounts::ballots(contest, &count)),
        ("fact-spoilt", count.account(Account::Invalid)),
    ];
    // Another contest has other ballots.
    let is_alone = record.election.contests.iter().filter(|contest| contest.first_round().is_none()).count() == 1;
    let figures =
        figures.into_iter().filter_map(|(key, number)| Some(Fact::of_number(key, number.filter(|_| is_alone)?, words)));
    stations.into_iter().chain(figures).chain(turnout.map(|share| Fact::new("fact-turnout", 0, share, words))).collect()
}

/// How many assumptions and warnings there are, where there are any.
pub(crate) fn doubts(record: &Record, assumptions: usize, words: &Words) -> Vec<Fact> {
    let warnings = record.findings.of_severity(Severity::Warning).0;
    let found = [("fact-assumptions", assumptions as u64), ("fact-warnings", warnings)];
    found.into_iter().filter(|(_, found)| *found > 0).map(|(key, found)| Fact::of_number(key, found, words)).collect()
}
