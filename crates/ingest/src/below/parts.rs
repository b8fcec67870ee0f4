//! Decides which results of the lower commissions count, and finds the parts that have none.

use std::collections::{BTreeMap, BTreeSet};

use rayon::prelude::*;
use saylau_definition::{ElectionFile, LowerCommission, PartSettings, Settings};
use saylau_record::below::Below;
use saylau_record::record::Record;
use saylau_sheets::error::Error;
use saylau_sheets::folder::Folder;
use saylau_tally::election::{Contest, ContestKind, Election, Round};
use saylau_tally::finding::{Code, Finding, LaterCode, Severity, Source};
use saylau_tally::outcome::Value;
use saylau_tally::text::Id;
use toml::Spanned;

use super::papers::{self, Paper};
use super::{ResultFiles, acts, results_csv_source};

/// The results that count, by the index of the source that reads each.
pub(crate) type Parts<'f> = BTreeMap<usize, Part<'f>>;

/// A result that its commission has signed.
pub(crate) struct Part<'f> {
    pub commission: &'f LowerCommission,
    pub settings: &'f PartSettings,
    pub below: Below,
    /// The SHA-256 digest of the `results.csv` that was signed.
    pub results_sha256: String,
    pub papers: Vec<Paper>,
    /// The codes of its warnings and accepted errors.
    doubts: Vec<String>,
    /// The notes on what its commission corrected and accepted.
    acts: Vec<Finding>,
}

/// Adds a source to `settings` for each result that counts, and a finding for each that does not.
pub(crate) fn import<'f>(
    folder: &Folder,
    file: &'f ElectionFile,
    settings: &mut Settings,
    sources: &mut Vec<Source>,
    findings: &mut Vec<Finding>,
) -> Result<Parts<'f>, Error> {
    let (commissions, given) = (&file.premises().lower_commissions, &file.premises().parts);
    let files = given.iter().map(|part| ResultFiles::named(folder, file, &part.result, sources));
    let files = files.collect::<Result<Vec<_>, _>>()?.into_par_iter().zip(given);
    let checked: Vec<_> = files.map(|(files, part)| Part::new(files, part, commissions, settings)).collect();
    let mut signed = Vec::new();
    for part in checked {
        match part {
            Ok(part) => signed.push(part),
            Err(finding) => findings.push(*finding),
        }
    }
    let all: Vec<Below> = signed.iter().map(|part| part.below.clone()).collect();
    let refusals = (0..all.len()).map(|at| Below::beside(&all, at)).collect();
    refuse(&mut signed, refusals, findings);
    let refusals = signed.iter().map(|part| part.rival(&signed)).collect();
    refuse(&mut signed, refusals, findings);

    findings.extend(missing(commissions, &signed, &settings.election));
    add_up_voters(&signed, &mut settings.election);
    let mut parts = Parts::new();
    for part in signed {
        findings.extend(part.findings(&settings.election));
        let rows = Spanned::new(part.settings.result.span(), format!("{}/results.csv", part.below.path));
        parts.insert(settings.sources.len(), part);
        settings.sources.push(results_csv_source([], &rows));
    }
    Ok(parts)
}

/// Takes out the parts that have a refusal in the same place.
fn refuse(parts: &mut Vec<Part>, refusals: Vec<Option<Finding>>, findings: &mut Vec<Finding>) {
    let mut each = refusals.iter();
    parts.retain(|_| each.next().is_some_and(Option::is_none));
    findings.extend(refusals.into_iter().flatten());
}

pub(super) fn finding(code: LaterCode, severity: Severity, commission: &LowerCommission) -> Finding {
    code.finding(severity).with("part", Value::Text(commission.part.to_string()))
}

impl<'f> Part<'f> {
    fn new(
        files: ResultFiles,
        settings: &'f PartSettings,
        commissions: &'f [LowerCommission],
        whole: &Settings,
    ) -> Result<Self, Box<Finding>> {
        let received = files.read()?;
        let name = received.part().map(|name| settings.spelt(name));
        let commission = commissions.iter().find(|one| Some(one.part.as_str()) == name);
        let commission = commission.ok_or_else(|| papers::strange(&received, "part", name.unwrap_or("–")))?;
        let (record, is_first_revision) = (&received.record, settings.revision < 2);
        let below = received.check(commission)?;
        let below = if is_first_revision { below.under_law_in_force(record)? } else { below };
        let papers = papers::of(&received, settings, whole)?;
        let acts = if is_first_revision {
            Vec::new()
        } else {
            acts::notes(commission.part.as_str(), record, &papers, &whole.election)
        };
        let results_sha256 = received.results_sha256().to_owned();
        Ok(Self { commission, settings, below, results_sha256, papers, doubts: doubts(record), acts })
    }

