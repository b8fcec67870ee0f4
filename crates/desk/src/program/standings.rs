//! Computes the current standings and warnings by certifying the folder provisionally.

use std::collections::BTreeSet;

use saylau_i18n::tr;
use saylau_record::digest::sha256;
use saylau_record::record::{ALWAYS_LISTED, Record, read_record_at};
use saylau_report::races;
use saylau_tally::election::{Contest, ContestKind};
use saylau_tally::finding::{Code, Finding, Severity};
use saylau_tally::outcome::{Outcome, Value};
use saylau_tally::rules::CustomRule;

use super::desk::{Desk, Failure};
use crate::folder;
use crate::night::{MISSING, SheetId};
use crate::pages::close::WarningRow;
use crate::pages::count::{Audience, Count};
use crate::pages::doubt::Doubt;
use crate::words::Words;

/// A provisional result.
struct Preview {
    record: Record,
    findings: Vec<Finding>,
    /// The questions that must be answered before a result.
    doubts: Vec<Doubt>,
}

impl Desk {
    /// Returns the standings for an audience.
    pub(super) fn count(&self, audience: Audience, words: &Words) -> Count {
        self.format_count(&self.preview(), audience, words)
    }

    /// Returns the standings for the Close page, the warnings that a result would have, and the open questions.
    pub(super) fn count_with_warnings(&self, words: &Words) -> (Count, Vec<WarningRow>, Vec<Doubt>) {
        let preview = self.preview();
        let mut warnings = match &preview {
            Ok(Preview { record, findings, .. }) if !self.night.is_certified() => {
                self.warnings(record, findings, words)
            }
            _ => Vec::new(),
        };
        warnings
            .extend(self.has_backup_on_same_disk().then(|| WarningRow::new(None, tr!(words, "desk-backup-same-disk"))));
        let count = self.format_count(&preview, Audience::Deciding, words);
        let doubts = preview.ok().filter(|_| !self.night.is_certified()).map_or_default(|preview| preview.doubts);
        (count, warnings, doubts)
    }

    /// Returns a digest of all counted figures.
    pub(super) fn figures_digest(&self) -> String {
        let figures: Vec<_> = self.night.sheets().keys().map(|sheet| (sheet, self.night.figures(sheet))).collect();
        sha256(format!("{figures:?}").as_bytes())
    }

    fn preview(&self) -> Result<Preview, Failure> {
        // An earlier write may have failed and left a stale table.
        folder::write(&self.folder, &self.night)?;
        let (counted, doubts) = self.provisional_count()?;
        let result = counted.into_result().map_err(|error| Failure::Other(error.message().clone()))?;
        let (found, documents) = (&result.counted().decided.loaded.findings, result.documents());
        Ok(Preview {
            record: documents.record().clone(),
            findings: [found, documents.late_findings()].concat(),
            doubts,
        })
    }

    fn format_count(&self, preview: &Result<Preview, Failure>, audience: Audience, words: &Words) -> Count {
        match preview {
            Ok(Preview { record, findings, .. }) => {
                let findings = [findings.as_slice(), &self.unreported_missing(findings)].concat();
                Count::new(&races(record, &findings, words.language()), self.is_result(record), audience, words)
            }
            Err(failure) => Count::failure(failure.message(words)),
        }
    }

    /// Returns a finding for each missing station that has none yet, as happens when nothing is counted.
    fn unreported_missing(&self, findings: &[Finding]) -> Vec<Finding> {
        let named = findings.iter().filter(|finding| finding.code == MISSING);
        let named: BTreeSet<_> = named.filter_map(|one| one.contest.as_ref().zip(one.station.as_ref())).collect();
        let mut more = Vec::new();
        for station in self.night.definition().iter().flat_map(|definition| &definition.stations) {
            for (contest, constituency) in &station.constituencies {
                let sheet = SheetId::new(&station.id, contest);
                if self.night.figures(&sheet).is_none() && !named.contains(&(contest, &station.id)) {
                    let finding = Finding::new(MISSING, Severity::Blocking).about(contest).station(&station.id);
                    more.push(finding.with("constituency", Value::Text(constituency.to_string())));
                }
            }
        }
        more
    }

    /// Returns `true` if the last result has these totals and outcomes. `election.toml` may have been edited since.
    fn is_result(&self, record: &Record) -> bool {
        let outcomes = |record: &Record| -> Vec<Outcome> {
            record.results.iter().flat_map(|result| &result.determinations).map(|one| one.outcome.clone()).collect()
        };
        let is_same = |result: Record| result.sums == record.sums && outcomes(&result) == outcomes(record);
        self.night.is_certified() && read_record_at(&self.last_result_folder()).is_ok_and(is_same)
    }

    /// Returns the warnings, except for findings that the Close page already shows with a form.
    fn warnings(&self, record: &Record, findings: &[Finding], words: &Words) -> Vec<WarningRow> {
        let obstacles = self.night.obstacles();
        let is_obstacle = |one: &Finding| {
            let about = (&one.code, &one.contest, &one.station);
            one.code == MISSING || obstacles.iter().any(|other| (&other.code, &other.contest, &other.station) == about)
        };
        let is_shown = |finding: &&Finding| match finding.severity {
            Severity::Blocking => !is_obstacle(finding) && !record.acceptances.iter().any(|one| one.covers(finding)),
            // The desk detects identical protocols itself, during entry.
            Severity::Warning => finding.code != Code::ProtocolsAlike,
            Severity::Note => ALWAYS_LISTED.iter().any(|code| finding.code == *code),
        };
        let found = findings.iter().filter(is_shown).map(|finding| {
            WarningRow::new(SheetId::from_finding(finding).as_ref(), words.finding(finding, &record.election))
        });
        let by_own_rule =
            |contest: &&Contest| matches!(&contest.kind, ContestKind::Custom(rule) if *rule != CustomRule::Count);
        let own_rules = record.election.contests.iter().filter(by_own_rule);
        let own_rules =
            own_rules.map(|contest| tr!(words, "desk-close-own-rule", contest = contest.title.get(words.language())));
        own_rules.map(|text| WarningRow::new(None, text)).chain(found).collect()
    }
}
