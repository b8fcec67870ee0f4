//! What follows from an annulment: repeat voting, an open seat, or a count without the annulled stations.

use std::collections::BTreeSet;

use jiff::civil::{Date, date};

use super::base::build_determination;
use super::constituency_count::{ConstituencyCount, Trace};
use super::electorate::missing_figure_outcome;
use super::referendum::{self, check_quorum};
use super::replay::{Answer, Replay};
use super::{Citation, Edition, recall};
use crate::annulment::{AnnulledStation, Annulment, Area};
use crate::count::Account;
use crate::election::{ContestKind, Region};
use crate::outcome::{Determination, Outcome, Step, StepKey, Value};
use crate::share::Threshold;

/// Returns `true` if Art. 95 orders repeat voting in an annulled territorial unit.
fn has_repeat_voting_in_units(edition: &Edition) -> bool {
    edition.in_force_from() >= if edition.release().is_some() { date(2007, 5, 21) } else { date(2007, 6, 20) }
}

/// The first edition in which Art. 95 also covers constituencies, and allows one month.
const REPEAT_VOTING_IN_CONSTITUENCIES: Date = date(2023, 1, 1);

/// What the law says about repeat voting in an annulled place.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RepeatVoting {
    /// The place votes again.
    Required,
    /// A repeat election follows instead.
    Excluded,
    /// A repeat election follows, unless the decision orders repeat voting. Only releases up to 0.7 assumed that.
    Allowed,
    /// The law is silent, so the decision has to say it.
    Unstated,
}

impl RepeatVoting {
    /// Returns whether the place votes again if the decision does not say it.
    pub fn implied(self) -> Option<bool> {
        (self != Self::Unstated).then_some(self == Self::Required)
    }
}

/// Returns the provision under which a vote is annulled, and what it says about repeat voting.
///
/// Where no article names the place, the annulment rests on the power of a commission to cancel the decisions of a
/// lower one (Art. 12 and 14).
pub fn annulment_rule(kind: &ContestKind, area: Area, edition: &Edition) -> (Citation, RepeatVoting) {
    use RepeatVoting::{Allowed, Excluded, Required, Unstated};
    let since = edition.in_force_from();
    let (has_units, has_constituencies) =
        (has_repeat_voting_in_units(edition), since >= REPEAT_VOTING_IN_CONSTITUENCIES);
    let is_current = edition.release().is_none();
    let is_in_part_of_new_law = is_current && Edition::has_kurultai(since) && area != Area::Constituency;
    let (article, rule) = match (kind, area) {
        (ContestKind::Custom(_), _) => return (Citation::custom(), Unstated),
        (ContestKind::Recall, _) => return (recall::RECALL, Unstated),
        (ContestKind::Referendum { .. }, _) if is_current => return (Citation::referendum("31(5)"), Unstated),
        (ContestKind::Referendum { .. }, _) => return (referendum::RESULT, Unstated),
        // Art. 44 orders no repeat voting. Art. 68(3) and 95(1) do, in cases that only the decision can name.
        (ContestKind::President | ContestKind::MajilisList, _) if is_in_part_of_new_law => ("44(1-1)", Unstated),
        _ if is_in_part_of_new_law => ("44(2-1)", Unstated),
        // Art. 95(1) orders repeat voting, and Art. 96(1) a repeat election.
        (ContestKind::MajilisConstituency, Area::Constituency) if is_current && has_constituencies => {
            ("95(1)", Unstated)
        }
        (ContestKind::Akim, _) => ("113-11", if area == Area::Constituency { Excluded } else { Unstated }),
        (ContestKind::Maslikhat { .. }, Area::Station | Area::Region) => ("14", Unstated),
        (ContestKind::MajilisList, Area::Constituency) if has_units => ("96", Excluded),
        (ContestKind::MajilisList, Area::Region) if has_units => ("95", Required),
        (ContestKind::MajilisList, Area::Station) if Edition::has_kurultai(since) => ("95", Required),
        _ if !edition.knows_law_on_elections() => ("12", Unstated),
        (ContestKind::President, Area::Constituency) => ("64", Excluded),
        (ContestKind::President, _) => ("68(3)", Required),
        (ContestKind::Senate, _) => ("82(2)", Excluded),
        (ContestKind::Maslikhat { .. }, _) => ("112(2)", Excluded),
        (ContestKind::MajilisConstituency, Area::Constituency) if has_constituencies => ("95", Allowed),
        (ContestKind::MajilisConstituency, Area::Constituency) => ("98(2)", Excluded),
        (ContestKind::MajilisConstituency, Area::Region) if has_constituencies => ("95", Required),
        _ => ("12", Unstated),
    };
    (Citation::elections(article), rule)
}

