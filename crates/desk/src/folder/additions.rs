//! Adds to the setup in `election.toml` what was decided at the desk since.

use saylau_manifest::manifest::ElectionFormat;

use super::{BLOCK_START, FolderError};
use crate::night::ElectionNight;

/// Returns `toml` with the answered questions. Keeps the text as it is if it has them already.
pub(super) fn added_to(toml: String, night: &ElectionNight) -> Result<String, FolderError> {
    if night.dismissed().is_empty() {
        return Ok(toml);
    }
    let (setup, rest) = toml.split_at(toml.find(BLOCK_START).unwrap_or(toml.len()));
    let setup = setup.trim_start_matches('\u{feff}');
    let mut format = ElectionFormat::parse(setup)?;
    for entry in night.dismissed() {
        if !format.confirmed.contains(entry) {
            format.confirmed.push(entry.clone());
        }
    }
    Ok(format.merged_into(setup)? + rest)
}
