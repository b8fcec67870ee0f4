//! The entry points that decide an election from its count.
//!
//! A first round is decided before its second round, whatever their order in the election. Constituencies are decided
//! independently, unless there is a national threshold. A recorded decision is applied if it answers an open question,
//! and rejected otherwise.

use serde::{Deserialize, Serialize};

use super::base::{build_determination, missing_figure_determination};
use super::constituency_count::{ConstituencyCount, Trace};
use super::edition::{ConstituencyRule, Known, MaslikhatSeats, Provision};
use super::national::NationalTotals;
use super::referendum::{self, Regions};
use super::replay::{Replay, unused_decision_error};
use super::rounds::{PreviousRound, validate_ballot};
use super::{
    Citation, Edition, Error, akim, annulment, custom, majilis, maslikhat, others, president, recall, refusal, senate,
};
use crate::count::ContestSums;
use crate::election::{Constituency, Contest, ContestKind, Election, Region, Role, Round};
use crate::outcome::{Determination, Outcome, RecordedDecision, StepKey};
use crate::rules::{CustomRule, ListSettings};
use crate::text::Id;

/// A contest with all the inputs needed to decide it.
#[derive(Clone, Copy, Debug)]
pub struct Case<'a> {
    /// The contest.
    pub contest: &'a Contest,
    /// The sums of the contest.
    pub sums: &'a ContestSums,
    /// For a second round, the first round with its sums and determinations.
    pub first_round: Option<(&'a Contest, &'a ContestSums, &'a [Determination])>,
    /// The regions of the election. Empty if the election does not list them.
    pub regions: &'a [Region],
    /// The recorded decisions. Decisions for other contests are ignored.
    pub decisions: &'a [RecordedDecision],
}

/// The result of one contest.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ContestResult {
    /// The contest.
    pub contest: Id,
    /// One determination for each constituency, in the contest's order.
    pub determinations: Vec<Determination>,
}

