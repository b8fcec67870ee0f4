//! Migrates election records written by earlier releases to the current format.
//!
//! Figures, names and outcomes are kept as stored. The legal citations, the steps to each outcome and the margins are
//! only explanatory, so this release regenerates them.

pub(crate) mod notes;

use std::collections::BTreeMap;

use jiff::civil::Date;
use serde::Deserialize;
use serde_json::{Map, Value, json};

use saylau_tally::ListSettings;
use saylau_tally::election::{ContestKind, Election};
use saylau_tally::law::{self, ContestResult, decide_election};
use saylau_tally::share::Threshold;
use saylau_tally::text::Id;

use crate::corrections::Corrections;
use crate::reading::from_value;
use crate::record::{Edition, FORMAT, Record};
use crate::release::former_release;
use crate::{canonical, digest};

/// The format of releases up to 0.6.
pub(crate) const FORMAT_1: &str = "saylau-record-1";

/// Migrates the JSON of an election to the current format.
pub(crate) fn migrate_election(election: &mut Value) {
    let contests = election.get_mut("contests").and_then(Value::as_array_mut);
    for kind in contests.into_iter().flatten().filter_map(|contest| contest.get_mut("kind")) {
        if kind == "maslikhat" {
            *kind = json!({"maslikhat": {}});
        }
    }
}

/// Converts the JSON of a record to the current format.
pub(crate) fn migrate_record(mut json: Value) -> serde_json::Result<Record> {
    let parameters = json.pointer("/edition/parameters").map(Vec::<StoredParameter>::deserialize).transpose()?;
    migrate_members(&mut json);
    let mut record: Record = from_value(&json)?;
    if record.format == FORMAT_1 {
        FORMAT.clone_into(&mut record.format);
        migrate_settings(&mut record.election, &parameters.unwrap_or_default())?;
        notes::migrate(&mut record);
    }
    Ok(record)
}

/// Moves the quorum and the list settings to the contests. Format 1 has them as parameters of the edition.
fn migrate_settings(election: &mut Election, parameters: &[StoredParameter]) -> serde_json::Result<()> {
    let stored = |key| parameters.iter().find(|entry| entry.key == key).map(|entry| entry.value.as_str());
    let malformed = || serde::de::Error::custom("invalid value of `own-quorum`");
    let quorum = stored("own-quorum").map(|text| Threshold::parse_parameter(text).ok_or_else(malformed)).transpose()?;
    let mut lists: BTreeMap<Id, ListSettings> = serde_json::from_slice(stored("own-lists").unwrap_or("{}").as_bytes())?;
    for contest in &mut election.contests {
        contest.quorum = if matches!(contest.kind, ContestKind::Custom(_)) { quorum } else { None };
        contest.lists = lists.remove(&contest.id).unwrap_or_default();
    }
    Ok(())
}

/// Rewrites the members whose form changed between releases.
fn migrate_members(record: &mut Value) {
    record.get_mut("election").into_iter().for_each(migrate_election);
    let weight_decimals = stated_weight_decimals(record);
    let mappings = record.get_mut("mappings").and_then(Value::as_array_mut);
    for mapping in mappings.into_iter().flatten().filter_map(Value::as_object_mut) {
        migrate_mapping(mapping);
        if let Some(decimals) = weight_decimals
            && mapping.get("layout").is_some_and(|layout| layout == "cvr")
        {
            mapping.entry("weight_decimals").or_insert(json!(decimals));
        }
    }
    let day = record.pointer("/election/date").and_then(|day| Date::deserialize(day).ok());
    let release = record.get("program").and_then(Value::as_str).and_then(former_release);
    if let Some(stored) = record.get_mut("edition")
        && let Some(Ok(migrated)) = migrate_edition(stored, day, release).map(serde_json::to_value)
    {
        *stored = migrated;
    }
}

/// Returns the decimal places of the weights, if the ballots are weighted. Releases up to 0.6 recorded them only in an
/// assumption: `Each ballot counts as many times as its weight under “Area” says: 70.35 counts as 7035.`
fn stated_weight_decimals(record: &Value) -> Option<usize> {
    let listed = record.pointer("/findings/listed")?.as_array()?;
    let mut texts = listed.iter().filter_map(|entry| entry.pointer("/finding/values/en/text")?.as_str());
    let text = texts.find(|text| text.starts_with("Each ballot counts as many times as its weight"))?;
    let (weight, units) = text.rsplit_once(": ")?.1.trim_end_matches('.').split_once(" counts as ")?;
    let written = weight.rsplit_once(['.', ',']).map_or(0, |(_, fraction)| fraction.len());
    if written == 3 {
        // `1.200` may have a thousands separator, so keep the units of the record.
        return Some(0);
    }
    let digits: String = weight.chars().filter(char::is_ascii_digit).collect();
    // Another weight may have more decimal places than the example.
    Some(written + units.len().saturating_sub(digits.trim_start_matches('0').len()))
}

