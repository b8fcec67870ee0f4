//! Estimates the workload of an error-free audit, and what drives it.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use saylau_tally::comparisons::Change;
use saylau_tally::count::Overflow;
use saylau_tally::law::Assertion;
use saylau_tally::share::Ratio;
use saylau_tally::text::Id;
use serde::{Deserialize, Serialize};

use crate::audit::bounds::{Ballots, clean};
use crate::audit::frame::{Frame, sum};
use crate::audit::risk::Risk;

/// The maximum number of draws. Beyond it, every station is recounted.
pub const MAX_DRAWS: u64 = 10_000;

/// The workload of an error-free audit.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Plan {
    /// The number of draws, or `None` if it exceeds [`MAX_DRAWS`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub draws: Option<u64>,
    /// The expected number of distinct stations. A station that is drawn repeatedly is counted once.
    pub stations: u64,
    /// The expected number of ballots in them.
    pub ballots: u64,
    /// The total number of stations.
    pub all_stations: u64,
    /// The total number of ballots.
    pub all_ballots: u64,
}

impl Plan {
    /// Plans an audit of these stations at a risk limit.
    ///
    /// # Errors
    ///
    /// Returns an error if a sum overflows.
    pub fn new(frame: &Frame, limit: Ratio) -> Result<Self, Overflow> {
        let draws = Risk::whole().draws(limit, clean(frame.total), MAX_DRAWS);
        let (mut stations, mut expected_ballots, mut all_ballots) = (0_u128, 0_u128, 0_u64);
        for station in &frame.stations {
            let rows = station.rows.iter().map(|row| &frame.rows[*row].reported);
            let ballots = sum(&rows.map(|reported| sum(reported)).collect::<Result<Vec<_>, _>>()?)?;
            let chance = PROBABILITY_SCALE - miss_probability(station.weight, frame.total, draws.unwrap_or(MAX_DRAWS))?;
            stations = stations.checked_add(chance).ok_or(Overflow)?;
            expected_ballots = chance
                .checked_mul(ballots.into())
                .and_then(|part| expected_ballots.checked_add(part))
                .ok_or(Overflow)?;
            all_ballots = all_ballots.checked_add(ballots).ok_or(Overflow)?;
        }
        let rounded =
            |parts: u128| u64::try_from((parts + PROBABILITY_SCALE / 2) / PROBABILITY_SCALE).map_err(|_| Overflow);
        let all_stations = u64::try_from(frame.stations.len()).map_err(|_| Overflow)?;
        Ok(Self { draws, stations: rounded(stations)?, ballots: rounded(expected_ballots)?, all_stations, all_ballots })
    }

    /// Returns whether a full recount, which leaves no risk, would cost no more.
    pub fn favours_full_count(&self) -> bool {
        self.draws.is_none_or(|draws| draws >= self.all_stations)
    }
}

/// The fixed-point scale of probabilities. They are used only for estimates.
const PROBABILITY_SCALE: u128 = 1_000_000_000_000;

/// Returns the probability that a station is missed by a number of draws.
fn miss_probability(weight: u128, total: u128, draws: u64) -> Result<u128, Overflow> {
    let total = total.max(1);
    let mut factor = total.saturating_sub(weight).checked_mul(PROBABILITY_SCALE).ok_or(Overflow)? / total;
    let (mut chance, mut left) = (PROBABILITY_SCALE, draws);
    while left > 0 {
        if left % 2 == 1 {
            chance = chance * factor / PROBABILITY_SCALE;
        }
        factor = factor * factor / PROBABILITY_SCALE;
        left /= 2;
    }
    Ok(chance)
}

/// Returns the comparison that contributes most to the error bounds.
///
/// # Errors
///
/// Returns an error if a sum overflows.
pub fn costliest_assertion(frame: &Frame) -> Result<Option<&Assertion>, Overflow> {
    let mut sums: BTreeMap<(&Id, &Id, &Change), (u128, usize)> = BTreeMap::new();
    for station in &frame.stations {
        let rows = station.rows.iter().map(|row| &frame.rows[*row]);
        let rows = rows.map(|row| (row, Ballots::new(&row.reported)));
        for (row, reported, place) in
            rows.flat_map(|(row, reported)| row.within.iter().map(move |place| (row, reported, place)))
        {
            let (assertion, compared) = &frame.asserted[*place];
            if compared.bound(reported, row.most)? == station.weight {
                // Regions that are needed together count as one reason.
                let key = (&assertion.contest, &assertion.constituency, &assertion.comparison.change);
                let (sum, _) = sums.entry(key).or_insert((0, *place));
                *sum = sum.checked_add(station.weight).ok_or(Overflow)?;
                break;
            }
        }
    }
    // On a tie, take the first, which the law also considers first.
    let costliest_assertion = sums.into_values().max_by_key(|(sum, place)| (*sum, Reverse(*place)));
    Ok(costliest_assertion.map(|(_, place)| &frame.asserted[place].0))
}
