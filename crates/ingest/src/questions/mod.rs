//! Asks about the content of files, however they came in. Each doubt is a [`Question`](question::Question), never a
//! warning, and no check depends on the size of a file or on the outcome.
//!
//! `files`, `columns` and `rows` check a table. `gaps`, `names`, `joined`, `votes_each` and `figures` check a count.
//! `misread` checks a folder that an earlier release drafted.

mod answers;
pub(crate) mod asker;
mod check;
pub(crate) mod columns;
pub(crate) mod figures;
pub(crate) mod files;
pub(crate) mod gaps;
pub(crate) mod joined;
pub(crate) mod misread;
mod names;
pub(crate) mod question;
pub(crate) mod rows;
mod stored;
mod sums;
mod votes_each;
pub(crate) mod weights;

use saylau_manifest::manifest::ElectionFormat;

use self::question::ImportError;
use crate::count::loaded::Loaded;
use crate::table::Table;

pub(crate) use self::asker::{Asker, column_subject, listed};
pub use self::check::Check;
pub use self::misread::{Misreading, MisreadingKind};
pub use self::stored::{StoredTables, load_groups};
pub use self::weights::check_weights_secret;

/// Checks the names and figures of a count. `tables` provide their locations.
pub(crate) fn check_count(loaded: &Loaded, format: &ElectionFormat, tables: &[Table], asker: &mut Asker) {
    gaps::check(loaded, format, tables, asker);
    names::check(loaded, format, tables, asker);
    votes_each::check(loaded, format, &tables.first().map_or_default(Table::name), asker);
    // The other checks of figures depend on the votes of each voter.
    if !asker.has_asked(&[Check::VotesEach]) {
        figures::check(loaded, tables, asker);
    }
}

/// Checks the votes against the voters. Call it once corrections and voters are entered.
///
/// # Errors
///
/// Returns the questions about stations with too many votes, and about a turnout that would be of votes.
pub fn check_voters(loaded: &Loaded, format: &ElectionFormat) -> Result<(), ImportError> {
    let mut asker = Asker::new(loaded.confirmed.clone());
    votes_each::check(loaded, format, "", &mut asker);
    asker.finish()?;
    figures::check_voters(loaded, &mut asker);
    asker.finish()
}
