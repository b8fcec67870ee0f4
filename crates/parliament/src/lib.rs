//! The Constitution's rules other than elections: [`votes`] of the Chambers and their [`procedures`], [`eligibility`],
//! the [`composition`] of a body, presidential [`succession`] and the election [`calendar`]. From stated facts it gives
//! an answer with its articles, or asks for a missing fact; it uses no file or clock. Begin with
//! [`votes::chamber::decide`].
//!
//! This crate is internal to Saylau. Use `saylau-ingest`, `saylau-tally` and `saylau-report`, or `saylau`.
//!
//! ```
//! use jiff::civil::date;
//! use saylau_parliament::votes::chamber::{VoteOutcome, decide};
//! use saylau_parliament::votes::condition::Facts;
//! use saylau_parliament::votes::motion::Motion;
//! use saylau_parliament::votes::roll::{Body, BodyCount, Doubt};
//!
//! // A draft needs the votes of 39 of the 77 deputies, however many are present (Art. 61(4)).
//! let majilis = |votes_for| BodyCount {
//!     body: Body::Majilis,
//!     total: 77,
//!     seats: None,
//!     present: Some(60),
//!     votes_for,
//!     against: None,
//!     abstained: None,
//!     chairperson: None,
//!     doubt: Doubt::default(),
//! };
//! let day = date(1999, 12, 8);
//! let vote = |votes_for| decide(Motion::MajilisApproval, day.into(), &Facts::default(), &[majilis(votes_for)]);
//! assert_eq!(vote(39)?.outcome, VoteOutcome::Adopted);
//! assert_eq!(vote(38)?.outcome, VoteOutcome::NotAdopted);
//! # Ok::<(), saylau_parliament::votes::chamber::VoteError>(())
//! ```

#![forbid(unsafe_code)]

pub mod answers;
pub mod calendar;
pub mod composition;
pub mod eligibility;
pub mod files;
pub mod holidays;
pub mod index;
mod named;
pub mod procedures;
pub mod succession;
pub mod term;
pub mod votes;
