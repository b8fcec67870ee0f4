//! Checks a reading, and fills the ledger with questions and warnings. No check changes the reading.

pub(crate) mod ballots;
mod column;
mod copies;
pub(crate) mod law;
pub(crate) mod named_votes;
pub(crate) mod names;
mod rivals;
pub(crate) mod strays;
pub(crate) mod totals;
mod twins;
mod uncounted;