/// Returns the months within which the repeat voting is held, if the law sets a term.
pub fn repeat_voting_months(kind: &ContestKind, area: Area, edition: &Edition) -> Option<i8> {
    let has_month = edition.in_force_from() >= REPEAT_VOTING_IN_CONSTITUENCIES;
    match (kind, annulment_rule(kind, area, edition)) {
        (_, (_, RepeatVoting::Excluded)) => None,
        (_, (citation, RepeatVoting::Unstated)) if !["44(1-1)", "95(1)"].contains(&&*citation.article) => None,
        (ContestKind::President, _) => Some(2),
        _ => has_month.then_some(1),
    }
}

/// Leaves the seats of an annulled constituency to a repeat election.
pub(super) fn leave_open(tally: &ConstituencyCount, edition: &Edition) -> Determination {
    let citation = match tally.contest.kind {
        ContestKind::Custom(_) => Citation::custom(),
        ContestKind::Referendum { .. } => referendum::RESULT,
        ContestKind::Recall => recall::RECALL,
        ContestKind::President => Citation::elections("64"),
        ContestKind::Senate => Citation::elections("80"),
        ContestKind::Maslikhat { .. } => Citation::elections("110"),
        ContestKind::Akim => Citation::elections("113-9"),
        ContestKind::MajilisList if !has_repeat_voting_in_units(edition) => Citation::elections("12"),
        ContestKind::MajilisList | ContestKind::MajilisConstituency => Citation::elections("96"),
    };
    let trace = Trace { steps: vec![citation.step(StepKey::AnnulledSeatOpen)], flags: Vec::new() };
    build_determination(tally, Outcome::RepeatElection, trace)
}

/// Puts the steps of each annulment in the constituency before the others, and flags an annulled quarter.
pub(super) fn record_steps(
    tally: &ConstituencyCount,
    regions: &[Region],
    edition: &Edition,
    determination: &mut Determination,
) {
    let mut steps = Vec::new();
    for annulment in &tally.contest.annulments {
        let stations = || annulment.stations.iter().filter(|station| station.constituency == tally.constituency.id);
        let (all, repeated) = (stations().count() as u64, stations().filter(|station| station.repeated).count() as u64);
        let awaited = if annulment.votes_again { all - repeated } else { 0 };
        let (citation, _) = annulment_rule(&tally.contest.kind, annulment.area, edition);
        let candidates = [
            (StepKey::Annulled, all, Some(annulment.date)),
            (StepKey::RepeatVotingCounted, repeated, annulment.repeat_date),
            (StepKey::RepeatVotingAwaited, awaited, None),
        ];
        for (key, stations, date) in candidates.into_iter().filter(|(_, stations, _)| *stations > 0) {
            let step = citation.step(key).with("stations", stations);
            steps.push(date.into_iter().fold(step, |step, date| step.with("date", date)));
        }
    }
    if !steps.is_empty() && determination.outcome != Outcome::RepeatElection {
        determination.flags.extend(quarter_flags(tally, regions, edition));
    }
    determination.steps.splice(..0, steps);
}

