//! Checks a reading, and fills the ledger with questions and warnings. No check changes the reading.

pub(crate) mod ballots;
mod column;
mod copies;
pub(crate) mod joined;
pub(crate) mod law;
pub(crate) mod layout;
pub(crate) mod named_votes;
pub(crate) mod names;
mod notes;
mod options;
mod rivals;
pub(crate) mod same_choices;
pub(crate) mod strays;
pub(crate) mod totals;
mod transposed;
mod twins;
mod uncounted;