    /// The finding that the part has another result for one of its ballot papers. Nothing says which is right.
    fn rival(&self, all: &[Self]) -> Option<Finding> {
        let is_own = |paper: &Paper| {
            self.papers.iter().any(|own| (own.contest, own.constituency) == (paper.contest, paper.constituency))
        };
        let mut others = all
            .iter()
            .filter(|other| other.commission.part == self.commission.part && other.below.sha256 != self.below.sha256);
        let mut paths = [self, others.find(|other| other.papers.iter().any(is_own))?].map(|one| one.below.path.clone());
        paths.sort();
        let [result, other] = paths.map(Value::Text);
        Some(
            finding(LaterCode::PartRepeated, Severity::Blocking, self.commission)
                .with("result", result)
                .with("other", other),
        )
    }

    /// What the commission above must know of it. A name that it lacks had no votes there, or is spelt otherwise.
    fn findings(&self, election: &Election) -> Vec<Finding> {
        let lacks = |paper: &Paper| {
            let contest = &election.contests[paper.contest];
            let options = contest.constituencies[paper.constituency].options.iter().zip(&paper.columns);
            let lacking: Vec<Id> =
                options.filter(|(_, column)| column.is_none()).map(|(one, _)| one.id.clone()).collect();
            let finding = finding(LaterCode::PartLacksOption, Severity::Blocking, self.commission).about(&contest.id);
            (!lacking.is_empty()).then(|| finding.with("options", Value::Options(lacking)))
        };
        let doubts = (!self.doubts.is_empty()).then(|| {
            finding(LaterCode::PartHasFindings, Severity::Warning, self.commission)
                .with("codes", Value::Text(self.doubts.join(", ")))
        });
        self.papers.iter().filter_map(lacks).chain(doubts).chain(self.acts.iter().cloned()).collect()
    }
}

/// The warnings about the secret ballot are left out: the same rows raise them here.
fn doubts(record: &Record) -> Vec<String> {
    let grave = record.findings.counts.iter().filter(|count| count.severity != Severity::Note);
    grave.map(|count| count.code.clone()).filter(|code| *code != Code::FewBallots && *code != Code::OneChoice).collect()
}

fn missing(commissions: &[LowerCommission], parts: &[Part], election: &Election) -> Vec<Finding> {
    // A runoff in constituencies, and a seat of the Senate, need not concern every part.
    let is_everywhere = |contest: &Contest| {
        contest.constituency(&Id::nation()).is_some()
            || (contest.round == Round::First && contest.kind != ContestKind::Senate)
    };
    let mut findings = Vec::new();
    for commission in commissions {
        let own = parts.iter().filter(|part| part.commission.part == commission.part);
        let counted: BTreeSet<usize> = own.flat_map(|part| &part.papers).map(|paper| paper.contest).collect();
        for (at, contest) in election.contests.iter().enumerate() {
            if counted.is_empty() || (is_everywhere(contest) && !counted.contains(&at)) {
                let vote = if counted.is_empty() { "any" } else { contest.id.as_str() };
                let finding = finding(LaterCode::PartMissing, Severity::Blocking, commission).about(&contest.id);
                findings.push(finding.with("vote", Value::Text(vote.to_owned())));
            }
        }
    }
    findings
}

/// Gives a constituency the voters of its parts, if some state them apart from the protocols and all of them know them.
fn add_up_voters(parts: &[Part], election: &mut Election) {
    let mut papers: BTreeMap<_, Vec<&Paper>> = BTreeMap::new();
    for paper in parts.iter().flat_map(|part| &part.papers) {
        papers.entry((paper.contest, paper.constituency)).or_default().push(paper);
    }
    for ((contest, constituency), papers) in papers {
        let entitled = &mut election.contests[contest].constituencies[constituency].entitled;
        if entitled.is_none() && papers.iter().any(|paper| paper.entitled.is_some()) {
            *entitled = papers.iter().try_fold(0_u64, |sum, paper| sum.checked_add(paper.entitled.or(paper.on_list)?));
        }
    }
}
