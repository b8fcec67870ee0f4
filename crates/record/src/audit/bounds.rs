//! Computes a station's maximum and actual overstatement of the comparisons that determine an outcome.
//!
//! Errors are measured as fractions of a comparison's lead, so an overstatement of 1 changes the outcome. If an outcome
//! is wrong, the errors of all stations add up to at least 1.

use saylau_tally::count::Overflow;

/// The fixed-point scale of error bounds. They are rounded up, which keeps them valid.
pub const SCALE: u128 = 1_000_000_000;

/// The ballots of a station by class, with their total.
#[derive(Clone, Copy)]
pub(crate) struct Ballots<'a> {
    classes: &'a [u64],
    total: i128,
}

impl<'a> Ballots<'a> {
    pub(crate) fn new(classes: &'a [u64]) -> Self {
        Self { classes, total: classes.iter().copied().map(i128::from).sum() }
    }
}

/// A comparison that determines an outcome, over classes of ballots.
///
/// Most classes have the same weight, so only the others are stored. Evaluation time is then independent of the length
/// of the ballot paper.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Compared {
    usual_weight: i128,
    /// The classes with another weight, and that weight.
    other_weights: Vec<(usize, i128)>,
    /// The lowest weight, or zero if that is lower.
    worst_weight: i128,
    /// The margin by which the reported ballots satisfy the comparison.
    pub lead: i128,
}

impl Compared {
    /// Creates a comparison from the weight of each class.
    pub(crate) fn new(weights: &[i128], lead: i128) -> Self {
        // Any choice gives the same sums. This one is the majority, if there is one.
        let (usual_weight, _) = weights.iter().fold((0, 0_usize), |(usual, excess), weight| match excess {
            0 => (*weight, 1),
            _ if usual == *weight => (usual, excess + 1),
            _ => (usual, excess - 1),
        });
        let other_weights = weights.iter().copied().enumerate().filter(|(_, weight)| *weight != usual_weight).collect();
        Self { usual_weight, other_weights, worst_weight: weights.iter().copied().fold(0, i128::min), lead }
    }

    /// Returns the weighted sum of the ballots.
    pub(crate) fn weigh(&self, ballots: Ballots) -> Result<i128, Overflow> {
        let (mut sum, mut rest) = (0_i128, ballots.total);
        for (class, weight) in &self.other_weights {
            let count = ballots.classes.get(*class).copied().map_or(0, i128::from);
            rest -= count;
            sum = weight.checked_mul(count).and_then(|part| sum.checked_add(part)).ok_or(Overflow)?;
        }
        self.usual_weight.checked_mul(rest).and_then(|part| sum.checked_add(part)).ok_or(Overflow)
    }

    /// Returns a station's overstatement if its true ballots are `found`. An understatement is negative.
    pub(crate) fn overstated(&self, reported: Ballots, found: Ballots) -> Result<i128, Overflow> {
        self.weigh(reported)?.checked_sub(self.weigh(found)?).ok_or(Overflow)
    }

    /// Returns a station's error bound: the largest fraction of the lead that it can overstate with at most `most`
    /// ballots, in billionths.
    pub(crate) fn bound(&self, reported: Ballots, most: u64) -> Result<u128, Overflow> {
        let worst = self.worst_weight.checked_mul(i128::from(most)).ok_or(Overflow)?;
        let overstated = self.weigh(reported)?.checked_sub(worst).ok_or(Overflow)?;
        // A station cannot overstate if no marking of its ballots is worse than the reported one.
        let overstated = u128::try_from(overstated).unwrap_or(0).checked_mul(SCALE).ok_or(Overflow)?;
        Ok(overstated.div_ceil(u128::try_from(self.lead).map_err(|_| Overflow)?.max(1)))
    }
}

/// Returns the fraction of a station's error bound that remains after subtracting its errors.
///
/// `bound` is in billionths. `errors` has each comparison's overstatement and lead. Returns `None` if an error reaches
/// the bound, in which case no further draw can confirm the outcome.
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

/// Returns the factor by which an error-free draw multiplies the risk, in lowest terms.
pub fn clean(total: u128) -> (u128, u128) {
    // If errors can change the outcome, the bounds sum to at least 1. Rounding up to 1 is safe.
    let total = total.max(SCALE);
    reduced(total - SCALE, total)
}

/// Reduces a fraction to lowest terms.
pub fn reduced(above: u128, below: u128) -> (u128, u128) {
    let gcd = gcd(above, below);
    (above / gcd, below / gcd)
}

/// Returns the greatest common divisor, or 1 if both numbers are zero.
pub fn gcd(mut a: u128, mut b: u128) -> u128 {
    while b != 0 {
        // Most operands fit in 64 bits, which the processor divides natively.
        (a, b) = match (u64::try_from(a), u64::try_from(b)) {
            (Ok(a), Ok(b)) => (b.into(), (a % b).into()),
            _ => (b, a % b),
        };
    }
    a.max(1)
}
