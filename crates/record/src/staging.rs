//! A folder beside the target, in which everything is made before it takes the target's name.
//!
//! A run holds its folder locked while it lives, and the system lets go of the lock however the run ends. So a folder of this kind that
//! nobody holds was left by a run that was killed, and the next run beside it takes it away. Where folders have no locks, as on
//! Windows, it goes by their age.

use std::fs::{self, File, TryLockError};
use std::io::Write;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};
use std::{io, thread};

use tempfile::TempDir;

use crate::error::Error;
use crate::windows::lock_file_of;
#[doc(hidden)]
pub use crate::windows::rename;

/// How the names of such folders begin.
#[doc(hidden)]
pub const PREFIX: &str = ".saylau-new-";

/// A folder beside the target, gone with all that is still in it when this is dropped.
#[derive(Debug)]
pub struct Staging {
    folder: TempDir,
    /// Let go of after the folder is gone.
    _held: Option<File>,
}

impl Staging {
    /// A new folder on the same disk as `target`, so that what is made in it can be renamed into place.
    pub fn of(target: &Path) -> Result<Self, Error> {
        // What is there may have no name in its path, such as `.`, or be behind a link to another disk.
        let target = &fs::canonicalize(target).unwrap_or_else(|_| target.to_owned());
        let parent = parent(target);
        let failed = |source| Error::Write { path: target.to_owned(), source };
        fs::metadata(parent).map_err(failed)?;
        take_away_what_is_left(parent);
        loop {
            let folder = tempfile::Builder::new().prefix(PREFIX).tempdir_in(parent).map_err(failed)?;
            // Between the two steps another run may have taken it for one that is left.
            match held(folder.path()) {
                Held::By(lock) if folder.path().exists() => return Ok(Self { folder, _held: Some(lock) }),
                Held::Never => return Ok(Self { folder, _held: None }),
                Held::By(_) | Held::BySomebody => {}
            }
        }
    }

