//! Decides elections by majority, runoff, party lists with a threshold, and the quorum of Kazakhstan's Senate.
//!
//! ```
//! use saylau_tally::{Base, Method, Threshold, Verdict, Votes};
//!
//! // Majority: exactly half of the ballots is not enough.
//! let first = Votes::new([("Ash", 50), ("Elm", 30), ("Oak", 18)]).invalid(2);
//! assert_eq!(first.majority(Base::Ballots)?, Verdict::Runoff("Ash".into(), "Elm".into()));
//!
//! // Runoff: the most votes win, and a tie is an outcome like any other.
//! match Votes::new([("Ash", 44), ("Elm", 47)]).runoff()? {
//!     Verdict::Elected(name) => assert_eq!(name, "Elm"),
//!     Verdict::Tie { among, .. } => panic!("draw a lot among {among:?}"),
//!     other => panic!("{other:?}"),
//! }
//!
//! // Party lists: Marsh misses the threshold of 7% by one vote.
//! let lists = Votes::new([("River", 570), ("Hill", 361), ("Marsh", 69)]);
//! let seats = lists.party_list(10, Threshold::percent(7)?, Base::Ballots, Method::LargestRemainders)?;
//! assert_eq!(seats, Verdict::Seats(vec![("River".into(), 6), ("Hill".into(), 4), ("Marsh".into(), 0)]));
//!
//! // Senate: more than half of the 100 electors must vote.
//! assert_eq!(Votes::new([("Ash", 35), ("Elm", 14)]).invalid(1).senate(100)?, Verdict::NoQuorum);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! The crate is pure and exact: it uses no files, no clock and no floating point. To read votes from CSV, use
//! `saylau-ingest`. To certify them, use `saylau-report`.
//!
//! # Beyond the four rules
//!
//! - [`rules`] contains the arithmetic alone, including plurality and ranked ballots.
//! - [`law::decide_election`] decides a whole [`election`] from its [`count`] under the [`law`] in force on election
//!   day. Each [`outcome`] includes its steps, figures and legal citations.

mod accounts;
#[doc(hidden)]
pub mod annulment;
mod citation;
#[doc(hidden)]
pub mod commission;
#[doc(hidden)]
pub mod comparisons;
#[doc(hidden)]
pub mod correction;
pub mod count;
pub mod election;
#[doc(hidden)]
pub mod expected;
pub mod finding;
mod finding_code;
mod id_list;
#[doc(hidden)]
pub mod iter;
mod kind;
pub mod law;
#[doc(hidden)]
pub mod mapping;
pub mod outcome;
#[doc(hidden)]
pub mod parts;
#[doc(hidden)]
pub mod relations;
#[doc(hidden)]
pub mod replacement;
pub mod rules;
#[doc(hidden)]
pub mod secrecy;
pub mod share;
mod step_key;
pub mod text;
mod verdict;
mod votes;

#[doc(inline)]
pub use election::ContestKind;
pub use kind::{Kind, Rule};
#[doc(inline)]
pub use rules::{Base, CustomRule, ListSettings, Method, ThresholdIn};
#[doc(inline)]
pub use share::Threshold;
pub use verdict::Verdict;
pub use votes::{Votes, VotesError};
