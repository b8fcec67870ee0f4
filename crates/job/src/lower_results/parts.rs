//! Selects the lower commissions' results to count, and reports the parts of the election that have no result.

use std::collections::{BTreeMap, BTreeSet};

use rayon::prelude::*;
use saylau_ingest::lower_commissions::{Paper, Part, Signed, finding};
use saylau_manifest::{ElectionFile, LowerCommission, PartSettings, Settings};
use saylau_record::lower_commissions::LowerResult;
use saylau_record::record::Record;
use saylau_sources::error::Error;
use saylau_sources::folder::Folder;
use saylau_tally::annulment::Annulment;
use saylau_tally::election::{Contest, ContestKind, Election, Round};
use saylau_tally::finding::{Code, Finding, Severity};
use saylau_tally::outcome::Value;
use saylau_tally::parts::Parts;
use saylau_tally::text::Id;

use super::{ResultFiles, decisions, papers, results_csv_source};
use crate::contests::is_nationwide;

/// A verified part, with the data needed to choose among several results.
struct VerifiedPart<'f> {
    part: Part<'f>,
    lower: LowerResult,
    /// The codes of the result's warnings and accepted errors.
    warning_codes: Vec<String>,
    /// The commission's corrections and accepted findings.
    decisions: Parts,
    /// The commission's annulments, each with the index of its contest.
    annulments: Vec<(usize, Annulment)>,
}

/// Adds a source to `settings` for each accepted result, and a finding for each rejected result.
pub(super) fn import<'f>(
    folder: &Folder,
    file: &'f ElectionFile,
    settings: &mut Settings,
    Signed { parts, carried: decisions, sources, findings }: &mut Signed<'f>,
) -> Result<(), Error> {
    let (commissions, part_settings) = (&file.extra().lower_commissions, &file.extra().parts);
    let files = part_settings.iter().map(|part| ResultFiles::open_named(folder, file, &part.result, sources));
    let files = files.collect::<Result<Vec<_>, _>>()?.into_par_iter().zip(part_settings);
    let checked: Vec<_> = files.map(|(files, part)| VerifiedPart::new(files, part, commissions, settings)).collect();
    let mut signed = Vec::new();
    for part in checked {
        match part {
            Ok(part) => signed.push(part),
            Err(finding) => findings.push(*finding),
        }
    }
    let all: Vec<LowerResult> = signed.iter().map(|part| part.lower.clone()).collect();
    let rejections = (0..all.len()).map(|index| LowerResult::beside(&all, index)).collect();
    remove_rejected(&mut signed, rejections, findings);
    let rejections = signed.iter().map(|part| part.find_conflict(&signed)).collect();
    remove_rejected(&mut signed, rejections, findings);

    findings.extend(missing_parts(commissions, &signed, &settings.election));
    sum_eligible_voters(&signed, &mut settings.election);
    for entry in signed {
        findings.extend(entry.findings(&settings.election));
        let rows = results_csv_source(&entry.lower, entry.part.settings.result.span(), []);
        for (contest, annulment) in entry.annulments {
            settings.election.contests[contest].annulments.push(annulment);
        }
        decisions.corrections.extend(entry.decisions.corrections);
        decisions.acceptances.extend(entry.decisions.acceptances);
        decisions.not_stations.extend(entry.decisions.not_stations);
        parts.insert(settings.sources.len(), entry.part);
        settings.sources.push(rows);
    }
    Ok(())
}

/// Removes each part whose corresponding entry in `rejections` is `Some`, and appends those findings to `findings`.
fn remove_rejected(parts: &mut Vec<VerifiedPart>, rejections: Vec<Option<Finding>>, findings: &mut Vec<Finding>) {
    let mut iter = rejections.iter();
    parts.retain(|_| iter.next().is_some_and(Option::is_none));
    findings.extend(rejections.into_iter().flatten());
}

impl<'f> VerifiedPart<'f> {
    fn new(
        files: ResultFiles,
        settings: &'f PartSettings,
        commissions: &'f [LowerCommission],
        combined: &Settings,
    ) -> Result<Self, Box<Finding>> {
        let received = files.read()?;
        let name = received.part().map(|name| settings.local_name(name));
        let commission = commissions.iter().find(|candidate| Some(candidate.part.as_str()) == name);
        let commission = commission.ok_or_else(|| papers::unknown_value(&received, "part", name.unwrap_or("–")))?;
        let record = &received.record;
        let lower = received.check(commission)?;
        let lower = if settings.flags.allows_named_edition { lower } else { lower.under_law_in_force(record)? };
        let papers = papers::match_papers(&received, settings, combined)?;
        let decisions = if settings.flags.carries_decisions {
            decisions::collect(commission.part.as_str(), record, &papers, &combined.election)
        } else {
            Parts::default()
        };
        let annulments = decisions::annulments(commission, settings, record, &papers, &combined.election);
        let results_sha256 = received.results_sha256().to_owned();
        let part = Part { commission, settings, record_sha256: lower.sha256.clone(), results_sha256, papers };
        Ok(Self { part, lower, warning_codes: warning_codes(record), decisions, annulments })
    }

