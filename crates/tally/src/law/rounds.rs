//! Two-round elections. A candidate who meets the threshold wins the first round. Otherwise the top two go to a second
//! round, which is decided by plurality.

use std::cmp::Reverse;

use super::annulment::{Quorum, decide_quorum};
use super::base::{base_citation, decide_with_edition_base, determine, record_base};
use super::constituency_count::{ConstituencyCount, Trace};
use super::edition::{Provision, SecondRoundTie};
use super::electorate::eligible_voters;
use super::plurality::tie_step;
use super::replay::{Answer, Replay};
use super::{Citation, DropOut, Edition, Error};
use crate::election::Role;
use crate::outcome::{Determination, Outcome, Question, QuestionKind, StepKey};
use crate::rules::Base;
use crate::rules::majority::{Majority, Pair, majority, runoff_pair};
use crate::rules::plurality::plurality;
use crate::share::Threshold;
use crate::text::Id;

/// The rule for a first round.
pub(super) struct FirstRoundRule {
    /// The share of the votes needed to win.
    pub(super) threshold: Threshold,
    /// The provision that sets the threshold.
    pub(super) citation: Citation,
    /// The procedure if nobody is elected.
    pub(super) fallback: Fallback,
    /// The provision that postpones an election with one candidate, or `None` if that is lawful.
    pub(super) postponement: Option<Citation>,
}

