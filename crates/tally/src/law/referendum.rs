//! Republican referendums. Each question is a separate contest.

use std::borrow::Cow;

use super::annulment::{Quorum, decide_quorum};
use super::base::{ballots_in_boxes, decide_with_base};
use super::constituency_count::{ConstituencyCount, Trace};
use super::electorate::{eligible_voters, missing_figure_outcome};
use super::replay::{Answer, Replay};
use super::{Citation, Edition, Error};
use crate::count::{ContestSums, Count};
use crate::election::{AnnouncedRegions, Region, Role};
use crate::outcome::{Determination, Outcome, StepKey, Value};
use crate::rules::Base;
use crate::rules::quorum::quorum;
use crate::share::Threshold;
use crate::text::{Id, Language};

/// Art. 31: the quorum and the majority apply to every question. A citizen took part if their ballot was found in the
/// boxes, even if it is invalid. A constitutional amendment also needs a majority in two thirds of the regions.
pub(super) const RESULT: Citation = Citation::referendum("31");

/// The inputs for the regional majority requirement.
pub(super) struct Regions<'a> {
    /// The sums of the contest, including those of the regions.
    pub sums: &'a ContestSums,
    /// The regions of the election, if it lists them.
    pub listed: &'a [Region],
    /// Whether the question amends the Constitution, or `None` if unspecified.
    pub amends_constitution: Option<bool>,
    /// The announced regional results, if recorded.
    pub announced: Option<&'a AnnouncedRegions>,
}

/// Decides one question. It is valid if more than half of the eligible citizens took part, and adopted if more than
/// half of those voted in favour (Constitution, Art. 91(1); since July 2026, Art. 92).
pub(super) fn decide(
    tally: &ConstituencyCount,
    regions: &Regions,
    edition: &Edition,
    replay: &mut Replay,
) -> Result<Determination, Error> {
    let citation = &edition.referendum_rule().at;
    decide_with_base(tally, Base::Ballots, &RESULT, replay, |took_part, trace, replay| {
        let entitled = eligible_voters(tally, None, citation, trace)?;
        decide_quorum(tally, Quorum { took_part, entitled, threshold: Threshold::MAJORITY, citation }, trace, replay)?;
        if !check_adoption(tally, took_part, Threshold::MAJORITY, citation, trace) {
            return Ok(Outcome::NotAdopted);
        }
        match edition.referendum_regions() {
            Some(threshold) if regions.amends_constitution != Some(false) => {
                decide_by_regions(tally, regions, threshold.value, trace, replay)
            }
            _ => Ok(Outcome::Adopted),
        }
    })
}

/// Checks the quorum of eligible voters and records the step. Stops the decision if the quorum is missed.
pub(super) fn check_quorum(
    took_part: u64,
    entitled: u64,
    threshold: Threshold,
    citation: &Citation,
    trace: &mut Trace,
) -> Answer<()> {
    let met = quorum(took_part, entitled, threshold).met;
    let key = if met { StepKey::QuorumReached } else { StepKey::QuorumMissed };
    let step = citation.step(key).with("took_part", took_part).with("entitled", entitled);
    trace.add_step(step.comparing(took_part, entitled, threshold));
    if met { Ok(()) } else { Err(Outcome::NotValid.into()) }
}

/// Returns `true` if the votes in favour meet the threshold, and records the step.
pub(super) fn check_adoption(
    tally: &ConstituencyCount,
    base: u64,
    threshold: Threshold,
    citation: &Citation,
    trace: &mut Trace,
) -> bool {
    let yes = tally.votes_with_role(Role::Yes);
    let met = threshold.is_met(yes, base);
    let key = if met { StepKey::QuestionAdopted } else { StepKey::QuestionNotAdopted };
    trace.add_step(citation.step(key).with("yes", yes).with("base", base).comparing(yes, base, threshold));
    met
}

