//! Temporary folders in which output is prepared before being renamed to its target.
//!
//! Each run locks its staging folder, and the operating system releases the lock however the run ends. An unlocked
//! staging folder was therefore left by a killed run, and the next run in the same parent folder removes it. If folders
//! cannot be locked, as on Windows, stale ones are identified by age.

use std::fs::{self, File, TryLockError};
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::thread;
use std::time::{Duration, Instant};

use tempfile::TempDir;

use super::windows::open_lock_file;
use crate::error::Error;

pub use super::windows::rename;

/// The prefix of staging folder names.
pub const PREFIX: &str = ".saylau-new-";

/// A temporary folder next to the target. It is deleted with its contents on drop.
#[derive(Debug)]
pub struct Staging {
    folder: TempDir,
    /// Declared after `folder` so that the lock is released after the folder is deleted.
    _lock: Option<File>,
}

impl Staging {
    /// Creates a staging folder on the same file system as `target`, so that its contents can be renamed into place.
    ///
    /// # Errors
    ///
    /// Returns [`Error::Write`] if the parent of `target` does not exist or a folder cannot be created in it.
    pub fn new(target: &Path) -> Result<Self, Error> {
        // The target may be a path such as `.`, or a symlink to another file system.
        let target = &fs::canonicalize(target).unwrap_or_else(|_| target.to_owned());
        let parent = parent(target);
        let failed = |source| failed(target, source);
        fs::metadata(parent).map_err(failed)?;
        remove_stale_folders(parent);
        loop {
            let folder = tempfile::Builder::new().prefix(PREFIX).tempdir_in(parent).map_err(failed)?;
            // Another run may have removed the folder as stale before it was locked.
            match try_lock_folder(folder.path()) {
                LockState::Acquired(lock) if folder.path().exists() => return Ok(Self { folder, _lock: Some(lock) }),
                LockState::Unsupported => return Ok(Self { folder, _lock: None }),
                LockState::Acquired(_) | LockState::Busy => {}
            }
        }
    }