/// Decides every contest of an election, in the election's order.
///
/// `sums` must contain one entry for each contest, in any order. Every recorded decision must answer a question raised
/// by one of the contests.
///
/// # Errors
///
/// Returns an error if a contest has no sums, a second round's first round is missing, a decision refers to an unknown
/// contest, or [`decide()`] fails for any contest.
///
/// # Examples
///
/// ```
/// use saylau_tally::count::{Account, ContestCount, Count, StationCount};
/// use saylau_tally::election::{BallotOption, Constituency, Contest, ContestKind, Election, Role, Round};
/// use saylau_tally::law::{Edition, decide_election};
/// use saylau_tally::outcome::Outcome;
/// use saylau_tally::text::{Id, Text};
///
/// let option = |id: &str, role| {
///     Ok::<_, saylau_tally::text::IdError>(BallotOption {
///         id: Id::new(id)?,
///         name: Text::same(id),
///         role,
///         registered: None,
///         candidates: None,
///         party: None,
///     })
/// };
/// let nation = Constituency {
///     id: Id::nation(),
///     name: Text::same("the nation"),
///     region: None,
///     seats: None,
///     entitled: Some(8_933_225),
///     options: vec![option("yes", Role::Yes)?, option("no", Role::No)?].into(),
/// };
/// let contest = Contest {
///     id: Id::new("constitution")?,
///     title: Text::same("Constitution"),
///     kind: ContestKind::Referendum { amends_constitution: Some(true), announced_regions: None },
///     round: Round::First,
///     votes_each: 1,
///     quorum: None,
///     lists: Default::default(),
///     ranked: false,
///     annulments: Vec::new(),
///     constituencies: vec![nation].into(),
/// };
/// let station = StationCount {
///     station: Id::new("all")?,
///     region: None,
///     constituency: Id::nation(),
///     count: Count::of_station(vec![7_212_773, 800_839], [(Account::Invalid, 78_103)]),
/// };
/// let count = ContestCount { contest: contest.id.clone(), stations: vec![station] };
/// let election = Election {
///     id: Id::new("referendum-1995")?,
///     title: Text::same("Referendum"),
///     date: "1995-08-30".parse()?,
///     edition: None,
///     part: None,
///     regions: vec![],
///     parties: vec![],
///     contests: vec![contest].into(),
/// };
/// // No edition was in force on that day yet, so select one by name.
/// let edition = Edition::named("1998").ok_or("no such edition")?;
/// let results = decide_election(&election, &[count.sums()?], &[], edition)?;
/// assert_eq!(results[0].determinations[0].outcome, Outcome::Adopted);
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
pub fn decide_election(
    election: &Election,
    sums: &[ContestSums],
    decisions: &[RecordedDecision],
    edition: &Edition,
) -> Result<Vec<ContestResult>, Error> {
    let find_sums = |contest: &Id| {
        let found = sums.iter().find(|sums| &sums.contest == contest);
        found.ok_or_else(|| Error::SumsMissing { contest: contest.clone() })
    };
    if election.part.is_some() {
        let figures = |contest: &Contest| partial_result(contest, find_sums(&contest.id)?);
        return match decisions.first() {
            Some(unused) => Err(unused_decision_error(unused)),
            None => election.contests.iter().map(figures).collect(),
        };
    }
    let mut decided: Vec<Option<Vec<Determination>>> = vec![None; election.contests.len()];
    let is_first = |contest: &Contest| contest.round == Round::First;
    let order = (0..election.contests.len()).filter(|&index| is_first(&election.contests[index]));
    let order = order.chain((0..election.contests.len()).filter(|&index| !is_first(&election.contests[index])));
    for index in order {
        let contest = &election.contests[index];
        let first_round = match contest.first_round() {
            None => None,
            Some(follows) => {
                let first = election.contests.iter().position(|other| &other.id == follows && is_first(other));
                let earlier = first.and_then(|first| Some((&election.contests[first], decided[first].as_deref()?)));
                let missing = || Error::FirstRoundMissing { contest: contest.id.clone(), follows: follows.clone() };
                let (first, determinations) = earlier.ok_or_else(missing)?;
                Some((first, find_sums(&first.id)?, determinations))
            }
        };
        let case = Case { contest, sums: find_sums(&contest.id)?, first_round, regions: &election.regions, decisions };
        let mut determinations = decide(case, edition)?;
        if let Some(first) = determinations.first_mut() {
            maslikhat::flag_without_lists(&election.contests, edition, index, &mut first.flags);
        }
        decided[index] = Some(determinations);
    }
    if let Some(unused) = decisions.iter().find(|decision| election.contest(&decision.contest).is_none()) {
        return Err(unused_decision_error(unused));
    }
    let results = election.contests.iter().zip(decided);
    Ok(results
        .map(|(contest, determinations)| ContestResult {
            contest: contest.id.clone(),
            determinations: determinations.unwrap_or_default(),
        })
        .collect())
}

/// Returns the result of a contest in a partial election. The sums are validated against the ballot papers, but nothing
/// is decided.
fn partial_result(contest: &Contest, sums: &ContestSums) -> Result<ContestResult, Error> {
    let determine = |constituency| {
        let mut trace = Trace::default();
        trace.add_step(Citation::custom().step(StepKey::PartOfAnElection));
        Ok(build_determination(
            &ConstituencyCount::new(contest, constituency, sums, &ListSettings::new())?,
            Outcome::Figures,
            trace,
        ))
    };
    let determinations = contest.constituencies.iter().map(determine).collect::<Result<_, Error>>()?;
    Ok(ContestResult { contest: contest.id.clone(), determinations })
}

