//! The rows of stations for the page's script: every figure of `results.csv`, packed, and the names that go with them.
//!
//! The names stand once, as JSON; the figures are columns of whole numbers (`packed.rs`). A browser opens ten thousand stations in a few
//! hundredths of a second, and only when the reader comes near them.

use std::borrow::Borrow;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde::ser::{Serialize, Serializer};

use saylau_tally::base64;
use saylau_tally::count::{Account, ContestCount};
use saylau_tally::election::{Constituency, Contest};
use saylau_tally::expected::MissingStation;
use saylau_tally::outcome::Determination;
use saylau_tally::text::{Id, Language, Text};

use super::packed::{self, Expected};
use crate::view::decided::LeftOut;
use crate::view::near_bar::NearBar;
use crate::view::regions::all_ballots;
use crate::view::titles::{self, in_all_languages};
use crate::view::{rounds, standing};
use saylau_record::error::Error;
use saylau_record::record::Record;
use saylau_words::{Values, Words};

/// The words the script speaks; `{name}` in them stands for a value.
const WORDS: [&str; 19] = [
    "column-region",
    "histogram-leader",
    "histogram-share",
    "stations-by-number",
    "stations-by-share",
    "stations-by-turnout",
    "stations-contest",
    "stations-everywhere",
    "stations-found",
    "stations-merged",
    "stations-missing",
    "stations-more",
    "stations-not-open",
    "stations-order",
    "stations-prove",
    "stations-search",
    "stations-voters",
    "stations-without-protocol",
    "accounts-turnout",
];

/// What a page holds about stations.
#[derive(Clone, Debug)]
pub(crate) struct Stations {
    /// The names, as JSON.
    pub(super) names: String,
    /// The figures: deflated, in Base64.
    pub(super) figures: Arc<String>,
    /// How many there are, of all contests the most.
    pub(super) number: u64,
}

#[derive(serde::Serialize)]
struct Names {
    /// For each language, the words by their keys.
    words: BTreeMap<&'static str, BTreeMap<String, String>>,
    regions: Vec<(String, Name)>,
    contests: Vec<ContestNames>,
}

#[derive(serde::Serialize)]
struct ContestNames {
    id: String,
    title: Name,
    accounts: Vec<&'static str>,
    constituencies: Vec<ConstituencyNames>,
    stations: usize,
    /// How each column is to be read: region, constituency, whether there is a protocol, the accounts, the votes.
    columns: Vec<Expected>,
    /// The rows that stand for several stations, each with them.
    merged: Vec<(String, Vec<String>)>,
    /// The option whose share stands beside a station, and the bar in per cent where it is near one; without it, whoever has the most votes.
    shown: Option<(usize, Option<u64>)>,
}

#[derive(serde::Serialize)]
struct ConstituencyNames {
    id: String,
    name: Name,
    /// Whether shares are taken of all ballots and not of the votes.
    ballots: bool,
    options: Vec<Name>,
}

/// A name in Kazakh, Russian and English, or once where it is the same in all.
struct Name([String; 3]);

impl Name {
    fn of(text: &Text) -> Self {
        Self(Language::ALL.map(|language| text.get(language).to_owned()))
    }
}

impl Serialize for Name {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let [kk, ru, en] = &self.0;
        if kk == ru && ru == en { kk.serialize(serializer) } else { self.0.serialize(serializer) }
    }
}

/// One station: its place and its figures.
struct Row<'a> {
    station: &'a Id,
    region: i64,
    constituency: i64,
    /// Whether there is a protocol; without one only the voters on the list may be known.
    counted: bool,
    /// One more than each account, and 0 where it was not reported.
    accounts: Vec<i64>,
    votes: &'a [u64],
}

