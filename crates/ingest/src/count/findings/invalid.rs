//! Reports stations assumed to have no invalid ballots, and warns if an outcome depends on that assumption.
//!
//! The dependence is tested by recomputing the constituency's outcome, under the same law, with additional invalid
//! ballots.

use std::collections::BTreeMap;

use saylau_i18n::message::{Message, msg};
use saylau_manifest::ControlFigures;
use saylau_tally::count::{Account, ContestCount, ContestSums, Count, StationCount};
use saylau_tally::election::{Constituency, Contest, ContestKind, Election, Role, Round};
use saylau_tally::finding::{Finding, Severity};
use saylau_tally::law::{Case, Edition, decide};
use saylau_tally::outcome::{Determination, Outcome, RecordedDecision};
use saylau_tally::text::Id;

use super::assumptions::{in_each_language, message_finding};
use super::completeness::stations_in;
use super::impossible::{self, voters};
use crate::count::scope::Scope;
use crate::count::unstated::ballots_cast;

/// The largest plausible share of invalid ballots at a station, as a percentage of the ballots cast.
const MAX_PLAUSIBLE_PERCENT: u128 = 5;

/// Reports contests with unreported invalid ballots, and warns if those ballots could change an outcome. `filled`
/// contains, per contest, the indices of the stations that do not report them.
pub(crate) fn check(
    scope: &Scope,
    election: &Election,
    counts: &[ContestCount],
    filled: &[Vec<usize>],
) -> Vec<Finding> {
    let mut findings = Vec::new();
    for ((contest, count), filled) in election.contests.iter().zip(counts).zip(filled) {
        let stations: Vec<&StationCount> = filled.iter().map(|index| &count.stations[*index]).collect();
        // A control figure for the whole contest rules out additional ballots.
        let covers_contest = |control: &ControlFigures| {
            control.covers_all_places()
                && control.ballots.or(control.invalid).is_some()
                && control.contests.iter().any(|index| election.contests[*index].id == contest.id)
        };
        if stations.is_empty() || scope.file.extra().controls.iter().any(covers_contest) {
            continue;
        }
        findings.push(message_finding(&note(&stations, count.stations.len()), Severity::Note).about(&contest.id));
        // A partial result has no outcome, so it needs no warning.
        if election.part.is_none() {
            let warnings = warnings(election, counts, (contest, count), &stations, scope).unwrap_or_default();
            findings.extend(warnings.iter().map(|text| message_finding(text, Severity::Warning).about(&contest.id)));
        }
    }
    findings
}

fn note(stations: &[&StationCount], all: usize) -> Message {
    let has_some = stations.iter().any(|station| station.count.account(Account::Invalid) != Some(0));
    let beyond = if has_some { msg!("except-blank-and-overvoted") } else { Message::default() };
    if stations.len() == all {
        msg!("no-invalid-ballots-stated", beyond)
    } else {
        msg!("some-invalid-ballots-unstated", some = stations.len(), all, beyond)
    }
}

/// Returns a warning for each constituency whose outcome would change with a plausible number of invalid ballots at
/// `stations`. Returns `None` if the law cannot be applied, which is reported later when the outcome is determined.
fn warnings(
    election: &Election,
    counts: &[ContestCount],
    (contest, count): (&Contest, &ContestCount),
    stations: &[&StationCount],
    scope: &Scope,
) -> Option<Vec<Message>> {
    let decisions = &scope.settings.decisions;
    let sums = count.sums().ok()?;
    let first = match contest.first_round() {
        None => None,
        Some(follows) => {
            let count = counts.iter().find(|count| count.contest == *follows)?;
            Some((election.contest(follows)?, count.sums().ok()?))
        }
    };
    // If the edition in force has no rule for the contest, only an earlier edition can decide it.
    let in_force = scope.edition().or(Edition::all().first());
    let own = Case { contest, sums: &sums, first_round: None, regions: &election.regions, decisions };
    let earliest = first.as_ref().map_or(own, |(contest, sums)| Case { contest, sums, ..own });
    let mut editions = in_force.into_iter().chain(Edition::all().iter().rev());
    let (edition, before) = editions.find_map(|edition| Some((edition, try_decide(earliest, edition)?)))?;
    let first_round = first.as_ref().map(|(contest, sums)| (*contest, sums, &before[..]));
    let baseline = Case { first_round, ..own };
    if contest.has_national_threshold() {
        let fewest = min_to_change_nationally(baseline, stations, edition);
        return Some(fewest.map(|fewest| warning(election, contest, None, fewest)).into_iter().collect());
    }
    let template = Contest { constituencies: Vec::new().into(), ..contest.clone() };
    let messages =
        stations.chunk_by(|previous, next| previous.constituency == next.constituency).filter_map(|stations| {
            let constituency = contest.constituency(&stations.first()?.constituency)?;
            let voters = voters(election, counts, contest, constituency);
            let fewest =
                WhatIf::new(baseline, &template, constituency, stations, edition).min_to_change(voters, count)?;
            Some(warning(election, contest, Some(constituency), fewest))
        });
    Some(messages.collect())
}

