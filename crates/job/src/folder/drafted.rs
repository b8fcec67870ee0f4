//! The election folder that `certify` generates next to a result.
//!
//! The folder is built in a staging directory and moved into place only after all checks have passed. A hidden manifest
//! lists the files that were written, so that a later run can detect manual edits. An edited folder is never replaced.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use saylau_i18n::message::msg;
use saylau_ingest::Loaded;
use saylau_manifest::ElectionFile;
use saylau_record::digest;
use saylau_record::disk::left_behind::is_left_behind;
use saylau_record::disk::overwrite::is_same_election;
use saylau_record::disk::staging::{self, Staging};
use saylau_record::error::Error as RecordError;
use saylau_record::record::{Record, read_record_at};
use saylau_report::shell_word;
use saylau_sources::input::InputPath;
use saylau_tally::election::Election;

use super::history::{Digests, HISTORY, History};
use super::succession::results_near;
use super::update;
use crate::election_folder::{Copies, NewParents, TOML, link_or_copy, populate_dir};
use crate::paths::{
    already_exists_error, copy_error, missing_output_error, read_error, sibling_result_path, write_error,
};
use crate::resolve::ResolvedElection;
use crate::{Counted, Error, Plan};

/// The name of the manifest. The file contains the result's name as a comment, followed by the digests in `sha256sum`
/// format.
const MANIFEST: &str = ".saylau-draft";

/// The size and modification time of a set of files, keyed by path.
#[derive(PartialEq)]
pub(crate) struct Stamps(BTreeMap<PathBuf, (u64, Option<SystemTime>)>);

impl Stamps {
    /// Records the stamps of all the election's input files on disk.
    pub(crate) fn from_inputs(ResolvedElection { files, details, decisions, .. }: &ResolvedElection) -> Self {
        let all =
            files.iter().chain(&details.second_round).chain(&decisions.corrections).cloned().chain(details.tables());
        Self::from_paths(all.filter(InputPath::is_on_disk).map(|path| path.to_path_buf()))
    }

    /// Returns the first file that has changed since it was stamped.
    pub(crate) fn first_changed(&self) -> Option<&Path> {
        self.0.iter().find(|(file, recorded)| stamp(file) != Some(**recorded)).map(|(file, _)| file.as_path())
    }

    /// Records the stamps of `paths`, descending into directories.
    fn from_paths(paths: impl IntoIterator<Item = PathBuf>) -> Self {
        let files = paths.into_iter().flat_map(|path| if path.is_dir() { list_files(&path) } else { vec![path] });
        Self(files.filter_map(|file| Some((file.clone(), stamp(&file)?))).collect())
    }
}

fn stamp(file: &Path) -> Option<(u64, Option<SystemTime>)> {
    file.metadata().ok().map(|metadata| (metadata.len(), metadata.modified().ok()))
}

/// Lists the files in `folder` recursively. An unreadable directory is listed as if it were a file.
fn list_files(folder: &Path) -> Vec<PathBuf> {
    let Ok(entries) = fs::read_dir(folder) else { return vec![folder.to_owned()] };
    let expand = |entry: fs::DirEntry| {
        if entry.file_type().is_ok_and(|kind| kind.is_dir()) { list_files(&entry.path()) } else { vec![entry.path()] }
    };
    // Saylau itself updates the history and removes stale staging directories, so neither counts as a manual edit.
    let is_internal = |name: &str| name == HISTORY || name.starts_with(staging::PREFIX);
    entries
        .flatten()
        .filter(|entry| !is_left_behind(entry) && !is_internal(&entry.file_name().to_string_lossy()))
        .flat_map(expand)
        .collect()
}

/// The current state of the path to which the election folder will be moved.
enum Destination {
    Absent,
    /// A folder identical to the one that would be written.
    Identical,
    /// A different draft that has not been edited since it was written.
    Unedited(Digests, Stamps),
}

impl Destination {
    /// Returns `true` if this is an unedited draft that has all published sources of the result in `out`.
    fn is_needed_by(&self, out: &Path) -> bool {
        let Self::Unedited(digests, _) = self else { return false };
        read_record_at(out).is_ok_and(|record| {
            let mut published = record.sources.iter().filter(|source| !source.sha256.is_empty());
            published.all(|source| digests.get(&source.path) == Some(&source.sha256))
        })
    }
}

/// A drafted election folder that has not been moved into place yet. Dropping it removes everything that it created.
pub(crate) struct DraftedFolder {
    dir: PathBuf,
    out: PathBuf,
    existing: Destination,
    election: Election,
    digests: Digests,
    originals: Vec<PathBuf>,
    history: History,
    /// The digests of files from the previous draft, which are kept only as long as a result needs them.
    carried_over: Vec<String>,
    staging: Option<Staging>,
    /// Must be the last field: the directories are empty only after `staging` is dropped.
    _parents: NewParents,
}

