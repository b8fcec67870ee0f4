//! The faults of earlier releases that made results wrong. `CHANGELOG.md` repeats the list.
//!
//! A result is first verified as its release worked it out, which shows that nobody has altered it. It is then worked
//! out as this release does. If that gives other votes or another outcome, the result fails with the fault's name.
//! It also fails if its inputs prove that the release misread them.

use saylau_i18n::message::{Message, msg};
use saylau_ingest::{Misreading, MisreadingKind, mark_refusals};
use saylau_record::difference::{Difference, json_difference};
use saylau_record::record::{Edition, Record};
use saylau_record::release::is_later;
use saylau_tally::election::{Contest, ContestKind};
use saylau_tally::law::{self, decide_election, standing_decisions};
use saylau_tally::outcome::{Determination, Outcome};
use saylau_tally::rules::CustomRule;
use saylau_tally::text::Text;

use super::file_difference;
use super::stored::translated_outcome;

/// A fault of an earlier release.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// "No" or "None of the above" was elected.
    RefusalElected,
    /// Ballots whose first cell began like `sum` or `total` were dropped.
    BallotsTakenForTotals,
    /// With several votes each, a list's votes were divided by the number of ballots.
    ListShareOfBallots,
    /// If only one list met the threshold, the quota lacked the votes of the runner-up.
    OneListQuota,
    /// A ruling or a lot decided what the law settles otherwise.
    RulingAgainstLaw,
    /// Until May 1999, the quorum and the least share of a runoff were not checked.
    ConditionsOf1998,
    /// A rule was applied on a day, or to an office, for which it did not hold.
    RuleOutOfPlace,
    /// Different answers that begin with yes, or with no, were added up.
    AnswersAddedUp,
    /// Several names in a cell were counted as one candidate.
    NamesJoined,
    /// A value of `--only` or `--skip` was split at a comma that belongs to it.
    FilterValueSplit,
    /// The ballots that were issued outside the stations were left out of the turnout.
    HomeVotersLeftOut,
    /// `NaN` was counted as a candidate.
    MissingValueCounted,
}

impl Fault {
    /// All faults, the more specific first.
    pub const ALL: [Self; 12] = [
        Self::RefusalElected,
        Self::BallotsTakenForTotals,
        Self::ListShareOfBallots,
        Self::OneListQuota,
        Self::ConditionsOf1998,
        Self::RulingAgainstLaw,
        Self::RuleOutOfPlace,
        Self::AnswersAddedUp,
        Self::NamesJoined,
        Self::FilterValueSplit,
        Self::HomeVotersLeftOut,
        Self::MissingValueCounted,
    ];

    /// Returns the name of the fault in JSON and in the changelog.
    pub fn code(self) -> &'static str {
        match self {
            Self::RefusalElected => "refusal-elected",
            Self::BallotsTakenForTotals => "ballots-taken-for-totals",
            Self::ListShareOfBallots => "list-share-of-ballots",
            Self::OneListQuota => "one-list-quota",
            Self::RulingAgainstLaw => "ruling-against-law",
            Self::ConditionsOf1998 => "conditions-of-1998",
            Self::RuleOutOfPlace => "rule-out-of-place",
            Self::AnswersAddedUp => "answers-added-up",
            Self::NamesJoined => "names-joined",
            Self::FilterValueSplit => "filter-value-split",
            Self::HomeVotersLeftOut => "home-voters-left-out",
            Self::MissingValueCounted => "missing-value-counted",
        }
    }

    /// Returns what the release did wrong.
    pub fn description(self) -> Message {
        match self {
            Self::RefusalElected => msg!("fault-refusal-elected"),
            Self::BallotsTakenForTotals => msg!("fault-ballots-taken-for-totals"),
            Self::ListShareOfBallots => msg!("fault-list-share-of-ballots"),
            Self::OneListQuota => msg!("fault-one-list-quota"),
            Self::RulingAgainstLaw => msg!("fault-ruling-against-law"),
            Self::ConditionsOf1998 => msg!("fault-conditions-of-1998"),
            Self::RuleOutOfPlace => msg!("fault-rule-out-of-place"),
            Self::AnswersAddedUp => msg!("fault-answers-added-up"),
            Self::NamesJoined => msg!("fault-names-joined"),
            Self::FilterValueSplit => msg!("fault-filter-value-split"),
            Self::HomeVotersLeftOut => msg!("fault-home-voters-left-out"),
            Self::MissingValueCounted => msg!("fault-missing-value-counted"),
        }
    }

    /// Returns `true` if the fault can explain why `stored` differs from `right` in `contest` of `record`.
    fn explains(self, record: &Record, contest: &Contest, (stored, right): (&Determination, &Determination)) -> bool {
        let has_step = |determination: &Determination, key| determination.steps.iter().any(|step| step.key == key);
        match self {
            Self::RefusalElected => !right.refusals().is_empty(),
            // Only the inputs show these.
            Self::BallotsTakenForTotals
            | Self::AnswersAddedUp
            | Self::NamesJoined
            | Self::FilterValueSplit
            | Self::HomeVotersLeftOut
            | Self::MissingValueCounted => false,
            Self::ListShareOfBallots => {
                matches!(contest.kind, ContestKind::Custom(CustomRule::PartyList { .. })) && contest.votes_each > 1
            }
            Self::OneListQuota => has_step(stored, "next-list-admitted"),
            Self::ConditionsOf1998 => {
                record.edition_today().is_some_and(|edition| edition.runoff_least(&contest.kind).is_some())
                    && (right.outcome == Outcome::NotValid || has_step(right, "runoff-share-missed"))
            }
            Self::RulingAgainstLaw => record
                .decisions
                .iter()
                .any(|decision| (&decision.contest, &decision.constituency) == (&contest.id, &stored.constituency)),
            Self::RuleOutOfPlace => true,
        }
    }
}

