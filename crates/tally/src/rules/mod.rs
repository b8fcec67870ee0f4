//! Voting rules the whole world uses, free of any country.
//!
//! Every rule takes votes as a slice in the order of the ballot paper and names options by their index in it. It returns a
//! value that holds all the arithmetic, so that anybody can redo it by hand. A tie is part of that value and never broken
//! here, by lot or otherwise.

mod list_settings;
pub mod majority;
pub mod party_list;
pub mod plurality;
pub mod quorum;
pub mod ranked;
pub mod supermajority;

use serde::{Deserialize, Serialize};

pub use self::list_settings::{ListSettings, ThresholdIn};
use crate::share::Bar;

/// A voting rule written out in full, for contests of any country.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "rule", rename_all = "kebab-case")]
pub enum Rule {
    /// None is stated: the votes are counted, and nobody is elected by them.
    Count,
    /// Elected by clearing `bar`; otherwise, where `runoff` says so, a second round between the two with the most votes.
    /// In the second round the larger number of votes elects.
    Majority {
        /// What elects in the first round.
        bar: Bar,
        /// What the share is taken of.
        base: Base,
        /// Whether a second round follows where nobody clears the bar.
        runoff: bool,
    },
    /// The most votes elect, as many as there are seats.
    Plurality {
        /// The seats to fill.
        seats: u64,
    },
    /// Seats for the lists that clear a bar.
    PartyList {
        /// The seats to distribute.
        seats: u64,
        /// What a list must clear; every list is admitted where absent.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        bar: Option<Bar>,
        /// What the bar's share is taken of.
        base: Base,
        /// How seats follow from votes.
        method: Method,
    },
    /// A question: valid when `quorum` of those entitled took part, adopted when `bar` is cleared.
    Question {
        /// What makes the vote valid, of those entitled; no quorum where absent.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        quorum: Option<Bar>,
        /// What adopts, of `base`.
        bar: Bar,
        /// What the share is taken of.
        base: Base,
    },
    /// Ranked ballots fill one seat: the last is eliminated until somebody has more than half of the votes of a round.
    InstantRunoff {
        /// Whether those who cannot catch up are eliminated together.
        batch: bool,
        /// Whether the count goes on after a majority, until two are left.
        until_two: bool,
        /// What decides between equal votes.
        ties: ranked::Ties,
        /// What becomes of a ballot on which the voter slipped.
        #[serde(flatten)]
        reading: ranked::Reading,
    },
    /// Ranked ballots fill seats by the single transferable vote.
    Stv {
        /// How surpluses move.
        method: ranked::StvMethod,
        /// The seats to fill.
        seats: u64,
        /// What decides between equal votes.
        ties: ranked::Ties,
        /// What becomes of a ballot on which the voter slipped.
        #[serde(flatten)]
        reading: ranked::Reading,
    },
}

/// What counts as having taken part when a share of the votes is taken.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Base {
    /// All ballots found in the boxes, invalid ones included.
    Ballots,
    /// The valid ballots, those against all included.
    Valid,
}

impl Base {
    /// Returns its name in `election.toml` and on the command line.
    pub fn name(self) -> &'static str {
        match self {
            Self::Ballots => "ballots",
            Self::Valid => "valid",
        }
    }
}

/// How a party-list rule turns votes into seats.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Method {
    /// Hare quota, integer parts, then the largest remainders.
    LargestRemainders,
    /// Highest averages with the divisors 1, 2, 3, ...
    DHondt,
    /// Highest averages with the divisors 1, 3, 5, ...
    SainteLague,
}

impl Method {
    /// Returns its name in `election.toml` and on the command line.
    pub fn name(self) -> &'static str {
        match self {
            Self::LargestRemainders => "largest-remainders",
            Self::DHondt => "d-hondt",
            Self::SainteLague => "sainte-lague",
        }
    }
}
