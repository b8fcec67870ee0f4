//! Packs the figures of `results.csv` and their labels for the page's script.
//!
//! Labels are stored once, as JSON, and figures as compressed columns (see `packed.rs`). A browser decodes ten thousand
//! stations in tens of milliseconds, and only when the reader scrolls near them.

use std::borrow::{Borrow, Cow};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use saylau_i18n::{Values, Words, key};
use saylau_record::error::Error;
use saylau_record::record::Record;
use saylau_record::signing::base64;
use saylau_tally::annulment::AnnulledStation;
use saylau_tally::count::{Account, ContestCount};
use saylau_tally::election::{Constituency, Contest};
use saylau_tally::expected::MissingStation;
use saylau_tally::outcome::Determination;
use saylau_tally::text::{Id, Language, Text};
use serde::ser::{Serialize, Serializer};

use super::packed::{self, Predictor};
use crate::analysis::unusual::{self, Screening};
use crate::format::render_error;
use crate::view::abstentions::Abstentions;
use crate::view::commission_decisions::OmittedStations;
use crate::view::near_threshold::NearThreshold;
use crate::view::regions::ShareBase;
use crate::view::titles::{self, in_all_languages};
use crate::view::{annulments, lookup, rounds, standing};

/// The message keys that the script uses. Their messages may contain `{name}` placeholders.
const MESSAGE_KEYS: [&str; 21] = [
    key!("section-annulled"),
    key!("mark-annulled"),
    key!("column-region"),
    key!("histogram-leader"),
    key!("histogram-share"),
    key!("stations-by-number"),
    key!("stations-by-share"),
    key!("stations-by-turnout"),
    key!("stations-contest"),
    key!("stations-everywhere"),
    key!("stations-found"),
    key!("stations-merged"),
    key!("stations-missing"),
    key!("stations-more"),
    key!("stations-not-open"),
    key!("stations-order"),
    key!("stations-prove"),
    key!("stations-search"),
    key!("stations-voters"),
    key!("stations-without-protocol"),
    key!("accounts-turnout"),
];

/// The station data embedded in a page.
#[derive(Clone, Debug)]
pub(crate) struct Stations {
    /// The names, as JSON.
    pub(super) names: String,
    /// The figures, deflated and Base64-encoded.
    pub(super) figures: Arc<String>,
    /// The largest number of stations in any contest.
    pub(super) number: u64,
    /// What stands out in each contest, in display order.
    pub(super) screenings: Vec<Screening>,
}

#[derive(serde::Serialize)]
struct Names {
    /// The messages of each language, by key.
    words: BTreeMap<&'static str, BTreeMap<String, String>>,
    /// The decimal places of the weights, in whose units the figures are.
    decimals: u8,
    regions: Vec<(String, Name)>,
    contests: Vec<ContestNames>,
}

#[derive(serde::Serialize)]
struct ContestNames {
    id: String,
    title: Name,
    accounts: Vec<&'static str>,
    abstentions: Abstentions,
    constituencies: Vec<ConstituencyNames>,
    stations: usize,
    /// The predictor of each column: region, constituency, whether there is a protocol, the accounts, then the votes.
    columns: Vec<Predictor>,
    /// The merged rows, each with its stations.
    merged: Vec<(String, Vec<String>)>,
    /// The description of each annulment.
    annulments: Vec<Name>,
    /// Each annulled row with the index of its annulment, and whether the row has the annulled figures.
    annulled: Vec<(usize, usize, bool)>,
    /// The option whose share is shown for each station, and the threshold in per cent if the option is near it. If
    /// `None`, the script shows the option with the most votes.
    shown: Option<(usize, Option<u64>)>,
}

#[derive(serde::Serialize)]
struct ConstituencyNames {
    id: String,
    name: Name,
    base: ShareBase,
    options: Vec<Name>,
}

/// A name in Kazakh, Russian and English. Serialised as a single string if all three are equal.
struct Name([String; 3]);

impl Name {
    fn from_text(text: &Text) -> Self {
        Self(Language::ALL.map(|language| text.get(language).to_owned()))
    }
}

impl Serialize for Name {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let [kk, ru, en] = &self.0;
        if kk == ru && ru == en { kk.serialize(serializer) } else { self.0.serialize(serializer) }
    }
}

