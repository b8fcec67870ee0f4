//! Shares and thresholds, with exact comparison.
//!
//! A seat can depend on one vote in millions, so comparisons never divide. They cross-multiply in `u128`, which always
//! fits the product of two `u64` values. Percentages ([`Share::percent`]) are for display only and never affect a
//! decision.

use std::cmp::Ordering;
use std::fmt;
use std::str::FromStr;

use rust_decimal::Decimal;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// A fixed fraction such as one half or seven hundredths, kept in lowest terms.
///
/// Its text format is `1/2`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Ratio {
    numerator: u64,
    denominator: u64,
}

/// An error from creating or parsing a fraction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RatioError {
    /// The denominator is zero.
    #[error("a fraction needs a denominator other than zero")]
    ZeroDenominator,
    /// The number is negative.
    #[error("a share of votes cannot be negative")]
    Negative,
    /// The text is neither `part/whole` nor a decimal number.
    #[error("expected a fraction such as `2/3`")]
    Malformed,
    /// The number does not fit in a fraction of two 64-bit integers.
    #[error("the number has too many digits")]
    TooLarge,
    /// The share is greater than 100 per cent.
    #[error("a share cannot be more than the whole")]
    MoreThanWhole,
}

impl Ratio {
    /// One half.
    pub const HALF: Self = Self { numerator: 1, denominator: 2 };
    /// One third.
    pub const ONE_THIRD: Self = Self { numerator: 1, denominator: 3 };
    /// Two thirds.
    pub const TWO_THIRDS: Self = Self { numerator: 2, denominator: 3 };
    /// Three quarters.
    pub const THREE_QUARTERS: Self = Self { numerator: 3, denominator: 4 };
    /// One fifth.
    pub const ONE_FIFTH: Self = Self { numerator: 1, denominator: 5 };
    /// Four fifths.
    pub const FOUR_FIFTHS: Self = Self { numerator: 4, denominator: 5 };
    /// One twentieth, the usual risk limit of an audit.
    pub const ONE_TWENTIETH: Self = Self { numerator: 1, denominator: 20 };

    /// Creates the fraction `numerator / denominator`, reduced to lowest terms.
    ///
    /// # Errors
    ///
    /// Returns an error if `denominator` is zero.
    pub fn new(numerator: u64, denominator: u64) -> Result<Self, RatioError> {
        if denominator == 0 {
            return Err(RatioError::ZeroDenominator);
        }
        let divisor = greatest_common_divisor(numerator, denominator);
        Ok(Self { numerator: numerator / divisor, denominator: denominator / divisor })
    }

    /// Converts a percentage to an exact fraction. For example, `7` becomes 7/100 and `0.5` becomes 1/200.
    ///
    /// # Errors
    ///
    /// Returns an error if `percent` is negative or has too many digits.
    pub fn from_percent(percent: Decimal) -> Result<Self, RatioError> {
        let percent = percent.normalize();
        let numerator = u64::try_from(percent.mantissa())
            .map_err(|_| if percent.is_sign_negative() { RatioError::Negative } else { RatioError::TooLarge })?;
        let denominator =
            10_u64.checked_pow(percent.scale()).and_then(|scale| scale.checked_mul(100)).ok_or(RatioError::TooLarge)?;
        Self::new(numerator, denominator)
    }

    /// Returns the numerator, in lowest terms.
    pub fn numerator(self) -> u64 {
        self.numerator
    }

    /// Returns the denominator, in lowest terms. It is never zero.
    pub fn denominator(self) -> u64 {
        self.denominator
    }

    /// Compares `part / whole` with this fraction by cross-multiplication. The caller must handle a `whole` of zero.
    fn compare(self, part: u64, whole: u64) -> Ordering {
        let left = u128::from(part) * u128::from(self.denominator);
        let right = u128::from(self.numerator) * u128::from(whole);
        left.cmp(&right)
    }
}

impl fmt::Display for Ratio {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.numerator, self.denominator)
    }
}

