//! What the paper says: the outcome is confirmed, more stations are needed, or all of them.

use std::collections::{BTreeMap, BTreeSet};

use saylau_tally::count::Overflow;
use saylau_tally::share::Ratio;
use saylau_tally::text::Id;
use serde::{Deserialize, Serialize};

use crate::audit::bounds::{clean, left};
use crate::audit::frame::{Frame, Row, sum};
use crate::audit::plan::MOST_DRAWS;
use crate::audit::risk::Risk;
use crate::audit::sampler::Seed;

/// What was found in the rows that were counted again, by their place in the frame: one number for each class of ballots.
pub type Found = BTreeMap<usize, Vec<u64>>;

/// What follows from the stations that were counted again.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Assessment {
    /// How many draws it rests on: those before the first station that is not counted yet, and no more than confirm the outcome; none where what was
    /// found settles it without them.
    pub draws: u64,
    /// The risk after them; the whole where it can no longer fall.
    pub risk: Risk,
    /// What to do.
    pub conclusion: Conclusion,
    /// The stations of these draws and of those still needed, in the order in which they are fetched.
    pub stations: Vec<usize>,
}

/// What to do after some stations were counted again.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "kebab-case", deny_unknown_fields)]
pub enum Conclusion {
    /// The outcome is confirmed.
    Confirmed,
    /// The stations that were drawn and not counted yet are needed.
    DrawOn {
        /// After how many draws the outcome is confirmed if there is no further error.
        draws: u64,
        /// How many stations are to be counted for them.
        stations: u64,
    },
    /// Every station is counted again, and that count is the result.
    CountAll {
        /// Why.
        because: Because,
    },
}

/// Why every station has to be counted again.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "kebab-case", deny_unknown_fields)]
pub enum Because {
    /// With what was found in place of what was reported, the outcome is another one.
    Changed {
        /// The contest of that outcome.
        contest: Id,
        /// Its constituency.
        constituency: Id,
    },
    /// A station holds more ballots than it can hold by what bounds them.
    MoreBallots {
        /// The contest.
        contest: Id,
        /// Its constituency.
        constituency: Id,
        /// The station.
        station: Id,
    },
    /// A station is wrong by as much as it could be, so that no further draw can lower the risk.
    WholeBound {
        /// The contest.
        contest: Id,
        /// Its constituency.
        constituency: Id,
        /// The station.
        station: Id,
    },
    /// More draws would be needed than [`MOST_DRAWS`].
    TooManyDraws,
}

/// Assesses what was found. Nothing found yet gives the stations to begin with.
///
/// # Errors
///
/// Returns an error if a sum overflows.
pub fn assess(frame: &Frame, seed: &Seed, limit: Ratio, found: &Found) -> Result<Assessment, Overflow> {
    let of = |draws, risk, conclusion, last| {
        Ok(Assessment { draws, risk, conclusion, stations: in_order(frame, seed, last) })
    };
    let is_counted = |place| frame.is_counted(place, found);
    let beyond = beyond_doubt(frame, found)?;
    let (mut risk, mut draws) = (Risk::whole(), 0);
    while draws < MOST_DRAWS && beyond.is_none() {
        let place = frame.drawn(seed, draws + 1);
        if !is_counted(place) {
            break;
        }
        draws += 1;
        let Some(after) = after(frame, risk, place, found)? else {
            let Row { contest, constituency, station, .. } = frame.rows[frame.stations[place].rows[0]].clone();
            let because = Because::WholeBound { contest, constituency, station };
            return of(draws, Risk::whole(), Conclusion::CountAll { because }, draws);
        };
        risk = after;
        if risk.is_within(limit) {
            return of(draws, risk, Conclusion::Confirmed, draws);
        }
    }
    if let Some(because) = beyond {
        let last = (1..=MOST_DRAWS).take_while(|number| is_counted(frame.drawn(seed, *number))).last().unwrap_or(0);
        return of(0, Risk::whole(), Conclusion::CountAll { because }, last);
    }
    let Some(further) = risk.draws(limit, clean(frame.total), MOST_DRAWS - draws) else {
        return of(draws, risk, Conclusion::CountAll { because: Because::TooManyDraws }, draws);
    };
    let last = draws + further;
    let needed = in_order(frame, seed, last).into_iter().filter(|place| !is_counted(*place)).count();
    let stations = u64::try_from(needed).map_err(|_| Overflow)?;
    of(draws, risk, Conclusion::DrawOn { draws: last, stations }, last)
}

/// The stations of so many draws in the order in which they are fetched, each once.
fn in_order(frame: &Frame, seed: &Seed, last: u64) -> Vec<usize> {
    let mut before = BTreeSet::new();
    (1..=last).map(|number| frame.drawn(seed, number)).filter(|place| before.insert(*place)).collect()
}

/// The risk after a draw of this station, whose every row was counted; nothing where no further draw can lower it.
pub(crate) fn after(frame: &Frame, risk: Risk, place: usize, found: &Found) -> Result<Option<Risk>, Overflow> {
    let (above, below) = clean(frame.total);
    let station = &frame.stations[place];
    let mut errors = Vec::new();
    for row in &station.rows {
        errors.extend(frame.errors(*row, found.get(row).map_or(&[][..], Vec::as_slice))?);
    }
    let left = left(station.weight, &errors)?;
    Ok(left.map(|(rest, whole)| risk.times(above, below).times(whole, rest)))
}

/// What no sample can mend: the stations that were counted change an outcome alone, or one holds more ballots than it can.
fn beyond_doubt(frame: &Frame, found: &Found) -> Result<Option<Because>, Overflow> {
    let mut overstated = vec![0_i128; frame.asserted.len()];
    for (place, classes) in found {
        let row = &frame.rows[*place];
        if sum(classes)? > row.most {
            let Row { contest, constituency, station, .. } = row.clone();
            return Ok(Some(Because::MoreBallots { contest, constituency, station }));
        }
        for (place, (here, _)) in row.within.iter().zip(frame.errors(*place, classes)?) {
            overstated[*place] = overstated[*place].checked_add(here).ok_or(Overflow)?;
        }
    }
    let changed =
        frame.asserted.iter().zip(&overstated).find(|((_, compared), overstated)| **overstated >= compared.lead);
    Ok(changed.map(|((assertion, _), _)| Because::Changed {
        contest: assertion.contest.clone(),
        constituency: assertion.constituency.clone(),
    }))
}
