//! Elections of deputies to maslikhats.
//!
//! Until April 2004 a majority was needed, and then the most votes. From 2019, party lists filled all seats. Since
//! November 2022, they fill half of the seats in a region, a city of republican significance or the capital, and all
//! other seats are filled in single-member constituencies. One maslikhat can therefore have two contests. If a contest
//! does not specify how its seats are filled, this is inferred from its number of seats.

use super::annulment::{Quorum, decide_quorum};
use super::base::{decide_with_edition_base, determine, missing_figure_determination, record_base, resolve_base};
use super::constituency_count::{ConstituencyCount, Trace};
use super::edition::{MaslikhatLists, MaslikhatSeats, Provision};
use super::electorate::eligible_voters;
use super::lists::ListRule;
use super::plurality::{elect_by_plurality, tie_step};
use super::replay::{Answer, Replay};
use super::rounds::{
    Fallback, FirstRoundRule, PreviousRound, Replacement, SecondRoundRule, call_runoff, first_round, second_round,
};
use super::{Citation, Edition, Error};
use crate::election::{Contest, ContestKind, FilledBy, Level};
use crate::outcome::{Determination, Outcome, Step, StepKey};
use crate::rules::majority::{Majority, majority};
use crate::rules::plurality::plurality;
use crate::rules::{Base, Method};
use crate::share::Threshold;

/// Art. 111-1: seats are allocated by quota, integer parts and largest remainders. Ties go to the list registered
/// earlier.
const DISTRIBUTION: Citation = Citation::elections("111-1");

/// Art. 109, until April 2004: repeat voting requires more than two candidates.
const REPEAT_VOTING: Citation = Citation::elections("109");

/// Returns `true` if a contest uses party lists, either explicitly or because a constituency has more than one seat.
pub(super) fn uses_lists(contest: &Contest) -> bool {
    let has_multiple_seats =
        || contest.constituencies.iter().any(|constituency| constituency.seats.is_some_and(|seats| seats > 1));
    match contest.kind {
        ContestKind::Maslikhat { by: Some(by), .. } => by == FilledBy::Lists,
        ContestKind::Maslikhat { by: None, .. } => has_multiple_seats(),
        _ => false,
    }
}

/// Returns the rules for party lists, if lists fill the seats of the contest.
pub(super) fn list_rules<'a>(contest: &Contest, edition: &'a Edition) -> Option<&'a MaslikhatLists> {
    let in_district = matches!(contest.kind, ContestKind::Maslikhat { level: Some(Level::District), .. });
    let allows_lists = match edition.maslikhat_seats().value {
        MaslikhatSeats::Lists => true,
        MaslikhatSeats::ListsInRegions => !in_district,
        _ => false,
    };
    if allows_lists && uses_lists(contest) { edition.maslikhat_lists() } else { None }
}

/// Returns `true` if the options of `contest` are party lists under `edition`.
pub fn has_lists(contest: &Contest, edition: &Edition) -> bool {
    let is_maslikhat = matches!(contest.kind, ContestKind::Maslikhat { .. });
    contest.is_of_lists() || (is_maslikhat && list_rules(contest, edition).is_some())
}

/// Decides one administrative unit by lists, or one constituency (Art. 9(2), since November 2022 Art. 9(3)).
pub(super) fn decide_first_round(
    tally: &ConstituencyCount,
    (level, by): (Option<Level>, Option<FilledBy>),
    edition: &Edition,
    replay: &mut Replay,
) -> Result<Determination, Error> {
    let rule = edition.maslikhat_seats();
    match (rule.value, list_rules(tally.contest, edition)) {
        (MaslikhatSeats::NotAtHand, _) => {
            determine(tally, |trace| decide_with_unknown_rule(tally, &rule.at, trace, replay))
        }
        (MaslikhatSeats::Majority, _) => decide_by_majority(tally, edition, replay),
        (_, Some(lists)) => {
            let mut determination = decide_lists(tally, lists, edition, replay)?;
            if rule.value == MaslikhatSeats::ListsInRegions && level.is_none() {
                determination.flags.push(rule.at.step(StepKey::RegionSupposed));
            }
            Ok(determination)
        }
        (MaslikhatSeats::ListsInRegions, None) if uses_lists(tally.contest) => {
            Err(Error::NoLists { contest: tally.contest.id.clone() })
        }
        (MaslikhatSeats::Lists, None) if by != Some(FilledBy::ByElection) => {
            Ok(missing_figure_determination(tally, "by", &rule.at))
        }
        _ => determine(tally, |trace| {
            if rule.value == MaslikhatSeats::Lists {
                trace.add_flag(rule.at.step(StepKey::FilledAsBefore));
            }
            decide_constituency(tally, edition, trace, replay)
        }),
    }
}

