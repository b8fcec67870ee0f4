//! `saylau-desk`, the server at which a commission types in paper protocols on election night. A figure counts once two
//! people have typed it alike, neither seeing the other's entry. Begin with [`evening`], which has the rules and uses
//! no file, clock or network.
//!
//! This crate is internal to Saylau. Use `saylau-ingest`, `saylau-tally` and `saylau-report`, or `saylau`.
//!
//! Every screen is computed from one append-only log. What the desk collects is an ordinary election folder, from which
//! `saylau certify` makes the same result.

#![forbid(unsafe_code)]

pub mod evening;
pub mod folder;
pub mod pages;
#[cfg(feature = "desk")]
pub mod program;
#[cfg_attr(not(feature = "desk"), allow(dead_code, reason = "the program alone answers requests"))]
mod route;
#[cfg_attr(not(feature = "desk"), allow(dead_code, reason = "some are said by the program alone"))]
pub mod words;
