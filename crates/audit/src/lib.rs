//! Risk-limiting audits: a few stations are counted again by hand, and either the outcome is confirmed or all of them have to be.
//!
//! In goes a result whose every station is published, a seed thrown in public, and what was found on paper; out comes which stations to fetch, and what
//! follows from them. If the outcome is wrong, the chance that it is ever confirmed is no larger than the risk limit, however often one looks. Nothing here
//! reads a file or rolls a die, and no float decides: the risk is a fraction of whole numbers.
//!
//! [`record::Audit`] is the whole of it; [`plan::Plan`] says beforehand what it will take. `docs/guides/audit.md` explains it without statistics.
//!
//! ```
//! use saylau_audit::sampler::draw;
//!
//! // Anybody draws the same: the first three of 1000 by this seed.
//! assert_eq!([1, 2, 3].map(|number| draw("999999999999999999999999", number, 1000)), [544, 800, 654]);
//! ```

#![forbid(unsafe_code)]

pub mod assess;
pub mod bounds;
pub mod frame;
pub mod plan;
pub mod record;
pub mod risk;
pub mod sampler;
pub mod sheet;
mod texts;
#[cfg(test)]
mod vectors;
