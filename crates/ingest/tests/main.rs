//! Integration tests of loading election folders: counts, findings and errors.

// In a test an unwrap that fails is a failed test.
#![allow(clippy::unwrap_used)]

mod agreement;
mod ballots;
mod broken;
mod calendar;
mod commission;
mod corrections;
mod described;
mod folder;
mod import;
mod impossible;
mod mappings;
mod mutated;
mod protocols;
mod register;
mod spellings;
mod unstated;
