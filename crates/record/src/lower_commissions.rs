//! Validates the signed results of lower commissions, which are inputs to a higher-level count.
//!
//! A lower-level result is not trusted until it has been checked against the higher level's own data (the commission,
//! its keys and the election) and against the digests that the members signed.

use saylau_i18n::message::msg;
use saylau_tally::election::Election;
use saylau_tally::finding::{Code, Finding, Severity};
use saylau_tally::outcome::Value;

use crate::difference::{Difference, difference, json_difference};
use crate::digest;
use crate::reading::{self, ReadError};
use crate::record::Record;
use crate::signing::published_keys::Known;
use crate::signing::signatures::{SignatureFiles, Signatures, Standing};
use crate::tables::option_columns::OptionColumns;

/// A lower-level result that is valid in isolation. [`LowerResult::beside`] checks it against the other results.
#[derive(Clone, Debug)]
pub struct LowerResult {
    /// The path of the result folder, as specified by the higher level.
    pub path: String,
    /// The SHA-256 digest of the record.
    pub sha256: String,
    /// Whether its `results.csv` has [pairs of columns](OptionColumns::is_paired).
    pub is_paired: bool,
    /// The digest of the commission that signed the result.
    commission: String,
    /// The digests of the records that this result supersedes.
    superseded: Vec<String>,
}

/// The files of a lower-level result and the commission expected to have signed it.
#[derive(Clone, Copy, Debug)]
pub struct Given<'a> {
    /// The path of the result folder, as specified by the higher level.
    pub path: &'a str,
    /// The contents of `record.json`.
    pub record: &'a [u8],
    /// The SHA-256 digest of the `results.csv` that was received.
    pub results_csv: &'a str,
    /// The signature files.
    pub signatures: &'a SignatureFiles,
    /// The SHA-256 digest of the commission that must have signed the result.
    pub commission: &'a str,
}

impl LowerResult {
    /// Validates a lower-level result. `expected_election` maps the election in the record to the definition that it
    /// must match.
    ///
    /// # Errors
    ///
    /// Returns a blocking finding if the election does not match, if the result was decided under the wrong edition of
    /// the law, or if the record is unreadable, altered, not final, contains merged stations or lacks the expected
    /// commission's signatures.
    pub fn new(given: &Given, expected_election: impl FnOnce(&Election) -> Election) -> Result<Self, Box<Finding>> {
        let record = Self::read(given.path, given.record)?;
        match json_difference("election", &expected_election(&record.election), &record.election) {
            Some(difference) => Err(differs(Code::BelowOtherElection, given.path, &difference)),
            None => Self::from_record(given, &record)?.under_law_in_force(&record),
        }
    }

    /// Parses the record of the result at `path`.
    ///
    /// # Errors
    ///
    /// Returns a blocking finding if the record is malformed, inconsistent or from a newer release that cannot be read.
    pub fn read(path: &str, record: &[u8]) -> Result<Record, Box<Finding>> {
        reading::read(record).map_err(|unread| match unread {
            ReadError::Later(program) => {
                Box::new(rejection(Code::BelowLater, path).with("program", Value::Text(program)))
            }
            ReadError::Misfit(find_violation) => differs(Code::BelowAltered, path, &find_violation),
            ReadError::Form(error) => differs(
                Code::BelowAltered,
                path,
                &difference("record.json", "", msg!("expected-result-record"), error.to_string()),
            ),
        })
    }

    /// Validates a record that was [read](Self::read) from `given`, except for its election.
    ///
    /// # Errors
    ///
    /// Returns a blocking finding if the result is from another commission, lacks signatures, was altered, is not final
    /// or contains merged stations.
    pub fn from_record(given: &Given, record: &Record) -> Result<Self, Box<Finding>> {
        let reject = |code: Code| rejection(code, given.path);
        let altered = |difference: &Difference| Err(differs(Code::BelowAltered, given.path, difference));
        let signatures = Signatures::new(given.signatures, given.record, record.commission.as_ref());
        let backing = Known::Digest(given.commission.to_owned())
            .backing(&signatures, &record.election)
            .map_err(|difference| differs(Code::BelowOtherCommission, given.path, &difference))?;
        if let Some(invalid) = signatures.first_invalid() {
            return altered(&invalid);
        }
        if !backing.suffices() {
            let foreign =
                signatures.files.iter().filter(|(_, standing)| matches!(standing, Standing::Foreign(_))).count();
            let code = if backing.signed == 0 { Code::BelowUnsigned } else { Code::BelowTooFewSignatures };
            let finding = reject(code).with("signed", backing.signed).with("must_sign", backing.must_sign);
            return Err(Box::new(finding.with("foreign", foreign as u64)));
        }
        if record.digests.results_csv != given.results_csv {
            return altered(&difference("results.csv", "SHA-256", &record.digests.results_csv, given.results_csv));
        }
        let is_under_stated_law = !record.is_under_other_edition() || record.election.edition.is_some();
        let is_final =
            is_under_stated_law && !record.is_what_if() && !record.lacks_stations() && !record.has_open_question();
        if !is_final {
            return Err(Box::new(reject(Code::BelowNotFinal)));
        }
        if !record.secrecy.merged.is_empty() {
            return Err(Box::new(reject(Code::BelowMerged)));
        }
        Ok(Self {
            path: given.path.to_owned(),
            sha256: digest::sha256(given.record),
            is_paired: OptionColumns::new(record).is_paired(),
            commission: given.commission.to_owned(),
            superseded: record.superseded().map(str::to_owned).collect(),
        })
    }

    /// Checks that the result was decided under the edition of the law in force on polling day.
    ///
    /// # Errors
    ///
    /// Returns a blocking finding if another edition was used.
    pub fn under_law_in_force(self, record: &Record) -> Result<Self, Box<Finding>> {
        if record.is_under_other_edition() {
            Err(Box::new(rejection(Code::BelowNotFinal, &self.path)))
        } else {
            Ok(self)
        }
    }

    /// Returns a finding if `all[index]` duplicates an earlier result or is superseded by another from the same
    /// commission.
    pub fn beside(all: &[Self], index: usize) -> Option<Finding> {
        let this = all.get(index)?;
        let reject =
            |code: Code, other: &Self| rejection(code, &this.path).with("other", Value::Text(other.path.clone()));
        if let Some(duplicate) = all[..index].iter().find(|other| other.sha256 == this.sha256) {
            return Some(reject(Code::BelowRepeated, duplicate));
        }
        let replaces = |other: &&Self| other.commission == this.commission && other.superseded.contains(&this.sha256);
        all.iter().find(replaces).map(|other| reject(Code::BelowReplaced, other))
    }
}

fn rejection(code: Code, path: &str) -> Finding {
    Finding::new(code, Severity::Blocking).with("result", Value::Text(path.to_owned()))
}

/// Creates a blocking finding that reports `difference` in the result at `path`.
///
/// The finding stores the English text of `difference`. Rewording such a text makes `verify --inputs` fail for
/// provisional results that already contain it.
pub fn differs(code: Code, path: &str, difference: &Difference) -> Box<Finding> {
    Box::new(rejection(code, path).with("difference", Value::Text(difference.to_string())))
}
