//! Risk-limiting audits: a hand count of randomly drawn stations confirms the outcome or calls for a full recount. The
//! crate draws the sample from a public seed and computes the risk as an exact fraction; it reads no files. Begin with
//! [`record::Audit`], or with [`plan::Plan`] to estimate the sample size.
//!
//! ```
//! use saylau_record::audit::sampler::draw;
//!
//! // The first three draws out of 1,000 are determined by the seed.
//! assert_eq!([1, 2, 3].map(|number| draw("999999999999999999999999", number, 1000)), [544, 800, 654]);
//! ```
//!
//! A wrong outcome is confirmed with a probability of at most the risk limit, however often the risk is looked at.
//! `docs/guides/audit.md` explains this without statistics.

pub mod assess;
pub mod bounds;
pub mod frame;
pub mod plan;
pub mod record;
pub mod risk;
pub mod sampler;
pub mod sheet;
#[cfg(test)]
mod tests;
