//! How close it was: the fewest ballots that, marked differently, would have changed an outcome, who loses what to whom, and what the law
//! makes of the figures then.

use std::borrow::Cow;
use std::cmp::Ordering;
use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::ballot::Ballot;
use super::citation::Citation;
use super::decide::{Case, ContestResult, decide};
use super::decisive::{HeldUp, held_up};
use super::edition::{Edition, SingleList};
use super::maslikhat::lists_of;
use super::referendum;
use crate::comparisons::{Change, Group, fewest_in_groups};
use crate::count::{Account, ContestSums, Count};
use crate::election::{Constituency, Contest, ContestKind, Election, Role, Round};
use crate::outcome::{Determination, Outcome};
use crate::text::Id;

/// How many changes of one constituency are told, the closest first.
const TOLD: usize = 10;

/// How close the outcome of one constituency was.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Closeness {
    /// The contest.
    pub contest: Id,
    /// The constituency.
    pub constituency: Id,
    /// The ballots of the constituency, those without a valid vote included as far as they are reported.
    pub ballots: u64,
    /// What could have changed, the closest first, at most ten. Of all but the first it holds that not fewer ballots bring it about: another
    /// change may come before. Empty where no marking of the ballots changes the outcome.
    pub margins: Vec<Margin>,
}

/// One change of an outcome, and how many ballots it was away.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Margin {
    /// The fewest ballots that bring it about once they are marked differently. They may end in equal votes, so that a lot decides.
    pub ballots: u64,
    /// Who loses what to whom.
    pub change: Change,
    /// Where it stands that this decides.
    pub citation: Citation,
    /// The votes then, in the order of the ballot paper.
    pub votes: Vec<u64>,
    /// What the law makes of them: the proof that the change is one.
    pub outcome: Outcome,
}

/// How close every outcome of an election was, in the order of its contests and constituencies. An outcome that a lot, a ruling or a reading
/// decided, that is open, or that depends on a national threshold is left out.
pub fn closeness(
    election: &Election,
    sums: &[ContestSums],
    results: &[ContestResult],
    edition: &Edition,
) -> Vec<Closeness> {
    let cases = cases(election, sums, results).into_iter();
    cases.filter_map(|(case, determination)| of_constituency(&case, determination, edition)).collect()
}

/// Every determination with what it was made from. A ballot with several marks, or with marks in an order, is no vote for one option: what moving it would
/// change is not known here.
pub(super) fn cases<'a>(
    election: &'a Election,
    sums: &'a [ContestSums],
    results: &'a [ContestResult],
) -> Vec<(Case<'a>, &'a Determination)> {
    let mut all = Vec::new();
    // Nothing hangs on the figures of a part alone.
    for result in results.iter().filter(|_| election.part.is_none()) {
        let of = |contest: &Id| {
            let sums = sums.iter().find(|sums| sums.contest == *contest)?;
            let result = results.iter().find(|result| result.contest == *contest)?;
            Some((election.contest(contest)?, sums, &result.determinations[..]))
        };
        let Some((contest, sums, determinations)) = of(&result.contest) else { continue };
        if contest.votes_each > 1 || contest.ranked || contest.ranked_reading().is_some() {
            continue;
        }
        let first_round = contest.first_round().and_then(of);
        let case = Case { contest, sums, first_round, regions: &election.regions, decisions: &[] };
        all.extend(determinations.iter().map(|determination| (case, determination)));
    }
    all
}

/// The ballot of a constituency, unless its outcome depends on the votes in other constituencies.
pub(super) fn alone<'a>(case: &Case<'a>, constituency: &'a Constituency, edition: &'a Edition) -> Option<Ballot<'a>> {
    let ballot = Ballot::new(case.contest, constituency, case.sums, edition.list_settings(case.contest)).ok();
    ballot.filter(|_| !edition.has_national_threshold(case.contest))
}

fn of_constituency(case: &Case, determination: &Determination, edition: &Edition) -> Option<Closeness> {
    let constituency = case.contest.constituency(&determination.constituency)?;
    let ballot = alone(case, constituency, edition)?;
    let held_up = held_up(&ballot, determination, least_seats(case.contest, edition))?;
    let again = Again::new(case, &ballot, edition);
    let mut margins = if let Some(question) = Question::of(case, &ballot, determination, edition) {
        question?.margin(&again).into_iter().collect()
    } else {
        in_constituency(&held_up, &ballot, &determination.outcome, &again)?
    };
    margins.truncate(TOLD);
    let ballots = held_up.lines.counts.iter().try_fold(0_u64, |sum, count| sum.checked_add(*count))?;
    Some(Closeness { contest: case.contest.id.clone(), constituency: constituency.id.clone(), ballots, margins })
}

