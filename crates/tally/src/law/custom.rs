//! Contests under a rule written out in the election's file: of any country, and of local self-administration, whose elections are held
//! by a procedure set locally (Art. 89(2)).

use super::ballot::{Ballot, Course};
use super::base::{decide_on, determined, in_boxes, subjects, take};
use super::edition::{Provision, SingleList};
use super::entitled::{entitled, entitled_since, figure_missing};
use super::lists::Lists;
use super::most_votes::{leading, most_votes};
use super::national::Nation;
use super::referendum::{adopted, enough};
use super::replay::Replay;
use super::rounds::{Before, DropOut, FirstRound, SecondRound, Then, first_round, second_round};
use super::{Citation, Error, ranked};
use crate::count::Account;
use crate::election::Role;
use crate::outcome::{Determination, Outcome, Step};
use crate::rules::{Base, Rule};
use crate::share::Bar;
use crate::text::Id;

/// Decides a first round, or a contest of one round.
///
/// Names written in are counted as one option. Where that option would win something, one of those names may, and the count does not say
/// which: then who they are is asked for.
pub(super) fn first(
    ballot: &Ballot,
    rule: &Rule,
    nation: Option<&Nation>,
    quorum: Option<Bar>,
    replay: &mut Replay,
) -> Result<Determination, Error> {
    let determination = if_quorate(ballot, None, quorum, || by_rule(ballot, rule, nation, replay))?;
    let written_in: Vec<Id> = ballot.with_role(Role::WriteIn).map(|place| ballot.id(place)).collect();
    if !subjects(&determination.outcome).iter().any(|option| written_in.contains(option)) {
        return Ok(determination);
    }
    let mut course = Course::default();
    let outcome = figure_missing("written_in", &Citation::custom(), &mut course);
    Ok(determined(ballot, outcome, course))
}

/// Decides the vote if enough voters cast a ballot, valid or not. A runoff has the voters of its `first` round unless
/// it states others.
fn if_quorate(
    ballot: &Ballot,
    first: Option<&Ballot>,
    quorum: Option<Bar>,
    decide: impl FnOnce() -> Result<Determination, Error>,
) -> Result<Determination, Error> {
    let Some(quorum) = quorum else { return decide() };
    let (citation, mut course) = (Citation::custom(), Course::default());
    let outcome = match (entitled_since(ballot, first, &citation, &mut course), in_boxes(ballot, &citation)?) {
        (Err(open), _) => open,
        (_, None) => figure_missing(Account::InBoxes.name(), &citation, &mut course),
        (Ok(entitled), Some(cast)) if enough(cast, entitled, quorum, &citation, &mut course) => {
            let mut determination = decide()?;
            determination.steps.splice(..0, course.steps);
            determination.flags.splice(..0, course.flags);
            return Ok(determination);
        }
        _ => Outcome::NotValid,
    };
    Ok(determined(ballot, outcome, course))
}

fn by_rule(ballot: &Ballot, rule: &Rule, nation: Option<&Nation>, replay: &mut Replay) -> Result<Determination, Error> {
    match rule {
        Rule::Count => {
            ballot.must_have_contenders()?;
            let mut course = Course::default();
            let outcome = leading(ballot, &Citation::custom(), &mut course);
            Ok(determined(ballot, outcome, course))
        }
        Rule::Majority { bar, base, runoff } => {
            ballot.must_have_contenders()?;
            ballot.must_have_seats(1)?;
            let then = if *runoff { Then::Runoff } else { Then::Nothing };
            let rule = FirstRound { bar: *bar, elects: Citation::custom(), then, put_off: None };
            decide_on(ballot, *base, &Citation::custom(), replay, |base, course, replay| {
                first_round(ballot, base, &rule, course, replay)
            })
        }
        Rule::Plurality { seats } => {
            ballot.must_have_contenders()?;
            let seats = ballot.constituency.seats.unwrap_or(*seats);
            let mut course = Course::default();
            let outcome = most_votes(ballot, seats, &Citation::custom(), &mut course, replay)?;
            Ok(determined(ballot, outcome, course))
        }
        Rule::PartyList { seats, bar, base, method } => {
            ballot.must_have_contenders()?;
            let rule = Lists {
                seats: Provision::custom(ballot.constituency.seats.unwrap_or(*seats)),
                bar: bar.map(Provision::custom),
                method: *method,
                single: Provision::custom(SingleList::AllSeats),
                by_registration: false,
                distributes: Citation::custom(),
            };
            match nation {
                Some(nation) => by_national_threshold(ballot, &rule, *base, nation, replay),
                None => decide_on(ballot, *base, &Citation::custom(), replay, |base, course, replay| {
                    rule.distribute(ballot, base, course, replay)
                }),
            }
        }
        Rule::Question { quorum, bar, base } => {
            ballot.must_be_a_question()?;
            question(ballot, (*quorum, *bar, *base), replay)
        }
        Rule::InstantRunoff { .. } | Rule::Stv { .. } => {
            let unknown = || Error::RoundUnknown { contest: ballot.contest.id.clone() };
            ranked::decide(ballot, ballot.contest.ranked_method(ballot.constituency).ok_or_else(unknown)?, replay)
        }
    }
}

/// Distributes the seats of a constituency among the lists that clear their threshold in the nation.
fn by_national_threshold(
    ballot: &Ballot,
    rule: &Lists,
    base: Base,
    nation: &Nation,
    replay: &mut Replay,
) -> Result<Determination, Error> {
    let citation = Citation::custom();
    let mut determination = decide_on(&nation.accounts(ballot), base, &citation, replay, |base, course, replay| {
        course.step(Step::new(citation.clone(), "nation-base").with("base", base));
        rule.distribute_among(ballot, base, Some(nation), course, replay)
    })?;
    // The first step states the base of a constituency's own shares.
    if let (Some(first), Ok(own)) = (determination.steps.first_mut(), take(ballot, base, &citation)?)
        && first.key.starts_with("base-")
    {
        *first = own.step;
    }
    Ok(determination)
}

fn question(
    ballot: &Ballot,
    (quorum, bar, base): (Option<Bar>, Bar, Base),
    replay: &mut Replay,
) -> Result<Determination, Error> {
    let citation = Citation::custom();
    decide_on(ballot, base, &citation, replay, |base, course, _| {
        if let Some(quorum) = quorum {
            let entitled = match entitled(ballot, &citation, course) {
                Ok(entitled) => entitled,
                Err(open) => return Ok(open),
            };
            if !enough(base, entitled, quorum, &citation, course) {
                return Ok(Outcome::NotValid);
            }
        }
        let adopted = adopted(ballot, base, bar, &citation, course);
        Ok(if adopted { Outcome::Adopted } else { Outcome::NotAdopted })
    })
}

/// Decides a second round; equal votes are a question, as no law says what follows.
pub(super) fn second(
    ballot: &Ballot,
    before: Option<&Before>,
    quorum: Option<Bar>,
    replay: &mut Replay,
) -> Result<Determination, Error> {
    let rule =
        SecondRound { elects: Citation::custom(), drop_out: DropOut::NextByVotes(Citation::custom()), repeats: None };
    let is_called = before.is_none_or(|before| matches!(before.determination.outcome, Outcome::Runoff { .. }));
    let first = before.map(|before| &before.ballot);
    if_quorate(ballot, first, quorum.filter(|_| is_called), || second_round(ballot, before, &rule, replay))
}
