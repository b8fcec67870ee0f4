//! What the commands print and ask.

pub(crate) mod advice;
pub(crate) mod messages;
pub(crate) mod output;
pub(crate) mod progress;
pub(crate) mod prompt;
pub(crate) mod reading;
pub(crate) mod wrap;
