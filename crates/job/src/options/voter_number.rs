//! The number that `--voters` gives. With weighted ballots it is the sum of all weights, and may have decimals.

use saylau_i18n::message::{Message, msg};
use saylau_sources::values::{decimal, figure};

/// A number of voters, as it was written.
#[derive(Clone, PartialEq)]
pub(crate) struct VoterNumber {
    pub text: String,
    /// The number in units of its last decimal place.
    units: u64,
    pub decimals: u8,
    /// Whether its thousands separator may be a decimal sign, as in `1.200`.
    may_have_decimals: bool,
}

impl VoterNumber {
    pub(crate) fn whole(units: u64) -> Self {
        Self { text: units.to_string(), units, decimals: 0, may_have_decimals: false }
    }

    pub(crate) fn parse(text: &str) -> Option<Self> {
        let has_decimal_comma = text.rfind(',') > text.rfind('.');
        let (number, text) = (decimal(text, has_decimal_comma).map(|number| number.normalize()), text.to_owned());
        if let Some(units) = figure(&text) {
            return Some(Self {
                text,
                may_have_decimals: number.is_some_and(|number| number != units.into()),
                ..Self::whole(units)
            });
        }
        let number = number.filter(|number| number.scale() <= 9 && !text.contains('%'))?;
        Some(Self {
            text,
            decimals: number.scale().try_into().ok()?,
            ..Self::whole(number.mantissa().try_into().ok()?)
        })
    }

    /// Returns the number in the units of weights with this many `decimals`.
    pub(crate) fn in_units(&self, decimals: Option<u8>) -> Result<u64, Message> {
        match decimals.unwrap_or(0).checked_sub(self.decimals) {
            Some(1..) if self.may_have_decimals => Err(msg!("voters-ambiguous")),
            Some(places) => Ok(self.units.saturating_mul(10_u64.saturating_pow(places.into()))),
            None => Err(msg!("voters-not-integer")),
        }
    }
}