/// Returns the minimum number of extra invalid ballots at `stations` that changes any seat under a national threshold,
/// or `None` if no plausible number does. Only the sum matters, so the ballots are all added to one constituency.
fn min_to_change_nationally(baseline: Case, stations: &[&StationCount], edition: &Edition) -> Option<u64> {
    let outcomes = |extra| {
        let mut sums = baseline.sums.clone();
        add_invalid(sums.constituencies.get_mut(&stations.first()?.constituency)?, extra);
        let determinations = try_decide(Case { sums: &sums, ..baseline }, edition)?;
        Some(determinations.into_iter().map(|determination| determination.outcome).collect::<Vec<_>>())
    };
    let before = outcomes(0)?;
    let changes = |extra| outcomes(extra).is_some_and(|after| after != before);
    find_min(changes, max_plausible(stations.iter().copied(), baseline.contest.votes_each))
}

/// Binary-searches for the minimum number of ballots, up to `max`, for which `changes` returns `true`. The predicate is
/// monotonic, because extra ballots only lower vote shares and raise turnout.
fn find_min(changes: impl Fn(u64) -> bool, max: u64) -> Option<u64> {
    let (mut safe, mut changing) = (0, Some(max).filter(|max| changes(*max))?);
    while changing - safe > 1 {
        let middle = safe.midpoint(changing);
        *(if changes(middle) { &mut changing } else { &mut safe }) = middle;
    }
    Some(changing)
}

/// Returns the largest plausible number of unreported invalid ballots at these stations.
fn max_plausible<'a>(stations: impl Iterator<Item = &'a StationCount>, votes_each: u64) -> u64 {
    let hundredths = stations.map(|StationCount { count, .. }| {
        let cast = ballots_cast(count, votes_each);
        let excess =
            |account| Some(u128::from(count.account(account).filter(|sum| *sum > 0)?.saturating_sub(cast)) * 100);
        let plausible = (u128::from(cast) * MAX_PLAUSIBLE_PERCENT).max(excess(Account::Issued).unwrap_or(0));
        [Account::OnList, Account::Present].into_iter().filter_map(excess).fold(plausible, u128::min)
    });
    u64::try_from(hundredths.sum::<u128>() / 100).unwrap_or(u64::MAX)
}

/// Determines a contest's outcome, retrying without the recorded decisions on failure. With altered figures, the
/// question that a decision answers may no longer arise.
fn try_decide(case: Case, edition: &Edition) -> Option<Vec<Determination>> {
    decide(case, edition).or_else(|_| decide(Case { decisions: &[], ..case }, edition)).ok()
}

/// Formats the warning that `fewest` invalid ballots would change an outcome. Other code matches its opening words to
/// display it directly below the outcome.
fn warning(election: &Election, contest: &Contest, constituency: Option<&Constituency>, fewest: u64) -> Message {
    let title = in_each_language(&contest.title);
    let name = if contest.constituencies.len() > 1 {
        constituency.map(|constituency| in_each_language(&constituency.name))
    } else {
        None
    };
    let place = match (election.contests.len() > 1, name) {
        (false, None) => Message::default(),
        (false, Some(name)) => msg!("in-constituency", name),
        (true, None) => msg!("in-contest", title),
        (true, Some(name)) => msg!("in-contest-constituency", name, title),
    };
    msg!("outcome-assumes-no-invalid", place, fewest)
}

