//! What a result is called. Every output takes the word from here, so that none says more than another.
//!
//! *Certified* belongs to what more than half of all members of a commission signed; what anybody computes from files is *counted*; and
//! while stations are missing nobody is elected, nothing adopted and no seat won.

use serde::Serialize;

use saylau_tally::election::Contest;
use saylau_tally::finding::Severity;
use saylau_tally::text::Id;

use crate::certification::is_resolved;
use crate::record::Record;
use crate::signatures::Signatures;

/// What a result is called.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "name", rename_all = "kebab-case")]
pub enum State {
    /// Stations are known to be missing.
    Counting(Progress),
    /// All stations are in, and another edition of the law decided than the one in force on the day of voting.
    OtherEdition {
        /// The edition that decided.
        edition: String,
    },
    /// The law or a fact leaves a question: an outcome is open, or nobody has accepted a blocking finding.
    Open,
    /// More than half of all members of the commission signed exactly this.
    Certified {
        /// How many signed.
        signed: u64,
        /// How many members there are.
        members: u64,
    },
    /// All stations are in and no question is open, by the rule in the election's own file.
    OwnRule,
    /// All stations are in and no question is open.
    Counted,
}

/// How far a count is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Progress {
    /// The stations that are counted.
    pub counted: u64,
    /// All stations; absent where nobody says how many are missing.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub stations: Option<u64>,
}

impl State {
    /// The state of a record, with what its signatures show where they are at hand.
    pub fn of(record: &Record, signatures: Option<&Signatures>) -> Self {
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
        let number = |count: usize| u64::try_from(count).unwrap_or(u64::MAX);
        if let Some((signatures, commission)) = signatures.zip(record.commission.as_ref()) {
            let (signed, members) = (number(signatures.signed().len()), number(commission.members.len()));
            if signed > members / 2 {
                return Self::Certified { signed, members };
            }
        }
        if record.is_all_custom() { Self::OwnRule } else { Self::Counted }
    }

    /// Whether the outcomes are final: a commission can sign them, and others may compute with them.
    pub fn is_final(&self) -> bool {
        matches!(self, Self::Certified { .. } | Self::OwnRule | Self::Counted)
    }
}

impl Record {
    /// Whether an outcome is open, or nobody has accepted a blocking finding.
    pub(crate) fn has_open_question(&self) -> bool {
        let (blocking, accepted) = self.findings.of_severity(Severity::Blocking);
        accepted < blocking || !self.results.iter().all(is_resolved)
    }

    /// How far the count of a contest is; nothing where all stations are in, as far as anybody says. What a commission accepted to be
    /// without a protocol is no longer waited for, and without anything open the result is not provisional.
    pub fn progress(&self, contest: &Id) -> Option<Progress> {
        if self.provisional { self.missing(contest) } else { None }
    }

    /// The same, whatever the record says of itself.
    pub fn missing(&self, contest: &Id) -> Option<Progress> {
        let sums = self.sums.iter().find(|sums| sums.contest == *contest)?;
        let expected = self.expected.iter().find(|expected| expected.contest == *contest);
        let rows = sums.constituencies.values().fold(0_u64, |sum, count| sum.saturating_add(count.stations));
        let counted = expected.and_then(|expected| expected.reported).unwrap_or(rows);
        let missing = expected.is_some_and(|expected| {
            !expected.missing.is_empty()
                || !expected.regions.is_empty()
                || expected.stations.is_some_and(|stations| stations > counted)
        });
        let constituencies = self.election.contest(contest).map_or(0, |contest| contest.constituencies.len());
        let nothing_of = self.provisional && sums.constituencies.len() < constituencies;
        let stations = expected.and_then(|expected| expected.stations).filter(|stations| *stations > counted);
        (missing || nothing_of || (self.provisional && counted == 0)).then_some(Progress { counted, stations })
    }

    /// The same for one constituency. Where only the number of all stations is known, each constituency may lack some.
    /// Under a national threshold, each waits for all.
    pub fn progress_in(&self, contest: &Id, constituency: &Id) -> Option<Progress> {
        let whole = self.progress(contest)?;
        let is_one = |contest: &Contest| contest.constituencies.len() == 1 || self.has_national_threshold(contest);
        if self.election.contest(contest).is_some_and(is_one) {
            return Some(whole);
        }
        let sums = self.sums.iter().find(|sums| sums.contest == *contest)?;
        let counted = sums.constituencies.get(constituency).map_or(0, |count| count.stations);
        let expected = self.expected.iter().find(|expected| expected.contest == *contest);
        let Some(expected) = expected else {
            return (counted == 0).then_some(Progress { counted, stations: None });
        };
        let number = |stations: usize| u64::try_from(stations).unwrap_or(u64::MAX);
        // They are ordered by constituency, those without one first.
        let before = |last: bool| {
            expected.missing.partition_point(|missing| match missing.constituency.as_ref() {
                Some(other) => other < constituency || (last && other == constituency),
                None => true,
            })
        };
        let (here, named) = (number(before(true) - before(false)), number(expected.missing.len()));
        let all_named = expected.missing.first().is_none_or(|missing| missing.constituency.is_some())
            && expected.regions.is_empty()
            && expected.stations.is_none_or(|stations| stations <= whole.counted.saturating_add(named));
        match (all_named, here) {
            (true, 0) => (counted == 0).then_some(Progress { counted, stations: None }),
            (true, _) => Some(Progress { counted, stations: Some(counted.saturating_add(here)) }),
            (false, _) => Some(Progress { counted, stations: None }),
        }
    }
}
