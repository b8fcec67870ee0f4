//! Compares the count with the cross-check sources, station by station or as a whole.

use std::collections::{BTreeMap, BTreeSet};

use saylau_tally::count::{Account, Count};
use saylau_tally::finding::{Code, Finding, Place, Severity};
use saylau_tally::outcome::Value;
use saylau_tally::text::Id;

use crate::assemble::{Assembled, SourceGroup, StationEntry, place};
use crate::inputs::Inputs;
use crate::scope::Scope;
use saylau_definition::{ContestOf, Purpose};

/// Returns a finding for each difference between the count and a cross-check source.
pub(crate) fn compare(scope: &Scope, inputs: &Inputs, assembled: &Assembled) -> Vec<Finding> {
    let mut findings = Vec::new();
    for (number, source) in scope.settings.sources.iter().enumerate() {
        if source.purpose == Purpose::Count {
            continue;
        }
        for contest in 0..scope.settings.contests.len() {
            let checked = assembled.stations.get(&(SourceGroup::Check(number), contest));
            let meant = matches!(source.contest, ContestOf::Source(only) if only == contest);
            if checked.is_none() && !meant {
                continue;
            }
            let comparison = Comparison { scope, contest, inputs };
            let counted = assembled.stations.get(&(SourceGroup::Count, contest)).map_or(&[][..], Vec::as_slice);
            let checked = checked.map_or(&[][..], Vec::as_slice);
            let whole = (source.ballots.revision > Some(2)).then(|| comparison.summary(counted, checked)).flatten();
            findings.extend(whole.unwrap_or_else(|| comparison.stations(counted, checked)));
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
    /// Compares the sum of all stations with a single protocol; `None` if there are more, or if it is that of a station.
    fn summary(&self, counted: &[StationEntry], checked: &[StationEntry]) -> Option<Vec<Finding>> {
        let [summary] = checked else { return None };
        let mut sum = Count::empty(summary.count.count.votes.len());
        for StationEntry { count, .. } in counted {
            if count.station == summary.count.station || count.constituency != summary.count.constituency {
                return None;
            }
            sum.add(&count.count).ok()?;
        }
        Some(self.figures(&sum, summary))
    }

    fn stations(&self, counted: &[StationEntry], checked: &[StationEntry]) -> Vec<Finding> {
        let mut findings = Vec::new();
        let index: BTreeMap<(&Id, &Id), &StationEntry> =
            checked.iter().map(|entry| ((&entry.count.station, &entry.count.constituency), entry)).collect();
        let names: BTreeSet<&Id> = checked.iter().map(|entry| &entry.count.station).collect();
        for entry in counted {
            let station = &entry.count.station;
            match index.get(&(station, &entry.count.constituency)) {
                Some(check) => findings.extend(self.figures(&entry.count.count, check)),
                None if names.contains(station) => {
                    findings.push(
                        self.finding(Code::ConstituencyDiffers, Severity::Blocking, station, None)
                            .with("constituency", Value::Text(entry.count.constituency.to_string())),
                    );
                }
                None => findings.push(self.finding(Code::CheckMissing, Severity::Warning, station, None)),
            }
        }
        // With a register, uncounted stations are reported as missing anyway.
        if self.scope.register.is_none() {
            let counted: BTreeSet<&Id> = counted.iter().map(|entry| &entry.count.station).collect();
            for entry in checked.iter().filter(|entry| !counted.contains(&entry.count.station)) {
                let place = self.place_of(entry);
                findings.push(self.finding(Code::StationMissing, Severity::Blocking, &entry.count.station, place));
            }
        }
        findings
    }

    /// Returns a finding for each option's votes, and each account that both report, that differs.
    fn figures(&self, ours: &Count, checked: &StationEntry) -> Vec<Finding> {
        let mut differences = Vec::new();
        let options = self.options(&checked.count.constituency);
        let theirs = &checked.count.count;
        for ((option, ours), theirs) in options.iter().zip(&ours.votes).zip(&theirs.votes) {
            differences.push((Value::Option(option.clone()), *ours, *theirs));
        }
        for account in Account::ALL {
            if let (Some(ours), Some(theirs)) = (ours.account(account), theirs.account(account)) {
                differences.push((Value::Text(account.name().to_owned()), ours, theirs));
            }
        }
        let station = &checked.count.station;
        differences
            .into_iter()
            .filter(|(_, ours, theirs)| ours != theirs)
            .map(|(line, ours, theirs)| {
                self.finding(Code::CheckDiffers, Severity::Blocking, station, self.place_of(checked))
                    .with("line", line)
                    .with("counted", ours)
                    .with("checked", theirs)
            })
            .collect()
    }

    fn options(&self, constituency: &Id) -> Vec<Id> {
        let ballot = self.scope.constituency(self.contest, constituency.as_str()).map_or(0, |(_, ballot)| ballot);
        self.scope.ballot(self.contest, ballot).iter().map(|option| option.id.clone()).collect()
    }

    fn place_of(&self, entry: &StationEntry) -> Option<Place> {
        entry.origin().map(|origin| place(self.inputs, origin))
    }

    fn finding(&self, code: Code, severity: Severity, station: &Id, place: Option<Place>) -> Finding {
        let mut finding = Finding::new(code, severity)
            .about(self.scope.contest_id(self.contest))
            .station(station)
            .with("station", Value::Text(station.to_string()));
        finding.place = place;
        finding
    }
}
