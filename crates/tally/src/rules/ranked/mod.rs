//! Ranked ballots: instant runoff and the single transferable vote.
//!
//! [`Reading::ranking`] makes a ranking of the marks on a ballot, and [`count()`] takes rankings through the rounds. Votes are whole
//! numbers of the last decimal that the method keeps; [`Method::votes`] writes them as people read them.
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

/// How the rounds of a ranked count go.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Method {
    /// One seat, won by more than half of the votes of a round.
    InstantRunoff {
        /// Whether those who cannot catch up are eliminated together.
        batch: bool,
        /// Whether the count goes on after a majority, until two are left.
        until_two: bool,
    },
    /// The single transferable vote, with the Droop quota.
    Stv {
        /// How surpluses move.
        method: StvMethod,
        /// The seats to fill.
        seats: u64,
    },
}

impl Method {
    /// The seats to fill.
    pub fn seats(self) -> u64 {
        match self {
            Self::InstantRunoff { .. } => 1,
            Self::Stv { seats, .. } => seats,
        }
    }

    /// Votes as people read them, of a number of the smallest units.
    pub fn votes(self, units: u64) -> Decimal {
        Decimal::from_i128_with_scale(i128::from(units), self.decimals())
    }

    /// How many of the smallest units one whole vote has.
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

/// How the single transferable vote moves a surplus.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum StvMethod {
    /// One surplus a round, the largest first, at five decimals (Scottish Local Government Elections Order 2007, rules 45 to 52).
    Scotland,
    /// All surpluses of a round together, at four decimals, as in Portland, Oregon.
    Portland,
}

/// What decides between candidates with equal votes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Ties {
    /// A lot.
    Lot,
    /// The latest round in which their votes differed, and else a lot.
    EarlierRounds,
}

/// So many ballots that go through the same candidates and end alike.
///
/// Going into a count it may be a whole ranking. Coming out it names only those for whom the ballots counted: a rare ranking would show a
/// buyer of votes that he got what he paid for.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Path {
    /// The candidates in order, by their places on the ballot paper.
    pub through: Vec<usize>,
    /// What comes after the last of them.
    pub end: End,
    /// How many ballots.
    pub ballots: u64,
}

/// What comes after the last candidate of a path. Records list paths in this order, which is that of the names.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum End {
    /// The ballot has no mark at all.
    Blank,
    /// It names nobody else who could get it.
    Exhausted,
    /// The last candidate still has it.
    Held,
    /// A rank with several marks.
    Overvote,
    /// A name that was marked before.
    Repeated,
    /// Too many empty ranks in a row.
    Skipped,
}

/// Why votes count for nobody in a round.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Inactive {
    /// Their ballots name nobody else who could get them.
    Exhausted,
    /// Their ballots came to a rank with several marks.
    Overvote,
    /// Their ballots came to a name that was marked before.
    Repeated,
    /// Their ballots came to too many empty ranks in a row.
    Skipped,
    /// They were cut off when a surplus moved.
    Rounding,
}

impl Inactive {
    /// The name used in files.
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
