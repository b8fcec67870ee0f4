//! Checks that produce findings about contradictions, missing data and confusable names.

pub mod alike;
pub(crate) mod assumed;
pub(crate) mod cells;
pub(crate) mod checks;
pub(crate) mod completeness;
pub(crate) mod controls;
pub(crate) mod copies;
pub(crate) mod cut;
pub(crate) mod days;
pub(crate) mod expected;
pub(crate) mod impossible;
pub(crate) mod invalid;
pub(crate) mod lines;
pub(crate) mod runoff;
pub(crate) mod skipped;
pub(crate) mod uncounted;