/// The location and figures of one station.
struct StationRow<'a> {
    station: &'a Id,
    region: i64,
    constituency: i64,
    /// Whether the station is counted. A missing one has at most its number of registered voters.
    counted: bool,
    /// The value of each account plus one, or 0 if it was not reported.
    accounts: Vec<i64>,
    votes: Cow<'a, [u64]>,
}

/// Packs the stations for a page. `counts` are the rows of `results.csv`.
pub(crate) fn stations(record: &Record, counts: &[impl Borrow<ContestCount>]) -> Result<Stations, Error> {
    let regions = regions(record, counts);
    let numbers: BTreeMap<&Id, i64> = regions.iter().map(|(id, _)| *id).zip(1..).collect();
    let (mut contests, mut screenings, mut bytes) = (Vec::new(), Vec::new(), Vec::new());
    for (_, contest, result) in rounds::display_order(record) {
        let empty = ContestCount { contest: contest.id.clone(), stations: Vec::new() };
        let count = counts.iter().map(Borrow::borrow).find(|count| count.contest == contest.id).unwrap_or(&empty);
        screenings.extend(unusual::screen(record, contest, count));
        contests.push(pack_contest(
            record,
            ContestResult { contest, determinations: &result.determinations, count },
            &numbers,
            &mut bytes,
        ));
    }
    let number = contests.iter().map(|contest| contest.stations).max().unwrap_or(0) as u64;
    let names = Names {
        words: Language::ALL
            .into_iter()
            .map(|language| (language.code(), script_messages(language, &contests)))
            .collect(),
        decimals: saylau_tally::mapping::weight_decimals(&record.mappings),
        regions: regions.into_iter().map(|(id, name)| (id.to_string(), name)).collect(),
        contests,
    };
    // `miniz_oxide` has no CPU-specific code paths, so the output is the same on every machine.
    // The figures of many stations are mostly noise, in which a long search for matches finds little.
    bytes = miniz_oxide::deflate::compress_to_vec(&bytes, if bytes.len() > 256 << 10 { 1 } else { 8 });
    let figures = base64::encode(&bytes).into();
    Ok(Stations {
        names: serde_json::to_string(&names).map_err(render_error("report.html"))?,
        figures,
        number,
        screenings,
    })
}

/// Returns the election's regions in order, followed by any that only stations refer to.
fn regions<'a>(record: &'a Record, counts: &'a [impl Borrow<ContestCount>]) -> Vec<(&'a Id, Name)> {
    let mut regions: Vec<_> =
        record.election.regions.iter().map(|region| (&region.id, Name::from_text(&region.name))).collect();
    let named: BTreeSet<&Id> = regions.iter().map(|(id, _)| *id).collect();
    let stations = counts.iter().flat_map(|count| &count.borrow().stations);
    let unnamed: BTreeSet<&Id> =
        stations.filter_map(|station| station.region.as_ref()).filter(|id| !named.contains(id)).collect();
    regions.extend(unnamed.into_iter().map(|id| (id, Name::from_text(&Text::same(id.as_str())))));
    regions
}

/// A contest with its outcomes and figures.
#[derive(Clone, Copy)]
struct ContestResult<'a> {
    contest: &'a Contest,
    determinations: &'a [Determination],
    count: &'a ContestCount,
}

