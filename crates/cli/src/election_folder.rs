//! Writes the folder of a drafted election: whole or not at all, and over nothing that is there.

use std::fs::{self, File};
use std::io::{self, BufRead, BufReader, Read};
use std::iter;
use std::path::{Path, PathBuf};

use saylau_inspect::Draft;
use saylau_record::left_behind::is_left_behind;
use saylau_record::staging::Staging;
use saylau_tally::message::say;
use tempfile::TempPath;

use crate::exit::Failure;
use crate::init::{cannot, exists};

/// A smaller file is always copied, so that a change of the original leaves the election as it was.
const LARGE: u64 = 1 << 20;

/// What becomes of large files.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Large {
    Copied,
    /// They get a second name, where the file system can give one.
    Linked,
}

/// Writes the folder, and gives the files that were written, `election.toml` first.
pub(crate) fn write(draft: &mut Draft, out: &Path, large: Large) -> Result<Vec<PathBuf>, Failure> {
    let scratch =
        tempfile::tempdir().map_err(|error| cannot(&say!("make"), Path::new("a temporary folder"), &error))?;
    if let Some((name, figures)) = &draft.copy {
        let path = scratch.path().join(name);
        fs::write(&path, figures).map_err(|error| cannot(&say!("write"), &path, &error))?;
        draft.files.push((path, name.clone()));
    }
    let copied = places(out, draft)?;
    put(out, draft, &copied, large)?;
    Ok(iter::once(out.join("election.toml")).chain(copied.into_iter().map(|(_, to)| to)).collect())
}

/// Whether a folder is just what would be written for a draft.
pub(crate) fn holds(folder: &Path, draft: &Draft) -> bool {
    let has = |name: &str, text: &str| fs::read(folder.join(name)).is_ok_and(|there| there == text.as_bytes());
    has("election.toml", &draft.toml)
        && draft.copy.iter().all(|(name, figures)| has(name, figures))
        && draft.files.iter().all(|(from, name)| are_the_same(from, &folder.join(name)))
        && files_below(folder) == 1 + draft.files.len() + usize::from(draft.copy.is_some())
}

fn files_below(folder: &Path) -> usize {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    entries
        .filter(|entry| !is_left_behind(entry))
        .map(|entry| if entry.file_type().is_ok_and(|kind| kind.is_dir()) { files_below(&entry.path()) } else { 1 })
        .sum()
}

/// The files to be copied and where to; those that lie in the folder already are named by the place they have.
fn places(out: &Path, draft: &mut Draft) -> Result<Vec<(PathBuf, PathBuf)>, Failure> {
    let root = fs::canonicalize(out).ok();
    let mut copied = Vec::new();
    for (from, name) in draft.files.clone() {
        let is_copy = draft.copy.as_ref().is_some_and(|(copy, _)| *copy == name);
        let inside = root.as_ref().filter(|_| !is_copy).and_then(|root| {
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
        copied.push((from, to));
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
fn put(out: &Path, draft: &Draft, copied: &[(PathBuf, PathBuf)], large: Large) -> Result<(), Failure> {
    let toml = out.join("election.toml");
    let is_new = !out.exists();
    if is_new {
        fs::create_dir_all(parent(out)).map_err(|error| cannot(&say!("make"), parent(out), &error))?;
    }
    let staging = Staging::of(if is_new { out } else { &toml })?;
    let fresh = staging.join("folder");
    fs::create_dir(&fresh).map_err(|error| cannot(&say!("make"), &fresh, &error))?;
    let place = |to: &Path| to.strip_prefix(out).map_or_else(|_| fresh.clone(), |name| fresh.join(name));
    for (from, to) in copied {
        if large == Large::Linked && link(from, &place(to)).is_ok_and(|linked| linked) {
            continue;
        }
        let source = File::open(from).map_err(|error| cannot(&say!("read"), from, &error))?;
        copy(source, &place(to)).map_err(|error| cannot(&say!("copy"), from, &error))?;
    }
    make(&place(&toml), &mut draft.toml.as_bytes()).map_err(|error| cannot(&say!("write"), &toml, &error))?;
    if is_new {
        return Ok(staging.put("folder", out)?);
    }
    let mut placed = Placed::default();
    for to in copied.iter().map(|(_, to)| to).chain([&toml]) {
        placed.put(&place(to), to)?;
    }
    placed.0.clear();
    Ok(())
}

/// Gives a large file a second name; whether it is one.
fn link(from: &Path, to: &Path) -> io::Result<bool> {
    // A link to a symbolic link would lead out of the folder.
    let from = fs::canonicalize(from)?;
    if from.metadata()?.len() < LARGE {
        return Ok(false);
    }
    fs::create_dir_all(parent(to))?;
    fs::hard_link(from, to).map(|()| true)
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
    io::copy(&mut from, &mut file)?;
    file.sync_all()
}

/// Writes a new file, its folders too, and flushes it to the disk.
pub(crate) fn make(path: &Path, content: &mut dyn Read) -> io::Result<()> {
    fs::create_dir_all(parent(path))?;
    let mut file = File::create_new(path)?;
    io::copy(content, &mut file)?;
    file.sync_all()
}

fn parent(path: &Path) -> &Path {
    path.parent().filter(|parent| !parent.as_os_str().is_empty()).unwrap_or(Path::new("."))
}

/// The files that were put in their places, to be taken away where the rest fails.
#[derive(Default)]
struct Placed(Vec<PathBuf>);

impl Placed {
    fn put(&mut self, fresh: &Path, to: &Path) -> Result<(), Failure> {
        fs::create_dir_all(parent(to)).map_err(|error| cannot(&say!("make"), parent(to), &error))?;
        let placed = TempPath::try_from_path(fresh).and_then(|fresh| Ok(fresh.persist_noclobber(to)?));
        // Somebody may have made the file a moment ago; it is theirs.
        placed.map_err(|error| match error.kind() {
            io::ErrorKind::AlreadyExists => exists(to),
            _ => cannot(&say!("write"), to, &error),
        })?;
        self.0.push(to.to_owned());
        Ok(())
    }
}

impl Drop for Placed {
    fn drop(&mut self) {
        for file in self.0.drain(..) {
            let _ = fs::remove_file(file);
        }
    }
}
