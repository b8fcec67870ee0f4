//! The checks of rows, names and figures.

mod check;

use saylau_sheets::input::InputPath;

pub use self::check::Check;
use crate::import::ImportError;
use crate::{Loaded, Options};

/// Runs the importer's checks on the count of an election folder, before a new result is made from it. `toml` is the
/// text that `loaded` was counted by, and `file` finds a file of the folder by its name.
///
/// # Errors
///
/// Returns an error if a file cannot be read, or if there are questions.
pub fn check_folder(
    toml: &str,
    file: &(dyn Fn(&str) -> Option<InputPath> + Sync),
    loaded: &Loaded,
    options: &Options,
) -> Result<(), ImportError> {
    todo!()
}

/// Checks that no station has many more votes than voters. Call it once corrections and voters are entered.
///
/// # Errors
///
/// Returns the questions about such stations.
pub fn check_voters(loaded: &Loaded) -> Result<(), ImportError> {
    todo!()
}