/// Encodes the figures of a contest into `bytes` and returns their labels.
fn pack_contest(
    record: &Record,
    ContestResult { contest, determinations, count }: ContestResult,
    regions: &BTreeMap<&Id, i64>,
    bytes: &mut Vec<u8>,
) -> ContestNames {
    let expectations = record.expected.iter().filter(|expected| expected.contest == contest.id);
    let mut missing: Vec<&MissingStation> = expectations.flat_map(|expected| &expected.missing).collect();
    // Include the stations that the commission left out, so that a search shows that they have no protocol.
    let omitted = OmittedStations::new(record, contest).map_or_default(|omitted| omitted.named);
    if !omitted.is_empty() {
        let present =
            count.stations.iter().map(|entry| &entry.station).chain(missing.iter().map(|entry| &entry.station));
        let present: BTreeSet<&Id> = present.collect();
        missing
            .extend(omitted.iter().filter(|entry| entry.constituency.is_some() && !present.contains(&entry.station)));
    }
    // The last annulment that lists a station is the one in force.
    let annulled = contest.annulments.iter().enumerate().flat_map(|(index, annulment)| {
        annulment.stations.iter().map(move |station| (&station.station, (index, station)))
    });
    let annulled: BTreeMap<&Id, (usize, &AnnulledStation)> = annulled.collect();
    missing.retain(|entry| !annulled.contains_key(&entry.station));
    let uncounted: Vec<&AnnulledStation> =
        annulled.values().map(|(_, station)| *station).filter(|station| !station.repeated).collect();
    let mut reported: BTreeSet<Account> =
        count.stations.iter().flat_map(|station| station.count.accounts.keys().copied()).collect();
    reported.extend(missing.iter().any(|station| station.on_list.is_some()).then_some(Account::OnList));
    let accounts: Vec<Account> = Account::ALL.into_iter().filter(|account| reported.contains(account)).collect();
    let rows = rows(contest, count, (&missing, &uncounted), &accounts, regions);
    packed::write_names(rows.iter().map(|row| row.station.as_str()), bytes);
    let max_options = contest.constituencies.iter().map(|constituency| constituency.options.len()).max().unwrap_or(0);
    let mut encoder = packed::Columns::default();
    let mut columns = vec![Vec::new(); 3 + accounts.len() + max_options];
    for column in &mut columns {
        column.reserve_exact(rows.len());
    }
    for row in &rows {
        let (leading, votes) = columns.split_at_mut(3 + accounts.len());
        let cells =
            [row.region, row.constituency, i64::from(row.counted)].into_iter().chain(row.accounts.iter().copied());
        leading.iter_mut().zip(cells).for_each(|(column, cell)| column.push(cell));
        for (option, column) in votes.iter_mut().enumerate() {
            column.push(row.votes.get(option).copied().map_or(0, clamp_figure));
        }
    }
    let columns = columns.into_iter().map(|column| encoder.write(column, bytes)).collect();
    let merged = record.secrecy.merged.iter().filter(|merged| merged.contest == contest.id);
    let merged = merged.map(|row| (row.row.to_string(), row.stations.iter().map(Id::to_string).collect()));
    let describe =
        |annulment| Name::from_text(&in_all_languages(|words| annulments::describe(record, contest, annulment, words)));
    let annulled_row = |(index, row): (usize, &StationRow)| {
        let (annulment, station) = annulled.get(row.station)?;
        Some((index, *annulment, !row.counted && station.figures.is_some()))
    };
    ContestNames {
        id: contest.id.to_string(),
        title: Name::from_text(&in_all_languages(|words| titles::contest(&record.election, contest, words))),
        accounts: accounts.iter().map(|account| account.name()).collect(),
        abstentions: Abstentions::new(&record.mappings, &contest.id),
        constituencies: contest
            .constituencies
            .iter()
            .map(|paper| {
                let decided = contest.determination(determinations, paper.id.as_str());
                constituency_names(
                    paper,
                    decided.map_or(ShareBase::Votes, |decided| ShareBase::new(record, contest, decided)),
                )
            })
            .collect(),
        stations: rows.len(),
        columns,
        merged: merged.collect(),
        annulments: contest.annulments.iter().map(describe).collect(),
        annulled: rows.iter().enumerate().filter_map(annulled_row).collect(),
        shown: featured_option(record, contest, determinations),
    }
}

/// Clamps a figure to a range that JavaScript represents exactly. Real stations are far below the limit.
fn clamp_figure(number: u64) -> i64 {
    i64::try_from(number.min(1 << 52)).unwrap_or(0)
}

