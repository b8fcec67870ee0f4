//! An election's folder to which a runoff, a decision or a table is added. It changes together with the result, or not at all.

use std::fs;
use std::path::Path;

use saylau_record::staging::{self, Staging};
use saylau_sheets::input::InputPath;
use saylau_tally::message::say;

use crate::drafted_folder::{Stamps, changed};
use crate::election_folder::{Copies, NewParents, TOML, fill};
use crate::paths::{cannot, exists};
use crate::{Error, Planned};

/// Writes what is new into the folder at `place`, `election.toml` last, once `write` has written the result. The copies are made before, for that is what can fail.
///
/// `before` is how the folder and the new files were before they were counted.
pub(crate) fn keep_with<T>(
    place: &Path,
    planned: &Planned,
    before: &Stamps,
    write: impl FnOnce() -> Result<T, Error>,
) -> Result<T, Error> {
    let toml = place.join(TOML);
    let _held = staging::hold(place).map_err(|error| staging::overtaken(place, error))?;
    let is_there = |from: &InputPath, name: &str| {
        from.is_on_disk() && fs::canonicalize(&**from).ok() == place.join(name).canonicalize().ok()
    };
    let new: Vec<_> = planned.inputs().into_iter().filter(|(from, name)| !is_there(from, name)).collect();
    // A longer table of corrections takes the place of the shorter one. No other file is replaced.
    let is_kept = |(from, name): &&(InputPath, String)| {
        fs::read(place.join(name)).is_ok_and(|old| !from.read().is_ok_and(|new| new.starts_with(old.trim_ascii_end())))
    };
    if let Some((_, name)) = new.iter().find(is_kept) {
        return Err(exists(&place.join(name)));
    }
    let staging = Staging::of(&toml)?;
    let fresh = staging.join("folder");
    fill(&fresh, &Copies::of(planned, new.clone()), &[(TOML, &planned.plan.draft.toml)])?;
    if let Some(file) = before.first_changed() {
        return Err(changed(file));
    }
    let written = write()?;
    for name in new.iter().map(|(_, name)| name.as_str()).chain([TOML]) {
        let to = place.join(name);
        let _parents = NewParents::of(&to)?;
        fs::rename(fresh.join(name), &to).map_err(|error| cannot(&say!("write"), &to, &error))?;
    }
    staging::sync_folder(place).map_err(|error| cannot(&say!("write"), place, &error))?;
    Ok(written)
}
