//! Elections in two rounds: a share of the votes elects; otherwise the two with the most votes meet, and the larger number
//! elects.

use super::ballot::{Ballot, Course};
use super::base::{decide_on, determined, take, took_part};
use super::edition::{Provision, SecondRoundTie};
use super::entitled::figure_missing;
use super::replay::{Asked, Replay};
use super::{Citation, Edition, Error};
use crate::election::Role;
use crate::outcome::{Determination, Outcome, Question, QuestionKind, Step};
use crate::rules::Base;
use crate::rules::majority::{Majority, Pair, majority, runoff_pair};
use crate::rules::plurality::{Tie, plurality};
use crate::share::Bar;
use crate::text::Id;

/// Art. 81(2), until April 2004: a candidate alone in a repeat voting is elected by more than half. It was read for the Senate.
const ALONE: Citation = Citation::elections("81(2)");

/// How a first round is decided.
pub(super) struct FirstRound {
    /// What elects.
    pub(super) bar: Bar,
    /// Where that stands.
    pub(super) elects: Citation,
    /// What follows where nobody is elected.
    pub(super) then: Then,
    /// Where it stands that an election with one candidate is put off; absent where no text at hand says so.
    pub(super) put_off: Option<Citation>,
}

/// What follows a first round that elects nobody.
pub(super) enum Then {
    /// A second round between the two with the most votes.
    Runoff,
    /// The same; but the Law on Elections would repeat the election where only two contend, here.
    RunoffDisputed(Citation),
    /// A second round, unless only two contend: then the election is repeated.
    RunoffBeyondTwo(Citation),
    /// Nothing.
    Nothing,
}

/// Decides a first round in which a majority of those who took part elects.
pub(super) fn first_round_by_majority(
    ballot: &Ballot,
    edition: &Edition,
    rule: &FirstRound,
    replay: &mut Replay,
) -> Result<Determination, Error> {
    let base_at = took_part(edition, rule.elects.clone());
    decide_on(ballot, edition.base().value, &base_at, replay, |base, course, replay| {
        first_round(ballot, base, rule, course, replay)
    })
}

/// Decides a first round on `base`.
pub(super) fn first_round(
    ballot: &Ballot,
    base: u64,
    rule: &FirstRound,
    course: &mut Course,
    replay: &mut Replay,
) -> Result<Outcome, Error> {
    let contenders = ballot.contenders();
    if base == 0 {
        course.step(Step::new(rule.elects.clone(), "nobody-took-part"));
        return Ok(Outcome::NotElected);
    }
    if let [only] = contenders[..] {
        let flag = match &rule.put_off {
            Some(citation) => Step::new(citation.clone(), "one-candidate-against-law-on-elections"),
            None => Step::new(rule.elects.clone(), "one-candidate"),
        };
        course.flag(flag.with("option", ballot.id(only)));
    }
    let share_step = |key, option: usize| {
        let votes = ballot.votes_of(option);
        Step::new(rule.elects.clone(), key)
            .with("option", ballot.id(option))
            .with("votes", votes)
            .comparing(votes, base, rule.bar)
    };
    match majority(ballot.votes(), &contenders, base, rule.bar) {
        Majority::NoContender => Ok(Outcome::NotElected),
        Majority::Elected { winner, .. } => {
            course.step(share_step("majority-reached", winner));
            flag_against_all(ballot, winner, &rule.elects, course);
            Ok(Outcome::Elected { elected: vec![ballot.id(winner)] })
        }
        Majority::Tied { tie, .. } => {
            for &option in &tie.among {
                course.step(share_step("majority-reached", option));
            }
            tied_winner(ballot, &tie.among, &rule.elects, course, replay)
        }
        Majority::Missed { leader, .. } => {
            course.step(share_step("majority-missed", leader));
            flag_against_all(ballot, leader, &rule.elects, course);
            after_missed(ballot, &contenders, rule, course, replay)
        }
    }
}

/// Nobody is elected in the first round: who meets in the second, if anybody does.
fn after_missed(
    ballot: &Ballot,
    contenders: &[usize],
    rule: &FirstRound,
    course: &mut Course,
    replay: &mut Replay,
) -> Result<Outcome, Error> {
    match &rule.then {
        Then::Nothing => {
            course.step(Step::new(rule.elects.clone(), "no-second-round"));
            return Ok(Outcome::NotElected);
        }
        Then::RunoffBeyondTwo(citation) if contenders.len() == 2 => {
            course.step(Step::new(citation.clone(), "repeat-election"));
            return Ok(Outcome::RepeatElection);
        }
        Then::RunoffDisputed(citation) if contenders.len() == 2 => {
            course.flag(Step::new(citation.clone(), "two-candidates-conflict"));
        }
        Then::Runoff | Then::RunoffDisputed(_) | Then::RunoffBeyondTwo(_) => {}
    }
    call_runoff(ballot, contenders, &rule.elects, course, replay)
}