    /// Returns the path of `name` in the staging folder.
    pub fn join(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    /// Moves the staged folder `name` to `target`, which must not exist.
    ///
    /// # Errors
    ///
    /// Returns [`Error::Overtaken`] if `target` has been created in the meantime, and [`Error::Write`] if the move or
    /// flush fails.
    pub fn put(&self, name: &str, target: &Path) -> Result<(), Error> {
        put(&self.join(name), target, false)
    }
}

/// Returns the parent folder of `path`, or `.` if it has none.
pub fn parent(path: &Path) -> &Path {
    path.parent().filter(|parent| !parent.as_os_str().is_empty()).unwrap_or(Path::new("."))
}

/// Flushes a folder's entries to disk.
///
/// # Errors
///
/// Returns an error if the folder cannot be opened or flushed. Lack of file system support is not an error.
pub fn sync_folder(path: &Path) -> io::Result<()> {
    open_for_sync(path)?.map_or(Ok(()), |folder| sync_entries(&folder))
}

/// Flushes an open folder's entries to disk. Some network drives do not support this, which is not an error.
pub(crate) fn sync_entries(folder: &File) -> io::Result<()> {
    match folder.sync_all() {
        Err(error) if matches!(error.kind(), io::ErrorKind::InvalidInput | io::ErrorKind::Unsupported) => Ok(()),
        other => other,
    }
}

/// Opens a folder for flushing. Returns `None` on non-Unix systems, which flush entries together with the files.
pub(crate) fn open_for_sync(path: &Path) -> io::Result<Option<File>> {
    if cfg!(unix) { File::open(path).map(Some) } else { Ok(None) }
}

/// The outcome of trying to lock a folder.
enum LockState {
    Acquired(File),
    Busy,
    /// The platform or file system cannot lock folders.
    Unsupported,
}

fn try_lock_folder(folder: &Path) -> LockState {
    let file = match File::open(folder) {
        Ok(file) => file,
        // Another run has already removed the folder as stale.
        Err(error) if error.kind() == io::ErrorKind::NotFound => return LockState::Busy,
        Err(_) => return LockState::Unsupported,
    };
    match file.try_lock() {
        Ok(()) => LockState::Acquired(file),
        Err(TryLockError::WouldBlock) => LockState::Busy,
        Err(TryLockError::Error(_)) => LockState::Unsupported,
    }
}

/// Removes the staging folders of killed runs, ignoring errors.
fn remove_stale_folders(parent: &Path) {
    for entry in fs::read_dir(parent).into_iter().flatten().flatten() {
        let is_staging = entry.file_name().to_str().is_some_and(|name| name.starts_with(PREFIX));
        // This program only creates folders, so skip files and symlinks.
        if is_staging && entry.file_type().is_ok_and(|kind| kind.is_dir()) {
            let lock = try_lock_folder(&entry.path());
            if is_stale(&lock, &entry.path()) {
                let _ = fs::remove_dir_all(entry.path());
            }
        }
    }
}

/// The age at which a folder that cannot be locked is considered stale. No run takes this long.
const STALE_AGE: Duration = Duration::from_hours(24);

fn is_stale(lock: &LockState, folder: &Path) -> bool {
    let age = || fs::metadata(folder).ok()?.modified().ok()?.elapsed().ok();
    match lock {
        LockState::Acquired(_) => true,
        LockState::Busy => false,
        LockState::Unsupported => age().is_some_and(|age| age > STALE_AGE),
    }
}

/// The maximum time to wait for another run to release its lock.
const LOCK_TIMEOUT: Duration = Duration::from_secs(10);

/// Waits for an exclusive lock on the folder at `path`. Dropping the returned file releases the lock. Returns `None` if
/// locking is unsupported.
///
/// # Errors
///
/// Returns an error if the folder cannot be opened or is still locked after ten seconds.
pub fn hold(path: &Path) -> io::Result<Option<File>> {
    lock_with_timeout(path, LOCK_TIMEOUT)
}

fn lock_with_timeout(path: &Path, timeout: Duration) -> io::Result<Option<File>> {
    let start = Instant::now();
    loop {
        let file = if cfg!(unix) { File::open(path).map(Some)? } else { open_lock_file(path).ok() };
        let Some(file) = file else { return Ok(None) };
        match file.try_lock() {
            Ok(()) => {}
            Err(TryLockError::WouldBlock) if start.elapsed() < timeout => {
                thread::sleep(Duration::from_millis(10));
                continue;
            }
            Err(TryLockError::WouldBlock) => {
                let reason = format!("the folder {} is locked by another program", path.display());
                return Err(io::Error::new(io::ErrorKind::ResourceBusy, reason));
            }
            Err(TryLockError::Error(_)) => return Ok(None),
        }
        // The previous lock holder may have replaced the folder.
        if is_same_file(&file, path)? {
            return Ok(Some(file));
        }
    }
}

#[cfg(unix)]
fn is_same_file(file: &File, path: &Path) -> io::Result<bool> {
    use std::os::unix::fs::MetadataExt as _;
    let (locked, current) = (file.metadata()?, fs::metadata(path)?);
    Ok((locked.dev(), locked.ino()) == (current.dev(), current.ino()))
}

#[cfg(not(unix))]
#[expect(clippy::unnecessary_wraps, reason = "the Unix version can fail")]
fn is_same_file(_file: &File, _path: &Path) -> io::Result<bool> {
    Ok(true)
}

/// Moves the folder `staged` to `out`, atomically if possible, and flushes the rename to disk.
///
/// If `replaces` is `true`, the old folder ends up at `staged`. On error, it is restored to `out`.
///
/// # Errors
///
/// Returns [`Error::Overtaken`] if another run created or removed `out`, and [`Error::Write`] for other I/O errors.
pub fn put(staged: &Path, out: &Path, replaces: bool) -> Result<(), Error> {
    if !replaces {
        rename(staged, out).map_err(|source| overtaken(out, source))?;
        return sync_or_roll_back(out, || rename(out, staged));
    }
    match exchange(staged, out) {
        Ok(()) => sync_or_roll_back(out, || exchange(staged, out)),
        Err(error) if error.kind() == io::ErrorKind::NotFound => Err(overtaken(out, error)),
        // Not all platforms and file systems can swap two folders.
        Err(_) => replace(staged, out),
    }
}

/// Flushes the rename of `out` to disk, calling `roll_back` if that fails.
pub(crate) fn sync_or_roll_back(out: &Path, roll_back: impl FnOnce() -> io::Result<()>) -> Result<(), Error> {
    sync_folder(parent(out)).map_err(|source| {
        // Report the original error even if the rollback fails.
        let _ = roll_back();
        failed(out, source)
    })
}

/// Swaps two folders atomically, so that `out` always exists.
#[cfg(target_os = "linux")]
pub(crate) fn exchange(staged: &Path, out: &Path) -> io::Result<()> {
    use rustix::fs::{CWD, RenameFlags, renameat_with};
    Ok(renameat_with(CWD, staged, CWD, out, RenameFlags::EXCHANGE)?)
}

#[cfg(not(target_os = "linux"))]
pub(crate) fn exchange(_staged: &Path, _out: &Path) -> io::Result<()> {
    Err(io::ErrorKind::Unsupported.into())
}

/// Replaces a folder with two renames. `out` does not exist between them.
pub(crate) fn replace(staged: &Path, out: &Path) -> Result<(), Error> {
    let parent_folder = parent(parent(staged));
    let backup = tempfile::Builder::new().prefix(".saylau-old-").tempdir_in(parent_folder);
    let backup = backup.map_err(|source| failed(parent_folder, source))?;
    let backup_path = backup.path().join("result");
    rename(out, &backup_path).map_err(|source| overtaken(out, source))?;
    let renamed = rename(staged, out).map_err(|source| overtaken(out, source));
    if let Err(error) = renamed.and_then(|()| sync_or_roll_back(out, || rename(out, staged))) {
        // Restore the old folder. If that fails, for example because another run wrote `out`, keep the backup. Report
        // the original error either way.
        if rename(&backup_path, out).is_err() {
            let _ = backup.keep();
        }
        return Err(error);
    }
    // The new folder is in place, so failing to move the old one is harmless.
    let _ = rename(&backup_path, staged);
    Ok(())
}

/// Converts an error from renaming a folder to `out`. The target was checked earlier, so if it has since appeared or
/// disappeared, the result is [`Error::Overtaken`].
pub fn overtaken(out: &Path, source: io::Error) -> Error {
    match source.kind() {
        io::ErrorKind::NotFound | io::ErrorKind::AlreadyExists | io::ErrorKind::DirectoryNotEmpty => {
            Error::Overtaken { path: out.to_owned() }
        }
        _ => failed(out, source),
    }
}

/// Writes a new file and flushes it to disk.
///
/// # Errors
///
/// Returns an error if the file already exists or cannot be written.
pub fn write_file(path: &Path, bytes: &[u8]) -> io::Result<()> {
    let mut file = File::create_new(path)?;
    file.write_all(bytes)?;
    file.sync_all()
}

/// Creates an [`Error::Write`] for `path`.
pub fn failed(path: &Path, source: io::Error) -> Error {
    Error::Write { path: path.to_owned(), source }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[cfg(unix)]
    #[test]
    fn unsupported_sync_is_not_an_error() {
        let device = File::open("/dev/null").unwrap();
        assert_eq!(device.sync_all().unwrap_err().kind(), io::ErrorKind::InvalidInput);
        sync_entries(&device).unwrap();
    }

    #[cfg(unix)]
    #[test]
    fn removes_only_stale_staging_folders() {
        let parent = tempfile::tempdir().unwrap();
        let active = Staging::new(&parent.path().join("out")).unwrap();
        fs::write(active.join("record.json"), "half").unwrap();
        let stale = parent.path().join(".saylau-new-abc");
        fs::create_dir(&stale).unwrap();
        fs::write(stale.join("record.json"), "half").unwrap();
        let others = [".saylau-old-abc", "saylau-new-abc"].map(|name| parent.path().join(name));
        for folder in &others {
            fs::create_dir(folder).unwrap();
        }
        let link = parent.path().join(".saylau-new-link");
        std::os::unix::fs::symlink(&others[0], &link).unwrap();

        let next = Staging::new(&parent.path().join("out")).unwrap();
        assert!(!stale.exists());
        assert!(active.join("record.json").exists() && next.folder.path().exists());
        assert!(link.exists() && others.iter().all(|folder| folder.exists()));
    }

    #[cfg(unix)]
    #[test]
    fn lock_timeout_error_names_folder() {
        let parent = tempfile::tempdir().unwrap();
        let out = parent.path().join("out");
        fs::create_dir(&out).unwrap();
        let _other = hold(&out).unwrap().unwrap();
        let error = lock_with_timeout(&out, Duration::from_millis(30)).unwrap_err().to_string();
        assert_eq!(error, format!("the folder {} is locked by another program", out.display()));
    }

    #[cfg(unix)]
    #[test]
    fn staleness_falls_back_to_age() {
        let folder = tempfile::tempdir().unwrap();
        assert!(!is_stale(&LockState::Unsupported, folder.path()));
        File::open(folder.path()).unwrap().set_modified(std::time::SystemTime::now() - 2 * STALE_AGE).unwrap();
        assert!(is_stale(&LockState::Unsupported, folder.path()) && !is_stale(&LockState::Busy, folder.path()));
    }

    #[test]
    fn removed_folder_is_reported_as_busy() {
        let parent = tempfile::tempdir().unwrap();
        assert!(matches!(try_lock_folder(&parent.path().join(".saylau-new-gone")), LockState::Busy));
    }

    #[test]
    fn resolves_dot_components_in_target() {
        let parent = tempfile::tempdir().unwrap();
        let out = parent.path().join("out");
        fs::create_dir_all(out.join("inner")).unwrap();
        let staging = Staging::new(&out.join("inner/..")).unwrap();
        assert_eq!(staging.folder.path().parent(), Some(fs::canonicalize(parent.path()).unwrap().as_path()));
    }

    #[cfg(unix)]
    #[test]
    fn waiter_locks_replacement_folder() {
        let parent = tempfile::tempdir().unwrap();
        let out = parent.path().join("out");
        let next = parent.path().join("next");
        fs::create_dir(&out).unwrap();
        fs::create_dir(&next).unwrap();
        let first = hold(&out).unwrap().unwrap();
        std::thread::scope(|scope| {
            let second = scope.spawn(|| hold(&out).unwrap().unwrap());
            // Renaming over an empty folder is atomic, so the other thread always finds a folder.
            fs::rename(&next, &out).unwrap();
            drop(first);
            assert!(is_same_file(&second.join().unwrap(), &out).unwrap());
        });
    }
}
