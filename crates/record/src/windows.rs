//! What Windows does otherwise with files.
//!
//! It cannot open a folder as a file, so it neither locks nor flushes one. And it does not move or replace what another program has open,
//! as scanners for viruses and indexers have every new file for a moment. All of this compiles everywhere, and is tested everywhere.

use std::fs::{self, File, OpenOptions};
use std::path::Path;
use std::time::Duration;
use std::{io, thread};

use crate::digest::sha256;

/// The pauses before a move is tried again, in milliseconds.
const PAUSES: [u64; 8] = [5, 10, 20, 50, 100, 200, 400, 800];

/// `ERROR_ACCESS_DENIED`, `ERROR_SHARING_VIOLATION` and `ERROR_LOCK_VIOLATION`.
const IN_USE: [i32; 3] = [5, 32, 33];

/// Moves a file or a folder, once no other program has it open.
pub fn rename(from: &Path, to: &Path) -> io::Result<()> {
    when_free(|| fs::rename(from, to))
}

/// Changes a name on the disk; on Windows it waits for programs that have the file open.
pub(crate) fn when_free(mut change: impl FnMut() -> io::Result<()>) -> io::Result<()> {
    if cfg!(windows) { again(&PAUSES, change) } else { change() }
}

fn again(pauses: &[u64], mut change: impl FnMut() -> io::Result<()>) -> io::Result<()> {
    let mut pauses = pauses.iter();
    loop {
        match (change(), pauses.next()) {
            (Err(error), pause) if error.raw_os_error().is_some_and(|code| IN_USE.contains(&code)) => match pause {
                Some(pause) => thread::sleep(Duration::from_millis(*pause)),
                None => {
                    return Err(io::Error::new(error.kind(), format!("{error}; close the program that has it open")));
                }
            },
            (done, _) => return done,
        }
    }
}

/// The file that is locked for a folder. It lies among the temporary ones, for a folder with an open file in it cannot be moved, and it stays:
/// taking it away would let two runs lock two files.
pub(crate) fn lock_file_of(folder: &Path) -> io::Result<File> {
    // The folder is away for a moment while another run replaces it; the one above it is not.
    let whole = std::path::absolute(folder)?;
    let above = whole.parent().and_then(|above| fs::canonicalize(above).ok());
    let place = above.zip(whole.file_name()).map_or_else(|| whole.clone(), |(above, name)| above.join(name));
    let name = format!("saylau-{}.lock", sha256(place.to_string_lossy().to_lowercase().as_bytes()));
    OpenOptions::new().write(true).create(true).truncate(false).open(std::env::temp_dir().join(name))
}

/// Flushes the name of a file that was just moved, by way of the file. That needs the right to write it.
pub(crate) fn sync_name(file: &Path) -> io::Result<()> {
    when_free(|| OpenOptions::new().write(true).open(file)?.sync_all())
}

#[cfg(test)]
mod tests {
    use std::fs::TryLockError;

    use super::*;

    #[test]
    fn a_file_in_use_is_waited_for_and_no_other_error_is() {
        let tried = |errors: &[i32]| {
            let (mut errors, mut tries) = (errors.iter(), 0);
            let done = again(&[0, 0], || {
                tries += 1;
                errors.next().map_or(Ok(()), |code| Err(io::Error::from_raw_os_error(*code)))
            });
            (tries, done.err().map(|error| error.to_string().ends_with("close the program that has it open")))
        };
        assert_eq!(tried(&[32, 5]), (3, None));
        assert_eq!(tried(&[32, 32, 32]), (3, Some(true)));
        assert_eq!(tried(&[2]), (1, Some(false)));
    }

    #[test]
    fn a_folder_has_one_lock_however_it_is_written_and_also_while_it_is_away() {
        let parent = tempfile::tempdir().unwrap();
        let out = parent.path().join("result");
        fs::create_dir(&out).unwrap();
        let held = lock_file_of(&out).unwrap();
        held.try_lock().unwrap();
        for same in ["RESULT", "result/../result"] {
            let other = lock_file_of(&parent.path().join(same)).unwrap();
            assert!(matches!(other.try_lock(), Err(TryLockError::WouldBlock)), "{same}");
        }
        fs::remove_dir(&out).unwrap();
        assert!(matches!(lock_file_of(&out).unwrap().try_lock(), Err(TryLockError::WouldBlock)));
        lock_file_of(&parent.path().join("other")).unwrap().try_lock().unwrap();
    }
}
