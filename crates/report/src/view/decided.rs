//! What a commission decided about its inputs, said beside the headline: stations it decides without, findings it accepts, a result it replaces.
//!
//! All of it follows from what a record of any release holds.

use std::collections::BTreeMap;

use saylau_record::record::Record;
use saylau_tally::election::Contest;
use saylau_tally::expected::{Expected, MissingStation, StatedBy};
use saylau_tally::finding::{Code, Finding, Severity};
use saylau_tally::law::{Edition, certainty};
use saylau_tally::outcome::Value;
use saylau_tally::text::Id;
use saylau_words::{Values, Words};

use crate::view::{below, corrections, titles};

/// The code of the finding about a station without a count.
pub(crate) const MISSING: Code = Code::StationMissing;

/// How many stations are named.
const NAMED: usize = 10;

/// The stations of a contest without which the commission decides.
pub(crate) struct LeftOut {
    pub(crate) counted: u64,
    /// Those that are counted and those that are not.
    pub(crate) stations: u64,
    pub(crate) named: Vec<MissingStation>,
}

impl LeftOut {
    /// Nothing where no station was left out.
    pub(crate) fn of(record: &Record, contest: &Contest) -> Option<Self> {
        let mut named: BTreeMap<Id, MissingStation> = BTreeMap::new();
        // An acceptance names its station, and a finding that is listed says more of it.
        let accepted = record.acceptances.iter().filter(|accepted| accepted.code == MISSING);
        let accepted = accepted.filter(|accepted| accepted.contest.as_ref().is_none_or(|id| *id == contest.id));
        for station in accepted.filter_map(|accepted| accepted.station.clone()) {
            let alone = MissingStation { constituency: None, station, region: None, on_list: None };
            named.insert(alone.station.clone(), alone);
        }
        for station in listed(record, MISSING, &contest.id).filter_map(missing_station) {
            named.insert(station.station.clone(), station);
        }
        let short = |finding: &Finding| match (finding.values.get("stations"), finding.values.get("counted")) {
            (Some(Value::Number(stations)), Some(Value::Number(counted))) => stations.saturating_sub(*counted),
            _ => 0,
        };
        let stated = listed(record, Code::StationsNotAsStated, &contest.id).map(short).max().unwrap_or(0);
        // Of an election with one contest the record knows how many there are, listed or not.
        let all = if record.election.contests.len() == 1 { accepted_of(record, MISSING) } else { 0 };
        let missing = u64::try_from(named.len()).unwrap_or(u64::MAX).max(all).max(stated);
        let sums = record.sums.iter().find(|sums| sums.contest == contest.id)?;
        let counted = sums.constituencies.values().fold(0_u64, |sum, count| sum.saturating_add(count.stations));
        let stations = counted.saturating_add(missing);
        (missing > 0).then(|| Self { counted, stations, named: named.into_values().collect() })
    }

    /// Whether the voters of these stations could have changed an outcome; unknown where not all of them are known.
    fn could_turn(&self, record: &Record, contest: &Id) -> bool {
        let expected = Expected {
            contest: contest.clone(),
            stations: Some(self.stations),
            reported: None,
            stated_by: StatedBy::Register,
            missing: self.named.clone(),
            regions: Vec::new(),
        };
        let turns = |edition: &Edition| {
            certainty(&record.election, &record.sums, &record.results, &[expected], edition)
                .iter()
                .any(|of| !of.certain)
        };
        record.edition.law().as_deref().is_some_and(turns)
    }

    fn line(&self, words: &Words) -> String {
        let values = Values::default().number("counted", self.counted, words).number("stations", self.stations, words);
        if self.named.is_empty() {
            return words.say("decided-without-some", &values);
        }
        let named = self.named.iter().take(NAMED).map(|one| match one.on_list {
            Some(voters) => {
                let values = Values::default().text("station", one.station.as_str()).number("voters", voters, words);
                words.say("decided-station", &values)
            }
            None => one.station.to_string(),
        });
        let more = (self.named.len() > NAMED).then(|| "…".to_owned());
        let list = named.chain(more).collect::<Vec<_>>().join(", ");
        words.say("decided-without", &values.text("list", list))
    }
}

/// The station that a finding says is missing.
pub(crate) fn missing_station(finding: &Finding) -> Option<MissingStation> {
    let on_list = match finding.values.get("on_list") {
        Some(Value::Number(voters)) => Some(*voters),
        _ => None,
    };
    let constituency = match finding.values.get("constituency") {
        Some(Value::Text(constituency)) => Id::new(constituency.as_str()).ok(),
        _ => None,
    };
    Some(MissingStation { constituency, station: finding.station.clone()?, region: None, on_list })
}

/// The accepted findings of a code about a contest, as far as the record lists them.
fn listed<'r>(record: &'r Record, code: Code, contest: &'r Id) -> impl Iterator<Item = &'r Finding> {
    let accepted = record.findings.listed.iter().filter(|one| one.accepted).map(|one| &one.finding);
    accepted.filter(move |finding| finding.code == code && finding.contest.as_ref() == Some(contest))
}

fn accepted_of(record: &Record, code: Code) -> u64 {
    record.findings.counts.iter().filter(|count| count.code == code).map(|count| count.accepted).sum()
}

/// What the commission decided, a sentence each; empty where everything is as it came.
pub(crate) fn lines(record: &Record, words: &Words) -> Vec<String> {
    let mut lines = Vec::new();
    let several = record.election.contests.len() > 1;
    for contest in &record.election.contests {
        let Some(left_out) = LeftOut::of(record, contest) else { continue };
        let title =
            if several { format!("{}: ", titles::contest(&record.election, contest, words)) } else { String::new() };
        lines.push(format!("{title}{}", left_out.line(words)));
        if left_out.could_turn(record, &contest.id) {
            lines.push(words.plain("decided-could-turn"));
        }
    }
    let others = record.findings.counts.iter().filter(|count| {
        count.severity == Severity::Blocking
            && count.accepted > 0
            && count.code != MISSING
            && count.code != Code::StationsNotAsStated
    });
    let said = others.map(|count| {
        let heading = words.heading(&format!("finding-{}", count.code));
        let of_code = record.acceptances.iter().filter(|accepted| accepted.code == count.code);
        let stations: Vec<&str> = of_code.filter_map(|accepted| accepted.station.as_ref()).map(Id::as_str).collect();
        let more = if stations.len() > NAMED { ", …" } else { "" };
        match stations.get(..NAMED).unwrap_or(&stations) {
            [] => heading,
            stations => format!("{heading} ({}{more})", stations.join(", ")),
        }
    });
    let said: Vec<String> = said.collect();
    if !said.is_empty() {
        lines.push(words.say("decided-accepted", &Values::default().text("list", said.join("; "))));
    }
    lines.extend(below::lines(record, words));
    if let Some(former) = &record.replaces {
        let former = former.get(..8).unwrap_or(former);
        lines.push(words.say("decided-replaces", &Values::default().text("former", former)));
    }
    match &corrections::against_replaced(record, words).unwrap_or_default()[..] {
        [] => {}
        [only] => {
            let has_others = record.results.iter().flat_map(|result| &result.determinations).nth(1).is_some();
            let before = if has_others { format!("{}: {}", only.place, only.before) } else { only.before.clone() };
            lines.push(
                words.say("decided-outcome-was", &Values::default().text("outcome", before.trim_end_matches('.'))),
            );
        }
        many => lines.push(
            words.say("decided-outcomes-changed", &Values::default().number("changed", many.len() as u64, words)),
        ),
    }
    lines
}
