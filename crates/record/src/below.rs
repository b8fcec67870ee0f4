//! A result of the level below: what the commission of a district signed is an input of the count of the nation.
//!
//! Nothing that such a result says of itself is believed before it is held against what the level above knows: the commission and its keys, the
//! election, and the digests that the members signed.

use saylau_tally::election::Election;
use saylau_tally::finding::{Code, Finding, Severity};
use saylau_tally::message::say;
use saylau_tally::outcome::Value;

use crate::difference::{Difference, difference, json_difference};
use crate::digest;
use crate::known::Known;
use crate::reading::{self, Unread};
use crate::record::Record;
use crate::replaced;
use crate::signatures::{SignatureFiles, Signatures, Standing};
use crate::state::State;

/// A result of the level below that counts as far as it can be seen from itself.
#[derive(Clone, Debug)]
pub struct Below {
    /// Its folder, as the level above names it.
    pub path: String,
    /// The SHA-256 digest of its record.
    pub sha256: String,
    /// The digest of the commission that signed it.
    commission: String,
    /// The digests of the records that it supersedes.
    superseded: Vec<String>,
}

/// The files of a result of the level below, and what is known of it.
#[derive(Clone, Copy, Debug)]
pub struct Given<'a> {
    /// Its folder, as the level above names it.
    pub path: &'a str,
    /// The bytes of its `record.json`.
    pub record: &'a [u8],
    /// The SHA-256 digest of its `results.csv` as it lies there.
    pub results_csv: &'a str,
    /// The files of its signatures.
    pub signatures: &'a SignatureFiles,
    /// The SHA-256 digest of the commission that has to sign it.
    pub commission: &'a str,
}

impl Below {
    /// Holds a result against what is known of it. `election` says what its definition must be, from the one that it has; the
    /// finding why it does not count.
    pub fn of(given: &Given, election: impl FnOnce(&Election) -> Election) -> Result<Self, Box<Finding>> {
        let record = Self::read(given.path, given.record)?;
        match json_difference("election", &election(&record.election), &record.election) {
            Some(difference) => Err(differs(Code::BelowOtherElection, given.path, &difference)),
            None => Self::of_record(given, &record)?.under_law_in_force(&record),
        }
    }

    /// Reads the record of the result at `path`.
    #[doc(hidden)]
    pub fn read(path: &str, record: &[u8]) -> Result<Record, Box<Finding>> {
        reading::read(record).map_err(|unread| match unread {
            Unread::Later(program) => Box::new(refused(Code::BelowLater, path).with("program", Value::Text(program))),
            Unread::Misfit(misfit) => differs(Code::BelowAltered, path, &misfit),
            Unread::Form(error) => differs(
                Code::BelowAltered,
                path,
                &difference("record.json", "", say!("a record of a result"), error.to_string()),
            ),
        })
    }

    /// Checks all but the election of a record that was [read](Self::read) from `given`.
    #[doc(hidden)]
    pub fn of_record(given: &Given, record: &Record) -> Result<Self, Box<Finding>> {
        let refused = |code: Code| refused(code, given.path);
        let altered = |difference: &Difference| Err(differs(Code::BelowAltered, given.path, difference));
        let signatures = Signatures::of(given.signatures, given.record, record.commission.as_ref());
        let backing = match Known::Digest(given.commission.to_owned()).backing(&signatures, &record.election) {
            Ok(backing) => backing,
            Err(difference) => return Err(differs(Code::BelowOtherCommission, given.path, &difference)),
        };
        if let Some(wrong) = signatures.first_wrong() {
            return altered(&wrong);
        }
        if !backing.suffices() {
            let foreign =
                signatures.files.iter().filter(|(_, standing)| matches!(standing, Standing::Foreign(_))).count();
            let code = if backing.signed == 0 { Code::BelowUnsigned } else { Code::BelowTooFewSignatures };
            let finding = refused(code).with("signed", backing.signed).with("must_sign", backing.must_sign);
            return Err(Box::new(finding.with("foreign", u64::try_from(foreign).unwrap_or(u64::MAX))));
        }
        if record.digests.results_csv != given.results_csv {
            return altered(&difference("results.csv", "SHA-256", &record.digests.results_csv, given.results_csv));
        }
        let is_final = match State::of(record, None) {
            State::OtherEdition { .. } => record.named_edition().is_some() && !record.has_open_question(),
            state => state.is_final(),
        };
        if !is_final {
            return Err(Box::new(refused(Code::BelowNotFinal)));
        }
        if !record.secrecy.merged.is_empty() {
            return Err(Box::new(refused(Code::BelowMerged)));
        }
        Ok(Self {
            path: given.path.to_owned(),
            sha256: digest::sha256(given.record),
            commission: given.commission.to_owned(),
            superseded: replaced::superseded(record).map(str::to_owned).collect(),
        })
    }

    /// Refuses a result that was decided under another edition of the law than that of its day.
    #[doc(hidden)]
    pub fn under_law_in_force(self, record: &Record) -> Result<Self, Box<Finding>> {
        if record.is_what_if() { Err(Box::new(refused(Code::BelowNotFinal, &self.path))) } else { Ok(self) }
    }

    /// Why one of several results does not count that all count by themselves: an earlier one is the same, or one of its commission replaces it.
    pub fn beside(all: &[Self], at: usize) -> Option<Finding> {
        let this = all.get(at)?;
        let refused =
            |code: Code, other: &Self| refused(code, &this.path).with("other", Value::Text(other.path.clone()));
        if let Some(same) = all[..at].iter().find(|other| other.sha256 == this.sha256) {
            return Some(refused(Code::BelowRepeated, same));
        }
        let replaces = |other: &&Self| other.commission == this.commission && other.superseded.contains(&this.sha256);
        all.iter().find(replaces).map(|other| refused(Code::BelowReplaced, other))
    }
}

fn refused(code: Code, path: &str) -> Finding {
    Finding::new(code, Severity::Blocking).with("result", Value::Text(path.to_owned()))
}

/// The finding that the result at `path` is not what it must be.
#[doc(hidden)]
pub fn differs(code: Code, path: &str, difference: &Difference) -> Box<Finding> {
    Box::new(refused(code, path).with("difference", Value::Text(difference.to_string())))
}
