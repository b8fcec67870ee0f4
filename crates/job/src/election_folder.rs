//! Writes the folder of a drafted election. The write is all-or-nothing and never overwrites existing files.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, File};
use std::io::{self, BufRead, BufReader, Read};
use std::iter;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use saylau_record::disk::staging::{Staging, parent, sync_folder, write_file};
use saylau_sources::early_copy::{EarlyCopy, mode};
use saylau_sources::input::InputPath;
use saylau_sources::stop;
use tempfile::TempPath;

use crate::folder::history::HISTORY;
use crate::paths::{already_exists_error, copy_error, create_error, read_error, relative_name, write_error};
use crate::{Error, Plan};

pub(crate) const TOML: &str = saylau_manifest::FILE;

/// The permission bits of a file's owner.
const OWNER: u32 = 0o700;

/// The files to copy into a folder, each with its destination name.
pub(crate) struct Copies {
    files: Vec<(InputPath, String)>,
    /// The permissions for files that have no original on disk.
    mode: u32,
    /// Whether the files show how each person voted, so that only their owner may read them.
    is_private: bool,
    /// The copies that were already made during the count.
    early: BTreeMap<PathBuf, Arc<EarlyCopy>>,
}

impl Copies {
    /// Creates a list of copies. Files generated in memory get only the permissions shared by all the on-disk inputs of
    /// `plan`.
    pub(crate) fn new(files: Vec<(InputPath, String)>, plan: Option<&Plan>) -> Self {
        let is_private = plan.is_some_and(|plan| plan.names_voters);
        let originals = plan.into_iter().flat_map(|plan| &plan.files).filter(|(path, _)| path.is_on_disk());
        let modes = originals.filter_map(|(path, _)| fs::metadata(&**path).ok()).map(|original| mode(&original));
        let mode = modes.fold(0o666, |shared, file_mode| shared & file_mode);
        Self { files, mode, is_private, early: BTreeMap::new() }
    }

    /// Limits the permissions `mode` to the owner if the files are private.
    fn limit(&self, mode: u32) -> u32 {
        if self.is_private { mode & OWNER } else { mode }
    }

    pub(crate) fn names(&self) -> impl Iterator<Item = &str> {
        self.files.iter().map(|(_, name)| name.as_str())
    }

    pub(crate) fn with_early_copies(plan: &Plan, files: Vec<(InputPath, String)>) -> Self {
        Self { early: plan.store.take_copies(), ..Self::new(files, Some(plan)) }
    }
}

/// Writes a folder from `(name, contents)` pairs and returns the paths of the files.
///
/// # Errors
///
/// Returns an error if a file already exists or cannot be written.
pub fn write_texts(out: &Path, texts: &[(&str, &str)]) -> Result<Vec<PathBuf>, Error> {
    write_folder(out, &Copies::new(Vec::new(), None), texts)
}

/// Writes the election folder for `plan` to `out`. Returns the paths of the files written, starting with
/// `election.toml`.
///
/// # Errors
///
/// Returns an error if an input cannot be read, or if a file cannot be written or would be overwritten.
pub fn write(plan: &mut Plan, out: &Path) -> Result<Vec<PathBuf>, Error> {
    let files = files_to_copy(out, plan)?;
    write_folder(out, &Copies::with_early_copies(plan, files), &[(TOML, &plan.toml)])
}

/// Returns the files to copy, with their destination names. Inputs that are already inside `out` are not copied; the
/// draft is updated to refer to them in place.
fn files_to_copy(out: &Path, plan: &mut Plan) -> Result<Vec<(InputPath, String)>, Error> {
    let root = fs::canonicalize(out).ok();
    let (mut files, mut in_place) = (Vec::new(), BTreeMap::new());
    for (from, name) in plan.files.clone() {
        let relative = if from.is_on_disk() {
            root.as_ref().and_then(|root| relative_name(&from.canonicalize().ok()?, root))
        } else {
            None
        };
        if let Some(relative) = relative {
            in_place.insert(name, relative);
            continue;
        }
        let to = out.join(&name);
        // An interrupted run may have left an identical copy.
        if has_same_contents(&from, &to) {
            continue;
        }
        if to.symlink_metadata().is_ok() {
            return Err(already_exists_error(&to));
        }
        files.push((from, name));
    }
    plan.rename_files(|name| in_place.get(name).cloned());
    plan.write_text()?;
    Ok(files)
}

