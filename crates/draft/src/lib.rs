//! What the user states about an election: options, side tables and amendments, and the questions that ask for them.
//! Nothing here guesses where the votes are.
//!
//! This crate is internal to Saylau. Use `saylau-ingest`, `saylau-tally` and `saylau-report`, or `saylau`.

// Its items are public for the crates above it only, and are no part of a release.
#![doc(hidden)]

pub mod amend;
pub mod ask;
pub mod election;
pub mod law;
pub mod request;
pub mod shown;
pub mod side_tables;
pub mod source;
mod texts;
pub mod words;