/// The stations of a page; `counts` are the rows of `results.csv`.
pub(crate) fn stations(record: &Record, counts: &[impl Borrow<ContestCount>]) -> Result<Stations, Error> {
    let regions = regions(record, counts);
    let numbers: BTreeMap<&Id, i64> = regions.iter().map(|(id, _)| *id).zip(1..).collect();
    let (mut contests, mut bytes) = (Vec::new(), Vec::new());
    for (_, contest, result) in rounds::in_order(record) {
        let none = ContestCount { contest: contest.id.clone(), stations: Vec::new() };
        let count = counts.iter().map(Borrow::borrow).find(|count| count.contest == contest.id).unwrap_or(&none);
        contests.push(pack(record, contest, &result.determinations, count, &numbers, &mut bytes));
    }
    let number = contests.iter().map(|contest| contest.stations).max().and_then(|most| u64::try_from(most).ok());
    let names = Names {
        words: Language::ALL.into_iter().map(|language| (language.code(), words(language, &contests))).collect(),
        regions: regions.into_iter().map(|(id, name)| (id.to_string(), name)).collect(),
        contests,
    };
    let cannot = |error: serde_json::Error| Error::Document { file: "report.html", reason: error.to_string() };
    // A library without code for special processors, so that the same figures give the same bytes everywhere.
    bytes = miniz_oxide::deflate::compress_to_vec(&bytes, 8);
    let figures = base64::encode(&bytes).into();
    Ok(Stations { names: serde_json::to_string(&names).map_err(cannot)?, figures, number: number.unwrap_or(0) })
}

/// The regions of the election in its order, then those that only stations name.
fn regions<'a>(record: &'a Record, counts: &'a [impl Borrow<ContestCount>]) -> Vec<(&'a Id, Name)> {
    let mut regions: Vec<_> =
        record.election.regions.iter().map(|region| (&region.id, Name::of(&region.name))).collect();
    let named: BTreeSet<&Id> = regions.iter().map(|(id, _)| *id).collect();
    let stations = counts.iter().flat_map(|count| &count.borrow().stations);
    let unnamed: BTreeSet<&Id> =
        stations.filter_map(|station| station.region.as_ref()).filter(|id| !named.contains(id)).collect();
    regions.extend(unnamed.into_iter().map(|id| (id, Name::of(&Text::same(id.as_str())))));
    regions
}

/// Writes the figures of a contest and gives the names that go with them.
fn pack(
    record: &Record,
    contest: &Contest,
    determinations: &[Determination],
    count: &ContestCount,
    regions: &BTreeMap<&Id, i64>,
    bytes: &mut Vec<u8>,
) -> ContestNames {
    let waited_for = record.expected.iter().filter(|expected| expected.contest == contest.id);
    let mut missing: Vec<&MissingStation> = waited_for.flat_map(|expected| &expected.missing).collect();
    // Whoever looks for a station that the commission went without finds that it has no protocol.
    let left_out = LeftOut::of(record, contest).map(|left_out| left_out.named).unwrap_or_default();
    if !left_out.is_empty() {
        let there = count.stations.iter().map(|one| &one.station).chain(missing.iter().map(|one| &one.station));
        let there: BTreeSet<&Id> = there.collect();
        missing.extend(left_out.iter().filter(|one| one.constituency.is_some() && !there.contains(&one.station)));
    }
    let mut reported: BTreeSet<Account> =
        count.stations.iter().flat_map(|station| station.count.accounts.keys().copied()).collect();
    reported.extend(missing.iter().any(|station| station.on_list.is_some()).then_some(Account::OnList));
    let accounts: Vec<Account> = Account::ALL.into_iter().filter(|account| reported.contains(account)).collect();
    let rows = rows(contest, count, &missing, &accounts, regions);
    packed::names(rows.iter().map(|row| row.station.as_str()), bytes);
    let most = contest.constituencies.iter().map(|constituency| constituency.options.len()).max().unwrap_or(0);
    let mut written = packed::Columns::default();
    let columns = (0..3 + accounts.len() + most).map(|place| {
        let cell = |row: &Row| match place {
            0 => row.region,
            1 => row.constituency,
            2 => i64::from(row.counted),
            _ => {
                let place = place - 3;
                let votes = || row.votes.get(place - accounts.len()).copied().map_or(0, figure);
                row.accounts.get(place).copied().unwrap_or_else(votes)
            }
        };
        written.write(rows.iter().map(cell).collect(), bytes)
    });
    let columns = columns.collect();
    let merged = record.secrecy.merged.iter().filter(|merged| merged.contest == contest.id);
    let merged = merged.map(|row| (row.row.to_string(), row.stations.iter().map(Id::to_string).collect()));
    ContestNames {
        id: contest.id.to_string(),
        title: Name::of(&in_all_languages(|words| titles::contest(&record.election, contest, words))),
        accounts: accounts.iter().map(|account| account.name()).collect(),
        constituencies: contest.constituencies.iter().map(|one| constituency(one, determinations)).collect(),
        stations: rows.len(),
        columns,
        merged: merged.collect(),
        shown: shown(record, contest, determinations),
    }
}

