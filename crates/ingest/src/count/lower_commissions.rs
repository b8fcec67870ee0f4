//! The signed results of lower commissions, whose station rows are counted like protocols.
//!
//! This crate verifies no signature. The caller opens the results in [`Options::open_signed`](crate::Options).

use std::collections::BTreeMap;

use saylau_i18n::message::msg;
use saylau_manifest::{ElectionFile, FILE, LowerCommission, PartSettings, Settings};
use saylau_sources::error::{Error, ErrorKind};
use saylau_sources::folder::Folder;
use saylau_tally::finding::{Code, Finding, Severity, Source};
use saylau_tally::parts::Parts;
use saylau_tally::text::Id;

use super::findings::FindingExt;

/// Validates the keys in `election.toml`, verifies the results that it names, and adds a source to the settings for
/// each result that is counted.
pub type OpenSigned = for<'f> fn(&Folder, &'f ElectionFile, &mut Settings) -> Result<Signed<'f>, Error>;

/// The verified results of lower commissions.
#[derive(Default)]
pub struct Signed<'f> {
    /// The results of named commissions, keyed by the index of the source that reads each.
    pub parts: BTreeMap<usize, Part<'f>>,
    /// Their corrections and acceptances.
    pub carried: Parts,
    /// The records that were read.
    pub sources: Vec<Source>,
    /// The results that were rejected or are missing, and what the higher commission must review.
    pub findings: Vec<Finding>,
}

/// A lower commission's result with verified signatures.
pub struct Part<'f> {
    /// The commission.
    pub commission: &'f LowerCommission,
    /// How the result is read.
    pub settings: &'f PartSettings,
    /// The SHA-256 digest of the signed record.
    pub record_sha256: String,
    /// The SHA-256 digest of the signed `results.csv`.
    pub results_sha256: String,
    /// Its ballot papers.
    pub papers: Vec<Paper>,
}

/// A lower commission's ballot paper, mapped to the combined election.
pub struct Paper {
    /// The contest and constituency identifiers used by the lower commission.
    pub source_ids: (Id, Id),
    /// The index of the contest in the combined election.
    pub contest: usize,
    /// The index of the constituency in the combined election.
    pub constituency: usize,
    /// The `results.csv` column of each option of the combined election, counted from the last column. `None` if the
    /// lower commission's result lacks the option.
    pub columns: Vec<Option<usize>>,
    /// A map from the lower commission's option identifiers to those of the combined election.
    pub options: BTreeMap<Id, Id>,
    /// The number of eligible voters, if stated separately from the protocols.
    pub entitled: Option<u64>,
    /// The sum of the registered voters in the protocols.
    pub on_list: Option<u64>,
    /// Whether a station's count of zero invalid ballots may be assumed rather than reported.
    pub assumes_no_invalid: bool,
}

/// Creates a finding about the part of `commission`.
pub fn finding(code: Code, severity: Severity, commission: &LowerCommission) -> Finding {
    Finding::new(code, severity).with_text("part", &commission.part)
}

/// The [`OpenSigned`] of a caller that cannot verify signatures.
pub(crate) fn reject_signed<'f>(
    _: &Folder,
    file: &'f ElectionFile,
    settings: &mut Settings,
) -> Result<Signed<'f>, Error> {
    let premises = file.extra();
    if premises.keys.is_empty() && premises.lower_commissions.is_empty() && settings.below.is_empty() {
        return Ok(Signed::default());
    }
    Err(Error::new(ErrorKind::Setting, FILE, msg!("signed-needs-full-crate")))
}
