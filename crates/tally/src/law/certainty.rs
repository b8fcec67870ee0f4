//! Determines what is already certain while stations are missing, whatever their turnout and votes.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::constituency_count::ConstituencyCount;
use super::decide::{Case, ContestResult};
use super::decisive::{ComparisonBuilder, outcome_comparisons};
use super::edition::{Edition, SingleList};
use super::margins::{Reevaluator, collect_cases, independent_count, runner_up_min_seats};
use super::maslikhat::list_rules;
use super::seat_range::{SeatRange, SeatRule};
use crate::count::{Account, ContestSums, Count, Figure};
use crate::election::{ContestKind, Election, Role};
use crate::expected::{Expected, MissingStation};
use crate::outcome::{Determination, Outcome, StepKey};
use crate::rules::{CustomRule, WhatIf};
use crate::share::Threshold;
use crate::text::Id;

/// The conclusions that are certain in a constituency whose missing stations and their voter numbers are known.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Certainty {
    /// The contest.
    pub contest: Id,
    /// The constituency.
    pub constituency: Id,
    /// The number of registered voters at the missing stations, which is an upper bound on the outstanding ballots.
    pub voters: u64,
    /// Whether the whole outcome is certain.
    pub certain: bool,
    /// The standing of each candidate or list, in ballot order. Empty for a question.
    pub options: Vec<OptionStanding>,
    /// The fewest missing stations that could together change the outcome, taking the largest first. `None` if the
    /// outcome is certain.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub stations: Option<u64>,
    /// The missing stations that could each change the current outcome alone, largest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub turning: Vec<Id>,
}

/// The standing of one candidate or list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OptionStanding {
    /// The candidate or list.
    pub option: Id,
    /// The standing of the candidate or list.
    pub standing: Standing,
    /// The range of seats that a list can win, whatever the missing stations report.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub seats: Option<SeatRange>,
}

/// The position of a candidate or list, whatever the missing stations report.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Standing {
    /// The candidate is elected, or the list is admitted.
    Certain,
    /// The candidate is either elected or in the second round.
    GoesOn,
    /// Nothing is certain yet.
    Open,
    /// The candidate is neither elected nor in the second round, or the list is not admitted.
    OutOfReach,
}

/// Returns what is certain in each constituency that has missing stations with known voter numbers.
///
/// Colleges of electors are omitted, because they meet in one place and have no missing stations. Contests with a
/// national threshold are also omitted.
pub fn certainty(
    election: &Election,
    sums: &[ContestSums],
    results: &[ContestResult],
    expected: &[Expected],
    edition: &Edition,
) -> Vec<Certainty> {
    let all_named: Vec<&Expected> = expected.iter().filter(|expected| names_all_missing(expected, sums)).collect();
    let evaluate = |(case, determination): (Case, &Determination)| {
        let expected = all_named.iter().find(|expected| expected.contest == case.contest.id)?;
        constituency_certainty(&case, determination, &missing_stations(expected, &determination.constituency)?, edition)
    };
    collect_cases(election, sums, results).into_iter().filter_map(evaluate).collect()
}

/// Returns `true` if the named missing stations are all that the contest lacks.
fn names_all_missing(expected: &Expected, sums: &[ContestSums]) -> bool {
    let counts =
        sums.iter().filter(|sums| sums.contest == expected.contest).flat_map(|sums| sums.constituencies.values());
    let all = counts.map(|count| count.stations).try_fold(expected.missing.len() as u64, u64::checked_add);
    all.is_some() && expected.stations == all
}

/// Returns the missing stations of a constituency with their voters, largest first. Returns `None` if there are none,
/// or if a number of voters is unknown.
fn missing_stations<'a>(expected: &'a Expected, constituency: &Id) -> Option<Vec<(u64, &'a MissingStation)>> {
    let with_voters = expected.missing_in(constituency)?.iter().map(|station| Some((station.on_list?, station)));
    let mut missing: Vec<_> = with_voters.collect::<Option<_>>()?;
    missing.sort_by(|(a, a_station), (b, b_station)| b.cmp(a).then_with(|| a_station.cmp(b_station)));
    (!missing.is_empty()).then_some(missing)
}

