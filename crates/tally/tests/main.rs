//! Elections decided by the rules and the law: official results, an independent computation, properties, questions.

// In a test an unwrap that fails is a failed test.
#![allow(clippy::unwrap_used)]

mod assertions;
mod bases;
mod colleges;
mod constituencies;
mod corrections_effect;
mod list_settings;
mod lists;
mod margins;
mod maslikhats;
mod official_results;
mod oracle;
mod oracle_agrees;
mod polls;
mod properties;
mod questions;
mod ranked;
mod refusals;
mod rounds;
mod small_parts;
mod steps_page;
