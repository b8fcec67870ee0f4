//! Files nobody has described.

// In a test an unwrap that fails is a failed test.
#![allow(clippy::unwrap_used)]

mod alike;
mod beside_ballots;
mod exports;
#[allow(dead_code, reason = "the tests of that crate use the rest")]
#[path = "../../ingest/tests/folder.rs"]
mod folder;
mod formats;
mod hostile;
mod lists;
mod long_tables;
mod odd_ballots;
mod passes;
mod planned;
mod profiles;
mod published;
mod tally;
mod workbooks;