fn constituency_certainty(
    case: &Case,
    determination: &Determination,
    missing: &[(u64, &MissingStation)],
    edition: &Edition,
) -> Option<Certainty> {
    let constituency = case.contest.constituency(&determination.constituency)?;
    case.sums.constituencies.get(&constituency.id)?;
    let tally = independent_count(case, constituency)?;
    let voters = missing.iter().try_fold(0_u64, |sum, (voters, _)| sum.checked_add(*voters))?;
    let mut result = Certainty {
        contest: case.contest.id.clone(),
        constituency: constituency.id.clone(),
        voters,
        certain: false,
        options: Vec::new(),
        stations: None,
        turning: Vec::new(),
    };
    if case.contest.kind.is_question() {
        result.certain = question_is_certain(case, &tally, determination, missing, edition);
        return Some(result);
    }
    // No option's standing is certain until the quorum is.
    if matches!(case.contest.kind, ContestKind::Senate) || case.contest.quorum.is_some() {
        return None;
    }
    // The most additional ballots that cannot change the outcome. This is zero if the outcome is still open.
    let tolerated = match outcome_comparisons(&tally, determination, runner_up_min_seats(case.contest, edition)) {
        None => Some(0),
        Some(conditions) => {
            let limits = conditions.comparisons.iter().map(|comparison| {
                let (collapsed, counts) = conditions.lines.collapse(comparison)?;
                collapsed.bears(&counts).ok()
            });
            limits.collect::<Option<Vec<_>>>()?.into_iter().flatten().min()
        }
    };
    let is_unresolved = matches!(determination.outcome, Outcome::Unresolved { .. });
    result.certain = !is_unresolved && tolerated.is_none_or(|tolerated| tolerated >= voters);
    if let (false, Some(tolerated)) = (result.certain, tolerated) {
        let mut sum = 0_u64;
        let needed = missing.iter().take_while(|(voters, _)| {
            let before = sum;
            sum = sum.saturating_add(*voters);
            before <= tolerated
        });
        result.stations = u64::try_from(needed.count()).ok();
        result.turning = missing
            .iter()
            .filter(|(voters, _)| *voters > tolerated)
            .map(|(_, station)| station.station.clone())
            .collect();
    }
    let builder = ComparisonBuilder::new(&tally, determination)?;
    result.options = match SeatRule::for_contest(case.contest, constituency, edition) {
        Some(rule) => list_standings(&tally, &builder, &rule, voters)?,
        None => candidate_standings(&tally, &builder, voters, determination)?,
    };
    Some(result)
}

/// Returns the standing and seat range of each list.
fn list_standings(
    tally: &ConstituencyCount,
    builder: &ComparisonBuilder,
    rule: &SeatRule,
    voters: u64,
) -> Option<Vec<OptionStanding>> {
    let lists = tally.contenders();
    let mut admitted = BTreeMap::new();
    for &list in &lists {
        let standing = match tally.effective_threshold(list, rule.threshold) {
            None => Standing::Certain,
            Some(threshold) if is_guaranteed(builder, list, threshold, true, voters)? => Standing::Certain,
            Some(threshold) if is_guaranteed(builder, list, threshold, false, voters)? => Standing::OutOfReach,
            Some(_) => Standing::Open,
        };
        admitted.insert(list, standing);
    }
    let ranges = rule.ranges(tally, &admitted, voters);
    let to_standing = |list: usize| {
        let seats = Some(ranges[&list]);
        OptionStanding { option: tally.id(list), standing: admitted[&list], seats }
    };
    Some(lists.into_iter().map(to_standing).collect())
}

/// Returns `true` if, after any `voters` more ballots, the option still meets (`met`) or still misses the threshold.
fn is_guaranteed(
    builder: &ComparisonBuilder,
    option: usize,
    threshold: Threshold,
    met: bool,
    voters: u64,
) -> Option<bool> {
    let citation = super::Citation::custom();
    let (collapsed, counts) =
        builder.lines.collapse(&builder.threshold_comparison(&citation, option, threshold, met)?)?;
    collapsed.holds_with(&counts, voters).ok()
}

