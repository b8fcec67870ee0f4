//! Ranked ballots: instant runoff and the single transferable vote.
//!
//! [`Reading::ranking`] converts the marks on a ballot to a ranking, and [`count()`] runs the rounds. Votes are
//! integers in the smallest decimal unit that the method keeps. [`Method::votes`] converts them for display.
//!
//! ```
//! use saylau_tally::election::Role;
//! use saylau_tally::rules::ranked::{End, Method, Path, Ties, count};
//!
//! let ballots = |ballots, through: &[usize]| Path { through: through.to_vec(), end: End::Exhausted, ballots };
//! let rankings = [ballots(8, &[0]), ballots(7, &[1]), ballots(3, &[2, 1])];
//! let method = Method::InstantRunoff { batch: false, until_two: false };
//! let counted = count(method, Ties::Lot, &[Role::Contender; 3], &rankings, |_tie| None)?;
//! assert_eq!((counted.rounds.len(), counted.elected), (2, vec![1]));
//! # Ok::<(), saylau_tally::count::Overflow>(())
//! ```

mod count;
mod reading;

use rust_decimal::Decimal;
use serde::{Deserialize, Serialize};

pub use self::count::{Counted, Round, Tie, count};
pub use self::reading::{AtRank, Ranking, Reading, SkippedRanks, Slip};

/// A method for counting ranked ballots.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Method {
    /// One seat, won with more than half of the votes in a round.
    InstantRunoff {
        /// Whether candidates who cannot catch up are eliminated together.
        batch: bool,
        /// Whether the count continues after a majority, until two candidates remain.
        until_two: bool,
    },
    /// The single transferable vote, with the Droop quota.
    Stv {
        /// The method for transferring surpluses.
        method: StvMethod,
        /// The seats to fill.
        seats: u64,
    },
}

impl Method {
    /// Returns the number of seats to fill.
    pub fn seats(self) -> u64 {
        match self {
            Self::InstantRunoff { .. } => 1,
            Self::Stv { seats, .. } => seats,
        }
    }

    /// Converts a number of the method's smallest units to votes.
    pub fn votes(self, units: u64) -> Decimal {
        Decimal::from_i128_with_scale(i128::from(units), self.decimals())
    }

    /// Returns the number of smallest units in one vote.
    pub fn one(self) -> u64 {
        10_u64.pow(self.decimals())
    }

    fn decimals(self) -> u32 {
        match self {
            Self::InstantRunoff { .. } => 0,
            Self::Stv { method: StvMethod::Portland, .. } => 4,
            Self::Stv { method: StvMethod::Scotland, .. } => 5,
        }
    }
}

/// A method for transferring surpluses under the single transferable vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum StvMethod {
    /// One surplus in each round, largest first, to five decimal places (Scottish Local Government Elections Order
    /// 2007, rules 45 to 52).
    Scotland,
    /// All surpluses of a round together, to four decimal places, as in Portland, Oregon.
    Portland,
}

/// A rule for breaking ties between candidates.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Ties {
    /// A lot decides.
    Lot,
    /// The most recent round in which their votes differed decides. If there is none, a lot decides.
    EarlierRounds,
}

/// A number of ballots with the same sequence of candidates and the same ending.
///
/// As the input of a count, a path may be a full ranking. As the output, it lists only the candidates that the ballots
/// counted for, because a rare ranking could prove to a vote buyer how someone voted.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Path {
    /// The candidates in order of preference, as indices on the ballot paper.
    pub through: Vec<usize>,
    /// The reason why the path ends.
    pub end: End,
    /// The number of ballots.
    pub ballots: u64,
}

/// The reason why a path ends. The variants are in alphabetical order, which is the order of paths in a record.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum End {
    /// The ballot has no marks.
    Blank,
    /// The ballot ranks no other continuing candidate.
    Exhausted,
    /// The ballot still counts for the last candidate.
    Held,
    /// The next rank has several marks.
    Overvote,
    /// The next rank repeats an earlier candidate.
    Repeated,
    /// Too many consecutive ranks are empty.
    Skipped,
}

/// The reason why votes count for no candidate in a round.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Inactive {
    /// The ballots rank no other continuing candidate.
    Exhausted,
    /// The ballots reached a rank with several marks.
    Overvote,
    /// The ballots reached a rank that repeats an earlier candidate.
    Repeated,
    /// The ballots reached too many consecutive empty ranks.
    Skipped,
    /// The votes were lost to rounding in a surplus transfer.
    Rounding,
}

impl Inactive {
    /// Returns the name used in files.
    pub fn name(self) -> &'static str {
        match self {
            Self::Exhausted => "exhausted",
            Self::Overvote => "overvote",
            Self::Repeated => "repeated",
            Self::Skipped => "skipped",
            Self::Rounding => "rounding",
        }
    }
}
