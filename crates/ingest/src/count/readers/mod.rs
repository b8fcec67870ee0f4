//! The readers of ballots and of lower commissions' results, and what all readers share.

pub(crate) mod ballot_groups;
pub(crate) mod ballot_rows;
pub(crate) mod choice;
pub(crate) mod cvr;
pub(crate) mod figures;
mod known_groups;
pub(crate) mod mapping;
pub(crate) mod marks;
pub(crate) mod option_columns;
pub(crate) mod part;
pub(crate) mod selection;
pub(crate) mod source_rows;
pub(crate) mod unused;
pub(crate) mod versions;