/// Returns the standing of each candidate.
fn candidate_standings(
    tally: &ConstituencyCount,
    builder: &ComparisonBuilder,
    outstanding: u64,
    determination: &Determination,
) -> Option<Vec<OptionStanding>> {
    let majority = builder.step(&StepKey::MajorityReached).or_else(|| builder.step(&StepKey::MajorityMissed));
    let threshold = majority.and_then(|step| step.comparison).map(|comparison| comparison.bar);
    let has_no_ballots = determination.steps.iter().any(|step| step.key == StepKey::NobodyTookPart);
    let mut contenders = tally.contenders();
    contenders.sort_by_key(|candidate| std::cmp::Reverse(tally.votes_for(*candidate)));
    let race = Race { tally, builder, contenders, outstanding };
    let standing = |candidate: usize| match threshold {
        _ if has_no_ballots => Some(Standing::Open),
        None => Some(race.plurality_standing(candidate)),
        Some(threshold) => race.majority_standing(candidate, threshold),
    };
    let to_standing =
        |option: &usize| Some(OptionStanding { option: tally.id(*option), standing: standing(*option)?, seats: None });
    tally.contenders().iter().map(to_standing).collect()
}

/// The candidates' current votes and the number of outstanding ballots.
struct Race<'a> {
    tally: &'a ConstituencyCount<'a>,
    builder: &'a ComparisonBuilder<'a>,
    /// Sorted by votes, in descending order.
    contenders: Vec<usize>,
    outstanding: u64,
}

impl Race<'_> {
    fn plurality_standing(&self, candidate: usize) -> Standing {
        let seats = match &self.tally.contest.kind {
            ContestKind::Custom(CustomRule::Plurality { seats }) => self.tally.constituency.seats.unwrap_or(*seats),
            ContestKind::Maslikhat { .. } => self.tally.constituency.seats.unwrap_or(1),
            _ => 1,
        };
        if self.has_clinched(candidate, seats) {
            Standing::Certain
        } else if self.is_eliminated(candidate, seats) {
            Standing::OutOfReach
        } else {
            Standing::Open
        }
    }

    fn majority_standing(&self, candidate: usize, threshold: Threshold) -> Option<Standing> {
        let is_guaranteed = |option, met| is_guaranteed(self.builder, option, threshold, met, self.outstanding);
        if self.has_clinched(candidate, 1) && is_guaranteed(candidate, true)? {
            return Some(Standing::Certain);
        }
        if matches!(self.tally.contest.kind, ContestKind::Custom(CustomRule::Majority { runoff: false, .. })) {
            let is_out = self.is_eliminated(candidate, 1) || is_guaranteed(candidate, false)?;
            return Some(if is_out { Standing::OutOfReach } else { Standing::Open });
        }
        let mut others = self.contenders.iter().filter(|other| **other != candidate);
        let mut no_rival_can_win = || others.try_fold(true, |all, other| Some(all && is_guaranteed(*other, false)?));
        Some(if self.has_clinched(candidate, 2) && no_rival_can_win()? {
            Standing::GoesOn
        } else if self.is_eliminated(candidate, 2) {
            Standing::OutOfReach
        } else {
            Standing::Open
        })
    }

    /// Returns `true` if the candidate is certain to take one of the top `places`, because the outstanding ballots are
    /// too few for all the nearest rivals to overtake.
    fn has_clinched(&self, candidate: usize, places: u64) -> bool {
        let places = usize::try_from(places).unwrap_or(usize::MAX);
        let votes = self.tally.votes_for(candidate);
        let rivals = self.contenders.iter().filter(|other| **other != candidate);
        let leads = rivals.take(places).map(|other| votes.saturating_sub(self.tally.votes_for(*other)));
        self.contenders.len() <= places || leads.fold(0, u64::saturating_add) > self.outstanding
    }

    /// Returns `true` if the candidate cannot take one of the top `places`, because that many rivals already have more
    /// votes than the candidate can reach.
    fn is_eliminated(&self, candidate: usize, places: u64) -> bool {
        let max_votes = self.tally.votes_for(candidate).saturating_add(self.outstanding);
        let ahead = self.contenders.partition_point(|other| self.tally.votes_for(*other) > max_votes);
        u64::try_from(ahead).is_ok_and(|ahead| ahead >= places)
    }
}

