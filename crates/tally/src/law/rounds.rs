//! Two-round elections. A candidate who meets the threshold wins the first round. Otherwise the top two go to a second
//! round, which is decided by plurality.

use std::cmp::Reverse;

use super::base::{base_citation, build_determination, decide_with_base, resolve_base};
use super::constituency_count::{ConstituencyCount, Trace};
use super::edition::{Provision, SecondRoundTie};
use super::electorate::missing_figure_outcome;
use super::replay::{Answer, Replay};
use super::{Citation, Edition, Error};
use crate::election::Role;
use crate::outcome::{Determination, Outcome, Question, QuestionKind, Step};
use crate::rules::Base;
use crate::rules::majority::{Majority, Pair, majority, runoff_pair};
use crate::rules::plurality::{Tie, plurality};
use crate::share::Threshold;
use crate::sort::CompactSort;
use crate::text::Id;

/// Art. 81(2), until April 2004: a sole candidate in repeat voting needs more than half of the votes. This was verified
/// only against the wording for Senate elections.
const SOLE_CANDIDATE: Citation = Citation::elections("81(2)");

/// The rule for a first round.
pub(super) struct FirstRoundRule {
    /// The share of the votes needed to win.
    pub(super) threshold: Threshold,
    /// The provision that sets the threshold.
    pub(super) citation: Citation,
    /// The procedure if nobody is elected.
    pub(super) fallback: Fallback,
    /// The provision that postpones an election with one candidate, or `None` if no available text has one.
    pub(super) postponement: Option<Citation>,
}

/// The procedure after a first round in which nobody is elected.
pub(super) enum Fallback {
    /// A second round between the top two.
    Runoff,
    /// A second round, although the cited provision of the Law on Elections would repeat the election if there are only
    /// two contenders.
    RunoffWithConflict(Citation),
    /// A second round, unless there are only two contenders, in which case the election is repeated.
    RunoffUnlessTwo(Citation),
    /// No further round.
    NoRunoff,
}

/// Decides a first round that requires a majority of those who took part.
pub(super) fn decide_majority_round(
    tally: &ConstituencyCount,
    edition: &Edition,
    rule: &FirstRoundRule,
    replay: &mut Replay,
) -> Result<Determination, Error> {
    let base_provision = base_citation(edition, rule.citation.clone());
    decide_with_base(tally, edition.base().value, &base_provision, replay, |base, trace, replay| {
        first_round(tally, base, rule, trace, replay)
    })
}

/// Decides a first round, measuring shares against `base`.
pub(super) fn first_round(
    tally: &ConstituencyCount,
    base: u64,
    rule: &FirstRoundRule,
    trace: &mut Trace,
    replay: &mut Replay,
) -> Result<Outcome, Error> {
    let contenders = tally.contenders();
    if base == 0 {
        trace.add_step(Step::new(rule.citation.clone(), "nobody-took-part"));
        return Ok(Outcome::NotElected);
    }
    if let [only] = contenders[..] {
        let flag = match &rule.postponement {
            Some(citation) => Step::new(citation.clone(), "one-candidate-against-law-on-elections"),
            None => Step::new(rule.citation.clone(), "one-candidate"),
        };
        trace.add_flag(flag.with("option", tally.id(only)));
    }
    let share_step = |key, option: usize| {
        let votes = tally.votes_for(option);
        Step::new(rule.citation.clone(), key).with("option", tally.id(option)).with("votes", votes).comparing(
            votes,
            base,
            rule.threshold,
        )
    };
    match majority(tally.votes(), &contenders, base, rule.threshold) {
        Majority::NoContender => Ok(Outcome::NotElected),
        Majority::Elected { winner, .. } => {
            trace.add_step(share_step("majority-reached", winner));
            flag_against_all(tally, winner, &rule.citation, trace);
            Ok(Outcome::Elected { elected: vec![tally.id(winner)] })
        }
        Majority::Tied { tie, .. } => {
            for &option in &tie.among {
                trace.add_step(share_step("majority-reached", option));
            }
            resolve_tied_winner(tally, &tie.among, &rule.citation, trace, replay)
        }
        Majority::Missed { leader, .. } => {
            trace.add_step(share_step("majority-missed", leader));
            flag_against_all(tally, leader, &rule.citation, trace);
            decide_without_majority(tally, &contenders, rule, trace, replay)
        }
    }
}