/// No figure of a station comes near the numbers that a browser cannot hold.
fn figure(number: u64) -> i64 {
    i64::try_from(number.min(1 << 52)).unwrap_or(0)
}

/// The stations with a protocol and those without, by their names.
fn rows<'a>(
    contest: &Contest,
    count: &'a ContestCount,
    missing: &[&'a MissingStation],
    accounts: &[Account],
    regions: &BTreeMap<&Id, i64>,
) -> Vec<Row<'a>> {
    let ballots: BTreeMap<&Id, i64> =
        contest.constituencies.iter().map(|constituency| &constituency.id).zip(1..).collect();
    let region = |region: Option<&Id>| region.and_then(|id| regions.get(id)).copied().unwrap_or(0);
    let counted = count.stations.iter().map(|station| Row {
        station: &station.station,
        region: region(station.region.as_ref()),
        constituency: ballots.get(&station.constituency).copied().unwrap_or(0),
        counted: true,
        accounts: accounts
            .iter()
            .map(|account| station.count.account(*account).map_or(0, |sum| figure(sum) + 1))
            .collect(),
        votes: &station.count.votes,
    });
    let missing = missing.iter().map(|station| Row {
        station: &station.station,
        region: region(station.region.as_ref()),
        constituency: station.constituency.as_ref().and_then(|id| ballots.get(id)).copied().unwrap_or(0),
        counted: false,
        accounts: accounts
            .iter()
            .map(|account| station.on_list.filter(|_| *account == Account::OnList).map_or(0, |sum| figure(sum) + 1))
            .collect(),
        votes: &[],
    });
    let mut rows: Vec<_> = counted.chain(missing).collect();
    rows.sort_by_key(|row| row.station);
    rows
}

fn constituency(constituency: &Constituency, determinations: &[Determination]) -> ConstituencyNames {
    let decided = determinations.iter().find(|determination| determination.constituency == constituency.id);
    ConstituencyNames {
        id: constituency.id.to_string(),
        name: Name::of(&in_all_languages(|words| titles::constituency(constituency, words))),
        ballots: decided.is_some_and(all_ballots),
        options: constituency.options.iter().map(|option| Name::of(&option.name)).collect(),
    }
}

/// The option whose share says most about a station: the one near a bar, else the one with the most votes.
fn shown(record: &Record, contest: &Contest, determinations: &[Determination]) -> Option<(usize, Option<u64>)> {
    let [determination] = determinations else { return None };
    let constituency = contest.constituency(&determination.constituency)?;
    let place = |id: &Id| constituency.options.iter().position(|option| option.id == *id);
    if let Some(near) = NearBar::of(determination) {
        return Some((place(&near.option)?, near.percent()));
    }
    let count = record.count_of(&contest.id, &constituency.id)?;
    let (first, _) = *standing::leaders(constituency, count).first()?;
    Some((place(first)?, None))
}

fn words(language: Language, contests: &[ContestNames]) -> BTreeMap<String, String> {
    let words = Words::of(language);
    let mut values = Values::default();
    for name in ["found", "shown", "option", "voters"] {
        values = values.text(name, format!("{{{name}}}"));
    }
    let accounts: BTreeSet<_> = contests.iter().flat_map(|contest| &contest.accounts).collect();
    let accounts = accounts.into_iter().map(|account| format!("account-{account}"));
    let keys = WORDS.into_iter().map(str::to_owned).chain(accounts);
    keys.map(|key| (key.clone(), words.say(&key, &values))).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_word_of_the_script_is_there_and_no_other_is_asked_for() {
        let script = include_str!("../../templates/stations.js");
        let words = Words::of(Language::English);
        for key in WORDS {
            assert!(words.has(key), "{key}");
            assert!(script.contains(&format!("'{key}'")), "{key} is not used");
        }
        for key in script.split("say('").skip(1).filter_map(|rest| rest.split('\'').next()) {
            assert!(WORDS.contains(&key) || key.starts_with("account-"), "{key}");
        }
    }

    #[test]
    fn a_name_stands_once_where_the_languages_agree() {
        let json = |text: &Text| serde_json::to_string(&Name::of(text)).unwrap();
        assert_eq!(json(&Text::same("Otan")), "\"Otan\"");
        assert_eq!(json(&Text { kk: Some("а".to_owned()), en: Some("b".to_owned()), ru: None }), r#"["а","а","b"]"#);
    }
}
