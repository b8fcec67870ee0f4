//! The faults of earlier releases that made results wrong. `CHANGELOG.md` repeats the list.
//!
//! A result is first verified as its release worked it out, which shows that nobody has altered it. It is then worked
//! out as this release does. If that gives other votes or another outcome, the result fails with the fault's name.

use saylau_i18n::message::{Message, msg};
use saylau_record::difference::{Difference, json_difference};
use saylau_record::record::{Edition, Record};
use saylau_tally::election::{Contest, ContestKind};
use saylau_tally::law::{self, decide_election};
use saylau_tally::outcome::Determination;
use saylau_tally::rules::CustomRule;
use saylau_tally::text::Text;

use super::stored::translated_outcome;

/// A fault of an earlier release.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// Ballots whose first cell began like `sum` or `total` were dropped.
    BallotsTakenForTotals,
    /// With several votes each, a list's votes were divided by the number of ballots.
    ListShareOfBallots,
    /// If only one list met the threshold, the quota lacked the votes of the runner-up.
    OneListQuota,
}

impl Fault {
    /// All faults.
    pub const ALL: [Self; 3] = [Self::BallotsTakenForTotals, Self::ListShareOfBallots, Self::OneListQuota];

    /// Returns the name of the fault in JSON and in the changelog.
    pub fn code(self) -> &'static str {
        match self {
            Self::BallotsTakenForTotals => "ballots-taken-for-totals",
            Self::ListShareOfBallots => "list-share-of-ballots",
            Self::OneListQuota => "one-list-quota",
        }
    }

    /// Returns what the release did wrong.
    pub fn description(self) -> Message {
        match self {
            Self::BallotsTakenForTotals => msg!("fault-ballots-taken-for-totals"),
            Self::ListShareOfBallots => msg!("fault-list-share-of-ballots"),
            Self::OneListQuota => msg!("fault-one-list-quota"),
        }
    }

    /// Returns `true` if the fault can explain the wrong determination `stored` of `contest`.
    fn explains(self, contest: &Contest, stored: &Determination) -> bool {
        match self {
            Self::BallotsTakenForTotals => false,
            Self::OneListQuota => stored.steps.iter().any(|step| step.key == "next-list-admitted"),
            Self::ListShareOfBallots => {
                matches!(contest.kind, ContestKind::Custom(CustomRule::PartyList { .. })) && contest.votes_each > 1
            }
        }
    }
}

/// An unaltered result that its release got wrong.
#[derive(Clone, Debug)]
pub struct WrongResult {
    /// The cause.
    pub fault: Fault,
    /// The right outcome, as lines of text.
    pub outcome: Vec<Text>,
}

/// Applies today's law to the sums of a record from an earlier release, and returns the first outcome that differs.
pub(super) fn in_outcomes(record: &Record) -> Option<(WrongResult, Difference)> {
    record.edition.law()?.release()?;
    let edition = law::Edition::named(&record.edition.name)?;
    let results = decide_election(&record.election, &record.sums, &record.decisions, edition).ok()?;
    let mut contests = record.election.contests.iter().zip(&record.results).zip(&results).enumerate();
    let (fault, difference) = contests.find_map(|(index, ((contest, stored), right))| {
        let mut pairs = stored.determinations.iter().zip(&right.determinations).enumerate();
        pairs.find_map(|(place, (stored, right))| {
            let at = format!("results[{index}].determinations[{place}].outcome");
            let difference = json_difference(&at, &right.outcome, &stored.outcome)?;
            Some((Fault::ALL.into_iter().find(|fault| fault.explains(contest, stored))?, difference))
        })
    })?;
    let right = Record { edition: Edition::of(edition).ok()?, results, ..record.clone() };
    Some((WrongResult { fault, outcome: translated_outcome(&right) }, difference))
}

/// Compares the sums of a record from an earlier release with those that today's count of its inputs gives.
pub(super) fn in_sums(record: &Record, right: &Record) -> Option<(WrongResult, Difference)> {
    let difference = json_difference("sums", &right.sums, &record.sums)?;
    Some((WrongResult { fault: Fault::BallotsTakenForTotals, outcome: translated_outcome(right) }, difference))
}