impl FromStr for Ratio {
    type Err = RatioError;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let (numerator, denominator) = text.split_once('/').ok_or(RatioError::Malformed)?;
        let whole_number = |digits: &str| digits.trim().parse::<u64>().map_err(|_| RatioError::Malformed);
        Self::new(whole_number(numerator)?, whole_number(denominator)?)
    }
}

impl Serialize for Ratio {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for Ratio {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        String::deserialize(deserializer)?.parse().map_err(serde::de::Error::custom)
    }
}

/// A threshold that a share must meet.
///
/// The two variants differ only if the share equals the fraction: half does not meet *more than* a half, but seven per
/// cent meets *not less than* seven per cent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Threshold {
    /// The share must be greater than the fraction.
    MoreThan(Ratio),
    /// The share must be greater than or equal to the fraction.
    NotLessThan(Ratio),
}

impl Threshold {
    /// Formats the threshold as a parameter value, such as `> 1/2` or `>= 2/3`.
    pub fn written(self) -> String {
        match self {
            Self::MoreThan(ratio) => format!("> {ratio}"),
            Self::NotLessThan(ratio) => format!(">= {ratio}"),
        }
    }

    /// Parses the output of [`written`](Self::written).
    pub fn parse_parameter(text: &str) -> Option<Self> {
        match text.split_once(' ')? {
            (">", ratio) => ratio.parse().ok().map(Self::MoreThan),
            (">=", ratio) => ratio.parse().ok().map(Self::NotLessThan),
            _ => None,
        }
    }

    /// More than one half.
    pub const MAJORITY: Self = Self::MoreThan(Ratio::HALF);

    /// Returns the threshold "at least `percent` per cent". For a fraction of a per cent, use
    /// [`Ratio::from_percent`].
    ///
    /// # Errors
    ///
    /// Returns an error if `percent` is greater than 100.
    pub fn percent(percent: u8) -> Result<Self, RatioError> {
        if percent > 100 {
            return Err(RatioError::MoreThanWhole);
        }
        Ratio::new(percent.into(), 100).map(Self::NotLessThan)
    }

    /// Returns the fraction of the threshold.
    pub fn ratio(self) -> Ratio {
        match self {
            Self::MoreThan(ratio) | Self::NotLessThan(ratio) => ratio,
        }
    }

    /// Returns `true` if `part` of `whole` meets the threshold. Always returns `false` if `whole` is zero.
    pub fn is_met(self, part: u64, whole: u64) -> bool {
        let order = self.ratio().compare(part, whole);
        whole > 0
            && match self {
                Self::MoreThan(_) => order.is_gt(),
                Self::NotLessThan(_) => order.is_ge(),
            }
    }

    /// Returns the smallest part of `whole` that meets the threshold, or `None` if `whole` is zero or the result does
    /// not fit in `u64`.
    pub fn least(self, whole: u64) -> Option<u64> {
        if whole == 0 {
            return None;
        }
        let (numerator, denominator) = (u128::from(self.ratio().numerator), u128::from(self.ratio().denominator));
        let product = numerator * u128::from(whole);
        let least = match self {
            Self::MoreThan(_) => product / denominator + 1,
            Self::NotLessThan(_) => product.div_ceil(denominator),
        };
        u64::try_from(least).ok()
    }
}

/// A part of a whole, such as votes out of ballots, voters out of those registered, or deputies out of a chamber.
///
/// The part may exceed the whole, because a protocol may contain such figures. A finding reports this.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct Share {
    /// The numerator.
    pub part: u64,
    /// The denominator.
    pub whole: u64,
}

impl Share {
    /// Creates the share `part` of `whole`.
    pub fn new(part: u64, whole: u64) -> Self {
        Self { part, whole }
    }