/// Flags annulments in at least a quarter of the stations or regions. The Central Election Commission may then refuse
/// to register a President (Art. 66(2)) or annul the election of the Kurultai (Art. 95).
fn quarter_flags(tally: &ConstituencyCount, regions: &[Region], edition: &Edition) -> Vec<Step> {
    let contest = tally.contest;
    let citation = match contest.kind {
        ContestKind::President if edition.knows_law_on_elections() => Citation::elections("66(2)"),
        ContestKind::MajilisList if Edition::has_kurultai(edition.in_force_from()) => Citation::elections("95"),
        _ => return Vec::new(),
    };
    let stations: BTreeSet<_> = contest.annulled_stations().map(|station| &station.station).collect();
    let uncounted = contest.annulled_stations().filter(|station| !station.repeated).count() as u64;
    let is_of_region = |annulment: &&Annulment| annulment.area == Area::Region;
    let annulled: BTreeSet<_> = contest.annulments.iter().filter(is_of_region).map(|entry| &entry.place).collect();
    let shares = [
        (StepKey::QuarterOfStationsAnnulled, stations.len() as u64, tally.count.stations.saturating_add(uncounted)),
        (StepKey::QuarterOfRegionsAnnulled, annulled.len() as u64, regions.len() as u64),
    ];
    let quarters = shares.into_iter().filter(|(_, annulled, all)| *annulled > 0 && annulled.saturating_mul(4) >= *all);
    quarters.map(|(key, part, all)| citation.step(key).with("annulled", part).with("all", all)).collect()
}

/// A turnout, with the threshold that it must reach.
#[derive(Clone, Copy)]
pub(super) struct Quorum<'a> {
    pub took_part: u64,
    pub entitled: u64,
    pub threshold: Threshold,
    pub citation: &'a Citation,
}

/// Checks the quorum and records the step. Stops the decision if the quorum is missed.
///
/// No article says whether the voters and ballots of an annulled station count towards a quorum. If the answer could
/// change the outcome, a ruling has to give it.
pub(super) fn decide_quorum(
    tally: &ConstituencyCount,
    Quorum { took_part, entitled, threshold, citation }: Quorum,
    trace: &mut Trace,
    replay: &mut Replay,
) -> Answer<()> {
    let excluded: Vec<_> = tally.contest.excluded_stations(&tally.constituency.id).collect();
    let sum = |figure: fn(&AnnulledStation) -> Option<u64>| {
        excluded.iter().try_fold(0_u64, |sum, station| sum.checked_add(figure(station)?))
    };
    let (voters, ballots) = (sum(|station| station.voters), sum(|station| station.ballots));
    // A sum of the protocols lacks the annulled voters, while a stated number includes them.
    let (without, with) = if tally.constituency.entitled.is_none() && tally.count.account(Account::OnList).is_some() {
        (Some(entitled), voters.map(|voters| entitled.saturating_add(voters)))
    } else {
        (voters.map(|voters| entitled.saturating_sub(voters)), Some(entitled))
    };
    let readings = [
        ("without-annulled", Some(took_part), without),
        ("with-annulled-voters", Some(took_part), with),
        ("with-annulled-ballots", ballots.map(|ballots| took_part.saturating_add(ballots)), with),
    ];
    let met = readings.map(|(_, part, whole)| Some(threshold.is_met(part?, whole?)));
    // The second reading is the strictest.
    if met[1] == Some(true) || met == [Some(false); 3] {
        return check_quorum(took_part, entitled, threshold, citation, trace);
    }
    for (reading, part, whole) in readings {
        let step = citation.step(StepKey::QuorumByReading);
        let step = step.with("reading", Value::Word(format!("reading-{reading}")));
        trace.steps.extend(part.zip(whole).map(|(part, whole)| step.with("took_part", part).with("entitled", whole)));
    }
    let chosen = replay.choose_reading(tally, trace, citation, &readings.map(|(reading, ..)| reading))?;
    let missing = match readings.into_iter().find(|(reading, ..)| *reading == chosen) {
        Some((_, Some(part), Some(whole))) => return check_quorum(part, whole, threshold, citation, trace),
        Some((_, None, _)) => Account::InBoxes,
        _ => Account::OnList,
    };
    Err(missing_figure_outcome(missing.name(), citation, trace).into())
}
