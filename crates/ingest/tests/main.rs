//! Integration tests for loading election folders: counts, findings and errors.

// In tests, a failed unwrap is just a test failure.
#![allow(clippy::unwrap_used)]

mod agreement;
mod ballots;
mod calendar;
mod corrections;
mod described;
mod errors;
mod evidence;
mod folder;
mod generated;
mod import;
mod impossible;
mod large_files;
mod layers;
mod legacy_keys;
mod manifest;
mod mappings;
mod mutated;
mod protocols;
mod register;
mod revisions;
mod unstated;
mod versions;
