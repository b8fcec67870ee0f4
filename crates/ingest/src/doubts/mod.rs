//! Checks that produce findings about contradictions, missing data and confusable names.

pub(crate) mod alike;
pub(crate) mod assumptions;
pub(crate) mod calendar;
pub(crate) mod cells;
pub(crate) mod completeness;
pub(crate) mod controls;
pub(crate) mod cross_check;
pub(crate) mod dates;
pub(crate) mod duplicates;
pub(crate) mod expected;
pub(crate) mod impossible;
pub(crate) mod invalid;
pub(crate) mod lines;
mod numbering;
pub(crate) mod runoff;
pub(crate) mod skipped;
pub(crate) mod truncation;
pub(crate) mod uncounted;
