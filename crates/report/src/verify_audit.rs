//! Checks an audit without trusting anything in it: it is made again from the result, its seed and its counts.

use std::fs;
use std::path::{Path, PathBuf};

use saylau_audit::record::{Audit, AuditRecord, Audited, COUNTS, FILE, FORMAT};
use saylau_record::bundle::Form;
use saylau_record::difference::{Difference, difference};
use saylau_record::digest;
use saylau_record::error::Error;
use saylau_record::record::Record;
use saylau_record::result_file::result_file;
use saylau_record::results_csv;
use saylau_tally::message::{Message, say};
use saylau_tally::text::Text;

use crate::documents::ELECTION;
use crate::verify::{CheckKind, Finding, Held, Recorded, Verification, verify_held, whole_file};
use crate::verify_vote::is_vote;

/// The file with a slip to fill in by pen for each station, while there are some to count.
pub const SLIPS: &str = "slips.html";

/// What an audit looks like in a folder.
pub(crate) static AUDIT: Form = Form {
    name: say!("audit"),
    key_file: FILE,
    format: FORMAT,
    files: &[FILE, COUNTS],
    sometimes: Some(SLIPS),
    signed: true,
};

/// An audit that was checked.
#[derive(Clone, Debug)]
pub struct AuditVerification {
    /// The checks.
    pub verification: Verification,
    /// The audit made again, and the record of the result; absent where it could not be made.
    pub audit: Option<(Record, Audit)>,
}

/// Whether the folder `out` holds an audit and no result.
pub fn is_audit(out: &Path) -> bool {
    out.join(FILE).exists() && !out.join(ELECTION.key_file).exists()
}

/// A result that verifies, and no other: an audit of changed figures would confirm them.
pub fn audited(result: &Path) -> Result<Audited, Error> {
    let refuse = |reason: Message| Error::NotToAudit { path: result.to_owned(), reason };
    if is_vote(result) {
        return Err(refuse(say!("it is the result of a vote, and an audit is of an election")));
    }
    let held: Held<Record> = Held::read(result, &ELECTION)?;
    if let Some(failed) = verify_held(&held, None)?.first_failure() {
        let failed = failed.difference.as_ref().map(Difference::to_string).unwrap_or_default();
        return Err(refuse(say!("it does not verify ({failed}); `saylau verify` tells more")));
    }
    let missing = || refuse(say!("it is not whole"));
    let (record, results) = held.record().zip(held.file("results.csv")).ok_or_else(missing)?;
    let counts = results_csv::read(results, record).map_err(|reason| refuse(Message::same(reason)))?;
    let record_sha256 = digest::sha256(held.file(ELECTION.key_file).unwrap_or_default());
    Ok(Audited { record: record.clone(), record_sha256, counts })
}

/// Checks the audit in the folder `out` against the folder of its `result`; where that is not named it is looked for beside the audit, by its digest.
///
/// An error means that the folder could not be read, or that the result is not at hand. Everything that is wrong inside is a failed check.
pub fn verify_audit(out: &Path, result: Option<&Path>) -> Result<AuditVerification, Error> {
    let held: Held<AuditRecord> = Held::read(out, &AUDIT)?;
    let of = held.record().map(|record| result_of(out, &record.record_sha256, result)).transpose()?;
    let audited = of.as_deref().map(|result| audited_by(&held, result)).transpose()?;
    let of_result = audited.as_ref().and_then(|audited| audited.as_ref().ok());
    let anew = of_result.zip(held.record()).map(|(audited, record)| {
        let again = Audit::new(audited, &record.terms(), held.file(COUNTS));
        again.map_err(|refusal| whole_file(COUNTS, say!("counts of this audit"), refusal.to_string()))
    });
    let record = of_result.map(|audited| &audited.record);
    let signatures = held.signatures(record.and_then(|record| record.commission.as_ref()));
    let kinds = CheckKind::OF_AUDIT.into_iter();
    let kinds: Vec<_> = kinds.filter(|kind| *kind != CheckKind::Signatures || signatures.is_some()).collect();
    let mut verification = held.verification(&kinds, None, |held, kind, record| {
        let failed = |difference: &Difference| Finding::Failed(difference.clone());
        Some(match kind {
            CheckKind::Digests => held.digests(&[(COUNTS, "counts_sha256", &record.counts_sha256)]),
            CheckKind::Audited => audited.as_ref()?.as_ref().map_or_else(failed, |_| Finding::Passed),
            CheckKind::Audit => match anew.as_ref()? {
                Ok(anew) => follows(held, record, anew).into(),
                Err(difference) => failed(difference),
            },
            CheckKind::Signatures => signatures.as_ref()?.first_wrong().into(),
            _ => return None,
        })
    })?;
    verification.signatures = signatures;
    verification.election = record.map(|record| record.election.clone());
    let audit = record.cloned().zip(anew.and_then(Result::ok));
    Ok(AuditVerification { verification, audit })
}

/// The first thing that does not follow. The counts come first: where the seed is another one, they are of other stations.
fn follows(held: &Held<AuditRecord>, record: &AuditRecord, anew: &Audit) -> Option<Difference> {
    let of_record = || {
        let json = |record| serde_json::to_value(record).ok();
        Difference::of_json(FILE, &json(&anew.record)?, &json(record)?)
    };
    Difference::of_lines(COUNTS, &anew.counts, held.file(COUNTS)?).or_else(of_record)
}

/// The result of a folder, as far as it is the one that the audit is of.
fn audited_by(held: &Held<AuditRecord>, result: &Path) -> Result<Result<Audited, Difference>, Error> {
    let Some(record) = held.record() else { return Ok(Err(whole_file(FILE, say!("a record"), say!("nothing")))) };
    let found = digest::sha256(&result_file(&result.join(ELECTION.key_file))?);
    if found != record.record_sha256 {
        return Ok(Err(difference(FILE, "record_sha256", found, &record.record_sha256)));
    }
    match audited(result) {
        Ok(audited) => Ok(Ok(audited)),
        Err(Error::NotToAudit { path, reason }) => {
            Ok(Err(whole_file(&path.display().to_string(), say!("a result that verifies"), reason.to_string())))
        }
        Err(error) => Err(error),
    }
}

/// The folder of the result with this digest.
fn result_of(out: &Path, sha256: &str, named: Option<&Path>) -> Result<PathBuf, Error> {
    if let Some(named) = named {
        return Ok(named.to_owned());
    }
    let unreadable = |source| Error::Read { path: out.to_owned(), source };
    let above = out.canonicalize().map_err(unreadable)?.parent().map(Path::to_owned).unwrap_or_default();
    let mut beside = Vec::new();
    for entry in fs::read_dir(&above).map_err(unreadable)? {
        beside.push(entry.map_err(unreadable)?.path());
    }
    beside.sort();
    let is_it = |folder: &PathBuf| {
        result_file(&folder.join(ELECTION.key_file)).is_ok_and(|record| digest::sha256(&record) == sha256)
    };
    beside.into_iter().find(is_it).ok_or_else(|| Error::NotToAudit {
        path: out.to_owned(),
        reason: say!(
            "the result it is of, whose record.json has the SHA-256 checksum {sha256}, does not lie beside it; put it there, or name its folder to `saylau verify` with --inputs"
        ),
    })
}

impl Recorded for AuditRecord {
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
