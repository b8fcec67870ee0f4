//! How far a count has come, and which of its outcomes may be declared.
//!
//! A provisional result has leaders instead of outcomes, whether or not it knows which stations are missing. It still
//! states a first round that has led to a runoff, an annulled constituency and an open question.

use saylau_tally::count::ContestSums;
use saylau_tally::election::Contest;
use saylau_tally::expected::{Expected, StatedBy};
use saylau_tally::finding::{Code, Severity};
use saylau_tally::outcome::Outcome;
use saylau_tally::text::Id;
use serde::Serialize;

use crate::record::Record;

/// The progress of a count.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Progress {
    /// The number of stations counted.
    pub counted: u64,
    /// The total number of stations, if known.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub stations: Option<u64>,
}

/// The findings that only say that a place has not reported.
pub const NOT_REPORTED: [Code; 9] = [
    Code::StationMissing,
    Code::RunoffLacksStation,
    Code::ConstituencyWithoutStations,
    Code::RegionWithoutStations,
    Code::RunoffLacksRegion,
    Code::PartMissing,
    Code::RepeatVotingPending,
    Code::ContestWithoutRows,
    Code::ProtocolWithoutFigures,
];

impl Record {
    /// Returns `true` if the count goes on, so that the result names leaders instead of winners.
    pub fn is_counting(&self) -> bool {
        self.provisional && !self.is_taken_as_complete
    }

    /// Returns `true` if the result is provisional and a contest is known to lack stations.
    pub fn lacks_stations(&self) -> bool {
        self.provisional && self.election.contests.iter().any(|contest| self.missing(&contest.id).is_some())
    }

    /// Returns the progress of a contest's count, or `None` if its outcomes may be declared.
    ///
    /// A record that is not provisional always returns `None`, because the commission has accepted any missing
    /// protocols.
    pub fn progress(&self, contest: &Id) -> Option<Progress> {
        if !self.is_counting() {
            return None;
        }
        let counted = self.stations_counted(self.contest_sums(contest)?);
        let stations = self.expected_in(contest).and_then(|expected| expected.stations);
        let progress =
            self.missing(contest).or((!self.has_counted_runoff(contest)).then_some(Progress { counted, stations }))?;
        Some(if progress.stations.is_none() { self.progress_by_control(contest).unwrap_or(progress) } else { progress })
    }

    /// Returns the progress of a contest that is known to lack stations, even if the record is not provisional.
    pub fn missing(&self, contest: &Id) -> Option<Progress> {
        let (sums, expected) = (self.contest_sums(contest)?, self.expected_in(contest));
        let counted = self.stations_counted(sums);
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

    /// Returns the progress of one constituency, or `None` if its outcome may be declared.
    pub fn progress_in(&self, contest: &Id, constituency: &Id) -> Option<Progress> {
        if !self.is_counting() {
            return None;
        }
        let (rule, count) = (self.election.contest(contest)?, self.count_of(contest, constituency));
        let result = self.results.iter().find(|result| result.contest == *contest)?;
        let is_open = rule
            .determination(&result.determinations, constituency.as_str())
            .is_some_and(|determination| matches!(determination.outcome, Outcome::Unresolved { .. }));
        let is_stated =
            self.has_counted_runoff(contest) || self.is_annulled(contest, constituency) || (is_open && count.is_some());
        if is_stated && !self.may_lack_stations(rule, constituency) {
            return None;
        }
        if rule.constituencies.len() == 1 {
            return self.progress(contest);
        }
        let counted = count.map_or(0, |count| count.stations);
        let stations = self.expected_in(contest).and_then(|expected| {
            let missing = expected.missing_in(constituency)?.len() as u64;
            (expected.stated_by == StatedBy::Register || missing > 0).then_some(counted.saturating_add(missing))
        });
        Some(Progress { counted, stations: stations.filter(|stations| *stations > 0) })
    }

    /// Returns `true` if a provisional result knows of missing stations that may bear on a constituency.
    ///
    /// If only their number is known, they bear on every constituency. They also do so under a national threshold.
    pub fn may_lack_stations(&self, contest: &Contest, constituency: &Id) -> bool {
        if !self.provisional {
            return false;
        }
        if contest.constituencies.len() == 1 || contest.has_national_threshold() {
            return self.missing(&contest.id).is_some();
        }
        let Some(sums) = self.contest_sums(&contest.id) else { return false };
        let has_unnamed = |expected: &Expected| {
            let known = || self.stations_counted(sums).saturating_add(expected.missing.len() as u64);
            expected.stated_by == StatedBy::Number && expected.stations.is_some_and(|stations| stations > known())
        };
        (!sums.constituencies.contains_key(constituency) && !contest.is_annulled_in(constituency, sums))
            || self.expected_in(&contest.id).is_some_and(|expected| {
                expected.missing_in(constituency).is_none_or(|missing| !missing.is_empty()) || has_unnamed(expected)
            })
    }

    /// Returns the stations that a contest is expected to have, if anything states them.
    pub fn expected_in(&self, contest: &Id) -> Option<&Expected> {
        self.expected.iter().find(|expected| expected.contest == *contest)
    }

    /// Returns `true` if the blocking findings with this code are no errors, because the result is provisional and
    /// they only say that figures are still to come.
    pub fn awaits(&self, code: &str) -> bool {
        let stated = [(Code::StationsNotAsStated, "stations"), (Code::ControlFigureDiffers, "expected")];
        let is_short = |(other, figure): (Code, &str)| {
            other.name() == code && self.listed(other).all(|finding| finding.number("counted") < finding.number(figure))
        };
        self.is_counting()
            && (NOT_REPORTED.iter().any(|other| other.name() == code) || stated.into_iter().any(is_short))
    }

    /// Returns the number of blocking findings that are neither accepted nor [awaited](Self::awaits).
    pub fn open_errors(&self) -> u64 {
        let errors = self
            .findings
            .counts
            .iter()
            .filter(|count| count.severity == Severity::Blocking && !self.awaits(&count.code));
        errors.map(|count| count.found.saturating_sub(count.accepted)).fold(0, u64::saturating_add)
    }

    /// Returns the progress that a control figure of all stations shows, if the count falls short of it.
    fn progress_by_control(&self, contest: &Id) -> Option<Progress> {
        let finding = self.listed(Code::ControlFigureDiffers).find(|finding| {
            finding.text("figure") == Some("stations")
                && finding.contest.as_ref().is_none_or(|id| id == contest)
                && ["region", "constituency", "place"].iter().all(|part| finding.text(part).is_none())
        })?;
        let (counted, stations) = (finding.number("counted")?, finding.number("expected")?);
        (counted < stations).then_some(Progress { counted, stations: Some(stations) })
    }

    fn stations_counted(&self, sums: &ContestSums) -> u64 {
        let rows = || sums.constituencies.values().fold(0_u64, |sum, count| sum.saturating_add(count.stations));
        self.expected_in(&sums.contest).and_then(|expected| expected.reported).unwrap_or_else(rows)
    }

    fn has_counted_runoff(&self, first: &Id) -> bool {
        let mut contests = self.election.contests.iter().zip(&self.sums);
        contests.any(|(contest, sums)| contest.first_round() == Some(first) && !sums.constituencies.is_empty())
    }
}