impl DraftedFolder {
    /// Stages the election folder for the result in `out`. Returns an error if an input no longer matches `stamps`,
    /// which were taken before the count.
    pub(crate) fn new(plan: &Plan, counted: &Counted, stamps: &Stamps, out: &Path) -> Result<Self, Error> {
        let (dir, inputs, toml) = (election_folder_path(out)?, plan.files.clone(), &plan.toml);
        let digests = draft_digests(&inputs, toml, &counted.decided.loaded)?;
        let on_disk = inputs.iter().filter(|(from, _)| from.is_on_disk());
        let originals: Vec<PathBuf> = on_disk.map(|(from, _)| from.to_path_buf()).collect();
        let election = counted.decided.election().clone();
        let existing = inspect_destination(&dir, &election, &digests, &originals, out)?;
        let parents = NewParents::create(&dir)?;
        let (history, carried_over) = Default::default();
        let mut folder = Self {
            dir,
            out: out.to_owned(),
            existing,
            election,
            digests,
            originals,
            history,
            carried_over,
            staging: None,
            _parents: parents,
        };
        if matches!(folder.existing, Destination::Identical) {
            // Delete the copies made during the count, because the result may need the disk space.
            drop(plan.store.take_copies());
            return Ok(folder);
        }
        let staged = folder.staging.insert(Staging::new(&folder.dir)?).join("folder");
        let result_name = out.file_name().unwrap_or_default().to_string_lossy().replace('\n', " ");
        folder.history = History::load(&counted.stored_folder().unwrap_or_else(|| InputPath::on_disk(&folder.dir)))?;
        if let Destination::Unedited(previous, _) = &folder.existing
            && !previous.get(TOML).is_some_and(|toml| folder.history.contains(TOML, toml))
        {
            folder.history.add(previous.clone());
        }
        folder.history = counted.extend_history(folder.history)?;
        populate_dir(
            &staged,
            &Copies::with_early_copies(plan, [inputs, folder.history.files()].concat()),
            &[(TOML, toml), (MANIFEST, &format!("# {result_name}\n{}", format_digests(&folder.digests)))],
        )?;
        folder.carry_over_previous(&staged)?;
        let is_changed = |file: &&PathBuf| stamps.0.get(*file).is_some_and(|recorded| stamp(file) != Some(*recorded));
        if let Some(file) = folder.originals.iter().find(is_changed) {
            return Err(input_changed_error(file));
        }
        Ok(folder)
    }

    /// Saves the files of the previous draft that differ into the history of `staged`, so that both results can be
    /// verified against the new folder.
    fn carry_over_previous(&mut self, staged: &Path) -> Result<(), Error> {
        let Destination::Unedited(previous, _) = &self.existing else { return Ok(()) };
        for (name, digest) in previous.iter().filter(|(name, digest)| self.digests.get(*name) != Some(digest)) {
            let (from, to) = (self.dir.join(name), staged.join(HISTORY).join(digest));
            if !to.exists() {
                link_or_copy(&from, &to).map_err(copy_error(&from))?;
                self.carried_over.push(digest.clone());
            }
        }
        staging::sync_folder(&staged.join(HISTORY)).map_err(write_error(staged))
    }

    /// Deletes the carried-over files that no nearby result needs any longer.
    fn prune_carried_over(&self) {
        if self.carried_over.is_empty() {
            return;
        }
        let folder = InputPath::on_disk(&self.dir);
        let (results, Ok(history)) = (results_near(&folder), History::load(&folder)) else { return };
        let needed: BTreeSet<_> =
            results.iter().flat_map(|result| history.source_digests(&result.record).into_values()).collect();
        for digest in self.carried_over.iter().filter(|digest| !needed.contains(*digest)) {
            let _ = fs::remove_file(self.dir.join(HISTORY).join(digest));
        }
    }

    /// Moves the folder into place, calls `write` to write the result, and adds `record` to the history.
    pub(crate) fn commit_result<T>(
        mut self,
        counted: &Counted,
        record: &Record,
        write: impl FnOnce() -> Result<T, Error>,
    ) -> Result<T, Error> {
        if matches!(self.existing, Destination::Identical) {
            return update::update_with_result(&self.dir, counted, record, write);
        }
        let history = std::mem::take(&mut self.history);
        self.commit_with(|| write().inspect(|_| update::record_result(&self.dir, history, counted, record)))
    }