/// Decides whether a second round follows a missed majority, and between which candidates.
fn decide_without_majority(
    tally: &ConstituencyCount,
    contenders: &[usize],
    rule: &FirstRoundRule,
    trace: &mut Trace,
    replay: &mut Replay,
) -> Result<Outcome, Error> {
    match &rule.fallback {
        Fallback::NoRunoff => {
            trace.add_step(Step::new(rule.citation.clone(), "no-second-round"));
            return Ok(Outcome::NotElected);
        }
        Fallback::RunoffUnlessTwo(citation) if contenders.len() == 2 => {
            trace.add_step(Step::new(citation.clone(), "repeat-election"));
            return Ok(Outcome::RepeatElection);
        }
        Fallback::RunoffWithConflict(citation) if contenders.len() == 2 => {
            trace.add_flag(Step::new(citation.clone(), "two-candidates-conflict"));
        }
        Fallback::Runoff | Fallback::RunoffWithConflict(_) | Fallback::RunoffUnlessTwo(_) => {}
    }
    call_runoff(tally, contenders, &rule.citation, trace, replay)
}

/// Calls a second round between the top two.
pub(super) fn call_runoff(
    tally: &ConstituencyCount,
    contenders: &[usize],
    citation: &Citation,
    trace: &mut Trace,
    replay: &mut Replay,
) -> Result<Outcome, Error> {
    let pair = match runoff_pair(tally.votes(), contenders) {
        Pair::Found(pair) => pair.to_vec(),
        Pair::TooFew(_) => {
            trace.add_step(Step::new(citation.clone(), "no-pair"));
            return Ok(Outcome::NotElected);
        }
        Pair::Tied { certain, tie } => match complete_pair(tally, certain, &tie, citation, trace, replay)? {
            Ok(pair) => pair,
            Err(unresolved) => return Ok(unresolved),
        },
    };
    let [first, second] = pair[..] else { return Ok(Outcome::NotElected) };
    trace.add_step(
        Step::new(citation.clone(), "runoff-pair")
            .with("first", tally.id(first))
            .with("first_votes", tally.votes_for(first))
            .with("second", tally.id(second))
            .with("second_votes", tally.votes_for(second)),
    );
    Ok(Outcome::Runoff { between: tally.ids(&pair) })
}

/// Resolves a tie for a place in the runoff with a recorded decision.
fn complete_pair(
    tally: &ConstituencyCount,
    certain: Option<usize>,
    tie: &Tie,
    citation: &Citation,
    trace: &mut Trace,
    replay: &mut Replay,
) -> Answer<Vec<usize>> {
    let choose = u64::try_from(tie.choose).map_err(|_| tally.overflow_error())?;
    trace.add_step(
        Step::new(citation.clone(), "runoff-pair-tied")
            .with("options", tally.ids(&tie.among))
            .with("votes", tie.votes)
            .with("choose", choose),
    );
    let question = (tie.among.as_slice(), tie.choose);
    let chosen = replay.choose(tally, trace, citation, QuestionKind::RunoffPair, question)?;
    Ok(chosen.map(|chosen| certain.into_iter().chain(chosen).collect()))
}

/// The rule for a second round.
pub(super) struct SecondRoundRule {
    /// The provision that elects the candidate with more votes.
    pub(super) citation: Citation,
    /// The rule for replacing a candidate who drops out.
    pub(super) replacement: Replacement,
    /// The provision that repeats the election after a tie, or `None` if no available text covers a tie.
    pub(super) repeat_election: Option<Citation>,
}

/// The rule for replacing a candidate who drops out of a second round, with its citation.
pub(super) enum Replacement {
    /// The candidate with the next most votes takes the place.
    NextByVotes(Citation),
    /// There is no replacement, and the remaining candidate is elected without a vote.
    NotReplaced(Citation),
    /// The text is not available. Contains the provision that calls the second round, and the base of the percentages.
    Unknown(Citation, Provision<Base>),
}

impl Replacement {
    fn citation(&self) -> &Citation {
        let (Self::NextByVotes(at) | Self::NotReplaced(at) | Self::Unknown(at, _)) = self;
        at
    }
}