    /// Returns the share as a percentage with `places` decimals, rounding halves away from zero. For display only.
    ///
    /// Returns `None` if the whole is zero or the result does not fit in a [`Decimal`].
    pub fn percent(self, places: u32) -> Option<Decimal> {
        let scale = 10_u128.checked_pow(places)?.checked_mul(100)?;
        let whole = u128::from(self.whole);
        if whole == 0 {
            return None;
        }
        let doubled = u128::from(self.part).checked_mul(scale)?.checked_mul(2)?;
        let rounded = (doubled + whole) / (2 * whole);
        Decimal::try_from_i128_with_scale(i128::try_from(rounded).ok()?, places).ok()
    }
}

impl PartialEq for Share {
    fn eq(&self, other: &Self) -> bool {
        self.cmp(other).is_eq()
    }
}

impl Eq for Share {}

impl PartialOrd for Share {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Share {
    /// Compares by value, so 1 of 2 equals 2 of 4. A share with a whole of zero counts as zero.
    fn cmp(&self, other: &Self) -> Ordering {
        let left = if self.whole == 0 { Self::new(0, 1) } else { *self };
        let right = if other.whole == 0 { Self::new(0, 1) } else { *other };
        (u128::from(left.part) * u128::from(right.whole)).cmp(&(u128::from(right.part) * u128::from(left.whole)))
    }
}

fn greatest_common_divisor(mut a: u64, mut b: u64) -> u64 {
    while b != 0 {
        (a, b) = (b, a % b);
    }
    a
}

#[cfg(test)]
mod tests {
    use super::*;

    fn seven_percent() -> Threshold {
        Threshold::NotLessThan(Ratio::from_percent(Decimal::from(7)).unwrap())
    }

    #[test]
    fn exact_share_meets_only_inclusive_threshold() {
        assert!(seven_percent().is_met(7, 100));
        assert!(!seven_percent().is_met(6_999, 100_000));
        assert!(!Threshold::MAJORITY.is_met(50, 100));
        assert!(Threshold::MAJORITY.is_met(51, 100));
    }

    #[test]
    fn zero_whole_has_no_share() {
        assert!(!seven_percent().is_met(0, 0));
        assert_eq!(seven_percent().least(0), None);
        assert_eq!(Share::new(0, 0).percent(2), None);
    }

    #[test]
    fn least_is_smallest_passing_value() {
        let thresholds = [seven_percent(), Threshold::MAJORITY, Threshold::NotLessThan(Ratio::new(3, 4).unwrap())];
        for whole in 1..300 {
            for threshold in thresholds {
                let least = threshold.least(whole).unwrap();
                assert!(
                    threshold.is_met(least, whole) && !threshold.is_met(least - 1, whole),
                    "{threshold:?} of {whole}"
                );
            }
        }
    }

    #[test]
    fn extreme_values_do_not_overflow() {
        let threshold = Threshold::MoreThan(Ratio::new(u64::MAX - 1, u64::MAX).unwrap());
        assert!(threshold.is_met(u64::MAX, u64::MAX));
        assert_eq!(Threshold::MoreThan(Ratio::new(u64::MAX, 1).unwrap()).least(u64::MAX), None);
        assert!(Share::new(u64::MAX, 1) > Share::new(u64::MAX - 1, 1));
    }

    #[test]
    fn parses_percentages_and_fractions() {
        assert_eq!(Ratio::from_percent("7.50".parse().unwrap()), Ratio::new(3, 40));
        assert_eq!(Ratio::from_percent("-1".parse().unwrap()), Err(RatioError::Negative));
        assert_eq!("2/3".parse::<Ratio>().unwrap().to_string(), "2/3");
        assert_eq!("2/0".parse::<Ratio>(), Err(RatioError::ZeroDenominator));
    }

    #[test]
    fn percent_rounds_half_away_from_zero() {
        assert_eq!(Share::new(1, 3).percent(2).unwrap().to_string(), "33.33");
        assert_eq!(Share::new(1, 800).percent(2).unwrap().to_string(), "0.13");
        assert_eq!(Share::new(336_177, 4_757_773).percent(4).unwrap().to_string(), "7.0658");
    }
}
