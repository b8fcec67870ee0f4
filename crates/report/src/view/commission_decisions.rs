//! The commission's decisions that are shown with the headline: omitted stations, accepted findings and a replaced
//! result.
//!
//! These are derived only from data that records of every release contain.

use std::collections::BTreeMap;

use saylau_i18n::{Words, tr};
use saylau_record::record::Record;
use saylau_tally::election::Contest;
use saylau_tally::expected::{Expected, MissingStation, StatedBy};
use saylau_tally::finding::{Code, Finding, Severity};
use saylau_tally::law::{Edition, certainty};
use saylau_tally::outcome::Value;
use saylau_tally::text::Id;

use crate::view::{corrections, lookup, lower_commissions, notices, titles};

/// The finding code for a station without a count.
pub(crate) const MISSING: Code = Code::StationMissing;

/// The maximum number of stations to name.
const MAX_NAMED_STATIONS: usize = 10;

/// The stations of a contest that the commission left out of the result.
pub(crate) struct OmittedStations {
    pub(crate) counted: u64,
    /// The total number of stations, counted or not.
    pub(crate) stations: u64,
    pub(crate) named: Vec<MissingStation>,
}

impl OmittedStations {
    /// Returns `None` if no station was left out.
    pub(crate) fn new(record: &Record, contest: &Contest) -> Option<Self> {
        let mut named: BTreeMap<Id, MissingStation> = BTreeMap::new();
        // An acceptance only names the station. A listed finding has more detail and overrides it below.
        let accepted = record.acceptances.iter().filter(|accepted| accepted.code == MISSING);
        let accepted = accepted.filter(|accepted| accepted.contest.as_ref().is_none_or(|id| *id == contest.id));
        for station in accepted.filter_map(|accepted| accepted.station.clone()) {
            let name_only =
                MissingStation { constituency: None, station, region: None, on_list: None, rejected: false };
            named.insert(name_only.station.clone(), name_only);
        }
        for station in accepted_findings(record, MISSING, &contest.id).filter_map(missing_station) {
            named.insert(station.station.clone(), station);
        }
        let shortfall =
            |finding: &Finding| Some(finding.number("stations")?.saturating_sub(finding.number("counted")?));
        let stated =
            accepted_findings(record, Code::StationsNotAsStated, &contest.id).filter_map(shortfall).max().unwrap_or(0);
        // With a single contest, the record's finding counts give the total, including unlisted stations.
        let all = if record.election.contests.len() == 1 { accepted_count(record, MISSING) } else { 0 };
        let missing = (named.len() as u64).max(all).max(stated);
        let sums = record.sums.iter().find(|sums| sums.contest == contest.id)?;
        let counted = sums.constituencies.values().fold(0_u64, |sum, count| sum.saturating_add(count.stations));
        let stations = counted.saturating_add(missing);
        (missing > 0).then(|| Self { counted, stations, named: named.into_values().collect() })
    }

    /// Returns `true` if the voters of these stations could have changed an outcome. Returns `false` if their number is
    /// unknown.
    fn could_change_outcome(&self, record: &Record, contest: &Id) -> bool {
        let expected = Expected {
            contest: contest.clone(),
            stations: Some(self.stations),
            reported: None,
            stated_by: StatedBy::Register,
            missing: self.named.clone(),
            regions: Vec::new(),
        };
        let is_uncertain = |edition: &Edition| {
            certainty(&record.election, &record.sums, &record.results, &[expected], edition)
                .iter()
                .any(|estimate| !estimate.certain)
        };
        record.edition.law().is_some_and(is_uncertain)
    }

    fn line(&self, words: &Words) -> String {
        let Self { counted, stations, .. } = self;
        if self.named.is_empty() {
            return tr!(words, "decided-without-some", counted, stations);
        }
        let named = self.named.iter().take(MAX_NAMED_STATIONS).map(|entry| match entry.on_list {
            Some(voters) => tr!(words, "decided-station", station = entry.station.as_str(), voters),
            None => entry.station.to_string(),
        });
        let more = (self.named.len() > MAX_NAMED_STATIONS).then(|| "…".to_owned());
        let list = named.chain(more).collect::<Vec<_>>().join(", ");
        tr!(words, "decided-without", counted, stations, list)
    }
}

/// Returns the station that a finding reports as missing.
pub(crate) fn missing_station(finding: &Finding) -> Option<MissingStation> {
    let on_list = finding.number("on_list");
    let constituency = match finding.values.get("constituency") {
        Some(Value::Text(constituency)) => Id::new(constituency.as_str()).ok(),
        _ => None,
    };
    Some(MissingStation { constituency, station: finding.station.clone()?, region: None, on_list, rejected: false })
}

/// Returns the listed and accepted findings with the given code and contest.
fn accepted_findings<'r>(record: &'r Record, code: Code, contest: &'r Id) -> impl Iterator<Item = &'r Finding> {
    let accepted = record.findings.listed.iter().filter(|entry| entry.accepted).map(|entry| &entry.finding);
    accepted.filter(move |finding| finding.code == code && finding.contest.as_ref() == Some(contest))
}

fn accepted_count(record: &Record, code: Code) -> u64 {
    record.findings.counts.iter().filter(|count| count.code == code).map(|count| count.accepted).sum()
}

/// Returns a sentence for each of the commission's decisions about the inputs.
pub(crate) fn lines(record: &Record, words: &Words) -> Vec<String> {
    let mut lines = notices::lines(record, words);
    let several = record.election.contests.len() > 1;
    for contest in &record.election.contests {
        let Some(omitted) = OmittedStations::new(record, contest) else { continue };
        let title =
            if several { format!("{}: ", titles::contest(&record.election, contest, words)) } else { String::new() };
        lines.push(format!("{title}{}", omitted.line(words)));
        if omitted.could_change_outcome(record, &contest.id) {
            lines.push(tr!(words, "decided-could-turn"));
        }
    }
    let others = record.findings.counts.iter().filter(|count| {
        count.severity == Severity::Blocking
            && count.accepted > 0
            && count.code != MISSING
            && count.code != Code::StationsNotAsStated
    });
    let descriptions = others.map(|count| {
        let heading = words.finding_heading(&count.code);
        let acceptances_for_code = record.acceptances.iter().filter(|accepted| accepted.code == count.code);
        let stations: Vec<&str> =
            acceptances_for_code.filter_map(|accepted| accepted.station.as_ref()).map(Id::as_str).collect();
        let more = if stations.len() > MAX_NAMED_STATIONS { ", …" } else { "" };
        match stations.get(..MAX_NAMED_STATIONS).unwrap_or(&stations) {
            [] => heading,
            stations => format!("{heading} ({}{more})", stations.join(", ")),
        }
    });
    let descriptions: Vec<String> = descriptions.collect();
    if !descriptions.is_empty() {
        lines.push(tr!(words, "decided-accepted", list = descriptions.join("; ")));
    }
    lines.extend(lower_commissions::lines(record, words));
    if let Some(former) = &record.replaces {
        let former = former.get(..8).unwrap_or(former);
        lines.push(tr!(words, "decided-replaces", former));
    }
    match &corrections::changes_since_replaced(record, words).unwrap_or_default()[..] {
        [] => {}
        [only] => {
            let has_others = lookup::has_several_outcomes(record);
            let before = if has_others { format!("{}: {}", only.place, only.before) } else { only.before.clone() };
            lines.push(tr!(words, "decided-outcome-was", outcome = before.trim_end_matches('.')));
        }
        many => lines.push(tr!(words, "decided-outcomes-changed", changed = many.len())),
    }
    lines
}
