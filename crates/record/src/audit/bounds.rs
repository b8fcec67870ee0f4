//! How far a station can overstate what holds an outcome up, and how far it did.
//!
//! Everything is a part of a comparison's lead: a station that overstates it by the whole lead alone changes the outcome. If an outcome is wrong, the
//! errors of all stations add up to at least one.

use saylau_tally::count::Overflow;

/// Error bounds are whole numbers of this part of one, rounded up: a larger bound is still a bound.
pub const SCALE: u128 = 1_000_000_000;

/// A comparison that holds an outcome up, over classes of ballots.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Compared {
    /// The weight of a ballot of each class.
    pub weights: Vec<i128>,
    /// By how much the reported ballots of all stations hold it; greater than zero.
    pub lead: i128,
}

impl Compared {
    /// By how much a station with these ballots overstates the comparison if it truly has `found`; less than zero where it understates it.
    ///
    /// # Errors
    ///
    /// Returns an error if a sum overflows.
    pub fn overstated(&self, reported: &[u64], found: &[u64]) -> Result<i128, Overflow> {
        weigh(&self.weights, reported)?.checked_sub(weigh(&self.weights, found)?).ok_or(Overflow)
    }

    /// The error bound of a station: the largest part of the lead that it can overstate if it has at most `most` ballots, in billionths.
    ///
    /// # Errors
    ///
    /// Returns an error if a sum overflows.
    pub fn bound(&self, reported: &[u64], most: u64) -> Result<u128, Overflow> {
        let worst =
            self.weights.iter().copied().min().unwrap_or(0).min(0).checked_mul(i128::from(most)).ok_or(Overflow)?;
        let overstated = weigh(&self.weights, reported)?.checked_sub(worst).ok_or(Overflow)?;
        // Where no marking of its ballots is worse than the reported one, a station has nothing to overstate.
        let overstated = u128::try_from(overstated).unwrap_or(0).checked_mul(SCALE).ok_or(Overflow)?;
        Ok(overstated.div_ceil(u128::try_from(self.lead).map_err(|_| Overflow)?.max(1)))
    }
}

/// The sum of some ballots, each by the weight of its class.
///
/// # Errors
///
/// Returns an error if a sum overflows.
pub fn weigh(weights: &[i128], ballots: &[u64]) -> Result<i128, Overflow> {
    weights.iter().zip(ballots).try_fold(0_i128, |sum, (weight, ballots)| {
        weight.checked_mul(i128::from(*ballots)).and_then(|part| sum.checked_add(part)).ok_or(Overflow)
    })
}

/// What is left of a station's error bound once its errors are taken away, as a fraction of the bound.
///
/// `bound` is in billionths; `errors` has for each comparison what the station overstates, and the comparison's lead. Nothing where an error is as large
/// as the bound: then no further draw can confirm the outcome.
///
/// # Errors
///
/// Returns an error if a sum overflows.
pub fn left(bound: u128, errors: &[(i128, i128)]) -> Result<Option<(u128, u128)>, Overflow> {
    let mut least = (1_u128, 1_u128);
    for (overstated, lead) in errors {
        let Ok(overstated @ 1..) = u128::try_from(*overstated) else { continue };
        let whole = u128::try_from(*lead).ok().and_then(|lead| lead.checked_mul(bound)).ok_or(Overflow)?;
        let Some(rest @ 1..) = whole.checked_sub(overstated.checked_mul(SCALE).ok_or(Overflow)?) else {
            return Ok(None);
        };
        let here = reduced(rest, whole);
        if here.0.checked_mul(least.1).ok_or(Overflow)? < least.0.checked_mul(here.1).ok_or(Overflow)? {
            least = here;
        }
    }
    Ok(Some(least))
}

/// What a draw without an error does to the risk, in lowest terms.
pub fn clean(total: u128) -> (u128, u128) {
    // Less than one cannot be the sum of the bounds of an outcome that errors could change; one is a larger bound.
    let total = total.max(SCALE);
    reduced(total - SCALE, total)
}

/// A fraction in lowest terms.
pub fn reduced(above: u128, below: u128) -> (u128, u128) {
    let common = common(above, below);
    (above / common, below / common)
}

/// The greatest common divisor, and 1 of nothing.
pub fn common(a: u128, b: u128) -> u128 {
    let (mut a, mut b) = (a, b);
    while b != 0 {
        // The processor divides numbers of 64 bits by itself, and most are.
        (a, b) = match (u64::try_from(a), u64::try_from(b)) {
            (Ok(a), Ok(b)) => (b.into(), (a % b).into()),
            _ => (b, a % b),
        };
    }
    a.max(1)
}