impl FirstRoundRule {
    /// Creates the rule that a majority elects, and that a second round follows otherwise.
    pub(super) fn majority(citation: &Citation) -> Self {
        Self {
            threshold: Threshold::MAJORITY,
            citation: citation.clone(),
            fallback: Fallback::Runoff,
            postponement: None,
        }
    }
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
    /// A second round. If there are only two contenders, the cited provision orders neither that nor a repeat election.
    RunoffOpenWithTwo(Citation),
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
    decide_with_edition_base(tally, edition, &rule.citation, replay, |base, trace, replay| {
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
) -> Answer<Outcome> {
    let contenders = tally.contenders();
    if base == 0 {
        trace.add_step(rule.citation.step(StepKey::NobodyTookPart));
        return Ok(Outcome::NotElected);
    }
    if let [only] = contenders[..] {
        let flag = match &rule.postponement {
            Some(citation) => citation.step(StepKey::OneCandidateAgainstLawOnElections),
            None => rule.citation.step(StepKey::OneCandidate),
        };
        trace.add_flag(flag.with("option", tally.id(only)));
    }
    let share_step = |key, option: usize| {
        let votes = tally.votes_for(option);
        rule.citation.step(key).with("option", tally.id(option)).with("votes", votes).comparing(
            votes,
            base,
            rule.threshold,
        )
    };
    match majority(tally.votes(), &contenders, base, rule.threshold) {
        Majority::NoContender => Ok(Outcome::NotElected),
        Majority::Elected { winner, .. } => {
            trace.add_step(share_step(StepKey::MajorityReached, winner));
            flag_against_all(tally, winner, &rule.citation, trace);
            Ok(Outcome::Elected { elected: vec![tally.id(winner)] })
        }
        Majority::Tied { tie, .. } => {
            for &option in &tie.among {
                trace.add_step(share_step(StepKey::MajorityReached, option));
            }
            trace.add_step(tie_step(tally, &tie, &rule.citation, StepKey::EqualVotesForSeats));
            choose_winner(tally, &tie.among, &rule.citation, trace, replay)
        }
        Majority::Missed { leader, .. } => {
            trace.add_step(share_step(StepKey::MajorityMissed, leader));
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
) -> Answer<Outcome> {
    match &rule.fallback {
        Fallback::NoRunoff => {
            trace.add_step(rule.citation.step(StepKey::NoSecondRound));
            return Ok(Outcome::NotElected);
        }
        Fallback::RunoffUnlessTwo(citation) if contenders.len() == 2 => {
            trace.add_step(citation.step(StepKey::RepeatElection));
            return Ok(Outcome::RepeatElection);
        }
        Fallback::RunoffWithConflict(citation) if contenders.len() == 2 => {
            trace.add_flag(citation.step(StepKey::TwoCandidatesConflict));
        }
        Fallback::RunoffOpenWithTwo(citation) if contenders.len() == 2 => {
            trace.add_step(citation.step(StepKey::TwoCandidatesOpen));
            if replay.choose_reading(tally, trace, citation, &["runoff", "repeat-election"])? == "repeat-election" {
                return Ok(Outcome::RepeatElection);
            }
        }
        _ => {}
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
) -> Answer<Outcome> {
    let pair = match runoff_pair(tally.votes(), contenders) {
        Pair::Found(pair) => pair.to_vec(),
        Pair::TooFew(_) => {
            trace.add_step(citation.step(StepKey::NoPair));
            return Ok(Outcome::NotElected);
        }
        Pair::Tied { certain, tie } => {
            trace.add_step(tie_step(tally, &tie, citation, StepKey::RunoffPairTied));
            let chosen = replay.choose(tally, trace, citation, QuestionKind::RunoffPair, (&tie.among, tie.choose))?;
            certain.into_iter().chain(chosen).collect()
        }
    };
    let [first, second] = pair[..] else { return Ok(Outcome::NotElected) };
    trace.add_step(
        citation
            .step(StepKey::RunoffPair)
            .with("first", tally.id(first))
            .with("first_votes", tally.votes_for(first))
            .with("second", tally.id(second))
            .with("second_votes", tally.votes_for(second)),
    );
    Ok(Outcome::Runoff { between: tally.ids(&pair) })
}

/// The rule for a second round.
pub(super) struct SecondRoundRule {
    /// The provision that elects the candidate with more votes.
    pub(super) citation: Citation,
    /// The rule for replacing a candidate who drops out.
    pub(super) replacement: Replacement,
    /// The provision that repeats the election after a tie, or `None` if the law is silent.
    pub(super) repeat_election: Option<Citation>,
    /// The further conditions that held until May 1999.
    pub(super) conditions: Option<RunoffConditions>,
}

/// A quorum of more than half of the voters, and the least share of the votes that elects.
pub(super) struct RunoffConditions {
    /// The provision of the quorum, or `None` if the caller checks it.
    pub(super) quorum: Option<Citation>,
    pub(super) least: Provision<Threshold>,
    pub(super) base: Provision<Base>,
}

/// The rule for replacing a candidate who drops out of a second round, with its citation.
pub(super) enum Replacement {
    /// The candidate with the next most votes takes the place.
    NextByVotes(Citation),
    /// There is no replacement, and the remaining candidate is elected without a vote.
    NotReplaced(Citation),
    /// There is no replacement, and the remaining candidate needs more than half of the given base.
    Alone(Citation, Provision<Base>),
    /// The law provides no replacement, and does not say what follows.
    Open(Citation),
    /// Releases up to 0.7 did not have the text. Contains the provision that calls the second round, and the base of
    /// the percentages.
    Unknown(Citation, Provision<Base>),
}

impl Replacement {
    fn citation(&self) -> &Citation {
        let (Self::NextByVotes(at)
        | Self::NotReplaced(at)
        | Self::Alone(at, _)
        | Self::Open(at)
        | Self::Unknown(at, _)) = self;
        at
    }
}

impl SecondRoundRule {
    /// Creates the rule for an edition. `repeat_voting` cites the replacement of candidates and `repeat_election` cites
    /// the repetition after a tie.
    pub(super) fn from_edition(
        edition: &Edition,
        citation: Citation,
        repeat_voting: Citation,
        repeat_election: Citation,
    ) -> Self {
        let repeat_election =
            (edition.second_round_tie().value == SecondRoundTie::RepeatElection).then_some(repeat_election);
        let base = base_provision(edition, &citation);
        let replacement = match edition.drop_out() {
            DropOut::NextByVotes => Replacement::NextByVotes(repeat_voting),
            DropOut::Nobody => Replacement::Alone(repeat_voting, base),
            DropOut::NotAtHand => Replacement::Unknown(citation.clone(), base),
        };
        Self { citation, replacement, repeat_election, conditions: None }
    }

    /// Adds the edition's conditions for the kind of `tally`. They cite `result` for the share, and `quorum`.
    pub(super) fn with_conditions(
        self,
        tally: &ConstituencyCount,
        edition: &Edition,
        (quorum, result): (Option<Citation>, Citation),
    ) -> Self {
        let base = base_provision(edition, &self.citation);
        let conditions = edition.runoff_least(&tally.contest.kind).map(|least| RunoffConditions {
            quorum,
            least: Provision { at: result, ..least.clone() },
            base,
        });
        Self { conditions, ..self }
    }
}

fn base_provision(edition: &Edition, citation: &Citation) -> Provision<Base> {
    Provision { value: edition.base().value, at: base_citation(edition, citation).clone(), source: String::new() }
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
    determine(tally, |trace| decide_runoff(tally, previous, RunoffTerms { rule, took_part: None }, trace, replay))
}

/// The rule of a second round, and its turnout if the caller has determined it.
#[derive(Clone, Copy)]
pub(super) struct RunoffTerms<'a> {
    pub rule: &'a SecondRoundRule,
    pub took_part: Option<u64>,
}

/// Decides a second round that is known to be valid. `took_part` is the turnout, if already determined.
pub(super) fn decide_runoff(
    tally: &ConstituencyCount,
    previous: Option<&PreviousRound>,
    RunoffTerms { rule, took_part }: RunoffTerms,
    trace: &mut Trace,
    replay: &mut Replay,
) -> Answer<Outcome> {
    let Some(previous) = previous else {
        let took_part = check_runoff_quorum(tally, None, RunoffTerms { rule, took_part }, trace, replay)?;
        return decide_among(tally, (&tally.contenders(), took_part), rule, trace, replay);
    };
    let between = match &previous.determination.outcome {
        Outcome::Runoff { between } => between,
        Outcome::Unresolved { question } => {
            trace.add_step(rule.citation.step(StepKey::SecondRoundWaits));
            return Ok(Outcome::Unresolved { question: question.clone() });
        }
        _ => {
            let (contest, constituency) = (tally.contest.id.clone(), tally.constituency.id.clone());
            return Err(Error::SecondRoundNotCalled { contest, constituency }.into());
        }
    };
    let pair = pair_after_drop_outs(tally, FirstPair { previous, between }, rule, trace, replay)?;
    if let (Replacement::NotReplaced(at), [only]) = (&rule.replacement, &pair[..]) {
        trace.add_step(at.step(StepKey::ElectedWithoutVote).with("option", only.clone()));
        return Ok(Outcome::Elected { elected: vec![only.clone()] });
    }
    validate_pair(tally, &pair)?;
    let indices: Vec<usize> = pair.iter().filter_map(|id| tally.index_of(id)).collect();
    let took_part = check_runoff_quorum(tally, Some(&previous.tally), RunoffTerms { rule, took_part }, trace, replay)?;
    if indices.len() < 2 {
        if let Replacement::Alone(at, base) | Replacement::Unknown(at, base) = &rule.replacement {
            let took_part = took_part.map_or_else(|| record_base(tally, base.value, &base.at, trace), Ok)?;
            return first_round(tally, took_part, &FirstRoundRule::majority(at), trace, replay);
        }
        // No candidate is left to complete the pair, and the law does not specify what follows.
        trace.add_step(rule.replacement.citation().step(StepKey::PairIncomplete).with("options", pair));
        return choose_winner(tally, &indices, rule.replacement.citation(), trace, replay);
    }
    decide_among(tally, (&indices, took_part), rule, trace, replay)
}

/// Checks the quorum of a second round, if it has one. Returns the number of those who took part, if it is known.
fn check_runoff_quorum(
    tally: &ConstituencyCount,
    first: Option<&ConstituencyCount>,
    RunoffTerms { rule, took_part }: RunoffTerms,
    trace: &mut Trace,
    replay: &mut Replay,
) -> Answer<Option<u64>> {
    let Some(RunoffConditions { quorum: Some(citation), base, .. }) = &rule.conditions else { return Ok(took_part) };
    let took_part = record_base(tally, base.value, &base.at, trace)?;
    let entitled = eligible_voters(tally, first, citation, trace)?;
    decide_quorum(tally, Quorum { took_part, entitled, threshold: Threshold::MAJORITY, citation }, trace, replay)?;
    Ok(Some(took_part))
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

/// Elects the one of two or more `candidates` who has the most votes.
fn decide_among(
    tally: &ConstituencyCount,
    (candidates, took_part): (&[usize], Option<u64>),
    rule: &SecondRoundRule,
    trace: &mut Trace,
    replay: &mut Replay,
) -> Answer<Outcome> {
    trace.add_step(match *candidates {
        [first, second] => {
            rule.citation.step(StepKey::SecondRoundPair).with("first", tally.id(first)).with("second", tally.id(second))
        }
        _ => rule.citation.step(StepKey::SecondRoundCandidates).with("options", tally.ids(candidates)),
    });
    let mut ranked = candidates.to_vec();
    ranked.sort_by_key(|&option| Reverse(tally.votes_for(option)));
    let [winner, other, ..] = ranked[..] else { return Ok(Outcome::NotElected) };
    if let (Some(RunoffConditions { least, .. }), Some(took_part)) = (&rule.conditions, took_part) {
        let (votes, is_met) = (tally.votes_for(winner), least.value.is_met(tally.votes_for(winner), took_part));
        let step = least.at.step(if is_met { StepKey::RunoffShareReached } else { StepKey::RunoffShareMissed });
        trace.add_step(step.with("option", tally.id(winner)).with("votes", votes).comparing(
            votes,
            took_part,
            least.value,
        ));
        if !is_met {
            return Ok(Outcome::NotElected);
        }
    }
    if tally.votes_for(winner) == tally.votes_for(other) {
        ranked.retain(|&option| tally.votes_for(option) == tally.votes_for(winner));
        trace.add_step(
            rule.citation
                .step(StepKey::SecondRoundTied)
                .with("options", tally.ids(&ranked))
                .with("votes", tally.votes_for(winner)),
        );
        // The law orders a repeat election only if the ballot paper had two candidates.
        if let Some(repeat_election) = rule.repeat_election.as_ref()
            && candidates.len() == 2
        {
            trace.add_step(repeat_election.step(StepKey::RepeatElection));
            return Ok(Outcome::RepeatElection);
        }
        trace.add_step(rule.citation.step(StepKey::LawSilent));
        return choose_winner(tally, &ranked, &rule.citation, trace, replay);
    }
    trace.add_step(
        rule.citation
            .step(StepKey::SecondRoundElected)
            .with("option", tally.id(winner))
            .with("votes", tally.votes_for(winner))
            .with("other", tally.id(other))
            .with("other_votes", tally.votes_for(other)),
    );
    flag_against_all(tally, winner, &rule.citation, trace);
    Ok(Outcome::Elected { elected: vec![tally.id(winner)] })
}

/// The first round, with the candidates that it sent to the second.
#[derive(Clone, Copy)]
struct FirstPair<'a> {
    previous: &'a PreviousRound<'a>,
    between: &'a [Id],
}

/// Returns the runoff pair, replacing each candidate who dropped out with the next by first-round votes.
fn pair_after_drop_outs(
    tally: &ConstituencyCount,
    FirstPair { previous, between }: FirstPair,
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
            }
            .into());
        }
        trace.add_step(rule.replacement.citation().step(StepKey::DroppedOut).with("option", (*option).clone()));
    }
    let is_out = |id: &Id| previous.dropped_out.contains(&id);
    let mut pair: Vec<Id> = between.iter().filter(|id| !is_out(id)).cloned().collect();
    let reserves: Vec<usize> = contenders
        .into_iter()
        .filter(|&option| !between.contains(&first_count.id(option)) && !is_out(&first_count.id(option)))
        .collect();
    let vacancies = 2_u64.saturating_sub(pair.len() as u64);
    let at = rule.replacement.citation();
    match &rule.replacement {
        Replacement::NotReplaced(_) | Replacement::Alone(..) | Replacement::Open(_) => return Ok(pair),
        Replacement::Unknown(..) if vacancies > 0 && !reserves.is_empty() => {
            trace.add_step(at.step(StepKey::ReplacementNotAtHand).with("options", first_count.ids(&reserves)));
            if replay.choose_reading(tally, trace, at, &["next-by-votes", "nobody-replaces"])? == "nobody-replaces" {
                return Ok(pair);
            }
        }
        Replacement::Unknown(..) | Replacement::NextByVotes(_) => {}
    }
    let next = plurality(first_count.votes(), &reserves, vacancies);
    pair.extend(first_count.ids(&next.elected));
    let Some(tie) = next.tie else { return Ok(pair) };
    trace.add_step(tie_step(first_count, &tie, at, StepKey::RunoffPairTied));
    let question =
        Question { kind: QuestionKind::RunoffPair, among: first_count.ids(&tie.among), choose: tie.choose as u64 };
    pair.extend(replay.choose_by_id(tally, trace, at, question)?);
    Ok(pair)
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

/// Elects the one of `among` whom a recorded decision chooses.
fn choose_winner(
    tally: &ConstituencyCount,
    among: &[usize],
    citation: &Citation,
    trace: &mut Trace,
    replay: &mut Replay,
) -> Answer<Outcome> {
    let chosen = replay.choose(tally, trace, citation, QuestionKind::Winner, (among, 1))?;
    Ok(Outcome::Elected { elected: tally.ids(&chosen) })
}

/// Raises a flag if "against all", which is never elected, has more votes than the leader.
pub(super) fn flag_against_all(tally: &ConstituencyCount, leader: usize, citation: &Citation, trace: &mut Trace) {
    let against_all = tally.votes_with_role(Role::AgainstAll);
    if against_all > tally.votes_for(leader) {
        trace.add_flag(
            citation
                .step(StepKey::AgainstAllLeads)
                .with("votes", against_all)
                .with("option", tally.id(leader))
                .with("option_votes", tally.votes_for(leader)),
        );
    }
}
