//! Format-independent views of a record, translated, sorted and arranged in tables.
//!
//! The report page and the printed documents are rendered from these views. Templates contain no legal logic, and views
//! contain no markup.

pub(crate) mod abstentions;
pub(crate) mod accounts;
pub(crate) mod annulments;
pub(crate) mod assumptions;
pub(crate) mod chamber;
pub(crate) mod closeness;
pub(crate) mod commission;
pub(crate) mod commission_decisions;
pub(crate) mod completion;
pub(crate) mod contest;
pub(crate) mod corrections;
pub(crate) mod deputies;
pub(crate) mod elected;
pub(crate) mod facts;
pub(crate) mod headline;
pub(crate) mod hemicycle;
pub(crate) mod inputs;
pub(crate) mod law;
pub(crate) mod list_results;
pub(crate) mod list_totals;
pub(crate) mod live_count;
pub(crate) mod lookup;
pub(crate) mod lower_commissions;
pub(crate) mod map;
pub(crate) mod mappings;
pub(crate) mod margins;
pub(crate) mod minutes;
pub(crate) mod near_misses;
pub(crate) mod near_threshold;
pub(crate) mod notices;
pub(crate) mod outstanding;
pub(crate) mod palette;
pub(crate) mod parts;
pub(crate) mod previous;
pub(crate) mod quorum;
pub(crate) mod ranked;
pub(crate) mod regions;
pub(crate) mod replacement;
pub(crate) mod rounds;
pub(crate) mod standing;
pub(crate) mod status;
pub(crate) mod steps;
pub(crate) mod tiles;
pub(crate) mod titles;
pub(crate) mod unusual;
