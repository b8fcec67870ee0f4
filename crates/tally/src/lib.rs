//! Decides an [`election`] from its [`count`], and gives each [`outcome`] with its steps, figures and articles. It is
//! pure and exact: no files, no clock and no floats. Begin with [`law::decide_election`] for Kazakhstan's [`law`] on
//! the day of voting, or with [`rules`] for majority, runoff, plurality, party lists and quorum in any country.
//!
//! A rule can be used by itself:
//!
//! ```
//! use saylau_tally::rules::party_list::largest_remainders;
//!
//! // The lists over the bar of 7 % in 2004, and the ten seats they shared.
//! let votes = [2_883_706, 572_672, 541_239, 336_177];
//! let seats = largest_remainders(&votes, &[0, 1, 2, 3], 10, &[])?;
//! assert_eq!(seats.lists.iter().map(|list| list.seats()).collect::<Vec<_>>(), [7, 1, 1, 1]);
//! # Ok::<(), saylau_tally::rules::party_list::Error>(())
//! ```

// The macros for messages name this crate.
extern crate self as saylau_tally;

pub mod accounts;
pub mod base64;
pub mod commission;
pub mod comparisons;
pub mod correction;
pub mod count;
pub mod digest;
pub mod election;
pub mod expected;
pub mod finding;
mod finding_code;
pub mod law;
pub mod mapping;
pub mod message;
pub mod natural;
pub mod outcome;
pub mod public_key;
pub mod relations;
pub mod rules;
pub mod secrecy;
pub mod share;
pub mod text;
mod texts;
pub mod titles;
