//! The election of deputies of maslikhats.
//!
//! Since 2018 party lists fill all their seats, and since November 2022 half of those of a region, a city of republican significance and the
//! capital; all others are filled in constituencies, one deputy each. One maslikhat can so have two contests. A contest says how its seats
//! are filled by its number of seats alone where it does not say it in words.

use super::ballot::{Ballot, Course};
use super::base::{decide_on, determined, take, took_part};
use super::edition::{MaslikhatLists, MaslikhatSeats, Provision};
use super::entitled::figure_missing;
use super::lists::Lists;
use super::most_votes::most_votes;
use super::replay::Replay;
use super::rounds::{Before, DropOut, FirstRound, SecondRound, Then, call_runoff, first_round, second_round};
use super::{Citation, Edition, Error};
use crate::election::{Contest, ContestKind, FilledBy, Level};
use crate::outcome::{Determination, Step};
use crate::rules::majority::{Majority, majority};
use crate::rules::plurality::plurality;
use crate::rules::{Base, Method};
use crate::share::Bar;

/// Art. 111-1: the quota, the integer parts, the largest remainders, the list registered earlier.
const DISTRIBUTION: Citation = Citation::elections("111-1");

/// Whether the seats of a contest are filled by party lists: it says so, or a constituency has more seats than one.
pub(super) fn is_by_lists(contest: &Contest) -> bool {
    let several = || contest.constituencies.iter().any(|one| one.seats.is_some_and(|seats| seats > 1));
    match contest.kind {
        ContestKind::Maslikhat { by: Some(by), .. } => by == FilledBy::Lists,
        ContestKind::Maslikhat { by: None, .. } => several(),
        _ => false,
    }
}

/// The rule of the lists, where they fill the seats of a contest.
pub(super) fn lists_of<'a>(contest: &Contest, edition: &'a Edition) -> Option<&'a MaslikhatLists> {
    let in_district = matches!(contest.kind, ContestKind::Maslikhat { level: Some(Level::District), .. });
    let by_lists = match edition.maslikhat_seats().value {
        MaslikhatSeats::Lists => true,
        MaslikhatSeats::ListsInRegions => !in_district,
        _ => false,
    };
    edition.maslikhat_lists().filter(|_| by_lists && is_by_lists(contest))
}

/// One unit by lists, or one constituency (Art. 9(2), since November 2022 Art. 9(3)).
pub(super) fn first(
    ballot: &Ballot,
    (level, by): (Option<Level>, Option<FilledBy>),
    edition: &Edition,
    replay: &mut Replay,
) -> Result<Determination, Error> {
    let rule = edition.maslikhat_seats();
    match (rule.value, lists_of(ballot.contest, edition)) {
        (MaslikhatSeats::NotAtHand, _) => either_rule(ballot, &rule.at, replay),
        (_, Some(lists)) => {
            let mut determination = by_lists(ballot, lists, edition, replay)?;
            if rule.value == MaslikhatSeats::ListsInRegions && level.is_none() {
                determination.flags.push(Step::new(rule.at.clone(), "region-supposed"));
            }
            Ok(determination)
        }
        (MaslikhatSeats::ListsInRegions, None) if is_by_lists(ballot.contest) => {
            Err(Error::NoLists { contest: ballot.contest.id.clone() })
        }
        (MaslikhatSeats::Lists, None) if by != Some(FilledBy::ByElection) => {
            let mut course = Course::default();
            let outcome = figure_missing("by", &rule.at, &mut course);
            Ok(determined(ballot, outcome, course))
        }
        (MaslikhatSeats::Lists, None) => {
            let mut course = Course::default();
            course.flag(Step::new(rule.at.clone(), "filled-as-before"));
            constituency(ballot, edition, course, replay)
        }
        _ => constituency(ballot, edition, Course::default(), replay),
    }
}

fn by_lists(
    ballot: &Ballot,
    lists: &MaslikhatLists,
    edition: &Edition,
    replay: &mut Replay,
) -> Result<Determination, Error> {
    let rule = Lists {
        seats: Provision {
            value: ballot.constituency.seats.unwrap_or(1),
            at: edition.maslikhat_seats().at.clone(),
            source: String::new(),
        },
        bar: Some(lists.bar.clone()),
        method: Method::LargestRemainders,
        single: lists.single.clone(),
        by_registration: true,
        distributes: DISTRIBUTION,
    };
    let base_at = took_part(edition, lists.bar.at.clone());
    decide_on(ballot, edition.base().value, &base_at, replay, |base, course, replay| {
        rule.distribute(ballot, base, course, replay)
    })
}

