//! Verifies an audit by recomputing it from the result, the seed and the audit counts.

use std::fs;
use std::path::{Path, PathBuf};

use saylau_i18n::message::{Message, msg};
use saylau_record::audit::record::{Audit, AuditRecord, Audited, COUNTS, FILE, FORMAT};
use saylau_record::bundle::Form;
use saylau_record::difference::{Difference, difference};
use saylau_record::digest;
use saylau_record::disk::result_file::result_file;
use saylau_record::error::Error;
use saylau_record::record::Record;
use saylau_record::tables::results_csv;
use saylau_tally::text::Text;

use crate::documents::ELECTION;
use crate::verify::{CheckKind, CheckOutcome, StoredResult, Verifiable, Verification, file_difference, verify_stored};
use crate::verify_vote::is_vote;

/// The name of the file with a printable slip for each station. It exists only while stations remain to be counted.
pub const SLIPS: &str = "slips.html";

/// The folder layout of an audit.
pub(crate) static AUDIT: Form = Form {
    name: msg!("noun-audit"),
    key_file: FILE,
    format: FORMAT,
    files: &[FILE, COUNTS],
    optional_file: Some(SLIPS),
    signed: true,
};

/// The outcome of verifying an audit.
#[derive(Clone, Debug)]
pub struct AuditVerification {
    /// The checks.
    pub verification: Verification,
    /// The record of the result and the recomputed audit, or `None` if the audit could not be recomputed.
    pub audit: Option<(Record, Audit)>,
}

/// Returns `true` if the folder `out` contains an audit rather than a result.
pub fn is_audit(out: &Path) -> bool {
    out.join(FILE).exists() && !out.join(ELECTION.key_file).exists()
}

/// Loads a result for auditing. The result must verify, or the audit could confirm altered figures.
///
/// # Errors
///
/// Returns an error if `result` is not a readable election result that verifies.
pub fn load_for_audit(result: &Path) -> Result<Audited, Error> {
    let reject = |reason: Message| Error::NotToAudit { path: result.to_owned(), reason };
    if is_vote(result) {
        return Err(reject(msg!("vote-not-auditable")));
    }
    let stored: StoredResult<Record> = StoredResult::read(result, &ELECTION)?;
    if let Some(failed) = verify_stored(&stored, None)?.first_failure() {
        let failed = failed.difference.as_ref().map_or_default(Difference::to_string);
        return Err(reject(msg!("reason-not-verified", failed)));
    }
    let missing = || reject(msg!("reason-incomplete"));
    let (record, results) = stored.record().zip(stored.file("results.csv")).ok_or_else(missing)?;
    let counts = results_csv::read(results, record).map_err(|reason| reject(Message::same(reason)))?;
    let record_sha256 = digest::sha256(stored.file(ELECTION.key_file).unwrap_or_default());
    Ok(Audited { record: record.clone(), record_sha256, counts })
}

