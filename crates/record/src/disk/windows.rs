//! Workarounds for Windows file system behaviour.
//!
//! Windows cannot open a folder as a file, so folders cannot be locked or flushed. It also fails to move or replace a
//! file that another program has open, and virus scanners and indexers briefly open every new file. This module is
//! compiled and tested on all platforms.

use std::fs::{self, File, OpenOptions};
use std::path::Path;
use std::time::Duration;
use std::{io, thread};

use crate::digest::sha256;

/// The delays between retries, in milliseconds.
const RETRY_DELAYS: [u64; 8] = [5, 10, 20, 50, 100, 200, 400, 800];

/// `ERROR_ACCESS_DENIED`, `ERROR_SHARING_VIOLATION` and `ERROR_LOCK_VIOLATION`.
const IN_USE_ERRORS: [i32; 3] = [5, 32, 33];

/// Renames a file or folder. On Windows, retries while another program has it open.
///
/// # Errors
///
/// Returns an error if the rename fails or the file is still in use after about 1.6 seconds.
pub fn rename(from: &Path, to: &Path) -> io::Result<()> {
    retry_if_in_use(|| fs::rename(from, to))
}

/// Runs a file operation. On Windows, retries while another program has the file open.
pub(crate) fn retry_if_in_use(mut operation: impl FnMut() -> io::Result<()>) -> io::Result<()> {
    if cfg!(windows) { retry(&RETRY_DELAYS, operation) } else { operation() }
}

fn retry(delays: &[u64], mut operation: impl FnMut() -> io::Result<()>) -> io::Result<()> {
    let mut delays = delays.iter();
    loop {
        match operation() {
            Err(error) if error.raw_os_error().is_some_and(|code| IN_USE_ERRORS.contains(&code)) => {
                let Some(delay) = delays.next() else {
                    return Err(io::Error::new(error.kind(), format!("{error}; close the program that has it open")));
                };
                thread::sleep(Duration::from_millis(*delay));
            }
            result => return result,
        }
    }
}

/// Opens the lock file for a folder.
///
/// The file is in the temporary directory, because a folder that contains an open file cannot be moved. It is never
/// deleted, because two runs could then lock different files.
pub(crate) fn open_lock_file(folder: &Path) -> io::Result<File> {
    // Canonicalise the parent, because the folder itself is briefly absent while another run replaces it.
    let absolute = std::path::absolute(folder)?;
    let parent = absolute.parent().and_then(|parent| fs::canonicalize(parent).ok());
    let canonical =
        parent.zip(absolute.file_name()).map_or_else(|| absolute.clone(), |(parent, name)| parent.join(name));
    let name = format!("saylau-{}.lock", sha256(canonical.to_string_lossy().to_lowercase().as_bytes()));
    OpenOptions::new().write(true).create(true).truncate(false).open(std::env::temp_dir().join(name))
}

/// Flushes the directory entry of a renamed file by syncing the file. Requires write permission.
pub(crate) fn sync_file_entry(file: &Path) -> io::Result<()> {
    retry_if_in_use(|| OpenOptions::new().write(true).open(file)?.sync_all())
}

#[cfg(test)]
mod tests {
    use std::fs::TryLockError;

    use super::*;

    #[test]
    fn retries_only_in_use_errors() {
        let run = |errors: &[i32]| {
            let (mut errors, mut tries) = (errors.iter(), 0);
            let result = retry(&[0, 0], || {
                tries += 1;
                errors.next().map_or(Ok(()), |code| Err(io::Error::from_raw_os_error(*code)))
            });
            (tries, result.err().map(|error| error.to_string().ends_with("close the program that has it open")))
        };
        assert_eq!(run(&[32, 5]), (3, None));
        assert_eq!(run(&[32, 32, 32]), (3, Some(true)));
        assert_eq!(run(&[2]), (1, Some(false)));
    }

    #[test]
    fn lock_is_independent_of_spelling_and_existence() {
        let parent = tempfile::tempdir().unwrap();
        let out = parent.path().join("result");
        fs::create_dir(&out).unwrap();
        let lock = open_lock_file(&out).unwrap();
        lock.try_lock().unwrap();
        for alias in ["RESULT", "result/../result"] {
            let other = open_lock_file(&parent.path().join(alias)).unwrap();
            assert!(matches!(other.try_lock(), Err(TryLockError::WouldBlock)), "{alias}");
        }
        fs::remove_dir(&out).unwrap();
        assert!(matches!(open_lock_file(&out).unwrap().try_lock(), Err(TryLockError::WouldBlock)));
        open_lock_file(&parent.path().join("other")).unwrap().try_lock().unwrap();
    }
}
