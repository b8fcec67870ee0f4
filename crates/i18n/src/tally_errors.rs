//! Translations of the errors of `saylau-tally`, which has only English ones.

use saylau_tally::correction::Misfit;
use saylau_tally::count::Overflow;
use saylau_tally::law::NoAssertions;
use saylau_tally::share::RatioError;
use saylau_tally::text::IdError;

use crate::message::{Message, ToMessage, say};

impl ToMessage for Overflow {
    fn to_message(&self) -> Message {
        say!("the sum is larger than {}", u64::MAX)
    }
}

impl ToMessage for Misfit {
    fn to_message(&self) -> Message {
        say!("the correction on line {line} does not match the figures", line = self.line)
    }
}

impl ToMessage for IdError {
    fn to_message(&self) -> Message {
        match self {
            Self::Empty => say!("an identifier cannot be empty"),
            Self::Control => say!("an identifier cannot contain a control character"),
        }
    }
}

impl ToMessage for RatioError {
    fn to_message(&self) -> Message {
        match self {
            Self::ZeroDenominator => say!("a fraction needs a denominator other than zero"),
            Self::Negative => say!("a share of votes cannot be negative"),
            Self::Malformed => say!("expected a fraction such as `2/3`"),
            Self::TooLarge => say!("the number has too many digits"),
            Self::MoreThanWhole => say!("a share cannot be more than the whole"),
        }
    }
}

impl ToMessage for NoAssertions {
    fn to_message(&self) -> Message {
        match self {
            Self::SeveralMarks => {
                say!("its ballots have several marks, and a sample is not defined for them; count every station again")
            }
            Self::Open(id) => say!(
                "constituency `{0}` is not decided; answer its open question in election.toml and certify it first",
                id
            ),
            Self::Otherwise(id) => say!(
                "the outcome of constituency `{0}` depends on a lot, a ruling or a tie, so a single ballot could change it; recount every station in the constituency",
                id
            ),
            Self::Regions => say!(
                "the question needs a majority in the regions, but the result does not have figures for every region; add the region of every station to the files and certify again"
            ),
        }
    }
}
