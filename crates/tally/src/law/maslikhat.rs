//! Elections of deputies to maslikhats.
//!
//! From 2018, party lists filled all seats. Since November 2022, they fill half of the seats in a region, a city of
//! republican significance or the capital, and all other seats are filled in single-member constituencies. One
//! maslikhat can therefore have two contests. If a contest does not specify how its seats are filled, this is inferred
//! from its number of seats.

use super::base::{base_citation, build_determination, decide_with_base, resolve_base};
use super::constituency_count::{ConstituencyCount, Trace};
use super::edition::{MaslikhatLists, MaslikhatSeats, Provision};
use super::electorate::missing_figure_outcome;
use super::lists::ListRule;
use super::plurality::elect_by_plurality;
use super::replay::Replay;
use super::rounds::{
    Fallback, FirstRoundRule, PreviousRound, Replacement, SecondRoundRule, call_runoff, first_round, second_round,
};
use super::{Citation, Edition, Error};
use crate::election::{Contest, ContestKind, FilledBy, Level};
use crate::outcome::{Determination, Step};
use crate::rules::majority::{Majority, majority};
use crate::rules::plurality::plurality;
use crate::rules::{Base, Method};
use crate::share::Threshold;

/// Art. 111-1: seats are allocated by quota, integer parts and largest remainders. Ties go to the list registered
/// earlier.
const DISTRIBUTION: Citation = Citation::elections("111-1");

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
    edition.maslikhat_lists().filter(|_| allows_lists && uses_lists(contest))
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
        (MaslikhatSeats::NotAtHand, _) => decide_with_unknown_rule(tally, &rule.at, replay),
        (_, Some(lists)) => {
            let mut determination = decide_lists(tally, lists, edition, replay)?;
            if rule.value == MaslikhatSeats::ListsInRegions && level.is_none() {
                determination.flags.push(Step::new(rule.at.clone(), "region-supposed"));
            }
            Ok(determination)
        }
        (MaslikhatSeats::ListsInRegions, None) if uses_lists(tally.contest) => {
            Err(Error::NoLists { contest: tally.contest.id.clone() })
        }
        (MaslikhatSeats::Lists, None) if by != Some(FilledBy::ByElection) => {
            let mut trace = Trace::default();
            let outcome = missing_figure_outcome("by", &rule.at, &mut trace);
            Ok(build_determination(tally, outcome, trace))
        }
        (MaslikhatSeats::Lists, None) => {
            let mut trace = Trace::default();
            trace.add_flag(Step::new(rule.at.clone(), "filled-as-before"));
            decide_constituency(tally, edition, trace, replay)
        }
        _ => decide_constituency(tally, edition, Trace::default(), replay),
    }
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
        by_registration: true,
        citation: DISTRIBUTION,
    };
    let base_provision = base_citation(edition, lists.bar.at.clone());
    decide_with_base(tally, edition.base().value, &base_provision, replay, |base, trace, replay| {
        rule.distribute(tally, base, trace, replay)
    })
}

/// Decides a constituency by plurality. If there is a tie among more than two candidates, the edition may require a
/// runoff between the top two.
fn decide_constituency(
    tally: &ConstituencyCount,
    edition: &Edition,
    mut trace: Trace,
    replay: &mut Replay,
) -> Result<Determination, Error> {
    let (seats, citation) = (tally.constituency.seats.unwrap_or(1), &edition.maslikhat_seats().at);
    let (contenders, repeat_voting) = (tally.contenders(), edition.maslikhat_repeat_voting());
    let tie = plurality(tally.votes(), &contenders, seats).tie;
    let outcome = match tie.filter(|tie| repeat_voting.value && seats == 1 && contenders.len() > 2 && tie.votes > 0) {
        Some(tie) => {
            trace.add_step(
                Step::new(citation.clone(), "equal-votes-for-seats")
                    .with("options", tally.ids(&tie.among))
                    .with("votes", tie.votes)
                    .with("choose", 1),
            );
            call_runoff(tally, &contenders, &repeat_voting.at, &mut trace, replay)?
        }
        None => elect_by_plurality(tally, seats, citation, &mut trace, replay)?,
    };
    Ok(build_determination(tally, outcome, trace))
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
            citation: at.clone(),
            replacement: Replacement::NotReplaced(at.clone()),
            repeat_election: None,
        }
    } else {
        SecondRoundRule::from_edition(edition, at.clone(), at.clone(), at.clone())
    };
    second_round(tally, previous, &rule, replay)
}

/// Decides a constituency when the text of the law is not available.
///
/// The rule was either plurality, or majority with a second round. A candidate with a majority wins under both.
/// Otherwise a recorded ruling must select the rule.
fn decide_with_unknown_rule(
    tally: &ConstituencyCount,
    rule: &Citation,
    replay: &mut Replay,
) -> Result<Determination, Error> {
    let mut trace = Trace::default();
    let contenders = tally.contenders();
    let majority_rule = FirstRoundRule {
        threshold: Threshold::MAJORITY,
        citation: rule.clone(),
        fallback: Fallback::Runoff,
        postponement: None,
    };
    if let Ok(resolved) = resolve_base(tally, Base::Ballots, rule)?
        && let Majority::Elected { .. } = majority(tally.votes(), &contenders, resolved.base, Threshold::MAJORITY)
    {
        trace.add_step(resolved.step);
        let outcome = first_round(tally, resolved.base, &majority_rule, &mut trace, replay)?;
        return Ok(build_determination(tally, outcome, trace));
    }
    trace.add_step(Step::new(rule.clone(), "rule-not-at-hand"));
    let outcome = match replay.choose_reading(tally, &mut trace, rule, &["most-votes", "more-than-half"])? {
        Err(unresolved) => unresolved,
        Ok(reading) if reading == "most-votes" => {
            elect_by_plurality(tally, tally.constituency.seats.unwrap_or(1), rule, &mut trace, replay)?
        }
        Ok(_) => match resolve_base(tally, Base::Ballots, rule)? {
            Ok(resolved) => {
                trace.add_step(resolved.step);
                first_round(tally, resolved.base, &majority_rule, &mut trace, replay)?
            }
            Err(account) => missing_figure_outcome(account.name(), rule, &mut trace),
        },
    };
    Ok(build_determination(tally, outcome, trace))
}

/// Flags an election in a region, a city of republican significance or the capital that has constituencies but no party
/// lists, because half of the seats are then missing.
pub(super) fn flag_without_lists(contests: &[Contest], edition: &Edition, index: usize, flags: &mut Vec<Step>) {
    let rule = edition.maslikhat_seats();
    let is_region = matches!(contests[index].kind, ContestKind::Maslikhat { level: Some(Level::Region), by } if by != Some(FilledBy::ByElection));
    if is_region && rule.value == MaslikhatSeats::ListsInRegions && !contests.iter().any(uses_lists) {
        flags.push(Step::new(rule.at.clone(), "lists-not-in-election"));
    }
}
