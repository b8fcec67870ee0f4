//! One reader per file layout, and their shared types.

pub(crate) mod ballot_groups;
pub(crate) mod ballot_rows;
pub(crate) mod ballot_source;
pub(crate) mod choice;
pub(crate) mod cvr;
pub(crate) mod long;
pub(crate) mod mapping;
pub(crate) mod marks;
pub(crate) mod option_columns;
pub(crate) mod part;
pub(crate) mod selection;
pub(crate) mod source_rows;
pub(crate) mod stated_total;
mod terms;
pub(crate) mod transposed;
pub(crate) mod unpacked;
pub(crate) mod unused;
pub(crate) mod versions;
pub(crate) mod wide;