/// Decides a constituency by majority (Art. 9(2), 109 and 111, until April 2004).
fn decide_by_majority(
    tally: &ConstituencyCount,
    edition: &Edition,
    replay: &mut Replay,
) -> Result<Determination, Error> {
    tally.validate_seats(1)?;
    let citation = &edition.maslikhat_seats().at;
    let rule =
        FirstRoundRule { fallback: Fallback::RunoffOpenWithTwo(REPEAT_VOTING), ..FirstRoundRule::majority(citation) };
    decide_with_edition_base(tally, edition, citation, replay, |base, trace, replay| {
        if edition.runoff_least(&tally.contest.kind).is_some() {
            let entitled = eligible_voters(tally, None, citation, trace)?;
            decide_quorum(
                tally,
                Quorum { took_part: base, entitled, threshold: Threshold::MAJORITY, citation },
                trace,
                replay,
            )?;
        }
        first_round(tally, base, &rule, trace, replay)
    })
}

fn decide_lists(
    tally: &ConstituencyCount,
    lists: &MaslikhatLists,
    edition: &Edition,
    replay: &mut Replay,
) -> Result<Determination, Error> {
    let rule = ListRule {
        seats: Provision {
            value: tally.constituency.seats.unwrap_or(1),
            at: edition.maslikhat_seats().at.clone(),
            source: String::new(),
        },
        threshold: Some(lists.bar.clone()),
        method: Method::LargestRemainders,
        single: lists.single.clone(),
        has_runner_up_in_quota: edition.release().is_none(),
        by_registration: true,
        citation: DISTRIBUTION,
    };
    rule.decide(tally, edition, replay)
}

/// Decides a constituency by plurality. If there is a tie among more than two candidates, the edition may require a
/// runoff between the top two.
fn decide_constituency(
    tally: &ConstituencyCount,
    edition: &Edition,
    trace: &mut Trace,
    replay: &mut Replay,
) -> Answer<Outcome> {
    let (seats, citation) = (tally.constituency.seats.unwrap_or(1), &edition.maslikhat_seats().at);
    let (contenders, repeat_voting) = (tally.contenders(), edition.maslikhat_repeat_voting());
    let tie = plurality(tally.votes(), &contenders, seats).tie;
    match tie.filter(|tie| repeat_voting.value && seats == 1 && contenders.len() > 2 && tie.votes > 0) {
        Some(tie) => {
            trace.add_step(tie_step(tally, &tie, citation, StepKey::EqualVotesForSeats));
            call_runoff(tally, &contenders, &repeat_voting.at, trace, replay)
        }
        None => elect_by_plurality(tally, seats, citation, trace, replay),
    }
}

/// Decides the second round by plurality. It follows a tie (Art. 109-1) or, before 2004, a missed majority.
pub(super) fn decide_second_round(
    tally: &ConstituencyCount,
    previous: Option<&PreviousRound>,
    edition: &Edition,
    replay: &mut Replay,
) -> Result<Determination, Error> {
    let Provision { value: after_equal_votes, at, .. } = edition.maslikhat_repeat_voting();
    let rule = if *after_equal_votes {
        SecondRoundRule {
            conditions: None,
            citation: at.clone(),
            replacement: Replacement::NotReplaced(at.clone()),
            repeat_election: None,
        }
    } else {
        let rule = SecondRoundRule::from_edition(edition, at.clone(), REPEAT_VOTING, at.clone());
        let conditions = (Some(Citation::elections("109(3)")), Citation::elections("111(2)"));
        // Art. 110 does not mention a tie.
        SecondRoundRule { repeat_election: None, ..rule.with_conditions(tally, edition, conditions) }
    };
    second_round(tally, previous, &rule, replay)
}

/// Decides a constituency as releases up to 0.7 did, which lacked the text of the law before 2004.
///
/// The rule was either plurality, or majority with a second round. A candidate with a majority wins under both.
/// Otherwise a recorded ruling must select the rule.
fn decide_with_unknown_rule(
    tally: &ConstituencyCount,
    rule: &Citation,
    trace: &mut Trace,
    replay: &mut Replay,
) -> Answer<Outcome> {
    let has_majority = resolve_base(tally, Base::Ballots, rule)?.is_ok_and(|resolved| {
        matches!(
            majority(tally.votes(), &tally.contenders(), resolved.base, Threshold::MAJORITY),
            Majority::Elected { .. }
        )
    });
    if !has_majority {
        trace.add_step(rule.step(StepKey::RuleNotAtHand));
        if replay.choose_reading(tally, trace, rule, &["most-votes", "more-than-half"])? == "most-votes" {
            return elect_by_plurality(tally, tally.constituency.seats.unwrap_or(1), rule, trace, replay);
        }
    }
    let base = record_base(tally, Base::Ballots, rule, trace)?;
    first_round(tally, base, &FirstRoundRule::majority(rule), trace, replay)
}

/// Flags an election in a region, a city of republican significance or the capital that has constituencies but no party
/// lists, because half of the seats are then missing.
pub(super) fn flag_without_lists(contests: &[Contest], edition: &Edition, index: usize, flags: &mut Vec<Step>) {
    let rule = edition.maslikhat_seats();
    let is_region = matches!(contests[index].kind, ContestKind::Maslikhat { level: Some(Level::Region), by } if by != Some(FilledBy::ByElection));
    if is_region && rule.value == MaslikhatSeats::ListsInRegions && !contests.iter().any(uses_lists) {
        flags.push(rule.at.step(StepKey::ListsNotInElection));
    }
}
