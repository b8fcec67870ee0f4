//! The status of a result. All outputs derive their wording from it, so that none overstates the result.
//!
//! A result is *certified* only if it is final and `must_sign` members of the commission signed it; otherwise it is at
//! most *counted*. While it is provisional, no candidate is elected, no question adopted and no seat won.

use saylau_tally::finding::Severity;
use serde::Serialize;

use crate::certification::is_resolved;
use crate::progress::Progress;
use crate::record::Record;
use crate::signing::published_keys::SignatureCount;
use crate::signing::signatures::Signatures;

/// The status of a result.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "name", rename_all = "kebab-case")]
pub enum State {
    /// The result is provisional: stations are known to be missing, or nothing else is open.
    Counting(Progress),
    /// All stations have reported, but the edition of the law applied was not in force on polling day.
    OtherEdition {
        /// The edition that was applied.
        edition: String,
    },
    /// An outcome is unresolved, or a blocking finding has not been accepted.
    Open,
    /// The count is complete, but the seats were allocated by another threshold, method or number of seats.
    WhatIf,
    /// The result is not provisional, and as many members have signed it as must sign.
    Certified {
        /// The number of members who signed.
        signed: u64,
        /// The total number of members.
        members: u64,
    },
    /// Like [`Counted`](Self::Counted), but decided by custom rules in `election.toml`.
    OwnRule,
    /// All stations have reported and nothing is unresolved.
    Counted,
}

impl State {
    /// Determines the state of a record, taking its signatures into account if given.
    pub fn new(record: &Record, signatures: Option<&Signatures>) -> Self {
        Self::with_signers(record, signatures.map_or(0, |signatures| signatures.signed().len()))
    }

    /// Determines the state of a record that `signers` members of its commission have signed.
    pub fn with_signers(record: &Record, signers: usize) -> Self {
        let contests = record.election.contests.iter();
        let progress =
            contests.filter_map(|contest| Some((record.missing(&contest.id).is_some(), record.progress(&contest.id)?)));
        let largest = progress.max_by_key(|(is_missing, progress)| (*is_missing, progress.stations, progress.counted));
        if let Some((true, progress)) = largest {
            return Self::Counting(progress);
        }
        if record.is_under_other_edition() {
            return Self::OtherEdition { edition: record.edition.name.clone() };
        }
        if record.open_errors() > 0 || !record.results.iter().all(is_resolved) {
            return Self::Open;
        }
        if let Some((_, progress)) = largest {
            return Self::Counting(progress);
        }
        if record.is_what_if() {
            return Self::WhatIf;
        }
        let backing = record.commission.as_ref().map(|commission| SignatureCount::new(commission, signers));
        if let Some(SignatureCount { signed, members, .. }) =
            backing.filter(|backing| backing.suffices() && !record.provisional)
        {
            return Self::Certified { signed, members };
        }
        if record.is_all_custom() { Self::OwnRule } else { Self::Counted }
    }

    /// Returns `true` if the outcomes are final, so that they can be signed and used as inputs.
    pub fn is_final(&self) -> bool {
        matches!(self, Self::Certified { .. } | Self::OwnRule | Self::Counted)
    }
}

impl Record {
    /// Returns `true` if an outcome is unresolved or a blocking finding has not been accepted.
    pub(crate) fn has_open_question(&self) -> bool {
        let (blocking, accepted) = self.findings.count_severity(Severity::Blocking);
        accepted < blocking || !self.results.iter().all(is_resolved)
    }
}
