//! Rivest's 2011 sampler, which anyone can reproduce with a SHA-256 tool.

use std::fmt;
use std::str::FromStr;

use num_bigint::BigUint;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

/// The minimum number of digits in a seed. That is about 80 bits, too many to search in advance.
const DIGITS: usize = 24;

/// The digits that determine the sample. They are compared as text, so `00` differs from `0`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Seed(String);

impl Seed {
    /// Returns the digits.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl FromStr for Seed {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        Self::try_from(text.to_owned())
    }
}

impl TryFrom<String> for Seed {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        if text.len() >= DIGITS && text.bytes().all(|digit| digit.is_ascii_digit()) {
            return Ok(Self(text));
        }
        Err(format!("expected at least {DIGITS} digits without spaces, thrown in public with dice of ten sides"))
    }
}

impl From<Seed> for String {
    fn from(seed: Seed) -> Self {
        seed.0
    }
}

impl fmt::Display for Seed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// Returns draw `number`, counted from 1, as an integer from 1 to `total`. `total` must not be 0.
///
/// The draw is the SHA-256 digest of the seed, a comma and the number, taken as an integer modulo `total`, plus one.
pub fn draw(seed: &str, number: u64, total: u128) -> u128 {
    let digest = Sha256::digest(format!("{seed},{number}").as_bytes());
    let rest = BigUint::from_bytes_be(&digest) % BigUint::from(total.max(1));
    // The remainder is smaller than the divisor, so it fits.
    u128::try_from(rest).map_or(total, |rest| rest + 1)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::audit::tests::vectors;

    #[test]
    fn draws_match_published_vectors() {
        for case in vectors()["published draws"].as_array().unwrap() {
            let (seed, total) = (case[0].as_str().unwrap(), u128::from(case[1].as_u64().unwrap()));
            for (number, expected) in (1..).zip(case[2].as_array().unwrap()) {
                assert_eq!(draw(seed, number, total), u128::from(expected.as_u64().unwrap()), "{seed}, {number}");
            }
        }
    }

    #[test]
    fn seed_needs_minimum_digits() {
        assert!("012345678901234567890123".parse::<Seed>().is_ok());
        for wrong in ["", "01234567890123456789012", "0123 4567 8901 2345 6789 0123", "abcdefabcdefabcdefabcdef"] {
            assert!(wrong.parse::<Seed>().is_err(), "{wrong}");
        }
    }
}
