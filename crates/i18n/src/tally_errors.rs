//! Translations of the errors of `saylau-tally`, which has only English ones.

use saylau_tally::correction::Misfit;
use saylau_tally::count::Overflow;
use saylau_tally::law::NoAssertions;
use saylau_tally::share::RatioError;
use saylau_tally::text::IdError;

use crate::message::{Message, ToMessage, msg};

impl ToMessage for Overflow {
    fn to_message(&self) -> Message {
        msg!("sum-overflow", limit = u64::MAX)
    }
}

impl ToMessage for Misfit {
    fn to_message(&self) -> Message {
        msg!("correction-mismatch", line = self.line)
    }
}

impl ToMessage for IdError {
    fn to_message(&self) -> Message {
        match self {
            Self::Empty => msg!("identifier-empty"),
            Self::Control => msg!("identifier-control-character"),
        }
    }
}

impl ToMessage for RatioError {
    fn to_message(&self) -> Message {
        match self {
            Self::ZeroDenominator => msg!("zero-denominator"),
            Self::Negative => msg!("negative-share"),
            Self::Malformed => msg!("expected-fraction"),
            Self::TooLarge => msg!("too-many-digits"),
            Self::MoreThanWhole => msg!("share-exceeds-whole"),
        }
    }
}

impl ToMessage for NoAssertions {
    fn to_message(&self) -> Message {
        match self {
            Self::SeveralMarks => {
                msg!("sample-multiple-marks")
            }
            Self::Open(id) => msg!("sample-undecided", constituency = id),
            Self::Otherwise(id) => msg!("sample-tied", constituency = id),
            Self::Regions => msg!("sample-regions-missing"),
        }
    }
}
