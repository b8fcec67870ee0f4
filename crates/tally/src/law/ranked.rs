//! Contests of ranked ballots: their rounds, the recorded lots, and the paths that a record keeps in place of the rankings.

use super::ballot::{Ballot, Course};
use super::base::determined;
use super::entitled::figure_missing;
use super::replay::Replay;
use super::{Citation, Error};
use crate::count::{Account, ContestSums, Rankings};
use crate::election::{Election, Role};
use crate::outcome::{Determination, Outcome, Question, RankedRound, RecordedDecision, Step};
use crate::rules::ListSettings;
use crate::rules::ranked::{self, Counted, Method, Path, Round, Tie, Ties};
use crate::text::Id;

/// Counts the `rankings` of an election, and puts the paths that they took into its `sums`, on which it can be decided then.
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
            let (counted, _) =
                count(&Ballot::new(contest, constituency, sums, &ListSettings::new())?, rule, rankings, &mut replay)?;
            sums.paths.insert(constituency.id.clone(), counted.paths);
        }
    }
    Ok(())
}

/// Decides a constituency by its paths, which must be those of its first preferences and of this very count.
pub(super) fn decide(
    ballot: &Ballot,
    (method, ties): (Method, Ties),
    replay: &mut Replay,
) -> Result<Determination, Error> {
    ballot.must_have_contenders()?;
    ballot.must_have_seats(method.seats().max(1))?;
    let fits = ballot.with_role(Role::AgainstAll).count() == 0 && ballot.with_role(Role::WriteIn).count() <= 1;
    ballot.must(fits && method.seats() > 0, "expected a seat, candidates, and at most one option `write-in`")?;
    let mut course = Course::default();
    let Some(paths) = ballot.paths.or((ballot.count.stations == 0).then_some(&[])) else {
        let outcome = figure_missing("preferences", &Citation::custom(), &mut course);
        return Ok(determined(ballot, outcome, course));
    };
    let (counted, lots) = count(ballot, (method, ties), paths, replay)?;
    if counted.paths != paths || !are_of_the_stations(ballot, paths) {
        return Err(Error::Paths { contest: ballot.contest.id.clone(), constituency: ballot.constituency.id.clone() });
    }
    let outcome = explain(ballot, method, &counted, lots, &mut course)?;
    let rounds = counted.rounds.iter().map(|round| named(ballot, round)).collect();
    Ok(Determination { rounds, ..determined(ballot, outcome, course) })
}

/// The count, and a step for each recorded decision that it used.
fn count(
    ballot: &Ballot,
    (method, ties): (Method, Ties),
    ballots: &[Path],
    replay: &mut Replay,
) -> Result<(Counted, Vec<Step>), Error> {
    let paper: Vec<Role> = ballot.constituency.options.iter().map(|option| option.role).collect();
    let (mut lots, mut misfit) = (Course::default(), None);
    let lot = |tie: &Tie| {
        let asked = replay.choose(ballot, &mut lots, &Citation::custom(), tie.kind, (&tie.among, 1));
        asked.map_err(|error| misfit = Some(error)).ok()?.ok()?.pop()
    };
    let counted = ranked::count(method, ties, &paper, ballots, lot).map_err(|_| ballot.overflow())?;
    misfit.map_or(Ok((counted, lots.steps)), Err)
}

/// Whether the first names of the paths add up to the votes of the stations, and those without a name to their invalid ballots.
fn are_of_the_stations(ballot: &Ballot, paths: &[Path]) -> bool {
    let beginning_with = |first: Option<usize>| -> u64 {
        paths.iter().filter(|path| path.through.first().copied() == first).map(|path| path.ballots).sum()
    };
    let invalid = if ballot.count.stations == 0 { Some(0) } else { ballot.count.account(Account::Invalid) };
    invalid == Some(beginning_with(None))
        && ballot.votes().iter().enumerate().all(|(place, votes)| beginning_with(Some(place)) == *votes)
}

fn explain(
    ballot: &Ballot,
    method: Method,
    counted: &Counted,
    lots: Vec<Step>,
    course: &mut Course,
) -> Result<Outcome, Error> {
    let step = |key| Step::new(Citation::custom(), key);
    let (valid, seats) = (ballot.votes_cast()?, method.seats());
    let Some(first) = counted.rounds.first().filter(|_| valid > 0) else {
        course.step(step("nobody-took-part"));
        return Ok(Outcome::NotElected);
    };
    course.step(match method {
        Method::InstantRunoff { .. } => step("ranked-majority").with("ballots", valid),
        Method::Stv { .. } => {
            step("ranked-quota").with("ballots", valid).with("seats", seats).with("quota", first.quota / method.one())
        }
    });
    for votes in ballot.with_role(Role::WriteIn).map(|place| ballot.votes_of(place)) {
        if votes > 0 && (ballot.votes().iter().filter(|other| **other > votes).count() as u64) < seats {
            course.flag(step("write-ins-led").with("votes", votes));
        }
    }
    let mut lots = lots.into_iter();
    for Tie { round, kind, equal, among, chosen } in &counted.ties {
        if among.len() < equal.len() {
            let narrowed = step("ranked-earlier-rounds").with("round", *round).with("options", ballot.ids(equal));
            course.step(narrowed.with("left", ballot.ids(among)));
        }
        if among.len() > 1 {
            course.step(step("ranked-tie").with("round", *round).with("options", ballot.ids(among)));
            course.steps.extend(lots.next());
        }
        if chosen.is_none() {
            return Ok(Outcome::Unresolved { question: Question { kind: *kind, among: ballot.ids(among), choose: 1 } });
        }
    }
    for (number, round) in (1_u64..).zip(&counted.rounds) {
        for &place in &round.elected {
            course.step(step("ranked-elected").with("option", ballot.id(place)).with("round", number));
        }
    }
    let elected = counted.elected.len() as u64;
    if elected < seats {
        course.flag(step("seats-left-empty").with("seats", seats).with("elected", elected));
    }
    Ok(if elected == 0 { Outcome::NotElected } else { Outcome::Elected { elected: ballot.ids(&counted.elected) } })
}

fn named(ballot: &Ballot, round: &Round) -> RankedRound {
    let name = |to: Option<usize>| to.map(|place| ballot.id(place)).as_ref().map(Id::to_string).unwrap_or_default();
    let transfers = round
        .transfers
        .iter()
        .map(|(from, moved)| (ballot.id(*from), moved.iter().map(|(to, votes)| (name(*to), *votes)).collect()));
    RankedRound {
        votes: round.votes.iter().map(|(place, votes)| (ballot.id(*place), *votes)).collect(),
        quota: round.quota,
        inactive: round.inactive.clone(),
        elected: ballot.ids(&round.elected),
        eliminated: ballot.ids(&round.eliminated),
        transfers: transfers.collect(),
    }
}
