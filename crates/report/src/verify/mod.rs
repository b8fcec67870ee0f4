//! Verifies a result without trusting any of its files.
//!
//! Without the inputs, each file is recomputed from the others: the sums from the station rows, the outcomes from the
//! sums and the law, and the page from the record and the rows. With the inputs, the whole result is rebuilt and
//! compared byte for byte. A check that cannot run is reported as not checked, never as passed.

mod checks;
mod faults;
mod stored;
mod verification;

use std::collections::BTreeMap;
use std::path::Path;

use saylau_i18n::Words;
use saylau_record::certification::Certification;
use saylau_record::error::Error;
use saylau_record::record::Record;
use saylau_record::release::is_later;
use saylau_record::secrecy::MergedRow;
use saylau_record::state::State;
use saylau_tally::election::{ContestKind, Election};
use saylau_tally::finding::Source;
use saylau_tally::text::{Id, Text};

use crate::documents::{self, Documents, ELECTION};
use crate::html;
use crate::signing::signer_ids;
use crate::terminal::summary::who_won;
use crate::view::titles;

pub(crate) use self::checks::{
    check_blocking, check_browser_verifier, check_findings, check_inputs_list, check_page, check_rejected,
    check_same_inputs, file_difference,
};
use self::checks::{check_figures, run_record_check};
pub use self::faults::{Fault, WrongResult};
pub(crate) use self::stored::{CheckOutcome, Recomputed, StoredResult, Verifiable};
pub use self::verification::{Check, CheckKind, Status, Verification};

/// Verifies the result in the folder `out`. If `recomputed` is a certification rebuilt from the inputs, the result is
/// also compared with it.
///
/// Problems within the result are reported as failed checks.
///
/// # Errors
///
/// Returns an error if the folder cannot be read, if a later release wrote the result and this one cannot verify it, or
/// if the documents of `recomputed` cannot be rendered.
pub fn verify(out: &Path, recomputed: Option<&Certification>) -> Result<Verification, Error> {
    verify_stored(&StoredResult::read(out, &ELECTION)?, recomputed)
}

/// A result that has been read but not yet verified.
pub struct Unverified(StoredResult<Record>);

impl Unverified {
    /// Reads the result in the folder `out`.
    ///
    /// # Errors
    ///
    /// Returns an error if the folder cannot be read or the record needs a later release.
    pub fn at(out: &Path) -> Result<Self, Error> {
        StoredResult::read(out, &ELECTION).map(Self)
    }

    /// Loads a result from in-memory files, keyed by their paths within the result folder.
    ///
    /// # Errors
    ///
    /// Returns an error if the record needs a later release.
    pub fn from_files(files: &BTreeMap<String, Vec<u8>>) -> Result<Self, Error> {
        StoredResult::from_files(files, &ELECTION).map(Self)
    }

    /// Returns the record, if it is readable.
    pub fn record(&self) -> Option<&Record> {
        self.0.record()
    }

    /// Verifies the result, as [`verify`] does.
    ///
    /// # Errors
    ///
    /// Returns an error if a later release wrote the result and this one cannot verify it, or if the documents of
    /// `recomputed` cannot be rendered.
    pub fn verify(&self, recomputed: Option<&Certification>) -> Result<Verification, Error> {
        verify_stored(&self.0, recomputed)
    }

    /// Fails a `verification` that found the result unaltered if the `right` count of its inputs has other sums.
    ///
    /// # Errors
    ///
    /// Returns an error if the documents of `right` cannot be rendered.
    pub fn compare_with_right_count(
        &self,
        verification: &mut Verification,
        right: &Certification,
    ) -> Result<(), Error> {
        let Some(record) = self.record() else { return Ok(()) };
        if let Some(found) = faults::in_sums(record, Documents::of(&as_published(right, record))?.record()) {
            verification.report_fault(found);
        }
        Ok(())
    }
}

/// Returns `certification` with the rows merged as in `record`, since that is the publisher's choice.
fn as_published<'c>(certification: &Certification<'c>, record: &Record) -> Certification<'c> {
    let mut certification = certification.clone();
    certification.secrecy.merging = record.merging();
    certification.secrecy.kept = record.secrecy.merged.iter().map(MergedRow::group).collect();
    // Those rows have all that was merged for its weights, which releases before 0.9 did not examine.
    certification.secrecy.weighted.forget_weights();
    certification
}