/// Verifies the audit in the folder `out` against the folder `result`. If `result` is `None`, the sibling folders of
/// `out` are searched for the digest that the audit names.
///
/// Problems within the audit are reported as failed checks.
///
/// # Errors
///
/// Returns an error if a folder cannot be read or the audited result cannot be found.
pub fn verify_audit(out: &Path, result: Option<&Path>) -> Result<AuditVerification, Error> {
    let stored: StoredResult<AuditRecord> = StoredResult::read(out, &AUDIT)?;
    let result_folder = stored.record().map(|record| find_result(out, &record.record_sha256, result)).transpose()?;
    let audited = result_folder.as_deref().map(|result| load_audited(&stored, result)).transpose()?;
    let loaded = audited.as_ref().and_then(|audited| audited.as_ref().ok());
    let rebuilt = loaded.zip(stored.record()).map(|(audited, record)| {
        let recomputed = Audit::new(audited, &record.terms(), stored.file(COUNTS));
        recomputed.map_err(|refusal| file_difference(COUNTS, msg!("expected-audit-counts"), refusal.to_string()))
    });
    let record = loaded.map(|audited| &audited.record);
    let signatures = stored.signatures(record.and_then(|record| record.commission.as_ref()));
    let kinds = CheckKind::OF_AUDIT.into_iter();
    let kinds: Vec<_> = kinds.filter(|kind| *kind != CheckKind::Signatures || signatures.is_some()).collect();
    let mut verification = stored.run_checks(&kinds, None, |stored, kind, record| {
        let failed = |difference: &Difference| CheckOutcome::Failed(difference.clone());
        Some(match kind {
            CheckKind::Digests => stored.check_digests(&[(COUNTS, "counts_sha256", &record.counts_sha256)]),
            CheckKind::Audited => audited.as_ref()?.as_ref().map_or_else(failed, |_| CheckOutcome::Passed),
            CheckKind::Audit => match rebuilt.as_ref()? {
                Ok(rebuilt) => check_audit(stored, record, rebuilt).into(),
                Err(difference) => failed(difference),
            },
            CheckKind::Signatures => signatures.as_ref()?.first_invalid().into(),
            _ => return None,
        })
    })?;
    verification.signatures = signatures;
    verification.election = record.map(|record| record.election.clone());
    let audit = record.cloned().zip(rebuilt.and_then(Result::ok));
    Ok(AuditVerification { verification, audit })
}

/// Returns the first difference from the recomputed audit. The counts are compared first, since a different seed
/// selects different stations.
fn check_audit(stored: &StoredResult<AuditRecord>, record: &AuditRecord, rebuilt: &Audit) -> Option<Difference> {
    let record_difference = || {
        let json = |record| serde_json::to_value(record).ok();
        Difference::from_json(FILE, &json(&rebuilt.record)?, &json(record)?)
    };
    Difference::from_lines(COUNTS, &rebuilt.counts, stored.file(COUNTS)?).or_else(record_difference)
}

/// Loads the result in a folder, or returns a difference if it is not the audited result or does not verify.
fn load_audited(stored: &StoredResult<AuditRecord>, result: &Path) -> Result<Result<Audited, Difference>, Error> {
    let Some(record) = stored.record() else {
        return Ok(Err(file_difference(FILE, msg!("expected-record"), msg!("noun-nothing"))));
    };
    let found = digest::sha256(&result_file(&result.join(ELECTION.key_file))?);
    if found != record.record_sha256 {
        return Ok(Err(difference(FILE, "record_sha256", found, &record.record_sha256)));
    }
    match load_for_audit(result) {
        Ok(audited) => Ok(Ok(audited)),
        Err(Error::NotToAudit { path, reason }) => {
            Ok(Err(file_difference(&path.display().to_string(), msg!("expected-verified-result"), reason.to_string())))
        }
        Err(error) => Err(error),
    }
}

/// Returns `named` if it is set, or else finds the sibling of `out` whose record has the digest `sha256`.
fn find_result(out: &Path, sha256: &str, named: Option<&Path>) -> Result<PathBuf, Error> {
    if let Some(named) = named {
        return Ok(named.to_owned());
    }
    let unreadable = |source| Error::Read { path: out.to_owned(), source };
    let parent_folder = out.canonicalize().map_err(unreadable)?.parent().map_or_default(Path::to_owned);
    let mut siblings = Vec::new();
    for entry in fs::read_dir(&parent_folder).map_err(unreadable)? {
        siblings.push(entry.map_err(unreadable)?.path());
    }
    siblings.sort();
    let has_digest = |folder: &PathBuf| {
        result_file(&folder.join(ELECTION.key_file)).is_ok_and(|record| digest::sha256(&record) == sha256)
    };
    siblings
        .into_iter()
        .find(has_digest)
        .ok_or_else(|| Error::NotToAudit { path: out.to_owned(), reason: msg!("audited-result-missing", sha256) })
}

impl Verifiable for AuditRecord {
    fn is_provisional(&self) -> bool {
        false
    }

    fn other_edition(&self) -> Option<&str> {
        None
    }

    fn own_rules(&self) -> Vec<Text> {
        Vec::new()
    }
}
