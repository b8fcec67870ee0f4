//! Merges separately imported files into an election.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use saylau_manifest::manifest::ReadingFormat;
use saylau_sources::input::InputPath;

use super::format::extend_unique;
use super::{Editor, canonical};
use crate::names::unused_name;
use crate::plan::Plan;

impl Editor<'_> {
    /// Merges the plan `other` into this election. New files go into a subfolder named after `folder`. With `shares`, a
    /// file that the election has already is not copied again.
    pub(super) fn merge_plan(&mut self, mut other: Plan, folder: &str, shares: bool) {
        let folder = self.choose_subfolder(&other, folder);
        let known: BTreeMap<InputPath, &String> = if shares {
            self.plan.files.iter().map(|(path, name)| (canonical(path), name)).collect()
        } else {
            BTreeMap::new()
        };
        let stored_names: BTreeMap<String, String> = other
            .files
            .extract_if(.., |(path, _)| known.contains_key(&canonical(path)))
            .map(|(path, name)| (name, known[&canonical(&path)].clone()))
            .collect();
        other.rename_files(|name| Some(stored_names.get(name).cloned().unwrap_or_else(|| format!("{folder}/{name}"))));
        self.plan.files.extend(other.files);
        self.plan.reading.tables.extend(other.reading.tables);
        self.plan.reading.notes.extend(other.reading.notes);

        let (format, added) = (self.format(), other.draft.format);
        format.names_voters |= other.names_voters;
        extend_unique(&mut format.confirmed, added.confirmed);
        format.contest.extend(added.contest);
        format.source.extend(added.source);
        // The election's contests already record whether their ballot papers were explicit.
        format.reading.extend(added.reading.into_iter().map(|reading| ReadingFormat { ballot_paper: None, ..reading }));
        // Both parts are usually read the same way, and the result need not say so twice.
        extend_unique(&mut format.assumption, added.assumption);
        extend_unique(&mut format.warning, added.warning);
    }

    /// Chooses a subfolder named after `folder` for added files: a new one, or one with the copies that an interrupted
    /// run left.
    fn choose_subfolder(&mut self, added: &Plan, folder: &str) -> String {
        let files = &mut self.plan.files;
        let added: BTreeMap<&Path, &InputPath> =
            added.files.iter().map(|(path, name)| (Path::new(name), path)).collect();
        let counted: BTreeSet<&String> =
            self.loaded.sources.iter().map(|source| &source.path).chain(&self.loaded.ignored).collect();
        let is_leftover = |path: &InputPath, name: &Path| {
            added.get(name).is_some_and(|same| same.sha256().ok() == path.sha256().ok())
        };
        let folder = unused_name(folder, |folder| {
            files.iter().all(|(path, name)| {
                Path::new(name)
                    .strip_prefix(folder)
                    .ok()
                    .is_none_or(|own| !counted.contains(name) && is_leftover(path, own))
            })
        });
        files.retain(|(_, name)| !Path::new(name).starts_with(&folder));
        folder
    }
}