/// Verifies a result that is already in memory, so that the caller can go on to use exactly the bytes that were
/// checked.
pub(crate) fn verify_stored(
    stored: &StoredResult<Record>,
    recomputed: Option<&Certification>,
) -> Result<Verification, Error> {
    let signatures = stored.signatures(stored.record().and_then(|record| record.commission.as_ref()));
    let signed = signatures.as_ref().map_or_default(signer_ids);
    let rebuilt = match recomputed {
        None => None,
        Some(certification) => {
            let certification =
                stored.record().map_or_else(|| certification.clone(), |record| as_published(certification, record));
            let documents = Documents::of(&certification)?;
            if let Some(record) = stored.record().filter(|record| record.other_release().is_some()) {
                Some(Recomputed::Figures(check_figures(stored, record, &certification, &documents)))
            } else {
                // Only the page depends on the signers.
                let (record, results) = (documents.record(), documents.file("results.csv").unwrap_or_default());
                let unsigned = documents.file("report.html").unwrap_or_default().to_vec();
                let page =
                    expected_page(stored, unsigned, &signed, || documents::render_page(record, results, &signed))?;
                Some(Recomputed::Bytes(documents.bundle.with("report.html", page)))
            }
        }
    };
    // Omit the checks that do not apply: corrections if there are none, and signatures if there is no commission or
    // signature.
    let corrected = stored.record().is_some_and(|record| record.corrections.is_some());
    let applies = |kind: &CheckKind| match kind {
        CheckKind::Signatures => signatures.is_some(),
        CheckKind::Corrections => corrected,
        _ => true,
    };
    let kinds: Vec<_> = CheckKind::OF_ELECTION.into_iter().filter(applies).collect();
    let mut verification =
        stored.run_checks(&kinds, rebuilt.as_ref(), |stored, kind, record| match (kind, &signatures) {
            (CheckKind::Signatures, Some(signatures)) => Some(signatures.first_invalid().into()),
            (CheckKind::Page, _) => check_election_page(stored, record, &signed),
            _ => run_record_check(stored, kind, record),
        })?;
    verification.state = stored.record().map(|record| State::new(record, signatures.as_ref()));
    verification.signatures = signatures;
    if verification.passed()
        && let Some(found) = stored.record().and_then(faults::in_outcomes)
    {
        verification.report_fault(found);
    }
    Ok(verification)
}

/// Returns the page that a result should contain. This is normally the page that lists the signers. The unsigned page
/// is also accepted, because copying a signature into the folder leaves it in place and it states nothing false.
fn expected_page(
    stored: &StoredResult<Record>,
    unsigned: Vec<u8>,
    signed: &[Id],
    with_signatures: impl FnOnce() -> Result<Vec<u8>, Error>,
) -> Result<Vec<u8>, Error> {
    if signed.is_empty() || stored.file("report.html") == Some(&unsigned) { Ok(unsigned) } else { with_signatures() }
}

/// Checks `report.html` against the record, stations and signatures. Returns `None` if a required file is missing.
fn check_election_page(stored: &StoredResult<Record>, record: &Record, signed: &[Id]) -> Option<CheckOutcome> {
    let found = stored.file("report.html")?;
    // Unreadable rows already fail the sums check, and no page can be rendered without them.
    let counts = stored.counts(record)?.as_ref().ok()?;
    let rebuilt = html::render(record, counts, &[])
        .and_then(|unsigned| expected_page(stored, unsigned, signed, || html::render(record, counts, signed)));
    Some(check_page(found, rebuilt, record.other_release()))
}

impl Verifiable for Record {
    fn other_release(&self) -> Option<&str> {
        self.original_sha256.as_ref().map(|_| self.program.as_str())
    }

    fn outcome(&self, words: &Words) -> Vec<String> {
        who_won(self, words.language())
    }

    fn is_provisional(&self) -> bool {
        self.provisional
    }

    fn other_edition(&self) -> Option<&str> {
        self.is_under_other_edition().then_some(&self.edition.name)
    }

    fn follows(&self) -> Option<&String> {
        self.replaces.as_ref().or(self.continues()).or(self.completes.as_ref().map(|completed| &completed.sha256))
    }

    fn replaces(&self) -> Option<&str> {
        self.replaces.as_deref()
    }

    fn own_rules(&self) -> Vec<Text> {
        let custom = self.election.contests.iter().filter(|contest| matches!(contest.kind, ContestKind::Custom(_)));
        custom
            .map(|contest| titles::in_all_languages(|words| titles::contest(&self.election, contest, words)))
            .collect()
    }

    // A record does not mark an original, but the only other inputs without rows and columns are the definition, the
    // records of other results and an empty table of corrections.
    fn counts_copy(&self) -> bool {
        let is_definition_or_record = |source: &Source| {
            source.path == "election.toml" || Path::new(&source.path).extension().is_some_and(|end| end == "json")
        };
        let is_unread = |source: &&Source| source.rows_read == 0 && source.mappings.is_empty();
        let unread = self.sources.iter().filter(is_unread).filter(|source| !is_definition_or_record(source));
        let has_empty_corrections =
            self.corrections.as_ref().is_some_and(|table| table.made.is_empty() && table.withheld.is_empty());
        !self.mappings.is_empty() && unread.count() > usize::from(has_empty_corrections)
    }

    fn needs_optional_file(&self) -> bool {
        !is_later("saylau 0.7.0", &self.program)
    }

    fn election(&self) -> Option<&Election> {
        Some(&self.election)
    }
}