/// The smallest number of seats of the next list where only one clears the bar.
pub(super) fn least_seats(contest: &Contest, edition: &Edition) -> u64 {
    match lists_of(contest, edition).map_or(edition.single_list(), |lists| &lists.single).value {
        SingleList::NextList { least, .. } => least,
        SingleList::AllSeats => 0,
    }
}

/// The changes of an outcome that one list of comparisons holds up. Of several changes by which one option loses a place, or clears the
/// bar, only the closest is told.
fn in_constituency(held_up: &HeldUp, ballot: &Ballot, was: &Outcome, again: &Again) -> Option<Vec<Margin>> {
    let counts = &held_up.lines.counts;
    let mut broken = Vec::new();
    for comparison in &held_up.comparisons {
        let (short, counts) = held_up.lines.in_short(comparison)?;
        if let Some(fewest) = short.fewest(&counts).ok()? {
            broken.push((fewest.ballots, short.reach(&counts).ok()?, comparison));
        }
    }
    broken.sort_by(|(a, of_a, _), (b, of_b, _)| a.cmp(b).then_with(|| nearer(*of_a, *of_b)));
    let mut told = BTreeSet::new();
    let mut margins = Vec::new();
    for (.., comparison) in broken {
        let subject = match &comparison.change {
            Change::Place { from: option, .. } | Change::BelowBar { option } => (Some(option), None),
            Change::OverBar { option } => (None, Some(option)),
            Change::Seat { from, to } => (Some(from), Some(to)),
            Change::Regions | Change::Quorum | Change::Nobody => (None, None),
        };
        if margins.len() == TOLD || !told.insert(subject) {
            continue;
        }
        let fewest = held_up.lines.in_full(comparison)?.fewest(counts).ok()??;
        let votes = fewest.counts[..ballot.votes().len()].to_vec();
        let invalid = (counts.last().copied().unwrap_or(0), fewest.counts.last().copied().unwrap_or(0));
        let outcome = again.decided(&moved(&ballot.count, &votes, invalid), None)?;
        // That nobody has a valid vote leaves some outcomes as they are, and is worth a word only where nothing else can happen.
        if comparison.change == Change::Nobody && (outcome == *was || !margins.is_empty()) {
            continue;
        }
        let (change, citation) = (comparison.change.clone(), comparison.citation.clone());
        margins.push(Margin { ballots: fewest.ballots, change, citation, votes, outcome });
    }
    Some(margins)
}

/// Which of two distances, fractions of ballots, is the smaller one.
fn nearer((slack, range): (i128, i128), (other, other_range): (i128, i128)) -> Ordering {
    match slack.checked_mul(other_range).zip(other.checked_mul(range)) {
        Some((one, other)) => one.cmp(&other),
        None => Ordering::Equal,
    }
}

/// A count with other votes, and with as many more or fewer ballots without a valid one.
fn moved(count: &Count, votes: &[u64], (before, after): (u64, u64)) -> Count {
    let mut moved = Count { votes: votes.to_vec(), ..count.clone() };
    let put = |moved: &mut Count, account, change: &dyn Fn(u64) -> u64| {
        if let Some(mut figure) = moved.accounts.get(&account).copied() {
            figure.sum = change(figure.sum);
            moved.accounts.insert(account, figure);
        }
    };
    if after >= before {
        put(&mut moved, Account::Invalid, &|sum| sum.saturating_add(after - before));
    } else {
        let invalid = moved.accounts.get(&Account::Invalid).map_or(0, |figure| figure.sum);
        put(&mut moved, Account::Invalid, &|sum| sum.saturating_sub(before - after));
        put(&mut moved, Account::NotCounted, &|sum| sum.saturating_sub((before - after).saturating_sub(invalid)));
    }
    moved
}

/// One constituency decided again on other figures, by the law and without any recorded decision.
pub(super) struct Again<'a> {
    case: &'a Case<'a>,
    contest: Contest,
    edition: &'a Edition,
}