    /// Moves the folder into place and calls `write`. Restores the previous state if `write` fails.
    fn commit_with<T>(&self, write: impl FnOnce() -> Result<T, Error>) -> Result<T, Error> {
        let (Some(staging), dir) = (&self.staging, &self.dir) else { return write() };
        let staged = staging.join("folder");
        // On Unix, a lock follows its directory across a rename, so the new directory must be locked too.
        let _lock =
            cfg!(unix).then(|| staging::hold(&staged)).transpose().map_err(|error| staging::failed(dir, error))?;
        match &self.existing {
            Destination::Identical => write(),
            Destination::Absent => {
                staging::put(&staged, dir, false)?;
                write().inspect_err(|_| drop(fs::rename(dir, &staged)))
            }
            Destination::Unedited(_, stamps) => {
                // Results named `town` and `town-result` both map to `town-election`.
                let name = base_name(&self.out)?;
                let mut results = [format!("{name}-result"), name].map(|name| dir.with_file_name(name)).into_iter();
                if let Some(other) = results.find(|other| *other != self.out && self.existing.is_needed_by(other)) {
                    return Err(msg!("output-needed-by-result", dir = dir.display(), other = other.display()).into());
                }
                let _lock = staging::hold(dir).map_err(|error| staging::overtaken(dir, error))?;
                if Stamps::from_paths([dir.clone()]) != *stamps {
                    return Err(edited_folder_error(dir, &self.out));
                }
                staging::put(&staged, dir, true)?;
                let output = write().inspect_err(|_| drop(staging::put(&staged, dir, true)))?;
                self.prune_carried_over();
                Ok(output)
            }
        }
    }

    /// Moves the folder of an uncertified election into place and returns its path. Uses `NAME-undecided` instead if
    /// the existing folder is needed to verify the result in `out`.
    pub(crate) fn commit_undecided(mut self) -> Result<PathBuf, Error> {
        if self.existing.is_needed_by(&self.out) {
            // The history stays in the folder that belongs to the existing result.
            if let Some(history) = self.staging.as_ref().map(|staging| staging.join("folder").join(HISTORY)) {
                fs::remove_dir_all(&history).map_err(write_error(&history))?;
            }
            self.dir.set_file_name(format!("{}-undecided", base_name(&self.out)?));
            self.existing = inspect_destination(&self.dir, &self.election, &self.digests, &self.originals, &self.out)?;
            if self.existing.is_needed_by(&sibling_result_path(&self.dir)) {
                return Err(edited_folder_error(&self.dir, &self.out));
            }
        }
        let dir = self.dir.clone();
        self.commit_with(|| Ok(dir))
    }
}

/// Returns the default result path for an election folder. A `NAME-election` folder that was drafted for `NAME-result`
/// maps back to that path; for any other folder, see [`sibling_result_path`].
pub(crate) fn default_result_path(folder: &Path) -> PathBuf {
    let manifest = fs::read_to_string(folder.join(MANIFEST)).unwrap_or_default();
    let drafted_for = manifest.lines().next().and_then(|line| line.strip_prefix("# ")?.strip_suffix("-result"));
    let name = folder.file_name().and_then(|name| name.to_str()?.strip_suffix("-election"));
    let name = if name == drafted_for { name } else { None };
    match name {
        Some(name) => folder.with_file_name(format!("{name}-result")),
        None => sibling_result_path(folder),
    }
}

/// Returns `true` if `certify` created the election folder.
pub(crate) fn is_drafted(folder: &Path) -> bool {
    folder.join(MANIFEST).is_file()
}

/// Returns the path of the election folder that is drafted for the result in `out`.
pub(crate) fn election_folder_path(out: &Path) -> Result<PathBuf, Error> {
    Ok(out.with_file_name(format!("{}-election", base_name(out)?)))
}

/// Returns the base name shared by a result and its election folder.
pub(crate) fn base_name(out: &Path) -> Result<String, Error> {
    let name = out.file_name().ok_or_else(missing_output_error)?.to_string_lossy();
    Ok(name.strip_suffix("-result").unwrap_or(&name).to_owned())
}

/// Returns the digests of a draft's files, reusing those computed during the count.
fn draft_digests(inputs: &[(InputPath, String)], toml: &str, loaded: &Loaded) -> Result<Digests, Error> {
    let sources = loaded.sources.iter().filter(|source| !source.sha256.is_empty());
    let counted: BTreeMap<_, _> = sources.map(|source| (&source.path, &source.sha256)).collect();
    let files = inputs.iter().map(|(from, name)| {
        let digest = counted.get(name).map_or_else(|| from.sha256(), |digest| Ok((*digest).clone()));
        Ok((name.clone(), digest.map_err(read_error(from))?))
    });
    files.chain([Ok((TOML.to_owned(), digest::sha256(toml.as_bytes())))]).collect()
}