    /// Returns a finding if another result of the same part covers one of the same ballot papers. There is no way to
    /// determine which result is correct.
    fn find_conflict(&self, all: &[Self]) -> Option<Finding> {
        let is_shared = |paper: &Paper| {
            self.part
                .papers
                .iter()
                .any(|other| (other.contest, other.constituency) == (paper.contest, paper.constituency))
        };
        let mut others = all.iter().filter(|other| {
            other.part.commission.part == self.part.commission.part && other.lower.sha256 != self.lower.sha256
        });
        let mut paths =
            [self, others.find(|other| other.part.papers.iter().any(is_shared))?].map(|part| part.lower.path.clone());
        paths.sort();
        let [result, other] = paths.map(Value::Text);
        Some(
            finding(Code::PartRepeated, Severity::Blocking, self.part.commission)
                .with("result", result)
                .with("other", other),
        )
    }

    /// Returns the findings that the higher commission must review. An option missing from the result either received
    /// no votes there or is spelt differently.
    fn findings(&self, election: &Election) -> Vec<Finding> {
        let missing_options = |paper: &Paper| {
            let contest = &election.contests[paper.contest];
            let options = contest.constituencies[paper.constituency].options.iter().zip(&paper.columns);
            let missing_ids: Vec<Id> =
                options.filter(|(_, column)| column.is_none()).map(|(option, _)| option.id.clone()).collect();
            let finding = finding(Code::PartLacksOption, Severity::Blocking, self.part.commission).about(&contest.id);
            (!missing_ids.is_empty()).then(|| finding.with("options", Value::Options(missing_ids)))
        };
        let warning_codes = (!self.warning_codes.is_empty()).then(|| {
            finding(Code::PartHasFindings, Severity::Warning, self.part.commission)
                .with("codes", Value::Text(self.warning_codes.join(", ")))
        });
        self.part.papers.iter().filter_map(missing_options).chain(warning_codes).collect()
    }
}

/// Returns the codes of a record's warnings and errors. Ballot secrecy warnings are omitted, because the same rows
/// trigger them again in the combined result.
fn warning_codes(record: &Record) -> Vec<String> {
    let serious = record.findings.counts.iter().filter(|count| count.severity != Severity::Note);
    serious
        .map(|count| count.code.clone())
        .filter(|code| *code != Code::FewBallots && *code != Code::OneChoice)
        .collect()
}

fn missing_parts(commissions: &[LowerCommission], parts: &[VerifiedPart], election: &Election) -> Vec<Finding> {
    // Constituency runoffs and Senate elections need not involve every part.
    let involves_every_part = |contest: &Contest| {
        is_nationwide(contest) || (contest.round == Round::First && contest.kind != ContestKind::Senate)
    };
    let mut findings = Vec::new();
    for commission in commissions {
        let commission_parts = parts.iter().filter(|entry| entry.part.commission.part == commission.part);
        let counted: BTreeSet<usize> =
            commission_parts.flat_map(|entry| &entry.part.papers).map(|paper| paper.contest).collect();
        for (index, contest) in election.contests.iter().enumerate() {
            if counted.is_empty() || (involves_every_part(contest) && !counted.contains(&index)) {
                let vote = if counted.is_empty() { "any" } else { contest.id.as_str() };
                let finding = finding(Code::PartMissing, Severity::Blocking, commission).about(&contest.id);
                findings.push(finding.with("vote", Value::Text(vote.to_owned())));
            }
        }
    }
    findings
}

/// Sets each constituency's eligible voters to the sum over its parts. This applies only if every part has a figure and
/// at least one states it separately from the protocols.
fn sum_eligible_voters(parts: &[VerifiedPart], election: &mut Election) {
    let mut papers: BTreeMap<_, Vec<&Paper>> = BTreeMap::new();
    for paper in parts.iter().flat_map(|entry| &entry.part.papers) {
        papers.entry((paper.contest, paper.constituency)).or_default().push(paper);
    }
    for ((contest, constituency), papers) in papers {
        let entitled = &mut election.contests[contest].constituencies[constituency].entitled;
        if entitled.is_none() && papers.iter().any(|paper| paper.entitled.is_some()) {
            *entitled = papers.iter().try_fold(0_u64, |sum, paper| sum.checked_add(paper.entitled.or(paper.on_list)?));
        }
    }
}
