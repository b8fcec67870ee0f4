//! The key figures below the headline: stations, voters, ballots, turnout, assumptions and warnings.

use saylau_i18n::{Values, Words, key};
use saylau_record::places;
use saylau_record::record::Record;
use saylau_tally::count::Account;
use saylau_tally::election::{Contest, ContestKind};
use saylau_tally::finding::Severity;

use crate::view::abstentions::Abstentions;
use crate::view::commission_decisions::OmittedStations;
use crate::view::{accounts, lookup};

/// A figure with the text before and after it.
pub(crate) struct Fact {
    pub(crate) before: String,
    pub(crate) figure: String,
    pub(crate) after: String,
}

impl Fact {
    /// Splits the message `key` around `figure`. `number` selects the plural form.
    fn new(key: &str, number: u64, figure: String, words: &Words) -> Self {
        let message = words.say(key, &Values::default().number("figure", number, words).text("figure", "\0"));
        let (before, after) = message.split_once('\0').unwrap_or_default();
        Self { before: before.to_owned(), figure, after: after.to_owned() }
    }

    fn from_number(key: &str, number: u64, words: &Words) -> Self {
        Self::new(key, number, words.whole(number), words)
    }
}

/// Returns the key figures of the lead contest. While stations are missing, their number is left to the status label.
pub(crate) fn contest_facts(record: &Record, contest: &Contest, turnout: Option<String>, words: &Words) -> Vec<Fact> {
    let count = accounts::contest_total(record, contest);
    let stations = if record
        .progress(&contest.id)
        .is_some_and(|progress| progress.stations.is_some() || record.lacks_stations())
    {
        None
    } else {
        accounts::station_count(&count)
    };
    let has_stations = contest.kind != ContestKind::Senate && places::are_stations(record, contest);
    let stations = if has_stations { stations } else { None };
    let stations = stations.map(|stations| match OmittedStations::new(record, contest) {
        Some(OmittedStations { stations: all, .. }) => {
            Fact::new(key!("fact-stations"), all, format!("{} / {}", words.whole(stations), words.whole(all)), words)
        }
        None => Fact::from_number(key!("fact-stations"), stations, words),
    });
    let voters = if contest.kind == ContestKind::Senate { "electors" } else { "voters" };
    let figures = [(voters, count.account(Account::OnList)), ("ballots", accounts::ballots_cast(contest, &count))];
    // Ballot figures differ between contests, so show them only if there is just one.
    let is_single = lookup::first_round_count(&record.election) == 1;
    let figures = figures
        .into_iter()
        .chain(Abstentions::new(&record.mappings, &contest.id).short_rows(&count))
        .filter_map(|(key, number): (_, Option<_>)| {
            if is_single { Some(Fact::new(&format!("fact-{key}"), number?, words.votes(number?), words)) } else { None }
        });
    stations
        .into_iter()
        .chain(figures)
        .chain(turnout.map(|share| Fact::new(key!("fact-turnout"), 0, share, words)))
        .collect()
}

/// Returns the numbers of assumptions and warnings, omitting zeros.
pub(crate) fn caveat_counts(record: &Record, assumptions: usize, words: &Words) -> Vec<Fact> {
    let warnings = record.findings.count_severity(Severity::Warning).0;
    let found = [(key!("fact-assumptions"), assumptions as u64), (key!("fact-warnings"), warnings)];
    found.into_iter().filter(|(_, found)| *found > 0).map(|(key, found)| Fact::from_number(key, found, words)).collect()
}
