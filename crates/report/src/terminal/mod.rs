//! Text output for terminals.

mod analysis;
pub(crate) mod audit;
pub(crate) mod comparison;
mod constituencies;
pub(crate) mod eligibility;
mod list_totals;
pub(crate) mod messages;
mod notes;
pub(crate) mod observed;
pub(crate) mod proof;
pub(crate) mod refusal;
pub(crate) mod signatures;
mod steps;
pub(crate) mod summary;
pub(crate) mod table;
pub(crate) mod verification;
mod votes;
