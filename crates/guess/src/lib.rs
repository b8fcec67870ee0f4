//! Works out where the votes are in a sheet, states them as an election, and has the engine count it. Each module is a
//! stage and uses no later one: `open`, `state`, `propose`, `compile`, `count`.
//!
//! This crate is internal to Saylau. Use `saylau-ingest`, `saylau-tally` and `saylau-report`, or `saylau`.

// Its items are public for the crates above it only, and are no part of a release.
#![doc(hidden)]

pub mod compile;
pub mod count;
pub mod open;
pub mod propose;
pub mod state;
mod texts;
