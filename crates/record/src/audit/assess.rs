//! Assesses hand counts: the outcome is confirmed, more stations are needed, or all must be recounted.

use std::collections::{BTreeMap, BTreeSet};

use saylau_tally::count::Overflow;
use saylau_tally::share::Ratio;
use saylau_tally::text::Id;
use serde::{Deserialize, Serialize};

use crate::audit::bounds::{clean, left};
use crate::audit::frame::{AuditRow, Frame, sum};
use crate::audit::plan::MAX_DRAWS;
use crate::audit::risk::Risk;
use crate::audit::sampler::Seed;

/// The hand counts by row index in the frame, with one number per class of ballots.
pub type Found = BTreeMap<usize, Vec<u64>>;

/// The assessment of the recounted stations.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Assessment {
    /// The number of draws used. They end at the first uncounted station or on confirmation. It is zero if the counts
    /// alone decide.
    pub draws: u64,
    /// The risk after those draws, or 1 if it can no longer fall.
    pub risk: Risk,
    /// The next action.
    pub conclusion: Conclusion,
    /// The stations of these draws and of those still needed, in retrieval order.
    pub stations: Vec<usize>,
}

/// The next action after some stations have been recounted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "kebab-case", deny_unknown_fields)]
pub enum Conclusion {
    /// The outcome is confirmed.
    Confirmed,
    /// More of the drawn stations must be counted.
    DrawOn {
        /// The number of draws that confirms the outcome if there are no further errors.
        draws: u64,
        /// The number of stations to count for those draws.
        stations: u64,
    },
    /// Every station must be recounted, and that count is the result.
    CountAll {
        /// The reason.
        because: RecountReason,
    },
}

/// The reason for a full recount.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "kebab-case", deny_unknown_fields)]
pub enum RecountReason {
    /// Substituting the hand counts changes the outcome.
    Changed {
        /// The contest of that outcome.
        contest: Id,
        /// Its constituency.
        constituency: Id,
    },
    /// A station has more ballots than its bound allows.
    MoreBallots {
        /// The contest.
        contest: Id,
        /// Its constituency.
        constituency: Id,
        /// The station.
        station: Id,
    },
    /// A station's error reaches its bound, so no further draw can lower the risk.
    WholeBound {
        /// The contest.
        contest: Id,
        /// Its constituency.
        constituency: Id,
        /// The station.
        station: Id,
    },
    /// More draws would be needed than [`MAX_DRAWS`].
    TooManyDraws,
}

/// Assesses the hand counts. Without any, returns the first stations to count.
///
/// # Errors
///
/// Returns an error if a sum overflows.
pub fn assess(frame: &Frame, seed: &Seed, limit: Ratio, found: &Found) -> Result<Assessment, Overflow> {
    let conclude = |draws, risk, conclusion, last| {
        Ok(Assessment { draws, risk, conclusion, stations: drawn_stations(frame, seed, last) })
    };
    let is_counted = |place| frame.is_counted(place, found);
    let full_count = full_count_reason(frame, found)?;
    let (mut risk, mut draws) = (Risk::whole(), 0);
    while draws < MAX_DRAWS && full_count.is_none() {
        let place = frame.drawn(seed, draws + 1);
        if !is_counted(place) {
            break;
        }
        draws += 1;
        let Some(after) = risk_after(frame, risk, place, found)? else {
            let AuditRow { contest, constituency, station, .. } = frame.rows[frame.stations[place].rows[0]].clone();
            let because = RecountReason::WholeBound { contest, constituency, station };
            return conclude(draws, Risk::whole(), Conclusion::CountAll { because }, draws);
        };
        risk = after;
        if risk.is_within(limit) {
            return conclude(draws, risk, Conclusion::Confirmed, draws);
        }
    }
    if let Some(because) = full_count {
        let last = (1..=MAX_DRAWS).take_while(|number| is_counted(frame.drawn(seed, *number))).last().unwrap_or(0);
        return conclude(0, Risk::whole(), Conclusion::CountAll { because }, last);
    }
    let Some(further) = risk.draws(limit, clean(frame.total), MAX_DRAWS - draws) else {
        return conclude(draws, risk, Conclusion::CountAll { because: RecountReason::TooManyDraws }, draws);
    };
    let last = draws + further;
    let needed = drawn_stations(frame, seed, last).into_iter().filter(|place| !is_counted(*place)).count();
    let stations = u64::try_from(needed).map_err(|_| Overflow)?;
    conclude(draws, risk, Conclusion::DrawOn { draws: last, stations }, last)
}

/// Returns the distinct stations of a number of draws, in retrieval order.
fn drawn_stations(frame: &Frame, seed: &Seed, last: u64) -> Vec<usize> {
    let mut before = BTreeSet::new();
    (1..=last).map(|number| frame.drawn(seed, number)).filter(|place| before.insert(*place)).collect()
}

/// Returns the risk after drawing a fully counted station, or `None` if no further draw can lower it.
pub(crate) fn risk_after(frame: &Frame, risk: Risk, place: usize, found: &Found) -> Result<Option<Risk>, Overflow> {
    let (above, below) = clean(frame.total);
    let station = &frame.stations[place];
    let mut errors = Vec::new();
    for row in &station.rows {
        errors.extend(frame.errors(*row, found.get(row).map_or(&[][..], Vec::as_slice))?);
    }
    let left = left(station.weight, &errors)?;
    Ok(left.map(|(rest, whole)| risk.times(above, below).times(whole, rest)))
}

/// Detects what no larger sample can resolve: the hand counts alone change an outcome, or a station exceeds its ballot
/// bound.
fn full_count_reason(frame: &Frame, found: &Found) -> Result<Option<RecountReason>, Overflow> {
    let mut overstated = vec![0_i128; frame.asserted.len()];
    for (place, classes) in found {
        let row = &frame.rows[*place];
        if sum(classes)? > row.most {
            let AuditRow { contest, constituency, station, .. } = row.clone();
            return Ok(Some(RecountReason::MoreBallots { contest, constituency, station }));
        }
        for (place, (here, _)) in row.within.iter().zip(frame.errors(*place, classes)?) {
            overstated[*place] = overstated[*place].checked_add(here).ok_or(Overflow)?;
        }
    }
    let changed =
        frame.asserted.iter().zip(&overstated).find(|((_, compared), overstated)| **overstated >= compared.lead);
    Ok(changed.map(|((assertion, _), _)| RecountReason::Changed {
        contest: assertion.contest.clone(),
        constituency: assertion.constituency.clone(),
    }))
}
