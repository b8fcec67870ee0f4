//! Writes the folder of a drafted election: whole or not at all, and over nothing that is there.

use std::fs::{self, File};
use std::io::{self, BufRead, BufReader};
use std::iter;
use std::path::{Path, PathBuf};

use saylau_inspect::Draft;
use saylau_record::staging::{Staging, parent, sync_folder, write_file};
use saylau_tally::message::say;
use tempfile::TempPath;

use crate::exit::Failure;
use crate::init::{cannot, exists};

pub(crate) const TOML: &str = "election.toml";

/// Writes the folder, and gives the files that were written, `election.toml` first.
pub(crate) fn write(draft: &mut Draft, out: &Path) -> Result<Vec<PathBuf>, Failure> {
    let copied = to_copy(out, draft)?;
    // A run that was interrupted may have left the copy of the figures.
    let is_there = |name: &str, text: &str| fs::read(out.join(name)).is_ok_and(|there| there == text.as_bytes());
    let texts: Vec<_> = texts(draft).into_iter().filter(|(name, text)| !is_there(name, text)).collect();
    put(out, &copied, &texts)
}

/// The files of a draft that are no copies, each with its text.
pub(crate) fn texts(draft: &Draft) -> Vec<(&str, &str)> {
    let figures = draft.copy.iter().map(|(name, figures)| (&**name, &**figures));
    iter::once((TOML, &*draft.toml)).chain(figures).collect()
}

/// The files to be copied and their names; those that lie in the folder already are named by the place they have.
fn to_copy(out: &Path, draft: &mut Draft) -> Result<Vec<(PathBuf, String)>, Failure> {
    let root = fs::canonicalize(out).ok();
    let mut copied = Vec::new();
    for (from, name) in draft.files.clone() {
        let inside = root.as_ref().and_then(|root| {
            let full = fs::canonicalize(&from).ok()?;
            Some(full.strip_prefix(root).ok()?.to_string_lossy().replace('\\', "/"))
        });
        if let Some(inside) = inside {
            draft.rename(&name, &inside);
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
fn are_the_same(one: &Path, other: &Path) -> bool {
    let same = || -> io::Result<bool> {
        let (one, other) = (File::open(one)?, File::open(other)?);
        let (one_is, other_is) = (one.metadata()?, other.metadata()?);
        if !(one_is.is_file() && other_is.is_file() && one_is.len() == other_is.len()) {
            return Ok(false);
        }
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
pub(crate) fn put(out: &Path, copied: &[(PathBuf, String)], texts: &[(&str, &str)]) -> Result<Vec<PathBuf>, Failure> {
    let (toml, is_new) = (out.join(TOML), !out.exists());
    let _parents = NewParents::of(out)?;
    let staging = Staging::of(if is_new { out } else { &toml })?;
    let fresh = staging.join("folder");
    fill(&fresh, copied, texts)?;
    let names = copied.iter().map(|(_, name)| &**name).chain(texts.iter().map(|(name, _)| *name));
    let others: Vec<&str> = names.filter(|name| *name != TOML).collect();
    if is_new {
        staging.put("folder", out)?;
    } else {
        let mut placed = Placed::default();
        others.iter().chain([&TOML]).try_for_each(|name| placed.put(&fresh.join(name), &out.join(name)))?;
        placed.files.clear();
    }
    Ok(iter::once(toml).chain(others.iter().map(|name| out.join(name))).collect())
}

/// Makes a new folder with copies of files and with texts, each under its name, and flushes it to the disk.
pub(crate) fn fill(fresh: &Path, copied: &[(PathBuf, String)], texts: &[(&str, &str)]) -> Result<(), Failure> {
    fs::create_dir(fresh).map_err(|error| cannot(&say!("make"), fresh, &error))?;
    for (from, name) in copied {
        let source = File::open(from).map_err(|error| cannot(&say!("read"), from, &error))?;
        copy(source, &fresh.join(name)).map_err(|error| cannot(&say!("copy"), from, &error))?;
    }
    for (name, text) in texts {
        write_file(&fresh.join(name), text.as_bytes())
            .map_err(|error| cannot(&say!("write"), name.as_ref(), &error))?;
    }
    sync_folder(fresh).map_err(|error| cannot(&say!("write"), fresh, &error))
}

/// Copies a file to a new one that nobody can read who cannot read the first: it may say who voted how. Its owner can always correct it.
fn copy(mut from: File, to: &Path) -> io::Result<()> {
    fs::create_dir_all(parent(to))?;
    let mut options = File::options();
    #[cfg(unix)]
    {
        use std::os::unix::fs::{OpenOptionsExt, PermissionsExt};
        options.mode(from.metadata()?.permissions().mode() & 0o666 | 0o600);
    }
    let mut file = options.write(true).create_new(true).open(to)?;
    // Linux clones the file where the disk can. A hard link would be as cheap everywhere, but changes with the original.
    io::copy(&mut from, &mut file)?;
    file.sync_all()
}

/// The folders that were made for something to lie in. Those that are still empty when this is dropped are taken away again.
pub(crate) struct NewParents(Vec<PathBuf>);

impl NewParents {
    pub(crate) fn of(path: &Path) -> Result<Self, Failure> {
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
    fn put(&mut self, fresh: &Path, to: &Path) -> Result<(), Failure> {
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
}

impl Drop for Placed {
    fn drop(&mut self) {
        for file in self.files.drain(..) {
            let _ = fs::remove_file(file);
        }
    }
}
