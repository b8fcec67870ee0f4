//! The count so far: what `saylau certify` would make of the folder now, and what it would warn of.

use std::collections::BTreeSet;

use saylau_job::{Election, Input};
use saylau_record::digest::sha256;
use saylau_record::record::{ALWAYS_LISTED, Record, record_at};
use saylau_report::races;
use saylau_tally::election::{Contest, ContestKind};
use saylau_tally::finding::{Code, Finding, Severity};
use saylau_tally::outcome::{Outcome, Value};
use saylau_tally::rules::CustomRule;

use super::desk::{Desk, Failed};
use crate::evening::{MISSING, SheetId};
use crate::folder;
use crate::pages::close::Remark;
use crate::pages::count::{Count, Watcher};
use crate::words::Words;

impl Desk {
    /// The count as somebody is told it.
    pub(super) fn count(&self, watcher: Watcher, words: &Words) -> Count {
        self.count_of(&self.preview(), watcher, words)
    }

    /// The count before a decision, and all that a result of it would warn of.
    pub(super) fn count_with_warnings(&self, words: &Words) -> (Count, Vec<Remark>) {
        let preview = self.preview();
        let mut warnings = match &preview {
            Ok((record, findings)) if !self.evening.is_certified() => self.warnings(record, findings, words),
            _ => Vec::new(),
        };
        warnings.extend(self.copies_to_its_own_disk().then(|| Remark::of(None, words.say("copy-same-disk").into())));
        (self.count_of(&preview, Watcher::Deciding, words), warnings)
    }

    /// The digest of all figures that are counted.
    pub(super) fn counted(&self) -> String {
        let figures: Vec<_> = self.evening.sheets().keys().map(|sheet| (sheet, self.evening.figures(sheet))).collect();
        sha256(format!("{figures:?}").as_bytes())
    }

    fn preview(&self) -> Result<(Record, Vec<Finding>), Failed> {
        // A table that could not be written when its protocol was counted would give the count of before.
        folder::write(&self.folder, &self.evening)?;
        let result = Election::stored(Input::path(&self.folder)).option("provisional", true).certify();
        let result = result.map_err(|error| Failed::Other(error.message().clone()))?;
        let (found, documents) = (&result.counted().decided.loaded.findings, result.documents());
        Ok((documents.record().clone(), [found, documents.told()].concat()))
    }

    fn count_of(&self, preview: &Result<(Record, Vec<Finding>), Failed>, watcher: Watcher, words: &Words) -> Count {
        match preview {
            Ok((record, findings)) => {
                let findings = [findings.as_slice(), &self.not_named(findings)].concat();
                Count::of(&races(record, &findings, words.language()), self.is_result(record), watcher, words)
            }
            Err(failed) => Count::failed(failed.said(words)),
        }
    }

    /// Missing stations that no finding names, as where nothing is counted yet and one finding says just that.
    fn not_named(&self, findings: &[Finding]) -> Vec<Finding> {
        let named = findings.iter().filter(|finding| finding.code == MISSING);
        let named: BTreeSet<_> = named.filter_map(|one| one.contest.as_ref().zip(one.station.as_ref())).collect();
        let mut more = Vec::new();
        for station in self.evening.definition().iter().flat_map(|definition| &definition.stations) {
            for (contest, constituency) in &station.constituencies {
                let sheet = SheetId { station: station.id.clone(), contest: contest.clone() };
                if self.evening.figures(&sheet).is_none() && !named.contains(&(contest, &station.id)) {
                    let finding = Finding::new(MISSING, Severity::Blocking).about(contest).station(&station.id);
                    more.push(finding.with("constituency", Value::Text(constituency.to_string())));
                }
            }
        }
        more
    }

    /// Whether the last result has these sums and outcomes. Somebody may have edited the election's file since it was written.
    fn is_result(&self, record: &Record) -> bool {
        let outcomes = |record: &Record| -> Vec<Outcome> {
            record.results.iter().flat_map(|result| &result.determinations).map(|one| one.outcome.clone()).collect()
        };
        let is_the_same = |result: Record| result.sums == record.sums && outcomes(&result) == outcomes(record);
        self.evening.is_certified() && record_at(&self.result(self.evening.records().len())).is_ok_and(is_the_same)
    }

    /// What is found beside that which the desk finds itself and has forms for.
    fn warnings(&self, record: &Record, findings: &[Finding], words: &Words) -> Vec<Remark> {
        let obstacles = self.evening.obstacles();
        let is_obstacle = |one: &Finding| {
            let about = (&one.code, &one.contest, &one.station);
            one.code == MISSING || obstacles.iter().any(|other| (&other.code, &other.contest, &other.station) == about)
        };
        let is_told = |finding: &&Finding| match finding.severity {
            Severity::Blocking => !is_obstacle(finding) && !record.acceptances.iter().any(|one| one.covers(finding)),
            // The desk itself looks for papers that are alike, and asks about them earlier.
            Severity::Warning => finding.code != Code::ProtocolsAlike,
            Severity::Note => ALWAYS_LISTED.iter().any(|code| finding.code == *code),
        };
        let found = findings.iter().filter(is_told).map(|finding| {
            let sheet = finding.station.clone().zip(finding.contest.clone());
            let sheet = sheet.map(|(station, contest)| SheetId { station, contest });
            Remark::of(sheet.as_ref(), words.findings(std::slice::from_ref(finding), &record.election).join(" "))
        });
        let by_own_rule =
            |contest: &&Contest| matches!(&contest.kind, ContestKind::Custom(rule) if *rule != CustomRule::Count);
        let own_rules = record.election.contests.iter().filter(by_own_rule);
        let own_rules = own_rules.map(|contest| words.about("close-own-rule", contest.title.get(words.language())));
        own_rules.map(|said| Remark::of(None, said)).chain(found).collect()
    }
}