/// Decides one contest and returns one determination for each constituency, in the contest's order.
///
/// # Errors
///
/// Returns an error if:
///
/// - the edition has no rule for the contest's kind or round;
/// - the constituencies, options, seats or sums do not match the rule;
/// - a second round is inconsistent with its first round;
/// - a recorded decision for the contest does not answer an open question; or
/// - the arithmetic overflows.
pub fn decide(case: Case, edition: &Edition) -> Result<Vec<Determination>, Error> {
    let contest = case.contest;
    validate_kind(contest, edition)?;
    validate_constituencies(contest)?;
    let is_known = |id: &Id| contest.constituency(id).is_some();
    let unused =
        case.decisions.iter().find(|decision| decision.contest == contest.id && !is_known(&decision.constituency));
    if let Some(unused) = unused {
        return Err(unused_decision_error(unused));
    }
    validate_dropped_out(contest)?;
    let settings = &contest.lists;
    let nation =
        contest.has_national_threshold().then(|| NationalTotals::new(contest, case.sums, settings)).transpose()?;
    let mut determinations = Vec::with_capacity(contest.constituencies.len());
    for constituency in &contest.constituencies {
        let tally = ConstituencyCount::new(contest, constituency, case.sums, settings)?;
        let mut replay = Replay::new(case.decisions, &contest.id, &constituency.id);
        let is_annulled = contest.is_annulled_in(&constituency.id, case.sums);
        let mut determination = match &contest.round {
            _ if is_annulled => annulment::leave_open(&tally, edition),
            // Only the first preferences were counted.
            _ if contest.ranked => missing_figure_determination(&tally, "preferences", &Citation::custom()),
            Round::First => first_round(&tally, &case, nation.as_ref(), edition, &mut replay)?,
            Round::Second { .. } => second_round(&tally, &case, edition, &mut replay)?,
        };
        replay.ensure_all_used()?;
        if !is_annulled {
            flag_unexpected_options(&tally, edition, &mut determination);
            others::record_steps(&tally, &mut determination);
            refusal::leave_seats_empty(&tally, &mut determination);
        }
        annulment::record_steps(&tally, case.regions, edition, &mut determination);
        determinations.push(determination);
    }
    Ok(determinations)
}

fn first_round(
    tally: &ConstituencyCount,
    case: &Case,
    nation: Option<&NationalTotals>,
    edition: &Edition,
    replay: &mut Replay,
) -> Result<Determination, Error> {
    match &tally.contest.kind {
        ContestKind::Custom(_) => {}
        ContestKind::Referendum { .. } | ContestKind::Recall => tally.validate_question()?,
        ContestKind::MajilisList | ContestKind::Maslikhat { .. } => tally.validate_contenders()?,
        _ => {
            tally.validate_contenders()?;
            tally.validate_seats(1)?;
        }
    }
    match &tally.contest.kind {
        ContestKind::President => president::decide_first_round(tally, edition, replay),
        ContestKind::MajilisList => {
            tally.validate_seats(edition.list_seats().value)?;
            majilis::decide_lists(tally, edition, replay)
        }
        ContestKind::MajilisConstituency => match edition.constituency_rule().value {
            ConstituencyRule::Majority => majilis::decide_first_round(tally, edition, replay),
            ConstituencyRule::Plurality | ConstituencyRule::None => majilis::decide_plurality(tally, edition, replay),
        },
        ContestKind::Senate => senate::decide_first_round(tally, edition, replay),
        ContestKind::Akim => akim::decide_first_round(tally, edition, replay),
        ContestKind::Maslikhat { level, by } => maslikhat::decide_first_round(tally, (*level, *by), edition, replay),
        ContestKind::Referendum { amends_constitution, announced_regions } => {
            let regions = Regions {
                sums: case.sums,
                listed: case.regions,
                amends_constitution: *amends_constitution,
                announced: announced_regions.as_ref(),
            };
            referendum::decide(tally, &regions, edition, replay)
        }
        ContestKind::Recall => recall::decide(tally, edition, replay),
        ContestKind::Custom(rule) => custom::decide_first_round(tally, (rule, edition), nation, replay),
    }
}