impl SecondRoundRule {
    /// Creates the rule for an edition. `repeat_voting` cites the replacement of candidates and `repeat_election` cites
    /// the repetition after a tie. Each is used only if the edition has that text.
    pub(super) fn from_edition(
        edition: &Edition,
        citation: Citation,
        repeat_voting: Citation,
        repeat_election: Citation,
    ) -> Self {
        let repeat_election =
            (edition.second_round_tie().value == SecondRoundTie::RepeatElection).then_some(repeat_election);
        let replacement = if edition.knows_law_on_elections() {
            Replacement::NextByVotes(repeat_voting)
        } else {
            let at = base_citation(edition, citation.clone());
            Replacement::Unknown(citation.clone(), Provision { value: edition.base().value, at, source: String::new() })
        };
        Self { citation, replacement, repeat_election }
    }
}

/// The first round of the same constituency.
pub(super) struct PreviousRound<'a> {
    /// The ballot paper and sums of the first round.
    pub(super) tally: ConstituencyCount<'a>,
    /// The determination of the first round.
    pub(super) determination: &'a Determination,
    /// The candidates who have since dropped out.
    pub(super) dropped_out: Vec<&'a Id>,
}

/// Decides a second round.
pub(super) fn second_round(
    tally: &ConstituencyCount,
    previous: Option<&PreviousRound>,
    rule: &SecondRoundRule,
    replay: &mut Replay,
) -> Result<Determination, Error> {
    let mut trace = Trace::default();
    let outcome = decide_runoff(tally, previous, rule, None, &mut trace, replay)?;
    Ok(build_determination(tally, outcome, trace))
}

/// Decides a second round that is known to be valid. `took_part` is the turnout, if already determined.
pub(super) fn decide_runoff(
    tally: &ConstituencyCount,
    previous: Option<&PreviousRound>,
    rule: &SecondRoundRule,
    took_part: Option<u64>,
    trace: &mut Trace,
    replay: &mut Replay,
) -> Result<Outcome, Error> {
    let Some(previous) = previous else { return decide_among(tally, &tally.contenders(), rule, trace, replay) };
    let between = match &previous.determination.outcome {
        Outcome::Runoff { between } => between,
        Outcome::Unresolved { question } => {
            trace.add_step(Step::new(rule.citation.clone(), "second-round-waits"));
            return Ok(Outcome::Unresolved { question: question.clone() });
        }
        _ => {
            let (contest, constituency) = (tally.contest.id.clone(), tally.constituency.id.clone());
            return Err(Error::SecondRoundNotCalled { contest, constituency });
        }
    };
    let pair = match pair_after_drop_outs(tally, previous, between, rule, trace, replay)? {
        Ok(pair) => pair,
        Err(unresolved) => return Ok(unresolved),
    };
    if let (Replacement::NotReplaced(at), [only]) = (&rule.replacement, &pair[..]) {
        trace.add_step(Step::new(at.clone(), "elected-without-vote").with("option", only.clone()));
        return Ok(Outcome::Elected { elected: vec![only.clone()] });
    }
    validate_pair(tally, &pair)?;
    let indices: Vec<usize> = pair.iter().filter_map(|id| tally.index_of(id)).collect();
    if indices.len() < 2 {
        if let Replacement::Unknown(at, base) = &rule.replacement {
            return decide_sole_candidate(tally, (at, base), took_part, trace, replay);
        }
        // No candidate is left to complete the pair, and the law does not specify what follows.
        trace.add_step(Step::new(rule.replacement.citation().clone(), "pair-incomplete").with("options", pair));
        let answer = replay.choose(tally, trace, rule.replacement.citation(), QuestionKind::Winner, (&indices, 1))?;
        return Ok(
            answer.map_or_else(|unresolved| unresolved, |chosen| Outcome::Elected { elected: tally.ids(&chosen) })
        );
    }
    decide_among(tally, &indices, rule, trace, replay)
}