/// Calls a second round between the two with the most votes.
pub(super) fn call_runoff(
    ballot: &Ballot,
    contenders: &[usize],
    calls: &Citation,
    course: &mut Course,
    replay: &mut Replay,
) -> Result<Outcome, Error> {
    let pair = match runoff_pair(ballot.votes(), contenders) {
        Pair::Found(pair) => pair.to_vec(),
        Pair::TooFew(_) => {
            course.step(Step::new(calls.clone(), "no-pair"));
            return Ok(Outcome::NotElected);
        }
        Pair::Tied { certain, tie } => match complete_pair(ballot, certain, &tie, calls, course, replay)? {
            Ok(pair) => pair,
            Err(open) => return Ok(open),
        },
    };
    let [first, second] = pair[..] else { return Ok(Outcome::NotElected) };
    course.step(
        Step::new(calls.clone(), "runoff-pair")
            .with("first", ballot.id(first))
            .with("first_votes", ballot.votes_of(first))
            .with("second", ballot.id(second))
            .with("second_votes", ballot.votes_of(second)),
    );
    Ok(Outcome::Runoff { between: ballot.ids(&pair) })
}

/// Completes a pair that equal votes leave open, by the recorded decision.
fn complete_pair(
    ballot: &Ballot,
    certain: Option<usize>,
    tie: &Tie,
    citation: &Citation,
    course: &mut Course,
    replay: &mut Replay,
) -> Asked<Vec<usize>> {
    let choose = u64::try_from(tie.choose).map_err(|_| ballot.overflow())?;
    course.step(
        Step::new(citation.clone(), "runoff-pair-tied")
            .with("options", ballot.ids(&tie.among))
            .with("votes", tie.votes)
            .with("choose", choose),
    );
    let question = (tie.among.as_slice(), tie.choose);
    let chosen = replay.choose(ballot, course, citation, QuestionKind::RunoffPair, question)?;
    Ok(chosen.map(|chosen| certain.into_iter().chain(chosen).collect()))
}

/// How a second round is decided.
pub(super) struct SecondRound {
    /// Where it stands that the larger number elects.
    pub(super) elects: Citation,
    /// Who takes the place of one who drops out.
    pub(super) drop_out: DropOut,
    /// Where it stands that equal votes repeat the election; absent where no text at hand says what follows.
    pub(super) repeats: Option<Citation>,
}

/// Who takes the place of a candidate who drops out of a second round, and where that stands.
pub(super) enum DropOut {
    /// The next by votes.
    NextByVotes(Citation),
    /// Nobody: who is left is elected without a vote.
    Nobody(Citation),
    /// The text is not at hand; cited is what calls the second round, and what shares are taken of.
    NotAtHand(Citation, Provision<Base>),
}

impl DropOut {
    fn at(&self) -> &Citation {
        let (Self::NextByVotes(at) | Self::Nobody(at) | Self::NotAtHand(at, _)) = self;
        at
    }
}

impl SecondRound {
    /// The rule of an edition; `repeat_voting` is where it stands who takes a place, `repeat_election` that the election is repeated, if
    /// the edition has these texts.
    pub(super) fn of(edition: &Edition, elects: Citation, repeat_voting: Citation, repeat_election: Citation) -> Self {
        let repeats = (edition.second_round_tie().value == SecondRoundTie::RepeatElection).then_some(repeat_election);
        let drop_out = if edition.knows_law_on_elections() {
            DropOut::NextByVotes(repeat_voting)
        } else {
            let at = took_part(edition, elects.clone());
            DropOut::NotAtHand(elects.clone(), Provision { value: edition.base().value, at, source: String::new() })
        };
        Self { elects, drop_out, repeats }
    }
}

/// The first round of the same constituency.
pub struct Before<'a> {
    /// Its ballot and sums.
    pub(super) ballot: Ballot<'a>,
    /// What came of it.
    pub(super) determination: &'a Determination,
    /// Who has dropped out since.
    pub(super) dropped_out: Vec<&'a Id>,
}

/// Decides a second round.
pub(super) fn second_round(
    ballot: &Ballot,
    before: Option<&Before>,
    rule: &SecondRound,
    replay: &mut Replay,
) -> Result<Determination, Error> {
    let mut course = Course::default();
    let outcome = between_two(ballot, before, rule, None, &mut course, replay)?;
    Ok(determined(ballot, outcome, course))
}