fn second_round(
    tally: &ConstituencyCount,
    case: &Case,
    edition: &Edition,
    replay: &mut Replay,
) -> Result<Determination, Error> {
    tally.validate_contenders()?;
    tally.validate_seats(1)?;
    let previous = previous_round(tally, case, edition)?;
    let previous = previous.as_ref();
    let mut determination = match &tally.contest.kind {
        ContestKind::President => president::decide_second_round(tally, previous, edition, replay),
        ContestKind::MajilisConstituency => majilis::decide_second_round(tally, previous, edition, replay),
        ContestKind::Senate => senate::decide_second_round(tally, previous, edition, replay),
        ContestKind::Maslikhat { .. } => maslikhat::decide_second_round(tally, previous, edition, replay),
        ContestKind::Akim => akim::decide_second_round(tally, previous, edition, replay),
        _ => custom::decide_second_round(tally, previous, replay),
    }?;
    let pair = determination.steps.iter().find(|step| step.key == StepKey::SecondRoundPair);
    if let (None, Some(step)) = (previous, pair.or(determination.steps.last())) {
        determination.flags.push(step.citation.step(StepKey::FirstRoundNotGiven));
    }
    Ok(determination)
}

/// Returns `true` if a second round is of the same kind as the first. A maslikhat's second round need not repeat the
/// level or how the seats are filled.
fn is_same_kind(first: &ContestKind, second: &ContestKind) -> bool {
    matches!((first, second), (ContestKind::Maslikhat { .. }, ContestKind::Maslikhat { .. })) || first == second
}

/// Returns the first round of the same constituency. Returns `None` if it is not available, in which case the ballot
/// paper alone identifies the candidates.
fn previous_round<'a>(
    tally: &ConstituencyCount<'a>,
    case: &Case<'a>,
    edition: &'a Edition,
) -> Result<Option<PreviousRound<'a>>, Error> {
    let (contest, constituency) = (tally.contest, tally.constituency);
    let Round::Second { follows, dropped_out } = &contest.round else {
        return Err(Error::RoundUnknown { contest: contest.id.clone() });
    };
    if contest.first_round().is_none() && dropped_out.is_empty() {
        let follows_tie = contest.kind == ContestKind::Akim
            || (contest.kind == ContestKind::MajilisConstituency && edition.constituency_repeat_voting().is_some());
        return validate_ballot(tally, follows_tie).map(|()| None);
    }
    let missing = || Error::FirstRoundMissing { contest: contest.id.clone(), follows: follows.clone() };
    let (first, sums, determinations) = case.first_round.ok_or_else(missing)?;
    if &first.id != follows || !is_same_kind(&first.kind, &contest.kind) || first.round != Round::First {
        return Err(missing());
    }
    let not_called = || {
        let (contest, constituency) = (contest.id.clone(), constituency.id.clone());
        Error::SecondRoundNotCalled { contest, constituency }
    };
    let first_constituency = first.constituency(&constituency.id).ok_or_else(not_called)?;
    let determination = first.determination(determinations, constituency.id.as_str());
    Ok(Some(PreviousRound {
        tally: ConstituencyCount::new(first, first_constituency, sums, &first.lists)?,
        determination: determination.ok_or_else(not_called)?,
        dropped_out: dropped_out
            .iter()
            .filter(|withdrawal| withdrawal.constituency == constituency.id)
            .map(|withdrawal| &withdrawal.option)
            .collect(),
    }))
}

