//! Checks a reading, and fills the ledger with questions and warnings. No check changes the reading.
//!
//! This crate is internal to Saylau. Use `saylau-ingest`, `saylau-tally` and `saylau-report`, or `saylau`.

// Its items are public for the crates above it only, and are no part of a release.
#![doc(hidden)]

pub mod ballots;
mod column;
mod copies;
pub mod joined;

pub mod layout;
pub(crate) mod named_votes;
pub mod names;
mod notes;
mod options;
mod rivals;
pub mod same_choices;
pub(crate) mod strays;
mod texts;
pub mod totals;
mod transposed;
mod twins;
mod uncounted;
