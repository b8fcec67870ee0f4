//! Reports stations assumed to have no invalid ballots, and warns if an outcome depends on that assumption.
//!
//! The dependence is tested by deciding the constituency again, under the same law, with more invalid ballots.

use std::collections::BTreeMap;

use saylau_definition::ControlFigures;
use saylau_tally::count::{Account, ContestCount, ContestSums, Count, StationCount};
use saylau_tally::election::{Constituency, Contest, ContestKind, Election, Role, Round};
use saylau_tally::finding::{Finding, Severity};
use saylau_tally::law::{Case, Edition, decide};
use saylau_tally::message::{Message, say};
use saylau_tally::outcome::{Determination, Outcome, RecordedDecision};
use saylau_tally::share::Bar;
use saylau_tally::text::Id;

use crate::doubts::assumed::{in_each_language, message_finding};
use crate::doubts::completeness::stations_of;
use crate::doubts::impossible::{self, voters};
use crate::scope::Scope;
use crate::unstated::ballots;

/// The share of invalid ballots, in percent of those cast, that is plausible at any station.
const PLAUSIBLE_PER_CENT: u128 = 5;

/// Notes the contests with unreported invalid ballots, and warns if these could change an outcome. `filled` holds, per
/// contest, the indices of the stations that report none. `lists` is the value of the parameter with the list settings.
pub(crate) fn check(
    scope: &Scope,
    election: &Election,
    counts: &[ContestCount],
    filled: &[Vec<usize>],
    lists: Option<&str>,
) -> Vec<Finding> {
    let mut findings = Vec::new();
    for ((contest, count), filled) in election.contests.iter().zip(counts).zip(filled) {
        let stations: Vec<&StationCount> = filled.iter().map(|at| &count.stations[*at]).collect();
        // A control figure of the whole contest leaves no room for further ballots.
        let states_all = |control: &ControlFigures| {
            control.is_of_all_places()
                && control.ballots.or(control.invalid).is_some()
                && control.contests.iter().any(|at| election.contests[*at].id == contest.id)
        };
        if stations.is_empty() || scope.file.premises().controls.iter().any(states_all) {
            continue;
        }
        findings.push(message_finding(&note(&stations, count.stations.len()), Severity::Note).about(&contest.id));
        // A partial result decides nothing, so it needs no warning.
        if election.part.is_none() {
            let warnings = warnings(election, counts, (contest, count), &stations, scope, lists).unwrap_or_default();
            findings.extend(warnings.iter().map(|text| message_finding(text, Severity::Warning).about(&contest.id)));
        }
    }
    findings
}

fn note(stations: &[&StationCount], all: usize) -> Message {
    let has_some = stations.iter().any(|station| station.count.account(Account::Invalid) != Some(0));
    let beyond = if has_some { say!(" but the blank and overvoted ones") } else { Message::default() };
    match stations.len() {
        some if some == all => {
            say!("The tables state no invalid ballots, so none are counted{beyond}.")
        }
        some => {
            say!("{some} of {all} stations {some|states|state} no invalid ballots, so none are counted there{beyond}.")
        }
    }
}