/// Returns the digests of the files in `folder`, or `None` if any entry is not a readable regular file.
fn folder_digests(folder: &Path) -> Option<Digests> {
    let files = list_files(folder).into_iter().filter(|file| *file != folder.join(MANIFEST));
    let entry = |file: PathBuf| {
        file.symlink_metadata().ok().filter(fs::Metadata::is_file)?;
        let name = file.strip_prefix(folder).ok()?.to_string_lossy().replace(std::path::MAIN_SEPARATOR, "/");
        Some((name, InputPath::on_disk(&file).sha256().ok()?))
    };
    files.map(entry).collect()
}

fn format_digests(digests: &Digests) -> String {
    String::from_utf8_lossy(&digest::list(digests.iter().map(|(name, digest)| (&**name, &**digest)))).into_owned()
}

/// Compares the contents of `dir` with the `expected` digests. Returns an error if they differ and must not be
/// replaced.
fn inspect_destination(
    dir: &Path,
    election: &Election,
    expected: &Digests,
    originals: &[PathBuf],
    out: &Path,
) -> Result<Destination, Error> {
    let Ok(metadata) = dir.symlink_metadata() else { return Ok(Destination::Absent) };
    if !dir.join(TOML).is_file() {
        return Err(already_exists_error(dir));
    }
    let stamps = Stamps::from_paths([dir.to_owned()]);
    let found = folder_digests(dir).ok_or_else(|| edited_folder_error(dir, out))?;
    if found == *expected {
        return Ok(Destination::Identical);
    }
    let manifest = fs::read_to_string(dir.join(MANIFEST)).unwrap_or_default();
    if !metadata.is_dir() || manifest.split_once('\n').is_none_or(|(_, written)| written != format_digests(&found)) {
        return Err(edited_folder_error(dir, out));
    }
    let root = fs::canonicalize(dir).map_err(read_error(dir))?;
    if let Some(file) = originals.iter().find(|file| fs::canonicalize(file).is_ok_and(|file| file.starts_with(&root))) {
        return Err(msg!("input-inside-output", file = file.display(), dir = dir.display()).into());
    }
    reject_other_election(dir, &found, election, expected)?;
    Ok(Destination::Unedited(found, stamps))
}

/// Returns an error if replacing the `found` files in `dir` by the `expected` ones would delete another election's
/// inputs.
fn reject_other_election(dir: &Path, found: &Digests, election: &Election, expected: &Digests) -> Result<(), Error> {
    let kept: BTreeSet<&String> = expected.values().collect();
    if found.iter().all(|(name, digest)| name == TOML || kept.contains(digest)) {
        return Ok(());
    }
    let toml = fs::read(dir.join(TOML)).map_err(read_error(&dir.join(TOML)))?;
    let other = ElectionFile::new(&toml)?.settings()?.election;
    if is_same_election((&other, found.keys().map(String::as_str)), (election, expected.keys().map(String::as_str))) {
        return Ok(());
    }
    Err(RecordError::occupied_by(dir, &other).into())
}

fn edited_folder_error(folder: &Path, out: &Path) -> Error {
    let command = format!("saylau certify {} --out {}", shell_word(folder), shell_word(out));
    msg!("folder-may-have-edits", folder = folder.display(), command).into()
}

pub(crate) fn input_changed_error(file: &Path) -> Error {
    msg!("input-changed", file = file.display()).into()
}

#[cfg(test)]
mod tests {
    use saylau_tally::Kind;
    use saylau_testing::Like;

    use super::*;
    use crate::{Election, Input};

    #[test]
    fn rejects_input_changed_after_count() {
        let dir = tempfile::tempdir().unwrap();
        let (file, ballots) = (dir.path().join("b.csv"), "ballot,station,choice\n1,A,Ash\n2,A,Elm\n3,A,Ash\n");
        fs::write(&file, ballots).unwrap();
        let election = Election::new(Kind::President, jiff::civil::date(2005, 12, 4));
        let result = election.ballots(Input::path(&file)).certify().unwrap();
        fs::write(&file, format!("{ballots}4,A,Elm\n")).unwrap();

        let error = result.write_to(dir.path().join("a/out")).unwrap_err().to_string();
        assert!(error.contains_like("@input-changed()"), "{error}");
        assert_eq!(fs::read_dir(dir.path()).unwrap().count(), 1);
    }
}
