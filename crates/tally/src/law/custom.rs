//! Contests under a custom rule from the election file. These cover other countries, and local self-administration,
//! whose election procedure is set locally (Art. 89(2)).

use std::borrow::Cow;

use super::annulment::{Quorum, decide_quorum};
use super::base::{
    ballots_in_boxes, build_determination, decide_with_base, determine, missing_figure_determination, outcome_options,
    resolve_base,
};
use super::constituency_count::{ConstituencyCount, Trace};
use super::edition::{Edition, Provision, SingleList};
use super::electorate::{eligible_voters, missing_figure_outcome};
use super::lists::ListRule;
use super::national::NationalTotals;
use super::plurality::{elect_by_plurality, report_leaders};
use super::referendum::check_adoption;
use super::replay::{Answer, Replay};
use super::rounds::{Fallback, FirstRoundRule, PreviousRound, Replacement, SecondRoundRule, first_round, second_round};
use super::{Citation, Error, ranked};
use crate::count::Account;
use crate::election::Role;
use crate::outcome::{Determination, Outcome, StepKey};
use crate::rules::{Base, CustomRule};
use crate::share::Threshold;
use crate::text::Id;

/// Decides a first round or a single-round contest.
///
/// Write-in names are counted as one option. If that option would win, one of the names might win, but the count does
/// not show which. The outcome is then unresolved until the names are provided.
pub(super) fn decide_first_round(
    tally: &ConstituencyCount,
    (rule, edition): (&CustomRule, &Edition),
    nation: Option<&NationalTotals>,
    replay: &mut Replay,
) -> Result<Determination, Error> {
    let has_base_of_votes =
        matches!(rule, CustomRule::PartyList { .. }) && tally.contest.votes_each > 1 && edition.release().is_none();
    let determination = decide_with_quorum(tally, None, tally.contest.quorum, replay, |replay| {
        let tally = ConstituencyCount { count: Cow::Borrowed(&tally.count), has_base_of_votes, ..*tally };
        apply_rule(&tally, rule, nation, replay)
    })?;
    let write_ins: Vec<Id> = tally.with_role(Role::WriteIn).map(|index| tally.id(index)).collect();
    if !outcome_options(&determination.outcome).iter().any(|option| write_ins.contains(option)) {
        return Ok(determination);
    }
    Ok(missing_figure_determination(tally, "written_in", &Citation::custom()))
}

/// Calls `decide` if enough voters cast a ballot, valid or not. A runoff uses the electorate of its `first` round
/// unless it specifies another.
fn decide_with_quorum(
    tally: &ConstituencyCount,
    first: Option<&ConstituencyCount>,
    quorum: Option<Threshold>,
    replay: &mut Replay,
    decide: impl FnOnce(&mut Replay) -> Result<Determination, Error>,
) -> Result<Determination, Error> {
    let Some(quorum) = quorum else { return decide(replay) };
    let mut trace = Trace::default();
    if let Err(stop) = check_turnout(tally, first, quorum, &mut trace, replay) {
        return Ok(build_determination(tally, stop.into_outcome()?, trace));
    }
    let mut determination = decide(replay)?;
    determination.steps.splice(..0, trace.steps);
    determination.flags.splice(..0, trace.flags);
    Ok(determination)
}

/// Checks the ballots in the boxes against the quorum.
fn check_turnout(
    tally: &ConstituencyCount,
    first: Option<&ConstituencyCount>,
    quorum: Threshold,
    trace: &mut Trace,
    replay: &mut Replay,
) -> Answer<()> {
    let citation = Citation::custom();
    let cast = ballots_in_boxes(tally, &citation)?;
    let entitled = eligible_voters(tally, first, &citation, trace)?;
    let cast = cast.ok_or_else(|| missing_figure_outcome(Account::InBoxes.name(), &citation, trace))?;
    decide_quorum(tally, Quorum { took_part: cast, entitled, threshold: quorum, citation: &citation }, trace, replay)
}