/// The course of a second round, once it is known to have been held validly; `took_part` is how many did, where that is settled.
pub(super) fn between_two(
    ballot: &Ballot,
    before: Option<&Before>,
    rule: &SecondRound,
    took_part: Option<u64>,
    course: &mut Course,
    replay: &mut Replay,
) -> Result<Outcome, Error> {
    let Some(before) = before else { return larger_number(ballot, pair_on(ballot)?, rule, course, replay) };
    let between = match &before.determination.outcome {
        Outcome::Runoff { between } => between,
        Outcome::Unresolved { question } => {
            course.step(Step::new(rule.elects.clone(), "second-round-waits"));
            return Ok(Outcome::Unresolved { question: question.clone() });
        }
        _ => {
            let (contest, constituency) = (ballot.contest.id.clone(), ballot.constituency.id.clone());
            return Err(Error::SecondRoundNotCalled { contest, constituency });
        }
    };
    let pair = match pair_after_drop_outs(ballot, before, between, rule, course, replay)? {
        Ok(pair) => pair,
        Err(open) => return Ok(open),
    };
    if let (DropOut::Nobody(at), [only]) = (&rule.drop_out, &pair[..]) {
        course.step(Step::new(at.clone(), "elected-without-vote").with("option", only.clone()));
        return Ok(Outcome::Elected { elected: vec![only.clone()] });
    }
    must_hold_pair(ballot, &pair)?;
    let places: Vec<usize> = pair.iter().filter_map(|id| ballot.place(id)).collect();
    let &[first, second] = places.as_slice() else {
        if let DropOut::NotAtHand(at, base) = &rule.drop_out {
            return alone(ballot, (at, base), took_part, course, replay);
        }
        // Nobody is left to complete the pair, and the law does not say what follows.
        course.step(Step::new(rule.drop_out.at().clone(), "pair-incomplete").with("options", pair));
        let asked = replay.choose(ballot, course, rule.drop_out.at(), QuestionKind::Winner, (&places, 1))?;
        return Ok(asked.map_or_else(|open| open, |chosen| Outcome::Elected { elected: ballot.ids(&chosen) }));
    };
    larger_number(ballot, [first, second], rule, course, replay)
}

/// The two candidates of a second round whose first is not at hand.
pub(super) fn pair_on(ballot: &Ballot) -> Result<[usize; 2], Error> {
    match ballot.contenders()[..] {
        [first, second] if ballot.with_role(Role::WriteIn).next().is_none() => Ok([first, second]),
        ref others => Err(Error::NoPair {
            contest: ballot.contest.id.clone(),
            constituency: ballot.constituency.id.clone(),
            found: ballot.ids(others),
        }),
    }
}

/// Nobody has taken the other place: more than half of those who took part elect who is left, and the reader must know how sure that is.
fn alone(
    ballot: &Ballot,
    (elects, base): (&Citation, &Provision<Base>),
    took_part: Option<u64>,
    course: &mut Course,
    replay: &mut Replay,
) -> Result<Outcome, Error> {
    let took_part = match took_part {
        Some(took_part) => took_part,
        None => match take(ballot, base.value, &base.at)? {
            Ok(taken) => {
                course.step(taken.step);
                taken.base
            }
            Err(account) => return Ok(figure_missing(account.name(), &base.at, course)),
        },
    };
    course.flag(Step::new(ALONE, "alone-in-second-round"));
    let rule = FirstRound { bar: Bar::MAJORITY, elects: elects.clone(), then: Then::Runoff, put_off: None };
    first_round(ballot, took_part, &rule, course, replay)
}

/// The larger number of votes elects.
fn larger_number(
    ballot: &Ballot,
    pair: [usize; 2],
    rule: &SecondRound,
    course: &mut Course,
    replay: &mut Replay,
) -> Result<Outcome, Error> {
    let [first, second] = pair;
    course.step(
        Step::new(rule.elects.clone(), "second-round-pair")
            .with("first", ballot.id(first))
            .with("second", ballot.id(second)),
    );
    let (winner, other) = match ballot.votes_of(first).cmp(&ballot.votes_of(second)) {
        std::cmp::Ordering::Greater => (first, second),
        std::cmp::Ordering::Less => (second, first),
        std::cmp::Ordering::Equal => {
            course.step(
                Step::new(rule.elects.clone(), "second-round-tied")
                    .with("options", ballot.ids(&pair))
                    .with("votes", ballot.votes_of(first)),
            );
            if let Some(repeats) = &rule.repeats {
                course.step(Step::new(repeats.clone(), "repeat-election"));
                return Ok(Outcome::RepeatElection);
            }
            course.step(Step::new(rule.elects.clone(), "law-silent"));
            let asked = replay.choose(ballot, course, &rule.elects, QuestionKind::Winner, (&pair, 1))?;
            return Ok(asked.map_or_else(|open| open, |chosen| Outcome::Elected { elected: ballot.ids(&chosen) }));
        }
    };
    course.step(
        Step::new(rule.elects.clone(), "second-round-elected")
            .with("option", ballot.id(winner))
            .with("votes", ballot.votes_of(winner))
            .with("other", ballot.id(other))
            .with("other_votes", ballot.votes_of(other)),
    );
    flag_against_all(ballot, winner, &rule.elects, course);
    Ok(Outcome::Elected { elected: vec![ballot.id(winner)] })
}

