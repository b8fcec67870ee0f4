//! The assertions that an audit of the paper ballots must confirm: the comparisons that determine an outcome, each with
//! the set of ballots it applies to.

use std::cmp::Reverse;

use super::constituency_count::ConstituencyCount;
use super::decide::{Case, ContestResult};
use super::decisive::{ComparisonBuilder, paper_comparisons};
use super::edition::Edition;
use super::margins::{collect_cases, runner_up_min_seats};
use super::referendum::{self, RegionVote};
use crate::comparisons::{Change, Decisive};
use crate::count::ContestSums;
use crate::election::{ContestKind, Election, Role};
use crate::outcome::{Determination, Outcome};
use crate::share::Threshold;
use crate::text::Id;

/// A comparison that must also hold for the paper ballots. If all assertions hold, the reported outcome is correct.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Assertion {
    /// The contest.
    pub contest: Id,
    /// The constituency whose outcome depends on the assertion.
    pub constituency: Id,
    /// The region whose ballots are compared, or `None` for the whole constituency.
    pub region: Option<Id>,
    /// The comparison. It excludes ballots that are reported in the boxes but otherwise unaccounted for, because an
    /// audit cannot find them on paper.
    pub comparison: Decisive,
}

/// The reason why an outcome cannot be expressed as assertions.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum NoAssertions {
    /// The ballots have multiple or ranked marks, so a ballot is not a vote for a single option.
    #[error("its ballots have several marks, and a sample is not defined for them; count every station again")]
    SeveralMarks,
    /// A question of law or fact is unresolved, or there is no rule that elects anyone.
    #[error("constituency `{0}` is not decided; answer its open question in election.toml and certify it first")]
    Open(Id),
    /// The outcome was decided by a lot, a ruling, an interpretation of the law, a tie or a national threshold, or
    /// nobody took part.
    #[error(
        "the outcome of constituency `{0}` depends on a lot, a ruling or a tie, so a single ballot could change it; recount every station in the constituency"
    )]
    Otherwise(Id),
    /// The question needs a majority in the regions, but the regional figures are unknown.
    #[error(
        "the question needs a majority in the regions, but the result does not have figures for every region; add the region of every station to the files and certify again"
    )]
    Regions,
}

/// Returns the assertions that confirm the outcome of a contest, in constituency order. If a constituency is given,
/// returns only its assertions.
///
/// If a question needs a majority in a number of regions, this function selects that many regions, those with the
/// largest lead. The selection depends only on the record, so it is fixed before any sample is drawn.
///
/// # Errors
///
/// Returns an error if ballots have multiple or ranked marks, if an outcome is unresolved or does not follow from
/// comparisons alone, or if required regional figures are missing. See [`NoAssertions`].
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
    let selected = |case: &Case, determination: &Determination| {
        case.contest.id == *contest && constituency.is_none_or(|selected| *selected == determination.constituency)
    };
    let mut found = Vec::new();
    for (case, determination) in collect_cases(election, sums, results) {
        // An annulled constituency has no outcome to confirm.
        if selected(&case, determination) && !case.contest.is_annulled_in(&determination.constituency, case.sums) {
            found.extend(constituency_assertions(&case, determination, edition)?);
        }
    }
    Ok(found)
}

fn constituency_assertions(
    case: &Case,
    determination: &Determination,
    edition: &Edition,
) -> Result<Vec<Assertion>, NoAssertions> {
    let id = &determination.constituency;
    if matches!(determination.outcome, Outcome::Unresolved { .. } | Outcome::Leads { .. } | Outcome::Figures) {
        return Err(NoAssertions::Open(id.clone()));
    }
    let unsupported = || NoAssertions::Otherwise(id.clone());
    if case.contest.has_national_threshold() {
        return Err(unsupported());
    }
    let constituency = case.contest.constituency(id).ok_or_else(unsupported)?;
    let tally = ConstituencyCount::new(case.contest, constituency, case.sums, &case.contest.lists)
        .map_err(|_| unsupported())?;
    let min_seats = runner_up_min_seats(case.contest, edition);
    let mut comparisons = paper_comparisons(&tally, determination, min_seats).ok_or_else(unsupported)?;
    let regions = regional_comparisons(case, &tally, determination, edition)?;
    if !regions.is_empty() && determination.outcome == Outcome::NotAdopted {
        // One failed condition is enough to reject the question, so the overall majority does not matter.
        comparisons.retain(|comparison| matches!(comparison.change, Change::Nobody | Change::Quorum));
    }
    let overall = comparisons.into_iter().map(|comparison| (None, comparison));
    let found = overall.chain(regions.into_iter().map(|(region, comparison)| (Some(region), comparison)));
    let contest = &case.contest.id;
    let assertion =
        |(region, comparison)| Assertion { contest: contest.clone(), constituency: id.clone(), region, comparison };
    Ok(found.map(assertion).collect())
}

/// Returns the regional comparisons that confirm the adoption or rejection of a question. The result is empty if the
/// regions do not matter or the question failed overall.
fn regional_comparisons(
    case: &Case,
    tally: &ConstituencyCount,
    determination: &Determination,
    edition: &Edition,
) -> Result<Vec<(Id, Decisive)>, NoAssertions> {
    let ContestKind::Referendum { amends_constitution, .. } = case.contest.kind else { return Ok(Vec::new()) };
    if amends_constitution == Some(false) {
        return Ok(Vec::new());
    }
    let Some(threshold) = edition.referendum_regions() else {
        return Ok(Vec::new());
    };
    let adopted = determination.outcome == Outcome::Adopted;
    let rejected_overall = determination.steps.iter().any(|step| step.key == "question-not-adopted");
    if rejected_overall || !(adopted || determination.outcome == Outcome::NotAdopted) {
        return Ok(Vec::new());
    }
    let build = || {
        let votes = referendum::region_counts(tally, case.sums, case.regions).ok()??;
        let region_count = u64::try_from(votes.len()).ok()?;
        let needed = threshold.value.least(region_count)?;
        let needed = if adopted { needed } else { region_count.checked_sub(needed)?.checked_add(1)? };
        let mut leads: Vec<(i128, &RegionVote)> =
            votes.iter().filter(|vote| Threshold::MAJORITY.is_met(vote.yes, vote.base) == adopted).map(lead).collect();
        leads.sort_by_key(|(lead, _)| Reverse(*lead));
        leads.truncate(usize::try_from(needed).ok()?);
        let (builder, yes) = (ComparisonBuilder::on_paper(tally, determination)?, tally.with_role(Role::Yes).next()?);
        let comparison = |(_, vote): (i128, &RegionVote)| {
            let comparison = builder.lines.expand(&builder.threshold_comparison(
                &referendum::RESULT,
                yes,
                Threshold::MAJORITY,
                adopted,
            )?)?;
            Some((vote.region.clone(), Decisive { change: Change::Regions, ..comparison }))
        };
        leads.into_iter().map(comparison).collect::<Option<Vec<_>>>()
    };
    build().ok_or(NoAssertions::Regions)
}

/// Returns the absolute lead in a region, in millionths of its turnout, paired with `vote`. A larger lead needs a
/// smaller sample, and a region without ballots needs none.
fn lead<'a, 'b>(vote: &'b RegionVote<'a>) -> (i128, &'b RegionVote<'a>) {
    let (yes, base) = (i128::from(vote.yes), i128::from(vote.base));
    ((2 * yes - base).abs().checked_mul(1_000_000).and_then(|lead| lead.checked_div(base)).unwrap_or(i128::MAX), vote)
}
