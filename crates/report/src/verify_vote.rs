//! Verifies the result of a parliamentary vote, as [`verify`](crate::verify()) does for an election.

use std::path::Path;

use saylau_i18n::message::msg;
use saylau_parliament::votes::chamber::{VoteOutcome, decide};
use saylau_parliament::votes::motion::EDITION;
use saylau_record::difference::{Difference, difference, json_difference};
use saylau_record::disk::result_file::result_file;
use saylau_record::error::Error;
use saylau_record::tables::cell;
use saylau_tally::finding::Severity;
use serde_json::Value;

use crate::documents::ELECTION;
use crate::verify::{
    CheckKind, CheckOutcome, Recomputed, StoredResult, Verifiable as _, Verification, check_blocking,
    check_browser_verifier, check_findings, check_inputs_list, check_page, check_rejected, check_same_inputs,
    file_difference,
};
use crate::vote_record::{VOTE, Vote, VoteDocuments, VoteRecord, is_secret};
use crate::{html, votes_csv};

/// Returns `true` if the folder `out` contains the result of a vote rather than an election. For a damaged result, this
/// is a best guess.
pub fn is_vote(out: &Path) -> bool {
    let record = result_file(&out.join("record.json")).ok();
    let record = record.and_then(|bytes| serde_json::from_slice::<Value>(&bytes).ok());
    match record.as_ref().and_then(|record| record.get("format")).and_then(Value::as_str) {
        Some(format) if format == VOTE.format => true,
        Some(format) if format == ELECTION.format => false,
        // Only election results have `results.csv`.
        _ => out.join("record.json").exists() && !out.join("results.csv").exists(),
    }
}

/// Verifies the result of a vote in the folder `out`. If `recomputed` is a vote rebuilt from the inputs, the result is
/// also compared with it.
///
/// Problems within the result are reported as failed checks.
///
/// # Errors
///
/// Returns an error if the folder cannot be read, if a later release wrote the result and this one cannot verify it, or
/// if the documents of `recomputed` cannot be rendered.
pub fn verify_vote(out: &Path, recomputed: Option<&Vote>) -> Result<Verification, Error> {
    let stored: StoredResult<VoteRecord> = StoredResult::read(out, &VOTE)?;
    let rebuilt = match (recomputed, stored.record()) {
        (None, _) => None,
        (Some(vote), None) => Some(Recomputed::Bytes(VoteDocuments::of(vote)?.bundle)),
        (Some(vote), Some(record)) => {
            // Take the provisional flag from the record.
            let documents = VoteDocuments::of(&Vote { provisional: record.provisional, ..vote.clone() })?;
            Some(if record.other_release().is_some() {
                Recomputed::Figures(check_figures(record, vote, documents.record()))
            } else {
                Recomputed::Bytes(documents.bundle)
            })
        }
    };
    // A vote that is given only as totals has no member rows to check.
    let by_name =
        stored.file("votes.csv").is_some() || stored.record().is_some_and(|record| record.digests.votes_csv.is_some());
    let kinds: Vec<_> = CheckKind::OF_VOTE.into_iter().filter(|kind| by_name || *kind != CheckKind::Votes).collect();
    stored.run_checks(&kinds, rebuilt.as_ref(), run_record_check)
}

/// Returns the first difference between the recomputed figures and those recorded by another release. The decision is
/// checked separately, and figures that the other release did not require are ignored.
fn check_figures(record: &VoteRecord, now: &Vote, rebuilt: &VoteRecord) -> Option<Difference> {
    let mut counts = rebuilt.counts.clone();
    // The first release did not record the number of seats.
    for (rebuilt, stored) in counts.iter_mut().zip(&record.counts) {
        rebuilt.seats = rebuilt.seats.and(stored.seats);
    }
    check_same_inputs(&record.sources, now.sources)
        .or_else(|| json_difference("facts", &rebuilt.facts, &record.facts))
        .or_else(|| json_difference("counts", &counts, &record.counts))
        .or_else(|| check_blocking(&rebuilt.findings, &record.findings))
        .or_else(|| json_difference("motion", &rebuilt.motion, &record.motion))
        .or_else(|| json_difference("date", &rebuilt.date, &record.date))
}