/// A what-if analysis that decides one constituency again with extra invalid ballots at some stations.
struct WhatIf<'a> {
    baseline: Case<'a>,
    contest: Contest,
    constituency: &'a Constituency,
    decisions: Vec<RecordedDecision>,
    stations: &'a [&'a StationCount],
    edition: &'a Edition,
}

impl<'a> WhatIf<'a> {
    fn new(
        baseline: Case<'a>,
        template: &Contest,
        constituency: &'a Constituency,
        stations: &'a [&'a StationCount],
        edition: &'a Edition,
    ) -> Self {
        let mut contest = Contest { constituencies: vec![constituency.clone()].into(), ..template.clone() };
        if let Round::Second { dropped_out, .. } = &mut contest.round {
            dropped_out.retain(|withdrawal| withdrawal.constituency == constituency.id);
        }
        let decisions =
            baseline.decisions.iter().filter(|decision| decision.constituency == constituency.id).cloned().collect();
        Self { baseline, contest, constituency, decisions, stations, edition }
    }

    /// Returns the minimum number of extra invalid ballots that changes the outcome, or `None` if no plausible number
    /// does.
    fn min_to_change(&self, voters: Option<u64>, count: &ContestCount) -> Option<u64> {
        let cast = impossible::ballots(&self.contest, stations_in(count, &self.constituency.id));
        let headroom = voters.map_or(u64::MAX, |voters| voters.saturating_sub(cast));
        let max = max_plausible(self.stations.iter().copied(), self.contest.votes_each).min(headroom);
        let regions = self.close_regions();
        let outcome = self.outcome(0, &regions).filter(|outcome| !matches!(outcome, Outcome::Unresolved { .. }))?;
        let changes = |extra| self.outcome(extra, &regions).is_some_and(|other| other != outcome);
        find_min(changes, max)
    }

    /// Returns the referendum regions whose "yes" majority a plausible number of invalid ballots would overturn, as
    /// (ballots needed, region), smallest first.
    fn close_regions(&self) -> Vec<(u64, &'a Id)> {
        let is_referendum = matches!(self.contest.kind, ContestKind::Referendum { .. });
        let yes = self.constituency.options.iter().position(|option| is_referendum && option.role == Role::Yes);
        let (Some(yes), Some(sums)) = (yes, self.baseline.sums.regions.get(&self.constituency.id)) else {
            return Vec::new();
        };
        let close = sums.iter().filter_map(|(region, count)| {
            let lead = count.votes.get(yes)?.saturating_mul(2).checked_sub(ballots_cast(count, 1))?;
            let region_stations =
                self.stations.iter().copied().filter(|station| station.region.as_ref() == Some(region));
            (lead <= max_plausible(region_stations, self.contest.votes_each)).then_some((lead, region))
        });
        let mut close: Vec<_> = close.collect();
        close.sort_unstable();
        close
    }

    /// Returns the outcome with `extra` additional invalid ballots. They are assigned to the `close` regions in order,
    /// which maximises their effect.
    fn outcome(&self, extra: u64, close: &[(u64, &Id)]) -> Option<Outcome> {
        let id = &self.constituency.id;
        let mut count = self.baseline.sums.constituencies.get(id)?.clone();
        add_invalid(&mut count, extra);
        let mut regions = self.baseline.sums.regions.get(id).cloned().unwrap_or_default();
        let mut remaining = extra;
        for (lead, region) in close {
            add_invalid(regions.get_mut(*region)?, remaining.min(*lead));
            remaining = remaining.saturating_sub(*lead);
        }
        let sums = ContestSums {
            contest: self.contest.id.clone(),
            constituencies: [(id.clone(), count)].into(),
            regions: [(id.clone(), regions)].into(),
            paths: BTreeMap::new(),
        };
        let case = Case { contest: &self.contest, sums: &sums, decisions: &self.decisions, ..self.baseline };
        Some(try_decide(case, self.edition)?.pop()?.outcome)
    }
}

fn add_invalid(count: &mut Count, extra: u64) {
    for account in [Account::Invalid, Account::InBoxes] {
        if let Some(mut figure) = count.accounts.get(&account).copied() {
            figure.sum = figure.sum.saturating_add(extra);
            count.accounts.insert(account, figure);
        }
    }
}
