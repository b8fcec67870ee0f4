//! Writes the folder of a drafted election: whole or not at all, and over nothing that is there.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, File};
use std::io::{self, BufRead, BufReader, Read};
use std::iter;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use saylau_record::staging::{Staging, parent, sync_folder, write_file};
use saylau_sheets::early_copy::{EarlyCopy, mode};
use saylau_sheets::input::InputPath;
use saylau_tally::message::say;
use tempfile::TempPath;

use crate::history::HISTORY;
use crate::paths::{cannot, exists};
use crate::{Error, Planned};

pub(crate) const TOML: &str = "election.toml";

/// The files that are copied into a folder, each with its name there.
pub(crate) struct Copies {
    files: Vec<(InputPath, String)>,
    /// The permissions of those that have no file of their own on the disk.
    mode: u32,
    /// The copies that the count has made already.
    early: BTreeMap<PathBuf, Arc<EarlyCopy>>,
}

impl Copies {
    /// What is made in memory from the inputs of a `planned` election is as private as each of them.
    pub(crate) fn new(files: Vec<(InputPath, String)>, planned: Option<&Planned>) -> Self {
        let most = if planned.is_some_and(|planned| planned.plan.names_voters) { 0o600 } else { 0o666 };
        let inputs = planned.map(Planned::inputs).unwrap_or_default();
        let originals = inputs.iter().filter(|(path, _)| path.is_on_disk());
        let modes = originals.filter_map(|(path, _)| fs::metadata(&**path).ok()).map(|original| mode(&original));
        Self { files, mode: modes.fold(most, |all, own| all & own), early: BTreeMap::new() }
    }

    pub(crate) fn names(&self) -> impl Iterator<Item = &str> {
        self.files.iter().map(|(_, name)| name.as_str())
    }

    pub(crate) fn of(planned: &Planned, files: Vec<(InputPath, String)>) -> Self {
        Self { early: planned.store.take_copies(), ..Self::new(files, Some(planned)) }
    }
}

/// Writes a folder that has only these texts, each under its name.
pub fn put(out: &Path, texts: &[(&str, &str)]) -> Result<Vec<PathBuf>, Error> {
    put_copies(out, &Copies::new(Vec::new(), None), texts)
}

/// Writes the folder, and gives the files that were written, `election.toml` first.
pub fn write(planned: &mut Planned, out: &Path) -> Result<Vec<PathBuf>, Error> {
    let copied = to_copy(out, planned)?;
    put_copies(out, &Copies::of(planned, copied), &[(TOML, &planned.plan.draft.toml)])
}

/// The files to be copied and their names; those that lie in the folder already are named by the place they have.
fn to_copy(out: &Path, planned: &mut Planned) -> Result<Vec<(InputPath, String)>, Error> {
    let root = fs::canonicalize(out).ok();
    let mut copied = Vec::new();
    for (from, name) in planned.inputs() {
        let inside = root.as_ref().filter(|_| from.is_on_disk()).and_then(|root| {
            let full = from.canonicalize().ok()?;
            Some(full.strip_prefix(root).ok()?.to_string_lossy().replace('\\', "/"))
        });
        if let Some(inside) = inside {
            planned.plan.draft.rename(&name, &inside);
            continue;
        }
        let to = out.join(&name);
        // A run that was interrupted may have left copies.
        if are_the_same(&from, &to) {
            continue;
        }
        if to.symlink_metadata().is_ok() {
            return Err(exists(&to));
        }
        copied.push((from, name));
    }
    Ok(copied)
}

/// Whether two files hold the same bytes.
pub(crate) fn are_the_same(one: &InputPath, other: &Path) -> bool {
    let same = || -> io::Result<bool> {
        if one.length() != Some(other.metadata()?.len()) {
            return Ok(false);
        }
        let (one, other) = (one.open()?, File::open(other)?);
        let (mut one, mut other) = (BufReader::with_capacity(1 << 16, one), BufReader::with_capacity(1 << 16, other));
        loop {
            let (ours, theirs) = (one.fill_buf()?, other.fill_buf()?);
            let length = ours.len().min(theirs.len());
            if length == 0 || ours[..length] != theirs[..length] {
                return Ok(ours.is_empty() && theirs.is_empty());
            }
            one.consume(length);
            other.consume(length);
        }
    };
    other.symlink_metadata().is_ok_and(|there| there.is_file()) && same().unwrap_or(false)
}

