//! `saylau-desk`, the server at which a commission types in paper protocols on election night. A figure counts once two
//! people have independently entered the same value. Begin with [`night`], which has the rules and uses no files, clock
//! or network.
//!
//! This crate is internal to Saylau. Use `saylau-ingest`, `saylau-tally` and `saylau-report`, or `saylau`.
//!
//! Every screen is computed from one append-only log. The desk writes an ordinary election folder, from which `saylau
//! certify` produces the same result.

#![forbid(unsafe_code)]

pub mod folder;
pub mod night;
pub mod pages;
#[cfg(feature = "desk")]
pub mod program;
#[cfg_attr(not(feature = "desk"), allow(dead_code, reason = "the program alone answers requests"))]
mod route;
pub mod words;