/// The most votes elect. Where equal votes leave nobody elected among more than two candidates, the edition may have the first two meet again.
fn constituency(
    ballot: &Ballot,
    edition: &Edition,
    mut course: Course,
    replay: &mut Replay,
) -> Result<Determination, Error> {
    let (seats, elects) = (ballot.constituency.seats.unwrap_or(1), &edition.maslikhat_seats().at);
    let (contenders, repeats) = (ballot.contenders(), edition.maslikhat_repeat_voting());
    let tie = plurality(ballot.votes(), &contenders, seats).tie;
    let outcome = match tie.filter(|tie| repeats.value && seats == 1 && contenders.len() > 2 && tie.votes > 0) {
        Some(tie) => {
            course.step(
                Step::new(elects.clone(), "equal-votes-for-seats")
                    .with("options", ballot.ids(&tie.among))
                    .with("votes", tie.votes)
                    .with("choose", 1),
            );
            call_runoff(ballot, &contenders, &repeats.at, &mut course, replay)?
        }
        None => most_votes(ballot, seats, elects, &mut course, replay)?,
    };
    Ok(determined(ballot, outcome, course))
}

/// The second round after equal votes (Art. 109-1), or before 2004 after a missed majority: the larger number elects.
pub(super) fn second(
    ballot: &Ballot,
    before: Option<&Before>,
    edition: &Edition,
    replay: &mut Replay,
) -> Result<Determination, Error> {
    let Provision { value: after_equal_votes, at, .. } = edition.maslikhat_repeat_voting();
    let rule = if *after_equal_votes {
        SecondRound { elects: at.clone(), drop_out: DropOut::Nobody(at.clone()), repeats: None }
    } else {
        SecondRound::of(edition, at.clone(), at.clone(), at.clone())
    };
    second_round(ballot, before, &rule, replay)
}

/// The wording is not at hand: either the most votes elected, or more than half of them and else a second round. Who has more than half is
/// elected by both; otherwise the rule is asked for.
fn either_rule(ballot: &Ballot, rule: &Citation, replay: &mut Replay) -> Result<Determination, Error> {
    let mut course = Course::default();
    let contenders = ballot.contenders();
    let by_majority = FirstRound { bar: Bar::MAJORITY, elects: rule.clone(), then: Then::Runoff, put_off: None };
    if let Ok(taken) = take(ballot, Base::Ballots, rule)?
        && let Majority::Elected { .. } = majority(ballot.votes(), &contenders, taken.base, Bar::MAJORITY)
    {
        course.step(taken.step);
        let outcome = first_round(ballot, taken.base, &by_majority, &mut course, replay)?;
        return Ok(determined(ballot, outcome, course));
    }
    course.step(Step::new(rule.clone(), "rule-not-at-hand"));
    let outcome = match replay.read(ballot, &mut course, rule, &["most-votes", "more-than-half"])? {
        Err(open) => open,
        Ok(reading) if reading == "most-votes" => {
            most_votes(ballot, ballot.constituency.seats.unwrap_or(1), rule, &mut course, replay)?
        }
        Ok(_) => match take(ballot, Base::Ballots, rule)? {
            Ok(taken) => {
                course.step(taken.step);
                first_round(ballot, taken.base, &by_majority, &mut course, replay)?
            }
            Err(account) => figure_missing(account.name(), rule, &mut course),
        },
    };
    Ok(determined(ballot, outcome, course))
}

/// A region, a city of republican significance or the capital without party lists beside its constituencies: half of the seats are missing.
pub(super) fn flag_without_lists(contests: &[Contest], edition: &Edition, at: usize, flags: &mut Vec<Step>) {
    let rule = edition.maslikhat_seats();
    let region = matches!(contests[at].kind, ContestKind::Maslikhat { level: Some(Level::Region), by } if by != Some(FilledBy::ByElection));
    if region && rule.value == MaslikhatSeats::ListsInRegions && !contests.iter().any(is_by_lists) {
        flags.push(Step::new(rule.at.clone(), "lists-not-in-election"));
    }
}
