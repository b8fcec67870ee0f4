//! Voting rules that are not specific to any country.
//!
//! Every rule takes votes as a slice in ballot order and identifies options by index. It returns all intermediate
//! figures, so that the result can be checked by hand. Ties are returned to the caller and never broken here, by lot or
//! otherwise.

mod list_settings;
pub mod majority;
pub mod party_list;
pub mod plurality;
pub mod quorum;
pub mod ranked;
pub mod supermajority;

use serde::{Deserialize, Serialize};

pub use self::list_settings::{ListSettings, ThresholdIn, WhatIf};
use crate::share::Threshold;

/// A fully specified voting rule, for contests in any country.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "rule", rename_all = "kebab-case")]
pub enum CustomRule {
    /// No rule: the votes are counted, but nobody is elected.
    Count,
    /// A candidate who meets the threshold is elected. Otherwise, if `runoff` is set, the top two go to a second round,
    /// which the candidate with more votes wins.
    Majority {
        /// The threshold for winning the first round.
        bar: Threshold,
        /// The base of the percentages.
        base: Base,
        /// Whether a second round follows if no candidate meets the threshold.
        runoff: bool,
    },
    /// The candidates with the most votes fill the seats.
    Plurality {
        /// The seats to fill.
        seats: u64,
    },
    /// Seats are distributed among the lists that meet a threshold.
    PartyList {
        /// The seats to distribute.
        seats: u64,
        /// The threshold for admission, or `None` to admit every list.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        bar: Option<Threshold>,
        /// The base that the threshold is measured against.
        base: Base,
        /// The allocation method.
        method: Method,
    },
    /// A yes-or-no question. The vote is valid if turnout meets `quorum`, and the question is adopted if the votes in
    /// favour meet the threshold.
    Question {
        /// The required turnout as a share of eligible voters, or `None` for no quorum.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        quorum: Option<Threshold>,
        /// The threshold for adoption, as a share of `base`.
        bar: Threshold,
        /// The base of the percentages.
        base: Base,
    },
    /// Ranked ballots fill one seat. The last candidate is eliminated until one has more than half of the votes in a
    /// round.
    InstantRunoff {
        /// Whether candidates who cannot catch up are eliminated together.
        batch: bool,
        /// Whether the count continues after a majority, until two candidates remain.
        until_two: bool,
        /// The tie-breaking rule.
        ties: ranked::Ties,
        /// The handling of marking errors.
        #[serde(flatten)]
        reading: ranked::Reading,
    },
    /// Ranked ballots fill seats by the single transferable vote.
    Stv {
        /// The method for transferring surpluses.
        method: ranked::StvMethod,
        /// The seats to fill.
        seats: u64,
        /// The tie-breaking rule.
        ties: ranked::Ties,
        /// The handling of marking errors.
        #[serde(flatten)]
        reading: ranked::Reading,
    },
}

/// The total that shares of the vote are measured against.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Base {
    /// All ballots found in the boxes, including invalid ones.
    Ballots,
    /// The valid ballots, including those against all.
    Valid,
}

impl Base {
    /// Returns the name used in `election.toml` and on the command line.
    pub fn name(self) -> &'static str {
        match self {
            Self::Ballots => "ballots",
            Self::Valid => "valid",
        }
    }
}

/// A method for allocating seats to party lists.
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
    /// Returns the name used in `election.toml` and on the command line.
    pub fn name(self) -> &'static str {
        match self {
            Self::LargestRemainders => "largest-remainders",
            Self::DHondt => "d-hondt",
            Self::SainteLague => "sainte-lague",
        }
    }
}