impl<'a> Again<'a> {
    pub(super) fn new(case: &'a Case<'a>, ballot: &Ballot, edition: &'a Edition) -> Self {
        let contest = Contest {
            id: case.contest.id.clone(),
            title: case.contest.title.clone(),
            kind: case.contest.kind.clone(),
            round: case.contest.round.clone(),
            votes_each: case.contest.votes_each,
            ranked: case.contest.ranked,
            constituencies: vec![ballot.constituency.clone()],
        };
        Self { case, contest: without_others(contest), edition }
    }

    pub(super) fn decided(&self, count: &Count, regions: Option<Vec<(Id, Count)>>) -> Option<Outcome> {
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

/// Nobody drops out of a constituency that is left out.
fn without_others(mut contest: Contest) -> Contest {
    if let Round::Second { dropped_out, .. } = &mut contest.round {
        dropped_out.retain(|out| contest.constituencies.iter().any(|constituency| constituency.id == out.constituency));
    }
    contest
}

/// A question that needs a majority in the regions too.
struct Question<'a> {
    ballot: &'a Ballot<'a>,
    regions: Vec<(Id, Cow<'a, Count>)>,
    groups: Vec<Group>,
    needed: usize,
    all: Group,
    citation: Citation,
}

impl<'a> Question<'a> {
    /// Nothing where the regions do not count; `Some(None)` where their figures are not all known.
    #[allow(clippy::option_option, reason = "whether the regions count and whether they are known are two questions")]
    fn of(
        case: &'a Case<'a>,
        ballot: &'a Ballot<'a>,
        determination: &Determination,
        edition: &Edition,
    ) -> Option<Option<Self>> {
        let ContestKind::Referendum { amends_constitution, .. } = case.contest.kind else { return None };
        let bar = edition.referendum_regions().filter(|_| amends_constitution != Some(false))?;
        if !matches!(determination.outcome, Outcome::Adopted | Outcome::NotAdopted) {
            return None;
        }
        let of_regions = || {
            let step = determination.steps.iter().find(|step| step.key.starts_with("question-"))?;
            let comparison = step.comparison?;
            let group = |yes, whole| Group { yes, whole, least: comparison.bar.least(whole).filter(|_| whole > 0) };
            let votes = referendum::region_counts(ballot, case.sums, case.regions).ok()??;
            let found = case.sums.regions.get(&ballot.constituency.id)?;
            let count = |region: &Id| {
                let empty = || Cow::Owned(Count::empty(ballot.votes().len()));
                found.get(region).map_or_else(empty, Cow::Borrowed)
            };
            let number = u64::try_from(votes.len()).ok()?;
            Some(Self {
                ballot,
                regions: votes.iter().map(|vote| (vote.region.clone(), count(vote.region))).collect(),
                groups: votes.iter().map(|vote| group(vote.yes, vote.base)).collect(),
                needed: usize::try_from(bar.value.least(number)?).ok()?,
                all: group(comparison.part, comparison.whole),
                citation: referendum::RESULT,
            })
        };
        Some(of_regions())
    }

    fn margin(&self, again: &Again) -> Option<Margin> {
        let (ballots, yes) = fewest_in_groups(&self.groups, self.needed, Some(self.all))?;
        let (for_it, against) = (self.ballot.with_role(Role::Yes).next()?, self.ballot.with_role(Role::No).next()?);
        let mut all = Count { votes: vec![0; self.ballot.votes().len()], ..self.ballot.count.clone().into_owned() };
        let mut regions = Vec::new();
        for (((id, count), group), yes) in self.regions.iter().zip(&self.groups).zip(yes) {
            let mut votes = count.votes.clone();
            // Votes for it come from those against, and then from ballots without a valid vote.
            let cast = group.yes.checked_add(votes[against])?;
            let (others, invalid) = match cast.checked_sub(yes) {
                Some(others) => (others, 0),
                None => (0, yes - cast),
            };
            votes[for_it] = yes;
            votes[against] = others;
            let of_region = moved(count, &votes, (invalid, 0));
            for (sum, votes) in all.votes.iter_mut().zip(&votes) {
                *sum = sum.checked_add(*votes)?;
            }
            regions.push((id.clone(), of_region));
        }
        let before = self.ballot.votes_cast().ok()?;
        let after = all.votes.iter().sum::<u64>();
        let all = moved(&all, &all.votes, (after.saturating_sub(before), 0));
        let regions: Vec<(Id, Count)> = regions.into_iter().filter(|(_, count)| count.stations > 0).collect();
        Some(Margin {
            ballots,
            change: Change::Regions,
            citation: self.citation.clone(),
            outcome: again.decided(&all, Some(regions))?,
            votes: all.votes,
        })
    }
}
