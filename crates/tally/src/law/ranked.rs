//! Ranked contests: their rounds, recorded lots, and the paths that a record stores instead of full rankings.

use super::base::{build_determination, missing_figure_determination};
use super::constituency_count::{ConstituencyCount, Trace};
use super::replay::{Replay, Stop};
use super::{Citation, Error};
use crate::count::{Account, ContestSums, Rankings};
use crate::election::{Election, Role};
use crate::outcome::{Determination, Outcome, Question, RankedRound, RecordedDecision, Step, StepKey};
use crate::rules::ListSettings;
use crate::rules::ranked::{self, Counted, Method, Path, Round, Tie, Ties};
use crate::text::Id;

/// Counts the `rankings` of an election and stores the resulting paths in `sums`, from which the election can then be
/// decided.
///
/// # Errors
///
/// Returns an error if the sums do not match a ballot paper, a recorded decision does not match its tie, or the
/// arithmetic overflows.
pub fn keep_paths(
    election: &Election,
    sums: &mut [ContestSums],
    rankings: &Rankings,
    decisions: &[RecordedDecision],
) -> Result<(), Error> {
    for sums in sums {
        let Some((contest, rankings)) = election.contest(&sums.contest).zip(rankings.get(&sums.contest)) else {
            continue;
        };
        for constituency in &contest.constituencies {
            let Some((rule, rankings)) = contest.ranked_method(constituency).zip(rankings.get(&constituency.id)) else {
                continue;
            };
            let mut replay = Replay::new(decisions, &contest.id, &constituency.id);
            let (counted, _) = count(
                &ConstituencyCount::new(contest, constituency, sums, &ListSettings::new())?,
                rule,
                rankings,
                &mut replay,
            )?;
            sums.paths.insert(constituency.id.clone(), counted.paths);
        }
    }
    Ok(())
}

/// Decides a constituency from its paths. The paths must match the first preferences, and counting them must reproduce
/// them.
pub(super) fn decide(
    tally: &ConstituencyCount,
    (method, ties): (Method, Ties),
    replay: &mut Replay,
) -> Result<Determination, Error> {
    tally.validate_contenders()?;
    tally.validate_seats(method.seats().max(1))?;
    let has_valid_roles = tally.with_role(Role::AgainstAll).count() == 0 && tally.with_role(Role::WriteIn).count() <= 1;
    tally.ensure_roles(
        has_valid_roles && method.seats() > 0,
        "expected a seat, candidates, and at most one option `write-in`",
    )?;
    let mut trace = Trace::default();
    let Some(paths) = tally.paths.or((tally.count.stations == 0).then_some(&[])) else {
        return Ok(missing_figure_determination(tally, "preferences", &Citation::custom()));
    };
    let (counted, lots) = count(tally, (method, ties), paths, replay)?;
    if counted.paths != paths || !paths_match_stations(tally, paths) {
        return Err(Error::Paths { contest: tally.contest.id.clone(), constituency: tally.constituency.id.clone() });
    }
    let outcome = record_steps(tally, method, &counted, lots, &mut trace)?;
    let rounds = counted.rounds.iter().map(|round| to_ranked_round(tally, round)).collect();
    Ok(Determination { rounds, ..build_determination(tally, outcome, trace) })
}

/// Runs the count, and returns it with one step for each recorded decision that was used.
fn count(
    tally: &ConstituencyCount,
    (method, ties): (Method, Ties),
    ballots: &[Path],
    replay: &mut Replay,
) -> Result<(Counted, Vec<Step>), Error> {
    let roles: Vec<Role> = tally.constituency.options.iter().map(|option| option.role).collect();
    let (mut lots, mut lot_error) = (Trace::default(), None);
    let lot = |tie: &Tie| match replay.choose(tally, &mut lots, &Citation::custom(), tie.kind, (&tie.among, 1)) {
        Ok(mut chosen) => chosen.pop(),
        Err(Stop::Outcome(_)) => None,
        Err(Stop::Error(error)) => {
            lot_error = Some(error);
            None
        }
    };
    let counted = ranked::count(method, ties, &roles, ballots, lot).map_err(|_| tally.overflow_error())?;
    lot_error.map_or(Ok((counted, lots.steps)), Err)
}

