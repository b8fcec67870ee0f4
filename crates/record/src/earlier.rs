//! What earlier releases wrote differently in the record of an election, put in today's form.
//!
//! Figures, names and outcomes are those of the file. The sources of the law's values, the steps to an outcome and how close it was explain it, and are given
//! as this release knows them.

use jiff::civil::Date;
use serde::Deserialize;
use serde_json::{Map, Value, json};

use saylau_tally::law::{self, ContestResult, decide_election};

use crate::corrections::Corrections;
use crate::record::{Edition, Record};
use crate::{canonical, digest};

/// Puts the JSON of an election in today's form.
pub(crate) fn renew_election(election: &mut Value) {
    let contests = election.get_mut("contests").and_then(Value::as_array_mut);
    for kind in contests.into_iter().flatten().filter_map(|contest| contest.get_mut("kind")) {
        if kind == "maslikhat" {
            *kind = json!({"maslikhat": {}});
        }
    }
}

/// Puts the JSON of a record in today's form.
pub(crate) fn renew(record: &mut Value) {
    record.get_mut("election").into_iter().for_each(renew_election);
    let mappings = record.get_mut("mappings").and_then(Value::as_array_mut);
    mappings.into_iter().flatten().filter_map(Value::as_object_mut).for_each(mapping);
    let day = record.pointer("/election/date").and_then(|day| Date::deserialize(day).ok());
    if let Some(held) = record.get_mut("edition")
        && let Some(Ok(renewed)) = edition(held, day).map(serde_json::to_value)
    {
        *held = renewed;
    }
}

/// Cast vote records had a layout for each system, and one contest each.
fn mapping(mapping: &mut Map<String, Value>) {
    if mapping.get("layout").is_some_and(|layout| layout == "dominion" || layout == "nist") {
        mapping.insert("layout".to_owned(), json!("cvr"));
    }
    if let Some(Value::String(name)) = mapping.remove("contest_in_file")
        && let Some(contest) = mapping.remove("contest")
    {
        mapping.insert("contests".to_owned(), json!({name: contest}));
    }
}

/// An edition as any release holds it: its parameters have at least these members.
#[derive(Deserialize)]
struct Held {
    name: String,
    in_force_from: Date,
    parameters: Vec<HeldParameter>,
    sha256: String,
}

#[derive(Deserialize)]
struct HeldParameter {
    key: String,
    value: String,
}

/// The edition with its values as this release knows it. What has another value, digest or name than it must keeps it, for whoever checks.
fn edition(value: &Value, day: Option<Date>) -> Option<Edition> {
    let held = Held::deserialize(value).ok()?;
    let differs = |known: &law::Parameter| {
        held.parameters.iter().find(|one| one.key == known.key).filter(|one| one.value != known.value)
    };
    // Where a parameter was added since, another edition may be in force on the day; it decides alike if it has the same values.
    let on_the_day =
        day.and_then(law::Edition::on).filter(|law| !law.parameters().iter().any(|one| differs(one).is_some()));
    let own = |key| held.parameters.iter().find(|one| one.key == key).map(|one| one.value.as_str());
    let known = on_the_day.or_else(|| law::Edition::on(held.in_force_from))?;
    let mut edition = Edition::of(&known.with_own(own(law::Edition::OWN_QUORUM), own(law::Edition::OWN_LISTS))).ok()?;
    for parameter in &mut edition.parameters {
        if let Some(other) = differs(parameter) {
            parameter.value.clone_from(&other.value);
        }
    }
    let digest = canonical::to_bytes(value.get("parameters")?, "record.json").map(|bytes| digest::sha256(&bytes));
    if digest.ok().as_ref() != Some(&held.sha256) {
        edition.sha256 = held.sha256;
    }
    let first_day = held.in_force_from.to_string();
    if held.name != first_day && Some(held.name.as_str()) != first_day.get(..4) {
        edition.name = held.name;
    }
    Some(edition)
}

/// Explains the outcomes as this release does it. One that it does not come to stays as it is, for whoever checks.
pub(crate) fn explain(record: &mut Record) {
    let Some(edition) = &record.edition.law() else { return };
    if let Ok(anew) = decide_election(&record.election, &record.sums, &record.decisions, edition) {
        explained(&mut record.results, anew);
    }
    (record.closeness, record.certainty) = record.nearness(edition);
    if let Some(held) = &mut record.corrections {
        let made: Vec<_> = held.made.iter().map(|made| made.correction.clone()).collect();
        let effects = [law::former_effect, law::effect].map(|effect| {
            effect(&record.election, &record.sums, &made, &record.decisions, edition)
                .map(|effect| Corrections::with(&made, effect))
        });
        let [Ok(former), Ok(anew)] = effects else { return };
        for known in [&former, &anew] {
            if let (Some(results), Some(known)) = (&mut held.before.results, &known.before.results) {
                explained(results, known.clone());
            }
            if held == known {
                held.clone_from(&anew);
            }
        }
    }
}

fn explained(results: &mut [ContestResult], anew: Vec<ContestResult>) {
    let of_both = results.iter_mut().zip(anew);
    for (held, anew) in of_both.flat_map(|(held, anew)| held.determinations.iter_mut().zip(anew.determinations)) {
        if held.constituency == anew.constituency && held.outcome == anew.outcome {
            *held = anew;
        }
    }
}