fn apply_rule(
    tally: &ConstituencyCount,
    rule: &CustomRule,
    nation: Option<&NationalTotals>,
    replay: &mut Replay,
) -> Result<Determination, Error> {
    match rule {
        CustomRule::Count => {
            tally.validate_contenders()?;
            determine(tally, |trace| Ok(report_leaders(tally, &Citation::custom(), trace)))
        }
        CustomRule::Majority { bar: threshold, base, runoff } => {
            tally.validate_contenders()?;
            tally.validate_seats(1)?;
            let fallback = if *runoff { Fallback::Runoff } else { Fallback::NoRunoff };
            let rule =
                FirstRoundRule { threshold: *threshold, citation: Citation::custom(), fallback, postponement: None };
            decide_with_base(tally, *base, &Citation::custom(), replay, |base, trace, replay| {
                first_round(tally, base, &rule, trace, replay)
            })
        }
        CustomRule::Plurality { seats } => {
            tally.validate_contenders()?;
            let seats = tally.constituency.seats.unwrap_or(*seats);
            determine(tally, |trace| elect_by_plurality(tally, seats, &Citation::custom(), trace, replay))
        }
        CustomRule::PartyList { seats, bar: threshold, base, method } => {
            tally.validate_contenders()?;
            let rule = ListRule {
                seats: Provision::custom(tally.constituency.seats.unwrap_or(*seats)),
                threshold: threshold.map(Provision::custom),
                method: *method,
                single: Provision::custom(SingleList::AllSeats),
                has_runner_up_in_quota: true,
                by_registration: false,
                citation: Citation::custom(),
            };
            match nation {
                Some(nation) => decide_with_national_threshold(tally, &rule, *base, nation, replay),
                None => decide_with_base(tally, *base, &Citation::custom(), replay, |base, trace, replay| {
                    rule.distribute(tally, base, None, trace, replay)
                }),
            }
        }
        CustomRule::Question { quorum, bar: threshold, base } => {
            tally.validate_question()?;
            decide_question(tally, (*quorum, *threshold, *base), replay)
        }
        CustomRule::InstantRunoff { .. } | CustomRule::Stv { .. } => {
            let unknown = || Error::RoundUnknown { contest: tally.contest.id.clone() };
            ranked::decide(tally, tally.contest.ranked_method(tally.constituency).ok_or_else(unknown)?, replay)
        }
    }
}

/// Distributes the seats of a constituency among the lists that meet their threshold nationally.
fn decide_with_national_threshold(
    tally: &ConstituencyCount,
    rule: &ListRule,
    base: Base,
    nation: &NationalTotals,
    replay: &mut Replay,
) -> Result<Determination, Error> {
    let citation = Citation::custom();
    let mut determination =
        decide_with_base(&nation.base_count(tally), base, &citation, replay, |base, trace, replay| {
            trace.add_step(citation.step(StepKey::NationBase).with("base", base));
            rule.distribute(tally, base, Some(nation), trace, replay)
        })?;
    // The first step must record the constituency's base, not the national one.
    if let (Some(first), Ok(local)) = (determination.steps.first_mut(), resolve_base(tally, base, &citation)?)
        && first.key.is_base()
    {
        *first = local.step;
    }
    Ok(determination)
}

fn decide_question(
    tally: &ConstituencyCount,
    (quorum, threshold, base): (Option<Threshold>, Threshold, Base),
    replay: &mut Replay,
) -> Result<Determination, Error> {
    let citation = Citation::custom();
    decide_with_base(tally, base, &citation, replay, |base, trace, replay| {
        if let Some(quorum) = quorum {
            let entitled = eligible_voters(tally, None, &citation, trace)?;
            decide_quorum(
                tally,
                Quorum { took_part: base, entitled, threshold: quorum, citation: &citation },
                trace,
                replay,
            )?;
        }
        let adopted = check_adoption(tally, base, threshold, &citation, trace);
        Ok(if adopted { Outcome::Adopted } else { Outcome::NotAdopted })
    })
}

/// Decides a second round. A tie is left unresolved, because no law specifies what follows.
pub(super) fn decide_second_round(
    tally: &ConstituencyCount,
    previous: Option<&PreviousRound>,
    replay: &mut Replay,
) -> Result<Determination, Error> {
    let rule = SecondRoundRule {
        conditions: None,
        citation: Citation::custom(),
        replacement: Replacement::NextByVotes(Citation::custom()),
        repeat_election: None,
    };
    let is_called = previous.is_none_or(|previous| matches!(previous.determination.outcome, Outcome::Runoff { .. }));
    let first = previous.map(|previous| &previous.tally);
    decide_with_quorum(tally, first, if is_called { tally.contest.quorum } else { None }, replay, |replay| {
        second_round(tally, previous, &rule, replay)
    })
}