/// Returns an error if the edition has no rule for the contest's kind and round.
///
/// # Errors
///
/// Returns the error that deciding the contest would give, whatever its votes.
pub fn validate_kind(contest: &Contest, edition: &Edition) -> Result<(), Error> {
    let unknown = |kind, at: &Citation, missing: &str| {
        let (contest, edition) = (contest.id.clone(), edition.name().to_owned());
        Err(Error::KindUnknown { contest, kind, edition, at: at.clone(), missing: missing.to_owned() })
    };
    let allows_runoff = match &contest.kind {
        ContestKind::President => true,
        ContestKind::MajilisConstituency => {
            let Provision { value, at, source } = edition.constituency_rule();
            if *value == ConstituencyRule::None {
                return unknown("majilis-constituency", at, source);
            }
            *value == ConstituencyRule::Majority || edition.constituency_repeat_voting().is_some()
        }
        ContestKind::Senate => {
            let Provision { at, source, .. } = edition.senators_per_region();
            if !edition.has_senate() {
                return unknown("senate", at, source);
            }
            true
        }
        ContestKind::Akim if !akim::is_elected(edition) => {
            return Err(Error::AkimNotElected { contest: contest.id.clone() });
        }
        ContestKind::Akim => akim::has_repeat_voting(edition),
        ContestKind::Maslikhat { .. } => {
            edition.maslikhat_repeat_voting().value
                || matches!(edition.maslikhat_seats().value, MaslikhatSeats::Majority | MaslikhatSeats::NotAtHand)
        }
        ContestKind::Referendum { .. } => {
            let Provision { value, at, source } = edition.referendum_rule();
            if *value == Known::No {
                return unknown("referendum", at, source);
            }
            false
        }
        ContestKind::Recall if !edition.has_recall() => return Err(Error::NoRecall { contest: contest.id.clone() }),
        ContestKind::MajilisList | ContestKind::Recall => false,
        ContestKind::Custom(rule) => matches!(rule, CustomRule::Majority { runoff: true, .. }),
    };
    if contest.round != Round::First && !allows_runoff {
        return Err(Error::RoundUnknown { contest: contest.id.clone() });
    }
    Ok(())
}

/// Returns an error if a candidate drops out of a constituency that has no second round.
fn validate_dropped_out(contest: &Contest) -> Result<(), Error> {
    let Round::Second { dropped_out, .. } = &contest.round else { return Ok(()) };
    match dropped_out.iter().find(|withdrawal| contest.constituency(&withdrawal.constituency).is_none()) {
        Some(withdrawal) => Err(Error::DropOutUnknown {
            contest: contest.id.clone(),
            constituency: withdrawal.constituency.clone(),
            option: withdrawal.option.clone(),
        }),
        None => Ok(()),
    }
}

/// Checks that presidential, party-list and referendum contests are nationwide (Law on Elections, Art. 21).
fn validate_constituencies(contest: &Contest) -> Result<(), Error> {
    let national =
        matches!(contest.kind, ContestKind::President | ContestKind::MajilisList | ContestKind::Referendum { .. });
    let is_nation = |constituency: &Constituency| constituency.id == Id::nation();
    if national && !(contest.constituencies.len() == 1 && contest.constituencies.iter().all(is_nation)) {
        return Err(Error::NotTheNation { contest: contest.id.clone() });
    }
    Ok(())
}

/// Flags options that the law does not provide for: "against all" in an edition without it, and withdrawn candidates.
/// Their votes are still counted.
fn flag_unexpected_options(tally: &ConstituencyCount, edition: &Edition, determination: &mut Determination) {
    let Some(citation) = determination.steps.first().map(|step| step.citation.clone()) else { return };
    let custom = matches!(tally.contest.kind, ContestKind::Custom(_));
    if !custom && !edition.against_all() && tally.with_role(Role::AgainstAll).next().is_some() {
        determination.flags.push(citation.step(StepKey::AgainstAllUnforeseen));
    }
    for option in tally.with_role(Role::Withdrawn) {
        let flag = if tally.contest.ranked_reading().is_some() {
            citation.step(StepKey::WithdrawnPassedOver)
        } else {
            citation.step(StepKey::WithdrawnOnBallot).with("votes", tally.votes_for(option))
        };
        determination.flags.push(flag.with("option", tally.id(option)));
    }
}
