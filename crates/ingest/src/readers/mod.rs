//! One reader per file layout, and their shared types.

pub(crate) mod ballot_groups;
pub(crate) mod ballot_rows;
pub mod ballot_source;
pub(crate) mod choice;
pub mod cvr;
pub(crate) mod long;
pub(crate) mod mapping;
pub(crate) mod marks;
pub(crate) mod option_columns;
pub(crate) mod part;
pub(crate) mod selection;
pub mod source_rows;
pub(crate) mod stated_total;
pub(crate) mod transposed;
pub mod unpacked;
pub(crate) mod unused;
pub(crate) mod versions;
pub(crate) mod wide;

/// The former name of [`source_rows`].
#[deprecated = "use `source_rows`"]
pub mod reading {
    pub use super::source_rows::not_a_number;
}