/// An unaltered result that its release got wrong.
#[derive(Clone, Debug)]
pub struct WrongResult {
    /// The cause.
    pub fault: Fault,
    /// The right outcome, as lines of text. It is empty if the files were misread, and must be imported again.
    pub outcome: Vec<Text>,
}

/// Applies today's law to the sums of a record from an earlier release, and returns the first outcome that differs. An
/// open question is no outcome.
pub(super) fn in_outcomes(record: &Record) -> Option<(WrongResult, Difference)> {
    if record.edition.law()?.release().is_none() && !may_elect_refusal(record) {
        return None;
    }
    let right = by_todays_law(record)?;
    let mut contests = record.election.contests.iter().zip(&record.results).enumerate();
    let (fault, difference) = contests.find_map(|(index, (contest, stored))| {
        let results = right.results.iter().find(|result| result.contest == contest.id);
        stored.determinations.iter().enumerate().find_map(|(place, stored)| {
            let at = format!("results[{index}].determinations[{place}].outcome");
            let Some(right) = results.map(|results| &results.determinations[place]) else {
                let fault = if record.decisions.is_empty() { Fault::RuleOutOfPlace } else { Fault::RulingAgainstLaw };
                return Some((fault, json_difference(&at, &None::<&Outcome>, &Some(&stored.outcome))?));
            };
            if [stored, right].iter().any(|either| matches!(either.outcome, Outcome::Unresolved { .. })) {
                return None;
            }
            let difference = json_difference(&at, &right.outcome, &stored.outcome)?;
            Some((Fault::ALL.into_iter().find(|fault| fault.explains(record, contest, (stored, right)))?, difference))
        })
    })?;
    Some((WrongResult { fault, outcome: translated_outcome(&right) }, difference))
}

/// Returns `true` if the release of `record` took an option such as "No" for a candidate.
fn may_elect_refusal(record: &Record) -> bool {
    is_later("saylau 0.9.0", &record.program) && {
        let mut election = record.election.clone();
        mark_refusals(&mut election);
        election != record.election
    }
}

/// Compares the sums of a record from an earlier release with those that today's count of its inputs gives.
pub(super) fn in_sums(record: &Record, right: &Record) -> Option<(WrongResult, Difference)> {
    let difference = json_difference("sums", &right.sums, &record.sums)?;
    let outcome = translated_outcome(by_todays_law(right).as_ref().unwrap_or(right));
    Some((WrongResult { fault: Fault::BallotsTakenForTotals, outcome }, difference))
}

/// Names the fault that the files of an election folder show.
pub(super) fn in_reading(misreading: &Misreading) -> (WrongResult, Difference) {
    let fault = match misreading.kind {
        MisreadingKind::AnswersAddedUp => Fault::AnswersAddedUp,
        MisreadingKind::NamesJoined => Fault::NamesJoined,
        MisreadingKind::FilterValueSplit => Fault::FilterValueSplit,
        MisreadingKind::HomeVotersLeftOut => Fault::HomeVotersLeftOut,
        MisreadingKind::MissingValueCounted => Fault::MissingValueCounted,
    };
    let difference = file_difference("election.toml", msg!("expected-right-reading"), misreading.evidence.clone());
    (WrongResult { fault, outcome: Vec::new() }, difference)
}

/// Decides a record again, without the decisions that the law no longer asks for and the runoffs that it rules out.
fn by_todays_law(record: &Record) -> Option<Record> {
    let edition = record.edition_today()?;
    let mut right = Record { edition: Edition::of(edition).ok()?, ..record.clone() };
    mark_refusals(&mut right.election);
    loop {
        right.decisions = standing_decisions(&right.election, &right.sums, &record.decisions, edition);
        match decide_election(&right.election, &right.sums, &right.decisions, edition) {
            Ok(results) => return Some(Record { results, ..right }),
            Err(law::Error::PairDiffers { contest, .. } | law::Error::SecondRoundNotCalled { contest, .. }) => {
                let others = right.election.contests.iter().filter(|other| other.id != contest);
                right.election.contests = others.cloned().collect::<Vec<_>>().into();
                right.sums.retain(|sums| sums.contest != contest);
            }
            Err(_) => return None,
        }
    }
}
