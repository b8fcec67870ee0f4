//! What a reader is shown of a record, in one language: worded, ordered and gathered into tables, but in no format.
//!
//! The page and the documents on paper are made from these views alone. No format knows the law, and no view knows a format.

pub(crate) mod accounts;
pub(crate) mod assumed;
pub(crate) mod below;
pub(crate) mod chamber;
pub(crate) mod closeness;
pub(crate) mod commission;
pub(crate) mod contest;
pub(crate) mod corrections;
pub(crate) mod decided;
pub(crate) mod deputies;
pub(crate) mod facts;
pub(crate) mod headline;
pub(crate) mod hemicycle;
pub(crate) mod inputs;
pub(crate) mod law;
pub(crate) mod map;
pub(crate) mod mappings;
pub(crate) mod margins;
pub(crate) mod near_bar;
pub(crate) mod palette;
pub(crate) mod parts;
pub(crate) mod quorum;
pub(crate) mod ranked;
pub(crate) mod regions;
pub(crate) mod rounds;
pub(crate) mod since;
pub(crate) mod so_far;
pub(crate) mod standing;
pub(crate) mod status;
pub(crate) mod steps;
pub(crate) mod tiles;
pub(crate) mod titles;
