//! The checks of rows, names and figures. Each doubt is a [`Question`](crate::import::Question), never a warning, and
//! no check depends on the size of a file or on the outcome.
//!
//! `files`, `columns` and `rows` check a table. `parts` and `gaps` check how tables make up a contest. `names` and
//! `figures` check a count, whatever the shape of its files. `folder` runs them on a stored election.

pub(crate) mod alike;
mod alike_index;
mod asker;
mod check;
pub(crate) mod columns;
mod figures;
pub(crate) mod files;
mod folder;
pub(crate) mod gaps;
mod names;
pub(crate) mod parts;
pub(crate) mod rows;

use saylau_manifest::manifest::ElectionFormat;

pub(crate) use self::asker::{Asker, column_subject, listed};
pub use self::check::Check;
pub use self::figures::check_voters;
pub use self::folder::check_folder;
use crate::Loaded;
use crate::import::table::Table;

/// Checks the names and figures of a count. `tables` provide their locations.
pub(crate) fn check_count(loaded: &Loaded, format: &ElectionFormat, tables: &[Table], asker: &mut Asker) {
    names::check(loaded, format, tables, asker);
    figures::check(loaded, tables, asker);
}