/// Checks the ballot paper of a second round whose first round is not available. It must have two named candidates, or
/// at least two if the second round `follows_tie`.
pub(super) fn validate_ballot(tally: &ConstituencyCount, follows_tie: bool) -> Result<(), Error> {
    let contenders = tally.contenders();
    let is_right_number = contenders.len() == 2 || (follows_tie && contenders.len() > 2);
    if is_right_number && tally.with_role(Role::WriteIn).next().is_none() {
        return Ok(());
    }
    let (contest, constituency) = (tally.contest.id.clone(), tally.constituency.id.clone());
    Err(Error::NoPair { contest, constituency, found: tally.ids(&contenders) })
}

/// Decides a second round with a sole candidate, who needs more than half of those who took part. Raises a flag,
/// because this rule is inferred.
fn decide_sole_candidate(
    tally: &ConstituencyCount,
    (citation, base): (&Citation, &Provision<Base>),
    took_part: Option<u64>,
    trace: &mut Trace,
    replay: &mut Replay,
) -> Result<Outcome, Error> {
    let took_part = match took_part {
        Some(took_part) => took_part,
        None => match resolve_base(tally, base.value, &base.at)? {
            Ok(resolved) => {
                trace.add_step(resolved.step);
                resolved.base
            }
            Err(account) => return Ok(missing_figure_outcome(account.name(), &base.at, trace)),
        },
    };
    trace.add_flag(Step::new(SOLE_CANDIDATE, "alone-in-second-round"));
    let rule = FirstRoundRule {
        threshold: Threshold::MAJORITY,
        citation: citation.clone(),
        fallback: Fallback::Runoff,
        postponement: None,
    };
    first_round(tally, took_part, &rule, trace, replay)
}

/// Elects the one of two or more `candidates` who has the most votes.
fn decide_among(
    tally: &ConstituencyCount,
    candidates: &[usize],
    rule: &SecondRoundRule,
    trace: &mut Trace,
    replay: &mut Replay,
) -> Result<Outcome, Error> {
    trace.add_step(match *candidates {
        [first, second] => Step::new(rule.citation.clone(), "second-round-pair")
            .with("first", tally.id(first))
            .with("second", tally.id(second)),
        _ => Step::new(rule.citation.clone(), "second-round-candidates").with("options", tally.ids(candidates)),
    });
    let mut ranked = candidates.to_vec();
    ranked.compact_sort_by_key(|&option| Reverse(tally.votes_for(option)));
    let [winner, other, ..] = ranked[..] else { return Ok(Outcome::NotElected) };
    if tally.votes_for(winner) == tally.votes_for(other) {
        ranked.retain(|&option| tally.votes_for(option) == tally.votes_for(winner));
        trace.add_step(
            Step::new(rule.citation.clone(), "second-round-tied")
                .with("options", tally.ids(&ranked))
                .with("votes", tally.votes_for(winner)),
        );
        // The law orders a repeat election only if the ballot paper had two candidates.
        if let Some(repeat_election) = rule.repeat_election.as_ref().filter(|_| candidates.len() == 2) {
            trace.add_step(Step::new(repeat_election.clone(), "repeat-election"));
            return Ok(Outcome::RepeatElection);
        }
        trace.add_step(Step::new(rule.citation.clone(), "law-silent"));
        let answer = replay.choose(tally, trace, &rule.citation, QuestionKind::Winner, (&ranked, 1))?;
        return Ok(
            answer.map_or_else(|unresolved| unresolved, |chosen| Outcome::Elected { elected: tally.ids(&chosen) })
        );
    }
    trace.add_step(
        Step::new(rule.citation.clone(), "second-round-elected")
            .with("option", tally.id(winner))
            .with("votes", tally.votes_for(winner))
            .with("other", tally.id(other))
            .with("other_votes", tally.votes_for(other)),
    );
    flag_against_all(tally, winner, &rule.citation, trace);
    Ok(Outcome::Elected { elected: vec![tally.id(winner)] })
}