/// Applies the regional majority requirement, which only affects constitutional amendments.
fn decide_by_regions(
    tally: &ConstituencyCount,
    regions: &Regions,
    threshold: Threshold,
    trace: &mut Trace,
    replay: &mut Replay,
) -> Answer<Outcome> {
    let counts = region_counts(tally, regions.sums, regions.listed)?;
    let counted = counts.as_deref().map(|counts| check_counted_regions(counts, threshold, trace));
    let met =
        counted.or_else(|| regions.announced.map(|announced| check_announced_regions(announced, threshold, trace)));
    if met == Some(true) {
        return Ok(Outcome::Adopted);
    }
    let amends = if let Some(amends) = regions.amends_constitution {
        amends
    } else {
        // The outcome depends on whether the question amends the Constitution, which the files do not specify.
        trace.add_step(RESULT.step(StepKey::RegionsDecideAmendment));
        replay.choose_reading(tally, trace, &RESULT, &["constitutional-amendment", "other-question"])?
            == "constitutional-amendment"
    };
    match met {
        _ if !amends => Ok(Outcome::Adopted),
        Some(_) => Ok(Outcome::NotAdopted),
        None => Ok(missing_figure_outcome("regions", &RESULT, trace)),
    }
}

/// Returns `true` if a majority was announced in enough regions. Raises a flag, because the count does not confirm the
/// announcement.
fn check_announced_regions(announced: &AnnouncedRegions, threshold: Threshold, trace: &mut Trace) -> bool {
    let AnnouncedRegions { with_majority, of, source } = announced;
    let key =
        if threshold.is_met(*with_majority, *of) { StepKey::RegionsAnnounced } else { StepKey::RegionsAnnouncedMissed };
    let source = Value::Text(source.get(Language::English).to_owned());
    let step = RESULT.step(key).with("regions", *with_majority).with("of", *of).with("source", source.clone());
    trace.add_step(step.comparing(*with_majority, *of, threshold));
    trace.add_flag(RESULT.step(StepKey::RegionsNotCounted).with("source", source));
    threshold.is_met(*with_majority, *of)
}

/// Returns `true` if the question has a majority in enough regions, and records the steps.
fn check_counted_regions(counts: &[RegionVote], threshold: Threshold, trace: &mut Trace) -> bool {
    let (mut with_majority, mut total) = (0_u64, 0_u64);
    for &RegionVote { region, yes, base } in counts {
        let met = Threshold::MAJORITY.is_met(yes, base);
        let key = if met { StepKey::RegionMajority } else { StepKey::RegionNoMajority };
        let step = RESULT.step(key).with("region", Value::Text(region.to_string()));
        trace.add_step(step.with("yes", yes).with("base", base).comparing(yes, base, Threshold::MAJORITY));
        with_majority += u64::from(met);
        total += 1;
    }
    let met = threshold.is_met(with_majority, total);
    let key = if met { StepKey::RegionsReached } else { StepKey::RegionsMissed };
    let step = RESULT.step(key).with("regions", with_majority).with("of", total);
    trace.add_step(step.comparing(with_majority, total, threshold));
    met
}

/// The votes in favour and the turnout in one region.
pub(super) struct RegionVote<'a> {
    pub(super) region: &'a Id,
    pub(super) yes: u64,
    pub(super) base: u64,
}

/// Returns the votes in favour and the turnout of each region, or `None` if the regional figures are incomplete.
pub(super) fn region_counts<'a>(
    tally: &ConstituencyCount,
    sums: &'a ContestSums,
    regions: &'a [Region],
) -> Result<Option<Vec<RegionVote<'a>>>, Error> {
    let Some(found) = sums.regions.get(&tally.constituency.id) else { return Ok(None) };
    let stations: u64 = found.values().map(|count| count.stations).sum();
    if stations != tally.count.stations || found.is_empty() {
        return Ok(None);
    }
    let names: Vec<&Id> = match regions {
        [] => found.keys().collect(),
        listed => listed.iter().map(|region| &region.id).collect(),
    };
    if !found.keys().all(|region| names.contains(&region)) {
        return Ok(None);
    }
    let mut counts = Vec::new();
    for region in names {
        let empty = Count::empty(tally.votes().len());
        let count = found.get(region).unwrap_or(&empty);
        let part = ConstituencyCount { count: Cow::Borrowed(count), paths: None, ..*tally };
        let Some(base) = ballots_in_boxes(&part, &RESULT)? else { return Ok(None) };
        counts.push(RegionVote { region, yes: part.votes_with_role(Role::Yes), base });
    }
    Ok(Some(counts))
}