/// Returns a warning for each constituency whose outcome a plausible number of invalid ballots at `stations` would
/// change. `None` if the law cannot be applied; that error is reported when the election is decided.
fn warnings(
    election: &Election,
    counts: &[ContestCount],
    (contest, count): (&Contest, &ContestCount),
    stations: &[&StationCount],
    scope: &Scope,
    lists: Option<&str>,
) -> Option<Vec<Message>> {
    let (decisions, quorum) = (&scope.settings.decisions, scope.file.premises().quorum.map(Bar::written));
    let sums = count.sums().ok()?;
    let first = match contest.first_round() {
        None => None,
        Some(follows) => {
            let count = counts.iter().find(|count| count.contest == *follows)?;
            Some((election.contest(follows)?, count.sums().ok()?))
        }
    };
    // If the edition in force has no rule for the contest, only an earlier edition can decide it.
    let of_the_day = scope.edition().or(Edition::all().first());
    let (edition, before) = of_the_day.into_iter().chain(Edition::all().iter().rev()).find_map(|edition| {
        let case = Case { contest, sums: &sums, first_round: None, regions: &election.regions, decisions };
        let case = first.as_ref().map_or(case, |(contest, sums)| Case { contest, sums, ..case });
        let edition = edition.with_own(quorum.as_deref(), lists);
        decided(case, &edition).map(|before| (edition, before))
    })?;
    let first_round = first.as_ref().map(|(contest, sums)| (*contest, sums, &before[..]));
    let whole = Case { contest, sums: &sums, first_round, regions: &election.regions, decisions };
    if edition.has_national_threshold(contest) {
        let fewest = fewest_in_nation(whole, stations, &edition);
        return Some(fewest.map(|fewest| warning(election, contest, None, fewest)).into_iter().collect());
    }
    let bare = Contest { constituencies: Vec::new(), ..contest.clone() };
    let here = stations.chunk_by(|one, next| one.constituency == next.constituency).filter_map(|stations| {
        let constituency = contest.constituency(&stations.first()?.constituency)?;
        let voters = voters(election, counts, contest, constituency);
        let fewest = WhatIf::new(whole, &bare, constituency, stations, &edition).fewest_to_change(voters, count)?;
        Some(warning(election, contest, Some(constituency), fewest))
    });
    Some(here.collect())
}

/// The fewest extra invalid ballots at `stations` that change any seat under a national threshold; `None` if no
/// plausible number does. Only their sum matters, so they are all added to one constituency.
fn fewest_in_nation(whole: Case, stations: &[&StationCount], edition: &Edition) -> Option<u64> {
    let outcomes = |more| {
        let mut sums = whole.sums.clone();
        add_invalid(sums.constituencies.get_mut(&stations.first()?.constituency)?, more);
        let determinations = decided(Case { sums: &sums, ..whole }, edition)?;
        Some(determinations.into_iter().map(|one| one.outcome).collect::<Vec<_>>())
    };
    let before = outcomes(0)?;
    let changes = |more| outcomes(more).is_some_and(|after| after != before);
    fewest_that(changes, max_plausible(stations.iter().copied(), whole.contest.votes_each))
}

/// Binary-searches for the fewest ballots, up to `most`, for which the outcome `changes`. Shares only fall and turnout
/// only rises, so an outcome that has changed does not come back.
fn fewest_that(changes: impl Fn(u64) -> bool, most: u64) -> Option<u64> {
    let (mut safe, mut changing) = (0, Some(most).filter(|most| changes(*most))?);
    while changing - safe > 1 {
        let middle = safe.midpoint(changing);
        *(if changes(middle) { &mut changing } else { &mut safe }) = middle;
    }
    Some(changing)
}

/// The largest plausible number of unreported invalid ballots at these stations.
fn max_plausible<'a>(stations: impl Iterator<Item = &'a StationCount>, votes_each: u64) -> u64 {
    let hundredths = stations.map(|StationCount { count, .. }| {
        let cast = ballots(count, votes_each);
        let beyond =
            |account| Some(u128::from(count.account(account).filter(|sum| *sum > 0)?.saturating_sub(cast)) * 100);
        let plausible = (u128::from(cast) * PLAUSIBLE_PER_CENT).max(beyond(Account::Issued).unwrap_or(0));
        [Account::OnList, Account::Present].into_iter().filter_map(beyond).fold(plausible, u128::min)
    });
    u64::try_from(hundredths.sum::<u128>() / 100).unwrap_or(u64::MAX)
}

/// Decides a contest, retrying without the recorded decisions: altered figures may not raise the question that a
/// decision answers.
fn decided(case: Case, edition: &Edition) -> Option<Vec<Determination>> {
    decide(case, edition).or_else(|_| decide(Case { decisions: &[], ..case }, edition)).ok()
}

/// Words the warning that `fewest` invalid ballots would change an outcome. Its opening words mark it for display right
/// below the outcome.
fn warning(election: &Election, contest: &Contest, constituency: Option<&Constituency>, fewest: u64) -> Message {
    let title = in_each_language(&contest.title);
    let name = constituency.filter(|_| contest.constituencies.len() > 1).map(|one| in_each_language(&one.name));
    let place = match (election.contests.len() > 1, name) {
        (false, None) => Message::default(),
        (false, Some(name)) => say!(" in constituency {name}"),
        (true, None) => say!(" in “{title}”"),
        (true, Some(name)) => say!(" in constituency {name} of “{title}”"),
    };
    say!("This outcome holds if no invalid ballots were left out{place}; {fewest} would change it.")
}

