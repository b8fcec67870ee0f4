//! The voting rules of Kazakhstan, by kind of contest.
//!
//! [`decide_election`] takes an election, its sums and the recorded decisions. For every constituency, it returns the
//! outcome and the steps that led to it, each citing the provision it applies. The [`Edition`] selects the version of
//! the law.

mod akim;
mod annulment;
mod assertions;
mod base;
mod certainty;
pub mod constituency_count;
mod custom;
mod decide;
mod decisive;
pub mod deputies;
mod edition;
mod effect;
mod electorate;
mod error;
mod lists;
mod majilis;
mod margins;
mod maslikhat;
pub mod messages;
mod national;
mod others;
mod plurality;
mod president;
mod ranked;
mod recall;
mod referendum;
mod refusal;
mod replay;
mod rounds;
mod seat_range;
mod senate;
mod terms;
#[cfg(test)]
mod tests;
mod weights;

pub use crate::citation::{Act, Citation};
#[doc(hidden)]
pub use annulment::{RepeatVoting, annulment_rule, repeat_voting_months};
pub use assertions::{Assertion, NoAssertions, assertions};
pub use certainty::{Certainty, OptionStanding, Standing, certainty};
#[doc(hidden)]
pub use decide::validate_kind;
pub use decide::{Case, ContestResult, decide, decide_election};
pub use edition::{
    ConstituencyRule, DataError, DropOut, Edition, Evidence, Known, LaidDownIn, MaslikhatLists, MaslikhatSeats,
    Parameter, Provision, Release, SecondRoundTie, SenateQuorum, SingleList,
};
pub use effect::{ChangedOutcome, Effect, effect};
pub use effect::{former_effect, standing_decisions};
pub use error::Error;
pub use margins::{Closeness, Margin, closeness};
#[doc(hidden)]
pub use maslikhat::has_lists;
pub use ranked::keep_paths;
pub use replay::open_questions;
pub use seat_range::SeatRange;
pub use terms::last_day_for_by_election;