/// Returns the runoff pair, replacing each candidate who dropped out with the next by first-round votes.
fn pair_after_drop_outs(
    tally: &ConstituencyCount,
    previous: &PreviousRound,
    between: &[Id],
    rule: &SecondRoundRule,
    trace: &mut Trace,
    replay: &mut Replay,
) -> Answer<Vec<Id>> {
    let first_count = &previous.tally;
    let contenders = first_count.contenders();
    for option in &previous.dropped_out {
        if !first_count.index_of(option).is_some_and(|place| contenders.contains(&place)) {
            return Err(Error::DropOutUnknown {
                contest: tally.contest.id.clone(),
                constituency: tally.constituency.id.clone(),
                option: (*option).clone(),
            });
        }
        trace.add_step(Step::new(rule.replacement.citation().clone(), "dropped-out").with("option", (*option).clone()));
    }
    let is_out = |id: &Id| previous.dropped_out.contains(&id);
    let mut pair: Vec<Id> = between.iter().filter(|id| !is_out(id)).cloned().collect();
    let reserves: Vec<usize> = contenders
        .into_iter()
        .filter(|&option| !between.contains(&first_count.id(option)) && !is_out(&first_count.id(option)))
        .collect();
    let vacancies = match pair.len() {
        0 => 2,
        1 => 1,
        _ => 0,
    };
    let at = rule.replacement.citation();
    match &rule.replacement {
        Replacement::NotReplaced(_) => return Ok(Ok(pair)),
        Replacement::Unknown(..) if vacancies > 0 && !reserves.is_empty() => {
            trace
                .add_step(Step::new(at.clone(), "replacement-not-at-hand").with("options", first_count.ids(&reserves)));
            match replay.choose_reading(tally, trace, at, &["next-by-votes", "nobody-replaces"])? {
                Err(unresolved) => return Ok(Err(unresolved)),
                Ok(reading) if reading == "nobody-replaces" => return Ok(Ok(pair)),
                Ok(_) => {}
            }
        }
        Replacement::Unknown(..) | Replacement::NextByVotes(_) => {}
    }
    let next = plurality(first_count.votes(), &reserves, vacancies);
    pair.extend(first_count.ids(&next.elected));
    let Some(tie) = next.tie else { return Ok(Ok(pair)) };
    let choose = u64::try_from(tie.choose).map_err(|_| tally.overflow_error())?;
    trace.add_step(
        Step::new(at.clone(), "runoff-pair-tied")
            .with("options", first_count.ids(&tie.among))
            .with("votes", tie.votes)
            .with("choose", choose),
    );
    let question = Question { kind: QuestionKind::RunoffPair, among: first_count.ids(&tie.among), choose };
    let chosen = replay.choose_by_id(tally, trace, at, question)?;
    Ok(chosen.map(|chosen| pair.into_iter().chain(chosen).collect()))
}

/// Checks that the second round's ballot paper has exactly the candidates in `pair`, in any order.
fn validate_pair(tally: &ConstituencyCount, pair: &[Id]) -> Result<(), Error> {
    let mut found = tally.ids(&tally.contenders());
    let mut expected = pair.to_vec();
    found.sort_unstable();
    expected.sort_unstable();
    if found == expected {
        return Ok(());
    }
    let (contest, constituency) = (tally.contest.id.clone(), tally.constituency.id.clone());
    Err(Error::PairDiffers { contest, constituency, expected: pair.to_vec(), found: tally.ids(&tally.contenders()) })
}

/// Resolves a tie for one seat with a recorded decision.
fn resolve_tied_winner(
    tally: &ConstituencyCount,
    among: &[usize],
    citation: &Citation,
    trace: &mut Trace,
    replay: &mut Replay,
) -> Result<Outcome, Error> {
    trace.add_step(
        Step::new(citation.clone(), "equal-votes-for-seats")
            .with("options", tally.ids(among))
            .with("votes", among.first().map_or(0, |&option| tally.votes_for(option)))
            .with("choose", 1),
    );
    let answer = replay.choose(tally, trace, citation, QuestionKind::Winner, (among, 1))?;
    Ok(answer.map_or_else(|unresolved| unresolved, |chosen| Outcome::Elected { elected: tally.ids(&chosen) }))
}

/// Raises a flag if "against all", which is never elected, has more votes than the leader.
pub(super) fn flag_against_all(tally: &ConstituencyCount, leader: usize, citation: &Citation, trace: &mut Trace) {
    let against_all: u64 = tally.with_role(Role::AgainstAll).map(|option| tally.votes_for(option)).sum();
    if against_all > tally.votes_for(leader) {
        trace.add_flag(
            Step::new(citation.clone(), "against-all-leads")
                .with("votes", against_all)
                .with("option", tally.id(leader))
                .with("option_votes", tally.votes_for(leader)),
        );
    }
}
