//! The desk of a commission on the evening of an election: from the first paper protocol to a certified result.
//!
//! Three rules carry it. A figure counts when two people typed it alike from the paper, neither seeing the other's. Everything that happened
//! is one log that is only added to, and what a screen shows is computed from it. And what the desk collects is an ordinary election's folder:
//! `saylau certify` makes the same result of it without the desk.
//!
//! Begin reading with [`evening`], which has the rules and knows no file, no clock and no network.

#![forbid(unsafe_code)]

pub mod evening;
pub mod folder;
pub mod pages;
#[cfg(feature = "desk")]
pub mod program;
#[cfg_attr(not(feature = "desk"), allow(dead_code, reason = "the program alone answers requests"))]
mod route;
#[cfg_attr(not(feature = "desk"), allow(dead_code, reason = "some are said by the program alone"))]
mod texts;
pub mod words;
