//! The status of a result. All outputs derive their wording from it, so that none overstates the result.
//!
//! A result is *certified* only if it is final and `must_sign` members of the commission signed it; otherwise it is at
//! most *counted*. While stations are missing, no candidate is elected, no question adopted and no seat won.

use saylau_tally::election::Contest;
use saylau_tally::finding::Severity;
use saylau_tally::text::Id;
use serde::Serialize;

use crate::certification::is_resolved;
use crate::record::Record;
use crate::signing::published_keys::SignatureCount;
use crate::signing::signatures::Signatures;

/// The status of a result.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "name", rename_all = "kebab-case")]
pub enum State {
    /// Stations are known to be missing.
    Counting(Progress),
    /// All stations have reported, but the edition of the law applied was not in force on polling day.
    OtherEdition {
        /// The edition that was applied.
        edition: String,
    },
    /// An outcome is unresolved, or a blocking finding has not been accepted.
    Open,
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

/// The progress of a count.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Progress {
    /// The number of stations counted.
    pub counted: u64,
    /// The total number of stations, if known.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub stations: Option<u64>,
}

impl State {
    /// Determines the state of a record, taking its signatures into account if given.
    pub fn new(record: &Record, signatures: Option<&Signatures>) -> Self {
        Self::with_signers(record, signatures.map_or(0, |signatures| signatures.signed().len()))
    }

    /// Determines the state of a record that `signers` members of its commission have signed.
    pub fn with_signers(record: &Record, signers: usize) -> Self {
        let contests = record.election.contests.iter();
        let counting = contests.filter_map(|contest| record.progress(&contest.id));
        if let Some(progress) = counting.max_by_key(|progress| (progress.stations, progress.counted)) {
            return Self::Counting(progress);
        }
        if record.is_what_if() {
            return Self::OtherEdition { edition: record.edition.name.clone() };
        }
        if record.has_open_question() {
            return Self::Open;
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

    /// Returns the progress of a contest's count, or `None` if no station is known to be missing.
    ///
    /// A record that is not provisional always returns `None`, because the commission has accepted any missing
    /// protocols.
    pub fn progress(&self, contest: &Id) -> Option<Progress> {
        if self.provisional { self.missing(contest) } else { None }
    }

    /// Like [`progress`](Self::progress), but also reports missing stations if the record is not provisional.
    pub fn missing(&self, contest: &Id) -> Option<Progress> {
        let sums = self.contest_sums(contest)?;
        let expected = self.expected.iter().find(|expected| expected.contest == *contest);
        let rows = sums.constituencies.values().fold(0_u64, |sum, count| sum.saturating_add(count.stations));
        let counted = expected.and_then(|expected| expected.reported).unwrap_or(rows);
        let missing = expected.is_some_and(|expected| {
            !expected.missing.is_empty()
                || !expected.regions.is_empty()
                || expected.stations.is_some_and(|stations| stations > counted)
        });
        let (constituencies, annulled) = self.election.contest(contest).map_or((0, 0), |contest| {
            let annulled = contest.constituencies.iter().filter(|paper| contest.is_annulled_in(&paper.id, sums));
            (contest.constituencies.len(), if contest.annulments.is_empty() { 0 } else { annulled.count() })
        });
        let lacks_rows = sums.constituencies.len() + annulled < constituencies || (counted == 0 && annulled == 0);
        let stations = expected.and_then(|expected| expected.stations).filter(|stations| *stations > counted);
        (missing || (self.provisional && lacks_rows)).then_some(Progress { counted, stations })
    }

    /// Returns the progress of one constituency.
    ///
    /// If only the total number of stations is known, every constituency may be incomplete. Under a national threshold,
    /// each is incomplete until all are complete.
    pub fn progress_in(&self, contest: &Id, constituency: &Id) -> Option<Progress> {
        let overall = self.progress(contest)?;
        let is_single_count = |contest: &Contest| contest.constituencies.len() == 1 || contest.has_national_threshold();
        if self.election.contest(contest).is_some_and(is_single_count) {
            return Some(overall);
        }
        let counted = self.count_of(contest, constituency).map_or(0, |count| count.stations);
        let unreported =
            (counted == 0 && !self.is_annulled(contest, constituency)).then_some(Progress { counted, stations: None });
        let expected = self.expected.iter().find(|expected| expected.contest == *contest);
        let Some(expected) = expected else { return unreported };
        // Missing stations are sorted by constituency, with `None` first.
        let boundary = |inclusive: bool| {
            expected.missing.partition_point(|missing| match missing.constituency.as_ref() {
                Some(other) => other < constituency || (inclusive && other == constituency),
                None => true,
            })
        };
        let (missing_here, listed) = ((boundary(true) - boundary(false)) as u64, expected.missing.len() as u64);
        let all_listed = expected.missing.first().is_none_or(|missing| missing.constituency.is_some())
            && expected.regions.is_empty()
            && expected.stations.is_none_or(|stations| stations <= overall.counted.saturating_add(listed));
        match (all_listed, missing_here) {
            (true, 0) => unreported,
            (true, _) => Some(Progress { counted, stations: Some(counted.saturating_add(missing_here)) }),
            (false, _) => Some(Progress { counted, stations: None }),
        }
    }
}