/// Returns `true` if `b` is a regular file with the same contents as `a`.
pub(crate) fn has_same_contents(a: &InputPath, b: &Path) -> bool {
    let compare = || -> io::Result<bool> {
        if a.length() != Some(b.metadata()?.len()) {
            return Ok(false);
        }
        let mut a = BufReader::with_capacity(1 << 16, a.open()?);
        let mut b = BufReader::with_capacity(1 << 16, File::open(b)?);
        loop {
            let (chunk_a, chunk_b) = (a.fill_buf()?, b.fill_buf()?);
            let length = chunk_a.len().min(chunk_b.len());
            if length == 0 || chunk_a[..length] != chunk_b[..length] {
                return Ok(chunk_a.is_empty() && chunk_b.is_empty());
            }
            a.consume(length);
            b.consume(length);
        }
    };
    b.symlink_metadata().is_ok_and(|metadata| metadata.is_file()) && compare().unwrap_or(false)
}

/// Stages the files and moves them into `out`. A new folder is moved in one step. In an existing folder,
/// `election.toml` is moved last, so that it never refers to a missing file.
fn write_folder(out: &Path, copies: &Copies, texts: &[(&str, &str)]) -> Result<Vec<PathBuf>, Error> {
    let (toml, is_new) = (out.join(TOML), !out.exists());
    let _parents = NewParents::create(out)?;
    let staging = Staging::new(if is_new { out } else { &toml })?;
    let staged = staging.join("folder");
    populate_dir(&staged, copies, texts)?;
    let names = copies.names().chain(texts.iter().map(|(name, _)| *name));
    let others: Vec<&str> = names.filter(|name| *name != TOML).collect();
    if is_new {
        staging.put("folder", out)?;
    } else {
        let mut placed = PlacedFiles::default();
        others.iter().chain([&TOML]).try_for_each(|name| placed.put(&staged.join(name), &out.join(name)))?;
        placed.sync(out)?;
        placed.files.clear();
    }
    // If this directory exists, the history is recorded wherever results are written. It is optional, so ignore errors.
    let _ = fs::create_dir(out.join(HISTORY));
    Ok(iter::once(toml).chain(others.iter().map(|name| out.join(name))).collect())
}

/// Creates the directory `dir`, writes `copies` and `texts` into it, and syncs it to disk.
pub(crate) fn populate_dir(dir: &Path, copies: &Copies, texts: &[(&str, &str)]) -> Result<(), Error> {
    fs::create_dir(dir).map_err(create_error(dir))?;
    if copies.is_private {
        make_private(dir).map_err(create_error(dir))?;
    }
    // Use each early copy only once, so that a file copied under two names does not end up hard-linked.
    let mut early = copies.early.clone();
    for (from, name) in &copies.files {
        let to = &dir.join(name);
        stop::check().map_err(copy_error(from))?;
        if let Some(copy) = early.remove(&**from)
            && from.is_on_disk()
            && fs::create_dir_all(parent(to)).and_then(|()| copy.keep_as(to)).map_err(copy_error(from))?
        {
            if copies.is_private {
                make_private(to).map_err(copy_error(from))?;
            }
            continue;
        }
        let result = if from.is_on_disk() {
            let file = File::open(&**from).map_err(read_error(from))?;
            file.metadata().and_then(|original| copy(file, copies.limit(mode(&original)), to))
        } else {
            copy(from.open().map_err(read_error(from))?, copies.limit(copies.mode), to)
        };
        result.map_err(copy_error(from))?;
    }
    for (name, text) in texts {
        write_file(&dir.join(name), text.as_bytes()).map_err(write_error(name.as_ref()))?;
    }
    sync_folder(dir).map_err(write_error(dir))
}

