//! Compares the count with the cross-check sources, either per station or in total.

use std::collections::{BTreeMap, BTreeSet};

use saylau_manifest::{ContestSelector, Purpose};
use saylau_tally::count::{Account, Count};
use saylau_tally::finding::{Code, Finding, Place, Severity};
use saylau_tally::outcome::Value;
use saylau_tally::text::Id;

use super::FindingExt;
use crate::count::assemble::{Assembled, SourceGroup, StationEntry};
use crate::count::inputs::Inputs;
use crate::count::scope::Scope;

/// Returns a finding for each difference between the count and a cross-check source.
pub(crate) fn compare(scope: &Scope, inputs: &Inputs, assembled: &Assembled) -> Vec<Finding> {
    let mut findings = Vec::new();
    for (source_index, source) in scope.settings.sources.iter().enumerate() {
        if source.purpose != Purpose::Check {
            continue;
        }
        for contest in 0..scope.settings.contests.len() {
            let checked = assembled.stations.get(&(SourceGroup::Check(source_index), contest));
            let is_fixed_contest = matches!(source.contest, ContestSelector::Fixed(only) if only == contest);
            if checked.is_none() && !is_fixed_contest {
                continue;
            }
            let comparison = Comparison { scope, contest, inputs };
            let counted = assembled.stations.get(&(SourceGroup::Count, contest)).map_or_default(Vec::as_slice);
            let checked = checked.map_or_default(Vec::as_slice);
            let summary =
                source.ballots.flags.compares_summaries.then(|| comparison.compare_summary(counted, checked)).flatten();
            findings.extend(summary.unwrap_or_else(|| comparison.compare_stations(counted, checked)));
        }
    }
    findings
}

/// Compares one contest's count with one cross-check source.
struct Comparison<'a> {
    scope: &'a Scope<'a>,
    contest: usize,
    inputs: &'a Inputs,
}

impl Comparison<'_> {
    /// Compares the sum of all stations with a single summary protocol. Returns `None` if there are several protocols,
    /// or if the only one belongs to an individual station.
    fn compare_summary(&self, counted: &[StationEntry], checked: &[StationEntry]) -> Option<Vec<Finding>> {
        let [summary] = checked else { return None };
        let mut sum = Count::empty(summary.count.count.votes.len());
        for StationEntry { count, .. } in counted {
            if count.station == summary.count.station || count.constituency != summary.count.constituency {
                return None;
            }
            sum.add(&count.count).ok()?;
        }
        Some(self.compare_figures(&sum, summary))
    }

    fn compare_stations(&self, counted: &[StationEntry], checked: &[StationEntry]) -> Vec<Finding> {
        let mut findings = Vec::new();
        let index: BTreeMap<(&Id, &Id), &StationEntry> =
            checked.iter().map(|entry| ((&entry.count.station, &entry.count.constituency), entry)).collect();
        let names: BTreeSet<&Id> = checked.iter().map(|entry| &entry.count.station).collect();
        for entry in counted {
            let station = &entry.count.station;
            match index.get(&(station, &entry.count.constituency)) {
                Some(check) => findings.extend(self.compare_figures(&entry.count.count, check)),
                None if names.contains(station) => {
                    findings.push(
                        self.finding(Code::ConstituencyDiffers, Severity::Blocking, station, None)
                            .with_text("constituency", &entry.count.constituency),
                    );
                }
                None => findings.push(self.finding(Code::CheckMissing, Severity::Warning, station, None)),
            }
        }
        // With a register, uncounted stations are reported as missing anyway.
        if self.scope.register.is_none() {
            let counted: BTreeSet<&Id> = counted.iter().map(|entry| &entry.count.station).collect();
            for entry in checked.iter().filter(|entry| !counted.contains(&entry.count.station)) {
                let place = entry.place(self.inputs);
                findings.push(self.finding(Code::StationMissing, Severity::Blocking, &entry.count.station, place));
            }
        }
        findings
    }

    /// Returns a finding for each differing vote count, and for each differing account that both sides report.
    fn compare_figures(&self, counted: &Count, checked: &StationEntry) -> Vec<Finding> {
        let mut differences = Vec::new();
        let paper = self.scope.constituency(self.contest, checked.count.constituency.as_str());
        let options = self.scope.ballot_paper(self.contest, paper.map_or(0, |(_, index)| index));
        let reference = &checked.count.count;
        for ((option, counted), reference) in options.iter().zip(&counted.votes).zip(&reference.votes) {
            differences.push((Value::Option(option.id.clone()), *counted, *reference));
        }
        for account in Account::ALL {
            if let (Some(counted), Some(reference)) = (counted.account(account), reference.account(account)) {
                differences.push((Value::Text(account.name().to_owned()), counted, reference));
            }
        }
        let station = &checked.count.station;
        differences
            .into_iter()
            .filter(|(_, counted, reference)| counted != reference)
            .map(|(line, counted, reference)| {
                self.finding(Code::CheckDiffers, Severity::Blocking, station, checked.place(self.inputs))
                    .with("line", line)
                    .with("counted", counted)
                    .with("checked", reference)
            })
            .collect()
    }

    fn finding(&self, code: Code, severity: Severity, station: &Id, place: Option<Place>) -> Finding {
        Finding { place, ..Finding::new(code, severity) }
            .about(self.scope.contest_id(self.contest))
            .for_station(station)
    }
}