/// Returns `true` if a question has the same outcome with no more ballots, with all outstanding ballots in favour, and
/// with all against. The outcome is then the same for any mixture, in any number of regions.
fn question_is_certain(
    case: &Case,
    tally: &ConstituencyCount,
    determination: &Determination,
    missing: &[(u64, &MissingStation)],
    edition: &Edition,
) -> bool {
    let reevaluator = Reevaluator::new(case, tally, edition);
    let by_region = case.sums.regions.get(&tally.constituency.id);
    let outcome_with = |role: Option<Role>| {
        let mut all = tally.count.clone().into_owned();
        let mut regions = by_region.cloned().unwrap_or_default();
        for (voters, station) in missing {
            let extra = unanimous_station(tally, role, *voters);
            all.add(&extra).ok()?;
            if let Some(region) = &station.region {
                let empty = || Count::empty(tally.votes().len());
                regions.entry(region.clone()).or_insert_with(empty).add(&extra).ok()?;
            }
        }
        reevaluator.outcome(&all, Some(regions.into_iter().collect()))
    };
    let outcomes = [None, Some(Role::Yes), Some(Role::No)].map(outcome_with);
    let is_unresolved = matches!(determination.outcome, Outcome::Unresolved { .. });
    !is_unresolved && outcomes.iter().all(|outcome| outcome.as_ref() == Some(&determination.outcome))
}

/// Returns the count of a missing station whose voters all chose the option with `role`, or did not vote if `role` is
/// `None`.
fn unanimous_station(tally: &ConstituencyCount, role: Option<Role>, on_list: u64) -> Count {
    let votes = tally.constituency.options.iter().map(|option| if Some(option.role) == role { on_list } else { 0 });
    let mut count = Count { stations: 1, votes: votes.collect(), ..Count::empty(0) };
    let cast = if role.is_some() { on_list } else { 0 };
    for account in tally.count.accounts.keys() {
        let sum = match account {
            Account::OnList => on_list,
            Account::InBoxes | Account::Valid => cast,
            _ => 0,
        };
        count.accounts.insert(*account, Figure { sum, stations: 1 });
    }
    count
}

impl SeatRule {
    /// Returns the seat allocation rule of a contest, or `None` if the contest has no party lists.
    fn for_contest(
        contest: &crate::election::Contest,
        constituency: &crate::election::Constituency,
        edition: &Edition,
    ) -> Option<Self> {
        let rule = match &contest.kind {
            ContestKind::MajilisList => Some(Self {
                seats: edition.list_seats().value,
                threshold: Some(edition.list_bar().value),
                method: crate::rules::Method::LargestRemainders,
                by_registration: true,
                next_list: matches!(edition.single_list().value, SingleList::NextList { .. }),
            }),
            ContestKind::Maslikhat { .. } => list_rules(contest, edition).map(|lists| Self {
                seats: constituency.seats.unwrap_or(1),
                threshold: Some(lists.bar.value),
                method: crate::rules::Method::LargestRemainders,
                by_registration: true,
                next_list: matches!(lists.single.value, SingleList::NextList { .. }),
            }),
            ContestKind::Custom(CustomRule::PartyList { seats, bar: threshold, method, .. }) => Some(Self {
                seats: constituency.seats.unwrap_or(*seats),
                threshold: *threshold,
                method: *method,
                by_registration: false,
                next_list: false,
            }),
            _ => None,
        }?;
        let WhatIf { bar, method, seats } = contest.lists.what_if().unwrap_or_default();
        Some(Self {
            seats: seats.map_or(rule.seats, u64::from),
            threshold: bar.or(rule.threshold),
            method: method.unwrap_or(rule.method),
            ..rule
        })
    }
}
