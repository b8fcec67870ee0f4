//! Helpers that the tests of all crates share.
//!
//! # Patterns
//!
//! Tests match message keys and figures, not sentences, so that a message can be reworded. In a pattern, `@key()`
//! stands for a message of `crates/i18n/en`, and `[..]` for any text within a line. Everything else is literal.
//!
//! | Pattern | Matches |
//! |---|---|
//! | `@key()` | the message, with any values |
//! | `@key(file=a.csv, line=3)` | the message with these values, which are patterns too |
//! | `@key.help()` | an attribute of the message |
//! | `@ru:key()` | the message in another language |
//!
//! An unknown key or variable causes a panic, so a test that a message is absent cannot pass because it was renamed.
//!
//! ```
//! use saylau_testing::Like;
//!
//! assert!("Winners: Ash and Elm".contains_like("@list-and(last=Elm)"));
//! assert!(!"Winners: Ash and Elm".contains_like("@list-and(last=Oak)"));
//! ```

mod like;
mod pattern;

pub use like::{Like, assert_in_order, assert_like};

/// Returns `true` if `SAYLAU_EXHAUSTIVE` is set, as it is in `.ci/run`.
pub fn is_exhaustive() -> bool {
    std::env::var_os("SAYLAU_EXHAUSTIVE").is_some()
}

/// Returns the step at which a long sweep takes its cases: `quick`, or 1 in an exhaustive run.
pub fn stride(quick: usize) -> usize {
    if is_exhaustive() { 1 } else { quick }
}