/// Makes the files beside their places and puts them there: a new folder as a whole, and into one that is there `election.toml` last, so
/// that whoever finds it finds everything it names.
fn put_copies(out: &Path, copied: &Copies, texts: &[(&str, &str)]) -> Result<Vec<PathBuf>, Error> {
    let (toml, is_new) = (out.join(TOML), !out.exists());
    let _parents = NewParents::of(out)?;
    let staging = Staging::of(if is_new { out } else { &toml })?;
    let fresh = staging.join("folder");
    fill(&fresh, copied, texts)?;
    let names = copied.names().chain(texts.iter().map(|(name, _)| *name));
    let others: Vec<&str> = names.filter(|name| *name != TOML).collect();
    if is_new {
        staging.put("folder", out)?;
    } else {
        let mut placed = Placed::default();
        others.iter().chain([&TOML]).try_for_each(|name| placed.put(&fresh.join(name), &out.join(name)))?;
        placed.sync(out)?;
        placed.files.clear();
    }
    // With it, the folder keeps its states wherever its results go. It is whole without it.
    let _ = fs::create_dir(out.join(HISTORY));
    Ok(iter::once(toml).chain(others.iter().map(|name| out.join(name))).collect())
}

/// Makes a new folder with copies of files and with texts, each under its name, and flushes it to the disk.
pub(crate) fn fill(fresh: &Path, copied: &Copies, texts: &[(&str, &str)]) -> Result<(), Error> {
    fs::create_dir(fresh).map_err(|error| cannot(&say!("make"), fresh, &error))?;
    // A file under two names must not become one file with two links.
    let mut early = copied.early.clone();
    for (from, name) in &copied.files {
        let (unread, to) = (|error| cannot(&say!("read"), from, &error), &fresh.join(name));
        if let Some(copy) = early.remove(&**from).filter(|_| from.is_on_disk()) {
            let kept = fs::create_dir_all(parent(to)).and_then(|()| copy.keep_as(to));
            if kept.map_err(|error| cannot(&say!("copy"), from, &error))? {
                continue;
            }
        }
        let done = if from.is_on_disk() {
            let file = File::open(&**from).map_err(unread)?;
            file.metadata().and_then(|original| copy(file, mode(&original), to))
        } else {
            copy(from.open().map_err(unread)?, copied.mode, to)
        };
        done.map_err(|error| cannot(&say!("copy"), from, &error))?;
    }
    for (name, text) in texts {
        write_file(&fresh.join(name), text.as_bytes())
            .map_err(|error| cannot(&say!("write"), name.as_ref(), &error))?;
    }
    sync_folder(fresh).map_err(|error| cannot(&say!("write"), fresh, &error))
}

#[cfg_attr(not(unix), expect(unused_variables, reason = "there are no modes"))]
fn copy(mut from: impl Read, mode: u32, to: &Path) -> io::Result<()> {
    fs::create_dir_all(parent(to))?;
    let mut options = File::options();
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, mode);
    let mut file = options.write(true).create_new(true).open(to)?;
    // Linux clones the file where the disk can. A hard link would be as cheap everywhere, but changes with the original.
    io::copy(&mut from, &mut file)?;
    file.sync_all()
}

/// Gives a second name to a file that is about to lose its own. Not every disk has links.
pub(crate) fn link_or_copy(from: &Path, to: &Path) -> io::Result<()> {
    fs::create_dir_all(parent(to))?;
    fs::hard_link(from, to).or_else(|_| copy(File::open(from)?, mode(&from.metadata()?), to))
}

/// The folders that were made for something to lie in. Those that are still empty when this is dropped are taken away again.
pub(crate) struct NewParents(Vec<PathBuf>);

impl NewParents {
    pub(crate) fn of(path: &Path) -> Result<Self, Error> {
        let above = parent(path);
        let missing = above.ancestors().take_while(|folder| folder.symlink_metadata().is_err());
        let new = Self(missing.map(Path::to_owned).collect());
        fs::create_dir_all(above).map_err(|error| cannot(&say!("make"), above, &error))?;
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

/// The files that were put in their places, to be taken away where the rest fails.
#[derive(Default)]
struct Placed {
    files: Vec<PathBuf>,
    parents: Vec<NewParents>,
}

impl Placed {
    fn put(&mut self, fresh: &Path, to: &Path) -> Result<(), Error> {
        // In front, so that inner folders go before those they lie in.
        self.parents.insert(0, NewParents::of(to)?);
        let placed = TempPath::try_from_path(fresh).and_then(|fresh| Ok(fresh.persist_noclobber(to)?));
        // Somebody may have made the file a moment ago; it is theirs.
        placed.map_err(|error| match error.kind() {
            io::ErrorKind::AlreadyExists => exists(to),
            _ => cannot(&say!("write"), to, &error),
        })?;
        self.files.push(to.to_owned());
        Ok(())
    }

    /// Flushes the new names to the disk, in each folder from that of a file up to `root`.
    fn sync(&self, root: &Path) -> Result<(), Error> {
        let above = self.files.iter().flat_map(|file| file.ancestors().skip(1));
        let folders: BTreeSet<&Path> = above.filter(|folder| folder.starts_with(root)).collect();
        folders
            .iter()
            .try_for_each(|folder| sync_folder(folder).map_err(|error| cannot(&say!("write"), folder, &error)))
    }
}

impl Drop for Placed {
    fn drop(&mut self) {
        for file in self.files.drain(..) {
            let _ = fs::remove_file(file);
        }
    }
}
