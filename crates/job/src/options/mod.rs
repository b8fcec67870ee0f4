//! The options of an election, from their names to a checked request.

pub(crate) mod by_name;
pub(crate) mod contradictions;
pub(crate) mod errors;
pub(crate) mod inline_candidates;
pub(crate) mod request;
pub(crate) mod typed;
pub(crate) mod voter_number;