/// Runs a check that needs the record. Returns `None` if a required file is missing.
fn run_record_check(stored: &StoredResult<VoteRecord>, kind: CheckKind, record: &VoteRecord) -> Option<CheckOutcome> {
    Some(match kind {
        CheckKind::Digests => check_digests(stored, record),
        CheckKind::Votes => check_votes(stored.file("votes.csv"), record).into(),
        CheckKind::Edition => {
            let differs = record.edition != EDITION;
            differs.then(|| difference("record.json", "edition", EDITION.to_owned(), &record.edition)).into()
        }
        CheckKind::Outcomes => check_outcome(record).into(),
        CheckKind::Findings => {
            check_findings(stored.file("findings.csv")?, record, (&record.findings, &[]), None).into()
        }
        CheckKind::Rejected => {
            check_rejected(stored.file("rejected.csv")?, record.findings.rows_set_aside, &record.sources).into()
        }
        CheckKind::Certified => check_certified(record).into(),
        CheckKind::Page => check_page(stored.file("report.html")?, html::render_vote(record), record.other_release()),
        CheckKind::WebVerifier => check_browser_verifier(stored.file("verify.html")?, record.other_release()),
        CheckKind::InputsList => check_inputs_list(stored.file("inputs.sha256")?, &record.sources).into(),
        _ => return None,
    })
}

fn check_digests(stored: &StoredResult<VoteRecord>, record: &VoteRecord) -> CheckOutcome {
    let digests = &record.digests;
    let mut listed = vec![
        ("findings.csv", "digests.findings_csv", &digests.findings_csv),
        ("rejected.csv", "digests.rejected_csv", &digests.rejected_csv),
        ("inputs.sha256", "digests.inputs_sha256", &digests.inputs_sha256),
    ];
    listed.extend(digests.votes_csv.as_ref().map(|votes| ("votes.csv", "digests.votes_csv", votes)));
    stored.check_digests(&listed)
}

fn check_votes(bytes: Option<&[u8]>, record: &VoteRecord) -> Option<Difference> {
    let Some(bytes) = bytes else { return Some(file_difference("votes.csv", msg!("noun-file"), msg!("noun-nothing"))) };
    if record.digests.votes_csv.is_none() || is_secret(record.motion, &record.facts) {
        return Some(file_difference("votes.csv", msg!("expected-no-roll-call"), msg!("noun-file")));
    }
    if let Some(difference) = cell::find_violation("votes.csv", &votes_csv::HEADER, bytes) {
        return Some(difference);
    }
    match votes_csv::counts(bytes, &record.counts) {
        Ok(counts) if counts == record.counts => None,
        Ok(counts) => json_difference("counts", &counts, &record.counts),
        Err(reason) => Some(file_difference("votes.csv", msg!("expected-body-rows"), &reason)),
    }
}

/// Decides the vote again from the record's figures and facts.
fn check_outcome(record: &VoteRecord) -> Option<Difference> {
    match decide(record.motion, record.date, &record.facts, &record.counts) {
        Ok(rebuilt) if rebuilt == record.decision => None,
        Ok(rebuilt) => json_difference("decision", &rebuilt, &record.decision),
        Err(error) => Some(difference("record.json", "decision", error.to_string(), msg!("expected-outcome"))),
    }
}

/// Checks that a final result has no open question and no blocking finding.
fn check_certified(record: &VoteRecord) -> Option<Difference> {
    if record.provisional {
        return None;
    }
    let (blocking, _) = record.findings.count_severity(Severity::Blocking);
    if blocking > 0 {
        let found = msg!("blocking-error-count", blocking);
        return Some(difference("record.json", "findings.counts", msg!("expected-no-errors"), &found));
    }
    let open = record.decision.outcome == VoteOutcome::Unresolved;
    open.then(|| difference("record.json", "decision.outcome", msg!("expected-outcome"), msg!("found-open-question")))
}
