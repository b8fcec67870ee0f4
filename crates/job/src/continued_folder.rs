//! An election's folder to which a command adds a runoff, a decision or a table. It changes together with the result, or not at all.

use std::fs;
use std::path::{Path, PathBuf};

use saylau_inspect::Plan;
use saylau_record::staging::{self, Staging};
use saylau_tally::message::say;

use crate::drafted_folder::{Stamps, changed};
use crate::election_folder::{NewParents, TOML, fill};
use crate::exit::Failure;
use crate::init::{cannot, exists};

pub(crate) struct ContinuedFolder {
    place: PathBuf,
    /// It has the new text and all files, some of which live only as long as it does.
    plan: Plan,
    /// How the folder and the new files were before they were counted.
    before: Stamps,
}

impl ContinuedFolder {
    pub(crate) fn new(place: &Path, plan: Plan, before: Stamps) -> Self {
        Self { place: place.to_owned(), plan, before }
    }

    /// Writes what is new, `election.toml` last, once `write` has written the result. The copies are made before, for that is what can fail.
    pub(crate) fn keep_with<T>(self, write: impl FnOnce() -> Result<T, Failure>) -> Result<T, Failure> {
        let Self { place, plan: Plan { draft, .. }, before } = &self;
        let toml = place.join(TOML);
        let _held = staging::hold(place).map_err(|error| staging::overtaken(place, error))?;
        let is_there = |from: &Path, name: &str| from.canonicalize().ok() == place.join(name).canonicalize().ok();
        let new: Vec<_> = draft.files.iter().filter(|(from, name)| !is_there(from, name)).cloned().collect();
        // A longer table of corrections takes the place of the shorter one. No other file is replaced.
        let is_kept = |(from, name): &&(PathBuf, String)| {
            fs::read(place.join(name))
                .is_ok_and(|old| !fs::read(from).is_ok_and(|new| new.starts_with(old.trim_ascii_end())))
        };
        if let Some((_, name)) = new.iter().find(is_kept) {
            return Err(exists(&place.join(name)));
        }
        let staging = Staging::of(&toml)?;
        let fresh = staging.join("folder");
        fill(&fresh, &new, &[(TOML, &draft.toml)])?;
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
}
