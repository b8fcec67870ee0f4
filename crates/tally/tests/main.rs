//! Integration tests for the rules and the law: official results, a reference implementation, properties and edge
//! cases.

// A failed unwrap is an ordinary test failure.
#![allow(clippy::unwrap_used)]

mod akims;
mod annulments;
mod assertions;
mod bases;
mod basic_types;
mod constituencies;
mod corrections_effect;
mod differential;
mod errors;
mod list_settings;
mod lists;
mod margins;
mod maslikhats;
mod official_results;
mod oracle;
mod polls;
mod properties;
mod questions;
mod ranked;
mod rounds;
mod senate;
mod steps_page;
