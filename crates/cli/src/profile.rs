//! Which profile describes files: the one that a person names, or one that ships with the program and has their columns.

use std::fs;
use std::path::Path;

use saylau_inspect::{ByProfile, Profile};
use saylau_tally::message::say;

use crate::exit::Failure;

/// The profile that is `given`: in a file, or one that ships with the program. One is recognised only where nobody `told` what the files mean.
pub(crate) fn chosen(given: Option<&str>, told: bool) -> Result<ByProfile, Failure> {
    let given = match given {
        None if !told => return Ok(ByProfile::Recognised),
        None | Some("none") => return Ok(ByProfile::No),
        Some(given) => given,
    };
    let shipped = Profile::shipped().find(|profile| profile.name() == given);
    if let Some(profile) = shipped.filter(|_| !Path::new(given).is_file()) {
        return Ok(ByProfile::Named(profile));
    }
    let text = fs::read_to_string(given).map_err(|error| say!("cannot read {given}: {error}"))?;
    Ok(ByProfile::Named(Profile::new(given, text)))
}