/// Returns `true` if the first preferences of the paths add up to the stations' votes, and the empty paths add up to
/// their invalid ballots.
fn paths_match_stations(tally: &ConstituencyCount, paths: &[Path]) -> bool {
    let first_preferences = |first: Option<usize>| -> u64 {
        paths.iter().filter(|path| path.through.first().copied() == first).map(|path| path.ballots).sum()
    };
    let invalid = if tally.count.stations == 0 { Some(0) } else { tally.count.account(Account::Invalid) };
    invalid == Some(first_preferences(None))
        && tally.votes().iter().enumerate().all(|(index, votes)| first_preferences(Some(index)) == *votes)
}

fn record_steps(
    tally: &ConstituencyCount,
    method: Method,
    counted: &Counted,
    lots: Vec<Step>,
    trace: &mut Trace,
) -> Result<Outcome, Error> {
    let step = |key| Citation::custom().step(key);
    let (valid, seats) = (tally.votes_cast()?, method.seats());
    let (Some(first), 1..) = (counted.rounds.first(), valid) else {
        trace.add_step(step(StepKey::NobodyTookPart));
        return Ok(Outcome::NotElected);
    };
    trace.add_step(match method {
        Method::InstantRunoff { .. } => step(StepKey::RankedMajority).with("ballots", valid),
        Method::Stv { .. } => step(StepKey::RankedQuota)
            .with("ballots", valid)
            .with("seats", seats)
            .with("quota", first.quota / method.one()),
    });
    for votes in tally.with_role(Role::WriteIn).map(|index| tally.votes_for(index)) {
        if votes > 0 && (tally.votes().iter().filter(|other| **other > votes).count() as u64) < seats {
            trace.add_flag(step(StepKey::WriteInsLed).with("votes", votes));
        }
    }
    let mut lots = lots.into_iter();
    for Tie { round, kind, equal, among, chosen } in &counted.ties {
        if among.len() < equal.len() {
            let narrowed = step(StepKey::RankedEarlierRounds).with("round", *round).with("options", tally.ids(equal));
            trace.add_step(narrowed.with("left", tally.ids(among)));
        }
        if among.len() > 1 {
            trace.add_step(step(StepKey::RankedTie).with("round", *round).with("options", tally.ids(among)));
            trace.steps.extend(lots.next());
        }
        if chosen.is_none() {
            return Ok(Outcome::Unresolved { question: Question { kind: *kind, among: tally.ids(among), choose: 1 } });
        }
    }
    for (number, round) in (1_u64..).zip(&counted.rounds) {
        for &index in &round.elected {
            trace.add_step(step(StepKey::RankedElected).with("option", tally.id(index)).with("round", number));
        }
    }
    let elected = counted.elected.len() as u64;
    if elected < seats {
        trace.add_flag(step(StepKey::SeatsLeftEmpty).with("seats", seats).with("elected", elected));
    }
    Ok(if elected == 0 { Outcome::NotElected } else { Outcome::Elected { elected: tally.ids(&counted.elected) } })
}

fn to_ranked_round(tally: &ConstituencyCount, round: &Round) -> RankedRound {
    let name = |to: Option<usize>| to.map(|index| tally.id(index)).as_ref().map_or_default(Id::to_string);
    let transfers = round
        .transfers
        .iter()
        .map(|(from, moved)| (tally.id(*from), moved.iter().map(|(to, votes)| (name(*to), *votes)).collect()));
    RankedRound {
        votes: round.votes.iter().map(|(index, votes)| (tally.id(*index), *votes)).collect(),
        quota: round.quota,
        inactive: round.inactive.clone(),
        elected: tally.ids(&round.elected),
        eliminated: tally.ids(&round.eliminated),
        transfers: transfers.collect(),
    }
}
