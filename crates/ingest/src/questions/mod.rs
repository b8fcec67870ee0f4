//! Asks about the content of files, however they came in. Each doubt is a [`Question`](question::Question), never a
//! warning, and no check depends on the size of a file or on the outcome.
//!
//! `files`, `columns` and `rows` check a table. `gaps`, `names` and `figures` check a count.

mod answers;
pub(crate) mod asker;
mod check;
pub(crate) mod columns;
pub(crate) mod figures;
pub(crate) mod files;
pub(crate) mod gaps;
mod names;
pub(crate) mod question;
pub(crate) mod rows;
mod stored;
mod sums;
pub(crate) mod weights;

use saylau_manifest::manifest::ElectionFormat;

use crate::count::loaded::Loaded;
use crate::table::Table;

pub(crate) use self::asker::{Asker, column_subject, listed};
pub use self::check::Check;
pub use self::figures::check_voters;
pub use self::stored::{StoredTables, load_groups};
pub use self::weights::check_weights_secret;

/// Checks the names and figures of a count. `tables` provide their locations.
pub(crate) fn check_count(loaded: &Loaded, format: &ElectionFormat, tables: &[Table], asker: &mut Asker) {
    gaps::check(loaded, format, tables, asker);
    names::check(loaded, format, tables, asker);
    figures::check(loaded, tables, asker);
}