/// Removes all permissions for `path` except its owner's.
#[cfg(unix)]
pub(crate) fn make_private(path: &Path) -> io::Result<()> {
    use std::os::unix::fs::PermissionsExt;
    fs::set_permissions(path, fs::Permissions::from_mode(path.metadata()?.permissions().mode() & OWNER))
}

/// Does nothing: files inherit the access rules of their folder.
#[cfg(not(unix))]
#[expect(clippy::unnecessary_wraps, reason = "the Unix version can fail")]
pub(crate) fn make_private(_path: &Path) -> io::Result<()> {
    Ok(())
}

#[cfg_attr(not(unix), expect(unused_variables, reason = "file modes are Unix-only"))]
fn copy(mut from: impl Read, mode: u32, to: &Path) -> io::Result<()> {
    fs::create_dir_all(parent(to))?;
    let mut options = File::options();
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, mode);
    let mut file = options.write(true).create_new(true).open(to)?;
    // On Linux, this clones the file if the file system supports it. A hard link would be cheap on every platform, but
    // would change along with the original.
    io::copy(&mut from, &mut file)?;
    file.sync_all()
}

/// Hard-links `from` to `to`, or copies it if linking fails. Only for files that are about to be replaced.
pub(crate) fn link_or_copy(from: &Path, to: &Path) -> io::Result<()> {
    fs::create_dir_all(parent(to))?;
    fs::hard_link(from, to).or_else(|_| copy(File::open(from)?, mode(&from.metadata()?), to))
}

/// A guard for newly created parent directories. Dropping it removes those that are still empty.
pub(crate) struct NewParents(Vec<PathBuf>);

impl NewParents {
    pub(crate) fn create(path: &Path) -> Result<Self, Error> {
        let dir = parent(path);
        let missing = dir.ancestors().take_while(|folder| folder.symlink_metadata().is_err());
        let new = Self(missing.map(Path::to_owned).collect());
        fs::create_dir_all(dir).map_err(create_error(dir))?;
        Ok(new)
    }
}

impl Drop for NewParents {
    fn drop(&mut self) {
        for folder in &self.0 {
            let _ = fs::remove_dir(folder);
        }
    }
}

/// A guard for files that have been moved into place. Dropping it removes them, to roll back a failed write.
#[derive(Default)]
struct PlacedFiles {
    files: Vec<PathBuf>,
    parents: Vec<NewParents>,
}

impl PlacedFiles {
    fn put(&mut self, staged: &Path, to: &Path) -> Result<(), Error> {
        // Insert at the front, so that child directories are removed before their parents.
        self.parents.insert(0, NewParents::create(to)?);
        let result = TempPath::try_from_path(staged).and_then(|staged| Ok(staged.persist_noclobber(to)?));
        // Another process may have just created the file. Do not overwrite it.
        result.map_err(|error| match error.kind() {
            io::ErrorKind::AlreadyExists => already_exists_error(to),
            _ => write_error(to)(error),
        })?;
        self.files.push(to.to_owned());
        Ok(())
    }

    /// Syncs each directory that contains a placed file, and its ancestors up to `root`.
    fn sync(&self, root: &Path) -> Result<(), Error> {
        let ancestors = self.files.iter().flat_map(|file| file.ancestors().skip(1));
        let folders: BTreeSet<&Path> = ancestors.filter(|folder| folder.starts_with(root)).collect();
        folders.iter().try_for_each(|folder| sync_folder(folder).map_err(write_error(folder)))
    }
}

impl Drop for PlacedFiles {
    fn drop(&mut self) {
        for file in &self.files {
            let _ = fs::remove_file(file);
        }
    }
}
