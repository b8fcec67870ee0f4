//! Integration tests for rendering and verifying results.

// A failed unwrap fails the test.
#![allow(clippy::unwrap_used)]

mod export;
mod fit;
mod proof;
mod protocol;
mod result;
mod samples;
mod schema;
mod secrecy;
mod state;
mod station_decoder;
mod vote;
