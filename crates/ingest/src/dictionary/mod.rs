//! What headers, cells and names mean, and which names are alike. No stored election is counted by these rules.

pub(crate) mod alike;
pub(crate) mod alike_index;
pub(crate) mod cells;
mod index;
pub(crate) mod joined;
mod keys;
pub(crate) mod names;
pub(crate) mod refusals;
pub(crate) mod role;
pub mod words;