/// A what-if analysis that decides one constituency again with extra invalid ballots at some stations.
struct WhatIf<'a> {
    whole: Case<'a>,
    contest: Contest,
    constituency: &'a Constituency,
    decisions: Vec<RecordedDecision>,
    stations: &'a [&'a StationCount],
    edition: &'a Edition,
}

impl<'a> WhatIf<'a> {
    fn new(
        whole: Case<'a>,
        bare: &Contest,
        constituency: &'a Constituency,
        stations: &'a [&'a StationCount],
        edition: &'a Edition,
    ) -> Self {
        let mut contest = Contest { constituencies: vec![constituency.clone()], ..bare.clone() };
        if let Round::Second { dropped_out, .. } = &mut contest.round {
            dropped_out.retain(|out| out.constituency == constituency.id);
        }
        let decisions = whole.decisions.iter().filter(|one| one.constituency == constituency.id).cloned().collect();
        Self { whole, contest, constituency, decisions, stations, edition }
    }

    /// The fewest extra invalid ballots that change the outcome; `None` if no plausible number does.
    fn fewest_to_change(&self, voters: Option<u64>, count: &ContestCount) -> Option<u64> {
        let cast = impossible::ballots(&self.contest, stations_of(count, &self.constituency.id));
        let room = voters.map_or(u64::MAX, |voters| voters.saturating_sub(cast));
        let most = max_plausible(self.stations.iter().copied(), self.contest.votes_each).min(room);
        let regions = self.close_regions();
        let outcome = self.outcome(0, &regions).filter(|outcome| !matches!(outcome, Outcome::Unresolved { .. }))?;
        let changes = |more| self.outcome(more, &regions).is_some_and(|other| other != outcome);
        fewest_that(changes, most)
    }

    /// The referendum regions whose "yes" majority a plausible number of invalid ballots would overturn, as (ballots
    /// needed, region), smallest first.
    fn close_regions(&self) -> Vec<(u64, &'a Id)> {
        let is_referendum = matches!(self.contest.kind, ContestKind::Referendum { .. });
        let yes = self.constituency.options.iter().position(|option| is_referendum && option.role == Role::Yes);
        let (Some(yes), Some(sums)) = (yes, self.whole.sums.regions.get(&self.constituency.id)) else {
            return Vec::new();
        };
        let close = sums.iter().filter_map(|(region, count)| {
            let lead = count.votes.get(yes)?.saturating_mul(2).checked_sub(ballots(count, 1))?;
            let there = self.stations.iter().copied().filter(|station| station.region.as_ref() == Some(region));
            (lead <= max_plausible(there, self.contest.votes_each)).then_some((lead, region))
        });
        let mut close: Vec<_> = close.collect();
        close.sort_unstable();
        close
    }

    /// The outcome with `more` extra invalid ballots, assigned to the `close` regions in order, where they matter most.
    fn outcome(&self, more: u64, close: &[(u64, &Id)]) -> Option<Outcome> {
        let id = &self.constituency.id;
        let mut count = self.whole.sums.constituencies.get(id)?.clone();
        add_invalid(&mut count, more);
        let mut regions = self.whole.sums.regions.get(id).cloned().unwrap_or_default();
        let mut left = more;
        for (lead, region) in close {
            add_invalid(regions.get_mut(*region)?, left.min(*lead));
            left = left.saturating_sub(*lead);
        }
        let sums = ContestSums {
            contest: self.contest.id.clone(),
            constituencies: [(id.clone(), count)].into(),
            regions: [(id.clone(), regions)].into(),
            paths: BTreeMap::new(),
        };
        let case = Case { contest: &self.contest, sums: &sums, decisions: &self.decisions, ..self.whole };
        Some(decided(case, self.edition)?.pop()?.outcome)
    }
}

fn add_invalid(count: &mut Count, more: u64) {
    for account in [Account::Invalid, Account::InBoxes] {
        if let Some(mut figure) = count.accounts.get(&account).copied() {
            figure.sum = figure.sum.saturating_add(more);
            count.accounts.insert(account, figure);
        }
    }
}
