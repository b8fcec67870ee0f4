//! Margins of victory: the fewest ballots that would change an outcome if marked differently, the resulting change, and
//! the new outcome.

use std::borrow::Cow;
use std::cmp::Ordering;
use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::constituency_count::ConstituencyCount;
use super::decide::{Case, ContestResult, decide};
use super::decisive::{OutcomeComparisons, outcome_comparisons};
use super::edition::{Edition, SingleList};
use super::maslikhat::list_rules;
use super::referendum;
use crate::citation::Citation;
use crate::comparisons::{Change, Group, fewest_in_groups};
use crate::count::{Account, ContestSums, Count};
use crate::election::{Constituency, Contest, ContestKind, Election, Role, Round};
use crate::outcome::{Determination, Outcome};
use crate::text::Id;

/// The maximum number of margins reported for a constituency.
pub(super) const MAX_MARGINS: usize = 10;

/// The margins of the outcome in one constituency.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Closeness {
    /// The contest.
    pub contest: Id,
    /// The constituency.
    pub constituency: Id,
    /// The number of ballots in the constituency, including any reported ballots without a valid vote.
    pub ballots: u64,
    /// Up to ten possible changes, closest first. Empty if no change to the ballots would alter the outcome.
    ///
    /// All margins but the first are lower bounds, because another change may occur earlier.
    pub margins: Vec<Margin>,
}

/// A possible change to an outcome, and the number of ballots needed to cause it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Margin {
    /// The fewest ballots that would cause the change if marked differently. The result may be a tie, to be decided by
    /// lot.
    pub ballots: u64,
    /// The change to the outcome.
    pub change: Change,
    /// The provision that makes the comparison decisive.
    pub citation: Citation,
    /// The votes after the change, in ballot order.
    pub votes: Vec<u64>,
    /// The outcome for `votes`, which demonstrates the change.
    pub outcome: Outcome,
}

/// Returns the margins of every outcome of an election, ordered by contest and constituency.
///
/// An outcome is omitted if it is unresolved or annulled, depends on a national threshold or on a quorum without some
/// annulled stations, or was decided by a lot, a ruling or an interpretation of the law.
pub fn closeness(
    election: &Election,
    sums: &[ContestSums],
    results: &[ContestResult],
    edition: &Edition,
) -> Vec<Closeness> {
    let cases = collect_cases(election, sums, results).into_iter();
    cases.filter_map(|(case, determination)| constituency_closeness(&case, determination, edition)).collect()
}

/// Returns every determination with its inputs. Contests with multiple or ranked marks are omitted, because the effect
/// of changing such a ballot cannot be derived from the sums.
pub(super) fn collect_cases<'a>(
    election: &'a Election,
    sums: &'a [ContestSums],
    results: &'a [ContestResult],
) -> Vec<(Case<'a>, &'a Determination)> {
    let mut all = Vec::new();
    // A partial election has no outcomes.
    if election.part.is_none() {
        for result in results {
            let find_inputs = |contest: &Id| {
                let sums = sums.iter().find(|sums| sums.contest == *contest)?;
                let result = results.iter().find(|result| result.contest == *contest)?;
                Some((election.contest(contest)?, sums, &result.determinations[..]))
            };
            let Some((contest, sums, determinations)) = find_inputs(&result.contest) else { continue };
            if contest.votes_each > 1 || contest.ranked || contest.ranked_reading().is_some() {
                continue;
            }
            let first_round = contest.first_round().and_then(find_inputs);
            let case = Case { contest, sums, first_round, regions: &election.regions, decisions: &[] };
            all.extend(determinations.iter().map(|determination| (case, determination)));
        }
    }
    all
}

/// Returns the count of a constituency, or `None` if its outcome depends on the votes in other constituencies.
pub(super) fn independent_count<'a>(case: &Case<'a>, constituency: &'a Constituency) -> Option<ConstituencyCount<'a>> {
    let tally = ConstituencyCount::new(case.contest, constituency, case.sums, &case.contest.lists).ok();
    if case.contest.has_national_threshold() { None } else { tally }
}

fn constituency_closeness(case: &Case, determination: &Determination, edition: &Edition) -> Option<Closeness> {
    let constituency = case.contest.constituency(&determination.constituency)?;
    // The distance from a quorum depends on whether annulled voters count.
    let has_quorum = determination.steps.iter().any(|step| step.key.is_quorum());
    if case.contest.is_annulled_in(&constituency.id, case.sums)
        || (has_quorum && case.contest.excluded_stations(&constituency.id).next().is_some())
    {
        return None;
    }
    let tally = independent_count(case, constituency)?;
    let conditions = outcome_comparisons(&tally, determination, runner_up_min_seats(case.contest, edition))?;
    let reevaluator = Reevaluator::new(case, &tally, edition);
    let mut margins = if let Some(question) = RegionalQuestion::new(case, &tally, determination, edition) {
        question?.margin(&reevaluator).into_iter().collect()
    } else {
        comparison_margins(&conditions, &tally, &determination.outcome, &reevaluator)?
    };
    margins.truncate(MAX_MARGINS);
    let ballots = conditions.lines.counts.iter().try_fold(0_u64, |sum, count| sum.checked_add(*count))?;
    Some(Closeness { contest: case.contest.id.clone(), constituency: constituency.id.clone(), ballots, margins })
}