    /// The place of a file or folder that is made here.
    pub fn join(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    /// Gives the folder that was made here its place, where there is nothing yet.
    pub fn put(&self, name: &str, target: &Path) -> Result<(), Error> {
        put(&self.join(name), target, false)
    }
}

/// The folder that a path lies in.
pub fn parent(path: &Path) -> &Path {
    path.parent().filter(|parent| !parent.as_os_str().is_empty()).unwrap_or(Path::new("."))
}

/// Flushes the names in a folder to the disk.
pub fn sync_folder(path: &Path) -> io::Result<()> {
    folder_to_sync(path)?.map_or(Ok(()), |folder| sync_names(&folder))
}

/// The same for an open folder. Some network drives cannot flush a folder, only its files; that is no error of the disk.
pub(crate) fn sync_names(folder: &File) -> io::Result<()> {
    match folder.sync_all() {
        Err(error) if matches!(error.kind(), io::ErrorKind::InvalidInput | io::ErrorKind::Unsupported) => Ok(()),
        other => other,
    }
}

/// A folder, opened so that its names can be flushed to the disk; other systems than Unix do that with the files.
pub(crate) fn folder_to_sync(path: &Path) -> io::Result<Option<File>> {
    if cfg!(unix) { File::open(path).map(Some) } else { Ok(None) }
}

/// Who holds a folder.
enum Held {
    By(File),
    BySomebody,
    /// The system or the disk has no locks on folders.
    Never,
}

fn held(folder: &Path) -> Held {
    let file = match File::open(folder) {
        Ok(file) => file,
        // Another run took it for one that is left, and was quicker.
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Held::BySomebody,
        Err(_) => return Held::Never,
    };
    match file.try_lock() {
        Ok(()) => Held::By(file),
        Err(TryLockError::WouldBlock) => Held::BySomebody,
        Err(TryLockError::Error(_)) => Held::Never,
    }
}

/// Takes away the folders of runs that were killed. Where that fails they lie there as before.
fn take_away_what_is_left(parent: &Path) {
    for entry in fs::read_dir(parent).into_iter().flatten().flatten() {
        let ours = entry.file_name().to_str().is_some_and(|name| name.starts_with(PREFIX));
        // What is no folder, such as a link to one, was not left by this program.
        if ours && entry.file_type().is_ok_and(|kind| kind.is_dir()) {
            let held = held(&entry.path());
            if is_left(&held, &entry.path()) {
                let _ = fs::remove_dir_all(entry.path());
            }
        }
    }
}

/// No run writes into its folder for as long as this.
const A_DAY: Duration = Duration::from_secs(24 * 60 * 60);

fn is_left(held: &Held, folder: &Path) -> bool {
    let age = || fs::metadata(folder).ok()?.modified().ok()?.elapsed().ok();
    match held {
        Held::By(_) => true,
        Held::BySomebody => false,
        Held::Never => age().is_some_and(|age| age > A_DAY),
    }
}

/// How long another run may take to put its files in their places.
const PATIENCE: Duration = Duration::from_secs(10);

/// Waits until nobody else changes the folder that stands at `path`, and keeps others from it until the lock is dropped; nothing where
/// the system or the disk has no such locks. An error where somebody holds it for longer than any run of this program does.
pub fn hold(path: &Path) -> io::Result<Option<File>> {
    hold_within(path, PATIENCE)
}

fn hold_within(path: &Path, patience: Duration) -> io::Result<Option<File>> {
    let begun = Instant::now();
    loop {
        let file = if cfg!(unix) { File::open(path).map(Some)? } else { lock_file_of(path).ok() };
        let Some(file) = file else { return Ok(None) };
        match file.try_lock() {
            Ok(()) => {}
            Err(TryLockError::WouldBlock) if begun.elapsed() < patience => {
                thread::sleep(Duration::from_millis(10));
                continue;
            }
            Err(TryLockError::WouldBlock) => {
                let reason = format!("another program holds the folder {} locked", path.display());
                return Err(io::Error::new(io::ErrorKind::ResourceBusy, reason));
            }
            Err(TryLockError::Error(_)) => return Ok(None),
        }
        // Whoever was quicker may have put another folder in its place.
        if is_at(&file, path)? {
            return Ok(Some(file));
        }
    }
}

#[cfg(unix)]
fn is_at(file: &File, path: &Path) -> io::Result<bool> {
    use std::os::unix::fs::MetadataExt as _;
    let (held, there) = (file.metadata()?, fs::metadata(path)?);
    Ok((held.dev(), held.ino()) == (there.dev(), there.ino()))
}

#[cfg(not(unix))]
#[expect(clippy::unnecessary_wraps, reason = "on Unix it can fail")]
fn is_at(_file: &File, _path: &Path) -> io::Result<bool> {
    Ok(true)
}

/// Gives a finished folder the target's name, in one move where the system has one, and flushes the name to the disk.
///
/// What stood there before is at `fresh` then. After an error it stands where it was.
pub fn put(fresh: &Path, out: &Path, replaces: bool) -> Result<(), Error> {
    if !replaces {
        rename(fresh, out).map_err(|source| overtaken(out, source))?;
        return flushed(out, || rename(out, fresh));
    }
    match exchange(fresh, out) {
        Ok(()) => flushed(out, || exchange(fresh, out)),
        Err(error) if error.kind() == io::ErrorKind::NotFound => Err(overtaken(out, error)),
        // Not every system and not every disk can swap two folders.
        Err(_) => replace(fresh, out),
    }
}

/// Flushes the name of a folder that was moved to the disk; where that fails, the move is taken back.
pub(crate) fn flushed(out: &Path, back: impl FnOnce() -> io::Result<()>) -> Result<(), Error> {
    sync_folder(parent(out)).map_err(|source| {
        // The error that matters is the first one.
        let _ = back();
        failed(out, source)
    })
}

/// Swaps two folders in one move, so that there is no moment without a result.
#[cfg(target_os = "linux")]
pub(crate) fn exchange(fresh: &Path, out: &Path) -> io::Result<()> {
    use rustix::fs::{CWD, RenameFlags, renameat_with};
    Ok(renameat_with(CWD, fresh, CWD, out, RenameFlags::EXCHANGE)?)
}

#[cfg(not(target_os = "linux"))]
pub(crate) fn exchange(_fresh: &Path, _out: &Path) -> io::Result<()> {
    Err(io::ErrorKind::Unsupported.into())
}

/// Replaces a folder in two moves, with a moment between them in which it stands beside its place.
pub(crate) fn replace(fresh: &Path, out: &Path) -> Result<(), Error> {
    let beside = parent(parent(fresh));
    let old = tempfile::Builder::new().prefix(".saylau-old-").tempdir_in(beside);
    let old = old.map_err(|source| failed(beside, source))?;
    let moved = old.path().join("result");
    rename(out, &moved).map_err(|source| overtaken(out, source))?;
    let taken = rename(fresh, out).map_err(|source| overtaken(out, source));
    if let Err(error) = taken.and_then(|()| flushed(out, || rename(out, fresh))) {
        // The error that matters is the first one; what was there is put back where it was, unless another run put its own.
        if rename(&moved, out).is_err() {
            let _ = old.keep();
        }
        return Err(error);
    }
    // The new one has its place, whatever becomes of the old one.
    let _ = rename(&moved, fresh);
    Ok(())
}

/// The error of a folder that could not take its name: the target was looked at before, so where it has come or gone since, another
/// run was quicker.
pub fn overtaken(out: &Path, source: io::Error) -> Error {
    match source.kind() {
        io::ErrorKind::NotFound | io::ErrorKind::AlreadyExists | io::ErrorKind::DirectoryNotEmpty => {
            Error::Overtaken { path: out.to_owned() }
        }
        _ => failed(out, source),
    }
}

/// Writes a new file and flushes it to the disk.
pub fn write_file(path: &Path, bytes: &[u8]) -> io::Result<()> {
    let mut file = File::create_new(path)?;
    file.write_all(bytes)?;
    file.sync_all()
}

/// A file or folder could not be written.
pub fn failed(path: &Path, source: io::Error) -> Error {
    Error::Write { path: path.to_owned(), source }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[cfg(unix)]
    #[test]
    fn a_drive_that_flushes_no_folders_is_no_broken_one() {
        let unable = File::open("/dev/null").unwrap();
        assert_eq!(unable.sync_all().unwrap_err().kind(), io::ErrorKind::InvalidInput);
        sync_names(&unable).unwrap();
    }

    #[cfg(unix)]
    #[test]
    fn what_a_killed_run_left_is_taken_away_and_what_a_living_one_holds_is_not() {
        let parent = tempfile::tempdir().unwrap();
        let living = Staging::of(&parent.path().join("out")).unwrap();
        fs::write(living.join("record.json"), "half").unwrap();
        let left = parent.path().join(".saylau-new-abc");
        fs::create_dir(&left).unwrap();
        fs::write(left.join("record.json"), "half").unwrap();
        let others = [".saylau-old-abc", "saylau-new-abc"].map(|name| parent.path().join(name));
        for folder in &others {
            fs::create_dir(folder).unwrap();
        }
        let link = parent.path().join(".saylau-new-link");
        std::os::unix::fs::symlink(&others[0], &link).unwrap();

        let next = Staging::of(&parent.path().join("out")).unwrap();
        assert!(!left.exists());
        assert!(living.join("record.json").exists() && next.folder.path().exists());
        assert!(link.exists() && others.iter().all(|folder| folder.exists()));
    }

    #[cfg(unix)]
    #[test]
    fn a_folder_that_stays_locked_is_an_error_that_names_it() {
        let parent = tempfile::tempdir().unwrap();
        let out = parent.path().join("out");
        fs::create_dir(&out).unwrap();
        let _other = hold(&out).unwrap().unwrap();
        let error = hold_within(&out, Duration::from_millis(30)).unwrap_err().to_string();
        assert_eq!(error, format!("another program holds the folder {} locked", out.display()));
    }

    #[cfg(unix)]
    #[test]
    fn without_locks_a_folder_is_left_once_it_is_a_day_old() {
        let folder = tempfile::tempdir().unwrap();
        assert!(!is_left(&Held::Never, folder.path()));
        File::open(folder.path()).unwrap().set_modified(std::time::SystemTime::now() - 2 * A_DAY).unwrap();
        assert!(is_left(&Held::Never, folder.path()) && !is_left(&Held::BySomebody, folder.path()));
    }

    #[test]
    fn a_folder_that_another_run_took_away_is_not_one_without_locks() {
        let parent = tempfile::tempdir().unwrap();
        assert!(matches!(held(&parent.path().join(".saylau-new-gone")), Held::BySomebody));
    }

    #[test]
    fn the_folder_that_a_point_names_has_the_new_one_beside_it() {
        let parent = tempfile::tempdir().unwrap();
        let out = parent.path().join("out");
        fs::create_dir_all(out.join("inner")).unwrap();
        let staging = Staging::of(&out.join("inner/..")).unwrap();
        assert_eq!(staging.folder.path().parent(), Some(fs::canonicalize(parent.path()).unwrap().as_path()));
    }

    #[cfg(unix)]
    #[test]
    fn whoever_waited_for_a_folder_holds_the_one_that_stands_there_now() {
        let parent = tempfile::tempdir().unwrap();
        let out = parent.path().join("out");
        let next = parent.path().join("next");
        fs::create_dir(&out).unwrap();
        fs::create_dir(&next).unwrap();
        let first = hold(&out).unwrap().unwrap();
        std::thread::scope(|scope| {
            let second = scope.spawn(|| hold(&out).unwrap().unwrap());
            // An empty folder is replaced in one move, so that the other thread finds one whenever it looks.
            fs::rename(&next, &out).unwrap();
            drop(first);
            assert!(is_at(&second.join().unwrap(), &out).unwrap());
        });
    }
}
