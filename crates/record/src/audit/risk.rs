//! The risk that a wrong outcome is confirmed, as an exact fraction.

use std::fmt;

use num_bigint::BigUint;
use saylau_tally::share::Ratio;

use crate::audit::bounds::{gcd, reduced};

/// A P-value in lowest terms: an upper bound on the probability that an audit of a wrong outcome ever looks as good as
/// this one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Risk {
    numerator: BigUint,
    denominator: BigUint,
}

impl Risk {
    /// Returns the initial risk, 1.
    pub fn whole() -> Self {
        Self { numerator: BigUint::from(1_u8), denominator: BigUint::from(1_u8) }
    }

    /// Multiplies the risk by `above / below`. `below` must not be 0.
    #[must_use]
    pub fn times(self, above: u128, below: u128) -> Self {
        let (above, below) = reduced(above, below);
        if above == below {
            return self;
        }
        // Cancel the small factors against the large ones, so that the product is in lowest terms.
        let (one, other) = (gcd_with(&self.numerator, below), gcd_with(&self.denominator, above));
        Self {
            numerator: self.numerator / one * (above / other),
            denominator: self.denominator / other * (below / one),
        }
    }

    /// Returns whether the risk is at most the limit.
    pub fn is_within(&self, limit: Ratio) -> bool {
        &self.numerator * limit.denominator() <= &self.denominator * limit.numerator()
    }

    /// Returns the fewest draws that bring the risk within the limit if each multiplies it by `above / below`, or
    /// `None` if `most` draws are not enough.
    pub fn draws(&self, limit: Ratio, (above, below): (u128, u128), most: u64) -> Option<u64> {
        let (above, below) = (BigUint::from(above), BigUint::from(below));
        let is_enough = |draws: u64| {
            // No exponent is larger than `most`, which is small.
            let power = u32::try_from(draws).unwrap_or(u32::MAX);
            let after = Self {
                numerator: &self.numerator * above.pow(power),
                denominator: &self.denominator * below.pow(power),
            };
            after.is_within(limit)
        };
        // Search upwards, to avoid computing large powers unnecessarily.
        let (mut few, mut enough) = (0, 1.min(most));
        while !is_enough(enough) {
            if enough == most {
                return None;
            }
            (few, enough) = (enough + 1, enough.saturating_mul(2).min(most));
        }
        while few < enough {
            let middle = u64::midpoint(few, enough);
            if is_enough(middle) {
                enough = middle;
            } else {
                few = middle + 1;
            }
        }
        Some(enough)
    }

    /// Returns the risk in hundredths of a per cent, rounded up and capped at 100 %, so that the displayed value is on
    /// the same side of a limit as the exact one.
    pub fn in_ten_thousandths(&self) -> u64 {
        let parts = (&self.numerator * 10_000_u32 + &self.denominator - 1_u32) / &self.denominator;
        u64::try_from(parts).map_or(10_000, |parts| parts.min(10_000))
    }
}

impl fmt::Display for Risk {
    /// Formats the risk as `numerator/denominator`, capped at `1/1`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.numerator >= self.denominator {
            return f.write_str("1/1");
        }
        write!(f, "{}/{}", self.numerator, self.denominator)
    }
}

/// Parses a risk limit such as `5%` or `2.5%`.
///
/// # Errors
///
/// Returns an error if `text` is not such a limit.
pub fn limit(text: &str) -> Result<Ratio, &'static str> {
    let parse = || {
        let digits = text.strip_suffix('%')?.trim_end();
        let (whole, part) = digits.split_once('.').unwrap_or((digits, ""));
        let below = 10_u64.checked_pow(u32::try_from(part.len()).ok()?)?.checked_mul(100)?;
        let above = format!("{whole}{part}").parse::<u64>().ok()?;
        if 0 < above && above < below { Ratio::new(above, below).ok() } else { None }
    };
    parse().ok_or("expected a share above 0% and below 100%, such as 5%")
}

fn gcd_with(large: &BigUint, small: u128) -> u128 {
    if small == 0 {
        return 1;
    }
    gcd(small, u128::try_from(large % small).unwrap_or(1))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_risk_limit_as_percentage() {
        for (text, above, below) in [("5%", 1, 20), ("2.5%", 1, 40), ("0.01%", 1, 10_000), ("99 %", 99, 100)] {
            assert_eq!(limit(text), Ok(Ratio::new(above, below).unwrap()), "{text}");
        }
        for wrong in ["", "5", "0.05", "0%", "100%", "-5%", "5,5%", "%", "1/20"] {
            assert!(limit(wrong).is_err(), "{wrong}");
        }
    }

    #[test]
    fn rounded_share_stays_below_threshold() {
        let limit = Ratio::new(1, 20).unwrap();
        for (above, below, parts) in
            [(1, 20, 500), (500_001, 10_000_000, 501), (499_999, 10_000_000, 500), (7, 3, 10_000)]
        {
            let risk = Risk::whole().times(above, below);
            assert_eq!((risk.in_ten_thousandths(), risk.is_within(limit)), (parts, parts <= 500), "{above}/{below}");
        }
    }
}