/// Returns the minimum number of seats for the runner-up list if only one list meets the threshold.
pub(super) fn runner_up_min_seats(contest: &Contest, edition: &Edition) -> u64 {
    match list_rules(contest, edition).map_or(edition.single_list(), |lists| &lists.single).value {
        SingleList::NextList { least, .. } => least,
        SingleList::AllSeats => 0,
    }
}

/// Returns the margins of an outcome that is determined by one set of comparisons. If an option can lose its place or
/// meet the threshold in several ways, only the closest is reported.
fn comparison_margins(
    conditions: &OutcomeComparisons,
    tally: &ConstituencyCount,
    original: &Outcome,
    reevaluator: &Reevaluator,
) -> Option<Vec<Margin>> {
    let counts = &conditions.lines.counts;
    let mut candidates = Vec::new();
    for comparison in &conditions.comparisons {
        let (collapsed, counts) = conditions.lines.collapse(comparison)?;
        if let Some(fewest) = collapsed.fewest(&counts).ok()? {
            candidates.push((fewest.ballots, collapsed.reach(&counts).ok()?, comparison));
        }
    }
    candidates.sort_by(|(a, a_distance, _), (b, b_distance, _)| {
        a.cmp(b).then_with(|| compare_distances(*a_distance, *b_distance))
    });
    let mut reported = BTreeSet::new();
    let mut margins = Vec::new();
    for (.., comparison) in candidates {
        let subject = match &comparison.change {
            Change::Place { from: option, .. } | Change::BelowBar { option } => (Some(option), None),
            Change::OverBar { option } => (None, Some(option)),
            Change::Seat { from, to } => (Some(from), Some(to)),
            Change::Regions | Change::Quorum | Change::Nobody => (None, None),
        };
        if margins.len() == MAX_MARGINS || !reported.insert(subject) {
            continue;
        }
        let fewest = conditions.lines.expand(comparison)?.fewest(counts).ok()??;
        let votes = fewest.counts[..tally.votes().len()].to_vec();
        let invalid = (counts.last().copied().unwrap_or(0), fewest.counts.last().copied().unwrap_or(0));
        let outcome = reevaluator.outcome(&with_votes(&tally.count, &votes, invalid), None)?;
        // Invalidating every vote does not change all outcomes, and is only worth reporting if there is no other
        // margin.
        if comparison.change == Change::Nobody && (outcome == *original || !margins.is_empty()) {
            continue;
        }
        let (change, citation) = (comparison.change.clone(), comparison.citation.clone());
        margins.push(Margin { ballots: fewest.ballots, change, citation, votes, outcome });
    }
    Some(margins)
}

/// Compares two distances, each given as a fraction of ballots.
fn compare_distances((slack, range): (i128, i128), (other, other_range): (i128, i128)) -> Ordering {
    match slack.checked_mul(other_range).zip(other.checked_mul(range)) {
        Some((left, other)) => left.cmp(&other),
        None => Ordering::Equal,
    }
}

/// Returns `count` with different votes, and with the ballots without a valid vote adjusted by `after - before`.
fn with_votes(count: &Count, votes: &[u64], (before, after): (u64, u64)) -> Count {
    let mut adjusted = Count { votes: votes.to_vec(), ..count.clone() };
    let update = |adjusted: &mut Count, account, change: &dyn Fn(u64) -> u64| {
        if let Some(mut figure) = adjusted.accounts.get(&account).copied() {
            figure.sum = change(figure.sum);
            adjusted.accounts.insert(account, figure);
        }
    };
    if after >= before {
        update(&mut adjusted, Account::Invalid, &|sum| sum.saturating_add(after - before));
    } else {
        let invalid = adjusted.accounts.get(&Account::Invalid).map_or(0, |figure| figure.sum);
        update(&mut adjusted, Account::Invalid, &|sum| sum.saturating_sub(before - after));
        update(&mut adjusted, Account::NotCounted, &|sum| sum.saturating_sub((before - after).saturating_sub(invalid)));
    }
    adjusted
}

/// Decides one constituency again with different figures and without recorded decisions.
pub(super) struct Reevaluator<'a> {
    case: &'a Case<'a>,
    contest: Contest,
    edition: &'a Edition,
}

impl<'a> Reevaluator<'a> {
    pub(super) fn new(case: &'a Case<'a>, tally: &ConstituencyCount, edition: &'a Edition) -> Self {
        let contest = Contest {
            id: case.contest.id.clone(),
            title: case.contest.title.clone(),
            kind: case.contest.kind.clone(),
            round: case.contest.round.clone(),
            votes_each: case.contest.votes_each,
            quorum: case.contest.quorum,
            lists: case.contest.lists.clone(),
            ranked: case.contest.ranked,
            annulments: case.contest.annulments.clone(),
            constituencies: vec![tally.constituency.clone()].into(),
        };
        Self { case, contest: drop_foreign_withdrawals(contest), edition }
    }

