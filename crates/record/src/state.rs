//! The status of a result. All outputs derive their wording from it, so that none overstates the result.
//!
//! A result is *certified* only if it is final and `must_sign` members of the commission signed it; otherwise it is at
//! most *counted*. While it is provisional, no candidate is elected, no question adopted and no seat won. A
//! what-if says so beside any other status, and only tells who would win.

use saylau_tally::election::Contest;
use saylau_tally::finding::Severity;
use saylau_tally::text::Id;
use serde::Serialize;

use crate::certification::{Certification, is_resolved};
use crate::progress::Progress;
use crate::record::Record;
use crate::release::is_later;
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
        if record.is_open() {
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

    /// Returns the name of the state in JSON and in tables.
    pub fn name(&self) -> &'static str {
        match self {
            Self::Counting(_) => "counting",
            Self::OtherEdition { .. } => "other-edition",
            Self::Open => "open",
            Self::WhatIf => "what-if",
            Self::Certified { .. } => "certified",
            Self::OwnRule => "own-rule",
            Self::Counted => "counted",
        }
    }

    /// Returns `true` if the outcomes are final, so that they can be signed and used as inputs.
    pub fn is_final(&self) -> bool {
        matches!(self, Self::Certified { .. } | Self::OwnRule | Self::Counted)
    }
}

/// The reason why the outcome on a ballot paper may still change, and so is not stated.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pending {
    /// The count goes on.
    Counting,
    /// A blocking finding is neither corrected nor accepted.
    Undecided,
}

impl Pending {
    /// Returns the status in `outcome.csv`.
    pub fn name(self) -> &'static str {
        match self {
            Self::Counting => "counting",
            Self::Undecided => "undecided",
        }
    }
}

impl Certification<'_> {
    /// Returns why no outcome of this count may be stated. An open question concerns only its own ballot paper.
    pub fn pending(&self) -> Option<Pending> {
        if self.provisional || self.missing_stations() > 0 {
            return Some(Pending::Counting);
        }
        self.open_findings().next().map(|_| Pending::Undecided)
    }
}

impl Record {
    /// Returns a function that tells why the outcome of a contest in a constituency may still change.
    pub fn pending(&self) -> impl Fn(&Contest, &Id) -> Option<Pending> + Copy {
        let (blocking, accepted) = self.findings.count_severity(Severity::Blocking);
        // Missing stations are blocking findings too, but they affect only their own constituencies.
        let is_in_doubt = accepted < blocking && !self.lacks_stations();
        // Up to 0.7.0, a result had outcomes wherever no station was known to be missing.
        let is_former = is_later("saylau 0.8.0", &self.program);
        move |contest, constituency| {
            let is_counting = if is_former {
                self.may_lack_stations(contest, constituency)
            } else {
                self.progress_in(&contest.id, constituency).is_some()
            };
            if is_counting { Some(Pending::Counting) } else { is_in_doubt.then_some(Pending::Undecided) }
        }
    }

    /// Returns the [name](State::name) of the state without signatures. A what-if is one whatever else it is.
    pub fn state_name(&self) -> &'static str {
        if self.is_what_if() { State::WhatIf } else { State::new(self, None) }.name()
    }

    /// Returns `true` if no station is known to be missing, but an error or a question stands in the way of a result.
    pub fn is_open(&self) -> bool {
        !self.lacks_stations() && (self.open_errors() > 0 || !self.results.iter().all(is_resolved))
    }

    /// Returns `true` if an outcome is unresolved or a blocking finding has not been accepted.
    pub(crate) fn has_open_question(&self) -> bool {
        let (blocking, accepted) = self.findings.count_severity(Severity::Blocking);
        accepted < blocking || !self.results.iter().all(is_resolved)
    }
}