/// Migrates a mapping. Cast vote records used to have a separate layout per voting system and one contest per mapping.
fn migrate_mapping(mapping: &mut Map<String, Value>) {
    if mapping.get("layout").is_some_and(|layout| layout == "dominion" || layout == "nist") {
        mapping.insert("layout".to_owned(), json!("cvr"));
    }
    if let Some(Value::String(name)) = mapping.remove("contest_in_file")
        && let Some(contest) = mapping.remove("contest")
    {
        mapping.insert("contests".to_owned(), json!({name: contest}));
    }
}

/// The fields of an edition that every release stores.
#[derive(Deserialize)]
struct StoredEdition {
    name: String,
    in_force_from: Date,
    parameters: Vec<StoredParameter>,
    sha256: String,
}

#[derive(Deserialize)]
struct StoredParameter {
    key: String,
    value: String,
}

/// Rebuilds a stored edition from this release's data. An incorrect value, digest or name is preserved so that
/// verification reports it.
fn migrate_edition(value: &Value, day: Option<Date>, release: Option<law::Release>) -> Option<Edition> {
    let stored = StoredEdition::deserialize(value).ok()?;
    let find_conflict = |known: &law::Parameter| {
        stored.parameters.iter().find(|entry| entry.key == known.key).filter(|entry| entry.value != known.value)
    };
    // If a parameter was added since, a different edition may now cover polling day. It is equivalent if the stored
    // values match.
    let in_force = day
        .and_then(|day| law::Edition::released_on(day, release))
        .filter(|law| !law.parameters().iter().any(|entry| find_conflict(entry).is_some()));
    let known = in_force.or_else(|| law::Edition::released_on(stored.in_force_from, release))?;
    let mut edition = Edition::of(known).ok()?;
    for parameter in &mut edition.parameters {
        if let Some(other) = find_conflict(parameter) {
            parameter.value.clone_from(&other.value);
        }
    }
    let digest = canonical::to_bytes(value.get("parameters")?, "record.json").map(|bytes| digest::sha256(&bytes));
    if digest.ok().as_ref() != Some(&stored.sha256) {
        edition.sha256 = stored.sha256;
    }
    let first_day = stored.in_force_from.to_string();
    if stored.name != first_day && Some(stored.name.as_str()) != first_day.get(..4) {
        edition.name = stored.name;
    }
    Some(edition)
}

/// Regenerates the explanation of each outcome. An outcome that cannot be reproduced is left unchanged so that
/// verification reports it.
pub(crate) fn regenerate_explanations(record: &mut Record) {
    let Some(edition) = record.edition.law() else { return };
    if let Ok(recomputed) = decide_election(&record.election, &record.sums, &record.decisions, edition) {
        replace_explanations(&mut record.results, recomputed);
    }
    (record.closeness, record.certainty) = record.margins(edition);
    if let Some(stored) = &mut record.corrections {
        let corrections: Vec<_> = stored.made.iter().map(|made| made.correction.clone()).collect();
        let effects = [law::former_effect, law::effect].map(|effect| {
            effect(&record.election, &record.sums, &corrections, &record.decisions, edition).map(|effect| Corrections {
                withheld: stored.withheld.clone(),
                ..Corrections::from_effect(&corrections, effect)
            })
        });
        let [Ok(legacy), Ok(recomputed)] = effects else { return };
        for known in [&legacy, &recomputed] {
            if let (Some(results), Some(known)) = (&mut stored.before.results, &known.before.results) {
                replace_explanations(results, known.clone());
            }
            if stored == known {
                stored.clone_from(&recomputed);
            }
        }
    }
}

fn replace_explanations(results: &mut [ContestResult], recomputed: Vec<ContestResult>) {
    let pairs = results.iter_mut().zip(recomputed);
    for (stored, recomputed) in
        pairs.flat_map(|(stored, recomputed)| stored.determinations.iter_mut().zip(recomputed.determinations))
    {
        if stored.constituency == recomputed.constituency && stored.outcome == recomputed.outcome {
            *stored = recomputed;
        }
    }
}