/// The pair of the first round; for each who dropped out, the next by the votes of the first round.
fn pair_after_drop_outs(
    ballot: &Ballot,
    before: &Before,
    between: &[Id],
    rule: &SecondRound,
    course: &mut Course,
    replay: &mut Replay,
) -> Asked<Vec<Id>> {
    let earlier = &before.ballot;
    let contenders = earlier.contenders();
    for option in &before.dropped_out {
        if !earlier.place(option).is_some_and(|place| contenders.contains(&place)) {
            return Err(Error::DropOutUnknown {
                contest: ballot.contest.id.clone(),
                constituency: ballot.constituency.id.clone(),
                option: (*option).clone(),
            });
        }
        course.step(Step::new(rule.drop_out.at().clone(), "dropped-out").with("option", (*option).clone()));
    }
    let is_out = |id: &Id| before.dropped_out.contains(&id);
    let mut pair: Vec<Id> = between.iter().filter(|id| !is_out(id)).cloned().collect();
    let rest: Vec<usize> = contenders
        .into_iter()
        .filter(|&option| !between.contains(&earlier.id(option)) && !is_out(&earlier.id(option)))
        .collect();
    let open_places = match pair.len() {
        0 => 2,
        1 => 1,
        _ => 0,
    };
    let at = rule.drop_out.at();
    match &rule.drop_out {
        DropOut::Nobody(_) => return Ok(Ok(pair)),
        DropOut::NotAtHand(..) if open_places > 0 && !rest.is_empty() => {
            course.step(Step::new(at.clone(), "replacement-not-at-hand").with("options", earlier.ids(&rest)));
            match replay.read(ballot, course, at, &["next-by-votes", "nobody-replaces"])? {
                Err(open) => return Ok(Err(open)),
                Ok(reading) if reading == "nobody-replaces" => return Ok(Ok(pair)),
                Ok(_) => {}
            }
        }
        DropOut::NotAtHand(..) | DropOut::NextByVotes(_) => {}
    }
    let next = plurality(earlier.votes(), &rest, open_places);
    pair.extend(earlier.ids(&next.elected));
    let Some(tie) = next.tie else { return Ok(Ok(pair)) };
    let choose = u64::try_from(tie.choose).map_err(|_| ballot.overflow())?;
    course.step(
        Step::new(at.clone(), "runoff-pair-tied")
            .with("options", earlier.ids(&tie.among))
            .with("votes", tie.votes)
            .with("choose", choose),
    );
    let question = Question { kind: QuestionKind::RunoffPair, among: earlier.ids(&tie.among), choose };
    let chosen = replay.choose_named(ballot, course, at, question)?;
    Ok(chosen.map(|chosen| pair.into_iter().chain(chosen).collect()))
}

/// The ballot of the second round holds exactly the pair, in any order.
fn must_hold_pair(ballot: &Ballot, pair: &[Id]) -> Result<(), Error> {
    let mut found = ballot.ids(&ballot.contenders());
    let mut expected = pair.to_vec();
    found.sort_unstable();
    expected.sort_unstable();
    if found == expected {
        return Ok(());
    }
    let (contest, constituency) = (ballot.contest.id.clone(), ballot.constituency.id.clone());
    Err(Error::PairDiffers { contest, constituency, expected: pair.to_vec(), found: ballot.ids(&ballot.contenders()) })
}

/// Equal votes for one place, decided by what the commission recorded.
fn tied_winner(
    ballot: &Ballot,
    among: &[usize],
    citation: &Citation,
    course: &mut Course,
    replay: &mut Replay,
) -> Result<Outcome, Error> {
    course.step(
        Step::new(citation.clone(), "equal-votes-for-seats")
            .with("options", ballot.ids(among))
            .with("votes", among.first().map_or(0, |&option| ballot.votes_of(option)))
            .with("choose", 1),
    );
    let asked = replay.choose(ballot, course, citation, QuestionKind::Winner, (among, 1))?;
    Ok(asked.map_or_else(|open| open, |chosen| Outcome::Elected { elected: ballot.ids(&chosen) }))
}

/// Against all is never elected; its readers must know where it has more votes than the one who leads.
pub(super) fn flag_against_all(ballot: &Ballot, leader: usize, citation: &Citation, course: &mut Course) {
    let against_all: u64 = ballot.with_role(Role::AgainstAll).map(|option| ballot.votes_of(option)).sum();
    if against_all > ballot.votes_of(leader) {
        course.flag(
            Step::new(citation.clone(), "against-all-leads")
                .with("votes", against_all)
                .with("option", ballot.id(leader))
                .with("option_votes", ballot.votes_of(leader)),
        );
    }
}
