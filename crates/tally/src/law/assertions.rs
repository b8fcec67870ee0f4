//! What an audit of the paper ballots has to confirm so that an outcome stands: the comparisons that hold it up, each over the ballots that it is about.

use std::cmp::Reverse;

use super::ballot::Ballot;
use super::decide::{Case, ContestResult};
use super::decisive::{Steps, held_up_on_paper};
use super::edition::Edition;
use super::margins::{cases, least_seats};
use super::referendum::{self, RegionVote};
use crate::comparisons::{Change, Decisive};
use crate::count::ContestSums;
use crate::election::{ContestKind, Election, Role};
use crate::message::ToMessage;
use crate::outcome::{Determination, Outcome};
use crate::share::Bar;
use crate::text::Id;

/// A comparison that must hold on paper too. Where all of them do, the outcome is the right one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Assertion {
    /// The contest.
    pub contest: Id,
    /// The constituency that it decides.
    pub constituency: Id,
    /// The region whose ballots it is about; absent where it is about all of the constituency.
    pub region: Option<Id>,
    /// The comparison, without ballots that are stated in the boxes and accounted for nowhere: no paper is found for them.
    pub comparison: Decisive,
}

/// Why no comparison confirms an outcome.
#[derive(Clone, Debug, PartialEq, Eq, ToMessage, thiserror::Error)]
pub enum NoAssertions {
    /// A ballot with several marks, or with marks in an order, is no vote for one option.
    #[error("its ballots have several marks, and a sample is not defined for them; count every station again")]
    SeveralMarks,
    /// The law or a fact leaves a question, or no rule says who is elected.
    #[error("constituency `{0}` is not decided; answer its open question in election.toml and certify it first")]
    Open(Id),
    /// A lot, a ruling, a reading of the law, equal votes or a national threshold decided, or nobody took part.
    #[error(
        "the outcome of constituency `{0}` hangs on a lot, a ruling or equal votes, so that a single ballot can change it; count every station of it again"
    )]
    Otherwise(Id),
    /// A question needs a majority in regions whose figures are not known.
    #[error(
        "the question needs a majority in the regions, and the result does not have the figures of each; add the region of every station to the files and certify again"
    )]
    Regions,
}

/// The comparisons that confirm the outcome of a contest, in the order of its constituencies; of one constituency alone where it is named.
///
/// Where enough regions must have a majority, the regions are chosen here, by the record alone and so before anything is drawn: the ones with the
/// largest lead, as far as they are needed.
pub fn assertions(
    election: &Election,
    sums: &[ContestSums],
    results: &[ContestResult],
    edition: &Edition,
    (contest, constituency): (&Id, Option<&Id>),
) -> Result<Vec<Assertion>, NoAssertions> {
    if election
        .contest(contest)
        .is_some_and(|contest| contest.votes_each > 1 || contest.ranked || contest.ranked_reading().is_some())
    {
        return Err(NoAssertions::SeveralMarks);
    }
    let wanted = |case: &Case, determination: &Determination| {
        case.contest.id == *contest && constituency.is_none_or(|wanted| *wanted == determination.constituency)
    };
    let mut found = Vec::new();
    for (case, determination) in cases(election, sums, results) {
        if wanted(&case, determination) {
            found.extend(of_constituency(&case, determination, edition)?);
        }
    }
    Ok(found)
}

fn of_constituency(
    case: &Case,
    determination: &Determination,
    edition: &Edition,
) -> Result<Vec<Assertion>, NoAssertions> {
    let id = &determination.constituency;
    if matches!(determination.outcome, Outcome::Unresolved { .. } | Outcome::Leads { .. } | Outcome::Figures) {
        return Err(NoAssertions::Open(id.clone()));
    }
    let otherwise = || NoAssertions::Otherwise(id.clone());
    if edition.has_national_threshold(case.contest) {
        return Err(otherwise());
    }
    let constituency = case.contest.constituency(id).ok_or_else(otherwise)?;
    let ballot = Ballot::new(case.contest, constituency, case.sums, edition.list_settings(case.contest))
        .map_err(|_| otherwise())?;
    let least = least_seats(case.contest, edition);
    let mut comparisons = held_up_on_paper(&ballot, determination, least).ok_or_else(otherwise)?;
    let regions = in_regions(case, &ballot, determination, edition)?;
    if !regions.is_empty() && determination.outcome == Outcome::NotAdopted {
        // One condition that fails is enough: whether all votes together sufficed does not matter then.
        comparisons.retain(|comparison| matches!(comparison.change, Change::Nobody | Change::Quorum));
    }
    let whole = comparisons.into_iter().map(|comparison| (None, comparison));
    let found = whole.chain(regions.into_iter().map(|(region, comparison)| (Some(region), comparison)));
    let contest = &case.contest.id;
    let assertion =
        |(region, comparison)| Assertion { contest: contest.clone(), constituency: id.clone(), region, comparison };
    Ok(found.map(assertion).collect())
}

/// The regions that confirm a question, or that it failed in too many of them; none where they do not count, or all votes together did not suffice.
fn in_regions(
    case: &Case,
    ballot: &Ballot,
    determination: &Determination,
    edition: &Edition,
) -> Result<Vec<(Id, Decisive)>, NoAssertions> {
    let ContestKind::Referendum { amends_constitution, .. } = case.contest.kind else { return Ok(Vec::new()) };
    let Some(bar) = edition.referendum_regions().filter(|_| amends_constitution != Some(false)) else {
        return Ok(Vec::new());
    };
    let adopted = determination.outcome == Outcome::Adopted;
    let turned_down_by_all = determination.steps.iter().any(|step| step.key == "question-not-adopted");
    if turned_down_by_all || !(adopted || determination.outcome == Outcome::NotAdopted) {
        return Ok(Vec::new());
    }
    let of_regions = || {
        let votes = referendum::region_counts(ballot, case.sums, case.regions).ok()??;
        let number = u64::try_from(votes.len()).ok()?;
        let needed = bar.value.least(number)?;
        let needed = if adopted { needed } else { number.checked_sub(needed)?.checked_add(1)? };
        let mut leads: Vec<(i128, &RegionVote)> =
            votes.iter().filter(|vote| Bar::MAJORITY.is_met(vote.yes, vote.base) == adopted).map(lead).collect();
        leads.sort_by_key(|(lead, _)| Reverse(*lead));
        leads.truncate(usize::try_from(needed).ok()?);
        let (steps, yes) = (Steps::on_paper(ballot, determination)?, ballot.with_role(Role::Yes).next()?);
        let comparison = |(_, vote): (i128, &RegionVote)| {
            let comparison = steps.lines.in_full(&steps.at_bar(&referendum::RESULT, yes, Bar::MAJORITY, adopted)?)?;
            Some((vote.region.clone(), Decisive { change: Change::Regions, ..comparison }))
        };
        leads.into_iter().map(comparison).collect::<Option<Vec<_>>>()
    };
    of_regions().ok_or(NoAssertions::Regions)
}

/// By how much a region is for or against, in millionths of those who took part: a larger lead needs fewer stations, and a region without ballots none.
fn lead<'a, 'b>(vote: &'b RegionVote<'a>) -> (i128, &'b RegionVote<'a>) {
    let (yes, base) = (i128::from(vote.yes), i128::from(vote.base));
    ((2 * yes - base).abs().checked_mul(1_000_000).and_then(|lead| lead.checked_div(base)).unwrap_or(i128::MAX), vote)
}