    pub(super) fn outcome(&self, count: &Count, regions: Option<Vec<(Id, Count)>>) -> Option<Outcome> {
        let constituency = &self.contest.constituencies.first()?.id;
        let regions = regions.map(|regions| (constituency.clone(), regions.into_iter().collect()));
        let sums = ContestSums {
            contest: self.contest.id.clone(),
            constituencies: [(constituency.clone(), count.clone())].into(),
            regions: regions.into_iter().collect(),
            paths: [].into(),
        };
        let case = Case { contest: &self.contest, sums: &sums, ..*self.case };
        Some(decide(case, self.edition).ok()?.pop()?.outcome)
    }
}

/// Removes the withdrawals that refer to constituencies outside `contest`.
fn drop_foreign_withdrawals(mut contest: Contest) -> Contest {
    if let Round::Second { dropped_out, .. } = &mut contest.round {
        dropped_out.retain(|withdrawal| {
            contest.constituencies.iter().any(|constituency| constituency.id == withdrawal.constituency)
        });
    }
    contest
}

/// A question that also needs a majority in the regions.
struct RegionalQuestion<'a> {
    tally: &'a ConstituencyCount<'a>,
    regions: Vec<(Id, Cow<'a, Count>)>,
    groups: Vec<Group>,
    needed: usize,
    all: Group,
}

impl<'a> RegionalQuestion<'a> {
    /// Returns `None` if the regions do not matter, and `Some(None)` if their figures are incomplete.
    #[allow(clippy::option_option, reason = "distinguishes irrelevant regions from unknown ones")]
    fn new(
        case: &'a Case<'a>,
        tally: &'a ConstituencyCount<'a>,
        determination: &Determination,
        edition: &Edition,
    ) -> Option<Option<Self>> {
        let ContestKind::Referendum { amends_constitution, .. } = case.contest.kind else { return None };
        if amends_constitution == Some(false) {
            return None;
        }
        let threshold = edition.referendum_regions()?;
        if !matches!(determination.outcome, Outcome::Adopted | Outcome::NotAdopted) {
            return None;
        }
        let build = || {
            let step = determination.steps.iter().find(|step| step.key.is_question())?;
            let comparison = step.comparison?;
            let group =
                |yes, whole| Group { yes, whole, least: if whole > 0 { comparison.bar.least(whole) } else { None } };
            let votes = referendum::region_counts(tally, case.sums, case.regions).ok()??;
            let found = case.sums.regions.get(&tally.constituency.id)?;
            let count = |region: &Id| {
                let empty = || Cow::Owned(Count::empty(tally.votes().len()));
                found.get(region).map_or_else(empty, Cow::Borrowed)
            };
            let region_count = votes.len() as u64;
            Some(Self {
                tally,
                regions: votes.iter().map(|vote| (vote.region.clone(), count(vote.region))).collect(),
                groups: votes.iter().map(|vote| group(vote.yes, vote.base)).collect(),
                needed: usize::try_from(threshold.value.least(region_count)?).ok()?,
                all: group(comparison.part, comparison.whole),
            })
        };
        Some(build())
    }

    fn margin(&self, reevaluator: &Reevaluator) -> Option<Margin> {
        let (ballots, yes) = fewest_in_groups(&self.groups, self.needed, Some(self.all))?;
        let (in_favour, against) = (self.tally.with_role(Role::Yes).next()?, self.tally.with_role(Role::No).next()?);
        let mut all = Count { votes: vec![0; self.tally.votes().len()], ..self.tally.count.clone().into_owned() };
        let mut regions = Vec::new();
        for (((id, count), group), yes) in self.regions.iter().zip(&self.groups).zip(yes) {
            let mut votes = count.votes.clone();
            // Take the new votes in favour from the votes against, then from ballots without a valid vote.
            let cast = group.yes.checked_add(votes[against])?;
            let (others, invalid) = match cast.checked_sub(yes) {
                Some(others) => (others, 0),
                None => (0, yes - cast),
            };
            votes[in_favour] = yes;
            votes[against] = others;
            let region_count = with_votes(count, &votes, (invalid, 0));
            for (sum, votes) in all.votes.iter_mut().zip(&votes) {
                *sum = sum.checked_add(*votes)?;
            }
            regions.push((id.clone(), region_count));
        }
        let before = self.tally.votes_cast().ok()?;
        let after = all.votes.iter().sum::<u64>();
        let all = with_votes(&all, &all.votes, (after.saturating_sub(before), 0));
        let regions: Vec<(Id, Count)> = regions.into_iter().filter(|(_, count)| count.stations > 0).collect();
        Some(Margin {
            ballots,
            change: Change::Regions,
            citation: referendum::RESULT,
            outcome: reevaluator.outcome(&all, Some(regions))?,
            votes: all.votes,
        })
    }
}
