//! The voting rules of Kazakhstan, by what is decided.
//!
//! [`decide_election`] takes an election, its sums and the recorded decisions, and gives for every constituency the outcome and
//! the steps that led there, each with the provision it obeys. Which law holds is the [`Edition`]'s to say.

mod assertions;
mod ballot;
mod base;
mod certainty;
pub mod citation;
mod custom;
mod decide;
mod decisive;
#[doc(hidden)]
pub mod deputies;
mod edition;
mod effect;
mod entitled;
mod error;
mod lists;
mod majilis;
mod margins;
mod maslikhat;
pub mod messages;
mod most_votes;
mod national;
mod others;
mod president;
mod ranked;
mod referendum;
mod replay;
mod rounds;
mod seat_range;
mod senate;
#[cfg(test)]
mod vectors;
mod weights;

pub use assertions::{Assertion, NoAssertions, assertions};
pub use certainty::{Certainty, OptionStanding, Standing, certainty};
pub use citation::{Act, Citation};
pub use decide::{Case, ContestResult, decide, decide_election};
pub use edition::{
    ConstituencyRule, DataError, Edition, Evidence, Known, LaidDownIn, MaslikhatLists, MaslikhatSeats, Parameter,
    Provision, SecondRoundTie, SenateQuorum, SingleList,
};
pub use effect::{ChangedOutcome, Effect, effect};
#[doc(hidden)]
pub use effect::{former_effect, standing_decisions};
pub use error::Error;
pub use margins::{Closeness, Margin, closeness};
pub use ranked::keep_paths;
pub use seat_range::SeatRange;