/// Returns the rows of all stations, counted, missing or annulled, sorted by name.
fn rows<'a>(
    contest: &Contest,
    count: &'a ContestCount,
    (missing, annulled): (&[&'a MissingStation], &[&'a AnnulledStation]),
    accounts: &[Account],
    regions: &BTreeMap<&Id, i64>,
) -> Vec<StationRow<'a>> {
    let ballots: BTreeMap<&Id, i64> =
        contest.constituencies.iter().map(|constituency| &constituency.id).zip(1..).collect();
    let region = |region: Option<&Id>| region.and_then(|id| regions.get(id)).copied().unwrap_or(0);
    let counted = count.stations.iter().map(|station| StationRow {
        station: &station.station,
        region: region(station.region.as_ref()),
        constituency: ballots.get(&station.constituency).copied().unwrap_or(0),
        counted: true,
        accounts: accounts
            .iter()
            .map(|account| station.count.account(*account).map_or(0, |sum| clamp_figure(sum) + 1))
            .collect(),
        votes: Cow::Borrowed(&station.count.votes),
    });
    let missing =
        missing.iter().map(|station| StationRow {
            station: &station.station,
            region: region(station.region.as_ref()),
            constituency: station.constituency.as_ref().and_then(|id| ballots.get(id)).copied().unwrap_or(0),
            counted: false,
            accounts: accounts
                .iter()
                .map(|account| {
                    if *account == Account::OnList { station.on_list.map_or(0, |sum| clamp_figure(sum) + 1) } else { 0 }
                })
                .collect(),
            votes: Cow::default(),
        });
    let annulled = annulled.iter().map(|station| {
        let figures = station.figures.as_ref();
        let options = contest.constituency(&station.constituency).into_iter().flat_map(|paper| &paper.options);
        let account = |account: &Account| Some(clamp_figure(*figures?.accounts.get(account)?) + 1);
        StationRow {
            station: &station.station,
            region: region(station.region.as_ref()),
            constituency: ballots.get(&station.constituency).copied().unwrap_or(0),
            counted: false,
            accounts: accounts.iter().map(|kind| account(kind).unwrap_or(0)).collect(),
            votes: options
                .map(|option| figures.and_then(|figures| figures.votes.get(&option.id)).map_or(0, |votes| *votes))
                .collect(),
        }
    });
    let mut rows: Vec<_> = counted.chain(missing).chain(annulled).collect();
    rows.sort_by_key(|row| row.station);
    rows
}

fn constituency_names(constituency: &Constituency, base: ShareBase) -> ConstituencyNames {
    ConstituencyNames {
        id: constituency.id.to_string(),
        name: Name::from_text(&in_all_languages(|words| titles::constituency(constituency, words))),
        base,
        options: constituency.options.iter().map(|option| Name::from_text(&option.name)).collect(),
    }
}

/// Selects the option whose share is shown for each station: the one near a threshold, or else the one with the most
/// votes.
fn featured_option(
    record: &Record,
    contest: &Contest,
    determinations: &[Determination],
) -> Option<(usize, Option<u64>)> {
    let [determination] = determinations else { return None };
    let constituency = contest.constituency(&determination.constituency)?;
    let place = |id| lookup::option_index(constituency, id);
    if let Some(near) = NearThreshold::find(determination) {
        return Some((place(&near.option)?, near.percent()));
    }
    let count = record.count_of(&contest.id, &constituency.id)?;
    let (first, _) = *standing::leaders(constituency, count).first()?;
    Some((place(first)?, None))
}

fn script_messages(language: Language, contests: &[ContestNames]) -> BTreeMap<String, String> {
    let words = Words::new(language);
    let mut values = Values::default();
    for name in ["found", "shown", "option", "voters"] {
        values = values.text(name, format!("{{{name}}}"));
    }
    let accounts: BTreeSet<_> =
        contests.iter().flat_map(|contest| &contest.accounts).chain(&["abstained", "invalid-or-abstained"]).collect();
    let accounts = accounts.into_iter().map(|account| format!("account-{account}"));
    let keys = MESSAGE_KEYS.into_iter().map(str::to_owned).chain(accounts);
    keys.map(|key| (key.clone(), words.say(&key, &values))).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn message_keys_match_script() {
        let script = include_str!("../../templates/stations.js");
        let words = Words::new(Language::English);
        for key in MESSAGE_KEYS {
            assert!(words.has(key), "{key}");
            assert!(script.contains(&format!("'{key}'")), "{key} is not used");
        }
        for key in script.split("say('").skip(1).filter_map(|rest| rest.split('\'').next()) {
            assert!(MESSAGE_KEYS.contains(&key) || key.starts_with("account-"), "{key}");
        }
    }

    #[test]
    fn identical_translations_serialize_once() {
        let json = |text: &Text| serde_json::to_string(&Name::from_text(text)).unwrap();
        assert_eq!(json(&Text::same("Otan")), "\"Otan\"");
        assert_eq!(json(&Text { kk: Some("а".to_owned()), en: Some("b".to_owned()), ru: None }), r#"["а","а","b"]"#);
    }
}
